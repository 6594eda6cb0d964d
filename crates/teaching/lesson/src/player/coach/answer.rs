//! Answers an attempt as the detectors say, with at most one message for each typed line.

use super::detectors::detect;
use super::diagnosis::{Diagnosis, Kind};
use super::expiry::is_meant_to_change;
use super::situation::{Advice, Situation};
use super::timer::{FORGOTTEN_MS, STUCK_MS};
use super::{Coach, Ground, command};
use crate::checks::environment::Environment;
use crate::checks::eval::EndedCommand;
use crate::explanations::failure::is_refused;
use crate::player::judge::{Attempt, Before, Judge};
use api::Timestamp;
use terminal::Finished;
use terminal::command_line::{commands, name};

/// A command of a line that a message answers.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Answered {
    terminal: String,
    /// When the line was typed.
    typed: Timestamp,
    /// `docker rm`, `curl`.
    command: String,
    /// A request may fail on purpose, but a refused command is a mistake.
    is_refused: bool,
    /// The message's.
    number: u64,
}

impl Answered {
    fn is_line_of(&self, command: &Finished) -> bool {
        self.typed == command.typed && self.terminal == command.terminal
    }
}

impl Coach {
    pub(crate) fn answer(
        &mut self,
        judge: &Judge,
        world: &dyn Environment,
        by: Attempt<'_>,
        before: &Before,
    ) {
        if self.is_silent {
            return;
        }
        if let Attempt::Answer(question) = by {
            self.early_answer = judge.open_line_before(question).map(|_| question.to_owned());
        }
        let last = judge.command_of(by).map(|done| &done.finished);
        let command = last.map(|last| name(&last.words)).unwrap_or_default();
        let same_line = self.answered.take_if(|own| last.is_some_and(|last| own.is_line_of(last)));
        let typed = last.map_or(world.now(), |last| last.typed);
        let failed = last.is_some_and(Finished::failed);
        // A new answer ends what was said of the one before.
        let is_outdated = matches!(by, Attempt::Answer(_)) && self.is_about_answer;
        let is_unchanged = !is_outdated && !has_changed_lab(judge, by);
        let keeps_cause = is_unchanged && self.standing_cause().is_some();
        // A request or a right look that fails only shows the mistake that is on the screen.
        let is_symptom = |done: &EndedCommand| {
            let is_right_look = !is_meant_to_change(&done.finished) && judge.is_of_solution(world);
            failed && (!done.sent.is_empty() || is_right_look)
        };
        let is_symptom = self.has_named_mistake()
            && self.ground.as_ref().is_some_and(|ground| !ground.is_of_look)
            && judge.command_of(by).is_some_and(is_symptom);
        // A loop has many commands and is one line.
        let is_loop = same_line.as_ref().is_some_and(|own| own.command == command);
        // In a pipeline, a failure after a refusal only follows from the missing input.
        let is_consequence = last
            .is_some_and(|last| last.failed() && commands(&last.line).iter().any(|it| it.is_piped))
            && (same_line.as_ref().is_some_and(|own| own.is_refused) || has_no_input(judge, world));
        let is_answered = is_loop || is_consequence || is_symptom;
        let found = if is_answered { None } else { self.consult(judge, world, by, before) };
        let found = if keeps_cause { found.and_then(Diagnosis::without_fixed_text) } else { found };
        let old_ground =
            self.ground.replace(Ground::of_attempt(typed, judge.command_of(by), judge));
        if !found.is_some_and(|found| self.say(judge, world, found, failed)) {
            let is_kept = keeps_cause
                || is_unchanged && old_ground.as_ref().is_some_and(|old| old.line.is_some());
            self.restore_ground(old_ground, same_line.is_some() || is_kept);
            self.answered = same_line.or(self.answered.take());
            return;
        }
        self.is_about_answer = matches!(by, Attempt::Answer(_));
        self.keep_warning(judge);
        if let Some(replaced) = same_line {
            self.messages.retain(|message| message.number != replaced.number);
        }
        self.answered = last.map(|last| Answered {
            terminal: last.terminal.clone(),
            typed,
            command,
            is_refused: failed && judge.command_of(by).is_some_and(|done| done.sent.is_empty()),
            number: self.last_said(),
        });
    }

    /// Comments on a wrong answer that came before its checks, once those are met. Says whether
    /// that time has come.
    pub(crate) fn answer_late(&mut self, judge: &Judge, world: &dyn Environment) -> bool {
        let due = self.early_answer.take_if(|question| judge.open_line_before(question).is_none());
        let Some(question) = due.filter(|question| judge.is_wrong(question, world)) else {
            return false;
        };
        self.begin_attempt();
        self.answer(judge, world, Attempt::Answer(&question), &judge.before());
        true
    }

    /// Whether [`Self::answer_late`] will be able to say why an answer is wrong.
    pub(crate) fn withholds_cause(&self, judge: &Judge, world: &dyn Environment) -> bool {
        let Some((question, step)) = self.early_answer.as_ref().zip(judge.step()) else {
            return false;
        };
        let fits = |rule| judge.holds(rule, world, Attempt::Answer(question)).is_some();
        step.feedback.iter().any(fits) || command::form_of_answer(question, judge, world).is_some()
    }

    /// Asks the detectors. The result is what must be said now.
    fn consult(
        &mut self,
        judge: &Judge,
        world: &dyn Environment,
        by: Attempt<'_>,
        before: &Before,
    ) -> Option<Diagnosis> {
        match detect(&Situation::new(self, judge, world, by, before)?) {
            Advice::Say(diagnosis) => return Some(diagnosis),
            Advice::Wait { ms, then } => {
                self.deferred = then.filter(|then| then.kind.may_be_told(judge));
                self.timer.set(world.now(), ms);
            }
            Advice::Silence => {}
        }
        None
    }

    /// Nothing new was said. An attempt that has changed the lab may have fixed the cause.
    fn restore_ground(&mut self, old: Option<Ground>, is_kept: bool) {
        let under_way = self.timer.next().is_some();
        let lasts = |old: &Ground| old.attempt.is_none() && !(old.line.is_some() && under_way);
        let repeated = self.ground.take().filter(|new| new.line.is_some());
        self.ground = repeated.or(old.filter(|old| is_kept || lasts(old)));
    }

    /// A look is no attempt, but a learner who stops after one may need a reminder.
    pub(crate) fn note_looking(
        &mut self,
        judge: &Judge,
        world: &dyn Environment,
        command: &Finished,
        before: &Before,
    ) {
        if judge.challenge || self.is_silent {
            return;
        }
        self.timer.remind(world.now());
        if judge.met() != before.met {
            if self.deferred.take().is_some() {
                // She has found the right command before the wrong one was explained.
                self.timer.set(world.now(), FORGOTTEN_MS);
            }
        } else if self.deferred.is_none()
            && Kind::Finding.may_be_told(judge)
            && judge.waits_for_a_look(world)
        {
            self.deferred = command::of_accepted(command, judge, world);
            if self.deferred.is_some() {
                self.timer.set(world.now(), STUCK_MS);
            }
        }
    }
}

/// A refused command has changed nothing.
fn has_changed_lab(judge: &Judge, by: Attempt<'_>) -> bool {
    let Some(EndedCommand { finished, .. }) = judge.command_of(by) else {
        return by == Attempt::Fault;
    };
    finished.changed_files || is_meant_to_change(finished) && !is_refused(finished)
}

/// Whether the last command is a `grep` behind a command that has failed without output.
fn has_no_input(judge: &Judge, world: &dyn Environment) -> bool {
    let scene = judge.scene(world, 0);
    let mut newest_first = scene.done.iter().rev().map(|done| &done.finished);
    let (Some(last), Some(before)) = (newest_first.next(), newest_first.next()) else {
        return false;
    };
    name(&last.words) == "grep"
        && (before.typed, &before.terminal) == (last.typed, &last.terminal)
        && before.failed()
        && before.stdout.is_empty()
}
