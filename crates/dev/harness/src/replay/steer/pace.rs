//! Finds how fast the recorder's host started containers, from the duration of a command that
//! waited for its service to converge.
//!
//! The command is tried on copies of the workbench at several paces. Only its duration is compared,
//! never its output.

use super::Steering;
use crate::replay::recording::Step;
use api::Timestamp;
use lab::Pace;
use terminal::{Workbench, WorkbenchInput};

/// The recorder's own share of a command's time.
const RECORDER_MS: i64 = 25;
/// The client polls every 200 ms, so durations within half of that count as equal.
const NEAR_MS: i64 = 100;
/// The least and the most extra time that a start may take.
const LIMITS_MS: (i64, i64) = (-400, 1_800);
/// The number of paces that are tried beside the usual one.
const TRIALS: u32 = 3;
/// The duration of a longer `docker run` says nothing about the container's start.
const LONGEST_RUN_MS: u64 = 2_000;
/// A trial is given up when it takes this much longer than the recorded command.
const PATIENCE_MS: u64 = 10_000;

/// Whether a command's duration reveals the pace. It does if the command waited until its service
/// converged, or ran a container briefly and without input.
pub(super) fn tells(step: &Step) -> bool {
    let alone =
        step.keys.is_empty() && step.ctrl_c_after_s.is_none() && step.killed_after_s.is_none();
    if step.cmd.starts_with("docker run ") && alone {
        return step.ms < LONGEST_RUN_MS;
    }
    step.cmd.contains("docker service ")
        && step.exit == 0
        && step.screen.ends_with("verify: Service converged")
}

impl Steering {
    /// The pace at which a command, typed now, takes as long as it did in the recording. `None` if
    /// the recording does not reveal it, or if the usual pace is as good.
    pub(crate) fn pace_for(
        &self,
        workbench: &Workbench,
        step: &Step,
        terminal: &str,
        line: &str,
    ) -> Option<Pace> {
        if !tells(step) {
            return self.pace_by_frames(workbench, step, terminal, line);
        }
        let pace = |ms: i64| Pace { start_us: ms * 1_000, reap_us: None };
        let wanted = i64::try_from(step.ms).ok()? - RECORDER_MS;
        let took = |ms: i64| self.trial(workbench, step.ms, terminal, line, pace(ms));
        let usual = took(0)?;
        let (mut best, mut found) = ((wanted - usual).abs(), None);
        let mut guess = wanted - usual;
        for _ in 0..TRIALS {
            if best < NEAR_MS {
                break;
            }
            guess = guess.clamp(LIMITS_MS.0, LIMITS_MS.1);
            let Some(now) = took(guess) else { break };
            if (wanted - now).abs() < best {
                best = (wanted - now).abs();
                found = Some(pace(guess));
            }
            if now == usual {
                break;
            }
            // Starts that follow one another add up, so the guess is scaled by its measured effect.
            guess = guess * (wanted - usual) / (now - usual);
        }
        found
    }

    /// The duration of a command on a copy of the workbench, in ms.
    fn trial(
        &self,
        workbench: &Workbench,
        recorded_ms: u64,
        terminal: &str,
        line: &str,
        pace: Pace,
    ) -> Option<i64> {
        let (mut workbench, mut steering) = (workbench.clone(), self.clone());
        let typed = workbench.now();
        let until = Timestamp(typed.0 + (recorded_ms + PATIENCE_MS) * 1_000);
        workbench.lab_mut().set_pace(pace);
        workbench
            .input(WorkbenchInput::Line { machine: terminal.to_owned(), line: line.to_owned() });
        loop {
            if workbench.take_lines().iter().any(|line| line.terminal == terminal) {
                return i64::try_from(workbench.now().since_us(typed) / 1_000).ok();
            }
            let _ = workbench.take_finished();
            let _ = workbench.take_events();
            if workbench.now() >= until
                || !steering.advance(&mut workbench, until, &|workbench| !workbench.busy(terminal))
            {
                return None;
            }
        }
    }
}
