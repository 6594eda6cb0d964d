//! Judges the check lines of the current step.

use super::{Judge, State};
use crate::checks::condition::{Condition, Line};
use crate::checks::environment::{Environment, Source};
use crate::checks::eval::CheckContext;
use crate::checks::subject::Cost;
use crate::checks::trial::{grounds, trial};
use api::Timestamp;
use support::{Derived, Rc};

impl Judge {
    /// Judges each line that is due. The result says whether a trial has just failed in a way that
    /// the learner's own lab does not show.
    pub(crate) fn judge_lines(&mut self, world: &dyn Environment) -> bool {
        let lesson = Rc::clone(&self.lesson);
        let Some(step) = lesson.steps.get(self.current) else { return false };
        let now = world.now();
        let mut has_failed_unseen = false;
        let lines = || step.check.lines.iter().enumerate();
        for (index, line) in lines() {
            self.start_line(index, line, now);
            if cost(line) == Cost::Look {
                has_failed_unseen |= self.judge_line(index, line, world);
            }
        }
        for own in [Cost::Request, Cost::Trial] {
            for (index, line) in lines().filter(|(_, line)| cost(line) == own) {
                if !self.is_due(index, line) {
                    if let Some(p) = self.lines.get_mut(index) {
                        p.state = if p.latched { State::Met } else { State::Pending };
                        p.rests = None;
                    }
                } else if !self.is_resting(index, line, world) {
                    has_failed_unseen |= self.judge_line(index, line, world);
                }
            }
        }
        self.headway.note(&self.lines, now);
        has_failed_unseen
    }

    /// Whether a line is judged now. It waits for all cheaper lines, and a trial also waits for the
    /// trials above it. In a mystery nothing waits for a question, since the cause is named last.
    fn is_due(&self, index: usize, line: &Line) -> bool {
        let lines = self.step().into_iter().flat_map(|step| &step.check.lines);
        let own = cost(line);
        lines.enumerate().all(|(k, other)| {
            let is_before = cost(other) < own || own == Cost::Trial && k < index;
            !is_before
                || self.lesson.is_mystery && other.judges_answer()
                || self.counts_as_met(k, other)
        })
    }

    /// A line that does not begin with `then` starts with the step; a `then` line when all above
    /// are met, which ticks those for good.
    fn start_line(&mut self, index: usize, line: &Line, now: Timestamp) {
        if self.lines.get(index).is_none_or(|p| p.started.is_some()) {
            return;
        }
        if !line.then {
            let began = self.began;
            if let Some(p) = self.lines.get_mut(index) {
                p.started = Some((began, 0));
            }
            return;
        }
        let lesson = Rc::clone(&self.lesson);
        let Some(step) = lesson.steps.get(self.current) else { return };
        let above = step.check.lines.iter().take(index).enumerate();
        if above.clone().all(|(k, l)| self.counts_as_met(k, l)) {
            for (k, l) in above {
                let ticked = !l.mode.keep && !l.mode.never && !l.is_par();
                if let Some(p) = self.lines.get_mut(k).filter(|_| ticked) {
                    p.latched = true;
                }
            }
            let commands = self.done.len();
            if let Some(p) = self.lines.get_mut(index) {
                p.started = Some((now, commands));
            }
        }
    }

    /// The result is that of [`Self::judge_lines`].
    fn judge_line(&mut self, index: usize, line: &Line, world: &dyn Environment) -> bool {
        let Some(progress) = self.lines.get_mut(index).filter(|own| own.started.is_some()) else {
            return false;
        };
        if progress.latched || matches!(world.source(), Source::Outside(real) if real.skips(line)) {
            progress.state = State::Met;
            return false;
        }
        if line.mode.never && progress.state == State::Broken {
            return false;
        }
        if line.is_trial() {
            return self.judge_trial(index, line, world);
        }
        self.judge_conditions(index, line, world);
        false
    }

    fn judge_conditions(&mut self, index: usize, line: &Line, world: &dyn Environment) {
        let now = world.now();
        self.note_values(index, line, world);
        let Some(progress) = self.lines.get(index) else { return };
        let Some((since, from)) = progress.started else { return };
        let scene = CheckContext { was: &progress.was, ..self.scene(world, from) };
        let words: Vec<_> =
            line.conditions.iter().filter_map(|c| scene.about_commands(c)).collect();
        let (known, looked_at) = &*progress.vain;
        let new = if *known == words { from.max(*looked_at) } else { from };
        let fresh = CheckContext { done: self.done.get(new..).unwrap_or(&[]), ..scene };
        let mut verdicts = Vec::new();
        for condition in &line.conditions {
            verdicts.push(match condition.stays_met() {
                true => fresh.judge(condition),
                // One condition that holds decides the line.
                false if verdicts.contains(&Some(true)) => None,
                false => scene.judge(condition),
            });
        }
        let holds = verdicts.contains(&Some(true));
        let mut judged = line.conditions.iter().zip(&verdicts);
        let found =
            judged.any(|(condition, verdict)| condition.stays_met() && *verdict == Some(true));
        let vain = if found { new } else { self.done.len() };
        let decided = holds || verdicts.iter().all(Option::is_some);
        let stays = line.conditions.iter().any(Condition::stays_met);
        let waiting = line.mode.within_ms.is_some_and(|ms| {
            let from = self.last_attempt.map_or(since, |t| t.max(since));
            self.last_attempt.is_some() && now.since_us(from) < ms * 1000
        });
        let Some(p) = self.lines.get_mut(index) else { return };
        p.vain = Derived((words, vain));
        if line.mode.never || line.mode.keep {
            if decided {
                let good = if line.mode.never { !holds } else { holds };
                p.state = if good { State::Met } else { State::Broken };
            }
            return;
        }
        if !holds {
            p.holds_since = None;
            p.state = if waiting { State::Waiting } else { State::Pending };
            return;
        }
        p.held_at_start |= now == self.began && !stays && is_of_lab(line);
        let held_since = *p.holds_since.get_or_insert(now);
        let long = line.mode.stable_ms.is_none_or(|ms| now.since_us(held_since) >= ms * 1000);
        p.state = if long { State::Met } else { State::Waiting };
        p.latched = long && stays;
    }

    /// Notes what each `changed` condition of a line sees at first.
    fn note_values(&mut self, index: usize, line: &Line, world: &dyn Environment) {
        for condition in &line.conditions {
            let Condition::Changed(object, field) = condition else { continue };
            let value = self.scene(world, 0).values(object, field);
            let Some(progress) = self.lines.get_mut(index) else { continue };
            if progress.was.iter().all(|(own, _)| own != condition) {
                progress.was.extend(value.map(|value| (condition.clone(), value)));
            }
        }
    }

    /// A trial lives through minutes of a lab, so its result is kept until [`grounds`] changes.
    fn judge_trial(&mut self, index: usize, line: &Line, world: &dyn Environment) -> bool {
        let scene = self.scene(world, 0);
        let grounds = grounds(line, &scene);
        let known = self.lines.get(index).and_then(|progress| progress.tried.clone());
        let known = known.filter(|(then, _)| *then == grounds).map(|(_, tried)| tried);
        let is_new = known.is_none();
        let tried = known.unwrap_or_else(|| trial(line, &scene));
        let has_failed_unseen = is_new
            && (line.after.is_some() || line.drill.is_some() && grounds > 0)
            && !tried.passes(line);
        if let Some(progress) = self.lines.get_mut(index) {
            progress.state = if tried.passes(line) { State::Met } else { State::Pending };
            progress.tried = Some((grounds, tried));
        }
        has_failed_unseen
    }

    /// Notes which choices of the step's questions came true.
    pub(crate) fn judge_choices(&mut self, world: &dyn Environment) {
        let lesson = Rc::clone(&self.lesson);
        for ask in lesson.steps.get(self.current).into_iter().flat_map(|step| &step.asks) {
            let scene = self.scene(world, 0);
            let holds = |condition| scene.judge(condition) == Some(true);
            let rules = ask.outcomes.iter().filter(|rule| rule.when.iter().all(holds));
            let mut choices: Vec<&str> = rules.map(|rule| rule.text.as_str()).collect();
            choices.dedup();
            if !choices.is_empty() {
                self.happened.insert(ask.id.clone(), choices.join("+"));
            }
        }
    }

    /// Whether a line is left unjudged until other lines are met.
    pub(crate) fn waits_for_others(&self, index: usize, line: &Line) -> bool {
        let Some(progress) = self.lines.get(index) else { return false };
        let last = !self.is_due(index, line);
        progress.state != State::Met && (progress.started.is_none() || last)
    }

    /// Whether a line of a step is an aim that was missed.
    pub(crate) fn missed(&self, step: usize, index: usize) -> bool {
        let line =
            self.step().filter(|_| step == self.current).and_then(|it| it.check.lines.get(index));
        let fails =
            self.lines.get(index).is_some_and(|it| it.started.is_some() && it.state != State::Met);
        line.is_some_and(Line::is_par) && fails || self.missed.contains(&(step, index))
    }

    pub(crate) fn counts_as_met(&self, index: usize, line: &Line) -> bool {
        let state = self.lines.get(index).map(|progress| progress.state);
        // whoever did harm in a challenge goes on, and it stands there
        let harm = || line.mode.never && state == Some(State::Broken) && self.challenge;
        line.is_par() || state == Some(State::Met) || harm()
    }
}

fn is_of_lab(line: &Line) -> bool {
    !line.then && !line.judges_answer() && !line.is_par()
}

/// A line that is watched over time cannot wait for others, whatever it costs.
fn cost(line: &Line) -> Cost {
    let watched = line.mode.keep || line.mode.never || line.mode.stable_ms.is_some();
    let trial = line.is_trial().then_some(Cost::Trial);
    line.conditions
        .iter()
        .map(Condition::cost)
        .chain(trial)
        .filter(|_| !watched)
        .max()
        .unwrap_or(Cost::Look)
}
