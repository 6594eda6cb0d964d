//! `docker system prune`: remove unused data.
//!
//! Docker: `cli/command/system/prune.go`.

use crate::prelude::*;
use api::{CachePrune, ImageWork};

static FLAGS: &[Flag] = &[
    short('a', "all", Kind::Bool, "Remove all unused images not just dangling ones"),
    flag("filter", Kind::Filter, "Provide filter values (e.g. 'label=<key>=<value>')"),
    short('f', "force", Kind::Bool, "Do not prompt for confirmation"),
    flag("volumes", Kind::Bool, "Prune volumes"),
];

pub(crate) const COMMAND: Command = Command {
    path: "system prune",
    usage: "[OPTIONS]",
    short: "Remove unused data",
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (all, volumes) = (parsed.bool("all"), parsed.bool("volumes"));
    let filters = parsed.filters();
    if volumes && filters.contains_key("until") {
        return fail("ERROR: The \"until\" filter is not supported with \"--volumes\"");
    }
    let mut warning = "WARNING! This will remove:\n  - all stopped containers\n  - all networks \
                       not used by at least one container\n"
        .to_owned();
    if volumes {
        let which = cx.release().pick("all", "all anonymous");
        warning += &format!("  - {which} volumes not used by at least one container\n");
    }
    warning += if all {
        "  - all images without at least one container associated to them\n  - all build cache\n"
    } else {
        cx.release().pick(
            "  - all dangling images\n  - all dangling build cache\n",
            "  - all dangling images\n  - unused build cache\n",
        )
    };
    if !filters.is_empty() {
        warning += "\n  Items to be pruned will be filtered with:\n";
        for (key, value) in filters.iter().flat_map(|(k, all)| all.iter().map(move |v| (k, v))) {
            warning += &format!("  - {key}={value}\n");
        }
    }
    if !parsed.bool("force")
        && !cx.confirm(&format!("{warning}\nAre you sure you want to continue?"))?
    {
        return Ok(());
    }
    let mut space = 0;
    let filters = objects::prune_filters(cx, parsed)?;
    let mut steps = vec![
        ("Deleted Containers:", Request::ContainerPrune { filters: filters.clone() }),
        ("Deleted Networks:", Request::NetworkPrune { filters: filters.clone() }),
    ];
    if volumes {
        steps.push(("Deleted Volumes:", Request::VolumePrune { filters: filters.clone() }));
    }
    let mut filters = filters;
    let dangling = if all { "false" } else { "true" };
    filters.entry("dangling".to_owned()).or_default().insert(dangling.to_owned());
    steps.push(("Deleted Images:", Request::ImagePrune { filters }));
    // The classic builder of 20.10 keeps nothing but images. BuildKit's records have no labels.
    if cx.release() >= Release::V29 {
        let mut filters = parsed.filters();
        filters.retain(|key, _| key == "until");
        let work = ImageWork::PruneCache(CachePrune { all, filters, keep_bytes: 0 });
        steps.push(("Deleted build cache objects:", Request::ImageWork(Box::new(work))));
    }
    for (title, request) in steps {
        let (deleted, reclaimed) = match cx.ask(request)? {
            Response::Pruned { deleted, reclaimed } => (deleted, reclaimed),
            Response::BuildCache(gone) => {
                let bytes = gone.iter().map(|record| record.size).sum();
                (gone.into_iter().map(|record| record.id).collect(), bytes)
            }
            _ => return confused(),
        };
        space += reclaimed;
        objects::pruned(cx, title, &deleted, None);
    }
    objects::pruned(cx, "", &[], Some(space));
    Ok(())
}
