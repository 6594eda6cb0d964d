//! An instructor writes a lesson in the page: from a template to a proven one, and a broken one
//! until it opens.

use crate::open;
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER, TAB};
use serde_json::json;
use std::fs;
use std::path::Path;

const TEXT: &str = "textarea";

fn write(journey: &Journey) -> Result<()> {
    journey.teachers_tool("write")?;
    journey.see("[data-painted] textarea")
}

#[test]
fn a_lesson_is_written_and_proven_in_the_page() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    write(&journey)?;
    journey.wait_until("document.querySelector('.found').dataset.errors === '0'")?;

    // a slip is told at its place, and leaves when it is mended
    journey.type_into(TEXT, &format!("{ENTER}```chek{ENTER}"))?;
    journey.wait_until("!!document.querySelector('.found [data-finding]')")?;
    journey.screenshot("writing", 1366, 768)?;
    journey.click(TEXT)?;
    for _ in 0..12 {
        journey.chord(&[CONTROL, 'z'])?;
    }
    journey.wait_until("!document.querySelector('.found [data-finding]')")?;

    journey.chord(&[CONTROL, 's'])?;
    journey.wait_until("document.querySelector('.found').dataset.proof === 'done'")?;
    journey.wait_until("document.querySelector('.found').dataset.errors === '0'")?;

    journey.click("[data-write=try]")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Minha lição")?;
    journey.click("[data-write=text]")?;
    journey.wait_until("!!document.querySelector('textarea')")?;

    // what is written outlives the page
    let all = "return document.querySelector('textarea').value";
    let before = journey.script(all, &json!([]))?;
    open(&journey, crate::FIRST_SERVICE)?;
    write(&journey)?;
    ensure!(journey.script(all, &json!([]))? == before, "another text came back");

    // a recipe adds its step, or says which machines it needs
    journey.click(".recipes summary")?;
    journey.click(".recipes button:nth-child(8)")?;
    journey
        .wait_until("document.querySelector('textarea').value.includes('## 3. Esvazie um nó')")?;
    journey.screenshot("recipes", 1366, 650)?;
    journey.click(".recipes button:nth-child(9)")?;
    journey.wait_for_text("[data-notice]", "cluster: 3 managers, 2 workers as node")?;
    journey.wait_until("document.querySelector('.found').dataset.errors === '0'")
}

#[test]
fn the_editor_unwraps_a_pasted_lesson_and_completes_its_words() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?cluster=1 machine")?;
    write(&journey)?;
    let lesson = "---\nid: x\ncluster: 1 manager\n---\n## A\n```solution\n```\n";
    journey.click(TEXT)?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.commit(&format!("```markdown\n{lesson}```"))?;
    journey.wait_until("document.querySelector('textarea').value.startsWith('---')")?;

    journey.keys("```ch")?;
    journey.see("[data-rest=eck]")?;
    journey.keys(&format!("{TAB}{ENTER}serv"))?;
    journey.see("[data-rest=ice]")?;
    journey.keys(&format!("{TAB} web r"))?;
    journey.see("[data-rest=unning]")?;
    journey.screenshot("completions", 1366, 650)?;
    journey.click("[data-rest=unning]")?;
    let typed = journey.script("return document.querySelector('textarea').value", &json!([]))?;
    ensure!(typed == format!("{lesson}```check\nservice web running"), "{typed}");

    let offered =
        "return [...document.querySelectorAll('[data-rest]')].map((it) => it.textContent)";
    for (line, words) in [
        ("within 60s ser", json!(["service"])),
        ("task[service == web, des", json!(["desired", "desired-state"])),
        ("every task[service == web] ro", json!(["role"])),
        ("node node2 lab", json!(["label."])),
        ("swarm qu", json!(["quorum"])),
        ("service web mode == re", json!([])),
        ("service web exists as \"O ser", json!([])),
        ("done O ser", json!([])),
    ] {
        journey.commit(&format!("\n{line}"))?;
        ensure!(journey.script(offered, &json!([]))? == words, "{line}");
    }
    Ok(())
}

/// Two mistakes: a name that does not exist, and a variable that nothing binds.
const BROKEN: &str = "---\nid: quebrada\ntitle: Quebrada\nlang: pt-BR\ncluster: 1 manager\n---\n\
    ## Crie\n\n```check\nstep crie\nservce site exists -> Falta o serviço.\n```\n\
    ```solution\nroot@node1 $ docker service create -d --name site nginx\n```\n";

#[test]
fn a_dropped_file_is_mended_or_made_a_lesson() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    journey.drop_file("quebrada.md", BROKEN.as_bytes())?;
    journey.wait_until("!!document.querySelector('[data-notice] [data-finding]')")?;
    journey.click("[data-notice] [data-do]")?;
    journey.wait_until("!!document.querySelector('.found [data-finding=\"11:1\"] button')")?;
    // the finding leads to its place
    journey.click(".found [data-finding=\"11:1\"] button")?;
    journey.keys("\u{e017}\u{e017}\u{e017}\u{e017}\u{e017}\u{e017}service")?;
    journey.wait_until("document.querySelector('.found').dataset.errors === '0'")?;
    journey.chord(&[CONTROL, ENTER])?;
    journey.wait_for_text("[data-pane=lesson] h1", "Quebrada")?;

    // a page of a course, which is no lesson, becomes one
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons/import/servico.md");
    journey.drop_file("servico.md", &fs::read(page)?)?;
    journey.wait_until("!!document.querySelector('[data-imported]')")?;
    journey.wait_until("document.querySelectorAll('[data-step]').length > 3")?;
    journey.screenshot("imported", 1366, 768)?;
    journey.click("[data-imported] [data-do]")?;
    journey.wait_until("document.querySelector('textarea').value.includes('```check')")
}
