//! The way through the course: its home, its doors, its end and the certificate.

use crate::{in_view, keep_downloads, offered, open, see};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{ENTER, TAB};

#[test]
fn a_beginner_reaches_the_first_containers_in_two_clicks() -> Result<()> {
    for (width, height) in [(1366, 768), (390, 844)] {
        let journey = Journey::start()?;
        journey.viewport(width, height)?;
        open(&journey, "")?;
        journey.wait_until("document.querySelector('#prompt').value === 'docker node ls'")?;
        journey.click("[data-lesson-menu]")?;
        in_view(&journey, "[data-door='39-conteineres.md']")?;
        journey.click("[data-door='39-conteineres.md']")?;
        journey.wait_for_text("[data-pane=lesson] h1", "Os primeiros contêineres")?;
    }
    Ok(())
}

#[test]
fn a_lesson_is_found_by_keyboard_and_without_accents() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "")?;
    journey.type_into("[data-lesson-menu]", &ENTER.to_string())?;
    see(&journey, ".home h2:focus")?;
    journey.type_into("[data-search]", "perder QUORUM")?;
    journey.wait_until("document.querySelectorAll('[data-open-lesson]').length === 1")?;
    journey.keys(&format!("{TAB}{ENTER}"))?;
    journey.wait_for_text("[data-pane=lesson] h1", "Perder o quórum")
}

#[test]
fn the_last_lesson_leads_to_the_certificate() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?licao=38-projeto-final")?;
    journey.click("[data-show-time]")?;
    journey.click(".speed button:nth-of-type(4)")?;
    while !journey.has("[data-lesson-finished]")? {
        see(&journey, "[data-step-state=current]")?;
        journey.click("[data-solution-button]")?;
        see(&journey, "[data-show-me]")?;
        journey.click("[data-show-me]")?;
        crate::go_on(&journey)?;
        see(&journey, "[data-step-state=current], [data-lesson-finished]")?;
    }
    see(&journey, "[data-lesson-finished] h2:focus")?;
    journey.wait_for_text("[data-outcome]", "1 de 44")?;
    ensure!(!journey.has("[data-next-lesson]")?, "the course goes on behind its end");
    in_view(&journey, "[data-certificate]")?;
    journey.click("[data-certificate]")?;
    journey.wait_for_text(".certificate", "Projeto final")?;
    journey.type_into("[data-certify] input", &format!("Ana Lúcia{ENTER}"))?;
    journey.wait_for_text(".certificate .who", "Ana Lúcia")?;
    journey.wait_for_text(".certificate", "0h45")?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");

    // A teacher who counts the proof comes to the same code.
    let code = journey.text(".certificate h3")?;
    keep_downloads(&journey)?;
    journey.click("[data-proof]")?;
    let proof = offered(&journey)?;
    open(&journey, "?cluster=1 machine")?;
    crate::teachers_tool(&journey, "class")?;
    journey.drop_file("ana.json", proof.as_bytes())?;
    see(&journey, "[data-class=certificates]")?;
    keep_downloads(&journey)?;
    journey.click("[data-class=certificates]")?;
    ensure!(offered(&journey)?.contains(&code), "the teacher's sheet lacks {code}");
    Ok(())
}
