//! Sentences about swarms, nodes, services, stacks, secrets and configs.

use api::Release;
use serde::{Deserialize, Serialize};

/// An error that 20.10 begins with a capital letter, and 29 with a small one.
pub(crate) fn sentence(release: Release, text: &str) -> String {
    let (first, rest) = text.split_at_checked(1).unwrap_or(("", text));
    release.pick(text.to_owned(), first.to_lowercase() + rest)
}

/// What `stack deploy` says when nobody told it whether to wait.
pub(crate) fn in_background(release: Release) -> &'static str {
    release.pick(
        "",
        "Since --detach=false was not specified, tasks will be created in the background.\n\
         In a future release, --detach=false will become the default.\n",
    )
}

pub(crate) fn no_stack_file(release: Release) -> &'static str {
    release.pick(
        "Please specify a Compose file (with --compose-file)",
        "specify a Compose file (with --compose-file)",
    )
}

/// A stack's service has `replicas` and a mode that goes by nodes.
pub(crate) fn no_replicas(release: Release) -> &'static str {
    release.pick(
        "replicas can only be used with replicated mode",
        "replicas can only be used with replicated or replicated-job mode",
    )
}

/// A stack's service has `restart: word`, whose part before the colon is `name`.
pub(crate) fn unknown_restart(release: Release, word: &str, name: &str) -> String {
    release.pick(
        format!("unknown restart policy: {word}"),
        format!(
            "invalid restart policy: unknown policy '{name}' (must be one of 'no', 'always', \
             'on-failure', or 'unless-stopped')"
        ),
    )
}

pub(crate) fn unknown_volume_type(release: Release) -> &'static str {
    release.pick(
        "volume type must be volume, bind, tmpfs or npipe",
        "volume type must be volume, bind, tmpfs, npipe, or cluster",
    )
}

/// The end of two messages that 20.10 follows with a blank line.
pub(crate) fn paragraph_end(release: Release) -> &'static str {
    release.pick("\n\n", "\n")
}

pub(crate) fn unlock_prompt(release: Release) -> &'static str {
    release.pick("Please enter unlock key: ", "Enter unlock key: ")
}

/// What to do with a new unlock key.
pub(crate) fn unlock_advice(release: Release, key: &str) -> String {
    format!(
        "To unlock a swarm manager after it restarts, run the `docker swarm unlock`\ncommand and \
         provide the following key:\n\n    {key}\n\n{} to store this key in a password manager, \
         since without it you\nwill not be able to restart the manager.\n",
        release.pick("Please remember", "Remember")
    )
}

/// `swarm unlock` on a machine that is in no swarm.
pub(crate) fn no_swarm_to_unlock(release: Release) -> &'static str {
    release
        .pick("Error: This node is not part of a swarm", "error: this node is not part of a swarm")
}

/// What is wrong with the long form of `--publish`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BadPort {
    /// A field has no `=`.
    Field(String),
    Key(String),
    /// A value is no port's number; `why` is what Go says of it.
    Number {
        key: String,
        value: String,
        why: String,
    },
    Protocol(String),
    Mode(String),
    NoTarget,
}

pub(crate) fn bad_port(release: Release, bad: &BadPort) -> String {
    let colon = release.pick("", ":");
    match bad {
        BadPort::Field(field) => format!("invalid field{colon} {field}"),
        BadPort::Key(key) => format!("invalid field key{colon} {key}"),
        BadPort::Number { key, value, why } => release.pick(
            format!("strconv.ParseUint: parsing {}: {why}", crate::values::quote(value)),
            format!("invalid {key} port ({value}): value must be an integer: {why}"),
        ),
        BadPort::Protocol(value) => {
            format!("invalid protocol value {}", release.pick(value, &format!("'{value}'")))
        }
        BadPort::Mode(value) => release.pick(
            format!("invalid publish mode value {value}"),
            format!("invalid publish mode value ({value}): must be either 'ingress' or 'host'"),
        ),
        BadPort::NoTarget => {
            format!("missing mandatory field {}", release.pick("\"target\"", "'target'"))
        }
    }
}

pub(crate) fn unknown_mount_key(release: Release, key: &str, field: &str) -> String {
    format!("{} '{key}' in '{field}'", release.pick("unexpected key", "unknown option"))
}
