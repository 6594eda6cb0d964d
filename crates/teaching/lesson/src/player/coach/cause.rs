//! What the coach has noticed of an attempt by itself. It frames the next message.

use super::reason::{self, is_secret};
use super::{Coach, SOON_MS};
use crate::checks::world::World;
use crate::coaching::contrast::{Contrast, Weight, deed};
use crate::coaching::difference::Difference;
use crate::format::lesson::Step;
use crate::player::MessageFrom;
use crate::player::judge::{Attempt, Judge};
use serde::{Deserialize, Serialize};
use shell::Finished;

/// A known cause is told so soon that the student has just read her command's answer.
const AT_ONCE_MS: u64 = 2_000;

/// What was noticed, and is not said yet.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Noticed {
    /// How an attempt differed from the solution.
    pub(super) contrast: Option<Contrast>,
    /// The name of that attempt's command. Another one of that name may have mended it.
    command: String,
    /// What the last attempt did, if the step wants another deed.
    pub(super) deed: Option<String>,
}

/// The sentences around the newest message.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Frame {
    before: String,
    behind: String,
}

impl Frame {
    /// A failed request and an interrupted wait are symptoms, whose cause may be what she made.
    pub(super) fn of_symptom(judge: &Judge, world: &dyn World) -> Option<Self> {
        let done = judge.command_of(Attempt::Command)?;
        let is_symptom = !done.sent.is_empty() && done.finished.failed()
            || done.finished.screen.contains("Operation continuing in background");
        if !is_symptom || reason::hides_causes(judge) {
            return None;
        }
        let behind = format!(" {}", her_difference(judge, world)?.sentence);
        Some(Self { behind, ..Self::default() })
    }

    pub(super) fn around(&self, text: &str) -> String {
        [&self.before, text, &self.behind].concat()
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.before.is_empty() && self.behind.is_empty()
    }
}

impl Noticed {
    pub(super) fn take_attempt(&mut self, judge: &Judge, world: &dyn World, by: Attempt<'_>) {
        let Some(step) = judge.step() else { return };
        let scene = judge.scene(world, 0);
        if let Some(done) = judge.command_of(by) {
            self.take_command(judge, world, &done.finished);
        } else if let Attempt::Answer(question) = by {
            let given = judge.answers.get(question).map_or("", String::as_str);
            let of_command = self.contrast.take().filter(|_| !judge.is_wrong(question, world));
            let of_answer = Contrast::of_answer(question, given, step, &scene);
            self.contrast = of_answer.filter(|_| judge.is_wrong(question, world)).or(of_command);
            self.deed = None;
        } else {
            let deed = deed::of_fault(step, &scene).filter(|_| !is_secret(judge));
            *self = Self { deed, ..Self::default() };
        }
    }

    pub(super) fn take_command(&mut self, judge: &Judge, world: &dyn World, command: &Finished) {
        self.take_contrast(judge, world, command);
        self.take_deed(judge, world, command);
    }

    pub(super) fn take_contrast(&mut self, judge: &Judge, world: &dyn World, command: &Finished) {
        // A contrast reads all commands of the step, and a loop adds thousands of them.
        if judge.is_late_turn(command) {
            return;
        }
        let name = deed::name_of(&command.words);
        let contrast = contrast_of(judge, world, command);
        // A mistake often shows only in the right commands that follow it.
        let is_sequel = name != self.command && judge.is_of_solution(world);
        if contrast.is_some() || !is_sequel {
            (self.contrast, self.command) = (contrast, name);
        }
    }

    fn take_deed(&mut self, judge: &Judge, world: &dyn World, command: &Finished) {
        if judge.is_late_turn(command) {
            return;
        }
        let step = judge.step().filter(|_| !is_secret(judge) && !judge.has_brought_back(command));
        self.deed = step.and_then(|step| deed::of_command(command, step, &judge.scene(world, 0)));
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.contrast.is_none() && self.deed.is_none()
    }

    /// A difference in the lab is surer than one in a command, and mostly says the same.
    pub(super) fn yield_to(&mut self, difference: &Difference, text: &str) {
        self.deed = None;
        self.contrast.take_if(|contrast| {
            difference.cure.is_some() && contrast.weight < Weight::Slip || contrast.is_said_in(text)
        });
    }

    /// The frame for a message. What it says is not said again.
    pub(super) fn frame(&mut self, text: &str, from: MessageFrom) -> Frame {
        let behind = self.contrast.as_ref().and_then(|contrast| contrast.remark(text, from));
        // A common message may be about a symptom, such as a wait: the next one names the word.
        self.contrast.take_if(|_| behind.is_some() || from != MessageFrom::Common);
        let deed = self.deed.take().filter(|_| from == MessageFrom::Assertion && behind.is_none());
        let before = deed.map(|deed| deed + " ").unwrap_or_default();
        Frame { before, behind: behind.unwrap_or_default() }
    }
}

impl Coach {
    /// How long to wait before the open line is explained. `ms` is what its effect may take.
    pub(super) fn patience(&self, judge: &Judge, world: &dyn World, ms: u64) -> u64 {
        // A solution's line is right, but a deploy is only as right as its file.
        let last =
            judge.command_of(Attempt::Command).map(|done| deed::name_of(&done.finished.words));
        let is_right = judge.is_of_solution(world) && last.as_deref() != Some(deed::DEPLOY);
        if is_right && self.noticed.is_empty() {
            return ms;
        }
        let is_quiet = world.desk().is_some_and(|desk| desk.lab().quiet());
        if her_difference(judge, world).is_some() || is_quiet && !self.noticed.is_empty() {
            return ms.min(AT_ONCE_MS);
        }
        if self.noticed.is_empty() { ms } else { ms.min(SOON_MS) }
    }
}

/// What the student has made otherwise than the open line asks.
pub(super) fn her_difference(judge: &Judge, world: &dyn World) -> Option<Difference> {
    let (index, line) = reason::line_to_explain(judge, world)?;
    reason::difference(judge, index, line, world).filter(Difference::is_hers)
}

fn contrast_of(judge: &Judge, world: &dyn World, command: &Finished) -> Option<Contrast> {
    if judge.has_brought_back(command) {
        return None;
    }
    // A drill judges what a command does, however it differs from the solution.
    let has_drill = |step: &Step| step.check.lines.iter().any(|line| line.drill.is_some());
    if judge.lesson.is_mystery || judge.step().is_some_and(has_drill) || judge.is_expected(world) {
        return None;
    }
    let contrast = Contrast::of_file(command, &judge.lesson)
        .or_else(|| Contrast::of(command, judge.step()?, &judge.scene(world, 0)))?;
    let gives_away = judge.challenge && !command.failed() && contrast.weight < Weight::Slip;
    (!gives_away).then_some(contrast)
}
