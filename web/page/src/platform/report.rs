//! What the report of a fault needs (`web/report.js`).
//!
//! A program that has broken down cannot be asked, and the storage may be absent, full or another
//! tab's. So `web/boot.js` gets a copy of the open lab's work while all is well.
//!
//! A link made from that copy is longer than usual, because its keys are not joined.

use super::location;
use api::Release;
use course::project;
use lesson::Work;
use lesson::work::TimedInput;
use wasm_bindgen::prelude::*;
use wire::Keep;

#[wasm_bindgen]
extern "C" {
    /// Sets a field of `Trail` in `web/later.d.ts`.
    #[wasm_bindgen(js_namespace = report)]
    fn note(name: &str, text: &str);

    #[wasm_bindgen(js_namespace = report)]
    fn act(json: &str);

    /// Shows the report of an answer that is not Docker's, with the end of the link to its lab
    /// and the list of the secrets in that link.
    #[wasm_bindgen(js_namespace = report)]
    pub(crate) fn difference(shown: &str, end: &str, secrets: &str);
}

/// Notes which build this is, and where its reports and their links lead.
pub(crate) fn note_build() {
    note("version", project::VERSION);
    note("issues", &project::link("issues/new").unwrap_or_default());
    // A path on a disk opens for nobody else, and may hold its owner's name.
    let served = Some(location::base()).filter(|page| page.starts_with("http"));
    note("page", served.or_else(project::site).as_deref().unwrap_or("enxame.html"));
}

/// Notes the lab that opens. Its record stays out, because it may name a student.
pub(crate) fn note_lab(work: &Work, docker: Release) {
    let empty = Work::new(&work.lesson, work.head.clone(), Vec::new(), 0, 0);
    let empty = if web_common::lessons::known(&work.lesson) { empty.without_text() } else { empty };
    note("lesson", &empty.lesson);
    note("docker", &["Docker ", docker.title()].concat());
    note("work", &empty.to_text());
    note("now", &work.now.to_string());
    note_inputs(&work.inputs);
}

/// Notes a change of that lab's work.
pub(crate) fn note_change(change: &Keep) {
    match change {
        Keep::Act(one) => note_act(one),
        Keep::Inputs { inputs, .. } => note_inputs(inputs),
        Keep::Reached(now, ..) => note("now", &now.to_string()),
        Keep::Record(_) | Keep::Beside => {}
    }
}

fn note_inputs(all: &[TimedInput]) {
    note("acts", "");
    all.iter().for_each(note_act);
}

fn note_act(one: &TimedInput) {
    // An input holds nothing that JSON could refuse.
    act(&serde_json::to_string(one).unwrap_or_default());
}
