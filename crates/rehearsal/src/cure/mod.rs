//! Cures: each is applied to a copy of the files and rehearsed before anybody sees it.
//!
//! **Invariant:** with a cure its finding is gone, its service works, every answer is still there,
//! and whatever is new is less grave. That also holds when all cures of a report are applied.

mod candidates;
mod draft;
mod pin;
mod proof;
mod together;

use crate::read::plan::Source;
use crate::report::{Cure, JointCure};
use crate::run::Run;
use crate::trials::fault::Scope;
use draft::Draft;
use together::Together;

/// The searches for all cures of a report: one for each finding, then the trial of all together,
/// and then one for each cause that several services have.
pub(crate) struct Cures {
    searches: Vec<Search>,
    together: Option<Together>,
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
        Self { searches: searches.collect(), together: None, has_joined: false }
    }

    /// Does the next piece of a proof. Returns false when none was left.
    pub(crate) fn advance(&mut self, run: &mut Run) -> bool {
        if !self.has_joined && self.searches.iter().all(Search::is_over) {
            let together = self.together.get_or_insert_with(|| Together::new(run));
            if together.advance(run) {
                return true;
            }
            self.has_joined = true;
            run.report.all_cured = together.passed_files().to_vec();
            for group in groups(run) {
                let Some(mut search) = Search::joint(run, group) else { continue };
                match search.candidates.pop_if(|cure| together.has_passed(&cure.sources)) {
                    Some(cure) => search.record(cure, run),
                    None => self.searches.push(search),
                }
            }
        }
        let Some(search) = self.searches.iter_mut().find(|search| !search.is_over()) else {
            return false;
        };
        if let Some(cure) = search.advance(run) {
            search.record(cure, run);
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

/// The cures of some findings of one stack as one change.
fn joined(run: &Run, targets: &[Target]) -> Option<Cure> {
    let release = run.setup.plan.docker;
    let mut draft = Draft::new(&run.setup.services[targets.first()?.service]);
    for target in targets {
        draft = draft.join(run.report.findings[target.finding].cure.as_ref()?, release)?;
    }
    draft.finish(release)
}

/// A rehearsal of changed files, with the same stand-ins.
fn begin_proof(before: &Run, changed: &[Source], scope: Scope) -> Option<Run> {
    let plan = before.setup.plan.with(changed);
    let mut run = Run::new(plan, before.swarm.clone(), scope).ok()?;
    for (own, old) in run.setup.services.iter_mut().zip(&before.setup.services) {
        own.stand_in.clone_from(&old.stand_in);
    }
    Some(run)
}

/// That rehearsal one piece further, unless this speaks against the cure of a target.
fn advance_proof(before: &Run, mut after: Run, targets: &[Target]) -> Option<Run> {
    after.advance().ok()?;
    let gravest =
        targets.iter().map(|target| before.report.findings[target.finding].level).min()?;
    targets.iter().all(|target| proof::holds(before, &after, *target, gravest)).then_some(after)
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
        Some(Self { candidates: vec![joined(run, &targets)?], targets, proof: None })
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
        let after = self.proof.take().or_else(|| self.begin(before))?;
        advance_proof(before, after, &self.targets)
    }

    fn begin(&self, before: &Run) -> Option<Run> {
        let scope = match self.targets.as_slice() {
            [only] => Scope::Around(only.service),
            _ => Scope::Machines,
        };
        begin_proof(before, &self.candidates.last()?.sources, scope)
    }

    fn record(&self, cure: Cure, Run { report, setup, .. }: &mut Run) {
        let cure = cure.masked(&setup.mask);
        if let [only] = self.targets.as_slice() {
            report.findings[only.finding].cure = Some(cure);
            return;
        }
        let findings = self.targets.iter().map(|target| target.finding).collect();
        report.joint_cures.push(JointCure { findings, cure });
    }
}
