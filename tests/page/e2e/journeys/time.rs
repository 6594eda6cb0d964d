//! Time helps: it can be skipped, it is real for a watcher, and it shows the early states.

use super::{run, teach};
use anyhow::{Context, Result, ensure};
use e2e::key::CONTROL;
use serde_json::json;

/// Longer than a journey's patience: only skipping passes it.
const STEP: &str = "## Um\n```console\nroot@node1 $ desligar node4\n```\n\
    ```check\nstep um\nstable 300s machine node4 power == off\n```\n";

/// Notes when each state of a task is drawn first.
const NOTE_STATES: &str = "window.drawn = {}; new MutationObserver(() => { \
    for (const task of document.querySelectorAll('[data-task-state]')) \
        drawn[task.dataset.taskState] ??= performance.now(); \
    }).observe(document.body, { subtree: true, childList: true, attributes: true })";

/// Simulated seconds beyond the real ones, in two real seconds.
const AHEAD: &str = "const now = () => \
    document.querySelector('[data-clock]').dataset.clock - performance.now() / 1000; \
    const before = now(); \
    return new Promise((done) => setTimeout(() => done(now() - before), 2000))";

#[test]
fn time_lingers_runs_with_a_watcher_and_can_be_skipped() -> Result<()> {
    let journey = teach(STEP)?;
    journey.script(NOTE_STATES, &json!([]))?;
    run(&journey, "docker service create --name web nginx", "converged")?;
    let seen =
        "return drawn.preparing - drawn.pending > 300 && drawn.running - drawn.preparing > 300";
    let drawn = journey.script("return drawn", &json!([]))?;
    ensure!(journey.script(seen, &json!([]))? == true, "states were drawn at {drawn}");

    run(&journey, "watch docker service ls", "1/1")?;
    let ahead = journey.script(AHEAD, &json!([]))?.as_f64().context("no number")?;
    ensure!(ahead < 2.0, "the lab ran {ahead} s ahead of its watcher");
    journey.chord(&[CONTROL, 'c'])?;

    ensure!(!journey.has("[data-skip-time]")?, "waiting is offered where it does not help");
    run(&journey, "desligar node4", "")?;
    journey.wait_until("document.querySelector('.due small')?.dataset.secondsLeft > 150")?;
    journey.click(".term [data-skip-time]")?;
    journey.see("[data-continue]")
}
