//! Lessons without a mouse: what is reached by Tab, and done by Enter.

use crate::in_view;
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, DOWN, ENTER, ESCAPE, F2, LEFT, SHIFT, TAB};
use serde_json::json;

/// Goes back from control to control until one fits: in a terminal Tab completes, Shift+Tab leaves.
fn back_to(journey: &Journey, css: &str) -> Result<()> {
    for _ in 0..60 {
        if journey.has(&format!("{css}:focus"))? {
            return Ok(());
        }
        journey.chord(&[SHIFT, TAB])?;
    }
    anyhow::bail!("Shift+Tab never came to {css}")
}

/// Waits until some words have been said so many times, and no more often.
fn hear(journey: &Journey, words: &str, times: usize) -> Result<()> {
    const SPOKEN: &str = "document.querySelector('[data-spoken]').textContent";
    journey.wait_until(&format!("{SPOKEN}.split({words:?}).length > {times}"))?;
    let heard = journey.script(&format!("return {SPOKEN}"), &json!([]))?.to_string();
    ensure!(heard.matches(words).count() == times, "{heard}");
    Ok(())
}

#[test]
fn a_step_is_played_without_a_mouse() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    crate::open(&journey, crate::FIRST_SERVICE)?;
    // the page's first control leads to the terminal, where the lesson's first command stands
    back_to(&journey, ".skip")?;
    journey.keys(&ENTER.to_string())?;
    journey.wait_until("document.activeElement.matches('[data-terminal-input=node2]')")?;
    journey.keys(&ENTER.to_string())?;
    journey.wait_for_text("[role=log]", "Downloaded newer")?;
    journey.wait_until("document.querySelector('[data-terminal]').dataset.busy === 'false'")?;
    journey.keys(&format!("docker ps{ENTER}"))?;
    journey.wait_for_text("[role=log]", "python app.py")?;

    back_to(&journey, "[role=tab][data-machine=node2]")?;
    journey.keys(&LEFT.to_string())?;
    journey.see("[data-machine=node1][aria-selected=true]:focus")?;
    journey.keys(&format!("docker ps{ENTER}"))?;
    journey.wait_for_text("[role=log]", "CONTAINER ID")?;

    // One key leads to the question, and back.
    for place in ["[data-ask=quantas] input", "#prompt", "[data-ask=quantas] input"] {
        journey.chord(&[F2])?;
        journey.see(&format!("{place}:focus"))?;
    }
    journey.keys(&format!("5{ENTER}"))?;
    hear(&journey, "Sua resposta: 5. Ainda não", 1)?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.keys(&format!("1{ENTER}"))?;
    journey.see("[data-continue]:focus")?;
    hear(&journey, "Passo concluído", 1)?;
    journey.chord(&[ENTER])?;
    hear(&journey, "2. O trabalhador recusa. ", 1)?;
    journey.wait_until("!!document.querySelector('[data-step=o-trabalhador-recusa][aria-current]')")
}

const WITH_CHOICES: &str = "## Um\n```ask\nid q\nQual?\n- a: Um\n- b: Dois\n- c: Três\n```\n\
    ```check\nstep um\nanswer q ~ \"*\"\n```\n```solution\nroot@node1 $ echo fim\n```\n";

#[test]
fn arrows_pass_a_choice_without_making_it() -> Result<()> {
    let journey = crate::teach(WITH_CHOICES)?;
    journey.settle();
    journey.chord(&[F2])?;
    journey.see("[value=a]:focus")?;
    journey.keys(&format!("{DOWN}{DOWN}"))?;
    journey.see("[data-answered=false] [value=c]:focus:not(:checked)")?;
    journey.chord(&[ENTER])?;
    journey.see("[data-answered=true] [value=c]:checked")
}

const WITH_EDITOR: &str = "## Um\nEscreva:\n```text\nbom dia\n```\n\
    ```open\nnode1:/root/a.txt\n```\n\
    ```check\nstep um\noutput \"cat a.txt\" ~ \"*bom dia*\" as \"Ler o arquivo\"\n\
    ran \"echo fim\" as \"Terminar\"\n```\n```solution\nroot@node1 $ echo fim\n```\n";

#[test]
fn a_lesson_with_an_editor_is_played_and_heard_at_twice_the_size() -> Result<()> {
    let journey = crate::teach(WITH_EDITOR)?;
    // 1366 by 768 at a zoom of 200 %.
    journey.viewport(683, 384)?;
    journey.click("[data-open-tab=terminal]")?;
    journey.see("#prompt:focus")?;
    journey.chord(&[F2])?;
    journey.see(".now h2:focus")?;
    for button in ["[data-copy]:focus", "[data-opens]:focus"] {
        journey.chord(&[TAB])?;
        in_view(&journey, button)?;
        journey.chord(&[ENTER])?;
    }
    journey.see("[data-painted] #file:focus")?;
    journey.chord(&[CONTROL, 'v'])?;
    in_view(&journey, ".draft")?;
    journey.chord(&[CONTROL, 's'])?;
    journey.see("[data-saved-file=true]")?;
    journey.chord(&[ESCAPE])?;
    back_to(&journey, "[data-open-tab=terminal]")?;
    journey.chord(&[ENTER])?;
    journey.see("#prompt:focus")?;
    for _ in 0..2 {
        journey.keys(&format!("cat a.txt{ENTER}"))?;
    }
    journey.keys(&format!("echo fim{ENTER}"))?;
    in_view(&journey, "[data-continue]")?;
    hear(&journey, "terminou. bom dia", 2)?;
    hear(&journey, "feito: Ler o arquivo", 1)?;
    journey.chord(&[F2])?;
    journey.see("[data-continue]:focus")?;
    journey.chord(&[ENTER])?;
    journey.see("[data-lesson-finished] h2:focus")
}
