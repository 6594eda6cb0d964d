//! A project as `config` of Compose 5 prints it.
//!
//! Like `docker stack config`, it prints Go's structures: fields come in their order, and what is
//! empty is left out.

use crate::Dict;
use crate::stack::config::Shape::{
    Bytes, Each, Given, GivenSpan, Items, Limit, Plain, Struct, Texts, Whole,
};
use crate::stack::config::{DEPLOY, FILE_REFERENCE, Fields, HEALTHCHECK, each, structure};
use serde_json::Value;
use yaml::{Dialect, write};

static PROJECT: Fields = &[
    ("name", Plain),
    ("networks", Each(&Whole(NETWORK))),
    ("volumes", Each(&Whole(&[("name driver driver_opts external labels x-", Plain)]))),
    ("secrets configs", Each(&Whole(FILE))),
    ("models x-", Plain),
];

static SERVICE: Fields = &[
    ("profiles annotations", Plain),
    ("attach", Given),
    ("build", Struct(BUILD)),
    ("develop", Struct(&[("watch", Items(WATCH))])),
    ("blkio_config cap_add cap_drop cgroup_parent cgroup cpu_count cpu_percent cpu_period", Plain),
    ("cpu_quota cpu_rt_period cpu_rt_runtime cpus cpuset cpu_shares", Plain),
    ("command", Given),
    ("configs", Items(FILE_REFERENCE)),
    ("container_name credential_spec", Plain),
    ("depends_on", Each(&Whole(&[("condition restart", Plain), ("required", Given)]))),
    ("deploy", Whole(DEPLOY)),
    ("device_cgroup_rules devices dns dns_opt dns_search domainname", Plain),
    ("entrypoint", Given),
    ("provider environment", Plain),
    ("expose", Texts),
    ("external_links extra_hosts", Plain),
    ("group_add", Texts),
    ("gpus hostname", Plain),
    ("healthcheck", Whole(HEALTHCHECK)),
    ("image", Plain),
    ("init", Given),
    ("ipc isolation", Plain),
    ("labels", Each(&Bytes)),
    ("label_file links", Plain),
    ("logging", Whole(&[("driver", Plain), ("options", Each(&Bytes))])),
    ("mem_limit mem_reservation memswap_limit mem_swappiness mac_address models", Plain),
    ("network_mode networks oom_kill_disable oom_score_adj pid pids_limit platform", Plain),
    ("ports", Items(&[("name mode host_ip target published protocol app_protocol", Plain)])),
    ("privileged pull_policy read_only restart runtime", Plain),
    ("scale", Given),
    ("secrets", Items(FILE_REFERENCE)),
    ("security_opt shm_size stdin_open", Plain),
    ("stop_grace_period", GivenSpan),
    ("stop_signal storage_opt", Plain),
    ("sysctls", Each(&Bytes)),
    ("tmpfs tty", Plain),
    ("ulimits", Each(&Limit)),
    ("use_api_socket user userns_mode uts", Plain),
    ("volumes", Items(MOUNT)),
    ("volumes_from working_dir pre_start post_start pre_stop x-", Plain),
];

const BUILD: Fields = &[
    ("context dockerfile dockerfile_inline entitlements args provenance sbom ssh labels", Plain),
    ("cache_from cache_to no_cache no_cache_filter additional_contexts pull extra_hosts", Plain),
    ("isolation network target secrets shm_size tags ulimits platforms privileged", Plain),
];

const WATCH: Fields = &[("path action target exec include ignore initial_sync", Plain)];

const MOUNT: Fields = &[
    ("type source target read_only consistency", Plain),
    ("bind", Whole(&[("selinux propagation recursive", Plain)])),
    ("volume tmpfs", Whole(&[("labels nocopy subpath size mode", Plain)])),
];

const NETWORK: Fields = &[
    ("name driver driver_opts", Plain),
    ("ipam", Struct(IPAM)),
    ("external internal attachable labels", Plain),
    ("enable_ipv4 enable_ipv6", Given),
    ("x-", Plain),
];

const IPAM: Fields = &[
    ("driver", Plain),
    ("config", Items(&[("subnet gateway ip_range aux_addresses", Plain)])),
    ("options", Plain),
];

const FILE: Fields =
    &[("name file environment content external labels driver driver_opts template_driver", Plain)];

/// The sections of a project, whose values are in their longest form, as Go's structures have them.
#[must_use]
pub fn laid_out(project: &Value) -> Value {
    let none = Dict::new();
    let mut file = structure(project.as_object().unwrap_or(&none), PROJECT);
    let services = each(project["services"].as_object().unwrap_or(&none), Whole(SERVICE));
    file.shift_insert(file.len().min(1), "services".to_owned(), services.into());
    file.into()
}

/// The text of such a project.
#[must_use]
pub fn yaml(project: &Value) -> String {
    write::in_order(&laid_out(project), Dialect::Plugin5)
}
