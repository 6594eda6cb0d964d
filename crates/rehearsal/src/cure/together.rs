//! Rehearses all cures of a report at once, as a person who follows each would deploy them.
//!
//! If that fails, they are added one by one, the gravest first. A cure that does not pass beside
//! the earlier ones is taken from the report.

use super::proof::{Verdict, verdict};
use super::{Passed, Target, begin_proof, changed_files, recorded, targets};
use crate::read::plan::Source;
use crate::run::Run;
use crate::trials::fault::Scope;

pub(super) struct Together {
    /// The findings that have a cure, the gravest first.
    cured: Vec<Target>,
    /// How many of them, from the first on, have passed together.
    passed: usize,
    /// The files with those cures.
    passed_files: Vec<Source>,
    goes_one_by_one: bool,
    proof: Option<Proof>,
}

/// The rehearsal of some files that is under way.
struct Proof {
    files: Vec<Source>,
    after: Run,
}

enum Outcome {
    Open,
    Passed(Vec<Source>),
    Failed,
}

impl Together {
    /// Nothing is left to do if one of the `rounds` had all the cures.
    pub(super) fn new(run: &Run, rounds: &[Passed]) -> Self {
        let mut cured = targets(run);
        cured.retain(|target| run.report.findings[target.finding].cure.is_some());
        let has_all = |round: &Passed| {
            cured.iter().all(|target| round.findings.contains(&target.finding))
                && files_with(run, &cured).is_some_and(|files| files == round.files)
        };
        let passed = if rounds.iter().any(has_all) { cured.len() } else { cured.len().min(1) };
        let passed_files = files_with(run, &cured[..passed]).unwrap_or_default();
        Self { cured, passed, passed_files, goes_one_by_one: false, proof: None }
    }

    pub(super) fn passed_files(&self) -> &[Source] {
        &self.passed_files
    }

    pub(super) fn has_passed(&self, files: &[Source]) -> bool {
        self.passed_files == files
    }

    /// Does the next piece. Returns false when none was left.
    pub(super) fn advance(&mut self, run: &mut Run) -> bool {
        if self.passed == self.cured.len() {
            return false;
        }
        let count = if self.goes_one_by_one { self.passed + 1 } else { self.cured.len() };
        match self.try_first(count, run) {
            Outcome::Open => {}
            Outcome::Passed(files) => (self.passed, self.passed_files) = (count, files),
            Outcome::Failed if count > self.passed + 1 => self.goes_one_by_one = true,
            Outcome::Failed => {
                let refused = self.cured.remove(self.passed);
                run.report.findings[refused.finding].cure = None;
            }
        }
        true
    }

    /// Does the next piece of the rehearsal with the first `count` cures.
    fn try_first(&mut self, count: usize, before: &Run) -> Outcome {
        let targets = &self.cured[..count];
        let Some(Proof { files, mut after }) = self.proof.take().or_else(|| begin(before, targets))
        else {
            return Outcome::Failed;
        };
        if self.has_passed(&files) {
            return Outcome::Passed(files);
        }
        if after.advance().is_err() || verdict(before, &after, targets) != Verdict::Holds {
            return Outcome::Failed;
        }
        if after.is_over() {
            return Outcome::Passed(files);
        }
        self.proof = Some(Proof { files, after });
        Outcome::Open
    }
}

fn begin(before: &Run, targets: &[Target]) -> Option<Proof> {
    let files = files_with(before, targets)?;
    Some(Proof { after: begin_proof(before, &files, scope(before, targets))?, files })
}

fn files_with(run: &Run, targets: &[Target]) -> Option<Vec<Source>> {
    changed_files(run, &recorded(run, targets))
}

/// A service with one change has passed its own faults with it already.
fn scope(run: &Run, targets: &[Target]) -> Scope {
    let changes =
        Vec::from_iter(targets.iter().filter(|own| !run.report.repeats_cure(own.finding)));
    let is_changed_twice = |at: &usize| changes.iter().filter(|it| it.service == *at).count() > 1;
    Scope::Around((0..run.setup.services.len()).filter(is_changed_twice).collect())
}
