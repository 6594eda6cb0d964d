//! Looks at a step again some time after an accepted command, and ranks what explains it.

use super::comparison::Evidence;
use super::diagnosis::{Diagnosis, Kind};
use super::timer::Stage;
use super::{Coach, reason, symptoms};
use crate::checks::environment::Environment;
use crate::player::judge::{Attempt, Judge};
use terminal::Workbench;

impl Coach {
    /// Says what has become due. Whether the standing message may have changed.
    pub(crate) fn explain_late(&mut self, judge: &Judge, world: &dyn Environment) -> bool {
        let Some(stage) = self.timer.take(world.now()) else { return false };
        if self.is_silent || judge.finished() {
            return false;
        }
        // Her next command may be the other half of a right way.
        let is_busy = |workbench: &Workbench| {
            workbench.view().machines.iter().any(|own| workbench.busy(&own.name))
        };
        if stage < Stage::Due && world.workbench().is_some_and(is_busy) {
            return false;
        }
        let finding = if self.has_named_mistake() { None } else { self.find(judge, world) };
        let finding = finding.filter(|(it, _)| it.kind.may_be_told(judge));
        let Some(diagnosis) = self.rank(judge, world, stage, finding) else { return false };
        self.timer.clear();
        self.deferred = None;
        self.say(judge, world, diagnosis, false);
        self.drop_groundless(judge, world);
        self.keep_warning(judge);
        true
    }

    /// The best explanation of an open line that lies in the lab.
    pub(super) fn find(
        &self,
        judge: &Judge,
        world: &dyn Environment,
    ) -> Option<(Diagnosis, Evidence)> {
        let (origin, workbench) = self.origin.as_deref().zip(world.workbench())?;
        let rolled_back = symptoms::rolled_back(origin, judge, workbench);
        let compared = rolled_back.or_else(|| origin.compare(judge, workbench));
        if compared.as_ref().is_some_and(|(_, evidence)| *evidence == Evidence::Sure) {
            return compared;
        }
        let symptom = symptoms::first(origin, judge, workbench);
        // A task's error is told at once, and her own setting is what she can change.
        match (compared, symptom) {
            (Some((setting, _)), Some((_, evidence))) => Some((setting, evidence)),
            (compared, symptom) => compared.or(symptom),
        }
    }

    fn rank(
        &self,
        judge: &Judge,
        world: &dyn Environment,
        stage: Stage,
        finding: Option<(Diagnosis, Evidence)>,
    ) -> Option<Diagnosis> {
        let is_quiet = world.workbench().is_some_and(|workbench| workbench.lab().quiet());
        let may_guess = stage == Stage::Due || stage == Stage::Stuck && is_quiet;
        let (sure, likely) = match finding {
            Some((diagnosis, Evidence::Sure)) => (Some(diagnosis), None),
            Some((diagnosis, Evidence::Likely)) => (None, may_guess.then_some(diagnosis)),
            None => (None, None),
        };
        let deferred = self.deferred.clone().filter(|_| stage >= Stage::Stuck);
        let (rule, effect) = match deferred {
            Some(effect) if effect.kind == Kind::Finding => (None, Some(effect)),
            rule => (rule, None),
        };
        let cause = sure.or(rule).or(likely).or(effect);
        if cause.is_none() && stage < Stage::Due {
            return None;
        }
        let fixed_text = || open_line(judge, world).filter(|_| self.standing_cause().is_none());
        self.late_rule(judge, world).or(cause).or_else(fixed_text)
    }

    /// A rule of the step about the cluster that came true only after the attempt, unless that
    /// attempt has its message.
    fn late_rule(&self, judge: &Judge, world: &dyn Environment) -> Option<Diagnosis> {
        let is_answered = self.has_named_mistake() && self.last_attempt == judge.attempts;
        let may_speak = judge.attempts > 0 && !is_answered && Kind::Rule.may_be_told(judge);
        let step = judge.step().filter(|_| may_speak)?;
        let mut new = step.feedback.iter().enumerate().filter(|it| !self.shown.contains(&it.0));
        let fit = self.first_fit(&mut new, judge, world, Attempt::Fault, &|_| true)?;
        Some(Diagnosis::rule(Kind::Rule, fit))
    }
}

fn open_line(judge: &Judge, world: &dyn Environment) -> Option<Diagnosis> {
    let (index, line) = reason::line_to_explain(judge, world)?;
    let is_mute = reason::told(judge, index, world).text().is_empty();
    (!is_mute && !reason::holds_by_now(line, &judge.scene(world, 0)))
        .then(|| Diagnosis::open_line(index))
}
