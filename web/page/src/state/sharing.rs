//! What the menu Share acts on. That is always what the screen shows, never a lab behind it.

use super::State;
use crate::platform::frame;
use crate::shared::{Effect, Screen, Shareable};
use wire::ToWorker;

impl State {
    pub(crate) fn shareable(&self) -> Shareable {
        let shows_lab = self.shared.screen == Screen::Lab;
        let recorder = self.teaching.open_recorder();
        let is_writing = self.teaching.open_draft().is_some();
        let shows_lesson = match recorder {
            Some(recorder) => recorder.has_steps(),
            None => is_writing || self.shared.frame.lesson.is_some(),
        };
        let lesson = shows_lab && shows_lesson || self.shared.screen == Screen::Gate;
        Shareable {
            // A learning platform hands its packages out itself.
            lesson: lesson && frame::can_be_shared(),
            lab: shows_lab && !is_writing && recorder.is_none(),
            map: shows_lab,
        }
    }

    pub(super) fn hand_out(&mut self) -> Vec<Effect> {
        self.shared.menu = None;
        if self.shared.screen == Screen::Gate {
            return vec![Effect::Workbench(ToWorker::HandOut(self.learning.gate.text.clone()))];
        }
        let own = self.teaching.hand_out(&mut self.shared);
        own.unwrap_or_else(|| vec![Effect::HandOutOpenLesson])
    }
}
