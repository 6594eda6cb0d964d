//! `config`: the project as Compose has understood it.

use super::Run;
use crate::script::{Cx, Flow, fail};
use crate::values::parse_duration;
use compose::Dict;
use compose::project::Program::{Plugin, Standalone};
use compose::project::form::{Volume, port_word};
use compose::project::model::Service;
use compose::syntax::{parse_bytes, shell_words};
use compose::value::{sub, text, word, words};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use yaml::{Dialect, write};

impl Run<'_> {
    pub(super) fn config(&self, cx: &mut Cx<'_>) -> Flow {
        let (flags, project, program) = (self.flags, self.project, self.voice.program);
        let all = project.services.iter();
        let services = if program == Standalone {
            all.clone().collect()
        } else {
            self.chosen(&flags.args, true)?
        };
        let lines: Vec<String> = if flags.bool("quiet") {
            return Ok(());
        } else if flags.bool("profiles") {
            let profiles = all.flat_map(|service| words(&service.spec, "profiles"));
            profiles.collect::<BTreeSet<_>>().into_iter().collect()
        } else if flags.bool("services") {
            services.iter().map(|service| service.name.clone()).collect()
        } else if flags.bool("volumes") {
            let all = sub(&project.top, "volumes").into_iter().flat_map(Dict::keys);
            all.filter(|key| self.counts("volumes", key, &services)).cloned().collect()
        } else if flags.bool("networks") {
            let used = services.iter().flat_map(|service| service.networks()).map(|(key, _)| key);
            used.collect::<BTreeSet<_>>().into_iter().collect()
        } else if flags.bool("environment") {
            project.vars.iter().map(|(name, value)| format!("{name}={value}")).collect()
        } else if flags.bool("images") {
            services.iter().map(|service| self.image(service)).collect()
        } else if flags.changed("hash") {
            let mut names = flags.strings("hash");
            names.retain(|name| name != "*");
            let services = self.chosen(&names, false)?;
            let hashes = self.hashes(&services, &self.image_ids(cx, &services)?);
            services.iter().zip(hashes).map(|(s, hash)| format!("{} {hash}", s.name)).collect()
        } else {
            let shown = self.shown(&services);
            let text = match flags.str("format") {
                "json" if self.voice.is_5() => {
                    format!("{:#}\n", compose::project::config::laid_out(&shown))
                }
                "json" => format!("{shown:#}\n"),
                other if self.voice.is_5() && !matches!(other, "" | "yaml") => {
                    return fail(format!("unsupported format \"{other}\""));
                }
                _ => self.as_yaml(&shown),
            };
            let text = if flags.bool("no-interpolate") { text } else { text.replace('$', "$$") };
            return match flags.get("output") {
                Some(path) => cx.write_file(path, text.into_bytes()),
                None => {
                    cx.out(text);
                    Ok(())
                }
            };
        };
        cx.line(lines.join("\n"));
        Ok(())
    }

    pub(super) fn as_yaml(&self, shown: &Value) -> String {
        match self.voice.is_5() {
            true => compose::project::config::yaml(shown),
            false => {
                let dialect = self.voice.pick(Dialect::Python, Dialect::Plugin);
                write::sorted(shown, dialect) + self.voice.pick("\n", "")
            }
        }
    }

    /// The project with these services, as it is printed.
    pub(super) fn shown(&self, services: &[&Service]) -> Value {
        let project = self.project;
        let mut top = project.top.clone();
        top.retain(|key, value| key != "include" && !compose::value::is_empty(value));
        if self.voice.is(Plugin) {
            top.shift_remove("version");
            top.insert("name".to_owned(), project.name.as_str().into());
            let used = services.iter().flat_map(|service| service.networks());
            let used =
                used.map(|(name, _)| (name.clone(), json!(project.object("networks", &name))));
            top.insert("networks".to_owned(), used.collect::<Dict>().into());
            for (section, objects) in
                top.iter_mut().filter(|(section, _)| !section.starts_with("x-"))
            {
                if let Value::Object(objects) = objects {
                    objects.retain(|key, _| self.counts(section, key, services));
                }
                let objects = objects.as_object_mut().into_iter().flatten();
                for (name, object) in objects.filter(|(_, o)| o.is_object() || o.is_null()) {
                    object["name"] = project.scoped(section, name).into();
                }
            }
        }
        let one = |service: &&Service| {
            let mut spec = service.spec.clone();
            for (key, value) in &mut spec {
                if self.voice.is(Standalone) {
                    self.as_standalone(key, value)
                } else {
                    as_plugin(key, value);
                    if self.voice.is_5() {
                        as_5(key, value);
                    }
                }
            }
            if self.voice.is(Plugin) && !spec.contains_key("network_mode") {
                spec.insert("networks".to_owned(), service.networks().into());
            }
            (service.name.clone(), Value::Object(spec))
        };
        top.insert("services".to_owned(), services.iter().map(one).collect::<Dict>().into());
        top.into()
    }

    fn as_standalone(&self, key: &str, value: &mut Value) {
        match (key, value) {
            ("ports", Value::Array(ports)) => {
                let first_format = text(&self.project.top, "version") == "1";
                for port in ports.iter_mut().filter(|p| first_format || p.get("host_ip").is_some())
                {
                    *port = port_word(port).into();
                }
            }
            ("healthcheck", Value::Object(check)) => {
                for span in check.values_mut() {
                    if let Some(ns) = span.as_str().and_then(|text| parse_duration(text).ok()) {
                        *span = in_one_unit(ns).into();
                    }
                }
            }
            _ => {}
        }
    }
}

/// Nanoseconds in the largest unit that leaves a whole number.
fn in_one_unit(ns: i64) -> String {
    let mut shown = (ns, "ns");
    for (factor, unit) in [(1000, "us"), (1000, "ms"), (1000, "s"), (60, "m"), (60, "h")] {
        if shown.0 % factor != 0 {
            break;
        }
        shown = (shown.0 / factor, unit);
    }
    format!("{}{}", shown.0, shown.1)
}

/// The plugin prints longer forms yet, with their defaults.
fn as_plugin(key: &str, value: &mut Value) {
    let usual = |item: &mut Value, key: &str, usual: Value| {
        if let Value::Object(map) = item {
            map.entry(key).or_insert(usual);
        }
    };
    match (key, &mut *value) {
        ("command" | "entrypoint", Value::String(line)) => {
            *value = shell_words(line).unwrap_or_default().into();
        }
        ("mem_limit" | "mem_reservation" | "shm_size", size) => {
            *size = parse_bytes(&word(size)).unwrap_or(0).to_string().into();
        }
        ("build", build) => usual(build, "dockerfile", "Dockerfile".into()),
        ("healthcheck", check) if check["test"].is_string() => {
            check["test"] = json!(["CMD-SHELL", check["test"].take()]);
        }
        ("depends_on", Value::Object(all)) => {
            all.values_mut().for_each(|one| usual(one, "required", true.into()));
        }
        ("ports", Value::Array(ports)) => {
            for port in ports {
                usual(port, "mode", "ingress".into());
                usual(port, "protocol", "tcp".into());
                if let Some(published) = port.get_mut("published") {
                    *published = word(published).into();
                }
            }
        }
        ("volumes", Value::Array(volumes)) => {
            for item in volumes.iter_mut().filter(|item| item.is_string()) {
                let Volume { source, target, mode, kind } = Volume::of(item);
                let mut long = json!({"type": kind, "target": target});
                if !source.is_empty() {
                    long["source"] = source.into();
                }
                if mode.contains("ro") {
                    long["read_only"] = true.into();
                }
                long[kind] =
                    if kind == "bind" { json!({"create_host_path": true}) } else { json!({}) };
                *item = long;
            }
        }
        _ => {}
    }
}

/// What 5.5 adds to the forms of [`as_plugin`].
fn as_5(key: &str, value: &mut Value) {
    match (key, &mut *value) {
        ("cpus", Value::String(text)) => *value = json!(template::float(text)),
        ("memory" | "memswap_limit", size) => {
            *size = parse_bytes(&word(size)).map_or_else(|_| word(size), |n| n.to_string()).into();
        }
        ("deploy" | "resources" | "limits" | "reservations", Value::Object(map)) => {
            map.iter_mut().for_each(|(key, value)| as_5(key, value));
        }
        ("build", Value::Object(build)) => {
            if let Some(Value::Object(args)) = build.get_mut("args") {
                args.retain(|_, value| !value.is_null());
            }
        }
        ("extra_hosts", Value::Object(hosts)) => {
            *value = hosts.iter().map(|(name, ip)| format!("{name}={}", word(ip))).collect();
        }
        ("secrets", Value::Array(secrets)) => {
            for secret in secrets.iter_mut().filter_map(Value::as_object_mut) {
                let usual = format!("/run/secrets/{}", text(secret, "source"));
                secret.entry("target").or_insert(usual.into());
            }
        }
        _ => {}
    }
}
