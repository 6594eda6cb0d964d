//! The speed "auto": quick while a command waits, slow while there is something to see.

use super::watcher::Watcher;
use api::TaskState;
use lesson::explanations::waiting::is_followed;
use terminal::Workbench;
use web_common::tasks::{Shape, shape};

/// Real milliseconds for which the clock stands when tasks reach an early state.
const LINGER_MS: u32 = 600;
/// Like [`LINGER_MS`], for a candidacy or a vote.
const VOTE_MS: u32 = 1400;
/// The most that one picture takes off that pause: a state is not visible while it is drawn.
const PICTURE_MS: u32 = 50;

/// Stops the clock for the early states of tasks, which last a few simulated milliseconds. Each
/// state stops it once after a command: a long update would crawl otherwise.
#[derive(Default)]
pub(super) struct Pace {
    /// The speed is "auto", and nobody follows a terminal.
    pub(super) lingers: bool,
    seen: Vec<Shape>,
    store: api::Version,
    stands_ms: u32,
}

impl Pace {
    /// A person did something: its consequences are worth a look.
    pub(super) fn restart(&mut self, workbench: &Workbench) {
        self.stands_ms = 0;
        self.seen.clear();
        self.note(workbench);
    }

    pub(super) const fn linger_for_vote(&mut self) {
        if self.lingers {
            self.stands_ms = VOTE_MS;
        }
    }

    /// Whether the clock stands for an early state or a vote.
    pub(super) const fn stands(&self) -> bool {
        self.lingers && self.stands_ms > 0
    }

    /// Whether the clock is to stand after the event that just happened.
    pub(super) fn stops(&mut self, workbench: &Workbench) -> bool {
        let Some(swarm) = workbench.view().swarm.as_ref().filter(|_| self.lingers) else {
            return false;
        };
        let changed = std::mem::replace(&mut self.store, swarm.store_index) != swarm.store_index;
        let stops = changed && self.note(workbench);
        if stops {
            self.stands_ms = LINGER_MS;
        }
        self.stands()
    }

    /// Notes the early states that tasks are in. Whether one of them is new.
    fn note(&mut self, workbench: &Workbench) -> bool {
        let before = self.seen.len();
        for shape in early(workbench).map(shape) {
            if !self.seen.contains(&shape) {
                self.seen.push(shape);
            }
        }
        self.seen.len() > before
    }
}

/// The states of the tasks that are on their way to Running.
fn early(workbench: &Workbench) -> impl Iterator<Item = TaskState> {
    let tasks = workbench.view().swarm.iter().flat_map(|swarm| &swarm.tasks);
    let wanted = tasks.filter(|task| task.desired_state <= TaskState::Complete);
    let states = wanted.map(|task| task.status.state);
    states.filter(|state| (TaskState::Pending..TaskState::Running).contains(state))
}

impl Watcher {
    /// The simulated microseconds that go by in so many real milliseconds; none while the clock
    /// stands.
    pub(super) fn auto(&mut self, workbench: &Workbench, ms: u32) -> Option<u64> {
        let followed = is_followed(workbench);
        self.pace.lingers = !followed && self.fleeting.skip.is_none();
        if self.pace.stands() {
            self.pace.stands_ms = self.pace.stands_ms.saturating_sub(ms.min(PICTURE_MS));
            return None;
        }
        let starts = |state| matches!(state, TaskState::Preparing | TaskState::Starting);
        let demo = self.annals.demo.as_ref();
        let times = match workbench.any_busy() && !followed {
            true if early(workbench).any(starts) => 3,
            true if self.annals.traffic.is_on && !workbench.lab().swarm_quiet() => 4,
            true => 10,
            false if demo.is_some_and(|demo| demo.shown.stage.is_repairing()) => wire::Demo::SPEED,
            false => 1,
        };
        Some(u64::from(ms) * 1000 * times)
    }
}
