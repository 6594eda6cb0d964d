//! What a teacher sees beside her outline. All of it follows from the recording, without a lab.

use super::{OutlineStep, Recording, Unnamed, entries_of};
use crate::draft::write;
use lesson::format::markdown::{Block, blocks};
use lesson::{Diagnostic, Lesson, Step};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// What follows from a recording.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Overview {
    /// The introduction as a student sees it.
    pub intro: Vec<Block>,
    /// One for each step of the outline.
    pub steps: Vec<StepOverview>,
    /// The place of the next recorded step, unless the lab stands nowhere in the lesson.
    pub next: Option<usize>,
    /// That step replaces the one that stands there.
    pub is_redo: bool,
    /// The step before that place was done in this lab, so it can be reopened.
    pub can_reopen: bool,
    /// The lesson is one of "find and mend".
    pub hides_causes: bool,
    /// The steps that were removed or reopened.
    pub aside: Vec<OutlineStep>,
}

/// What follows from one step.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StepOverview {
    /// The id, which no edit changes.
    pub id: String,
    /// The text as a student sees it.
    pub text: Vec<Block>,
    /// The lines that solve the step.
    pub solution: String,
    /// The ticked values that the text never names, each once.
    pub unnamed: Vec<Unnamed>,
    /// The paths of the files that were dropped during the step.
    pub dropped_files: Vec<String>,
    /// The student finds those files, and need not write them.
    pub gives_files: bool,
}

impl Recording {
    /// What follows from the recording as it is now.
    #[must_use]
    pub fn overview(&self) -> Overview {
        let (lesson, _) = Lesson::read("", &self.untrimmed_text());
        let view = lesson.view();
        let solutions = self.solutions();
        let mut steps = Vec::new();
        for ((outline, take), id) in self.outline.steps.iter().zip(&self.takes).zip(self.ids()) {
            let shown = view.steps.iter().find(|step| step.id == id);
            let mut entries = entries_of(&solutions[steps.len()]);
            entries.retain(|entry| !super::entries::is_pause(entry));
            entries.iter_mut().for_each(|entry| entry.expected.clear());
            let mut unnamed = self.unnamed_with(steps.len(), &solutions);
            let mut values = BTreeSet::new();
            unnamed.retain(|unnamed| values.insert(unnamed.value.clone()));
            steps.push(StepOverview {
                text: shown.map_or_else(|| blocks(&outline.text), |step| step.body.clone()),
                id,
                solution: write::transcript(&entries),
                unnamed,
                dropped_files: take.dropped_files.iter().map(|(_, path, _)| path.clone()).collect(),
                gives_files: take.gives_files,
            });
        }
        let in_lab = self.steps_in_lab();
        Overview {
            intro: view.intro,
            steps,
            next: (!self.cursor.is_lost).then_some(in_lab.end),
            is_redo: self.cursor.is_redo,
            can_reopen: !in_lab.is_empty(),
            hides_causes: self.is_mystery,
            aside: self.aside.iter().map(|step| step.outline.clone()).collect(),
        }
    }

    /// The place of the step that a finding is about. `lesson` is read from [`Self::text`].
    #[must_use]
    pub fn step_of(&self, finding: &Diagnostic, lesson: &Lesson) -> Option<usize> {
        let line = finding.place.line;
        // A wrong way may stand at the file's end, and name its step.
        let has_wrong_way = |step: &&Step| {
            step.wrong.iter().flat_map(|way| &way.entries).any(|entry| entry.place.line == line)
        };
        let around = lesson.steps.iter().rfind(|step| step.place.line <= line);
        let step = lesson.steps.iter().find(has_wrong_way).or(around)?;
        self.ids().iter().position(|id| *id == step.check.id)
    }
}
