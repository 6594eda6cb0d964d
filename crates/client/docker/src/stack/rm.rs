//! `docker stack rm`: remove one or more stacks.
//!
//! Docker: `cli/command/stack/rm.go`.

use super::{NO_ORCHESTRATOR, ORCHESTRATOR, check, filters};
use crate::prelude::*;
use crate::sub::Sub;
use crate::wording::swarm as wording;
use api::TaskState;

static FLAGS: &[Flag] = &[
    short('d', "detach", Kind::Bool, "Do not wait for stack removal (default true)")
        .since(Release::V29),
    ORCHESTRATOR,
    NO_ORCHESTRATOR,
];

pub(crate) const COMMAND: Command = Command {
    path: "stack rm",
    usage: "[OPTIONS] STACK [STACK...]",
    short: "Remove one or more stacks",
    aliases: &["remove", "down"],
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

/// One removal: what kind, its name and id, and the request.
pub(crate) struct Part {
    kind: Noun,
    pub(crate) name: String,
    id: String,
    request: Request,
}

/// The removal of a service.
pub(crate) fn service(service: &api::Service) -> Part {
    Part {
        kind: Noun::Service,
        name: service.spec.annotations.name.clone(),
        id: service.id.to_string(),
        request: Request::ServiceRemove { service: service.id.to_string() },
    }
}

/// Removes one by one; says of each, and gives whether all went well.
pub(crate) fn remove(cx: &mut Cx<'_>, parts: Vec<Part>) -> Flow<bool> {
    let mut well = true;
    for part in parts {
        let line = format!("Removing {} {}", part.kind, part.name);
        match cx.release() {
            Release::V20_10 => cx.err_line(line),
            Release::V29 | Release::V29_7 => cx.line(line),
        }
        if let Err(error) = cx.try_ask(part.request)? {
            let why = not_found_text(cx.release(), &error, part.kind, &part.id);
            cx.err(format!("Failed to remove {} {}: {}", part.kind, part.id, why.text));
            cx.tell_kinds(why);
            well = false;
        }
    }
    Ok(well)
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    check(cx, parsed, &parsed.args)?;
    let stacks = cx.each(&parsed.args, |cx, stack| {
        let parts = parts(cx, parsed, stack)?;
        if parts.is_empty() {
            cx.err_line(format!("Nothing found in stack: {stack}"));
        } else if !remove(cx, parts)? {
            let why = format!("Failed to remove some resources from stack: {stack}");
            return Ok(Err(wording::sentence(cx.release(), &why).into()));
        } else if !super::detaches(parsed) {
            return wait(cx, parsed, stack);
        }
        Ok(Ok(None))
    })?;
    objects::end_parts(stacks)
}

/// Waits until a stack has no tasks. Docker also stops waiting as soon as one of them has ended.
fn wait(cx: &mut Cx<'_>, parsed: &Parsed, stack: &str) -> Flow<crate::script::Part> {
    let mut pause_ms = 50;
    loop {
        let tasks = match cx.try_ask(Request::TaskList { filters: filters(parsed, stack) })? {
            Ok(Response::Tasks(tasks)) => tasks,
            Ok(_) => return confused(),
            Err(error) => {
                let why = error_text(&error).after("failed to get tasks: ");
                return Ok(Err(why.after(&format!("failed to wait on tasks of stack: {stack}: "))));
            }
        };
        if tasks.is_empty() || tasks.iter().any(|task| task.status.state > TaskState::Running) {
            return Ok(Ok(None));
        }
        cx.run(|| Sub::Sleep(pause_ms))?;
        // Docker never pauses. Here every answer is kept, so a wait without end must ask seldom.
        pause_ms += pause_ms / 16;
    }
}

/// Services by name, then secrets, configs and networks.
fn parts(cx: &mut Cx<'_>, parsed: &Parsed, stack: &str) -> Flow<Vec<Part>> {
    let filters = filters(parsed, stack);
    let answers = cx.ask_all(vec![
        Request::ServiceList { filters: filters.clone(), status: false },
        Request::NetworkList { filters: filters.clone() },
        Request::SecretList { filters: filters.clone() },
        Request::ConfigList { filters },
    ])?;
    let mut parts = [Vec::new(), Vec::new(), Vec::new(), Vec::new()];
    for answer in answers {
        let response = answer.or_else(|error: ApiError| fail(error_text(&error)))?;
        add(&mut parts, response);
    }
    let [mut services, secrets, configs, networks] = parts;
    services.sort_by(|a: &Part, b: &Part| a.name.cmp(&b.name));
    Ok(services.into_iter().chain(secrets).chain(configs).chain(networks).collect())
}

fn add([services, secrets, configs, networks]: &mut [Vec<Part>; 4], response: Response) {
    if let Response::Services(list) = &response {
        services.extend(list.iter().map(|(s, _)| service(s)));
    }
    if let Response::Secrets(list) = &response {
        secrets.extend(list.iter().map(|s| Part {
            kind: Noun::Secret,
            name: s.spec.annotations.name.clone(),
            id: s.id.to_string(),
            request: Request::SecretRemove { secret: s.id.to_string() },
        }));
    }
    if let Response::Configs(list) = &response {
        configs.extend(list.iter().map(|s| Part {
            kind: Noun::Config,
            name: s.spec.annotations.name.clone(),
            id: s.id.to_string(),
            request: Request::ConfigRemove { config: s.id.to_string() },
        }));
    }
    if let Response::Networks(list) = response {
        networks.extend(list.into_iter().map(|n| Part {
            kind: Noun::Network,
            name: n.name,
            id: n.id.clone(),
            request: Request::NetworkRemove { network: n.id },
        }));
    }
}
