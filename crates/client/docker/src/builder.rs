//! `docker builder prune` and `docker buildx du`: BuildKit's cache. The classic builder's cache is
//! its images, so a lab of 20.10 has none to remove.
//!
//! Docker: `cli/command/builder/prune.go`; buildx `commands/prune.go`, `commands/diskusage.go`.

use crate::buildx::{self, BUILDER, DEBUG, OWN, TIMEOUT};
use crate::flags::spelling;
use crate::prelude::*;
use api::{CacheKind, CachePrune, CacheRecord, ImageWork, Timestamp};

const OLD: Release = Release::V20_10;
const NEW: Release = Release::V29;

static FLAGS: &[Flag] = &[
    short('a', "all", Kind::Bool, "Remove all unused build cache, not just dangling ones")
        .until(OLD),
    short('a', "all", Kind::Bool, "Include internal/frontend images").since(NEW),
    BUILDER.since(NEW),
    DEBUG.since(NEW).unseen(),
    flag("filter", Kind::Filter, "Provide filter values (e.g. 'until=24h')").until(OLD),
    flag("filter", Kind::Filter, "Provide filter values").since(NEW),
    short('f', "force", Kind::Bool, "Do not prompt for confirmation"),
    flag("keep-storage", Kind::Bytes, "Amount of disk space to keep for cache").until(OLD).unseen(),
    spelling("keep-storage", "reserved-space", Kind::Bytes).since(NEW).unseen(),
    flag("max-used-space", Kind::Bytes, "Maximum amount of disk space allowed to keep for cache")
        .since(NEW),
    flag("min-free-space", Kind::Bytes, "Target amount of free disk space after pruning")
        .since(NEW)
        .noted(effect::LIMIT),
    flag("reserved-space", Kind::Bytes, "Amount of disk space always allowed to keep for cache")
        .since(NEW),
    TIMEOUT.since(NEW),
    flag("verbose", Kind::Bool, "Provide a more verbose output").since(NEW).noted(effect::ANY),
];
static DU_FLAGS: &[Flag] = &[
    buildx::ANY_BUILDER,
    DEBUG.unseen(),
    flag("filter", Kind::Filter, "Provide filter values").noted(effect::ANY),
    flag("format", Kind::Str, "Format the output").noted(effect::ANY),
    TIMEOUT,
    flag("verbose", Kind::Bool, "Shorthand for \"--format=pretty\"").noted(effect::ANY),
];

pub(crate) const PRUNE: Command = Command {
    path: "builder prune",
    usage: "",
    short: "Remove build cache",
    flags: FLAGS,
    start: prune,
    ..COMMAND_DEFAULTS
};
pub(crate) const PRUNE_OF_BUILDX: Command =
    Command { path: "buildx prune", releases: OWN.releases, ..PRUNE };
pub(crate) const DU: Command =
    Command { path: "buildx du", short: "Disk usage", flags: DU_FLAGS, start: du, ..OWN };

/// What the daemon can choose by.
const KEYS: [&str; 8] =
    ["description", "id", "inuse", "parent", "private", "shared", "type", "until"];

/// Bytes of the records; with `shared`, only of those that an image has too, or that none has.
fn size(records: &[CacheRecord], shared: Option<bool>) -> u64 {
    let counted = records.iter().filter(|it| shared.is_none_or(|shared| shared == it.shared));
    counted.map(|record| record.size).sum()
}

/// buildx's table of records. A star marks one that may change, and a size that is shared.
fn table(records: &[CacheRecord], now: Timestamp) -> String {
    let mut text = format!("{:29}{:14}{:10}LAST ACCESSED\n", "ID", "RECLAIMABLE", "SIZE");
    for record in records {
        let star = |marked: bool| if marked { "*" } else { "" };
        let id = format!("{}{}", record.id, star(record.kind != CacheKind::Regular));
        let size = format!("{}{}", units::human_size_4(record.size), star(record.shared));
        text +=
            &format!("{id:29}{:14}{size:10}{} ago\n", "true", units::age(now, record.last_used));
    }
    text
}

fn du(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    buildx::check_builder(parsed)?;
    let Response::DiskUsage(usage) = buildx::ask(cx, Request::SystemDf)? else { return confused() };
    let records = &usage.build_cache;
    cx.out(table(records, cx.now()));
    let sums = [("Shared:", Some(true)), ("Private:", Some(false))];
    let sums = sums.into_iter().filter(|_| size(records, Some(true)) > 0);
    for (title, shared) in sums.chain([("Reclaimable:", None), ("Total:", None)]) {
        cx.line(format!("{title:16}{}", units::human_size_4(size(records, shared))));
    }
    Ok(())
}

fn prune(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (all, filters) = (parsed.bool("all"), parsed.filters());
    let kept = ["keep-storage", "max-used-space", "reserved-space"].map(|it| parsed.bytes(it));
    let keep_bytes = kept.into_iter().flatten().max().map_or(0, i64::unsigned_abs);
    // An unknown builder is refused only after the question.
    let builder = buildx::check_builder(parsed);
    let what = if all { "build cache" } else { "dangling build cache" };
    let question =
        format!("WARNING! This will remove all {what}. Are you sure you want to continue?");
    if !parsed.bool("force") && !cx.confirm(&question)? {
        return Ok(());
    }
    let mut gone = Vec::new();
    if cx.release() >= NEW {
        builder?;
        let work = ImageWork::PruneCache(CachePrune { all, filters, keep_bytes });
        let Response::BuildCache(records) = buildx::ask(cx, Request::ImageWork(Box::new(work)))?
        else {
            return confused();
        };
        gone = records;
    } else if let Some(key) = filters.keys().find(|key| !KEYS.contains(&key.as_str())) {
        return fail(format!(
            "Error response from daemon: failed to prune build cache: Invalid filter '{key}'"
        ));
    }
    let total = size(&gone, None);
    if !buildx::answers(cx) {
        let ids: Vec<String> = gone.into_iter().map(|record| record.id).collect();
        objects::pruned(cx, "Deleted build cache objects:", &ids, Some(total));
        return Ok(());
    }
    if !gone.is_empty() {
        cx.out(table(&gone, cx.now()));
    }
    cx.line(format!("Total:\t{}", units::human_size_4(total)));
    Ok(())
}
