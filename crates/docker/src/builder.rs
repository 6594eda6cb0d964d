//! `docker builder prune`: remove BuildKit's cache, of which there is none. The classic builder's
//! cache is its images.
//!
//! Docker: `cli/command/builder/prune.go`.

use crate::prelude::*;

static FLAGS: &[Flag] = &[
    short('a', "all", Kind::Bool, "Remove all unused build cache, not just dangling ones"),
    flag("filter", Kind::Filter, "Provide filter values (e.g. 'until=24h')"),
    short('f', "force", Kind::Bool, "Do not prompt for confirmation"),
    flag("keep-storage", Kind::Bytes, "Amount of disk space to keep for cache").unseen(),
];

pub(crate) const PRUNE: Command = Command {
    path: "builder prune",
    usage: "",
    short: "Remove build cache",
    flags: FLAGS,
    start: prune,
    ..COMMAND_DEFAULTS
};

/// What the daemon can choose by.
const KEYS: [&str; 8] =
    ["description", "id", "inuse", "parent", "private", "shared", "type", "until"];

fn prune(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let what = if parsed.bool("all") { "build cache" } else { "dangling build cache" };
    let question =
        format!("WARNING! This will remove all {what}. Are you sure you want to continue?");
    if !parsed.bool("force") && !cx.confirm(&question)? {
        return Ok(());
    }
    if let Some(key) = parsed.filters().keys().find(|key| !KEYS.contains(&key.as_str())) {
        return fail(format!(
            "Error response from daemon: failed to prune build cache: Invalid filter '{key}'"
        ));
    }
    objects::pruned(cx, "", &[], Some(0));
    Ok(())
}
