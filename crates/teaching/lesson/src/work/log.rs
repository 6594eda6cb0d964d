//! What a student did in a work, without what saving it again or sharing it changes.

use super::{TimedInput, UserInput, Work, edition, in_lines};
use api::Release;
use terminal::WorkbenchInput;

impl UserInput {
    /// Whether a student would miss it. A half-typed line or a window's size is no work.
    #[must_use]
    pub fn matters(&self) -> bool {
        self.runs()
            || matches!(
                self,
                Self::Own(_)
                    | Self::Workbench(WorkbenchInput::PutFile { .. } | WorkbenchInput::Supply(_))
            )
    }
}

/// A work, ready to be compared with others.
#[derive(Clone, Debug)]
pub struct Log {
    /// The [`edition`] of its text. Works of format 1 do not tell it.
    pub edition: Option<u64>,
    /// The seed of its lab.
    pub seed: u64,
    /// The steps that the student saw end. One may end without an input, as time passes.
    pub passed: u32,
    /// Its inputs in whole lines, as a link has them too, up to the last one that matters.
    pub lines: Vec<TimedInput>,
    free: Option<(u32, u32)>,
    docker: Release,
}

impl Log {
    /// The log of a work.
    #[must_use]
    pub fn of(work: &Work) -> Self {
        let mut lines = in_lines(&work.inputs);
        lines.truncate(lines.iter().rposition(|line| line.input.matters()).map_or(0, |at| at + 1));
        let head = &work.head;
        Self {
            edition: head.text.as_deref().map(edition).or(head.edition),
            seed: head.seed,
            passed: work.passed.unwrap_or(0),
            lines,
            free: head.free,
            docker: head.docker,
        }
    }

    /// Whether this holds all of the other work.
    #[must_use]
    pub fn continues(&self, other: &Self) -> bool {
        let is_same_text = self.edition.zip(other.edition).is_none_or(|(own, other)| own == other);
        let is_same_lab =
            (self.seed, self.free, self.docker) == (other.seed, other.free, other.docker);
        let mut pairs = self.lines.iter().zip(&other.lines);
        (is_same_lab && is_same_text || other.lines.is_empty())
            && self.passed >= other.passed
            && self.lines.len() >= other.lines.len()
            && pairs.all(|(own, theirs)| own.at == theirs.at && own.input == theirs.input)
    }
}
