//! Rehearses all fixes of a report at once, as a person who follows each would deploy them.
//!
//! If that fails, they are added one by one, the gravest first. A fix that does not pass beside
//! the earlier ones is taken from the report.

use super::verification::{Verdict, verdict};
use super::{Passed, Target, begin_verification, changed_files, recorded, targets};
use crate::read::plan::Source;
use crate::run::Run;
use crate::trials::fault::Scope;

pub(super) struct Together {
    /// The findings that have a fix, the gravest first.
    fixed: Vec<Target>,
    /// How many of them, from the first on, have passed together.
    passed: usize,
    /// The files with those fixes.
    passed_files: Vec<Source>,
    goes_one_by_one: bool,
    verification: Option<Verification>,
}

/// The rehearsal of some files that is under way.
struct Verification {
    files: Vec<Source>,
    after: Run,
}

enum Outcome {
    Open,
    Passed(Vec<Source>),
    Failed,
}

impl Together {
    /// Nothing is left to do if one of the `rounds` had all the fixes.
    pub(super) fn new(run: &Run, rounds: &[Passed]) -> Self {
        let mut fixed = targets(run);
        fixed.retain(|target| run.report.findings[target.finding].fix.is_some());
        let has_all = |round: &Passed| {
            fixed.iter().all(|target| round.findings.contains(&target.finding))
                && files_with(run, &fixed).is_some_and(|files| files == round.files)
        };
        let passed = if rounds.iter().any(has_all) { fixed.len() } else { fixed.len().min(1) };
        let passed_files = files_with(run, &fixed[..passed]).unwrap_or_default();
        Self { fixed, passed, passed_files, goes_one_by_one: false, verification: None }
    }

    pub(super) fn passed_files(&self) -> &[Source] {
        &self.passed_files
    }

    pub(super) fn has_passed(&self, files: &[Source]) -> bool {
        self.passed_files == files
    }

    /// Does the next piece. Returns false when none was left.
    pub(super) fn advance(&mut self, run: &mut Run) -> bool {
        if self.passed == self.fixed.len() {
            return false;
        }
        let count = if self.goes_one_by_one { self.passed + 1 } else { self.fixed.len() };
        match self.try_first(count, run) {
            Outcome::Open => {}
            Outcome::Passed(files) => (self.passed, self.passed_files) = (count, files),
            Outcome::Failed if count > self.passed + 1 => self.goes_one_by_one = true,
            Outcome::Failed => {
                let refused = self.fixed.remove(self.passed);
                run.report.findings[refused.finding].fix = None;
            }
        }
        true
    }

    /// Does the next piece of the rehearsal with the first `count` fixes.
    fn try_first(&mut self, count: usize, before: &Run) -> Outcome {
        let targets = &self.fixed[..count];
        let Some(Verification { files, mut after }) =
            self.verification.take().or_else(|| begin(before, targets))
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
        self.verification = Some(Verification { files, after });
        Outcome::Open
    }
}

fn begin(before: &Run, targets: &[Target]) -> Option<Verification> {
    let files = files_with(before, targets)?;
    Some(Verification { after: begin_verification(before, &files, scope(before, targets))?, files })
}

fn files_with(run: &Run, targets: &[Target]) -> Option<Vec<Source>> {
    changed_files(run, &recorded(run, targets))
}

/// A service with one change has passed its own faults with it already.
fn scope(run: &Run, targets: &[Target]) -> Scope {
    let changes = Vec::from_iter(targets.iter().filter(|own| !run.report.repeats_fix(own.finding)));
    let is_changed_twice = |at: &usize| changes.iter().filter(|it| it.service == *at).count() > 1;
    Scope::Around((0..run.setup.services.len()).filter(is_changed_twice).collect())
}
