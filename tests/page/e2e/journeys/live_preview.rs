//! An author saves a lesson file while `enxame site --serve` runs.

use crate::run;
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;
use e2e::live_preview::{LivePreview, lesson_of};
use serde_json::json;
use std::fs;

const OPEN_STEP: &str = "[data-step-state=current]";

#[test]
fn a_good_save_opens_its_step_and_a_broken_one_shows_its_line_until_it_is_repaired() -> Result<()> {
    let lesson = lesson_of(3);
    let preview = LivePreview::start(&lesson)?;
    let journey = Journey::start()?;
    journey.open_address(&preview.address)?;
    journey.wait_for_text(OPEN_STEP, "Passo 1.")?;

    let edited = lesson.replace("Passo 3.", "Texto novo.");
    preview.save(&edited)?;
    journey.wait_for_text(OPEN_STEP, "Texto novo.")?;
    run(&journey, "docker service ls", "s2")?;

    preview.save(&edited.replace("service s2 replicas", "service s2 replica"))?;
    journey
        .wait_for_text(".live-preview[data-level=error] details[open]", "aula.md:27:12: E104")?;
    ensure!(fs::read_to_string(preview.folder.join("printed"))?.contains("aula.md:27:12: E104"));

    preview.save(&edited)?;
    journey.wait_for_text(OPEN_STEP, "Passo 2.")?;
    journey.wait_for_text(".live-preview summary", "Tudo validado")?;
    journey.press(".live-preview .steps button")?;
    journey.wait_for_text(OPEN_STEP, "Passo 1.")?;

    journey.type_into("[data-terminal-input]", &format!("compartilhar{ENTER}"))?;
    journey.wait_for_text("body", "A prévia não guarda")?;
    let kept = "const frame = document.body.appendChild(document.createElement('iframe')); \
        return Promise.all([frame.contentWindow.indexedDB.databases(), \
        navigator.serviceWorker.getRegistrations(), \
        Object.keys(frame.contentWindow.localStorage)])";
    ensure!(journey.script(kept, &json!([]))? == json!([[], [], []]));
    let site = fs::read_to_string(preview.folder.join("site/site.json"))?;
    ensure!(!site.contains("live-preview"), "the students' site has the preview");
    Ok(())
}
