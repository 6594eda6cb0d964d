//! Writes the lesson of a recording. Its solutions do no more than the ticked sentences need.

use super::entries::{is_failure, is_pause};
use super::{Recorded, Recording, entries_of, offers};
use crate::draft::stage::{Shown, Stage};
use crate::draft::write::{fence, labelled};
use crate::draft::{Draft, Step, paragraphs, shape};
use lesson::format::diagnostic::Findings;
use lesson::format::transcript::{Action, Entry, Verb};
use lesson::{Diagnostic, Lesson, Place};
use locale::{say, text};

/// The code of something that the teacher did and the lesson lacks.
const NOT_RECORDED: &str = "W230";

const MINUTES_A_STEP: u32 = 5;

impl Recording {
    /// The lesson's file.
    #[must_use]
    pub fn text(&self) -> String {
        self.draft().text()
    }

    /// The lesson's file, with the errors of its proof and the recording's remarks.
    #[must_use]
    pub fn lesson(&self) -> Recorded {
        let draft = self.draft();
        let mut remarks = Findings::new(&format!("{}.md", draft.id));
        let of_steps = self.outline.steps.iter().flat_map(|step| &step.remarks);
        for remark in self.outline.remarks.iter().chain(of_steps) {
            remarks.warn(Place::of(1), NOT_RECORDED, remark.clone(), "");
        }
        let mut found = remarks.list().to_vec();
        if !draft.steps.is_empty() {
            let (_, errors) = draft.errors();
            found.extend(errors);
        }
        Recorded { text: draft.text(), found }
    }

    fn draft(&self) -> Draft {
        let steps = self.ticked_steps();
        let minutes = MINUTES_A_STEP * u32::try_from(steps.len().max(1)).unwrap_or(1);
        let mut draft = Draft { steps, minutes, ..self.beginning() };
        if let Ok(lesson) = Lesson::parse("", &draft.text()) {
            trim(&mut draft.steps, Stage::new(&lesson, draft.seed));
        }
        draft
    }

    /// The steps that check something. What was done in another one goes to the next step.
    fn ticked_steps(&self) -> Vec<Step> {
        let mut steps = Vec::new();
        let mut open = Step::default();
        let mut traffic = None;
        for (step, take) in self.outline.steps.iter().zip(&self.takes) {
            open.solution.extend(entries_of(&take.solution));
            open.checks.retain(|line| !take.lets.contains(line));
            open.checks.extend_from_slice(&take.lets);
            traffic = take.traffic.as_deref().or(traffic);
            let Some(first) = step.ticked().next() else { continue };
            let heading = step.heading.trim().replace('\n', " ");
            open.heading = if heading.is_empty() { first.sentence.clone() } else { heading };
            open.id = say!("draft.step-id", number = steps.len() + 1);
            let text = match step.text.trim() {
                "" => format!("<!-- {} -->", text!("draft.step-note")),
                text => text.to_owned(),
            };
            let switch = traffic.take().map(|address| fence("traffic", address));
            open.text = paragraphs(&[text, switch.unwrap_or_default()]);
            open.checks.extend(step.ticked().map(|offer| labelled(&offer.claim, &offer.sentence)));
            open.checks.extend(offers::free_line(&step.offers, self.hides_causes));
            let rules = step.ticked().filter_map(|offer| offer.rule.as_deref());
            open.after = rules.map(|rule| fence("feedback", rule)).collect();
            steps.push(std::mem::take(&mut open));
        }
        steps
    }
}

/// The findings of the proof that say that a step checks too little.
const TOO_LAX: [&str; 4] = ["P201", "P204", "W218", "W220"];

/// A finding for a teacher who sees the outline and not the file: with its line instead of that
/// line's number, and with a cure that needs no editor.
#[must_use]
pub fn worded(finding: &Diagnostic, text: &str) -> String {
    let Diagnostic { code, place, message, help, .. } = finding;
    let line = text.lines().take(place.line as usize).last().unwrap_or_default().replace('`', "");
    let help = if TOO_LAX.contains(code) { &say!("draft.tick-more") } else { help };
    format!("`{line}`: {message} ({code}). {help}")
}

/// Takes out of the solutions what the lesson can do without. A change that only a later step needs
/// stays, and the proof then tells that a student could leave it out.
fn trim(steps: &mut [Step], mut stage: Stage) {
    for place in 0..steps.len() {
        // Behind a step that passes too soon or never, the proof must see what was really done.
        if stage.player().current() != place {
            return;
        }
        let whole = std::mem::take(&mut steps[place].solution);
        for (at, entry) in whole.iter().enumerate() {
            let mut after = stage.clone();
            let shown = after.play(entry);
            let is_idle = entry.action == Action::Verb(Verb::Settle) && stage.desk().lab().quiet();
            // A look behind the step's end may already be what the next step asks for.
            let runs_ahead =
                stage.player().current() > place && after.player().current() > place + 1;
            let is_spare = must_be_needed(entry, &shown)
                && finishes(&stage, place, &whole[at + 1..], &steps[place + 1..]);
            if !is_idle && !runs_ahead && !is_spare {
                steps[place].solution.push(with_error(entry, &shown));
                stage = after;
            }
        }
        stage.wait_for_verdict(place);
    }
}

/// A solution may look and wait as it likes, but each change and each error must serve its check.
fn must_be_needed(entry: &Entry, shown: &Shown) -> bool {
    let is_fault = matches!(entry.action, Action::Verb(_)) && !is_pause(entry);
    is_fault || shown.changes() || is_failure(shown.exit)
}

/// Whether a step passes with the rest of its entries, and each later one with its own.
fn finishes(stage: &Stage, place: usize, rest: &[Entry], later: &[Step]) -> bool {
    let mut stage = stage.clone();
    let solutions = [rest].into_iter().chain(later.iter().map(|step| step.solution.as_slice()));
    for (step, solution) in (place..).zip(solutions) {
        for entry in solution {
            stage.play(entry);
        }
        stage.wait_for_verdict(step);
        if stage.player().current() <= step {
            return false;
        }
    }
    true
}

/// The proof takes an error as intended if the solution shows it.
fn with_error(entry: &Entry, shown: &Shown) -> Entry {
    let mut entry = entry.clone();
    if is_failure(shown.exit) {
        entry.expected = shape::common(&shown.screen, &shown.screen);
    }
    entry
}
