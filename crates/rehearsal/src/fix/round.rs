//! One rehearsal of the candidates of several searches, with at most one change for each service.
//!
//! A candidate is rejected if its own service speaks against it. If something else gets worse, any
//! of the changes may be to blame, so the candidate gets a round of its own.

use super::verification::{Verdict, verdict};
use super::{Passed, Search, begin_verification, changed_files};
use crate::diagnosis::observation::Status;
use crate::read::plan::Source;
use crate::report::Fix;
use crate::run::Run;
use crate::trials::fault::Scope;
use std::collections::BTreeMap;

pub(super) struct Round {
    /// The places of the searches whose candidates have held so far.
    members: Vec<usize>,
    /// The files have the candidates of more than one service.
    is_shared: bool,
    files: Vec<Source>,
    /// It is `None` if the files cannot be joined or deployed.
    after: Option<Run>,
}

impl Round {
    pub(super) fn begin(before: &Run, searches: &[Search]) -> Self {
        let changes = changes(before, searches);
        let (mut members, mut tested) = (Vec::new(), Vec::new());
        for (at, search) in searches.iter().enumerate() {
            let change = changes.get(&search.targets[0].service);
            if search.candidate().zip(change).is_none_or(|(own, it)| own.sources != it.sources) {
                continue;
            }
            members.push(at);
            // A joint fix is made of changes that have passed their services' faults already.
            if let [only] = search.targets.as_slice() {
                tested.push(only.service);
            }
        }
        let files = match Vec::from_iter(changes.iter().map(|(at, fix)| (*at, *fix))).as_slice() {
            [(_, only)] => Some(only.sources.clone()),
            several => changed_files(before, several),
        };
        let after =
            files.as_ref().and_then(|it| begin_verification(before, it, Scope::Around(tested)));
        let (files, is_shared) = (files.unwrap_or_default(), changes.len() > 1);
        Self { members, is_shared, files, after }
    }

    /// Does the next piece of the rehearsal.
    pub(super) fn advance(&mut self, before: &Run, searches: &mut [Search]) {
        self.after.take_if(|after| after.advance().is_err());
        self.members.retain(|at| {
            let search = &mut searches[*at];
            let judged = self.after.as_ref().map(|after| verdict(before, after, &search.targets));
            if judged == Some(Verdict::Holds) {
                return true;
            }
            search.goes_alone = self.is_shared && judged != Some(Verdict::Fails);
            if !search.goes_alone {
                search.candidates.pop();
            }
            false
        });
    }

    pub(super) fn is_over(&self) -> bool {
        self.members.is_empty() || self.after.as_ref().is_none_or(Run::is_over)
    }

    /// The members, times the share of the trials that are done.
    pub(super) fn progress(&self) -> usize {
        let share =
            |run: &Run| self.members.len() * run.report.trials.len() / (run.faults.len() + 2);
        self.after.as_ref().map_or(0, share)
    }

    /// Records the candidates that have held to the end.
    pub(super) fn finish(self, run: &mut Run, searches: &mut [Search]) -> Passed {
        let mut findings = Vec::new();
        for at in self.members {
            let search = &mut searches[at];
            if let Some(fix) = std::mem::take(&mut search.candidates).pop() {
                findings.extend(search.targets.iter().map(|target| target.finding));
                search.record(fix, run);
            }
        }
        Passed { files: self.files, findings }
    }
}

/// The changes of the next round, by service. A search that needs a round of its own comes first,
/// so that its next candidate can share the following one.
fn changes<'s>(before: &Run, searches: &'s [Search]) -> BTreeMap<usize, &'s Fix> {
    let change = |search: &'s Search| Some((search.targets[0].service, search.candidate()?));
    // Other services may depend on one that begins to run.
    let is_down = |search: &Search| {
        let services = before.baseline.iter().flat_map(|baseline| &baseline.services);
        services.filter(|it| it.at == search.targets[0].service).any(|it| it.status != Status::Runs)
    };
    let mut alone = searches.iter().filter(|search| search.goes_alone || is_down(search));
    match alone.find_map(change) {
        Some(only) => BTreeMap::from([only]),
        // The gravest finding of each service is inserted last.
        None => searches.iter().rev().filter_map(change).collect(),
    }
}
