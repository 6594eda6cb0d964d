//! The checks of "find and mend". They ask for what works again, and name no cause and no fix.

use super::Offer;
use super::entries::is_pause;
use super::offers::parsed;
use crate::draft::changes::{SOON, running_tasks};
use crate::draft::sandbox::Stage;
use crate::draft::write::{self, value};
use crate::recorder::settling::Rest;
use lab::request_trace::{Asked, Scheme};
use lesson::checks::condition::Kind;
use lesson::checks::facts::{Fact, facts};
use lesson::script::transcript::Entry;
use locale::say;
use std::collections::BTreeSet;

/// Tasks that keep failing also run for a moment, but not for so many seconds.
const STEADY_S: u64 = 20;

/// A lab at rest before a repair and after it, and what was found to have recovered.
struct Repair<'a> {
    before: Stage,
    after: Stage,
    lets: &'a [String],
    found: Vec<Offer>,
}

/// The lines that a solution makes true by mending something; none if it mends nothing.
pub(super) fn offers(start: &Stage, lets: &[String], solution: &[Entry]) -> Vec<Offer> {
    let mut start = start.clone();
    start.go_on(lets);
    let (before, after) = (at_rest(&start, &[]), at_rest(&start, solution));
    let mut repair = Repair { before, after, lets, found: Vec::new() };
    for service in facts(Kind::Service, repair.after.workbench()).unwrap_or_default() {
        repair.found.extend(repair.service(&service));
    }
    repair.containers(solution);
    repair.requests();
    let of_applications = repair.found.len();
    repair.cluster();
    if repair.found.is_empty() {
        repair.entrances();
    } else {
        untick_causes(&mut repair.found, of_applications.max(1), &start, solution);
    }
    repair.found
}

fn at_rest(start: &Stage, entries: &[Entry]) -> Stage {
    let mut stage = start.clone();
    for entry in entries {
        stage.play(entry);
    }
    Stage::at(Rest::of(stage.workbench()).workbench, stage.player().clone())
}

fn holds(stage: &Stage, condition: &str) -> bool {
    let scene = stage.player().scene(stage.workbench(), 0);
    parsed(condition)
        .is_some_and(|line| line.conditions.iter().any(|own| scene.judge(own) == Some(true)))
}

fn offer(condition: &str, sentence: String) -> Offer {
    Offer { condition: format!("{SOON} {condition}"), sentence, rule: None, is_ticked: true }
}

/// A node's return may be only one of the fixes of a service. So from `first` on, a line keeps its
/// tick only if the solution does something for it that the lines above do not need.
fn untick_causes(offers: &mut [Offer], first: usize, start: &Stage, solution: &[Entry]) {
    if offers.len() <= first {
        return;
    }
    let mut partial = Vec::new();
    for (at, _) in solution.iter().enumerate().filter(|(_, entry)| !is_pause(entry)) {
        partial.push(at_rest(start, &[&solution[..at], &solution[at + 1..]].concat()));
    }
    for (place, offer) in offers.iter_mut().enumerate() {
        let count = partial.len();
        partial.retain(|stage| holds(stage, &offer.condition));
        offer.is_ticked = place < first || partial.len() < count;
    }
}

impl Repair<'_> {
    fn add_if_mended(&mut self, condition: &str, sentence: String) {
        let offer = offer(condition, sentence);
        if !self.found.contains(&offer)
            && holds(&self.after, condition)
            && !holds(&self.before, condition)
        {
            self.found.push(offer);
        }
    }

    /// Tasks are counted, since a service that is scaled down has all its replicas too.
    fn service(&self, service: &Fact<'_>) -> Option<Offer> {
        let desired = service.swarm_service()?.desired;
        let all = facts(Kind::Service, self.before.workbench()).unwrap_or_default();
        let old = all.iter().find(|old| old.name == service.name);
        let count = match old.and_then(Fact::swarm_service).map(|old| old.desired) {
            None | Some(0) => 1,
            Some(_) if service.field("mode")? == "global" => desired.max(1),
            Some(wanted) => wanted.min(desired).max(1),
        };
        let (name, subject) = match self.variable_of(service) {
            Some(variable) => (variable, say!("draft.the.unnamed-service")),
            None => (value(&service.name), say!("draft.the.service", name = service.name)),
        };
        let condition = format!("{} count >= {count}", running_tasks(&name));
        if !holds(&self.after, &condition) || is_crashing(service, &self.after) {
            return None;
        }
        let sentence = match count {
            1 => say!("draft.runs", subject),
            _ => say!("draft.service.enough", subject, count),
        };
        let was_failing = is_crashing(service, &self.before);
        let had_enough = holds(&self.before, &condition);
        // An update that starts its new task first gets stuck beside the old ones.
        if had_enough && old?.field("update").as_deref() == Some("paused") && was_failing {
            let tasks = format!("task[service == {name}, desired != shutdown]");
            let condition = format!("stable {STEADY_S}s every {tasks} current == running");
            return Some(offer(&condition, say!("draft.service.sound", subject)));
        }
        if was_failing {
            return Some(offer(&format!("stable {STEADY_S}s {condition}"), sentence));
        }
        (!had_enough).then(|| offer(&condition, sentence))
    }

    /// The reference to a service whose name each student's Docker draws.
    fn variable_of(&self, service: &Fact<'_>) -> Option<String> {
        for line in self.lets.iter().filter_map(|line| parsed(line)) {
            let Some((var, _)) = line.conditions.first()?.binding() else { continue };
            let reference = format!("{{{var}}}");
            if self.after.player().fill(&reference, self.after.workbench()) == service.name {
                return Some(reference);
            }
        }
        None
    }

    fn containers(&mut self, solution: &[Entry]) {
        let typed = write::transcript(solution);
        let old = facts(Kind::Container, self.before.workbench()).unwrap_or_default();
        let mut all = facts(Kind::Container, self.after.workbench()).unwrap_or_default();
        all.retain(|own| own.is_made_by_hand());
        all.retain(|own| typed.contains(&own.name) || old.iter().any(|old| old.id == own.id));
        for name in Vec::from_iter(all.into_iter().map(|container| container.name)) {
            let condition = format!("container[name == {}, state == running] exists", value(&name));
            let subject = say!("draft.the.container-anywhere", name);
            self.add_if_mended(&condition, say!("draft.runs", subject));
        }
    }

    /// Each machine with each port that it publishes.
    fn published(&self) -> Vec<(String, u16)> {
        let mut all = Vec::new();
        for machine in &self.after.workbench().view().machines {
            all.extend(machine.ports.iter().map(|own| (machine.name.clone(), own.port)));
        }
        all
    }

    /// The published ports, and the pages that the teacher has visited.
    fn requests(&mut self) {
        for port in BTreeSet::from_iter(self.published().into_iter().map(|(_, port)| port)) {
            self.add_if_mended(&answers(&format!("any:{port}")), say!("draft.answers.port", port));
        }
        let visits = self.after.workbench().lab().watched_requests().map(|own| own.asked.clone());
        for Asked { scheme, host, port, path, .. } in Vec::from_iter(visits) {
            let path = path.split('?').next().unwrap_or_default().trim_end_matches('/');
            if host.contains('.') && host.contains(char::is_alphabetic) {
                let scheme = if scheme == Scheme::Https { "https" } else { "http" };
                let address = format!("{scheme}://{host}:{port}{path}");
                self.add_if_mended(&answers(&address), say!("draft.answers", address));
            } else if !path.is_empty() {
                let sentence = say!("draft.answers.path", path, port);
                self.add_if_mended(&answers(&format!("any:{port}{path}")), sentence);
            }
        }
    }

    /// A port that had failed on some machines only.
    fn entrances(&mut self) {
        for (machine, port) in self.published() {
            let address = format!("{machine}:{port}");
            self.add_if_mended(&answers(&address), say!("draft.answers", address));
        }
    }

    /// Nodes are counted, so a machine may rejoin as a new node, but removing it is no repair.
    fn cluster(&mut self) {
        let Some(swarm) = self.after.workbench().view().swarm.clone() else { return };
        self.add_if_mended("swarm quorum == ok", say!("draft.swarm.works"));
        let mut nodes = swarm.nodes.clone();
        nodes.retain(|node| node.status.state == api::NodeState::Ready);
        let count = nodes.len();
        let condition = format!("node[status == ready] count >= {count}");
        self.add_if_mended(&condition, say!("draft.swarm.ready", count));
        nodes.retain(|node| node.spec.availability == api::Availability::Active);
        let count = nodes.len();
        let condition = format!("node[status == ready, availability == active] count >= {count}");
        self.add_if_mended(&condition, say!("draft.swarm.usable", count));
        let count = swarm.alive;
        let condition = format!("swarm reachable >= {count}");
        self.add_if_mended(&condition, say!("draft.swarm.reachable", count));
    }
}

fn answers(address: &str) -> String {
    format!("http GET {address} < 400")
}

/// Whether a service's tasks still come and go, although the lab has had the time to settle.
fn is_crashing(service: &Fact<'_>, stage: &Stage) -> bool {
    let mut later = stage.workbench().clone();
    later.advance(STEADY_S * api::SECOND_US);
    let [now, later] = [stage.workbench(), &later].map(|workbench| {
        let mut tasks = facts(Kind::Task, workbench).unwrap_or_default();
        tasks.retain(|task| task.field("service").as_ref() == Some(&service.name));
        BTreeSet::from_iter(tasks.into_iter().map(|task| task.id))
    });
    !later.is_subset(&now)
}
