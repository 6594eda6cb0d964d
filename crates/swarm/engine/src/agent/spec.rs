//! The container that a task's spec means (moby `daemon/cluster/executor/container/container.go`),
//! and the templates a spec may hold.

use crate::engine::SHARED_NAMESPACE;
use api::{
    ContainerConfig, ContainerSpec, EndpointSettings, ErrorKind, GenericResource, HostConfig,
    Mount, MountKind, Network, NetworkId, NodeDescription, NodeId, PortBinding, PublishMode,
    Release, Task,
};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use support::Rc;

/// Checks a task's mounts (moby `daemon/cluster/executor/container/validate.go`).
pub(super) fn check_mounts(mounts: &[Mount]) -> Result<(), String> {
    for Mount { kind, source, target, .. } in mounts {
        if !target.starts_with('/') {
            return Err(format!("invalid mount target, must be an absolute path: {target}"));
        }
        let absolute = source.starts_with('/');
        match kind {
            MountKind::Bind if !absolute => {
                return Err(format!(
                    "invalid bind mount source, must be an absolute path: {source}"
                ));
            }
            MountKind::Volume if absolute => {
                return Err(format!(
                    "invalid volume mount source, must not be an absolute path: {source}"
                ));
            }
            MountKind::Bind | MountKind::Volume | MountKind::Tmpfs | MountKind::NamedPipe => {}
        }
    }
    Ok(())
}

/// What Linux does not have (moby `daemon_unix.go`), and what does not go with the machine's own
/// network (`container_operations.go`).
pub(super) fn check_platform(
    release: Release,
    task: &Task,
    networks: &BTreeMap<NetworkId, Rc<Network>>,
    starting: bool,
) -> Result<(), String> {
    let isolation = &task.spec.container.isolation;
    if matches!(isolation.as_str(), "process" | "hyperv") {
        return Err(format!("invalid isolation '{isolation}' on linux"));
    }
    let is_host = |id: &NetworkId| {
        networks.get(id).is_some_and(|n| n.predefined && n.spec.annotations.name == "host")
    };
    if task.networks.len() < 2 || !task.networks.iter().any(|on| is_host(&on.network)) {
        return Ok(());
    }
    let is_host_first = task.networks.first().is_some_and(|on| is_host(&on.network));
    match release {
        Release::V20_10 if is_host_first => Err(SHARED_NAMESPACE.to_owned()),
        Release::V20_10 => Err(ErrorKind::HostNetworkLater.worded(release)),
        // Newer engines create the container, and connect it only when it starts.
        Release::V29 | Release::V29_7 if starting => Err(format!(
            "starting container failed: failed to set up container networking: {SHARED_NAMESPACE}"
        )),
        Release::V29 | Release::V29_7 => Ok(()),
    }
}

/// Everything but its networks.
pub(super) fn container_config(
    task: &Task,
    node: NodeId,
    description: &NodeDescription,
) -> ContainerConfig {
    // Every field is named, so that the compiler asks where a new one goes.
    let ContainerSpec {
        image,
        labels,
        command,
        args,
        hostname,
        env,
        dir,
        user,
        groups,
        init,
        tty,
        open_stdin,
        read_only,
        stop_signal,
        mounts,
        hosts,
        dns,
        healthcheck,
        pids_limit,
        sysctls,
        capability_add,
        capability_drop,
        ulimits,
        oom_score_adj,
        // The agent reads these elsewhere, or nothing here depends on them.
        registry_auth: _,
        privileges: _,
        stop_grace_period_ns: _,
        secrets: _,
        configs: _,
        isolation: _,
    } = &task.spec.container;
    let seen = context(task, node, description);
    // the leader has seen that they are templates
    let expand =
        |text: &str| template::expand(text, &seen, false).unwrap_or_else(|_| text.to_owned());
    let variable = |entry: &String| {
        let (name, value) = entry.split_once('=')?;
        Some(format!("{name}={}", expand(value)))
    };
    let mut labels = labels.clone();
    labels.extend(task.annotations.labels.clone());
    let service = task.service_id.map(|id| id.to_string()).unwrap_or_default();
    for (key, value) in [("", String::new()), (".id", task.id.to_string()), (".name", task.name())]
    {
        labels.insert(format!("com.docker.swarm.task{key}"), value);
    }
    labels.insert("com.docker.swarm.node.id".into(), node.to_string());
    labels.insert("com.docker.swarm.service.id".into(), service);
    labels.insert("com.docker.swarm.service.name".into(), task.service_annotations.name.clone());
    let mut mounts = mounts.clone();
    for mount in &mut mounts {
        if mount.kind == MountKind::Volume || mount.kind == MountKind::Bind {
            mount.source = expand(&mount.source);
            mount.target = expand(&mount.target);
        }
    }
    let driver = task.log_driver.as_ref().or(task.spec.log_driver.as_ref());
    let limits = &task.spec.limits;
    ContainerConfig {
        image: image.clone(),
        cmd: args.clone(),
        entrypoint: (!command.is_empty()).then(|| command.clone()),
        env: env.iter().filter_map(variable).chain(resources(task)).collect(),
        labels,
        hostname: expand(hostname),
        working_dir: dir.clone(),
        user: user.clone(),
        tty: *tty,
        open_stdin: *open_stdin,
        stop_signal: stop_signal.clone(),
        healthcheck: healthcheck.clone(),
        host: HostConfig {
            mounts,
            port_bindings: host_ports(task),
            network_mode: "default".to_owned(),
            read_only: *read_only,
            init: *init,
            memory_bytes: limits.memory_bytes,
            nano_cpus: limits.nano_cpus,
            pids_limit: *pids_limit,
            dns: dns.nameservers.clone(),
            dns_search: dns.search.clone(),
            extra_hosts: hosts.iter().filter_map(|entry| host_entry(entry)).collect(),
            cap_add: capability_add.clone(),
            cap_drop: capability_drop.clone(),
            sysctls: sysctls.clone(),
            log_driver: driver.map(|driver| driver.name.clone()).unwrap_or_default(),
            log_options: driver.map(|driver| driver.options.clone()).unwrap_or_default(),
            dns_options: dns.options.clone(),
            group_add: groups.clone(),
            ulimits: ulimits.clone(),
            oom_score_adj: *oom_score_adj,
            ..HostConfig::default()
        },
        ..ContainerConfig::default()
    }
}

/// Which resources of its node a task was given: `DOCKER_RESOURCE_GPU=a,b`.
fn resources(task: &Task) -> Vec<String> {
    let mut kinds: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for resource in &task.assigned_generic_resources {
        let (kind, value) = match resource {
            GenericResource::Discrete { kind, value } => (kind, value.to_string()),
            GenericResource::Named { kind, value } => (kind, value.clone()),
        };
        kinds.entry(kind.to_ascii_uppercase()).or_default().push(value);
    }
    let all = kinds.into_iter();
    all.map(|(kind, values)| format!("DOCKER_RESOURCE_{kind}={}", values.join(","))).collect()
}

/// SwarmKit keeps `ADDRESS NAME`, the engine takes `NAME:ADDRESS`.
fn host_entry(entry: &str) -> Option<String> {
    match entry.split_once(' ') {
        Some((addr, name)) => Some(format!("{name}:{addr}")),
        None => entry.contains(':').then(|| entry.to_owned()),
    }
}

fn host_ports(task: &Task) -> BTreeMap<(u16, api::Protocol), Vec<PortBinding>> {
    let mut all: BTreeMap<_, Vec<PortBinding>> = BTreeMap::new();
    for port in task.ports.iter().filter(|port| port.publish_mode == PublishMode::Host) {
        let host_port = match port.published_port {
            0 => String::new(),
            number => number.to_string(),
        };
        let binding = PortBinding { host_ip: String::new(), host_port };
        all.entry((port.target_port, port.protocol)).or_default().push(binding);
    }
    all
}

/// The task's networks with the addresses that the allocator gave it. Without any it stands on
/// docker0.
pub(super) fn attach_networks(
    config: &mut ContainerConfig,
    task: &Task,
    networks: &BTreeMap<NetworkId, Rc<Network>>,
) {
    for attachment in &task.networks {
        let Some(network) = networks.get(&attachment.network) else {
            continue;
        };
        let name = network.spec.annotations.name.clone();
        if network.predefined {
            config.host.network_mode = name;
            return;
        }
        let addr = attachment.addresses.first().map(String::as_str).unwrap_or_default();
        let (ip, bits) = addr.split_once('/').unwrap_or((addr, "24"));
        let mut aliases = attachment.aliases.clone();
        // Only gossip spreads the names of a service, and only on overlays.
        aliases.retain(|alias| network.is_overlay() && !alias.is_empty());
        let endpoint = EndpointSettings {
            network_id: network.id.to_string(),
            fixed_ip: ip.to_owned(),
            ip_prefix_len: bits.parse().unwrap_or(24),
            aliases,
            ..EndpointSettings::default()
        };
        config.endpoints.insert(name, endpoint);
    }
}

/// The part of a task that its templates see (SwarmKit `template/context.go`).
pub(super) fn context(task: &Task, node: NodeId, description: &NodeDescription) -> Value {
    let service = task.service_id.map(|id| id.to_string()).unwrap_or_default();
    let slot = if task.slot == 0 { node.to_string() } else { task.slot.to_string() };
    let platform = &description.platform;
    json!({
        "Service": { "ID": service, "Name": task.service_annotations.name,
            "Labels": task.service_annotations.labels },
        "Node": { "ID": node.as_str(), "Hostname": description.hostname,
            "Platform": { "Architecture": platform.architecture, "OS": platform.os } },
        "Task": { "ID": task.id.as_str(), "Name": task.name(), "Slot": slot },
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mounts_of_a_task_are_checked_before_the_engine_sees_them() {
        let check = |kind, source: &str, target: &str| {
            let mount = api::Mount {
                kind,
                source: source.into(),
                target: target.into(),
                ..Default::default()
            };
            check_mounts(&[mount]).err().unwrap_or_default()
        };
        use api::MountKind::{Bind, Volume};
        assert_eq!(check(Bind, "/a", "/x"), "");
        assert_eq!(
            check(Bind, "rel", "/x"),
            "invalid bind mount source, must be an absolute path: rel"
        );
        assert_eq!(check(Bind, "", "/x"), "invalid bind mount source, must be an absolute path: ");
        assert_eq!(
            check(Volume, "v", "rel"),
            "invalid mount target, must be an absolute path: rel"
        );
        assert_eq!(
            check(Volume, "/v", "/x"),
            "invalid volume mount source, must not be an absolute path: /v"
        );
    }
}
