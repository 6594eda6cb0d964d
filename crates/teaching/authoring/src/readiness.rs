//! Decides whether a lesson may be handed out. It works a step at a time, so a page stays
//! responsive.

use crate::lint;
use crate::validation::{Extent, Validator};
use lesson::format::edition::LEFT_OUT;
use lesson::{Diagnostic, Severity};

/// All of `enxame check` that can find an error. The ways that are derived by rule only warn.
#[derive(Debug)]
pub struct Readiness {
    reviewed: Vec<Diagnostic>,
    /// None if the text cannot be played, or has no solutions to play.
    validator: Option<Validator>,
}

impl Readiness {
    /// Reviews a text, and prepares its lab.
    #[must_use]
    pub fn new(file: &str, text: &str) -> Self {
        let (lesson, reviewed) = lint::review(file, text, &|_| true);
        let is_playable = lint::is_playable(&reviewed) && !lesson.is_student_edition;
        let validator = is_playable.then(|| Validator::new(file, &lesson, Extent::WithoutTricks));
        Self { reviewed, validator }
    }

    /// Whether there is more to do.
    pub fn step(&mut self) -> bool {
        self.validator.as_mut().is_some_and(Validator::step)
    }

    /// The errors so far, and the sections that students do not get.
    #[must_use]
    pub fn findings(&self) -> Vec<Diagnostic> {
        let proven = self.validator.as_ref().map(Validator::found).unwrap_or_default();
        let mut found = lint::with_validation(&self.reviewed, proven);
        found.retain(|finding| finding.severity == Severity::Error || finding.code == LEFT_OUT);
        found
    }
}
