//! How fast simulated time runs, and whether the page shows it.

use super::{Effect, Order, set};
use crate::state::{Mode, Speed, State};

/// Simulated time goes on at most so long for one picture: a tab that slept does not jump.
const LONGEST_FRAME_MS: u32 = 100;

pub(super) fn tick(state: &State, ms: u32) -> Vec<Effect> {
    if state.paused {
        return Vec::new();
    }
    let ms = ms.min(LONGEST_FRAME_MS);
    let times = match state.speed {
        Speed::Messages if state.mode == Mode::Raft => {
            return vec![Effect::Desk(Order::Follow(ms))];
        }
        Speed::Auto => return vec![Effect::Desk(Order::Auto(ms))],
        Speed::Messages => 1,
        Speed::Times(n) => n,
    };
    vec![Effect::Desk(Order::Advance(u64::from(ms) * 1000 * u64::from(times)))]
}

pub(super) fn choose_speed(state: &mut State, speed: Speed) -> Vec<Effect> {
    state.paused = false;
    set(&mut state.speed, speed)
}

/// A clock that is put away runs as usual.
pub(super) fn toggle_time(state: &mut State) -> Vec<Effect> {
    let shown = !state.shows_time();
    state.time = Some(shown);
    choose_speed(state, Speed::Auto);
    vec![Effect::Keep("time", shown.to_string())]
}
