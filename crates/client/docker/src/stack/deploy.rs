//! `docker stack deploy`: deploy a new stack or update an existing stack.
//!
//! Docker: `cli/command/stack/{deploy,loader,swarm}`; the file's format is in `compose::stack`.
//! Networks are made before secrets, configs and services are looked at, so a mistake in those
//! leaves the networks behind, as with Docker.

use super::files::{self, Purpose};
use super::{NAMESPACE, NO_ORCHESTRATOR, ORCHESTRATOR, check, convert, rm};
use crate::DeployEvent;
use crate::prelude::*;
use crate::service::options::{self, FileKind};
use crate::wording::swarm as wording;
use api::{Annotations, ApiError, ConfigSpec, FileReference, Labels, SecretSpec, ServiceSpec};
use compose::stack::Project;
use compose::{Dict, value};
use serde_json::Value;

static FLAGS: &[Flag] = &[
    files::FLAG,
    short(
        'd',
        "detach",
        Kind::Bool,
        "Exit immediately instead of waiting for the stack services to converge \
         (default true)",
    )
    .since(Release::V29),
    ORCHESTRATOR,
    NO_ORCHESTRATOR,
    flag("prune", Kind::Bool, "Prune services that are no longer referenced"),
    short('q', "quiet", Kind::Bool, "Suppress progress output").since(Release::V29),
    flag(
        "resolve-image",
        Kind::Str,
        "Query the registry to resolve image digest and supported platforms \
         (\"always\"|\"changed\"|\"never\") (default \"always\")",
    ),
    flag("with-registry-auth", Kind::Bool, "Send registry authentication details to Swarm agents"),
];

pub(crate) const COMMAND: Command = Command {
    path: "stack deploy",
    usage: "[OPTIONS] STACK",
    short: "Deploy a new stack or update an existing stack",
    aliases: &["up"],
    args: Args::Exactly(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (stack, quiet) = (parsed.arg(0).to_owned(), parsed.bool("quiet"));
    check(cx, parsed, std::slice::from_ref(&stack))?;
    let project = cx.once(|cx| load(cx, parsed))?;
    let resolve = parsed.get("resolve-image").unwrap_or("always");
    if !matches!(resolve, "always" | "changed" | "never") {
        let why = format!("Invalid option {resolve} for flag --resolve-image");
        return fail(wording::sentence(cx.release(), &why));
    }
    if !parsed.changed("detach") {
        cx.err(wording::in_background(cx.release()));
    }
    if !objects::info(cx)?.swarm.control_available {
        return fail(
            "this node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm \
             join\" to connect this node to swarm and try again",
        );
    }
    if parsed.bool("prune") {
        let keeps = |name: &str| {
            let own = name.strip_prefix(&format!("{stack}_")).unwrap_or(name);
            project.services.contains_key(own)
        };
        let old = services(cx, &stack)?;
        let gone = old.iter().filter(|service| !keeps(&service.spec.annotations.name));
        let mut parts: Vec<rm::Part> = gone.map(|service| rm::service(service)).collect();
        parts.sort_by(|a, b| a.name.cmp(&b.name));
        rm::remove(cx, parts)?;
    }
    let prepared = cx.once(|cx| prepare(cx, parsed, &stack, &project))?;
    let Prepared { names, specs, old } = &*prepared;
    let deployed = cx.each(names, |cx, name| {
        let found = names.iter().zip(specs).find(|(own, _)| *own == name);
        let Some((_, service)) = found else { return confused() };
        let id = deploy(cx, old, service, resolve)?;
        Ok(Ok(Some(Response::Created { id, warnings: Vec::new() })))
    })?;
    cx.deploys(DeployEvent::Sent);
    if super::detaches(parsed) {
        return Ok(());
    }
    let ids = deployed.into_iter().filter_map(|part| match part {
        Ok(Some(Response::Created { id, .. })) => Some(id),
        _ => None,
    });
    wait(cx, &ids.collect::<Vec<_>>(), quiet)
}

/// The services of a deployment.
struct Prepared {
    /// Their keys in the file, in the order in which they are deployed.
    names: Vec<String>,
    /// One for each name.
    specs: Vec<convert::Service>,
    /// Those that the stack has already.
    old: Vec<support::Rc<api::Service>>,
}

/// Makes the networks, secrets and configs, and the specs of the services that use them.
fn prepare(cx: &mut Cx<'_>, parsed: &Parsed, stack: &str, project: &Project) -> Flow<Prepared> {
    networks(cx, stack, project)?;
    secrets(cx, stack, &project.secrets)?;
    configs(cx, stack, &project.configs)?;
    let mut all = Vec::new();
    for (name, service) in &project.services {
        if let Value::Object(service) = service {
            let mut service = spec(cx, stack, name, service, project)?;
            crate::logins::attach(cx, parsed, &mut service.spec);
            all.push((name.clone(), service));
        }
    }
    all.sort_by_key(|(_, service)| cx.rank(&service.spec.annotations.name));
    let (names, specs) = all.into_iter().unzip();
    Ok(Prepared { names, specs, old: services(cx, stack)? })
}

/// Reads the files and says which of their options do nothing.
fn load(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow<Project> {
    let (files, project) = files::load(cx, parsed, Purpose::Deploy)?;
    cx.err(compose::stack::ignored(&files));
    if cx.release() >= Release::V29 {
        convert::check_images(cx.release(), &project)?;
    }
    cx.no_effect(|| crate::keys::of_stack(&project));
    Ok(project)
}

/// Waits for one service after the other.
fn wait(cx: &mut Cx<'_>, ids: &[String], quiet: bool) -> Flow {
    cx.taken();
    let parts = cx.each(ids, |cx, id| options::converge_as_part(cx, id, quiet))?;
    objects::end_parts(parts)
}

/// Fails with `failed to VERB KIND NAME: why`.
fn failed<T>(what: &str, name: &str, error: &ApiError) -> Flow<T> {
    fail(error_text(error).after(&format!("failed to {what} {name}: ")))
}

/// The services of a stack that are there.
fn services(cx: &mut Cx<'_>, stack: &str) -> Flow<Vec<support::Rc<api::Service>>> {
    let request = Request::ServiceList { filters: own(stack), status: false };
    match cx.ask(request)? {
        Response::Services(list) => Ok(list.into_iter().map(|(service, _)| service).collect()),
        _ => confused(),
    }
}

fn own(stack: &str) -> api::Filters {
    api::Filters::from([("label".to_owned(), [format!("{NAMESPACE}={stack}")].into())])
}

/// Checks the external networks that services name and makes the others.
fn networks(cx: &mut Cx<'_>, stack: &str, project: &Project) -> Flow {
    let mut names: Vec<&str> = Vec::new();
    for service in project.services.values().filter_map(Value::as_object) {
        for (name, _) in convert::attached(service) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
    }
    let mut specs = Vec::new();
    for name in names {
        let network = project.networks.get(name).and_then(Value::as_object);
        match network.filter(|network| value::flag(network, "external")) {
            Some(network) => external(cx, value::text(network, "name"))?,
            None => specs.push(convert::network(stack, name, project)),
        }
    }
    let Response::Networks(known) = cx.ask(Request::NetworkList { filters: own(stack) })? else {
        return confused();
    };
    specs.retain(|spec| !known.iter().any(|network| network.name == spec.annotations.name));
    specs.sort_by_key(|spec| cx.rank(&spec.annotations.name));
    for spec in specs {
        let name = spec.annotations.name.clone();
        cx.line(format!("Creating network {name}"));
        let request = Request::NetworkCreate { spec, scope: String::new(), check_duplicate: false };
        if let Err(error) = cx.try_ask(request)? {
            return failed("create network", &name, &error);
        }
    }
    Ok(())
}

fn external(cx: &mut Cx<'_>, name: &str) -> Flow {
    if !convert::is_user_defined(name) {
        return Ok(());
    }
    let request =
        Request::NetworkInspect { network: name.to_owned(), scope: String::new(), verbose: false };
    let declared = format!("network {} is declared as external, but", crate::values::quote(name));
    match cx.try_ask(request)? {
        Err(error) if error.is_not_found() => {
            cx.deploys(DeployEvent::Missing { noun: api::Noun::Network, name: name.to_owned() });
            fail(format!(
                "{declared} could not be found. You need to create a swarm-scoped network before \
                 the stack is deployed"
            ))
        }
        Err(error) => fail(error_text(&error)),
        Ok(Response::Network(network)) if network.scope != "swarm" => fail(format!(
            "{declared} it is not in the right scope: \"{}\" instead of \"swarm\"",
            network.scope
        )),
        Ok(_) => Ok(()),
    }
}

/// Secrets or configs of the file that are not external, with their contents.
fn contents<'a>(
    cx: &mut Cx<'_>,
    stack: &str,
    section: &'a Dict,
) -> Flow<Vec<(&'a Dict, Annotations, Vec<u8>)>> {
    let mut found = Vec::new();
    for (name, object) in section {
        let Value::Object(map) = object else { continue };
        if value::flag(map, "external") {
            continue;
        }
        let data = match value::text(map, "driver") {
            "" => objects::read(cx, value::text(map, "file"))?,
            _ => Vec::new(),
        };
        let name = value::scoped(stack, name, Some(object));
        let labels: Labels = convert::stack_labels(stack, map);
        found.push((map, Annotations { name, labels }, data));
    }
    found.sort_by_key(|(_, annotations, _)| cx.rank(&annotations.name));
    Ok(found)
}

fn secrets(cx: &mut Cx<'_>, stack: &str, section: &Dict) -> Flow {
    for (map, annotations, data) in contents(cx, stack, section)? {
        let name = annotations.name.clone();
        let spec = Box::new(SecretSpec {
            annotations,
            data,
            driver: value::text(map, "driver").to_owned(),
            templating: value::text(map, "template_driver").to_owned(),
        });
        let found = cx.try_ask(Request::SecretInspect { secret: name.clone() })?;
        let update = match found {
            Ok(Response::Secret(old)) => Some(Request::SecretUpdate {
                secret: old.id.to_string(),
                version: old.meta.version,
                spec: spec.clone(),
            }),
            Ok(_) => return confused(),
            Err(error) if error.is_not_found() => None,
            Err(error) => return fail(error_text(&error)),
        };
        write(cx, "secret", &name, update, Request::SecretCreate { spec })?;
    }
    Ok(())
}

fn configs(cx: &mut Cx<'_>, stack: &str, section: &Dict) -> Flow {
    for (map, annotations, data) in contents(cx, stack, section)? {
        let name = annotations.name.clone();
        let templating = value::text(map, "template_driver").to_owned();
        let spec = Box::new(ConfigSpec { annotations, data, templating });
        let found = cx.try_ask(Request::ConfigInspect { config: name.clone() })?;
        let update = match found {
            Ok(Response::Config(old)) => Some(Request::ConfigUpdate {
                config: old.id.to_string(),
                version: old.meta.version,
                spec: spec.clone(),
            }),
            Ok(_) => return confused(),
            Err(error) if error.is_not_found() => None,
            Err(error) => return fail(error_text(&error)),
        };
        write(cx, "config", &name, update, Request::ConfigCreate { spec })?;
    }
    Ok(())
}

/// Updates what is there, without a word, or creates it.
fn write(
    cx: &mut Cx<'_>,
    kind: &str,
    name: &str,
    update: Option<Request>,
    create: Request,
) -> Flow {
    let (verb, request) = match update {
        Some(update) => ("update", update),
        None => {
            cx.line(format!("Creating {kind} {name}"));
            ("create", create)
        }
    };
    match cx.try_ask(request)? {
        Ok(_) => Ok(()),
        Err(error) => failed(&format!("{verb} {kind}"), name, &error),
    }
}

/// A service's whole spec, with the ids of its secrets and configs.
fn spec(
    cx: &mut Cx<'_>,
    stack: &str,
    name: &str,
    service: &Dict,
    project: &Project,
) -> Flow<convert::Service> {
    let mut found = Vec::new();
    for (kind, known) in
        [(FileKind::Secret, &project.secrets), (FileKind::Config, &project.configs)]
    {
        let files = of_service(name, convert::files(stack, service, kind.word(), known))?;
        let mut files: Vec<FileReference> = of_service(name, options::with_ids(cx, files, kind)?)?;
        files.sort_by(|a, b| a.name.cmp(&b.name));
        found.push(files);
    }
    let mut service =
        of_service(name, convert::service(cx.release(), stack, name, service, project))?;
    let container = &mut service.spec.task_mut().container;
    container.configs = found.pop().unwrap_or_default();
    container.secrets = found.pop().unwrap_or_default();
    Ok(service)
}

fn of_service<T>(name: &str, result: Result<T, impl Into<Message>>) -> Flow<T> {
    result.or_else(|why| fail(why.into().after(&format!("service {name}: "))))
}

/// Creates a service or updates the one of its name, and gives its id.
fn deploy(
    cx: &mut Cx<'_>,
    old: &[support::Rc<api::Service>],
    service: &convert::Service,
    resolve: &str,
) -> Flow<String> {
    let (mut spec, refused) = (service.spec.clone(), &service.refused);
    cx.no_effect(|| crate::port_clashes::of_service(&spec));
    let name = spec.annotations.name.clone();
    let old = old.iter().find(|old| old.spec.annotations.name == name);
    let (verb, request) = match old {
        Some(old) => {
            cx.line(format!("Updating service {name} (id: {})", old.id));
            let query_registry = keep(&mut spec, &old.spec, resolve);
            let request = Request::ServiceUpdate {
                service: old.id,
                version: old.meta.version,
                spec: Box::new(spec),
                rollback: String::new(),
                query_registry,
            };
            ("update service", request)
        }
        None => {
            cx.line(format!("Creating service {name}"));
            let query_registry = resolve != "never";
            ("create service", Request::ServiceCreate { spec: Box::new(spec), query_registry })
        }
    };
    if let Some(why) = refused {
        return fail(format!("failed to {verb} {name}: Error response from daemon: {why}"));
    }
    match (cx.try_ask(request)?, old) {
        (Ok(response), Some(old)) => {
            options::warn(cx, &response);
            Ok(old.id.to_string())
        }
        // Docker does not print the warnings about a new service.
        (Ok(Response::Created { id, .. }), None) => Ok(id),
        (Ok(_), None) => confused(),
        (Err(error), _) => failed(verb, &name, &error),
    }
}

/// Takes over what a deployment does not change; gives whether the registry is to be asked.
fn keep(spec: &mut ServiceSpec, old: &ServiceSpec, resolve: &str) -> bool {
    let same = old.annotations.labels.get(convert::IMAGE) == Some(&spec.task.container.image);
    let task = spec.task_mut();
    task.force_update = old.task.force_update;
    if same && resolve != "always" {
        task.container.image.clone_from(&old.task.container.image);
    }
    resolve == "always" || (resolve == "changed" && !same)
}
