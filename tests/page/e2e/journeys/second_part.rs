//! The program comes in four parts. Until the second is there one can type, and nothing is lost,
//! also when it does not come at first. When not even the first comes, a sentence says so. Everyday
//! commands are answered before the third is there, and others bring it.

use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER, LEFT};
use serde_json::json;
use std::{env, fs, process};

const FIELD: &str = "[data-terminal-input=node1]";

/// On a device this slow the page copies the lab while a command runs.
const SLOW: u32 = 6;

/// Bytes a second; -1: as fast as it is.
fn speed(journey: &Journey, bytes: i64) -> Result<()> {
    let line = json!({
        "offline": false, "latency": 0, "downloadThroughput": bytes, "uploadThroughput": -1,
    });
    journey.devtools("Network.emulateNetworkConditions", &line).map(drop)
}

/// Opens the page, which was built in parts, at the terminal of node1.
fn open_node1(journey: &Journey) -> Result<()> {
    journey.goto("")?;
    journey.wait_until("!!document.querySelector('[data-ready]')")?;
    ensure!(journey.has("#rest")?, "this page has no second part (no #rest in its head)");
    journey.click("[role=tab][data-machine=node1]")?;
    journey.wait_until("!!document.querySelector('[data-terminal=node1]')")
}

#[test]
fn a_page_whose_scripts_are_refused_says_so() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["*/boot-*"])?;
    journey.goto("")?;
    // what is not shown has no text here
    journey.wait_until("document.querySelector('#late').innerText.includes('Recarregue')")?;
    journey.block(&[])?;
    open_node1(&journey)?;
    ensure!(!journey.has("#late")?, "the sentence stays though the program is there");
    Ok(())
}

#[test]
fn each_lesson_opens_by_its_link_before_the_simulator_has_come() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["*/rest-*"])?;
    let lessons = Journey::lessons()?;
    ensure!(lessons.len() > 40, "only these lessons were found: {lessons:?}");
    for lesson in lessons {
        journey.goto(&format!("?licao={lesson}"))?;
        journey.wait_until("document.querySelector('.crash, [data-step-state=current]')")?;
        ensure!(
            !journey.has(".crash")?,
            "{lesson} calls a function of a later part: `cargo xtask everyday` notes it"
        );
    }
    Ok(())
}

#[test]
fn a_first_command_is_answered_before_the_last_part_has_come() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["*/last-*"])?;
    open_node1(&journey)?;
    let typed = |line: &str| -> Result<()> {
        journey.click(FIELD)?;
        journey.chord(&[CONTROL, 'u'])?;
        journey.type_into(FIELD, &format!("{line}{ENTER}"))
    };
    typed("docker node ls")?;
    // A function that is new in this command's way is missing until it is noted.
    let answer = journey.wait_for_text("[data-terminal=node1]", "MANAGER STATUS");
    answer
        .context("no answer without the last part: `cargo xtask everyday` notes its functions")?;
    journey.wait_for_text(".coming", "Alguns comandos esperam")?;
    // The line is better now; a command that needs the last part brings it.
    journey.block(&[])?;
    typed("echo 6 7 | awk '{ print $1 * $2 }'")?;
    journey.wait_for_text("[data-terminal=node1]", "42")?;
    typed("echo '[6,7]' | jq -c 'map(. * 11)'")?;
    journey.wait_for_text("[data-terminal=node1]", "[66,77]")?;
    journey.wait_until("!document.querySelector('.coming')")
}

#[test]
fn a_part_that_did_not_come_is_asked_for_again() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["*/last-*"])?;
    open_node1(&journey)?;
    journey.wait_for_text(".coming", "Alguns comandos esperam")?;
    journey.script("return new Promise((done) => setTimeout(done, 500))", &json!([]))?;
    journey.block(&[])?;
    journey.wait_until("!document.querySelector('.coming')")
}

#[test]
fn a_service_runs_and_answers_without_the_part_for_the_inside_of_containers() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["*/inside-*"])?;
    journey.goto("?cluster=1 manager, 2 workers")?;
    journey.wait_until("!!document.querySelector('[data-rest=here]')")?;
    journey.slow_down(SLOW)?;
    let line = "docker service create --name web -p 80:80 nginx && curl -s localhost | grep h1";
    journey.type_into("#prompt", &format!("{line}{ENTER}"))?;
    journey.wait_for_text("[role=log]", "<h1>Welcome to nginx!</h1>")?;
    journey.slow_down(1)?;
    journey.block(&[])?;
    journey.type_into("#prompt", &format!("printf 'FROM nginx' | docker build -{ENTER}"))?;
    journey.wait_for_text("[role=log]", "Successfully built")
}

#[test]
fn the_command_that_waits_at_the_first_prompt_needs_no_last_part() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["*/last-*"])?;
    speed(&journey, 400_000)?;
    journey.slow_down(SLOW)?;
    journey.goto("")?;
    journey.wait_until("!!document.querySelector('#prompt')?.value")?;
    journey.type_into("#prompt", &ENTER.to_string())?;
    journey.wait_for_text("[role=log]", "MANAGER STATUS")?;
    journey.wander()?;
    ensure!(!journey.has(".crash")?, "the last part was called: `cargo xtask everyday` notes it");
    Ok(())
}

#[test]
fn a_function_that_is_missing_too_early_brings_all_parts_once() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&[])?;
    speed(&journey, 400_000)?;
    journey.goto("")?;
    journey.wait_until("!!document.querySelector('#prompt')")?;
    ensure!(!journey.has("[data-rest=here]")?, "the second part came too soon for this");
    // As the program's first part does (`split/write.rs`).
    journey.script("globalThis.later.absent()", &json!([]))?;
    speed(&journey, -1)?;
    journey.wait_until("!!document.querySelector('[data-rest=here]')")?;
    journey.click("[role=tab][data-machine=node1]")?;
    journey.click(FIELD)?;
    journey.chord(&[CONTROL, 'u'])?;
    journey.type_into(FIELD, &format!("docker node ls{ENTER}"))?;
    journey.wait_for_text("[data-terminal=node1]", "MANAGER STATUS")
}

#[test]
fn a_newer_page_that_came_during_the_first_visit_opens_by_trying_again() -> Result<()> {
    let copy = env::temp_dir().join(format!("enxame-newer-{}", process::id()));
    let journey = Journey::start_with_copy(&copy)?;
    let files = fs::read_dir(&copy)?.flatten().map(|file| file.file_name());
    let rest = files
        .filter_map(|name| name.into_string().ok())
        .find(|name| name.starts_with("rest-"))
        .context("this page has no second part")?;
    fs::remove_file(copy.join(&rest))?;
    open_node1(&journey)?;
    journey.wait_until("!!document.querySelector('[data-retry]')")?;

    // the newer page's second part has another name
    Journey::copy_page(&copy)?;
    let other = "rest-00000000000000aa.wasm";
    fs::rename(copy.join(&rest), copy.join(other))?;
    for file in ["index.html", "sw.js"] {
        let text = fs::read_to_string(copy.join(file))?;
        fs::write(copy.join(file), text.replace(&rest, other))?;
    }
    journey.click("[data-retry]")?;
    journey.wait_until("document.querySelector('[data-ready]')?.dataset.rest === 'here'")?;
    ensure!(journey.has(&format!("#rest[href$='{other}']"))?, "the older page was left open");
    fs::remove_dir_all(&copy).context("the copy of the page cannot be removed")
}

#[test]
fn before_the_second_part_one_can_type_and_nothing_is_lost() -> Result<()> {
    let journey = Journey::start()?;
    // From the first visit on: a second part that came once would have kept its new lab.
    journey.block(&["*/rest-*"])?;
    open_node1(&journey)?;

    journey.wait_until("!!document.querySelector('[data-rest-failed] [data-retry]')")?;
    ensure!(journey.text("[data-rest-failed]")?.contains("O simulador não carregou"));
    // The typed line takes the place of the command that waits at the prompt.
    journey.type_into(FIELD, &format!("echo um doiss{LEFT}{LEFT}"))?;
    journey.chord(&[CONTROL, 'k'])?;
    journey.wait_until(&format!("document.querySelector('{FIELD}').value === 'echo um doi'"))?;
    journey.type_into(FIELD, &format!("s{ENTER}"))?;
    journey.wait_for_text("[role=log] .k", "echo um dois")?;
    journey.wait_until("document.querySelector('[data-terminal]').dataset.busy === 'true'")?;
    journey.type_into(FIELD, "hostname")?;
    journey.wait_until(&format!("document.querySelector('{FIELD}').value === 'hostname'"))?;

    speed(&journey, 500_000)?;
    journey.block(&[])?;
    journey.click("[data-retry]")?;
    journey.wait_until("!document.querySelector('[data-rest-failed]')")?;
    journey.wait_for_text("[data-rest-status]", "sua ação será executada")?;
    journey.wait_until("parseInt(document.querySelector('.rest .tn')?.textContent) > 1")?;
    journey.wait_until("document.querySelector('[data-ready]').dataset.rest === 'here'")?;
    speed(&journey, -1)?;
    journey.wait_until("document.querySelector('[data-terminal]').dataset.busy === 'false'")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "um dois")?;
    journey.wait_until(&format!("document.querySelector('{FIELD}').value === 'hostname'"))?;
    journey.type_into(FIELD, &ENTER.to_string())?;
    journey.wait_until(
        "[...document.querySelectorAll('[role=log] .row')].some(r => r.textContent === 'node1')",
    )?;

    // kept work comes with the second part, and is not mistaken for a new lab
    journey.block(&["*/rest-*"])?;
    open_node1(&journey)?;
    journey.wait_until("!!document.querySelector('[data-retry]')")?;
    ensure!(!journey.has("[data-step-state=current]")?, "a step is shown that may be another");
    ensure!(!journey.has(".block")?, "the terminal shows what may be otherwise");
    journey.type_into(FIELD, &format!("echo segunda{ENTER}"))?;
    journey.block(&[])?;
    journey.click("[data-retry]")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "segunda")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "um dois")?;
    ensure!(journey.has("[data-step-state=current]")?);
    Ok(())
}
