//! The plugin buildx of Docker 29, which also answers to `docker build` and `docker builder`: its
//! help and its complaints, `version` and `ls`.
//!
//! **Left out:** builders other than the daemon's own, and with them most of its commands.

use crate::command::{self, find_in};
use crate::flags::{self, hidden};
use crate::image::build::refuse;
use crate::prelude::*;
use crate::wording::usage;
use crate::{help, values};
use api::Releases;

/// The versions of the plugin, and of the BuildKit in the daemon.
const VERSIONS: (&str, &str) = ("v0.34.1", "v0.25.1");
const COMMIT: &str = "e0b0e77d18d3379bc1e0d55f3b37de288d36fe47";
const DEPRECATED: &str = "\
DEPRECATED: The legacy builder is deprecated and will be removed in a future release.
            BuildKit is currently disabled; enable it by removing the DOCKER_BUILDKIT=0
            environment-variable.
";
const COMMANDS: &str = "
Management Commands:
  dap         Start debug adapter protocol compatible debugger
  history     Commands to work on build records
  imagetools  Commands to work on images in registry
  policy      Commands for working with build policies

Commands:
  bake        Build from a file
  build       Start a build
  create      Create a new builder instance
  dial-stdio  Proxy current stdio streams to builder instance
  du          Disk usage
  inspect     Inspect current builder instance
  ls          List builder instances
  prune       Remove build cache
  rm          Remove one or more builder instances
  stop        Stop builder instance
  use         Set the current builder instance
  version     Show buildx version information

Run 'docker buildx COMMAND --help' for more information on a command.

Experimental commands and flags are hidden. Set BUILDX_EXPERIMENTAL=1 to show them.
";
const ALIASES: &str =
    "\nAliases:\n  docker build, docker builder build, docker image build, docker buildx b\n";
const CLASSIC_ALIASES: &str =
    "\nAliases:\n  docker image build, docker build, docker builder build\n";

pub(crate) const BUILDER: Flag =
    flag("builder", Kind::Str, "Override the configured builder instance (default \"default\")");
/// Like [`BUILDER`], where the plugin is called by its own name and so has no default.
pub(crate) const ANY_BUILDER: Flag =
    flag("builder", Kind::Str, "Override the configured builder instance");
pub(crate) const DEBUG: Flag = short('D', "debug", Kind::Bool, "Enable debug logging");
pub(crate) const TIMEOUT: Flag = flag(
    "timeout",
    Kind::Duration,
    "Override the default timeout for loading builder status (default 20s)",
)
.unseen();
/// What the commands have that only buildx knows.
pub(crate) const OWN: Command =
    Command { releases: Releases::since(Release::V29), ..COMMAND_DEFAULTS };

static FLAGS: &[Flag] = &[ANY_BUILDER, DEBUG];
static VERSION_FLAGS: &[Flag] = &[hidden("builder", Kind::Str, "").unseen(), DEBUG.unseen()];
static LS_FLAGS: &[Flag] = &[
    hidden("builder", Kind::Str, "").unseen(),
    DEBUG.unseen(),
    flag("format", Kind::Str, "Format the output (default \"table\")"),
    flag("no-trunc", Kind::Bool, "Don't truncate output"),
    TIMEOUT,
];

pub(crate) const VERSION: Command = Command {
    path: "buildx version",
    short: "Show buildx version information",
    flags: VERSION_FLAGS,
    start: |cx, _| {
        cx.line(format!("github.com/docker/buildx {} {COMMIT}", VERSIONS.0));
        Ok(())
    },
    ..OWN
};
pub(crate) const LS: Command = Command {
    path: "buildx ls",
    short: "List builder instances",
    flags: LS_FLAGS,
    start: ls,
    ..OWN
};

fn ls(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if parsed.get("format").is_some_and(|format| format != "table") {
        return fail(api::not_modelled("docker buildx ls --format"));
    }
    let platforms = match parsed.bool("no-trunc") {
        true => "linux/amd64, linux/amd64/v2, linux/amd64/v3, linux/386",
        false => "linux/amd64 (+3), linux/386",
    };
    ask(cx, Request::Version)?;
    cx.line("NAME/NODE     DRIVER/ENDPOINT   STATUS    BUILDKIT   PLATFORMS");
    cx.line("default*      docker");
    cx.line(format!(" \\_ default    \\_ default       running   {:11}{platforms}", VERSIONS.1));
    Ok(())
}

/// Like [`Cx::ask`], with buildx's word in front of a refusal.
pub(crate) fn ask(cx: &mut Cx<'_>, request: Request) -> Flow<Response> {
    match cx.try_ask(request)? {
        Ok(response) => Ok(response),
        Err(error) if answers(cx) => refuse(error_text(&error)),
        Err(error) => fail(error_text(&error)),
    }
}

/// Refuses every builder but the daemon's own.
pub(crate) fn check_builder(parsed: &Parsed) -> Flow {
    match parsed.str("builder") {
        "" | "default" => Ok(()),
        other => refuse(format!("no builder {other:?} found")),
    }
}

/// What `DOCKER_BUILDKIT` says; without it, BuildKit is on.
fn switch(cx: &Cx<'_>) -> Result<bool, String> {
    let set = cx.env.vars.get("DOCKER_BUILDKIT").filter(|word| !word.is_empty());
    set.map_or(Ok(true), |word| values::parse_bool(word))
}

/// Whether buildx answers this command, and not the client's classic builder.
pub(crate) fn answers(cx: &Cx<'_>) -> bool {
    let named = || command::global(cx).args.first().is_some_and(|word| word == "buildx");
    cx.release() >= Release::V29 && (switch(cx) != Ok(false) || named())
}

/// Runs a line of 29 that is about building. Gives nothing for a line that the client reads as it
/// reads all others.
pub(crate) fn takes(cx: &mut Cx<'_>, global: &Parsed) -> Option<Flow> {
    let asks_help = global.args.first().is_some_and(|word| word == "help");
    let all = global.args.get(usize::from(asks_help)..).filter(|_| cx.release() >= Release::V29)?;
    let words: Vec<&str> = all.iter().take(2).map(String::as_str).collect();
    let (group, rest) = match words.as_slice() {
        ["build", ..] => (None, all),
        [group @ ("buildx" | "builder"), ..] | [group @ "image", "build"] => {
            (Some(*group), all.get(1..)?)
        }
        _ => return None,
    };
    let help = asks_help || global.help;
    if let (Err(why), false) = (switch(cx), group == Some("buildx")) {
        return Some(fail(format!(
            "DOCKER_BUILDKIT environment variable expects boolean value: {why}"
        )));
    }
    if answers(cx) {
        return Some(plugin(cx, group, rest, help));
    }
    cx.err_line(DEPRECATED);
    let (name, rest) = rest.split_first()?;
    let path: Vec<&str> = group.into_iter().chain([name.as_str()]).collect();
    let command = find_in(Release::V20_10, &path)?;
    Some(run(cx, command, command, rest, help))
}

/// Finds the plugin's command. `group` is the word by which the plugin was reached.
fn plugin(cx: &mut Cx<'_>, group: Option<&str>, words: &[String], help: bool) -> Flow {
    const USAGE: &str = "[OPTIONS] COMMAND";
    let own = flags::parse(cx.release(), FLAGS, words, false)
        .or_else(|why| exit(125, usage::bad_flag(cx.release(), why, "buildx", USAGE, "")))?;
    let (name, help) = (own.arg(0), help || own.help);
    let Some(shown) = find_in(cx.release(), &["buildx", name]) else {
        let listed = COMMANDS.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
        if listed.into_iter().any(|word| word == name) {
            return command::not_modelled(&format!("buildx {name}"));
        }
        let flags = if group == Some("buildx") { FLAGS } else { &[BUILDER, DEBUG] };
        let options = help::plugin_options(cx, flags);
        let about = "Extended build capabilities with BuildKit";
        cx.out(format!("Usage:  docker buildx {USAGE}\n\n{about}\n{options}{COMMANDS}"));
        return if name.is_empty() { Ok(()) } else { refuse(format!("unknown command: {name:?}")) };
    };
    let typed: Vec<&str> = group.into_iter().chain([name]).collect();
    let command = find_in(cx.release(), &typed).unwrap_or(shown);
    let before = own.values.iter().map(|(flag, value)| format!("--{flag}={value}"));
    let words: Vec<String> = before.chain(own.args.iter().skip(1).cloned()).collect();
    run(cx, command, shown, &words, help)
}

/// Runs a command, whose help and complaints are those of `shown`. With BuildKit off, a command has
/// the flags that it had in 20.10.
fn run(
    cx: &mut Cx<'_>,
    command: &'static Command,
    shown: &Command,
    words: &[String],
    help: bool,
) -> Flow {
    let (release, by_plugin) = (cx.release(), answers(cx));
    let of_flags = if by_plugin { release } else { Release::V20_10 };
    let Command { path, usage, short, .. } = *shown;
    let parsed = flags::parse(of_flags, command.flags, words, true).and_then(|parsed| {
        let mut newer = ["progress", "secret", "ssh"].into_iter().filter(|_| !by_plugin);
        let unknown = newer.find(|flag| parsed.changed(flag));
        unknown.map_or(Ok(parsed), |flag| {
            Err(Message::of(MessageKind::UnknownFlag(flag.to_owned()), release))
        })
    });
    let parsed = parsed.or_else(|why| exit(125, usage::bad_flag(release, why, path, usage, "")))?;
    if parsed.short_help {
        cx.line(usage::short_help(release));
    }
    if help || parsed.help {
        let (short, aliases) = match (path.ends_with("build"), by_plugin) {
            (true, true) => ("Start a build", ALIASES),
            (true, false) => (short, CLASSIC_ALIASES),
            (false, _) => (short, ""),
        };
        let flags = command.flags.iter().filter(|flag| flag.releases.has(of_flags));
        let flags: Vec<Flag> = flags.map(|flag| flag.since(Release::V20_10)).collect();
        let (usage, options) = (help::join(path, usage), help::plugin_options(cx, &flags));
        cx.out(format!("Usage:  docker {usage}\n\n{short}\n{aliases}{options}"));
        return Ok(());
    }
    if !command.args.allows(parsed.args.len()) {
        let why = usage::arity(release, shown, parsed.args.len());
        return if by_plugin { refuse(why) } else { fail(why) };
    }
    cx.begin(command, parsed)
}
