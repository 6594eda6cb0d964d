//! A change as a sentence: its event, and what follows from that for the tasks.

use super::journal::{Change, Event, Fate, Move, Reason};
use super::store::hostname;
use super::{condition, pending};
use api::{Availability, NodeRole, Task, TaskSpec, UpdateState};
use lab::{Lab, Machine};
use locale::{Language, Text, say, text};

const MAX_NAMED: usize = 3;
/// «Por quê?» has the whole error.
const MAX_ERROR_CHARS: usize = 60;

/// With `hides_causes`, it says only what the map draws anyway, or nothing.
pub(super) fn sentence(change: &Change, lab: &Lab, hides_causes: bool) -> Option<String> {
    let effects = if change.is_loop() { String::new() } else { effects(change, lab, hides_causes) };
    let is_drawn_anyway = change.event.is_of_an_election()
        || matches!(change.event, Event::Failed | Event::Outage | Event::Restored);
    if hides_causes && !is_drawn_anyway {
        return (!effects.is_empty()).then(|| effects + ".");
    }
    let mut cause = event(change, lab);
    let error = change.ended.as_ref().map_or("", |task| &task.status.err);
    if change.event == Event::Failed && !hides_causes && !error.is_empty() {
        cause = format!("{cause} ({})", shortened(error));
    }
    // A failure is not the reason why its task gets no replacement.
    let is_final = matches!(change.event, Event::Failed | Event::Completed)
        && change.moves.iter().all(|own| matches!(own.fate, Fate::Stopped));
    Some(if effects.is_empty() && condition::leaves_tasks_in_place(change, lab.view()) {
        say!("story.change.stay", cause)
    } else if effects.is_empty() {
        cause + "."
    } else if is_final {
        say!("story.change.final", cause)
    } else {
        say!("story.change.so", cause, effects)
    })
}

pub(super) fn shortened(error: &str) -> String {
    match error.char_indices().nth(MAX_ERROR_CHARS) {
        Some((end, _)) => format!("{}…", error.get(..end).unwrap_or_default()),
        None => error.to_owned(),
    }
}

pub(super) fn listed(names: &[String]) -> String {
    match names.split_at_checked(MAX_NAMED) {
        Some((first, rest)) if rest.len() > 1 => {
            say!("story.change.more", names = first.join(", "), more = rest.len())
        }
        Some(_) | None => match names {
            [first @ .., _, last] => {
                say!("story.change.and", names = names[..=first.len()].join(", "), last)
            }
            [] | [_] => names.concat(),
        },
    }
}

/// A text about some things, in the singular or the plural. `detail` is its third placeholder.
pub(super) fn about(text: Text, names: &[String], detail: &dyn std::fmt::Display) -> String {
    let (count, names) = (names.len(), listed(names));
    text.fill(Language::reader(), &[("count", &count), ("names", &names), ("detail", detail)])
}

pub(super) fn task_name(task: &Task) -> String {
    let service = &task.service_annotations.name;
    if task.slot == 0 { service.clone() } else { format!("{service}.{}", task.slot) }
}

pub(super) fn event(change: &Change, lab: &Lab) -> String {
    let text = match change.event {
        Event::Managers { members, quorum } => {
            return say!(
                "story.change.managers",
                count = members,
                quorum,
                spare = members - quorum
            );
        }
        Event::MajorityLost { up, members } => {
            return say!("story.change.majority-lost", up, members);
        }
        Event::Replicas(1) => text!("story.change.one-replica"),
        Event::Replicas(replicas) => {
            return about(text!("story.change.replicas"), &change.names, &replicas);
        }
        Event::Failed | Event::Completed if change.is_loop() => text!("story.change.loop"),
        Event::Failed => return ended(text!("story.change.failed"), change),
        Event::Completed => return ended(text!("story.change.completed"), change),
        Event::SwarmCreated => text!("story.change.swarm-created"),
        Event::Loaded => text!("story.change.loaded"),
        Event::Joined(NodeRole::Manager) => text!("story.change.manager-joined"),
        Event::Joined(NodeRole::Worker) => text!("story.change.worker-joined"),
        Event::Left => text!("story.change.left"),
        Event::NodeRemoved => text!("story.change.node-removed"),
        Event::Down => text!("story.change.down"),
        Event::Ready => text!("story.change.ready"),
        Event::Availability(Availability::Active) => text!("story.change.active"),
        Event::Availability(Availability::Pause) => text!("story.change.pause"),
        Event::Availability(Availability::Drain) => text!("story.change.drain"),
        Event::Role(NodeRole::Manager) => text!("story.change.promoted"),
        Event::Role(NodeRole::Worker) => text!("story.change.demoted"),
        Event::Unfit => text!("story.change.unfit"),
        Event::MajorityBack => text!("story.change.majority-back"),
        Event::Elected => text!("story.change.elected"),
        Event::Global => text!("story.change.global"),
        Event::Job => text!("story.change.job"),
        Event::Update(UpdateState::Updating) => return update(change),
        Event::Update(UpdateState::RollbackStarted) => text!("story.change.rollback"),
        Event::Update(UpdateState::Completed) => text!("story.change.updated"),
        Event::Update(UpdateState::RollbackCompleted) => text!("story.change.rolled-back"),
        Event::Update(UpdateState::Paused | UpdateState::RollbackPaused) => {
            text!("story.change.update-paused")
        }
        Event::Unconstrained => text!("story.change.unconstrained"),
        Event::ServiceRemoved => text!("story.change.service-removed"),
        Event::Freed => text!("story.change.freed"),
        Event::Outage => text!("story.change.outage"),
        Event::Restored => text!("story.change.restored"),
        Event::NewVolume(machine) => return new_volume(change, machine, lab),
    };
    about(text, &change.names, &"")
}

/// It speaks of data only where the lab knows of some, and on another machine.
fn new_volume(change: &Change, home: Machine, lab: &Lab) -> String {
    let machines = &lab.view().machines;
    let home_name = machines.get(home.0 as usize).map_or("", |machine| &machine.name);
    let start = about(text!("story.change.new-volume"), &change.names, &home_name);
    let knows_data = change.old_volumes.iter().any(|old| old.has_data);
    let told = Vec::from_iter(change.old_volumes.iter().filter(|old| old.has_data == knows_data));
    let holders = machines.iter().filter(|own| told.iter().any(|old| old.machine == own.machine));
    let holders = Vec::from_iter(holders.map(|machine| machine.name.clone()));
    if knows_data && told.iter().all(|old| old.machine != home) {
        return about(text!("story.change.data-left"), &holders, &start);
    }
    about(text!("story.change.volume-left"), &holders, &start)
}

/// An update of one service names its new image or its new constraint.
fn update(change: &Change) -> String {
    let names = &change.names;
    if let ([_], Some(old), Some(new)) = (&names[..], &change.ended, change.moves.last()) {
        let (old, new) = (&old.spec, &new.task.spec);
        if image_of(old) != image_of(new) {
            return about(text!("story.change.new-image"), names, &image_of(new));
        }
        let mut constraints = new.placement.constraints.iter();
        if let Some(added) = constraints.find(|own| !old.placement.constraints.contains(own)) {
            return about(text!("story.change.new-constraint"), names, added);
        }
    }
    about(text!("story.change.update"), names, &"")
}

pub(super) fn image_of(spec: &TaskSpec) -> &str {
    spec.container.image.split('@').next().unwrap_or_default()
}

/// A replacement has the name of the task that has ended.
fn ended(text: Text, change: &Change) -> String {
    let names = task_names(change, |_| true);
    about(text, if names.is_empty() { &change.names } else { &names }, &"")
}

fn task_names(change: &Change, is_meant: fn(&Move) -> bool) -> Vec<String> {
    change.moves.iter().filter(|own| is_meant(own)).map(|own| task_name(&own.task)).collect()
}

/// What becomes of the tasks, in one clause for each fate.
fn effects(change: &Change, lab: &Lab, hides_causes: bool) -> String {
    let placed = task_names(change, |own| matches!(own.fate, Fate::Placed(..)));
    let waiting = task_names(change, Move::is_waiting);
    let removed = task_names(change, Move::is_removed);
    let lost = task_names(change, |own| matches!(own.fate, Fate::Stopped) && !own.is_removed());
    let first_waiting = change.moves.iter().find(|own| own.is_waiting() && !hides_causes);
    let reason = first_waiting.and_then(|own| pending::reason(lab, &own.task));
    let reason = reason.map(|reason| format!(": {reason}")).unwrap_or_default();
    let mut clauses = Vec::new();
    for (text, tasks, detail) in [
        (text!("story.change.placed"), placed, destinations(change, hides_causes)),
        (text!("story.change.waiting"), waiting, reason),
        (text!("story.change.task-removed"), removed, String::new()),
        (text!("story.change.not-replaced"), lost, String::new()),
    ] {
        if !tasks.is_empty() {
            clauses.push(about(text, &tasks, &detail));
        }
    }
    clauses.join("; ")
}

/// The nodes that have got tasks. A single task's node comes with the scheduler's reason.
fn destinations(change: &Change, hides_causes: bool) -> String {
    let (mut nodes, mut reasons) = (Vec::new(), Vec::new());
    for moved in &change.moves {
        let Fate::Placed(node, reason) = &moved.fate else { continue };
        let name = hostname(node).to_owned();
        if !nodes.contains(&name) {
            nodes.insert(nodes.partition_point(|own| *own < name), name);
        }
        reasons.push(reason.filter(|_| !hides_causes));
    }
    let node = listed(&nodes);
    match reasons[..] {
        [Some(Reason::OnlySuitable)] => say!("story.change.only-suitable", node),
        [Some(Reason::FewestTasks)] => say!("story.change.fewest", node),
        [Some(Reason::FewestOfService)] => say!("story.change.fewest-of-service", node),
        _ => node,
    }
}
