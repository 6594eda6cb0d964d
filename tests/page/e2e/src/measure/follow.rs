//! Measures, after each command of a lesson, whether the row and the columns that the step is about
//! and the next thing to do are in sight. The window keeps its size throughout, as a student's
//! does, because a resize would move what is being measured.

use super::{Finding, Window};
use crate::Journey;
use crate::shown::PASSED;
use anyhow::{Context, Result, ensure};
use serde_json::json;
use std::time::{Duration, Instant};

const PATIENCE: Duration = Duration::from_secs(300);

/// Plays a lesson in a browser of its own, which has no kept work.
pub(super) fn lesson(name: &str, window: Window, findings: &mut Vec<Finding>) -> Result<()> {
    let journey = Journey::start()?;
    journey.reduce_motion()?;
    journey.viewport(window.width, window.height)?;
    for step in 1..=journey.open_lesson(&format!("{name}.md"))? {
        if step > 1 {
            journey.leave_step()?;
        }
        let place = format!("{name}-{step}-{}", window.width);
        for finding in follow_step(&journey, window, &place).with_context(|| place.clone())? {
            findings.push(Finding { place: place.clone(), ..finding });
        }
    }
    Ok(())
}

fn follow_step(journey: &Journey, window: Window, place: &str) -> Result<Vec<Finding>> {
    let mut findings = run(journey, "findInOpenStep()")?;
    findings.extend(run(journey, "beginShowing()")?);
    let (call, begun) = (format!("followCommand({})", json!(PASSED)), Instant::now());
    loop {
        // The last command may end while the one before it is being looked at.
        let is_last = journey.has(PASSED)?;
        let found = run(journey, &call)?;
        if !found.is_empty() {
            journey.screenshot(place, window.width, window.height)?;
        }
        findings.extend(found);
        if is_last {
            break;
        }
        ensure!(begun.elapsed() < PATIENCE, "the solution does not end");
    }
    journey.activate("[data-pause][aria-pressed=true]")?;
    journey.activate(".speed button")?;
    Ok(findings)
}

/// Makes a call of `follow.js`.
pub(super) fn run(journey: &Journey, call: &str) -> Result<Vec<Finding>> {
    super::call(journey, concat!(include_str!("sight.js"), include_str!("follow.js")), call)
}
