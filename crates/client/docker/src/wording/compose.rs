//! The help texts of the plugin `docker compose` that 5.5 words otherwise than 2.21.

use crate::flags::{Flag, Kind};
use api::Release;

/// A command, one of its flags, and the text of 5.5. Without a command the row is for all of them,
/// and without a flag it is the command's own line.
#[rustfmt::skip]
const REWORDED: &[(&str, &str, &str)] = &[
    ("attach", "index", "index of the container if service has multiple replicas."),
    ("build", "quiet", "Suppress the build output"),
    ("commit", "index", "index of the container if service has multiple replicas."),
    ("config", "format", "Format the output. Values: [yaml | json]"),
    ("create", "pull", "Pull image before running (\"always\"|\"missing\"|\"never\"|\"build\") \
        (default \"policy\")"),
    ("exec", "no-TTY", "Disable pseudo-TTY allocation. By default 'docker compose exec' allocates \
        a TTY. (default true)"),
    ("export", "index", "index of the container if service has multiple replicas."),
    ("images", "format", "Format the output. Values: [table | json] (default \"table\")"),
    ("kill", "signal", "SIGNAL to send to the container (default \"SIGKILL\")"),
    ("logs", "index", "index of the container if service has multiple replicas"),
    ("logs", "tail", "Number of lines to show from the end of the logs for each container \
        (default \"all\")"),
    ("ls", "format", "Format the output. Values: [table | json] (default \"table\")"),
    ("ls", "quiet", "Only display project names"),
    ("run", "interactive", "Keep STDIN open even if not attached (default true)"),
    ("run", "no-TTY", "Disable pseudo-TTY allocation (default: auto-detected) (default true)"),
    ("run", "pull", PULL),
    ("up", "pull", PULL),
    ("up", "watch", "Watch source code and rebuild/refresh containers when files are updated."),
    ("wait", "", "Block until containers of all (or specified) services stop."),
    ("", "index", "Index of the container if service has multiple replicas"),
    ("", "no-build", "Don't build an image, even if it's policy"),
    ("", "progress", "Set type of progress output (auto, tty, plain, json, quiet)"),
    ("", "scale", "Scale SERVICE to NUM instances. Overrides the scale setting in the Compose \
        file if present."),
    ("", "wait-timeout", "Maximum duration in seconds to wait for the project to be \
        running|healthy"),
];

const PULL: &str =
    "Pull image before running (\"always\"|\"missing\"|\"never\") (default \"policy\")";

/// What the help of `rm` says in 5.5 below its first line.
pub(crate) const MORE_OF_RM: &str = "\nBy default, anonymous volumes attached to containers will \
    not be removed. You\ncan override this with -v. To list all volumes, use \"docker volume \
    ls\".\n\nAny data which is not in a volume will be lost.\n";

/// A declared text as a release has it. In 5.5 most single sentences have no full stop.
pub(crate) fn text(release: Release, command: &str, flag: &str, old: &'static str) -> &'static str {
    let row = REWORDED.iter().find(|row| ["", command].contains(&row.0) && row.1 == flag);
    let new = match (row, (command, flag)) {
        (Some((.., new)), _) => new,
        (None, ("ps" | "stats", "format")) => old.trim_end_matches(" (default \"table\")"),
        _ if old.contains(". ")
            || old.ends_with("line.")
            || ["detach-keys", "environment", "variables"].contains(&flag) =>
        {
            old
        }
        _ => old.trim_end_matches('.'),
    };
    release.pick(old, new)
}

/// A flag as the help of 5.5 shows it.
pub(crate) fn shown_by_5(command: &str, mut flag: Flag) -> Flag {
    flag.help = text(Release::V29, command, flag.long, flag.help);
    match flag.long {
        "no-TTY" => flag.long = "no-tty",
        "scale" => flag.kind = Kind::Named("scale"),
        _ => {}
    }
    flag
}
