//! Writes the lesson of a recording. Its solutions do no more than the ticked sentences need.

use super::offers::{free_line, free_words, parsed};
use super::source::Source;
use super::trim::trim;
use super::{OutlineStep, Recorded, Recording, Take, entries_of};
use crate::draft::sandbox::Stage;
use crate::draft::write::{fence, labelled};
use crate::draft::{self, Draft, Step, paragraphs};
use lesson::format::diagnostic::Findings;
use lesson::{Diagnostic, Lesson, Position};
use locale::{Text, say, text};

/// The code of something that the teacher did and the lesson lacks.
const NOT_RECORDED: &str = "W230";

const MINUTES_A_STEP: u32 = 5;

/// A step that the lesson will have.
pub(super) struct Planned {
    pub(super) outline: OutlineStep,
    pub(super) take: Take,
    /// The step as it is written if no file has it.
    pub(super) step: Step,
    /// The further solutions in its file that no longer pass.
    pub(super) outdated: Vec<usize>,
}

impl Recording {
    /// The lesson's file.
    #[must_use]
    pub fn text(&self) -> String {
        let source = self.source.as_deref().map(Source::read);
        let mut plan = self.plan(source.as_ref());
        if self.takes.iter().any(Take::is_recorded)
            && let Ok(lesson) = Lesson::parse("", &self.written(source.as_ref(), &plan))
        {
            trim(&mut plan, Stage::new(&lesson, self.seed));
        }
        self.written(source.as_ref(), &plan)
    }

    /// The lesson with all that was done in its solutions, for which nothing has to be played.
    pub(super) fn untrimmed_text(&self) -> String {
        let source = self.source.as_deref().map(Source::read);
        self.written(source.as_ref(), &self.plan(source.as_ref()))
    }

    /// The lesson's file, with the errors of its validation and the recording's remarks.
    #[must_use]
    pub fn lesson(&self) -> Recorded {
        let file = format!("{}.md", self.id());
        let text = self.text();
        let mut remarks = Findings::new(&file);
        let of_steps = self.outline.steps.iter().flat_map(|step| &step.remarks);
        for remark in self.outline.remarks.iter().chain(of_steps) {
            remarks.warn(Position::of(1), NOT_RECORDED, remark.clone(), "");
        }
        let mut found = remarks.list().to_vec();
        if (0..self.takes.len()).any(|step| self.is_in_lesson(step)) {
            let (_, errors) = draft::errors(&file, &text);
            found.extend(errors);
        }
        Recorded { text, found }
    }

    /// A step needs a tick, unless its file has given it nothing to tick.
    pub(super) fn is_in_lesson(&self, step: usize) -> bool {
        self.outline.steps.get(step).zip(self.takes.get(step)).is_some_and(|(outline, take)| {
            outline.ticked().next().is_some() || outline.offers.is_empty() && take.origin.is_some()
        })
    }

    fn written(&self, source: Option<&Source>, plan: &[Planned]) -> String {
        if let Some(source) = source {
            return source.rewritten(self, plan);
        }
        let steps = Vec::from_iter(plan.iter().map(|planned| planned.step.clone()));
        let minutes = MINUTES_A_STEP * u32::try_from(steps.len().max(1)).unwrap_or(1);
        Draft { steps, minutes, ..self.beginning() }.text()
    }

    /// The steps that check something. What was recorded in another one goes to the next step.
    fn plan(&self, source: Option<&Source>) -> Vec<Planned> {
        let mut plan = Vec::new();
        let mut open = Step::default();
        let mut traffic = None;
        let steps = self.outline.steps.iter().zip(&self.takes).zip(self.ids());
        for (place, ((outline, take), id)) in steps.enumerate() {
            open.solution.extend(entries_of(&take.solution));
            open.checks.retain(|line| !take.lets.contains(line));
            open.checks.extend_from_slice(&take.lets);
            traffic = take.traffic.as_deref().or(traffic);
            if !self.is_in_lesson(place) {
                continue;
            }
            let mut step = Step { id, ..std::mem::take(&mut open) };
            add_words(&mut step, outline, traffic.take());
            step.checks.extend(free_line(free_words(&outline.offers, self.is_mystery)));
            if !take.is_recorded() {
                step.solution = take.entries(source);
            }
            let (outline, take) = (outline.clone(), take.clone());
            plan.push(Planned { outline, take, step, outdated: Vec::new() });
        }
        plan
    }
}

fn add_words(step: &mut Step, outline: &OutlineStep, traffic: Option<&str>) {
    let sentences = outline.ticked().map(|offer| &offer.sentence);
    let mut headings = [&outline.heading].into_iter().chain(sentences).map(|words| words.trim());
    step.heading = headings.find(|words| !words.is_empty()).unwrap_or(&step.id).replace('\n', " ");
    let text = match outline.text.trim() {
        "" => format!("<!-- {} -->", text!("draft.step-note")),
        text => text.to_owned(),
    };
    let switch = traffic.map(|address| fence("traffic", address));
    step.text = paragraphs(&[text, switch.unwrap_or_default()]);
    step.checks.extend(outline.ticked().map(|offer| labelled(&offer.condition, &offer.sentence)));
    let rules = outline.ticked().filter_map(|offer| offer.rule.as_deref());
    step.after = rules.map(|rule| fence("feedback", rule)).collect();
}

/// The fixes that need no editor, each behind the codes of its findings.
const FIXES: [(&[&str], Text); 4] = [
    (&["P201", "P204", "W218", "W220"], text!("draft.tick-more")),
    (&["P203", "P206", "W222"], text!("draft.redo")),
    (&["W208"], text!("draft.harmless")),
    (&["W221"], text!("draft.too-strict")),
];

/// A finding for a teacher who sees the outline and not the file: with its sentence or its line
/// instead of that line's number, and with a fix that needs no editor. The validation's own fix
/// follows, since it is the exact one, and the outline may have nothing to tick.
#[must_use]
pub fn worded(finding: &Diagnostic, text: &str) -> String {
    let Diagnostic { code, place, message, help, .. } = finding;
    let line = text.lines().take(place.line as usize).last().unwrap_or_default();
    let sentence = parsed(line).and_then(|check| check.label).filter(|label| !label.is_empty());
    let subject = sentence.unwrap_or_else(|| format!("`{}`", line.replace('`', "")));
    let fix = match FIXES.iter().find(|(codes, _)| codes.contains(code)) {
        Some((_, fix)) if help.is_empty() => fix.read().to_owned(),
        Some((_, fix)) => format!("{} {}", fix.read(), say!("draft.in-file", help)),
        None => help.clone(),
    };
    format!("{subject}: {message} ({code}). {fix}")
}
