//! `docker container port`, `docker port`:
//! list port mappings or a specific mapping for the container.
//!
//! Docker: `cli/command/container/port.go`.

use crate::prelude::*;
use crate::values;

pub(crate) const COMMAND: Command = Command {
    path: "container port",
    usage: "CONTAINER [PRIVATE_PORT[/PROTO]]",
    short: "List port mappings or a specific mapping for the container",
    args: Args::Between(1, 2),
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "port", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let name = parsed.arg(0);
    let container = super::find(cx, name)?;
    let asked = parsed.args.get(1).map(|text| {
        let (port, protocol) = text.split_once('/').unwrap_or((text, "tcp"));
        (port.to_owned(), protocol.to_owned())
    });
    if let Some((port, _)) = &asked
        && let Err(why) = values::parse_uint(port)
    {
        let reason = why.rsplit(": ").next().unwrap_or_default();
        return fail(cx.release().pick(why.clone(), format!("invalid port '{port}': {reason}")));
    }
    let mut found = false;
    for port in &container.summary.ports {
        let (number, protocol) = (port.private_port.to_string(), port.protocol.as_str());
        for (ip, public) in &port.bindings {
            let outside = local::host_port(cx.release(), ip, public);
            match &asked {
                None => cx.line(format!("{number}/{protocol} -> {outside}")),
                Some((p, proto)) if *p == number && proto == protocol => {
                    cx.line(outside);
                    found = true;
                }
                Some(_) => {}
            }
        }
    }
    match asked {
        Some((port, protocol)) if !found => fail(local::not_published(
            cx.release(),
            parsed.arg(1),
            &format!("{port}/{protocol}"),
            name,
        )),
        Some(_) | None => Ok(()),
    }
}
