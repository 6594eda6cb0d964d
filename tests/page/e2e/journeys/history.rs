//! Time is the learner's: undo and redo, any earlier instant, and the ways that were left.

use crate::{open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER};
use serde_json::json;

#[test]
fn undone_or_left_behind_nothing_is_lost() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "echo um", "um")?;
    run(&journey, "echo mais", "mais")?;
    run(&journey, "echo dois", "dois")?;

    // Ctrl+Z on an empty prompt takes the last command back; another one begins another way.
    journey.chord(&[CONTROL, 'z'])?;
    journey.wait_until(&shows("dois", false))?;
    journey.chord(&[CONTROL, 'u'])?;
    run(&journey, "echo tres", "tres")?;
    ensure!(journey.script(&format!("return {}", shows("dois", false)), &json!([]))? == true);
    journey.click("[data-ways]")?;
    journey.screenshot("ways", 1366, 768)?;
    journey.click("[data-way]")?;
    journey.wait_until(&shows("dois", true))?;
    journey.wait_until(&shows("tres", false))?;

    // The timeline's start: a lab in which nothing was typed yet.
    let travel = "const line = document.querySelector('[data-travel]'); line.value = arguments[0]; \
        line.dispatchEvent(new InputEvent('input', { bubbles: true }))";
    journey.script(travel, &json!([0]))?;
    journey.wait_until("!!document.querySelector('[data-past-notice]')")?;
    journey.wait_until("!document.querySelector('.block[data-exit]')")?;
    journey.screenshot("past", 1366, 768)?;
    journey.click("[data-past-notice] [data-do]")?;
    journey.wait_until(&shows("dois", true))?;

    // Typing there begins a way of its own, and the present stays.
    journey.script(travel, &json!([0]))?;
    journey.wait_until("!!document.querySelector('[data-past-notice]')")?;
    run(&journey, "echo outro caminho", "outro caminho")?;
    journey.wait_until("!document.querySelector('[data-past-notice]')")?;
    journey.reload()?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "outro caminho")?;
    let errors = journey.console_errors()?;
    ensure!(errors.is_empty(), "the console says: {errors:?}");
    Ok(())
}

/// Whether a row of output is just this word.
fn shows(word: &str, wanted: bool) -> String {
    format!(
        "[...document.querySelectorAll('[role=log] .row')].some(r => r.textContent === '{word}') \
         === {wanted}"
    )
}

#[test]
fn the_work_travels_by_link_and_by_file() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=2 machines")?;
    run(&journey, "docker swarm init --advertise-addr 192.168.0.13", "Swarm initialized")?;
    run(&journey, "docker node ls", "Leader")?;
    let before = journey.text("[role=log]")?;
    journey.keep_downloads()?;
    // The menu gains a line when the page is ready to work offline, which would move its items.
    journey.wait_until("'offline' in document.documentElement.dataset")?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=file]")?;
    let file = journey.offered_text()?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=link]")?;
    journey.wait_until("!!document.querySelector('[data-link]')")?;
    let link = journey.script("return document.querySelector('[data-link]').value", &json!([]))?;
    let link = link.as_str().unwrap_or_default();
    ensure!(link.starts_with(journey.address()) && link.len() < 2000, "{link}");
    journey.screenshot("share", 1366, 768)?;

    // Somebody else: nothing is kept in that browser.
    let rest = link.get(journey.address().len()..).unwrap_or_default().to_owned();
    for by_file in [true, false] {
        open(&journey, crate::FIRST_SERVICE)?;
        journey.script("localStorage.clear()", &json!([]))?;
        if by_file {
            open(&journey, crate::FIRST_SERVICE)?;
            journey.drop_file("trabalho.json", file.as_bytes())?;
        } else {
            open(&journey, &rest)?;
        }
        journey.wait_for_text("[role=log] .row", "Leader")?;
        let now = journey.text("[role=log]")?;
        ensure!(now == before, "it is another lab:\n{now}\ninstead of\n{before}");
        ensure!(!journey.has("[data-notice]")?, "{}", journey.text(".notices")?);
    }
    // It goes on from there, and a reload keeps that.
    run(&journey, "docker node ls -q | wc -l", "1")?;
    journey.reload()?;
    journey.wait_for_text("[role=log] .row", "wc -l")?;

    // The link offers the lab as it was sent, and the changed copy stays.
    for _ in 0..2 {
        open(&journey, &rest)?;
        journey.wait_for_text("[role=log] .row", "wc -l")?;
        journey.press("[data-changed-copy] + [data-do]")?;
        let log = "document.querySelector('[role=log]').innerText";
        journey.wait_until(&format!("{log} === {}", json!(before)))?;
    }

    // A link that was cut on its way says so, and the page works.
    open(&journey, rest.get(..rest.len() / 2).unwrap_or_default())?;
    journey.wait_for_text("[data-notice]", "está incompleto")?;
    run(&journey, "echo segue", "segue")
}

#[test]
fn two_tabs_do_not_write_over_each_other() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "echo primeira", "primeira")?;
    let first = journey.another_tab()?;
    open(&journey, "?cluster=1 machine")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "primeira")?;
    run(&journey, "echo segunda", "segunda")?;

    journey.switch_to(&first)?;
    run(&journey, "echo de novo", "de novo")?;
    journey.wait_for_text("[data-notice]", "outra aba")?;
    journey.wait_until("document.querySelector('[data-saved]').dataset.saved === 'true'")?;
    // what the other tab did lies beside it
    journey.click("[data-notice] [data-do]")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "segunda")?;
    open(&journey, "?cluster=1 machine")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "de novo")?;
    Ok(())
}

#[test]
fn fifty_reloads_at_any_moment_lose_nothing() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    for turn in 0..50 {
        journey.type_into("[data-terminal-input]", &format!("echo {turn}{ENTER}"))?;
        journey.reload()?;
        // Now and then once more, before the page is there again.
        if turn % 5 == 0 {
            journey.reload()?;
        }
        journey.wait_until("!!document.querySelector('[data-terminal-input]')")?;
    }
    journey.wait_for_text("[role=log] .row:not(.wrap)", "49")?;
    let numbers = "[...document.querySelectorAll('[role=log] .row:not(.wrap):not(.pl)')] \
        .map(r => r.textContent).filter(t => /^[0-9]+$/.test(t)).join()";
    // What is far above is drawn when one goes up to it.
    journey.script("document.querySelector('[role=log]').scrollTop = -1e6", &json!([]))?;
    journey.wait_until(&format!("{numbers}.startsWith('0,')"))?;
    let seen = journey.script(&format!("return {numbers}"), &json!([]))?;
    let all: Vec<String> = (0..50).map(|n| n.to_string()).collect();
    ensure!(seen == all.join(",").as_str(), "it holds {seen}");
    Ok(())
}

#[test]
fn all_lessons_go_to_another_computer() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?licao=remover-gerente")?;
    run(&journey, "echo treze", "treze")?;
    open(&journey, "?licao=servico-e-convergencia")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Serviço")?;
    run(&journey, "echo seis", "seis")?;
    journey.keep_downloads()?;
    journey.click("[data-menu=share]")?;
    journey.type_into("[data-all-works] input", &format!("Ana Lima{ENTER}"))?;
    let file = journey.own_works()?;
    let all: serde_json::Value = serde_json::from_str(&file)?;
    let names: Vec<_> =
        all["works"].as_array().into_iter().flatten().map(|it| &it["name"]).collect();
    ensure!(names == ["Ana Lima"; 2], "{file}");

    // there, nothing but a beginning of the sixth lesson
    journey.script("localStorage.clear()", &json!([]))?;
    open(&journey, "?licao=servico-e-convergencia")?;
    run(&journey, "echo outra", "outra")?;
    journey.drop_file("enxame-ana-lima.json", file.as_bytes())?;
    journey.press("[data-reply=mine]")?;
    journey.wait_until("document.querySelector('[data-works]')?.dataset.works === '2'")?;
    open(&journey, "?licao=remover-gerente")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "treze")?;
    open(&journey, "?licao=servico-e-convergencia")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "outra")?;
    journey.click("[data-lesson-menu]")?;
    journey.press("[data-kept-works] > summary")?;
    journey.press("[data-work='servico-e-convergencia.md@2'] .item")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "seis")?;

    // A lesson that was only opened is no work: the file's becomes the learner's own.
    journey.script("localStorage.clear()", &json!([]))?;
    open(&journey, "?licao=servico-e-convergencia")?;
    journey.drop_file("enxame-ana-lima.json", file.as_bytes())?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "seis")?;
    journey.keep_downloads()?;
    journey.click("[data-menu=share]")?;
    journey.type_into("[data-all-works] input", &ENTER.to_string())?;
    let again = journey.offered_text()?;
    for lesson in ["servico-e-convergencia", "remover-gerente"] {
        ensure!(again.contains(&format!(r#""lesson":"{lesson}.md""#)), "{lesson} is missing");
    }
    Ok(())
}
