//! `docker volume create`: create a volume.
//!
//! Docker: `cli/command/volume/create.go`.

use crate::flags::hidden;
use crate::prelude::*;

static FLAGS: &[Flag] = &[
    flag(
        "availability",
        Kind::Str,
        "Cluster Volume availability (\"active\", \"pause\", \"drain\") (default \"active\")",
    )
    .since(Release::V29),
    short('d', "driver", Kind::Str, "Specify volume driver name (default \"local\")"),
    flag("group", Kind::Str, "Cluster Volume group (cluster volumes)").since(Release::V29),
    flag("label", Kind::Label, "Set metadata for a volume"),
    flag("limit-bytes", Kind::Bytes, "Minimum size of the Cluster Volume in bytes")
        .since(Release::V29),
    hidden("name", Kind::Str, "Specify volume name"),
    short('o', "opt", Kind::Map, "Set driver specific options (default map[])"),
    flag("required-bytes", Kind::Bytes, "Maximum size of the Cluster Volume in bytes")
        .since(Release::V29),
    flag(
        "scope",
        Kind::Str,
        "Cluster Volume access scope (\"single\", \"multi\") (default \"single\")",
    )
    .since(Release::V29),
    flag("secret", Kind::Map, "Cluster Volume secrets (default map[])").since(Release::V29),
    flag(
        "sharing",
        Kind::Str,
        "Cluster Volume access sharing (\"none\", \"readonly\", \"onewriter\", \"all\") \
         (default \"none\")",
    )
    .since(Release::V29),
    flag(
        "topology-preferred",
        Kind::List,
        "A topology that the Cluster Volume would be preferred in",
    )
    .since(Release::V29),
    flag(
        "topology-required",
        Kind::List,
        "A topology that the Cluster Volume must be accessible from",
    )
    .since(Release::V29),
    flag(
        "type",
        Kind::Str,
        "Cluster Volume access type (\"mount\", \"block\") (default \"block\")",
    )
    .since(Release::V29),
];

pub(crate) const COMMAND: Command = Command {
    path: "volume create",
    usage: "[OPTIONS] [VOLUME]",
    short: "Create a volume",
    args: Args::AtMost(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let named = parsed.str("name");
    if !named.is_empty() && !parsed.args.is_empty() {
        return fail(local::two_volume_names(cx.release()));
    }
    // All that 29 has added is about cluster volumes, which need a plugin for the storage.
    let mut added = FLAGS.iter().filter(|flag| !flag.releases.has(Release::V20_10));
    if let Some(flag) = added.find(|flag| parsed.changed(flag.long)) {
        return fail(api::not_modelled(format!("docker volume create --{}", flag.long)));
    }
    let request = Request::VolumeCreate {
        name: if named.is_empty() { parsed.arg(0).to_owned() } else { named.to_owned() },
        driver: parsed.get("driver").unwrap_or("local").to_owned(),
        options: objects::labels_from(&parsed.list("opt")),
        labels: objects::labels_from(&parsed.list("label")),
    };
    match cx.ask(request)? {
        Response::Volume(volume) => cx.line(&volume.name),
        Response::Created { id, .. } => cx.line(id),
        _ => return confused(),
    }
    Ok(())
}
