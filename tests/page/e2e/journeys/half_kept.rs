//! A course that is not kept whole says why and what it lacks, and shows no key of a catalogue.

use crate::gaps::{READY, starts_offline};
use crate::{in_view, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;

const SIGN: &str = ".keeping summary";
const ONE_FILE: &str = ".keeping a[href='enxame.html']";

#[test]
fn a_half_kept_page_opens_offline_says_what_it_lacks_and_goes_on_by_itself() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["/packs/"]);
    open(&journey, "?lang=es")?;
    journey.see("[data-keeping=network]")?;
    journey.go_offline()?;

    open(&journey, "")?;
    run(&journey, "docker servce ls", "unknown command")?;
    journey.wait_for_text("[data-meaning], .coach", "todavía no se descargó")?;
    ensure!(!journey.text("body")?.contains("coach."), "a key is shown");
    // The coach's rule for this mistake looks for the English words of the lab's note.
    run(&journey, "echo otra; encender node2", "otra")?;
    journey.wait_for_text("[data-meaning], .coach", "node2 ya está encendida")?;
    journey.click("[data-lesson-menu]")?;
    journey.pick("[data-open-lesson='jobs.md']")?;
    journey.wait_for_text("[data-notice]", "Sin conexión")?;
    journey.press(&format!("[data-keeping=network]{SIGN}"))?;
    journey.wait_for_text(".keeping", "guardar: el editor y otras herramientas; las lecciones.")?;
    ensure!(journey.text(ONE_FILE)?.is_empty(), "a download is offered without a network");
    for (width, height) in [(390, 844), (1366, 650)] {
        journey.screenshot(&format!("half-kept-{width}"), width, height)?;
        in_view(&journey, SIGN)?;
        in_view(&journey, ".keeping .menu")?;
    }
    crate::more(&journey, "clock")?;
    journey.viewport(360, 740)?;
    in_view(&journey, "[data-lesson-menu]")?;
    in_view(&journey, SIGN)?;
    journey.viewport(1366, 650)?;

    journey.block(&[]);
    journey.cut(None);
    journey.see(READY)?;
    starts_offline(&journey)
}

#[test]
fn a_teachers_rule_reads_a_note_without_the_english_catalogue() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["/packs/", "/texts/en."]);
    open(&journey, "?cluster=1 machine")?;
    journey.drop_file("note.md", crate::teachers_file("note.md")?.as_bytes())?;
    journey.wait_for_text("[data-pane=lesson]", "Desligue o node2")?;
    run(&journey, "echo feito; desligar node9", "feito")?;
    journey.wait_for_text("[data-meaning], .coach", "REGRA CASOU")
}

#[test]
fn a_page_without_its_catalogue_says_so_and_opens_when_that_comes() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["/texts/pt.txt"]);
    journey.goto("")?;
    journey.wait_for_text(".no-network", "Falta baixar")?;
    in_view(&journey, ".no-network")?;
    journey.block(&[]);
    journey.see("html[lang=pt-BR]:not(:has(.no-network)) [data-step-state=current]")
}

#[test]
fn the_keeping_goes_on_after_the_page_was_left() -> Result<()> {
    let journey = Journey::start()?;
    journey.block(&["/simulator.5-"]);
    open(&journey, "")?;
    journey.see("[data-keeping=network]")?;
    // No script of the page runs at this address.
    journey.goto("manifest.webmanifest")?;
    journey.block(&[]);
    let watch = "setInterval(async () => { \
        window.last = await caches.match('texts/pt.later.txt'); }, 200)";
    journey.script(watch, &json!([]))?;
    journey.wait_until("window.last")?;
    starts_offline(&journey)
}

#[test]
fn an_emptied_cache_is_not_called_ready() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "")?;
    journey.see(READY)?;
    journey.go_offline()?;
    journey.script("return caches.keys().then(([name]) => caches.delete(name))", &json!([]))?;
    journey.click(SIGN)?;
    journey.see("html:not([data-offline]) [data-keeping=network]")?;
    journey.cut(None);
    journey.see(READY)?;
    starts_offline(&journey)
}

#[test]
fn without_room_the_one_file_is_offered_until_there_is_room() -> Result<()> {
    // The first quota is too small for the page itself, and the second for its lessons.
    for bytes in [1_000_000, 5_000_000] {
        let journey = Journey::start()?;
        journey.goto("manifest.webmanifest")?;
        let origin = journey.script("return origin", &json!([]))?;
        let quota = json!({ "origin": origin, "quotaSize": bytes });
        journey.devtools("Storage.overrideQuotaForOrigin", &quota)?;
        open(&journey, "")?;
        journey.press(&format!("[data-keeping=room]{SIGN}"))?;
        in_view(&journey, ONE_FILE)?;
        let barriers = journey.barriers()?;
        ensure!(barriers.is_empty(), "{barriers:#?}");
        journey.devtools("Storage.overrideQuotaForOrigin", &json!({ "origin": origin }))?;
        journey.see(READY)?;
    }
    Ok(())
}

#[test]
fn without_https_the_one_file_is_offered_if_the_host_has_it() -> Result<()> {
    // The journeys' server is on this machine, which a browser always trusts.
    let insecure = "Object.defineProperty(window, 'isSecureContext', { value: false }); \
        delete Navigator.prototype.serviceWorker";
    let copy = std::env::temp_dir().join(format!("enxame-insecure-{}", std::process::id()));
    let journey = Journey::start_with_copy(&copy)?;
    journey.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": insecure }))?;
    open(&journey, "")?;
    journey.press(&format!("[data-keeping=insecure]{SIGN}"))?;
    in_view(&journey, ONE_FILE)?;

    // Some hosts answer an unknown address with the page.
    std::fs::copy(copy.join("index.html"), copy.join("enxame.html"))?;
    open(&journey, "")?;
    run(&journey, "docker node ls", "Leader")?;
    journey.press(&format!("[data-keeping=insecure]{SIGN}"))?;
    ensure!(journey.text(ONE_FILE)?.is_empty(), "the page is offered as the one file");
    Ok(std::fs::remove_dir_all(copy)?)
}
