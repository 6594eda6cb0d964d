//! Finds the tasks that one commit has made, placed or stopped, and the cause of each.
//!
//! A cause is a condition that the leader's loops test, read from the store of the same instant.

use super::journal::{Event, Fate, Journal, Move, Reason, shares_slot};
use super::store::{hostname, serves, update_state};
use api::{Availability, NodeId, NodeState, Service, ServiceMode, Task, TaskState, UpdateState};
use lab::{Lab, SwarmView};
use support::Rc;

/// The tasks of services that differ between two states of the store.
#[derive(Default)]
struct Difference<'a> {
    made: Vec<&'a Rc<Task>>,
    stopped: Vec<&'a Rc<Task>>,
    placed: Vec<&'a Rc<Task>>,
    refused: Vec<&'a Rc<Task>>,
    started: Vec<&'a Rc<Task>>,
}

pub(super) fn is_wanted(task: &Task) -> bool {
    task.desired_state <= TaskState::Complete
}

pub(super) fn is_placed(task: &Task) -> bool {
    task.status.state >= TaskState::Assigned && task.node_id.is_some()
}

pub(super) fn is_refused(task: &Task) -> bool {
    task.status.state == TaskState::Pending && !task.status.err.is_empty()
}

fn difference<'a>(before: &SwarmView, now: &'a SwarmView) -> Difference<'a> {
    let mut difference = Difference::default();
    // Both lists are in the order of their ids.
    let mut older = before.tasks.iter().peekable();
    for task in now.tasks.iter().filter(|task| task.service_id.is_some()) {
        while older.next_if(|old| old.id < task.id).is_some() {}
        let old = older.next_if(|old| old.id == task.id);
        let begins = |is_so: fn(&Task) -> bool| is_so(task) && old.is_none_or(|old| !is_so(old));
        if !is_wanted(task) {
            difference.stopped.extend(old.filter(|old| is_wanted(old)).map(|_| task));
            continue;
        }
        difference.made.extend(old.is_none().then_some(task));
        difference.placed.extend(begins(is_placed).then_some(task));
        difference.refused.extend(begins(is_refused).then_some(task));
        difference.started.extend(begins(serves).then_some(task));
    }
    difference
}

/// Returns the tasks that have begun to serve.
pub(super) fn compare<'a>(
    journal: &mut Journal,
    lab: &Lab,
    before: &SwarmView,
    now: &'a SwarmView,
) -> Vec<&'a Rc<Task>> {
    let Difference { mut made, stopped, placed, refused, started } = difference(before, now);
    for old in stopped {
        let successor = made.iter().position(|new| shares_slot(old, new));
        note_stop(journal, (before, now), old, successor.map(|place| made.swap_remove(place)));
    }
    for task in made {
        let Some(service) = service_of(now, task) else { continue };
        let has_predecessor = || before.tasks.iter().any(|old| shares_slot(old, task));
        let update = running_update(service).filter(|_| has_predecessor());
        let change = journal.add(update.unwrap_or_else(|| demand(service)), name_of(service));
        change.add(Move { task: task.clone(), fate: Fate::Undecided });
    }
    for task in refused {
        note_refusal(journal, lab, task);
    }
    // Tasks that are placed together change each other's choices.
    let is_alone = placed.len() == 1;
    for task in placed {
        let Some(node) = now.nodes.iter().find(|node| Some(node.id) == task.node_id) else {
            continue;
        };
        let reason = if is_alone { reason(lab, now, task, node.id) } else { None };
        note_place(journal, Move { task: task.clone(), fate: Fate::Placed(node.clone(), reason) });
    }
    started
}

pub(super) fn service_of<'a>(store: &'a SwarmView, task: &Task) -> Option<&'a Service> {
    store.services.iter().map(|view| &*view.service).find(|own| Some(own.id) == task.service_id)
}

fn name_of(service: &Service) -> &str {
    &service.spec.annotations.name
}

/// What a service asks for by its mode.
pub(super) fn demand(service: &Service) -> Event {
    match service.spec.mode {
        ServiceMode::Replicated { replicas } => Event::Replicas(replicas),
        ServiceMode::Global => Event::Global,
        ServiceMode::GlobalJob | ServiceMode::ReplicatedJob { .. } => Event::Job,
    }
}

fn running_update(service: &Service) -> Option<Event> {
    let state = update_state(service)?;
    matches!(state, UpdateState::Updating | UpdateState::RollbackStarted)
        .then_some(Event::Update(state))
}

/// The event of a task's node or service that has made the leader give the task up.
fn cause<'a>(
    (before, now): (&'a SwarmView, &'a SwarmView),
    service: &'a Service,
    task: &Task,
) -> Option<(Event, &'a str)> {
    if task.desired_state == TaskState::Remove {
        return Some((demand(service), name_of(service)));
    }
    let Some(id) = task.node_id else { return Some((running_update(service)?, name_of(service))) };
    let Some(node) = now.node(id) else {
        return Some((Event::NodeRemoved, hostname(before.node(id)?)));
    };
    let is_unfit = !lab::node_matches(&service.spec.task.placement, node);
    let (state, update) = (task.status.state, running_update(service));
    Some(if node.status.state == NodeState::Down {
        (Event::Down, hostname(node))
    } else if node.spec.availability == Availability::Drain {
        (Event::Availability(Availability::Drain), hostname(node))
    } else if is_unfit && (update.is_none() || state == TaskState::Rejected) {
        (Event::Unfit, hostname(node))
    } else if state == TaskState::Complete {
        (Event::Completed, name_of(service))
    } else if state > TaskState::Running {
        (Event::Failed, name_of(service))
    } else {
        (update?, name_of(service))
    })
}

fn note_stop(
    journal: &mut Journal,
    stores: (&SwarmView, &SwarmView),
    old: &Rc<Task>,
    successor: Option<&Rc<Task>>,
) {
    forget_wait(journal, old);
    let Some(service) = service_of(stores.1, old) else { return };
    let Some((event, name)) = cause(stores, service, old) else { return };
    let new = match (successor, event) {
        (Some(new), _) => Move { task: new.clone(), fate: Fate::Undecided },
        // With `start-first`, its successor was told when that was made.
        (None, Event::Update(_)) => return,
        (None, _) => Move { task: old.clone(), fate: Fate::Stopped },
    };
    let change = journal.add(event, name);
    change.ended = Some(old.clone());
    change.add(new);
}

/// Takes a task out of the change which says that it waits.
fn forget_wait(journal: &mut Journal, task: &Task) {
    if let Some((change, place)) = journal.find(task.id)
        && change.moves[place].is_waiting()
    {
        change.moves.remove(place);
    }
}

fn note_refusal(journal: &mut Journal, lab: &Lab, task: &Task) {
    // A global service's task is made for a joining node a moment before that node is ready.
    let own = lab.view().swarm.as_ref().zip(task.node_id).and_then(|(swarm, id)| swarm.node(id));
    if own.is_some_and(|node| node.status.state == api::NodeState::Unknown) {
        return;
    }
    let now = journal.now;
    let Some((change, place)) = journal.find(task.id) else { return };
    if !change.moves.iter().any(Move::is_waiting) {
        change.since = now;
    }
    change.moves[place].fate = Fate::Waiting;
}

fn note_place(journal: &mut Journal, placed: Move) {
    forget_wait(journal, &placed.task);
    match journal.find(placed.task.id) {
        Some((change, place)) => change.moves[place] = placed,
        None => journal.add(Event::Freed, &placed.task.service_annotations.name).add(placed),
    }
}

/// The scheduler compares the tasks of the service first, and then all tasks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Load {
    of_service: usize,
    all: usize,
}

/// What a node had before it got a task.
fn load(store: &SwarmView, node: NodeId, task: &Task) -> Load {
    let mut load = Load { of_service: 0, all: 0 };
    for own in &store.tasks {
        let is_active = is_wanted(own) && own.status.state <= TaskState::Running;
        if own.node_id == Some(node) && own.id != task.id && is_active {
            load.all += 1;
            load.of_service += usize::from(own.service_id == task.service_id);
        }
    }
    load
}

/// It is absent where the loads alone do not explain the choice, as after failures on a node.
fn reason(lab: &Lab, store: &SwarmView, task: &Task, chosen: NodeId) -> Option<Reason> {
    if task.slot == 0 || !task.spec.placement.preferences.is_empty() || store.nodes.len() == 1 {
        return None;
    }
    let refusals = lab.refusals(&Task { node_id: None, ..task.clone() });
    let mut others = Vec::new();
    for node in &store.nodes {
        if node.id != chosen && refusals.iter().all(|(refusing, _)| *refusing != node.id) {
            others.push(load(store, node.id, task));
        }
    }
    let own = load(store, chosen, task);
    let Some(least) = others.iter().min() else { return Some(Reason::OnlySuitable) };
    if others.iter().all(|other| own < *other && own.all < other.all) {
        return Some(Reason::FewestTasks);
    }
    (own.of_service < least.of_service).then_some(Reason::FewestOfService)
}
