//! Cures: each is applied to a copy of the files and rehearsed before anybody sees it.
//!
//! **Invariant:** with a cure its finding is gone, its service works, every answer is still there,
//! and whatever is new is less grave.

mod candidates;
mod draft;
mod pin;
mod proof;

use crate::report::{Cure, Finding};
use crate::run::Run;
use crate::trials::fault::Scope;

/// The search for one finding's cure.
pub(crate) struct Search {
    /// The finding's place in the report, and that of its service in the setup.
    pub(crate) finding: usize,
    service: usize,
    /// The last one is tried first.
    candidates: Vec<Cure>,
    proof: Option<Run>,
}

/// A search for each finding that has candidates, the gravest first. One that has lost its usual
/// level may be no fault at all, and gets none.
pub(crate) fn searches(run: &Run) -> Vec<Search> {
    let search = |(number, finding): (usize, &Finding)| {
        let service =
            run.setup.services.iter().position(|service| service.name == finding.service)?;
        let mut candidates =
            candidates::of(&run.setup, run.baseline.as_ref()?, service, finding.cause);
        candidates.dedup();
        candidates.reverse();
        Some(Search { finding: number, service, candidates, proof: None })
            .filter(|search| !search.is_over())
    };
    let all = run.report.findings.iter().enumerate();
    all.filter(|(_, finding)| finding.is_open() && finding.level == finding.cause.row().1)
        .filter_map(search)
        .collect()
}

impl Search {
    pub(crate) const fn is_over(&self) -> bool {
        self.candidates.is_empty()
    }

    /// Does the next piece of a candidate's rehearsal. Returns the candidate once it is proven.
    pub(crate) fn advance(&mut self, before: &Run) -> Option<Cure> {
        let mut proof = self.proof.take().or_else(|| self.begin(before));
        let holds = proof.as_mut().is_some_and(|after| {
            after.advance().is_ok() && proof::holds(before, after, self.finding, self.service)
        });
        if !holds {
            self.candidates.pop();
        } else if proof.as_ref().is_some_and(Run::is_over) {
            return std::mem::take(&mut self.candidates).pop();
        } else {
            self.proof = proof;
        }
        None
    }

    fn begin(&self, before: &Run) -> Option<Run> {
        let plan = before.setup.plan.with(&self.candidates.last()?.sources);
        let mut run = Run::new(plan, before.swarm.clone(), Scope::Around(self.service)).ok()?;
        for (own, old) in run.setup.services.iter_mut().zip(&before.setup.services) {
            own.stand_in.clone_from(&old.stand_in);
        }
        Some(run)
    }
}
