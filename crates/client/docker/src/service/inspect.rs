//! `docker service inspect`: display detailed information on one or more services.
//!
//! Docker: `cli/command/service/inspect.go`.

use super::pretty;
use crate::inspection::{self, How, Inspect};
use crate::prelude::*;
use std::collections::BTreeMap;

static FLAGS: &[Flag] = &[
    short('f', "format", Kind::Str, "Format the output using the given Go template"),
    flag("pretty", Kind::Bool, "Print the information in a human friendly format"),
];

pub(crate) const COMMAND: Command = Command {
    path: "service inspect",
    usage: "[OPTIONS] SERVICE [SERVICE...]",
    short: "Display detailed information on one or more services",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if parsed.bool("pretty") && !parsed.str("format").is_empty() {
        return fail("--format is incompatible with human friendly format");
    }
    let what = Inspect {
        request: &|service| Request::ServiceInspect {
            service: service.to_owned(),
            insert_defaults: true,
        },
        noun: Noun::Service,
        size: false,
        how: How { raw: false, wrapped: true },
    };
    inspection::inspect_pretty(cx, parsed, &what, &|cx, response| {
        let Response::Service(service) = response else { return confused() };
        let mut names = BTreeMap::new();
        // The client of 29 asks for the networks' names too, but fails to use the answers.
        for network in cx.release().pick(service.spec.task.networks.as_slice(), &[]) {
            let id = network.target.clone();
            let request = Request::NetworkInspect {
                network: id.clone(),
                scope: String::new(),
                verbose: false,
            };
            if let Ok(Response::Network(found)) = cx.try_ask(request)? {
                names.insert(id, found.name);
            }
        }
        Ok(pretty::service(&service, &names, cx.now()))
    })
}
