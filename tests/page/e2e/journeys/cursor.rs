//! One cursor, always live: wherever one comes from, the next key goes to the terminal of the
//! machine that the step is about, and to that one alone.

use crate::open;
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{BACKSPACE, CONTROL, ENTER};
use serde_json::json;

/// A character that no command holds.
const MARK: char = '~';

/// The machines in whose prompts a text stands.
fn holding(text: &str) -> String {
    format!(
        "[...document.querySelectorAll('[data-terminal-input]')] \
            .filter(f => f.value.includes('{text}')).map(f => f.dataset.terminalInput).join()"
    )
}

/// Presses a key and sees where it stands.
fn next_key_goes_to(journey: &Journey, machine: &str) -> Result<()> {
    let place = holding(&MARK.to_string());
    journey.keys(&MARK.to_string())?;
    journey.wait_until(&format!("{place} === '{machine}'"))?;
    journey.keys(&BACKSPACE.to_string())?;
    journey.wait_until(&format!("{place} === ''"))
}

/// Waits for a lesson and gives the machine of its step's first command.
fn lesson(journey: &Journey, title: &str) -> Result<String> {
    journey.wait_for_text("[data-pane=lesson] h1", title)?;
    let first = "document.querySelector('[data-step-state=current] .cmd')?.dataset.machine";
    journey.wait_until(&format!("!!{first}"))?;
    let machine = journey.script(&format!("return {first}"), &json!([]))?;
    let machine = machine.as_str().unwrap_or_default().to_owned();
    journey.wait_until(&format!("!!document.querySelector('[data-terminal={machine}]')"))?;
    Ok(machine)
}

fn forget_focus(journey: &Journey) -> Result<()> {
    journey.script("document.activeElement.blur()", &json!([])).map(drop)
}

#[test]
fn the_first_word_stands_in_one_terminal() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1920, 1080)?;
    open(&journey, crate::FIRST_SERVICE)?;
    journey.wait_until("document.querySelectorAll('.panel').length === 2")?;
    for _ in 0..2 {
        journey.keys("echo oi")?;
        journey.wait_until(&format!("{} === 'node2'", holding("echo oi")))?;
        journey.chord(&[CONTROL, 'u'])?;
        journey.keys(&format!("hostname{ENTER}"))?;
        journey.wait_for_text("[data-terminal=node2] .row:not(.wrap)", "node2")?;
        journey.reload()?;
        journey.wait_for_text("[data-terminal=node2] .row:not(.wrap)", "node2")?;
    }
    Ok(())
}

#[test]
fn a_hidden_prompt_takes_a_key_before_the_page_is_drawn_again() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(390, 844)?;
    open(&journey, crate::FIRST_SERVICE)?;
    journey.click("[data-open-tab=lesson]")?;
    let press = "document.body.dispatchEvent(new KeyboardEvent('keydown', \
        { key: 'a', bubbles: true })); return document.activeElement.id";
    ensure!(journey.script(press, &json!([]))? == "prompt", "the key is lost");
    Ok(())
}

/// A lesson of one step. Its work names one of the course, so another one comes after it.
const SHORT: &str = "---\nid: curta\ntitle: Curta\nlang: pt-BR\ncluster: 2 machines\n---\n\
    ## Diga oi\n\n```console\nroot@node2 $ echo oi\n```\n\n\
    ```check\nstep oi\nran \"echo oi\" -> Digite `echo oi`.\n```\n\
    ```solution\nroot@node2 $ echo oi\n```\n";

#[test]
fn after_each_arrival_the_next_key_goes_to_the_terminal_of_the_step() -> Result<()> {
    for width in [320, 768, 1366, 1920, 2560] {
        let journey = Journey::start()?;
        journey.viewport(width, 900)?;

        open(&journey, "?licao=os-dados-ficaram-para-tras")?;
        let machine = lesson(&journey, "onde ficam os dados")?;
        ensure!(machine == "node2", "the lesson begins on {machine}: choose another one here");
        next_key_goes_to(&journey, &machine)?;

        journey.click("[data-lesson-menu]")?;
        journey.pick("[data-open-lesson='secrets-e-configs.md']")?;
        let machine = lesson(&journey, "Secrets e configs")?;
        next_key_goes_to(&journey, &machine)?;

        let head = json!({ "seed": 1, "text": SHORT });
        // Without an act it would open as a lesson of its own, which has no next one.
        let acts =
            json!([{ "t": 0, "d": { "i": { "Line": { "machine": "node2", "line": "pwd" } } } }]);
        let work = json!({ "enxame": 3, "lesson": "overlay-e-dns.md", "head": head, "acts": acts });
        journey.drop_file("curta.json", work.to_string().as_bytes())?;
        let machine = lesson(&journey, "Curta")?;
        next_key_goes_to(&journey, &machine)?;
        journey.keys(&format!("echo oi{ENTER}"))?;
        crate::go_on(&journey)?;
        journey.see("[data-next-lesson]")?;
        journey.click("[data-next-lesson]")?;
        let machine = lesson(&journey, "onde ficam os dados")?;
        next_key_goes_to(&journey, &machine)?;

        // Anywhere in the terminal, also where nothing stands.
        forget_focus(&journey)?;
        let terminal = format!("[data-terminal={machine}]");
        let [left, _, right, bottom] = journey.place(&terminal)?;
        let [.., edge] = journey.place(&format!("{terminal} .log"))?;
        let y = if width > 900 { bottom - 8 } else { edge - 8 };
        journey.mouse(&[((left + right) / 2, y), ((left + right) / 2, y)])?;
        journey.wait_until("document.activeElement.id === 'prompt'")?;
        next_key_goes_to(&journey, &machine)?;

        // What was printed is selected and copied.
        let mark = "const log = document.querySelector(arguments[0]); log.focus(); \
            getSelection().selectAllChildren(log.querySelector('.row')); \
            addEventListener('copy', () => window.copied = String(getSelection()), true)";
        journey.script(mark, &json!([format!("{terminal} .log")]))?;
        journey.chord(&[CONTROL, 'c'])?;
        journey.wait_until("window.copied?.includes('root@')")?;
        next_key_goes_to(&journey, &machine)?;

        if width > 900 {
            let [_, _, edge, _] = journey.place("[data-pane=lesson]")?;
            journey.mouse(&[(edge, 400), (edge + 30, 410), (edge + 40, 400)])?;
            next_key_goes_to(&journey, &machine)?;

            let card = "document.querySelector('[data-machine=node1] [role=button]') \
                .dispatchEvent(new MouseEvent('click', { bubbles: true }))";
            journey.script(card, &json!([]))?;
            journey.wait_until("!!document.querySelector('[data-picked]')")?;
            journey.click("[data-picked] .shut")?;
            journey.wait_until("!document.querySelector('[data-picked]')")?;
            next_key_goes_to(&journey, &machine)?;
        }

        crate::more(&journey, "tool")?;
        journey.click(".term .menu .item")?;
        journey.wait_until("!!document.querySelector('[data-terminal=manager1]')")?;
        next_key_goes_to(&journey, "manager1")?;
    }
    Ok(())
}
