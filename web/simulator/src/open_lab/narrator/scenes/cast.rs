//! Draws the machines that take part in a change of tasks, each with those tasks.

use super::super::episodes::{TaskEpisode, has_container, tasks_of};
use super::super::journal::Event;
use super::super::tasks::{is_placed, is_wanted};
use super::super::wording::{image_of, task_name};
use super::{Fault, machine};
use api::{Availability, NodeState, Task, TaskId, TaskState};
use lab::{Machine, View};
use locale::{Text, say, text};
use std::collections::BTreeSet;
use wire::explanation::{Actor, Chip, Tone};

/// More would not fit below the sentence on a phone.
const MAX_ACTORS: usize = 5;
const MAX_CHIPS: usize = 3;

pub(super) struct Cast<'e> {
    episode: &'e TaskEpisode,
    /// The tasks that had a node before the episode, and those of them that were wanted.
    known: BTreeSet<TaskId>,
    old: BTreeSet<TaskId>,
    machines: Vec<Machine>,
    /// Further machines, which are drawn as one.
    others: Vec<Machine>,
    has_queue: bool,
}

pub(super) fn home(view: &View, task: &Task) -> Option<Machine> {
    Some(view.machine_of(task.node_id.filter(|_| is_placed(task))?)?.machine)
}

pub(super) fn leader(view: &View) -> Option<Machine> {
    view.swarm.as_ref()?.leader
}

impl<'e> Cast<'e> {
    pub(super) fn of(episode: &'e TaskEpisode, moments: &[&View]) -> Self {
        let mut cast = Self::without_machines(episode);
        let mut machines = Vec::from_iter(episode.moments.first().and_then(|first| leader(first)));
        let before = &episode.before;
        let is_update = matches!(episode.cause.event, Event::Update(_));
        machines
            .extend(cast.tasks(before).filter(|_| is_update).filter_map(|task| home(before, task)));
        for view in moments {
            machines.extend(cast.stopped(view).into_iter().filter_map(|task| home(before, task)));
            let new = cast.tasks(view).filter(|task| cast.is_new(task));
            machines.extend(new.filter_map(|task| home(view, task)));
        }
        let is_queued = |view, task| is_wanted(task) && home(view, task).is_none();
        let has_queue =
            moments.iter().any(|view| cast.tasks(view).any(|task| is_queued(view, task)));
        cast.has_queue = has_queue;
        let mut seen = BTreeSet::new();
        machines.retain(|machine| seen.insert(*machine));
        let room = MAX_ACTORS - usize::from(cast.has_queue);
        // The last scene counts all tasks, so the untouched ones are drawn too where there is room.
        if let Some(last) = moments.last().filter(|_| machines.len() < room) {
            let homes =
                cast.tasks(last).filter(|task| is_wanted(task)).filter_map(|task| home(last, task));
            machines.extend(homes.filter(|machine| seen.insert(*machine)));
        }
        cast.others =
            machines.split_off(if machines.len() > room { room - 1 } else { machines.len() });
        machines.sort();
        Self { machines, ..cast }
    }

    pub(super) fn without_machines(episode: &'e TaskEpisode) -> Self {
        let before = || tasks_of(&episode.before, &episode.services);
        Self {
            episode,
            known: before()
                .filter(|task| is_placed(task) || !is_wanted(task))
                .map(|task| task.id)
                .collect(),
            old: before()
                .filter(|task| is_placed(task) && is_wanted(task))
                .map(|task| task.id)
                .collect(),
            machines: Vec::new(),
            others: Vec::new(),
            has_queue: false,
        }
    }

    /// The tasks that were wanted before the episode, and those that came with it.
    pub(super) fn tasks<'v>(&self, view: &'v View) -> impl Iterator<Item = &'v Task> {
        tasks_of(view, &self.episode.services)
            .filter(|task| self.is_new(task) || self.old.contains(&task.id))
    }

    pub(super) fn is_new(&self, task: &Task) -> bool {
        !self.known.contains(&task.id)
    }

    /// The new tasks that the leader still wants, in the order of their names.
    pub(super) fn new_tasks<'v>(&self, view: &'v View) -> Vec<&'v Task> {
        sorted(self.tasks(view).filter(|task| self.is_new(task) && is_wanted(task)))
    }

    /// The old tasks that the leader has given up by this moment, as they were before.
    pub(super) fn stopped(&self, view: &View) -> Vec<&'e Task> {
        let wanted = BTreeSet::from_iter(
            self.tasks(view).filter(|task| is_wanted(task)).map(|task| task.id),
        );
        let before = tasks_of(&self.episode.before, &self.episode.services);
        sorted(before.filter(|task| self.old.contains(&task.id) && !wanted.contains(&task.id)))
    }

    pub(super) fn actors(&self, view: &View) -> Vec<Actor> {
        let mut actors =
            Vec::from_iter(self.machines.iter().filter_map(|own| self.machine(view, *own)));
        if !self.others.is_empty() {
            let chips = self
                .chips(view, |task| home(view, task).is_some_and(|it| self.others.contains(&it)));
            actors.push(Actor {
                name: say!("explain.actor.others", count = self.others.len()),
                chips,
                ..Actor::default()
            });
        }
        if self.has_queue {
            let chips = self.chips(view, |task| is_wanted(task) && home(view, task).is_none());
            actors.push(Actor {
                name: say!("explain.actor.queue"),
                tone: Tone::Stopped,
                chips,
                ..Actor::default()
            });
        }
        actors
    }

    fn machine(&self, view: &View, own: Machine) -> Option<Actor> {
        let (machine, fault) = (machine(view, own)?, fault(view, own));
        let node =
            view.swarm.as_ref().zip(machine.node_id).and_then(|(store, node)| store.node(node));
        let (state, tone) = match (fault, node.map(|node| node.spec.availability)) {
            (Some(fault), _) => (fault.state.read(), Tone::Fault),
            _ if leader(view) == Some(own) => (text!("explain.state.leader").read(), Tone::Leader),
            (None, Some(Availability::Drain)) => ("drain", Tone::Waiting),
            (None, Some(Availability::Pause)) => ("pause", Tone::Waiting),
            (None, Some(Availability::Active) | None) => ("", Tone::Plain),
        };
        let detail = match node.map(|node| (node.status.state, node.spec.availability)) {
            Some((NodeState::Down, _)) => say!("page.belief.node", state = "Down"),
            Some((NodeState::Ready, _)) if fault.is_some() => {
                say!("page.belief.node", state = "Ready")
            }
            Some((_, Availability::Drain)) if tone == Tone::Leader => "drain".to_owned(),
            Some(_) | None => String::new(),
        };
        let chips = self.chips(view, |task| home(view, task) == Some(own));
        Some(Actor {
            machine: Some(own),
            name: machine.name.clone(),
            state: state.to_owned(),
            detail,
            tone,
            chips,
        })
    }

    /// Where there are too many, those that the episode has changed come first.
    fn chips(&self, view: &View, is_here: impl Fn(&Task) -> bool) -> Vec<Chip> {
        let mut tasks = sorted(self.tasks(view).filter(|task| is_here(task)));
        let count = tasks.len();
        if count > MAX_CHIPS {
            tasks.sort_by_key(|task| (!self.is_new(task) && is_wanted(task), !is_wanted(task)));
            tasks.truncate(MAX_CHIPS - 1);
        }
        let more = (count > tasks.len()).then(|| Chip {
            name: format!("+{}", count - tasks.len()),
            state: String::new(),
            tone: Tone::Plain,
        });
        tasks.iter().map(|task| self.chip(view, task)).chain(more).collect()
    }

    fn state(&self, view: &View, task: &Task) -> (Text, Tone) {
        let is_unheard = home(view, task).is_some_and(|own| fault(view, own).is_some());
        let state = task.status.state;
        if matches!(state, TaskState::Failed | TaskState::Rejected) {
            return (text!("explain.task.failed"), Tone::Fault);
        }
        if state != TaskState::Running {
            return match (state < TaskState::Running && is_wanted(task), is_placed(task)) {
                (true, true) => (text!("explain.task.starting"), Tone::Waiting),
                (true, false) => (text!("explain.task.waiting"), Tone::Waiting),
                (false, _) => (text!("explain.task.stopped"), Tone::Stopped),
            };
        }
        match (has_container(view, task), is_wanted(task)) {
            (true, true) if self.is_new(task) => (text!("explain.task.running"), Tone::New),
            (true, true) => (text!("explain.task.running"), Tone::Running),
            (true, false) if is_unheard => (text!("page.belief.given-up"), Tone::Waiting),
            (true, false) => (text!("explain.task.stopping"), Tone::Waiting),
            (false, false) if !is_unheard => (text!("explain.task.stopped"), Tone::Stopped),
            (false, _) => (text!("page.gone"), Tone::Fault),
        }
    }

    fn chip(&self, view: &View, task: &Task) -> Chip {
        let (word, tone) = self.state(view, task);
        let tag = image_of(&task.spec).rsplit_once(':').map_or("", |(_, tag)| tag);
        let name = match matches!(self.episode.cause.event, Event::Update(_)) && !tag.is_empty() {
            true => format!("{} :{tag}", task_name(task)),
            false => task_name(task),
        };
        Chip { name, state: word.read().to_owned(), tone }
    }
}

/// A machine's fault, as seen from the side of the manager whose store the lab shows.
pub(super) fn fault(view: &View, own: Machine) -> Option<Fault> {
    let manager =
        view.swarm.as_ref().and_then(|store| machine(view, store.leader.unwrap_or(store.from)));
    Fault::of(machine(view, own)?, manager.map_or(0, |manager| manager.link.part))
}

fn sorted<'t>(tasks: impl Iterator<Item = &'t Task>) -> Vec<&'t Task> {
    let mut tasks = Vec::from_iter(tasks);
    tasks.sort_by_key(|task| (&task.service_annotations.name, task.slot, task.meta.created_at));
    tasks
}
