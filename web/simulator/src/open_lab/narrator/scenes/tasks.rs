//! A change of tasks as scenes: how things were, the cause, the leader's choices, and the result.

use super::super::condition::present_task;
use super::super::episodes::{Failure, TaskEpisode, has_container};
use super::super::journal::{Event, Reason};
use super::super::pending;
use super::super::store::{serves, update_state};
use super::super::tasks::{is_placed, is_refused};
use super::super::wording::{self, about, image_of, listed, shortened, task_name};
use super::cast::{Cast, fault, home, leader};
use super::{arrow, machine, name};
use api::{Availability, SECOND_US, Task, TaskState, UpdateState};
use lab::{Lab, Machine, View};
use locale::{Text, say, text};
use std::collections::BTreeSet;
use web_common::managers::runs;
use wire::explanation::{Explanation, Scene};

/// A scene before its actors are chosen, which depends on all scenes.
struct Draft<'e> {
    view: &'e View,
    sentence: String,
    messages: Vec<Message>,
}

struct Message {
    ends: [Machine; 2],
    label: String,
    is_lost: bool,
}

struct Script<'e> {
    episode: &'e TaskEpisode,
    cast: Cast<'e>,
    /// The present lab, which knows why a task still has no node.
    lab: &'e Lab,
}

pub(super) fn explanation(episode: &TaskEpisode, lab: &Lab) -> Explanation {
    let script = Script { episode, cast: Cast::without_machines(episode), lab };
    let is_update = matches!(episode.cause.event, Event::Update(_));
    let drafts = if is_update { script.update() } else { script.change() };
    let mut drafts = Vec::from_iter(drafts.into_iter().flatten());
    drafts.sort_by_key(|draft| draft.view.now);
    let cast = Cast::of(episode, &Vec::from_iter(drafts.iter().map(|draft| draft.view)));
    let scene = |Draft { view, sentence, messages }| {
        let actors = cast.actors(view);
        let arrows =
            messages.iter().filter_map(|it| arrow(&actors, it.ends, &it.label, it.is_lost));
        Scene { at: Some(view.now), sentence, arrows: arrows.collect(), actors }
    };
    Explanation {
        title: wording::event(&episode.cause, lab),
        scenes: drafts.into_iter().map(scene).collect(),
    }
}

fn names(tasks: &[&Task]) -> Vec<String> {
    tasks.iter().map(|task| task_name(task)).collect()
}

/// The machines of some tasks, each once and in the tasks' order.
fn homes(view: &View, tasks: &[&Task]) -> Vec<Machine> {
    let mut seen = BTreeSet::new();
    tasks.iter().filter_map(|task| home(view, task)).filter(|own| seen.insert(*own)).collect()
}

fn nodes(view: &View, tasks: &[&Task]) -> String {
    listed(&Vec::from_iter(homes(view, tasks).into_iter().map(|own| name(view, own))))
}

/// A message from the leader to each machine about its own tasks among these.
fn orders(view: &View, tasks: &[&Task], order: Text) -> Vec<Message> {
    let message = |own: Machine| {
        let here =
            Vec::from_iter(tasks.iter().copied().filter(|task| home(view, task) == Some(own)));
        Some(Message {
            ends: [leader(view)?, own],
            label: about(order, &names(&here), &""),
            is_lost: false,
        })
    };
    homes(view, tasks).into_iter().filter_map(message).collect()
}

fn reports(view: &View, tasks: &[&Task], report: Text) -> Vec<Message> {
    let reversed =
        |message: Message| Message { ends: [message.ends[1], message.ends[0]], ..message };
    orders(view, tasks, report).into_iter().map(reversed).collect()
}

const fn plain(view: &View, sentence: String) -> Draft<'_> {
    Draft { view, sentence, messages: Vec::new() }
}

impl<'e> Script<'e> {
    fn moments(&self) -> impl DoubleEndedIterator<Item = &'e View> {
        self.episode.moments.iter().map(AsRef::as_ref)
    }

    fn first(&self) -> &'e View {
        self.moments().next().unwrap_or(&self.episode.before)
    }

    fn last(&self) -> &'e View {
        self.moments().next_back().unwrap_or(&self.episode.before)
    }

    fn change(&self) -> [Option<Draft<'e>>; Explanation::MAX_SCENES] {
        [
            Some(self.before()),
            self.fault(),
            Some(self.cause()),
            self.placement(),
            self.failure(),
            Some(self.result()),
        ]
    }

    fn update(&self) -> [Option<Draft<'e>>; Explanation::MAX_SCENES] {
        let setback = self.failure().or_else(|| self.waiting());
        [
            Some(self.before()),
            Some(self.cause()),
            self.first_new(),
            setback,
            self.rollback(),
            Some(self.result()),
        ]
    }

    /// The old tasks that the cause itself has ended. Several services may follow one by one.
    fn affected(&self) -> Vec<&'e Task> {
        let (before, cause) = (&self.episode.before, &self.episode.cause);
        if !cause.event.is_of_nodes() {
            let has_ended = |old: &Task| {
                !self
                    .cast
                    .tasks(self.first())
                    .any(|own| own.id == old.id && own.status.state <= TaskState::Running)
            };
            let mut stopped = self.cast.stopped(self.first());
            stopped.retain(|task| {
                !matches!(cause.event, Event::Failed | Event::Completed) || has_ended(task)
            });
            return stopped;
        }
        let mut stopped = self.cast.stopped(self.last());
        stopped.retain(|task| {
            home(before, task).is_some_and(|own| cause.is_about(&name(before, own)))
        });
        stopped
    }

    fn before(&self) -> Draft<'e> {
        let view: &View = &self.episode.before;
        let is_of_service =
            matches!(self.episode.cause.event, Event::Update(_) | Event::Replicas(_));
        let mut tasks =
            if is_of_service { Vec::from_iter(self.cast.tasks(view)) } else { self.affected() };
        tasks.retain(|task| serves(task) && has_container(view, task));
        tasks.sort_by_key(|task| task.slot);
        let sentence = match tasks.as_slice() {
            [] if self.cast.tasks(view).any(serves) => self.counts(view),
            [] => about(text!("explain.tasks.none"), &self.services(self.first()), &""),
            _ => about(text!("explain.tasks.before"), &names(&tasks), &nodes(view, &tasks)),
        };
        Draft { view, sentence, messages: self.heartbeat(view) }
    }

    /// The signal of the machine that fails in this episode. One that is off sends none.
    fn heartbeat(&self, view: &View) -> Vec<Message> {
        let own = self.episode.fault.as_ref().map(|failure| failure.machine);
        let sender = own.filter(|own| machine(view, *own).is_some_and(runs));
        let message = |(sender, leader)| Message {
            ends: [sender, leader],
            label: say!("explain.says.alive"),
            is_lost: fault(view, sender).is_some(),
        };
        sender.zip(leader(view)).map(message).into_iter().collect()
    }

    fn fault(&self) -> Option<Draft<'e>> {
        let Failure { machine, after: view, .. } = self.episode.fault.as_ref()?;
        let event = fault(view, *machine)?.event.read();
        let sentence = say!("explain.tasks.fault", name = name(view, *machine), event);
        Some(Draft { view, sentence, messages: self.heartbeat(view) })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other cause is told in its own words")]
    fn cause(&self) -> Draft<'e> {
        let (cause, affected) = (&self.episode.cause, self.affected());
        let has_stopped_all = |view: &&View| {
            let stopped = self.cast.stopped(view);
            affected.iter().all(|task| stopped.iter().any(|own| own.id == task.id))
        };
        let view = self.moments().find(has_stopped_all).unwrap_or_else(|| self.first());
        let (new, node) = (self.cast.new_tasks(view), listed(&cause.names));
        let event = wording::event(cause, self.lab);
        let stops = orders(view, &affected, text!("explain.says.stop"));
        let (sentence, messages) = match cause.event {
            _ if affected.is_empty() && new.is_empty() => (event + ".", Vec::new()),
            Event::Freed => (event + ".", Vec::new()),
            Event::Update(_) if affected.is_empty() => {
                (about(text!("explain.update.start-first"), &names(&new), &event), Vec::new())
            }
            Event::Update(_) => {
                (about(text!("explain.update.stop-first"), &names(&affected), &event), stops)
            }
            _ if affected.is_empty() => {
                (about(text!("explain.tasks.creates"), &names(&new), &event), Vec::new())
            }
            Event::Down => (self.down(view, &affected, &node), Vec::new()),
            Event::Availability(Availability::Drain) => {
                (about(text!("explain.tasks.drain"), &names(&affected), &node), stops)
            }
            Event::Failed | Event::Completed => {
                let text = if new.is_empty() {
                    text!("explain.tasks.ended-for-good")
                } else {
                    text!("explain.tasks.ended")
                };
                (
                    about(text, &names(&affected), &""),
                    reports(view, &affected, text!("explain.says.ended")),
                )
            }
            _ => (about(text!("explain.tasks.stops"), &names(&affected), &event), stops),
        };
        Draft { view, sentence, messages }
    }

    fn down(&self, view: &View, affected: &[&Task], node: &str) -> String {
        let tasks = listed(&names(affected));
        match &self.episode.fault {
            Some(fault) => say!(
                "explain.tasks.down-after",
                seconds = view.now.since_us(fault.after.now) / SECOND_US,
                node,
                tasks
            ),
            None => say!("explain.tasks.down", node, tasks),
        }
    }

    fn placement(&self) -> Option<Draft<'e>> {
        let placed = |view| {
            Vec::from_iter(self.cast.new_tasks(view).into_iter().filter(|task| is_placed(task)))
        };
        // Of equally good moments, this finds the earliest.
        let view = self.moments().rev().max_by_key(|view| placed(view).len())?;
        let tasks = placed(view);
        let reason = match tasks.as_slice() {
            [] => return self.waiting(),
            [only] => self
                .episode
                .reasons
                .iter()
                .find(|(task, _)| *task == only.id)
                .map(|(_, reason)| reason),
            _ => None,
        };
        let node = nodes(view, &tasks);
        let node = match reason {
            Some(Reason::OnlySuitable) => say!("story.change.only-suitable", node),
            Some(Reason::FewestTasks) => say!("story.change.fewest", node),
            Some(Reason::FewestOfService) => say!("story.change.fewest-of-service", node),
            None => node,
        };
        let sentence = about(text!("explain.tasks.placed"), &names(&tasks), &node);
        Some(Draft { view, sentence, messages: orders(view, &tasks, text!("explain.says.run")) })
    }

    fn waiting(&self) -> Option<Draft<'e>> {
        let waiting = |view| {
            Vec::from_iter(self.cast.new_tasks(view).into_iter().filter(|task| is_refused(task)))
        };
        let view = self.moments().rfind(|view| !waiting(view).is_empty())?;
        let tasks = waiting(view);
        let present =
            self.lab.view().swarm.as_ref().and_then(|store| present_task(store, tasks[0]));
        let is_unchanged =
            |task: &&Task| is_refused(task) && task.status.err == tasks[0].status.err;
        let reason = present.filter(is_unchanged).and_then(|task| pending::reason(self.lab, task));
        let reason = reason.map(|reason| format!(": {reason}")).unwrap_or_default();
        Some(plain(view, about(text!("explain.tasks.waiting"), &names(&tasks), &reason)))
    }

    fn failure(&self) -> Option<Draft<'e>> {
        let has_failed = |task: &&Task| {
            self.cast.is_new(task)
                && matches!(task.status.state, TaskState::Failed | TaskState::Rejected)
        };
        let (view, task) = self
            .moments()
            .find_map(|view| Some((view, self.cast.tasks(view).find(has_failed)?)))?;
        let sentence = say!(
            "explain.tasks.failed",
            task = task_name(task),
            node = nodes(view, &[task]),
            error = shortened(&task.status.err)
        );
        Some(Draft {
            view,
            sentence,
            messages: reports(view, &[task], text!("explain.says.ended")),
        })
    }

    /// The first new task of an update runs, beside those that still wait for their turn.
    fn first_new(&self) -> Option<Draft<'e>> {
        let running = |view, is_new| {
            let running =
                self.cast.tasks(view).filter(|task| task.status.state == TaskState::Running);
            Vec::from_iter(running.filter(|task| self.cast.is_new(task) == is_new))
        };
        let view = self.moments().find(|view| !running(view, true).is_empty())?;
        let (new, count) = (running(view, true), running(view, false).len());
        let (tasks, image) = (listed(&names(&new)), image_of(&new[0].spec));
        let is_progress = self.update_state(view) == self.update_state(self.first());
        (count > 0 && is_progress)
            .then(|| plain(view, say!("explain.update.mixed", tasks, image, count)))
    }

    fn rollback(&self) -> Option<Draft<'e>> {
        let is_rolling_back =
            |view: &&View| self.update_state(view) == Some(UpdateState::RollbackStarted);
        let view =
            self.moments().find(is_rolling_back).filter(|_| !is_rolling_back(&self.first()))?;
        Some(plain(view, say!("explain.update.rollback")))
    }

    fn update_state(&self, view: &View) -> Option<UpdateState> {
        let mut services = view.swarm.iter().flat_map(|store| &store.services);
        update_state(&services.find(|own| self.episode.services.contains(&own.service.id))?.service)
    }

    fn result(&self) -> Draft<'e> {
        let (view, event) = (self.last(), self.episode.cause.event);
        let counts = self.counts(view);
        let ending = match self.update_state(view).filter(|_| matches!(event, Event::Update(_))) {
            Some(UpdateState::Completed) => text!("explain.update.completed"),
            Some(UpdateState::RollbackCompleted) => text!("explain.update.rolled-back"),
            Some(UpdateState::Paused | UpdateState::RollbackPaused) => {
                text!("explain.update.paused")
            }
            Some(UpdateState::Updating | UpdateState::RollbackStarted) => {
                text!("explain.update.going-on")
            }
            None => return plain(view, self.with_empty_node(view, counts)),
        };
        plain(view, format!("{} {counts}", ending.read()))
    }

    fn with_empty_node(&self, view: &View, counts: String) -> String {
        let cause = &self.episode.cause;
        let is_left = |task: &Task| {
            task.status.state == TaskState::Running
                && home(view, task).is_some_and(|own| cause.is_about(&name(view, own)))
        };
        let tasks = view.swarm.iter().flat_map(|store| &store.tasks);
        let is_empty = !tasks.into_iter().any(|task| is_left(task));
        match cause.event == Event::Availability(Availability::Drain) && is_empty {
            true => format!("{counts} {}", about(text!("explain.tasks.empty"), &cause.names, &"")),
            false => counts,
        }
    }

    fn services(&self, view: &View) -> Vec<String> {
        let all = view.swarm.iter().flat_map(|store| &store.services);
        let own = all.filter(|own| self.episode.services.contains(&own.service.id));
        own.map(|own| own.service.spec.annotations.name.clone()).collect()
    }

    fn counts(&self, view: &View) -> String {
        let all = view.swarm.iter().flat_map(|store| &store.services);
        let own = Vec::from_iter(all.filter(|own| self.episode.services.contains(&own.service.id)));
        let is_up = |task: &&Task| {
            task.status.state == TaskState::Running
                && task.desired_state <= TaskState::Complete
                && has_container(view, task)
        };
        let (running, wanted) = (
            self.cast.tasks(view).filter(is_up).count(),
            own.iter().map(|own| own.desired).sum::<u64>(),
        );
        match own.is_empty() {
            true => say!("explain.tasks.removed"),
            false => say!(
                "explain.tasks.counts",
                names = listed(&self.services(view)),
                count = running,
                wanted
            ),
        }
    }
}
