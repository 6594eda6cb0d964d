//! No link leaks a password, no editor loses a text, and no login page breaks the app.

use crate::{more, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;

const FREE_LAB: &str = "?cluster=1 machine";

/// Saves pictures of a laptop's and a phone's screen, and checks the accessibility.
fn look_at(journey: &Journey, name: &str) -> Result<()> {
    journey.screenshot(&format!("{name}-phone"), 360, 640)?;
    journey.screenshot(name, 1366, 650)?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    Ok(())
}

fn field_has(journey: &Journey, css: &str, text: &str) -> Result<()> {
    let [css, text] = [css, text].map(|text| json!(text));
    journey.wait_until(&format!("document.querySelector({css})?.value.includes({text})"))
}

#[test]
fn a_lab_with_a_typed_password_asks_before_a_link_or_a_report_carries_it() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, FREE_LAB)?;
    run(&journey, "export DB_PASSWORD=hunter2; echo feito$?", "feito0")?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=link]")?;
    journey.wait_for_text("[data-secret-link]", "DB_PASSWORD")?;
    ensure!(!journey.has("[data-link]")?);
    look_at(&journey, "secret-link")?;
    journey.click("[data-secret-link] ~ button")?;
    field_has(&journey, "[data-link]", "#v1.")?;

    more(&journey, "warn")?;
    journey.wait_for_text("dialog[open] .note", "DB_PASSWORD")?;
    field_has(&journey, "dialog textarea", "DB_PASSWORD=***")?;
    journey.wait_until("!/hunter2|#v1/.test(document.querySelector('dialog textarea').value)")?;
    look_at(&journey, "secret-report")?;
    journey.click("[name=unlink]")?;
    field_has(&journey, "dialog textarea", "#v1.")
}

#[test]
fn the_editor_asks_which_text_stays_after_the_terminal_has_changed_its_file() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, FREE_LAB)?;
    run(&journey, "printf um > a.txt; ls", "a.txt")?;
    journey.click("[data-mode=files]")?;
    journey.press("[data-file='a.txt']")?;
    journey.press("[data-painted] #file")?;
    journey.keys(" editor")?;
    run(&journey, "printf ' terminal' >> a.txt; echo feito$?", "feito0")?;
    journey.see("[data-save]:disabled")?;
    journey.viewport(360, 640)?;
    journey.press("[data-open-tab=map]")?;
    look_at(&journey, "file-conflict")?;
    journey.click("[data-keep=typed]")?;
    journey.see("[data-saved-file=true]")?;
    run(&journey, "echo $(cat a.txt), $(cat a.txt.*.bak)", "um editor, um terminal")
}

#[test]
fn unsaved_text_is_offered_for_saving_before_a_link() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, FREE_LAB)?;
    run(&journey, "printf um > a.txt; ls", "a.txt")?;
    journey.click("[data-mode=files]")?;
    journey.press("[data-file='a.txt']")?;
    journey.press("[data-painted] #file")?;
    journey.keys(" editor")?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=link]")?;
    journey.wait_for_text("[data-unsaved]", "node1:/root/a.txt")?;
    ensure!(!journey.has("[data-link]")?);
    look_at(&journey, "unsaved")?;
    journey.click("[data-unsaved] + button")?;
    field_has(&journey, "[data-link]", "#v1.")?;
    ensure!(!journey.has("[data-unsaved]")?);
    run(&journey, "echo $(cat a.txt).", "um editor.")
}

#[test]
fn a_draft_comes_back_after_two_templates_and_a_reload() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, FREE_LAB)?;
    let stored = "localStorage['enxame.draft'] = 'a.md\\n---\\ntitle: Só minha\\n---\\n'";
    journey.script(stored, &json!([]))?;
    journey.teachers_tool("write")?;
    field_has(&journey, "#draft", "Só minha")?;
    for count in ["(1)", "(2)"] {
        journey.click("[data-write=from-model]")?;
        journey.wait_for_text(".former-drafts summary", count)?;
        journey.type_into("#draft", count)?;
    }
    open(&journey, FREE_LAB)?;
    journey.teachers_tool("write")?;
    journey.press(".former-drafts summary")?;
    journey.viewport(360, 640)?;
    journey.press("[data-open-tab=lesson]")?;
    look_at(&journey, "former-drafts")?;
    journey.click(".former-drafts button:last-child")?;
    field_has(&journey, "#draft", "Só minha")
}

#[test]
fn a_login_page_or_a_cut_in_place_of_any_download_is_retried() -> Result<()> {
    const LOGIN: &str = "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n<html>Sign in</html>";
    const CUT: &str = "HTTP/1.1 200 OK\r\nContent-Length: 9999\r\nConnection: close\r\n\r\n---\n";
    let journey = Journey::start()?;
    for file in ["/texts/pt.txt", "/curso.md", "/comum.md", "/overlay-e-dns.md", ".wasm"] {
        journey.answer_once(file, LOGIN);
        journey.answer_once(file, CUT);
    }
    open(&journey, "?licao=overlay-e-dns")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Redes overlay e DNS")?;
    ensure!(journey.unmet_refusals().is_empty() && !journey.has("[data-notice], .crash")?);
    journey.click("[data-lesson-menu]")?;
    journey.see("[data-open-lesson='constraints.md']")
}
