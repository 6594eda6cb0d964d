//! The tasks that the map draws, slot by slot, each beside the truth of its machine.

use super::{HUES, Hues, Picture, TaskBox, Version, lives, plain_image};
use api::{Availability, NodeId, NodeState, Task, TaskId, TaskState, Timestamp};
use lab::{SwarmView, View};
use litemap::LiteMap;
use wire::tasks::{Shape, shape};

/// A task is tied to the one before it until it has run for so long.
const TIED_US: u64 = 6_000_000;
/// Like [`TIED_US`], where the one before it had to leave its node.
const MOVED_US: u64 = 90_000_000;

impl Picture {
    /// Puts the tasks on their cards. A service shows versions once it has had another image.
    pub(super) fn take_tasks(
        &mut self,
        view: &View,
        swarm: &SwarmView,
        hues: &Hues,
        versions: bool,
    ) {
        for (node, mut task) in fronts(swarm, hues, view.now) {
            task.gone = task.state == TaskState::Running && !there(view, node, task.id);
            if let Some(service) = self.services.iter_mut().find(|s| s.name == task.service) {
                service.running += u64::from(task.state == TaskState::Running && !task.gone);
                let is_shown = versions || service.images.len() > 1;
                task.version = is_shown.then(|| Version::of(&task.image, &service.images));
            }
            match node.and_then(|node| self.cards.iter_mut().find(|c| c.node == Some(node))) {
                Some(card) => card.tasks.push(task),
                None if shape(task.state) == Shape::Pending => self.waiting.push(task),
                None => {}
            }
        }
        for card in &mut self.cards {
            card.tasks.sort_by_key(|task| task.state > TaskState::Running && !task.is_changing);
        }
    }
}

/// Whether the container of a task runs on its node.
fn there(view: &View, node: Option<NodeId>, task: TaskId) -> bool {
    let mut machines = view.machines.iter().filter(|machine| machine.node_id == node);
    machines.any(|m| m.containers.iter().any(|c| c.task == Some(task) && lives(m, c)))
}

/// A slot: for a global service, the node takes the slot's place.
type SlotKey<'a> = (&'a str, u64, Option<NodeId>);

/// The boxes to draw, slot by slot: every task that still is to run, with the ended ones of its
/// node behind it; a slot with none shows the newest ended one. A failure stands where it
/// happened, and so does a task that has just been replaced on another node.
fn fronts(swarm: &SwarmView, hues: &Hues, now: Timestamp) -> Vec<(Option<NodeId>, TaskBox)> {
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
        let (mut behind, mut elsewhere) = (Vec::new(), LiteMap::<NodeId, Vec<&Task>>::new());
        for task in tasks.iter().filter(|t| t.status.state > TaskState::Running) {
            match task.node_id.filter(|_| shape(task.status.state) == Shape::Failed) {
                _ if front.iter().any(|shown| shown.id == task.id) => {}
                Some(node) if home != Some(node) => elsewhere.entry(node).or_default().push(task),
                Some(_) | None if task.node_id == home => behind.push(task.status.state),
                Some(_) | None => {}
            }
        }
        for task in front {
            let own = task_box(swarm, task, std::mem::take(&mut behind), hues);
            // The older task keeps its row, and its successor comes below it.
            boxes.insert(first_of_slot, (task.node_id, own));
        }
        for (node, failed) in elsewhere.iter() {
            let older = failed.iter().skip(1).map(|task| task.status.state).collect();
            boxes.extend(
                failed.first().map(|task| (Some(*node), task_box(swarm, task, older, hues))),
            );
        }
        let Some((old, new)) = succession else { continue };
        for (_, own) in boxes.iter_mut().skip(first_of_slot) {
            own.is_changing |= own.id == old.id || own.id == new.id;
            own.follows = (own.id == new.id).then_some(old.id);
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

fn age(task: &Task) -> Timestamp {
    task.meta.created_at
}

fn task_box(swarm: &SwarmView, task: &Task, behind: Vec<TaskState>, hues: &Hues) -> TaskBox {
    let service = task.service_annotations.name.clone();
    let (name, short) = if task.slot == 0 {
        (service.clone(), service.clone())
    } else {
        (format!("{service}.{}", task.slot), format!(".{}", task.slot))
    };
    let stack = task.service_annotations.labels.get("com.docker.stack.namespace");
    let inner = stack.and_then(|stack| name.strip_prefix(stack)?.strip_prefix('_'));
    let attached = if task.status.state <= TaskState::Running { &task.networks[..] } else { &[] };
    TaskBox {
        addresses: super::lanes::addresses(swarm, attached),
        inner: inner.unwrap_or(&name).to_owned(),
        id: task.id,
        hue: task.service_id.and_then(|id| hues.get(&id)).copied().unwrap_or(HUES),
        name,
        short,
        state: task.status.state,
        gone: false,
        desired: task.desired_state,
        error: task.status.err.clone(),
        behind,
        service,
        slot: task.slot,
        image: plain_image(&task.spec.container.image),
        version: None,
        follows: None,
        is_changing: task.status.state < TaskState::Running
            || task.status.state == TaskState::Running && task.desired_state > TaskState::Complete,
        is_faded: false,
        container: task.status.container.as_ref().map(|c| c.id),
    }
}
