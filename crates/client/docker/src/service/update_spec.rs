//! The flags of `service update` laid over a spec (`updateService` of
//! `cli/command/service/update.go`).

use super::options::{self, ok};
use super::{parse, update::words};
use crate::flags::Parsed;
use crate::format::inspect::publish_mode;
use crate::objects::labels_from;
use crate::script::{Cx, Flow, fail};
use api::{GenericResource, Labels, LogDriver, PortConfig, ServiceMode, ServiceSpec};
use std::collections::BTreeSet;
use support::Rc;

/// Changes the spec in docker's order of checks.
pub(crate) fn update(cx: &mut Cx<'_>, parsed: &Parsed, spec: &mut ServiceSpec) -> Flow {
    labels(parsed, "label", &mut spec.annotations_mut().labels);
    container(cx, parsed, spec)?;
    let task = spec.task_mut();
    options::resources(parsed, "limit", &mut task.limits);
    options::resources(parsed, "reserve", &mut task.reservations);
    let generic = &mut task.reservations.generic;
    for added in options::generic_resources(&parsed.list("generic-resource-add"))? {
        generic.retain(|old| kind(old) != kind(&added));
        generic.push(added);
    }
    for removed in parsed.list("generic-resource-rm") {
        if !generic.iter().any(|resource| kind(resource) == removed) {
            return fail(format!("could not find generic-resource `{removed}` to remove it"));
        }
        generic.retain(|resource| kind(resource) != removed);
    }
    task.restart = ok(options::restart(parsed, task.restart.as_ref()))?;
    placement(parsed, spec);
    mode(parsed, spec)?;
    spec.update = ok(options::rollout(parsed, "update", spec.update.as_ref()))?;
    spec.rollback = ok(options::rollout(parsed, "rollback", spec.rollback.as_ref()))?;
    let endpoint = spec.endpoint_mut();
    endpoint.mode = ok(options::endpoint_mode(parsed, endpoint.mode))?;
    ports(parsed, &mut endpoint.ports);
    networks(cx, parsed, spec)?;
    if parsed.bool("force") {
        spec.task_mut().force_update += 1;
    }
    if let Some(name) = parsed.get("log-driver").filter(|name| !name.is_empty()) {
        let options = labels_from(&parsed.list("log-opt"));
        spec.task_mut().log_driver = Some(Rc::new(LogDriver { name: name.to_owned(), options }));
    }
    Ok(())
}

fn kind(resource: &GenericResource) -> &str {
    match resource {
        GenericResource::Discrete { kind, .. } | GenericResource::Named { kind, .. } => kind,
    }
}

/// `--X-rm`, then `--X-add` of a map.
fn labels(parsed: &Parsed, flag: &str, into: &mut Labels) {
    for key in parsed.list(&format!("{flag}-rm")) {
        into.remove(&key);
    }
    into.extend(labels_from(&parsed.list(&format!("{flag}-add"))));
}

/// `--X-add` and `--X-rm` of a list that docker keeps sorted.
fn list(parsed: &Parsed, flag: &str, into: &mut Vec<String>) {
    let added = parsed.list(&format!("{flag}-add"));
    let removed = parsed.list(&format!("{flag}-rm"));
    if added.is_empty() && removed.is_empty() {
        return;
    }
    into.extend(added);
    into.retain(|item| !removed.contains(item));
    into.sort();
    // a constraint or a group that is given twice stands there twice
    if flag.starts_with("dns") {
        into.dedup();
    }
}

fn set(parsed: &Parsed, flag: &str, into: &mut String) {
    if let Some(value) = parsed.get(flag) {
        value.clone_into(into);
    }
}

fn container(cx: &mut Cx<'_>, parsed: &Parsed, spec: &mut ServiceSpec) -> Flow {
    let container = &mut spec.task_mut().container;
    set(parsed, "image", &mut container.image);
    set(parsed, "hostname", &mut container.hostname);
    set(parsed, "workdir", &mut container.dir);
    set(parsed, "user", &mut container.user);
    set(parsed, "stop-signal", &mut container.stop_signal);
    set(parsed, "isolation", &mut container.isolation);
    container.args = words(parsed, "args").unwrap_or(std::mem::take(&mut container.args));
    container.command =
        words(parsed, "entrypoint").unwrap_or(std::mem::take(&mut container.command));
    let removed = parsed.list("env-rm");
    let key = |word: &str| word.split('=').next().unwrap_or("").to_owned();
    container.env.retain(|word| !removed.contains(&key(word)));
    for word in options::given_environment(cx, parsed, "env-add")? {
        container.env.retain(|old| key(old) != key(&word));
        container.env.push(word);
    }
    labels(parsed, "container-label", &mut container.labels);
    labels(parsed, "sysctl", &mut container.sysctls);
    list(parsed, "group", &mut container.groups);
    list(parsed, "dns", &mut container.dns.nameservers);
    list(parsed, "dns-search", &mut container.dns.search);
    list(parsed, "dns-option", &mut container.dns.options);
    let hosts_removed = options::hosts(&parsed.list("host-rm"));
    container.hosts.retain(|host| {
        !hosts_removed.iter().any(|gone| host == gone || host.ends_with(&format!(" {gone}")))
    });
    container.hosts.extend(options::hosts(&parsed.list("host-add")));
    for (flag, into) in [("init", 0), ("tty", 1), ("read-only", 2)] {
        if parsed.changed(flag) {
            let value = parsed.bool(flag);
            match into {
                0 => container.init = Some(value),
                1 => container.tty = value,
                _ => container.read_only = value,
            }
        }
    }
    container.stop_grace_period_ns =
        parsed.duration("stop-grace-period").or(container.stop_grace_period_ns);
    container.pids_limit = parsed.i64("limit-pids").unwrap_or(container.pids_limit);
    container.oom_score_adj = parsed.i64("oom-score-adj").unwrap_or(container.oom_score_adj);
    container.healthcheck = ok(options::healthcheck(parsed, container.healthcheck.as_ref(), None))?;
    let removed = parsed.list("ulimit-rm");
    container.ulimits.retain(|limit| !removed.contains(&limit.name));
    for value in parsed.list("ulimit-add") {
        if let Ok(limit) = parse::ulimit(&value) {
            container.ulimits.retain(|old| old.name != limit.name);
            container.ulimits.push(limit);
        }
    }
    container.ulimits.sort_by(|a, b| a.name.cmp(&b.name));
    capabilities(parsed, container);
    mounts(cx, parsed, spec)
}

/// What is added after it was dropped, or the other way round, is as before both
/// (`updateCapabilities`).
fn capabilities(parsed: &Parsed, container: &mut api::ContainerSpec) {
    let given = ["cap-add", "cap-drop"].map(|flag| options::names(&parsed.list(flag)));
    let held = [&container.capability_add, &container.capability_drop];
    let mut held = held.map(|names| names.iter().cloned().collect::<BTreeSet<String>>());
    for (names, held) in given.iter().zip(&mut held) {
        if names.contains("RESET") {
            held.clear();
        }
    }
    let [added, dropped] = given;
    let [add, drop] = &mut held;
    for name in dropped.difference(&added).filter(|name| *name != "RESET") {
        if !add.remove(name) {
            drop.insert(name.clone());
        }
    }
    for name in added.into_iter().filter(|name| name != "RESET") {
        if !drop.remove(&name) {
            add.insert(name);
        }
    }
    let [add, drop] = held;
    (container.capability_add, container.capability_drop) = options::capabilities(add, drop);
}

fn mounts(cx: &Cx<'_>, parsed: &Parsed, spec: &mut ServiceSpec) -> Flow {
    let added = options::mounts(cx, parsed, "mount-add")?;
    let mounts = &mut spec.task_mut().container.mounts;
    for (k, mount) in added.iter().enumerate() {
        if added.iter().skip(k + 1).any(|other| other.target == mount.target) {
            return fail("duplicate mount target");
        }
    }
    mounts.retain(|old| !added.iter().any(|new| new.target == old.target));
    mounts.extend(added);
    let removed = parsed.list("mount-rm");
    mounts.retain(|mount| !removed.contains(&mount.target));
    mounts.sort_by(|a, b| (&a.source, &a.target).cmp(&(&b.source, &b.target)));
    Ok(())
}

fn placement(parsed: &Parsed, spec: &mut ServiceSpec) {
    let placement = &mut spec.task_mut().placement;
    list(parsed, "constraint", &mut placement.constraints);
    let spread = |flag: &str| -> Vec<String> {
        parsed.list(flag).iter().filter_map(|p| options::spread(p)).collect()
    };
    let removed = spread("placement-pref-rm");
    placement.preferences.retain(|pref| !removed.contains(pref));
    placement.preferences.extend(spread("placement-pref-add"));
    placement.max_replicas = parsed.u64("replicas-max-per-node").unwrap_or(placement.max_replicas);
}

/// Jobs cannot be changed so, and `--max-concurrent` is passed over (recorded).
fn mode(parsed: &Parsed, spec: &mut ServiceSpec) -> Flow {
    match (parsed.u64("replicas"), &mut spec.mode) {
        (Some(wanted), ServiceMode::Replicated { replicas }) => *replicas = wanted,
        (Some(_), _) => return fail("replicas can only be used with replicated mode"),
        (None, _) => {}
    }
    Ok(())
}

fn ports(parsed: &Parsed, ports: &mut Vec<PortConfig>) {
    if !parsed.any_changed(&["publish-add", "publish-rm"]) {
        return;
    }
    let key = |port: &PortConfig| {
        let mode = publish_mode(port.publish_mode);
        let protocol = port.protocol.as_str();
        format!("{}:{}/{protocol}/{mode}", port.published_port, port.target_port)
    };
    let before: BTreeSet<String> = ports.iter().map(key).collect();
    let target = |port: &PortConfig| (port.protocol, port.target_port, port.publish_mode);
    let removed: BTreeSet<_> = options::ports(parsed, "publish-rm").iter().map(target).collect();
    ports.retain(|port| !removed.contains(&target(port)));
    // what was there is not added, also if it was just removed
    let added = options::ports(parsed, "publish-add");
    ports.extend(added.into_iter().filter(|port| !before.contains(&key(port))));
    ports.sort_by_cached_key(key);
}

fn networks(cx: &mut Cx<'_>, parsed: &Parsed, spec: &mut ServiceSpec) -> Flow {
    let mut removed = Vec::new();
    for name in parsed.list("network-rm") {
        removed.push(options::network_id(cx, &name)?);
    }
    let networks = &mut spec.task_mut().networks;
    networks.retain(|network| !removed.contains(&network.target));
    for value in parsed.list("network-add") {
        let name = parse::network(&value).map(|n| n.target).unwrap_or_default();
        for network in options::networks(cx, std::slice::from_ref(&value))? {
            if networks.iter().any(|old| old.target == network.target) {
                return fail(format!("service is already attached to network {name}"));
            }
            networks.push(network);
        }
    }
    networks.sort_by(|a, b| a.target.cmp(&b.target));
    Ok(())
}
