//! Rehearses all cures of a report at once, as a person who follows each would deploy them.
//!
//! If that fails, they are added one by one, the gravest first. A cure that does not pass beside
//! the earlier ones is taken from the report.

use super::{Target, advance_proof, begin_proof, joined, targets};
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
    pub(super) fn new(run: &Run) -> Self {
        let mut cured = targets(run);
        cured.retain(|target| run.report.findings[target.finding].cure.is_some());
        let passed = cured.len().min(1);
        let passed_files = changed_files(run, &cured[..passed]).unwrap_or_default();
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
        let Some(Proof { files, after }) = self.proof.take().or_else(|| begin(before, targets))
        else {
            return Outcome::Failed;
        };
        if self.has_passed(&files) {
            return Outcome::Passed(files);
        }
        let Some(after) = advance_proof(before, after, targets) else { return Outcome::Failed };
        if after.is_over() {
            return Outcome::Passed(files);
        }
        self.proof = Some(Proof { files, after });
        Outcome::Open
    }
}

fn begin(before: &Run, targets: &[Target]) -> Option<Proof> {
    let files = changed_files(before, targets)?;
    Some(Proof { after: begin_proof(before, &files, scope(before, targets))?, files })
}

fn changed_files(run: &Run, targets: &[Target]) -> Option<Vec<Source>> {
    let mut all = Vec::new();
    for stack in &run.setup.stacks {
        let mut own = targets.to_vec();
        own.retain(|target| run.setup.services[target.service].stack.name == stack.name);
        if !own.is_empty() {
            all.extend(joined(run, &own)?.sources);
        }
    }
    Some(all)
}

/// A service with one change has passed its own faults with it already.
fn scope(run: &Run, targets: &[Target]) -> Scope {
    let changes =
        Vec::from_iter(targets.iter().filter(|own| !run.report.repeats_cure(own.finding)));
    let mut changed_twice = Vec::from_iter(0..run.setup.services.len());
    changed_twice.retain(|at| changes.iter().filter(|change| change.service == *at).count() > 1);
    match changed_twice.as_slice() {
        [] => Scope::Machines,
        [only] => Scope::Around(*only),
        _ => Scope::All,
    }
}
