//! The words of a page's command, and what they look like.

use super::programs::{commands, masked};
use terminal::command_line::{self, Call};

/// A line split at the blanks between its words, so that operators and redirections are pieces too.
pub(crate) fn split(line: &str) -> Vec<&str> {
    let outermost = command_line::outermost(&masked(line));
    let spans = Vec::from_iter(outermost.iter().flat_map(|command| &command.spans));
    let mut at = 0;
    let pieces = line.split(|sign: char| {
        let is_blank = sign.is_whitespace() && !spans.iter().any(|span| span.contains(&at));
        at += sign.len_utf8();
        is_blank
    });
    pieces.filter(|piece| !matches!(*piece, "" | "\\")).collect()
}

/// The command with which a line begins. One in the body of a loop does not count.
fn first(line: &str) -> Call {
    let begins = |command: &Call| !line[..command.spans[0].start].contains([';', '\n']);
    commands(line).into_iter().find(|command| !command.is_nested).filter(begins).unwrap_or_default()
}

/// The program with which a line begins.
pub(crate) fn program(line: &str) -> String {
    first(line).program().to_owned()
}

/// The noun and the verb of a line that begins with a docker command; `docker ps` has no noun.
pub(crate) fn docker(line: &str) -> Option<(&str, &str)> {
    noun_and_verb(&first(line), line)
}

pub(super) fn noun_and_verb<'l>(command: &Call, line: &'l str) -> Option<(&'l str, &'l str)> {
    match *command_line::path(&command.written(line)) {
        ["docker", noun, verb] => Some((noun, verb)),
        ["docker", noun] if docker::is_group(noun) => Some((noun, "")),
        ["docker", verb] => Some(("", verb)),
        _ => None,
    }
}

/// Whether a command of a line has this option.
pub(crate) fn has_option(line: &str, option: &str) -> bool {
    commands(line).iter().any(|command| command_line::has_option(&command.words, option))
}

/// The line with an option behind the name of its first command.
pub(crate) fn with_option(line: &str, option: &str) -> String {
    command_line::with_option(line, &first(line), option)
}

/// The line with a count for its `ping`, if it has one without. The `ping` may be in a container.
pub(crate) fn with_ping_count(line: &str) -> Option<String> {
    for command in command_line::outermost(&masked(line)) {
        for (index, (word, span)) in command.words.iter().zip(&command.spans).enumerate() {
            if word == "ping" {
                let has_count = command.words[index..].iter().any(|it| it.starts_with("-c"));
                return (!has_count).then(|| command_line::with_words_after(line, span, "-c 4"));
            }
            let is_script = index > 0 && command.words[index - 1] == "-c" && !word.contains('$');
            if let Some(script) = is_script.then(|| with_ping_count(word)).flatten() {
                return Some(command_line::edited(
                    line,
                    [(span.clone(), terminal::sh::quote(&script))],
                ));
            }
        }
    }
    None
}

/// Whether only a manager can run a line, or becomes one by it.
pub(crate) fn needs_manager(line: &str) -> bool {
    let mut outermost = commands(line).into_iter().filter(|command| !command.is_nested);
    matches!(
        outermost.find_map(|command| noun_and_verb(&command, line)),
        Some(
            ("service" | "node" | "stack" | "secret" | "config", _)
                | ("swarm", "join-token" | "update" | "init")
                | ("network", "create")
        )
    )
}

/// The names of objects among a docker command's arguments, each with the index of its word.
pub(super) fn operands<'l>(written: &[&'l str], verb: &str) -> Vec<(usize, &'l str)> {
    let parts = docker::parts(&Vec::from_iter(written.iter().map(|word| (*word).to_owned())));
    let mut arguments = parts.map(|parts| parts.args).unwrap_or_default();
    // The arguments keep their order, and the value of an option before them may equal one.
    let mut end = written.len();
    let mut all = Vec::new();
    while let Some(argument) = arguments.pop() {
        end = written[..end].iter().rposition(|word| *word == argument).unwrap_or(0);
        all.insert(0, (end, written[end]));
    }
    if ["exec", "rename", "port", "top"].contains(&verb) {
        all.truncate(1);
    }
    // The other operand of `cp` is a file of the machine.
    all.retain(|(_, word)| verb != "cp" || word.contains(':'));
    for (_, word) in &mut all {
        *word = word.trim_matches(['"', '\'']).split(['=', ':']).next().unwrap_or_default();
    }
    all.retain(|(_, word)| !word.is_empty() && !word.contains(['$', '/', '`']));
    all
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
pub fn opens_shell(line: &str) -> bool {
    let command = first(line);
    let Some(parts) = docker::parts(&command.words) else { return false };
    let has = |long: &str| parts.flags.iter().any(|flag| flag.long == long && flag.value.is_none());
    let last = parts.args.last().and_then(|word| word.rsplit('/').next()?.split(':').next());
    matches!(parts.command, "exec" | "run")
        && has("interactive")
        && !has("detach")
        && command.spans.last().is_some_and(|span| line[span.end..].trim().is_empty())
        && last.is_some_and(|word| {
            ["sh", "bash", "ash", "alpine", "ubuntu", "debian", "busybox", "centos"].contains(&word)
        })
}

/// The file of a `docker stack deploy`.
pub(crate) fn compose_file(line: &str) -> Option<String> {
    let parts =
        docker::parts(&first(line).words).filter(|parts| parts.command == "stack deploy")?;
    let file = parts.flags.into_iter().find(|flag| flag.long == "compose-file")?.value?;
    (file != "-").then_some(file)
}

/// The command that writes a file.
pub(crate) fn writing(path: &str, text: &str) -> String {
    let folder = path.rsplit_once('/').map(|(folder, _)| folder).filter(|folder| folder.len() > 1);
    let make = folder.map(|folder| format!("mkdir -p {folder} && ")).unwrap_or_default();
    let end = if text.contains("FIM") { "FIM_DO_ARQUIVO" } else { "FIM" };
    format!("{make}cat > {path} <<'{end}'\n{}\n{end}", text.trim_end_matches('\n'))
}
