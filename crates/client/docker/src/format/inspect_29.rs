//! What the engine 28.5 has otherwise in the JSON of the objects that `inspect` shows.
//!
//! Each function takes the JSON that `inspect` or `inspect_local` makes for 20.10, and changes it.

use api::{ContainerInspect, ContainerStatusWord};
use serde_json::{Map, Value, json};
use template::types::{self, Type, engine_29, swarm_29};

/// What a template sees first: the answer as the client has read it into its own structure.
pub(crate) fn as_read(answer: &Value, of: Type) -> Value {
    let is_new = [engine_29::CONTAINER, engine_29::IMAGE, engine_29::NETWORK].contains(&of);
    if is_new { types::written(answer, of) } else { answer.clone() }
}

/// Changes the object under a JSON pointer, if there is one.
pub(super) fn edit(json: &mut Value, pointer: &str, change: impl FnOnce(&mut Map<String, Value>)) {
    if let Some(Value::Object(object)) = json.pointer_mut(pointer) {
        change(object);
    }
}

pub(super) fn remove(object: &mut Map<String, Value>, keys: &[&str]) {
    object.retain(|key, _| !keys.contains(&key.as_str()));
}

/// Puts a field behind another one. Without a value, the field is one that the object has.
pub(super) fn place(
    object: &mut Map<String, Value>,
    key: &str,
    behind: &str,
    value: Option<Value>,
) {
    let Some(value) = object.shift_remove(key).or(value) else { return };
    let at = object.keys().position(|other| other == behind).map_or(object.len(), |at| at + 1);
    object.shift_insert(at, key.to_owned(), value);
}

fn host_config(host: &mut Map<String, Value>) {
    remove(host, &["KernelMemory", "KernelMemoryTCP"]);
    place(host, "ConsoleSize", "VolumesFrom", None);
    // The client gives all these lists if it gives the first, which SwarmKit does not.
    let none = host.get("BlkioWeightDevice").cloned().unwrap_or_default();
    for (key, value) in host.iter_mut() {
        match key.as_str() {
            "NetworkMode" if *value == "default" => *value = "bridge".into(),
            "RestartPolicy" if value["Name"] == "" => value["Name"] = "no".into(),
            "Dns" if *value == json!([]) => *value = Value::Null,
            "Ulimits" if value.is_null() => *value = json!([]),
            key if key.starts_with("BlkioDevice") => value.clone_from(&none),
            _ => {}
        }
    }
    if let Some(Value::Array(masked)) = host.get_mut("MaskedPaths") {
        masked.insert(masked.len().min(2), "/proc/interrupts".into());
        masked.push("/sys/devices/virtual/powercap".into());
    }
}

/// `Aliases` has only what somebody asked for, and `DNSNames` all that the container answers to.
fn endpoint(json: &mut Map<String, Value>, container: &ContainerInspect, network: &str) {
    let Some(endpoint) = container.networks.get(network) else { return };
    let own = [container.summary.id.short(), container.config.hostname.clone()];
    let asked: Vec<&String> = endpoint.aliases.iter().filter(|name| !own.contains(name)).collect();
    let mut names: Vec<&String> = Vec::new();
    if !endpoint.network_id.is_empty() && !matches!(network, "bridge" | "host" | "none") {
        for name in container.summary.names.iter().chain(asked.iter().copied()).chain(&own) {
            names.extend(Some(name).filter(|name| !names.contains(name)));
        }
    }
    let list = |words: Vec<&String>| if words.is_empty() { Value::Null } else { json!(words) };
    json.insert("Aliases".to_owned(), list(asked));
    json.insert("DNSNames".to_owned(), list(names));
    place(json, "MacAddress", "Aliases", None);
    place(json, "DriverOpts", "MacAddress", None);
    place(json, "GwPriority", "DriverOpts", Some(0.into()));
}

pub(crate) fn container(mut json: Value, container: &ContainerInspect) -> (Value, Type) {
    if container.summary.state.status == ContainerStatusWord::Created {
        for key in ["ResolvConfPath", "HostnamePath", "HostsPath", "LogPath"] {
            json[key] = "".into();
        }
    }
    edit(&mut json, "/HostConfig", host_config);
    edit(&mut json, "/GraphDriver/Data", |data| {
        data.shift_insert(0, "ID".to_owned(), container.summary.id.to_string().into());
    });
    edit(&mut json, "/NetworkSettings", |settings| {
        place(settings, "SandboxKey", "SandboxID", None);
        place(settings, "Ports", "SandboxKey", None);
    });
    edit(&mut json, "/NetworkSettings/Networks", |networks| {
        for (network, json) in networks {
            edit(json, "", |json| endpoint(json, container, network));
        }
    });
    (json, engine_29::CONTAINER)
}

pub(crate) fn image(mut json: Value) -> (Value, Type) {
    edit(&mut json, "/Config", |config| {
        remove(config, &["Hostname", "Domainname", "Image", "Tty", "OpenStdin", "StdinOnce"]);
        config.retain(|key, _| !key.starts_with("Attach"));
        config.sort_keys();
    });
    edit(&mut json, "", |image| {
        remove(image, &["Container", "ContainerConfig", "VirtualSize"]);
        place(image, "Config", "Metadata", None);
    });
    (json, engine_29::IMAGE)
}

pub(crate) fn network(mut json: Value) -> (Value, Type) {
    edit(&mut json, "", |network| place(network, "EnableIPv4", "Driver", Some(true.into())));
    if json["IPAM"]["Config"] == json!([]) {
        json["IPAM"]["Config"] = Value::Null;
    }
    (json, engine_29::NETWORK)
}

pub(crate) fn volume(mut json: Value) -> (Value, Type) {
    for key in ["Labels", "Options"] {
        if json[key] == json!({}) {
            json[key] = Value::Null;
        }
    }
    (json, types::engine::VOLUME)
}

fn task_spec(json: &mut Value, pointer: &str) {
    edit(json, &format!("{pointer}/ContainerSpec/Privileges"), |privileges| {
        privileges.insert("NoNewPrivileges".to_owned(), false.into());
    });
}

pub(crate) fn service(mut json: Value) -> (Value, Type) {
    task_spec(&mut json, "/Spec/TaskTemplate");
    task_spec(&mut json, "/PreviousSpec/TaskTemplate");
    (json, swarm_29::SERVICE)
}

pub(crate) fn task(mut json: Value) -> (Value, Type) {
    task_spec(&mut json, "/Spec");
    // The ingress network that a swarm makes itself names no driver, and no subnet either.
    edit(&mut json, "/NetworksAttachments/0/Network/Spec", |spec| {
        if spec.contains_key("Ingress") && spec.get("DriverConfiguration") == Some(&json!({})) {
            spec.insert("IPAMOptions".to_owned(), json!({ "Driver": {} }));
        }
    });
    edit(&mut json, "", |task| drop(task.insert("Volumes".to_owned(), Value::Null)));
    (json, swarm_29::TASK)
}
