//! `docker volume prune`: remove unused local volumes.
//!
//! Docker: `cli/command/volume/prune.go`.

use crate::prelude::*;

static FLAGS: &[Flag] = &[
    short('a', "all", Kind::Bool, "Remove all unused volumes, not just anonymous ones")
        .since(Release::V29),
    flag("filter", Kind::Filter, "Provide filter values (e.g. 'label=<label>')"),
    short('f', "force", Kind::Bool, "Do not prompt for confirmation"),
];

pub(crate) const COMMAND: Command = Command {
    path: "volume prune",
    usage: "[OPTIONS]",
    short: "Remove all unused local volumes",
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (all, mut filters) = (parsed.bool("all"), parsed.filters());
    if all && filters.insert("all".to_owned(), ["true".to_owned()].into()).is_some() {
        return fail("conflicting options: cannot specify both --all and --filter all=1");
    }
    let which = if all { "all" } else { cx.release().pick("all", "anonymous") };
    let sure = format!(
        "WARNING! This will remove {which} local volumes not used by at least one container.\n\
         Are you sure you want to continue?"
    );
    objects::prune(cx, parsed, &sure, "Deleted Volumes:", |_| Ok(Request::VolumePrune { filters }))
}
