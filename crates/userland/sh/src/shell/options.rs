//! How a shell is started: its settings, and the command line of `sh`.

use crate::env::Kind;
use std::collections::{BTreeMap, BTreeSet};

/// The purpose of a shell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mode {
    /// A terminal's shell: its host edits lines and hands over whole ones ([`Input::Line`]).
    Lines,
    /// `sh -c TEXT NAME ARGS…`
    Script {
        /// The text.
        text: String,
        /// `$0`
        name: String,
        /// `$1 …`
        args: Vec<String>,
        /// The text is that of the file `name`.
        is_file: bool,
    },
    /// `sh`: commands from standard input, with a prompt if that is a terminal.
    Stdin {
        /// Show `/ # ` before each.
        prompt: bool,
    },
    /// No shell: one program, by its words.
    Program(Vec<String>),
}

/// How a shell is started.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    /// Which shell.
    pub kind: Kind,
    /// The shell's purpose.
    pub mode: Mode,
    /// Exported variables.
    pub vars: BTreeMap<String, String>,
    /// Working directory.
    pub cwd: String,
    /// Width of the terminal.
    pub columns: u32,
    /// Standard input is a terminal.
    pub stdin_tty: bool,
    /// Standard output is a terminal.
    pub stdout_tty: bool,
    /// Tools that this place does not have (an image without `curl`).
    pub without: BTreeSet<String>,
    /// Its `wget` takes `localhost` for `::1`, and tries no other address.
    pub wget_prefers_ipv6: bool,
    /// Its dash has `set -o pipefail`, as that of Debian 13 does.
    pub dash_has_pipefail: bool,
    /// Its process id, `$$`.
    pub pid: u32,
    /// What its chance follows from. Without one, `$RANDOM` gives the numbers of the releases that
    /// knew no seed, on which stored work may rest.
    pub seed: Option<u64>,
    /// The user of the shell.
    pub user: os::users::User,
    /// The first text at a terminal.
    pub greeting: String,
    /// `PS1` of a shell that prompts by itself; `\\w` stands for the working directory.
    pub prompt: String,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            kind: Kind::Bash,
            mode: Mode::Lines,
            vars: BTreeMap::new(),
            cwd: "/root".into(),
            columns: 80,
            stdin_tty: true,
            stdout_tty: true,
            without: BTreeSet::new(),
            wget_prefers_ipv6: false,
            dash_has_pipefail: false,
            pid: 1000,
            seed: None,
            user: os::users::User::root(),
            greeting: String::new(),
            prompt: "\\w # ".into(),
        }
    }
}

/// What `sh …` runs, and the script whose text is still to be read and added, if any. Options such
/// as `-e` begin the text as a `set`.
#[must_use]
pub fn invoked(argv: &[String], tty: bool) -> (Mode, Option<String>) {
    let own = argv.first().map_or("", String::as_str);
    let mut rest = argv.iter().skip(1).peekable();
    let (mut text, mut command, mut stdin) = (String::new(), false, false);
    while let Some(word) = rest.next_if(|word| word.starts_with('-')) {
        for letter in word.chars().filter(|_| !word.starts_with("--")) {
            match letter {
                'c' => command = true,
                's' => stdin = true,
                'e' | 'u' | 'x' => text += &format!(" -{letter}"),
                'o' => text += &format!(" -o {}", rest.next().map_or("", String::as_str)),
                _ => {}
            }
        }
    }
    if !text.is_empty() {
        text = format!("set{text}; ");
    }
    let first = rest.next().filter(|_| !stdin).cloned();
    if command {
        text += first.as_deref().unwrap_or("echo \"$0: -c requires an argument\" >&2; exit 2");
        let name = rest.next().map_or(own, String::as_str).to_owned();
        return (Mode::Script { text, name, args: rest.cloned().collect(), is_file: false }, None);
    }
    match first {
        Some(name) => (
            Mode::Script { text, name: name.clone(), args: rest.cloned().collect(), is_file: true },
            Some(name),
        ),
        None => (Mode::Stdin { prompt: tty }, None),
    }
}
