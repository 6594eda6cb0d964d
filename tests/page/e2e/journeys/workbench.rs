//! The editor and the diagnosis.

use crate::{by_link, in_view, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{BACKSPACE, CONTROL, ENTER, ESCAPE, TAB};
use serde_json::json;

const DEPLOY: &str = "docker stack deploy -c site.yml site";

fn holds(journey: &Journey, text: &str) -> Result<()> {
    journey.wait_until(&format!("document.querySelector('#file')?.value === {}", json!(text)))
}

fn tap(journey: &Journey, css: &str) -> Result<()> {
    in_view(journey, css)?;
    journey.tap(css)
}

fn click(journey: &Journey, css: &str) -> Result<()> {
    journey.see(css)?;
    journey.click(css)
}

/// Writes a stack file with a slip, and mends it at the line that Docker's error marks.
fn write_and_mend(journey: &Journey, press: fn(&Journey, &str) -> Result<()>) -> Result<()> {
    open(journey, "?cluster=1 manager, 1 worker")?;
    let is_phone = journey.script("return innerWidth < 600", &json!([]))? == true;
    let tab = |name: &str| {
        if is_phone { press(journey, &format!("[data-open-tab={name}]")) } else { Ok(()) }
    };
    ensure!(
        journey.script("return !!later.editor", &json!([]))? == false,
        "the editor came unasked"
    );
    tab("map")?;
    press(journey, "[data-mode=files]")?;
    journey.see("[data-new-file] input")?;
    journey.type_into("[data-new-file] input", "site.yml")?;
    press(journey, "[data-new-file] button")?;
    journey.see("[data-painted] #file:focus")?;
    press(journey, "#file")?;
    for line in ["services:", "web:"] {
        journey.keys(&format!("{line}{ENTER}"))?;
        press(journey, "[data-tool=indent]")?;
        journey.wait_until(&format!(
            "/{line}\\n( *)$/.exec(file.value)[1].length > {}",
            usize::from(line == "web:") * 2
        ))?;
    }
    journey.keys(&format!("imagem: nginx{ENTER}ports: [8080:80]"))?;
    holds(journey, "services:\n  web:\n    imagem: nginx\n    ports: [8080:80]")?;
    press(journey, "[data-save]")?;
    journey.see("[data-saved-file=true]")?;

    tab("terminal")?;
    run(journey, DEPLOY, "imagem is not allowed")?;
    press(journey, "[data-open-line='3']")?;
    journey.see(".paper .bad:nth-child(3)")?;
    let ([_, top, _, bottom], [_, from, _, to]) =
        (journey.place(".bad")?, journey.place(".draft")?);
    ensure!(from <= top && bottom <= to, "the marked line is out of sight");
    journey.wait_for_text("[data-file-error]", "imagem is not allowed")?;
    journey.see("#file:focus")?;
    journey.keys(&format!("{}: nginx", BACKSPACE.to_string().repeat("m: nginx".len())))?;
    press(journey, "[data-save]")?;
    journey.wait_until("!document.querySelector('.paper .bad, [data-file-error]')")?;
    tab("terminal")?;
    run(journey, &format!("{DEPLOY}; sleep 20; docker stack services site"), "1/1")
}

#[test]
fn a_stack_file_is_written_mended_and_deployed_by_mouse() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    write_and_mend(&journey, click)
}

#[test]
fn a_stack_file_is_written_mended_and_deployed_by_touch() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(390, 844)?;
    journey.devtools("Emulation.setTouchEmulationEnabled", &json!({ "enabled": true }))?;
    write_and_mend(&journey, tap)
}

#[test]
fn edits_survive_a_reload_an_undo_and_a_link() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    run(&journey, "printf um > a.txt; ls", "a.txt")?;
    journey.click("[data-mode=files]")?;
    click(&journey, "[data-file='a.txt']")?;
    click(&journey, "[data-painted] #file")?;
    journey.keys(" dois")?;
    journey.chord(&[CONTROL, 's'])?;
    journey.see("[data-saved-file=true]")?;
    journey.keep_downloads()?;
    journey.activate("[data-download-file]")?;
    ensure!(journey.offered_text()?.trim_end() == "um dois", "the download is another text");

    // The editor's undo leaves the lab alone, and Escape lets Tab out of it.
    journey.keys(&TAB.to_string())?;
    holds(&journey, "  um dois")?;
    journey.chord(&[CONTROL, 'z'])?;
    holds(&journey, "um dois")?;
    journey.keys(&format!("!{ESCAPE}{TAB}"))?;
    journey.wait_until("document.activeElement.id !== 'file'")?;

    journey.reload()?;
    holds(&journey, "um dois!")?;
    journey.click("[data-discard]")?;
    holds(&journey, "um dois")?;
    journey.click("[data-undo]")?;
    holds(&journey, "um")?;
    journey.click("[data-redo]")?;
    holds(&journey, "um dois")?;
    by_link(&journey)?;
    holds(&journey, "um dois")
}

#[test]
fn a_crashing_service_shows_its_cause_without_scrolling() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 manager, 2 workers")?;
    run(&journey, "docker service create -d --name db postgres:16; sleep 60; echo ok", "ok")?;
    click(&journey, "[data-service=db] .troubled")?;
    for (width, height) in [(1366, 768), (390, 844)] {
        journey.viewport(width, height)?;
        if width < 600 {
            journey.click("[data-open-tab=map]")?;
        }
        journey.wait_for_text(".diagnosis li:first-child p", "vezes, exit 1")?;
        in_view(&journey, ".diagnosis li:first-child p")?;
        journey.wait_for_text("[data-log]", "superuser password is not specified")?;
        in_view(&journey, "[data-log]")?;
    }
    journey.click(".of-log .cmd button")?;
    journey.wait_until("document.querySelector('#prompt').value.startsWith('docker service logs')")
}
