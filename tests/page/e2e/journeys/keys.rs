//! Keys of a terminal that a browser has other plans for, and what is pasted there.

use crate::{open, run};
use anyhow::Result;
use e2e::Journey;
use e2e::key::{CONTROL, ENTER, SHIFT, UP};
use serde_json::json;

const VALUE: &str = "document.querySelector('[data-terminal-input]').value";

/// Pastes a text where the cursor is.
fn paste(journey: &Journey, text: &str) -> Result<()> {
    let body = "const clipboardData = new DataTransfer(); \
        clipboardData.setData('text', arguments[0]); \
        document.activeElement.dispatchEvent(new ClipboardEvent('paste', \
            { clipboardData, bubbles: true, cancelable: true }))";
    journey.script(body, &json!([text])).map(drop)
}

#[test]
fn a_terminals_keys_work_in_a_browser() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;

    run(&journey, "nano nota", "GNU nano")?;
    journey.keys("comprar leite")?;
    journey.chord(&[CONTROL, 'o'])?;
    journey.wait_for_text("[role=log]", "File Name to Write")?;
    journey.keys(&ENTER.to_string())?;
    journey.wait_for_text("[role=log]", "Wrote 1 lines")?;
    journey.chord(&[CONTROL, 'x'])?;
    journey.wait_until("document.querySelector('[data-terminal]').dataset.busy === 'false'")?;
    run(&journey, "cat nota", "comprar leite")?;

    // The history is searched, and what is found runs.
    run(&journey, "echo depois", "depois")?;
    journey.chord(&[CONTROL, 'r'])?;
    journey.keys("cat")?;
    journey.wait_for_text(".prompt", "(reverse-i-search)`cat'")?;
    journey.wait_until(&format!("{VALUE} === 'cat nota'"))?;
    journey.keys(&ENTER.to_string())?;
    journey.wait_until(
        "[...document.querySelectorAll('.row')].filter(r => r.textContent === 'comprar leite') \
            .length === 2",
    )?;

    let select = "getSelection().selectAllChildren(document.querySelector('.block .row')); \
        addEventListener('copy', () => window.copied = String(getSelection()), true)";
    journey.script(select, &json!([]))?;
    journey.chord(&[CONTROL, SHIFT, 'c'])?;
    journey.wait_until("window.copied?.includes('root@')")
}

#[test]
fn pasted_commands_lose_what_stands_around_them() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    for (pasted, command) in [
        ("$ docker ps", "docker ps"),
        ("# docker ps", "docker ps"),
        ("root@node1 $ docker ps", "docker ps"),
        ("[node1] (local) root@192.168.0.13 ~\n$ docker ps \u{2014}all", "docker ps --all"),
        ("echo \u{201c}oi\u{201d}", "echo \"oi\""),
        ("# um coment\u{e1}rio", "# um coment\u{e1}rio"),
    ] {
        journey.click("[data-terminal-input]")?;
        paste(&journey, pasted)?;
        journey.wait_until(&format!("{VALUE} === {}", json!(command)))?;
        journey.chord(&[CONTROL, 'u'])?;
        journey.wait_until(&format!("{VALUE} === ''"))?;
    }
    Ok(())
}

#[test]
fn a_recalled_command_keeps_its_lines_and_its_cursor_is_in_sight() -> Result<()> {
    const BOX: &str = "document.querySelector('.typed')";
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?cluster=1 machine")?;
    let long = "palavra-longa ".repeat(12);
    let command = format!("wc -l <<F\n{long}\nb\nc\nd\ne\nf\ng\nF");
    run(&journey, &command.replace('\n', &ENTER.to_string()), "7")?;
    journey.chord(&[UP])?;
    journey.wait_until(&format!("{VALUE}.trim() === {}", json!(command)))?;
    journey.wait_until(&format!(
        "(field => field.scrollHeight <= field.clientHeight + 1 && \
            field.scrollWidth <= field.clientWidth)({BOX}.lastChild)"
    ))?;
    journey.wait_until(&format!(
        "{BOX}.scrollTop > 0 && {BOX}.scrollHeight - {BOX}.scrollTop <= {BOX}.clientHeight + 1"
    ))?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.wait_until(&format!("{BOX}.scrollTop === 0"))?;
    journey.chord(&[ENTER])?;
    journey.wait_until(
        "[...document.querySelectorAll('.row')].filter(row => row.textContent === '7') \
            .length === 2",
    )
}
