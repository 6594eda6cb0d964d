//! `docker container restart`, `docker restart`: restart one or more containers.
//!
//! Docker: `cli/command/container/restart.go`.

use super::stop::{OLD_TIMEOUT, SIGNAL, TIMEOUT, how};
use crate::prelude::*;

static FLAGS: &[Flag] = &[
    SIGNAL,
    short(
        't',
        "time",
        Kind::Int,
        "Seconds to wait for stop before killing the container (default 10)",
    )
    .until(Release::V20_10),
    OLD_TIMEOUT,
    TIMEOUT,
];

pub(crate) const COMMAND: Command = Command {
    path: "container restart",
    usage: "[OPTIONS] CONTAINER [CONTAINER...]",
    short: "Restart one or more containers",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "restart", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (timeout_s, signal) = how(parsed)?;
    let request = |name: &str| Request::ContainerRestart {
        container: name.to_owned(),
        timeout_s,
        signal: signal.clone(),
    };
    objects::each_said_by_daemon(cx, &parsed.args, request)
}
