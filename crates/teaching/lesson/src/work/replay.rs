//! A learner's work, played again: at once, or an event at a time.

use crate::format::lesson::Lesson;
use crate::player::Player;
use crate::player::script::step;
use crate::work::{Act, Again, Record, Turn, Work, text_of};
use api::Timestamp;
use locale::say;
use share::Rc;
use shell::{Desk, Finished, FinishedLine};

/// A work whose events cost more is given up: a lab of five machines has lived for some weeks then.
const MOST: u64 = 40_000_000;

/// Where a work leads.
#[derive(Clone, Debug)]
pub struct Played {
    /// The desk before anything was done.
    pub start: Desk,
    /// The desk at the end.
    pub desk: Desk,
    /// The player at the end.
    pub player: Player,
    /// Lines typed, in the order of their ends.
    pub lines: Vec<FinishedLine>,
    /// The commands that ended with the last event or act.
    pub finished: Vec<Finished>,
    /// When each step was passed.
    pub passed_at: Vec<Timestamp>,
    /// The work's acts, in their present form.
    pub acts: Vec<Act>,
    /// The hints and wrong answers among those acts.
    pub record: Record,
}

/// Why a work cannot be played.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReplayError {
    /// The lesson is not at hand.
    #[error("{}", say!("work.unknown-lesson", lesson = .0))]
    UnknownLesson(String),
    /// The lesson's text has errors.
    #[error("{}", say!("work.bad-lesson", finding = .0))]
    BadLesson(String),
    /// The work goes on for longer than anybody waits.
    #[error("{}", say!("work.too-long"))]
    TooLong,
}

/// The lesson a work was done in. `ours` gives a file of the lessons' folder ([`text_of`]); a work
/// of another lesson brings its own text.
///
/// # Errors
/// When there is no such lesson, or it cannot be read.
pub fn lesson_of(
    work: &Work,
    ours: &dyn Fn(&str) -> Option<String>,
) -> Result<Lesson, ReplayError> {
    if work.lesson.is_empty() {
        return Ok(work.head.free_lab());
    }
    let text = work.head.text.clone().or_else(|| text_of(work.head.edition, &work.lesson, ours));
    let text = text.ok_or_else(|| ReplayError::UnknownLesson(work.lesson.clone()))?;
    Lesson::parse(&work.lesson, &text).map_err(|found| {
        let first = found.iter().max_by_key(|finding| finding.severity);
        ReplayError::BadLesson(first.map(ToString::to_string).unwrap_or_default())
    })
}

/// Plays a work from its start; `before` sees the desk as it is before each act.
///
/// # Errors
/// When it does not end in reasonable time.
pub fn replay(
    work: &Work,
    lesson: &Lesson,
    before: &mut dyn FnMut(&Desk, &Act),
) -> Result<Played, ReplayError> {
    let mut replay = Replay::new(work, lesson)?;
    while replay.step(before)? {}
    Ok(replay.played)
}

/// A work that is being played.
#[derive(Debug)]
pub struct Replay {
    /// Where the work has led so far.
    pub played: Played,
    again: Again,
    left: u64,
}

impl Replay {
    /// Prepares the work's lab, and plays nothing yet.
    pub fn new(work: &Work, lesson: &Lesson) -> Result<Self, ReplayError> {
        let lesson = lesson.for_seed(work.head.seed);
        let (desk, endless) = work.prepare(&lesson);
        if endless.is_some() {
            return Err(ReplayError::TooLong);
        }
        let mut played = Played {
            start: desk.clone(),
            desk,
            player: Player::new(Rc::new(lesson)),
            lines: Vec::new(),
            finished: Vec::new(),
            passed_at: Vec::new(),
            acts: Vec::new(),
            record: Record::default(),
        };
        played.look();
        Ok(Self { played, again: Again::new(work), left: MOST })
    }

    /// Plays one event or one act. Whether there is more.
    pub fn step(&mut self, before: &mut dyn FnMut(&Desk, &Act)) -> Result<bool, ReplayError> {
        let played = &mut self.played;
        match self.again.next(&played.desk, Some(&played.player)) {
            Turn::Pass(until) => played.pass(until, &mut self.left)?,
            Turn::Do(act) => {
                before(&played.desk, &act);
                played.act(act);
            }
            Turn::Done => return Ok(false),
        }
        Ok(true)
    }
}

impl Played {
    /// Lets the next event happen, or time pass up to an instant.
    fn pass(&mut self, until: Timestamp, left: &mut u64) -> Result<(), ReplayError> {
        let containers: usize = self.desk.view().machines.iter().map(|m| m.containers.len()).sum();
        *left = left.saturating_sub(1 + containers as u64 / 16);
        if *left == 0 {
            return Err(ReplayError::TooLong);
        }
        self.desk.step(until);
        self.look();
        Ok(())
    }

    fn act(&mut self, act: Act) {
        act.deed.clone().carry_out(&mut self.desk, &mut self.player);
        self.record.note(&act.deed, &self.player, &self.desk);
        self.acts.push(act);
        self.look();
    }

    fn look(&mut self) {
        self.finished = self.desk.take_finished();
        self.player.observe(&self.desk, &self.finished);
        self.passed_at.resize(self.player.current(), self.desk.now());
        self.lines.extend(self.desk.take_lines());
        let _ = (self.desk.take_events(), self.desk.take_replies());
    }

    /// Lets time pass until nothing is under way, a minute at most: what was typed last counts too.
    pub fn settle(&mut self) {
        let until = Timestamp(self.desk.now().0 + 60_000_000);
        while self.desk.now() < until && !self.desk.quiet() {
            step(&mut self.desk);
            self.look();
        }
    }
}
