//! How one text of a lesson differs from another: in a teacher's words, and as code.

use super::questions::Change;
use super::report::{plain, plain_label};
use super::text::{Text, comparable, prepares_lab, rule};
use lesson_text::lines::{At, lines};
use locale::say;
use similar::{Algorithm, ChangeTag};

/// The checks and questions under one heading.
#[derive(Default)]
struct Section {
    heading: String,
    rules: Vec<String>,
}

impl Section {
    fn step_line(&self) -> Option<&String> {
        self.rules.iter().find(|rule| rule.starts_with("step "))
    }

    fn is_same_step(&self, other: &Self) -> bool {
        self.heading == other.heading
            || self.step_line().is_some() && self.step_line() == other.step_line()
    }
}

/// A text, and the one that it is compared with.
pub(crate) struct Comparison<'t> {
    text: &'t Text,
    other: Option<&'t Text>,
}

impl<'t> Comparison<'t> {
    pub(crate) const fn new(text: &'t Text, other: Option<&'t Text>) -> Self {
        Self { text, other }
    }

    /// A student edition lacks the answers, so the other text is compared without them too.
    fn written(&self, text: &Text) -> String {
        match self.text.is_student_edition || self.other.is_some_and(|it| it.is_student_edition) {
            true => text.without_answers(),
            false => comparable(&text.text),
        }
    }

    fn steps(&self, text: &Text) -> Vec<Section> {
        let written = self.written(text);
        let (mut steps, mut open) = (Vec::new(), Section::default());
        open.heading.clone_from(&text.title);
        for placed @ (_, at, line) in lines(&written) {
            if let Some(heading) = line.strip_prefix("## ").filter(|_| at == At::Text) {
                let heading = plain_label(heading.trim()).replace('`', "");
                steps.push(std::mem::replace(&mut open, Section { heading, rules: Vec::new() }));
            } else if at != At::Front && !prepares_lab(at, line) {
                open.rules.extend(rule(placed));
            }
        }
        steps.push(open);
        steps.retain(|step| !step.rules.is_empty());
        steps
    }

    /// What differs, by the titles of the steps. Without another text, these are all steps.
    pub(crate) fn summary(&self) -> String {
        let own = self.steps(self.text);
        let Some(other) = self.other else {
            return say!("class.change.steps", steps = quoted(&own.iter().collect::<Vec<_>>()));
        };
        let theirs = self.steps(other);
        let differing = own.iter().filter(|step| theirs.iter().all(|it| it.rules != step.rules));
        let (changed, added): (Vec<_>, Vec<_>) =
            differing.partition(|step| theirs.iter().any(|it| it.is_same_step(step)));
        let is_kept =
            |step: &Section| own.iter().any(|it| it.is_same_step(step) || it.rules == step.rules);
        let removed = Vec::from_iter(theirs.iter().filter(|step| !is_kept(step)));
        let text = self.text;
        let parts = [
            (!changed.is_empty()).then(|| say!("class.change.checks", steps = quoted(&changed))),
            (!added.is_empty()).then(|| say!("class.change.added", steps = quoted(&added))),
            (!removed.is_empty()).then(|| say!("class.change.removed", steps = quoted(&removed))),
            (!text.has_lab_of(other)).then(|| say!("class.change.lab")),
            (text.title != other.title).then(|| say!("class.change.title")),
            (text.is_exam() != other.is_exam()).then(|| say!("class.change.kind")),
            (text.limit != other.limit).then(|| say!("class.change.limit")),
        ];
        let parts = Vec::from_iter(parts.into_iter().flatten());
        if parts.is_empty() { say!("class.change.other") } else { parts.join("; ") }
    }

    /// The rules that the text has and the other lacks, and the reverse.
    pub(crate) fn code(&self) -> Vec<Change> {
        let shown = |text: &Text| {
            let mut all = vec![format!("title: {}", text.title)];
            all.extend(lines(&self.written(text)).into_iter().filter_map(rule));
            all.extend(text.limit.map(|minutes| format!("limit: {minutes}")));
            all.extend(text.is_exam().then(|| "exam: yes".to_owned()));
            Vec::from_iter(all.iter().map(|line| plain(line.trim_end())))
        };
        let (theirs, own) = (self.other.map(shown).unwrap_or_default(), shown(self.text));
        let edits = similar::capture_diff_slices(Algorithm::Myers, &theirs, &own);
        let lines = edits.iter().flat_map(|edit| edit.iter_changes(&theirs, &own));
        lines
            .filter_map(|line| match line.tag() {
                ChangeTag::Insert => Some(Change::Added(line.value())),
                ChangeTag::Delete => Some(Change::Removed(line.value())),
                ChangeTag::Equal => None,
            })
            .collect()
    }
}

fn quoted(steps: &[&Section]) -> String {
    let titles = steps.iter().map(|step| say!("class.change.step", title = step.heading));
    Vec::from_iter(titles).join(", ")
}
