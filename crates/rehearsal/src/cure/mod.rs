//! Cures: each is applied to a copy of the files and rehearsed before anybody sees it.
//!
//! **Invariant:** with a cure its finding is gone, its service works, every answer is still there,
//! and whatever is new is less grave.

mod candidates;
mod draft;
mod pin;
mod proof;

use crate::report::{Cure, JointCure, Report};
use crate::run::Run;
use crate::trials::fault::Scope;
use draft::Draft;

/// The searches for all cures of a report: one for each finding, and then one for each cause that
/// several services have.
pub(crate) struct Cures {
    searches: Vec<Search>,
    has_joined: bool,
}

/// A finding's place in the report, and that of its service in the setup.
#[derive(Clone, Copy)]
struct Target {
    finding: usize,
    service: usize,
}

/// The search for one change that cures all of its targets.
struct Search {
    targets: Vec<Target>,
    /// The last one is tried first.
    candidates: Vec<Cure>,
    proof: Option<Run>,
}

impl Cures {
    pub(crate) fn new(run: &Run) -> Self {
        let searches = targets(run).into_iter().filter_map(|target| Search::single(run, target));
        Self { searches: searches.collect(), has_joined: false }
    }

    /// Does the next piece of a proof. Returns false when none was left.
    pub(crate) fn advance(&mut self, run: &mut Run) -> bool {
        if !self.has_joined && self.searches.iter().all(Search::is_over) {
            self.has_joined = true;
            self.searches
                .extend(groups(run).into_iter().filter_map(|group| Search::joint(run, group)));
        }
        let Some(search) = self.searches.iter_mut().find(|search| !search.is_over()) else {
            return false;
        };
        if let Some(cure) = search.advance(run) {
            search.record(cure, &mut run.report);
        }
        true
    }

    pub(crate) fn progress(&self) -> crate::Progress {
        let done = self.searches.iter().filter(|search| search.is_over()).count();
        crate::Progress::Cures(done, self.searches.len())
    }
}

/// The open findings, the gravest first. One that has lost its usual level may be no fault at all,
/// and is left out.
fn targets(run: &Run) -> Vec<Target> {
    let mut all = Vec::new();
    for (at, finding) in run.report.findings.iter().enumerate() {
        let (_, usual_level, _) = finding.cause.row();
        let service = run.setup.services.iter().position(|service| service.name == finding.service);
        if finding.is_open() && finding.level == usual_level {
            all.extend(service.map(|service| Target { finding: at, service }));
        }
    }
    all
}

/// The cured findings that several services of one stack have alike.
fn groups(run: &Run) -> Vec<Vec<Target>> {
    let Run { report, setup, .. } = run;
    let mut left = targets(run);
    left.retain(|target| {
        report.findings[target.finding].cure.is_some() && !report.repeats_cure(target.finding)
    });
    let mut groups = Vec::new();
    while let Some(&first) = left.first() {
        let alike = left.extract_if(.., |other| {
            report.findings[first.finding].has_same_ruling(&report.findings[other.finding])
                && setup.services[first.service].stack.name
                    == setup.services[other.service].stack.name
        });
        groups.push(Vec::from_iter(alike));
    }
    groups.retain(|group| group.len() > 1);
    groups
}

impl Search {
    fn single(run: &Run, target: Target) -> Option<Self> {
        let cause = run.report.findings[target.finding].cause;
        let mut candidates =
            candidates::of(&run.setup, run.baseline.as_ref()?, target.service, cause);
        candidates.dedup();
        candidates.reverse();
        (!candidates.is_empty()).then(|| Self { targets: vec![target], candidates, proof: None })
    }

    fn joint(run: &Run, targets: Vec<Target>) -> Option<Self> {
        let release = run.setup.plan.docker;
        let mut draft = Draft::new(&run.setup.services[targets.first()?.service]);
        for target in &targets {
            draft = draft.join(run.report.findings[target.finding].cure.as_ref()?, release)?;
        }
        Some(Self { targets, candidates: vec![draft.finish(release)?], proof: None })
    }

    const fn is_over(&self) -> bool {
        self.candidates.is_empty()
    }

    /// Does the next piece of a candidate's rehearsal. Returns the candidate once it has passed.
    fn advance(&mut self, before: &Run) -> Option<Cure> {
        let Some(after) = self.step(before) else {
            self.candidates.pop();
            return None;
        };
        if after.is_over() {
            return std::mem::take(&mut self.candidates).pop();
        }
        self.proof = Some(after);
        None
    }

    /// The candidate's rehearsal one piece further, unless that speaks against the candidate.
    fn step(&mut self, before: &Run) -> Option<Run> {
        let mut after = self.proof.take().or_else(|| self.begin(before))?;
        after.advance().ok()?;
        let holds = self
            .targets
            .iter()
            .all(|target| proof::holds(before, &after, target.finding, target.service));
        holds.then_some(after)
    }

    fn begin(&self, before: &Run) -> Option<Run> {
        let plan = before.setup.plan.with(&self.candidates.last()?.sources);
        let scope = match self.targets.as_slice() {
            [only] => Scope::Around(only.service),
            _ => Scope::Machines,
        };
        let mut run = Run::new(plan, before.swarm.clone(), scope).ok()?;
        for (own, old) in run.setup.services.iter_mut().zip(&before.setup.services) {
            own.stand_in.clone_from(&old.stand_in);
        }
        Some(run)
    }

    fn record(&self, cure: Cure, report: &mut Report) {
        if let [only] = self.targets.as_slice() {
            report.findings[only.finding].cure = Some(cure);
            return;
        }
        let findings = self.targets.iter().map(|target| target.finding).collect();
        report.joint_cures.push(JointCure { findings, cure });
    }
}
