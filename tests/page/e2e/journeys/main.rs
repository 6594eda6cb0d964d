//! The journeys: what only a real browser can show. `cargo xtask test journeys` runs them.

mod addresses;
mod another_lesson;
mod articles;
mod authoring;
mod by_hand;
mod by_keyboard;
mod calm;
mod class;
mod course;
mod cursor;
mod dropped;
mod due;
mod editors;
mod errors;
mod first_lesson;
mod forced_colours;
mod gaps;
mod half_kept;
mod handing_out;
mod help;
mod history;
mod home;
mod host;
mod hostile;
mod incident;
mod kept;
mod keys;
mod languages;
mod links;
mod live_preview;
mod looked_at;
mod measured;
mod menus;
mod narration;
mod never_waits;
mod not_now;
mod nothing_is_lost;
mod offers;
mod on_screen_keyboard;
mod one_file;
mod own_course;
mod own_server;
mod phone;
mod predict;
mod quiet;
mod recording;
mod recovery;
mod releases;
mod reports;
mod revision;
mod safari;
mod safe_defaults;
mod scorm;
mod served;
mod settings;
mod slide;
mod snippets;
mod something_broke;
mod term;
mod terminal;
mod time;
mod truth;
mod typing;
mod whole_lesson;
mod without_network;
mod workbench;

use anyhow::{Context, Result};
use e2e::Journey;
use e2e::key::{CONTROL, END, ENTER};
use serde_json::json;

/// A lesson with one manager and no service, whose first command is for node2.
const FIRST_SERVICE: &str = "?licao=primeiro-servico";

/// Opens the lesson on overlay networks from the list, with its first terminal; that one's field.
fn open_overlay_lesson(journey: &Journey) -> Result<&'static str> {
    journey.click("[data-lesson-menu]")?;
    journey.pick("[data-open-lesson=\"overlay-e-dns.md\"]")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Redes overlay e DNS")?;
    let field = "[data-terminal-input=manager1]";
    journey.wait_until(&format!("!!document.querySelector('{field}')"))?;
    journey.click(field)?;
    journey.chord(&[CONTROL, 'u'])?;
    Ok(field)
}

/// Opens the page, with what stands behind its address, until there is a lab and a prompt.
fn open(journey: &Journey, rest: &str) -> Result<()> {
    journey.goto(rest)?;
    // In a new tab, the browser's first student is there again.
    journey.see("[data-ready], [data-who]")?;
    journey.activate("[data-who=return]")?;
    journey.wait_until("document.querySelector('[data-ready]')?.dataset.simulator === 'here'")?;
    journey.wait_until("!!document.querySelector('[data-terminal-input]')")?;
    // The simulator has yet to read the lesson.
    journey.settle();
    Ok(())
}

/// Runs a line in the open terminal and waits for what it prints.
fn run(journey: &Journey, line: &str, printed: &str) -> Result<()> {
    journey.click("[data-terminal-input]")?;
    // The click may put the cursor inside a line, and Ctrl+U deletes only what is before it.
    journey.keys(&END.to_string())?;
    journey.chord(&[CONTROL, 'u'])?;
    journey.type_into("[data-terminal-input]", &format!("{line}{ENTER}"))?;
    journey.wait_for_text("[role=log] :is(.row:not(.wrap), .cell)", printed)
}

/// Waits until an element lies whole in the window, with nothing over its middle.
fn in_view(journey: &Journey, css: &str) -> Result<()> {
    journey.wait_until(&format!(
        "[...document.querySelectorAll({})].some((e) => {{ const r = e.getBoundingClientRect(); \
         return r.width && r.top >= 0 && r.bottom <= innerHeight && r.right <= innerWidth && \
         e.contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2)) }})",
        json!(css)
    ))
}

/// Chooses an item of the bar's last menu, by the name of its icon.
fn more(journey: &Journey, item: &str) -> Result<()> {
    journey.click("[data-menu=more]")?;
    journey.click(&format!("[data-item={item}]"))
}

/// Chooses a language in that menu.
fn speak(journey: &Journey, tag: &str) -> Result<()> {
    journey.click("[data-menu=more]")?;
    journey.click(&format!(".more [lang={tag}]"))
}

/// Makes a link of the work, and opens it in a browser that keeps nothing.
fn by_link(journey: &Journey) -> Result<()> {
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=link]")?;
    journey.see("[data-link]")?;
    let link = journey.script("return document.querySelector('[data-link]').value", &json!([]))?;
    let rest =
        link.as_str().and_then(|link| link.get(journey.address().len()..)).context("no link")?;
    open(journey, FIRST_SERVICE)?;
    journey.script("localStorage.clear()", &json!([]))?;
    open(journey, rest)
}

/// Presses "Continuar" when the step has ended.
fn go_on(journey: &Journey) -> Result<()> {
    journey.see("[data-continue]")?;
    journey.click("[data-continue]")
}

/// Opens a lesson with these steps, on three managers and a worker.
fn teach(steps: &str) -> Result<Journey> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    let head = "---\nid: x\ntitle: X\nseed: 1\ncluster: 3 managers, 1 worker as node\n---\n";
    journey.drop_file("x.md", [head, steps].concat().as_bytes())?;
    journey.see("[data-step-state=current]")?;
    Ok(journey)
}

/// What was typed, as kept work holds it: a character an act.
fn typed(kept: &str) -> String {
    let acts = kept.split(r#"{"Text":{"machine":""#).skip(1);
    acts.filter_map(|act| act.split(r#""text":""#).nth(1)?.split('"').next()).collect()
}

/// A file of `tests/lessons/teacher`.
fn teachers_file(name: &str) -> Result<String> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/teacher/");
    Ok(std::fs::read_to_string([folder, name].concat())?)
}
