//! A new frame has come: each feature follows it.

use super::State;
use crate::picture::{self, Picture};
use crate::shared::{Effect, Intent, Mode};
use support::Rc;
use wire::Frame;

impl State {
    pub(super) fn take_frame(&mut self, frame: Frame) -> Vec<Effect> {
        let shared = &mut self.shared;
        let before = std::mem::replace(&mut shared.frame, frame);
        let frame = &shared.frame;
        let was_changing = shared.picture.is_changing();
        if changes_picture(&before, frame) {
            self.hues = picture::hues(&self.hues, &frame.survey);
            let picture = Picture::of_frame(frame, &self.hues);
            if *shared.picture != picture {
                shared.picture = Rc::new(picture);
            }
        }
        let step = |it: &Frame| it.lesson.as_ref().map(|it| (it.page, it.view.steps.len()));
        if frame.preview || self.terminal.open.is_empty() || step(frame) != step(&before) {
            shared.tools.follow(frame.lesson.as_deref());
        }
        // An answer needs the room that the step's text had above a keyboard.
        self.window.shows_step &= frame.ended.is_none();
        // Who types in the past begins a branch of their own, and its time runs.
        self.time.paused &= frame.past || !before.past;
        let mut effects = Vec::from_iter(self.map.take_frame(shared, &before));
        effects.extend(self.map.ask_for_awaited(shared));
        self.map.take_customer(shared, &self.hues);
        effects.extend(self.editing.settle(shared));
        // The editor would hide the very change that its file has begun.
        let begins = shared.picture.has_traffic && shared.picture.is_changing() && !was_changing;
        if begins && shared.mode == Mode::Files && self.editing.unsaved.is_empty() {
            effects.push(Effect::Ask(Intent::Mode(Mode::Map)));
        }
        // Another lab was asked for, and here it is.
        let arrives = self.terminal.open.is_empty();
        effects.extend(self.terminal.take_frame(shared, &before));
        self.map.speak(shared, &before, arrives);
        // A screen reader hears an answer before the check that it meets.
        effects.extend(self.learning.take_frame(shared, &before));
        // Who writes a lesson goes on writing.
        if arrives && !self.terminal.open.is_empty() && self.teaching.open_draft().is_none() {
            effects.push(Effect::Focus);
        }
        effects
    }
}

/// Whether a frame differs from the last in a part that the picture is made of.
fn changes_picture(before: &Frame, frame: &Frame) -> bool {
    let [called_before, called] =
        [before, frame].map(|own| own.traffic.as_ref().map(|own| (own.is_on, &own.services)));
    let [subjects_before, subjects] =
        [before, frame].map(|own| own.lesson.as_ref().map(|own| (&own.subjects, &own.machines)));
    !Rc::ptr_eq(&before.view, &frame.view)
        || !Rc::ptr_eq(&before.survey, &frame.survey)
        || subjects_before != subjects
        || before.images != frame.images
        || (&before.election, &before.refusals) != (&frame.election, &frame.refusals)
        || called_before != called
}
