//! What a picture gets while a change is watched: the managers' seats, refusals, and the fading.

use super::{Hues, Picture};
use api::TaskId;
use wire::Frame;
use wire::managers::{Seat, seats};

impl Picture {
    /// The picture of a frame: its view, and what the simulator has added to that.
    pub(crate) fn of_frame(frame: &Frame, hues: &Hues) -> Self {
        let mut picture = Self::of(&frame.view, hues, frame.shows()).with_images(&frame.images);
        let seats = seats(&frame.view);
        if picture.raft
            || frame.is_review
            || frame.election.is_some()
            || !seats.iter().all(Seat::has_majority)
        {
            picture.seats = seats;
        }
        picture.election.clone_from(&frame.election);
        picture.refusals.clone_from(&frame.refusals);
        if let Some(traffic) = frame.traffic.as_ref().filter(|traffic| traffic.is_on) {
            picture.has_traffic = true;
            picture.fade_all_but(&traffic.services);
        }
        picture
    }

    /// Fades the tasks of other services, unless something is happening to them.
    fn fade_all_but(&mut self, services: &[String]) {
        for task in self.cards.iter_mut().flat_map(|card| &mut card.tasks) {
            let is_other = !services.is_empty() && !services.contains(&task.service);
            task.is_faded = is_other && !task.is_changing && !task.is_ghost();
        }
    }

    pub(crate) fn unfade(&mut self, id: TaskId) {
        for task in self.cards.iter_mut().flat_map(|card| &mut card.tasks) {
            task.is_faded &= task.id != id;
        }
    }

    /// Whether customers or the managers' roles are on the map.
    pub(crate) const fn is_watched(&self) -> bool {
        self.has_traffic || !self.seats.is_empty()
    }

    /// Whether some task starts or stops.
    pub(crate) fn is_changing(&self) -> bool {
        self.cards.iter().flat_map(|card| &card.tasks).any(|task| task.is_changing)
    }
}
