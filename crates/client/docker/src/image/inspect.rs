//! `docker image inspect`: display detailed information on one or more images.
//!
//! Docker: `cli/command/image/inspect.go`.

use crate::inspection::{self, How, Inspect};
use crate::prelude::*;

static FLAGS: &[Flag] = &[
    short('f', "format", Kind::Str, "Format the output using the given Go template"),
    flag(
        "platform",
        Kind::Str,
        "Inspect a specific platform of the multi-platform image.\nIf the image or the server is \
         not multi-platform capable, the command will error out if the platform does not \
         match.\n'os[/arch[/variant]]': \
         Explicit platform (eg. linux/amd64)",
    )
    .noted(effect::PLATFORM)
    .since(Release::V29),
];

pub(crate) const COMMAND: Command = Command {
    path: "image inspect",
    usage: "[OPTIONS] IMAGE [IMAGE...]",
    short: "Display detailed information on one or more images",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    inspection::inspect(
        cx,
        parsed,
        &Inspect {
            request: &|name| Request::ImageInspect { image: name.to_owned() },
            noun: Noun::Image,
            size: false,
            how: How::LOCAL,
        },
    )
}
