//! The condition under which a change's sentence still describes the swarm.
//!
//! Every [`Event`] has one, and it is evaluated again whenever the sentence is sent to the page.

use super::journal::{Change, Event, Fate, Move, OldVolume, shares_slot};
use super::store::{hostname, serves, update_state};
use super::tasks::{demand, is_wanted, service_of};
use crate::open_lab::election::leader;
use api::{Node, NodeState, Task, TaskState};
use lab::{Lab, SwarmView, View, VolumeContents};
use web_common::managers::{Seat, managers_up, seats};

pub(crate) fn holds(change: &Change, lab: &Lab) -> bool {
    let view = lab.view();
    change.names.iter().all(|name| holds_for(change, name, view).unwrap_or(false))
        && change.moves.iter().all(|moved| is_as_told(moved, view).unwrap_or(false))
        && change.old_volumes.iter().all(|old| is_kept(old, lab))
}

fn is_kept(old: &OldVolume, lab: &Lab) -> bool {
    let contents = lab.volume_contents(old.machine, &old.name);
    contents.is_some_and(|own| !old.has_data || own == VolumeContents::Written)
}

/// It is absent if the swarm, or the node or service with this name, is gone.
fn holds_for(change: &Change, name: &str, view: &View) -> Option<bool> {
    let store = view.swarm.as_deref();
    let node = || node_named(store?, name);
    let service = || Some(&*store?.service(name)?.service);
    let leads = || Some(leader(&seats(view))? == view.machine(name)?.machine);
    Some(match change.event {
        Event::SwarmCreated | Event::Elected => leads()?,
        Event::Loaded => store?.nodes.iter().any(|node| node.status.state == NodeState::Unknown),
        Event::Joined(role) | Event::Role(role) => node()?.role == role,
        Event::Left => view.machine(name)?.node_id.is_none(),
        Event::NodeRemoved => node_named(store?, name).is_none(),
        Event::Down => node()?.status.state == NodeState::Down,
        Event::Ready => node()?.status.state != NodeState::Down,
        Event::Availability(availability) => node()?.spec.availability == availability,
        Event::Unfit => {
            let service = service_of(store?, change.ended.as_ref()?)?;
            !lab::node_matches(&service.spec.task.placement, node()?)
        }
        // The sentence says how many may fail, which assumes that none has.
        Event::Managers { members, .. } => [store?.members, managers_up(view)] == [members; 2],
        Event::MajorityLost { up, members } => {
            let seats = seats(view);
            let reached = seats.iter().map(|seat| seat.reached).max().unwrap_or(0);
            (reached, store?.members as usize) == (up, members)
                && !seats.iter().any(Seat::has_majority)
        }
        Event::MajorityBack => seats(view).iter().any(Seat::has_majority),
        Event::Replicas(_) | Event::Global | Event::Job => demand(service()?) == change.event,
        Event::Update(state) => update_state(service()?) == Some(state),
        Event::ServiceRemoved => store?.service(name).is_none(),
        Event::Unconstrained | Event::Failed | Event::Completed | Event::Freed => {
            service().is_some()
        }
        Event::Outage => store?.service(name)?.desired > 0 && !is_serving(view, name),
        Event::Restored => is_serving(view, name),
        Event::NewVolume(machine) => {
            let node = view.machines.get(machine.0 as usize)?.node_id;
            serving(view).any(|task| task.service_annotations.name == name && task.node_id == node)
        }
    })
}

/// A machine that has left and joined again is listed twice, and the later node is its own.
fn node_named<'a>(store: &'a SwarmView, name: &str) -> Option<&'a Node> {
    let named = store.nodes.iter().filter(|node| hostname(node) == name);
    named.max_by_key(|node| node.meta.created_at).map(AsRef::as_ref)
}

/// The tasks that serve, without those that the managers wrongly believe to.
fn serving(view: &View) -> impl Iterator<Item = &Task> {
    let tasks = view.swarm.iter().flat_map(|store| &store.tasks).map(AsRef::as_ref);
    tasks.filter(|task| {
        let machine = || view.machine_of(task.node_id?);
        serves(task) && machine().is_some_and(|machine| machine.powered)
    })
}

fn is_serving(view: &View, service: &str) -> bool {
    serving(view).any(|task| task.service_annotations.name == service)
}

pub(super) fn present_task<'a>(store: &'a SwarmView, task: &Task) -> Option<&'a Task> {
    let place = store.tasks.binary_search_by_key(&task.id, |own| own.id).ok()?;
    Some(&store.tasks[place])
}

fn is_as_told(moved: &Move, view: &View) -> Option<bool> {
    let store = view.swarm.as_ref()?;
    let wanted = || present_task(store, &moved.task).filter(|task| is_wanted(task));
    Some(match moved.fate {
        Fate::Undecided | Fate::Placed(..) => wanted().is_some(),
        Fate::Waiting => wanted()?.status.state == TaskState::Pending,
        // The event's own condition has the number of replicas.
        Fate::Stopped if moved.is_removed() => true,
        Fate::Stopped => {
            !store.tasks.iter().any(|task| is_wanted(task) && shares_slot(task, &moved.task))
        }
    })
}

/// Whether tasks that a student might expect to move have stayed, and still serve.
pub(super) fn leaves_tasks_in_place(change: &Change, view: &View) -> bool {
    use api::Availability::{Active, Pause};
    let mut older = serving(view).filter(|task| task.status.timestamp <= change.since);
    if change.event == Event::Unconstrained {
        return older.any(|task| change.is_about(&task.service_annotations.name));
    }
    matches!(change.event, Event::Ready | Event::Availability(Active | Pause))
        && older.next().is_some()
}
