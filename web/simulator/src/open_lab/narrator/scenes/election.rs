//! An election, or a majority that was lost, as scenes with only the managers.

use super::super::episodes::{ElectionEpisode, member_seats};
use super::super::wording::about;
use super::{Fault, arrow, machine, name};
use crate::open_lab::election::leader;
use api::{ContainerStatusWord, NodeRole, SECOND_US};
use lab::{Machine, RaftRole, View};
use locale::{Text, say, text};
use web_common::managers::Seat;
use wire::explanation::{Actor, Explanation, Scene, Tone};

/// A candidate that comes sooner after the leader's loss did not wait for its timer.
const MIN_WAIT_US: u64 = 5 * SECOND_US;

/// A moment with its managers.
struct State<'e> {
    view: &'e View,
    seats: Vec<Seat>,
}

/// Where there are too many scenes, the earlier kinds in this list go first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Introduction,
    Aside,
    Detail,
    Essential,
}

struct Script<'e> {
    episode: &'e ElectionEpisode,
    members: Vec<Machine>,
    scenes: Vec<(Weight, Scene)>,
}

/// The messages of a scene.
#[derive(Clone, Copy)]
enum Messages {
    None,
    Heartbeats(Machine),
    Requests(Machine),
    /// The votes in this term.
    Votes(u64),
}

impl<'e> State<'e> {
    fn of(view: &'e View) -> Self {
        Self { view, seats: member_seats(view) }
    }

    fn seat(&self, machine: Machine) -> Option<&Seat> {
        self.seats.iter().find(|seat| seat.machine == machine)
    }

    fn leader(&self) -> Option<&Seat> {
        self.seat(leader(&self.seats)?)
    }

    fn has_majority(&self) -> bool {
        self.seats.iter().any(Seat::has_majority)
    }

    fn reached(&self) -> usize {
        self.seats.iter().map(|seat| seat.reached).max().unwrap_or(0)
    }

    /// The candidates of a term who can reach enough managers to win.
    fn candidates(&self, term: u64) -> Vec<Machine> {
        let stands = |seat: &&Seat| {
            seat.role == RaftRole::Candidate && seat.term == term && seat.has_majority()
        };
        self.seats.iter().filter(stands).map(|seat| seat.machine).collect()
    }

    fn voters(&self, candidate: Machine, term: u64) -> Vec<Machine> {
        let has_voted = |seat: &&Seat| seat.term == term && seat.vote == Some(candidate);
        self.seats.iter().filter(has_voted).map(|seat| seat.machine).collect()
    }

    fn names(&self, machines: &[Machine]) -> Vec<String> {
        machines.iter().map(|machine| name(self.view, *machine)).collect()
    }

    /// A split network is seen from its larger side.
    fn fault(&self, own: Machine) -> Option<Fault> {
        let largest = self.seats.iter().max_by_key(|seat| seat.reached);
        let part =
            largest.and_then(|seat| machine(self.view, seat.machine)).map_or(0, |it| it.link.part);
        Fault::of(machine(self.view, own)?, part)
    }
}

pub(super) fn explanation(episode: &ElectionEpisode) -> Explanation {
    let before = State::of(&episode.before);
    let states = Vec::from_iter(episode.moments.iter().map(|moment| State::of(moment)));
    let mut script = Script { episode, members: members(&before, &states), scenes: Vec::new() };
    let Seat { machine: former, term, .. } = episode.former;
    let sentence = say!("explain.election.before", name = name(before.view, former), term);
    script.add(Weight::Introduction, &before, sentence, Messages::Heartbeats(former));
    let keeps_majority = states.iter().all(State::has_majority);
    script.loss(
        if keeps_majority { Weight::Essential } else { Weight::Aside },
        &before,
        &states[0],
    );
    let with_majority = script.majority(&states);
    script.rounds(with_majority, states.first().filter(|_| keeps_majority));
    script.resignation(&states);
    if let Some(last) = states.last().filter(|_| script.scenes.len() < Explanation::MIN_SCENES) {
        script.add(Weight::Essential, last, say!("explain.election.waiting"), Messages::None);
    }
    let mut scenes = script.scenes;
    scenes.sort_by_key(|(_, scene)| scene.at);
    while scenes.len() > Explanation::MAX_SCENES {
        scenes.remove((0..scenes.len()).min_by_key(|place| scenes[*place].0).unwrap_or(0));
    }
    let title = match keeps_majority {
        true => say!("explain.title.election", name = name(before.view, former)),
        false => say!("explain.title.majority"),
    };
    Explanation { title, scenes: scenes.into_iter().map(|(_, scene)| scene).collect() }
}

/// The store also lists the managers that were off before the episode.
fn members(before: &State<'_>, states: &[State<'_>]) -> Vec<Machine> {
    let nodes = before.view.swarm.iter().flat_map(|store| &store.nodes);
    let managers = nodes.filter(|node| node.manager_status.is_some());
    let mut members =
        Vec::from_iter(managers.filter_map(|node| Some(before.view.machine_of(node.id)?.machine)));
    members.extend(
        states.iter().chain([before]).flat_map(|state| &state.seats).map(|seat| seat.machine),
    );
    members.sort();
    members.dedup();
    members
}

impl Script<'_> {
    /// Why the leader has gone, unless the majority has gone with it.
    fn loss(&mut self, weight: Weight, before: &State<'_>, first: &State<'_>) {
        if !first.has_majority() {
            return;
        }
        let Seat { machine: former, term, .. } = self.episode.former;
        let leader = name(first.view, former);
        if let Some(fault) = first.fault(former) {
            let sentence = say!("explain.election.gone", name = leader, event = fault.event.read());
            return self.add(weight, first, sentence, Messages::Heartbeats(former));
        }
        let node = machine(first.view, former)
            .and_then(|own| first.view.swarm.as_ref()?.node(own.node_id?));
        let others = before.seats.iter().chain(&first.seats).filter(|seat| seat.machine != former);
        let sentence = match others.into_iter().find(|seat| seat.term > term) {
            _ if node.is_some_and(|node| node.spec.desired_role == NodeRole::Worker) => {
                say!("explain.election.demoted", name = leader)
            }
            Some(rival) => {
                say!(
                    "explain.election.deposed",
                    rival = name(first.view, rival.machine),
                    term = rival.term,
                    name = leader
                )
            }
            None => say!("explain.election.resigned", name = leader),
        };
        self.add(weight, first, sentence, Messages::None);
    }

    /// Tells of a majority that was lost, and gives the states since it has been there for good.
    fn majority<'s, 'e>(&mut self, states: &'s [State<'e>]) -> &'s [State<'e>] {
        let Some(first) = states.iter().find(|state| !state.has_majority()) else { return states };
        let members = self.episode.former.members;
        let sentence = say!(
            "explain.election.lost",
            count = first.reached(),
            members,
            needed = members / 2 + 1
        );
        self.add(Weight::Essential, first, sentence, Messages::None);
        let last = states.iter().rposition(|state| !state.has_majority()).unwrap_or(0);
        let containers = states[last]
            .view
            .machines
            .iter()
            .filter(|own| own.powered)
            .flat_map(|own| &own.containers);
        let count = containers
            .filter(|it| it.task.is_some() && it.status == ContainerStatusWord::Running)
            .count();
        let sentence = match count {
            0 => say!("explain.election.blocked"),
            _ => say!("explain.election.still-running", count),
        };
        self.add(Weight::Essential, &states[last], sentence, Messages::None);
        if let Some(back) = states.get(last + 1) {
            let members = back.seats.iter().map(|seat| seat.members).min().unwrap_or(members);
            let sentence = say!("explain.election.back", count = back.reached(), members);
            self.add(Weight::Essential, back, sentence, Messages::None);
        }
        &states[last + 1..]
    }

    /// The last round of voting, and the one before it if that has failed.
    /// `loss` is when the timers began, if nothing else has delayed the first candidate.
    fn rounds(&mut self, states: &[State<'_>], loss: Option<&State<'_>>) {
        let won = states.iter().find_map(|state| Some((state, *state.leader()?)));
        let former = self.episode.former;
        if let Some((state, winner)) =
            won.filter(|(_, seat)| (seat.machine, seat.term) == (former.machine, former.term))
        {
            let sentence =
                say!("explain.election.resumed", name = name(state.view, winner.machine));
            return self.add(
                Weight::Essential,
                state,
                sentence,
                Messages::Heartbeats(winner.machine),
            );
        }
        let candidacies = states.iter().flat_map(|state| &state.seats);
        let terms =
            candidacies.filter(|seat| seat.role == RaftRole::Candidate && seat.has_majority());
        let Some(term) =
            won.map(|(_, seat)| seat.term).or_else(|| terms.clone().map(|seat| seat.term).max())
        else {
            return;
        };
        let failed = terms.map(|seat| seat.term).filter(|own| *own < term).max();
        if let Some(failed) = failed {
            self.failed_round(states, failed);
        }
        let stands = |state: &&State<'_>| {
            state
                .candidates(term)
                .iter()
                .any(|own| won.is_none_or(|(_, seat)| seat.machine == *own))
        };
        if let Some(state) = states.iter().find(stands) {
            let candidate = won.map_or_else(|| state.candidates(term)[0], |(_, seat)| seat.machine);
            self.candidacy(state, candidate, term, loss.filter(|_| failed.is_none()));
            let last = states.iter().rfind(stands).unwrap_or(state);
            let voters = Vec::from_iter(
                last.voters(candidate, term).into_iter().filter(|own| *own != candidate),
            );
            if !voters.is_empty() {
                let sentence = about(
                    text!("explain.election.votes"),
                    &last.names(&voters),
                    &name(last.view, candidate),
                );
                self.add(Weight::Detail, last, sentence, Messages::Votes(term));
            }
        }
        if let Some((state, Seat { machine, members, .. })) = won {
            let votes = state.voters(machine, term).len();
            let sentence =
                say!("story.election.wins", name = name(state.view, machine), term, votes, members);
            self.add(Weight::Essential, state, sentence, Messages::Heartbeats(machine));
        }
    }

    fn failed_round(&mut self, states: &[State<'_>], term: u64) {
        let Some(state) = states.iter().max_by_key(|state| state.candidates(term).len()) else {
            return;
        };
        let sentence =
            about(text!("explain.election.failed"), &state.names(&state.candidates(term)), &term);
        self.add(Weight::Essential, state, sentence, Messages::Votes(term));
    }

    fn candidacy(
        &mut self,
        state: &State<'_>,
        candidate: Machine,
        term: u64,
        loss: Option<&State<'_>>,
    ) {
        let name = name(state.view, candidate);
        let waited = loss.map_or(0, |loss| state.view.now.since_us(loss.view.now));
        let sentence = match waited < MIN_WAIT_US {
            true => say!("explain.election.stands", name, term),
            false => say!("explain.election.times-out", seconds = waited / SECOND_US, name, term),
        };
        self.add(Weight::Essential, state, sentence, Messages::Requests(candidate));
    }

    /// A leader that is cut off goes on believing that it leads, until it gives up.
    fn resignation(&mut self, states: &[State<'_>]) {
        let former = self.episode.former.machine;
        let is_stranded = |state: &State<'_>, leads: bool| {
            state.seat(former).is_some_and(|seat| {
                !seat.has_majority() && (seat.role == RaftRole::Leader) == leads
            })
        };
        let mut pairs = states.array_windows();
        if let Some([_, state]) =
            pairs.find(|[old, new]| is_stranded(old, true) && is_stranded(new, false))
        {
            let sentence = say!("story.election.steps-down", name = name(state.view, former));
            self.add(Weight::Aside, state, sentence, Messages::None);
        }
    }

    fn add(&mut self, weight: Weight, state: &State<'_>, sentence: String, messages: Messages) {
        let actors = Vec::from_iter(self.members.iter().map(|own| actor(state, *own, messages)));
        let message = |ends: [Machine; 2], label: Text| {
            let is_lost =
                ends.iter().any(|end| state.seat(*end).is_none_or(|seat| !seat.has_majority()));
            // A machine that is off sends nothing.
            state.seat(ends[0]).and_then(|_| arrow(&actors, ends, label.read(), is_lost))
        };
        let arrows = self.members.iter().filter_map(|own| match messages {
            Messages::None => None,
            Messages::Heartbeats(leader) => message([leader, *own], text!("explain.says.leading")),
            Messages::Requests(candidate) => {
                message([candidate, *own], text!("explain.says.vote-for-me"))
            }
            Messages::Votes(term) => {
                let vote = state.seat(*own).filter(|seat| seat.term == term)?.vote?;
                message([*own, vote], text!("explain.says.vote"))
            }
        });
        let arrows = arrows.collect();
        self.scenes.push((weight, Scene { at: Some(state.view.now), sentence, actors, arrows }));
    }
}

fn actor(state: &State<'_>, own: Machine, messages: Messages) -> Actor {
    let (seat, fault) = (state.seat(own), state.fault(own));
    let (word, tone) = match (fault, seat.map(|seat| (seat.role, seat.has_majority()))) {
        (Some(fault), _) => (fault.state, Tone::Fault),
        (None, None) => (text!("page.seat.absent"), Tone::Stopped),
        (None, Some((RaftRole::Leader, true))) => (text!("page.raft-leader"), Tone::Leader),
        (None, Some((_, false))) => (text!("explain.state.minority"), Tone::Waiting),
        (None, Some((RaftRole::Candidate, _))) => (text!("page.raft-candidate"), Tone::Waiting),
        (None, Some((RaftRole::Follower, _))) => (text!("page.raft-follower"), Tone::Plain),
    };
    let detail = seat.map(|&Seat { role, term, members, .. }| {
        let votes = state.voters(own, term).len();
        match role {
            RaftRole::Leader if tone != Tone::Leader => say!("explain.state.believes", term),
            RaftRole::Candidate if !matches!(messages, Messages::None) && fault.is_none() => {
                say!("explain.state.votes", term, votes, members)
            }
            RaftRole::Leader | RaftRole::Candidate | RaftRole::Follower => {
                say!("explain.state.term", term)
            }
        }
    });
    let (name, state) = (name(state.view, own), word.read().to_lowercase());
    Actor {
        machine: Some(own),
        name,
        state,
        detail: detail.unwrap_or_default(),
        tone,
        chips: Vec::new(),
    }
}
