//! Finds the host's pace during a progress display that never converged.
//!
//! The duration of such a command says nothing, but its recorded frames show when each task was in
//! which state. A few paces are tried on copies of the workbench, and the one with the fewest
//! differing frames is taken.

use super::{Steering, orders};
use crate::replay::recording::{Step, unbase64};
use api::Timestamp;
use lab::Pace;
use std::collections::BTreeMap;
use terminal::{Workbench, WorkbenchInput};

/// The extra times of a start that are tried.
const STARTS_MS: [i64; 8] = [-150, -75, 0, 75, 150, 250, 400, 700];
/// The times to reap an ended program that are tried.
const REAPS_MS: [u64; 4] = [10, 100, 250, 400];
/// The interval at which the client polls.
const POLL_MS: u64 = 200;

/// The states of the bars, sorted because tasks get their bars at random.
fn states<'a>(bars: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    let mut words: Vec<String> = bars
        .into_iter()
        .filter_map(|bar| bar.split_whitespace().next())
        .map(str::to_owned)
        .collect();
    words.sort();
    words
}

/// The recorded states at even intervals, by milliseconds since the command was typed.
fn timeline(step: &Step) -> Vec<(u64, Vec<String>)> {
    let mut frames = step.frame_times().peekable();
    let (mut bars, mut timeline) = (BTreeMap::new(), Vec::new());
    for at in (1..=step.ms / POLL_MS).map(|poll| poll * POLL_MS) {
        while let Some((_, frame)) = frames.next_if(|(shown, _)| *shown <= at) {
            for line in String::from_utf8_lossy(&unbase64(frame)).split('\r') {
                bars.extend(orders::bar(line).map(|(number, text)| (number, text.to_owned())));
            }
        }
        timeline.push((at, states(bars.values().map(String::as_str))));
    }
    timeline
}

impl Steering {
    /// The pace at which a command best follows its recorded frames; `None` if the present pace is
    /// as good.
    pub(super) fn pace_by_frames(
        &self,
        workbench: &Workbench,
        step: &Step,
        terminal: &str,
        line: &str,
    ) -> Option<Pace> {
        let timeline = timeline(step);
        if !timeline.iter().any(|(_, states)| states.iter().any(|state| state == "starting")) {
            return None;
        }
        // This counts the instants at which the states differ, up to `most`.
        let misses = |pace: Pace, most: usize| {
            let (mut workbench, mut steering) = (workbench.clone(), self.clone());
            let typed = workbench.now();
            workbench.lab_mut().set_pace(pace);
            workbench.input(WorkbenchInput::Line {
                machine: terminal.to_owned(),
                line: line.to_owned(),
            });
            let missed = timeline.iter().filter(|(at, recorded)| {
                while steering.advance(&mut workbench, Timestamp(typed.0 + at * 1_000), &|_| false)
                {
                }
                states(orders::bars(&workbench.screen(terminal))) != *recorded
            });
            missed.take(most).count()
        };
        let first = self.first_pace(step);
        let (mut least, mut best) = (misses(first, usize::MAX), first);
        let starts = STARTS_MS.map(|ms| (Some(ms * 1_000), None));
        for (start_us, reap_us) in
            starts.into_iter().chain(REAPS_MS.map(|ms| (None, Some(ms * 1_000))))
        {
            let pace = Pace {
                start_us: start_us.unwrap_or(best.start_us),
                reap_us: reap_us.or(best.reap_us),
            };
            let missed = misses(pace, least);
            if missed < least {
                (least, best) = (missed, pace);
            }
        }
        (best != first).then_some(best)
    }
}
