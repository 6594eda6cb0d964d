//! `docker secret create`: create a secret from a file or STDIN as content.
//!
//! Docker: `cli/command/secret/create.go`.

use crate::prelude::*;
use crate::stored;
use crate::wording::swarm as wording;
use api::SecretSpec;

static FLAGS: &[Flag] = &[
    short('d', "driver", Kind::Str, "Secret driver"),
    short('l', "label", Kind::Label, "Secret labels"),
    flag("template-driver", Kind::Str, "Template driver"),
];

pub(crate) const COMMAND: Command = Command {
    path: "secret create",
    usage: "[OPTIONS] SECRET [file|-]",
    short: "Create a secret from a file or STDIN as content",
    args: Args::Between(1, 2),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let driver = parsed.str("driver");
    if !driver.is_empty() && parsed.args.len() > 1 {
        let why = "When using secret driver secret data must be empty";
        return fail(wording::sentence(cx.release(), why));
    }
    let data = match (cx.release(), parsed.args.get(1)) {
        (Release::V29 | Release::V29_7, _) if driver.is_empty() => {
            stored::data(cx, "secret", parsed.arg(1))??
        }
        (_, Some(file)) => objects::content(cx, file, "")?,
        (_, None) => Vec::new(),
    };
    let spec = SecretSpec {
        annotations: stored::annotations(parsed),
        data,
        driver: driver.to_owned(),
        templating: parsed.str("template-driver").to_owned(),
    };
    stored::create(cx, Request::SecretCreate { spec: Box::new(spec) })
}
