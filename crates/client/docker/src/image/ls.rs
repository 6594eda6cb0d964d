//! `docker image ls`, `docker images`: list images.
//!
//! Docker: `cli/command/image/ls.go`.

use crate::prelude::*;
use api::{ImageSummary, Timestamp};

static FLAGS: &[Flag] = &[
    short('a', "all", Kind::Bool, "Show all images (default hides intermediate images)"),
    flag("digests", Kind::Bool, "Show digests"),
    short('f', "filter", Kind::Filter, "Filter output based on conditions provided"),
    flag("format", Kind::Str, "Pretty-print images using a Go template"),
    flag("no-trunc", Kind::Bool, "Don't truncate output"),
    short('q', "quiet", Kind::Bool, "Only show image IDs"),
    flag("tree", Kind::Bool, "List multi-platform images as a tree (EXPERIMENTAL)")
        .since(Release::V29),
];

pub(crate) const COMMAND: Command = Command {
    path: "image ls",
    usage: "[OPTIONS] [REPOSITORY[:TAG]]",
    short: "List images",
    aliases: &["list"],
    args: Args::AtMost(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "images", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (release, joined) = (cx.release(), parsed.bool("tree"));
    let is_tree = release >= Release::V29 && wants_tree(parsed)?;
    // 20.10 does not know the filter `until`, whatever its value.
    let mut filters = release.pick(Ok(parsed.filters()), objects::prune_filters(cx, parsed))?;
    if let Some(name) = parsed.args.first() {
        filters.entry("reference".to_owned()).or_default().insert(name.clone());
    }
    let all = parsed.bool("all");
    // 29 shows images without a tag only to those who ask for them.
    let asked = filters.get("dangling").is_some_and(|values| !values.contains("false"));
    let untagged = release.pick(true, all || asked);
    let request = Request::ImageList { all, filters };
    let Response::Images(mut images) = cx.ask(request)? else { return confused() };
    images.retain(|image| untagged || !image.repo_tags.is_empty());
    if is_tree {
        let columns = if cx.env.stdout_tty { cx.env.columns } else { 0 };
        cx.out(super::tree::text(&images, joined, columns));
    } else {
        let names_them = release >= Release::V29_7 && parsed.str("format").contains("{{.Digest}}");
        let digests = parsed.bool("digests") || names_them;
        let listing = listing(release, &images, cx.now(), parsed.bool("no-trunc"), digests);
        objects::show(cx, parsed, &listing)?;
    }
    let word = parsed.arg(0);
    let mistaken = cx.argv.iter().any(|word| word == "images")
        && crate::command::find_in(cx.release(), &["image", word]).is_some();
    if images.is_empty() && mistaken && release >= Release::V29 {
        cx.err_line(format!(
            "No images found matching {word:?}: did you mean \"docker image {word}\"?"
        ));
    }
    Ok(())
}

/// Whether 29 prints its own table. Each of these flags brings back the one of 20.10.
fn wants_tree(parsed: &Parsed) -> Flow<bool> {
    let old = [
        ("quiet", parsed.bool("quiet")),
        ("no-trunc", parsed.bool("no-trunc")),
        ("show-digest", parsed.bool("digests")),
        ("format", !parsed.str("format").is_empty()),
    ];
    match old.into_iter().find(|(_, given)| *given) {
        Some((name, _)) if parsed.bool("tree") => {
            fail(format!("--{name} is not yet supported with --tree"))
        }
        found => Ok(found.is_none()),
    }
}

/// Seconds since an image was built.
pub(crate) fn age_s(image: &ImageSummary, now: Timestamp) -> u64 {
    image.created_before_s + now.since_us(image.created) / 1_000_000
}

/// Unix second an image was built at.
pub(crate) fn built_s(image: &ImageSummary) -> i64 {
    units::unix_s(image.created) - i64::try_from(image.created_before_s).unwrap_or(0)
}

/// The repository and the tag of one of an image's names, unless it has only a digest.
pub(crate) fn tagged(name: &str) -> Option<(&str, &str)> {
    name.split('@').next()?.rsplit_once(':').filter(|(_, tag)| !tag.contains('/'))
}

/// (repository, tag, digest) of each row of an image.
fn names(image: &ImageSummary, digests: bool) -> Vec<(String, String, String)> {
    let none = || "<none>".to_owned();
    let mut named: Vec<(&str, &str)> = Vec::new();
    named.extend(image.repo_tags.iter().filter_map(|name| tagged(name)));
    for (repository, _) in &image.repo_digests {
        if named.iter().all(|(name, _)| name != repository) {
            named.push((repository, "<none>"));
        }
    }
    let mut rows = Vec::new();
    for (name, tag) in named {
        let own = image.repo_digests.iter().filter(|(other, _)| digests && other == name);
        let mut own: Vec<String> = own.map(|(_, digest)| format!("sha256:{digest}")).collect();
        if own.is_empty() {
            own.push(none());
        }
        rows.extend(own.into_iter().map(|digest| (name.to_owned(), tag.to_owned(), digest)));
    }
    if rows.is_empty() {
        rows.push((none(), none(), none()));
    }
    rows
}

fn listing(
    release: Release,
    images: &[ImageSummary],
    now: Timestamp,
    full: bool,
    digests: bool,
) -> Listing {
    let mut rows = Vec::new();
    for image in images {
        let id = format!("sha256:{}", image.id);
        let shown = if full { id } else { units::short_id(&id) };
        let ago = format!("{} ago", units::human_duration(age_s(image, now)));
        for (repository, tag, digest) in names(image, digests) {
            let mut row = Row::from([
                ("ID", shown.clone().into()),
                ("Repository", repository.into()),
                ("Tag", tag.into()),
                ("Digest", digest.into()),
                ("CreatedSince", ago.clone().into()),
                ("CreatedAt", units::go_time_s(built_s(image)).into()),
                ("Size", units::human_size(image.size).into()),
                ("Containers", release.pick("N/A".to_owned(), image.containers.to_string()).into()),
                ("SharedSize", "N/A".into()),
                ("UniqueSize", "N/A".into()),
            ]);
            let size = ("VirtualSize", units::human_size_4(image.size).into());
            row.extend(release.pick(Some(size), None));
            rows.push(row);
        }
    }
    Listing {
        type_name: "*formatter.imageContext",
        table: if digests {
            "{{.Repository}}\t{{.Tag}}\t{{.Digest}}\t{{.ID}}\t{{.CreatedSince}}\t{{.Size}}"
        } else {
            "{{.Repository}}\t{{.Tag}}\t{{.ID}}\t{{.CreatedSince}}\t{{.Size}}"
        },
        quiet: "{{.ID}}",
        headers: &[
            ("ID", "IMAGE ID"),
            ("Repository", "REPOSITORY"),
            ("Tag", "TAG"),
            ("Digest", "DIGEST"),
            ("CreatedSince", "CREATED"),
            ("CreatedAt", "CREATED AT"),
            ("Size", "SIZE"),
            ("Containers", "CONTAINERS"),
            ("VirtualSize", "SIZE"),
            ("SharedSize", "SHARED SIZE"),
            ("UniqueSize", "UNIQUE SIZE"),
        ],
        rows,
    }
}
