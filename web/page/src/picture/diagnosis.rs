//! What is wrong with a service, the gravest thing first. Each fact names the command that shows
//! it, because on a real server there is no map.

use api::{Task, TaskState, UpdateState};
use course::error_page;
use lab::{ServiceView, SwarmView};
use locale::{Language, say};
use rehearsal::diagnosis::task::{has_ended_badly, waits_for_node};
use web_common::tasks::{same_slot, tasks_of};

/// One thing to know about a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fact {
    pub(crate) text: String,
    pub(crate) command: String,
    /// The fact is about a fault.
    pub(crate) grave: bool,
    /// The file of the page about its error.
    pub(crate) page: Option<&'static str>,
}

fn is_paused(service: &ServiceView) -> bool {
    let state = service.service.update_status.as_ref().map(|update| update.state);
    matches!(state, Some(UpdateState::Paused | UpdateState::RollbackPaused))
}

/// Whether a service needs attention: it lacks tasks for a known reason, or its update is paused.
pub(crate) fn is_troubled(swarm: &SwarmView, service: &ServiceView) -> bool {
    let is_fault = |task: &&Task| has_ended_badly(task) || waits_for_node(task);
    let lacks = service.running + service.completed < service.desired;
    is_paused(service) || lacks && tasks_of(swarm, service).iter().any(is_fault)
}

/// The facts about a service, or about the slot of one of its tasks.
pub(crate) fn facts(
    language: Language,
    swarm: &SwarmView,
    service: &ServiceView,
    slot_of: Option<&Task>,
) -> Vec<Fact> {
    let name = &service.service.spec.annotations.name;
    let mut tasks = tasks_of(swarm, service);
    tasks.retain(|task| slot_of.is_none_or(|own| same_slot(own, task)));
    let grave =
        |text, command, why: &str| Fact { text, command, grave: true, page: error_page(why) };
    let ps = format!("docker service ps --no-trunc {name}");
    let mut facts = Vec::new();

    let waiting: Vec<_> = tasks.iter().filter(|task| waits_for_node(task)).collect();
    if let Some(task) = waiting.first() {
        let (count, why) = (waiting.len(), &task.status.err);
        facts.push(grave(say!(language => "page.diagnosis.no-node", count, why), ps.clone(), why));
    }
    let ended: Vec<&Task> = tasks.iter().copied().filter(|it| has_ended_badly(it)).collect();
    if let Some(newest) = ended.first() {
        let limit = swarm.cluster.as_ref().map(|it| it.spec.task_history_retention_limit);
        let in_slot = tasks.iter().filter(|task| same_slot(newest, task)).count();
        let is_full = limit.and_then(|it| usize::try_from(it).ok()).is_some_and(|it| in_slot >= it);
        facts.push(grave(failure(language, newest, ended.len(), is_full), ps, &newest.status.err));
    }
    if let Some(update) = service.service.update_status.as_ref().filter(|_| is_paused(service)) {
        let text = say!(language => "page.diagnosis.paused", why = update.message);
        facts.push(grave(text, format!("docker service inspect --pretty {name}"), &update.message));
    }
    if slot_of.is_none() {
        let (running, desired) = (service.running, service.desired);
        let text = say!(language => "page.diagnosis.replicas", running, desired);
        let count =
            Fact { text, command: "docker service ls".to_owned(), grave: false, page: None };
        // Failures that the swarm has made good are history.
        facts.insert(if is_troubled(swarm, service) { facts.len() } else { 0 }, count);
    }
    facts
}

/// How often tasks have ended, and how the newest did. A full history has forgotten the oldest.
fn failure(language: Language, newest: &Task, count: usize, is_full: bool) -> String {
    let times = match is_full {
        true => say!(language => "page.diagnosis.at-least", count),
        false => say!(language => "page.diagnosis.times", count),
    };
    let (why, exit) = (&newest.status.err, newest.status.container.as_ref().map(|it| it.exit_code));
    match (newest.status.state, exit) {
        (TaskState::Complete, _) => say!(language => "page.diagnosis.ended", times),
        (TaskState::Rejected, _) => say!(language => "page.diagnosis.rejected", times, why),
        (_, Some(exit)) if exit > 0 && why.ends_with(&format!("({exit})")) => {
            say!(language => "page.diagnosis.failed", times, exit)
        }
        _ => say!(language => "page.diagnosis.failed-because", times, why),
    }
}
