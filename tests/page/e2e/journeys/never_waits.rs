//! The page never waits for the simulator. One can type while that is on its way or computes, and
//! nothing is lost, also when a part does not come at first. When not even the page comes, a
//! sentence says so.

use crate::{open, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER, LEFT};
use serde_json::json;
use std::{env, fs, process};

const FIELD: &str = "[data-terminal-input=node1]";
const ROWS: &str = "[role=log] .row:not(.wrap)";

/// In the addresses of the simulator's first part, and of the two behind it.
const FIRST: &str = "/simulator.0-";
const SECOND: &str = "/simulator.1-";
const THIRD: &str = "/simulator.2-";
/// Common commands of the client need only the small parts before this one.
const BEHIND_COMMANDS: &str = "/simulator.7-";
/// The deferred part of the page's own program.
const DEFERRED: &str = "/deferred-";

/// No opening of the course runs this, so it needs a later part.
const RARE: &str = "echo '[6,7]' | jq -c 'map(. * 11)'";

/// Opens the page, which was built in parts, at the terminal of node1.
fn open_node1(journey: &Journey) -> Result<()> {
    journey.goto("")?;
    journey.see("[data-ready]")?;
    ensure!(journey.has(".part + .part")?, "this page's simulator is not in parts");
    journey.click("[role=tab][data-machine=node1]")?;
    journey.see("[data-terminal=node1]")
}

fn field_holds(journey: &Journey, text: &str) -> Result<()> {
    journey.wait_until(&format!("document.querySelector('{FIELD}').value === '{text}'"))
}

/// Typing and the menus work.
fn still_answers(journey: &Journey) -> Result<()> {
    journey.type_into(FIELD, &format!("echo um doiss{LEFT}{LEFT}"))?;
    journey.chord(&[CONTROL, 'k'])?;
    field_holds(journey, "echo um doi")?;
    journey.click("[data-lesson-menu]")?;
    journey.see("[data-free-lab]")?;
    journey.click("[data-to-lab]")?;
    journey.click(FIELD)
}

#[test]
fn a_page_whose_scripts_are_refused_says_so() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["/boot-"]);
    journey.goto("")?;
    // what is not shown has no text here
    journey.wait_until("document.querySelector('#late').innerText.includes('Recarregue')")?;
    journey.block(&[]);
    open_node1(&journey)?;
    ensure!(!journey.has("#late")?, "the sentence stays though the program is there");
    Ok(())
}

#[test]
fn the_lab_goes_on_while_a_teachers_screen_waits_for_its_code() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&[DEFERRED]);
    open_node1(&journey)?;
    journey.click("[data-lesson-menu]")?;
    journey.click("[data-teachers]")?;
    journey.wait_for_text(".no-network", "a conexão caiu")?;
    journey.click("[data-to-lab]")?;
    run(&journey, "echo $((6 * 7))", "42")?;
    journey.block(&[]);
    journey.wait_until("!document.querySelector('.no-network, .downloading')")?;
    journey.settle();
    ensure!(journey.has(FIELD)?, "the late screen has replaced the lab");
    journey.click("[data-lesson-menu]")?;
    journey.click("[data-teachers]")?;
    journey.see("[data-teach=write]")?;
    ensure!(!journey.has(".crash")?, "{}", journey.text(".crash")?);
    Ok(())
}

/// Every build has the tools' texts in a file of their own.
const TOOLS: &str = ".tools.txt";

#[test]
fn a_slow_screen_says_that_it_is_coming_and_does_not_replace_a_later_choice() -> Result<()> {
    let journey = Journey::start()?;
    journey.hold(Some(TOOLS));
    journey.goto("?tela=curso")?;
    journey.press("[data-teachers]")?;
    journey.wait_for_text(".downloading", "Baixando")?;
    journey.click("[data-draw-night]")?;
    journey.see("[data-lesson^=plantao]")?;
    journey.hold(None);
    journey.wait_until("texts.files['texts/pt.tools.txt']")?;
    journey.settle();
    ensure!(journey.has("[data-lesson^=plantao]")?, "the late screen has replaced the incident");
    Ok(())
}

#[test]
fn a_screen_that_the_host_no_longer_has_offers_a_reload() -> Result<()> {
    let journey = Journey::start()?;
    // The page asks once more, past the browser's cache.
    for _ in 0..2 {
        journey.refuse_once(TOOLS, 404, "");
    }
    journey.goto("?tela=curso")?;
    journey.see(".home")?;
    journey.script("document.querySelector('.home h2').className = 'gone'", &json!([]))?;
    journey.click("[data-teachers]")?;
    journey.wait_for_text(".strip.gone", "versão nova")?;
    journey.see(".strip.gone button")
}

#[test]
fn each_lesson_opens_by_its_link_before_the_simulator_has_come() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&[FIRST]);
    let lessons = Journey::lessons()?;
    ensure!(lessons.len() > 40, "only these lessons were found: {lessons:?}");
    for lesson in lessons {
        journey.goto(&format!("?licao={lesson}"))?;
        journey.see(".crash, .app:has([data-lesson] h1) [data-terminal-input]")?;
        ensure!(!journey.has(".crash")?, "{lesson}: {}", journey.text(".crash")?);
    }
    Ok(())
}

#[test]
fn a_lessons_text_stays_beside_the_prompt_until_the_simulator_has_read_it() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&[FIRST, "/sw.js"]);
    journey.goto("visita-guiada.html")?;
    journey.wait_for_text("[data-pane=lesson] .stand-in", "Quem é quem")?;
    field_holds(&journey, "docker node ls")?;
    journey.block(&[]);
    journey.wait_for_text("[data-step-state=current]", "Quem é quem")?;
    ensure!(!journey.has(".stand-in")?, "the lesson stands there twice");
    Ok(())
}

#[test]
fn first_commands_need_only_the_first_parts_and_a_rare_one_waits_for_its_own() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&[SECOND, ".later.txt"]);
    open(&journey, "")?;
    run(&journey, "docker node ls", "MANAGER STATUS")?;
    journey.block(&[THIRD, ".later.txt"]);
    run(&journey, "docker service ls", "REPLICAS")?;
    journey.block(&[BEHIND_COMMANDS, ".later.txt"]);
    run(&journey, "docker service inspect --pretty site", "Service Mode:")?;
    run(&journey, "docker node inspect --pretty self", "Hostname:")?;
    journey.type_into(FIELD, &format!("{RARE}{ENTER}"))?;
    journey.wait_for_text("[data-simulator-failed]", "O simulador não carregou")?;
    still_answers(&journey)?;
    journey.type_into(FIELD, &format!("s{ENTER}"))?;
    journey.block(&[]);
    journey.wait_for_text(ROWS, "[66,77]")?;
    journey.wait_for_text(ROWS, "um dois")?;
    ensure!(!journey.has("[data-simulator-failed], .crash")?);
    Ok(())
}

#[test]
fn a_look_around_in_a_lesson_is_answered_before_the_later_texts_have_come() -> Result<()> {
    let journey = Journey::start()?;
    journey.hold(Some(".later.txt"));
    open(&journey, "?licao=servico-e-convergencia")?;
    run(&journey, "docker node ls", "MANAGER STATUS")?;
    journey.hold(None);
    Ok(())
}

#[test]
fn a_part_that_did_not_come_is_asked_for_again_and_the_page_is_then_kept() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&[SECOND]);
    open(&journey, "")?;
    journey.script("return new Promise((done) => setTimeout(done, 1000))", &json!([]))?;
    ensure!(!journey.has("[data-offline], [data-simulator-failed]")?);
    journey.block(&[]);
    journey.see("html[data-offline]")
}

#[test]
fn a_newer_page_that_came_during_the_first_visit_opens_by_a_reload() -> Result<()> {
    let copy = env::temp_dir().join(format!("enxame-newer-{}", process::id()));
    let journey = Journey::start_with_copy(&copy)?;
    let files = fs::read_dir(&copy)?.flatten().map(|file| file.file_name());
    let part = files
        .filter_map(|name| name.into_string().ok())
        .find(|name| name.starts_with(&FIRST[1..]))
        .context("this page has no simulator")?;
    fs::remove_file(copy.join(&part))?;
    open_node1(&journey)?;
    journey.see("[data-reload]")?;

    // The newer page's part has another name.
    let other = "simulator.0-00000000000000aa.wasm";
    let built = env::var("ENXAME_PAGE").context("no page")?;
    fs::copy(format!("{built}/{part}"), copy.join(other))?;
    for file in ["index.html", "visita-guiada.html", "sw.js"] {
        let text = fs::read_to_string(copy.join(file))?;
        fs::write(copy.join(file), text.replace(&part, other))?;
    }
    journey.click("[data-reload]")?;
    journey.see("[data-simulator=here]")?;
    ensure!(journey.has(&format!(".part[href$='{other}']"))?, "the older page was left open");
    fs::remove_dir_all(&copy).context("the copy of the page cannot be removed")
}

#[test]
fn before_the_simulator_has_come_one_can_type_and_nothing_is_lost() -> Result<()> {
    let journey = Journey::start()?;
    // The service worker would bring the part all the same.
    journey.block(&[FIRST, "/sw.js"]);
    open_node1(&journey)?;
    journey.wait_for_text("[data-simulator-failed]", "O simulador não carregou")?;
    // The typed line takes the place of the command that waits at the prompt.
    still_answers(&journey)?;
    journey.type_into(FIELD, &format!("s{ENTER}"))?;
    journey.wait_for_text("[role=log] .k", "echo um dois")?;
    journey.see("[data-terminal=node1][data-busy=true]")?;
    journey.type_into(FIELD, "hostname")?;
    field_holds(&journey, "hostname")?;

    journey.limit_line(Some((500_000, 0)));
    journey.block(&["/sw.js"]);
    journey.wait_for_text("[data-simulator-status]", "sua ação será executada")?;
    journey.wait_until("parseInt(document.querySelector('.loading .tn')?.textContent) > 1")?;
    journey.limit_line(None);
    journey.wait_for_text(ROWS, "um dois")?;
    field_holds(&journey, "hostname")?;
    journey.type_into(FIELD, &ENTER.to_string())?;
    journey.wait_until(
        "[...document.querySelectorAll('[role=log] .row')].some(r => r.textContent === 'node1')",
    )?;

    // Kept work comes with the simulator, and is not mistaken for a new lab.
    journey.block(&[FIRST, "/sw.js"]);
    open_node1(&journey)?;
    journey.see("[data-simulator-failed]")?;
    ensure!(!journey.has("[data-step-state=current]")?, "a step is shown that may be another");
    ensure!(!journey.has(".block")?, "the terminal shows what may be otherwise");
    journey.type_into(FIELD, &format!("echo segunda{ENTER}"))?;
    // A line that was never answered outlives a reload, and runs once.
    open_node1(&journey)?;
    journey.wait_for_text("[role=log] .k", "echo segunda")?;
    journey.block(&[]);
    journey.wait_for_text(ROWS, "segunda")?;
    open_node1(&journey)?;
    journey.wait_for_text(ROWS, "segunda")?;
    ensure!(journey.text("[role=log]")?.matches("echo segunda").count() == 1);
    journey.wait_for_text(ROWS, "um dois")?;
    ensure!(journey.has("[data-step-state=current]")?);
    Ok(())
}

#[test]
fn a_late_simulator_returns_to_the_terminal_of_the_work_unless_one_was_chosen() -> Result<()> {
    const LESSON: &str = "?licao=servico-e-convergencia";
    let tab = |machine: &str| format!("[role=tab][data-machine={machine}]");
    let journey = Journey::start()?;
    journey.block(&["/sw.js"]);
    open(&journey, LESSON)?;
    journey.click(&tab("node2"))?;
    run(&journey, "expr 40 + 2", "42")?;

    for chosen in [None, Some("node3")] {
        journey.hold(Some(FIRST));
        journey.goto(LESSON)?;
        journey.see("[data-terminal=node1]")?;
        if let Some(machine) = chosen {
            journey.click(&tab(machine))?;
        }
        journey.hold(None);
        journey.see("[data-step-state=current]")?;
        journey.settle();
        journey.see(&format!("{}[aria-selected=true]", tab(chosen.unwrap_or("node2"))))?;
    }
    Ok(())
}

#[test]
fn a_loop_without_an_end_lets_one_type_and_is_stopped_by_ctrl_c() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    journey.type_into(FIELD, &format!("while true; do :; done{ENTER}"))?;
    still_answers(&journey)?;
    journey.see("[data-busy=true]")?;
    journey.chord(&[CONTROL, 'c'])?;
    run(&journey, "echo status $?", "status 130")
}

/// Makes the worker compute for ever once it has told of an act with `Enter`, as it would with a
/// command that never yields.
const SPIN: &str = "const post = host.post; host.post = (bytes) => { post(bytes); \
    const told = new TextDecoder().decode(bytes); \
    host.armed ||= told.includes('trava'); \
    if (host.armed && told.includes('\"Enter\"')) for (;;); };";

#[test]
fn a_simulator_that_is_stuck_is_ended_and_the_work_goes_on_without_its_last_command() -> Result<()>
{
    let copy = env::temp_dir().join(format!("enxame-stuck-{}", process::id()));
    let journey = Journey::start_with_copy(&copy)?;
    let files = fs::read_dir(&copy)?.flatten().map(|file| file.path());
    let script = files.into_iter().find(|path| path.to_string_lossy().contains("worker-"));
    let script = script.context("this page has no worker")?;
    fs::write(&script, fs::read_to_string(&script)? + SPIN)?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "echo antes", "antes")?;
    for by_key in [true, false] {
        journey.chord(&[CONTROL, 'u'])?;
        journey.type_into(FIELD, "echo ")?;
        journey.script(
            "const field = document.querySelector('#prompt'); field.value += 'trava'; \
             field.dispatchEvent(new InputEvent('input', { bubbles: true }))",
            &json!([]),
        )?;
        journey.type_into(FIELD, &ENTER.to_string())?;
        journey.see("[data-break-off]")?;
        still_answers(&journey)?;
        if by_key {
            journey.chord(&[CONTROL, 'c'])?
        } else {
            journey.click("[data-break-off]")?
        }
        journey.wait_for_text("[data-notice]", "ficou guardado à parte")?;
        field_holds(&journey, "echo trava")?;
        journey.wait_for_text(ROWS, "antes")?;
        ensure!(!journey.has("[data-break-off], [data-busy=true]")?);
    }
    fs::remove_dir_all(&copy).context("the copy of the page cannot be removed")
}
