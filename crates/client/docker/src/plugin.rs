//! `docker plugin ls`: list plugins. No machine here has one.
//!
//! Docker: `cli/command/plugin/list.go`.

use crate::prelude::*;

static FLAGS: &[Flag] = &[
    short('f', "filter", Kind::Filter, "Provide filter values (e.g. 'enabled=true')").unseen(),
    flag("format", Kind::Str, "Pretty-print plugins using a Go template"),
    flag("no-trunc", Kind::Bool, "Don't truncate output").unseen(),
    short('q', "quiet", Kind::Bool, "Only display plugin IDs"),
];
pub(crate) const LS: Command = Command {
    path: "plugin ls",
    usage: "[OPTIONS]",
    short: "List plugins",
    aliases: &["list"],
    flags: FLAGS,
    start: ls,
    ..COMMAND_DEFAULTS
};

fn ls(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    // the daemon says that nobody answers, or that it has none
    cx.ask(Request::Version)?;
    let listing = Listing {
        type_name: "*plugin.pluginContext",
        table: "{{.ID}}\t{{.Name}}\t{{.Description}}\t{{.Enabled}}",
        quiet: "{{.ID}}",
        headers: &[
            ("ID", "ID"),
            ("Name", "NAME"),
            ("Description", "DESCRIPTION"),
            ("Enabled", "ENABLED"),
            ("PluginReference", ""),
        ],
        rows: Vec::new(),
    };
    objects::show(cx, parsed, &listing)
}
