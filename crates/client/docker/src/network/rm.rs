//! `docker network rm`: remove one or more networks.
//!
//! Docker: `cli/command/network/rm.go`.

use crate::prelude::*;

static FLAGS: &[Flag] =
    &[short('f', "force", Kind::Bool, "Do not error if the network does not exist")
        .since(Release::V29)];

pub(crate) const COMMAND: Command = Command {
    path: "network rm",
    usage: "NETWORK [NETWORK...]",
    short: "Remove one or more networks",
    aliases: &["remove"],
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

/// Errors come as they occur, between the names of what went (`runRemove`).
fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let force = parsed.bool("force");
    let parts = cx.each(&parsed.args, |cx, name| {
        let network = name.to_owned();
        let looked = Request::NetworkInspect { network, scope: String::new(), verbose: false };
        if let Ok(Response::Network(network)) = cx.try_ask(looked)? {
            let sure = "WARNING! Before removing the routing-mesh network, make sure all the \
                        nodes in your swarm run the same docker engine version. Otherwise, \
                        removal may not be effective and functionality of newly create ingress \
                        networks will be impaired.\nAre you sure you want to continue?";
            if network.ingress && !cx.confirm(sure)? {
                return Ok(Ok(None));
            }
        }
        let answer = cx.try_ask(Request::NetworkRemove { network: name.to_owned() })?;
        match &answer {
            Ok(_) => cx.line(name),
            Err(error) if force && error.is_not_found() => return Ok(Ok(None)),
            Err(error) => cx.complain(not_found_text(cx.release(), error, Noun::Network, name)),
        }
        Ok(answer.map(|_| None).map_err(|_| Message::default()))
    })?;
    if parts.iter().all(Result::is_ok) {
        Ok(())
    } else {
        fail(cx.release().pick("", "exit status 1"))
    }
}
