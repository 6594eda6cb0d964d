//! Decides whether a lesson may be handed out, a step at a time so that a page stays responsive.

use crate::advice;
use crate::proof::{Extent, Prover};
use lesson::{Diagnostic, Severity};

/// All of `enxame check` that can find an error. The ways that are derived by rule only warn.
#[derive(Debug)]
pub struct Validation {
    reviewed: Vec<Diagnostic>,
    /// None if the text cannot be played, or has no solutions to play.
    prover: Option<Prover>,
}

impl Validation {
    /// Reviews a text, and prepares its lab.
    #[must_use]
    pub fn new(file: &str, text: &str) -> Self {
        let (lesson, reviewed) = advice::review(file, text, &|_| true);
        let is_playable = advice::is_playable(&reviewed) && !lesson.is_student_edition;
        let prover = is_playable.then(|| Prover::new(file, &lesson, Extent::WithoutTricks));
        Self { reviewed, prover }
    }

    /// Whether there is more to do.
    pub fn step(&mut self) -> bool {
        self.prover.as_mut().is_some_and(Prover::step)
    }

    /// The errors so far.
    #[must_use]
    pub fn errors(&self) -> Vec<Diagnostic> {
        let proven = self.prover.as_ref().map(Prover::found).unwrap_or_default();
        let mut found = advice::with_proof(&self.reviewed, proven);
        found.retain(|finding| finding.severity == Severity::Error);
        found
    }
}
