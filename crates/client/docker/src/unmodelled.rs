//! Commands this model does not carry out, with their real help and usage errors.

use crate::command::{Args, COMMAND as COMMAND_DEFAULTS, Command, State};
use crate::flags::{Flag, Kind, Parsed, flag, short};
use crate::script::{Cx, Flow, exit, fail};
use api::{Release, Releases, Request};

static CONTEXT_CREATE_FLAGS: &[Flag] = &[
    flag(
        "default-stack-orchestrator",
        Kind::Str,
        "Default orchestrator for stack operations to use with this context \
         (swarm|kubernetes|all)",
    )
    .until(Release::V20_10),
    flag("description", Kind::Str, "Description of the context"),
    flag("docker", Kind::StringMap, "set the docker endpoint (default [])"),
    flag("from", Kind::Str, "create context from a named context"),
    flag("kubernetes", Kind::StringMap, "set the kubernetes endpoint (default [])")
        .until(Release::V20_10),
];
pub(crate) const CONTEXT_CREATE: Command = Command {
    path: "context create",
    usage: "[OPTIONS] CONTEXT",
    short: "Create a context",
    long: "Create a context\n\nDocker endpoint config:\n\nNAME                \
           DESCRIPTION\nfrom                Copy named context's Docker endpoint \
           configuration\nhost                Docker endpoint on which to connect\n\
           ca                  \
           Trust certs signed only by this CA\ncert                Path to TLS certificate \
           file\nkey                 Path to TLS key file\nskip-tls-verify     Skip TLS \
           certificate validation\n\nKubernetes endpoint config:\n\nNAME                 \
           DESCRIPTION\nfrom                 Copy named context's Kubernetes endpoint \
           configuration\nconfig-file          Path to a Kubernetes config \
           file\ncontext-override     Overrides the context set in the kubernetes config \
           file\nnamespace-override   Overrides the namespace set in the kubernetes config \
           file\n\nExample:\n\n$ docker context create my-context --description \"some \
           description\" --docker \
           \"host=tcp://myserver:2376,ca=~/ca-file,cert=~/cert-file,key=~/key-file\"",
    args: Args::Exactly(1),
    flags: CONTEXT_CREATE_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static CONTEXT_EXPORT_FLAGS: &[Flag] =
    &[flag("kubeconfig", Kind::Bool, "Export as a kubeconfig file").until(Release::V20_10)];
pub(crate) const CONTEXT_EXPORT: Command = Command {
    path: "context export",
    usage: "[OPTIONS] CONTEXT [FILE|-]",
    short: "Export a context to a tar or kubeconfig file",
    args: Args::Between(1, 2),
    flags: CONTEXT_EXPORT_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

pub(crate) const CONTEXT_IMPORT: Command = Command {
    path: "context import",
    usage: "CONTEXT FILE|-",
    short: "Import a context from a tar or zip file",
    args: Args::Exactly(2),
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static CONTEXT_RM_FLAGS: &[Flag] =
    &[short('f', "force", Kind::Bool, "Force the removal of a context in use")];
pub(crate) const CONTEXT_RM: Command = Command {
    path: "context rm",
    usage: "CONTEXT [CONTEXT...]",
    short: "Remove one or more contexts",
    aliases: &["remove"],
    args: Args::AtLeast(1),
    flags: CONTEXT_RM_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static CONTEXT_UPDATE_FLAGS: &[Flag] = &[
    flag(
        "default-stack-orchestrator",
        Kind::Str,
        "Default orchestrator for stack operations to use with this context \
         (swarm|kubernetes|all)",
    )
    .until(Release::V20_10),
    flag("description", Kind::Str, "Description of the context"),
    flag("docker", Kind::StringMap, "set the docker endpoint (default [])"),
    flag("kubernetes", Kind::StringMap, "set the kubernetes endpoint (default [])")
        .until(Release::V20_10),
];
pub(crate) const CONTEXT_UPDATE: Command = Command {
    path: "context update",
    usage: "[OPTIONS] CONTEXT",
    short: "Update a context",
    long: "Update a context\n\nDocker endpoint config:\n\nNAME                \
           DESCRIPTION\nfrom                Copy named context's Docker endpoint \
           configuration\nhost                Docker endpoint on which to connect\n\
           ca                  \
           Trust certs signed only by this CA\ncert                Path to TLS certificate \
           file\nkey                 Path to TLS key file\nskip-tls-verify     Skip TLS \
           certificate validation\n\nKubernetes endpoint config:\n\nNAME                 \
           DESCRIPTION\nfrom                 Copy named context's Kubernetes endpoint \
           configuration\nconfig-file          Path to a Kubernetes config \
           file\ncontext-override     Overrides the context set in the kubernetes config \
           file\nnamespace-override   Overrides the namespace set in the kubernetes config \
           file\n\nExample:\n\n$ docker context update my-context --description \"some \
           description\" --docker \
           \"host=tcp://myserver:2376,ca=~/ca-file,cert=~/cert-file,key=~/key-file\"",
    args: Args::Exactly(1),
    flags: CONTEXT_UPDATE_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static PLUGIN_CREATE_FLAGS: &[Flag] =
    &[flag("compress", Kind::Bool, "Compress the context using gzip")];
pub(crate) const PLUGIN_CREATE: Command = Command {
    path: "plugin create",
    usage: "[OPTIONS] PLUGIN PLUGIN-DATA-DIR",
    short: "Create a plugin from a rootfs and configuration. Plugin data directory must \
            contain config.json and rootfs directory.",
    args: Args::Exactly(2),
    flags: PLUGIN_CREATE_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static PLUGIN_DISABLE_FLAGS: &[Flag] =
    &[short('f', "force", Kind::Bool, "Force the disable of an active plugin")];
pub(crate) const PLUGIN_DISABLE: Command = Command {
    path: "plugin disable",
    usage: "[OPTIONS] PLUGIN",
    short: "Disable a plugin",
    args: Args::Exactly(1),
    flags: PLUGIN_DISABLE_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static PLUGIN_ENABLE_FLAGS: &[Flag] =
    &[flag("timeout", Kind::Int, "HTTP client timeout (in seconds) (default 30)")];
pub(crate) const PLUGIN_ENABLE: Command = Command {
    path: "plugin enable",
    usage: "[OPTIONS] PLUGIN",
    short: "Enable a plugin",
    args: Args::Exactly(1),
    flags: PLUGIN_ENABLE_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static PLUGIN_INSPECT_FLAGS: &[Flag] =
    &[short('f', "format", Kind::Str, "Format the output using the given Go template")];
pub(crate) const PLUGIN_INSPECT: Command = Command {
    path: "plugin inspect",
    usage: "[OPTIONS] PLUGIN [PLUGIN...]",
    short: "Display detailed information on one or more plugins",
    args: Args::AtLeast(1),
    flags: PLUGIN_INSPECT_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static PLUGIN_INSTALL_FLAGS: &[Flag] = &[
    flag("alias", Kind::Str, "Local name for plugin"),
    flag("disable", Kind::Bool, "Do not enable the plugin on install"),
    flag("disable-content-trust", Kind::Bool, "Skip image verification (default true)"),
    flag("grant-all-permissions", Kind::Bool, "Grant all permissions necessary to run the plugin"),
];
pub(crate) const PLUGIN_INSTALL: Command = Command {
    path: "plugin install",
    usage: "[OPTIONS] PLUGIN [KEY=VALUE...]",
    short: "Install a plugin",
    args: Args::AtLeast(1),
    flags: PLUGIN_INSTALL_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static PLUGIN_PUSH_FLAGS: &[Flag] =
    &[flag("disable-content-trust", Kind::Bool, "Skip image signing (default true)")];
pub(crate) const PLUGIN_PUSH: Command = Command {
    path: "plugin push",
    usage: "[OPTIONS] PLUGIN[:TAG]",
    short: "Push a plugin to a registry",
    args: Args::Exactly(1),
    flags: PLUGIN_PUSH_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static PLUGIN_RM_FLAGS: &[Flag] =
    &[short('f', "force", Kind::Bool, "Force the removal of an active plugin")];
pub(crate) const PLUGIN_RM: Command = Command {
    path: "plugin rm",
    usage: "[OPTIONS] PLUGIN [PLUGIN...]",
    short: "Remove one or more plugins",
    aliases: &["remove"],
    args: Args::AtLeast(1),
    flags: PLUGIN_RM_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

pub(crate) const PLUGIN_SET: Command = Command {
    path: "plugin set",
    usage: "PLUGIN KEY=VALUE [KEY=VALUE...]",
    short: "Change settings for a plugin",
    args: Args::AtLeast(2),
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

static PLUGIN_UPGRADE_FLAGS: &[Flag] = &[
    flag("disable-content-trust", Kind::Bool, "Skip image verification (default true)"),
    flag("grant-all-permissions", Kind::Bool, "Grant all permissions necessary to run the plugin"),
    flag(
        "skip-remote-check",
        Kind::Bool,
        "Do not check if specified remote plugin matches existing plugin image",
    ),
];
pub(crate) const PLUGIN_UPGRADE: Command = Command {
    path: "plugin upgrade",
    usage: "[OPTIONS] PLUGIN [REMOTE]",
    short: "Upgrade an existing plugin",
    args: Args::Between(1, 2),
    flags: PLUGIN_UPGRADE_FLAGS,
    state: State::NotModelled,
    ..COMMAND_DEFAULTS
};

/// A command that takes any number of arguments, and no flags in 20.10.
const fn bare(path: &'static str, usage: &'static str, short: &'static str) -> Command {
    Command {
        path,
        usage,
        short,
        args: Args::AtLeast(0),
        state: State::NotModelled,
        ..COMMAND_DEFAULTS
    }
}

const INSECURE: Flag =
    flag("insecure", Kind::Bool, "Allow communication with an insecure registry")
        .since(Release::V29);

pub(crate) const MANIFEST_ANNOTATE: Command = Command {
    flags: &[
        flag("arch", Kind::Str, "Set architecture").since(Release::V29),
        flag("os", Kind::Str, "Set operating system").since(Release::V29),
        flag("os-features", Kind::Strings, "Set operating system feature").since(Release::V29),
        flag("os-version", Kind::Str, "Set operating system version").since(Release::V29),
        flag("variant", Kind::Str, "Set architecture variant").since(Release::V29),
    ],
    ..bare(
        "manifest annotate",
        "[OPTIONS] MANIFEST_LIST MANIFEST",
        "Add additional information to a local image manifest",
    )
};
pub(crate) const MANIFEST_CREATE: Command = Command {
    flags: &[
        short('a', "amend", Kind::Bool, "Amend an existing manifest list").since(Release::V29),
        INSECURE,
    ],
    ..bare(
        "manifest create",
        "MANIFEST_LIST MANIFEST [MANIFEST...]",
        "Create a local manifest list for annotating and pushing to a registry",
    )
};
pub(crate) const MANIFEST_INSPECT: Command = Command {
    flags: &[
        INSECURE,
        short('v', "verbose", Kind::Bool, "Output additional info including layers and platform")
            .since(Release::V29),
    ],
    ..bare(
        "manifest inspect",
        "[OPTIONS] [MANIFEST_LIST] MANIFEST",
        "Display an image manifest, or manifest list",
    )
};
pub(crate) const MANIFEST_PUSH: Command = Command {
    flags: &[
        flag("insecure", Kind::Bool, "Allow push to an insecure registry").since(Release::V29),
        short('p', "purge", Kind::Bool, "Remove the local manifest list after push")
            .since(Release::V29),
    ],
    ..bare("manifest push", "[OPTIONS] MANIFEST_LIST", "Push a manifest list to a repository")
};
pub(crate) const MANIFEST_RM: Command = bare(
    "manifest rm",
    "MANIFEST_LIST [MANIFEST_LIST...]",
    "Delete one or more manifest lists from local storage",
);

const fn of_trust(path: &'static str, usage: &'static str, short: &'static str) -> Command {
    Command { releases: Releases::until(Release::V20_10), ..bare(path, usage, short) }
}

pub(crate) const TRUST_INSPECT: Command = of_trust(
    "trust inspect",
    "IMAGE[:TAG] [IMAGE[:TAG]...]",
    "Return low-level information about keys and signatures",
);
pub(crate) const TRUST_REVOKE: Command =
    of_trust("trust revoke", "[OPTIONS] IMAGE[:TAG]", "Remove trust for an image");
pub(crate) const TRUST_SIGN: Command = of_trust("trust sign", "IMAGE:TAG", "Sign an image");

/// A command of 29 of which the lab knows only the name.
const fn unread(path: &'static str, short: &'static str) -> Command {
    Command {
        state: State::Unread,
        releases: Releases::since(Release::V29),
        ..bare(path, "", short)
    }
}

pub(crate) const BAKE: Command = unread("bake", "Build from a file");
pub(crate) const COMPLETION: Command =
    unread("completion", "Generate the autocompletion script for the specified shell");
pub(crate) const VOLUME_UPDATE: Command =
    unread("volume update", "Update a volume (cluster volumes only)");
pub(crate) const CHECKPOINT: Command =
    Command { start: checkpoint, ..unread("checkpoint", "Manage checkpoints") };

fn checkpoint(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    cx.ask(Request::Version)?;
    let verb = Some(parsed.arg(0)).filter(|word| matches!(*word, "create" | "ls" | "rm"));
    let path = crate::help::join("docker checkpoint", verb.unwrap_or(""));
    let text =
        format!("{path} is only supported on a Docker daemon with experimental features enabled");
    if parsed.args.iter().any(|word| word == "--help") {
        cx.line(text);
        return exit(0, "");
    }
    fail(text)
}
