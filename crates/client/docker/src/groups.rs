//! Words with commands below them.

use crate::command::Group;
use crate::flags::{Flag, Kind, flag, hidden};
use api::{Release, Releases};

static STACK_FLAGS: &[Flag] = &[
    hidden("kubeconfig", Kind::Str, "Kubernetes config file").until(Release::V20_10),
    flag("orchestrator", Kind::Str, "Orchestrator to use (swarm|kubernetes|all)"),
];

const fn group(path: &'static str, short: &'static str) -> Group {
    Group { path, short, long: "", flags: &[], usage: "", releases: Releases::ALL }
}

const fn until_20_10(path: &'static str, short: &'static str) -> Group {
    Group { releases: Releases::until(Release::V20_10), ..group(path, short) }
}

/// All of them.
pub(crate) static GROUPS: &[Group] = &[
    group("builder", "Manage builds"),
    Group { releases: Releases::since(Release::V29), ..group("buildx", "Docker Buildx") },
    until_20_10("completion", "Generate the autocompletion script for the specified shell"),
    group("config", "Manage Docker configs"),
    group("container", "Manage containers"),
    group("context", "Manage contexts"),
    group("image", "Manage images"),
    Group {
        long: MANIFEST,
        usage: "COMMAND",
        ..group("manifest", "Manage Docker image manifests and manifest lists")
    },
    group("network", "Manage networks"),
    group("node", "Manage Swarm nodes"),
    group("plugin", "Manage plugins"),
    group("secret", "Manage Docker secrets"),
    group("service", "Manage services"),
    Group { flags: STACK_FLAGS, usage: "[OPTIONS]", ..group("stack", "Manage Docker stacks") },
    group("swarm", "Manage Swarm"),
    group("system", "Manage Docker"),
    until_20_10("trust", "Manage trust on Docker images"),
    until_20_10("trust key", "Manage keys for signing Docker images"),
    until_20_10("trust signer", "Manage entities who can sign Docker images"),
    Group { usage: "COMMAND", ..group("volume", "Manage volumes") },
];

const MANIFEST: &str = "\
The **docker manifest** command has subcommands for managing image manifests and
manifest lists. A manifest list allows you to use one name to refer to the same image
built for multiple architectures.

To see help for a subcommand, use:

    docker manifest CMD --help

For full details on using docker manifest lists, see the registry v2 specification.";
