//! `--filter` as the daemon understands it (moby `daemon/cluster/filters.go`, SwarmKit's list
//! calls): which keys there are, and what they match.

use super::texts::invalid;
use api::{
    ApiError, Config, ErrorKind, Filters, Labels, Network, NetworkResource, Node, NodeRole,
    Release, Secret, Service, ServiceMode, Task, TaskState,
};

/// Refuses keys that this list does not know.
pub(crate) fn check(
    release: Release,
    filters: &Filters,
    accepted: &[&str],
) -> Result<(), ApiError> {
    match filters.keys().find(|key| !accepted.contains(&key.as_str())) {
        Some(key) => Err(ApiError::of(400, ErrorKind::InvalidFilter(key.clone()), release)),
        None => Ok(()),
    }
}

/// Whether any value of a key passes the test. A key that is absent lets everything pass.
fn any(filters: &Filters, key: &str, test: impl Fn(&str) -> bool) -> bool {
    filters.get(key).is_none_or(|values| values.iter().any(|v| test(v)))
}

/// Whether an object has all the labels that a key asks for, each as `k` or `k=v` (SwarmKit's
/// `checkFilterLabels`).
fn labels(filters: &Filters, key: &str, have: &Labels) -> bool {
    filters.get(key).is_none_or(|values| values.iter().all(|wanted| has_label(have, wanted)))
}

fn has_label(have: &Labels, wanted: &str) -> bool {
    match wanted.split_once('=') {
        Some((k, v)) => have.get(k).is_some_and(|h| v.is_empty() || h == v),
        None => have.contains_key(wanted),
    }
}

const NODE_KEYS: &[&str] = &["name", "id", "label", "node.label", "role", "membership"];

/// Checks the filters of `node ls`.
pub(crate) fn check_nodes(release: Release, filters: &Filters) -> Result<(), ApiError> {
    check(release, filters, NODE_KEYS)?;
    for role in filters.get("role").into_iter().flatten() {
        if !matches!(role.to_ascii_lowercase().as_str(), "worker" | "manager") {
            return Err(invalid(format!("Invalid role filter: '{role}'")));
        }
    }
    for word in filters.get("membership").into_iter().flatten() {
        if !matches!(word.to_ascii_lowercase().as_str(), "accepted" | "pending") {
            return Err(invalid(format!("Invalid membership filter: '{word}'")));
        }
    }
    Ok(())
}

/// Whether a node passes.
pub(crate) fn node(filters: &Filters, node: &Node) -> bool {
    let hostname = node.description.as_ref().map_or("", |d| d.hostname.as_str());
    let none = Labels::new();
    let engine = node.description.as_ref().map_or(&none, |d| &d.engine_labels);
    let membership = if node.spec.pending { "pending" } else { "accepted" };
    let role = match node.role {
        NodeRole::Worker => "worker",
        NodeRole::Manager => "manager",
    };
    any(filters, "name", |v| hostname.starts_with(v))
        && any(filters, "id", |v| node.id.as_str().starts_with(v))
        && any(filters, "role", |v| v.eq_ignore_ascii_case(role))
        && any(filters, "membership", |v| v.eq_ignore_ascii_case(membership))
        && labels(filters, "label", engine)
        && labels(filters, "node.label", &node.spec.annotations.labels)
}

/// Checks the filters of `service ls`.
pub(crate) fn check_services(release: Release, filters: &Filters) -> Result<(), ApiError> {
    // An unknown mode is no error; it matches nothing.
    check(release, filters, &["name", "id", "label", "mode", "runtime"])
}

/// Whether a service passes.
pub(crate) fn service(filters: &Filters, service: &Service) -> bool {
    let mode = match service.spec.mode {
        ServiceMode::Replicated { .. } => "replicated",
        ServiceMode::Global => "global",
        ServiceMode::ReplicatedJob { .. } => "replicated-job",
        ServiceMode::GlobalJob => "global-job",
    };
    any(filters, "name", |v| service.spec.annotations.name.starts_with(v))
        && any(filters, "id", |v| service.id.as_str().starts_with(v))
        && any(filters, "mode", |v| v == mode)
        && any(filters, "runtime", |v| v.is_empty() || v == "container")
        && labels(filters, "label", &service.spec.annotations.labels)
}

const STATES: &[TaskState] = &[
    TaskState::New,
    TaskState::Pending,
    TaskState::Assigned,
    TaskState::Accepted,
    TaskState::Preparing,
    TaskState::Ready,
    TaskState::Starting,
    TaskState::Running,
    TaskState::Complete,
    TaskState::Shutdown,
    TaskState::Failed,
    TaskState::Rejected,
    TaskState::Remove,
    TaskState::Orphaned,
];

/// Checks the filters of `service ps`, `node ps` and `stack ps`.
pub(crate) fn check_tasks(release: Release, filters: &Filters) -> Result<(), ApiError> {
    const KEYS: &[&str] =
        &["name", "id", "label", "service", "node", "desired-state", "_up-to-date", "runtime"];
    check(release, filters, KEYS)?;
    for word in filters.get("desired-state").into_iter().flatten() {
        if !STATES.iter().any(|s| s.as_str().eq_ignore_ascii_case(word)) {
            return Err(invalid(format!("Invalid desired-state filter: '{word}'")));
        }
    }
    Ok(())
}

/// Whether a task passes. The caller has replaced the values of `service` and `node` by ids.
pub(crate) fn task(filters: &Filters, task: &Task) -> bool {
    let service = task.service_id.map(|id| id.to_string()).unwrap_or_default();
    let node = task.node_id.map(|id| id.to_string()).unwrap_or_default();
    any(filters, "name", |v| task.name().starts_with(v))
        && any(filters, "id", |v| task.id.as_str().starts_with(v))
        && any(filters, "service", |v| service == v)
        && any(filters, "node", |v| node == v)
        && any(filters, "desired-state", |v| task.desired_state.as_str().eq_ignore_ascii_case(v))
        && any(filters, "runtime", |v| v.is_empty() || v == "container")
        && labels(filters, "label", &task.service_annotations.labels)
}

/// The filters of `config ls`.
pub(crate) const CONFIGS: &[&str] = &["name", "id", "label"];
/// The filters of `secret ls`.
pub(crate) const SECRETS: &[&str] = &["names", "name", "id", "label"];

fn file(filters: &Filters, id: &str, name: &str, have: &Labels) -> bool {
    any(filters, "names", |v| name == v)
        && any(filters, "name", |v| name.starts_with(v))
        && any(filters, "id", |v| id.starts_with(v))
        && labels(filters, "label", have)
}

/// Whether a secret passes.
pub(crate) fn secret(filters: &Filters, secret: &Secret) -> bool {
    let a = &secret.spec.annotations;
    file(filters, secret.id.as_str(), &a.name, &a.labels)
}

/// Whether a config passes.
pub(crate) fn config(filters: &Filters, config: &Config) -> bool {
    let a = &config.spec.annotations;
    file(filters, config.id.as_str(), &a.name, &a.labels)
}

/// Whether the filters of a prune select an object with these labels.
pub(crate) fn pruned(filters: &Filters, own: &Labels) -> bool {
    let mut kept = filters.get("label!").into_iter().flatten();
    labels(filters, "label", own) && !kept.any(|wanted| has_label(own, wanted))
}

/// Checks the filters of `network ls`.
pub(crate) fn check_networks(release: Release, filters: &Filters) -> Result<(), ApiError> {
    const KEYS: &[&str] = &["driver", "type", "name", "id", "label", "scope", "dangling"];
    check(release, filters, KEYS)?;
    for kind in filters.get("type").into_iter().flatten() {
        if !matches!(kind.as_str(), "builtin" | "custom") {
            return Err(invalid(format!("invalid filter: 'type'='{kind}'")));
        }
    }
    Ok(())
}

/// Whether a network of the swarm passes. The filter `name` must give the whole name, though a part
/// is enough for the engine's own networks.
pub(crate) fn network(filters: &Filters, network: &NetworkResource) -> bool {
    let builtin = matches!(network.name.as_str(), "bridge" | "host" | "none" | "default");
    any(filters, "driver", |v| network.driver == v)
        && any(filters, "name", |v| network.name == v)
        && any(filters, "id", |v| network.id.starts_with(v))
        && any(filters, "scope", |v| network.scope == v)
        && any(filters, "type", |v| (v == "builtin") == builtin)
        && any(filters, "dangling", |v| matches!(v, "true" | "1"))
        && labels(filters, "label", &network.labels)
}

/// A swarm's network as `docker network ls/inspect` shows it.
pub(crate) fn resource(network: &Network) -> NetworkResource {
    let spec = &network.spec;
    // SwarmKit drops the options of a network that each node makes for itself.
    let mut options =
        if network.is_overlay() { spec.driver_options.clone() } else { api::Labels::new() };
    options.extend(network.driver_state.clone());
    NetworkResource {
        id: network.id.to_string(),
        name: spec.annotations.name.clone(),
        created: network.meta.created_at,
        scope: "swarm".into(),
        // A network shows its driver only after the allocator has handled it.
        driver: match spec.driver.as_str() {
            "" | "overlay" if network.driver_state.is_empty() => String::new(),
            "" => "overlay".into(),
            named => named.to_owned(),
        },
        enable_ipv6: spec.ipv6,
        internal: spec.internal,
        attachable: spec.attachable,
        ingress: spec.ingress,
        ipam_driver: if spec.ipam_driver.is_empty() {
            "default".into()
        } else {
            spec.ipam_driver.clone()
        },
        ipam: network.ipam.clone(),
        options,
        labels: spec.annotations.labels.clone(),
        ..NetworkResource::default()
    }
}
