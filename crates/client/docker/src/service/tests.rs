//! The places that a new flag of services must reach and that the compiler does not name.

use super::flags::{CREATE, UPDATE};
use crate::format::inspect;
use api::{
    ContainerSpec, DnsConfig, EndpointSpec, FailureAction, FileReference, GenericResource,
    HealthConfig, Labels, LogDriver, Mount, MountKind, NetworkAttachmentConfig, Placement,
    Platform, PortConfig, Protocol, PublishMode, Resources, RestartCondition, RestartPolicy,
    ServiceMode, ServiceSpec, TaskSpec, Ulimit, UpdateConfig, UpdateOrder,
};
use serde_json::Value;
use support::Rc;
use template::types::{Field, Type, swarm_29};

fn text() -> String {
    "a".to_owned()
}

fn labels() -> Labels {
    Labels::from([(text(), text())])
}

// These specs name every field, so a new one does not compile. Give it a value that is not its
// default, and the tests below say where else it belongs.

fn container() -> ContainerSpec {
    let mount = |kind| Mount {
        kind,
        source: text(),
        target: text(),
        read_only: true,
        consistency: text(),
        bind_propagation: text(),
        volume_driver: text(),
        volume_driver_options: labels(),
        volume_labels: labels(),
        volume_no_copy: true,
        tmpfs_size_bytes: 1,
        tmpfs_mode: 1,
    };
    let file = FileReference {
        id: text(),
        name: text(),
        target: text(),
        uid: text(),
        gid: text(),
        mode: 1,
    };
    ContainerSpec {
        image: text(),
        registry_auth: text(),
        labels: labels(),
        command: vec![text()],
        args: vec![text()],
        hostname: text(),
        env: vec![text()],
        dir: text(),
        user: text(),
        groups: vec![text()],
        privileges: true,
        init: Some(true),
        tty: true,
        open_stdin: true,
        read_only: true,
        stop_signal: text(),
        mounts: [MountKind::Bind, MountKind::Volume, MountKind::Tmpfs].map(mount).into(),
        stop_grace_period_ns: Some(1),
        secrets: vec![file.clone()],
        configs: vec![file],
        hosts: vec![text()],
        dns: DnsConfig { nameservers: vec![text()], search: vec![text()], options: vec![text()] },
        healthcheck: Some(HealthConfig {
            test: vec![text()],
            interval_ns: 1,
            timeout_ns: 1,
            start_period_ns: 1,
            start_interval_ns: 1,
            retries: 1,
        }),
        isolation: text(),
        pids_limit: 1,
        sysctls: labels(),
        capability_add: vec![text()],
        capability_drop: vec![text()],
        ulimits: vec![Ulimit { name: text(), hard: 1, soft: 1 }],
        oom_score_adj: 1,
    }
}

fn service() -> ServiceSpec {
    let generic = vec![
        GenericResource::Discrete { kind: text(), value: 1 },
        GenericResource::Named { kind: text(), value: text() },
    ];
    let resources = Resources { nano_cpus: 1, memory_bytes: 1, generic };
    let task = TaskSpec {
        container: container(),
        limits: Resources { generic: Vec::new(), ..resources },
        reservations: resources,
        restart: Some(RestartPolicy {
            condition: RestartCondition::OnFailure,
            delay_ns: Some(1),
            max_attempts: Some(1),
            window_ns: Some(1),
        }),
        placement: Placement {
            constraints: vec![text()],
            preferences: vec![text()],
            platforms: vec![Platform { architecture: text(), os: text() }],
            max_replicas: 1,
        },
        networks: vec![NetworkAttachmentConfig {
            target: text(),
            aliases: vec![text()],
            addresses: Vec::new(),
            driver_opts: labels(),
        }],
        log_driver: Some(Rc::new(LogDriver { name: text(), options: labels() })),
        force_update: 1,
        attachment: None,
    };
    let rollout = || UpdateConfig {
        parallelism: 2,
        delay_ns: 1,
        failure_action: FailureAction::Continue,
        monitor_ns: Some(1),
        max_failure_ratio: 0.5,
        order: UpdateOrder::StartFirst,
    };
    let port = PortConfig {
        name: text(),
        protocol: Protocol::Udp,
        target_port: 1,
        published_port: 1,
        publish_mode: PublishMode::Host,
    };
    ServiceSpec {
        annotations: Rc::new(api::Annotations { name: text(), labels: labels() }),
        task: Rc::new(task),
        mode: ServiceMode::ReplicatedJob { max_concurrent: 1, total_completions: 1 },
        update: Some(rollout()),
        rollback: Some(rollout()),
        endpoint: Rc::new(EndpointSpec { mode: api::EndpointMode::Dnsrr, ports: vec![port] }),
    }
}

#[test]
fn inspect_shows_each_field_of_a_container_spec() {
    let full = serde_json::to_value(container()).unwrap();
    let empty = serde_json::to_value(ContainerSpec::default()).unwrap();
    let shown = inspect::service_spec(&service());
    // Docker does not show a service's login either.
    for (name, default) in
        empty.as_object().unwrap().iter().filter(|(name, _)| *name != "registry_auth")
    {
        assert_ne!(
            full[name], *default,
            "give `{name}` another value than its default in this file"
        );
        let (mut without, mut spec) = (full.clone(), service());
        without[name] = default.clone();
        spec.task_mut().container = serde_json::from_value(without).unwrap();
        assert!(
            inspect::service_spec(&spec) != shown,
            "inspect does not show `{name}`: add it in crates/client/docker/src/format/inspect.rs"
        );
    }
}

fn by_key(of: Type, key: &str) -> Option<Type> {
    of.fields().iter().find_map(|Field { key: own, of, .. }| match own {
        Some(own) => (*own == key).then_some(*of),
        None => by_key(*of, key),
    })
}

/// The paths in a value for which Go's type has no field, or a field of another kind.
fn misfits(value: &Value, of: Type, path: &str) -> Vec<String> {
    match (value, of.behind()) {
        (Value::Object(map), Type::Struct { .. }) => {
            let inner = |(key, value): (&String, &Value)| match by_key(of.behind(), key) {
                Some(of) => misfits(value, of, &format!("{path}.{key}")),
                None => vec![format!("{path}.{key}")],
            };
            map.iter().flat_map(inner).collect()
        }
        (Value::Object(map), Type::Map(of)) => {
            map.values().flat_map(|value| misfits(value, *of, path)).collect()
        }
        (Value::Array(list), Type::List(of)) => {
            list.iter().flat_map(|value| misfits(value, *of, path)).collect()
        }
        (Value::Null, _)
        | (Value::Bool(_), Type::Bool)
        | (Value::String(_), Type::Str | Type::Time | Type::Bytes)
        | (
            Value::Number(_),
            Type::Int | Type::Uint | Type::Float | Type::Duration | Type::FileMode,
        ) => Vec::new(),
        _ => vec![path.to_owned()],
    }
}

#[test]
fn format_knows_each_field_that_inspect_shows() {
    let of = by_key(swarm_29::SERVICE, "Spec").unwrap();
    let mut shown = inspect::service_spec(&service());
    let wrong = misfits(&shown, of, ".Spec");
    assert!(
        wrong.is_empty(),
        "--format would fail on {wrong:?} while they are empty: add them with their types in \
         crates/base/template/src/types/swarm_29.rs"
    );
    shown["TaskTemplate"]["ContainerSpec"]["Other"] = 1.into();
    assert_eq!(misfits(&shown, of, ""), [".TaskTemplate.ContainerSpec.Other"]);
}

#[test]
fn update_can_change_what_create_sets() {
    // Docker has these for `create` alone.
    const FIXED: [&str; 3] = ["env-file", "mode", "name"];
    for flag in CREATE.iter().filter(|flag| !FIXED.contains(&flag.long)) {
        let names = [flag.long.to_owned(), format!("{}-add", flag.long)];
        assert!(
            UPDATE.iter().any(|other| names.iter().any(|name| name == other.long)),
            "service update lacks --{}: declare it in flags.rs and read it in \
             update_spec.rs",
            flag.long
        );
    }
}
