//! The plugin's commands that make images and containers.

use super::{
    ARRAY, BUILD, COMMAND, Command, DRY_RUN, ENV, FORCE_RECREATE, MANY, NEW, NO_BUILD, NO_COLOR,
    NO_DEPS, NO_LOG_PREFIX, NO_RECREATE, NO_TTY, PULL, QUIET_PULL, REMOVE_ORPHANS, SCALE, WAIT,
    WAIT_TIMEOUT, YES,
};
use crate::effect::ANY;
use crate::flags::{Kind, flag, hidden, short};
use api::Release::{V20_10, V29};

pub(super) static COMMANDS: &[Command] = &[
    Command {
        name: "bridge",
        usage: "[OPTIONS] COMMAND",
        short: "Convert compose files into another model",
        flags: &[DRY_RUN],
        ..NEW
    },
    Command {
        name: "build",
        short: "Build or rebuild services",
        flags: &[
            flag("build-arg", ARRAY, "Set build-time variables for services."),
            flag("builder", Kind::Str, "Set builder to use.").noted(ANY),
            DRY_RUN,
            short(
                'm',
                "memory",
                Kind::Bytes,
                "Set memory limit for the build container. Not supported by BuildKit.",
            )
            .noted(ANY),
            flag("no-cache", Kind::Bool, "Do not use cache when building the image"),
            flag("pull", Kind::Bool, "Always attempt to pull a newer version of the image."),
            flag("push", Kind::Bool, "Push service images."),
            short('q', "quiet", Kind::Bool, "Don't print anything to STDOUT"),
            flag(
                "ssh",
                Kind::Str,
                "Set SSH authentications used when building service images. (use 'default' for \
                 using your default SSH Agent)",
            )
            .noted(ANY),
            hidden("compress", Kind::Bool, "").unseen(),
            hidden("force-rm", Kind::Bool, ""),
            hidden("no-rm", Kind::Bool, "").noted(ANY),
            hidden("parallel", Kind::Bool, "").unseen(),
            hidden("progress", Kind::Str, ""),
            flag("check", Kind::Bool, "Check build configuration").since(V29),
            flag("print", Kind::Bool, "Print equivalent bake file").since(V29),
            flag("provenance", Kind::Str, "Add a provenance attestation").unseen().since(V29),
            flag("sbom", Kind::Str, "Add a SBOM attestation").noted(ANY).since(V29),
            flag("with-dependencies", Kind::Bool, "Also build dependencies (transitively)")
                .since(V29),
        ],
        ..COMMAND
    },
    Command {
        name: "create",
        short: "Creates containers for a service.",
        flags: &[
            BUILD,
            DRY_RUN,
            FORCE_RECREATE,
            NO_BUILD,
            NO_RECREATE,
            PULL,
            REMOVE_ORPHANS,
            SCALE,
            QUIET_PULL.since(V29),
            YES,
        ],
        ..COMMAND
    },
    Command {
        name: "publish",
        usage: "[OPTIONS] REPOSITORY[:TAG]",
        short: "Publish compose application",
        args: 1..=1,
        flags: &[
            DRY_RUN,
            flag("app", Kind::Bool, "Published compose application (includes referenced images)")
                .noted(ANY),
            flag(
                "oci-version",
                Kind::Str,
                "OCI image/artifact specification version (automatically determined by \
                 default)",
            )
            .noted(ANY),
            flag("resolve-image-digests", Kind::Bool, "Pin image tags to digests"),
            flag(
                "with-env",
                Kind::Bool,
                "Include environment variables in the published OCI artifact",
            )
            .noted(ANY),
            short('y', "yes", Kind::Bool, "Assume \"yes\" as answer to all prompts").unseen(),
        ],
        ..NEW
    },
    Command {
        name: "pull",
        short: "Pull service images",
        flags: &[
            DRY_RUN,
            flag("ignore-buildable", Kind::Bool, "Ignore images that can be built."),
            flag(
                "ignore-pull-failures",
                Kind::Bool,
                "Pull what it can and ignores images with pull failures.",
            ),
            flag("include-deps", Kind::Bool, "Also pull services declared as dependencies."),
            short('q', "quiet", Kind::Bool, "Pull without printing progress information."),
            hidden("no-parallel", Kind::Bool, ""),
            hidden("parallel", Kind::Bool, "").unseen(),
            flag("policy", Kind::Str, "Apply pull policy (\"missing\"|\"always\")").since(V29),
        ],
        ..COMMAND
    },
    Command {
        name: "push",
        short: "Push service images",
        flags: &[
            DRY_RUN,
            flag(
                "ignore-push-failures",
                Kind::Bool,
                "Push what it can and ignores images with push failures",
            ),
            flag(
                "include-deps",
                Kind::Bool,
                "Also push images of services declared as dependencies",
            ),
            short('q', "quiet", Kind::Bool, "Push without printing progress information"),
        ],
        ..COMMAND
    },
    Command {
        name: "run",
        usage: "[OPTIONS] SERVICE [COMMAND] [ARGS...]",
        short: "Run a one-off command on a service.",
        args: 1..=MANY,
        flags: &[
            flag("build", Kind::Bool, "Build image before starting container."),
            flag("cap-add", Kind::List, "Add Linux capabilities"),
            flag("cap-drop", Kind::List, "Drop Linux capabilities"),
            short('d', "detach", Kind::Bool, "Run container in background and print container ID"),
            DRY_RUN,
            flag("entrypoint", Kind::Str, "Override the entrypoint of the image"),
            ENV,
            short(
                'i',
                "interactive",
                Kind::Bool,
                "Keep STDIN open even if not attached. (default true)",
            )
            .unseen(),
            short('l', "label", ARRAY, "Add or override a label"),
            flag("name", Kind::Str, "Assign a name to the container"),
            short(
                'T',
                "no-TTY",
                Kind::Bool,
                "Disable pseudo-TTY allocation (default: auto-detected). (default true)",
            ),
            NO_DEPS,
            short('p', "publish", ARRAY, "Publish a container's port(s) to the host."),
            QUIET_PULL,
            REMOVE_ORPHANS,
            flag("rm", Kind::Bool, "Automatically remove the container when it exits"),
            flag(
                "service-ports",
                Kind::Bool,
                "Run command with the service's ports enabled and mapped to the host.",
            )
            .until(V20_10),
            flag(
                "use-aliases",
                Kind::Bool,
                "Use the service's network useAliases in the network(s) the container connects \
                 to.",
            ),
            short('u', "user", Kind::Str, "Run as specified username or uid"),
            short('v', "volume", ARRAY, "Bind mount a volume."),
            short('w', "workdir", Kind::Str, "Working directory inside the container"),
            short('t', "tty", Kind::Bool, "").hidden().unseen(),
            flag("env-from-file", ARRAY, "Set environment variables from file").since(V29),
            NO_TTY,
            PULL.since(V29),
            short('q', "quiet", Kind::Bool, "Don't print anything to STDOUT").since(V29),
            flag("quiet-build", Kind::Bool, "Suppress progress output from the build process")
                .since(V29),
            short(
                'P',
                "service-ports",
                Kind::Bool,
                "Run command with all service's ports enabled and mapped to the host",
            )
            .since(V29),
        ],
        ..COMMAND
    },
    Command {
        name: "scale",
        usage: "[SERVICE=REPLICAS...]",
        short: "Scale services",
        args: 1..=MANY,
        flags: &[DRY_RUN, NO_DEPS],
        ..NEW
    },
    Command {
        name: "up",
        short: "Create and start containers",
        flags: &[
            flag(
                "abort-on-container-exit",
                Kind::Bool,
                "Stops all containers if any container was stopped. Incompatible with -d",
            ),
            flag(
                "always-recreate-deps",
                Kind::Bool,
                "Recreate dependent containers. Incompatible with --no-recreate.",
            ),
            flag(
                "attach",
                ARRAY,
                "Restrict attaching to the specified services. Incompatible with \
                 --attach-dependencies.",
            ),
            flag(
                "attach-dependencies",
                Kind::Bool,
                "Automatically attach to log output of dependent services.",
            ),
            BUILD,
            short('d', "detach", Kind::Bool, "Detached mode: Run containers in the background"),
            DRY_RUN,
            flag(
                "exit-code-from",
                Kind::Str,
                "Return the exit code of the selected service container. Implies \
                 --abort-on-container-exit",
            ),
            FORCE_RECREATE,
            flag("no-attach", ARRAY, "Do not attach (stream logs) to the specified services."),
            NO_BUILD,
            NO_COLOR,
            NO_DEPS,
            NO_LOG_PREFIX,
            NO_RECREATE,
            flag("no-start", Kind::Bool, "Don't start the services after creating them."),
            PULL,
            QUIET_PULL,
            REMOVE_ORPHANS,
            short(
                'V',
                "renew-anon-volumes",
                Kind::Bool,
                "Recreate anonymous volumes instead of retrieving data from the previous \
                 containers.",
            ),
            SCALE,
            short(
                't',
                "timeout",
                Kind::Int,
                "Use this timeout in seconds for container shutdown when attached or when \
                 containers are already running.",
            ),
            flag("timestamps", Kind::Bool, "Show timestamps."),
            WAIT,
            WAIT_TIMEOUT,
            short(
                'w',
                "watch",
                Kind::Bool,
                "Accepted as in later versions. This lab watches no files.",
            )
            .noted(ANY),
            flag(
                "abort-on-container-failure",
                Kind::Bool,
                "Stops all containers if any container exited with failure. Incompatible \
                 with -d",
            )
            .since(V29),
            flag(
                "menu",
                Kind::Bool,
                "Enable interactive shortcuts when running attached. Incompatible with --detach. \
                 Can also be enable/disable by setting COMPOSE_MENU environment var.",
            )
            .noted(ANY)
            .since(V29),
            flag("quiet-build", Kind::Bool, "Suppress the build output").since(V29),
            YES,
        ],
        ..COMMAND
    },
    Command {
        name: "watch",
        usage: "[SERVICE...]",
        short: "Watch build context for service and rebuild/refresh containers when files are \
                updated",
        flags: &[
            DRY_RUN,
            flag("no-up", Kind::Bool, "Do not build & start services before watching").noted(ANY),
            flag("prune", Kind::Bool, "Prune dangling images on rebuild (default true)").noted(ANY),
            flag("quiet", Kind::Bool, "hide build output"),
        ],
        ..NEW
    },
];
