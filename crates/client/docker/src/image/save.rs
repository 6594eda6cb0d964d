//! `docker image save`, `docker save`: save images to a tar archive.
//!
//! Docker: `cli/command/image/save.go`.

use crate::prelude::*;
use api::ImageWork;

static FLAGS: &[Flag] = &[
    short('o', "output", Kind::Str, "Write to a file, instead of STDOUT"),
    flag(
        "platform",
        Kind::Strings,
        "Save only the given platform(s). Formatted as a comma-separated list of \
         \"os[/arch[/variant]]\" (e.g., \"linux/amd64,linux/arm64/v8\")",
    )
    .noted(effect::PLATFORM)
    .since(Release::V29),
];
pub(crate) const COMMAND: Command = Command {
    path: "image save",
    usage: "[OPTIONS] IMAGE [IMAGE...]",
    short: "Save one or more images to a tar archive (streamed to STDOUT by default)",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};
pub(crate) const LEGACY: Command = Command { path: "save", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    write(cx, parsed, "save image", ImageWork::Save { images: parsed.args.clone() })
}

/// Asks for an archive, and writes it where `--output` says. `what` is for errors.
pub(crate) fn write(cx: &mut Cx<'_>, parsed: &Parsed, what: &str, work: ImageWork) -> Flow {
    let file = parsed.str("output");
    if file.is_empty() && cx.env.stdout_tty {
        return fail("cowardly refusing to save to a terminal. Use the -o flag or redirect");
    }
    if let Some((dir, _)) = file.rsplit_once('/')
        && cx.read_file(&format!("{dir}/."))?.is_err_and(|why| why != "is a directory")
    {
        return fail(format!("failed to {what}: {}", local::no_output_folder(cx.release(), dir)));
    }
    let Response::Bytes(archive) = cx.ask(Request::ImageWork(Box::new(work)))? else {
        return confused();
    };
    if file.is_empty() {
        cx.out_bytes(archive);
        return Ok(());
    }
    cx.write_file(file, archive)
}
