//! The files that the lab deploys in place of a person's, where it cannot run those as they are.

use crate::read::file::Stack;
use crate::read::setup::{Declared, Setup};
use crate::trials::{placement, proxy};
use compose::value::{sub, text};
use serde_json::{Value, json};

/// The keys below a service that ask for a machine's size, as a JSON pointer and a name.
pub(crate) const SIZES: [(&str, &str); 2] =
    [("/deploy/resources", "reservations"), ("/deploy/resources/limits", "cpus")];

/// The text of each file of a stack as the lab deploys it, if it is not the person's own.
pub(crate) fn edited(setup: &Setup, stack: &Stack) -> Vec<Option<String>> {
    let mut files = stack.raws.clone();
    for file in &mut files {
        for name in stack.unplayed_volumes() {
            if let Some(volume) = file.get_mut("volumes").and_then(|volumes| volumes.get_mut(name))
            {
                *volume = json!({});
            }
        }
    }
    for service in setup.services.iter().filter(|service| service.stack.name == stack.name) {
        let mut rules = placement::translated(setup, service);
        let is_translated = !placement::rules(service).eq(&rules);
        for own in
            files.iter_mut().filter_map(|file| file.get_mut("services")?.get_mut(&service.key))
        {
            if is_translated && let Some(list) = own.pointer_mut("/deploy/placement/constraints") {
                // Docker joins the lists of all files, so the first one gets all rules.
                *list = std::mem::take(&mut rules).into();
            }
            edit(setup, service, own);
        }
    }
    let write =
        |(file, raw)| (file != raw).then(|| yaml::write::sorted(file, yaml::Dialect::Plugin));
    files.iter().zip(&stack.raws).map(write).collect()
}

fn edit(setup: &Setup, service: &Declared, own: &mut Value) {
    if service.stand_in.is_some() {
        make_stand_in(own);
    }
    if proxy::is_lacking(setup) {
        drop_middlewares(own);
    }
    for (pointer, key) in SIZES.into_iter().filter(|_| placement::fits_hardware(setup)) {
        if let Some(Value::Object(fields)) = own.pointer_mut(pointer) {
            fields.remove(key);
        }
    }
    // The lab has no server that takes logs.
    let driver = sub(&service.body, "logging").map_or("", |logging| text(logging, "driver"));
    if !matches!(driver, "" | "json-file" | "local") {
        own["logging"] = json!({});
    }
}

/// Lets a service run the lab's stand-in. Its health check keeps its times, and passes.
fn make_stand_in(service: &mut Value) {
    service["image"] = lab::registry::STAND_IN.into();
    if let Some(test) = service.pointer_mut("/healthcheck/test").filter(|test| test[0] != "NONE") {
        *test = "true".into();
    }
    if let Some(fields) = service.as_object_mut() {
        fields.retain(|key, _| {
            !matches!(key.as_str(), "command" | "entrypoint" | "user" | "working_dir")
        });
    }
}

/// Takes from a service's routers what only the person's own proxy has.
fn drop_middlewares(service: &mut Value) {
    let is_kept = |label: &str| {
        let key = label.split('=').next().unwrap_or_default().trim().to_lowercase();
        !key.starts_with("traefik.http.routers.") || !key.ends_with(".middlewares")
    };
    match service.pointer_mut("/deploy/labels") {
        Some(Value::Array(labels)) => labels.retain(|label| label.as_str().is_none_or(is_kept)),
        Some(Value::Object(labels)) => labels.retain(|key, _| is_kept(key)),
        _ => {}
    }
}
