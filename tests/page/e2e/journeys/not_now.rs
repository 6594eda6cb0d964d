//! Storage that fails is not storage that is empty: what cannot be read now is said, and is there
//! when it can be read again. And files are opened with a button.

use crate::settings::FILL;
use crate::{open, run, typed};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER};
use serde_json::json;
use std::{env, fs, process};

/// While `window.silent`, the browser's database throws as Safari's does for a page that was away.
const THROWS: &str = "const real = IDBDatabase.prototype.transaction; \
    IDBDatabase.prototype.transaction = function (...all) { \
        if (window.silent) throw new DOMException('closing', 'InvalidStateError'); \
        return real.apply(this, all); }";

fn silent(journey: &Journey, on: bool) -> Result<()> {
    journey.script("window.silent = arguments[0]", &json!([on])).map(drop)
}

/// More than one piece of acts: the first one moves to the database.
fn long_work(journey: &Journey, word: &str) -> Result<()> {
    for turn in 0..4 {
        run(journey, &format!("echo {word} {turn} {}", "-".repeat(20)), &format!("{word} {turn}"))?;
    }
    Ok(())
}

/// Until the small storage lacks a lesson's first piece.
fn moved(journey: &Journey, lesson: &str) -> Result<()> {
    let first = format!("enxame.1/{lesson}.md/0");
    journey.wait_until(&format!("localStorage.getItem('{first}') === null"))
}

fn choose(journey: &Journey, lesson: &str) -> Result<()> {
    journey.click("[data-lesson-menu]")?;
    journey.pick(&format!("[data-open-lesson='{lesson}.md']"))
}

/// Downloads all lessons.
fn all(journey: &Journey) -> Result<String> {
    journey.script("delete window.offered", &json!([]))?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-all-works] input")?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.keys(&format!("Ana{ENTER}"))?;
    journey.own_works()
}

#[test]
fn work_that_the_database_does_not_give_out_is_still_there() -> Result<()> {
    let (first, second) = ("remover-gerente", "servico-e-convergencia");
    let journey = Journey::start()?;
    open(&journey, &format!("?licao={first}"))?;
    journey.wait_for_text("[data-pane=lesson] h1", "Remover um gerente")?;
    journey.script(THROWS, &json!([]))?;
    journey.keep_downloads()?;
    long_work(&journey, "treze")?;
    moved(&journey, first)?;

    choose(&journey, second)?;
    journey.wait_for_text("[data-pane=lesson] h1", "Serviço")?;
    long_work(&journey, "antes")?;
    moved(&journey, second)?;
    silent(&journey, true)?;
    long_work(&journey, "durante")?;

    // The file says what it lacks.
    let file = all(&journey)?;
    journey.wait_for_text("[data-missing]", "Remover um gerente")?;
    ensure!(!typed(&file).contains("treze") && typed(&file).contains("durante 3"), "{file}");

    // The lesson waits, and comes with all of its work.
    choose(&journey, first)?;
    journey.wait_for_text("[data-unread]", "Remover um gerente")?;
    silent(&journey, false)?;
    for turn in 0..4 {
        journey.wait_for_text("[role=log] .row:not(.wrap)", &format!("treze {turn}"))?;
    }
    journey.wait_until("!document.querySelector('[data-unread]')")?;

    let file = all(&journey)?;
    let words = typed(&file);
    for word in ["treze", "antes", "durante"] {
        for turn in 0..4 {
            ensure!(words.contains(&format!("{word} {turn}")), "{word} {turn} is not in {words}");
        }
    }
    choose(&journey, second)?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "durante 3")?;
    journey.reload()?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "antes 0")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "durante 3")
}

#[test]
fn a_database_that_never_opens_does_not_hold_up_the_file() -> Result<()> {
    let journey = Journey::start()?;
    let never = json!({ "source": "indexedDB.open = () => ({})" });
    journey.devtools("Page.addScriptToEvaluateOnNewDocument", &never)?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "echo guardado", "guardado")?;
    open(&journey, "?cluster=2 machines")?;
    journey.keep_downloads()?;
    let file = all(&journey)?;
    ensure!(typed(&file).contains("guardado"), "{file}");
    Ok(())
}

#[test]
fn a_full_storage_is_still_read_and_leaving_is_asked_about() -> Result<()> {
    let leaves = "const event = new Event('beforeunload', { cancelable: true }); \
        return dispatchEvent(event)";
    let journey = Journey::start()?;
    crate::settings::deny_database(&journey)?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "echo antes", "antes")?;
    ensure!(journey.script(leaves, &json!([]))? == true, "kept work keeps one from leaving");
    journey.script(FILL, &json!([]))?;
    journey.reload()?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "antes")?;
    run(&journey, &format!("echo {}", "sem lugar ".repeat(9)), "sem lugar")?;
    journey.wait_for_text(".time", "O espaço do navegador acabou")?;
    ensure!(journey.script(leaves, &json!([]))? == false, "work goes without a question");
    Ok(())
}

fn committed(journey: &Journey) -> Result<()> {
    journey.wait_until("!items.committed() && !!document.querySelector('[data-saved=true]')")
}

#[test]
fn a_full_storage_moves_to_the_database_and_loses_no_step() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, crate::FIRST_SERVICE)?;
    run(&journey, "echo antes", "antes")?;
    journey.script(FILL, &json!([]))?;
    long_work(&journey, "cheio")?;
    committed(&journey)?;
    journey.reload()?;
    for text in ["antes", "cheio 0", "cheio 3"] {
        journey.wait_for_text("[role=log] .row:not(.wrap)", text)?;
    }
    let local = "return Object.values(localStorage).some((value) => value.includes('\"seed\"'))";
    ensure!(journey.script(local, &json!([]))? == false, "an outdated copy was left behind");

    // A second tab has the work too, and the first one hears that it no longer writes there.
    let first = journey.another_tab()?;
    open(&journey, crate::FIRST_SERVICE)?;
    run(&journey, "echo outra aba", "outra aba")?;
    journey.switch_to(&first)?;
    journey.wait_until("!!document.querySelector('[data-saved=false]')")?;

    // A database that fails too is said, and everything is kept once it works again.
    journey.script(THROWS, &json!([]))?;
    silent(&journey, true)?;
    run(&journey, "echo sem banco", "sem banco")?;
    journey.wait_for_text(".time", "O espaço do navegador acabou")?;
    silent(&journey, false)?;
    run(&journey, "echo voltou", "voltou")?;
    run(&journey, "echo de vez", "de vez")?;
    committed(&journey)?;
    journey.reload()?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "sem banco")?;

    crate::settings::deny_database(&journey)?;
    journey.goto("")?;
    journey.wait_for_text(".strip.unread", "Nada foi apagado")
}

#[test]
fn work_of_a_newer_format_is_named_and_left_as_it_is() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    let newer = json!({ "head": r#"{"enxame":99,"lab":[]}"#, "0": "[{}]", "last": "0" });
    let lab = "enxame.1/primeiro-servico.md/";
    let write = "for (const [part, text] of Object.entries(arguments[1])) \
        localStorage[arguments[0] + part] = text";
    journey.script(write, &json!([lab, newer]))?;
    journey.goto(crate::FIRST_SERVICE)?;
    journey.wait_for_text("[data-notice]", "Enxame mais novo")?;
    let read = "return Object.fromEntries(Object.entries(localStorage).flatMap(([key, text]) => \
        key.startsWith(arguments[0]) ? [[key.slice(arguments[0].length), text]] : []))";
    let left = journey.script(read, &json!([lab]))?;
    ensure!(left == newer, "{left}");
    Ok(())
}

#[test]
fn a_file_is_opened_with_a_button() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "echo guardado", "guardado")?;
    journey.keep_downloads()?;
    journey.click("[data-menu=share]")?;
    journey.wait_for_text("[data-how-long]", "7 dias")?;
    journey.click("[data-share=file]")?;
    let file = env::temp_dir().join(format!("enxame-{}.json", process::id()));
    fs::write(&file, journey.offered_text()?)?;

    journey.script("localStorage.clear()", &json!([]))?;
    open(&journey, crate::FIRST_SERVICE)?;
    journey.click("[data-lesson-menu]")?;
    journey.wait_until("!!document.querySelector('[data-open-file]')")?;
    journey.type_into("[data-open-file]", &file.to_string_lossy())?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "guardado")?;
    fs::remove_file(&file)?;
    Ok(())
}
