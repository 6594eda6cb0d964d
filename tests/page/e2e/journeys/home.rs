//! The way through the course: its home, its routes, its end and the certificate.

use crate::{in_view, open};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER, TAB};
use serde_json::json;

#[test]
fn the_first_screen_leads_to_the_hours_lesson_and_to_the_first_containers() -> Result<()> {
    for (width, height) in [(1366, 650), (360, 640)] {
        let journey = Journey::start()?;
        journey.viewport(width, height)?;
        open(&journey, "")?;
        in_view(&journey, "[data-door='conteineres.md']")?;
        in_view(&journey, "[data-door='servicos-em-uma-hora.md']")?;
        journey.wait_for_text("[data-door='servicos-em-uma-hora.md']", "em uma hora")?;
        journey.click("[data-door='servicos-em-uma-hora.md']")?;
        journey.wait_for_text("[data-pane=lesson] h1", "em uma hora")?;
    }
    Ok(())
}

#[test]
fn the_home_opens_on_the_lessons_of_the_course_page() -> Result<()> {
    const HOUR: &str = ".home li > [data-open-lesson='servicos-em-uma-hora.md']";
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    journey.goto("?tela=curso")?;
    journey.see("[data-simulator=here] .home")?;
    for part in ["[data-free-lab]", "[data-draw-night='2']", "[data-rehearsal-door]"] {
        in_view(&journey, part)?;
    }
    // It is the fifth lesson.
    in_view(&journey, "[data-open-lesson='conflito-de-porta.md']")?;
    for heading in ["Routing Mesh", "Criando Gerentes", "Raft na prática", "Restrição de Serviços"]
    {
        journey.wait_for_text("[data-listed-route]", heading)?;
    }
    journey.viewport(360, 640)?;
    for part in ["[data-go-on]", "[data-revise]", HOUR] {
        in_view(&journey, part)?;
    }
    journey.click(HOUR)?;
    journey.wait_for_text("[data-pane=lesson] h1", "em uma hora")
}

/// An error's page is the shortest lesson, and its fix is one command.
fn finish_short_lesson(journey: &Journey) -> Result<()> {
    journey.see("[data-step-state=current]")?;
    crate::run(journey, "docker swarm init --advertise-addr eth0", "Swarm initialized")?;
    crate::go_on(journey)?;
    journey.see("[data-lesson-finished]")
}

#[test]
fn only_a_new_start_clears_the_help_and_a_return_offers_the_next_lesson() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?licao=erro-could-not-choose-an-ip-address")?;
    // The first attempt's help stands in its record, and the second one's in its note.
    for is_helped in [true, true, false] {
        crate::more(&journey, "start")?;
        journey.wait_until("document.querySelector('#prompt').value === 'docker swarm init'")?;
        journey.keys(&ENTER.to_string())?;
        if is_helped {
            journey.press("[data-hint-button]")?;
            journey.see("[data-hint]")?;
            journey.click("[data-step-start]")?;
            journey.reload()?;
            journey.press("[data-simulator=here] #prompt")?;
            journey.chord(&[CONTROL, 'u'])?;
            crate::run(&journey, "docker swarm init", "could not choose")?;
        }
        finish_short_lesson(&journey)?;
        ensure!(journey.has("[data-unaided]")? != is_helped, "helped: {is_helped}");
    }
    journey.goto("")?;
    journey.see(".home [data-go-on]")?;
    journey.see("[data-open-lesson^=erro-could] [data-unaided]")
}

#[test]
fn a_route_has_its_own_next_lesson_and_shares_what_is_done() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "")?;
    journey.script("localStorage.setItem('enxame.progress', 'compose.md 9')", &json!([]))?;
    open(&journey, "")?;
    journey.click("[data-lesson-menu]")?;
    journey.wait_for_text("[data-listed-route]", "1 de 58 lições")?;
    journey.wait_for_text("[data-go-on]", "Visita guiada")?;
    journey.choose_route(0)?;
    journey.wait_for_text("[data-listed-route]", "1 de 12 lições")?;
    journey.wait_for_text("[data-go-on]", "Os primeiros contêineres")?;
    journey.reload()?;
    journey.press("[data-go-on]")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Uma stack em um servidor")?;

    // The route outlasts the visit, and spares the learner the lessons that it skips.
    open(&journey, "?licao=conexao-nao-segura")?;
    ensure!(!journey.has("[data-before]")?, "a skipped lesson is recommended");
    journey.click("[data-lesson-menu]")?;
    journey.wait_for_text("[data-route] :checked", "Um site no meu servidor")
}

#[test]
fn a_lesson_is_found_by_keyboard_and_without_accents() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "")?;
    journey.type_into("[data-lesson-menu]", &ENTER.to_string())?;
    journey.see(".home h2:focus")?;
    // These words stand only in the heading of a step.
    journey.type_into("[data-search]", "quem e quem")?;
    journey.see("[data-open-lesson='visita-guiada.md']")?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.keys("recuperar QUORUM")?;
    journey.see("li:first-child > [data-open-lesson='perder-o-quorum.md']")?;
    journey.keys(&format!("{TAB}{ENTER}"))?;
    journey.wait_for_text("[data-pane=lesson] h1", "Perder e recuperar o quórum")
}

#[test]
fn a_route_that_a_search_finds_is_chosen_with_its_lesson() -> Result<()> {
    let journey = Journey::start()?;
    journey.goto("?tela=curso")?;
    journey.see("[data-simulator=here] .home")?;
    journey.type_into("[data-search]", "herdei um swarm")?;
    journey.press("[data-found-route] [data-open-lesson='o-servico-nao-sobe.md']")?;
    journey.wait_for_text("[data-pane=lesson] h1", "O serviço não sobe")?;
    journey.click("[data-lesson-menu]")?;
    journey.wait_for_text("[data-route] :checked", "Herdei um swarm")
}

#[test]
fn the_last_lesson_leads_to_the_certificate() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?licao=projeto-do-zero")?;
    crate::more(&journey, "clock")?;
    journey.click(".speed button:nth-of-type(4)")?;
    while !journey.has("[data-lesson-finished]")? {
        journey.see("[data-step-state=current]")?;
        journey.click("[data-solution-button]")?;
        journey.see("[data-show-me]")?;
        journey.click("[data-show-me]")?;
        crate::go_on(&journey)?;
        journey.see("[data-step-state=current], [data-lesson-finished]")?;
    }
    journey.see("[data-lesson-finished] h2:focus")?;
    journey.wait_for_text("[data-outcome]", "1 de 58")?;
    ensure!(!journey.has("[data-next-lesson]")?, "the course goes on behind its end");
    in_view(&journey, "[data-certificate]")?;
    journey.see("[data-again='projeto-do-zero.md']")?;
    journey.keep_downloads()?;
    journey.click("[data-opens=down]")?;
    ensure!(journey.offered_text()?.contains("services:"), "the learner's folder lacks its stack");
    journey.click("[data-certificate]")?;
    journey.wait_for_text(".certificate", "Projeto final")?;
    journey.type_into("[data-certify] input", &format!("Ana Lúcia{ENTER}"))?;
    journey.press("[data-reply=rename]")?;
    journey.wait_for_text(".certificate .who", "Ana Lúcia")?;
    journey.wait_for_text(".certificate", "2h30")?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");

    // A teacher who grades the work file gets the same code.
    let code = journey.text(".certificate h3")?;
    journey.keep_downloads()?;
    journey.click("[data-proof]")?;
    let work_file = journey.offered_text()?;
    open(&journey, "?cluster=1 machine")?;
    journey.teachers_tool("class")?;
    journey.drop_file("ana.json", work_file.as_bytes())?;
    journey.see("[data-class=certificates]")?;
    journey.keep_downloads()?;
    journey.click("[data-class=certificates]")?;
    ensure!(journey.offered_text()?.contains(&code), "the teacher's sheet lacks {code}");
    journey.press("[data-part=verify] summary")?;
    let typed = format!("{}{ENTER}", code.trim_start_matches("Código "));
    journey.type_into("[data-part=verify] input", &typed)?;
    journey.wait_for_text("[data-verified] li", "Projeto final")
}

#[test]
fn a_former_address_opens_the_lessons_successor() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?licao=29-recuperar-o-cluster")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Perder e recuperar o quórum")?;
    journey.wait_until("location.href.endsWith('/perder-o-quorum.html')")
}

#[test]
fn a_incident_on_call_explains_its_cause_at_the_end_and_leads_to_another() -> Result<()> {
    const INCIDENT: &str = "document.querySelector('[data-pane=lesson]')?.dataset.lesson";
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "")?;
    journey.click("[data-lesson-menu]")?;
    journey.see("[data-draw-night]")?;
    journey.pick("[data-draw-night]")?;
    journey.wait_until(&format!("{INCIDENT}?.startsWith('plantao-')"))?;
    let first = journey.script(&format!("return {INCIDENT}"), &json!([]))?;
    journey.see("[data-terminal-input]")?;
    ensure!(!journey.text(".lesson")?.contains("O que aconteceu"), "{first} tells its cause");
    crate::more(&journey, "clock")?;
    journey.click(".speed button:nth-of-type(4)")?;
    journey.click("[data-solution-button]")?;
    journey.see("[data-show-me]")?;
    journey.click("[data-show-me]")?;
    crate::go_on(&journey)?;
    journey.wait_for_text("[data-lesson-finished]", "O que aconteceu")?;
    journey.see("#address")?;
    ensure!(!journey.has("[data-next-lesson]")?, "a night leads to a lesson");
    journey.pick("[data-draw-night]")?;
    journey.wait_until(&format!("{INCIDENT}?.startsWith('plantao-') && {INCIDENT} !== {first}"))?;
    journey.see("[data-step-state=current]")
}
