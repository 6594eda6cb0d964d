//! The declaration every command has, the table of them, and the way from words to one of them.
//!
//! `--help`, completion, the coverage table and the usage errors all come from [`Command`].

use crate::flags::{Flag, Kind, Parsed, flag, short};
use crate::message::{Message, MessageKind};
use crate::script::{Cx, Flow, exit, fail};
use crate::wording::usage;
use crate::{endpoint, flags, help, wording};
use api::{Release, Releases};
use compose::project::Program;
use serde::{Deserialize, Serialize};

/// How many arguments a command takes (docker/cli `cli/required.go`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Args {
    None,
    Exactly(usize),
    AtLeast(usize),
    AtMost(usize),
    Between(usize, usize),
}

impl Args {
    pub(crate) fn allows(self, given: usize) -> bool {
        match self {
            Self::None => given == 0,
            Self::Exactly(n) => given == n,
            Self::AtLeast(n) => given >= n,
            Self::AtMost(n) => given <= n,
            Self::Between(low, high) => (low..=high).contains(&given),
        }
    }
}

/// Whether the model carries a command out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    Modelled,
    /// Its `start` does what docker does first, refusals above all; then it says in plain words
    /// that the rest is not modelled.
    NotModelled,
    /// Like `NotModelled`, but its flags and its help are left out too: all words are arguments.
    Unread,
}

/// One command of the client.
#[derive(Debug)]
pub(crate) struct Command {
    /// `service create`, without `docker`.
    pub(crate) path: &'static str,
    /// The words behind the path in the usage line.
    pub(crate) usage: &'static str,
    pub(crate) short: &'static str,
    /// The longer text of `--help` in place of `short`, if there is one.
    pub(crate) long: &'static str,
    /// Shown under `Examples:`.
    pub(crate) example: &'static str,
    /// Other last words for the same command.
    pub(crate) aliases: &'static [&'static str],
    pub(crate) args: Args,
    pub(crate) flags: &'static [Flag],
    /// Flags end at the first argument.
    pub(crate) interspersed: bool,
    pub(crate) state: State,
    /// The releases that have it.
    pub(crate) releases: Releases,
    pub(crate) start: fn(&mut Cx<'_>, &Parsed) -> Flow,
}

impl Command {
    /// Carries the command out, once its words are read.
    pub(crate) fn carry_out(&self, cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
        cx.no_effect(|| crate::effect::of_flags(self.flags, parsed));
        #[cfg(feature = "asked")]
        crate::flag_usage::running(self.path);
        let flow = (self.start)(cx, parsed);
        #[cfg(feature = "asked")]
        crate::flag_usage::running("");
        flow?;
        if self.state == State::Modelled { Ok(()) } else { not_modelled(self.path) }
    }

    /// Whether both are one command under two paths. They share what they run; those not modelled
    /// share their summary.
    pub(crate) fn is_twin(&self, other: &Self) -> bool {
        std::ptr::eq(self.flags, other.flags)
            && std::ptr::fn_addr_eq(self.start, other.start)
            && (self.state, self.short) == (other.state, other.short)
    }
}

/// The values that most commands leave out.
pub(crate) const COMMAND: Command = Command {
    path: "",
    usage: "",
    short: "",
    long: "",
    example: "",
    aliases: &[],
    args: Args::None,
    flags: &[],
    interspersed: true,
    state: State::Modelled,
    releases: Releases::ALL,
    start: |_, _| Ok(()),
};

/// A word with commands below it.
pub(crate) struct Group {
    /// `service`.
    pub(crate) path: &'static str,
    pub(crate) short: &'static str,
    /// The longer text of `--help` in place of `short`, if there is one.
    pub(crate) long: &'static str,
    pub(crate) flags: &'static [Flag],
    /// The words behind the path in the usage line of a complaint.
    pub(crate) usage: &'static str,
    /// The releases that have it.
    pub(crate) releases: Releases,
}

/// The words behind `docker` in the usage line of a complaint.
pub(crate) const ROOT_USAGE: &str = "[OPTIONS] COMMAND [ARG...]";

/// Flags of `docker` itself.
pub(crate) static GLOBAL_FLAGS: &[Flag] = &[
    flag("config", Kind::Str, "Location of client config files (default \"/root/.docker\")"),
    short(
        'c',
        "context",
        Kind::Str,
        "Name of the context to use to connect to the daemon (overrides DOCKER_HOST env var and \
         default context set with \"docker context use\")",
    ),
    short('D', "debug", Kind::Bool, "Enable debug mode"),
    short('H', "host", Kind::List, "Daemon socket(s) to connect to").until(Release::V20_10),
    short('H', "host", Kind::Str, "Daemon socket to connect to").since(Release::V29),
    short(
        'l',
        "log-level",
        Kind::Str,
        "Set the logging level (\"debug\"|\"info\"|\"warn\"|\"error\"|\"fatal\") \
         (default \"info\")",
    ),
    flag("tls", Kind::Bool, "Use TLS; implied by --tlsverify"),
    flag(
        "tlscacert",
        Kind::Str,
        "Trust certs signed only by this CA (default \"/root/.docker/ca.pem\")",
    ),
    flag("tlscert", Kind::Str, "Path to TLS certificate file (default \"/root/.docker/cert.pem\")"),
    flag("tlskey", Kind::Str, "Path to TLS key file (default \"/root/.docker/key.pem\")"),
    flag("tlsverify", Kind::Bool, "Use TLS and verify the remote"),
    short('v', "version", Kind::Bool, "Print version information and quit"),
];

/// Finds a release's command by its words, or an alias of the last one.
pub(crate) fn find_in(release: Release, words: &[&str]) -> Option<&'static Command> {
    let (last, group) = words.split_last()?;
    crate::table::below(group.first().unwrap_or(&"")).into_iter().find(|command| {
        let mut path = command.path.split(' ');
        let mut aliases = command.aliases.iter().chain(wording::help::aliases(release, command));
        command.releases.has(release)
            && group.iter().all(|word| path.next() == Some(*word))
            && path.next().is_some_and(|name| name == *last || aliases.any(|alias| alias == last))
            && path.next().is_none()
    })
}

/// Finds a release's group by its words.
pub(crate) fn find_group(release: Release, words: &[&str]) -> Option<&'static Group> {
    let mut groups = crate::groups::GROUPS.iter().filter(|group| group.releases.has(release));
    groups.find(|group| group.path.split(' ').eq(words.iter().copied()))
}

/// The flags of `docker` itself on this command line.
pub(crate) fn global(cx: &Cx<'_>) -> Parsed {
    flags::parse(cx.release(), GLOBAL_FLAGS, cx.argv.get(1..).unwrap_or(&[]), false)
        .unwrap_or_default()
}

/// Runs what the words name, as cobra finds it.
pub(crate) fn main(cx: &mut Cx<'_>) -> Flow {
    let words = cx.argv.get(1..).unwrap_or(&[]);
    if cx.argv.first().is_some_and(|name| name == "docker-compose") {
        return crate::compose::main(cx, words, Program::Standalone);
    }
    let global = match flags::parse(cx.release(), GLOBAL_FLAGS, words, false) {
        Ok(parsed) => parsed,
        Err(why) => {
            // flags before a command are told off as they are read
            if words.first().is_some_and(|word| word.starts_with("-h")) {
                cx.err_line(usage::short_help(cx.release()));
            }
            return flag_error(cx, why, "", ROOT_USAGE, &help::complaint(cx, false));
        }
    };
    if global.short_help {
        cx.err_line(usage::short_help(cx.release()));
    }
    crate::logins::check(cx);
    endpoint::check(cx, &global)?;
    if let Some(flow) = crate::buildx::takes(cx, &global) {
        return flow;
    }
    if global.args.first().is_some_and(|word| word == "help") {
        return help_command(cx, global.args.get(1..).unwrap_or(&[]));
    }
    if global.args.first().is_some_and(|word| word == "compose") {
        return crate::compose::main(cx, global.args.get(1..).unwrap_or(&[]), Program::Plugin);
    }
    dispatch(cx, &global)
}

impl Cx<'_> {
    /// Runs another command as a part of this one: `["build", "-t", "app", "."]`.
    pub(crate) fn invoke(&mut self, words: &[String]) -> Flow {
        let (name, rest) = words.split_first().map_or(("", words), |(name, rest)| (name, rest));
        let Some(command) = find_in(self.release(), &[name]) else { return not_modelled(name) };
        let parsed = flags::parse(self.release(), command.flags, rest, command.interspersed)
            .or_else(fail)?;
        command.carry_out(self, &parsed)
    }
}

fn flag_error(cx: &Cx<'_>, why: Message, path: &str, words: &str, help: &str) -> Flow {
    exit(125, usage::bad_flag(cx.release(), why, path, words, help))
}

fn help_command(cx: &mut Cx<'_>, words: &[String]) -> Flow {
    let release = cx.release();
    let path: Vec<&str> = words.iter().map(String::as_str).collect();
    let known =
        |words: &[&str]| find_in(release, words).is_some() || find_group(release, words).is_some();
    if let Some(at) = (0..path.len()).find(|at| !path.get(..=*at).is_some_and(known)) {
        let rest = words.get(at..).unwrap_or(&[]).join(" ");
        return fail(format!("unknown help topic: {rest}"));
    }
    let text = match (find_in(release, &path), find_group(release, &path)) {
        (Some(command), _) if command.state == State::Unread => return not_modelled(command.path),
        (Some(command), _) => help::command(cx, command)?,
        (None, Some(group)) => help::group(cx, group)?,
        (None, None) => help::root(cx)?,
    };
    cx.out(text);
    Ok(())
}

/// Says which flags of a line the release advises against.
fn advise(cx: &mut Cx<'_>, parsed: &Parsed) {
    let release = cx.release();
    for line in parsed.typed.iter().filter_map(|(flag, _)| usage::deprecated(release, flag.long)) {
        cx.line(line);
    }
}

/// Goes from group to group until a command runs, or a group is left with the words.
fn dispatch(cx: &mut Cx<'_>, global: &Parsed) -> Flow {
    let mut path: Vec<&str> = Vec::new();
    let mut rest = global.args.as_slice();
    let mut wants_help = global.help;
    let mut flags: &'static [Flag] = GLOBAL_FLAGS;
    while let Some((at, word)) = next_word(flags, rest) {
        path.push(word);
        let command = find_in(cx.release(), &path);
        let group = find_group(cx.release(), &path);
        if command.is_none() && group.is_none() {
            path.pop();
            break;
        }
        let before =
            flags::parse(cx.release(), flags, rest.get(..at).unwrap_or(&[]), true).or_else(fail)?;
        advise(cx, &before);
        wants_help |= before.help;
        rest = rest.get(at + 1..).unwrap_or(&[]);
        if let Some(command) = command {
            return run(cx, command, rest, wants_help);
        }
        flags = group.map_or(&[], |group| group.flags);
    }
    match find_group(cx.release(), &path) {
        Some(group) => run_group(cx, group, rest, wants_help),
        None => run_root(cx, global, rest),
    }
}

/// The word that may name a command: behind flags and what may be their values (`Traverse`).
fn next_word<'a>(flags: &[Flag], words: &'a [String]) -> Option<(usize, &'a str)> {
    let switch = |flag: Option<&Flag>| flag.is_some_and(|flag| flag.kind == Kind::Bool);
    let mut value = false;
    for (at, word) in words.iter().enumerate() {
        let plain = !word.contains('=');
        match (word.strip_prefix("--"), word.strip_prefix('-')) {
            (Some(long), _) if plain => {
                let known = flags.iter().find(|flag| flag.long == long);
                value = long != "help" && !switch(known);
            }
            (None, Some(short)) if plain && short.len() == 1 => {
                let known = flags.iter().find(|flag| short.chars().next() == flag.short);
                value |= short != "h" && !switch(known);
            }
            _ if value => value = false,
            (None, Some(short)) if !short.is_empty() => {}
            (Some(_), _) => {}
            _ => return Some((at, word)),
        }
    }
    None
}

/// `docker` alone, or with a word that is no command of it.
fn run_root(cx: &mut Cx<'_>, global: &Parsed, rest: &[String]) -> Flow {
    let parsed = match flags::parse(cx.release(), GLOBAL_FLAGS, rest, true) {
        Ok(parsed) => parsed,
        Err(why) => return flag_error(cx, why, "", ROOT_USAGE, &help::complaint(cx, true)),
    };
    if global.help || parsed.help {
        let text = help::root(cx)?;
        cx.out(text);
    } else if global.bool("version") || parsed.bool("version") {
        cx.line(crate::system::version::line(cx.release()));
    } else if let Some(word) = parsed.args.first() {
        return fail(Message::of(MessageKind::UnknownCommand(word.clone()), cx.release()));
    } else {
        let text = help::root(cx)?;
        cx.err(text);
    }
    Ok(())
}

/// A bare group, or one with a word that is none of its commands.
fn run_group(cx: &mut Cx<'_>, group: &Group, rest: &[String], wants_help: bool) -> Flow {
    let help = help::group_complaint(cx, group);
    let parsed = match flags::parse(cx.release(), group.flags, rest, true) {
        Ok(parsed) => parsed,
        Err(why) => return flag_error(cx, why, group.path, group.usage, &help),
    };
    advise(cx, &parsed);
    if parsed.short_help {
        cx.line(usage::short_help(cx.release()));
    }
    if wants_help || parsed.help {
        let text = help::group(cx, group)?;
        cx.out(text);
    } else if parsed.args.is_empty() {
        let text = help::group(cx, group)?;
        cx.err(text);
    } else {
        let [word, group, usage] = [parsed.arg(0), group.path, group.usage].map(str::to_owned);
        let kind = MessageKind::UnknownSubcommand { word, group, usage, help };
        return fail(Message::of(kind, cx.release()));
    }
    Ok(())
}

fn run(cx: &mut Cx<'_>, command: &'static Command, words: &[String], wants_help: bool) -> Flow {
    let path = command.path;
    if command.state == State::Unread {
        return cx.begin(command, Parsed { args: words.to_vec(), ..Parsed::default() });
    }
    let parsed = match flags::parse(cx.release(), command.flags, words, command.interspersed) {
        Ok(parsed) => parsed,
        Err(why) => return flag_error(cx, why, path, command.usage, ""),
    };
    advise(cx, &parsed);
    if parsed.short_help {
        cx.line(usage::short_help(cx.release()));
    }
    // `run` and `create` have a `--help` of their own: `docker --help run` runs
    let own_help = command.flags.iter().any(|flag| flag.long == "help");
    if parsed.help || (wants_help && !own_help) {
        let text = help::command(cx, command)?;
        cx.out(text);
        return Ok(());
    }
    if !command.args.allows(parsed.args.len()) {
        return fail(usage::arity(cx.release(), command, parsed.args.len()));
    }
    cx.begin(command, parsed)
}

/// An error with the command's usage below it.
pub(crate) fn usage_error(command: &Command, why: &str) -> Flow {
    fail(usage::with_summary(why, command.path, command.usage, command.short))
}

pub(crate) fn not_modelled(path: &str) -> Flow {
    fail(api::not_modelled(format!("docker {path}")))
}
