//! `docker container export`, `docker export`: a container's files as a tar archive.
//!
//! Docker: `cli/command/container/export.go`.

use crate::prelude::*;
use api::ImageWork;

static FLAGS: &[Flag] = &[short('o', "output", Kind::Str, "Write to a file, instead of STDOUT")];
pub(crate) const COMMAND: Command = Command {
    path: "container export",
    usage: "[OPTIONS] CONTAINER",
    short: "Export a container's filesystem as a tar archive",
    args: Args::Exactly(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};
pub(crate) const LEGACY: Command = Command { path: "export", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let work = ImageWork::Export { container: parsed.arg(0).to_owned() };
    crate::image::save::write(cx, parsed, "export container", work)
}
