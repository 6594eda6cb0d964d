//! The words of a page's command, and what they look like.

use crate::draft::ran::NOUNS;

/// The words of a command. Quotations, `$(…)` and `<a placeholder>` stay whole.
pub(crate) fn split(command: &str) -> Vec<&str> {
    let mut until = None;
    let parts = command.split(|c: char| {
        until = match (until, c) {
            (Some(end), _) => (end != c).then_some(end),
            (None, '"' | '\'') => Some(c),
            (None, '(') => Some(')'),
            (None, '<') if command.contains('>') => Some('>'),
            (None, _) => None,
        };
        until.is_none() && c.is_whitespace()
    });
    parts.filter(|word| !matches!(*word, "" | "\\")).collect()
}

/// The noun and the verb of a docker command; `docker ps` has an empty noun.
pub(crate) fn docker(command: &str) -> Option<(&str, &str)> {
    let mut words = split(command).into_iter().skip_while(|word| ["sudo", "watch"].contains(word));
    words.next().filter(|word| *word == "docker")?;
    let first = words.next()?;
    Some(if NOUNS.contains(&first) { (first, words.next().unwrap_or("")) } else { ("", first) })
}

/// Whether only a manager can run a command, or becomes one by it.
pub(crate) fn needs_manager(command: &str) -> bool {
    matches!(
        command.split(['|', '&']).find_map(docker),
        Some(
            ("service" | "node" | "stack" | "secret" | "config", _)
                | ("swarm", "join-token" | "update" | "init")
                | ("network", "create")
        )
    )
}

/// The words behind `verb` that name objects: no options, and not the program of an `exec`.
pub(super) fn operands<'c>(command: &'c str, verb: &str) -> Vec<&'c str> {
    const SWITCHES: &[&str] = &[
        "-d",
        "-i",
        "-t",
        "-it",
        "-ti",
        "-q",
        "-v",
        "-a",
        "-fv",
        "--force",
        "--pretty",
        "--detach",
        "--quiet",
        "--follow",
        "--no-trunc",
        "--no-resolve",
        "--timestamps",
        "--raw",
        "--rollback",
        "--interactive",
        "--tty",
        "--no-stream",
        "--details",
        "--verbose",
        "--volumes",
        "--with-registry-auth",
        "--no-task-ids",
    ];
    let mut words = split(command).into_iter().skip_while(|word| *word != verb).skip(1);
    let mut out = Vec::new();
    while let Some(word) = words.next().filter(|word| !word.starts_with(['>', '#'])) {
        let switch = SWITCHES.contains(&word) || word == "-f" && ["rm", "logs"].contains(&verb);
        if !word.starts_with('-') {
            // The other operand of `cp` is a file of the machine.
            if verb == "cp" && !word.contains(':') {
                continue;
            }
            out.extend(word.trim_matches(['"', '\'']).split(['=', ':', ';', '|', '&']).next());
        } else if !switch && !word.contains('=') {
            words.next();
        }
    }
    if ["exec", "rename", "port", "top"].contains(&verb) {
        out.truncate(1);
    }
    out.retain(|word| !word.is_empty() && !word.contains(['$', '/', '`']) && *word != "2>");
    out
}

/// Replaces names and addresses; `ours` gets the text before a word, and the word.
pub(crate) fn replace(text: &str, ours: &mut dyn FnMut(&str, &str) -> Option<String>) -> String {
    let sign = |c: char| !(c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-'));
    let mut out = String::new();
    for piece in text.split_inclusive(sign) {
        let (word, end) = piece.split_at(piece.trim_end_matches(sign).len());
        let new = ours(&out, word);
        out.extend([new.as_deref().unwrap_or(word), end]);
    }
    out
}

/// An id as Docker prints it.
pub(crate) fn is_id(word: &str) -> bool {
    let plain = word.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit());
    plain && word.len() >= 12 && (word.len() == 25 || word.contains(|c: char| c.is_ascii_digit()))
}

/// A name like `epic_almeida`.
pub(crate) fn is_drawn(word: &str) -> bool {
    let part = |part: &str| part.len() > 1 && part.chars().all(|c| c.is_ascii_lowercase());
    word.split_once('_').is_some_and(|(first, second)| part(first) && part(second))
}

/// `<id do contêiner>`, `CONTAINER_ID`, `yourcontainerid`.
pub(super) fn is_placeholder(word: &str) -> bool {
    let small = word.to_ascii_lowercase().replace(['_', '-'], "");
    word.len() > 2 && word.starts_with(['<', '['])
        || word == "ID"
        || ["containerid", "serviceid", "nodeid", "iddo"].iter().any(|sign| small.contains(sign))
}

/// The command with a real name where the page leaves `--name` to its reader: `<SERVICE-ID>`
/// becomes `service-id`. The shell would take the brackets for redirections.
pub(super) fn named(command: &str) -> String {
    let words = split(command);
    let after = words.windows(2).filter(|pair| pair[0] == "--name").map(|pair| pair[1]);
    let mut given = after.chain(words.iter().filter_map(|word| word.strip_prefix("--name=")));
    let Some(blank) = given.find(|word| word.starts_with(['<', '['])) else {
        return command.to_owned();
    };
    let parts = blank.split(|c: char| !c.is_ascii_alphanumeric()).filter(|part| !part.is_empty());
    command.replacen(blank, &parts.collect::<Vec<_>>().join("-").to_ascii_lowercase(), 1)
}

pub(super) fn is_address(word: &str) -> bool {
    word.split('.').count() == 4 && word.split('.').all(|part| part.parse::<u8>().is_ok())
}

/// A private address outside of Docker's bridges: one of the author's machines.
pub(super) fn is_lan(address: &str) -> bool {
    let within = |nets: &str| nets.split(' ').any(|net| address.starts_with(net));
    within("10. 172. 192.168.") && !within("172.17. 172.18.")
}

/// The host and the command of `docker-machine ssh HOST "…"` and of `vagrant ssh HOST`.
pub(crate) fn remote(command: &str) -> Option<(String, String)> {
    let words = split(command);
    let ["docker-machine" | "vagrant", "ssh", host, rest @ ..] = words.as_slice() else {
        return None;
    };
    let run = match rest {
        [one] | ["-c", one] => one.trim_matches(['"', '\'']).to_owned(),
        _ => rest.join(" "),
    };
    Some(((*host).to_owned(), run))
}

/// Whether a command opens a prompt inside of a container.
#[must_use]
pub fn opens_shell(command: &str) -> bool {
    let words = split(command);
    let has = |list: &[&str]| words.iter().any(|word| list.contains(word));
    let last = words.last().and_then(|word| word.rsplit('/').next()?.split(':').next());
    matches!(docker(command), Some((_, "exec" | "run")))
        && has(&["-it", "-ti", "-i", "--interactive"])
        && !has(&["-d", "--detach"])
        && last.is_some_and(|word| {
            ["sh", "bash", "ash", "alpine", "ubuntu", "debian", "busybox", "centos"].contains(&word)
        })
}

/// The file of a `docker stack deploy`.
pub(crate) fn compose_file(command: &str) -> Option<&str> {
    docker(command).filter(|(noun, _)| *noun == "stack")?;
    let mut words =
        command.split([' ', '=', '\n']).skip_while(|w| !["-c", "--compose-file"].contains(w));
    words.nth(1).filter(|name| name.len() > 1)
}

/// The command that writes a file.
pub(crate) fn writing(path: &str, text: &str) -> String {
    let folder = path.rsplit_once('/').map(|(folder, _)| folder).filter(|folder| folder.len() > 1);
    let make = folder.map(|folder| format!("mkdir -p {folder} && ")).unwrap_or_default();
    let end = if text.contains("FIM") { "FIM_DO_ARQUIVO" } else { "FIM" };
    format!("{make}cat > {path} <<'{end}'\n{}\n{end}", text.trim_end_matches('\n'))
}
