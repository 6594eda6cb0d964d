//! `docker image load`, `docker load`: load images from a tar archive.
//!
//! Docker: `cli/command/image/load.go`.

use crate::prelude::*;
use crate::pull::Pull;
use crate::sub::Sub;
use api::ImageWork;

static FLAGS: &[Flag] = &[
    short('i', "input", Kind::Str, "Read from tar archive file, instead of STDIN"),
    flag(
        "platform",
        Kind::Strings,
        "Load only the given platform(s). Formatted as a comma-separated list of \
         \"os[/arch[/variant]]\" (e.g., \"linux/amd64,linux/arm64/v8\").",
    )
    .noted(effect::PLATFORM)
    .since(Release::V29),
    short('q', "quiet", Kind::Bool, "Suppress the load output"),
];
pub(crate) const COMMAND: Command = Command {
    path: "image load",
    usage: "[OPTIONS]",
    short: "Load an image from a tar archive or STDIN",
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};
pub(crate) const LEGACY: Command = Command { path: "load", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let quiet = parsed.bool("quiet");
    let archive = match parsed.str("input") {
        "" if cx.env.stdin_tty => return fail("requested load from stdin, but stdin is empty"),
        "" => cx.stdin_all()?,
        file => objects::read_file(cx, file)?,
    };
    let request = Request::ImageWork(Box::new(ImageWork::Load { archive, quiet }));
    let (code, text) = cx.end_of(|| Sub::Pull(Box::new(Pull::follow(request))))?;
    if code == 0 { Ok(()) } else { exit(code, text) }
}
