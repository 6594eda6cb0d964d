//! `docker stack deploy`: deploy a new stack or update an existing stack.
//!
//! Docker: `cli/command/stack/{deploy,loader,swarm}`; the file's format is in `compose::stack`.
//! Networks are made before secrets, configs and services are looked at, so a mistake in those
//! leaves the networks behind, as with Docker.

use super::{NAMESPACE, check, convert, rm};
use crate::prelude::*;
use crate::service::options;
use crate::service::options::FileKind;
use api::{Annotations, ApiError, ConfigSpec, FileReference, Labels, SecretSpec, ServiceSpec};
use compose::stack::{Host, Place, Project};
use compose::{Dict, value};
use serde_json::Value;

static FLAGS: &[Flag] = &[
    short(
        'c',
        "compose-file",
        Kind::Strings,
        "Path to a Compose file, or \"-\" to read from stdin",
    ),
    flag("orchestrator", Kind::Str, "Orchestrator to use (swarm|kubernetes|all)"),
    flag("prune", Kind::Bool, "Prune services that are no longer referenced"),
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

/// The machine's files for the loader; its warnings are printed as they come.
struct Machine<'a, 'b>(&'a mut Cx<'b>);

impl Host for Machine<'_, '_> {
    type Error = crate::script::Stop;

    fn read(&mut self, path: &str) -> Flow<Result<Vec<u8>, String>> {
        self.0.read_file(path)
    }

    fn warn(&mut self, text: String) {
        self.0.warning(&text);
    }
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let stack = parsed.arg(0).to_owned();
    check(cx, parsed, std::slice::from_ref(&stack))?;
    let project = cx.once(|cx| load(cx, &parsed.strings("compose-file")))?;
    let resolve = parsed.get("resolve-image").unwrap_or("always");
    if !matches!(resolve, "always" | "changed" | "never") {
        return fail(format!("Invalid option {resolve} for flag --resolve-image"));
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
    cx.each(names, |cx, name| {
        let found = names.iter().zip(specs).find(|(own, _)| *own == name);
        let Some((_, service)) = found else { return confused() };
        deploy(cx, old, service, resolve).map(|()| Ok(None))
    })?;
    Ok(())
}

/// The services of a deployment.
struct Prepared {
    /// Their keys in the file, in the order in which they are deployed.
    names: Vec<String>,
    /// One for each name.
    specs: Vec<convert::Service>,
    /// Those that the stack has already.
    old: Vec<share::Rc<api::Service>>,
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
fn load(cx: &mut Cx<'_>, files: &[String]) -> Flow<Project> {
    let Some(first) = files.first() else {
        return fail("Please specify a Compose file (with --compose-file)");
    };
    let path = compose::absolute(&cx.env.cwd, first);
    let dir = path.rsplit_once('/').map_or("/", |(dir, _)| if dir.is_empty() { "/" } else { dir });
    let mut dicts: Vec<Dict> = Vec::new();
    for file in files {
        dicts.push(Dict::clone(
            &*cx.once(|cx| Ok(compose::stack::parse(&objects::read(cx, file)?)?))?,
        ));
    }
    let vars = &cx.env.vars;
    let project = compose::stack::load(&dicts, &Place { dir, vars }, &mut Machine(cx))?;
    cx.err(compose::stack::ignored(&dicts));
    cx.no_effect(|| crate::keys::of_stack(&project));
    Ok(project)
}

/// Fails with `failed to VERB KIND NAME: why`.
fn failed<T>(what: &str, name: &str, error: &ApiError) -> Flow<T> {
    fail(format!("failed to {what} {name}: {}", error_text(error)))
}

/// The services of a stack that are there.
fn services(cx: &mut Cx<'_>, stack: &str) -> Flow<Vec<share::Rc<api::Service>>> {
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
        Err(error) if error.is_not_found() => fail(format!(
            "{declared} could not be found. You need to create a swarm-scoped network before the \
             stack is deployed"
        )),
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
    let mut service = of_service(name, convert::service(stack, name, service, project))?;
    let container = &mut service.spec.task_mut().container;
    container.configs = found.pop().unwrap_or_default();
    container.secrets = found.pop().unwrap_or_default();
    Ok(service)
}

fn of_service<T>(name: &str, result: Result<T, String>) -> Flow<T> {
    result.or_else(|why| fail(format!("service {name}: {why}")))
}

/// Creates a service or updates the one of its name.
fn deploy(
    cx: &mut Cx<'_>,
    old: &[share::Rc<api::Service>],
    service: &convert::Service,
    resolve: &str,
) -> Flow {
    let (mut spec, refused) = (service.spec.clone(), &service.refused);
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
    match cx.try_ask(request)? {
        Ok(response) => {
            // of a new service nobody hears them
            if old.is_some() {
                options::warn(cx, &response);
            }
            Ok(())
        }
        Err(error) => failed(verb, &name, &error),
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
