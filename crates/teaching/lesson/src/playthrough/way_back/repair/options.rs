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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::claim::Kind;
    use crate::checks::facts::facts;
    use crate::checks::flags::{FLAGS, as_typed};
    use crate::{Lesson, Playthrough, Script};

    /// Each flag with a value that it does not have by itself.
    const GIVEN: &str = "replicas=2 health-cmd=true update-parallelism=5 update-delay=1500ms \
        update-failure-action=rollback update-monitor=6s update-max-failure-ratio=0.2 \
        update-order=start-first rollback-parallelism=7 rollback-delay=8s \
        rollback-order=start-first restart-condition=on-failure restart-delay=9s \
        restart-max-attempts=10 restart-window=11s limit-memory=64M limit-cpu=0.5 \
        reserve-memory=32M reserve-cpu=0.25 replicas-max-per-node=3 endpoint-mode=dnsrr \
        hostname=h user=u workdir=/w read-only=true stop-grace-period=4s health-interval=12s \
        health-timeout=13s health-start-period=14s health-retries=15";

    #[test]
    fn a_service_is_read_as_the_flags_that_made_it_and_as_inspect_shows_it() {
        let (lesson, _) = Lesson::read("x.md", "---\nid: x\ncluster: 1 manager\n---\n");
        let mut lab = Playthrough::new(&lesson, 1);
        let given = Vec::from_iter(GIVEN.split(' '));
        for options in [format!("--{}", given.join(" --")), String::new()] {
            let line =
                format!("docker service rm a; docker service create -d --name a {options} nginx");
            lab.play(&mut Script::command("node1", &line));
            let service = facts(Kind::Service, lab.desk()).unwrap().remove(0);
            let spec = &service.swarm_service().unwrap().service.spec;
            let set = settings(spec).into_iter().filter(|setting| !setting.is_usual);
            let read = String::from_iter(set.map(|it| format!(" --{}={}", it.option, it.value)));
            assert_eq!(read.trim_start(), options);
            for (flag, setting) in FLAGS.iter().zip(&settings(spec)[2..]) {
                let path = format!(".Spec.{}", flag.path);
                let inspected = service.field(&path).unwrap_or(flag.usual.into());
                assert_eq!(setting.value, as_typed(&path, &inspected), "{path}");
            }
            let swarm = lab.desk().view().swarm.as_deref().unwrap();
            assert_eq!(
                creation(spec, swarm).matches(" --").count(),
                options.matches("--").count() + 1
            );
        }
        assert_eq!(given.len(), FLAGS.len() + 2);
    }
}
