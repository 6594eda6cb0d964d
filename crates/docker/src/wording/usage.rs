//! Complaints about a command line, and about a daemon that does not answer.

use crate::command::{Args, Command};
use crate::help::join;
use crate::values::quote;
use api::Release;
use sha2::{Digest, Sha256};

/// What `-h` gets before the help.
pub(crate) fn short_help(release: Release) -> &'static str {
    release.pick(
        "Flag shorthand -h has been deprecated, please use --help",
        "Flag shorthand -h has been deprecated, use --help",
    )
}

/// Flags that 29 still takes and no longer shows, each with the end of its warning.
const DEPRECATED: &[(&str, &str)] = &[
    ("disable-content-trust", "support for docker content trust was removed"),
    ("kernel-memory", "and no longer supported by the kernel"),
    ("orchestrator", "option will be ignored"),
    ("pause", "and enabled by default. Use --no-pause to disable pausing during commit."),
    ("time", "use --timeout instead"),
];

/// The line with which a release advises against a flag, if it does.
pub(crate) fn deprecated(release: Release, long: &str) -> Option<String> {
    let (_, why) = release.pick(&[][..], DEPRECATED).iter().find(|(name, _)| *name == long)?;
    Some(format!("Flag --{long} has been deprecated, {why}"))
}

/// The lines with which 29 ends a complaint about `docker PATH`.
fn footer(verb: &str, path: &str, usage: &str) -> String {
    let docker = join("docker", path);
    let usage = join(&docker, usage);
    format!("\n\nUsage:  {usage}\n\n{verb} '{docker} --help' for more information")
}

/// A complaint about a flag. 20.10 follows it with `help`, if the word has commands below it.
pub(crate) fn bad_flag(release: Release, why: &str, path: &str, usage: &str, help: &str) -> String {
    let gap = if help.is_empty() { "" } else { "\n\n" };
    release.pick(
        format!("{why}\nSee '{} --help'.{gap}{help}", join("docker", path)),
        format!("{why}{}", footer("Run", path, usage)),
    )
}

/// A first word that is no command.
pub(crate) fn no_command(release: Release, word: &str) -> String {
    release.pick(
        format!("docker: '{word}' is not a docker command.\nSee 'docker --help'"),
        format!(
            "docker: unknown command: docker {word}\n\nRun 'docker --help' for more information"
        ),
    )
}

/// A word that is no command of its group. 20.10 only shows the group's `help`.
pub(crate) fn not_of_group(
    release: Release,
    word: &str,
    path: &str,
    usage: &str,
    help: &str,
) -> String {
    release.pick(
        format!("\n{}", help.trim_end()),
        format!("docker: unknown command: docker {path} {word}{}", footer("Run", path, usage)),
    )
}

/// A complaint with the command's usage and summary below it.
pub(crate) fn with_summary(command: &Command, why: &str) -> String {
    let Command { path, usage, short, .. } = command;
    let usage = join(path, usage);
    format!("{why}\nSee 'docker {path} --help'.\n\nUsage:  docker {usage}\n\n{short}")
}

/// A wrong number of arguments.
pub(crate) fn arity(release: Release, command: &Command, given: usize) -> String {
    let count = |n: usize| format!("{n} argument{}", if n == 1 { "" } else { "s" });
    let why = match command.args {
        Args::None => "accepts no arguments".to_owned(),
        Args::Exactly(n) => format!("requires {}{}", release.pick("exactly ", ""), count(n)),
        Args::AtLeast(n) => format!("requires at least {}", count(n)),
        Args::AtMost(n) => format!("requires at most {}", count(n)),
        Args::Between(low, high) => format!("requires at least {low} and at most {}", count(high)),
    };
    let verb = if matches!(command.args, Args::AtLeast(_)) { "See" } else { "Run" };
    let path = command.path;
    if path == "context use" && release >= Release::V29 {
        // this command alone leaves the counting to cobra
        return format!("accepts 1 arg(s), received {given}");
    }
    release.pick(
        with_summary(command, &format!("\"docker {path}\" {why}.")),
        format!("docker: 'docker {path}' {why}{}", footer(verb, path, command.usage)),
    )
}

/// Nobody listens at a daemon's address.
pub(crate) fn no_daemon(release: Release, address: &str) -> String {
    match address.strip_prefix("unix://").filter(|_| release >= Release::V29) {
        Some(path) => format!(
            "failed to connect to the docker API at {address}; check if the path is correct and \
             if the daemon is running: dial unix {path}: connect: no such file or directory"
        ),
        None => format!(
            "Cannot connect to the Docker daemon at {address}. Is the docker daemon running?"
        ),
    }
}

/// The machine at `address` was not reached by the call `METHOD /path`; `why` is what the system
/// or `ssh` says.
pub(crate) fn unreached(
    release: Release,
    address: &str,
    (method, path): (&str, &str),
    why: &str,
) -> String {
    // only the other end of `ssh` would know the place
    let place = address.strip_prefix("tcp://").unwrap_or("docker.example.com");
    if release == Release::V20_10 {
        return format!("error during connect: {method} \"http://{place}/v1.24/{path}\": {why}");
    }
    if let Some(lookup) = why.strip_prefix("dial tcp: lookup ") {
        return format!("failed to connect to the docker API at {address}: lookup {lookup}");
    }
    let why = why.replace("[ssh --", "[ssh -o ConnectTimeout=30 -T --").replace("please ", "");
    let call = match path {
        // these commands first ask what the daemon can do
        "images/json" | "containers/create" => format!("Get \"http://{place}/_ping\""),
        _ => format!("{method} \"http://{place}/v{}/{path}\"", super::system::NEWEST_API),
    };
    format!("error during connect: {call}: {why}")
}

/// The flags and variables name no daemon.
pub(crate) fn unresolved(release: Release, why: &str) -> String {
    let why = release.pick(why.to_owned(), why.replacen("Invalid ", "invalid ", 1));
    format!(
        "{}unable to resolve docker endpoint: {why}",
        release.pick("", "Failed to initialize: ")
    )
}

/// `--host` beside `--context`.
pub(crate) fn host_and_context(release: Release) -> &'static str {
    release.pick(
        "Conflicting options: either specify --host or --context, not both",
        "conflicting options: cannot specify both --host and --context",
    )
}

/// No context has this name. 29 tells where it has looked.
pub(crate) fn no_context(release: Release, name: &str) -> String {
    let folder: String = Sha256::digest(name).iter().map(|byte| format!("{byte:02x}")).collect();
    let name = quote(name);
    release.pick(
        format!("context {name} does not exist"),
        format!(
            "context {name}: context not found: open /root/.docker/contexts/meta/{folder}/\
             meta.json: no such file or directory"
        ),
    )
}

/// A flag's value is no address.
pub(crate) fn no_address(release: Release, text: &str) -> String {
    release.pick(
        format!("{text} is not an ip address"),
        format!("IP address is not correctly formatted: {text}"),
    )
}
