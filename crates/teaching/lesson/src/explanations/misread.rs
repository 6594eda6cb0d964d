//! Lines that Docker takes, and reads otherwise than they were meant: ports as an image, an option
//! as the container's command, a value that means nothing.

use crate::explanations::typos::{TABLE, path_of, swapped};
use api::{Note, note};
use terminal::Finished;

/// What a constraint can ask of a node, without the `node.` that goes before it.
const OF_NODE: &[&str] = &["role", "hostname", "id", "ip"];

/// Images that need no more than their name.
const IMAGES: &[&str] = &[
    "alpine", "busybox", "ubuntu", "debian", "centos", "bash", "nginx", "httpd", "redis", "python",
];

/// Images that end at once without a program.
const SHELLS: &[&str] = &["alpine", "busybox", "ubuntu", "debian", "centos", "bash"];

/// The word that Docker read otherwise than it was meant, if the line tells that.
pub(crate) fn misread(last: &Finished) -> Option<Note> {
    of_copying(last).or_else(|| of_words(last)).or_else(|| {
        let line = docker::canonical(&last.words)?;
        of_values(&line.words).or_else(|| of_image(&line.words))
    })
}

/// What lessons write where the learner is to put a value, in each language.
const GAPS: [&str; 15] = [
    "___", "MÁQUINA", "NÓ", "PORTA", "SERVIÇO", "IMAGEM", "MACHINE", "NODE", "PORT", "SERVICE",
    "IMAGE", "NODO", "PUERTO", "SERVICIO", "IMAGEN",
];

/// A line of the text that was copied with its gap, or without its pipe.
fn of_copying(last: &Finished) -> Option<Note> {
    let words = last.words.get(1..).filter(|_| last.failed())?;
    let mut parts = words.iter().flat_map(|word| word.split([':', '=']));
    if let Some(gap) = parts.find(|part| GAPS.contains(part)) {
        return Some(note!("coach.misread.gap", gap));
    }
    let inside = words.iter().any(|word| ["exec", "run"].contains(&word.as_str()));
    (!inside && words.iter().any(|word| word == "grep")).then(|| note!("coach.misread.no-pipe"))
}

/// The misreadings that the typed words alone tell.
fn of_words(last: &Finished) -> Option<Note> {
    if last.exit == 35 && last.words.first().is_some_and(|word| word == "curl") {
        return Some(note!("coach.misread.https"));
    }
    let words: Vec<&str> = last.words.iter().map(String::as_str).collect();
    if let ["curl", .., host, port] = words.as_slice()
        && !host.contains(['-', ':'])
        && port.parse::<u16>().is_ok()
    {
        return Some(note!("coach.misread.port-apart", host, port));
    }
    // with `-s` it does not say so itself
    if last.exit == 6
        && last.stderr.is_empty()
        && let ["curl", .., address] = words.as_slice()
    {
        let host = address.rsplit("//").next().unwrap_or(address).split([':', '/']).next()?;
        // capitals stand for a name in an example
        host.bytes().find(u8::is_ascii_lowercase)?;
        let machine = &last.machine;
        return Some(note!("coach.misread.unknown-host", machine, host));
    }
    // `docker inspect` alone takes names only
    let ["docker", "inspect", kind, _, ..] = words.as_slice() else { return None };
    let path = path_of(&[kind, "inspect"]).filter(|path| path.contains(' '))?;
    Some(swapped(path))
}

/// Values of options that Docker takes, though they mean nothing.
fn of_values(words: &[String]) -> Option<Note> {
    if let Some(label) = words.iter().find_map(|word| word.strip_prefix("--label-add="))
        && !label.contains('=')
    {
        return Some(note!("coach.misread.label-without-value", label));
    }
    if words.iter().any(|word| word.starts_with("--secret=/")) {
        return Some(note!("coach.misread.secret-path"));
    }
    let tag = words.iter().find_map(|word| word.strip_prefix("--image="));
    if let Some(tag) = tag.filter(|tag| tag.bytes().all(|b| b.is_ascii_digit() || b == b'.')) {
        return Some(note!("coach.misread.tag-alone", tag));
    }
    let limits = words.iter().filter_map(|word| {
        let value = word.strip_prefix("--constraint=").or(word.strip_prefix("--constraint-add="));
        value?.split_once(['=', '!']).map(|(key, _)| key)
    });
    limits.map(str::trim).find_map(of_constraint_key)
}

fn of_constraint_key(key: &str) -> Option<Note> {
    let group = key.split_once('.').map(|(group, _)| group);
    if OF_NODE.contains(&key) || matches!(group, Some("labels" | "platform")) {
        return Some(note!("coach.misread.constraint-key", key));
    }
    (group.is_none() && key != "node").then(|| note!("coach.misread.constraint-label", key))
}

/// Misreadings in the image's place and behind it.
fn of_image(words: &[String]) -> Option<Note> {
    let path = ["docker run", "docker service create", "docker create"]
        .into_iter()
        .find(|path| path.split(' ').eq(words.iter().take(path.split(' ').count())))?;
    let mut rest = words.iter().skip(path.split(' ').count()).skip_while(|w| w.starts_with("--"));
    let swallowed = words.iter().filter_map(|word| word.split_once("=-"));
    if let Some((flag, value)) = swallowed.into_iter().find(|(flag, value)| {
        flag.starts_with("--") && value.starts_with(|c: char| c == '-' || c.is_ascii_lowercase())
    }) {
        return Some(note!("coach.misread.option-as-value", option = flag, value));
    }
    let image = rest.next()?;
    let verb = path.rsplit(' ').next().unwrap_or_default();
    if let Some(right) = path_of(&[image, verb]).filter(|right| right.contains(' ')) {
        return Some(swapped(right));
    }
    if image.bytes().all(|b| b.is_ascii_digit() || b == b':') {
        return Some(note!("coach.misread.ports-as-image", word = image));
    }
    let after: Vec<&str> = rest.map(String::as_str).collect();
    let named = words.iter().any(|word| word.starts_with("--name="));
    if after.last().is_some_and(|last| names_image(last))
        && !named
        && !names_image(image)
        && !IMAGES.contains(&image.as_str())
    {
        return Some(note!("coach.misread.name-as-image", word = image));
    }
    let typed_into = words.iter().any(|word| ["--interactive", "--tty"].contains(&word.as_str()));
    let behind = !typed_into && words.iter().any(|w| w == "--detach");
    let behind = behind || path == "docker service create";
    if after.is_empty() && behind && SHELLS.contains(&image.split(':').next().unwrap_or(image)) {
        return Some(note!("coach.misread.no-program", image));
    }
    if let ["sh" | "bash"] = after.as_slice()
        && !typed_into
    {
        let shell = after.concat();
        return Some(note!("coach.misread.shell-without-terminal", shell));
    }
    of_program(&after).or_else(|| of_late_option(path, image, &after))
}

/// Whether a word can only be an image: it has a tag, or who published it.
fn names_image(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_lowercase())
        && word.contains([':', '/'])
        && !word.contains("://")
}

/// A program that the container cannot run as it stands.
fn of_program(after: &[&str]) -> Option<Note> {
    if after.last().is_some_and(|last| *last == "sleep") {
        return Some(note!("coach.misread.sleep-without-time"));
    }
    if let [shell, flag, program, more, ..] = after
        && ["sh", "bash"].contains(shell)
        && *flag == "-c"
        && !program.contains(' ')
    {
        return Some(note!("coach.misread.unquoted-script", program, more));
    }
    let word = after.first().filter(|word| ["exit", "cd", "export"].contains(*word))?;
    Some(note!("coach.misread.shell-builtin", word))
}

/// An option of Docker's behind the image.
fn of_late_option(path: &str, image: &str, after: &[&str]) -> Option<Note> {
    let option = after.first().filter(|word| word.starts_with('-'))?;
    let name = option.split('=').next().unwrap_or(option);
    let known = TABLE.iter().any(|row| {
        row.command == path.trim_start_matches("docker ")
            && (row.flag == name || row.short.is_some_and(|short| name == format!("-{short}")))
    });
    known.then(|| note!("coach.misread.late-option", option = name, image))
}
