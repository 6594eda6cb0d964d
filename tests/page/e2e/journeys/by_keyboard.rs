//! Lessons without a mouse: what is reached by Tab, and done by Enter.

use crate::in_view;
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, DOWN, ENTER, ESCAPE, F2, LEFT, RIGHT, SHIFT, TAB, UP};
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
    let heard = journey.hear(words, times)?;
    ensure!(heard.matches(words).count() == times, "{heard}");
    Ok(())
}

#[test]
fn a_step_is_played_without_a_mouse() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    journey.listen()?;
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
    // WCAG 3.2.2: the choice that ends the step keeps the focus.
    journey.see("[data-continue]")?;
    journey.settle();
    journey.see("[data-answered=true] [value=c]:checked:focus")?;
    journey.chord(&[ENTER])?;
    journey.see("[data-continue]:focus")
}

#[test]
fn a_right_answer_leads_to_the_next_open_question_and_a_wrong_one_stays() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    crate::open(&journey, "?licao=visita-guiada")?;
    crate::run(&journey, "docker node ls", "Leader")?;
    journey.chord(&[F2])?;
    journey.see(".ask:nth-of-type(1) input:focus")?;
    journey.keys(&format!("node3{ENTER}"))?;
    journey.see("[data-wrong] input:focus")?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.keys(&format!("node1{ENTER}"))?;
    journey.see(".ask:nth-of-type(2) input:focus")?;
    journey.keys(&format!("2{ENTER}"))?;
    journey.see("[data-continue]:focus")
}

#[test]
fn a_wrapped_recalled_command_and_a_dead_terminal_are_said_once() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    journey.listen()?;
    crate::open(&journey, "?cluster=1 manager, 1 worker")?;
    let long = format!("true {}fim-da-linha", "palavra ".repeat(22));
    journey.type_into("#prompt", &format!("{long}{ENTER}"))?;
    let end = journey.hear("terminou", 1)?;
    ensure!(end.len() < 60, "the command is repeated: {end}");
    crate::run(&journey, "echo curto", "curto")?;
    hear(&journey, "echo curto", 1)?;
    journey.chord(&[UP])?;
    journey.chord(&[UP])?;
    hear(&journey, &long, 1)?;
    journey.chord(&[CONTROL, 'u'])?;
    journey.keys(&format!("desligar node1{ENTER}"))?;
    hear(&journey, "node1 está desligado", 1)?;
    hear(&journey, "echo curto", 1)?;
    journey.wait_until("!document.querySelector('[data-spoken]').textContent")
}

#[test]
fn the_keyboard_reaches_a_columns_meaning_and_output_is_marked_as_english() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1920, 1080)?;
    crate::open(&journey, "?cluster=1 manager")?;
    crate::run(&journey, "docker node ls; docker nada", "Leader")?;
    back_to(&journey, ".col")?;
    journey.chord(&[RIGHT])?;
    ensure!(journey.text(".col[data-help]:focus")?.trim() == "HOSTNAME");
    journey.see(".log [role=cell]:lang(en)")?;
    journey.see(".log .row.e:lang(en)")?;
    journey.see(".log [data-meaning]:lang(pt)")
}

#[test]
fn keys_outside_a_field_can_be_kept_from_the_terminal() -> Result<()> {
    let journey = Journey::start()?;
    crate::open(&journey, "?cluster=1 machine")?;
    for wanted in ["", "x"] {
        journey.click("[data-menu=help]")?;
        journey.click("[name=type-anywhere]")?;
        journey.reload()?;
        journey.see("[data-simulator=here] #prompt:focus")?;
        journey.type_into("[data-menu=help]", "x")?;
        let value = journey.script("return document.querySelector('#prompt').value", &json!([]))?;
        ensure!(value == wanted, "the prompt has {value}");
    }
    Ok(())
}

#[test]
fn clicks_alone_resize_the_panes() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    crate::open(&journey, crate::FIRST_SERVICE)?;
    let [left, top, ..] = journey.place(".term")?;
    journey.click("[data-menu=more]")?;
    journey.click("[data-resize] :last-child")?;
    journey.click("[data-resize] + [data-resize] :last-child")?;
    let [new_left, new_top, ..] = journey.place(".term")?;
    ensure!(new_left > left + 40 && new_top < top - 40, "{left}, {top} to {new_left}, {new_top}");
    Ok(())
}

const WITH_EDITOR: &str = "## Um\nEscreva:\n```text\nbom dia\n```\n\
    ```open\nnode1:/root/a.txt\n```\n\
    ```check\nstep um\noutput \"cat a.txt\" ~ \"*bom dia*\" as \"Ler o arquivo\"\n\
    ran \"echo fim\" as \"Terminar\"\n```\n```solution\nroot@node1 $ echo fim\n```\n";

#[test]
fn a_lesson_with_an_editor_is_played_and_heard_at_twice_the_size() -> Result<()> {
    let journey = crate::teach(WITH_EDITOR)?;
    journey.listen()?;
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
