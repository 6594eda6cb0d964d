//! Plays a learner's later inputs again without the move that did the damage.
//!
//! What comes out are ordinary acts, with the ids and the instants of the lab in which they were
//! played. So a reload or a grade repeats them like those of any other branch.

use super::preparation::Preparation;
use crate::playthrough::Playthrough;
use crate::playthrough::trail::Move;
use crate::script::PATIENCE_US;
use crate::work::{Again, Bindings, Head, Owned, TimedInput, Turn, UserInput, Work};
use api::{SECOND_US, Timestamp};
use std::collections::{BTreeSet, VecDeque};
use support::Rc;
use terminal::WorkbenchInput;

/// A longer pause is cut to this, because going back has to live through it at once.
const LONGEST_PAUSE_US: u64 = 150 * SECOND_US;

/// Which of the later moves are played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Extent {
    All,
    /// Those of the passed steps. What the learner has tried since may be further damage.
    PassedSteps,
    /// Like `PassedSteps`, without the further move at this place among the inputs.
    PassedStepsWithout(usize),
}

/// The inputs that take the place of a guilty move and of all that followed it.
#[derive(Clone, Debug)]
pub(in crate::playthrough) struct Sequel {
    pub(in crate::playthrough) inputs: Vec<TimedInput>,
    pub(in crate::playthrough) end: Timestamp,
    /// The step that is open at the end.
    pub(super) step: usize,
    pub(super) extent: Extent,
}

/// The inputs from one move up to the next. Their instants count from that move.
struct Stretch {
    /// The terminal whose prompt was free for the move.
    terminal: Option<String>,
    inputs: Vec<TimedInput>,
    length_us: u64,
    /// The number of steps that had passed at its end.
    passed: usize,
}

impl Stretch {
    fn push(&mut self, input: UserInput, bindings: Option<Bindings>) {
        // Without a sense, the input would be taken for one of the first release.
        let bindings = Some(bindings.unwrap_or_default());
        self.inputs.push(TimedInput { at: self.length_us, input, bindings, continues: false });
    }

    fn set_prompt(&mut self, terminal: &str, text: &str) {
        let input = WorkbenchInput::Insert { machine: terminal.to_owned(), text: text.to_owned() };
        self.push(UserInput::Workbench(input), None);
    }

    fn begun_at(mut self, Timestamp(now): Timestamp) -> Again {
        for act in &mut self.inputs {
            act.at += now;
        }
        let mut work = Work::new("", Head::default(), self.inputs, now + self.length_us, 0);
        work.passed = u32::try_from(self.passed).ok();
        Again::new(&work)
    }
}

/// Cuts a branch into stretches, and leaves out all that belongs to an omitted move.
struct Cutter<'a> {
    present: &'a Playthrough,
    /// The terminals whose last move is omitted. Their keys went to that move's program.
    muted: BTreeSet<&'a str>,
    was_last_key_muted: bool,
}

impl<'a> Cutter<'a> {
    /// `moves` begin with the guilty one.
    fn stretches(present: &'a Playthrough, moves: &[Rc<Move>], extent: Extent) -> Vec<Stretch> {
        let mut cutter = Self { present, muted: BTreeSet::new(), was_last_key_muted: false };
        let mut stretches: Vec<Stretch> = Vec::new();
        for (index, own) in moves.iter().enumerate() {
            if extent != Extent::All && own.step == present.player().current() {
                if let Some((last, terminal)) = stretches.last_mut().zip(own.terminal()) {
                    last.set_prompt(terminal, "");
                }
                break;
            }
            let is_omitted = index == 0 || extent == Extent::PassedStepsWithout(own.place);
            stretches.push(cutter.stretch(own, moves.get(index + 1).map(Rc::as_ref), is_omitted));
        }
        stretches
    }

    fn stretch(&mut self, own: &Move, next: Option<&Move>, is_omitted: bool) -> Stretch {
        let all = self.present.inputs();
        let mut stretch = Stretch {
            terminal: own.terminal().map(str::to_owned),
            inputs: Vec::new(),
            length_us: 0,
            passed: next.map_or(self.present.player().current(), |next| next.step),
        };
        if let Some(terminal) = all[own.place].input.terminal() {
            if is_omitted {
                self.muted.insert(terminal);
                stretch.set_prompt(terminal, "");
            } else {
                self.muted.remove(terminal);
                // An arrow or Tab would give another line where a command is missing.
                stretch.set_prompt(terminal, &own.at_prompt);
            }
        }
        let mut last = own.at;
        let inputs = &all[own.place..next.map_or(all.len(), |next| next.place)];
        for act in inputs.iter().skip(usize::from(is_omitted)) {
            stretch.length_us += Timestamp(act.at).since_us(last).min(LONGEST_PAUSE_US);
            last = Timestamp(act.at);
            if self.keeps(&act.input) {
                stretch.push(act.input.clone(), act.bindings.clone());
            }
        }
        let end = next.map_or(self.present.now(), |next| next.at);
        stretch.length_us += end.since_us(last).min(LONGEST_PAUSE_US);
        stretch
    }

    fn keeps(&mut self, input: &UserInput) -> bool {
        if let Some(terminal) = keyboard(input) {
            self.was_last_key_muted = self.muted.contains(terminal);
            return !self.was_last_key_muted;
        }
        match input {
            UserInput::Own(Owned::Text { .. }) => !self.was_last_key_muted,
            // The record has the hint, and here it might count against another step.
            UserInput::Hint => false,
            UserInput::Workbench(_)
            | UserInput::Answer { .. }
            | UserInput::Skip
            | UserInput::Own(_)
            | UserInput::Traffic(_) => true,
        }
    }
}

/// The terminal in which an input was typed. Ctrl+C and Ctrl+D count as typing.
fn keyboard(input: &UserInput) -> Option<&str> {
    if let UserInput::Workbench(
        WorkbenchInput::Interrupt { machine } | WorkbenchInput::Eof { machine },
    ) = input
    {
        return Some(machine);
    }
    input.terminal()
}

enum Stage {
    /// The copy is on its way to the instant of the guilty move.
    Returning,
    /// A command that failed at once may now take its time, up to this instant.
    AwaitingPrompt(Timestamp),
    Playing(Box<Again>),
}

/// A copy of the lab that plays a sequel, an event at a time.
pub(super) struct Omission {
    pub(super) lab: Preparation,
    stretches: VecDeque<Stretch>,
    extent: Extent,
    stage: Stage,
    /// The number of the copy's inputs that came before the guilty move.
    earlier_inputs: usize,
    /// The number of steps that must have passed when the present stretch ends.
    due_steps: usize,
}

impl Omission {
    /// `lab` leads to the instant before the first of the moves, which is the guilty one.
    pub(super) fn new(
        lab: Preparation,
        present: &Playthrough,
        moves: &[Rc<Move>],
        extent: Extent,
    ) -> Self {
        let stretches = Cutter::stretches(present, moves, extent).into();
        Self { lab, stretches, extent, stage: Stage::Returning, earlier_inputs: 0, due_steps: 0 }
    }

    /// Goes one event further, and says whether there is more to do.
    pub(super) fn advance(&mut self) -> bool {
        if self.lab.advance() {
            return true;
        }
        let copy = &mut self.lab.copy;
        match &mut self.stage {
            Stage::Returning => self.earlier_inputs = copy.inputs().len(),
            Stage::AwaitingPrompt(until) => {
                let until = *until;
                return self.begin_stretch(until);
            }
            Stage::Playing(again) => {
                let turn = again.next(copy.workbench(), Some(copy.player()));
                if is_wrong_answer(&turn, copy) || copy.repeat(turn).is_some() {
                    return true;
                }
            }
        }
        self.stage = Stage::AwaitingPrompt(copy.now().after_us(PATIENCE_US));
        copy.player().current() >= self.due_steps
    }

    /// Says whether a stretch was left.
    fn begin_stretch(&mut self, latest: Timestamp) -> bool {
        let copy = &mut self.lab.copy;
        let terminal = self.stretches.front().and_then(|next| next.terminal.as_ref());
        if terminal.is_some_and(|name| copy.workbench().busy(name)) && copy.step(latest).is_some() {
            return true;
        }
        let Some(stretch) = self.stretches.pop_front() else { return false };
        self.due_steps = stretch.passed;
        self.stage = Stage::Playing(stretch.begun_at(copy.now()).into());
        true
    }

    /// What was played, if it has passed the learner's steps.
    pub(super) fn sequel(&self) -> Option<Sequel> {
        let copy = &self.lab.copy;
        let step = copy.player().current();
        let inputs = copy.inputs()[self.earlier_inputs..].to_vec();
        (step >= self.due_steps).then_some(Sequel {
            inputs,
            end: copy.now(),
            step,
            extent: self.extent,
        })
    }
}

/// A grade would count such an answer, though it may have been right in the learner's lab.
fn is_wrong_answer(turn: &Turn, lab: &Playthrough) -> bool {
    let Turn::Do(TimedInput { input: UserInput::Answer { id, value }, .. }) = turn else {
        return false;
    };
    let mut player = lab.player().clone();
    player.answer(id, value, lab.workbench());
    player.is_wrong(id, lab.workbench())
}
