//! Completion of command lines, and the table of what is modelled.

use crate::canonical::of_compose;
use crate::command;
use crate::command::{Command, GLOBAL_FLAGS, State};
use crate::compose::words;
use crate::effect::Effect;
use crate::flags::{Flag, Kind};
use api::{Release, Releases};

/// Names that only a daemon knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Names {
    Containers,
    Images,
    Networks,
    Volumes,
    Nodes,
    Services,
    Stacks,
    Secrets,
    Configs,
    Files,
    /// The services of the compose file in the working directory.
    ComposeServices,
}

/// Completions for the end of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completion {
    /// Words that begin as the last word does, sorted.
    pub words: Vec<String>,
    /// Names of this kind may stand there too; the asker knows them.
    pub names: Option<Names>,
}

/// One row of the coverage table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coverage {
    /// `service create`.
    pub command: &'static str,
    /// The words behind it: `[OPTIONS] IMAGE [COMMAND] [ARG...]`.
    pub usage: &'static str,
    /// `--replicas`; empty for the command itself.
    pub flag: String,
    /// The flag's short name.
    pub short: Option<char>,
    /// The flag's kind of value (`duration`), as help texts name it; empty for a switch.
    pub value: &'static str,
    /// `modelled`, `accepted` (without an effect that could be seen), `noted` (without effect, and
    /// a note says so) or `not-modelled`.
    pub state: &'static str,
    /// The releases whose help shows it. A flag that changed has a row for each of its forms.
    pub releases: Releases,
}

/// Completes the last of the words (the first is `docker` or `docker-compose`) with what the
/// release has.
#[must_use]
pub fn complete(release: Release, words: &[String]) -> Completion {
    if let Some(words) = of_compose(words).filter(|(words, _)| !words.is_empty()) {
        return words::complete(release, words);
    }
    let Some((last, before)) = words.split_last() else { return Completion::default() };
    let before = before.get(1..).unwrap_or(&[]);
    let mut path: Vec<&str> = Vec::new();
    let mut at = None;
    for (k, word) in before.iter().enumerate() {
        if word.starts_with('-') && path.is_empty() {
            continue;
        }
        path.push(word);
        if let Some(command) = command::find_in(release, &path) {
            at = Some((command, before.get(k + 1..).unwrap_or(&[])));
            break;
        }
        if command::find_group(release, &path).is_none() {
            return Completion::default();
        }
    }
    match at {
        Some((command, rest)) => of_command(release, command, rest, last),
        None => of_group(release, &path, last),
    }
}

fn begin(all: impl Iterator<Item = String>, last: &str) -> Vec<String> {
    let mut words: Vec<String> = all.filter(|word| word.starts_with(last)).collect();
    words.sort();
    words.dedup();
    words
}

fn long_flags(release: Release, flags: &'static [Flag]) -> impl Iterator<Item = String> {
    let own = flags
        .iter()
        .filter(move |flag| flag.is_shown(release))
        .map(|flag| format!("--{}", flag.long));
    own.chain(["--help".to_owned()])
}

fn of_group(release: Release, path: &[&str], last: &str) -> Completion {
    if last.starts_with('-') {
        let flags = if path.is_empty() { GLOBAL_FLAGS } else { &[] };
        return Completion { words: begin(long_flags(release, flags), last), names: None };
    }
    let groups = crate::groups::GROUPS.iter().filter(|group| group.releases.has(release));
    let paths =
        paths_of(release).into_iter().chain(groups.map(|group| group.path)).chain(["compose"]);
    let below = paths.filter_map(|full| {
        let mut words = full.split(' ');
        let inside = path.iter().all(|word| words.next() == Some(*word));
        let next = words.next()?;
        (inside && words.next().is_none()).then(|| next.to_owned())
    });
    Completion { words: begin(below, last), names: None }
}

fn of_command(
    release: Release,
    command: &'static Command,
    rest: &[String],
    last: &str,
) -> Completion {
    let mut args = 0_usize;
    let mut pending: Option<&'static Flag> = None;
    for word in rest {
        if pending.take().is_some() {
            continue;
        }
        if !word.starts_with('-') || word == "-" {
            args += 1;
        } else if !word.contains('=') {
            pending = find_flag(release, command, word).filter(|flag| flag.kind != Kind::Bool);
        }
    }
    if let Some(flag) = pending {
        return Completion { words: values(flag, last), names: flag_names(flag) };
    }
    if last.starts_with('-') && (command.interspersed || args == 0) {
        return Completion { words: begin(long_flags(release, command.flags), last), names: None };
    }
    if command.path == "swarm join-token" {
        let roles = ["manager", "worker"].map(str::to_owned).into_iter();
        return Completion { words: begin(roles, last), names: None };
    }
    Completion { words: Vec::new(), names: arg_names(command, args) }
}

fn find_flag(release: Release, command: &'static Command, word: &str) -> Option<&'static Flag> {
    let mut flags = command.flags.iter().filter(|flag| flag.releases.has(release));
    match word.strip_prefix("--") {
        Some(long) => flags.find(|flag| flag.long == long),
        None => {
            let short = word.chars().next_back();
            flags.find(|flag| flag.short == short && short.is_some())
        }
    }
}

/// Words a flag's help names, as in `("none"|"on-failure"|"any")`.
fn values(flag: &'static Flag, last: &str) -> Vec<String> {
    let listed: &[&str] = match flag.long {
        "availability" => &["active", "pause", "drain"],
        "role" => &["worker", "manager"],
        "mode" => &["replicated", "global", "replicated-job", "global-job"],
        "endpoint-mode" => &["vip", "dnsrr"],
        "restart-condition" => &["none", "on-failure", "any"],
        "update-order" | "rollback-order" => &["start-first", "stop-first"],
        "update-failure-action" => &["pause", "continue", "rollback"],
        "rollback-failure-action" => &["pause", "continue"],
        "restart" => &["no", "always", "unless-stopped", "on-failure"],
        "driver" => &["bridge", "overlay"],
        _ => &[],
    };
    begin(listed.iter().map(|word| (*word).to_owned()), last)
}

const fn names_of_kind(kind: Kind) -> Option<Names> {
    match kind {
        Kind::Network => Some(Names::Networks),
        Kind::Secret => Some(Names::Secrets),
        Kind::ConfigRef => Some(Names::Configs),
        _ => None,
    }
}

fn flag_names(flag: &'static Flag) -> Option<Names> {
    match flag.long {
        "network-rm" => Some(Names::Networks),
        "secret-rm" => Some(Names::Secrets),
        "config-rm" => Some(Names::Configs),
        "image" => Some(Names::Images),
        "env-file" | "compose-file" | "label-file" => Some(Names::Files),
        _ => names_of_kind(flag.kind),
    }
}

fn arg_names(command: &'static Command, args: usize) -> Option<Names> {
    let usage = command.usage;
    let first = args == 0;
    match command.path {
        "run" | "create" | "container run" | "container create" | "service create" => {
            return first.then_some(Names::Images);
        }
        "exec" | "container exec" => return first.then_some(Names::Containers),
        "secret create" | "config create" => return (args == 1).then_some(Names::Files),
        "network create" | "volume create" => return None,
        "network connect" | "network disconnect" if !first => return Some(Names::Containers),
        "inspect" => return Some(Names::Containers),
        _ => {}
    }
    [
        ("CONTAINER", Names::Containers),
        ("IMAGE", Names::Images),
        ("NETWORK", Names::Networks),
        ("VOLUME", Names::Volumes),
        ("NODE", Names::Nodes),
        ("SERVICE", Names::Services),
        ("STACK", Names::Stacks),
        ("SECRET", Names::Secrets),
        ("CONFIG", Names::Configs),
    ]
    .into_iter()
    .find(|(word, _)| usage.contains(word))
    .map(|(_, names)| names)
}

/// The words of every command of any release, in order.
#[must_use]
pub fn paths() -> Vec<&'static str> {
    paths_where(|_| true)
}

/// The words of every command of a release, in order.
#[must_use]
pub fn paths_of(release: Release) -> Vec<&'static str> {
    paths_where(|releases| releases.has(release))
}

fn paths_where(wanted: impl Fn(Releases) -> bool) -> Vec<&'static str> {
    let rows = crate::table::PATHS.iter().filter(|(_, releases)| wanted(*releases));
    let mut paths: Vec<_> = rows.map(|(path, _)| *path).collect();
    paths.sort_unstable();
    paths.dedup();
    paths
}

/// Every command and flag with what the model does with it.
#[must_use]
pub fn commands() -> Vec<Coverage> {
    let mut rows = Vec::new();
    for Command { path, usage, flags, state, releases, .. } in crate::table::all() {
        let row = |flag: Option<&Flag>| {
            let shown = |release: &Release| {
                releases.has(*release) && flag.is_none_or(|flag| flag.is_shown(*release))
            };
            let all = || Release::ALL.into_iter().filter(shown);
            Some(Coverage {
                command: path,
                usage,
                flag: flag.map_or_else(String::new, |flag| format!("--{}", flag.long)),
                short: flag.and_then(|flag| flag.short),
                value: flag.map_or("", |flag| flag.kind.word()),
                state: match flag.map(|flag| flag.effect) {
                    _ if *state != State::Modelled => "not-modelled",
                    Some(Effect::Unseen) => "accepted",
                    Some(Effect::Noted(_)) => "noted",
                    Some(Effect::Modelled) | None => "modelled",
                },
                releases: Releases { since: all().min()?, until: all().max()? },
            })
        };
        rows.extend(row(None));
        rows.extend(flags.iter().filter_map(|flag| row(Some(flag))));
    }
    rows.sort_by(|a, b| (a.command, &a.flag).cmp(&(b.command, &b.flag)));
    rows
}
