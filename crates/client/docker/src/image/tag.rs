//! `docker image tag`, `docker tag`: create a tag TARGET_IMAGE that refers to SOURCE_IMAGE.
//!
//! Docker: `cli/command/image/tag.go`.

use crate::prelude::*;
use api::Reference;

pub(crate) const COMMAND: Command = Command {
    path: "image tag",
    usage: "SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]",
    short: "Create a tag TARGET_IMAGE that refers to SOURCE_IMAGE",
    args: Args::Exactly(2),
    interspersed: false,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "tag", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (image, target) = (parsed.arg(0).to_owned(), parsed.arg(1).to_owned());
    // The source may be an id too.
    let source = Some(&image).filter(|image| api::image_id(image).is_none());
    for name in source.into_iter().chain([&target]) {
        if let Err(why) = Reference::parse_as(cx.release(), name) {
            let quoted = crate::values::quote(name);
            let start =
                format!("Error parsing reference: {quoted} is not a valid repository/tag: ");
            let start = crate::wording::swarm::sentence(cx.release(), &start);
            return fail(Message::from(why).after(&start));
        }
    }
    if Reference::parse(&target).is_ok_and(|it| it.digest.is_some()) {
        return fail("refusing to create a tag with a digest reference");
    }
    cx.ask(Request::ImageTag { image, target })?;
    Ok(())
}
