//! `docker container ls`, `docker ps`: list containers.
//!
//! Docker: `cli/command/container/ls.go`.

use crate::format::template::{Data, Kind as RowKind, Template};
use crate::prelude::*;
use api::{BoundPort, ContainerState, ContainerStatusWord as Word, ContainerSummary, Timestamp};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

static FLAGS: &[Flag] = &[
    short('a', "all", Kind::Bool, "Show all containers (default shows just running)"),
    short('f', "filter", Kind::Filter, "Filter output based on conditions provided"),
    flag("format", Kind::Str, "Pretty-print containers using a Go template"),
    short(
        'n',
        "last",
        Kind::Int,
        "Show n last created containers (includes all states) (default -1)",
    ),
    short('l', "latest", Kind::Bool, "Show the latest created container (includes all states)"),
    flag("no-trunc", Kind::Bool, "Don't truncate output"),
    short('q', "quiet", Kind::Bool, "Only display container IDs"),
    short('s', "size", Kind::Bool, "Display total file sizes"),
];

pub(crate) const COMMAND: Command = Command {
    path: "container ls",
    usage: "[OPTIONS]",
    short: "List containers",
    aliases: &["ps", "list"],
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "ps", aliases: &[], ..COMMAND };

const ROW: &str = "*formatter.ContainerContext";

static HEADERS: &[(&str, &str)] = &[
    ("ID", "CONTAINER ID"),
    ("Image", "IMAGE"),
    ("Command", "COMMAND"),
    ("CreatedAt", "CREATED AT"),
    ("RunningFor", "CREATED"),
    ("State", "STATE"),
    ("Status", "STATUS"),
    ("Ports", "PORTS"),
    ("Names", "NAMES"),
    ("Size", "SIZE"),
    ("Labels", "LABELS"),
    ("Mounts", "MOUNTS"),
    ("LocalVolumes", "LOCAL VOLUMES"),
    ("Networks", "NETWORKS"),
    ("Label", ""),
    ("Platform", "PLATFORM"),
    ("HealthStatus", "HEALTH STATUS"),
];

/// The last two fields are new in 29.
fn headers(release: Release) -> &'static [(&'static str, &'static str)] {
    HEADERS.get(..HEADERS.len() - release.pick(2, 0)).unwrap_or(HEADERS)
}

/// Docker tries a format on no container first, to see whether it wants sizes.
fn tried(format: &str, headers: &[(&str, &str)]) -> Result<(), String> {
    let template =
        Template::parse(format).map_err(|why| format!("failed to parse template: {why}"))?;
    let empty = |(field, _): &(&str, &str)| match *field {
        "Label" => ("Label".to_owned(), Value::Object(Map::new())),
        field => (field.to_owned(), Value::from("")),
    };
    let root = Value::Object(headers.iter().map(empty).collect());
    let tried = template.execute(&Data { root: &root, kind: RowKind::Row(ROW) });
    tried.map_or_else(|why| Err(format!("failed to execute template: {why}")), |_| Ok(()))
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let last = parsed.i64("last").unwrap_or(-1);
    let limit = if parsed.bool("latest") && last < 0 { 1 } else { last };
    let size = parsed.bool("size");
    let (release, quiet) = (cx.release(), parsed.bool("quiet"));
    let mut format = parsed.str("format");
    if !format.is_empty() && release.pick(!size && !quiet, true) {
        tried(format, headers(release)).or_else(fail)?;
    }
    if !format.is_empty() && quiet && release >= Release::V29 {
        cx.err_line("WARNING: Ignoring custom format, because both --format and --quiet are set.");
        format = "";
    }
    let request = Request::ContainerList {
        all: parsed.bool("all") || limit > 0,
        limit,
        size,
        filters: parsed.filters(),
    };
    let Response::Containers(mut containers) = cx.ask(request)? else { return confused() };
    // The word `json` is no template that names the sizes, so nobody has counted them.
    for container in containers.iter_mut().filter(|_| format == "json" && !size) {
        (container.size_rw, container.size_root) = (0, 0);
    }
    let (now, full) = (cx.now(), parsed.bool("no-trunc"));
    let listing = Listing {
        type_name: ROW,
        table: if size {
            "{{.ID}}\t{{.Image}}\t{{.Command}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}\t\
             {{.Names}}\t{{.Size}}"
        } else {
            "{{.ID}}\t{{.Image}}\t{{.Command}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}\t\
             {{.Names}}"
        },
        quiet: "{{.ID}}",
        headers: headers(release),
        rows: containers.iter().map(|c| row(release, c, now, full)).collect(),
    };
    objects::show_as(cx, &listing, format, quiet)
}

pub(crate) fn row(
    release: Release,
    container: &ContainerSummary,
    now: Timestamp,
    full: bool,
) -> Row {
    let id = container.id.to_string();
    let command =
        if full { container.command.clone() } else { units::ellipsis(&container.command, 20) };
    let labels: Vec<String> =
        container.labels.iter().map(|(key, value)| format!("{key}={value}")).collect();
    let created = units::unix_s(container.created);
    // lists have that time in whole seconds
    let created_s = Timestamp(container.created.0 / 1_000_000 * 1_000_000);
    let mounts: Vec<String> = container
        .mounts
        .iter()
        .map(|m| if full { m.clone() } else { units::ellipsis(m, 15) })
        .collect();
    let local = container.mounts.iter().filter(|mount| !mount.starts_with('/')).count();
    // a task's image is pinned to its digest; only the long form shows it
    let short = units::short_id(&container.image);
    let image = match container.image.split_once('@') {
        _ if container.image.is_empty() => "<no image>",
        Some((name, _)) if !full => name,
        None if !full && container.image.starts_with("sha256:") => &short,
        Some(_) | None => &container.image,
    };
    let root = units::human_size(container.size_root);
    let rw = units::human_size(container.size_rw);
    let size = if container.size_root > 0 { format!("{rw} (virtual {root})") } else { rw };
    let mut row = Row::from([
        ("ID", (if full { id.clone() } else { units::short_id(&id) }).into()),
        ("Image", image.into()),
        ("Command", crate::values::quote(&command).into()),
        ("CreatedAt", units::go_time_s(created).into()),
        ("RunningFor", format!("{} ago", units::age(now, created_s)).into()),
        ("State", container.state.status.as_str().into()),
        ("Status", status(&container.state, now).into()),
        ("Ports", ports_of(release, &container.ports).into()),
        ("Names", container.names.join(",").into()),
        ("Size", size.into()),
        ("Labels", labels.join(",").into()),
        ("Label", crate::format::inspect::labels(&container.labels)),
        ("Mounts", mounts.join(",").into()),
        ("LocalVolumes", local.to_string().into()),
        ("Networks", container.networks.join(",").into()),
    ]);
    if release >= Release::V29 {
        let probed =
            container.state.health.as_ref().filter(|_| container.state.status == Word::Running);
        let (unprobed, platform) = match release >= Release::V29_7 {
            true => ("none", crate::format::inspect_29_7::platform()),
            false => ("", Value::Null),
        };
        row.push(("HealthStatus", probed.map_or(unprobed, |health| &health.status).into()));
        row.push(("Platform", platform));
    }
    row
}

/// `Up 3 seconds`, `Exited (0) 2 minutes ago` (moby `container/state.go`).
#[must_use]
pub fn status(state: &ContainerState, now: Timestamp) -> String {
    let since = |at: Option<Timestamp>| units::age(now, at.unwrap_or_default());
    match state.status {
        Word::Created => "Created".to_owned(),
        Word::Running => {
            let up = format!("Up {}", since(state.started_at));
            match &state.health {
                Some(health) if health.status == "starting" => format!("{up} (health: starting)"),
                Some(health) => format!("{up} ({})", health.status),
                None => up,
            }
        }
        Word::Paused => format!("Up {} (Paused)", since(state.started_at)),
        Word::Restarting => {
            format!("Restarting ({}) {} ago", state.exit_code, since(state.finished_at))
        }
        Word::Removing => "Removal In Progress".to_owned(),
        Word::Dead => "Dead".to_owned(),
        Word::Exited => {
            format!("Exited ({}) {} ago", state.exit_code, since(state.finished_at))
        }
    }
}

/// The column `PORTS` as 20.10 has it, which is how the checks of lessons see it in every release.
#[must_use]
pub fn ports(ports: &[BoundPort]) -> String {
    ports_of(Release::V20_10, ports)
}

/// docker's `DisplayablePorts`: neighbours joined, then the mapped ones.
fn ports_of(release: Release, ports: &[BoundPort]) -> String {
    let mut all: Vec<(u16, String, u16, &str)> = Vec::new();
    for port in ports {
        let protocol = port.protocol.as_str();
        if port.bindings.is_empty() {
            all.push((port.private_port, String::new(), 0, protocol));
        }
        for (ip, public) in &port.bindings {
            all.push((port.private_port, ip.clone(), *public, protocol));
        }
    }
    all.sort();
    let (mut shown, mut mapped) = (Vec::new(), Vec::new());
    let mut order: Vec<String> = Vec::new();
    let mut groups: BTreeMap<String, (u16, u16)> = BTreeMap::new();
    for (private, ip, public, protocol) in all {
        if !ip.is_empty() && public != private {
            mapped
                .push(format!("{}->{private}/{protocol}", local::host_port(release, &ip, public)));
            continue;
        }
        let key = if ip.is_empty() { protocol.to_owned() } else { format!("{ip}/{protocol}") };
        match groups.get_mut(&key) {
            None => {
                groups.insert(key.clone(), (private, private));
                order.push(key);
            }
            Some((_, last)) if private == *last + 1 => *last = private,
            Some(group) => {
                shown.push(port_group(release, &key, *group));
                *group = (private, private);
            }
        }
    }
    shown.extend(order.iter().filter_map(|key| Some(port_group(release, key, *groups.get(key)?))));
    shown.extend(mapped);
    shown.join(", ")
}

fn port_group(release: Release, key: &str, (first, last): (u16, u16)) -> String {
    let range = if first == last { first.to_string() } else { format!("{first}-{last}") };
    match key.rsplit_once('/') {
        Some((ip, protocol)) => {
            format!("{}->{range}/{protocol}", local::host_port(release, ip, &range))
        }
        None => format!("{range}/{key}"),
    }
}
