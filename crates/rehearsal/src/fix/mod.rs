//! Suggested fixes. Each is applied to a copy of the files and rehearsed before it is shown.
//!
//! **Invariant:** with a fix its finding is gone, its service works, every answer is still there,
//! and whatever is new is less grave. That also holds when all fixes of a report are applied.
//!
//! Candidates for different services share one rehearsal, a [`round`]. Two for the same service
//! never do, because one could hide what the other lacks.

mod candidates;
mod draft;
mod pin;
pub(crate) mod reminders;
mod round;
mod shared_blocks;
mod together;
mod verification;

use crate::read::plan::Source;
use crate::report::{Fix, JointFix};
use crate::run::Run;
use crate::trials::fault::Scope;
use draft::Draft;
pub(crate) use pin::NODE_VARIABLE;
use round::Round;
use together::Together;

/// The searches for all fixes of a report: one for each finding, then the trial of all together,
/// and then one for each cause that several services have.
pub(crate) struct Fixes {
    searches: Vec<Search>,
    round: Option<Round>,
    /// The files of each finished round, with the findings that they fixed there.
    passed: Vec<Passed>,
    together: Option<Together>,
    has_joined: bool,
}

/// A finding's place in the report, and that of its service in the setup.
#[derive(Clone, Copy)]
struct Target {
    finding: usize,
    service: usize,
}

/// The search for one change that fixes all of its targets.
struct Search {
    targets: Vec<Target>,
    /// The last one is tried first.
    candidates: Vec<Fix>,
    /// That one needs a round of its own.
    goes_alone: bool,
}

struct Passed {
    files: Vec<Source>,
    findings: Vec<usize>,
}

impl Fixes {
    pub(crate) fn new(run: &Run) -> Self {
        let searches = targets(run).into_iter().filter_map(|target| Search::single(run, target));
        let searches = searches.collect();
        Self { searches, round: None, passed: Vec::new(), together: None, has_joined: false }
    }

    /// Does the next piece of a verification. Returns false when none was left.
    pub(crate) fn advance(&mut self, run: &mut Run) -> bool {
        if !self.has_joined && self.searches.iter().all(Search::is_over) {
            let together = self.together.get_or_insert_with(|| Together::new(run, &self.passed));
            if together.advance(run) {
                return true;
            }
            self.has_joined = true;
            run.report.all_fixed = together.passed_files().to_vec();
            for group in groups(run) {
                let Some(mut search) = Search::joint(run, group) else { continue };
                match search.candidates.pop_if(|fix| together.has_passed(&fix.sources)) {
                    Some(fix) => search.record(fix, run),
                    None => self.searches.push(search),
                }
            }
        }
        if self.searches.iter().all(Search::is_over) {
            return false;
        }
        let round = self.round.get_or_insert_with(|| Round::begin(run, &self.searches));
        round.advance(run, &mut self.searches);
        if let Some(round) = self.round.take_if(|round| round.is_over()) {
            self.passed.push(round.finish(run, &mut self.searches));
        }
        true
    }

    /// A search counts as finished in the proportion that its round is.
    pub(crate) fn progress(&self) -> crate::Progress {
        let done = self.searches.iter().filter(|search| search.is_over()).count();
        let in_round = self.round.as_ref().map_or(0, Round::progress);
        crate::Progress::Fixes(done + in_round, self.searches.len())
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

/// The fixed findings that several services of one stack have alike.
fn groups(run: &Run) -> Vec<Vec<Target>> {
    let Run { report, setup, .. } = run;
    let mut left = targets(run);
    left.retain(|target| {
        report.findings[target.finding].fix.is_some() && !report.repeats_fix(target.finding)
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

/// The fixes of some services of one stack as one change.
fn joined(run: &Run, fixes: &[(usize, &Fix)]) -> Option<Fix> {
    let release = run.setup.plan.docker;
    let mut draft = Draft::new(&run.setup.services[fixes.first()?.0]);
    for (_, fix) in fixes {
        draft = draft.join(fix, release)?;
    }
    draft.finish(release)
}

/// The files of all stacks that the fixes of these services change.
fn changed_files(run: &Run, fixes: &[(usize, &Fix)]) -> Option<Vec<Source>> {
    let mut all = Vec::new();
    for stack in &run.setup.stacks {
        let mut own = fixes.to_vec();
        own.retain(|(service, _)| run.setup.services[*service].stack.name == stack.name);
        if !own.is_empty() {
            all.extend(joined(run, &own)?.sources);
        }
    }
    Some(all)
}

/// The service and the recorded fix of each target.
fn recorded<'r>(run: &'r Run, targets: &[Target]) -> Vec<(usize, &'r Fix)> {
    let of = |it: &Target| Some((it.service, run.report.findings[it.finding].fix.as_ref()?));
    targets.iter().filter_map(of).collect()
}

/// A rehearsal of changed files, with the same stand-ins.
fn begin_verification(before: &Run, changed: &[Source], scope: Scope) -> Option<Run> {
    let plan = before.setup.plan.with(changed);
    let mut run = Run::new(plan, before.swarm.clone(), scope).ok()?;
    for (own, old) in run.setup.services.iter_mut().zip(&before.setup.services) {
        own.stand_in.clone_from(&old.stand_in);
    }
    Some(run)
}

impl Search {
    fn single(run: &Run, target: Target) -> Option<Self> {
        let cause = run.report.findings[target.finding].cause;
        let mut candidates =
            candidates::of(&run.setup, run.baseline.as_ref()?, target.service, cause);
        candidates.dedup();
        candidates.reverse();
        let search = Self { targets: vec![target], candidates, goes_alone: false };
        (!search.is_over()).then_some(search)
    }

    fn joint(run: &Run, targets: Vec<Target>) -> Option<Self> {
        let candidates = vec![joined(run, &recorded(run, &targets))?];
        Some(Self { candidates, targets, goes_alone: true })
    }

    const fn is_over(&self) -> bool {
        self.candidates.is_empty()
    }

    /// The candidate whose turn it is.
    fn candidate(&self) -> Option<&Fix> {
        self.candidates.last()
    }

    fn record(&self, fix: Fix, Run { report, setup, .. }: &mut Run) {
        let fix = fix.masked(&setup.mask);
        if let [only] = self.targets.as_slice() {
            report.findings[only.finding].fix = Some(fix);
            return;
        }
        let findings = self.targets.iter().map(|target| target.finding).collect();
        report.joint_fixes.push(JointFix { findings, fix });
    }
}
