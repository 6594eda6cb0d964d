//! Tells each change of the swarm with its cause, for the map's caption and for screen readers.
//!
//! | module | job |
//! |---|---|
//! | `journal` | the latest changes as typed facts; similar ones become one |
//! | `store` | finds the changes of nodes and services between two states of the store |
//! | `tasks` | finds the tasks that were made, placed or stopped, and why |
//! | `volumes` | finds the tasks that started on a new volume, away from their data |
//! | `condition` | whether a change still describes the swarm |
//! | `pending` | the reason for which a task is Pending now |
//! | `wording` | a change as a sentence |
//! | `episodes` | the lab's states during the latest changes and elections |
//! | `scenes` | an episode or a request as scenes for the player |
//!
//! It reads the committed store and not the leader's decisions, because a leader that has lost its
//! majority goes on deciding things that never happen.

pub(crate) mod condition;
mod episodes;
pub(crate) mod journal;
mod pending;
mod scenes;
mod store;
mod tasks;
mod volumes;
mod wording;

use super::OpenLab;
use super::election::{Chronicle, leader};
use super::volumes::Undiscovered;
use api::{ServiceId, Timestamp};
use episodes::Episodes;
use journal::{Change, Event, Journal};
use lab::{Lab, Machine, Note, RequestId, SwarmView, TraceEvent};
use lesson::Player;
use support::Rc;
use web_common::managers::Seat;
use wire::{LessonShown, Narration, Picked, Prominence};

/// The page lists so many changes.
const MAX_LISTED: usize = 8;

#[derive(Clone, Default)]
pub(super) struct Narrator {
    journal: Journal,
    episodes: Episodes,
    store: Option<Rc<SwarmView>>,
    /// The next line of the lab's trace. It is absent until the lab's setup has been passed over.
    position: Option<u64>,
    /// The services that have had a running task, and whether they still have one.
    serving: Vec<(ServiceId, bool)>,
    /// The stamp of the seats that were seen last.
    seats_stamp: u64,
    /// The number of managers when they last had a majority; absent while it is lost.
    majority_of: Option<usize>,
    leader: Option<Machine>,
    /// The steps of the lesson, up to the current one.
    steps: Vec<Step>,
}

#[derive(Clone, Copy)]
struct Step {
    /// When it became the current one.
    start: Timestamp,
    /// Whether it hid causes when it was last the current one.
    hides_causes: bool,
    /// The last request before it began.
    last_request: Option<RequestId>,
}

impl Narrator {
    pub(super) fn follow_steps(&mut self, player: &Player, lab: &Lab) {
        let hides_causes = player.hides_causes();
        let last_request = lab.watched_requests().next_back().map(|request| request.id);
        self.steps
            .resize(player.current() + 1, Step { start: lab.now(), hides_causes, last_request });
        self.steps[player.current()].hides_causes = hides_causes;
    }

    /// Whether a change had ended before the next step began, in a step that showed causes.
    fn was_shown_in(&self, step: usize, change: &Change) -> bool {
        let Some([own, next]) = self.steps.get(step..=step + 1) else { return false };
        !own.hides_causes && change.touched < next.start
    }

    /// Notes what has changed since the last look. It is called after every event of the lab.
    pub(super) fn look(&mut self, lab: &Lab, chronicle: &Chronicle, undiscovered: &Undiscovered) {
        self.journal.now = lab.now();
        let position = self.position.replace(lab.trace().position());
        self.look_at_store(lab, undiscovered);
        self.look_at_managers(lab, chronicle);
        match position {
            Some(position) => self.look_for_departures(lab, position),
            None => self.journal = Journal::default(),
        }
        self.episodes.look(lab, &self.journal, chronicle.stamp);
    }

    fn look_at_store(&mut self, lab: &Lab, undiscovered: &Undiscovered) {
        let now = &lab.view().swarm;
        if self.store.as_ref().zip(now.as_ref()).is_some_and(|(old, new)| Rc::ptr_eq(old, new)) {
            return;
        }
        let before = std::mem::replace(&mut self.store, now.clone());
        let Some(now) = now else { return };
        if before.is_none() && now.nodes.iter().any(|node| node.description.is_some()) {
            self.journal.add(Event::Loaded, "");
        }
        let Some(before) = before.filter(|before| store::continues(before, now)) else {
            self.serving.clear();
            return self.compare_serving(now, false);
        };
        self.compare_nodes(&before, now);
        if before.store_index != now.store_index {
            self.compare_services(&before, now);
            let started = tasks::compare(&mut self.journal, lab, &before, now);
            self.compare_serving(now, true);
            for task in started {
                volumes::note_start(&mut self.journal, lab, now, task, undiscovered);
            }
        }
    }

    fn look_at_managers(&mut self, lab: &Lab, chronicle: &Chronicle) {
        let Some(store) = &lab.view().swarm else { return };
        if std::mem::replace(&mut self.seats_stamp, chronicle.stamp) == chronicle.stamp {
            return;
        }
        let machine = |machine: Machine| lab.view().machines.get(machine.0 as usize);
        let is_member =
            |seat: &&Seat| machine(seat.machine).and_then(|own| store.node(own.node_id?)).is_some();
        let seats: Vec<Seat> = chronicle.seats.iter().filter(is_member).copied().collect();
        let members = store.members as usize;
        if !seats.iter().any(Seat::has_majority) {
            // A manager that joins is a member a moment before it runs.
            let is_lost = self.majority_of.take_if(|before| members <= *before).is_some();
            // A sole manager whose daemon runs has lost no vote. It is leaving, or it is locked.
            if is_lost && !(members == 1 && lab.answers(store.from)) {
                let up = seats.iter().map(|seat| seat.reached).max().unwrap_or(0);
                self.journal.add(Event::MajorityLost { up, members }, "");
            }
            return;
        }
        let had_leader = self.leader.is_some();
        if self.majority_of.replace(members).is_none() && had_leader {
            self.journal.add(Event::MajorityBack, "");
        }
        let Some(elected) = leader(&seats).and_then(machine) else { return };
        if self.leader.replace(elected.machine) != Some(elected.machine) && had_leader {
            self.journal.add(Event::Elected, &elected.name);
        }
    }

    /// The store does not learn that a node has left, so this is read from the machine's own note.
    fn look_for_departures(&mut self, lab: &Lab, position: u64) {
        if position == lab.trace().position() {
            return;
        }
        for (_, line) in lab.trace().since(position) {
            if !matches!(line.what, TraceEvent::Node(Note::Left)) {
                continue;
            }
            let machine = line.machine.and_then(|own| lab.view().machines.get(own.0 as usize));
            if let Some(machine) = machine {
                self.journal.add(Event::Left, &machine.name);
            }
        }
    }
}

impl OpenLab {
    pub(crate) fn changes(&self) -> &[Change] {
        self.annals().narrator.journal.changes()
    }

    /// The latest changes in words, the oldest first.
    pub(super) fn narration(&self, lesson: Option<&LessonShown>) -> Vec<Narration> {
        let asks = lesson.and_then(LessonShown::step).map_or(&[][..], |step| &step.asks);
        let has_open_guess = asks.iter().any(|(ask, given)| ask.guess && given.is_none());
        let is_hiding = self.player().is_some_and(Player::hides_causes);
        let (lab, narrator) = (self.workbench().lab(), &self.annals().narrator);
        let page = lesson.map(|lesson| lesson.page);
        // A question hides the caption. An earlier step's must not return as if it were the answer.
        let asking = page.filter(|_| !asks.is_empty()).and_then(|page| narrator.steps.get(page));
        let changes = self.changes();
        let (mut narration, mut drawn) = (Vec::new(), Vec::new());
        for change in &changes[changes.len().saturating_sub(MAX_LISTED)..] {
            // A finished step stays on the screen, although the next may already hide causes.
            let was_shown = page.is_some_and(|page| narrator.was_shown_in(page, change));
            let hides_causes = has_open_guess || is_hiding && !was_shown;
            let Some(text) = wording::sentence(change, lab, hides_causes) else { continue };
            let precedes_question = asking.is_some_and(|step| change.since <= step.start);
            let is_drawn = !hides_causes && !precedes_question && !change.event.is_of_an_election();
            drawn.extend(is_drawn.then_some((narration.len(), change)));
            narration.push(Narration {
                since: change.since,
                text,
                subject: subject(change),
                prominence: if is_drawn { Prominence::Listed } else { Prominence::Spoken },
                is_past: !condition::holds(change, lab),
            });
        }
        if let Some(place) = caption(&drawn, lab) {
            narration[place].prominence = Prominence::Caption;
        }
        narration
    }
}

/// The place of the newest change. An outage yields to its cause, which began with it, and
/// good news to a volume that stayed behind.
fn caption(drawn: &[(usize, &Change)], lab: &Lab) -> Option<usize> {
    let (newest_place, newest) = drawn.iter().max_by_key(|(_, change)| change.since)?;
    let graver = drawn.iter().rfind(|(_, change)| {
        newest.is_outage_of(change)
            || newest.distracts_from(change) && condition::holds(change, lab)
    });
    Some(graver.map_or(*newest_place, |(place, _)| *place))
}

/// The thing whose decisions explain a change further.
fn subject(change: &Change) -> Option<Picked> {
    if let Some(moved) = change.moves.first() {
        return Some(Picked::Service(moved.task.service_annotations.name.clone()));
    }
    let name = change.names.last().filter(|name| !name.is_empty())?.clone();
    Some(if change.event.is_of_nodes() { Picked::Machine(name) } else { Picked::Service(name) })
}
