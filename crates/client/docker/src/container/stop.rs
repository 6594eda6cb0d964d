//! `docker container stop`, `docker stop`: stop one or more running containers.
//!
//! Docker: `cli/command/container/stop.go`.

use crate::flags::hidden;
use crate::prelude::*;

pub(super) const SIGNAL: Flag =
    short('s', "signal", Kind::Str, "Signal to send to the container").since(Release::V29);
pub(super) const OLD_TIMEOUT: Flag = hidden("time", Kind::Int, "").since(Release::V29);
pub(super) const TIMEOUT: Flag =
    short('t', "timeout", Kind::Int, "Seconds to wait before killing the container")
        .since(Release::V29);

static FLAGS: &[Flag] = &[
    SIGNAL,
    short('t', "time", Kind::Int, "Seconds to wait for stop before killing it (default 10)")
        .until(Release::V20_10),
    OLD_TIMEOUT,
    TIMEOUT,
];

pub(crate) const COMMAND: Command = Command {
    path: "container stop",
    usage: "[OPTIONS] CONTAINER [CONTAINER...]",
    short: "Stop one or more running containers",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "stop", aliases: &[], ..COMMAND };

/// The seconds that a program gets to end, and the signal that asks it to.
pub(super) fn how(parsed: &Parsed) -> Flow<(Option<i64>, String)> {
    match (parsed.i64("time"), parsed.i64("timeout")) {
        (Some(_), Some(_)) => fail("conflicting options: cannot specify both --timeout and --time"),
        (old, new) => Ok((old.or(new), parsed.str("signal").to_owned())),
    }
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (timeout_s, signal) = how(parsed)?;
    objects::each_at_once(
        cx,
        &parsed.args,
        |name| Request::ContainerStop {
            container: name.to_owned(),
            timeout_s,
            signal: signal.clone(),
        },
        |error, _| error_text(error),
    )
}
