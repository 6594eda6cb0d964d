//! `docker service create`: create a new service.
//!
//! Docker: `cli/command/service/create.go`.

use super::options::{self, FileKind};
use crate::prelude::*;

pub(crate) const COMMAND: Command = Command {
    path: "service create",
    usage: "[OPTIONS] IMAGE [COMMAND] [ARG...]",
    short: "Create a new service",
    args: Args::AtLeast(1),
    flags: super::flags::CREATE,
    interspersed: false,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    options::check_api(cx, parsed)?;
    let mut spec = options::to_service(cx, parsed)?;
    spec.task_mut().container.secrets =
        options::files(cx, &parsed.list("secret"), FileKind::Secret)?;
    spec.task_mut().container.configs =
        options::files(cx, &parsed.list("config"), FileKind::Config)?;
    if let Some(name) = parsed.str("credential-spec").strip_prefix("config://") {
        options::files(cx, &[name.to_owned()], FileKind::Config)?;
    }
    // The lab's services keep no swap, so the daemon's refusal is made here.
    let is_set = |flag| parsed.bytes(flag).is_some_and(|bytes| bytes != 0);
    if is_set("memory-swap") && !is_set("limit-memory") {
        return fail(Message::refusal("memory swap provided, but no memory-limit was set"));
    }
    crate::logins::attach(cx, parsed, &mut spec);
    cx.no_effect(|| crate::port_clashes::of_service(&spec));
    let request = Request::ServiceCreate {
        spec: Box::new(spec),
        query_registry: !parsed.bool("no-resolve-image"),
    };
    let response = cx.ask(request)?;
    options::warn(cx, &response);
    let Response::Created { id, .. } = response else { return confused() };
    cx.line(&id);
    options::wait(cx, parsed, &id)
}
