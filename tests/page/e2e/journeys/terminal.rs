//! The terminal follows its output, leaves a reader alone, and keeps its tables on a phone.

use crate::{in_view, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::CONTROL;
use serde_json::json;

/// The last row that a command has printed.
const LAST: &str = ".block:not(:has(~ .block)) .row:last-child";

/// Output that comes in pieces, so that more is printed before a scroll event is handled.
const BURSTS: &str = "for i in 1 2 3 4 5 6; do seq 7; sleep 0.2; done; echo fim";

/// The text of the row in the middle of the log.
const READ: &str = "\
    const { x, y, height } = document.querySelector('.log').getBoundingClientRect(); \
    return document.elementFromPoint(x + 40, y + height / 2).textContent";

#[test]
fn the_end_stays_in_sight_on_a_slow_processor_until_the_reader_goes_up() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    journey.slow_down(6)?;
    // Rows that go away above and a pane that changes both make the browser move the log.
    for (line, last, height) in [
        ("seq 14", "14", 768),
        ("docker info; echo um", "um", 900),
        (BURSTS, "fim", 768),
        ("seq 200", "200", 700),
        (BURSTS, "fim", 900),
        ("echo dois", "dois", 1000),
        ("seq 30", "30", 768),
    ] {
        journey.viewport(1366, height)?;
        run(&journey, line, last)?;
        journey.see("[data-busy=false]")?;
        in_view(&journey, LAST)?;
    }
    journey.slow_down(1)?;

    run(&journey, "seq 60; for i in $(seq 99); do echo linha $i; sleep 5; done", "linha 1")?;
    journey.script("document.querySelector('.log').scrollBy(0, -300)", &json!([]))?;
    in_view(&journey, "[data-to-end]")?;
    let read = journey.script(READ, &json!([]))?;
    let rows = "document.querySelectorAll('.row').length";
    let count = journey.script(&format!("return {rows}"), &json!([]))?;
    journey.wait_until(&format!("{rows} > {count} + 2"))?;
    ensure!(journey.script(READ, &json!([]))? == read, "the row {read} has moved");
    journey.click("[data-to-end]")?;
    journey.chord(&[CONTROL, 'c'])?;
    in_view(&journey, LAST)?;
    journey.see("[data-to-end][hidden]")
}

#[test]
fn a_phone_shows_the_leader_in_a_table() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(390, 844)?;
    open(&journey, "?licao=visita-guiada")?;
    journey.click("[data-open-tab=terminal]")?;
    run(&journey, "docker node ls", "Leader")?;
    for row in 1..=6 {
        in_view(&journey, &format!(".folded tr:nth-child({row}) td:last-child"))?;
    }
    let head = journey.text(".folded tr")?.trim().to_owned();
    ensure!(head.starts_with("HOSTNAME") && head.contains("MANAGER STATUS"), "{head}");
    journey.screenshot("phone-table", 390, 844)?;
    journey.click("[data-fold]")?;
    journey.wait_for_text(".row.whole", "ENGINE VERSION")
}
