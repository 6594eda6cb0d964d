//! Cures: each is applied to a copy of the files and rehearsed before anybody sees it.
//!
//! **Invariant:** with a cure its finding is gone, its service works, every answer is still there,
//! and whatever is new is less grave.

mod candidates;
mod draft;

use crate::baseline::Status;
use crate::cause::Cause;
use crate::excuse;
use crate::fault::Scope;
use crate::report::{Code, Cure, Finding, Level};
use crate::run::Run;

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
        let service = run.setup.services.iter().position(|it| it.name == finding.service)?;
        let mut candidates =
            candidates::of(&run.setup, run.baseline.as_ref()?, service, finding.cause);
        candidates.dedup();
        candidates.reverse();
        Some(Search { finding: number, service, candidates, proof: None })
            .filter(|it| !it.is_over())
    };
    let all = run.report.findings.iter().enumerate();
    all.filter(|it| it.1.is_open() && it.1.level == it.1.cause.row().1).filter_map(search).collect()
}

impl Search {
    pub(crate) const fn is_over(&self) -> bool {
        self.candidates.is_empty()
    }

    /// Does the next piece of a candidate's rehearsal. Returns the candidate once it is proven.
    pub(crate) fn advance(&mut self, before: &Run) -> Option<Cure> {
        let mut proof = self.proof.take().or_else(|| self.begin(before));
        let holds = proof.as_mut().is_some_and(|it| it.advance().is_ok() && self.holds(before, it));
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

    /// Whether nothing that the candidate's rehearsal has shown so far speaks against it.
    fn holds(&self, before: &Run, after: &Run) -> bool {
        let [was, is] = [before, after].map(|it| &it.setup.services[self.service]);
        let (Some(old), Some(new)) = (&before.baseline, &after.baseline) else {
            // A stand-in would work whatever the file says.
            return was.stand_in == is.stand_in;
        };
        let (target, cured) = (&before.report.findings[self.finding], &new.services[self.service]);
        let is_unharmed = old.services.iter().zip(&new.services).all(|(old, new)| {
            let is_replaced =
                before.setup.services[old.at].stand_in != after.setup.services[old.at].stand_in;
            (!old.works() || new.works() && !is_replaced)
                && (old.working_endpoint().is_none() || new.working_endpoint().is_some())
        });
        let answers =
            !old.services[self.service].answers_badly() || cured.working_endpoint().is_some();
        let has_sure_check = was.body.get("healthcheck") == is.body.get("healthcheck")
            || excuse::knows_check(&after.setup, new, cured);
        let is_tolerable = |found: &Finding| {
            let is_old = before
                .report
                .findings
                .iter()
                .any(|it| it.is_like(found) && it.level <= found.level);
            let at = before.setup.services.iter().position(|it| it.name == found.service);
            // No fault was tried on a service that did not run, so its other weaknesses show now.
            let was_hidden = at.is_some_and(|at| old.services[at].status != Status::Runs);
            match found.level {
                _ if found.is_like(target)
                    || target.implies(found) && found.level < Level::TradeOff =>
                {
                    false
                }
                // A trial without an end cannot show that the finding is gone.
                Level::Untested => found.cause != Cause::CutShort || is_old,
                _ if is_old => true,
                _ if matches!(found.code, Code::TwoWriters | Code::SplitData)
                    || found.cause == Cause::UnknownWriters =>
                {
                    false
                }
                // The cure's own text asks for that health check.
                Level::Unknown => {
                    was_hidden
                        || found.cause == Cause::UnknownStart && target.level < Level::Unknown
                }
                Level::Serious | Level::Interruption | Level::TradeOff => {
                    found.level > target.level || found.level == target.level && was_hidden
                }
            }
        };
        cured.works()
            && answers
            && has_sure_check
            && is_unharmed
            && after.report.findings.iter().all(is_tolerable)
    }
}
