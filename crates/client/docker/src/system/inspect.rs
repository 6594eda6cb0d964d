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
const KINDS: [Noun; 9] = [
    Noun::Container,
    Noun::Image,
    Noun::Network,
    Noun::Volume,
    Noun::Service,
    Noun::Task,
    Noun::Node,
    Noun::Plugin,
    Noun::Secret,
];
const SWARM_KINDS: [Noun; 5] = [Noun::Service, Noun::Task, Noun::Node, Noun::Secret, Noun::Config];

fn request(kind: Noun, name: &str, size: bool) -> Option<Request> {
    let name = name.to_owned();
    Some(match kind {
        Noun::Container => Request::ContainerInspect { container: name, size },
        Noun::Image => Request::ImageInspect { image: name },
        Noun::Network => {
            Request::NetworkInspect { network: name, scope: String::new(), verbose: false }
        }
        Noun::Volume => Request::VolumeInspect { volume: name },
        Noun::Service => Request::ServiceInspect { service: name, insert_defaults: true },
        Noun::Task => Request::TaskInspect { task: name },
        Noun::Node => Request::NodeInspect { node: name },
        Noun::Secret => Request::SecretInspect { secret: name },
        Noun::Config => Request::ConfigInspect { config: name },
        _ => return None,
    })
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let only = parsed.str("type");
    let size = parsed.bool("size");
    let release = cx.release();
    let mut kinds: Vec<Noun> =
        KINDS.into_iter().chain(release.pick(None, Some(Noun::Config))).collect();
    let named = kinds.iter().copied().find(|kind| kind.as_str() == only);
    if !only.is_empty() && named.is_none() {
        return fail(local::odd_type(release, only, kinds.into_iter().map(Noun::as_str).collect()));
    }
    kinds.retain(|kind| named.is_none_or(|named| named == *kind));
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
            let Some(request) = request(*kind, name, size) else { continue };
            match cx.try_ask(request)? {
                Ok(response) => return Ok(Ok(Some(response))),
                // 29 passes on the daemon's words about the one kind that was named.
                Err(error) if error.is_not_found() && release.pick(true, only.is_empty()) => {}
                // The client takes any "no such image" for an answer of that kind.
                Err(_) if only.is_empty() && *kind == Noun::Image => {}
                Err(error) => return Ok(Err(error_text(&error))),
            }
        }
        let start = release.pick("Error: No", "error: no");
        Ok(Err(Message::no_such(start, named.unwrap_or(Noun::Object), name)))
    })?;
    inspection::finish(cx, parts, size, parsed.str("format"), How::LOCAL)
}
