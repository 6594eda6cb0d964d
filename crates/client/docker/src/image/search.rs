//! `docker search`: search the Docker Hub for images.
//!
//! Docker: `cli/command/registry/search.go`, `formatter_search.go`.

use crate::prelude::*;
use api::RegistryCall;

static FLAGS: &[Flag] = &[
    short('f', "filter", Kind::Filter, "Filter output based on conditions provided"),
    flag("format", Kind::Str, "Pretty-print search using a Go template"),
    flag("limit", Kind::Int, "Max number of search results (default 25)"),
    flag("no-trunc", Kind::Bool, "Don't truncate output"),
];
pub(crate) const COMMAND: Command = Command {
    path: "search",
    usage: "[OPTIONS] TERM",
    short: "Search the Docker Hub for images",
    args: Args::Exactly(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (term, limit) = (parsed.arg(0).to_owned(), parsed.i64("limit").unwrap_or(25));
    let search = RegistryCall::Search { term, limit, filters: parsed.filters() };
    let Response::Search(hits) = cx.ask(Request::Registry(Box::new(search)))? else {
        return confused();
    };
    let release = cx.release();
    let whole = parsed.bool("no-trunc");
    let row = |(name, about, stars, official): (String, String, u32, bool)| {
        let mut row = Row::from([
            ("Name", name.into()),
            ("Description", if whole { about } else { units::ellipsis(&about, 45) }.into()),
            ("StarCount", stars.to_string().into()),
            ("IsOfficial", if official { "[OK]" } else { "" }.into()),
        ]);
        row.extend(release.pick(Some(("IsAutomated", "".into())), None));
        row
    };
    let listing = Listing {
        type_name: "*registry.searchContext",
        table: release.pick(
            "{{.Name}}\t{{.Description}}\t{{.StarCount}}\t{{.IsOfficial}}\t{{.IsAutomated}}",
            "{{.Name}}\t{{.Description}}\t{{.StarCount}}\t{{.IsOfficial}}",
        ),
        quiet: "",
        headers: &[
            ("Name", "NAME"),
            ("Description", "DESCRIPTION"),
            ("StarCount", "STARS"),
            ("IsOfficial", "OFFICIAL"),
            ("IsAutomated", "AUTOMATED"),
        ],
        rows: hits.into_iter().map(row).collect(),
    };
    objects::show_as(cx, &listing, parsed.str("format"), false)
}
