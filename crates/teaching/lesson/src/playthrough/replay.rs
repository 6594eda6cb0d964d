//! A learner's work, played again: at once, or an event at a time.

use super::journal::{Journal, StepJournal};
use super::{Cause, Happened, Playthrough};
use crate::format::lesson::Lesson;
use crate::player::Player;
use crate::script::Next;
use crate::work::{Again, TimedInput, Turn, UserInput, Work, WorkMetadata, text_of};
use api::Timestamp;
use locale::say;
use std::collections::VecDeque;
use terminal::{Finished, FinishedLine, MachineFile, Workbench};

/// A work that costs more [`support::effort`] is given up. A lab of five machines has lived for
/// some weeks then.
pub(super) const MAX_EFFORT: u64 = 400_000_000;

/// Where a work leads.
#[derive(Clone, Debug)]
pub struct Played {
    /// The workbench before anything was done.
    pub start: Workbench,
    /// The workbench at the end.
    pub workbench: Workbench,
    /// The player at the end.
    pub player: Player,
    /// Lines typed, in the order of their ends.
    pub lines: Vec<FinishedLine>,
    /// The commands that ended with the last event or input.
    pub finished: Vec<Finished>,
    /// When each step was passed.
    pub passed_at: Vec<Timestamp>,
    /// The work's inputs, in their present form.
    pub inputs: Vec<TimedInput>,
    /// The hints and wrong answers among those inputs.
    pub record: WorkMetadata,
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

/// Plays a work from its start; `before` sees the workbench as it is before each input.
///
/// # Errors
/// When it does not end in reasonable time.
pub fn replay(
    work: &Work,
    lesson: &Lesson,
    before: &mut dyn FnMut(&Workbench, &TimedInput),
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
    playthrough: Playthrough,
    again: Again,
    journal: Journal,
    saved: Vec<MachineFile>,
    /// See [`Self::bind_skips`].
    skipped_steps: Option<VecDeque<Option<usize>>>,
    /// A skip that is being repeated, and the last step that it leaves behind.
    skipping: Option<(TimedInput, usize)>,
}

impl Replay {
    /// Prepares the work's lab, and plays nothing yet.
    pub fn new(work: &Work, lesson: &Lesson) -> Result<Self, ReplayError> {
        let (playthrough, None) = Playthrough::before(work, lesson) else {
            return Err(ReplayError::TooLong);
        };
        let played = Played {
            start: playthrough.workbench().clone(),
            workbench: playthrough.workbench().clone(),
            player: playthrough.player().clone(),
            lines: Vec::new(),
            finished: Vec::new(),
            passed_at: playthrough.passed_at().to_vec(),
            inputs: Vec::new(),
            record: WorkMetadata::default(),
        };
        let journal = Journal::new(&played.player);
        Ok(Self {
            played,
            playthrough,
            journal,
            again: Again::new(work),
            saved: Vec::new(),
            skipped_steps: None,
            skipping: None,
        })
    }

    /// Names the step that each skip of an exam meant, for a replay in another version of its text.
    /// There, that step may have passed already, may not have been reached, or may not exist.
    pub fn bind_skips(&mut self, steps: &[Option<usize>]) {
        if self.played.player.lesson().is_exam() {
            self.skipped_steps = Some(steps.iter().copied().collect());
        }
    }

    fn next_turn(&mut self) -> Turn {
        let Played { workbench, player, .. } = &self.played;
        loop {
            self.skipping.take_if(|(_, last)| player.current() > *last || player.finished());
            if let Some((skip, _)) = &self.skipping {
                return Turn::Do(skip.clone());
            }
            match (self.again.next(workbench, Some(player)), &mut self.skipped_steps) {
                (Turn::Do(skip), Some(steps)) if skip.input == UserInput::Skip => {
                    self.skipping = steps.pop_front().flatten().map(|step| (skip, step));
                }
                (turn, _) => return turn,
            }
        }
    }

    /// Plays one event or one input. Whether there is more.
    pub fn step(
        &mut self,
        before: &mut dyn FnMut(&Workbench, &TimedInput),
    ) -> Result<bool, ReplayError> {
        if self.effort() > MAX_EFFORT {
            return Err(ReplayError::TooLong);
        }
        let turn = self.next_turn();
        if let Turn::Do(act) = &turn {
            before(&self.played.workbench, act);
            if act.input == UserInput::Skip {
                self.journal.before_skip(&self.played);
            }
        }
        self.played.exchange_lab(&mut self.playthrough);
        let happened = self.playthrough.repeat(turn);
        self.played.exchange_lab(&mut self.playthrough);
        let Some(mut happened) = happened else { return Ok(false) };
        if happened.cause == Cause::Act
            && let Some(act) = self.playthrough.inputs().last()
        {
            self.played.record.note(&act.input, &self.played.player, &self.played.workbench);
            self.played.inputs.push(act.clone());
        }
        self.journal.see(&happened, &self.played);
        self.saved = std::mem::take(&mut happened.saved);
        self.played.note(happened, self.played.workbench.now());
        Ok(true)
    }

    /// The [`support::effort`] of the replay so far.
    #[must_use]
    pub const fn effort(&self) -> u64 {
        self.playthrough.effort()
    }

    /// When the next input is due, or else the work's end.
    #[must_use]
    pub fn next_act(&self) -> Timestamp {
        Timestamp(self.again.due())
    }

    /// Whether an input of the learner is still to come. What the page does by itself is none.
    #[must_use]
    pub fn has_work_left(&self) -> bool {
        self.again.has_work_left()
    }

    /// What was done in each step so far. One more entry holds what came after the last step.
    #[must_use]
    pub fn journal(&self) -> Vec<StepJournal> {
        self.journal.steps(&self.played)
    }

    /// The files that nano or vi has saved with the last event or input.
    #[must_use]
    pub fn saved(&self) -> &[MachineFile] {
        &self.saved
    }
}

impl Played {
    /// The workbench and the player are public fields, so a playthrough has them only while it
    /// plays.
    const fn exchange_lab(&mut self, playthrough: &mut Playthrough) {
        std::mem::swap(&mut self.workbench, &mut playthrough.moment.workbench);
        std::mem::swap(&mut self.player, &mut playthrough.moment.player);
    }

    fn note(&mut self, happened: Happened, now: Timestamp) {
        self.finished = happened.commands;
        self.lines.extend(happened.lines);
        self.passed_at.extend(happened.passed.map(|_| now));
    }

    /// Lets time pass until nothing is under way, a minute at most: what was typed last counts too.
    pub fn settle(&mut self) {
        let mut later = Playthrough::trial(self.workbench.clone(), self.player.clone());
        let until = later.now().after_us(60_000_000);
        while later.now() < until && !later.workbench().quiet() {
            let happened = later.follow(Next::Event).unwrap_or_default();
            self.note(happened, later.now());
        }
        self.exchange_lab(&mut later);
    }
}

#[cfg(test)]
mod tests;
