//! What a picture gets while a change is watched: the managers' seats, refusals and the visitors.

use super::{Hues, Picture};
use lab::{Machine, RaftRole};
use web_common::managers::{Seat, seats};
use wire::Frame;

impl Picture {
    /// The picture of a frame: its view, and what the simulator has added to that.
    pub(crate) fn of_frame(frame: &Frame, hues: &Hues) -> Self {
        let mut picture = Self::of(&frame.view, &frame.survey, hues, frame.shows());
        picture.take_images(&frame.view, &frame.images);
        if let Some(lesson) = &frame.lesson {
            for unit in picture.units_mut() {
                unit.is_subject = lesson.subjects.contains(&unit.family);
            }
            // A step that names no machine is about those at which one types.
            let names_one = picture.cards.iter().any(|card| lesson.subjects.contains(&card.name));
            let machines = if names_one { &lesson.subjects } else { &lesson.machines };
            for card in &mut picture.cards {
                card.is_subject = machines.contains(&card.name);
            }
        }
        let seats = seats(&frame.view);
        if picture.raft || frame.election.is_some() || !seats.iter().all(Seat::has_majority) {
            picture.seats = seats;
        }
        picture.election.clone_from(&frame.election);
        picture.refusals.clone_from(&frame.refusals);
        if let Some(traffic) = frame.traffic.as_ref().filter(|traffic| traffic.is_on) {
            picture.has_traffic = true;
            for unit in picture.units_mut().filter(|unit| unit.task.is_some()) {
                unit.is_subject |= traffic.services.contains(&unit.family);
            }
        }
        picture
    }

    /// Whether managers who have a majority are choosing a leader.
    pub(crate) fn is_electing(&self) -> bool {
        self.election.as_ref().is_some_and(|election| !election.is_decided)
            && self.seats.iter().any(Seat::has_majority)
    }

    /// A manager's vote, if it belongs to the election that is shown.
    pub(crate) fn live_vote(&self, voter: &Seat) -> Option<Machine> {
        let election = self.election.as_ref()?;
        let chosen = self.seats.iter().find(|seat| Some(seat.machine) == voter.vote)?;
        let is_running = match chosen.role {
            RaftRole::Candidate => true,
            RaftRole::Leader => election.is_decided && chosen.has_majority(),
            RaftRole::Follower => false,
        };
        (is_running && chosen.term == voter.term).then_some(chosen.machine)
    }

    /// Whether some task starts or stops.
    pub(crate) fn is_changing(&self) -> bool {
        self.placed().any(|(_, unit)| unit.is_changing)
    }
}
