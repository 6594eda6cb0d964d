//! Fixes for services, stacks and the swarm's networks.

use super::containers::holds_data;
use super::{Comparison, Swarms, command, options};
use crate::checks::claim::Kind;
use crate::checks::facts::hostname;
use crate::checks::follows::STACK_LABEL;
use api::{Network, Service, ServiceMode, ServiceSpec, TaskState};
use lab::SwarmView;
use shell::Desk;
use std::collections::BTreeSet;

impl Comparison<'_> {
    pub(super) fn extra_services(&mut self, swarms: Swarms<'_>) {
        for extra in all(swarms.later).filter(|own| swarms.good.service(name(own)).is_none()) {
            let new_stack = stack(extra).filter(|stack| of_stack(swarms.good, stack).is_empty());
            if let Some(stack) = new_stack.filter(|stack| self.may_remove_stack(swarms, stack)) {
                self.add(Kind::Stack, stack, vec![swarms.docker(&format!("stack rm {stack}"))]);
            } else if !has_data(self.later, swarms, extra) {
                let removal = swarms.docker(&format!("service rm {}", name(extra)));
                self.add(Kind::Service, name(extra), vec![removal]);
            }
        }
    }

    /// A stack takes its secrets and configs with it.
    fn may_remove_stack(&self, swarms: Swarms<'_>, stack: &str) -> bool {
        let secrets = swarms.later.secrets.iter().map(|secret| &secret.spec.annotations);
        let configs = swarms.later.configs.iter().map(|config| &config.spec.annotations);
        let mut owners = secrets.chain(configs).filter_map(|own| own.labels.get(STACK_LABEL));
        !owners.any(|owner| owner == stack)
            && !of_stack(swarms.later, stack)
                .iter()
                .any(|service| has_data(self.later, swarms, service))
    }

    pub(super) fn networks(&mut self, swarms: Swarms<'_>) {
        for extra in networks_only_in(swarms.later, swarms.good) {
            let name = &extra.spec.annotations.name;
            self.add(Kind::Network, name, vec![swarms.docker(&format!("network rm {name}"))]);
        }
        for lost in networks_only_in(swarms.good, swarms.later) {
            self.type_again(Kind::Network, "network create", &lost.spec.annotations.name);
        }
    }

    /// Repeats the last line with this command and this name.
    fn type_again(&mut self, kind: Kind, words: &str, name: &str) {
        let mut lines = self.lines.iter();
        let line = lines.rfind(|line| line.parts.command == words && line.parts.args == [name]);
        self.add(kind, name, Vec::from_iter(line.map(|line| command(&line.machine, &line.text))));
    }

    pub(super) fn services(&mut self, swarms: Swarms<'_>) {
        for was in all(swarms.good) {
            match (swarms.later.service(name(was)), stack(was)) {
                (Some(view), _) if has_data(self.later, swarms, &view.service) => {}
                (Some(view), _) => self.changed_service(swarms, was, &view.service),
                (None, Some(stack)) => self.type_again(Kind::Stack, "stack deploy", stack),
                (None, None) => {
                    let creation = swarms.docker(&options::creation(&was.spec, swarms.good));
                    self.add(Kind::Service, name(was), vec![creation]);
                }
            }
        }
    }

    fn changed_service(&mut self, swarms: Swarms<'_>, was: &Service, service: &Service) {
        let name = name(was);
        let mut ways = Vec::new();
        if was.spec == service.spec {
            if hosts(swarms.good, was) != hosts(swarms.later, service) {
                let spread = swarms.docker(&format!("service update --force {name}"));
                self.add(Kind::Task, name, vec![spread]);
            }
            return;
        }
        if let Some(stack) = stack(was) {
            return self.type_again(Kind::Stack, "stack deploy", stack);
        }
        let with_old_mode = ServiceSpec { mode: was.spec.mode, ..(*service.spec).clone() };
        if let ServiceMode::Replicated { replicas } = was.spec.mode
            && with_old_mode == *was.spec
        {
            ways.push(format!("service scale {name}={replicas}"));
        } else {
            let flags = options::differences(&was.spec, &service.spec, swarms);
            ways.extend(options::update(&flags, name));
            if service.previous_spec.as_ref() == Some(&was.spec) {
                ways.push(format!("service rollback {name}"));
            }
        }
        for way in ways {
            self.add(Kind::Service, name, vec![swarms.docker(&way)]);
        }
        if was.id != service.id {
            let both = [format!("service rm {name}"), options::creation(&was.spec, swarms.good)];
            self.add(Kind::Service, name, both.map(|words| swarms.docker(&words)).to_vec());
        }
    }
}

pub(super) fn has_data(desk: &Desk, swarms: Swarms<'_>, service: &Service) -> bool {
    let tasks = swarms.later.tasks.iter().filter(|task| task.service_id == Some(service.id));
    let tasks = BTreeSet::from_iter(tasks.map(|task| Some(task.id)));
    desk.view().machines.iter().any(|machine| {
        let mut containers = machine.containers.iter();
        containers.any(|own| tasks.contains(&own.task) && holds_data(desk, machine, own))
    })
}

pub(super) fn all(swarm: &SwarmView) -> impl Iterator<Item = &Service> {
    swarm.services.iter().map(|view| &*view.service)
}

pub(super) fn name(service: &Service) -> &str {
    &service.spec.annotations.name
}

pub(super) fn stack(service: &Service) -> Option<&str> {
    service.spec.annotations.labels.get(STACK_LABEL).map(String::as_str)
}

pub(super) fn of_stack<'s>(swarm: &'s SwarmView, name: &str) -> Vec<&'s Service> {
    all(swarm).filter(|service| stack(service) == Some(name)).collect()
}

/// The names of the nodes that are to run a task of a service.
fn hosts<'s>(swarm: &'s SwarmView, service: &Service) -> BTreeSet<&'s str> {
    let tasks = swarm.tasks.iter().filter(|task| task.service_id == Some(service.id));
    let wanted = tasks.filter(|task| task.desired_state == TaskState::Running);
    wanted.filter_map(|task| swarm.node(task.node_id?)).map(hostname).collect()
}

/// The networks of one swarm whose names the other lacks. Those of a stack come and go with it.
fn networks_only_in<'s>(one: &'s SwarmView, other: &SwarmView) -> Vec<&'s Network> {
    let known = Vec::from_iter(other.networks.iter().map(|own| &own.spec.annotations.name));
    let mut networks = Vec::from_iter(one.networks.iter().map(|network| &**network));
    networks.retain(|network| {
        let annotations = &network.spec.annotations;
        !known.contains(&&annotations.name) && !annotations.labels.contains_key(STACK_LABEL)
    });
    networks
}
