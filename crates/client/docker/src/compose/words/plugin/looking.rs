//! The plugin's commands that only look.

use super::{
    ARRAY, COMMAND, Command, DRY_RUN, FORMAT, INDEX, NEW, NO_COLOR, NO_LOG_PREFIX, QUIET, TEMPLATE,
};
use crate::effect::ANY;
use crate::flags::{Kind, flag, short};
use api::Release::V29;

pub(super) static COMMANDS: &[Command] = &[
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
            flag("environment", Kind::Bool, "Print environment used for interpolation.").since(V29),
            flag("lock-image-digests", Kind::Bool, "Produces an override file with image digests")
                .since(V29),
            flag("models", Kind::Bool, "Print the model names, one per line.").since(V29),
            flag("networks", Kind::Bool, "Print the network names, one per line.").since(V29),
            flag("no-env-resolution", Kind::Bool, "Don't resolve service env files")
                .noted(ANY)
                .since(V29),
            flag("variables", Kind::Bool, "Print model variables and default values.").since(V29),
        ],
        ..COMMAND
    },
    Command {
        name: "events",
        short: "Receive real time events from containers.",
        flags: &[
            DRY_RUN,
            flag("json", Kind::Bool, "Output events as a stream of json objects"),
            flag("since", Kind::Str, "Show all events created since timestamp").since(V29),
            flag("until", Kind::Str, "Stream events until this timestamp").since(V29),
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
            INDEX.since(V29),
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
            TEMPLATE,
            QUIET,
            flag("services", Kind::Bool, "Display services"),
            flag(
                "status",
                ARRAY,
                "Filter services by status. Values: [paused | restarting | removing | running | \
                 dead | created | exited]",
            ),
            flag("no-trunc", Kind::Bool, "Don't truncate output").since(V29),
            flag(
                "orphans",
                Kind::Bool,
                "Include orphaned services (not declared by project) (default true)",
            )
            .since(V29),
        ],
        ..COMMAND
    },
    Command {
        name: "stats",
        usage: "[OPTIONS] [SERVICE]",
        short: "Display a live stream of container(s) resource usage statistics",
        args: 0..=1,
        flags: &[
            DRY_RUN,
            short('a', "all", Kind::Bool, "Show all containers (default shows just running)"),
            TEMPLATE,
            flag("no-stream", Kind::Bool, "Disable streaming stats and only pull the first result"),
            flag("no-trunc", Kind::Bool, "Do not truncate output"),
        ],
        ..NEW
    },
    Command {
        name: "top",
        usage: "[SERVICES...]",
        short: "Display the running processes",
        flags: &[DRY_RUN],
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
        name: "volumes",
        short: "List volumes",
        flags: &[DRY_RUN, TEMPLATE, short('q', "quiet", Kind::Bool, "Only display volume names")],
        ..NEW
    },
];
