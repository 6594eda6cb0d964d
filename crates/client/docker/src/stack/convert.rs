//! From a loaded file to the engine's own terms: a stack's services, networks, secrets, configs.
//!
//! Docker: `cli/compose/convert`.

use crate::container::config::restart_policy;
use crate::format::inspect::publish_mode;
use crate::message::{Message, MessageKind};
use crate::service::options::{capabilities, names};
use crate::stack::NAMESPACE;
use crate::values::{parse_cpus, quote};
use crate::wording::swarm as wording;
use api::{
    Annotations, Complaint, ContainerSpec, DnsConfig, EndpointMode, EndpointSpec, FailureAction,
    FileReference, GenericResource, HealthConfig, IpamConfig, Labels, LogDriver, Mount, MountKind,
    NetworkAttachmentConfig, NetworkSpec, Placement, PortConfig, Protocol, PublishMode, Reference,
    Release, Resources, RestartCondition, RestartPolicy, ServiceMode, ServiceSpec, TaskSpec,
    Ulimit, UpdateConfig, UpdateOrder,
};
use compose::Dict;
use compose::stack::Project;
use compose::stack::{Host, StackContext};
use compose::value::{flag, labels, maps, number, scoped, sub, text, words};
use serde_json::Value;
use support::Rc;

/// The label that keeps an image's name as the file has it.
pub(crate) const IMAGE: &str = "com.docker.stack.image";

/// A service's spec, and the engine's objection to what a spec of ours cannot say.
pub(crate) struct Service {
    pub(crate) spec: ServiceSpec,
    pub(crate) refused: Option<String>,
}

fn count(map: &Dict, key: &str) -> Option<u64> {
    map.get(key).and_then(Value::as_u64)
}

/// An object's labels with the one that names its stack.
pub(crate) fn stack_labels(stack: &str, map: &Dict) -> Labels {
    let mut labels = labels(map, "labels");
    labels.insert(NAMESPACE.to_owned(), stack.to_owned());
    labels
}

/// A network that the stack brings along.
pub(crate) fn network(stack: &str, name: &str, project: &Project) -> NetworkSpec {
    let none = Dict::new();
    let object = project.networks.get(name);
    let map = object.and_then(Value::as_object).unwrap_or(&none);
    let ipam = sub(map, "ipam").unwrap_or(&none);
    let or = |given: &str, usual: &str| {
        if given.is_empty() { usual.to_owned() } else { given.to_owned() }
    };
    NetworkSpec {
        annotations: Annotations {
            name: scoped(stack, name, object),
            labels: stack_labels(stack, map),
        },
        driver: or(text(map, "driver"), "overlay"),
        driver_options: labels(map, "driver_opts"),
        ipv6: false,
        internal: flag(map, "internal"),
        attachable: flag(map, "attachable"),
        ingress: false,
        ipam_driver: text(ipam, "driver").to_owned(),
        ipam: maps(ipam, "config")
            .map(|pool| IpamConfig {
                subnet: text(pool, "subnet").to_owned(),
                ..IpamConfig::default()
            })
            .collect(),
    }
}

/// The secrets or configs that a service names, still without ids.
pub(crate) fn files(
    stack: &str,
    service: &Dict,
    kind: &str,
    known: &Dict,
) -> Result<Vec<FileReference>, String> {
    let or = |given: &str, usual: &str| {
        if given.is_empty() { usual.to_owned() } else { given.to_owned() }
    };
    let credentials = sub(service, "credential_spec").map_or("", |spec| text(spec, "config"));
    if kind == "config" && !credentials.is_empty() && !known.contains_key(credentials) {
        return Err(format!("undefined config {}", quote(credentials)));
    }
    maps(service, &format!("{kind}s"))
        .map(|file| {
            let source = text(file, "source");
            let object = known.get(source);
            if object.is_none() {
                return Err(format!("undefined {kind} {}", quote(source)));
            }
            Ok(FileReference {
                id: String::new(),
                name: scoped(stack, source, object),
                target: or(text(file, "target"), source),
                uid: or(text(file, "uid"), "0"),
                gid: or(text(file, "gid"), "0"),
                mode: count(file, "mode").map_or(0o444, |mode| u32::try_from(mode).unwrap_or(0)),
            })
        })
        .collect()
}

/// A service but for its secrets and configs.
pub(crate) fn service(
    release: Release,
    stack: &str,
    name: &str,
    service: &Dict,
    project: &Project,
) -> Result<Service, Complaint> {
    let none = Dict::new();
    let deploy = sub(service, "deploy").unwrap_or(&none);
    let mode = mode(release, deploy)?;
    let mounts = maps(service, "volumes")
        .map(|volume| mount(release, stack, volume, &project.volumes))
        .collect::<Result<_, _>>()?;
    let resources = sub(deploy, "resources").unwrap_or(&none);
    let limits = amounts(sub(resources, "limits").unwrap_or(&none))?;
    let reservations = amounts(sub(resources, "reservations").unwrap_or(&none))?;
    let healthcheck = sub(service, "healthcheck").map(health).transpose()?;
    let networks = networks(stack, name, service, project)?;
    if let Some(spec) = sub(service, "credential_spec") {
        credential_spec(spec)?;
    }
    let mut refused = None;
    let restart = match sub(deploy, "restart_policy") {
        Some(policy) => Some(restart(policy, &mut refused)),
        None => restart_of_word(release, text(service, "restart"))?,
    };
    let update = sub(deploy, "update_config").map(|config| rollout(config, &mut refused));
    let rollback = sub(deploy, "rollback_config").map(|config| rollout(config, &mut refused));
    let endpoint = endpoint(release, service, deploy, &mut refused);
    let placement = sub(deploy, "placement").unwrap_or(&none);
    let mut annotations =
        Annotations { name: format!("{stack}_{name}"), labels: stack_labels(stack, deploy) };
    annotations.labels.insert(IMAGE.to_owned(), text(service, "image").to_owned());
    let mut container = container(service, stack);
    container.mounts = mounts;
    if release >= Release::V29 {
        container.dns.nameservers.retain(|server| server.parse::<std::net::IpAddr>().is_ok());
    }
    container.healthcheck = healthcheck;
    container.pids_limit =
        sub(resources, "limits").and_then(|limits| number(limits, "pids")).unwrap_or(0);
    let task = TaskSpec {
        container,
        limits,
        reservations,
        restart,
        placement: Placement {
            constraints: words(placement, "constraints"),
            preferences: maps(placement, "preferences")
                .map(|preference| text(preference, "spread").to_owned())
                .collect(),
            platforms: Vec::new(),
            max_replicas: count(placement, "max_replicas_per_node").unwrap_or(0),
        },
        networks,
        log_driver: sub(service, "logging").map(|logging| {
            let name = text(logging, "driver").to_owned();
            Rc::new(LogDriver { name, options: labels(logging, "options") })
        }),
        ..TaskSpec::default()
    };
    let spec = ServiceSpec {
        annotations: Rc::new(annotations),
        task: Rc::new(task),
        mode,
        update,
        rollback,
        endpoint: Rc::new(endpoint),
    };
    Ok(Service { spec, refused })
}

fn container(service: &Dict, stack: &str) -> ContainerSpec {
    let mut env: Vec<String> = sub(service, "environment")
        .into_iter()
        .flatten()
        .map(|(name, value)| match value.as_str() {
            Some(value) => format!("{name}={value}"),
            None => name.clone(),
        })
        .collect();
    env.sort();
    let (capability_add, capability_drop) =
        capabilities(names(&words(service, "cap_add")), names(&words(service, "cap_drop")));
    let mut ulimits: Vec<Ulimit> = sub(service, "ulimits")
        .into_iter()
        .flatten()
        .filter_map(|(name, limits)| {
            let limit = |key: &str| limits.get(key).unwrap_or(limits).as_i64();
            let (soft, hard) = (limit("soft")?, limit("hard")?);
            Some(Ulimit { name: name.clone(), hard, soft })
        })
        .collect();
    ulimits.sort_by(|a, b| a.name.cmp(&b.name));
    ContainerSpec {
        image: text(service, "image").to_owned(),
        labels: stack_labels(stack, service),
        command: words(service, "entrypoint"),
        args: words(service, "command"),
        hostname: text(service, "hostname").to_owned(),
        env,
        dir: text(service, "working_dir").to_owned(),
        user: text(service, "user").to_owned(),
        privileges: true,
        init: service.get("init").and_then(Value::as_bool),
        tty: flag(service, "tty"),
        open_stdin: flag(service, "stdin_open"),
        read_only: flag(service, "read_only"),
        stop_signal: text(service, "stop_signal").to_owned(),
        stop_grace_period_ns: number(service, "stop_grace_period"),
        hosts: words(service, "extra_hosts")
            .iter()
            .filter_map(|host| host.split_once(':'))
            .map(|(name, address)| format!("{address} {name}"))
            .collect(),
        dns: DnsConfig {
            nameservers: words(service, "dns"),
            search: words(service, "dns_search"),
            options: Vec::new(),
        },
        isolation: text(service, "isolation").to_owned(),
        sysctls: labels(service, "sysctls"),
        capability_add,
        capability_drop,
        ulimits,
        // The caller fills these in, or a stack file has no key for them. They are all listed, so
        // that the compiler names this place when the spec gets a field.
        mounts: Vec::new(),
        secrets: Vec::new(),
        configs: Vec::new(),
        healthcheck: None,
        registry_auth: String::new(),
        groups: Vec::new(),
        pids_limit: 0,
        // The schema has this key, but the client never reads it.
        oom_score_adj: 0,
    }
}

fn mode(release: Release, deploy: &Dict) -> Result<ServiceMode, String> {
    let given = count(deploy, "replicas");
    let replicas = given.unwrap_or(1);
    let mode = match (text(deploy, "mode"), release) {
        ("replicated" | "", _) => return Ok(ServiceMode::Replicated { replicas }),
        ("replicated-job", Release::V29 | Release::V29_7) => {
            return Ok(ServiceMode::ReplicatedJob {
                max_concurrent: replicas,
                total_completions: replicas,
            });
        }
        ("global", _) => ServiceMode::Global,
        ("global-job", Release::V29 | Release::V29_7) => ServiceMode::GlobalJob,
        (other, _) => return Err(wording::sentence(release, &format!("Unknown mode: {other}"))),
    };
    if given.is_some() { Err(wording::no_replicas(release).to_owned()) } else { Ok(mode) }
}

fn amounts(resources: &Dict) -> Result<Resources, String> {
    let cpus = text(resources, "cpus");
    let generic = maps(resources, "generic_resources").filter_map(|resource| {
        let resource = sub(resource, "discrete_resource_spec")?;
        Some(GenericResource::Discrete {
            kind: text(resource, "kind").to_owned(),
            value: number(resource, "value").unwrap_or(0),
        })
    });
    Ok(Resources {
        nano_cpus: if cpus.is_empty() { 0 } else { parse_cpus(cpus)? },
        memory_bytes: number(resources, "memory").unwrap_or(0),
        generic: generic.collect(),
    })
}

fn health(check: &Dict) -> Result<HealthConfig, String> {
    let test = words(check, "test");
    if flag(check, "disable") {
        if !test.is_empty() {
            return Err("test and disable can't be set at the same time".to_owned());
        }
        return Ok(HealthConfig { test: vec!["NONE".to_owned()], ..HealthConfig::default() });
    }
    Ok(HealthConfig {
        test,
        interval_ns: number(check, "interval").unwrap_or(0),
        timeout_ns: number(check, "timeout").unwrap_or(0),
        start_period_ns: number(check, "start_period").unwrap_or(0),
        start_interval_ns: number(check, "start_interval").unwrap_or(0),
        retries: number(check, "retries").unwrap_or(0),
    })
}

/// Whether a network is one that swarm services may have aliases in.
pub(crate) fn is_user_defined(network: &str) -> bool {
    !matches!(network, "" | "default" | "bridge" | "host" | "none")
        && !network.starts_with("container:")
}

fn networks(
    stack: &str,
    name: &str,
    service: &Dict,
    project: &Project,
) -> Result<Vec<NetworkAttachmentConfig>, String> {
    let mut networks = Vec::new();
    for (network, config) in attached(service) {
        let object = project.networks.get(network);
        if object.is_none() && network != "default" {
            return Err(format!("undefined network {}", quote(network)));
        }
        let target = scoped(stack, network, object);
        let config = config.and_then(Value::as_object);
        let mut aliases = config.map_or_else(Vec::new, |config| words(config, "aliases"));
        if is_user_defined(&target) {
            aliases.push(name.to_owned());
        }
        networks.push(NetworkAttachmentConfig {
            target,
            aliases,
            driver_opts: config.map_or_else(Labels::new, |config| labels(config, "driver_opts")),
            ..NetworkAttachmentConfig::default()
        });
    }
    networks.sort_by(|a, b| a.target.cmp(&b.target));
    Ok(networks)
}

/// The networks a service names; none named: `default`.
pub(crate) fn attached(service: &Dict) -> Vec<(&str, Option<&Value>)> {
    match sub(service, "networks").filter(|networks| !networks.is_empty()) {
        Some(networks) => networks.iter().map(|(n, config)| (n.as_str(), Some(config))).collect(),
        None => vec![("default", None)],
    }
}

/// Windows only: nothing here has one, but what docker refuses is refused.
fn credential_spec(spec: &Dict) -> Result<(), String> {
    let given: Vec<&str> =
        [("config", "\"Config\""), ("file", "\"File\""), ("registry", "\"Registry\"")]
            .iter()
            .filter(|(key, _)| !text(spec, key).is_empty())
            .map(|(_, name)| *name)
            .collect();
    let both = "invalid credential spec: cannot specify both";
    match given.as_slice() {
        [a, b] => Err(format!("{both} {a} and {b}")),
        [a, b, c] => Err(format!("{both} {a}, {b}, and {c}")),
        _ => Ok(()),
    }
}

/// Keeps the first objection.
fn refuse(refused: &mut Option<String>, why: String) {
    refused.get_or_insert(why);
}

fn restart(policy: &Dict, refused: &mut Option<String>) -> RestartPolicy {
    let condition = match text(policy, "condition") {
        "none" => RestartCondition::None,
        "on-failure" => RestartCondition::OnFailure,
        "any" | "" => RestartCondition::Any,
        other => {
            refuse(refused, format!("invalid RestartCondition: {}", quote(other)));
            RestartCondition::Any
        }
    };
    RestartPolicy {
        condition,
        delay_ns: number(policy, "delay"),
        max_attempts: count(policy, "max_attempts"),
        window_ns: number(policy, "window"),
    }
}

/// The policy of a service that has only `restart`, which the client says to ignore (docker/cli
/// `convertRestartPolicy`).
fn restart_of_word(release: Release, word: &str) -> Result<Option<RestartPolicy>, String> {
    let (name, retries) = restart_policy(release, word)?;
    let (condition, max_attempts) = match name.as_str() {
        "" | "no" => return Ok(None),
        "always" | "unless-stopped" => (RestartCondition::Any, None),
        "on-failure" => (RestartCondition::OnFailure, Some(u64::from(retries))),
        _ => return Err(wording::unknown_restart(release, word, &name)),
    };
    Ok(Some(RestartPolicy { condition, delay_ns: None, max_attempts, window_ns: None }))
}

fn rollout(config: &Dict, refused: &mut Option<String>) -> UpdateConfig {
    let failure_action = match text(config, "failure_action") {
        "pause" | "" => FailureAction::Pause,
        "continue" => FailureAction::Continue,
        "rollback" => FailureAction::Rollback,
        other => {
            refuse(refused, format!("unrecognized update failure action {other}"));
            FailureAction::Pause
        }
    };
    let ratio = config.get("max_failure_ratio").and_then(Value::as_f64).unwrap_or(0.0);
    #[expect(clippy::cast_possible_truncation, reason = "a ratio needs few digits")]
    UpdateConfig {
        parallelism: count(config, "parallelism").unwrap_or(1),
        delay_ns: number(config, "delay").unwrap_or(0),
        failure_action,
        monitor_ns: number(config, "monitor").filter(|monitor| *monitor != 0),
        max_failure_ratio: ratio as f32,
        order: match text(config, "order") {
            "start-first" => UpdateOrder::StartFirst,
            _ => UpdateOrder::StopFirst,
        },
    }
}

fn endpoint(
    release: Release,
    service: &Dict,
    deploy: &Dict,
    refused: &mut Option<String>,
) -> EndpointSpec {
    let port = |map: &Dict, key: &str| {
        count(map, key).map_or(0, |port| u16::try_from(port).unwrap_or(u16::MAX))
    };
    let mut ports: Vec<PortConfig> = maps(service, "ports")
        .map(|map| PortConfig {
            name: String::new(),
            protocol: match text(map, "protocol").to_lowercase().as_str() {
                "udp" => Protocol::Udp,
                "sctp" => Protocol::Sctp,
                _ => Protocol::Tcp,
            },
            target_port: port(map, "target"),
            published_port: port(map, "published"),
            publish_mode: match text(map, "mode").to_lowercase().as_str() {
                "host" => PublishMode::Host,
                _ => PublishMode::Ingress,
            },
        })
        .collect();
    ports.sort_by_key(|port| {
        let ties = (port.target_port, port.protocol.as_str(), publish_mode(port.publish_mode));
        (port.published_port, release.pick(None, Some(ties)))
    });
    let mode = match text(deploy, "endpoint_mode").to_lowercase().as_str() {
        "vip" | "" => EndpointMode::Vip,
        "dnsrr" => EndpointMode::Dnsrr,
        other => {
            refuse(refused, format!("invalid resolution mode: {}", quote(other)));
            EndpointMode::Vip
        }
    };
    EndpointSpec { mode, ports }
}

fn mount(release: Release, stack: &str, volume: &Dict, volumes: &Dict) -> Result<Mount, Complaint> {
    let source = text(volume, "source");
    let (name, kind) = match text(volume, "type") {
        "volume" | "" => ("volume", MountKind::Volume),
        "bind" => ("bind", MountKind::Bind),
        "tmpfs" => ("tmpfs", MountKind::Tmpfs),
        "npipe" => ("npipe", MountKind::NamedPipe),
        kind @ ("cluster" | "image") if release >= Release::V29 => {
            return api::lacking(format!("type: {kind}"));
        }
        _ => return Err(wording::unknown_volume_type(release).into()),
    };
    let subpath = sub(volume, "volume").map_or("", |options| text(options, "subpath"));
    if release >= Release::V29 && !subpath.is_empty() {
        return api::lacking("volume.subpath");
    }
    let wants_source = matches!(kind, MountKind::Bind | MountKind::NamedPipe);
    if wants_source && source.is_empty() {
        return Err(format!("invalid {name} source, source cannot be empty").into());
    }
    if kind == MountKind::Tmpfs && !source.is_empty() {
        return Err("invalid tmpfs source, source must be empty".into());
    }
    let foreign: &[&str] = match kind {
        MountKind::Volume => &["tmpfs", "bind"],
        MountKind::Bind => &["volume", "tmpfs"],
        MountKind::Tmpfs => &["bind", "volume"],
        MountKind::NamedPipe => &["volume", "tmpfs"],
    };
    if let Some(option) = foreign.iter().find(|option| sub(volume, option).is_some()) {
        return Err(format!("{option} options are incompatible with type {name}").into());
    }
    let mut mount = Mount {
        kind,
        source: source.to_owned(),
        target: text(volume, "target").to_owned(),
        read_only: flag(volume, "read_only"),
        consistency: text(volume, "consistency").to_owned(),
        bind_propagation: sub(volume, "bind")
            .map_or_else(String::new, |bind| text(bind, "propagation").to_owned()),
        tmpfs_size_bytes: sub(volume, "tmpfs").and_then(|t| number(t, "size")).unwrap_or(0),
        ..Mount::default()
    };
    if kind != MountKind::Volume || source.is_empty() {
        return Ok(mount);
    }
    let Some(Value::Object(known)) = volumes.get(source) else {
        return Err(format!("undefined volume {}", quote(source)).into());
    };
    mount.source = scoped(stack, source, volumes.get(source));
    mount.volume_no_copy = sub(volume, "volume").is_some_and(|options| flag(options, "nocopy"));
    if !flag(known, "external") {
        mount.volume_labels = stack_labels(stack, known);
        text(known, "driver").clone_into(&mut mount.volume_driver);
        mount.volume_driver_options = labels(known, "driver_opts");
    }
    Ok(mount)
}

/// Refuses a service without a well-formed image, as 29 does before it asks the daemon anything.
pub(crate) fn check_images(release: Release, project: &Project) -> Result<(), Message> {
    for (name, service) in &project.services {
        let why = match service.get("image").and_then(Value::as_str).unwrap_or("") {
            "" => return Err(Message::of(MessageKind::NoImage { service: name.clone() }, release)),
            image if api::reference::image_id(image).is_some() => None,
            image => Reference::parse(image).err(),
        };
        if let Some(why) = why {
            return Err(format!("invalid image reference for service {name}: {why}").into());
        }
    }
    Ok(())
}

/// A file loaded, printed and converted on its own, for the fuzzer: how many services it has.
///
/// # Errors
///
/// Why `docker stack deploy` refuses the file.
pub fn check(text: &[u8], release: Release) -> Result<usize, Complaint> {
    struct Alone;
    impl Host for Alone {
        type Error = Complaint;
        fn read(&mut self, _: &str) -> Result<Result<Vec<u8>, String>, Complaint> {
            Ok(Ok(Vec::new()))
        }
        fn warn(&mut self, _: String) {}
        fn forbidden(&self, list: &str) -> String {
            list.to_owned()
        }
    }
    let files = [compose::stack::parse(text, release)?];
    let vars = compose::Vars::from([("TAG".to_owned(), "latest".to_owned())]);
    let place = StackContext { dir: "/root", vars: &vars, interpolates: true, release };
    let project = compose::stack::load(&files, &place, &mut Alone)?;
    drop(compose::stack::config(&project));
    drop(compose::stack::ignored(&files));
    for (name, spec) in &project.services {
        if let Value::Object(spec) = spec {
            service(release, "stack", name, spec, &project)?;
        }
    }
    Ok(project.services.len())
}
