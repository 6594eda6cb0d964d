//! Work survives an editor, a template and a start that never ended.

use crate::{open, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER, SHIFT};
use serde_json::json;

const SCREEN: &str = "[data-terminal]";

fn screen_has(journey: &Journey, text: &str, wanted: bool) -> Result<()> {
    let screen = format!("document.querySelector('{SCREEN}').innerText");
    journey.wait_until(&format!("{screen}.includes({}) === {wanted}", json!(text)))
}

#[test]
fn an_editor_has_its_own_undo_and_a_link_holds_what_came_after_it() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 manager")?;
    journey.type_into("#prompt", &format!("nano a.yml{ENTER}"))?;
    screen_has(&journey, "GNU nano", true)?;
    journey.keys(&format!("primeira{ENTER}segunda"))?;
    journey.chord(&[CONTROL, 'z'])?;
    screen_has(&journey, "segunda", false)?;
    screen_has(&journey, "primeira", true)?;
    journey.chord(&[CONTROL, SHIFT, 'z'])?;
    screen_has(&journey, "segunda", true)?;
    journey.chord(&[CONTROL, 'x'])?;
    journey.keys(&format!("ndocker service create -d --name web nginx{ENTER}"))?;
    journey.wait_until("document.querySelectorAll('.block[data-exit=\"0\"]').length === 2")?;
    run(&journey, "docker service ls", "replicated")?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=link]")?;
    journey.see("[data-link]")?;
    let link = journey.script("return document.querySelector('[data-link]').value", &json!([]))?;
    let link = link.as_str().and_then(|link| link.get(journey.address().len()..));

    let other = Journey::start()?;
    open(&other, link.context("no link")?)?;
    other.wait_for_text("[role=log] .row", "replicated")?;
    ensure!(!other.has("[data-notice]")?, "{}", other.text(".notices")?);
    Ok(())
}

/// Begins a free lab from the first template.
fn template(journey: &Journey) -> Result<()> {
    journey.click("[data-models]")?;
    journey.click(".models .item")?;
    journey.see("[data-terminal-input=manager1]")
}

#[test]
fn a_template_leaves_the_former_free_lab_in_a_list() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "")?;
    journey.click("[data-lesson-menu]")?;
    journey.pick("[data-free-lab]")?;
    journey.see("[data-suggestions]")?;
    run(&journey, "echo trabalho > meu.txt; ls", "meu.txt")?;
    template(&journey)?;
    journey.wait_for_text("[data-notice]", "continua guardado")?;
    // Nothing was done in this one, so it is not kept.
    template(&journey)?;
    run(&journey, "echo novo", "novo")?;

    open(&journey, "")?;
    journey.wait_for_text("[role=log] .row", "novo")?;
    journey.click("[data-lesson-menu]")?;
    journey.wait_for_text("[data-former-lab]", "echo trabalho")?;
    journey.wait_until("document.querySelectorAll('[data-former-lab]').length === 1")?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:#?}");
    journey.click("[data-former-lab]")?;
    journey.see("[data-terminal-input=node1]")?;
    run(&journey, "cat meu.txt | tr a-z A-Z", "TRABALHO")?;

    journey.click("[data-lesson-menu]")?;
    journey.wait_for_text("[data-former-lab]", "echo novo")?;
    journey.click(".former summary")?;
    journey.click("[data-custody=delete]")?;
    journey.wait_until("!document.querySelector('[data-former-lab]')")
}

/// Leaves the marks of a page that froze while it was starting.
const FROZE: &str = "for (const key of Object.keys(localStorage)) \
    if (key.endsWith('/head')) localStorage.setItem(key.replace(/head$/, 'replaying'), '1')";

#[test]
fn a_lab_without_work_is_not_suspected_of_having_frozen() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, crate::FIRST_SERVICE)?;
    journey.script(FROZE, &json!([]))?;
    open(&journey, crate::FIRST_SERVICE)?;
    ensure!(!journey.has("[data-never-ended]")?);
    run(&journey, "echo $((6 * 7))", "42")
}

#[test]
fn after_a_start_that_never_ended_the_last_command_can_be_left_out() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, crate::FIRST_SERVICE)?;
    run(&journey, "echo antes", "antes")?;
    run(&journey, "echo trava | tr a-z A-Z", "TRAVA")?;
    for (button, has_last) in [("[data-do] + [data-do]", true), ("[data-do]", false)] {
        journey.script(FROZE, &json!([]))?;
        // The offer stays until it is taken.
        journey.reload()?;
        journey.see("[data-never-ended]")?;
        journey.reload()?;
        journey.see("[data-never-ended]")?;
        journey.click(&format!("[data-notice] {button}"))?;
        journey.wait_for_text("[role=log] .row:not(.wrap)", "antes")?;
        screen_has(&journey, "TRAVA", has_last)?;
    }
    // The whole work lies beside the shorter one.
    journey.click("[data-notice] [data-do]")?;
    screen_has(&journey, "TRAVA", true)?;
    open(&journey, crate::FIRST_SERVICE)?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "antes")?;
    screen_has(&journey, "TRAVA", false)?;
    ensure!(!journey.has("[data-notice]")?, "{}", journey.text(".notices")?);
    Ok(())
}

/// Holds the worker's answers while `heldAnswers` is a list. `interrupt` lets them arrive between
/// the click and its handling.
const HOLDS_ANSWERS: &str = "
    window.Worker = class extends Worker {
      set onmessage(hear) {
        super.onmessage = (event) =>
          window.heldAnswers ? heldAnswers.push(() => this.hear?.(event)) : this.hear?.(event);
        this.hear = hear;
      }
    };
    window.interrupt = () => {
      const answers = heldAnswers;
      window.heldAnswers = null;
      document.querySelector('[data-break-off]').click();
      answers.forEach((deliver) => deliver());
    };";

#[test]
fn interrupting_ignores_late_answers_and_keeps_a_command_that_has_ended() -> Result<()> {
    let journey = Journey::start()?;
    journey
        .devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": HOLDS_ANSWERS }))?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "echo antes | tr a-z A-Z", "ANTES")?;
    let types = "window.heldAnswers = []; const field = document.querySelector('#prompt'); \
        field.value = 'ls'; field.dispatchEvent(new InputEvent('input', { bubbles: true }))";
    journey.script(types, &json!([]))?;
    journey.see("[data-break-off]")?;
    journey.script("interrupt()", &json!([]))?;
    journey.see("[data-simulator=here]:not(:has([data-break-off])) .block")?;
    run(&journey, "echo depois | tr a-z A-Z", "DEPOIS")?;
    screen_has(&journey, "ANTES", true)?;
    ensure!(!journey.has(".crash, [data-notice]")?, "{}", journey.text("body")?);
    Ok(())
}
