//! Complaints about a command line, and about a daemon that does not answer.

use crate::command::{Args, Command};
use crate::help::join;
use crate::message::{Message, MessageKind};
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
pub(crate) fn footer(verb: &str, path: &str, usage: &str) -> String {
    let docker = join("docker", path);
    let usage = join(&docker, usage);
    format!("\n\nUsage:  {usage}\n\n{verb} '{docker} --help' for more information")
}

/// A complaint about a flag. 20.10 follows it with `help`, if the word has commands below it.
pub(crate) fn bad_flag(
    release: Release,
    why: Message,
    path: &str,
    usage: &str,
    help: &str,
) -> Message {
    let [path, usage, help] = [path, usage, help].map(str::to_owned);
    why.then(MessageKind::FlagHint { path, usage, help }, release)
}

/// A complaint with a command's usage and summary below it.
pub(crate) fn with_summary(why: &str, path: &str, usage: &str, summary: &str) -> String {
    let usage = join(path, usage);
    format!("{why}\nSee 'docker {path} --help'.\n\nUsage:  docker {usage}\n\n{summary}")
}

/// A wrong number of arguments.
pub(crate) fn arity(release: Release, command: &Command, given: usize) -> Message {
    let [path, usage, summary] = [command.path, command.usage, command.short].map(str::to_owned);
    Message::of(MessageKind::Arity { path, usage, summary, wanted: command.args, given }, release)
}

/// How many arguments a command wants. `exactly` stands before a fixed number.
pub(crate) fn wants(args: Args, exactly: &str) -> String {
    let count = |n: usize| format!("{n} argument{}", if n == 1 { "" } else { "s" });
    match args {
        Args::None => "accepts no arguments".to_owned(),
        Args::Exactly(n) => format!("requires {exactly}{}", count(n)),
        Args::AtLeast(n) => format!("requires at least {}", count(n)),
        Args::AtMost(n) => format!("requires at most {}", count(n)),
        Args::Between(low, high) => format!("requires at least {low} and at most {}", count(high)),
    }
}

/// Why another machine's daemon was not reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unreached {
    /// No machine has this name.
    UnknownName(String),
    /// No way leads to this address with its port.
    NoRoute(String),
    /// A firewall drops the packets for this address with its port.
    TimedOut(String),
    /// The daemon's port takes only TLS.
    NeedsTls,
    /// The user may not write to the daemon's socket.
    SocketDenied,
    /// `ssh` has failed.
    Ssh {
        /// Its exit status.
        status: i32,
        /// The machine, as it was named.
        host: String,
        /// What `ssh` has said.
        why: String,
    },
}

/// The machine at `address` was not reached by the call `METHOD /path`.
pub(crate) fn unreached(
    release: Release,
    address: &str,
    (method, path): (&str, &str),
    why: &Unreached,
) -> String {
    let lookup = |name| format!("lookup {name} on 192.168.0.1:53: no such host");
    let lead = if matches!(why, Unreached::TimedOut(_)) { "" } else { "error during connect: " };
    let why = match (why, release) {
        (Unreached::UnknownName(name), Release::V20_10) => format!("dial tcp: {}", lookup(name)),
        (Unreached::UnknownName(name), _) => {
            return format!("failed to connect to the docker API at {address}: {}", lookup(name));
        }
        (Unreached::NoRoute(place), _) => format!("dial tcp {place}: connect: no route to host"),
        (Unreached::TimedOut(place), _) => format!("dial tcp {place}: i/o timeout"),
        (Unreached::NeedsTls, _) => {
            return "Error response from daemon: Client sent an HTTP request to an HTTPS server."
                .to_owned();
        }
        (Unreached::SocketDenied, Release::V20_10) => {
            return format!(
                "permission denied while trying to connect to the Docker daemon socket at \
                 {address}: {method} \"http://%2Fvar%2Frun%2Fdocker.sock/v1.24/{path}\": dial unix \
                 /var/run/docker.sock: connect: permission denied"
            );
        }
        (Unreached::SocketDenied, _) => {
            return format!(
                "permission denied while trying to connect to the docker API at {address}"
            );
        }
        (Unreached::Ssh { status, host, why }, _) => {
            let (options, please) = release.pick(("", "please "), (" -o ConnectTimeout=30 -T", ""));
            format!(
                "command [ssh{options} -- {host} docker system dial-stdio] has exited with exit \
                 status {status}, {please}make sure the URL is valid, and Docker 18.09 or later is \
                 installed on the remote host: stderr={why}"
            )
        }
    };
    // Only the other end of `ssh` would know the place.
    let place = address.strip_prefix("tcp://").unwrap_or("docker.example.com");
    let call = match (path, release) {
        (_, Release::V20_10) => format!("{method} \"http://{place}/v1.24/{path}\""),
        // These commands first ask what the daemon can do.
        ("images/json" | "containers/create", _) => format!("Get \"http://{place}/_ping\""),
        _ => format!("{method} \"http://{place}/v{}/{path}\"", super::system::NEWEST_API),
    };
    format!("{lead}{call}: {why}")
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
