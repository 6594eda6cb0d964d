//! A teacher records an exercise without typing a check. Then she tries it as a student, first in a
//! wrong way and then in a right one that is not her own.

use crate::{in_view, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;
use serde_json::json;

const CREATE: &str = "docker service create --name site --replicas 5 nginx";

/// Opens the recorder from a lesson, which gives three managers and two workers.
fn begin() -> Result<Journey> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, crate::FIRST_SERVICE)?;
    journey.teachers_tool("record")?;
    journey.see("[data-record=start]:enabled")?;
    Ok(journey)
}

fn press(journey: &Journey, button: &str) -> Result<()> {
    journey.press(&format!("[data-record={button}]:enabled"))
}

fn run_on(journey: &Journey, machine: &str, line: &str, printed: &str) -> Result<()> {
    journey.press(&format!(".tab[data-machine={machine}]"))?;
    run(journey, line, printed)
}

/// Like [`run_on`], for a line whose output is not known, or that has none.
fn enter_on(journey: &Journey, machine: &str, line: &str) -> Result<()> {
    journey.press(&format!(".tab[data-machine={machine}]"))?;
    journey.type_into(&format!("[data-terminal-input={machine}]"), &format!("{line}{ENTER}"))
}

/// Ends the step, which must offer this sentence with a tick, and writes its text.
fn end_step(journey: &Journey, sentence: &str, text: &str) -> Result<()> {
    press(journey, "end")?;
    journey.wait_for_text(".take :checked + span", sentence)?;
    journey.type_into(".take .words:last-child textarea", text)
}

fn has_fields(journey: &Journey, texts: &[&str]) -> Result<()> {
    let all = "return [...document.querySelectorAll('.recorder textarea')].map((one) => one.value)";
    let shown = journey.script(all, &json!([]))?;
    ensure!(shown == json!(texts), "the fields hold {shown}");
    Ok(())
}

fn validate(journey: &Journey) -> Result<()> {
    press(journey, "prove")?;
    journey.see("[data-record=try]")?;
    let said = journey.text(".recorder [role=status]")?;
    ensure!(journey.has(".found .c-ok")? && !journey.has(".found .finding")?, "{said}");
    Ok(())
}

fn try_as_student(journey: &Journey) -> Result<()> {
    press(journey, "try")?;
    journey.see("[data-step-state=current]")?;
    journey.settle();
    Ok(())
}

/// Gives a wrong way the time to pass, which it must not.
fn is_refused(journey: &Journey) -> Result<()> {
    run_on(journey, "worker2", "sleep 25; echo $((40 + 2))s", "42s")?;
    ensure!(!journey.has(PASSED)?, "a wrong way has passed");
    Ok(())
}

const PASSED: &str = ":is([data-continue], [data-lesson-finished])";

#[test]
fn a_workers_error_is_recorded() -> Result<()> {
    let journey = begin()?;
    journey.screenshot("recorder-prepare", 1366, 650)?;
    press(&journey, "start")?;
    press(&journey, "end")?;
    journey.wait_for_text(".recorder .c-err", "Ainda não aconteceu nada")?;
    journey.type_into(".recorder textarea", "Só o gerente")?;
    run_on(&journey, "worker1", "docker node ls", "not a swarm manager")?;
    end_step(&journey, "deu erro em um trabalhador", "Liste os nós em um trabalhador.")?;
    has_fields(&journey, &["Só o gerente", "", "", "Liste os nós em um trabalhador."])?;
    validate(&journey)?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:#?}");

    try_as_student(&journey)?;
    journey.wait_for_text("[data-pane=lesson]", "Liste os nós em um trabalhador.")?;
    run_on(&journey, "manager1", "docker node ls", "Leader")?;
    run_on(&journey, "worker2", "docker node ls --nada", "unknown flag")?;
    ensure!(!journey.has(PASSED)?, "another error has passed");
    run(&journey, "docker node list", "not a swarm manager")?;
    journey.see(PASSED)?;

    // The recording outlives the page, and goes on in its own lab.
    open(&journey, crate::FIRST_SERVICE)?;
    journey.teachers_tool("record")?;
    journey.see(".take :checked:enabled")?;
    journey.type_into(".take textarea", "Erre")?;
    run_on(&journey, "manager1", "docker node promote worker1", "promoted")?;
    press(&journey, "end")?;
    journey.wait_for_text(".take + .take :checked + span", "O worker1 é gerente")?;
    has_fields(&journey, &["Só o gerente", "", "Erre", "Liste os nós em um trabalhador.", "", ""])?;
    journey.type_into(".take + .take .words:last-child textarea", "Promova o worker1.")?;
    validate(&journey)?;
    journey.keep_downloads()?;
    press(&journey, "hand-out")?;
    journey.press("[data-hand-out=file]")?;
    let text = journey.offered_text()?;
    ensure!(text.contains("id: so-o-gerente") && text.contains("Liste os nós"), "{text}");
    journey.wait_until("document.querySelector('[data-link]')?.value.includes('#l1.')")
}

#[test]
fn a_converged_service_is_recorded() -> Result<()> {
    let journey = begin()?;
    press(&journey, "start")?;
    run(&journey, CREATE, "converged")?;
    end_step(&journey, "tem 5 réplicas em execução", "Crie `site` com cinco réplicas de `nginx`.")?;
    journey.screenshot("recorder-step", 1366, 650)?;
    validate(&journey)?;

    try_as_student(&journey)?;
    run_on(&journey, "manager2", "docker service create --name site nginx:latest", "converged")?;
    is_refused(&journey)?;
    run_on(&journey, "manager3", "docker service scale site=5", "scaled")?;
    journey.see(PASSED)?;

    journey.click("[data-write=text]")?;
    press(&journey, "edit")?;
    journey.wait_for_text(".writer h2", "nova-licao.md")?;
    journey.wait_until("document.querySelector('textarea').value.includes('replicas == 5/5')")
}

#[test]
fn an_election_is_recorded() -> Result<()> {
    let journey = begin()?;
    press(&journey, "start")?;
    enter_on(&journey, "manager2", "desligar manager1")?;
    end_step(&journey, "Outro gerente é o líder", "Tire o líder do ar.")?;
    validate(&journey)?;
    journey.screenshot("recorder-proven", 1920, 1080)?;

    try_as_student(&journey)?;
    enter_on(&journey, "manager2", "desligar worker1")?;
    is_refused(&journey)?;
    enter_on(&journey, "manager1", "systemctl stop docker")?;
    journey.see(PASSED)
}

#[test]
fn a_drain_is_recorded() -> Result<()> {
    let journey = begin()?;
    run(&journey, CREATE, "converged")?;
    press(&journey, "start")?;
    run(&journey, "docker node update --availability drain worker1", "worker1")?;
    end_step(&journey, "O worker1 está em drain", "Esvazie o worker1 sem parar o `site`.")?;
    journey.wait_for_text(".take :checked + span", "5 réplicas em execução fora do worker1")?;
    validate(&journey)?;
    journey.viewport(390, 844)?;
    journey.click("[data-open-tab=lesson]")?;
    in_view(&journey, "[data-record=try]")?;
    journey.screenshot("recorder-phone", 390, 844)?;
    journey.viewport(1366, 650)?;

    try_as_student(&journey)?;
    run_on(&journey, "manager1", "docker node update --availability pause worker1", "worker1")?;
    is_refused(&journey)?;
    let by_id = "docker node update $(docker node ls -qf name=worker1) --availability=drain";
    enter_on(&journey, "manager3", by_id)?;
    journey.see(PASSED)
}

#[test]
fn a_recording_outlives_its_trial_although_the_storage_is_full() -> Result<()> {
    let journey = begin()?;
    crate::settings::deny_database(&journey)?;
    journey.reload()?;
    press(&journey, "start")?;
    run_on(&journey, "worker1", "docker node ls", "not a swarm manager")?;
    journey.script(crate::settings::FILL, &json!([]))?;
    end_step(&journey, "deu erro em um trabalhador", "Liste os nós.")?;
    journey.wait_for_text(".recorder", "não tem espaço")?;
    press(&journey, "prove")?;
    try_as_student(&journey)?;
    journey.click("[data-write=text]")?;
    journey.see(".take :checked:enabled")?;
    has_fields(&journey, &["", "", "", "Liste os nós."])?;
    journey.reload()?;
    journey.see(".take :checked:enabled")?;
    has_fields(&journey, &["", "", "", "Liste os nós."])
}

fn press_in(journey: &Journey, step: &str, button: &str) -> Result<()> {
    journey.press(&format!("[data-step={step}] [data-record={button}]:enabled"))
}

#[test]
fn a_saved_lesson_is_changed_and_the_recording_before_it_stays() -> Result<()> {
    let by_hand = crate::teachers_file("by-hand.md")?;
    let journey = begin()?;
    press(&journey, "start")?;
    journey.see(".recorder textarea:enabled")?;
    journey.type_into(".recorder textarea", "A anterior")?;
    journey.drop_file("a-mao.md", by_hand.as_bytes())?;
    press_in(&journey, "copie", "insert")?;
    journey.wait_for_text(".recorder [role=status]", "antes do 2")?;
    journey.settle();
    run(&journey, "docker volume create extra; docker volume ls", "DRIVER")?;
    journey.reload()?;
    press(&journey, "end")?;
    journey.see("[data-record=try]")?;
    journey.type_into("[data-step=passo-1] .words:last-child textarea", "Crie um **volume**.")?;
    journey.wait_for_text("[data-step=passo-1] .preview b", "volume")?;
    journey.wait_for_text("[data-step=passo-1] .unnamed", "extra")?;

    press_in(&journey, "copie", "remove")?;
    journey.wait_for_text(".found .finding", "P203")?;
    press(&journey, "restore")?;
    journey.see(".found .c-ok")?;
    journey.keep_downloads()?;
    press(&journey, "hand-out")?;
    journey.press("[data-hand-out=file]")?;
    let text = journey.offered_text()?;
    let lost = Vec::from_iter(by_hand.lines().filter(|line| !text.contains(line)));
    ensure!(lost == ["## 2. Copie", "## 3. Apague"] && text.contains("create extra"), "{text}");
    journey.click("dialog [data-close]")?;

    journey.press("details:has([data-record=resume]) > summary")?;
    press(&journey, "resume")?;
    journey.wait_until("document.querySelector('.recorder textarea')?.value == 'A anterior'")?;
    journey.drop_file("a-mao.md", by_hand.replace("```console", "```text").as_bytes())?;
    journey.wait_for_text(".writer h2", "a-mao.md")?;
    journey.wait_for_text("body", "Faltam soluções")
}
