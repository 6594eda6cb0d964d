//! Brings a copy of the lab to the state that is to be tried, an event at a time.

use crate::playthrough::Playthrough;
use crate::script::transcript::Action;
use crate::script::{PATIENCE_US, Script};
use crate::work::{TimedInput, Turn, UserInput};
use api::{SECOND_US, Timestamp};
use std::collections::VecDeque;
use terminal::WorkbenchInput;

/// A person is slower than a script, so what is under way may take this long to show its effect.
const CALM_SECONDS: u32 = 30;

enum Job {
    /// Let time pass up to an instant.
    Reach(Timestamp),
    Repeat(TimedInput),
    /// Wait until the lab is at rest, for so many seconds at most.
    Calm(u32),
    /// Wait for the commands that are running, up to an instant.
    AwaitPrompts(Timestamp),
    /// Press Ctrl+C wherever a command still runs or a line is unfinished.
    FreeTerminals,
    Play(Script),
}

pub(in crate::playthrough) struct Preparation {
    pub(in crate::playthrough) copy: Playthrough,
    chores: VecDeque<Job>,
}

impl Preparation {
    /// Repeats acts up to an instant.
    pub(in crate::playthrough) fn of_state(
        copy: Playthrough,
        inputs: &[TimedInput],
        at: Timestamp,
    ) -> Self {
        let mut chores = VecDeque::new();
        for act in inputs {
            chores.extend([Job::Reach(Timestamp(act.at)), Job::Repeat(act.clone())]);
        }
        chores.push_back(Job::Reach(at));
        Self { copy, chores }
    }

    /// Goes on from the instant that it reaches until the prompts are free and the lab is at rest.
    pub(super) fn and_rest(mut self, reached: Timestamp) -> Self {
        self.chores.extend([
            Job::AwaitPrompts(reached.after_us(PATIENCE_US)),
            Job::FreeTerminals,
            Job::Calm(CALM_SECONDS),
        ]);
        self
    }

    /// Lets a copy of a lab come to rest.
    pub(in crate::playthrough) fn of_rest(lab: &Playthrough) -> Self {
        Self::of_state(lab.moment.to_try(), &[], lab.now()).and_rest(lab.now())
    }

    /// Plays the shown solution of the open step, if it has one.
    pub(super) fn of_solution(lab: &Playthrough) -> Option<Self> {
        let script = Script::new(lab.player().step()?.solutions.first()?);
        let chores = [Job::Play(script), Job::Calm(CALM_SECONDS)].into();
        Some(Self { copy: lab.clone(), chores })
    }

    /// Leaves a lab as it is, until [`Self::pause`].
    pub(super) const fn none(copy: Playthrough) -> Self {
        Self { copy, chores: VecDeque::new() }
    }

    /// Lets the lab come to rest, as it does while a person reads.
    pub(super) fn pause(&mut self) {
        self.chores.push_back(Job::Calm(CALM_SECONDS));
    }

    /// Carries out a repair, and lets the lab come to rest after each of its commands.
    pub(super) fn of_repair(copy: Playthrough, repair: &[Action]) -> Self {
        let mut chores = VecDeque::new();
        for action in repair {
            chores.extend([Job::Play(Script::of(action.clone())), Job::Calm(CALM_SECONDS)]);
        }
        Self { copy, chores }
    }

    /// Goes one event further, and says whether there is more to do.
    pub(in crate::playthrough) fn advance(&mut self) -> bool {
        let Some(chore) = self.chores.pop_front() else { return false };
        match chore {
            Job::Reach(at) => {
                if self.copy.step(at).is_some() {
                    self.chores.push_front(chore);
                }
            }
            Job::AwaitPrompts(until) => {
                if self.copy.workbench().any_busy() && self.copy.step(until).is_some() {
                    self.chores.push_front(chore);
                }
            }
            Job::Repeat(act) => drop(self.copy.repeat(Turn::Do(act))),
            Job::Calm(seconds) => self.calm(seconds),
            Job::FreeTerminals => self.free_terminals(),
            Job::Play(mut script) => {
                let next = script.next(self.copy.workbench(), Some(self.copy.player()));
                if self.copy.follow(next).is_some() {
                    self.chores.push_front(Job::Play(script));
                }
            }
        }
        true
    }

    fn calm(&mut self, seconds_left: u32) {
        let has_begun = seconds_left < CALM_SECONDS;
        if seconds_left > 0 && !(has_begun && self.copy.workbench().quiet()) {
            self.chores.push_front(Job::Calm(seconds_left - 1));
            self.chores.push_front(Job::Reach(self.copy.now().after_us(SECOND_US)));
        }
    }

    fn free_terminals(&mut self) {
        for machine in self.copy.workbench().view().machines.clone() {
            let workbench = self.copy.workbench();
            if workbench.busy(&machine.name) || workbench.unfinished(&machine.name).is_some() {
                self.copy.act(UserInput::Workbench(WorkbenchInput::Interrupt {
                    machine: machine.name.clone(),
                }));
            }
        }
    }
}
