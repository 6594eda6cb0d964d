//! The learner's moves in the lesson's pane.

use super::{Effect, Keeping, Order, Part, another_lab, close_request};
use crate::state::{State, Tab};

pub(super) fn reveal(state: &mut State, part: Part) -> Vec<Effect> {
    if state.frame.lesson.is_some() {
        state.tab = Tab::Lesson;
    }
    vec![Effect::Reveal(part)]
}

/// The next step begins with a clear map.
pub(super) fn turn_page(state: &mut State) -> Vec<Effect> {
    close_request(state);
    (state.picked, state.split, state.long) = (None, None, 0);
    state.tab = Tab::Lesson;
    vec![Effect::Desk(Order::Why(None)), Effect::Desk(Order::TurnPage), Effect::Focus]
}

/// The button that passes over a guess goes away, so the cursor needs another place.
pub(super) fn answer(id: String, value: String) -> Vec<Effect> {
    let focus = value.is_empty().then_some(Effect::Focus);
    std::iter::once(Effect::Desk(Order::Answer { id, value })).chain(focus).collect()
}

pub(super) fn toggle_solution(state: &mut State, step: String) -> Vec<Effect> {
    let mut effects = reveal(state, Part::Solution);
    match state.solved.iter().position(|s| *s == step) {
        Some(at) => {
            state.solved.remove(at);
        }
        None => {
            state.solved.push(step);
            effects.push(Effect::Desk(Order::Solution));
            effects.extend(note_night(state));
        }
    }
    effects
}

pub(super) fn draw_night(state: &mut State, random: u32) -> Vec<Effect> {
    let open = state.frame.lesson.as_ref().map_or("", |lesson| &lesson.file);
    let Some(night) = state.on_call.draw(open, random) else { return Vec::new() };
    let mut effects = another_lab(state, Keeping::Anew(night.to_owned()));
    effects.push(Effect::Keep("on-call", state.on_call.to_text()));
    effects
}

/// Keeps how the open night on call has gone, once that is decided.
pub(super) fn note_night(state: &mut State) -> Option<Effect> {
    state.on_call = state.on_call.with(state.frame.lesson.as_ref()?, !state.solved.is_empty())?;
    Some(Effect::Keep("on-call", state.on_call.to_text()))
}
