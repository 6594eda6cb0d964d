//! Coming back: undo, redo, the start of a step, any instant, and the branches that were left.
//!
//! A checkpoint holds a whole workbench, so any instant is a checkpoint and a few acts. Something
//! new that is done at an earlier instant starts a branch, and the old one stays in the list.

mod help;

use super::checkpoint::{Branch, Checkpoint, Keeper};
use super::driver::Driver;
use super::recovery::files::LeftFile;
use super::replay::{MAX_EFFORT, ReplayError};
use super::{Happened, Observer, Playthrough};
use crate::script::Script;
use crate::work::{Again, TimedInput, Turn, UserInput, Work, settled};
use api::Timestamp;
use terminal::WorkbenchInput;

/// The number of left branches that stay reachable.
const MAX_BRANCHES: usize = 8;

/// A playthrough that can go back. What is taken back stays as a branch.
pub struct History<W: Observer = ()> {
    shown: Playthrough,
    keeper: Keeper<W>,
    /// What redo can bring back, the longest first.
    undone: Vec<Branch<W::Memory>>,
    /// The branches that were left, the oldest first.
    left: Vec<Branch<W::Memory>>,
    /// While an earlier instant is shown, this has all that came after it.
    present: Option<Branch<W::Memory>>,
    displaced: Option<Displaced<W::Memory>>,
    /// What the last recovery has taken from the learner's files.
    left_files: Vec<LeftFile>,
    /// The step from which the learner went back. The files are offered until that step passes.
    left_step: usize,
}

/// What redo could bring back until a key was pressed. That key may begin the word for redo.
struct Displaced<M> {
    /// The place of that key among the inputs.
    key: usize,
    undone: Vec<Branch<M>>,
}

impl History {
    /// A history that begins where the playthrough is.
    #[must_use]
    pub fn new(start: Playthrough) -> Self {
        Self::with_witness(start, ())
    }
}

impl<W: Observer> History<W> {
    /// Like [`History::new`], with a witness.
    pub fn with_witness(start: Playthrough, witness: W) -> Self {
        Self {
            keeper: Keeper::new(witness, &start),
            shown: start,
            undone: Vec::new(),
            left: Vec::new(),
            present: None,
            displaced: None,
            left_files: Vec::new(),
            left_step: 0,
        }
    }

    /// The lab and the lesson at the instant that is shown.
    pub const fn playthrough(&self) -> &Playthrough {
        &self.shown
    }

    /// The witness.
    pub const fn witness(&self) -> &W {
        &self.keeper.witness
    }

    /// The witness, to be changed by what the playthrough shows.
    pub const fn witness_mut(&mut self) -> (&mut W, &Playthrough) {
        (&mut self.keeper.witness, &self.shown)
    }

    /// The branch that ends at the instant that is shown.
    pub fn branch(&self) -> Branch<W::Memory> {
        self.keeper.branch(&self.shown)
    }

    /// The whole branch, while [`Self::travel`] shows an earlier instant of it.
    pub const fn present(&self) -> Option<&Branch<W::Memory>> {
        self.present.as_ref()
    }

    /// The branches that redo can bring back, the longest first.
    pub fn undone(&self) -> &[Branch<W::Memory>] {
        &self.undone
    }

    /// The branches that [`Self::choose`] can go over to, the oldest first.
    pub fn left_branches(&self) -> &[Branch<W::Memory>] {
        &self.left
    }

    /// Like [`Playthrough::act`]. What lay ahead becomes a left branch.
    pub fn act(&mut self, input: UserInput) -> Happened {
        // A window that changes its size does not end the chance to redo.
        if self.present.is_some()
            || !matches!(input, UserInput::Workbench(WorkbenchInput::Resize { .. }))
        {
            self.branch_off();
        }
        let is_hint = input == UserInput::Hint;
        let happened = self.live().act(input);
        self.take_back_displaced(&happened);
        if is_hint {
            self.ask_for_help();
        }
        happened
    }

    /// Like [`Playthrough::play`]. What lay ahead becomes a left branch.
    pub fn play(&mut self, script: &mut Script) -> Happened {
        self.branch_off();
        let happened = self.live().play(script);
        self.take_back_displaced(&happened);
        happened
    }

    /// Like [`Playthrough::step`]. In the past, what was done then is done again, and the clock
    /// stops at the present.
    pub fn step(&mut self, until: Timestamp) -> Option<Happened> {
        let Some(present) = &self.present else {
            return self.live().step(until).inspect(|happened| self.take_back_displaced(happened));
        };
        let end = present.workbench().now();
        let act = present.inputs().get(self.shown.inputs.len());
        let act = act.filter(|act| Timestamp(act.at) <= until);
        let mut driver = Driver::repeating(&mut self.shown, &mut self.keeper);
        if let Some(happened) = driver.step(act.map_or(until.min(end), |act| Timestamp(act.at))) {
            return Some(happened);
        }
        if let Some(act) = act {
            return Some(driver.perform(act.clone()));
        }
        if until >= end {
            self.travel(end);
        }
        None
    }

    /// Like [`Playthrough::wait`].
    pub fn wait(&mut self, us: u64) -> Happened {
        let until = self.shown.now().after_us(us);
        let mut all = Happened::default();
        while let Some(happened) = self.step(until) {
            all.append(happened);
        }
        all
    }

    /// Like [`Playthrough::repeat`].
    pub fn repeat(&mut self, turn: Turn) -> Option<Happened> {
        self.repeating().repeat(turn)
    }

    /// Plays a whole work in a history that began [before](Playthrough::before) it.
    ///
    /// # Errors
    /// When the work does not end in reasonable time.
    pub fn reopen(&mut self, work: &Work) -> Result<(), ReplayError> {
        let mut again = Again::new(work);
        while self.repeat(again.next(self.shown.workbench(), Some(self.shown.player()))).is_some() {
            if self.shown.effort() > MAX_EFFORT {
                return Err(ReplayError::TooLong);
            }
        }
        Ok(())
    }

    /// Gives the learner the steps and the files that the replay of this work has lost, and says
    /// whether there were any. The steps keep the dates at which they were done.
    pub fn give_back(&mut self, work: &Work) -> bool {
        let owed = work.owed(self.shown.workbench(), self.shown.player());
        let has_lost = !owed.is_empty();
        for owned in owed {
            self.repeating().act(UserInput::Own(owned));
        }
        has_lost
    }

    /// Notes in the record that the solution of the open step was shown.
    pub fn note_solution(&mut self) {
        self.shown.record.note_solution(&self.shown.moment.player);
        self.ask_for_help();
    }

    /// The place among the inputs of the command, fault or answer that undo would take back. The
    /// typed words for undo and redo do not count as commands.
    pub fn undoable(&self) -> Option<usize> {
        let Playthrough { inputs, moment, .. } = &self.shown;
        let place = (self.keeper.inputs_at_start()..inputs.len())
            .rfind(|place| inputs[*place].input.runs() && !moment.undo_words.contains(place))?;
        (self.present.is_none() && settled(&inputs[place..]) == 0).then_some(place)
    }

    /// Goes back to the instant before the last command, and says whether there was one.
    pub fn undo(&mut self) -> bool {
        let Some(place) = self.undoable() else { return false };
        let branch = self.branch();
        self.go(&branch, place, Timestamp(self.shown.inputs[place].at));
        self.undone.push(branch);
        true
    }

    /// Whether [`Self::redo`] would do anything.
    pub const fn can_redo(&self) -> bool {
        self.present.is_none() && !self.undone.is_empty()
    }

    /// Brings back what was taken back last, and says whether there was anything.
    pub fn redo(&mut self) -> bool {
        let Some(branch) = self.undone.pop_if(|_| self.present.is_none()) else { return false };
        self.restore(&branch, &branch.end);
        true
    }

    /// Goes back to the instant at which the open step began. Redo comes back from there.
    pub fn back_to_step(&mut self) {
        let Some(start) = self.keeper.step_start.clone() else { return };
        self.branch_off();
        let branch = self.branch();
        self.restore(&branch, &start);
        self.keeper.step_start = Some(start);
        self.undone.push(branch);
        self.ask_for_help();
    }

    /// Goes back to the history's beginning. Redo comes back from there.
    pub fn restart(&mut self) {
        self.branch_off();
        let branch = self.branch();
        self.restore(&branch, branch.start());
        self.left_files.clear();
        self.undone.push(branch);
    }

    /// Shows the lab as it was at an instant. The branch's end, or any later one, is the present.
    pub fn travel(&mut self, to: Timestamp) {
        let branch = self.present.take().unwrap_or_else(|| self.branch());
        if to >= branch.workbench().now() {
            return self.restore(&branch, &branch.end);
        }
        let inputs = branch.inputs().partition_point(|act| Timestamp(act.at) <= to);
        self.go(&branch, inputs, to);
        self.present = Some(branch);
    }

    /// Makes the shown instant the present. What lay ahead of it becomes a left branch.
    pub fn branch_off(&mut self) {
        let undone = std::mem::take(&mut self.undone);
        self.left.extend(undone.first().cloned());
        if let Some(present) = self.present.take() {
            self.left.push(present);
        } else if !undone.is_empty() {
            self.displaced = Some(Displaced { key: self.shown.inputs.len(), undone });
        }
        self.left.drain(..self.left.len().saturating_sub(MAX_BRANCHES));
    }

    /// Goes over to one of the [left branches](Self::left_branches), and leaves the shown one. Says
    /// whether there is a branch at that place.
    pub fn choose(&mut self, place: usize) -> bool {
        if place >= self.left.len() {
            return false;
        }
        let chosen = self.left.remove(place);
        let shown = self.present.take().unwrap_or_else(|| self.branch());
        self.left.extend(self.undone.drain(..).next());
        self.left.push(shown);
        self.restore(&chosen, &chosen.end);
        true
    }

    /// Lets the witness see everything once more, and then is where it was.
    pub fn retell(&mut self) {
        let branch = self.branch();
        self.restore(&branch, branch.start());
        self.repeat_up_to(&branch, branch.inputs().len(), branch.workbench().now());
        self.restore(&branch, &branch.end);
    }

    /// Keys that have only typed the word for undo or redo begin no new branch after all.
    fn take_back_displaced(&mut self, happened: &Happened) {
        if !happened.asks_to_undo_or_redo() {
            return;
        }
        let Some(Displaced { key, undone }) = self.displaced.take() else { return };
        if self.undoable().is_none_or(|command| command < key) {
            self.left.pop();
            self.undone = undone;
        }
    }

    /// Goes to an instant of a branch at which this number of its inputs was done.
    fn go(&mut self, branch: &Branch<W::Memory>, inputs: usize, at: Timestamp) {
        self.restore(branch, branch.checkpoint_before(inputs, at).unwrap_or(branch.start()));
        self.repeat_up_to(branch, inputs, at);
    }

    fn repeat_up_to(&mut self, branch: &Branch<W::Memory>, inputs: usize, at: Timestamp) {
        let done = self.shown.inputs.len();
        self.repeat_inputs(branch.inputs().get(done..inputs).unwrap_or_default(), at);
    }

    /// Does each input at its instant, and lets time pass up to another one.
    fn repeat_inputs(&mut self, inputs: &[TimedInput], at: Timestamp) {
        let mut driver = self.repeating();
        for act in inputs {
            driver.pass(Timestamp(act.at));
            driver.perform(act.clone());
        }
        driver.pass(at);
    }

    fn restore(&mut self, branch: &Branch<W::Memory>, checkpoint: &Checkpoint<W::Memory>) {
        self.displaced = None;
        self.keeper.restore(&mut self.shown, branch, checkpoint);
    }

    fn live(&mut self) -> Driver<'_> {
        Driver::live(&mut self.shown, &mut self.keeper)
    }

    fn repeating(&mut self) -> Driver<'_> {
        Driver::repeating(&mut self.shown, &mut self.keeper)
    }
}
