//! Chooses what the player may explain, and makes its scenes.
//!
//! **Invariant:** a scene's sentence is worded from the one moment that the scene draws.

mod cast;
mod election;
mod request;
mod tasks;

use super::episodes::{ElectionEpisode, TaskEpisode};
use crate::open_lab::OpenLab;
use api::{SECOND_US, Timestamp};
use lab::{Machine, MachineView, View};
use lesson::Player;
use lesson::story::Story;
use locale::{Text, text};
use support::Rc;
use wire::explanation::{Actor, Arrow, Playlist};
use wire::{FromWorker, LessonShown};

/// The player opens with an election, unless tasks have changed more than this long after it.
const ELECTION_FIRST_US: u64 = 120 * SECOND_US;

enum Topic<'l> {
    Tasks(&'l TaskEpisode),
    Election(&'l ElectionEpisode),
    Request(&'l Story),
}

impl Topic<'_> {
    fn end(&self) -> Option<Timestamp> {
        match self {
            Self::Tasks(episode) => Some(episode.end()),
            Self::Election(episode) => Some(episode.end()),
            Self::Request(_) => None,
        }
    }
}

impl OpenLab {
    /// What happened in the step that the student reads, unless the map would hide its causes.
    fn topics<'l>(
        &'l self,
        lesson: Option<&LessonShown>,
        requests: &'l [Rc<Story>],
    ) -> Vec<Topic<'l>> {
        let narrator = &self.annals().narrator;
        let asks = lesson.and_then(LessonShown::step).map_or(&[][..], |step| &step.asks);
        let step = |offset| narrator.steps.get(lesson?.page + offset);
        let is_hiding = self.player().is_some_and(Player::hides_causes);
        // A finished step stays on the screen, although the next may already hide causes.
        let next = step(1).filter(|_| is_hiding && step(0).is_some_and(|own| !own.hides_causes));
        if is_hiding && next.is_none()
            || asks.iter().any(|(ask, given)| ask.guess && given.is_none())
        {
            return Vec::new();
        }
        let episodes = &narrator.episodes;
        let mut topics = Vec::from_iter(episodes.tasks.iter().map(|episode| Topic::Tasks(episode)));
        topics.extend(episodes.elections.iter().map(|episode| Topic::Election(episode)));
        topics.retain(|topic| {
            topic.end() > step(0).map(|own| own.start)
                && next.is_none_or(|next| topic.end() <= Some(next.start))
        });
        topics.sort_by_key(Topic::end);
        let is_of_step = |story: &&Rc<Story>| {
            Some(story.id) > step(0).and_then(|own| own.last_request)
                && next.is_none_or(|next| Some(story.id) <= next.last_request)
        };
        let request = requests.iter().find(is_of_step).filter(|story| story.steps.len() > 1);
        topics.extend(request.map(|story| Topic::Request(story)));
        topics
    }

    pub(in crate::open_lab) fn can_explain(
        &self,
        lesson: Option<&LessonShown>,
        requests: &[Rc<Story>],
    ) -> bool {
        !self.topics(lesson, requests).is_empty()
    }

    pub(crate) fn explain(&self, prefers_request: bool) -> FromWorker {
        let (frame, lab) = (&self.screen.frame, self.workbench().lab());
        let topics = self.topics(frame.lesson.as_deref(), &frame.requests);
        let rank = |topic: &Topic<'_>| match topic {
            Topic::Tasks(episode) => episode.end(),
            Topic::Election(episode) => episode.end().after_us(ELECTION_FIRST_US),
            Topic::Request(_) => Timestamp(if prefers_request { u64::MAX } else { 0 }),
        };
        let first = (0..topics.len()).max_by_key(|place| rank(&topics[*place])).unwrap_or(0);
        let explanations = topics.iter().map(|topic| match topic {
            Topic::Tasks(episode) => tasks::explanation(episode, lab),
            Topic::Election(episode) => election::explanation(episode),
            Topic::Request(story) => request::explanation(story, lab.view()),
        });
        FromWorker::Explained(Playlist { explanations: explanations.collect(), first })
    }
}

fn machine(view: &View, machine: Machine) -> Option<&MachineView> {
    view.machines.get(machine.0 as usize).map(AsRef::as_ref)
}

fn name(view: &View, own: Machine) -> String {
    machine(view, own).map(|machine| machine.name.clone()).unwrap_or_default()
}

/// What keeps a machine from being heard.
#[derive(Clone, Copy)]
struct Fault {
    state: Text,
    /// The same as the rest of a sentence about the machine.
    event: Text,
}

impl Fault {
    /// `part` is the side of a split network from which the machine is seen.
    fn of(machine: &MachineView, part: u32) -> Option<Self> {
        let (state, event) = if !machine.powered {
            (text!("page.off"), text!("explain.fault.off"))
        } else if machine.frozen {
            (text!("page.frozen"), text!("explain.fault.frozen"))
        } else if !machine.daemon {
            (text!("page.no-daemon"), text!("explain.fault.no-daemon"))
        } else if !machine.link.plugged {
            (text!("page.cut"), text!("explain.fault.cut"))
        } else if machine.link.part != part {
            (text!("explain.state.parted"), text!("explain.fault.parted"))
        } else {
            return None;
        };
        Some(Self { state, event })
    }
}

/// An arrow between two machines, if both are drawn and they differ.
fn arrow(actors: &[Actor], [from, to]: [Machine; 2], label: &str, is_lost: bool) -> Option<Arrow> {
    let place = |machine| actors.iter().position(|actor| actor.machine == Some(machine));
    let (from, to) = (place(from)?, place(to)?);
    (from != to).then(|| Arrow { from, to, label: label.to_owned(), is_lost })
}
