//! One search for a recovery: it tries the present, then earlier states until one is good, and
//! then fixes. A state is good if the solutions end the lesson from it.
//!
//! A *point* is the state before one of the moves that matter. The last point is the present.

use super::fix::{Fix, Plan, Plans};
use super::loss::Loss;
use super::omission::Omission;
use super::preparation::Preparation;
use super::probe::{End, Probe, Tails, Verdict};
use super::repair::{self, Candidates, Deploy, Mend, Repair};
use crate::playthrough::Playthrough;
use crate::playthrough::trail::{Move, Trail};
use std::collections::BTreeMap;
use std::ops::ControlFlow::{self, Break, Continue};
use support::Rc;
use support::effort::Meter;

/// The [`support::effort`] after which a search gives up. Our longest lesson takes a tenth of it.
const MAX_EFFORT: u64 = 800_000;
/// With less than this left, no further repair is tried.
const RESERVE_EFFORT: u64 = 300_000;
/// With less than this left, no sequel is tried either.
const LAST_EFFORT: u64 = 150_000;

/// The learner's branch.
#[derive(Clone, Copy)]
pub(in crate::playthrough) struct Past<'a> {
    pub(in crate::playthrough) present: &'a Playthrough,
    /// Leads to the instant before a move.
    pub(in crate::playthrough) before: &'a dyn Fn(&Move) -> Preparation,
}

/// What can be done about the present.
#[derive(Clone, Debug)]
pub(super) enum Remedy {
    /// No damage was found, or no state was ever good.
    Nothing,
    /// The state before this move is the last good one.
    Found { culprit: Rc<Move>, fix: Fix },
    /// The search has no answer. Nothing later than the state before this move is known as good.
    Fallback(Rc<Move>),
}

#[derive(Clone, Copy)]
enum Subject {
    Point(usize),
    /// The first of the plans that are left.
    Plan,
}

enum Task {
    Prepare(Subject, Box<Preparation>),
    Probe(Subject, Box<Probe>),
    ReachGoal(Box<Preparation>),
    Omit(Box<Omission>),
}

pub(super) struct Search {
    /// The verdict on the present.
    pub(super) verdict: Option<Verdict>,
    /// For each point but the present, the place in the trail of the move that follows it.
    points: Vec<usize>,
    /// The points that were prepared.
    states: BTreeMap<usize, Playthrough>,
    /// The earliest point that was found not to be good.
    bad: usize,
    /// What the learner has not typed yet of the repair that was offered before.
    begun_repair: Repair,
    /// The last good state after the solution of its step.
    goal: Option<Playthrough>,
    plans: Option<Plans>,
    task: Task,
    effort_left: u64,
}

impl Search {
    pub(super) fn new(present: &Playthrough, trail: &Trail, begun_repair: Repair) -> Self {
        let points = Vec::from_iter((0..trail.moves.len()).filter(|at| trail.moves[*at].matters()));
        let preparation = Preparation::of_rest(present);
        Self {
            verdict: None,
            states: BTreeMap::new(),
            bad: points.len(),
            begun_repair,
            goal: None,
            plans: None,
            task: Task::Prepare(Subject::Point(points.len()), preparation.into()),
            effort_left: MAX_EFFORT,
            points,
        }
    }

    /// The lab in which the next event will happen.
    pub(super) fn copy(&self) -> &Playthrough {
        match &self.task {
            Task::Prepare(_, preparation) | Task::ReachGoal(preparation) => &preparation.copy,
            Task::Omit(omission) => &omission.lab.copy,
            Task::Probe(_, probe) => probe.copy(),
        }
    }

    /// Whether a copy of the present has got past a step.
    pub(super) fn has_passed(&self, step: usize) -> bool {
        match &self.verdict {
            Some(verdict) => verdict.end > End::Stuck(step),
            None => self.copy().player().current() > step,
        }
    }

    /// Goes one event further. What it learns of a point stays in the trail, for later searches.
    pub(super) fn advance(&mut self, trail: &mut Trail, past: Past<'_>) -> ControlFlow<Remedy> {
        // Nothing has failed so far, and that step is tried when the learner needs help in it.
        if let Task::Probe(_, probe) = &self.task
            && self.verdict.is_none()
            && probe.has_reached_heavy_step()
        {
            return Break(Remedy::Nothing);
        }
        let meter = Meter::start();
        let is_task_done = self.work(trail);
        self.effort_left = self.effort_left.saturating_sub(1 + meter.read());
        if is_task_done {
            self.task = self.next_task(trail, past)?;
        }
        if self.effort_left == 0 { Break(self.give_up(trail)) } else { Continue(()) }
    }

    /// Says whether the task is done.
    fn work(&mut self, trail: &mut Trail) -> bool {
        match &mut self.task {
            Task::Prepare(subject, preparation) => {
                if preparation.advance() {
                    return false;
                }
                let state = preparation.copy.clone();
                let Subject::Point(point) = *subject else {
                    if let Some(plans) = &mut self.plans {
                        plans.fix.loss = Loss::between(&self.states[&self.points.len()], &state);
                    }
                    let probe = Probe::new(state, &trail.moves, Tails::Typed);
                    self.task = Task::Probe(Subject::Plan, probe.into());
                    return false;
                };
                self.states.insert(point, state);
            }
            Task::Probe(subject, probe) => {
                let subject = *subject;
                let Some(verdict) = probe.advance() else { return false };
                self.learn(subject, verdict, trail);
            }
            Task::ReachGoal(preparation) => {
                if preparation.advance() {
                    return false;
                }
                self.goal = Some(preparation.copy.clone());
            }
            Task::Omit(omission) => {
                if omission.advance() {
                    return false;
                }
                let Some((plans, sequel)) = self.plans.as_mut().zip(omission.sequel()) else {
                    self.judge_plan(false);
                    return true;
                };
                plans.fix.sequel = Some(sequel);
                let rest = Preparation::of_rest(&omission.lab.copy);
                self.task = Task::Prepare(Subject::Plan, rest.into());
                return false;
            }
        }
        true
    }

    fn learn(&mut self, subject: Subject, verdict: Verdict, trail: &mut Trail) {
        let is_good = verdict.end == End::Through;
        let Subject::Point(point) = subject else {
            return self.judge_plan(is_good);
        };
        match point.checked_sub(1) {
            Some(last) => {
                Rc::make_mut(&mut trail.moves[self.points[last]]).leads_on = Some(is_good)
            }
            None => trail.start_leads_on = Some(is_good),
        }
        if point == self.present() {
            self.verdict = Some(verdict);
        }
    }

    fn judge_plan(&mut self, has_worked: bool) {
        match &mut self.plans {
            Some(plans) if has_worked => plans.accept_first(),
            Some(plans) => plans.reject_first(),
            None => {}
        }
    }

    fn next_task(&mut self, trail: &Trail, past: Past<'_>) -> ControlFlow<Remedy, Task> {
        let Some(verdict) = &self.verdict else {
            return Continue(self.try_point(self.present(), trail, past));
        };
        match verdict.end {
            End::Through => return Break(Remedy::Nothing),
            End::Unknown => return Break(self.before_step(verdict.step, trail)),
            End::Stuck(_) => {}
        }
        // The start is good in any proven lesson, so it is tried only when no fix has worked.
        let untried = self.next_point(trail);
        if let Some(point) = untried.filter(|_| self.bad > 1) {
            return Continue(self.try_point(point, trail, past));
        }
        let Some(good) = self.bad.checked_sub(1) else { return Break(Remedy::Nothing) };
        if let Some(task) = self.prepare_for_repairs(good, trail, past) {
            return Continue(task);
        }
        let mut plans = self.plans.take().unwrap_or_else(|| self.plan(good, trail, past));
        if self.effort_left <= RESERVE_EFFORT {
            plans.drop_repairs();
        }
        let task = match (plans.first().filter(|_| self.effort_left > LAST_EFFORT), untried) {
            (Some(plan), _) => self.try_plan(plan, &trail.moves[self.points[good]..], past),
            (None, Some(start)) if !plans.has_fixed() => self.try_point(start, trail, past),
            (None, _) => {
                let culprit = self.move_after(good, trail);
                return Break(Remedy::Found { culprit, fix: plans.fix });
            }
        };
        self.plans = Some(plans);
        Continue(task)
    }

    /// The task that gives the next of the states from which repairs are derived.
    fn prepare_for_repairs(&self, good: usize, trail: &Trail, past: Past<'_>) -> Option<Task> {
        if !self.may_repair() {
            return None;
        }
        let mut needed = (good..=self.bad).chain(self.former_deploy(good, trail));
        if let Some(point) = needed.find(|point| !self.states.contains_key(point)) {
            return Some(self.try_point(point, trail, past));
        }
        // A fault makes no object that could be mended.
        let culprit = self.move_after(good, trail);
        if self.goal.is_some() || culprit.line().is_none() && !culprit.has_advanced {
            return None;
        }
        Some(Task::ReachGoal(Preparation::of_solution(&self.states[&good])?.into()))
    }

    /// If a deploy follows a point, the point of that stack's deploy before it, or else the start.
    fn former_deploy(&self, point: usize, trail: &Trail) -> Option<usize> {
        let deploy = Deploy::of(&self.move_after(point, trail))?;
        let former = (0..point).rfind(|earlier| {
            let typed = self.move_after(*earlier, trail);
            !typed.has_failed && Deploy::of(&typed).is_some_and(|own| own.has_stack_of(&deploy))
        });
        Some(former.unwrap_or(0))
    }

    /// A repair would give away what a mystery leaves to the learner.
    fn may_repair(&self) -> bool {
        let player = self.states[&self.present()].player();
        !player.hides_clues() && !player.is_step_spoilt()
    }

    /// The point to try next, until a good one lies just before a bad one. Damage is mostly recent,
    /// so the strides back begin short, and double.
    fn next_point(&mut self, trail: &Trail) -> Option<usize> {
        loop {
            let earliest = self.last_good(trail).map_or(0, |good| good + 1);
            if earliest == self.bad {
                return None;
            }
            let stride = (self.present() - self.bad).max(1);
            let point = self.bad.saturating_sub(stride).max(earliest.midpoint(self.bad));
            if self.is_good(point, trail).is_none() {
                return Some(point);
            }
            self.bad = point;
        }
    }

    fn try_point(&self, point: usize, trail: &Trail, past: Past<'_>) -> Task {
        let subject = Subject::Point(point);
        let Some(state) = self.states.get(&point) else {
            let next = self.move_after(point, trail);
            return Task::Prepare(subject, (past.before)(&next).and_rest(next.at).into());
        };
        // To miss a good earlier state only takes the learner a little further back.
        let (moves, tails) = match self.points.get(point) {
            Some(next) => (&trail.moves[..*next], Tails::Typed),
            None => (&trail.moves[..], Tails::All),
        };
        Task::Probe(subject, Probe::new(state.clone(), moves, tails).into())
    }

    fn plan(&self, good: usize, trail: &Trail, past: Past<'_>) -> Plans {
        let (earlier, later) = trail.moves.split_at(self.points[good]);
        let open = past.present.player().current();
        if !self.may_repair() {
            return Plans::new(Candidates::default(), later, open);
        }
        let labs = repair::Labs {
            good: &self.states[&good],
            damaged: &self.states[&self.bad],
            present: &self.states[&self.present()],
            goal: self.goal.as_ref(),
            deployed: self.former_deploy(good, trail).map(|point| &self.states[&point]),
            culprit: &later[0],
            moves: earlier,
        };
        Plans::new(repair::candidates(&labs, self.begun_repair.clone()), later, open)
    }

    /// `moves` begin with the guilty one.
    fn try_plan(&self, plan: &Plan, moves: &[Rc<Move>], past: Past<'_>) -> Task {
        match plan {
            Plan::Mend(Mend { repair, .. }) | Plan::TakeBack(repair) => {
                let present = self.states[&self.present()].clone();
                Task::Prepare(Subject::Plan, Preparation::of_repair(present, repair).into())
            }
            Plan::Omit(extent) => {
                let lab = (past.before)(&moves[0]);
                Task::Omit(Omission::new(lab, past.present, moves, *extent).into())
            }
        }
    }

    fn give_up(&self, trail: &Trail) -> Remedy {
        let good = self.last_good(trail);
        let culprit = self.move_after(good.unwrap_or(0), trail);
        if self.verdict.is_some() && good.is_some_and(|good| good + 1 == self.bad) {
            return Remedy::Found { culprit, fix: Fix::default() };
        }
        Remedy::Fallback(culprit)
    }

    /// Where a step cannot be tried, the solutions before it vouch only for its beginning.
    fn before_step(&self, step: usize, trail: &Trail) -> Remedy {
        let moves = self.points.iter().map(|place| &trail.moves[*place]);
        let mut later = moves.skip(self.last_good(trail).unwrap_or(0));
        later.find(|own| own.step == step).cloned().map_or(Remedy::Nothing, Remedy::Fallback)
    }

    const fn present(&self) -> usize {
        self.points.len()
    }

    fn move_after(&self, point: usize, trail: &Trail) -> Rc<Move> {
        Rc::clone(&trail.moves[self.points[point]])
    }

    fn is_good(&self, point: usize, trail: &Trail) -> Option<bool> {
        match point.checked_sub(1) {
            Some(last) => trail.moves[self.points[last]].leads_on,
            None => trail.start_leads_on,
        }
    }

    fn last_good(&self, trail: &Trail) -> Option<usize> {
        (0..self.bad).rfind(|point| self.is_good(*point, trail) == Some(true))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playthrough::tests::{line, start};
    use crate::work::TimedInput;

    #[test]
    fn past_its_count_a_search_conditions_nothing_and_names_the_last_good_state() {
        let mut lab = start();
        let mut trail = Trail::new(lab.player());
        for text in ["touch x", "touch y", "touch z"] {
            trail.begin(&TimedInput::new(lab.workbench(), line(text)), &lab);
            lab.act(line(text));
            lab.wait(api::SECOND_US);
        }
        Rc::make_mut(&mut trail.moves[0]).leads_on = Some(true);
        let mut search = Search::new(&lab, &trail, Repair::new());
        search.effort_left = 3;
        let past = Past { present: &lab, before: &|_| unreachable!() };
        let mut steps = (0..3).map(|_| search.advance(&mut trail, past));
        let remedy = steps.find_map(ControlFlow::break_value);
        assert!(matches!(remedy, Some(Remedy::Fallback(next)) if next.types("touch y")));
        assert!(search.verdict.is_none());
    }
}
