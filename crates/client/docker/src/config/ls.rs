//! `docker config ls`: list configs.
//!
//! Docker: `cli/command/config/ls.go`.

use crate::prelude::*;
use crate::stored;

static FLAGS: &[Flag] = &[
    short('f', "filter", Kind::Filter, "Filter output based on conditions provided"),
    flag("format", Kind::Str, "Pretty-print configs using a Go template"),
    short('q', "quiet", Kind::Bool, "Only display IDs"),
];

pub(crate) const COMMAND: Command = Command {
    path: "config ls",
    usage: "[OPTIONS]",
    short: "List configs",
    aliases: &["list"],
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let Response::Configs(mut configs) =
        cx.ask(Request::ConfigList { filters: parsed.filters() })?
    else {
        return confused();
    };
    configs.sort_by(|a, b| units::natural_cmp(&a.spec.annotations.name, &b.spec.annotations.name));
    let rows = configs
        .iter()
        .map(|config| stored::row(cx, config.id.as_str(), &config.meta, &config.spec.annotations))
        .collect();
    let listing = Listing {
        type_name: "*config.configContext",
        table: "{{.ID}}\t{{.Name}}\t{{.CreatedAt}}\t{{.UpdatedAt}}",
        quiet: "{{.ID}}",
        headers: &[
            ("ID", "ID"),
            ("Name", "NAME"),
            ("CreatedAt", "CREATED"),
            ("UpdatedAt", "UPDATED"),
            ("Labels", "LABELS"),
            ("Label", ""),
        ],
        rows,
    };
    objects::show(cx, parsed, &listing)
}
