//! The page as somebody else wants it: in English, dark, still; and where the browser has no room.

use crate::{open, run, typed};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;

/// The value of a token of the style sheet.
fn token(journey: &Journey, name: &str) -> Result<String> {
    let body = "return getComputedStyle(document.documentElement).getPropertyValue(arguments[0])";
    let value = journey.script(body, &json!([name]))?;
    Ok(value.as_str().unwrap_or_default().trim().to_owned())
}

#[test]
fn english_dark_and_still() -> Result<()> {
    let journey = Journey::start()?;
    let still = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
    journey.devtools("Emulation.setEmulatedMedia", &still)?;
    open(&journey, "?cluster=2 machines")?;
    let light = token(&journey, "--pane")?;
    crate::speak(&journey, "en")?;
    crate::more(&journey, "theme")?;
    journey.reload()?;
    journey.wait_until("!!document.querySelector('[data-terminal-input]')")?;
    journey.wait_for_text(".map", "no swarm")?;
    ensure!(journey.script("return document.documentElement.lang", &json!([]))? == "en");
    ensure!(token(&journey, "--pane")? != light, "it is not dark");
    ensure!(token(&journey, "--m-base")? == "0ms", "it moves");
    journey.screenshot("english-dark", 1366, 768)?;
    Ok(())
}

/// Takes all the room that the small storage has, to the last byte.
pub(crate) const FILL: &str = "let text = 'x'.repeat(1 << 20); let k = 0; while (text) { \
    try { localStorage.setItem('other' + k++, text); } \
    catch { text = text.slice(text.length / 2 + 1); } }";

/// From the next page on, the small storage is the only one.
pub(crate) fn deny_database(journey: &Journey) -> Result<()> {
    let denied = json!({ "source": "indexedDB.open = () => { throw new Error('denied') }" });
    journey.devtools("Page.addScriptToEvaluateOnNewDocument", &denied).map(drop)
}

#[test]
fn without_room_it_says_so_and_goes_on() -> Result<()> {
    let journey = Journey::start()?;
    deny_database(&journey)?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "echo antes", "antes")?;
    journey.script(FILL, &json!([]))?;
    // More than one piece of acts: something has no room for sure.
    run(&journey, &format!("echo {}", "sem lugar ".repeat(9)), "sem lugar")?;
    journey.wait_until("!!document.querySelector('[data-saved=false]')")?;
    journey.keep_downloads()?;
    journey.click("[data-way-out]")?;
    ensure!(
        typed(&journey.offered_text()?).contains("sem lugar"),
        "the file lacks what was not kept"
    );

    // There is room again: all of it is kept.
    let free = "Object.keys(localStorage).filter(k => k.startsWith('other')) \
        .forEach(k => localStorage.removeItem(k))";
    journey.script(free, &json!([]))?;
    run(&journey, "echo depois", "depois")?;
    journey.wait_until("!!document.querySelector('[data-saved=true]')")?;
    journey.reload()?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "depois")?;
    ensure!(journey.text("[role=log]")?.contains("sem lugar"), "a part of the work is lost");
    Ok(())
}
