//! Takes what has happened to the judge first, and then to the coach.

use super::Player;
use super::judge::{Attempt, Before};
use crate::MessageFrom;
use crate::checks::environment::Environment;
use crate::explanations::common;
use crate::explanations::misread::misread;
use api::Timestamp;
use terminal::{Finished, Workbench, WorkbenchInput};

impl Player {
    /// Looks at the workbench after an event, with the commands that ended in it.
    /// Whether anything a page shows may have changed.
    pub fn observe(&mut self, world: &dyn Environment, finished: &[Finished]) -> bool {
        self.judge.follow(world, !finished.is_empty());
        let idle = finished.is_empty() && self.judge.has_read_inputs(world);
        // A second has hundreds of events, and a terminal that waits is not that urgent.
        let second = world.now().0 / 1_000_000;
        let due = std::mem::replace(&mut self.watched, second) != second || !idle;
        let waits = due && self.tell_waits(world);
        if idle && !self.judge.must_look(world, due) {
            return self.coach.explain_late(&self.judge, world) || waits;
        }
        let mut changed = self.take_faults(world) || waits || !finished.is_empty();
        self.take_commands(world, finished);
        changed |= self.look(world);
        changed |= self.coach.answer_late(&self.judge, world);
        self.coach.explain_late(&self.judge, world) || changed
    }

    /// Answers a question; an attempt.
    pub fn answer(&mut self, id: &str, value: &str, world: &dyn Environment) {
        self.judge.take_answer(id, value);
        let before = self.judge.before();
        self.look(world);
        let passed_over = value.is_empty() && self.guesses(id);
        if self.current() == before.step && !passed_over {
            self.attempt(world, Attempt::Answer(id), &before);
        }
    }

    /// The first instant after `now` at which time alone may give the player something to do.
    pub(crate) fn next_look(&self, now: Timestamp) -> Timestamp {
        let next = self.judge.next_look(now);
        self.explains_at().filter(|at| *at > now).map_or(next, |at| at.min(next))
    }

    /// Something was broken or mended since the last look: an attempt, as a command is one.
    fn take_faults(&mut self, world: &dyn Environment) -> bool {
        if !self.judge.take_faults(world) {
            return false;
        }
        let before = self.judge.before();
        self.look(world);
        if self.current() == before.step {
            self.attempt(world, Attempt::Fault, &before);
        }
        true
    }

    /// Judges the step after each command that ended, and answers attempts.
    fn take_commands(&mut self, world: &dyn Environment, finished: &[Finished]) {
        for command in finished {
            let before = self.judge.before();
            self.judge.take_command(command, world);
            self.look(world);
            self.coach.drop_outdone(&self.judge, command, &before);
            if !self.judge.is_for_this_step(&before, world) {
                continue;
            }
            if self.judge.is_attempt(world) || self.is_wrong_look(command, world) {
                self.attempt(world, Attempt::Command, &before);
            } else {
                self.judge.plan_looks(world.now());
                self.coach.note_looking(&self.judge, world, command, &before);
            }
        }
    }

    /// A command that only looks is an attempt if a common rule knows it as a mistake.
    fn is_wrong_look(&self, command: &Finished, world: &dyn Environment) -> bool {
        !command.words.iter().any(|word| word == "--help")
            && self.judge.looked_elsewhere(common::rules(self.judge.language()), world)
    }

    fn attempt(&mut self, world: &dyn Environment, by: Attempt<'_>, before: &Before) {
        self.judge.begin_attempt(world.now());
        self.judge.plan_looks(world.now());
        self.coach.begin_attempt();
        self.judge_lines(world);
        self.coach.answer(&self.judge, world, by, before);
        self.judge.end_attempt(by, before, world);
    }

    /// Judges all lines; passes the step when it can. Whether anything changed.
    pub(super) fn look(&mut self, world: &dyn Environment) -> bool {
        self.coach.review.begin(&self.judge.lesson, world);
        let before = self.judge.begin_look(world);
        self.judge.bind(world);
        self.judge_lines(world);
        self.judge.watch_ahead(world);
        while self.judge.passes() {
            self.pass(world);
            self.judge.bind(world);
            self.judge_lines(world);
        }
        self.coach.after_look(&self.judge, world) || self.judge.differs_from(&before)
    }

    fn judge_lines(&mut self, world: &dyn Environment) {
        let has_failed_unseen = self.judge.judge_lines(world);
        if has_failed_unseen {
            // All looks well at this instant, so the learner would not know what is missing.
            self.coach.timer.set(world.now(), 0);
        }
    }

    pub(super) fn pass(&mut self, world: &dyn Environment) {
        self.coach.end_step(&self.judge, world);
        self.judge.pass(world);
    }

    /// Has the coach look at the terminals. Whether a message came or went.
    fn tell_waits(&mut self, world: &dyn Environment) -> bool {
        let Some(workbench) = world.workbench().filter(|_| !self.coach.is_silent) else {
            return false;
        };
        let after_interrupt = |terminal: &str| self.after_interrupt(workbench, terminal);
        let wait = self.coach.find_wait(&self.judge, workbench, &after_interrupt);
        self.coach.tell_wait(wait, &self.judge, workbench)
    }

    /// The mistake that would be named after Ctrl+C in a terminal. A copy tries it.
    fn after_interrupt(&self, workbench: &Workbench, terminal: &str) -> Option<String> {
        let mut workbench = workbench.clone();
        let mut player = self.clone();
        workbench.input(WorkbenchInput::Interrupt { machine: terminal.to_owned() });
        let until = Timestamp(workbench.now().0 + 1_000_000);
        while workbench.busy(terminal) && workbench.step(until) {}
        let mut finished = workbench.take_finished();
        // Rules about the interruption itself must not fit: it has not happened.
        for command in &mut finished {
            command.screen = command.screen.replace("Operation continuing in background", "");
        }
        player.take_commands(&workbench, &finished);
        let said = player.said_after(self.last_said()).last()?;
        let misread = finished.last().and_then(misread);
        (said.from == MessageFrom::Rule || misread.is_some()).then(|| said.text.clone())
    }
}
