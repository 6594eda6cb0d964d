//! The keys of `daemon.json` with their types, and dockerd's words for a file that breaks them
//! (moby `daemon/config/config.go`, and the flags of dockerd in each release).
//!
//! **Left out:** what stands inside the keys of the types `Group` and `Any`.

use Type::{Addresses, Any, Group, List, Number, Switch, Table, Text};
use api::Release::{self, V20_10, V29, V29_7};
use api::Releases;
use serde_json::{Map, Value};

#[derive(Clone, Copy)]
enum Type {
    Switch,
    Number,
    Text,
    List,
    Addresses,
    Table(&'static Type),
    /// An object whose keys are its own.
    Group,
    Any,
}

#[rustfmt::skip] // one name a line would fill pages
const KEYS: &[(Type, Releases, &[&str])] = &[
    (Switch, Releases::ALL, &[
        "cri-containerd", "debug", "experimental", "icc", "init", "ip-forward", "ip-masq",
        "ip6tables", "iptables", "ipv6", "live-restore", "no-new-privileges", "raw-logs",
        "rootless", "selinux-enabled", "tls", "tlsverify", "userland-proxy",
    ]),
    (Switch, Releases::since(V29), &["allow-direct-routing", "ip-forward-no-drop"]),
    (Number, Releases::ALL, &[
        "cpu-rt-period", "cpu-rt-runtime", "max-concurrent-downloads", "max-concurrent-uploads",
        "max-download-attempts", "mtu", "network-control-plane-mtu", "network-diagnostic-port",
        "shutdown-timeout",
    ]),
    (Number, Releases::until(V20_10), &["oom-score-adjust"]),
    (Number, Releases::since(V29_7), &["default-stop-timeout"]),
    (Text, Releases::ALL, &[
        "bip", "bridge", "cgroup-parent", "containerd", "containerd-namespace", "data-root",
        "default-cgroupns-mode", "default-gateway", "default-gateway-v6", "default-ipc-mode",
        "default-runtime", "exec-root", "fixed-cidr", "fixed-cidr-v6", "group", "host-gateway-ip",
        "init-path", "ip", "log-driver", "log-level", "metrics-addr", "pidfile", "seccomp-profile",
        "storage-driver", "swarm-default-advertise-addr", "tlscacert", "tlscert", "tlskey",
        "userland-proxy-path", "userns-remap",
    ]),
    (Text, Releases::until(V20_10), &["cluster-advertise", "cluster-store", "graph"]),
    (Text, Releases::until(V29), &["api-cors-header"]),
    (Text, Releases::since(V29), &["bip6", "http-proxy", "https-proxy", "log-format", "no-proxy"]),
    (Text, Releases::since(V29_7), &[
        "bridge-accept-fwmark", "firewall-backend", "min-api-version",
    ]),
    (List, Releases::ALL, &[
        "authorization-plugins", "dns-opts", "dns-search", "exec-opts", "hosts",
        "insecure-registries", "labels", "node-generic-resources", "registry-mirrors",
        "storage-opts",
    ]),
    (List, Releases::since(V29), &["cdi-spec-dirs"]),
    (Addresses, Releases::ALL, &["dns"]),
    (Addresses, Releases::since(V29), &["host-gateway-ips"]),
    (Table(&Text), Releases::ALL, &["log-opts"]),
    (Table(&Text), Releases::until(V20_10), &["cluster-store-opts"]),
    (Table(&Switch), Releases::ALL, &["features"]),
    (Group, Releases::ALL, &["builder", "default-ulimits", "runtimes"]),
    (Group, Releases::since(V29), &["default-network-opts"]),
    (Group, Releases::since(V29_7), &["nri-opts"]),
    (Any, Releases::ALL, &[
        "allow-nondistributable-artifacts", "default-address-pools", "default-shm-size",
        "deprecated-key-path",
    ]),
    // The name of a flag passes too, though it sets nothing.
    (Any, Releases::ALL, &[
        "add-runtime", "authorization-plugin", "config-file", "containerd-plugins-namespace",
        "default-address-pool", "default-ulimit", "dns-opt", "exec-opt", "host",
        "insecure-registry", "label", "log-opt", "node-generic-resource", "registry-mirror",
        "restart", "storage-opt", "version",
    ]),
    (Any, Releases::since(V29), &["cdi-spec-dir", "default-network-opt", "feature", "validate"]),
];

/// How our library begins to word a mistake in JSON, and where Go says that it stood.
const MISTAKES: [(&str, &str); 8] = [
    ("key must", KEY_EXPECTED),
    ("expected `:`", "after object key"),
    ("expected `,` or `}`", "after object key:value pair"),
    ("expected `,` or `]`", "after array element"),
    ("expected ident", "in literal"),
    ("trailing characters", "after top-level value"),
    ("control character", "in string literal"),
    ("invalid escape", "in string escape code"),
];
const KEY_EXPECTED: &str = "looking for beginning of object key string";

/// The content of a file whose keys and types are right.
#[derive(Default)]
pub(super) struct Directives(pub(super) Map<String, Value>);

impl Directives {
    pub(super) fn read(bytes: &[u8], release: Release) -> Result<Self, String> {
        let invalid = |why: String| [release.pick("", "invalid JSON: "), &why].concat();
        let all = match json(bytes, release).map_err(invalid)? {
            Value::Object(all) => all,
            Value::Null => Map::new(),
            other @ (Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_)) => {
                return Err(invalid(mismatch(&other, "Go value", "map[string]interface {}")));
            }
        };
        let type_of = |key: &str| {
            KEYS.iter().find(|(_, of, keys)| of.has(release) && keys.contains(&key)).map(|it| it.0)
        };
        // dockerd takes the keys inside any other object for keys of the file.
        let names = all.iter().flat_map(|(key, value)| match (type_of(key), value.as_object()) {
            (Some(Table(_) | Group), _) | (_, None) => vec![key.as_str()],
            (_, Some(inner)) => inner.keys().map(String::as_str).collect(),
        });
        let unknown: Vec<&str> = names.filter(|key| type_of(key).is_none()).collect();
        if !unknown.is_empty() {
            let words = "the following directives don't match any configuration option";
            return Err(format!("{words}: {}", unknown.join(", ")));
        }
        match all.iter().find_map(|(key, value)| type_of(key)?.refusal(key, value, release)) {
            Some(why) => Err(invalid(why)),
            None => Ok(Self(all)),
        }
    }

    pub(super) fn get(&self, key: &str) -> &Value {
        self.0.get(key).unwrap_or(&Value::Null)
    }

    /// The text of a key, unless it is empty.
    pub(super) fn text(&self, key: &str) -> Option<&str> {
        self.get(key).as_str().filter(|text| !text.is_empty())
    }

    pub(super) fn list(&self, key: &str) -> Vec<String> {
        let items = self.get(key).as_array().into_iter().flatten();
        items.filter_map(Value::as_str).map(str::to_owned).collect()
    }
}

fn json(bytes: &[u8], release: Release) -> Result<Value, String> {
    let read = match release {
        // 20.10 reads one value and never looks behind it.
        V20_10 => serde_json::Deserializer::from_slice(bytes).into_iter().next().ok_or("EOF")?,
        _ if bytes.trim_ascii().is_empty() => Ok(Value::Null),
        V29 | V29_7 => {
            serde_json::from_slice(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes))
        }
    };
    read.map_err(|error| {
        if error.is_eof() {
            return release.pick("unexpected EOF", "unexpected end of JSON input").to_owned();
        }
        let line = bytes.split(|byte| *byte == b'\n').nth(error.line().saturating_sub(1));
        let found = line.and_then(|line| line.get(error.column().checked_sub(1)?));
        let (found, said) = (found.map_or('\n', |byte| char::from(*byte)), error.to_string());
        let place = match MISTAKES.iter().find(|(start, _)| said.starts_with(start)) {
            Some((_, place)) => place,
            None if found == '}' && said.starts_with("trailing comma") => KEY_EXPECTED,
            None => "looking for beginning of value",
        };
        format!("invalid character {found:?} {place}")
    })
}

fn mismatch(value: &Value, place: &str, wanted: &str) -> String {
    let found = match value {
        Value::Null => "null",
        Value::Bool(_) => "bool",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    };
    format!("json: cannot unmarshal {found} into {place} of type {wanted}")
}

impl Type {
    fn in_go(self, release: Release) -> String {
        let name = match (self, release) {
            (Switch, _) => "bool",
            (Number, _) => "int",
            (Text, _) => "string",
            (List, _) | (Addresses, V20_10) => "[]string",
            (Addresses, V29) => "[]net.IP",
            (Addresses, V29_7) => "[]netip.Addr",
            (Table(inner), _) => return format!("map[string]{}", inner.in_go(release)),
            (Group | Any, _) => "map[string]interface {}",
        };
        name.to_owned()
    }

    /// Go's words for a value of another type. The field's path differs with the Go that built the
    /// daemon, and the lab always gives the short one.
    fn refusal(self, key: &str, value: &Value, release: Release) -> Option<String> {
        match (self, value) {
            (Any, _)
            | (_, Value::Null)
            | (Switch, Value::Bool(_))
            | (Text, Value::String(_))
            | (Group, Value::Object(_)) => None,
            (Number, _) if value.is_i64() => None,
            (List | Addresses, Value::Array(all)) => {
                all.iter().find_map(|it| Text.refusal(key, it, release))
            }
            (Table(inner), Value::Object(all)) => {
                all.values().find_map(|it| inner.refusal(key, it, release))
            }
            _ => Some(mismatch(
                value,
                &format!("Go struct field Config.{key}"),
                &self.in_go(release),
            )),
        }
    }
}
