//! Editing on a phone: nano and vi follow the cursor and the finger, and curly quotes are named.

use crate::{in_view, teach};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::{END, ENTER, HOME};
use serde_json::json;

/// A phone's terminal after a line, in a step that has lines to copy.
fn after(line: &str) -> Result<Journey> {
    let journey = teach(
        "## Um\nEscreva:\n```yaml\nservices:\n  site:\n```\n```open\nnode1:/root/a.yml\n```\n\
         Depois:\n```console\nroot@node1 $ echo pronto\n```\n\
         ```check\nstep um\nran \"echo pronto\"\n```\n```solution\nroot@node1 $ echo pronto\n```\n",
    )?;
    journey.viewport(360, 640)?;
    journey.devtools("Emulation.setTouchEmulationEnabled", &json!({ "enabled": true }))?;
    journey.click("[data-open-tab=terminal]")?;
    journey.type_into("#prompt", &format!("{line}{ENTER}"))?;
    Ok(journey)
}

fn see_cursor(journey: &Journey, is_scrolled: bool) -> Result<()> {
    journey.wait_until(&format!(
        "(() => {{ const {{ left, right }} = \
         document.querySelector('.caret').getBoundingClientRect(); \
         return left >= 0 && right <= 360 && \
         document.querySelector('.log').scrollLeft > 0 === {is_scrolled} }})()"
    ))
}

/// Moves a finger down the log by so many pixels.
fn swipe(journey: &Journey, distance: i64) -> Result<()> {
    let [_, top, _, bottom] = journey.place(".log")?;
    let from = (top + bottom - distance) / 2;
    let touch = |kind: &str, points| {
        journey
            .devtools("Input.dispatchTouchEvent", &json!({ "type": kind, "touchPoints": points }))
    };
    touch("touchStart", json!([{ "x": 150, "y": from }]))?;
    for step in 1..=5 {
        touch("touchMove", json!([{ "x": 150, "y": from + distance * step / 5 }]))?;
    }
    touch("touchEnd", json!([])).map(drop)
}

#[test]
fn nano_and_vi_follow_the_cursor_sideways() -> Result<()> {
    for (editor, to_end, to_start) in [("nano", END, HOME), ("vi", '$', '0')] {
        let journey = after(&format!("seq 40 | xargs > a; {editor} a"))?;
        journey.see(".caret")?;
        journey.keys(&to_end.to_string())?;
        see_cursor(&journey, true).context(editor)?;
        journey.screenshot(&format!("{editor}-long-line"), 360, 640)?;
        journey.keys(&to_start.to_string())?;
        see_cursor(&journey, false).context(editor)?;
    }
    Ok(())
}

#[test]
fn a_message_stays_in_sight_at_the_end_of_a_long_line() -> Result<()> {
    let journey = after("seq 40 | xargs > a; vi a")?;
    journey.see(".caret")?;
    journey.keys("A")?;
    see_cursor(&journey, true)?;
    journey.wait_for_text(".log .message", "INSERT")?;
    ensure!(journey.place(".log .message")?[0] >= 0, "the mode has scrolled away");
    Ok(())
}

#[test]
fn nano_and_vi_scroll_by_a_swipe() -> Result<()> {
    for editor in ["nano", "vi"] {
        let journey = after(&format!("seq 101 190 > a; {editor} a"))?;
        journey.wait_for_text(".edits .log", "101")?;
        let shows = |text| format!("document.querySelector('.log').innerText.includes('{text}')");
        swipe(&journey, -90)?;
        journey.wait_until(&format!("!{} && {}", shows("102"), shows("107"))).context(editor)?;
        swipe(&journey, 130)?;
        journey.wait_until(&shows("101")).context(editor)?;
    }
    Ok(())
}

#[test]
fn the_lines_to_copy_stand_above_nano_and_the_command_returns_after_it() -> Result<()> {
    let journey = after("nano a.yml")?;
    in_view(&journey, ".instruction pre span:last-child")?;
    journey.viewport(360, 352)?;
    journey.see("[data-bars=folded]")?;
    in_view(&journey, ".instruction pre span:last-child")?;
    journey.screenshot("nano-snippet", 360, 352)?;
    journey.viewport(360, 640)?;
    journey.click(".chips button:nth-child(8)")?;
    in_view(&journey, ".instruction .cmd[data-due]")
}

#[test]
fn a_tap_in_nano_leaves_the_open_word_where_it_was_typed() -> Result<()> {
    let journey = after("printf 'um\\ndois\\n' > a; nano a")?;
    journey.wait_for_text(".edits .log", "dois")?;
    journey.compose("ola")?;
    journey.tap(".edits .row:nth-child(3)")?;
    journey.wait_until("document.querySelector('.row:has(.caret)').innerText.includes('dois')")?;
    // A keyboard would go on correcting a word that stays in the field, now at the new place.
    let left_over = journey.script("return document.querySelector('#prompt').value", &json!([]))?;
    ensure!(left_over == "", "the field still holds {left_over}");
    journey.commit("x")?;
    journey.wait_for_text(".edits .log", "doisx")?;
    journey.wait_for_text(".edits .log", "olaum")
}

#[test]
fn the_file_editor_names_curly_quotes_and_straightens_them_on_request() -> Result<()> {
    let journey = after("true")?;
    journey.click("[data-open-tab=lesson]")?;
    journey.click(".now [data-opens=file]")?;
    journey.click("#file")?;
    journey.commit("ports:\n  - “80:80”")?;
    journey.wait_for_text(".file", "A linha 2 tem aspas curvas")?;
    ensure!(journey.has("#file:focus")?, "the warning has taken the cursor");
    journey.screenshot("curly-quotes", 360, 640)?;
    journey.click("[data-straighten]")?;
    journey.wait_until("file.value.endsWith('- \"80:80\"')")?;
    ensure!(!journey.has("[data-curly-quotes]")?, "the warning stays");
    Ok(())
}
