//! Where in the lesson the teacher's lab stands, and how the solutions bring a lab to another step.

use super::tape::Mark;
use super::{Recording, entries_of};
use crate::draft::names::Names;
use crate::draft::sandbox::{Stage, command, wait_for_step};
use crate::draft::{Draft, NEVER, Step};
use lesson::work::{Build, Head, UserInput};
use lesson::{Lesson, Playthrough, Script, Work};
use locale::say;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The file that the work of a brought lab names. Its lesson is only a setup, and needs no judge.
pub const LAB_FILE: &str = "_gravacao.md";

/// By default the lab is the one in which the recording began, and stands behind the last step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Cursor {
    /// How many steps their solutions have done in this lab.
    pub(super) solved: usize,
    /// Where those solutions end in the lab's work.
    pub(super) mark: Option<Mark>,
    /// How many steps come behind the lab's place.
    pub(super) later: usize,
    /// The next recorded step replaces the first of those.
    pub(super) is_redo: bool,
    /// The steps before the lab have changed, so it stands nowhere in the lesson.
    pub(super) is_lost: bool,
}

/// A lab cannot be brought beyond a step whose solution no longer passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unsolved {
    /// The place of that step.
    pub step: usize,
}

impl std::fmt::Display for Unsolved {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        say!("draft.refusal.unsolved", number = self.step + 1).fmt(f)
    }
}

impl std::error::Error for Unsolved {}

impl Recording {
    /// The next recorded steps go before this one, or to the end if there is none. They are to be
    /// done in the lab of the returned work, where the solutions have done the earlier steps.
    ///
    /// # Errors
    /// When an earlier step does not pass. The recording is then as it was.
    pub fn insert_step(&mut self, before: usize) -> Result<Work, Unsolved> {
        let solved = before.min(self.takes.len());
        let work = self.work_of(&self.solve(solved, &mut |_, _| {})?);
        self.set_reopened_aside();
        self.start = Mark::beginning_of(&work);
        let mark = Some(Mark::end_of(&work));
        self.cursor =
            Cursor { solved, mark, later: self.takes.len() - solved, ..Cursor::default() };
        Ok(work)
    }

    /// Like [`Self::insert_step`], but the next recorded step replaces this one, and keeps its id
    /// and its words. Until then the step stays as it is.
    ///
    /// # Errors
    /// When an earlier step does not pass.
    pub fn redo_step(&mut self, step: usize) -> Result<Work, Unsolved> {
        let work = self.insert_step(step)?;
        self.cursor.is_redo = self.cursor.later > 0;
        Ok(work)
    }

    /// The steps that the teacher has done in her present lab. The next one goes to their end.
    pub(super) fn steps_in_lab(&self) -> Range<usize> {
        let end = self.takes.len().saturating_sub(self.cursor.later);
        if self.cursor.is_lost { end..end } else { self.cursor.solved.min(end)..end }
    }

    /// The lesson's own lab, at the place where the teacher's stands.
    pub(super) fn stage_from(&self, solved: Playthrough, names: &mut Names) -> Stage {
        let (workbench, player) = solved.into_parts();
        let mut stage = Stage::at(workbench, player);
        names.run_again();
        names.learn(stage.workbench());
        for take in &self.takes[self.steps_in_lab()] {
            stage.go_on(&take.lets);
            for entry in entries_of(&take.solution) {
                stage.play(&entry);
                names.learn(stage.workbench());
            }
        }
        stage
    }

    /// The lesson's own lab behind its setup, with these steps still to do.
    pub(super) fn before_steps(&self, steps: Vec<lesson::Step>) -> Playthrough {
        let (lesson, _) = Lesson::read("", &self.lab_text());
        // A mystery judges its lines in another order.
        let lesson = Lesson { steps, is_mystery: self.is_mystery, ..lesson };
        Playthrough::new(&lesson, self.seed).without_advice()
    }

    /// Plays the first solutions of the steps before a place, as the lesson has them now. `before`
    /// sees each step's place, and the lab in which it begins.
    pub(super) fn solve(
        &self,
        place: usize,
        before: &mut dyn FnMut(usize, &Playthrough),
    ) -> Result<Playthrough, Unsolved> {
        let places = Vec::from_iter((0..place).filter(|step| self.is_in_lesson(*step)));
        let mut steps = Vec::new();
        if !places.is_empty() {
            let (written, _) = Lesson::read("", &self.text());
            let ids = self.ids();
            for &step in &places {
                let found = written.steps.iter().find(|own| own.check.id == ids[step]);
                steps.push(found.ok_or(Unsolved { step })?.clone());
            }
        }
        let mut playthrough = self.before_steps(steps.clone());
        for (index, (written, step)) in steps.iter().zip(places).enumerate() {
            before(step, &playthrough);
            playthrough.play(&mut Script::new(written.solutions.first().ok_or(Unsolved { step })?));
            if !wait_for_step(&mut playthrough, index) {
                return Err(Unsolved { step });
            }
        }
        Ok(playthrough)
    }

    /// A lesson that begins like the recorded one, and whose only step never passes.
    fn lab_text(&self) -> String {
        let machines = lesson::Cluster::parse(&self.cluster).unwrap_or_default().machines;
        let step = Step {
            heading: say!("page.record"),
            id: "lab".to_owned(),
            checks: vec![format!("{NEVER} as \"\"")],
            solution: vec![command(machines.first().map_or("", String::as_str), "true")],
            ..Step::default()
        };
        Draft { intro: String::new(), is_mystery: false, steps: vec![step], ..self.beginning() }
            .text()
    }

    fn work_of(&self, solved: &Playthrough) -> Work {
        let mut inputs = solved.inputs().to_vec();
        inputs.retain(|act| matches!(act.input, UserInput::Workbench(_)));
        let api::Timestamp(now) = solved.now();
        // The text has the lab's seed. This one only tells the lab from the one before it.
        let seed = self.start.next_lab();
        let head = Head {
            seed,
            text: Some(self.lab_text()),
            build: Some(Build::this()),
            ..Head::default()
        };
        Work::new(LAB_FILE, head, inputs, now, 0)
    }
}
