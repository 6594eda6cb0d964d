//! `docker secret ls`: list secrets.
//!
//! Docker: `cli/command/secret/ls.go`.

use crate::prelude::*;
use crate::stored;

static FLAGS: &[Flag] = &[
    short('f', "filter", Kind::Filter, "Filter output based on conditions provided"),
    flag("format", Kind::Str, "Pretty-print secrets using a Go template"),
    short('q', "quiet", Kind::Bool, "Only display IDs"),
];

pub(crate) const COMMAND: Command = Command {
    path: "secret ls",
    usage: "[OPTIONS]",
    short: "List secrets",
    aliases: &["list"],
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let Response::Secrets(mut secrets) =
        cx.ask(Request::SecretList { filters: parsed.filters() })?
    else {
        return confused();
    };
    secrets.sort_by(|a, b| units::natural_cmp(&a.spec.annotations.name, &b.spec.annotations.name));
    let rows = secrets
        .iter()
        .map(|secret| {
            let mut row =
                stored::row(cx, secret.id.as_str(), &secret.meta, &secret.spec.annotations);
            row.extend([("Driver", secret.spec.driver.clone().into())]);
            row
        })
        .collect();
    let listing = Listing {
        type_name: "*secret.secretContext",
        table: "{{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.CreatedAt}}\t{{.UpdatedAt}}",
        quiet: "{{.ID}}",
        headers: &[
            ("ID", "ID"),
            ("Name", "NAME"),
            ("Driver", "DRIVER"),
            ("CreatedAt", "CREATED"),
            ("UpdatedAt", "UPDATED"),
            ("Labels", "LABELS"),
            ("Label", ""),
        ],
        rows,
    };
    objects::show(cx, parsed, &listing)
}
