//! The loops that move a playthrough on. A history runs the same ones, and listens to them.

use super::{Cause, Happened, Playthrough, Purpose};
use crate::script::{Next, Script, next_instant};
use crate::work::{Owned, TimedInput, Turn, UserInput};
use api::Timestamp;
use support::effort::Meter;
use terminal::Workbench;

/// Hears of each single act and look. The visits are those of a [`super::Observer`].
pub(super) trait Listener {
    fn before_new_act(&mut self, _act: &TimedInput, _playthrough: &Playthrough) {}

    fn before_command(&mut self, _act: &TimedInput, _playthrough: &Playthrough) {}

    fn after_look(&mut self, _playthrough: &Playthrough, _happened: &Happened) {}

    fn next_visit(&self, _now: Timestamp) -> Option<Timestamp> {
        None
    }

    fn visit(&mut self, _workbench: &Workbench) {}
}

impl Listener for () {}

pub(super) struct Driver<'a> {
    playthrough: &'a mut Playthrough,
    listener: &'a mut dyn Listener,
    is_repeating: bool,
}

impl<'a> Driver<'a> {
    pub(super) fn live(playthrough: &'a mut Playthrough, listener: &'a mut dyn Listener) -> Self {
        Self { playthrough, listener, is_repeating: false }
    }

    /// A driver for what has happened before. It leaves the record alone, adds no input of its own,
    /// and passes on no lab word.
    pub(super) fn repeating(
        playthrough: &'a mut Playthrough,
        listener: &'a mut dyn Listener,
    ) -> Self {
        Self { playthrough, listener, is_repeating: true }
    }

    pub(super) fn step(&mut self, until: Timestamp) -> Option<Happened> {
        loop {
            let visit = self.listener.next_visit(self.playthrough.now()).filter(|at| *at < until);
            match self.playthrough.advance(visit.unwrap_or(until)) {
                Some(happened) => return Some(self.report(happened)),
                None if visit.is_some() => self.let_visit(),
                None => return None,
            }
        }
    }

    /// A visit counts as effort, since going back to a checkpoint repeats it.
    fn let_visit(&mut self) {
        let meter = Meter::start();
        self.listener.visit(self.playthrough.workbench());
        self.playthrough.moment.effort += meter.read();
    }

    pub(super) fn pass(&mut self, until: Timestamp) -> Happened {
        let mut all = Happened::default();
        while let Some(happened) = self.step(until) {
            all.append(happened);
        }
        all
    }

    pub(super) fn act(&mut self, input: UserInput) -> Happened {
        let now @ Timestamp(at) = self.playthrough.now();
        if self.playthrough.purpose == Purpose::Trial {
            return self.perform(TimedInput { at, input, bindings: None, continues: false });
        }
        // A replay has the input come after all events of its instant, and must reach the same lab.
        let mut all = self.pass(now);
        all.append(self.perform(TimedInput::new(self.playthrough.workbench(), input)));
        all
    }

    pub(super) fn perform(&mut self, act: TimedInput) -> Happened {
        if !self.is_repeating {
            self.listener.before_new_act(&act, self.playthrough);
        }
        let mut all = Happened::default();
        if act.input.runs() {
            self.listener.before_command(&act, self.playthrough);
            // A step that is fulfilled already must not swallow a command of the next one.
            if let Some(happened) = self.playthrough.end_rests() {
                all = self.report(happened);
            }
        }
        let happened = self.playthrough.carry_out(act);
        all.append(self.report(happened));
        all
    }

    pub(super) fn play(&mut self, script: &mut Script) -> Happened {
        let mut all = Happened::default();
        loop {
            let next = script.next(self.playthrough.workbench(), Some(self.playthrough.player()));
            let Some(happened) = self.follow(next) else { return all };
            all.append(happened);
        }
    }

    pub(super) fn follow(&mut self, next: Next) -> Option<Happened> {
        match next {
            Next::Input(input) => Some(self.act(UserInput::Workbench(input))),
            Next::Answer { id, value } => Some(self.act(UserInput::Answer { id, value })),
            Next::Event => Some(self.next_event()),
            Next::Done => None,
        }
    }

    /// A script counts the lab's events, so the player's looks in between are no slices of it.
    fn next_event(&mut self) -> Happened {
        let until = next_instant(self.playthrough.workbench());
        let Some(mut all) = self.step(until) else { return Happened::default() };
        while all.cause == Cause::Clock
            && let Some(happened) = self.step(until)
        {
            all.append(happened);
        }
        all
    }

    pub(super) fn repeat(&mut self, turn: Turn) -> Option<Happened> {
        match turn {
            Turn::Pass(until) => Some(self.step(until).unwrap_or_default()),
            Turn::Do(act) => Some(self.perform(act)),
            Turn::Done => None,
        }
    }

    fn report(&mut self, mut happened: Happened) -> Happened {
        happened.is_repeated = self.is_repeating;
        if self.is_repeating {
            happened.words.clear();
        }
        self.listener.after_look(self.playthrough, &happened);
        if !self.is_repeating && self.playthrough.purpose != Purpose::Trial {
            self.playthrough.note(&happened);
            self.keep_saved_texts(&mut happened);
        }
        happened
    }

    /// Adds an input for the text of each file that an editor has saved.
    fn keep_saved_texts(&mut self, happened: &mut Happened) {
        for file in happened.saved.clone() {
            // The text must be the one that a replay finds at this act.
            happened.append(self.pass(self.playthrough.now()));
            if let Some(text) = Owned::text_of(file, self.playthrough.workbench()) {
                happened.append(self.act(UserInput::Own(text)));
            }
        }
    }
}
