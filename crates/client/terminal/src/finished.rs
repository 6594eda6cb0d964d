//! What has been done at a workbench: records for lessons, replays and the page.

use api::Timestamp;
use serde::{Deserialize, Serialize};

/// One simple command that ended: each command of a pipe or of a loop gives one. A line that the
/// shell itself refused gives one without words.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Finished {
    /// Counts up over the whole workbench, from 1, in the order of ending.
    pub number: u64,
    /// The machine it ran on (after `ssh node2`: node2).
    pub machine: String,
    /// The machine whose terminal it was typed into.
    pub terminal: String,
    /// The whole line it was part of, as typed.
    pub line: String,
    /// Its words after the shell's expansion. Inside a nested prompt: `docker exec CONTAINER …`.
    /// A request made on the map: `curl URL`.
    pub words: Vec<String>,
    /// The canonical line (lesson format, "Met"), if the client's parser took the words;
    /// for `curl` the canonical address `curl http://MACHINE:PORT/PATH`.
    pub canonical: Option<String>,
    /// Exit status.
    pub exit: i32,
    /// Its standard output, wherever that went; the first 256 KiB.
    pub stdout: String,
    /// Its standard error, wherever that went.
    pub stderr: String,
    /// Both as a terminal shows them after all redraws, unwrapped.
    pub screen: String,
    /// The kinds of the sentences of Docker that it wrote or passed on.
    #[serde(default)]
    pub kinds: Vec<docker::MessageKind>,
    /// The lab's notes about it, which are no part of its output.
    #[serde(default)]
    pub notes: Vec<api::Note>,
    /// When the line was typed.
    #[serde(default)]
    pub typed: Timestamp,
    /// When it started.
    pub started: Timestamp,
    /// When it ended.
    pub ended: Timestamp,
    /// A docker command that changes something (`docker::changes_state`).
    pub changes_state: bool,
    /// Whether the command changed a file of a machine.
    pub changed_files: bool,
    /// It was done on the page, and not typed: on the map, in the browser or in the editor.
    pub from_map: bool,
}

impl Finished {
    /// The words with single blanks between them.
    #[must_use]
    pub fn text(&self) -> String {
        self.words.join(" ")
    }

    /// Whether it failed: exit status not 0.
    #[must_use]
    pub const fn failed(&self) -> bool {
        self.exit != 0
    }
}

/// One line typed at a prompt whose foreground work ended.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FinishedLine {
    /// The machine whose terminal it was typed into.
    pub terminal: String,
    /// The machine it ran on.
    pub machine: String,
    /// As typed, with its continuation lines.
    pub line: String,
    /// Exit status of the line, as `$?` after it.
    pub exit: i32,
    /// The line's output on the terminal, after all redraws, unwrapped.
    pub screen: String,
    /// The lab's notes beside that output ([`crate::Block::notes`]).
    #[serde(default)]
    pub notes: Vec<api::Note>,
    /// When Enter was pressed.
    pub started: Timestamp,
    /// When the prompt came back.
    pub ended: Timestamp,
}

/// A file of one of the lab's machines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MachineFile {
    /// The machine's name.
    pub machine: String,
    /// An absolute path.
    pub path: String,
}

/// Things that the shell cannot do itself and hands to its owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorkbenchEvent {
    /// A lab word that concerns the lesson or the page: `ajuda`, `dica`, `passo`, `desfazer`,
    /// `refazer`, `reiniciar`, `solucao`, `compartilhar`. The canonical Portuguese word, without
    /// accents, whatever language was typed.
    Word {
        /// The machine of the terminal.
        machine: String,
        /// The word.
        word: String,
        /// The words behind it.
        args: Vec<String>,
    },
}

/// `curl http://MACHINE:PORT/PATH` for the first address among the words of a `curl` or `wget`.
pub fn curl_canonical(words: &[String], name: impl Fn(&str) -> Option<String>) -> Option<String> {
    if !matches!(words.first()?.as_str(), "curl" | "wget") {
        return None;
    }
    let mut rest = words.iter().skip(1);
    let url = loop {
        let word = rest.next()?;
        let valued = matches!(
            word.as_str(),
            "-o" | "--output"
                | "-w"
                | "--write-out"
                | "-H"
                | "--header"
                | "-m"
                | "--max-time"
                | "-X"
                | "--request"
                | "-d"
                | "--data"
                | "--connect-timeout"
                | "-A"
                | "-u"
                | "-O"
                | "-T"
                | "-t"
                | "--tries"
                | "--timeout"
                | "--resolve"
        );
        let wget_file = words.first().is_some_and(|w| w == "wget");
        if valued && (word != "-O" || wget_file) {
            rest.next();
        } else if !word.starts_with('-') {
            break word;
        }
    };
    let (scheme, plain) = url.split_once("://").unwrap_or(("http", url));
    let usual_port = if scheme.eq_ignore_ascii_case("https") { "443" } else { "80" };
    let at = plain.find('/').unwrap_or(plain.len());
    let (authority, path) = plain.split_at(at);
    let (host, port) = authority.split_once(':').unwrap_or((authority, usual_port));
    let host = name(host).unwrap_or_else(|| host.to_owned());
    let path = if path.is_empty() { "/" } else { path };
    Some(format!("curl http://{host}:{port}{path}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_without_a_port_has_that_of_its_scheme() {
        for (url, port) in [("a", 80), ("http://a", 80), ("https://a", 443), ("https://a:81", 81)] {
            let canonical = curl_canonical(&["curl".into(), url.into()], |_| None);
            assert_eq!(canonical, Some(format!("curl http://a:{port}/")));
        }
    }
}
