//! The tasks that the map draws, slot by slot, each beside the truth of its machine.

use super::unit::lives;
use super::versions::Version;
use super::{Belief, Card, Look, Picture, TaskFacts, Unit, plain_image, word};
use api::{Availability, NodeId, NodeState, Task, TaskId, TaskState, Timestamp};
use lab::{MachineView, SwarmView, View};
use litemap::LiteMap;
use web_common::tasks::{Shape, shape};

/// A task is tied to the one before it until it has run for so long.
const TIED_US: u64 = 6_000_000;
/// One that had to leave its node stays in sight until its successor has run for so long.
const MOVED_US: u64 = 90_000_000;

impl Picture {
    /// Puts the tasks on their cards. A service shows versions once it has had another image.
    pub(super) fn take_tasks(
        &mut self,
        view: &View,
        swarm: usize,
        store: &SwarmView,
        versions: bool,
    ) {
        for (node, mut unit) in fronts(store, view.now) {
            let is_home =
                |card: &Card| node.is_some() && (card.node, card.swarm) == (node, Some(swarm));
            let home = self.cards.iter().position(is_home);
            if let Some(home) = home {
                let manager = self.card(store.from).filter(|own| own.powered && own.daemon);
                unit.take_truth(&view.machines[home], &self.cards[home], manager);
            }
            let mut services = self.services.iter_mut().filter(|service| service.swarm == swarm);
            if let Some(service) = services.find(|service| service.name == unit.family) {
                let is_counted =
                    unit.task.as_ref().is_some_and(|own| own.state == TaskState::Running);
                service.running += u64::from(is_counted && unit.look.is_up());
                let is_shown = versions || service.images.len() > 1;
                unit.version = is_shown.then(|| Version::of(&unit.image, &service.images));
                unit.hue = service.hue;
            }
            match home {
                Some(home) => self.cards[home].units.push(unit),
                // A task whose node has left the swarm waits for no other.
                None if node.is_none() && unit.look == Look::Pending => self.waiting.push(unit),
                None => {}
            }
        }
        for card in &mut self.cards {
            card.units.sort_by_key(|unit| {
                !unit.look.is_up() && unit.look != Look::Gone && !unit.is_changing
            });
        }
    }
}

impl Unit {
    /// Corrects a task by what its machine does. Without a `manager` that runs, nobody believes
    /// anything else.
    fn take_truth(&mut self, machine: &MachineView, card: &Card, manager: Option<&Card>) {
        let Some(task) = &self.task else { return };
        let is_given_up = matches!(task.desired, TaskState::Shutdown | TaskState::Remove);
        let mut containers = machine.containers.iter().filter(|own| lives(machine, own));
        let Some(container) = containers.find(|own| own.task == Some(task.id)) else {
            let has_begun = (TaskState::Accepted..TaskState::Running).contains(&task.state);
            if has_begun && !machine.powered {
                (self.look, self.is_changing) = (Look::Gone, false);
            } else if self.look == Look::Gone {
                self.belief = (!is_given_up && manager.is_some()).then_some(Belief::Runs);
                self.networks.clear();
            }
            return;
        };
        self.container = Some(container.id);
        self.networks.clone_from(&container.networks);
        self.look = Look::of_living(container);
        let is_told = card.daemon
            && card.status == Some(NodeState::Ready)
            && manager.is_some_and(|manager| card.is_linked_to(manager));
        if is_given_up && !is_told {
            self.belief = Some(Belief::GivenUp);
            self.is_changing = false;
        } else if is_given_up && self.look.serves() {
            self.look = Look::Stopping;
        }
    }
}

/// A slot: for a global service, the node takes the slot's place.
type SlotKey<'a> = (&'a str, u64, Option<NodeId>);

/// The boxes to draw, slot by slot: every task that still is to run, with the ended ones of its
/// node behind it; a slot with none shows the newest ended one. A failure stands where it
/// happened until its replacement has settled, and so does a task that has just been replaced on
/// another node.
fn fronts(swarm: &SwarmView, now: Timestamp) -> Vec<(Option<NodeId>, Unit)> {
    let mut slots: LiteMap<SlotKey<'_>, Vec<&Task>> = LiteMap::new();
    // A task without a service only attaches a container of `docker run` to a network.
    for task in swarm.tasks.iter().filter(|task| task.spec.attachment.is_none()) {
        let node = if task.slot == 0 { task.node_id } else { None };
        slots.entry((&task.service_annotations.name, task.slot, node)).or_default().push(task);
    }
    let mut boxes = Vec::new();
    for (_, tasks) in &mut slots {
        tasks.sort_by_key(|t| std::cmp::Reverse((age(t), t.id)));
        let live = |t: &&&Task| t.status.state <= TaskState::Running;
        let mut front: Vec<&Task> = tasks.iter().filter(live).copied().collect();
        if front.is_empty() {
            front.extend(tasks.first());
        }
        let home = front.first().and_then(|task| task.node_id);
        let succession = succession(swarm, tasks, now);
        front.extend(
            succession
                .map(|(old, _)| old)
                .filter(|old| shape(old.status.state) == Shape::Done && old.node_id != home),
        );
        let first_of_slot = boxes.len();
        for task in &front {
            // The older task keeps its row, and its successor comes below it.
            boxes.insert(first_of_slot, (task.node_id, task_unit(swarm, task, tasks, now)));
        }
        // Only a newer task on the same node can stand for a failure.
        let mut taken = Vec::new();
        for task in tasks.iter().take_while(|task| !has_settled(task, now)) {
            if front.iter().any(|shown| shown.id == task.id) {
                taken.push(task.node_id);
            } else if has_failed(task) && !taken.contains(&task.node_id) {
                taken.push(task.node_id);
                boxes.push((task.node_id, task_unit(swarm, task, tasks, now)));
            }
        }
        let Some((old, new)) = succession else { continue };
        for (_, own) in boxes.iter_mut().skip(first_of_slot) {
            let Some(task) = &mut own.task else { continue };
            own.is_changing |= task.id == old.id || task.id == new.id;
            let is_new = new.status.state < TaskState::Running
                || now.since_us(new.status.timestamp) < TIED_US;
            task.follows = (task.id == new.id && is_new).then_some(old.id);
        }
    }
    boxes
}

/// The two newest tasks of a slot, the older first, while one is taking the other's place.
fn succession<'a>(
    swarm: &SwarmView,
    slot: &[&'a Task],
    now: Timestamp,
) -> Option<(&'a Task, &'a Task)> {
    let [new, old, ..] = *slot else { return None };
    let node = swarm.node(old.node_id?)?;
    let had_to_leave =
        node.spec.availability == Availability::Drain || node.status.state == NodeState::Down;
    let is_fresh =
        now.since_us(new.status.timestamp) < if had_to_leave { MOVED_US } else { TIED_US };
    let still_stops = old.status.state <= TaskState::Running && !had_to_leave;
    let is_under_way = new.status.state < TaskState::Running || is_fresh || still_stops;
    (is_under_way && new.desired_state <= TaskState::Running).then_some((old, new))
}

/// Whether a task has run for long enough that the failures before it are history.
fn has_settled(task: &Task, now: Timestamp) -> bool {
    let state = task.status.state;
    state == TaskState::Shutdown
        || state == TaskState::Running && now.since_us(task.status.timestamp) >= TIED_US
}

fn age(task: &Task) -> Timestamp {
    task.meta.created_at
}

fn has_failed(task: &Task) -> bool {
    shape(task.status.state) == Shape::Failed
}

/// The store forgets a slot's older tasks, so it cannot tell how many have failed in a row.
fn failure_before(task: &Task, slot: &[&Task]) -> Option<TaskId> {
    let mut older = slot.iter().skip_while(|own| own.id != task.id).skip(1);
    // A task that runs or ended well, on whichever node, parts this one from older failures.
    let is_telling = |own: &Task| own.node_id == task.node_id || !has_failed(own);
    let last = older.find(|own| own.status.state >= TaskState::Running && is_telling(own))?;
    has_failed(last).then_some(last.id)
}

fn is_in_crash_loop(slot: &[&Task], now: Timestamp) -> bool {
    let recent = || slot.iter().take_while(|task| !has_settled(task, now));
    recent().any(|task| task.desired_state <= TaskState::Running)
        && recent().filter(|task| has_failed(task)).count() > 1
}

/// A task as the store has it. It runs only once its machine says so.
fn task_unit(swarm: &SwarmView, task: &Task, slot: &[&Task], now: Timestamp) -> Unit {
    let (service, state) = (&task.service_annotations.name, task.status.state);
    let stack = task.service_annotations.labels.get("com.docker.stack.namespace");
    let label = stack.and_then(|stack| service.strip_prefix(stack)?.strip_prefix('_'));
    let attached = if state <= TaskState::Running { &task.networks[..] } else { &[] };
    let addresses = super::lanes::addresses(swarm, attached);
    let after_failure = failure_before(task, slot).filter(|_| !has_settled(task, now));
    let look = match shape(state) {
        _ if after_failure.is_some() && state < TaskState::Running && task.node_id.is_some() => {
            Look::Restarting
        }
        Shape::Pending => Look::Pending,
        Shape::Preparing => Look::Preparing,
        Shape::Starting => Look::Starting,
        Shape::Running => Look::Gone,
        Shape::Failed => Look::Failed,
        Shape::Done => Look::Done,
    };
    Unit {
        name: if task.slot == 0 { service.clone() } else { format!("{service}.{}", task.slot) },
        family: service.clone(),
        label: label.unwrap_or(service).to_owned(),
        slot: task.slot,
        look,
        state: word(state),
        image: plain_image(&task.spec.container.image),
        container: task.status.container.as_ref().map(|container| container.id),
        networks: addresses.iter().map(|address| address.network.clone()).collect(),
        is_changing: state < TaskState::Running
            || state == TaskState::Running && task.desired_state > TaskState::Complete,
        task: Some(TaskFacts {
            id: task.id,
            state,
            desired: task.desired_state,
            error: task.status.err.clone(),
            after_failure,
            is_in_crash_loop: is_in_crash_loop(slot, now),
            follows: None,
            addresses,
        }),
        ..Unit::default()
    }
}
