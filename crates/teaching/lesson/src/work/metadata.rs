//! A work's metadata: help that was opened, wrong answers, and real dates.
//!
//! Undo and a new start take acts back, and leave the record as it is. All of it is what the
//! learner's device said, so it can show an honest learner's way and proves nothing.

use crate::checks::environment::Environment;
use crate::format::lesson::Step;
use crate::player::{Failure, Player};
use crate::work::stored::StoredRecord;
use crate::work::{Number, UserInput};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// A learner, as the learner has written it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Student {
    /// The name.
    pub name: String,
    /// An e-mail or an enrolment number; it may be empty.
    pub key: String,
}

impl Student {
    /// A student without the blanks around both texts.
    #[must_use]
    pub fn new(name: &str, key: &str) -> Self {
        Self { name: name.trim().to_owned(), key: key.trim().to_owned() }
    }

    /// The text from which an exam is drawn.
    #[must_use]
    pub fn identity(&self) -> &str {
        if self.key.is_empty() { &self.name } else { &self.key }
    }
}

impl From<&str> for Student {
    fn from(name: &str) -> Self {
        Self::new(name, "")
    }
}

/// A real instant, on the clock of the learner's device.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Date {
    /// Milliseconds since 1970.
    pub ms: i64,
    /// The minutes by which that clock is ahead of Greenwich.
    pub zone: i32,
}

impl Date {
    /// The date so many minutes later.
    #[must_use]
    pub fn after(self, minutes: u32) -> Self {
        Self { ms: self.ms.saturating_add(i64::from(minutes) * 60_000), ..self }
    }

    fn local_minutes(self) -> i64 {
        self.ms.div_euclid(60_000) + i64::from(self.zone)
    }

    /// The number of the local day, counted from 1970.
    #[must_use]
    pub fn day_number(self) -> i64 {
        self.local_minutes().div_euclid(24 * 60)
    }

    /// The day, as it is written in Brazil.
    #[must_use]
    pub fn day(self) -> String {
        let (year, month, day) = api::date(self.day_number());
        locale::say!("work.date", year, month = format!("{month:02}"), day = format!("{day:02}"))
    }

    /// The day, and the time behind it.
    #[must_use]
    pub fn day_and_time(self) -> String {
        [self.day(), self.time()].join(" ")
    }

    /// The time of the day: `14:05`.
    #[must_use]
    pub fn time(self) -> String {
        let minutes = self.local_minutes().rem_euclid(24 * 60);
        format!("{:02}:{:02}", minutes / 60, minutes % 60)
    }
}

/// The record of one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepRecord {
    /// The step's id.
    pub id: String,
    /// The most hints that were open.
    pub hints: u32,
    /// The solution was opened.
    pub solution: bool,
    /// Answers that the check did not take.
    pub wrong: u32,
    /// When the step was first completed.
    pub ended: Option<Date>,
    /// In an exam, a digest of the answers with which it was completed then.
    pub answers: Option<u64>,
}

/// The record of a work.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "StoredRecord", into = "StoredRecord")]
pub struct WorkMetadata {
    /// Who began the exam, or who first signed the work.
    pub student: Option<Student>,
    /// When the exam was opened, or the first thing was done.
    pub begun: Option<Date>,
    /// When the last thing was done.
    pub last: Option<Date>,
    pub(super) steps: Vec<StepRecord>,
}

impl WorkMetadata {
    /// The record of an exam that a student begins at this date.
    #[must_use]
    pub fn of_exam(student: Student, now: Date) -> Self {
        Self { student: Some(student), begun: Some(now), ..Self::default() }
    }

    /// Whether nothing is recorded.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The record of a step.
    #[must_use]
    pub fn step(&self, id: &str) -> StepRecord {
        self.steps.iter().find(|step| step.id == id).cloned().unwrap_or_default()
    }

    /// The records of the steps in which something was noted.
    pub fn steps(&self) -> impl Iterator<Item = &StepRecord> {
        self.steps.iter()
    }

    /// The same with the hints, solutions and wrong answers of another attempt at its lesson.
    #[must_use]
    pub fn with_help_of(mut self, other: &Self) -> Self {
        for theirs in &other.steps {
            let own = self.step(&theirs.id);
            if theirs.hints > own.hints
                || theirs.wrong > own.wrong
                || theirs.solution && !own.solution
            {
                self.change(&theirs.id, |step| {
                    step.hints = step.hints.max(theirs.hints);
                    step.wrong = step.wrong.max(theirs.wrong);
                    step.solution |= theirs.solution;
                });
            }
        }
        self
    }

    /// The place of the lesson's step that ended last.
    pub(super) fn last_ended(&self, lesson: &crate::Lesson) -> Option<usize> {
        let steps = lesson.steps.iter().enumerate();
        let ends =
            steps.filter_map(|(place, step)| Some((self.step(&step.check.id).ended?.ms, place)));
        ends.max().map(|(_, place)| place)
    }

    fn change(&mut self, id: &str, change: impl FnOnce(&mut StepRecord)) {
        let mut step = StepRecord { id: id.to_owned(), ..self.step(id) };
        change(&mut step);
        self.steps.retain(|other| other.id != id);
        self.steps.push(step);
    }

    /// Notes a hint or a wrong answer, after the player has taken that input.
    pub fn note(&mut self, input: &UserInput, player: &Player, world: &dyn Environment) {
        let Some(step) = player.step().map(|step| step.check.id.as_str()) else { return };
        match input {
            UserInput::Hint => {
                self.change(step, |it| it.hints = it.hints.max(player.hints_open(step)))
            }
            UserInput::Answer { id, .. } if player.is_wrong(id, world) => {
                self.change(step, |it| it.wrong = it.wrong.saturating_add(1));
            }
            UserInput::Answer { .. }
            | UserInput::Workbench(_)
            | UserInput::Skip
            | UserInput::Own(_)
            | UserInput::Traffic(_) => {}
        }
    }

    /// Notes that the solution of the current step was opened.
    pub fn note_solution(&mut self, player: &Player) {
        if let Some(step) = player.step().filter(|step| !step.solutions.is_empty()) {
            self.change(&step.check.id, |it| it.solution = true);
        }
    }

    /// Notes that the learner did something at this date.
    pub fn note_date(&mut self, now: Date) {
        self.begun.get_or_insert(now);
        self.last = Some(now);
    }

    /// Notes that these steps of the player's lesson have ended at this date.
    ///
    /// A step ends again after undo, or in a work that was kept just before its end. It then keeps
    /// its date. An exam takes any answer, so there a changed answer is a new completion.
    pub fn note_ended(&mut self, steps: Range<usize>, player: &Player, now: Date) {
        for place in steps {
            let Some(step) = player.lesson().steps.get(place) else { return };
            if player.failure(place) == Some(Failure::Skipped) || player.was_carried(place) {
                continue;
            }
            let answers = exam_answers(step, player);
            let known = self.step(&step.check.id);
            let is_corrected = known.answers.is_some() && known.answers != answers;
            if known.ended.is_none() || is_corrected {
                self.change(&step.check.id, |record| {
                    record.ended = Some(now);
                    record.answers = answers;
                });
            }
        }
    }
}

/// A digest of the answers to a step's questions, if it is a step of an exam and has any.
fn exam_answers(step: &Step, player: &Player) -> Option<u64> {
    if !player.lesson().is_exam() || step.asks.is_empty() {
        return None;
    }
    let mut digest = Number::default();
    for ask in &step.asks {
        digest.add(player.answers().get(&ask.id).map_or("", String::as_str));
    }
    Some(digest.get())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_told_as_its_device_showed_it() {
        let date = Date { ms: 1_798_336_800_000, zone: -180 };
        assert_eq!([date.day(), date.time()], ["26/12/2026", "23:00"]);
        assert_eq!([date.after(65).day(), date.after(65).time()], ["27/12/2026", "00:05"]);
    }
}
