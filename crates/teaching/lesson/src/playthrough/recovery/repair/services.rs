//! Fixes for services, stacks and the swarm's networks.

use super::containers::holds_data;
use super::{Fixer, Swarms, command, options};
use crate::checks::comparison::{Pair, Paired};
use crate::checks::condition::Kind;
use crate::checks::facts::{Fact, hostname};
use crate::checks::stack_file::STACK_LABEL;
use api::{Service, ServiceSpec, TaskState};
use lab::SwarmView;
use std::collections::BTreeSet;
use terminal::Workbench;

impl Fixer<'_> {
    pub(super) fn extra_services(&mut self, swarms: Swarms<'_>) {
        for extra in self.paired(Kind::Service).gone.iter().filter_map(service) {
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
        // The networks of a stack come and go with it.
        let is_own = |network: &&Fact<'_>| network.machine().is_empty() && !network.is_from_file();
        let Paired { pairs, gone } = self.paired(Kind::Network);
        for Fact { name, .. } in gone.iter().filter(is_own) {
            self.add(Kind::Network, name, vec![swarms.docker(&format!("network rm {name}"))]);
        }
        let lost = pairs.iter().filter(|pair| pair.old.is_none()).map(|pair| &pair.new);
        for Fact { name, .. } in lost.filter(is_own) {
            self.type_again(Kind::Network, "network create", name);
        }
    }

    /// Repeats the last line with this command and this name.
    fn type_again(&mut self, kind: Kind, words: &str, name: &str) {
        let mut lines = self.lines.iter();
        let line = lines.rfind(|line| line.parts.command == words && line.parts.args == [name]);
        self.add(kind, name, Vec::from_iter(line.map(|line| command(&line.machine, &line.text))));
    }

    pub(super) fn services(&mut self, swarms: Swarms<'_>) {
        for pair in self.paired(Kind::Service).pairs {
            let Some(was) = service(&pair.new) else { continue };
            match (pair.old.as_ref().and_then(service), stack(was)) {
                (Some(present), _) if has_data(self.later, swarms, present) => {}
                (Some(present), _) => self.changed_service(swarms, &pair, was, present),
                (None, Some(stack)) => self.type_again(Kind::Stack, "stack deploy", stack),
                (None, None) => {
                    let creation = swarms.docker(&options::creation(&pair.new));
                    self.add(Kind::Service, name(was), vec![creation]);
                }
            }
        }
    }

    fn changed_service(
        &mut self,
        swarms: Swarms<'_>,
        pair: &Pair<'_>,
        was: &Service,
        service: &Service,
    ) {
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
        ways.extend(options::update(&options::differences(pair), name));
        let with_old_mode = ServiceSpec { mode: was.spec.mode, ..(*service.spec).clone() };
        if with_old_mode != *was.spec && service.previous_spec.as_ref() == Some(&was.spec) {
            ways.push(format!("service rollback {name}"));
        }
        for way in ways {
            self.add(Kind::Service, name, vec![swarms.docker(&way)]);
        }
        if was.id != service.id {
            let both = [format!("service rm {name}"), options::creation(&pair.new)];
            self.add(Kind::Service, name, both.map(|words| swarms.docker(&words)).to_vec());
        }
    }
}

pub(super) fn has_data(workbench: &Workbench, swarms: Swarms<'_>, service: &Service) -> bool {
    let tasks = swarms.later.tasks.iter().filter(|task| task.service_id == Some(service.id));
    let tasks = BTreeSet::from_iter(tasks.map(|task| Some(task.id)));
    workbench.view().machines.iter().any(|machine| {
        let mut containers = machine.containers.iter();
        containers.any(|own| tasks.contains(&own.task) && holds_data(workbench, machine, own))
    })
}

pub(super) fn service<'f>(fact: &'f Fact<'_>) -> Option<&'f Service> {
    fact.swarm_service().map(|view| &*view.service)
}

fn all(swarm: &SwarmView) -> impl Iterator<Item = &Service> {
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
