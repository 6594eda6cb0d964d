//! The line of a stack file, a Compose file or a Dockerfile that Docker's error is about.
//!
//! Docker names a line only for bad syntax. Its other errors name a path of keys, a service or a
//! value, and those are looked up in the file.

use serde::{Deserialize, Serialize};
use terminal::{Finished, Workbench};

/// The files that Compose reads when none is named, in its order.
const COMPOSE: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];
/// The keys with which a path in an error begins.
const SECTIONS: [&str; 5] = ["services", "networks", "volumes", "secrets", "configs"];

/// An error of Docker, at its place in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileError {
    /// The machine that has the file.
    pub machine: String,
    /// The file's absolute path.
    pub path: String,
    /// The line, from 1.
    pub line: u32,
    /// Docker's words.
    pub message: String,
    /// The lab's notes about them.
    pub notes: Vec<api::Note>,
    /// The file's text when Docker read it.
    pub text: String,
}

impl FileError {
    /// The error of a command that failed because of a file that it read.
    #[must_use]
    pub fn of(command: &Finished, workbench: &Workbench) -> Option<Self> {
        let said = if command.stderr.is_empty() { &command.screen } else { &command.stderr };
        let message = said.lines().rfind(|line| !line.trim().is_empty())?.trim();
        let files = workbench.lab().files(workbench.lab().machine(&command.machine)?)?;
        let folder = workbench.directory(&command.terminal).filter(|_| command.failed())?;
        named(&command.words).into_iter().find_map(|name| {
            let path = terminal::absolute(folder, &name);
            let text = String::from_utf8(files.read(&path).ok()?).ok()?;
            let line = misplaced(&text, message)
                .or_else(|| numbered(said, message))
                .or_else(|| looked_up(&text, message))?;
            let line = line.clamp(1, u32::try_from(text.lines().count()).ok()?.max(1));
            Some(Self {
                machine: command.machine.clone(),
                path,
                line,
                message: message.into(),
                notes: command.notes.clone(),
                text,
            })
        })
    }
}

/// The files that a command may have read.
fn named(words: &[String]) -> Vec<String> {
    let has = |word: &str| words.iter().take(3).any(|own| own == word);
    let composes = has("docker-compose") || has("docker") && has("compose");
    let flags: &[&str] = match () {
        () if has("docker") && has("stack") => &["-c", "--compose-file"],
        () if composes || has("docker") && has("build") => &["-f", "--file"],
        () => return Vec::new(),
    };
    let mut words_apart = words.iter().flat_map(|word| word.splitn(2, '='));
    let given = std::iter::from_fn(|| {
        words_apart.find(|word| flags.contains(word))?;
        words_apart.next().map(str::to_owned)
    });
    let mut files: Vec<String> = given.collect();
    if composes && files.is_empty() {
        files.extend(COMPOSE.map(str::to_owned));
    } else if files.is_empty() {
        files.extend(words.last().map(|context| format!("{context}/Dockerfile")));
    }
    files
}

/// The line that breaks a block's indentation. Docker 29 names the line before the block's start,
/// and 20.10 the line before the mistake.
fn misplaced(text: &str, message: &str) -> Option<u32> {
    let is_about_block =
        |error: &str| error.ends_with("expected key") || error.ends_with("indicator");
    if !is_about_block(message) {
        return None;
    }
    let error = yaml::parse(text.as_bytes(), api::Release::V20_10).err()?.text;
    Some(numbered("", &error).filter(|_| is_about_block(&error))? + 1)
}

/// The line that an error names by its number. BuildKit marks it in an excerpt of the file.
fn numbered(said: &str, message: &str) -> Option<u32> {
    let excerpt = said.lines().find_map(|line| line.split_once("| >>>")?.0.trim().parse().ok());
    excerpt.or_else(|| {
        let (_, rest) = message.split_once("line ")?;
        rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
    })
}

/// The line of the key or the value that an error names.
fn looked_up(text: &str, message: &str) -> Option<u32> {
    let all: Vec<(u32, &str)> = (1..).zip(text.lines()).filter(|(_, it)| is_content(it)).collect();
    let (mut block, mut head) = (all.as_slice(), None);
    for key in path(message) {
        // The daemon puts the stack's name before a service's.
        let mut names =
            [key].into_iter().chain(key.match_indices('_').map(|(at, _)| &key[at + 1..]));
        let Some((line, inner)) = names.find_map(|name| child(block, name)) else { break };
        (block, head) = (inner, Some(line));
    }
    let has = |line: &str, word: &str| {
        let is_part = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-');
        let is_word = word.chars().all(is_part);
        if is_word {
            line.split(|c| !is_part(c)).any(|own| own == word)
        } else {
            line.contains(word)
        }
    };
    let culprit = |word: &str| block.iter().find(|(_, line)| has(line, word)).map(|it| it.0);
    culprits(message).filter(|word| !word.is_empty()).find_map(culprit).or(head)
}

fn is_content(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with('#')
}

/// The keys that lead to the place of an error: `services.web.ports.0`, or `service web:`.
fn path(message: &str) -> Vec<&str> {
    let plain = |word| str::trim_matches(word, ['"', '\'', ':', ',']);
    let keys = |word| plain(word).split(['.', '[', ']']).filter(|key| !key.is_empty()).collect();
    let words: Vec<&str> = message.split(' ').collect();
    let is_path = |keys: &Vec<&str>| keys.len() > 1 && SECTIONS.contains(&keys[0]);
    let of_service = || {
        let at = words.iter().position(|word| word.eq_ignore_ascii_case("service"))?;
        // In "port 80 is in use by service web", the mistake is in a service other than `web`.
        let name = words.get(at + 1).filter(|_| !words[..at].ends_with(&["by"]))?;
        Some(vec!["services", plain(name)])
    };
    let section = || SECTIONS.into_iter().find(|it| words.first() == Some(it)).map(|it| vec![it]);
    words
        .iter()
        .copied()
        .map(keys)
        .find(is_path)
        .or_else(of_service)
        .or_else(section)
        .unwrap_or_default()
}

/// The line of a block's key, or of its item with that number, and the lines below it.
fn child<'b, 't>(block: &'b [(u32, &'t str)], key: &str) -> Option<(u32, &'b [(u32, &'t str)])> {
    let depth = |line: &str| line.len() - line.trim_start().len();
    let is_item = |line: &str| line.trim_start().starts_with('-');
    let level = depth(block.first()?.1);
    let mut own = block.iter().enumerate().filter(|(_, (_, line))| depth(line) == level);
    let is_key = |line: &str| {
        line.split_once(':').is_some_and(|(name, _)| name.trim().trim_matches(['"', '\'']) == key)
    };
    let (at, (number, head)) = match key.parse() {
        Ok(item) if is_item(block[0].1) => own.nth(item)?,
        _ => own.find(|(_, (_, line))| is_key(line))?,
    };
    // The items of a list may stand as far left as the list's key.
    let inside =
        |line: &str| depth(line) > level || depth(line) == level && is_item(line) && !is_item(head);
    let below = &block[at + 1..];
    Some((*number, &below[..below.iter().take_while(|(_, line)| inside(line)).count()]))
}

/// The words of an error that may be the wrong key or value, the likeliest first.
fn culprits(message: &str) -> impl Iterator<Item = &str> {
    let behind = |sign: &'static str| message.split_once(sign)?.1.split([' ', ':']).next();
    let named = ["Additional property ", "undefined volume ", "undefined network "].map(behind);
    let quoted = message.split(['"', '\'']).skip(1).step_by(2);
    let last = message.rsplit_once(": ").map(|(_, last)| last).filter(|last| !last.contains(' '));
    named.into_iter().flatten().chain(quoted).chain(last)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "\
version: '3.8'
services:
  db:
    image: postgres
    networks: [back]
  # the site
  web:
    image: nginx
    port: 80
    ports:
    - 80:80
    - 8o:80
    networks:
      - back
    deploy:
      replicas: dois
volume: {}
";

    #[test]
    fn an_error_without_a_number_finds_its_line() {
        for (message, line) in [
            ("services.web Additional property port is not allowed", Some(9)),
            ("validating /a.yml: services.web additional properties 'port' not allowed", Some(9)),
            ("(root) Additional property volume is not allowed", Some(17)),
            ("services.web.deploy.replicas must be a integer", Some(16)),
            ("services.web.ports.1 must be a number", Some(12)),
            ("* error decoding 'services[web].ports': invalid hostPort: 8o", Some(12)),
            ("Invalid hostPort: 8o", Some(12)),
            ("service web: undefined network \"back\"", Some(14)),
            ("service \"web\" refers to undefined network back: invalid compose project", Some(14)),
            (
                "failed to create service a_web: port '80' is already in use by service 'a_db'",
                Some(9),
            ),
            ("services must be a mapping", Some(2)),
            ("this node is not a swarm manager. Use \"docker swarm init\" and try again", None),
        ] {
            assert_eq!(looked_up(FILE, message), line, "{message}");
        }
    }

    #[test]
    fn a_wrong_indentation_is_found_at_its_own_line() {
        let text = "services:\n  web:\n    image: nginx\n   ports: [80]\n";
        assert_eq!(misplaced(text, "yaml: line 1: did not find expected key"), Some(4));
    }

    #[test]
    fn a_command_names_its_files() {
        let of = |line: &str| named(&line.split(' ').map(str::to_owned).collect::<Vec<_>>());
        assert_eq!(of("docker stack deploy -c a.yml --compose-file=b.yml x"), ["a.yml", "b.yml"]);
        assert_eq!(of("docker compose up"), COMPOSE);
        assert_eq!(of("docker build -t x app"), ["app/Dockerfile"]);
        assert!(of("cat -f a.yml").is_empty());
    }
}
