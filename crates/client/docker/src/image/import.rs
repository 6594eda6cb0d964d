//! `docker image import`, `docker import`: make an image of the files in a tar archive.
//!
//! Docker: `cli/command/image/import.go`.

use crate::prelude::*;
use api::{ImageWork, Reference};

static FLAGS: &[Flag] = &[
    short('c', "change", Kind::List, "Apply Dockerfile instruction to the created image"),
    short('m', "message", Kind::Str, "Set commit message for imported image"),
    flag("platform", Kind::Str, "Set platform if server is multi-platform capable")
        .noted(effect::PLATFORM),
];
pub(crate) const COMMAND: Command = Command {
    path: "image import",
    usage: "[OPTIONS] file|URL|- [REPOSITORY[:TAG]]",
    short: "Import the contents from a tarball to create a filesystem image",
    args: Args::Between(1, 2),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};
pub(crate) const LEGACY: Command = Command { path: "import", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (source, reference) = (parsed.arg(0), parsed.args.get(1).cloned().unwrap_or_default());
    let archive = if api::is_url(source) { Vec::new() } else { objects::read(cx, source)? };
    if !reference.is_empty() {
        Reference::parse_as(cx.release(), &reference).or_else(fail)?;
    }
    let work = ImageWork::Import {
        source: source.to_owned(),
        archive,
        reference,
        message: parsed.str("message").to_owned(),
        changes: parsed.list("change"),
    };
    let Response::Created { id, .. } = cx.ask(Request::ImageWork(Box::new(work)))? else {
        return confused();
    };
    cx.line(id);
    Ok(())
}
