//! Writes the commands that make or change a service.

use super::Swarms;
use crate::checks::flags::{Item, Setting, image, is_switch, items, mode, settings};
use api::{ServiceMode, ServiceSpec};
use lab::SwarmView;
use shell::sh::quote;

/// The words behind `docker` that make a service.
pub(super) fn creation(spec: &ServiceSpec, swarm: &SwarmView) -> String {
    let mut words = vec![format!("service create --name {}", spec.annotations.name)];
    if !matches!(spec.mode, ServiceMode::Replicated { .. }) {
        words.push(written("mode", mode(spec)));
    }
    let set = settings(spec).into_iter().filter(|setting| !setting.is_usual);
    words.extend(set.map(|Setting { option, value, .. }| written(option, &value)));
    words
        .extend(items(spec, swarm).iter().map(|Item { option, value, .. }| written(option, value)));
    words.push(image(spec).to_owned());
    words.extend(spec.task.container.args.iter().map(|word| quote(word)));
    words.join(" ")
}

fn written(option: &str, value: &str) -> String {
    let separator = if is_switch(option) { '=' } else { ' ' };
    format!("--{option}{separator}{}", quote(value))
}

/// One flag of `service update`.
pub(super) struct Flag {
    option: String,
    pub(super) value: String,
    /// Whether the service has some value for this option already.
    pub(super) was_used: bool,
    /// Whether it only takes such a value away.
    pub(super) only_removes: bool,
}

/// The flags that give a service of the later swarm the options of one of the good swarm.
pub(super) fn differences(was: &ServiceSpec, spec: &ServiceSpec, swarms: Swarms<'_>) -> Vec<Flag> {
    let mut flags = Vec::new();
    if image(was) != image(spec) {
        let value = image(was).to_owned();
        flags.push(Flag { option: "image".into(), value, was_used: true, only_removes: false });
    }
    let present = settings(spec);
    for setting in settings(was).into_iter().filter(|setting| !present.contains(setting)) {
        let Setting { option, value, is_usual } = setting;
        let was_used = present.iter().any(|own| own.option == option && !own.is_usual);
        flags.push(Flag { option: option.into(), only_removes: is_usual, value, was_used });
    }
    let (wanted, present) = (items(was, swarms.good), items(spec, swarms.later));
    let extra = Vec::from_iter(present.iter().filter(|item| !wanted.contains(item)));
    for item in &extra {
        let option = format!("{}-rm", item.option);
        flags.push(Flag { option, value: item.key.clone(), was_used: true, only_removes: true });
    }
    for item in wanted {
        let is_removed = extra.iter().any(|own| own.option == item.option && own.key == item.key);
        if is_removed || !present.contains(&item) {
            let was_used = present.iter().any(|own| own.option == item.option);
            let option = format!("{}-add", item.option);
            flags.push(Flag { option, value: item.value, was_used, only_removes: false });
        }
    }
    flags
}

/// The words behind `docker` that update a service, if there is any flag.
pub(super) fn update(flags: &[Flag], service: &str) -> Option<String> {
    if let [only] = flags
        && only.option == "replicas"
    {
        return Some(format!("service scale {service}={}", only.value));
    }
    let words = Vec::from_iter(flags.iter().map(|flag| written(&flag.option, &flag.value)));
    (!flags.is_empty()).then(|| format!("service update {} {service}", words.join(" ")))
}
