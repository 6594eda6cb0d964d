//! `docker stack config`: outputs the final config file, after doing merges and interpolations.
//!
//! Docker: `cli/command/stack/config.go`.

use super::files::{self, Purpose};
use super::{NO_ORCHESTRATOR, check};
use crate::prelude::*;
use api::Releases;

static FLAGS: &[Flag] = &[
    files::FLAG,
    NO_ORCHESTRATOR,
    flag("skip-interpolation", Kind::Bool, "Skip interpolation and output only merged config"),
];

pub(crate) const COMMAND: Command = Command {
    path: "stack config",
    usage: "[OPTIONS]",
    short: "Outputs the final config file, after doing merges and interpolations",
    flags: FLAGS,
    releases: Releases::since(Release::V29),
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    check(cx, parsed, &[])?;
    let purpose =
        if parsed.bool("skip-interpolation") { Purpose::PrintRaw } else { Purpose::Print };
    let (_, project) = files::load(cx, parsed, purpose)?;
    cx.out(compose::stack::config(&project));
    Ok(())
}
