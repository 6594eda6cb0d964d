//! On a phone: its keyboard composes each word until the blank behind it, and the row of keys does
//! what the keyboard lacks.

use crate::{in_view, open};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;

const FIELD: &str = "[data-terminal-input]";
const RUN: &str = ".chips .go";

/// Opens a free lab on a phone, at the terminal, with the cursor in its prompt.
fn at_terminal() -> Result<Journey> {
    let journey = Journey::start()?;
    journey.viewport(390, 844)?;
    open(&journey, "?cluster=1 machine")?;
    journey.click("[data-open-tab=terminal]")?;
    journey.click(FIELD)?;
    Ok(journey)
}

/// Types as such a keyboard does: the word stands there and is still being made.
fn compose(journey: &Journey, text: &str) -> Result<()> {
    journey.compose(text)?;
    journey
        .wait_until(&format!("document.querySelector('{FIELD}').value.endsWith({})", json!(text)))
}

/// The keyboard's Enter, which leaves the word open.
fn enter(journey: &Journey) -> Result<()> {
    for kind in ["keyDown", "keyUp"] {
        let mut key = json!({ "type": kind, "key": "Enter", "code": "Enter",
            "windowsVirtualKeyCode": 13, "nativeVirtualKeyCode": 13 });
        if kind == "keyDown" {
            key["text"] = "\r".into();
        }
        journey.devtools("Input.dispatchKeyEvent", &key)?;
    }
    Ok(())
}

/// Waits until so many commands ended, the last of them this one.
fn ran(journey: &Journey, count: usize, line: &str) -> Result<()> {
    journey.wait_until(&format!(
        "(all => all.length === {count} && all.at(-1).querySelector('.k:last-child').textContent \
            === {})([...document.querySelectorAll('.block[data-exit=\"0\"]')])",
        json!(line)
    ))?;
    journey.wait_until(&format!("document.querySelector('{FIELD}').value === ''"))
}

#[test]
fn a_phones_keyboard_runs_commands_and_so_does_the_row_of_keys() -> Result<()> {
    let journey = at_terminal()?;
    let watch = "window.open_words = []; addEventListener('keydown', (event) => \
        event.key === 'Enter' && window.open_words.push(event.isComposing), true)";
    journey.script(watch, &json!([]))?;
    for (k, line) in ["hostname", "echo dois", "docker ps"].into_iter().enumerate() {
        compose(&journey, line)?;
        enter(&journey)?;
        ran(&journey, k + 1, line)?;
    }
    let open_words = journey.script("return window.open_words", &json!([]))?;
    ensure!(open_words == json!([true, true, true]), "Enter came after the word: {open_words}");

    // The row alone, with no keyboard on the screen.
    journey.script("document.activeElement.blur()", &json!([]))?;
    let up = ".chips button:nth-child(2)";
    for (k, (ups, line)) in
        [(1, "docker ps"), (2, "echo dois"), (2, "docker ps")].into_iter().enumerate()
    {
        for _ in 0..ups {
            journey.click(up)?;
        }
        journey.wait_until(&format!("document.querySelector('{FIELD}').value === '{line}'"))?;
        journey.click(RUN)?;
        ran(&journey, k + 4, line)?;
    }
    ensure!(!journey.has(&format!("{FIELD}:focus"))?, "the row brought the keyboard");

    // Its keys act on what is visible, also on a word that is still being made.
    journey.click(FIELD)?;
    compose(&journey, "docker serv")?;
    journey.click(".chips button:nth-child(1)")?;
    journey
        .wait_until(&format!("document.querySelector('{FIELD}').value === 'docker service '"))?;
    compose(&journey, "ls")?;
    journey.click(".chips button:nth-child(5)")?;
    journey.wait_until(&format!("document.querySelector('{FIELD}').value === 'docker service ls-'"))
}

#[test]
fn nano_moves_saves_and_ends_by_the_row_of_keys() -> Result<()> {
    let journey = at_terminal()?;
    compose(&journey, "nano nota")?;
    journey.click(RUN)?;
    journey.wait_for_text("[role=log]", "GNU nano")?;
    compose(&journey, "comprar lete")?;
    for _ in 0..2 {
        journey.click(".chips button:nth-child(2)")?;
    }
    compose(&journey, "i")?;
    journey.click(".chips button:nth-child(7)")?;
    journey.wait_for_text("[role=log]", "File Name to Write")?;
    journey.click(RUN)?;
    journey.wait_for_text("[role=log]", "Wrote 1 lines")?;
    journey.click(".chips button:nth-child(8)")?;
    journey.wait_until("document.querySelector('[data-terminal]').dataset.busy === 'false'")?;
    compose(&journey, "cat nota")?;
    journey.click(RUN)?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "comprar leite")
}

/// Types a line without keys, and runs it by the row.
fn commit_line(journey: &Journey, line: &str) -> Result<()> {
    journey.commit(line)?;
    journey.click(RUN)
}

#[test]
fn the_row_and_a_tapped_id_write_where_the_fields_cursor_is() -> Result<()> {
    let journey = at_terminal()?;
    let holds = |text: &str| {
        journey.wait_until(&format!("document.querySelector('{FIELD}').value === {}", json!(text)))
    };
    let select = "document.activeElement.setSelectionRange(...arguments)";
    // A keyboard's clipboard types its text.
    let line = "docker swarm init --advertise-addr eth0 >/dev/null; docker node ls -q";
    commit_line(&journey, &format!("$ {line}"))?;
    ran(&journey, 1, line)?;
    let id = journey.text("[data-id]")?;

    journey.commit("echo ___ end")?;
    journey.script(select, &json!([5, 8]))?;
    journey.click("[data-id]")?;
    holds(&format!("echo {id} end"))?;
    journey.script(select, &json!([4, 4]))?;
    journey.click(".chips [aria-label='-']")?;
    holds(&format!("echo- {id} end"))?;
    journey.click(".chips [aria-label='Ctrl+C']")?;

    journey.commit("echo ")?;
    journey.compose("node")?;
    journey.click("[data-id]")?;
    commit_line(&journey, "node")?;
    ran(&journey, 2, &format!("echo node{id}"))
}

#[test]
fn editors_hear_each_composed_letter_once() -> Result<()> {
    let journey = at_terminal()?;
    commit_line(&journey, "printf 'old\\ntwo\\n' > n.txt; nano n.txt")?;
    journey.wait_for_text("[role=log]", "GNU nano")?;
    journey.commit("newXY")?;
    // Some keyboards delete in the field without any key.
    journey.script("document.execCommand('delete')", &json!([]))?;
    journey.click(".chips [aria-label=apagar]")?;
    // SwiftKey composes a word again after its letters.
    [" ", "o", "k"].into_iter().try_for_each(|letter| journey.commit(letter))?;
    journey.compose("ok")?;
    journey.commit("ok")?;
    journey.compose("´")?;
    journey.commit("é")?;
    journey.click(".chips [aria-label^='^X']")?;
    journey.compose("y")?;
    journey.wait_for_text("[role=log]", "File Name to Write")?;
    journey.commit("y")?;
    commit_line(&journey, " ")?;
    journey.see("[data-busy=false]")?;

    commit_line(&journey, "vi n.txt")?;
    journey.wait_for_text("[role=log]", "new okéold")?;
    journey.compose("dd")?;
    journey.wait_until("!document.querySelector('[role=log]').textContent.includes('okéold')")?;
    journey.commit("dd")?;
    commit_line(&journey, ":wq")?;
    commit_line(&journey, "echo $(ls) $(cat n.txt)")?;
    journey.wait_for_text("[role=log]", "n.txt two")
}

#[test]
fn only_a_tap_on_a_field_raises_the_keyboard_and_a_passed_step_lowers_it() -> Result<()> {
    let journey = crate::teach(
        "## Um\n```console\nroot@node1 $ hostname\n```\n```ask\nid nome\nQual é o nome?\n```\n\
         ```check\nstep um\nran \"hostname\"\nanswer nome == node1\nran \"true\"\n```\n\
         ```solution\nroot@node1 $ hostname\n```\n",
    )?;
    journey.viewport(360, 640)?;
    journey.devtools("Emulation.setTouchEmulationEnabled", &json!({ "enabled": true }))?;
    let tap = |css| in_view(&journey, css).and_then(|()| journey.tap(css));
    tap("[data-open-tab=lesson]")?;
    tap(".now .cmd button")?;
    tap(RUN)?;
    ran(&journey, 1, "hostname")?;
    ensure!(!journey.has(":focus:read-write")?, "a tapped command has raised the keyboard");

    tap(".instruction [data-due] button")?;
    journey.see("[data-ask=nome] input:focus")?;
    journey.keys("node1")?;
    enter(&journey)?;
    tap("[data-open-tab=terminal]")?;
    tap(FIELD)?;
    journey.viewport(360, 352)?;
    journey.wait_for_text(".one-line", "node1")?;
    tap("[data-show-step]")?;
    in_view(&journey, ".ticks li")?;
    compose(&journey, "true")?;
    tap(RUN)?;
    journey.see("[data-continue]:focus")
}
