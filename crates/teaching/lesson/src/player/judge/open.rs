//! The lines that keep the current step from passing.

use super::{Judge, State};
use crate::checks::condition::{Condition, Line};
use crate::checks::environment::Environment;
use crate::checks::subject::Subject;

impl Judge {
    /// The lines that do not count as met, with their places.
    pub(crate) fn open_lines(&self) -> impl Iterator<Item = (usize, &Line)> + Clone {
        let lines = self.step().map_or(&[][..], |step| &step.check.lines).iter().enumerate();
        lines.filter(|(k, line)| !self.counts_as_met(*k, line))
    }

    /// The `keep` and `never` lines among them that are broken.
    pub(crate) fn broken_lines(&self) -> impl Iterator<Item = (usize, &Line)> {
        self.open_lines().filter(|(index, _)| self.lines[*index].state == State::Broken)
    }

    /// The first line still unmet. A question that stands open hides nothing that was done, nor
    /// does a line that holds and waits for time or for its turn, nor a trial that has not run.
    pub(crate) fn open_line(&self, world: &dyn Environment) -> Option<(usize, &Line)> {
        let scene = self.scene(world, 0);
        let mut open = self.open_lines();
        let first = open.clone().next()?;
        // a request is made only once all else holds
        let waits = |k: usize, line: &Line| {
            matches!(line.conditions.as_slice(), [condition] if condition.is_told_last())
                || self.lines.get(k).is_some_and(|progress| progress.holds_since.is_some())
                || (self.waits_for_others(k, line)
                    && (line.is_trial()
                        || line
                            .conditions
                            .iter()
                            .any(|condition| scene.judge(condition) == Some(true))))
        };
        // The message of a line that was not judged yet would be false if the line holds.
        let holds_unjudged = |k: usize, line: &Line| {
            let [condition] = line.conditions.as_slice() else { return false };
            condition.properties().is_judged_before_told
                && self.waits_for_others(k, line)
                && !line.is_trial()
                && scene.judge(condition) == Some(true)
        };
        let urgent = open.clone().find(|(k, line)| !waits(*k, line));
        Some(urgent.or_else(|| open.find(|(k, line)| !holds_unjudged(*k, line))).unwrap_or(first))
    }

    /// The first unmet line that judges the answer to a question.
    pub(crate) fn open_line_about(&self, question: &str) -> Option<(usize, &Line)> {
        let asks = |condition: &Condition| condition.subject() == Subject::Answer(question);
        self.open_lines().find(|(_, line)| line.conditions.iter().any(asks))
    }

    /// The first unmet line above those of a graded question. Until it is met, the right answer may
    /// be another one than the lesson expects.
    pub(crate) fn open_line_before(&self, question: &str) -> Option<(usize, &Line)> {
        let (place, _) = self.open_line_about(question).filter(|_| !self.guesses(question))?;
        let mut above = self.open_lines().take_while(|(index, _)| *index < place);
        above.find(|(index, line)| !line.judges_answer() && !self.waits_for_others(*index, line))
    }
}
