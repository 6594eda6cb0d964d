//! What the menu Share acts on. That is always what the screen shows, never a lab behind it.

use super::{State, add_notice};
use crate::platform::frame;
use crate::shared::{Effect, Notice, Screen, Shareable};
use wire::{Form, ToWorker};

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

    /// `has_failed` says that the unsaved texts have just been offered to the lab, in vain.
    pub(super) fn share(&mut self, form: Form, has_failed: bool) -> Vec<Effect> {
        let is_internal = matches!(form, Form::All(_, purpose) if !purpose.is_download());
        let holds_files = !is_internal && !matches!(form, Form::Script | Form::Report);
        let files = Vec::from_iter(self.editing.unsaved.iter().map(|edit| edit.at.clone()));
        if !holds_files || files.is_empty() {
            return self.share_as_saved(form);
        }
        self.close_share_questions();
        add_notice(&mut self.shared.notices, Notice::Unsaved { files, form, has_failed })
    }

    pub(super) fn share_as_saved(&mut self, form: Form) -> Vec<Effect> {
        self.close_share_questions();
        let sight = self.map.sight().filter(|_| matches!(form, Form::Link));
        vec![Effect::Workbench(sight.map_or(ToWorker::Share(form), ToWorker::ShareSight))]
    }

    fn close_share_questions(&mut self) {
        self.shared.menu = None;
        self.shared.notices.retain(|notice| !matches!(notice, Notice::Unsaved { .. }));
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
