//! A lesson that is being played: the only place where a player observes a workbench.
//!
//! | type | job |
//! |---|---|
//! | [`Playthrough`] | takes acts, lets time pass, and says what [`Happened`] |
//! | [`History`] | adds checkpoints, undo and branches, and gives the student's [`Guidance`] |
//! | [`Observer`] | keeps a program's own state in step with a history |
//!
//! **Invariant:** the player looks after each event and each input, and at instants that it names
//! itself. So the slices in which a caller lets time pass change no verdict.

mod checkpoint;
mod driver;
pub(crate) mod forecast;
mod guidance;
pub(crate) mod guide;
mod happened;
mod history;
mod journal;
mod observer;
mod recovery;
pub mod replay;
mod trail;

pub use checkpoint::Branch;
pub use guidance::{Guidance, NextAction};
pub use happened::{Cause, Happened};
pub use history::History;
pub use journal::{OpenCheck, StepJournal, TypedLine};
pub use observer::Observer;
pub use recovery::offer::{Recovery, Way};

use crate::format::lesson::Lesson;
use crate::player::Player;
use crate::player::script::ready_workbench;
use crate::position::Position;
use crate::script::{Next, Script};
use crate::work::{Date, Head, TimedInput, Turn, UserInput, Work, WorkMetadata, seen};
use api::Timestamp;
use driver::Driver;
use support::Rc;
use support::effort::Meter;
use terminal::{LabWord, Workbench, WorkbenchEvent};

/// The [`support::effort`] of a command, beside that of its events.
const COMMAND_EFFORT: u64 = 250;
/// Each event costs one more unit for so many containers.
const CONTAINERS_PER_UNIT: usize = 4;

/// Gives the real date at an instant of the lab.
pub type Calendar = fn(Timestamp) -> Date;

/// A lab, its lesson, and what was done in it. It is a value: clone it to try something.
#[derive(Clone, Debug)]
pub struct Playthrough {
    moment: Moment,
    inputs: Vec<TimedInput>,
    /// What undo does not take back.
    record: WorkMetadata,
    calendar: Option<Calendar>,
    purpose: Purpose,
}

/// All that follows from the inputs and the time.
#[derive(Clone, Debug)]
struct Moment {
    workbench: Workbench,
    player: Player,
    passed_at: Vec<Timestamp>,
    /// The places of the inputs that only entered the word for undo or redo.
    undo_words: Vec<usize>,
    effort: u64,
}

impl Moment {
    /// A copy in which only the verdicts count.
    fn to_try(&self) -> Playthrough {
        Playthrough::trial(self.workbench.clone(), self.player.clone()).without_advice()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Purpose {
    /// The inputs make a work, which a replay follows exactly.
    Work,
    /// Like `Work`, in a lab whose player nobody asks.
    Unjudged,
    /// Only the outcome counts.
    Trial,
}

impl Playthrough {
    /// Sets up a lesson's lab. The seed draws what the lesson leaves to chance.
    #[must_use]
    pub fn new(lesson: &Lesson, seed: u64) -> Self {
        let lesson = lesson.for_seed(seed);
        Self::at(ready_workbench(&lesson, seed), Player::new(Rc::new(lesson)), Purpose::Work)
    }

    /// Sets up the lab of a work, with its record and before its first input. The place tells where
    /// the lesson's `setup` was broken off, if it does not end.
    #[must_use]
    pub fn before(work: &Work, lesson: &Lesson) -> (Self, Option<Position>) {
        let lesson = lesson.for_seed(work.head.seed);
        let (workbench, endless) = work.prepare(&lesson);
        let start = Self::at(workbench, Player::new(Rc::new(lesson)), Purpose::Work);
        (Self { record: work.record.clone(), ..start }, endless)
    }

    /// Goes on from any workbench and player, to try something. An input does not wait for the
    /// other events of its instant here, so these inputs make no work.
    #[must_use]
    pub fn trial(workbench: Workbench, player: Player) -> Self {
        Self::at(workbench, player, Purpose::Trial)
    }

    fn at(workbench: Workbench, player: Player, purpose: Purpose) -> Self {
        let passed_at = vec![workbench.now(); player.current()];
        let moment = Moment { workbench, player, passed_at, undo_words: Vec::new(), effort: 0 };
        let mut playthrough = Self {
            moment,
            inputs: Vec::new(),
            record: WorkMetadata::default(),
            calendar: None,
            purpose,
        };
        playthrough.look(Cause::Clock, Meter::start());
        playthrough
    }

    /// Has the record note the real dates of commands and of passed steps.
    #[must_use]
    pub fn with_calendar(self, calendar: Calendar) -> Self {
        Self { calendar: Some(calendar), ..self }
    }

    /// Silences the coach, for a caller that needs only the verdicts.
    #[must_use]
    pub const fn without_advice(mut self) -> Self {
        self.moment.player.stop_advising();
        self
    }

    /// Stops the player. A free lab can be large, and has nothing to judge.
    #[must_use]
    pub fn unjudged(self) -> Self {
        Self { purpose: Purpose::Unjudged, ..self }
    }

    /// Whether the player follows the lab, as it does unless it was [stopped](Self::unjudged).
    #[must_use]
    pub fn is_judged(&self) -> bool {
        self.purpose != Purpose::Unjudged
    }

    /// The lab and its terminals.
    #[must_use]
    pub const fn workbench(&self) -> &Workbench {
        &self.moment.workbench
    }

    /// The lesson's progress, and what the coach has said.
    #[must_use]
    pub const fn player(&self) -> &Player {
        &self.moment.player
    }

    /// The lab's present instant.
    #[must_use]
    pub fn now(&self) -> Timestamp {
        self.moment.workbench.now()
    }

    /// What was done, in order.
    #[must_use]
    pub fn inputs(&self) -> &[TimedInput] {
        &self.inputs
    }

    /// The help that was opened, the wrong answers and the real dates.
    #[must_use]
    pub const fn record(&self) -> &WorkMetadata {
        &self.record
    }

    /// When each step has ended.
    #[must_use]
    pub fn passed_at(&self) -> &[Timestamp] {
        &self.moment.passed_at
    }

    /// The [`support::effort`] that has led here from the start, with that of the checks.
    #[must_use]
    pub const fn effort(&self) -> u64 {
        self.moment.effort
    }

    /// The work that leads here, given the lesson's file and the lab's beginning.
    #[must_use]
    pub fn work(&self, file: &str, head: Head) -> Work {
        let Timestamp(now) = self.now();
        let mut work = Work::new(file, head, self.inputs.clone(), now, seen(self.workbench()));
        if !self.player().lesson().steps.is_empty() {
            work.passed = u32::try_from(self.player().current()).ok();
        }
        work.with_record(self.record.clone())
    }

    /// Ends the playthrough, and gives its workbench and its player away.
    #[must_use]
    pub fn into_parts(self) -> (Workbench, Player) {
        (self.moment.workbench, self.moment.player)
    }

    /// Does something at the present instant.
    pub fn act(&mut self, input: UserInput) -> Happened {
        Driver::live(self, &mut ()).act(input)
    }

    /// Goes to the next event or look, which is the smallest slice of time. If none is due by
    /// `until`, the clock goes there and nothing is returned.
    pub fn step(&mut self, until: Timestamp) -> Option<Happened> {
        Driver::live(self, &mut ()).step(until)
    }

    /// Lets so many simulated microseconds pass.
    pub fn wait(&mut self, us: u64) -> Happened {
        let until = self.now().after_us(us);
        Driver::live(self, &mut ()).pass(until)
    }

    /// Plays a script to its end.
    pub fn play(&mut self, script: &mut Script) -> Happened {
        Driver::live(self, &mut ()).play(script)
    }

    /// Plays one slice of a script, as [`Script::next`] gave it. Nothing is returned at the end.
    pub fn follow(&mut self, next: Next) -> Option<Happened> {
        Driver::live(self, &mut ()).follow(next)
    }

    /// Plays one slice of a kept work, as [`Again::next`](crate::work::Again::next) gave it.
    /// Nothing is returned at the end.
    pub fn repeat(&mut self, turn: Turn) -> Option<Happened> {
        Driver::repeating(self, &mut ()).repeat(turn)
    }

    fn advance(&mut self, until: Timestamp) -> Option<Happened> {
        let meter = Meter::start();
        let next_look = self.player().next_look(self.now());
        if self.moment.workbench.step(until.min(next_look)) {
            return Some(self.look(Cause::Event, meter));
        }
        (next_look <= until).then(|| self.look(Cause::Clock, meter))
    }

    /// Judges the lines that have rested through a change, if there are any.
    fn end_rests(&mut self) -> Option<Happened> {
        let has_missed = self.moment.player.end_rests(self.moment.workbench.now());
        has_missed.then(|| self.look(Cause::Clock, Meter::start()))
    }

    fn carry_out(&mut self, act: TimedInput) -> Happened {
        let meter = Meter::start();
        let is_for_player = !matches!(act.input, UserInput::Workbench(_) | UserInput::Traffic(_));
        act.input.clone().carry_out(&mut self.moment.workbench, &mut self.moment.player);
        self.inputs.push(act);
        let mut happened = self.look(Cause::Act, meter);
        happened.has_lesson_changed |= is_for_player;
        happened
    }

    /// Takes what the workbench has to tell, and lets the player observe it.
    fn look(&mut self, cause: Cause, meter: Meter) -> Happened {
        let Moment { workbench, player, passed_at, undo_words, effort } = &mut self.moment;
        let commands = workbench.take_finished();
        let has_lesson_changed =
            self.purpose != Purpose::Unjudged && player.observe(workbench, &commands);
        let passed = passed_at.len()..player.current();
        passed_at.resize(passed.end, workbench.now());
        let mut words = Vec::new();
        for WorkbenchEvent::Word { word, .. } in workbench.take_events() {
            words.extend(LabWord::of(&word));
        }
        workbench.take_replies();
        *effort +=
            meter.read() + effort_of_look(workbench) + commands.len() as u64 * COMMAND_EFFORT;
        let happened = Happened {
            cause,
            is_repeated: false,
            commands,
            lines: workbench.take_lines(),
            words,
            saved: workbench.take_saved(),
            passed,
            has_lesson_changed,
        };
        if happened.asks_to_undo_or_redo() {
            undo_words.extend(self.inputs.iter().rposition(|act| act.input.runs()));
        }
        happened
    }

    /// Notes in the record what has happened for the first time.
    fn note(&mut self, happened: &Happened) {
        let Moment { workbench, player, .. } = &self.moment;
        let act = self.inputs.last().filter(|_| happened.cause == Cause::Act);
        if let Some(act) = act {
            self.record.note(&act.input, player, workbench);
        }
        let Some(calendar) = self.calendar else { return };
        if act.is_some_and(|act| act.input.runs()) {
            self.record.note_date(calendar(workbench.now()));
        }
        if !happened.passed.is_empty() {
            self.record.note_ended(happened.passed.clone(), player, calendar(workbench.now()));
        }
    }
}

fn effort_of_look(workbench: &Workbench) -> u64 {
    let machines = workbench.view().machines.iter();
    let containers: usize = machines.map(|machine| machine.containers.len()).sum();
    1 + (containers / CONTAINERS_PER_UNIT) as u64
}

#[cfg(test)]
mod tests;
