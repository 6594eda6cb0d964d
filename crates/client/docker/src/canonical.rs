//! The one spelling of a command line that lessons compare, and whether it changes anything.

use crate::command::{Command, GLOBAL_FLAGS, State};
use crate::compose::words;
use crate::flags::{Flag, Kind, Parsed};
use crate::service::parse;
use crate::{command, flags, table, values};
use api::{PortConfig, Protocol, PublishMode, Release};
use compose::project::Program;
use std::fmt;

/// A command line in its one spelling: the shortest command name, long flags in alphabetic order
/// as `--flag=value`, then the arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CanonicalLine {
    /// `docker`, `run`, `--detach`, `--publish=80:80`, `nginx`.
    pub words: Vec<String>,
}

impl fmt::Display for CanonicalLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words.join(" "))
    }
}

/// The command and what is behind it; none if the parser refuses the line.
pub(crate) fn resolve(argv: &[String]) -> Option<(&'static Command, Parsed)> {
    // other programs have words like Docker's: `systemctl stop docker`
    let (_, words) = argv.split_first().filter(|(program, _)| *program == "docker")?;
    let global = flags::parse_any(GLOBAL_FLAGS, words, false).ok()?;
    let words: Vec<&str> = global.args.iter().map(String::as_str).collect();
    Release::ALL.into_iter().find_map(|release| {
        let (length, found) = first_command(release, &words)?;
        let rest = global.args.get(length..).filter(|_| found.state != State::Unread)?;
        Some((found, flags::parse_any(found.flags, rest, found.interspersed).ok()?))
    })
}

/// A release's command with which the words begin, and the number of its words.
pub(crate) fn first_command(release: Release, words: &[&str]) -> Option<(usize, &'static Command)> {
    (1..=3).find_map(|length| Some((length, command::find_in(release, words.get(..length)?)?)))
}

/// The shortest name of the command with which the words behind `docker` begin, whatever follows.
#[must_use]
pub fn command_name(words: &[&str]) -> Option<&'static str> {
    Release::ALL.into_iter().find_map(|release| Some(shortest(first_command(release, words)?.1)))
}

/// Whether a word names a group of commands, such as `service`.
#[must_use]
pub fn is_group(word: &str) -> bool {
    !word.is_empty() && !table::below(word).is_empty()
}

/// The words that Compose gets of a line, if it is Compose's, and whether that is `docker-compose`.
pub(crate) fn of_compose(argv: &[String]) -> Option<(&[String], Program)> {
    let (program, words) = argv.split_first()?;
    if program != "docker" {
        return (program == "docker-compose").then_some((words, Program::Standalone));
    }
    let at = words.iter().position(|word| word == "compose")?;
    let before = flags::parse_any(GLOBAL_FLAGS, words.get(..at)?, false).ok()?;
    before.args.is_empty().then_some((words.get(at + 1..)?, Program::Plugin))
}

/// The shortest path of a command: `ps` for `container ls`. Those of buildx count as `builder`.
fn shortest(command: &'static Command) -> &'static str {
    let group = command.path.split_once(' ').map_or("", |(group, _)| group);
    let group = if group == "buildx" { "builder" } else { group };
    let names = table::below("").into_iter().chain(table::below(group));
    names
        .filter(|other| other.is_twin(command))
        .map(|other| other.path)
        .min_by_key(|path| (path.len(), *path))
        .unwrap_or(command.path)
}

/// The oldest form of a flag, so that a line is spelt alike in all releases. A flag that was
/// renamed has kept its short name.
fn oldest(command: &'static Command, long: &str) -> Option<&'static Flag> {
    let flag = command.flags.iter().find(|flag| flag.long == long)?;
    let forms =
        command.flags.iter().filter(|form| form.short.is_some() && form.short == flag.short);
    [flag].into_iter().chain(forms).min_by_key(|form| form.releases.since)
}

/// The canonical line of a command that the parser takes.
#[must_use]
pub fn canonical(argv: &[String]) -> Option<CanonicalLine> {
    if let Some(words) = of_compose(argv) {
        return words::Line::taken(words).map(words::Line::canonical);
    }
    let (command, parsed) = resolve(argv)?;
    let mut words = vec!["docker".to_owned()];
    words.extend(shortest(command).split(' ').map(str::to_owned));
    let mut given: Vec<String> = Vec::new();
    for (name, value) in &parsed.values {
        let Some(flag) = oldest(command, name) else { continue };
        given.extend(spelt(flag, value));
    }
    given.sort();
    words.extend(given);
    words.extend(parsed.args.iter().cloned());
    Some(CanonicalLine { words })
}

/// One flag; a switch that is off is left out as if it were not there.
fn spelt(flag: &Flag, value: &str) -> Vec<String> {
    let long = flag.long;
    match flag.kind {
        Kind::Bool => match values::parse_bool(value) {
            Ok(true) => vec![format!("--{long}")],
            Ok(false) | Err(_) => vec![format!("--{long}=false")],
        },
        Kind::Port => match parse::ports(api::Release::NEWEST, value) {
            Ok(ports) => ports.iter().map(|p| format!("--{long}={}", port(p))).collect(),
            Err(_) => vec![format!("--{long}={value}")],
        },
        _ => vec![format!("--{long}={value}")],
    }
}

fn port(port: &PortConfig) -> String {
    let PortConfig { published_port, target_port, .. } = port;
    let mut text = match published_port {
        0 => target_port.to_string(),
        published => format!("{published}:{target_port}"),
    };
    if port.protocol != Protocol::Tcp {
        text += &format!("/{}", port.protocol.as_str());
    }
    match port.publish_mode {
        PublishMode::Ingress => text,
        PublishMode::Host => {
            let protocol = port.protocol.as_str();
            format!("published={published_port},target={target_port},protocol={protocol},mode=host")
        }
    }
}

/// A command line taken apart, for those who write it again in another way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineParts {
    /// The command's shortest name, such as `ps` or `service create`.
    pub command: &'static str,
    /// Its flags, in the order given.
    pub flags: Vec<GivenFlag>,
    /// The other words.
    pub args: Vec<String>,
}

/// One flag of a command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenFlag {
    /// Its name behind `--`.
    pub long: &'static str,
    /// Its letter behind `-`, if it has one.
    pub short: Option<char>,
    /// Whether the line had the letter.
    pub was_short: bool,
    /// Absent for a switch that is on.
    pub value: Option<String>,
}

/// The parts of a line that the parser takes, and that has no flag before its command.
#[must_use]
pub fn parts(argv: &[String]) -> Option<LineParts> {
    let has_global_flag = argv.get(1)?.starts_with('-');
    let (command, parsed) = resolve(argv).filter(|_| !has_global_flag)?;
    let mut flags = Vec::new();
    for (&(flag, was_short), (_, value)) in parsed.typed.iter().zip(&parsed.values) {
        let is_on = flag.kind == Kind::Bool && matches!(values::parse_bool(value), Ok(true));
        let value = (!is_on).then(|| value.clone());
        flags.push(GivenFlag { long: flag.long, short: flag.short, was_short, value });
    }
    Some(LineParts { command: shortest(command), flags, args: parsed.args })
}

/// The arguments with which a command names things that exist, by name or by the start of an id.
#[must_use]
pub fn references(argv: &[String]) -> Vec<String> {
    let Some((command, mut parsed)) = resolve(argv) else { return Vec::new() };
    match command.path.rsplit(' ').next().unwrap_or("") {
        // what they name is made, or outside the lab
        "run" | "create" | "deploy" | "init" | "join" | "pull" | "push" | "build" | "search"
        | "import" | "load" | "login" | "logout" => parsed.args.clear(),
        // behind the container stands a command
        "exec" | "top" => parsed.args.truncate(1),
        _ => {}
    }
    parsed.args
}

/// Last words of commands that only look.
const READERS: &[&str] = &[
    "ls",
    "ps",
    "images",
    "inspect",
    "logs",
    "info",
    "version",
    "events",
    "stats",
    "top",
    "port",
    "diff",
    "history",
    "wait",
    "df",
    "du",
    "services",
    "unlock-key",
    "join-token",
    "search",
    "attach",
    "config",
    "show",
];

/// Whether a command line of Docker or Compose prints a help in place of its work.
#[must_use]
pub fn asks_help(argv: &[String]) -> bool {
    let is_help = |word: &String| word == "--help" || word == "-h";
    if let Some(words) = of_compose(argv) {
        return words::Line::taken(words).is_none() && argv.iter().any(is_help);
    }
    let Some((_, words)) = argv.split_first().filter(|(program, _)| *program == "docker") else {
        return false;
    };
    flags::parse_any(GLOBAL_FLAGS, words, false).is_ok_and(|global| global.help)
        || resolve(argv).map_or_else(|| words.iter().any(is_help), |(_, parsed)| parsed.help)
}

/// Whether a command line may change a container, an image or the swarm.
#[must_use]
pub fn changes_state(argv: &[String]) -> bool {
    if let Some(words) = of_compose(argv) {
        return words::Line::taken(words).is_some_and(|line| line.changes_state());
    }
    let Some((command, parsed)) = resolve(argv) else { return false };
    if parsed.help {
        return false;
    }
    let last = command.path.rsplit(' ').next().unwrap_or("");
    match command.path {
        "swarm ca" | "swarm unlock-key" | "swarm join-token" => parsed.bool("rotate"),
        _ => !READERS.contains(&last),
    }
}
