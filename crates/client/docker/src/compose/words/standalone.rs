//! The commands and flags of `docker-compose`.
//!
//! Its help is laid out by hand, so each flag's text has its line breaks. A `hidden` flag has only
//! a short name there, and is known here by the plugin's long one.

use super::{COMMAND, Command, MANY};
use crate::effect::ANY;
use crate::flags::Kind::{self, Named};
use crate::flags::{Flag, flag, short};

const INDEX: Flag = flag(
    "index",
    Named("=index"),
    "index of the container if there are multiple\ninstances of a service [default: 1]",
);
const NO_BUILD: Flag = flag("no-build", Kind::Bool, "Don't build an image, even if it's missing.");
const NO_COLOR: Flag = flag("no-color", Kind::Bool, "Produce monochrome output.").unseen();
const NO_DEPS: Flag = flag("no-deps", Kind::Bool, "Don't start linked services.");
const NO_LOG_PREFIX: Flag = flag("no-log-prefix", Kind::Bool, "Don't print prefix in logs.");
const QUIET: Flag = short('q', "quiet", Kind::Bool, "Only display IDs");
const TIMEOUT: Flag = short(
    't',
    "timeout",
    Named("TIMEOUT"),
    "Specify a shutdown timeout in seconds.\n(default: 10)",
);

/// The program itself.
pub(super) static ROOT: Command = Command {
    margins: (2, 30),
    flags: &[
        short(
            'f',
            "file",
            Named("FILE"),
            "Specify an alternate compose file\n(default: docker-compose.yml)",
        ),
        short(
            'p',
            "project-name",
            Named("NAME"),
            "Specify an alternate project name\n(default: directory name)",
        ),
        flag("profile", Named("NAME"), "Specify a profile to enable"),
        short('c', "context", Named("NAME"), "Specify a context name"),
        flag("verbose", Kind::Bool, "Show more output").noted(ANY),
        flag("log-level", Named("LEVEL"), "Set log level (DEBUG, INFO, WARNING, ERROR, CRITICAL)")
            .noted(ANY),
        flag("ansi", Named("(never|always|auto)"), "Control when to print ANSI control characters"),
        flag("no-ansi", Kind::Bool, "Do not print ANSI control characters (DEPRECATED)"),
        short('v', "version", Kind::Bool, "Print version and exit"),
        short('H', "host", Named("HOST"), "Daemon socket to connect to\n"),
        flag("tls", Kind::Bool, "Use TLS; implied by --tlsverify").noted(ANY),
        flag("tlscacert", Named("CA_PATH"), "Trust certs signed only by this CA").noted(ANY),
        flag("tlscert", Named("CLIENT_CERT_PATH"), "Path to TLS certificate file").noted(ANY),
        flag("tlskey", Named("TLS_KEY_PATH"), "Path to TLS key file").noted(ANY),
        flag("tlsverify", Kind::Bool, "Use TLS and verify the remote").noted(ANY),
        flag(
            "skip-hostname-check",
            Kind::Bool,
            "Don't check the daemon's hostname against the\n\
             name specified in the client certificate",
        )
        .unseen(),
        flag(
            "project-directory",
            Named("PATH"),
            "Specify an alternate working directory\n(default: the path of the Compose file)",
        ),
        flag(
            "compatibility",
            Kind::Bool,
            "If set, Compose will attempt to convert keys\n\
             in v3 files to their non-Swarm equivalent (DEPRECATED)",
        )
        .noted(ANY),
        flag("env-file", Named("PATH"), "Specify an alternate environment file"),
    ],
    ..COMMAND
};

/// Its commands, in the order of its help.
pub(super) static COMMANDS: &[Command] = &[
    Command {
        name: "build",
        short: "Build or rebuild services",
        margins: (4, 28),
        flags: &[
            flag("build-arg", Named("key=val"), "Set build-time variables for services."),
            flag("compress", Kind::Bool, "Compress the build context using gzip.").unseen(),
            flag("force-rm", Kind::Bool, "Always remove intermediate containers."),
            short('m', "memory", Named("MEM"), "Set memory limit for the build container.")
                .noted(ANY),
            flag("no-cache", Kind::Bool, "Do not use cache when building the image."),
            flag(
                "no-rm",
                Kind::Bool,
                "Do not remove intermediate containers after a successful build.",
            )
            .noted(ANY),
            flag("parallel", Kind::Bool, "Build images in parallel.").unseen(),
            flag("progress", Named("string"), "Set type of progress output (auto, plain, tty)."),
            flag("pull", Kind::Bool, "Always attempt to pull a newer version of the image."),
            short('q', "quiet", Kind::Bool, "Don't print anything to STDOUT"),
        ],
        ..COMMAND
    },
    Command {
        name: "config",
        short: "Validate and view the Compose file",
        margins: (4, 29),
        args: 0..=0,
        flags: &[
            flag("resolve-image-digests", Kind::Bool, "Pin image tags to digests."),
            flag("no-interpolate", Kind::Bool, "Don't interpolate environment variables."),
            short(
                'q',
                "quiet",
                Kind::Bool,
                "Only validate the configuration, don't print\nanything.",
            ),
            flag("profiles", Kind::Bool, "Print the profile names, one per line."),
            flag("services", Kind::Bool, "Print the service names, one per line."),
            flag("volumes", Kind::Bool, "Print the volume names, one per line."),
            flag(
                "hash",
                Named("=\"*\""),
                "Print the service config hash, one per line.\n\
                 Set \"service1,service2\" for a list of specified services\n\
                 or use the wildcard symbol to display all services.",
            ),
        ],
        ..COMMAND
    },
    Command {
        name: "create",
        short: "Create services",
        margins: (4, 27),
        flags: &[
            flag(
                "force-recreate",
                Kind::Bool,
                "Recreate containers even if their configuration and\n\
                 image haven't changed. Incompatible with --no-recreate.",
            ),
            flag(
                "no-recreate",
                Kind::Bool,
                "If containers already exist, don't recreate them.\n\
                 Incompatible with --force-recreate.",
            ),
            NO_BUILD,
            flag("build", Kind::Bool, "Build images before creating containers."),
        ],
        ..COMMAND
    },
    Command {
        name: "down",
        short: "Stop and remove resources",
        margins: (4, 28),
        args: 0..=0,
        flags: &[
            flag(
                "rmi",
                Named("type"),
                "Remove images. Type must be one of:\n  \
                 'all': Remove all images used by any service.\n  \
                 'local': Remove only images that don't have a\n  \
                 custom tag set by the `image` field.",
            ),
            short(
                'v',
                "volumes",
                Kind::Bool,
                "Remove named volumes declared in the `volumes`\n\
                 section of the Compose file and anonymous volumes\n\
                 attached to containers.",
            ),
            flag(
                "remove-orphans",
                Kind::Bool,
                "Remove containers for services not defined in the\nCompose file",
            ),
            TIMEOUT,
        ],
        ..COMMAND
    },
    Command {
        name: "events",
        short: "Receive real time events from containers",
        margins: (4, 16),
        flags: &[flag("json", Kind::Bool, "Output events as a stream of json objects")],
        ..COMMAND
    },
    Command {
        name: "exec",
        short: "Execute a command in a running container",
        margins: (4, 22),
        args: 2..=MANY,
        flags: &[
            short('d', "detach", Kind::Bool, "Detached mode: Run command in the background."),
            flag("privileged", Kind::Bool, "Give extended privileges to the process."),
            short('u', "user", Named("USER"), "Run the command as this user."),
            short(
                'T',
                "no-TTY",
                Kind::Bool,
                "Disable pseudo-tty allocation. By default `docker-compose exec`\nallocates a TTY.",
            )
            .hidden(),
            INDEX,
            short(
                'e',
                "env",
                Named("KEY=VAL"),
                "Set environment variables (can be used multiple times,\n\
                 not supported in API < 1.25)",
            ),
            short('w', "workdir", Named("DIR"), "Path to workdir directory for this command."),
        ],
        ..COMMAND
    },
    Command { name: "help", short: "Get help on a command", args: 0..=1, ..COMMAND },
    Command { name: "images", short: "List images", margins: (4, 17), flags: &[QUIET], ..COMMAND },
    Command {
        name: "kill",
        short: "Kill containers",
        margins: (4, 22),
        flags: &[short(
            's',
            "signal",
            Named("SIGNAL"),
            "SIGNAL to send to the container.\nDefault signal is SIGKILL.",
        )
        .hidden()],
        ..COMMAND
    },
    Command {
        name: "logs",
        short: "View output from containers",
        margins: (4, 28),
        flags: &[
            NO_COLOR,
            short('f', "follow", Kind::Bool, "Follow log output."),
            short('t', "timestamps", Kind::Bool, "Show timestamps."),
            flag(
                "tail",
                Named("=\"all\""),
                "Number of lines to show from the end of the logs\nfor each container.",
            ),
            NO_LOG_PREFIX,
        ],
        ..COMMAND
    },
    Command { name: "pause", short: "Pause services", ..COMMAND },
    Command {
        name: "port",
        short: "Print the public port for a port binding",
        margins: (4, 22),
        args: 2..=2,
        flags: &[flag("protocol", Named("=proto"), "tcp or udp [default: tcp]"), INDEX],
        ..COMMAND
    },
    Command {
        name: "ps",
        short: "List containers",
        margins: (4, 25),
        flags: &[
            QUIET,
            flag("services", Kind::Bool, "Display services"),
            flag("filter", Named("KEY=VAL"), "Filter services by a property"),
            short(
                'a',
                "all",
                Kind::Bool,
                "Show all stopped containers (including those created by the run command)",
            ),
        ],
        ..COMMAND
    },
    Command {
        name: "pull",
        short: "Pull service images",
        margins: (4, 28),
        flags: &[
            flag(
                "ignore-pull-failures",
                Kind::Bool,
                "Pull what it can and ignores images with pull failures.",
            ),
            flag(
                "parallel",
                Kind::Bool,
                "Deprecated, pull multiple images in parallel (enabled by default).",
            )
            .unseen(),
            flag("no-parallel", Kind::Bool, "Disable parallel pulling."),
            short('q', "quiet", Kind::Bool, "Pull without printing progress information"),
            flag("include-deps", Kind::Bool, "Also pull services declared as dependencies"),
        ],
        ..COMMAND
    },
    Command {
        name: "push",
        short: "Push service images",
        margins: (4, 28),
        flags: &[flag(
            "ignore-push-failures",
            Kind::Bool,
            "Push what it can and ignores images with push failures.",
        )],
        ..COMMAND
    },
    Command {
        name: "restart",
        short: "Restart services",
        margins: (2, 29),
        flags: &[TIMEOUT],
        ..COMMAND
    },
    Command {
        name: "rm",
        short: "Remove stopped containers",
        margins: (4, 18),
        flags: &[
            short('f', "force", Kind::Bool, "Don't ask to confirm removal"),
            short('s', "stop", Kind::Bool, "Stop the containers, if required, before removing"),
            short(
                'v',
                "volumes",
                Kind::Bool,
                "Remove any anonymous volumes attached to containers",
            )
            .hidden(),
            short('a', "all", Kind::Bool, "Deprecated - no effect."),
        ],
        ..COMMAND
    },
    Command {
        name: "run",
        short: "Run a one-off command",
        margins: (4, 26),
        args: 1..=MANY,
        flags: &[
            short(
                'd',
                "detach",
                Kind::Bool,
                "Detached mode: Run container in the background, print\nnew container name.",
            ),
            flag("name", Named("NAME"), "Assign a name to the container"),
            flag("entrypoint", Named("CMD"), "Override the entrypoint of the image."),
            short(
                'e',
                "env",
                Named("KEY=VAL"),
                "Set an environment variable (can be used multiple times)",
            )
            .hidden(),
            short(
                'l',
                "label",
                Named("KEY=VAL"),
                "Add or override a label (can be used multiple times)",
            ),
            short('u', "user", Named("=\"\""), "Run as specified username or uid"),
            NO_DEPS,
            flag("rm", Kind::Bool, "Remove container after run. Ignored in detached mode."),
            short('p', "publish", Named("=[]"), "Publish a container's port(s) to the host"),
            flag(
                "service-ports",
                Kind::Bool,
                "Run command with the service's ports enabled and mapped\nto the host.",
            ),
            flag(
                "use-aliases",
                Kind::Bool,
                "Use the service's network aliases in the network(s) the\ncontainer connects to.",
            ),
            short('v', "volume", Named("=[]"), "Bind mount a volume (default [])"),
            short(
                'T',
                "no-TTY",
                Kind::Bool,
                "Disable pseudo-tty allocation. By default `docker-compose run`\nallocates a TTY.",
            )
            .hidden(),
            short('w', "workdir", Named("=\"\""), "Working directory inside the container"),
        ],
        ..COMMAND
    },
    Command {
        name: "scale",
        short: "Set number of containers for a service",
        margins: (2, 29),
        flags: &[TIMEOUT],
        ..COMMAND
    },
    Command { name: "start", short: "Start services", ..COMMAND },
    Command {
        name: "stop",
        short: "Stop services",
        margins: (2, 29),
        flags: &[TIMEOUT],
        ..COMMAND
    },
    Command { name: "top", short: "Display the running processes", ..COMMAND },
    Command { name: "unpause", short: "Unpause services", ..COMMAND },
    Command {
        name: "up",
        short: "Create and start containers",
        margins: (4, 31),
        flags: &[
            short(
                'd',
                "detach",
                Kind::Bool,
                "Detached mode: Run containers in the background,\n\
                 print new container names. Incompatible with\n\
                 --abort-on-container-exit.",
            ),
            NO_COLOR,
            flag("quiet-pull", Kind::Bool, "Pull without printing progress information"),
            NO_DEPS,
            flag(
                "force-recreate",
                Kind::Bool,
                "Recreate containers even if their configuration\nand image haven't changed.",
            ),
            flag(
                "always-recreate-deps",
                Kind::Bool,
                "Recreate dependent containers.\nIncompatible with --no-recreate.",
            ),
            flag(
                "no-recreate",
                Kind::Bool,
                "If containers already exist, don't recreate\n\
                 them. Incompatible with --force-recreate and -V.",
            ),
            NO_BUILD,
            flag("no-start", Kind::Bool, "Don't start the services after creating them."),
            flag("build", Kind::Bool, "Build images before starting containers."),
            flag(
                "abort-on-container-exit",
                Kind::Bool,
                "Stops all containers if any container was\nstopped. Incompatible with -d.",
            ),
            flag("attach-dependencies", Kind::Bool, "Attach to dependent containers."),
            short(
                't',
                "timeout",
                Named("TIMEOUT"),
                "Use this timeout in seconds for container\n\
                 shutdown when attached or when containers are\n\
                 already running. (default: 10)",
            ),
            short(
                'V',
                "renew-anon-volumes",
                Kind::Bool,
                "Recreate anonymous volumes instead of retrieving\n\
                 data from the previous containers.",
            ),
            flag(
                "remove-orphans",
                Kind::Bool,
                "Remove containers for services not defined\nin the Compose file.",
            ),
            flag(
                "exit-code-from",
                Named("SERVICE"),
                "Return the exit code of the selected service\n\
                 container. Implies --abort-on-container-exit.",
            ),
            flag(
                "scale",
                Named("SERVICE=NUM"),
                "Scale SERVICE to NUM instances. Overrides the\n\
                 `scale` setting in the Compose file if present.",
            ),
            NO_LOG_PREFIX,
        ],
        ..COMMAND
    },
    Command {
        name: "version",
        short: "Show version information and quit",
        margins: (4, 16),
        args: 0..=0,
        flags: &[flag("short", Kind::Bool, "Shows only Compose's version number.")],
        ..COMMAND
    },
];
