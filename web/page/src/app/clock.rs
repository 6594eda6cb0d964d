//! When the page gives the simulator more time: for each picture while something moves in view,
//! less often for a crash loop, and otherwise twice a second. A hidden page draws no picture, so
//! its time stands still.

use crate::platform::dom;
use crate::shared::Speed;
use crate::state::{Action, State};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use yew::Callback;

/// The page rests when nothing has stirred for so many milliseconds.
const QUIET_MS: f64 = 1000.0;

/// The length of one rest.
const REST_MS: u32 = 500;

/// The pause between two ticks of a crash loop. With the wait for a picture it stays within the
/// time that the simulator's pace counts for one.
const LOOP_MS: u32 = 33;

/// The events that only a person causes. `scroll` is none, since new output scrolls a terminal too.
const INPUTS: [&str; 6] = ["keydown", "input", "pointerdown", "click", "wheel", "touchmove"];

#[derive(Default)]
pub(super) struct Clock {
    /// The requests for the next tick. Dropping one cancels it.
    picture: Rc<Cell<Option<AnimationFrame>>>,
    rest: Option<Timeout>,
    wound_ms: f64,
    stirred_ms: f64,
    /// When a picture with a crash loop last changed.
    looped_ms: f64,
}

impl Clock {
    /// Something has happened that a person did or can see. A rest ends at once.
    pub(super) fn stir(&mut self, dispatch: &Callback<Action>) {
        self.stirred_ms = dom::milliseconds();
        if self.rest.is_some() {
            self.wound_ms = self.stirred_ms;
            self.wind(dispatch);
        }
    }

    /// Only the map has changed, and it has a crash loop, which may go on for ever.
    pub(super) fn stir_slowly(&mut self, dispatch: &Callback<Action>) {
        let now = dom::milliseconds();
        let was_quiet = now - std::mem::replace(&mut self.looped_ms, now) > QUIET_MS;
        if was_quiet && self.rest.is_some() {
            self.wound_ms = now;
            self.wind(dispatch);
        }
    }

    /// Asks for the next tick.
    pub(super) fn wind(&mut self, dispatch: &Callback<Action>) {
        let now = dom::milliseconds();
        let passed = now - std::mem::replace(&mut self.wound_ms, now);
        let (picture, dispatch) = (self.picture.clone(), dispatch.clone());
        let with_next_picture = move |action: Action| {
            picture.set(Some(request_animation_frame(move |_| dispatch.emit(action))));
        };
        let tick = Action::Tick(passed.clamp(0.0, 10_000.0) as u32);
        self.rest = if now - self.stirred_ms <= QUIET_MS {
            with_next_picture(tick);
            None
        } else if now - self.looped_ms <= QUIET_MS {
            Some(Timeout::new(LOOP_MS, move || with_next_picture(tick)))
        } else {
            Some(Timeout::new(REST_MS, move || with_next_picture(Action::Rested(REST_MS))))
        };
    }
}

/// Tells of each sign that somebody is there, also if its target keeps the event to itself.
pub(super) fn listen_for_person(dispatch: &Callback<Action>) -> Vec<EventListener> {
    let (window, options) = (gloo::utils::window(), EventListenerOptions::run_in_capture_phase());
    let mut listeners = Vec::new();
    for name in INPUTS {
        let dispatch = dispatch.clone();
        let attend = move |_: &web_sys::Event| dispatch.emit(Action::Attend);
        listeners.push(EventListener::new_with_options(&window, name, options, attend));
    }
    listeners
}

/// Whether something on the page needs time to go by smoothly, though nothing may change for a
/// while.
pub(super) fn is_lively(State { shared, time, absence, .. }: &State) -> bool {
    let frame = &shared.frame;
    let runs = frame.terminals.iter().any(|(_, view)| view.busy && !view.edits());
    let waits = frame.lesson.as_ref().is_some_and(|it| it.showing || !it.due.is_empty());
    let elects = shared.picture.is_electing();
    let repairs = frame.demo.as_ref().is_some_and(|demo| demo.stage.is_repairing());
    let is_watched = time.speed != Speed::Auto || frame.past || elects || repairs;
    frame.playing.is_some() || !time.paused && !absence.stands() && (runs || waits || is_watched)
}
