//! When the open lines of a step will be met if the learner only waits. A copy of the lab runs
//! ahead to find out, a few events at a time.

use super::Playthrough;
use crate::checks::condition::Line;
use crate::player::Player;
use api::Timestamp;
use locale::{Language, say};
use terminal::Workbench;

/// The least and the most that a forecast looks ahead. The step's lines choose between them.
const AHEAD_MS: (u64, u64) = (30_000, 600_000);

/// A look ahead. It is true until the learner does something.
#[derive(Clone, Debug)]
pub struct Forecast {
    /// The copy that runs ahead; absent when the forecast is complete.
    ahead: Option<Playthrough>,
    step: usize,
    until: Timestamp,
    open: Vec<usize>,
    met: Vec<(usize, Timestamp)>,
}

impl Forecast {
    /// Begins at the present instant of a lesson.
    #[must_use]
    pub fn new(workbench: &Workbench, player: &Player) -> Self {
        let lines = player.step().into_iter().flat_map(|step| &step.check.lines);
        let times = lines.flat_map(|line: &Line| [line.mode.within_ms, line.mode.stable_ms]);
        let ms = times.flatten().fold(0, u64::saturating_add).clamp(AHEAD_MS.0, AHEAD_MS.1);
        Self {
            ahead: Some(Playthrough::trial(workbench.clone(), player.clone()).without_advice()),
            step: player.current(),
            until: Timestamp(workbench.now().0 + ms * 1000),
            open: player.open_lines(),
            met: Vec::new(),
        }
    }

    /// Looks one event further. Whether there is more to look at.
    pub fn look_on(&mut self) -> bool {
        let Some(ahead) = &mut self.ahead else { return false };
        if ahead.step(self.until).is_some_and(|happened| happened.has_lesson_changed) {
            let player = ahead.player();
            let open = if player.current() == self.step { player.open_lines() } else { Vec::new() };
            self.met.retain(|(line, _)| open.binary_search(line).is_err());
            let met = self.open.iter().filter(|line| open.binary_search(line).is_err());
            self.met.extend(met.map(|line| (*line, ahead.now())));
            self.open = open;
        }
        if self.open.is_empty() || ahead.now() >= self.until {
            self.ahead = None;
        }
        self.ahead.is_some()
    }

    /// The advice to wait, if the coach's standing message is about a line that waiting will meet.
    #[must_use]
    pub fn advice(&self, present: &Playthrough) -> Option<String> {
        let player = present.player();
        let explained = player.explained_line()?;
        let will_be_met = self.met.iter().any(|(line, _)| *line == explained);
        will_be_met.then(|| say!(Language::of(&player.lesson().lang) => "way-back.wait"))
    }

    /// Like [`Self::advice`], with a forecast that is made in one piece if it is needed.
    #[must_use]
    pub fn advice_at_once(present: &Playthrough) -> Option<String> {
        present.player().explained_line()?;
        let mut forecast = Self::new(present.workbench(), present.player());
        while forecast.look_on() {}
        forecast.advice(present)
    }

    /// The lines that waiting will meet, each with its instant, the earliest first.
    #[must_use]
    pub fn met(&self) -> &[(usize, Timestamp)] {
        &self.met
    }
}
