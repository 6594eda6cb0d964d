//! Writes the commands that make or change a service.

use crate::checks::comparison::Pair;
use crate::checks::facts::Fact;
use crate::checks::flags::{Setting, default_value, is_switch};
use terminal::sh::quote;

/// The settings that `service update` has no flag of this name for.
const NOT_UPDATED: [&str; 2] = ["mode", "command"];

/// The words behind `docker` that make a service.
pub(super) fn creation(service: &Fact<'_>) -> String {
    let mut words = vec![format!("service create --name {}", service.name)];
    for Setting { option, value, .. } in service.settings() {
        let is_default =
            matches!((*option, value.as_str()), ("mode", "replicated") | ("replicas", "1"));
        if !is_default && !["image", "command"].contains(option) {
            words.push(written(option, value));
        }
    }
    words.extend(service.setting("image").map(quote));
    let specs = service.swarm_service().map(|view| &view.service.spec);
    words.extend(specs.iter().flat_map(|spec| &spec.task.container.args).map(|word| quote(word)));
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

/// The flags that turn the old service of a pair into the new one.
pub(super) fn differences(pair: &Pair<'_>) -> Vec<Flag> {
    let (added, removed) = (pair.added(), pair.removed());
    let mut flags = Vec::new();
    for Setting { option, key, .. } in removed.iter().copied() {
        let (option, value) = match key {
            Some(key) => (format!("{option}-rm"), key.clone()),
            None if added.iter().any(|new| new.option == *option) => continue,
            None if *option == "replicas" => continue,
            None => ((*option).to_owned(), default_value(option)),
        };
        flags.push(Flag { option, value, was_used: true, only_removes: true });
    }
    for setting in pair.new.settings() {
        // One key may stand for several values, and its removal takes them all.
        let has_key = |old: &&Setting| (old.option, &old.key) == (setting.option, &setting.key);
        if added.contains(&setting) || removed.iter().any(has_key) {
            let was_used = pair.old.iter().any(|old| old.setting(setting.option).is_some());
            let option = [setting.option, setting.key.as_ref().map_or("", |_| "-add")].concat();
            flags.push(Flag {
                option,
                value: setting.value.clone(),
                was_used,
                only_removes: false,
            });
        }
    }
    flags.retain(|flag| !NOT_UPDATED.contains(&flag.option.as_str()));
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
    use crate::checks::comparison::Comparison;
    use crate::checks::condition::Kind;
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
            let service = facts(Kind::Service, lab.workbench()).unwrap().remove(0);
            let made = format!("service create --name a {} nginx", options.replace('=', " "));
            let made = made.replace("only true", "only=true").replace("  ", " ");
            assert_eq!(creation(&service), made);
            for flag in &FLAGS {
                let path = format!(".Spec.{}", flag.path);
                let inspected = service.field(&path).unwrap_or(flag.usual.into());
                let read = service.setting(flag.name).map_or(default_value(flag.name), Into::into);
                assert_eq!(read, as_typed(&path, &inspected), "{path}");
            }
        }
        assert_eq!(given.len(), FLAGS.len() + 2);
    }

    /// Docker's own `service update` is the judge of the flags that a comparison gives.
    #[test]
    fn the_flags_of_a_comparison_turn_one_service_into_the_other() {
        let (lesson, _) = Lesson::read("x.md", "---\nid: x\ncluster: 1 manager\n---\n");
        let made = |options: &&str| {
            let mut lab = Playthrough::new(&lesson, 1);
            let line = format!("docker service create -d --name a {options}");
            lab.play(&mut Script::command("node1", &line));
            lab
        };
        let labs = [
            "nginx",
            "--replicas 2 -e A=1 -e B=2 -p 80:80 --label k=v --limit-memory 64M nginx:1.27",
            "-e A=2 -p 81:80 -p 82:80 --constraint node.role==manager --update-delay 3s nginx",
            "-p 83:80 --mount source=v,target=/v --user u --read-only nginx",
        ];
        let labs = Vec::from_iter(labs.iter().map(made));
        fn pair<'a>(one: &'a Playthrough, other: &'a Playthrough) -> Pair<'a> {
            Comparison::by_name(one.workbench(), other.workbench())
                .of(Kind::Service)
                .pairs
                .remove(0)
        }
        for (one, other) in (0..labs.len()).flat_map(|one| (0..labs.len()).map(move |it| (one, it)))
        {
            let (mut lab, wanted) = (labs[one].clone(), &labs[other]);
            let words = update(&differences(&pair(&lab, wanted)), "a");
            assert_eq!(words.is_none(), one == other);
            assert_eq!(
                Comparison::by_name(lab.workbench(), wanted.workbench()).is_same(),
                one == other
            );
            let Some(words) = words else { continue };
            lab.play(&mut Script::command("node1", &format!("docker {words} --detach")));
            let left = pair(&lab, wanted);
            assert!(!left.differs(), "{words}: {:?} {:?}", left.added(), left.removed());
        }
    }
}
