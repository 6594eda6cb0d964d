//! Keeps the lab's states during the latest changes of tasks and of the leader.
//!
//! It runs after every event, so it only stores views, whose parts are shared. `scenes` reads them
//! when the player opens.

use super::condition::present_task;
use super::journal::{Change, Event, Fate, Journal, Reason};
use super::store::{hostname, serves, update_state};
use super::tasks::{is_placed, is_refused, is_wanted};
use crate::open_lab::election::leader;
use api::{
    Availability, ContainerStatusWord, ServiceId, Task, TaskId, TaskState, Timestamp, UpdateState,
};
use lab::{Lab, Machine, MachineView, RaftRole, SwarmView, View};
use support::Rc;
use web_common::managers::{Seat, runs, seats};

const MAX_TASK_EPISODES: usize = 6;
const MAX_ELECTIONS: usize = 3;
/// A longer episode loses its middle.
const MAX_MOMENTS: usize = 40;
/// The cause of a change precedes its first task by a few commits.
const MAX_RECENT: usize = 8;

/// The lab at one instant.
pub(super) type Moment = Rc<View>;

/// A change of tasks, from its cause until they have settled.
#[derive(Clone)]
pub(super) struct TaskEpisode {
    pub(super) cause: Change,
    pub(super) services: Vec<ServiceId>,
    pub(super) before: Moment,
    /// The failure of a machine that the leader noticed only later.
    pub(super) fault: Option<Failure>,
    /// One for each change of a task's phase. There is at least one.
    pub(super) moments: Vec<Moment>,
    pub(super) reasons: Vec<(TaskId, Reason)>,
    phases: u64,
    is_open: bool,
}

/// The time from the loss of a leader until there is one again.
#[derive(Clone)]
pub(super) struct ElectionEpisode {
    pub(super) former: Seat,
    pub(super) before: Moment,
    /// One for each change of the seats. There is at least one.
    pub(super) moments: Vec<Moment>,
    is_open: bool,
}

#[derive(Clone)]
pub(super) struct Failure {
    pub(super) machine: Machine,
    before: Moment,
    pub(super) after: Moment,
}

#[derive(Clone, Default)]
pub(super) struct Episodes {
    pub(super) tasks: Vec<Rc<TaskEpisode>>,
    pub(super) elections: Vec<Rc<ElectionEpisode>>,
    /// The oldest first.
    recent: Vec<Moment>,
    faults: Vec<Failure>,
    stamp: u64,
    seats: Vec<Seat>,
}

/// The seats of the swarm that the lab shows, without their running timers.
pub(super) fn member_seats(view: &View) -> Vec<Seat> {
    let is_member = |seat: &Seat| {
        let node = view.machines.get(seat.machine.0 as usize).and_then(|machine| machine.node_id);
        view.swarm.as_ref().zip(node).is_some_and(|(store, node)| store.node(node).is_some())
    };
    seats(view).into_iter().filter(is_member).map(|seat| Seat { timer: None, ..seat }).collect()
}

pub(super) fn tasks_of<'v>(
    view: &'v View,
    services: &[ServiceId],
) -> impl Iterator<Item = &'v Task> {
    let tasks = view.swarm.iter().flat_map(|store| &store.tasks).map(AsRef::as_ref);
    tasks.filter(|task| task.service_id.is_some_and(|service| services.contains(&service)))
}

/// The store goes on listing a task as Running after its machine has lost the container.
pub(super) fn has_container(view: &View, task: &Task) -> bool {
    let machine = task.node_id.and_then(|node| view.machine_of(node)).filter(|own| own.powered);
    let mut containers = machine.into_iter().flat_map(|own| &own.containers);
    containers.any(|it| it.task == Some(task.id) && it.status == ContainerStatusWord::Running)
}

fn push_moment(moments: &mut Vec<Moment>, moment: &Moment) {
    if moments.len() == MAX_MOMENTS {
        moments.remove(MAX_MOMENTS / 2);
    }
    moments.push(moment.clone());
}

fn push_capped<T>(list: &mut Vec<T>, item: T, maximum: usize) {
    list.drain(..(list.len() + 1).saturating_sub(maximum));
    list.push(item);
}

impl Episodes {
    /// `stamp` changes with the managers' seats and with any machine.
    pub(super) fn look(&mut self, lab: &Lab, journal: &Journal, stamp: u64) {
        let index = |view: &View| view.swarm.as_ref().map(|store| store.store_index);
        let last = self.recent.last().cloned();
        let has_commit = last.as_ref().is_none_or(|last| index(last) != index(lab.view()));
        let has_stamp = std::mem::replace(&mut self.stamp, stamp) != stamp;
        if !has_commit && !has_stamp {
            return;
        }
        let now = Rc::new(View { now: lab.now(), ..lab.view().clone() });
        let last = last.unwrap_or_else(|| now.clone());
        if has_stamp {
            self.follow_machines(&last, &now);
            self.follow_managers(&last, &now);
        }
        if has_commit {
            self.follow_tasks(journal, &last, &now);
        }
        push_capped(&mut self.recent, now, MAX_RECENT);
    }

    fn follow_machines(&mut self, last: &Moment, now: &Moment) {
        let state =
            |machine: &MachineView| (runs(machine), machine.link.plugged, machine.link.part);
        for (old, machine) in last.machines.iter().zip(&now.machines) {
            if runs(old) && old.link.plugged && state(old) != state(machine) {
                self.faults.retain(|fault| fault.machine != machine.machine);
                let (before, after) = (last.clone(), now.clone());
                self.faults.push(Failure { machine: machine.machine, before, after });
            }
        }
    }

    fn follow_managers(&mut self, last: &Moment, now: &Moment) {
        let before = std::mem::replace(&mut self.seats, member_seats(now));
        if before == self.seats {
            return;
        }
        let is_led = leader(&self.seats).is_some();
        let former = before.iter().find(|seat| Some(seat.machine) == leader(&before));
        // A manager that joins is a member a moment before it runs.
        let is_lost = |former: &&Seat| {
            !is_led
                && former.members > 1
                && self.seats.iter().all(|seat| seat.members <= former.members)
        };
        if let Some(former) = former.filter(is_lost) {
            let (before, moments) = (last.clone(), vec![now.clone()]);
            let election = ElectionEpisode { former: *former, before, moments, is_open: true };
            return push_capped(&mut self.elections, Rc::new(election), MAX_ELECTIONS);
        }
        let Some(election) = self.elections.last_mut().filter(|own| own.is_open) else { return };
        let election = Rc::make_mut(election);
        push_moment(&mut election.moments, now);
        // A leader that is cut off gives up some seconds after the others have elected another.
        let is_stranded = |seat: &Seat| seat.role == RaftRole::Leader && !seat.has_majority();
        election.is_open = !is_led || self.seats.iter().any(is_stranded);
    }

    fn follow_tasks(&mut self, journal: &Journal, last: &Moment, now: &Moment) {
        let Some(store) = &now.swarm else { return };
        for change in journal.changes().iter().filter(|change| change.touched == now.now) {
            let mut services =
                Vec::from_iter(change.moves.iter().filter_map(|it| it.task.service_id));
            services.sort();
            services.dedup();
            if phases(last, &services) != phases(now, &services) {
                self.follow_change(change, services, last);
            }
        }
        for episode in self.tasks.iter_mut().filter(|episode| episode.is_open) {
            let phases = phases(now, &episode.services);
            if phases != episode.phases || episode.moments.is_empty() {
                let episode = Rc::make_mut(episode);
                push_moment(&mut episode.moments, now);
                episode.note_reasons(journal);
                (episode.phases, episode.is_open) =
                    (phases, !is_settled(now, store, &episode.services));
            }
        }
    }

    fn follow_change(&mut self, change: &Change, services: Vec<ServiceId>, last: &Moment) {
        let overlaps =
            |episode: &TaskEpisode| services.iter().any(|it| episode.services.contains(it));
        let latest =
            self.tasks.iter_mut().rev().find(|episode| episode.includes(change, overlaps(episode)));
        if let Some(episode) = latest.map(Rc::make_mut) {
            let more =
                Vec::from_iter(services.into_iter().filter(|it| !episode.services.contains(it)));
            episode.services.extend(more);
            episode.is_open = true;
            return;
        }
        // What happens to these services from now on has another cause.
        for episode in self.tasks.iter_mut().filter(|episode| episode.is_open && overlaps(episode))
        {
            Rc::make_mut(episode).is_open = episode.moments.is_empty();
        }
        let is_cause = |fault: &&Failure| {
            let machine = fault.after.machines.get(fault.machine.0 as usize);
            let is_down = change.event == Event::Down
                && machine.is_some_and(|own| change.is_about(&own.name));
            let was_lost = |task: &Rc<Task>| {
                has_container(&fault.before, task) && !has_container(&fault.after, task)
            };
            is_down || change.event == Event::Failed && change.ended.as_ref().is_some_and(was_lost)
        };
        let fault = self.faults.iter().find(is_cause);
        let undisturbed = self.recent.iter().rfind(|moment| precedes(moment, change));
        let episode = TaskEpisode {
            cause: change.clone(),
            services,
            before: fault.map(|fault| &fault.before).or(undisturbed).unwrap_or(last).clone(),
            fault: fault.cloned(),
            moments: Vec::new(),
            reasons: Vec::new(),
            phases: 0,
            is_open: true,
        };
        push_capped(&mut self.tasks, Rc::new(episode), MAX_TASK_EPISODES);
    }
}

impl TaskEpisode {
    pub(super) fn end(&self) -> Timestamp {
        self.moments.last().unwrap_or(&self.before).now
    }

    /// Whether a change goes on with this episode. `overlaps` says that they share a service.
    fn includes(&self, change: &Change, overlaps: bool) -> bool {
        let is_same = self.cause.event == change.event && self.cause.names == change.names;
        let is_update = |event| matches!(event, Event::Update(_));
        let follows = matches!(change.event, Event::Failed | Event::Completed | Event::Freed)
            || is_update(change.event) && is_update(self.cause.event);
        is_same && change.is_loop() || self.is_open && (is_same || overlaps && follows)
    }

    fn note_reasons(&mut self, journal: &Journal) {
        for moved in journal.changes().iter().flat_map(|change| &change.moves) {
            let Fate::Placed(_, Some(reason)) = moved.fate else { continue };
            let is_own =
                moved.task.service_id.is_some_and(|service| self.services.contains(&service));
            if is_own && !self.reasons.contains(&(moved.task.id, reason)) {
                push_capped(&mut self.reasons, (moved.task.id, reason), MAX_MOMENTS);
            }
        }
    }
}

impl ElectionEpisode {
    pub(super) fn end(&self) -> Timestamp {
        self.moments.last().unwrap_or(&self.before).now
    }
}

/// Whether the task that a change has ended was still undisturbed at a moment.
fn precedes(moment: &View, change: &Change) -> bool {
    let (Some(store), Some(ended)) = (&moment.swarm, &change.ended) else { return false };
    let is_drained = |node: &Rc<api::Node>| {
        change.is_about(hostname(node)) && node.spec.availability == Availability::Drain
    };
    present_task(store, ended).is_some_and(|task| serves(task) && has_container(moment, task))
        && !store.nodes.iter().any(is_drained)
}

/// A number that changes whenever a scene about these services would.
fn phases(view: &View, services: &[ServiceId]) -> u64 {
    let mut hash = support::Fnv::default();
    for task in tasks_of(view, services) {
        let has_ended = task.status.state > TaskState::Running;
        hash.write(task.id.as_str().as_bytes());
        hash.write(
            &[is_wanted(task), is_placed(task), is_refused(task), serves(task), has_ended]
                .map(u8::from),
        );
    }
    let all = view.swarm.iter().flat_map(|store| &store.services);
    for own in all.filter(|own| services.contains(&own.service.id)) {
        hash.write(update_state(&own.service).map_or("", UpdateState::as_str).as_bytes());
    }
    hash.finish()
}

/// A task without a node has settled too, since only another change can give it one.
fn is_settled(view: &View, store: &SwarmView, services: &[ServiceId]) -> bool {
    let is_updating = store.services.iter().any(|own| {
        services.contains(&own.service.id)
            && matches!(
                update_state(&own.service),
                Some(UpdateState::Updating | UpdateState::RollbackStarted)
            )
    });
    let is_at_rest = |task: &Task| {
        let node = task.node_id.and_then(|node| store.node(node));
        match is_wanted(task) {
            true => serves(task) || is_refused(task) || task.status.state == TaskState::Complete,
            false => {
                task.status.state != TaskState::Running
                    || node.is_none_or(|node| node.status.state == api::NodeState::Down)
            }
        }
    };
    !is_updating && tasks_of(view, services).all(is_at_rest)
}
