//! Plays one work in one text, as far as a grade needs it and can afford it.

use super::grade::Graded;
use super::limit::{Allowance, Limit};
use super::row::headings;
use crate::idle_time::{IdleTime, Wait};
use api::{SECOND_US, Timestamp};
use lesson::Lesson;
use lesson::playthrough::StepJournal;
use lesson::playthrough::replay::{Replay, ReplayError};
use lesson::work::Work;
use serde::{Deserialize, Serialize};

/// Where a replay has ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum End {
    /// At the work's own end.
    #[default]
    Whole,
    /// Behind the last input, where the lab was only left open.
    Idle,
    /// At the limit of effort, in this simulated second.
    Limit(u64),
}

/// What a replay has proved.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outcome {
    pub(crate) graded: Graded,
    pub(crate) end: End,
    pub(crate) journal: Vec<StepJournal>,
    /// The values that were drawn for the student.
    pub(crate) drawn: Vec<String>,
    /// Those of the lesson as it was played.
    pub(crate) headings: Vec<String>,
    pub(crate) minutes: u32,
    pub(crate) limit: Option<u32>,
    /// Whether students get different values or seeds.
    pub(crate) differs: bool,
}

/// A replay with what ends it early.
#[derive(Debug)]
pub(crate) struct WorkReplay {
    replay: Replay,
    limit: Limit,
    limit_with_loops: Limit,
    allowance: Allowance,
    tail: IdleTime,
}

impl WorkReplay {
    pub(crate) fn new(
        work: &Work,
        lesson: &Lesson,
        is_own_text: bool,
        skips: Option<&[Option<usize>]>,
    ) -> Result<Self, ReplayError> {
        let mut replay = Replay::new(work, lesson)?;
        if let Some(steps) = skips {
            replay.bind_skips(steps);
        }
        Ok(Self {
            replay,
            limit: Limit::default(),
            limit_with_loops: Limit::with_loops(),
            allowance: Allowance::default(),
            tail: IdleTime::new(work, is_own_text),
        })
    }

    /// Plays one event or one input, and gives the outcome after the last one.
    pub(crate) fn step(&mut self, work: &Work) -> Result<Option<Outcome>, ReplayError> {
        let has_more = self.replay.step(&mut |_, _| {})?;
        let end = if has_more { self.early_end() } else { Some(End::Whole) };
        Ok(end.map(|end| self.outcome(work, end)))
    }

    fn outcome(&self, work: &Work, end: End) -> Outcome {
        let played = &self.replay.played;
        let mut journal = self.replay.journal();
        if matches!(end, End::Limit(_)) {
            // The student may have met these checks in the part that was not played.
            journal[played.player.current()].open_checks.clear();
        }
        let lesson = played.player.lesson();
        let drawn = lesson.drawn.iter().map(|(_, value)| value.clone()).collect();
        let graded = Graded::of(work, played, end);
        let (headings, minutes) = (headings(lesson), lesson.minutes);
        let differs = lesson.seed.is_none() || !lesson.draws.is_empty();
        Outcome { graded, end, journal, drawn, headings, minutes, limit: lesson.limit, differs }
    }

    fn early_end(&mut self) -> Option<End> {
        let now @ Timestamp(now_us) = self.replay.played.workbench.now();
        let next_act = self.replay.next_act();
        let horizon = if self.replay.has_work_left() {
            self.allowance.pay(now, self.replay.effort());
            next_act
        } else {
            match self.tail.wait(&self.replay.played) {
                Wait::Until(end) if end < now => return Some(End::Idle),
                Wait::Until(end) => end.min(next_act),
                Wait::ForCalm => next_act,
                Wait::ForStep => now,
            }
        };
        let effort = self.replay.effort();
        let unpaid = effort - self.allowance.paid();
        let is_exceeded = self.limit.is_exceeded(now, unpaid, next_act, horizon);
        // A loop may end by itself, so its pace refuses it only when no step is at stake.
        let is_hopeless = self.limit_with_loops.is_exceeded(now, effort, next_act, horizon)
            && self.tail.is_settled(&self.replay.played.player);
        (is_exceeded || is_hopeless).then_some(End::Limit(now_us / SECOND_US))
    }
}
