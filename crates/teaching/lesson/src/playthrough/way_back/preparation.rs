//! Brings a copy of the lab to the state that is to be tried, an event at a time.

use crate::playthrough::Playthrough;
use crate::script::transcript::Action;
use crate::script::{PATIENCE_US, Script};
use crate::work::{Act, Deed, Turn};
use api::{SECOND_US, Timestamp};
use std::collections::VecDeque;
use terminal::DeskInput;

/// A person is slower than a script, so what is under way may take this long to show its effect.
const CALM_SECONDS: u32 = 30;

enum Chore {
    /// Let time pass up to an instant.
    Reach(Timestamp),
    Repeat(Act),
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
    chores: VecDeque<Chore>,
}

impl Preparation {
    /// Repeats acts up to an instant.
    pub(in crate::playthrough) fn of_state(copy: Playthrough, acts: &[Act], at: Timestamp) -> Self {
        let mut chores = VecDeque::new();
        for act in acts {
            chores.extend([Chore::Reach(Timestamp(act.at)), Chore::Repeat(act.clone())]);
        }
        chores.push_back(Chore::Reach(at));
        Self { copy, chores }
    }

    /// Goes on from the instant that it reaches until the prompts are free and the lab is at rest.
    pub(super) fn and_rest(mut self, reached: Timestamp) -> Self {
        self.chores.extend([
            Chore::AwaitPrompts(reached.after_us(PATIENCE_US)),
            Chore::FreeTerminals,
            Chore::Calm(CALM_SECONDS),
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
        let chores = [Chore::Play(script), Chore::Calm(CALM_SECONDS)].into();
        Some(Self { copy: lab.clone(), chores })
    }

    /// Leaves a lab as it is, until [`Self::pause`].
    pub(super) const fn none(copy: Playthrough) -> Self {
        Self { copy, chores: VecDeque::new() }
    }

    /// Lets the lab come to rest, as it does while a person reads.
    pub(super) fn pause(&mut self) {
        self.chores.push_back(Chore::Calm(CALM_SECONDS));
    }

    /// Carries out a repair, and lets the lab come to rest after each of its commands.
    pub(super) fn of_repair(copy: Playthrough, repair: &[Action]) -> Self {
        let mut chores = VecDeque::new();
        for action in repair {
            chores.extend([Chore::Play(Script::of(action.clone())), Chore::Calm(CALM_SECONDS)]);
        }
        Self { copy, chores }
    }

    /// Goes one event further, and says whether there is more to do.
    pub(in crate::playthrough) fn advance(&mut self) -> bool {
        let Some(chore) = self.chores.pop_front() else { return false };
        match chore {
            Chore::Reach(at) => {
                if self.copy.step(at).is_some() {
                    self.chores.push_front(chore);
                }
            }
            Chore::AwaitPrompts(until) => {
                if self.copy.desk().any_busy() && self.copy.step(until).is_some() {
                    self.chores.push_front(chore);
                }
            }
            Chore::Repeat(act) => drop(self.copy.repeat(Turn::Do(act))),
            Chore::Calm(seconds) => self.calm(seconds),
            Chore::FreeTerminals => self.free_terminals(),
            Chore::Play(mut script) => {
                let next = script.next(self.copy.desk(), Some(self.copy.player()));
                if self.copy.follow(next).is_some() {
                    self.chores.push_front(Chore::Play(script));
                }
            }
        }
        true
    }

    fn calm(&mut self, seconds_left: u32) {
        let has_begun = seconds_left < CALM_SECONDS;
        if seconds_left > 0 && !(has_begun && self.copy.desk().quiet()) {
            self.chores.push_front(Chore::Calm(seconds_left - 1));
            self.chores.push_front(Chore::Reach(self.copy.now().after_us(SECOND_US)));
        }
    }

    fn free_terminals(&mut self) {
        for machine in self.copy.desk().view().machines.clone() {
            let desk = self.copy.desk();
            if desk.busy(&machine.name) || desk.unfinished(&machine.name).is_some() {
                self.copy.act(Deed::Input(DeskInput::Interrupt { machine: machine.name.clone() }));
            }
        }
    }
}
