//! `docker volume inspect`: display detailed information on one or more volumes.
//!
//! Docker: `cli/command/volume/inspect.go`.

use crate::inspection::{self, How, Inspect};
use crate::prelude::*;

static FLAGS: &[Flag] =
    &[short('f', "format", Kind::Str, "Format the output using the given Go template")];

pub(crate) const COMMAND: Command = Command {
    path: "volume inspect",
    usage: "[OPTIONS] VOLUME [VOLUME...]",
    short: "Display detailed information on one or more volumes",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let raw = cx.release().pick(false, true);
    inspection::inspect(
        cx,
        parsed,
        &Inspect {
            request: &|name| Request::VolumeInspect { volume: name.to_owned() },
            noun: Noun::Volume,
            size: false,
            how: How { raw, ..How::LOCAL },
        },
    )
}
