//! What the map says to a screen reader: each event once, whichever view is open.
//!
//! **Invariant:** it says only what the narration and the stories hold, which keep an exam's
//! secrets.

mod requests;

use super::State;
use crate::shared::Shared;
use api::{SECOND_US, Timestamp};
use requests::{Losses, Requests};
use wire::{Frame, Narration};

/// What has been said of the open lab.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Speech {
    looked_at: Timestamp,
    /// No narration up to this instant is news.
    told_until: Timestamp,
    requests: Requests,
    losses: Losses,
}

impl Speech {
    /// Takes the lab as it is, without a word.
    fn new(shared: &Shared) -> Self {
        Self {
            looked_at: shared.frame.now,
            told_until: shared.frame.now,
            requests: Requests::default(),
            losses: Losses::new(shared.frame.now),
        }
    }

    fn follow_narration(&mut self, frame: &Frame, sentences: &mut Vec<String>) {
        let settled = frame.now.before_us(Narration::SETTLES_US);
        for narration in frame.narration.iter() {
            let is_news = self.told_until < narration.since && narration.since <= settled;
            if is_news && !narration.is_past {
                sentences.push(narration.text.clone());
            }
        }
        self.told_until = settled;
    }

    /// The learner has broken something, and is to hear what follows even if it is nothing new.
    pub(super) const fn listen_anew(&mut self) {
        self.losses.listen_anew();
    }
}

impl State {
    /// Says what has happened since the last frame. A jump in time or to another lab is no event.
    pub(crate) fn speak(&mut self, shared: &mut Shared, before: &Frame, is_new_lab: bool) {
        let frame = &shared.frame;
        let is_live = !frame.preview && frame.playing.is_none() && !frame.past;
        let is_undone = frame.undone.is_some() && frame.undone != before.undone;
        if is_new_lab || !is_live || is_undone || frame.now < before.now {
            self.speech = None;
        }
        let mut sentences = Vec::new();
        if frame.customer.is_some() {
            sentences.extend(self.request.as_ref().map(super::Shown::spoken));
        }
        if let Some(speech) = &mut self.speech {
            speech.requests.follow(frame, before, self.request.as_ref(), &mut sentences);
            // One look a second costs little, and gathers what happens together.
            if frame.now.since_us(speech.looked_at) >= SECOND_US {
                speech.looked_at = frame.now;
                speech.follow_narration(frame, &mut sentences);
                speech.losses.follow(shared, &self.customers, &mut sentences);
            }
        } else if is_live {
            self.speech = Some(Speech::new(shared));
        }
        if !sentences.is_empty() {
            shared.announce(sentences.join(" "));
        }
    }
}
