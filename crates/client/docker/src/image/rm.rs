//! `docker image rm`, `docker rmi`: remove one or more images.
//!
//! Docker: `cli/command/image/rm.go`.

use crate::prelude::*;
use api::ImageDeletion;

static FLAGS: &[Flag] = &[
    short('f', "force", Kind::Bool, "Force removal of the image"),
    flag("no-prune", Kind::Bool, "Do not delete untagged parents"),
    flag(
        "platform",
        Kind::Strings,
        "Remove only the given platform variant. Formatted as \
         \"os[/arch[/variant]]\" (e.g., \"linux/amd64\")",
    )
    .noted(effect::PLATFORM)
    .since(Release::V29),
];

pub(crate) const COMMAND: Command = Command {
    path: "image rm",
    usage: "[OPTIONS] IMAGE [IMAGE...]",
    short: "Remove one or more images",
    aliases: &["rmi", "remove"],
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "rmi", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (force, no_prune) = (parsed.bool("force"), parsed.bool("no-prune"));
    let request = |image: &str| Request::ImageRemove { image: image.to_owned(), force, no_prune };
    let release = cx.release();
    let word = |error: &ApiError, image: &str| not_found_text(release, error, Noun::Image, image);
    let parts = objects::one_by_one(cx, &parsed.args, &request, &word, &|cx, _, answer| {
        let Response::ImageDeleted(deletions) = answer else { return confused() };
        for deletion in deletions {
            match deletion {
                ImageDeletion::Untagged(name) => cx.line(format!("Untagged: {name}")),
                ImageDeletion::Deleted(id) => cx.line(format!("Deleted: {id}")),
            }
        }
        Ok(())
    })?;
    let errors: Vec<Message> = parts.into_iter().filter_map(Result::err).collect();
    // Who forces does not mind images that are not there.
    let is_missing = |error: &Message| error.kinds.iter().any(|kind| kind.missing().is_some());
    if force && !errors.is_empty() && errors.iter().all(is_missing) {
        return exit(0, Message::lines(errors));
    }
    objects::end_with(errors)
}
