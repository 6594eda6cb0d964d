//! Follows the managers' elections: names the latest event for the map.

use super::watcher::Watcher;
use api::Timestamp;
use lab::{Lab, Machine, RaftRole, View};
use locale::say;
use rehearsal::strip::EventKind;
use terminal::Workbench;
use web_common::managers::{Seat, seats};

/// An election that has a winner stays on the map for so long.
const SHOWN_US: u64 = 120_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Event {
    /// The majority no longer hears this leader.
    LeaderGone(Machine),
    Stands(Seat),
    Votes {
        voter: Machine,
        candidate: Machine,
    },
    Wins {
        winner: Seat,
        votes: usize,
    },
    /// A leader without a majority gives up.
    StepsDown(Machine),
    /// The seat is one of the largest group.
    MajorityLost(Seat),
    MajorityBack,
}

impl Event {
    /// Whether its caption, and the votes that the map draws with it, describe these seats.
    fn holds(self, seats: &[Seat]) -> bool {
        let counts = |seat: &Seat| (seat.reached, seat.members);
        let now = |then: Seat| seats.iter().find(|seat| seat.machine == then.machine);
        match self {
            Self::Wins { winner, .. } => {
                leader(seats) == Some(winner.machine)
                    && now(winner).is_some_and(|seat| seat.members == winner.members)
            }
            Self::Stands(then) if then.has_majority() => now(then).is_some_and(Seat::has_majority),
            Self::Stands(then) => now(then).map(counts) == Some(counts(&then)),
            Self::MajorityLost(then) => seats.iter().map(counts).max() == Some(counts(&then)),
            // The next event replaces these, or the election ends.
            Self::LeaderGone(_) | Self::Votes { .. } | Self::StepsDown(_) | Self::MajorityBack => {
                true
            }
        }
    }
}

#[derive(Clone, Debug)]
struct Election {
    won_at: Option<Timestamp>,
    former_leader: Option<Machine>,
    latest: Event,
}

/// What was seen of the managers last.
#[derive(Clone, Debug, Default)]
pub(super) struct Chronicle {
    /// See [`stamp`].
    pub(super) stamp: u64,
    pub(super) seats: Vec<Seat>,
    election: Option<Election>,
}

/// A number that changes with the seats, and is cheap enough to be made after every event.
fn stamp(lab: &Lab) -> u64 {
    let mut hash = support::Fnv::default();
    for raft in lab.view().machines.iter().filter_map(|machine| machine.raft.as_ref()) {
        hash.write(&raft.term.to_le_bytes());
        hash.write(&raft.members.len().to_le_bytes());
        hash.write(&[raft.role as u8, u8::from(raft.voted_for.is_some())]);
    }
    hash.finish() ^ lab.machine_changes()
}

pub(super) fn leader(seats: &[Seat]) -> Option<Machine> {
    let leaders = seats.iter().filter(|seat| seat.role == RaftRole::Leader && seat.has_majority());
    leaders.max_by_key(|seat| seat.term).map(|seat| seat.machine)
}

/// What has happened between two looks at the seats.
fn event_between(before: &[Seat], now: &[Seat]) -> Option<Event> {
    let largest = now.iter().max_by_key(|seat| seat.reached)?;
    match (before.iter().any(Seat::has_majority), largest.has_majority()) {
        (true, false) => return Some(Event::MajorityLost(*largest)),
        (false, true) if !before.is_empty() => return Some(Event::MajorityBack),
        _ => {}
    }
    let is_heard = |machine| now.iter().any(|seat| seat.machine == machine && seat.has_majority());
    if let Some(gone) = leader(before).filter(|leader| !is_heard(*leader)) {
        return Some(Event::LeaderGone(gone));
    }
    now.iter().find_map(|seat| {
        event_of(before.iter().find(|old| old.machine == seat.machine)?, seat, now)
    })
}

fn event_of(old: &Seat, seat: &Seat, all: &[Seat]) -> Option<Event> {
    if (old.role, old.term, old.vote) == (seat.role, seat.term, seat.vote) {
        return None;
    }
    let is_for_it = |own: &&Seat| own.term == seat.term && own.vote == Some(seat.machine);
    match (seat.role, seat.vote) {
        (RaftRole::Leader, _) => {
            Some(Event::Wins { winner: *seat, votes: all.iter().filter(is_for_it).count() })
        }
        (RaftRole::Candidate, _) => Some(Event::Stands(*seat)),
        (RaftRole::Follower, _) if old.role == RaftRole::Leader && old.term == seat.term => {
            Some(Event::StepsDown(seat.machine))
        }
        (RaftRole::Follower, Some(candidate))
            if leader(all).is_none() && candidate != seat.machine =>
        {
            Some(Event::Votes { voter: seat.machine, candidate })
        }
        (RaftRole::Follower, _) => None,
    }
}

impl Chronicle {
    /// Looks at the managers, and gives what has happened since the last look.
    fn observe(&mut self, lab: &Lab) -> Option<Event> {
        if std::mem::replace(&mut self.stamp, stamp(lab)) == self.stamp {
            return None;
        }
        let before = std::mem::replace(&mut self.seats, seats(lab.view()));
        // A manager that joins is a member a moment before it runs.
        let members = |seats: &[Seat]| seats.iter().map(|seat| seat.members).max().unwrap_or(0);
        if members(&self.seats) < 2 || members(&self.seats) > members(&before) {
            self.election = None;
            return None;
        }
        let event = event_between(&before, &self.seats)?;
        let is_led = leader(&self.seats).is_some();
        match event {
            // The leader was never deposed, so there is nothing left to tell.
            Event::MajorityBack if is_led => return self.election.take().map(|_| event),
            // What a manager does alone changes nothing for the others. Its card shows it.
            Event::StepsDown(_) if is_led => return None,
            Event::Stands(seat) if is_led && !seat.has_majority() => return None,
            Event::LeaderGone(_)
            | Event::Stands(_)
            | Event::Votes { .. }
            | Event::Wins { .. }
            | Event::StepsDown(_)
            | Event::MajorityLost(_)
            | Event::MajorityBack => {}
        }
        let open = self.election.take().filter(|own| own.won_at.is_none());
        let former_leader = open.map_or_else(|| leader(&before), |open| open.former_leader);
        let won_at = matches!(event, Event::Wins { .. }).then(|| lab.now());
        self.election = Some(Election { won_at, former_leader, latest: event });
        Some(event)
    }

    pub(super) fn shown(&self, lab: &Lab) -> Option<wire::Election> {
        let Election { won_at, former_leader, latest } = self.election.clone()?;
        let is_over = match won_at {
            Some(at) => lab.now().since_us(at) > SHOWN_US,
            // The cable was back in time, or the candidate has found a leader to follow.
            None => {
                leader(&self.seats).is_some()
                    && self.seats.iter().all(|seat| seat.role != RaftRole::Candidate)
            }
        };
        (!is_over && latest.holds(&self.seats)).then(|| wire::Election {
            caption: caption(latest, lab.view()),
            former_leader,
            is_decided: won_at.is_some(),
        })
    }
}

fn name(view: &View, machine: Machine) -> &str {
    view.machines.iter().find(|own| own.machine == machine).map_or("", |own| &own.name)
}

fn caption(event: Event, view: &View) -> String {
    match event {
        Event::LeaderGone(gone) => say!("story.election.gone", name = name(view, gone)),
        Event::Stands(seat) if seat.has_majority() => {
            say!("story.election.stands", name = name(view, seat.machine), term = seat.term)
        }
        Event::Stands(Seat { machine, reached, members, .. }) => {
            say!("story.election.in-vain", name = name(view, machine), reached, members)
        }
        Event::Votes { voter, candidate } => {
            say!(
                "story.election.votes",
                name = name(view, voter),
                candidate = name(view, candidate)
            )
        }
        Event::Wins { winner: Seat { machine, term, members, .. }, votes } => {
            say!("story.election.wins", name = name(view, machine), term, votes, members)
        }
        Event::StepsDown(leader) => say!("story.election.steps-down", name = name(view, leader)),
        Event::MajorityLost(Seat { reached, members, .. }) => {
            say!("story.election.lost", reached, members)
        }
        Event::MajorityBack => say!("story.election.back"),
    }
}

impl Watcher {
    /// Notes an election's event. The clock stands for it, since votes take a millisecond.
    pub(super) fn watch_managers(&mut self, workbench: &Workbench, is_repeated: bool) {
        let Some(event) = self.annals.chronicle.observe(workbench.lab()) else { return };
        let label = match event {
            Event::Wins { winner, .. } => {
                say!("story.election.mark", name = name(workbench.view(), winner.machine))
            }
            Event::StepsDown(_) if leader(&self.annals.chronicle.seats).is_none() => {
                say!("story.election.no-leader")
            }
            Event::Stands(seat) if seat.has_majority() && !is_repeated => {
                return self.pace.linger_for_vote();
            }
            Event::Votes { .. } if !is_repeated => return self.pace.linger_for_vote(),
            Event::LeaderGone(_)
            | Event::Stands(_)
            | Event::Votes { .. }
            | Event::StepsDown(_)
            | Event::MajorityLost(_)
            | Event::MajorityBack => return,
        };
        self.mark_on_strip(workbench.now(), EventKind::Swarm, label);
    }
}
