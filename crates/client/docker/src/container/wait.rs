//! `docker container wait`, `docker wait`:
//! block until one or more containers stop, then print their exit codes.
//!
//! Docker: `cli/command/container/wait.go`.

use crate::prelude::*;

pub(crate) const COMMAND: Command = Command {
    path: "container wait",
    usage: "CONTAINER [CONTAINER...]",
    short: "Block until one or more containers stop, then print their exit codes",
    args: Args::AtLeast(1),
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "wait", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let request = |name: &str| Request::ContainerWait {
        container: name.to_owned(),
        condition: "not-running".to_owned(),
    };
    let word = |error: &ApiError, _: &str| error_text(error);
    let parts =
        objects::one_by_one(cx, &parsed.args, &request, &word, &|cx, _, answer| match answer {
            Response::Exit { code, .. } => {
                cx.line(code.to_string());
                Ok(())
            }
            _ => confused(),
        })?;
    objects::end_parts(parts)
}
