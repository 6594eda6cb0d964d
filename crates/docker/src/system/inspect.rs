//! `docker inspect`: return low-level information on Docker objects.
//!
//! Docker: `cli/command/system/inspect.go`.

use crate::inspection::{self, How};
use crate::prelude::*;

static FLAGS: &[Flag] = &[
    short('f', "format", Kind::Str, "Format the output using the given Go template"),
    short('s', "size", Kind::Bool, "Display total file sizes if the type is container"),
    flag("type", Kind::Str, "Return JSON for specified type"),
];

pub(crate) const COMMAND: Command = Command {
    path: "inspect",
    usage: "[OPTIONS] NAME|ID [NAME|ID...]",
    short: "Return low-level information on Docker objects",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

/// Kinds in the order docker tries them; the later ones need a manager.
const KINDS: [&str; 9] =
    ["container", "image", "network", "volume", "service", "task", "node", "plugin", "secret"];
const SWARM_KINDS: [&str; 5] = ["service", "task", "node", "secret", "config"];

fn request(kind: &str, name: &str, size: bool) -> Option<Request> {
    let name = name.to_owned();
    Some(match kind {
        "container" => Request::ContainerInspect { container: name, size },
        "image" => Request::ImageInspect { image: name },
        "network" => {
            Request::NetworkInspect { network: name, scope: String::new(), verbose: false }
        }
        "volume" => Request::VolumeInspect { volume: name },
        "service" => Request::ServiceInspect { service: name, insert_defaults: true },
        "task" => Request::TaskInspect { task: name },
        "node" => Request::NodeInspect { node: name },
        "secret" => Request::SecretInspect { secret: name },
        "config" => Request::ConfigInspect { config: name },
        _ => return None,
    })
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let only = parsed.str("type");
    let size = parsed.bool("size");
    let release = cx.release();
    let mut kinds: Vec<&str> =
        KINDS.into_iter().chain(release.pick(None, Some("config"))).collect();
    if !only.is_empty() && !kinds.contains(&only) {
        return fail(local::odd_type(release, only, kinds));
    }
    kinds.retain(|kind| only.is_empty() || *kind == only);
    let parts = cx.each(&parsed.args, |cx, name| {
        let mut manager: Option<bool> = None;
        for kind in &kinds {
            if only.is_empty() && SWARM_KINDS.contains(kind) {
                let can = match manager {
                    Some(can) => can,
                    None => objects::info(cx)?.swarm.control_available,
                };
                manager = Some(can);
                if !can {
                    continue;
                }
            }
            let Some(request) = request(kind, name, size) else { continue };
            match cx.try_ask(request)? {
                Ok(response) => return Ok(Ok(Some(response))),
                // 29 passes on the daemon's words about the one kind that was named.
                Err(error) if error.is_not_found() && release.pick(true, only.is_empty()) => {}
                // The client takes any "no such image" for an answer of that kind.
                Err(_) if only.is_empty() && *kind == "image" => {}
                Err(error) => return Ok(Err(error_text(&error))),
            }
        }
        let kind = if only.is_empty() { "object" } else { only };
        Ok(Err(format!("{} such {kind}: {name}", release.pick("Error: No", "error: no"))))
    })?;
    inspection::finish(cx, parts, size, parsed.str("format"), How::LOCAL)
}
