//! The commands and flags of the plugin `docker compose`.

use super::{COMMAND, Command, MANY};
use crate::effect::ANY;
use crate::flags::{Flag, Kind, flag, hidden, short};

/// A flag that may be given several times; unlike [`Kind::Strings`], commas do not separate.
const ARRAY: Kind = Kind::Named("stringArray");

const BUILD: Flag = flag("build", Kind::Bool, "Build images before starting containers.");
const DRY_RUN: Flag = flag("dry-run", Kind::Bool, "Execute command in dry run mode");
const ENV: Flag = short('e', "env", ARRAY, "Set environment variables");
const FORCE_RECREATE: Flag = flag(
    "force-recreate",
    Kind::Bool,
    "Recreate containers even if their configuration and image haven't changed.",
);
const FORMAT: Flag =
    flag("format", Kind::Str, "Format the output. Values: [table | json]. (default \"table\")");
const INDEX: Flag =
    flag("index", Kind::Int, "index of the container if service has multiple replicas");
const NO_BUILD: Flag = flag("no-build", Kind::Bool, "Don't build an image, even if it's missing.");
const NO_COLOR: Flag = flag("no-color", Kind::Bool, "Produce monochrome output.").unseen();
const NO_DEPS: Flag = flag("no-deps", Kind::Bool, "Don't start linked services.");
const NO_LOG_PREFIX: Flag = flag("no-log-prefix", Kind::Bool, "Don't print prefix in logs.");
const NO_RECREATE: Flag = flag(
    "no-recreate",
    Kind::Bool,
    "If containers already exist, don't recreate them. Incompatible with --force-recreate.",
);
const PULL: Flag = flag(
    "pull",
    Kind::Str,
    "Pull image before running (\"always\"|\"missing\"|\"never\") (default \"missing\")",
);
const QUIET: Flag = short('q', "quiet", Kind::Bool, "Only display IDs");
const QUIET_PULL: Flag =
    flag("quiet-pull", Kind::Bool, "Pull without printing progress information.");
const REMOVE_ORPHANS: Flag = flag(
    "remove-orphans",
    Kind::Bool,
    "Remove containers for services not defined in the Compose file.",
);
const SCALE: Flag = flag(
    "scale",
    ARRAY,
    "Scale SERVICE to NUM instances. Overrides the `scale` setting in the Compose file if present.",
);
const TIMEOUT: Flag = short('t', "timeout", Kind::Int, "Specify a shutdown timeout in seconds");

/// The program itself.
pub(super) static ROOT: Command = Command {
    usage: "[OPTIONS] COMMAND",
    short: "Define and run multi-container applications with Docker.",
    flags: &[
        flag(
            "ansi",
            Kind::Str,
            "Control when to print ANSI control characters (\"never\"|\"always\"|\"auto\") \
             (default \"auto\")",
        ),
        flag("compatibility", Kind::Bool, "Run compose in backward compatibility mode").noted(ANY),
        DRY_RUN,
        flag("env-file", ARRAY, "Specify an alternate environment file."),
        short('f', "file", ARRAY, "Compose configuration files"),
        flag("parallel", Kind::Int, "Control max parallelism, -1 for unlimited (default -1)")
            .unseen(),
        flag("profile", ARRAY, "Specify a profile to enable"),
        flag(
            "progress",
            Kind::Str,
            "Set type of progress output (auto, tty, plain, quiet) (default \"auto\")",
        ),
        flag(
            "project-directory",
            Kind::Str,
            "Specify an alternate working directory\n\
             (default: the path of the, first specified, Compose file)",
        ),
        short('p', "project-name", Kind::Str, "Project name"),
        hidden("no-ansi", Kind::Bool, ""),
        hidden("verbose", Kind::Bool, "").noted(ANY),
        short('v', "version", Kind::Bool, "").hidden(),
        hidden("workdir", Kind::Str, ""),
    ],
    ..COMMAND
};

/// Its commands, in the order of its help.
pub(super) static COMMANDS: &[Command] = &[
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
        ],
        ..COMMAND
    },
    Command {
        name: "config",
        short: "Parse, resolve and render compose file in canonical format",
        alias: Some("convert"),
        flags: &[
            DRY_RUN,
            flag(
                "format",
                Kind::Str,
                "Format the output. Values: [yaml | json] (default \"yaml\")",
            ),
            flag("hash", Kind::Str, "Print the service config hash, one per line."),
            flag("images", Kind::Bool, "Print the image names, one per line."),
            flag(
                "no-consistency",
                Kind::Bool,
                "Don't check model consistency - warning: may produce invalid Compose output",
            )
            .noted(ANY),
            flag("no-interpolate", Kind::Bool, "Don't interpolate environment variables."),
            flag("no-normalize", Kind::Bool, "Don't normalize compose model.").noted(ANY),
            flag("no-path-resolution", Kind::Bool, "Don't resolve file paths.").noted(ANY),
            short('o', "output", Kind::Str, "Save to file (default to stdout)"),
            flag("profiles", Kind::Bool, "Print the profile names, one per line."),
            short(
                'q',
                "quiet",
                Kind::Bool,
                "Only validate the configuration, don't print anything.",
            ),
            flag("resolve-image-digests", Kind::Bool, "Pin image tags to digests."),
            flag("services", Kind::Bool, "Print the service names, one per line."),
            flag("volumes", Kind::Bool, "Print the volume names, one per line."),
        ],
        ..COMMAND
    },
    Command {
        name: "cp",
        usage: "[OPTIONS] SERVICE:SRC_PATH DEST_PATH|-\n\
             \tdocker compose cp [OPTIONS] SRC_PATH|- SERVICE:DEST_PATH",
        short: "Copy files/folders between a service container and the local filesystem",
        args: 2..=2,
        flags: &[
            short('a', "archive", Kind::Bool, "Archive mode (copy all uid/gid information)")
                .noted(ANY),
            DRY_RUN,
            short('L', "follow-link", Kind::Bool, "Always follow symbol link in SRC_PATH").unseen(),
            INDEX,
            hidden("all", Kind::Bool, ""),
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
        ],
        ..COMMAND
    },
    Command {
        name: "down",
        usage: "[OPTIONS] [SERVICES]",
        short: "Stop and remove containers, networks",
        flags: &[
            DRY_RUN,
            REMOVE_ORPHANS,
            flag(
                "rmi",
                Kind::Str,
                "Remove images used by services. \"local\" remove only images that don't have a \
                 custom tag (\"local\"|\"all\")",
            ),
            TIMEOUT,
            short(
                'v',
                "volumes",
                Kind::Bool,
                "Remove named volumes declared in the \"volumes\" section of the Compose file and \
                 anonymous volumes attached to containers.",
            ),
        ],
        ..COMMAND
    },
    Command {
        name: "events",
        short: "Receive real time events from containers.",
        flags: &[DRY_RUN, flag("json", Kind::Bool, "Output events as a stream of json objects")],
        ..COMMAND
    },
    Command {
        name: "exec",
        usage: "[OPTIONS] SERVICE COMMAND [ARGS...]",
        short: "Execute a command in a running container.",
        args: 2..=MANY,
        flags: &[
            short('d', "detach", Kind::Bool, "Detached mode: Run command in the background."),
            DRY_RUN,
            ENV,
            INDEX,
            short(
                'T',
                "no-TTY",
                Kind::Bool,
                "Disable pseudo-TTY allocation. By default `docker compose exec` allocates a TTY. \
                 (default true)",
            ),
            flag("privileged", Kind::Bool, "Give extended privileges to the process."),
            short('u', "user", Kind::Str, "Run the command as this user."),
            short('w', "workdir", Kind::Str, "Path to workdir directory for this command."),
            short('i', "interactive", Kind::Bool, "").hidden().unseen(),
            short('t', "tty", Kind::Bool, "").hidden().unseen(),
        ],
        ..COMMAND
    },
    Command {
        name: "images",
        short: "List images used by the created containers",
        flags: &[DRY_RUN, FORMAT, QUIET],
        ..COMMAND
    },
    Command {
        name: "kill",
        short: "Force stop service containers.",
        flags: &[
            DRY_RUN,
            REMOVE_ORPHANS,
            short(
                's',
                "signal",
                Kind::Str,
                "SIGNAL to send to the container. (default \"SIGKILL\")",
            ),
        ],
        ..COMMAND
    },
    Command {
        name: "logs",
        short: "View output from containers",
        flags: &[
            DRY_RUN,
            short('f', "follow", Kind::Bool, "Follow log output."),
            NO_COLOR,
            NO_LOG_PREFIX,
            flag(
                "since",
                Kind::Str,
                "Show logs since timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m for \
                 42 minutes)",
            ),
            short(
                'n',
                "tail",
                Kind::Str,
                "Number of lines to show from the end of the logs for each container. (default \
                 \"all\")",
            ),
            short('t', "timestamps", Kind::Bool, "Show timestamps."),
            flag(
                "until",
                Kind::Str,
                "Show logs before a timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m \
                 for 42 minutes)",
            ),
        ],
        ..COMMAND
    },
    Command {
        name: "ls",
        usage: "[OPTIONS]",
        short: "List running compose projects",
        flags: &[
            short('a', "all", Kind::Bool, "Show all stopped Compose projects"),
            DRY_RUN,
            flag("filter", Kind::Filter, "Filter output based on conditions provided."),
            FORMAT,
            short('q', "quiet", Kind::Bool, "Only display IDs."),
        ],
        ..COMMAND
    },
    Command {
        name: "pause",
        usage: "[SERVICE...]",
        short: "Pause services",
        flags: &[DRY_RUN],
        ..COMMAND
    },
    Command {
        name: "port",
        usage: "[OPTIONS] SERVICE PRIVATE_PORT",
        short: "Print the public port for a port binding.",
        args: 2..=2,
        flags: &[DRY_RUN, INDEX, flag("protocol", Kind::Str, "tcp or udp (default \"tcp\")")],
        ..COMMAND
    },
    Command {
        name: "ps",
        short: "List containers",
        flags: &[
            short(
                'a',
                "all",
                Kind::Bool,
                "Show all stopped containers (including those created by the run command)",
            ),
            DRY_RUN,
            flag("filter", Kind::Str, "Filter services by a property (supported filters: status)."),
            flag(
                "format",
                Kind::Str,
                "Format output using a custom template:\n\
                 'table':            Print output in table format with column headers (default)\n\
                 'table TEMPLATE':   Print output in table format using the given Go template\n\
                 'json':             Print in JSON format\n\
                 'TEMPLATE':         Print output using the given Go template.\n\
                 Refer to https://docs.docker.com/go/formatting/ for more information about \
                 formatting output with templates (default \"table\")",
            ),
            QUIET,
            flag("services", Kind::Bool, "Display services"),
            flag(
                "status",
                ARRAY,
                "Filter services by status. Values: [paused | restarting | removing | running | \
                 dead | created | exited]",
            ),
        ],
        ..COMMAND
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
        name: "restart",
        short: "Restart service containers",
        flags: &[
            DRY_RUN,
            flag("no-deps", Kind::Bool, "Don't restart dependent services."),
            TIMEOUT,
        ],
        ..COMMAND
    },
    Command {
        name: "rm",
        short: "Removes stopped service containers",
        flags: &[
            DRY_RUN,
            short('f', "force", Kind::Bool, "Don't ask to confirm removal"),
            short('s', "stop", Kind::Bool, "Stop the containers, if required, before removing"),
            short(
                'v',
                "volumes",
                Kind::Bool,
                "Remove any anonymous volumes attached to containers",
            ),
            short('a', "all", Kind::Bool, "").hidden(),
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
            ),
            flag(
                "use-aliases",
                Kind::Bool,
                "Use the service's network useAliases in the network(s) the container connects to.",
            ),
            short('u', "user", Kind::Str, "Run as specified username or uid"),
            short('v', "volume", ARRAY, "Bind mount a volume."),
            short('w', "workdir", Kind::Str, "Working directory inside the container"),
            short('t', "tty", Kind::Bool, "").hidden().unseen(),
        ],
        ..COMMAND
    },
    Command {
        name: "start",
        usage: "[SERVICE...]",
        short: "Start services",
        flags: &[DRY_RUN],
        ..COMMAND
    },
    Command { name: "stop", short: "Stop services", flags: &[DRY_RUN, TIMEOUT], ..COMMAND },
    Command {
        name: "top",
        usage: "[SERVICES...]",
        short: "Display the running processes",
        flags: &[DRY_RUN],
        ..COMMAND
    },
    Command {
        name: "unpause",
        usage: "[SERVICE...]",
        short: "Unpause services",
        flags: &[DRY_RUN],
        ..COMMAND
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
            flag(
                "wait",
                Kind::Bool,
                "Wait for services to be running|healthy. Implies detached mode.",
            ),
            flag(
                "wait-timeout",
                Kind::Int,
                "Maximum duration to wait for the project to be running|healthy.",
            ),
            short(
                'w',
                "watch",
                Kind::Bool,
                "Accepted as in later versions. This lab watches no files.",
            )
            .noted(ANY),
        ],
        ..COMMAND
    },
    Command {
        name: "version",
        usage: "[OPTIONS]",
        short: "Show the Docker Compose version information",
        flags: &[
            DRY_RUN,
            short(
                'f',
                "format",
                Kind::Str,
                "Format the output. Values: [pretty | json]. (Default: pretty)",
            ),
            flag("short", Kind::Bool, "Shows only Compose's version number."),
        ],
        ..COMMAND
    },
    Command {
        name: "wait",
        usage: "SERVICE [SERVICE...] [OPTIONS]",
        short: "Block until the first service container stops",
        args: 1..=MANY,
        flags: &[
            flag("down-project", Kind::Bool, "Drops project when the first container stops"),
            DRY_RUN,
        ],
        ..COMMAND
    },
];
