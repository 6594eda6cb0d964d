//! The checkpoints along one branch of a history. Each is a whole lab, so an instant is reached by
//! playing only what lies between it and the checkpoint before.

use super::driver::Listener;
use super::recovery::preparation::Preparation;
use super::recovery::search::Past;
use super::trail::{Move, Trail};
use super::{Happened, Moment, Observer, Playthrough};
use crate::playthrough::recovery::schedule::Schedule;
use crate::work::TimedInput;
use api::Timestamp;
use support::Rc;
use terminal::Workbench;

/// Beyond this number of checkpoints, the one that saves the least effort goes.
const MAX_CHECKPOINTS: usize = 48;
/// The [`support::effort`] after which there is another one, so that no instant is far from one.
const EFFORT_BETWEEN: u64 = 5_000;
/// After a checkpoint each machine is copied when it next changes, with all its tasks. So a large
/// lab has this effort between them for each task, and their share of the time stays the same.
const EFFORT_PER_TASK: u64 = 150;

pub(super) struct Checkpoint<M> {
    moment: Moment,
    /// How many inputs of its branch were done.
    inputs: usize,
    memory: M,
    trail: Trail,
    step_start: Option<Rc<Self>>,
}

impl<M> Checkpoint<M> {
    fn is_no_later_than(&self, inputs: usize, at: Timestamp) -> bool {
        self.inputs <= inputs && self.moment.workbench.now() <= at
    }
}

/// All that was done from the lab's start on one way, and where it has led.
#[derive(Clone)]
pub struct Branch<M = ()> {
    inputs: Vec<TimedInput>,
    /// They are in order, and the first is the lab's start.
    checkpoints: Vec<Rc<Checkpoint<M>>>,
    pub(super) end: Rc<Checkpoint<M>>,
}

impl<M> Branch<M> {
    /// What was done, in order.
    #[must_use]
    pub fn inputs(&self) -> &[TimedInput] {
        &self.inputs
    }

    /// The lab at the branch's end.
    #[must_use]
    pub fn workbench(&self) -> &Workbench {
        &self.end.moment.workbench
    }

    /// The witness's memory at the branch's end.
    #[must_use]
    pub fn memory(&self) -> &M {
        &self.end.memory
    }

    /// The lab as it was when time left an instant.
    #[must_use]
    pub fn workbench_at(&self, at: Timestamp) -> Option<Workbench> {
        Some(self.workbench_from(self.checkpoint_before(self.inputs.len(), at)?, at))
    }

    /// All typed lines that have ended, with what they showed.
    #[must_use]
    pub fn lines(&self) -> Vec<terminal::FinishedLine> {
        self.workbench_from(self.start(), self.workbench().now()).take_lines()
    }

    pub(super) fn start(&self) -> &Checkpoint<M> {
        self.checkpoints.first().unwrap_or(&self.end)
    }

    fn workbench_from(&self, checkpoint: &Checkpoint<M>, at: Timestamp) -> Workbench {
        let mut workbench = checkpoint.moment.workbench.clone();
        let later = self.workbench().log().inputs.iter().skip(workbench.log().inputs.len());
        for logged in later.take_while(|logged| logged.at <= at) {
            workbench.advance(logged.at.since_us(workbench.now()));
            workbench.input(logged.input.clone());
        }
        workbench.advance(at.since_us(workbench.now()));
        workbench
    }

    pub(super) fn checkpoint_before(&self, inputs: usize, at: Timestamp) -> Option<&Checkpoint<M>> {
        self.checkpoints.iter().map(Rc::as_ref).rfind(|own| own.is_no_later_than(inputs, at))
    }
}

/// Makes the checkpoints of the branch that is being played, and passes all on to its trail and to
/// the witness.
pub(super) struct Keeper<W: Observer> {
    pub(super) witness: W,
    pub(super) trail: Trail,
    pub(super) lookout: Schedule,
    checkpoints: Vec<Rc<Checkpoint<W::Memory>>>,
    /// Where the open step of the lesson began.
    pub(super) step_start: Option<Rc<Checkpoint<W::Memory>>>,
}

impl<W: Observer> Keeper<W> {
    pub(super) fn new(mut witness: W, start: &Playthrough) -> Self {
        witness.see(start, &Happened { is_repeated: true, ..Happened::default() });
        let mut keeper = Self {
            witness,
            trail: Trail::new(start.player()),
            lookout: Schedule::default(),
            checkpoints: Vec::new(),
            step_start: None,
        };
        keeper.step_start = Some(keeper.checkpoint(start));
        keeper.add_checkpoint(start);
        keeper
    }

    /// The number of inputs that were done before the history began.
    pub(super) fn inputs_at_start(&self) -> usize {
        self.checkpoints.first().map_or(0, |start| start.inputs)
    }

    /// The branch that ends where the playthrough is.
    pub(super) fn branch(&self, playthrough: &Playthrough) -> Branch<W::Memory> {
        Branch {
            inputs: playthrough.inputs.clone(),
            checkpoints: self.checkpoints.clone(),
            end: self.checkpoint(playthrough),
        }
    }

    /// Puts the playthrough at a checkpoint of a branch.
    pub(super) fn restore(
        &mut self,
        playthrough: &mut Playthrough,
        branch: &Branch<W::Memory>,
        checkpoint: &Checkpoint<W::Memory>,
    ) {
        let Checkpoint { moment, inputs, memory, trail, step_start } = checkpoint;
        playthrough.moment = moment.clone();
        playthrough.inputs = branch.inputs[..*inputs].to_vec();
        self.checkpoints.clone_from(&branch.checkpoints);
        self.checkpoints.retain(|own| own.is_no_later_than(*inputs, moment.workbench.now()));
        self.step_start.clone_from(step_start);
        self.trail.clone_from(trail);
        self.lookout.note_jump(trail);
        self.witness.recall(memory.clone(), playthrough);
    }

    /// Lets the lookout search on, with the checkpoints as its past.
    pub(super) fn search_on(&mut self, present: &Playthrough) {
        let checkpoints = &self.checkpoints;
        let before = |next: &Move| {
            let nearest = checkpoints.iter().rfind(|own| own.is_no_later_than(next.place, next.at));
            let nearest = nearest.unwrap_or(&checkpoints[0]);
            let inputs = &present.inputs[nearest.inputs..next.place];
            Preparation::of_state(nearest.moment.to_try(), inputs, next.at)
        };
        self.lookout.search_on(&mut self.trail, Past { present, before: &before });
    }

    fn checkpoint(&self, playthrough: &Playthrough) -> Rc<Checkpoint<W::Memory>> {
        Rc::new(Checkpoint {
            moment: playthrough.moment.clone(),
            inputs: playthrough.inputs.len(),
            memory: self.witness.memory(),
            trail: self.trail.clone(),
            step_start: self.step_start.clone(),
        })
    }

    fn add_checkpoint(&mut self, playthrough: &Playthrough) {
        self.checkpoints.push(self.checkpoint(playthrough));
        let efforts = Vec::from_iter(self.checkpoints.iter().map(|own| own.moment.effort));
        if let Some(place) = spare(&efforts) {
            self.checkpoints.remove(place);
        }
    }
}

fn effort_between(workbench: &Workbench) -> u64 {
    let tasks = workbench.view().swarm.as_ref().map_or(0, |swarm| swarm.tasks.len());
    EFFORT_BETWEEN.max(EFFORT_PER_TASK * tasks as u64)
}

/// If there are too many checkpoints, the place of the one whose neighbours are closest in effort.
/// The first and the last stay, and among equals the older one goes.
fn spare(efforts: &[u64]) -> Option<usize> {
    if efforts.len() <= MAX_CHECKPOINTS {
        return None;
    }
    (1..efforts.len() - 1).min_by_key(|place| efforts[place + 1].saturating_sub(efforts[place - 1]))
}

impl<W: Observer> Listener for Keeper<W> {
    fn before_new_act(&mut self, act: &TimedInput, playthrough: &Playthrough) {
        self.witness.before_act(act, playthrough);
    }

    fn before_command(&mut self, act: &TimedInput, playthrough: &Playthrough) {
        if self.checkpoints.last().is_none_or(|last| last.inputs != playthrough.inputs.len()) {
            self.add_checkpoint(playthrough);
        }
        if !playthrough.player().finished() && self.trail.begin(act, playthrough) {
            self.lookout.note_change();
        }
    }

    fn after_look(&mut self, playthrough: &Playthrough, happened: &Happened) {
        self.witness.see(playthrough, happened);
        self.lookout.note_objection(playthrough.player(), &happened.commands);
        let due = self.trail.bookmark.next;
        if self.trail.see(playthrough, happened) {
            self.lookout.note_change();
        } else if happened.has_lesson_changed {
            self.lookout.review(playthrough);
        }
        if !happened.lines.is_empty() || self.trail.bookmark.next != due {
            self.lookout.guide.note_change();
        }
        if !happened.passed.is_empty() {
            self.lookout.guide.reset();
            self.step_start = Some(self.checkpoint(playthrough));
        }
        let last_effort = self.checkpoints.last().map_or(0, |last| last.moment.effort);
        if playthrough.effort() > last_effort + effort_between(playthrough.workbench()) {
            self.add_checkpoint(playthrough);
        }
    }

    fn next_visit(&self, now: Timestamp) -> Option<Timestamp> {
        self.witness.next_visit(now)
    }

    fn visit(&mut self, workbench: &Workbench) {
        self.witness.visit(workbench);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_instant_of_a_long_history_is_far_from_a_checkpoint() {
        for seed in 0..20_u8 {
            let (mut efforts, mut total) = (vec![0], 0);
            for number in 0..2_000_u16 {
                // A command makes a checkpoint after any effort, and a wait after the most.
                let drawn =
                    support::fnv(format!("{seed} {number}").as_bytes()) % (2 * EFFORT_BETWEEN);
                total += drawn.min(EFFORT_BETWEEN);
                efforts.push(total);
                if let Some(place) = spare(&efforts) {
                    efforts.remove(place);
                }
            }
            assert_eq!((efforts[0], efforts[MAX_CHECKPOINTS - 1]), (0, total));
            let longest = efforts.windows(2).map(|pair| pair[1] - pair[0]).max();
            assert!(longest < Some(total / 20), "seed {seed}: {efforts:?}");
        }
    }
}
