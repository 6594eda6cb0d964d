//! The live preview's answers to its page. `web/live-preview/live-preview.js` has their types.

use super::state::{Focus, Shared, State};
use crate::publish::page::Page;
use authoring::preview::work_at;
use authoring::publish;
use authoring::site::{self, INDEX};
use lesson::format::bundle::{in_document, kept_as};
use lesson::format::path::from_link;
use lesson::format::skim::Skimmed;
use lesson::{Lesson, Severity};
use locale::say;
use serde::Serialize;
use serde_json::json;
use std::time::Duration;

pub(super) const SCRIPT: &str = "live-preview.js";

/// A request for the state waits so long for a change.
const LONG_POLL: Duration = Duration::from_secs(25);

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Status<'s> {
    revision: u64,
    save: u64,
    focus: Option<&'s Focus>,
    lessons: Vec<Listed<'s>>,
    errors: Vec<String>,
    warnings: Vec<String>,
    /// A sentence on how far the validation is.
    summary: String,
    texts: serde_json::Value,
}

#[derive(Serialize)]
struct Listed<'s> {
    file: &'s str,
    title: String,
    steps: usize,
}

/// The bytes at a request's target, which has no leading slash.
pub(super) fn answer(page: &Page, shared: &Shared, target: &str) -> Option<Vec<u8>> {
    let path = target.split('?').next().unwrap_or_default();
    match *Vec::from_iter(path.split('/')) {
        ["" | INDEX] => document(page, shared).map(String::into_bytes),
        ["sw.js"] => Some(server::NO_SERVICE_WORKER.into()),
        ["live-preview", "status", known] => {
            serde_json::to_vec(&status(&shared.after(known.parse().ok(), LONG_POLL))).ok()
        }
        ["live-preview", "work", file, step] => {
            let file = from_link(file);
            let text = shared.lock().own.text(&file)?.to_owned();
            // The name is no lesson's of the course, whose text in the document may be older.
            let work = work_at(&kept_as("preview", &file), &text, step.parse().ok()?)?;
            Some(work.to_text().into_bytes())
        }
        _ => page.read_listed(&from_link(path)),
    }
}

/// The page's document with the students' course and the preview's script, and no service worker.
fn document(page: &Page, shared: &Shared) -> Option<String> {
    let own = shared.lock().own.clone();
    let (students, _) = publish::for_students(&own, &|file| page.has_lesson(file));
    let index = String::from_utf8(page.read(INDEX).ok()?).ok()?;
    let index = site::not_kept(&in_document(&index, &students.to_link())?);
    let script = format!("<script type=\"module\" src=\"{SCRIPT}\"></script><script");
    Some(index.replacen("<script", &script, 1))
}

fn status(state: &State) -> Status<'_> {
    let of = |severity| {
        let findings = state.findings().filter(move |finding| finding.severity == severity);
        findings.map(ToString::to_string)
    };
    let errors = Vec::from_iter(state.failure.iter().cloned().chain(of(Severity::Error)));
    let warnings = Vec::from_iter(of(Severity::Warning));
    let summary = match (errors.len(), warnings.len()) {
        (0, _) if state.is_validating() => say!("enxame.preview.validating"),
        (0, 0) => say!("enxame.preview.valid"),
        (0, count) => say!("enxame.preview.warnings", count),
        (count, _) => say!("enxame.preview.errors", count),
    };
    let lessons = state.own.lessons.iter().map(|(file, text)| {
        let Skimmed { header: Lesson { title, .. }, steps } = Skimmed::of(text);
        Listed {
            file,
            title: if title.is_empty() { file.clone() } else { title },
            steps: steps.len(),
        }
    });
    let texts = json!({
        "title": say!("enxame.preview.title"),
        "step": say!("enxame.preview.step"),
        "end": say!("enxame.preview.end"),
        "stopped": say!("enxame.preview.stopped"),
    });
    let State { revision, save, .. } = *state;
    let (focus, lessons) = (state.focus.as_ref(), lessons.collect());
    Status { revision, save, focus, lessons, errors, warnings, summary, texts }
}
