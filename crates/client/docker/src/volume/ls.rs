//! `docker volume ls`: list volumes.
//!
//! Docker: `cli/command/volume/ls.go`.

use crate::prelude::*;
use api::VolumeResource;

static FLAGS: &[Flag] = &[
    flag(
        "cluster",
        Kind::Bool,
        "Display only cluster volumes, and use cluster volume list formatting",
    )
    .since(Release::V29),
    short('f', "filter", Kind::Filter, "Provide filter values (e.g. 'dangling=true')"),
    flag("format", Kind::Str, "Pretty-print volumes using a Go template"),
    short('q', "quiet", Kind::Bool, "Only display volume names"),
];

pub(crate) const COMMAND: Command = Command {
    path: "volume ls",
    usage: "[OPTIONS]",
    short: "List volumes",
    aliases: &["list"],
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let Response::Volumes(volumes) = cx.ask(Request::VolumeList { filters: parsed.filters() })?
    else {
        return confused();
    };
    show(cx, parsed, volumes)
}

/// Prints the list of these volumes.
pub(crate) fn show(cx: &mut Cx<'_>, parsed: &Parsed, mut volumes: Vec<VolumeResource>) -> Flow {
    volumes.sort_by(|a, b| units::natural_cmp(&a.name, &b.name));
    // No volume of the lab is one of the cluster.
    let cluster = parsed.bool("cluster");
    volumes.retain(|_| !cluster);
    let of_cluster = cx.release().pick(&[][..], &["Availability", "Group", "Status"]);
    let row = |volume: &VolumeResource| {
        let mut row = Row::from([
            ("Driver", volume.driver.clone().into()),
            ("Name", volume.name.clone().into()),
            ("Scope", "local".into()),
            ("Mountpoint", volume.mountpoint.clone().into()),
            ("Labels", objects::join_labels(&volume.labels).into()),
            ("Label", crate::format::inspect::labels(&volume.labels)),
            ("Links", "N/A".into()),
            ("Size", "N/A".into()),
        ]);
        row.extend(of_cluster.iter().map(|field| (*field, "N/A".into())));
        row
    };
    let listing = Listing {
        type_name: "*formatter.volumeContext",
        table: match cluster {
            true => "{{.Name}}\t{{.Group}}\t{{.Driver}}\t{{.Availability}}\t{{.Status}}",
            false => "{{.Driver}}\t{{.Name}}",
        },
        quiet: "{{.Name}}",
        headers: &[
            ("Driver", "DRIVER"),
            ("Name", "VOLUME NAME"),
            ("Scope", "SCOPE"),
            ("Mountpoint", "MOUNTPOINT"),
            ("Labels", "LABELS"),
            ("Label", ""),
            ("Links", "LINKS"),
            ("Size", "SIZE"),
            ("Availability", "AVAILABILITY"),
            ("Group", "GROUP"),
            ("Status", "STATUS"),
        ],
        rows: volumes.iter().map(row).collect(),
    };
    objects::show(cx, parsed, &listing)
}
