//! What can be wrong with a project whose files are each valid.

use super::Program::{self, Plugin, Standalone};
use super::form::Volume;
use super::model::{Project, Service, Sources};
use crate::Dict;
use crate::value::{entries, flag, items, maps, sub, text, words};
use api::Release::V29;
use std::collections::BTreeMap;

/// `docker-compose` refuses settings for what is external.
pub(super) fn externals(project: &Project) -> Result<(), String> {
    for kind in ["Volume", "Network", "Secret", "Config"] {
        let section = kind.to_lowercase() + "s";
        for (name, object) in entries(&project.top, &section).filter(|(_, o)| flag(o, "external")) {
            let mut keys: Vec<&str> = object.keys().map(String::as_str).collect();
            keys.retain(|key| {
                !matches!((*key, kind), ("external" | "name", _) | ("driver", "Network"))
            });
            if !keys.is_empty() {
                return Err(format!(
                    "{kind} {name} declared as external but specifies additional attributes ({}).",
                    keys.join(", ")
                ));
            }
        }
    }
    Ok(())
}

/// Checks what a service names.
pub(super) fn service(
    project: &Project,
    service: &Service,
    program: Program,
) -> Result<(), String> {
    let (Service { name, spec, .. }, of_5) = (service, project.release >= V29);
    let wrong = |standalone: String, plugin: String| {
        Err(program
            .pick(standalone, format!("service \"{name}\" {plugin}: invalid compose project")))
    };
    let context = sub(spec, "build").map_or("", |build| text(build, "context"));
    if context.is_empty() && !spec.contains_key("image") {
        let why = "has neither an image nor a build context specified";
        return wrong(
            format!(
                "The Compose file is invalid because:\nService {name} {why}. At least one must be \
                 provided."
            ),
            why.to_owned(),
        );
    }
    if spec.contains_key("network_mode") && spec.contains_key("networks") {
        let why = "declares mutually exclusive `network_mode` and `networks`";
        if of_5 {
            return Err(format!("service {name} {why}: invalid compose project"));
        }
        return wrong(
            "'network_mode' and 'networks' cannot be combined".to_owned(),
            why.to_owned(),
        );
    }
    // For Compose 5 a service that no profile switches on does not exist.
    let on = |service: &Service| service.is_enabled(&project.profiles);
    let there =
        |other: &str| project.service(other).is_some_and(|it| !of_5 || on(it) || !on(service));
    if let Some((other, condition)) = service.needs.iter().find(|(other, _)| !there(other)) {
        let how = match condition.as_str() {
            "" if text(spec, "network_mode").ends_with(other) => "uses the network stack of",
            "" => "has a link to",
            _ => "depends on",
        };
        return wrong(
            format!("Service '{name}' {how} service '{other}' which is undefined."),
            format!("depends on undefined service {0}{other}{0}", project.release.pick("", "\"")),
        );
    }
    let own = text(spec, "container_name");
    if of_5 && !own.is_empty() && on(service) {
        let mut earlier = project.services.iter().take_while(|other| other.name != *name);
        if earlier.any(|other| on(other) && text(&other.spec, "container_name") == own) {
            return Err(format!(
                "services.{name}: container name \"{own}\" is already in use by service {{}}\""
            ));
        }
        if service.scale() > 1 {
            let key = if spec.contains_key("scale") { "scale" } else { "deploy.replicas" };
            return Err(format!(
                "services.{key}: can't set container_name and {name} as container name must be \
             unique: invalid compose project"
            ));
        }
    }
    let test = sub(spec, "healthcheck").map(|check| words(check, "test")).unwrap_or_default();
    if test.first().is_some_and(|first| !matches!(first.as_str(), "NONE" | "CMD" | "CMD-SHELL")) {
        return Err(program.pick(
            format!(
                "Service \"{name}\" defines an invalid healthcheck: when \"test\" is a list the \
                 first item must be either NONE, CMD or CMD-SHELL"
            ),
            "healthcheck.test must start either by \"CMD\", \"CMD-SHELL\" or \"NONE\"".to_owned(),
        ));
    }
    if program == Standalone
        && !spec.contains_key("image")
        && name.contains(|c: char| c.is_ascii_uppercase())
    {
        return Err(format!(
            "Service '{name}' contains uppercase characters which are not valid as part of an \
             image name. Either use a lowercase service name or use the `image` field to set a \
             custom name for the service image."
        ));
    }
    let mut targets = BTreeMap::new();
    for volume in items(spec, "volumes").map(Volume::of) {
        if let Some(other) =
            targets.insert(volume.target, volume.word()).filter(|_| program == Standalone)
        {
            return Err(format!("Duplicate mount points: [{other}, {}]", volume.word()));
        }
        let declared = project.object("volumes", volume.source).is_some();
        if volume.is_named() && !declared && text(&project.top, "version") != "1" {
            return wrong(
                format!(
                    "Named volume \"{}\" is used in service \"{name}\" but no declaration was \
                     found in the volumes section.",
                    volume.word()
                ),
                format!("refers to undefined volume {}", volume.source),
            );
        }
    }
    match undefined(project, service, &["secret", "config"]).filter(|_| program == Plugin) {
        Some((kind, what)) => wrong(String::new(), format!("refers to undefined {kind} {what}")),
        None => Ok(()),
    }
}

/// The first network, or file of these kinds, that a service names and the project does not have.
fn undefined<'a>(
    project: &Project,
    service: &Service,
    kinds: &[&'a str],
) -> Option<(&'a str, String)> {
    let networks = service.networks().into_iter().map(|(name, _)| ("network", name));
    let mut named: Vec<_> = networks.filter(|(_, name)| name != "default").collect();
    for kind in kinds {
        let section = format!("{kind}s");
        let files = maps(&service.spec, &section).map(|file| text(file, "source"));
        named.extend(files.map(|source| (*kind, source.to_owned())));
    }
    named.into_iter().find(|(kind, name)| project.object(&format!("{kind}s"), name).is_none())
}

/// What `docker-compose` checks for every command but `config`.
pub fn usable(
    project: &Project,
    sources: &Sources,
    warnings: &mut Vec<String>,
) -> Result<(), String> {
    let used = project.networks();
    let unused = sub(&project.top, "networks").into_iter().flat_map(Dict::keys).map(String::as_str);
    let unused: Vec<&str> =
        unused.filter(|name| *name != "default" && !used.contains_key(*name)).collect();
    if !unused.is_empty() {
        let unused = unused.join(", ");
        warnings
            .push(format!("Some networks were defined but are not used by any service: {unused}"));
    }
    for service in &project.services {
        let uses = format!("Service \"{}\" uses", service.name);
        if let Some((kind, name)) = undefined(project, service, &["secret"]) {
            return Err(format!("{uses} an undefined {kind} \"{name}\""));
        }
        for name in
            maps(&service.spec, "secrets").map(|secret| text(secret, "source")).take(super::MAX)
        {
            let Some(secret) = project.object("secrets", name) else { continue };
            let file = text(secret, "file");
            if flag(secret, "external") {
                warnings.push(format!(
                    "{uses} secret \"{name}\" which is external. External secrets are not \
                     available to containers created by docker-compose."
                ));
            } else if sources.bytes(file).is_none() {
                warnings.push(format!(
                    "{uses} an undefined secret file \"{file}\", the following file should be \
                     created \"{file}\""
                ));
            }
        }
        let keys = [
            "endpoint_mode",
            "labels",
            "update_config",
            "rollback_config",
            "restart_policy.delay",
            "restart_policy.window",
            "resources.reservations.cpus",
        ];
        let has = |key: &&str| {
            let deploy = service.spec.get("deploy");
            key.split('.').fold(deploy, |value, name| value?.get(name)).is_some()
        };
        let ignored = keys.into_iter().filter(has).collect::<Vec<_>>().join(", ");
        if !ignored.is_empty() {
            warnings.push(format!(
                "The following deploy sub-keys are not supported and have been ignored: {ignored}"
            ));
        }
    }
    Ok(())
}
