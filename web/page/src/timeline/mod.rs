//! Simulated time: how fast it runs, the controls in the bar, and the timeline at the page's foot.

mod absence;
mod controls;
mod pane;
mod track;

pub(crate) use absence::Absence;
pub(crate) use controls::controls;
pub(crate) use pane::Timeline;

use crate::shared::{Effect, Intent, Shared, Speed, and, set};
use api::Timestamp;
use lesson::Show;
use wire::ToWorker;

/// Simulated time goes on at most so long for one picture: a tab that slept does not jump.
const LONGEST_FRAME_MS: u32 = 100;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    pub(crate) paused: bool,
    pub(crate) speed: Speed,
    /// Whether a person asked for clock and timeline, or put them away.
    pub(crate) wanted: Option<bool>,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    TogglePause,
    NextEvent,
    /// Clock, speeds and timeline are shown or put away.
    Show(bool),
    /// The lab is shown as it was at an instant of the timeline.
    Travel(Timestamp),
    /// The lab is shown as it is.
    Present,
    /// The lab goes back to a branch that was left.
    Choose(usize),
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::TogglePause => {
                self.paused = !self.paused;
                Vec::new()
            }
            Action::NextEvent => {
                and(set(&mut self.paused, true), Effect::Workbench(ToWorker::NextEvent))
            }
            Action::Show(shown) => {
                self.wanted = Some(shown);
                // A clock that is put away runs as usual.
                and(self.choose_speed(Speed::Auto), Effect::Keep("time", shown.to_string()))
            }
            Action::Travel(to) => {
                self.paused = to < shared.frame.end;
                vec![Effect::Workbench(ToWorker::Travel(to))]
            }
            Action::Present => {
                self.paused = false;
                vec![Effect::Workbench(ToWorker::Travel(shared.frame.end)), Effect::Focus]
            }
            Action::Choose(way) => {
                shared.menu = None;
                vec![Effect::Workbench(ToWorker::Choose(way)), Effect::Focus]
            }
            Action::Page(intent) => vec![Effect::Ask(intent)],
        }
    }

    /// Whether clock, speeds and timeline are shown. A clock that does not run as usual always is.
    pub(crate) fn is_shown(&self, Shared { frame, .. }: &Shared) -> bool {
        let needed = frame.shows().contains(&Show::Time);
        self.paused || frame.past || self.speed != Speed::Auto || self.wanted.unwrap_or(needed)
    }

    /// A small screen shows the timeline only then, although a lesson may show the clock.
    pub(crate) fn is_asked_for(&self) -> bool {
        self.wanted == Some(true)
    }

    pub(crate) fn choose_speed(&mut self, speed: Speed) -> Vec<Effect> {
        self.paused = false;
        set(&mut self.speed, speed)
    }

    /// Real milliseconds have gone by in one piece, because nothing moved on the page.
    pub(crate) fn rested(&self, ms: u32) -> Vec<Effect> {
        Vec::from_iter((!self.paused).then_some(Effect::Workbench(ToWorker::Auto(ms))))
    }

    /// Real milliseconds have gone by.
    pub(crate) fn tick(&self, ms: u32) -> Vec<Effect> {
        if self.paused {
            return Vec::new();
        }
        let ms = ms.min(LONGEST_FRAME_MS);
        let times = match self.speed {
            Speed::Auto => return vec![Effect::Workbench(ToWorker::Auto(ms))],
            Speed::Times(n) => n,
        };
        vec![Effect::Workbench(ToWorker::Advance(u64::from(ms) * 1000 * u64::from(times)))]
    }
}
