//! `docker system df`: show docker disk usage.
//!
//! Docker: `cli/command/system/df.go`, `cli/command/formatter/disk_usage.go`.

use crate::prelude::*;
use api::{CacheRecord, ContainerStatusWord as Word, DiskUsage, ImageSummary, Timestamp};

static FLAGS: &[Flag] = &[
    flag("format", Kind::Str, "Pretty-print images using a Go template"),
    short('v', "verbose", Kind::Bool, "Show detailed information on space usage"),
];

pub(crate) const COMMAND: Command = Command {
    path: "system df",
    usage: "[OPTIONS]",
    short: "Show docker disk usage",
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn row(kind: &str, total: usize, active: usize, size: u64, free: u64) -> Row {
    let reclaimable = units::human_size_4(free);
    let share = (free * 100).checked_div(size).map_or(String::new(), |p| format!(" ({p}%)"));
    Row::from([
        ("Type", kind.into()),
        ("TotalCount", total.to_string().into()),
        ("Active", active.to_string().into()),
        ("Size", units::human_size_4(size).into()),
        ("Reclaimable", (reclaimable + &share).into()),
    ])
}

fn rows(release: Release, usage: &DiskUsage) -> Vec<Row> {
    let used = |containers: u32| containers > 0;
    let active: Vec<_> = usage.images.iter().filter(|image| used(image.containers)).collect();
    let in_use: u64 = active.iter().map(|image| image.size - image.shared_size).sum();
    let unused = usage.images.iter().filter(|image| !used(image.containers));
    let unused = unused.map(|image| image.size - image.shared_size).sum();
    let images = row(
        "Images",
        usage.images.len(),
        active.len(),
        usage.layers_size,
        release.pick(usage.layers_size.saturating_sub(in_use), unused),
    );
    let lives = |word: Word| matches!(word, Word::Running | Word::Paused | Word::Restarting);
    let containers = &usage.containers;
    let living = containers.iter().filter(|c| lives(c.state.status)).count();
    let size = containers.iter().map(|c| c.size_rw).sum();
    let free = containers.iter().filter(|c| !lives(c.state.status)).map(|c| c.size_rw).sum();
    let containers = row("Containers", containers.len(), living, size, free);
    let in_use = usage.volumes.iter().filter(|(_, _, refs)| used(*refs)).count();
    let size = usage.volumes.iter().map(|(_, size, _)| size).sum();
    let free =
        usage.volumes.iter().filter(|(_, _, refs)| !used(*refs)).map(|(_, size, _)| size).sum();
    let volumes = row("Local Volumes", usage.volumes.len(), in_use, size, free);
    let size = units::human_size_4(cache_size(usage));
    let mut cache = row("Build Cache", usage.build_cache.len(), 0, cache_size(usage), 0);
    // All of it can go, and its row has no percentage.
    cache.push(("Reclaimable", size.into()));
    vec![images, containers, volumes, cache]
}

/// The bytes of the build cache that no image has too.
fn cache_size(usage: &DiskUsage) -> u64 {
    usage.build_cache.iter().filter(|record| !record.shared).map(|record| record.size).sum()
}

fn cache_row(record: &CacheRecord, now: Timestamp) -> Row {
    let ago = |then| format!("{} ago", units::age(now, then)).into();
    Row::from([
        ("ID", units::short_id(&record.id).into()),
        ("CacheType", record.kind.as_str().into()),
        ("Size", units::human_size(record.size).into()),
        ("CreatedSince", ago(record.created)),
        ("LastUsedSince", ago(record.last_used)),
        ("UsageCount", record.usage_count.to_string().into()),
        ("Shared", record.shared.to_string().into()),
    ])
}

fn image_row(release: Release, image: &ImageSummary, now: Timestamp) -> Row {
    let none = || ("<none>".to_owned(), "<none>".to_owned());
    let named = image.repo_tags.first().and_then(|tag| crate::image::ls::tagged(tag));
    let (repository, tag) = named.map_or_else(none, |(r, t)| (r.to_owned(), t.to_owned()));
    let age = units::human_duration(crate::image::ls::age_s(image, now));
    Row::from([
        ("ID", image.id.short().into()),
        ("Repository", repository.into()),
        ("Tag", tag.into()),
        ("CreatedSince", format!("{age} ago").into()),
        (
            "VirtualSize",
            release.pick(units::human_size_4(image.size), units::human_size(image.size)).into(),
        ),
        ("SharedSize", units::human_size_4(image.shared_size).into()),
        ("UniqueSize", units::human_size_4(image.size - image.shared_size).into()),
        ("Containers", image.containers.to_string().into()),
    ])
}

/// A table for each kind of thing.
fn verbose(cx: &mut Cx<'_>, usage: &DiskUsage) -> Flow {
    let (release, now) = (cx.release(), cx.now());
    let table = |title: &str, table, headers, rows| {
        let listing = Listing { type_name: "", table, quiet: "", headers, rows };
        listing.render("", false).map(|text| format!("{title}\n\n{text}"))
    };
    let images = table(
        "Images space usage:",
        "{{.Repository}}\t{{.Tag}}\t{{.ID}}\t{{.CreatedSince}}\t{{.VirtualSize}}\t\
         {{.SharedSize}}\t{{.UniqueSize}}\t{{.Containers}}",
        &[
            ("ID", "IMAGE ID"),
            ("Repository", "REPOSITORY"),
            ("Tag", "TAG"),
            ("CreatedSince", "CREATED"),
            ("VirtualSize", "SIZE"),
            ("SharedSize", "SHARED SIZE"),
            ("UniqueSize", "UNIQUE SIZE"),
            ("Containers", "CONTAINERS"),
        ],
        usage.images.iter().map(|image| image_row(release, image, now)).collect(),
    )?;
    let container = |container: &api::ContainerSummary| {
        let mut row = crate::container::ls::row(release, container, now, false);
        row.push(("Size", units::human_size(container.size_rw).into()));
        row
    };
    let containers = table(
        "\nContainers space usage:",
        "{{.ID}}\t{{.Image}}\t{{.Command}}\t{{.LocalVolumes}}\t{{.Size}}\t{{.RunningFor}}\t\
         {{.Status}}\t{{.Names}}",
        &[
            ("ID", "CONTAINER ID"),
            ("Image", "IMAGE"),
            ("Command", "COMMAND"),
            ("LocalVolumes", "LOCAL VOLUMES"),
            ("Size", "SIZE"),
            ("RunningFor", "CREATED"),
            ("Status", "STATUS"),
            ("Names", "NAMES"),
        ],
        usage.containers.iter().map(container).collect(),
    )?;
    let volumes = table(
        "\nLocal Volumes space usage:",
        "{{.Name}}\t{{.Links}}\t{{.Size}}",
        &[("Name", "VOLUME NAME"), ("Links", "LINKS"), ("Size", "SIZE")],
        usage
            .volumes
            .iter()
            .map(|(volume, size, links)| {
                Row::from([
                    ("Name", volume.name.clone().into()),
                    ("Links", links.to_string().into()),
                    ("Size", units::human_size_4(*size).into()),
                ])
            })
            .collect(),
    )?;
    let cache = table(
        &format!("\nBuild cache usage: {}", units::human_size_4(cache_size(usage))),
        "{{.ID}}\t{{.CacheType}}\t{{.Size}}\t{{.CreatedSince}}\t{{.LastUsedSince}}\t\
         {{.UsageCount}}\t{{.Shared}}",
        &[
            ("ID", "CACHE ID"),
            ("CacheType", "CACHE TYPE"),
            ("Size", "SIZE"),
            ("CreatedSince", "CREATED"),
            ("LastUsedSince", "LAST USED"),
            ("UsageCount", "USAGE"),
            ("Shared", "SHARED"),
        ],
        usage.build_cache.iter().map(|record| cache_row(record, now)).collect(),
    )?;
    cx.out(images + &containers + &volumes + &cache);
    Ok(())
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let Response::DiskUsage(usage) = cx.ask(Request::SystemDf)? else { return confused() };
    if parsed.bool("verbose") {
        if cx.release() >= Release::V29 && !matches!(parsed.str("format"), "" | "table") {
            return fail(api::not_modelled("docker system df --verbose --format"));
        }
        return verbose(cx, &usage);
    }
    let listing = Listing {
        type_name: "*formatter.diskUsageContext",
        table: "{{.Type}}\t{{.TotalCount}}\t{{.Active}}\t{{.Size}}\t{{.Reclaimable}}",
        quiet: "{{.Type}}",
        headers: &[
            ("Type", "TYPE"),
            ("TotalCount", "TOTAL"),
            ("Active", "ACTIVE"),
            ("Size", "SIZE"),
            ("Reclaimable", "RECLAIMABLE"),
        ],
        rows: rows(cx.release(), &usage),
    };
    objects::show(cx, parsed, &listing)
}
