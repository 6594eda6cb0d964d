//! Decides from the rehearsal of a fix whether to reject the fix.

use super::Target;
use crate::diagnosis::observation::Status;
use crate::judge::excuse;
use crate::report::cause::Cause;
use crate::report::{Code, Finding, Level};
use crate::run::Run;
use crate::trials::baseline::{Baseline, Service};

/// What a rehearsal has shown so far about the fix of some findings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Holds,
    /// Their own services speak against it.
    Fails,
    /// Something else has got worse, which another change in the same files may have caused.
    HarmsOthers,
}

/// Whatever is new must be less grave than the gravest target.
pub(super) fn verdict(before: &Run, after: &Run, targets: &[Target]) -> Verdict {
    let (Some(old), Some(new)) = (&before.baseline, &after.baseline) else {
        // A stand-in would work whatever the file says.
        let has_stand_in = targets.iter().any(|target| is_replaced(before, after, target.service));
        return if has_stand_in { Verdict::Fails } else { Verdict::Holds };
    };
    let finding = |target: &Target| &before.report.findings[target.finding];
    let is_fixed = |target: &Target| {
        let service = target.service;
        let fixed = &new.services[service];
        let stays_silent =
            old.services[service].answers_badly() && fixed.working_endpoint().is_none();
        let has_new_check = before.setup.services[service].body.get("healthcheck")
            != after.setup.services[service].body.get("healthcheck");
        fixed.works()
            && !stays_silent
            && (!has_new_check || excuse::knows_check(&after.setup, new, fixed))
            && !after.report.findings.iter().any(|found| remains(finding(target), found))
    };
    if !targets.iter().all(is_fixed) {
        return Verdict::Fails;
    }
    let Some(gravest) = targets.iter().map(|target| finding(target).level).min() else {
        return Verdict::Holds;
    };
    let mut worse = Vec::new();
    for (old, new) in old.services.iter().zip(&new.services) {
        if is_harmed(old, new, is_replaced(before, after, old.at)) {
            worse.push(&before.setup.services[old.at].name);
        }
    }
    for found in &after.report.findings {
        if !is_tolerable(&side_effect(before, old, found), gravest) {
            worse.push(&found.service);
        }
    }
    if targets.iter().any(|target| worse.contains(&&finding(target).service)) {
        return Verdict::Fails;
    }
    if worse.is_empty() { Verdict::Holds } else { Verdict::HarmsOthers }
}

fn is_replaced(before: &Run, after: &Run, service: usize) -> bool {
    before.setup.services[service].stand_in != after.setup.services[service].stand_in
}

fn is_harmed(old: &Service, new: &Service, is_replaced: bool) -> bool {
    if old.working_endpoint().is_some() && new.working_endpoint().is_none() {
        return true;
    }
    let still_works = new.works() && !is_replaced;
    old.works() && !still_works
}

/// Whether a finding is the fixed one, or a part of it.
fn remains(target: &Finding, found: &Finding) -> bool {
    let is_part = target.implies(found) && found.level < Level::TradeOff;
    found.is_like(target) || is_part
}

/// Another finding of the fix's rehearsal.
#[derive(Clone, Copy, Debug)]
struct SideEffect {
    cause: Cause,
    code: Code,
    level: Level,
    /// The first rehearsal had it too, and no less grave.
    is_old: bool,
    /// Its service did not run before, so no fault could show it.
    was_hidden: bool,
}

fn side_effect(before: &Run, baseline: &Baseline, found: &Finding) -> SideEffect {
    let Finding { cause, code, level, .. } = *found;
    let is_old = before.report.findings.iter().any(|old| old.is_like(found) && old.level <= level);
    let at = before.setup.services.iter().position(|service| service.name == found.service);
    let was_hidden = at.is_some_and(|at| baseline.services[at].status != Status::Runs);
    SideEffect { cause, code, level, is_old, was_hidden }
}

fn is_tolerable(effect: &SideEffect, fixed: Level) -> bool {
    if effect.is_old {
        return true;
    }
    if matches!(effect.code, Code::TwoWriters | Code::SplitData)
        || effect.cause == Cause::UnknownWriters
    {
        return false;
    }
    match effect.level {
        // A trial without an end cannot show that the finding is gone.
        Level::Untested => effect.cause != Cause::CutShort,
        Level::Unknown if effect.was_hidden => true,
        // The fix's own text asks for that health check.
        Level::Unknown => effect.cause == Cause::UnknownStart && fixed < Level::Unknown,
        level if level == fixed => effect.was_hidden,
        Level::Serious | Level::Interruption | Level::TradeOff => effect.level > fixed,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn new(cause: Cause) -> SideEffect {
        let (code, level, _) = cause.row();
        SideEffect { cause, code, level, is_old: false, was_hidden: false }
    }

    #[test]
    fn a_fix_may_bring_only_what_is_less_grave() {
        for (seen, wanted) in [
            (new(Cause::Tied), true),
            (new(Cause::Moves), false),
            (SideEffect { is_old: true, ..new(Cause::Moves) }, true),
            (SideEffect { was_hidden: true, ..new(Cause::Moves) }, true),
            (SideEffect { was_hidden: true, ..new(Cause::Overlaps) }, false),
            (new(Cause::UnknownStart), true),
            (new(Cause::UnknownMoves), false),
            (new(Cause::Remark), true),
            (new(Cause::CutShort), false),
        ] {
            assert_eq!(is_tolerable(&seen, Level::Serious), wanted, "{seen:?}");
        }
    }
}
