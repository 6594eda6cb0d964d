//! Writes the commands that make or change a service.

use super::Swarms;
use crate::player::coach::explanations::options::{Item, Setting, image, items, settings};
use api::{ServiceMode, ServiceSpec};
use lab::SwarmView;
use shell::sh::quote;

/// The words behind `docker` that make a service.
pub(super) fn creation(spec: &ServiceSpec, swarm: &SwarmView) -> String {
    let mut words = vec![format!("service create --name {}", spec.annotations.name)];
    match spec.mode {
        ServiceMode::Replicated { .. } => {}
        ServiceMode::Global => words.push("--mode global".into()),
        ServiceMode::ReplicatedJob { .. } => words.push("--mode replicated-job".into()),
        ServiceMode::GlobalJob => words.push("--mode global-job".into()),
    }
    for Setting { option, value, usual } in settings(spec) {
        if value != usual {
            words.push(format!("--{option} {}", quote(&value)));
        }
    }
    for Item { option, value, .. } in items(spec, swarm) {
        words.push(format!("--{option} {}", quote(&value)));
    }
    words.push(image(spec).to_owned());
    words.extend(spec.task.container.args.iter().map(|word| quote(word)));
    words.join(" ")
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
        let Setting { option, value, usual } = setting;
        let was_used = present.iter().any(|own| own.option == option && own.value != usual);
        flags.push(Flag { option: option.into(), only_removes: value == usual, value, was_used });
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
    let written = flags.iter().map(|flag| format!("--{} {} ", flag.option, quote(&flag.value)));
    (!flags.is_empty()).then(|| format!("service update {}{service}", String::from_iter(written)))
}
