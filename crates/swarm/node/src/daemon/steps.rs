//! Swarm calls, one step after the other: from what is known to what is needed next.

#![allow(
    clippy::wildcard_enum_match_arm,
    reason = "each function looks at one family of requests; the others are not its business"
)]

use super::networks::network;
use super::resolve::resolve;
use super::{Learned, Next, SwarmCall, filter, texts};
use api::{
    ApiError, ControlRequest, Filters, Network, NetworkResource, NetworkSpec, Node, NodeId,
    Reachability, Release, Request, Response, Service, ServiceMode, ServiceStatus, Task, TaskState,
};
use engine::registry::Reference;
use support::Rc;

/// Whether a request is the swarm's business (at least in part).
pub(crate) fn concerns_swarm(request: &Request, active_manager: bool) -> bool {
    match request {
        Request::SwarmInspect
        | Request::SwarmUpdate { .. }
        | Request::SwarmUnlockKey
        | Request::NodeList { .. }
        | Request::NodeInspect { .. }
        | Request::NodeUpdate { .. }
        | Request::NodeRemove { .. }
        | Request::ServiceList { .. }
        | Request::ServiceInspect { .. }
        | Request::ServiceCreate { .. }
        | Request::ServiceUpdate { .. }
        | Request::ServiceRemove { .. }
        | Request::ServiceLogs { .. }
        | Request::TaskList { .. }
        | Request::TaskInspect { .. }
        | Request::SecretList { .. }
        | Request::SecretInspect { .. }
        | Request::SecretCreate { .. }
        | Request::SecretUpdate { .. }
        | Request::SecretRemove { .. }
        | Request::ConfigList { .. }
        | Request::ConfigInspect { .. }
        | Request::ConfigCreate { .. }
        | Request::ConfigUpdate { .. }
        | Request::ConfigRemove { .. }
        | Request::SwarmLeave { .. }
        | Request::Info => true,
        // A manager checks the name of any new network against the swarm's.
        Request::NetworkCreate { spec, scope, .. } => {
            active_manager || spec.driver == "overlay" || scope == "swarm"
        }
        Request::NetworkInspect { .. } => true,
        Request::NetworkRemove { .. } => true,
        Request::NetworkList { .. } | Request::NetworkPrune { .. } => active_manager,
        _ => false,
    }
}

/// Whether a network to be made is one of the swarm.
pub(super) fn is_swarms(spec: &NetworkSpec, scope: &str) -> bool {
    spec.driver == "overlay" || scope == "swarm" || spec.ingress
}

/// Whether every machine answers a request, in a swarm or not.
pub(crate) fn works_without_manager(request: &Request) -> bool {
    matches!(
        request,
        Request::Info
            | Request::NetworkList { .. }
            | Request::NetworkInspect { .. }
            | Request::NetworkRemove { .. }
            | Request::NetworkPrune { .. }
            | Request::NetworkCreate { .. }
    )
}

/// Whether a request fails when the swarm does not answer.
fn needs_swarm(request: &Request) -> bool {
    match request {
        Request::Info
        | Request::SwarmLeave { .. }
        | Request::NetworkList { .. }
        | Request::NetworkPrune { .. } => false,
        Request::NetworkCreate { spec, scope, .. } => is_swarms(spec, scope),
        _ => true,
    }
}

pub(super) type Step = Result<Next, ApiError>;

/// The next step of a call.
pub(crate) fn next(release: Release, call: &SwarmCall, active: bool, own: Option<NodeId>) -> Next {
    let learned = &call.learned;
    if let Some(error) = &learned.refused
        && needs_swarm(&call.request)
    {
        return Next::Answer(Err(error.clone()));
    }
    let step = match &call.request {
        Request::SwarmInspect | Request::SwarmUpdate { .. } | Request::SwarmUnlockKey => {
            swarm(&call.request, learned)
        }
        Request::SwarmLeave { .. } => leave(learned),
        Request::NodeList { .. }
        | Request::NodeInspect { .. }
        | Request::NodeUpdate { .. }
        | Request::NodeRemove { .. } => node(release, &call.request, learned),
        Request::ServiceCreate { .. } | Request::ServiceUpdate { .. } => {
            write_service(release, call)
        }
        Request::ServiceList { .. }
        | Request::ServiceInspect { .. }
        | Request::ServiceRemove { .. }
        | Request::ServiceLogs { .. } => service(release, &call.request, learned),
        Request::TaskList { filters } => tasks(release, filters, learned),
        Request::TaskInspect { task } => task_inspect(task, learned),
        Request::SecretList { .. }
        | Request::SecretInspect { .. }
        | Request::SecretCreate { .. }
        | Request::SecretUpdate { .. }
        | Request::SecretRemove { .. } => secret(release, &call.request, learned),
        Request::ConfigList { .. }
        | Request::ConfigInspect { .. }
        | Request::ConfigCreate { .. }
        | Request::ConfigUpdate { .. }
        | Request::ConfigRemove { .. } => config(release, &call.request, learned),
        Request::NetworkList { .. }
        | Request::NetworkInspect { .. }
        | Request::NetworkCreate { .. }
        | Request::NetworkRemove { .. }
        | Request::NetworkPrune { .. } => {
            network(release, &call.request, learned, active, own.is_some())
        }
        Request::Info => Ok(info(learned, active)),
        other => Ok(Next::Local(other.clone())),
    };
    step.unwrap_or_else(|error| Next::Answer(Err(error)))
}

/// Gives a list that the call has learned, or returns the step that asks the leader for it.
macro_rules! list {
    ($learned:expr, $field:ident, $ask:ident) => {
        match &$learned.$field {
            Some(list) => list,
            None => return Ok(Next::Ask(ControlRequest::$ask)),
        }
    };
}
pub(super) use list;

pub(super) fn answer(response: Response) -> Step {
    Ok(Next::Answer(Ok(response)))
}

pub(super) fn created(id: &str, warnings: Vec<String>) -> Step {
    answer(Response::Created { id: id.to_owned(), warnings })
}

fn swarm(request: &Request, learned: &Learned) -> Step {
    match request {
        Request::SwarmUpdate {
            version,
            spec,
            rotate_worker_token,
            rotate_manager_token,
            rotate_manager_unlock_key,
        } => {
            if learned.done.is_some() {
                return answer(Response::Done);
            }
            Ok(Next::Ask(ControlRequest::UpdateCluster {
                version: *version,
                spec: spec.clone(),
                rotate_worker_token: *rotate_worker_token,
                rotate_manager_token: *rotate_manager_token,
                rotate_manager_unlock_key: *rotate_manager_unlock_key,
            }))
        }
        Request::SwarmUnlockKey => match &learned.unlock_key {
            Some(key) => answer(Response::UnlockKey(key.clone())),
            None => Ok(Next::Ask(ControlRequest::GetUnlockKey)),
        },
        _ => match &learned.cluster {
            Some(cluster) => answer(Response::Cluster(Rc::clone(cluster))),
            None => Ok(Next::Ask(ControlRequest::GetCluster)),
        },
    }
}

fn node(release: Release, request: &Request, learned: &Learned) -> Step {
    if learned.done.is_some() {
        return answer(Response::Done);
    }
    match request {
        Request::NodeList { filters } => {
            filter::check_nodes(release, filters)?;
            let all = list!(learned, nodes, ListNodes);
            let found = all.iter().filter(|n| filter::node(filters, n)).cloned().collect();
            answer(Response::Nodes(found))
        }
        Request::NodeInspect { node } => {
            let all = list!(learned, nodes, ListNodes);
            answer(Response::Node(Rc::clone(resolve(all, node)?)))
        }
        Request::NodeUpdate { node, version, spec } => Ok(Next::Ask(ControlRequest::UpdateNode {
            id: *node,
            version: *version,
            spec: spec.clone(),
        })),
        Request::NodeRemove { node, force } => {
            let all = list!(learned, nodes, ListNodes);
            let id = resolve(all, node)?.id;
            Ok(Next::Ask(ControlRequest::RemoveNode { id, force: *force }))
        }
        _ => answer(Response::Done),
    }
}

/// Refuses to let an active manager leave without `--force`. The warning depends on how many
/// managers are reachable, which only the leader knows (moby `daemon/cluster/swarm.go`,
/// `managerStats`).
fn leave(learned: &Learned) -> Step {
    let status = |node: &Rc<Node>| Some(node.manager_status.as_ref()?.reachability);
    let reachability = match (&learned.nodes, &learned.refused) {
        (Some(nodes), _) => {
            let managers: Vec<Reachability> = nodes.iter().filter_map(status).collect();
            let of = |what| managers.iter().filter(|is| **is == what).count();
            Some((of(Reachability::Reachable), of(Reachability::Unreachable)))
        }
        (None, Some(_)) => None,
        (None, None) => return Ok(Next::Ask(ControlRequest::ListNodes)),
    };
    Err(texts::leave_warning(reachability))
}

fn service(release: Release, request: &Request, learned: &Learned) -> Step {
    match request {
        Request::ServiceList { filters, status } => {
            filter::check_services(release, filters)?;
            let all = list!(learned, services, ListServices);
            let found: Vec<_> = all.iter().filter(|s| filter::service(filters, s)).collect();
            if !status {
                let list = found.into_iter().map(|s| (Rc::clone(s), None)).collect();
                return answer(Response::Services(list));
            }
            let tasks = list!(learned, tasks, ListTasks);
            let with = |s: &Rc<Service>| (Rc::clone(s), Some(service_status(s, tasks.iter())));
            answer(Response::Services(found.into_iter().map(with).collect()))
        }
        Request::ServiceInspect { service, insert_defaults } => {
            let all = list!(learned, services, ListServices);
            let found = resolve(all, service)?;
            let found =
                if *insert_defaults { api::defaults::insert(found) } else { Rc::clone(found) };
            answer(Response::Service(found))
        }
        Request::ServiceRemove { service } => {
            if learned.done.is_some() {
                return answer(Response::Done);
            }
            let all = list!(learned, services, ListServices);
            Ok(Next::Ask(ControlRequest::RemoveService(resolve(all, service)?.id)))
        }
        Request::ServiceLogs { service, options } => {
            if learned.subscribed {
                return Ok(Next::Stream);
            }
            let all = list!(learned, services, ListServices);
            let (mut services, mut tasks) = (Vec::new(), Vec::new());
            match resolve(all, service) {
                Ok(found) => services.push(found.id),
                Err(error) => {
                    let all = list!(learned, tasks, ListTasks);
                    match resolve(all, service) {
                        Ok(found) => tasks.push(found.id),
                        Err(_) => return Err(error),
                    }
                }
            }
            Ok(Next::Ask(ControlRequest::SubscribeLogs {
                services,
                tasks,
                options: options.clone(),
            }))
        }
        _ => answer(Response::Done),
    }
}

/// Counts for `docker service ls` (SwarmKit `controlapi.ListServiceStatuses`).
#[must_use]
pub fn service_status<'t>(
    service: &Service,
    tasks: impl Iterator<Item = &'t Rc<Task>>,
) -> ServiceStatus {
    let mut status = ServiceStatus::default();
    let iteration = service.job_status.as_ref().map(|j| j.job_iteration);
    let (mut counted, mut job) = (false, false);
    match service.spec.mode {
        ServiceMode::Replicated { replicas } => status.desired_tasks = replicas,
        ServiceMode::Global => counted = true,
        ServiceMode::ReplicatedJob { max_concurrent, .. } => {
            status.desired_tasks = max_concurrent;
            job = true;
        }
        ServiceMode::GlobalJob => (counted, job) = (true, true),
    }
    for task in tasks.filter(|t| t.service_id == Some(service.id)) {
        if job && task.job_iteration != iteration {
            continue;
        }
        if task.status.state == TaskState::Running {
            status.running_tasks += 1;
        }
        if job && task.status.state == TaskState::Complete {
            status.completed_tasks += 1;
        }
        let wanted = task.desired_state == TaskState::Running
            || (job
                && task.desired_state == TaskState::Complete
                && task.status.state != TaskState::Complete);
        if counted && wanted {
            status.desired_tasks += 1;
        }
    }
    status
}

fn write_service(release: Release, call: &SwarmCall) -> Step {
    let learned = &call.learned;
    let (spec, query) = match &call.request {
        Request::ServiceCreate { spec, query_registry }
        | Request::ServiceUpdate { spec, query_registry, .. } => (spec, *query_registry),
        _ => return answer(Response::Done),
    };
    let mut spec = spec.clone();
    let mut warnings = Vec::new();
    let image = &spec.task.container.image;
    let wanted = Reference::parse_as(release, image).ok();
    // Which capitals are allowed depends on the release, which the manager does not know.
    if wanted.is_none() && Reference::parse(&image.to_lowercase()).is_ok() {
        let kind = Some(Box::new(api::ErrorKind::UppercaseRepository(image.clone())));
        return Err(ApiError { kind, ..manager::invalid_image(image) });
    }
    // An image without a tag gets the default one, also in the warning and in the spec (docker's
    // client library, `imageWithTagString`).
    let wanted = wanted.map(Reference::with_default_tag);
    if let Some(reference) = &wanted {
        spec.task_mut().container.image = reference.familiar();
    }
    if query && let Some(reference) = wanted {
        let container = &spec.task.container;
        let (image, auth) = (container.image.clone(), container.registry_auth.clone());
        match learned.digest.as_ref().map(Result::as_deref) {
            None => return Ok(Next::Registry(Request::DistributionInspect { image, auth })),
            Some(Ok(Response::Distribution { digest, platforms })) => {
                let pinned = Reference { digest: Some(*digest), ..reference };
                spec.task_mut().container.image = pinned.familiar();
                spec.task_mut().placement.platforms.clone_from(platforms);
            }
            Some(_) => warnings.push(texts::digest_warning(&image)),
        }
    }
    if let Some(id) = &learned.done {
        return created(id, warnings);
    }
    if !spec.task.networks.is_empty() {
        let networks = list!(learned, networks, ListNetworks);
        if learned.local.is_none() {
            return Ok(Next::Local(Request::NetworkList { filters: Filters::new() }));
        }
        let local = local_networks(learned);
        for attachment in &mut spec.task_mut().networks {
            attachment.target = service_network(networks, local, &attachment.target)?;
        }
    }
    if let Some(name) = &call.name {
        spec.annotations_mut().name.clone_from(name);
    }
    Ok(Next::Ask(match &call.request {
        Request::ServiceUpdate { service, version, rollback, .. } => {
            ControlRequest::UpdateService {
                id: *service,
                version: *version,
                spec,
                rollback: rollback == "previous",
            }
        }
        _ => ControlRequest::CreateService(spec),
    }))
}

pub(super) fn local_networks(learned: &Learned) -> &[NetworkResource] {
    match learned.local.as_ref().map(|r| r.as_ref().map(Box::as_ref)) {
        Some(Ok(Response::Networks(list))) => list,
        Some(Ok(_) | Err(_)) | None => &[],
    }
}

/// The id of the network a service wants (moby `populateNetworkID`).
fn service_network(
    networks: &[Rc<Network>],
    local: &[NetworkResource],
    target: &str,
) -> Result<String, ApiError> {
    match resolve(networks, target) {
        Ok(found) => Ok(found.id.to_string()),
        Err(error) => {
            let here = local.iter().find(|n| n.id == target || n.name == target);
            match here {
                // Every swarm knows `host` and `bridge` by their names.
                Some(here) if matches!(here.name.as_str(), "bridge" | "host" | "none") => {
                    resolve(networks, &here.name).map(|n| n.id.to_string())
                }
                Some(here) if here.scope != "swarm" => Err(ApiError::new(
                    403,
                    format!(
                        "The network {} cannot be used with services. Only networks scoped to \
                         the swarm can be used, such as those created with the overlay driver.",
                        here.name
                    ),
                )),
                Some(_) | None => Err(error),
            }
        }
    }
}

fn tasks(release: Release, filters: &Filters, learned: &Learned) -> Step {
    filter::check_tasks(release, filters)?;
    let mut filters = filters.clone();
    if let Some(wanted) = filters.get("service").cloned() {
        let all = list!(learned, services, ListServices);
        let ids: Result<_, _> =
            wanted.iter().map(|w| resolve(all, w).map(|s| s.id.to_string())).collect();
        filters.insert("service".into(), ids?);
    }
    if let Some(wanted) = filters.get("node").cloned() {
        let all = list!(learned, nodes, ListNodes);
        let ids: Result<_, _> =
            wanted.iter().map(|w| resolve(all, w).map(|n| n.id.to_string())).collect();
        filters.insert("node".into(), ids?);
    }
    let fresh_only = filters.get("_up-to-date").is_some_and(|v| v.contains("true"));
    if fresh_only {
        let _ = list!(learned, services, ListServices);
        let _ = list!(learned, nodes, ListNodes);
    }
    let all = list!(learned, tasks, ListTasks);
    let services = learned.services.as_deref().unwrap_or_default();
    let nodes = learned.nodes.as_deref().unwrap_or_default();
    let found = all
        .iter()
        // Tasks that only hold a plain container's place on a network are not listed (moby
        // `daemon/cluster/tasks.go`, `GetTasks`).
        .filter(|t| t.spec.attachment.is_none() && filter::task(&filters, t))
        .filter(|t| !fresh_only || up_to_date(t, services, nodes))
        .cloned()
        .collect();
    answer(Response::Tasks(found))
}

/// Whether a task was made for its service's present spec, on a node that fits it (SwarmKit
/// `manager/controlapi/task.go`).
fn up_to_date(task: &Task, services: &[Rc<Service>], nodes: &[Rc<Node>]) -> bool {
    let service = services.iter().find(|s| Some(s.id) == task.service_id);
    let node = nodes.iter().find(|node| Some(node.id) == task.node_id);
    service.is_some_and(|service| !manager::is_task_dirty(service, task, node))
}

fn task_inspect(task: &str, learned: &Learned) -> Step {
    let all = list!(learned, tasks, ListTasks);
    let task = Rc::clone(resolve(all, task)?);
    let networks = list!(learned, networks, ListNetworks).iter();
    let networks = networks.filter(|n| task.networks.iter().any(|on| on.network == n.id));
    answer(Response::Task(Rc::clone(&task), networks.cloned().collect()))
}

fn secret(release: Release, request: &Request, learned: &Learned) -> Step {
    if let Some(id) = &learned.done {
        return match request {
            Request::SecretCreate { .. } => created(id, Vec::new()),
            _ => answer(Response::Done),
        };
    }
    match request {
        Request::SecretList { filters } => {
            filter::check(release, filters, filter::SECRETS)?;
            let all = list!(learned, secrets, ListSecrets);
            let found = all.iter().filter(|s| filter::secret(filters, s)).cloned().collect();
            answer(Response::Secrets(found))
        }
        Request::SecretCreate { spec } => Ok(Next::Ask(ControlRequest::CreateSecret(spec.clone()))),
        Request::SecretInspect { secret } => {
            let all = list!(learned, secrets, ListSecrets);
            answer(Response::Secret(Rc::clone(resolve(all, secret)?)))
        }
        Request::SecretUpdate { secret, version, spec } => {
            let all = list!(learned, secrets, ListSecrets);
            let id = resolve(all, secret)?.id;
            let (version, spec) = (*version, spec.clone());
            Ok(Next::Ask(ControlRequest::UpdateSecret { id, version, spec }))
        }
        Request::SecretRemove { secret } => {
            let all = list!(learned, secrets, ListSecrets);
            Ok(Next::Ask(ControlRequest::RemoveSecret(resolve(all, secret)?.id)))
        }
        _ => answer(Response::Done),
    }
}

fn config(release: Release, request: &Request, learned: &Learned) -> Step {
    if let Some(id) = &learned.done {
        return match request {
            Request::ConfigCreate { .. } => created(id, Vec::new()),
            _ => answer(Response::Done),
        };
    }
    match request {
        Request::ConfigList { filters } => {
            filter::check(release, filters, filter::CONFIGS)?;
            let all = list!(learned, configs, ListConfigs);
            let found = all.iter().filter(|c| filter::config(filters, c)).cloned().collect();
            answer(Response::Configs(found))
        }
        Request::ConfigCreate { spec } => Ok(Next::Ask(ControlRequest::CreateConfig(spec.clone()))),
        Request::ConfigInspect { config } => {
            let all = list!(learned, configs, ListConfigs);
            answer(Response::Config(Rc::clone(resolve(all, config)?)))
        }
        Request::ConfigUpdate { config, version, spec } => {
            let all = list!(learned, configs, ListConfigs);
            let id = resolve(all, config)?.id;
            let (version, spec) = (*version, spec.clone());
            Ok(Next::Ask(ControlRequest::UpdateConfig { id, version, spec }))
        }
        Request::ConfigRemove { config } => {
            let all = list!(learned, configs, ListConfigs);
            Ok(Next::Ask(ControlRequest::RemoveConfig(resolve(all, config)?.id)))
        }
        _ => answer(Response::Done),
    }
}

fn info(learned: &Learned, active: bool) -> Next {
    if learned.local.is_none() {
        return Next::Local(Request::Info);
    }
    if active && learned.refused.is_none() {
        if learned.cluster.is_none() {
            return Next::Ask(ControlRequest::GetCluster);
        }
        if learned.nodes.is_none() {
            return Next::Ask(ControlRequest::ListNodes);
        }
    }
    Next::Answer(match &learned.local {
        Some(result) => result.clone().map(|r| *r),
        None => Ok(Response::Done),
    })
}
