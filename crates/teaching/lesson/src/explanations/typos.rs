//! Finds typos with Docker's table of commands: a misplaced, missing or misspelled word, or an
//! option that has another name.
//!
//! Docker's answer to most of them is a usage text.

use crate::checks::errors;
use crate::format::diagnostic::distance;
use api::{Note, Noun, Release, note};
use docker::{Args, Coverage, MessageKind};
use std::sync::LazyLock;
use terminal::{Finished, command_line};

/// The commands of all releases, with a row for each of their options.
pub static TABLE: LazyLock<Vec<Coverage>> = LazyLock::new(docker::commands);
pub(crate) static PATHS: LazyLock<Vec<&str>> = LazyLock::new(docker::paths);

/// The rows of the commands and options that a release has.
fn rows(release: Release) -> impl Iterator<Item = &'static Coverage> {
    TABLE.iter().filter(move |row| row.releases.has(release))
}

/// Verbs as people call them, and Docker's own words.
const VERBS: &[(&str, &str)] = &[
    ("add", "create"),
    ("new", "create"),
    ("delete", "rm"),
    ("del", "rm"),
    ("list", "ls"),
    ("show", "ls"),
    ("edit", "update"),
    ("change", "update"),
    ("set", "update"),
    ("modify", "update"),
    ("upgrade", "update"),
    ("cat", "inspect"),
    ("view", "inspect"),
    ("info", "inspect"),
];

/// Commands that are looked for in another group, or under another name in theirs.
const ELSEWHERE: &[(&str, &str)] = &[
    ("swarm start", "swarm init"),
    ("swarm create", "swarm init"),
    ("swarm ls", "node ls"),
    ("swarm ps", "node ls"),
    ("swarm rm", "node rm"),
    ("swarm inspect", "node inspect"),
    ("swarm rotate", "swarm join-token --rotate"),
    ("node create", "swarm join"),
    ("service run", "service create"),
    ("service tasks", "service ps"),
    ("service task", "service ps"),
    ("service status", "service ps"),
    ("service exec", "exec"),
    ("node exec", "exec"),
    ("stack exec", "exec"),
    ("node drain", "node update --availability drain"),
    ("node pause", "node update --availability pause"),
    ("node active", "node update --availability active"),
    ("node activate", "node update --availability active"),
    ("node cordon", "node update --availability pause"),
    ("node uncordon", "node update --availability active"),
    ("stack create", "stack deploy"),
    ("stack start", "stack deploy"),
    ("stack stop", "stack rm"),
    ("stack down", "stack rm"),
    ("stack update", "stack deploy"),
    ("stack scale", "service scale"),
];

/// Programs of the machine that beginners take for commands of Docker.
const PROGRAMS: &[&str] = &[
    "curl",
    "wget",
    "ping",
    "nc",
    "nslookup",
    "cat",
    "echo",
    "printf",
    "nano",
    "vi",
    "sed",
    "grep",
    "ip",
    "systemctl",
];

/// Groups that Docker does not have, and where to look instead.
const GROUPS: &[(&str, &str)] = &[
    ("task", "service ps"),
    ("tasks", "service ps"),
    ("machine", "node ls"),
    ("machines", "node ls"),
    ("cluster", "node ls"),
    ("replicas", "service scale"),
    ("token", "swarm join-token"),
    ("ca", "swarm ca"),
];

/// Options that people look for under another name.
const FLAGS: &[(&str, &str)] = &[
    ("--port", "--publish"),
    ("--ports", "--publish"),
    ("--expose", "--publish"),
    ("--scale", "--replicas"),
    ("--count", "--replicas"),
    ("--instances", "--replicas"),
    ("--file", "--compose-file"),
    ("--volume", "--mount"),
    ("--global", "--mode"),
    ("--address", "--advertise-addr"),
    ("--container", "--image"),
    ("--version", "--image"),
    ("--tag", "--image"),
    ("--envs", "--env"),
    ("--ip", "--advertise-addr"),
    ("--drain", "--availability"),
    ("--pause", "--availability"),
    ("--active", "--availability"),
    ("--status", "--availability"),
    ("--state", "--availability"),
    ("--net", "--network"),
    ("--restart", "--restart-condition"),
    ("--retries", "--restart-max-attempts"),
    ("--trunc", "--no-trunc"),
];

/// Values that say by themselves which option they belong to.
const VALUES: &[(&str, &str)] = &[
    ("drain", "--availability"),
    ("pause", "--availability"),
    ("active", "--availability"),
    ("overlay", "--driver"),
    ("bridge", "--driver"),
    ("global", "--mode"),
    ("replicated-job", "--mode"),
    ("global-job", "--mode"),
];

/// More flags than these point to none of them.
const MAX_SIMILAR_FLAGS: usize = 7;

/// The shell's status for a command that does not exist.
const NOT_FOUND: i32 = 127;

/// The slip in a command's words, if they tell one.
pub(crate) fn slip(last: &Finished, release: Release) -> Option<Note> {
    let mut words: Vec<&str> = last.words.iter().map(String::as_str).collect();
    if words.first() == Some(&"sudo") {
        words.remove(0);
    }
    let (program, rest) = words.split_first().filter(|_| last.failed())?;
    let commands = command_line::commands(&last.line);
    let mut nested = commands.iter().filter(|command| command.is_nested).peekable();
    if wants_more(last) && nested.peek().is_some() {
        let machine = &last.machine;
        if nested.any(|command| command_line::name(&command.words) == "docker ps") {
            return Some(note!("coach.slip.container-elsewhere", machine));
        }
        return Some(note!("coach.slip.empty-substitution", machine));
    }
    // the word behind `$(…)` stands in its place
    let absent = last.kinds.iter().find_map(|kind| errors::missing(kind, Noun::Container));
    let mut pairs = commands.iter().flat_map(|command| command.words.array_windows());
    let shifted = absent
        .is_some_and(|name| pairs.any(|[before, word]| before.starts_with("$(") && *word == name));
    if shifted {
        let machine = &last.machine;
        return Some(note!("coach.slip.empty-substitution-of-container", machine));
    }
    if docker::only_newer(&last.words, release).is_some() {
        // The line is no slip, and the terminal's note says which Docker knows it.
        None
    } else if *program == "docker" {
        refused(rest, &last.kinds, release)
    } else {
        no_docker(program, rest, last.exit)
    }
}

/// A line that does not begin with `docker`, though it means to.
fn no_docker(program: &str, rest: &[&str], exit: i32) -> Option<Note> {
    if matches!(program, "$" | "#" | ">") || program.starts_with("root@") {
        return Some(note!("coach.slip.prompt", word = program));
    }
    let begins = |path: &str| path.split(' ').next() == Some(program);
    let all: Vec<&str> = std::iter::once(program).chain(rest.iter().copied()).collect();
    if PATHS.iter().any(|path| begins(path) && path.contains(' '))
        && let Some(path) = path_of(&all)
    {
        return Some(note!("coach.slip.no-docker", command = path));
    }
    if exit != NOT_FOUND {
        return None;
    }
    if let Some(group) = program.strip_prefix("docker-")
        && PATHS.iter().any(|path| path.split(' ').next() == Some(group))
    {
        return Some(note!("coach.slip.hyphen-after-docker", group));
    }
    let near = program.eq_ignore_ascii_case("docker") || distance(program, "docker") <= 2;
    near.then(|| note!("coach.slip.misspelt-docker", word = program))
}

/// A line that Docker's parser refuses.
fn refused(words: &[&str], kinds: &[MessageKind], release: Release) -> Option<Note> {
    if let Some(word) = words.iter().find(|word| word.starts_with(['–', '—'])) {
        return Some(note!("coach.slip.long-dash", word));
    }
    if let Some(word) = words.iter().find(|word| word.contains(['“', '”', '‘', '’'])) {
        return Some(note!("coach.slip.curly-quotes", word));
    }
    if let Some(sign) = words.iter().find(|word| ["=", "==", "!="].contains(word)) {
        return Some(note!("coach.slip.spaces-around-sign", sign));
    }
    if let Some(word) = words.first().filter(|word| terminal::is_fault(&[(**word).to_owned()])) {
        return Some(note!("coach.slip.lab-word", word));
    }
    if let Some(word) = words.first().filter(|word| PROGRAMS.contains(word)) {
        return Some(note!("coach.slip.linux-command", word));
    }
    match path_of(words) {
        Some(path) => glued(path, kinds, release).or_else(|| flag(path, words, kinds, release)),
        None => path(words, release),
    }
}

/// The command that these words begin with.
pub fn path_of(words: &[&str]) -> Option<&'static str> {
    let first = words.first()?;
    // The first test is cheap, and leaves only a few of the paths.
    let begins = |path: &&str| {
        path.starts_with(first)
            && path.split(' ').enumerate().all(|(place, own)| words.get(place) == Some(&own))
    };
    PATHS.iter().copied().filter(begins).max_by_key(|path| path.len())
}

/// Words that are no command.
fn path(words: &[&str], release: Release) -> Option<Note> {
    let typed: Vec<&str> = words.iter().copied().take_while(|w| !w.starts_with('-')).collect();
    let (first, second) = (*typed.first()?, typed.get(1).copied().unwrap_or_default());
    let group = PATHS.iter().any(|path| path.split(' ').next() == Some(first));
    let alone = second.is_empty() || !group && !PATHS.iter().any(|path| path.ends_with(second));
    let wrong = if alone { first.to_owned() } else { format!("{first} {second}") };
    if let Some(right) = path_of(&[second, first]).filter(|path| path.contains(' ')) {
        return Some(swapped(right));
    }
    if first == "service"
        && ["start", "stop", "restart", "pause", "kill", "up", "down"].contains(&second)
    {
        return Some(note!("coach.slip.no-service-verb", verb = second));
    }
    let right = nearest(first, second, release)?;
    Some(note!("coach.slip.no-such-command", wrong, right))
}

pub(crate) fn swapped(right: &str) -> Note {
    note!("coach.slip.swapped-words", right)
}

/// The command that was most likely meant.
fn nearest(first: &str, second: &str, release: Release) -> Option<&'static str> {
    let own_paths = docker::paths_of(release);
    let paths = || own_paths.iter().copied();
    let verb = VERBS.iter().find(|(called, _)| *called == second).map_or(second, |(_, verb)| verb);
    let full = format!("{first} {verb}");
    let elsewhere = ELSEWHERE.iter().find(|(called, _)| *called == full);
    if let Some((_, path)) = elsewhere.or(GROUPS.iter().find(|(called, _)| *called == first)) {
        return Some(path);
    }
    let group = paths().any(|path| path.split_once(' ').is_some_and(|(group, _)| group == first));
    // one slip in a short word, two in a long one
    let slips = |right: &str, typed: &str| {
        let slips = distance(right, typed);
        if slips * 3 <= right.len().max(3) { slips } else { 100 }
    };
    let cost = |path: &str| match path.split_once(' ') {
        Some((g, v)) if group && g == first && verb.len() > 3 && v.ends_with(verb) => 0,
        Some((g, v)) => slips(g, first) + slips(v, verb),
        None if group => 100,
        None => slips(path, first),
    };
    let close = |path: &&str| cost(path) < 100;
    // Swapped letters are likelier than a wrong one: `sp` means `ps`, and not `cp`.
    let lacks_letter = |path: &str| !first.chars().all(|letter| path.contains(letter));
    let near = paths()
        .filter(close)
        .min_by_key(|path| (cost(path), !path.contains(' '), lacks_letter(path)));
    // or the verb of one group only, without it or behind another one
    let word = if group { verb } else { first };
    let of_swarm = |group: &str| ["node", "service", "stack", "swarm"].contains(&group);
    let mut own = paths().filter(|path| {
        path.split_once(' ').is_some_and(|(group, verb)| of_swarm(group) && verb == word)
    });
    near.or_else(|| own.next().filter(|_| own.next().is_none()))
}

/// The long flag that the client does not know, without its hyphens.
pub(crate) fn unknown_flag(kinds: &[MessageKind]) -> Option<&str> {
    kinds.iter().find_map(|kind| {
        let MessageKind::UnknownFlag(name) = kind else { return None };
        Some(name.split_whitespace().next().unwrap_or_default())
    })
}

/// An option with its value right behind it.
fn glued(path: &str, kinds: &[MessageKind], release: Release) -> Option<Note> {
    let wrong = format!("--{}", unknown_flag(kinds)?);
    let own = rows(release).filter(|row| row.command == path && !row.flag.is_empty());
    let cuts = own.filter_map(|row| Some((&row.flag, wrong.strip_prefix(&row.flag)?)));
    let (flag, value) = cuts.max_by_key(|cut| cut.0.len())?;
    let value = value.trim_start_matches(':');
    let is_value = value.contains(|c: char| c.is_ascii_digit() || c == '.')
        || VALUES.iter().any(|row| row.0 == value);
    (is_value && !value.starts_with('-'))
        .then(|| note!("coach.slip.glued-value", option = flag, value))
}

/// An option that the command does not know.
fn flag(path: &str, words: &[&str], kinds: &[MessageKind], release: Release) -> Option<Note> {
    let long = unknown_flag(kinds).map(|name| format!("--{name}"));
    let short = kinds.iter().find_map(|kind| {
        let MessageKind::UnknownShorthand(letters) = kind else { return None };
        Some(format!("-{}", letters.split_whitespace().next().unwrap_or_default()))
    });
    let (wrong, name) = if let Some(wrong) = long.as_deref() {
        (wrong, wrong.to_owned())
    } else {
        let word = short.as_deref()?;
        let typed =
            words.iter().find(|w| w.starts_with('-') && w.ends_with(word.trim_start_matches('-')));
        let typed = typed.map_or(word, |typed| typed.split('=').next().unwrap_or(typed));
        let letter = match typed.trim_start_matches('-') {
            "f" if path == "stack deploy" => "c",
            letter => letter,
        };
        // what a letter stands for where the object is made
        let made = rows(release).find(|row| {
            row.short.is_some_and(|short| letter == short.to_string())
                && row.command.split(' ').next() == path.split(' ').next()
        });
        let forced = || (letter == "f").then(|| "--force".to_owned());
        // or what it is where a container is made
        let run = || {
            let short = letter.chars().next();
            rows(release).find(|row| row.command == "run" && row.short == short)
        };
        let name = if letter.chars().count() > 1 {
            format!("--{letter}")
        } else {
            forced().or_else(|| made.or_else(run).map(|row| row.flag.clone()))?
        };
        (typed, name)
    };
    let meant = meant_flags(&name, path, release);
    if meant.is_empty() {
        return of_another(path, &name, release);
    }
    let right = format!("`{}`", meant.join("`, `"));
    if !wrong.starts_with("--") && wrong.len() > 2 {
        return Some(note!("coach.slip.one-hyphen", right, wrong));
    }
    if let Some(value @ ("drain" | "pause" | "active")) = wrong.strip_prefix("--")
        && right.contains("--availability")
    {
        return Some(note!("coach.slip.availability", command = path, wrong, value));
    }
    Some(if right.contains(',') {
        note!("coach.slip.similar-options", command = path, wrong, right)
    } else {
        note!("coach.slip.similar-option", command = path, wrong, right)
    })
}

/// The known equivalents of a flag among those of a command, or else those that it misspells.
fn meant_flags(name: &str, path: &str, release: Release) -> Vec<&'static str> {
    let own = rows(release).filter(|row| row.command == path && !row.flag.is_empty());
    let known = Vec::from_iter(own.map(|row| row.flag.as_str()));
    let listed = FLAGS.iter().filter(|(called, _)| *called == name).map(|(_, flag)| *flag);
    for equivalent in listed.chain([name]) {
        // An update has two flags for each list.
        let is_form =
            |flag: &&str| matches!(flag.strip_prefix(equivalent), Some("" | "-add" | "-rm"));
        let forms = Vec::from_iter(known.iter().copied().filter(is_form));
        if !forms.is_empty() {
            return forms;
        }
    }
    // A flag of a sibling command is spelt rightly, and only stands in the wrong place.
    let group = |path: &str| path.rsplit_once(' ').map(|(group, _)| group.to_owned());
    if rows(release).any(|row| row.flag == name && group(row.command) == group(path)) {
        return Vec::new();
    }
    let slips = |flag: &str| distance(flag, name);
    let near =
        known.iter().copied().filter(|flag| slips(flag) <= 2 && slips(flag) * 4 <= flag.len());
    if let Some(misspelt) = near.min_by_key(|flag| slips(flag)) {
        return vec![misspelt];
    }
    // The name has lost or gained its end, or has lost its first words.
    let is_part = |flag: &&str| {
        let is_cut = flag.starts_with(name) || name.starts_with(flag);
        is_cut && name.len() > 5 || !flag.starts_with("--no-") && flag.ends_with(&name[1..])
    };
    let whole = Vec::from_iter(known.into_iter().filter(is_part));
    if whole.len() <= MAX_SIMILAR_FLAGS { whole } else { Vec::new() }
}

/// An option that belongs to another command.
fn of_another(path: &str, name: &str, release: Release) -> Option<Note> {
    if name == "--image" {
        return Some(note!("coach.slip.image-option", command = path));
    }
    let has = |other: &&str| rows(release).any(|row| row.command == *other && row.flag == name);
    let others = [
        "service create",
        "service update",
        "node update",
        "swarm join-token",
        "swarm init",
        "swarm join",
    ];
    let more = ["run", "network create", "stack deploy"];
    // a container's command, like `start`, is one word
    let first = (!path.contains(' ')).then_some("run");
    // or its group was left out. From the end, services and nodes come before configs.
    let whole = TABLE
        .iter()
        .rev()
        .map(|row| row.command)
        .filter(|other| other.split_once(' ').is_some_and(|(_, verb)| verb == path));
    let group = path.split(' ').next();
    let beside = PATHS.iter().copied().filter(|other| other.split(' ').next() == group);
    let all = whole.chain(first).chain(others).chain(more).chain(beside.rev());
    let other = all.filter(|other| *other != path).find(has)?;
    Some(note!("coach.slip.option-of-another", command = path, option = name, other))
}

fn wants_more(last: &Finished) -> bool {
    let has_least = |args| !matches!(args, Args::None | Args::AtMost(_));
    let counts = |kind: &_| matches!(kind, MessageKind::Arity { wanted, .. } if has_least(*wanted));
    last.failed() && last.kinds.iter().any(counts)
}

/// An argument that a command cannot do without.
pub(crate) fn missing(last: &Finished) -> Option<Note> {
    // what `$(…)` should have given is missing for a reason of its own
    if !wants_more(last) || command_line::commands(&last.line).iter().any(|it| it.is_nested) {
        return None;
    }
    let line = docker::canonical(&last.words)?;
    let words: Vec<&str> = line.words.iter().skip(1).map(String::as_str).collect();
    let path = path_of(&words)?;
    let rest = words.iter().skip(path.split(' ').count()).skip_while(|w| w.starts_with("--"));
    let given: Vec<&str> = rest.copied().collect();
    let usage = TABLE.iter().find(|row| row.command == path)?.usage;
    let mut names = usage.split(' ').filter(|word| !word.starts_with('['));
    let own = |word: &&&str| {
        let name = word.split('=').next().unwrap_or(word);
        TABLE.iter().any(|row| row.command == path && row.flag == format!("--{name}"))
    };
    let wrong = format!("{path} {}", given.first().unwrap_or(&""));
    if let Some(right) = PATHS.iter().find(|right| right.replace('-', " ") == wrong) {
        return Some(note!("coach.slip.no-such-command", wrong, right));
    }
    if let Some(option) = given.iter().find(own) {
        return Some(note!("coach.slip.no-hyphens", option));
    }
    if given.iter().any(|word| word.starts_with(['–', '—', '=']) || *word == "!=") {
        return None;
    }
    let has = |flag: &str| TABLE.iter().any(|row| row.command == path && row.flag == flag);
    let values = || VALUES.iter().filter(|(_, flag)| has(flag));
    let loose = given.iter().find_map(|word| values().find(|(value, _)| value == word));
    if let Some((value, flag)) = loose {
        return Some(note!("coach.slip.value-without-option", value, option = flag));
    }
    if path == "node update"
        && given.len() > 1
        && given.iter().all(|word| word.ends_with(|c: char| c.is_ascii_digit()) && word.len() > 4)
    {
        return Some(note!("coach.slip.several-nodes"));
    }
    if given.len() > names.clone().count() {
        let given = given.join(" ");
        return Some(note!("coach.slip.too-many-arguments", command = path, given));
    }
    let wanted = names.nth(given.len())?;
    let argument = match wanted {
        "NODE" | "self|NODE" => note!("coach.argument.node"),
        "SERVICE" => note!("coach.argument.service"),
        "IMAGE" => note!("coach.argument.image"),
        "CONTAINER" => note!("coach.argument.container"),
        "NETWORK" => note!("coach.argument.network"),
        "STACK" => note!("coach.argument.stack"),
        "SECRET" => note!("coach.argument.secret"),
        "CONFIG" => note!("coach.argument.config"),
        "VOLUME" => note!("coach.argument.volume"),
        "COMMAND" => note!("coach.argument.command"),
        _ => return None,
    };
    Some(note!("coach.argument.missing", argument))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn right(line: &str) -> String {
        let words: Vec<&str> = line.split(' ').collect();
        let slip = path(&words, Release::V29);
        slip.map(|slip| slip.worded(&locale::Language::English.wording())).unwrap_or_default()
    }

    #[test]
    fn a_command_that_is_not_there_leads_to_the_one_that_is() {
        for (typed, meant) in [
            ("ls node", "`docker node ls`"),
            ("services ls", "`docker service ls`"),
            ("scale web=3", "`docker service scale`"),
            ("node leave", "`docker swarm leave`"),
            ("swarm token worker", "`docker swarm join-token`"),
            ("node delete node5", "`docker node rm`"),
            ("sp", "`docker ps`"),
            ("servcie ls", "`docker service ls`"),
        ] {
            assert!(right(typed).contains(meant), "{typed}: {}", right(typed));
        }
        assert_eq!(right("frobnicate all"), "");
    }
}
