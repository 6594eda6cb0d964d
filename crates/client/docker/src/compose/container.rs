//! From a service to the requests that make one of its containers.
//!
//! Most keys are flags of `docker create` under another name, and go through its own reading.
//!
//! **Left out:** the keys that [`keys`] lists. They are taken, and a note says so.

use super::{LABEL, Member, Run};
use crate::flags::Parsed;
use crate::script::{Cx, Flow, fail};
use crate::values::parse_duration;
use crate::{flags, keys};
use api::{Complaint, ContainerConfig, EndpointSettings, HealthConfig, Mount, MountKind, Request};
use compose::Dict;
use compose::project::Program::Plugin;
use compose::project::form::{Volume, port_word};
use compose::project::model::Service;
use compose::syntax::{parse_bytes, shell_words};
use compose::value::{flag, items, maps, sub, text, word, words};
use serde_json::Value;

/// Keys of a service, each with the flag of `docker create` that takes its values. Dots lead to
/// a key within another.
#[rustfmt::skip]
const FLAGS: &[(&str, &str)] = &[
    ("cap_add", "cap-add"), ("cap_drop", "cap-drop"), ("cpu_period", "cpu-period"),
    ("cpu_quota", "cpu-quota"), ("cpu_shares", "cpu-shares"), ("cpus", "cpus"),
    ("cpuset", "cpuset-cpus"), ("devices", "device"), ("dns", "dns"), ("dns_opt", "dns-option"),
    ("dns_search", "dns-search"), ("domainname", "domainname"), ("environment", "env"),
    ("expose", "expose"), ("external_links", "link"), ("extra_hosts", "add-host"),
    ("group_add", "group-add"), ("hostname", "hostname"), ("init", "init"), ("labels", "label"),
    ("logging.driver", "log-driver"), ("logging.options", "log-opt"),
    ("mac_address", "mac-address"), ("mem_limit", "memory"),
    ("mem_reservation", "memory-reservation"), ("memswap_limit", "memory-swap"),
    ("oom_kill_disable", "oom-kill-disable"), ("oom_score_adj", "oom-score-adj"),
    ("pids_limit", "pids-limit"), ("privileged", "privileged"), ("read_only", "read-only"),
    ("restart", "restart"), ("runtime", "runtime"), ("security_opt", "security-opt"),
    ("shm_size", "shm-size"), ("stdin_open", "interactive"), ("stop_signal", "stop-signal"),
    ("sysctls", "sysctl"), ("tmpfs", "tmpfs"), ("tty", "tty"), ("ulimits", "ulimit"),
    ("user", "user"), ("uts", "uts"), ("working_dir", "workdir"),
    ("deploy.resources.limits.cpus", "cpus"), ("deploy.resources.limits.memory", "memory"),
    ("deploy.resources.limits.pids", "pids-limit"),
    ("deploy.resources.reservations.memory", "memory-reservation"),
];

/// The most flags that a service may come to.
const MAX_WORDS: usize = 10_000;

/// 64 hexadecimal digits that stand for a text (FNV-1a, four times).
pub(super) fn digest(text: &str) -> String {
    let mut hash = 0xcbf2_9ce4_8422_2325_u64;
    let mut round = |_| {
        hash =
            text.bytes().fold(hash, |h, byte| (h ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3));
        format!("{:016x}", hash.rotate_left(29) ^ hash)
    };
    (0..4).map(&mut round).collect()
}

/// An item of a list as a flag takes it. Only a device may be a mapping.
fn item_word(item: &Value) -> String {
    let Value::Object(device) = item else { return word(item) };
    let parts = ["source", "target", "permissions"].map(|key| text(device, key));
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(":")
}

/// A command line, given as a text or as a list.
fn line(spec: &Dict, key: &str) -> Flow<Option<Vec<String>>> {
    match spec.get(key) {
        Some(Value::String(text)) => shell_words(text).map(Some).or_else(fail),
        Some(Value::Array(_)) => Ok(Some(words(spec, key))),
        _ => Ok(None),
    }
}

impl Run<'_> {
    /// The name of a service's container.
    pub(super) fn name(&self, service: &Service, number: u32) -> String {
        match text(&service.spec, "container_name") {
            "" => self.joined(&[&service.name, &number.to_string()]),
            own => own.to_owned(),
        }
    }

    /// The project's name with more words behind it.
    pub(super) fn joined(&self, words: &[&str]) -> String {
        let project = self.project.name.trim_start_matches(['-', '_']);
        [&[project], words].concat().join(self.voice.pick("_", "-"))
    }

    /// The first container of a service; any other name is a container's own.
    fn first(&self, name: &str) -> String {
        self.project.service(name).map_or_else(|| name.to_owned(), |service| self.name(service, 1))
    }

    /// For each service what changes with its configuration and with the id of its image.
    pub(super) fn hashes(&self, services: &[&Service], images: &[Option<String>]) -> Vec<String> {
        let hash = |(service, image): (&&Service, &Option<String>)| {
            let mut spec = service.spec.clone();
            spec.retain(|key, _| !matches!(key.as_str(), "build" | "profiles" | "scale"));
            if let Some(Value::Object(deploy)) = spec.get_mut("deploy") {
                deploy.shift_remove("replicas");
            }
            spec.retain(|_, value| value.as_object().is_none_or(|map| !map.is_empty()));
            let mut spec = Value::Object(spec);
            spec.sort_all_objects();
            let networks = service.networks().into_iter();
            let networks: String =
                networks.map(|(n, _)| self.project.scoped("networks", &n)).collect();
            digest(&format!("{spec}{networks}{}", image.as_deref().unwrap_or("")))
        };
        services.iter().zip(images).map(hash).collect()
    }

    /// What a service says, as flags of `docker create`.
    pub(super) fn create_words(&self, spec: &Dict) -> Result<Parsed, Complaint> {
        let mut all = Vec::new();
        let mut add = |flag: &str, value: String| all.push(format!("--{flag}={value}"));
        for &(path, flag) in FLAGS {
            let mut path = path.split('.');
            let first = path.next().and_then(|key| spec.get(key));
            match path.fold(first, |value, key| value?.get(key)) {
                None | Some(Value::Null) => {}
                Some(Value::Array(list)) => list.iter().for_each(|item| match flag {
                    "add-host" if self.voice.is_5() => add(flag, word(item).replacen('=', ":", 1)),
                    _ => add(flag, item_word(item)),
                }),
                Some(Value::Object(map)) => {
                    for (name, value) in map.iter().filter(|(_, value)| !value.is_null()) {
                        let between = if flag == "add-host" { ':' } else { '=' };
                        let value = match value {
                            Value::Object(_) => format!("{}:{}", value["soft"], value["hard"]),
                            value => word(value),
                        };
                        add(flag, format!("{name}{between}{value}"));
                    }
                }
                Some(value) => add(flag, word(value)),
            }
        }
        if let Some(policy) = sub(spec, "deploy").and_then(|deploy| sub(deploy, "restart_policy")) {
            let most = policy.get("max_attempts").map_or("0".to_owned(), word);
            add(
                "restart",
                match text(policy, "condition") {
                    "none" => "no".to_owned(),
                    "on-failure" => format!("on-failure:{most}"),
                    _ => "always".to_owned(),
                },
            );
        }
        if let Ok(ns) = parse_duration(text(spec, "stop_grace_period")) {
            add("stop-timeout", (ns / 1_000_000_000).to_string());
        }
        for (key, flag) in [("network_mode", "network"), ("pid", "pid"), ("ipc", "ipc")] {
            match (text(spec, key), text(spec, key).strip_prefix("service:")) {
                ("", _) => {}
                (_, Some(service)) => add(flag, format!("container:{}", self.first(service))),
                (mode, None) => add(flag, mode.to_owned()),
            }
        }
        for link in words(spec, "links") {
            let (service, alias) = link.split_once(':').unwrap_or((&link, &link));
            // on a project's network a service is known by its own name anyway
            if service != alias || spec.contains_key("network_mode") {
                add("link", format!("{}:{alias}", self.first(service)));
            }
        }
        for from in words(spec, "volumes_from") {
            let from = from.trim_start_matches("container:");
            let (name, mode) = from.split_once(':').unwrap_or((from, "rw"));
            add("volumes-from", format!("{}:{mode}", self.first(name)));
        }
        items(spec, "ports").for_each(|port| add("publish", port_word(port)));
        if all.len() > MAX_WORDS {
            return api::lacking(api::note!("note.compose.options", most = MAX_WORDS));
        }
        flags::parse_any(crate::container::create::COMMAND.flags, &all, false)
            .map_err(|why| why.text.into())
    }

    /// What all containers of a service have in common.
    pub(super) fn configure(&self, cx: &mut Cx<'_>, service: &Service) -> Flow<ContainerConfig> {
        let (spec, project) = (&service.spec, self.project);
        for table in [keys::SERVICE, keys::CONTAINER, self.voice.release.pick(&[][..], keys::OF_5)]
        {
            cx.no_effect(|| keys::without_effect(table, spec));
        }
        let parsed = self.create_words(spec).or_else(fail)?;
        let mut config = crate::container::config::config(cx, &parsed, true)?;
        cx.no_effect(|| crate::port_clashes::of_container(&config));
        config.image = self.image(service);
        config.cmd = line(spec, "command")?.unwrap_or_default();
        let cleared =
            |words: Vec<String>| if words.is_empty() { vec![String::new()] } else { words };
        config.entrypoint = line(spec, "entrypoint")?.map(cleared);
        config.healthcheck = sub(spec, "healthcheck").map(health).transpose().or_else(fail)?;
        if !parsed.changed("restart") && !self.voice.is_5() {
            config.host.restart_policy.clear();
        }
        for item in items(spec, "volumes") {
            let mut volume = Volume::of(item);
            let scoped = project.scoped("volumes", volume.source);
            if volume.is_named() && project.object("volumes", volume.source).is_some() {
                volume.source = &scoped;
            }
            // 5.5 has a missing folder made for the long form too, unless the file forbids it.
            let made = self.voice.is_5()
                && volume.kind == "bind"
                && item["bind"]["create_host_path"] != false;
            if (item.is_string() || made) && !volume.source.is_empty() {
                config.host.binds.push(volume.word());
            } else {
                config.host.mounts.push(Mount {
                    volume_no_copy: item["volume"]["nocopy"] == true,
                    tmpfs_size_bytes: parse_bytes(&word(&item["tmpfs"]["size"])).unwrap_or(0),
                    tmpfs_mode: word(&item["tmpfs"]["mode"]).parse().unwrap_or(0),
                    ..mount(volume)?
                });
            }
        }
        for (kind, folder) in [("secret", "/run/secrets/"), ("config", "/")] {
            let section = format!("{kind}s");
            for file in maps(spec, &section).filter(|_| kind == "secret" || self.voice.is(Plugin)) {
                let name = text(file, "source");
                let Some(object) = project.object(&section, name) else { continue };
                let target = Some(text(file, "target")).filter(|t| !t.is_empty()).unwrap_or(name);
                let target = &compose::absolute(folder, target);
                if self.content(object).is_some() {
                    continue;
                }
                if !flag(object, "external") {
                    let source = text(object, "file");
                    config.host.mounts.push(mount(Volume {
                        source,
                        target,
                        mode: "ro",
                        kind: "bind",
                    })?);
                } else if self.voice.is(Plugin) {
                    return fail(format!("unsupported external {kind} {}", text(object, "name")));
                }
            }
        }
        for (name, settings) in service.networks() {
            let mut aliases = vec![service.name.clone()];
            aliases.extend(settings.as_object().into_iter().flat_map(|s| words(s, "aliases")));
            let (fixed_ip, links) = (word(&settings["ipv4_address"]), config.host.links.clone());
            let endpoint = EndpointSettings { aliases, fixed_ip, links, ..Default::default() };
            config.endpoints.insert(project.scoped("networks", &name), endpoint);
        }
        if let Some(first) = config.endpoints.keys().next() {
            config.host.network_mode.clone_from(first);
        }
        if self.voice.is_5() {
            let restarts = |name: &String| {
                spec.get("depends_on").is_some_and(|all| all[name]["restart"] == true)
            };
            let need = |(name, condition): (&String, &String)| match condition.as_str() {
                "" => format!("{name}:service_started:true"),
                condition => format!("{name}:{condition}:{}", restarts(name)),
            };
            let needs = service.needs.iter().map(need).collect::<Vec<_>>().join(",");
            config.labels.extend(self.labels(&[("depends_on", &needs)]));
        }
        config.labels.extend(self.labels(&[
            ("service", &service.name),
            ("oneoff", "False"),
            ("project.working_dir", &project.dir),
            ("project.config_files", &project.files),
        ]));
        Ok(config)
    }

    /// The text of a secret or a config that is no file of the machine.
    fn content<'a>(&'a self, object: &'a Dict) -> Option<&'a str> {
        let named = object.get("environment").and_then(Value::as_str);
        let variable = named.map(|name| self.project.vars.get(name).map_or("", String::as_str));
        object.get("content").and_then(Value::as_str).or(variable)
    }

    /// The requests that write such texts into a new container.
    pub(super) fn injections(&self, service: &Service, container: &str) -> Vec<Request> {
        let mut files = Vec::new();
        for (section, folder) in [("secrets", "/run/secrets/"), ("configs", "/")] {
            for file in maps(&service.spec, section) {
                let object = self.project.object(section, text(file, "source"));
                let Some(content) = object.and_then(|object| self.content(object)) else {
                    continue;
                };
                let target =
                    file.get("target").or(file.get("source")).map(word).unwrap_or_default();
                let target = compose::absolute(folder, &target);
                let above =
                    target.match_indices('/').skip(1).filter_map(|(at, _)| target.get(1..at));
                let (top, at) = (api::COPIED, api::Timestamp(0));
                files.extend(
                    above.map(|folder| (format!("{top}/{folder}"), os::files::Entry::dir(at))),
                );
                files.push((format!("{top}{target}"), os::files::Entry::file(content.into(), at)));
            }
        }
        let (container, path, name) = (container.to_owned(), "/".to_owned(), String::new());
        let request = || Request::ContainerWriteFiles {
            container,
            path,
            name,
            archive: os::tar::pack(&files),
        };
        Vec::from_iter((!files.is_empty()).then(request))
    }

    /// Compose's labels: these, the project's and the version's.
    pub(super) fn labels(&self, own: &[(&str, &str)]) -> api::Labels {
        let always = [("project", self.project.name.as_str()), ("version", self.voice.version())];
        let label = |(key, value): &(&str, &str)| (format!("{LABEL}{key}"), (*value).to_owned());
        always.iter().chain(own).map(label).collect()
    }
}

fn mount(volume: Volume<'_>) -> Flow<Mount> {
    let kind = match volume.kind {
        "bind" => MountKind::Bind,
        "volume" => MountKind::Volume,
        "tmpfs" => MountKind::Tmpfs,
        kind => {
            return fail(format!("invalid mount config for type \"{kind}\": mount type unknown"));
        }
    };
    let (source, target) = (volume.source.to_owned(), volume.target.to_owned());
    Ok(Mount { kind, source, target, read_only: volume.mode == "ro", ..Mount::default() })
}

fn health(check: &Dict) -> Result<HealthConfig, String> {
    let span = |key| match text(check, key) {
        "" => Ok(0),
        span => parse_duration(span),
    };
    Ok(HealthConfig {
        test: match text(check, "test") {
            "" => words(check, "test"),
            line => super::owned(&["CMD-SHELL", line]),
        },
        interval_ns: span("interval")?,
        timeout_ns: span("timeout")?,
        start_period_ns: span("start_period")?,
        start_interval_ns: 0,
        retries: check.get("retries").and_then(Value::as_i64).unwrap_or(0),
    })
}

/// Gives a container the nameless volumes of the one that it replaces.
pub(super) fn inherit(config: &mut ContainerConfig, old: &Member) {
    for point in old.0.mount_points.iter().filter(|point| api::is_anonymous_volume(&point.name)) {
        let host = &mut config.host;
        host.mounts.retain(|mount| {
            mount.target != point.destination
                || mount.kind != MountKind::Volume
                || !mount.source.is_empty()
        });
        let bound = host.binds.iter().filter_map(|bind| bind.split(':').nth(1));
        let mut taken = bound.chain(host.mounts.iter().map(|mount| mount.target.as_str()));
        if taken.all(|target| target != point.destination) {
            host.binds.push(format!("{}:{}:rw", point.name, point.destination));
        }
    }
}

/// The requests that make a container. A daemon takes one network with it, and the others later.
pub(super) fn creation(name: &str, mut config: ContainerConfig) -> Vec<Request> {
    let mut others = std::mem::take(&mut config.endpoints);
    config.endpoints.extend(others.pop_first());
    let connect = |(network, endpoint)| Request::NetworkConnect {
        network,
        container: name.to_owned(),
        endpoint,
    };
    let create = Request::ContainerCreate { name: name.to_owned(), config: Box::new(config) };
    [create].into_iter().chain(others.into_iter().map(connect)).collect()
}

#[cfg(test)]
mod tests {
    use compose::schema::{FILE, PLUGIN};

    #[test]
    fn each_row_has_a_key_of_the_schema_and_a_flag_of_create() {
        let service = FILE.field("services", PLUGIN).unwrap().entries.unwrap().1;
        let flags = crate::container::create::COMMAND.flags;
        for (path, flag) in super::FLAGS {
            let key = path.split('.').try_fold(service, |schema, key| schema.field(key, PLUGIN));
            assert!(key.is_some(), "no service has the key {path}");
            assert!(flags.iter().any(|known| known.long == *flag), "create has no --{flag}");
        }
    }
}
