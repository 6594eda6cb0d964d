//! The commands and flags of the plugin `docker compose`: here the program itself and the flags
//! that several commands share.
//!
//! Help texts are those of the first release that has the flag. Those of 2.21 stand in the order
//! of its help; `wording::compose` has the texts that 5.5 words otherwise.

mod containers;
mod looking;
mod making;

use super::{COMMAND, Command, MANY};
use crate::effect::ANY;
use crate::flags::{Flag, Kind, flag, hidden, short, spelling};
use api::Release::V29;
use api::Releases;

/// A flag that may be given several times; unlike [`Kind::Strings`], commas do not separate.
const ARRAY: Kind = Kind::Named("stringArray");

/// What the commands that came with 5.5 have.
const NEW: Command = Command { releases: Releases::since(V29), ..COMMAND };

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
const NO_TTY: Flag = spelling("no-tty", "no-TTY", Kind::Bool).since(V29);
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
const TEMPLATE: Flag = flag(
    "format",
    Kind::Str,
    "Format output using a custom template:\n\
         'table':            Print output in table format with column headers (default)\n\
         'table TEMPLATE':   Print output in table format using the given Go template\n\
         'json':             Print in JSON format\n\
         'TEMPLATE':         Print output using the given Go template.\n\
         Refer to https://docs.docker.com/go/formatting/ for more information about \
         formatting output with templates (default \"table\")",
);
const TIMEOUT: Flag = short('t', "timeout", Kind::Int, "Specify a shutdown timeout in seconds");
const WAIT: Flag =
    flag("wait", Kind::Bool, "Wait for services to be running|healthy. Implies detached mode.");
const WAIT_TIMEOUT: Flag = flag(
    "wait-timeout",
    Kind::Int,
    "Maximum duration to wait for the project to be running|healthy.",
);
/// Compose asks only before it recreates a volume, which it never does here.
const YES: Flag = short(
    'y',
    "yes",
    Kind::Bool,
    "Assume \"yes\" as answer to all prompts and run non-interactively",
)
.unseen()
.since(V29);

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
        flag("all-resources", Kind::Bool, "Include all resources, even those not used by services")
            .since(V29),
        // Called as `docker-compose`, the plugin also takes these two flags of `docker`.
        short('c', "context", Kind::Str, "").hidden().since(V29),
        short('H', "host", Kind::Str, "").hidden().since(V29),
        hidden("no-ansi", Kind::Bool, ""),
        hidden("verbose", Kind::Bool, "").noted(ANY),
        short('v', "version", Kind::Bool, "").hidden(),
        hidden("workdir", Kind::Str, ""),
    ],
    ..COMMAND
};

/// Its commands.
pub(super) static COMMANDS: [&[Command]; 3] =
    [making::COMMANDS, containers::COMMANDS, looking::COMMANDS];
