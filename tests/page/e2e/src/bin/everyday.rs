//! Does what a new student does first, and prints the numbers of the functions that ran.
//! `cargo xtask everyday` runs it on a page whose program notes them.

#![allow(clippy::print_stdout, reason = "the numbers are the result")]

use anyhow::{Context, Result};
use e2e::Journey;
use e2e::key::{BACKSPACE, CONTROL, ENTER, ESCAPE, LEFT};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// What is typed on a manager behind the first lesson's own command.
const LINES: [&str; 3] = ["docker node ls", "docker service ls", "docker ps"];

/// The functions that ran since the page was opened.
const RAN: &str = "return import(document.querySelector('link[rel=modulepreload]').href) \
    .then((module) => module.default()) \
    .then((program) => [...new Uint8Array(program.ran.buffer).entries()] \
        .filter(([, ran]) => ran).map(([number]) => number))";

const IDLE: &str = "document.querySelector('[data-ready]')?.dataset.rest === 'here' \
    && document.querySelector('#prompt') && !document.querySelector('[data-busy=true]')";

/// On a phone the terminal has a page of its own.
const OPEN: &str = "document.querySelector('[data-open-tab=terminal]')?.click()";

/// Somebody presses everything while the simulator has not come yet.
const PRESS: &str = "return (async () => {
    const pause = () => new Promise((done) => setTimeout(done, 30));
    for (let round = 0; round < 2; round++) {
        const things = 'button, [role=tab], summary, svg [tabindex]';
        for (const thing of document.querySelectorAll(things)) {
            thing.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
            thing.dispatchEvent(new PointerEvent('pointerup', { bubbles: true }));
            thing.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
            await pause();
        }
        for (const field of document.querySelectorAll('input')) {
            const press = async (key, more) => {
                const event = { key, bubbles: true, cancelable: true, ...more };
                field.dispatchEvent(new KeyboardEvent('keydown', event));
                await pause();
            };
            for (const end of ['Enter', 'Escape']) {
                field.value = 'echo um';
                field.dispatchEvent(new InputEvent('input', { bubbles: true }));
                for (const key of 'abefkuywtpnlr') await press(key, { ctrlKey: true });
                for (const key of 'bfd') await press(key, { altKey: true });
                for (const key of ['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End',
                    'Backspace', 'Delete', 'Tab', 'PageUp', 'F1', end]) await press(key);
            }
            await press('c', { ctrlKey: true });
        }
    }
})()";

/// Addresses with a beginning of their own.
const STARTS: [&str; 5] =
    ["?licao=05-run-e-service", "?licao=nenhuma", "?cluster=3 managers", "?embed=1", "#v1.x"];

fn main() -> Result<()> {
    let mut ran = BTreeSet::new();
    // On a screen and on a phone; each time by somebody new, since work that is kept needs more.
    // The lesson's own command stands at the prompt: one takes it, the other types over it.
    for (width, height, begin) in [(1366, 768, ""), (390, 844, "docker node ls")] {
        let journey = Journey::start()?;
        journey.viewport(width, height)?;
        // On a slow line the simulator comes later than the prompt: all this is typed ahead.
        speed(&journey, 3000)?;
        journey.goto("")?;
        journey.wait_until("!!document.querySelector('#prompt')")?;
        journey.script(OPEN, &json!([]))?;
        let keys = format!("{begin}{ENTER}{ESCAPE}docker node ls{LEFT}{BACKSPACE}l{ENTER}");
        journey.type_into("#prompt", &keys)?;
        journey.wait_until(IDLE)?;
        speed(&journey, 0)?;
        watch(&journey, &mut ran)?;
        journey.click("[role=tab][data-machine=node1]")?;
        for line in LINES {
            journey.click("#prompt")?;
            journey.chord(&[CONTROL, 'u'])?;
            journey.type_into("#prompt", &format!("{line}{ENTER}"))?;
            watch(&journey, &mut ran)?;
        }
    }
    // Somebody else only presses Enter. The page then looks ahead while the command runs, and on a
    // slow device it also asks whether the command hangs.
    for slowness in [1, 4, 8, 16] {
        let journey = Journey::start()?;
        speed(&journey, 3000)?;
        journey.slow_down(slowness)?;
        journey.goto("")?;
        journey.wait_until("!!document.querySelector('#prompt')?.value")?;
        journey.type_into("#prompt", &ENTER.to_string())?;
        journey.wait_until(IDLE)?;
        watch(&journey, &mut ran)?;
    }
    println!("{}", json!([ran, front()?]));
    Ok(())
}

/// Sets how many milliseconds each answer of the server takes.
fn speed(journey: &Journey, latency: u32) -> Result<()> {
    journey.devtools("Network.enable", &json!({}))?;
    let line = json!({
        "offline": false, "latency": latency, "downloadThroughput": -1, "uploadThroughput": -1,
    });
    journey.devtools("Network.emulateNetworkConditions", &line).map(drop)
}

/// What else the page may do before the simulator has come.
fn front() -> Result<BTreeSet<u64>> {
    let mut ran = BTreeSet::new();
    for (width, height) in [(1366, 768), (390, 844)] {
        let journey = Journey::start()?;
        journey.viewport(width, height)?;
        for start in STARTS {
            journey.goto(start)?;
            journey.wait_until("!!document.querySelector('[data-rest=here]')")?;
            note(&journey, &mut ran)?;
        }
        // Then with kept work, and without a simulator.
        journey.goto("")?;
        journey.wait_until(IDLE)?;
        journey.block(&["*/rest-*"])?;
        journey.goto("")?;
        journey.wait_until("!!document.querySelector('[data-retry]')")?;
        journey.script(OPEN, &json!([]))?;
        journey.wander()?;
        journey.script(PRESS, &json!([]))?;
        note(&journey, &mut ran)?;
    }
    // A teacher's link may be the first visit, and each lesson has blocks and checks of its own.
    let journey = Journey::start()?;
    journey.block(&["*/rest-*"])?;
    for lesson in Journey::lessons()? {
        journey.goto(&format!("?licao={lesson}"))?;
        journey.wait_until("document.querySelector('[data-step-state=current]')")?;
        journey.wait_until("document.querySelector('[data-retry]')")?;
        note(&journey, &mut ran)?;
    }
    Ok(ran)
}

/// Lets the lab go on for a while and moves the mouse, then takes the functions that ran.
fn watch(journey: &Journey, ran: &mut BTreeSet<u64>) -> Result<()> {
    let later = "return new Promise((done) => setTimeout(done, 3000))";
    journey.script(later, &json!([]))?;
    journey.wait_until(IDLE)?;
    journey.wander()?;
    note(journey, ran)
}

/// Takes the functions that ran.
fn note(journey: &Journey, ran: &mut BTreeSet<u64>) -> Result<()> {
    let found = journey.script(RAN, &json!([]))?;
    ran.extend(found.as_array().context("no functions")?.iter().filter_map(Value::as_u64));
    Ok(())
}
