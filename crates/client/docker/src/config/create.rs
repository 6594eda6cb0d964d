//! `docker config create`: create a config from a file or STDIN.
//!
//! Docker: `cli/command/config/create.go`.

use crate::prelude::*;
use crate::stored;
use crate::values::quote;
use api::ConfigSpec;

static FLAGS: &[Flag] = &[
    short('l', "label", Kind::Label, "Config labels"),
    flag("template-driver", Kind::Str, "Template driver"),
];

pub(crate) const COMMAND: Command = Command {
    path: "config create",
    usage: "[OPTIONS] CONFIG file|-",
    short: "Create a config from a file or STDIN",
    args: Args::Exactly(2),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let file = parsed.arg(1);
    let data = match cx.release() {
        Release::V20_10 => objects::content(cx, file, "read ")?,
        Release::V29 | Release::V29_7 => stored::data(cx, "config", file)?
            .map_err(|why| format!("error reading content from {}: {why}", quote(file)))?,
    };
    let spec = ConfigSpec {
        annotations: stored::annotations(parsed),
        data,
        templating: parsed.str("template-driver").to_owned(),
    };
    stored::create(cx, Request::ConfigCreate { spec: Box::new(spec) })
}
