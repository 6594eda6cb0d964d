//! The plugin's commands that act on containers that exist.

use super::{
    COMMAND, Command, DRY_RUN, ENV, INDEX, MANY, NEW, NO_TTY, REMOVE_ORPHANS, TIMEOUT, WAIT,
    WAIT_TIMEOUT,
};
use crate::effect::ANY;
use crate::flags::{Kind, flag, hidden, short};
use api::Release::{V20_10, V29};

pub(super) static COMMANDS: &[Command] = &[
    Command {
        name: "attach",
        usage: "[OPTIONS] SERVICE",
        short: "Attach local standard input, output, and error streams to a service's running \
                container",
        args: 1..=MANY,
        flags: &[
            DRY_RUN,
            flag(
                "detach-keys",
                Kind::Str,
                "Override the key sequence for detaching from a container.",
            ),
            INDEX,
            flag("no-stdin", Kind::Bool, "Do not attach STDIN"),
            flag(
                "sig-proxy",
                Kind::Bool,
                "Proxy all received signals to the process (default true)",
            ),
        ],
        ..NEW
    },
    Command {
        name: "commit",
        usage: "[OPTIONS] SERVICE [REPOSITORY[:TAG]]",
        short: "Create a new image from a service container's changes",
        args: 1..=2,
        flags: &[
            DRY_RUN,
            short(
                'a',
                "author",
                Kind::Str,
                "Author (e.g., \"John Hannibal Smith <hannibal@a-team.com>\")",
            ),
            short('c', "change", Kind::List, "Apply Dockerfile instruction to the created image"),
            INDEX,
            short('m', "message", Kind::Str, "Commit message"),
            short('p', "pause", Kind::Bool, "Pause container during commit (default true)")
                .unseen(),
        ],
        ..NEW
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
            hidden("all", Kind::Bool, "").until(V20_10),
            flag("all", Kind::Bool, "Include containers created by the run command").since(V29),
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
            NO_TTY,
        ],
        ..COMMAND
    },
    Command {
        name: "export",
        usage: "[OPTIONS] SERVICE",
        short: "Export a service container's filesystem as a tar archive",
        args: 1..=MANY,
        flags: &[
            DRY_RUN,
            INDEX,
            short('o', "output", Kind::Str, "Write to a file, instead of STDOUT"),
        ],
        ..NEW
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
        name: "pause",
        usage: "[SERVICE...]",
        short: "Pause services",
        flags: &[DRY_RUN],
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
        name: "start",
        usage: "[SERVICE...]",
        short: "Start services",
        flags: &[DRY_RUN, WAIT.since(V29), WAIT_TIMEOUT.since(V29)],
        ..COMMAND
    },
    Command { name: "stop", short: "Stop services", flags: &[DRY_RUN, TIMEOUT], ..COMMAND },
    Command {
        name: "unpause",
        usage: "[SERVICE...]",
        short: "Unpause services",
        flags: &[DRY_RUN],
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
