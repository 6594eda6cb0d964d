//! Steps that end without passing: those that the student of an exam skips, and those that a
//! learner had passed in another build.

use super::Player;
use crate::checks::environment::Environment;
use serde::{Deserialize, Serialize};

/// Why a step of an exam has ended and does not count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Failure {
    /// The student went on without it.
    Skipped,
    /// An answer is not the one of the step's key.
    WrongAnswer,
}

impl Player {
    /// Goes on to the next step of an exam without passing this one.
    pub fn skip(&mut self, world: &dyn Environment) {
        if self.judge.lesson.is_exam() && !self.finished() {
            self.judge.failed.insert(self.judge.current, Failure::Skipped);
            self.pass(world);
            self.look(world);
        }
    }

    /// Why a step that has ended does not count.
    #[must_use]
    pub fn failure(&self, step: usize) -> Option<Failure> {
        self.judge.failed.get(&step).copied()
    }

    /// Ends all steps before this one, whether their checks hold or not.
    pub fn carry_to(&mut self, step: usize, world: &dyn Environment) {
        while self.judge.current < step && !self.finished() {
            self.judge.carried.insert(self.judge.current);
            self.pass(world);
            self.look(world);
        }
    }

    /// Whether a step has ended only by [`Self::carry_to`]. It is done for the learner, but counts
    /// for no grade, since anybody could write that into a file.
    #[must_use]
    pub fn was_carried(&self, step: usize) -> bool {
        self.judge.carried.contains(&step)
    }
}
