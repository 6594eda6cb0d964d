//! The keys of stack and Compose files that are accepted and have no effect here.
//!
//! A key that the real program ignores too is in no table: the lab answers as that program does.
//! A path has its names between dots, and `*` stands for each entry of a mapping.

use crate::effect::{
    ANY, CAPABILITY, DNS, DNS_SEARCH, DOMAIN, GROUP, INTERNAL, LIMIT, LOG_DRIVER, MEMORY,
    NETWORK_DRIVER, NOT_DEFAULT, NOT_PRIVATE, OPTION, PLATFORM, Rule,
};
use api::Words;
use compose::Dict;
use compose::value::go_text;
use serde_json::Value;

/// Paths, each with the values that get a note.
pub(crate) type Keys = [(&'static str, &'static Rule)];

/// Keys of a service, in a stack and in a project of Compose.
pub(crate) static SERVICE: &Keys = &[
    ("cap_add", CAPABILITY),
    ("cap_drop", CAPABILITY),
    ("credential_spec", ANY),
    ("deploy.resources.limits.cpus", LIMIT),
    ("deploy.resources.limits.memory", MEMORY),
    ("deploy.resources.limits.pids", LIMIT),
    ("dns", DNS),
    ("dns_search", DNS_SEARCH),
    ("logging.driver", LOG_DRIVER),
    ("networks.*.driver_opts", OPTION),
    ("sysctls", ANY),
    ("ulimits", ANY),
];

/// Keys of a service that only Compose obeys.
pub(crate) static CONTAINER: &Keys = &[
    ("blkio_config", ANY),
    ("cgroup", ANY),
    ("cgroup_parent", ANY),
    ("cpu_period", LIMIT),
    ("cpu_quota", LIMIT),
    ("cpu_rt_period", LIMIT),
    ("cpu_rt_runtime", LIMIT),
    ("cpu_shares", LIMIT),
    ("cpus", LIMIT),
    ("cpuset", ANY),
    ("depends_on.*.required", &Rule::Unless(&["true"])),
    ("depends_on.*.restart", ANY),
    ("deploy.resources.reservations.devices", ANY),
    ("device_cgroup_rules", ANY),
    ("devices", ANY),
    ("domainname", DOMAIN),
    ("gpus", ANY),
    ("group_add", GROUP),
    ("healthcheck.start_interval", ANY),
    ("ipc", NOT_PRIVATE),
    ("isolation", NOT_DEFAULT),
    ("label_file", ANY),
    ("mem_limit", MEMORY),
    ("mem_swappiness", ANY),
    ("memswap_limit", MEMORY),
    ("models", ANY),
    ("networks.*.gw_priority", LIMIT),
    ("networks.*.interface_name", ANY),
    ("networks.*.ipv6_address", ANY),
    ("networks.*.link_local_ips", ANY),
    ("networks.*.mac_address", ANY),
    ("networks.*.priority", LIMIT),
    ("oom_kill_disable", ANY),
    ("oom_score_adj", LIMIT),
    ("pid", ANY),
    ("pids_limit", LIMIT),
    ("platform", PLATFORM),
    ("post_start", ANY),
    ("pre_start", ANY),
    ("pre_stop", ANY),
    ("privileged", ANY),
    ("provider", ANY),
    ("pull_refresh_after", ANY),
    ("security_opt", ANY),
    ("storage_opt", ANY),
    ("use_api_socket", ANY),
];

/// Keys of a service that only Compose 5 obeys, although the earlier ones accept them.
pub(crate) static OF_5: &Keys = &[("volumes.volume.subpath", ANY)];

/// Keys of a service that Compose builds.
pub(crate) static BUILD: &Keys = &[
    ("build.additional_contexts", ANY),
    ("build.cache_from", ANY),
    ("build.cache_to", ANY),
    ("build.entitlements", ANY),
    ("build.extra_hosts", ANY),
    ("build.isolation", NOT_DEFAULT),
    ("build.no_cache_filter", ANY),
    ("build.platforms", PLATFORM),
    ("build.privileged", ANY),
    ("build.sbom", ANY),
    ("build.shm_size", LIMIT),
    ("build.ssh", ANY),
    ("build.ulimits", ANY),
    ("platform", PLATFORM),
];

/// Keys of a network.
pub(crate) static NETWORK: &Keys = &[
    ("driver", NETWORK_DRIVER),
    ("driver_opts", OPTION),
    ("enable_ipv4", &Rule::Unless(&["true"])),
    ("enable_ipv6", ANY),
    ("internal", INTERNAL),
    ("ipam.config.aux_addresses", ANY),
    ("ipam.driver", NOT_DEFAULT),
    ("ipam.options", ANY),
];

/// The keys of a table that an object has, as a note names them.
pub(crate) fn without_effect(keys: &Keys, object: &Dict) -> Vec<Words> {
    let mut things = Vec::new();
    for (path, rule) in keys {
        let mut steps = path.split('.');
        let mut found = Vec::from_iter(steps.next().and_then(|key| object.get(key)));
        for step in steps {
            let entries = found.into_iter().flat_map(items).filter_map(Value::as_object).flatten();
            let named = entries.filter(|(key, _)| step == "*" || *key == step);
            found = named.map(|(_, value)| value).collect();
        }
        for value in found.into_iter().flat_map(items) {
            let words = match value {
                Value::Null => Vec::new(),
                Value::Object(map) => map.keys().cloned().collect(),
                value => vec![go_text(value)],
            };
            things
                .extend(words.iter().filter_map(|word| rule.thing(&path.replace("*.", ""), word)));
        }
    }
    things
}

/// The items of a list; any other value is its own only item.
fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}

/// Like [`without_effect`], for all services and networks of a stack.
pub(crate) fn of_stack(project: &compose::stack::Project) -> Vec<Words> {
    let services = project.services.values().filter_map(Value::as_object);
    let mut things: Vec<Words> =
        services.clone().flat_map(|service| without_effect(SERVICE, service)).collect();
    // A network that no service names is never made.
    let used = services.flat_map(crate::stack::convert::attached);
    let used = used.filter_map(|(name, _)| project.networks.get(name)?.as_object());
    let own = used.filter(|network| !compose::value::flag(network, "external"));
    things.extend(own.flat_map(|network| without_effect(NETWORK, network)));
    things
}

#[cfg(test)]
mod tests {
    use super::*;
    use compose::schema::{FILE, PLUGIN, Schema};

    /// Keys of a service or a network that the lab obeys.
    const MODELLED: &str = "attach attachable build command configs container_name depends_on \
        deploy dns_opt entrypoint env_file environment expose extends \
        external external_links extra_hosts healthcheck hostname image init ipam labels links \
        logging mac_address name network_mode networks ports profiles pull_policy read_only \
        restart runtime scale secrets shm_size stdin_open stop_grace_period stop_signal tmpfs tty \
        user uts volumes volumes_from working_dir";

    /// Keys that change nothing that a learner could see on such a machine.
    const UNSEEN: &str = "annotations cgroupns_mode cpu_count cpu_percent develop mem_reservation \
        userns_mode";

    fn entry_of(section: &str) -> &'static Schema {
        FILE.field(section, PLUGIN).unwrap().entries.unwrap().1
    }

    #[test]
    fn each_key_of_a_service_and_of_a_network_has_a_decision() {
        let noted = [SERVICE, CONTAINER, NETWORK].concat();
        for (key, ..) in entry_of("services").fields.iter().chain(entry_of("networks").fields) {
            let silent = MODELLED.split(' ').chain(UNSEEN.split(' ')).any(|name| name == *key);
            assert!(silent != noted.iter().any(|(path, _)| path == key), "{key}");
        }
    }
}
