//! `docker container commit`, `docker commit`: create a new image from a container's changes.
//!
//! Docker: `cli/command/container/commit.go`.

use crate::prelude::*;
use api::Reference;

static FLAGS: &[Flag] = &[
    short('a', "author", Kind::Str, "Author (e.g., \"John Hannibal Smith <hannibal@a-team.com>\")"),
    short('c', "change", Kind::List, "Apply Dockerfile instruction to the created image"),
    short('m', "message", Kind::Str, "Commit message"),
    flag("no-pause", Kind::Bool, "Disable pausing container during commit").since(Release::V29),
    short('p', "pause", Kind::Bool, "Pause container during commit (default true)")
        .until(Release::V20_10),
    short('p', "pause", Kind::Bool, "").hidden().since(Release::V29),
];
pub(crate) const COMMAND: Command = Command {
    path: "container commit",
    usage: "[OPTIONS] CONTAINER [REPOSITORY[:TAG]]",
    short: "Create a new image from a container's changes",
    args: Args::Between(1, 2),
    flags: FLAGS,
    interspersed: false,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "commit", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if parsed.changed("no-pause") && parsed.changed("pause") {
        return fail("conflicting options: --no-pause and --pause cannot be used together");
    }
    let name = parsed.args.get(1).map_or("", String::as_str);
    if let (false, Err(why)) = (name.is_empty(), Reference::parse_as(cx.release(), name)) {
        return fail(why);
    }
    let request = Request::ContainerCommit {
        container: parsed.arg(0).to_owned(),
        reference: name.to_owned(),
        author: parsed.str("author").to_owned(),
        comment: parsed.str("message").to_owned(),
        changes: parsed.list("change"),
        pause: parsed.bool("pause") || !(parsed.changed("pause") || parsed.bool("no-pause")),
    };
    let Response::Created { id, .. } = cx.ask(request)? else { return confused() };
    cx.line(id);
    Ok(())
}
