//! Answers an attempt as the detectors say, with at most one message for each typed line.

use super::detectors::detect;
use super::diagnosis::{Diagnosis, Kind};
use super::situation::{Advice, Situation};
use super::timer::{FORGOTTEN_MS, STUCK_MS};
use super::{Coach, Ground, command};
use crate::checks::world::World;
use crate::player::judge::{Attempt, Before, Judge};
use api::Timestamp;
use serde::{Deserialize, Serialize};
use shell::Finished;
use shell::command_line::{commands, name};

/// A command of a line that a message answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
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
        world: &dyn World,
        by: Attempt<'_>,
        before: &Before,
    ) {
        if self.is_silent {
            return;
        }
        let last = judge.command_of(by).map(|done| &done.finished);
        let command = last.map(|last| name(&last.words)).unwrap_or_default();
        let same_line = self.answered.take_if(|own| last.is_some_and(|last| own.is_line_of(last)));
        let typed = last.map_or(world.now(), |last| last.typed);
        let failed = last.is_some_and(Finished::failed);
        let old_ground = self.ground.replace(Ground::of_attempt(typed, failed));
        // A loop has many commands and is one line.
        let is_loop = same_line.as_ref().is_some_and(|own| own.command == command);
        // In a pipeline, a failure after a refusal only follows from the missing input.
        let is_consequence = last
            .is_some_and(|last| last.failed() && commands(&last.line).iter().any(|it| it.is_piped))
            && (same_line.as_ref().is_some_and(|own| own.is_refused) || has_no_input(judge, world));
        let found =
            if is_loop || is_consequence { None } else { self.consult(judge, world, by, before) };
        if !found.is_some_and(|found| self.say(judge, world, found, failed)) {
            self.restore_ground(old_ground, same_line.is_some());
            self.answered = same_line.or(self.answered.take());
            return;
        }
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

    /// Asks the detectors. The result is what must be said now.
    fn consult(
        &mut self,
        judge: &Judge,
        world: &dyn World,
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

    /// Nothing new was said. The same line keeps its message; another may have mended the reason.
    fn restore_ground(&mut self, old: Option<Ground>, is_same_line: bool) {
        let under_way = self.timer.next().is_some();
        let lasts = |old: &Ground| old.attempt.is_none() && !(old.line.is_some() && under_way);
        let repeated = self.ground.take().filter(|new| new.line.is_some());
        self.ground = repeated.or(old.filter(|old| is_same_line || lasts(old)));
    }

    /// A look is no attempt, but a learner who stops after one may need a reminder.
    pub(crate) fn note_looking(
        &mut self,
        judge: &Judge,
        world: &dyn World,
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

/// Whether the last command is a `grep` behind a command that has failed without output.
fn has_no_input(judge: &Judge, world: &dyn World) -> bool {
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
