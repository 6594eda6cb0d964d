//! A class's work, looked through again: what each learner's commands come to is counted anew, so
//! a total that was edited in the file changes nothing.

use super::Trail;
use crate::replay::End;
use lesson::player::{Failure, Player};
use lesson::playthrough::replay::Played;
use lesson::work::{self, Date, UserInput, Work};
use serde::{Deserialize, Serialize};

/// The grade of a work.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Graded {
    /// The steps of its lesson, in order.
    pub steps: Vec<StepGrade>,
    /// Lines typed.
    pub commands: usize,
    /// Of those, with an exit status other than 0.
    pub failed: usize,
    /// Simulated seconds from the first input to the last.
    pub seconds: u64,
    /// When the work was begun and last changed, as the learner's device told it.
    pub dates: Option<(Date, Date)>,
    /// What the learner did.
    pub trail: Trail,
    /// Remarks for a person to look at.
    pub remarks: Vec<Remark>,
}

/// A step of a work.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepGrade {
    /// Its id.
    pub id: String,
    /// Passed.
    pub passed: bool,
    /// Hints opened.
    pub hints: u32,
    /// Its solution was opened.
    pub solution: bool,
    /// Answers that its check did not take.
    pub wrong: u32,
    /// Why it has ended in an exam and does not count.
    pub failure: Option<Failure>,
}

/// Something that does not fit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Remark {
    /// The file says that so many steps were passed.
    Claimed(u32),
    /// The terminals end with another text than the file says: another version of the program, or
    /// a changed file.
    OtherEnd,
    /// So many steps were passed after the time limit, the last of them so many minutes after it.
    Late(usize, i64),
    /// The lesson has a time limit, and the work lacks its dates.
    NoDates,
    /// The teacher's text is an exam, and the work's is not, so its learner had the coach's help.
    NoExam,
}

impl Graded {
    /// Steps passed.
    #[must_use]
    pub fn passed(&self) -> usize {
        self.steps.iter().filter(|step| step.passed).count()
    }

    /// The mark in tenths, from 0 to 100; none without steps.
    pub(crate) fn tenths(&self) -> Option<usize> {
        (self.passed() * 100 + self.steps.len() / 2).checked_div(self.steps.len())
    }

    /// Hints opened in all steps.
    #[must_use]
    pub fn hints(&self) -> u32 {
        self.steps.iter().fold(0, |sum, step| sum.saturating_add(step.hints))
    }

    /// Steps whose solution was opened.
    #[must_use]
    pub fn solutions(&self) -> usize {
        self.steps.iter().filter(|step| step.solution).count()
    }

    /// Wrong answers in all steps.
    #[must_use]
    pub fn wrong(&self) -> u32 {
        self.steps.iter().fold(0, |sum, step| sum.saturating_add(step.wrong))
    }

    /// Whether the last step has neither passed nor been left behind in an exam.
    pub(crate) fn has_open_step(&self) -> bool {
        self.steps.last().is_some_and(|step| !step.passed && step.failure.is_none())
    }

    /// The seconds as `12:05`.
    #[must_use]
    pub fn time(&self) -> String {
        minutes_and_seconds(self.seconds)
    }

    /// Counts a work as far as it was played.
    pub(crate) fn of(work: &Work, played: &Played, end: End) -> Self {
        let steps: Vec<StepGrade> = (0..)
            .zip(&played.player.lesson().steps)
            .map(|(index, step)| {
                // The record knows what was undone, and the replay what was cut from the record.
                let [told, seen] = [&work.record, &played.record].map(|it| it.step(&step.check.id));
                let failure = played.player.failure(index);
                let in_key = u32::from(failure == Some(Failure::WrongAnswer));
                StepGrade {
                    id: step.check.id.clone(),
                    passed: index < played.player.current()
                        && !played.player.was_carried(index)
                        && failure.is_none(),
                    hints: told.hints.max(seen.hints),
                    solution: told.solution,
                    wrong: told.wrong.max(seen.wrong).max(in_key),
                    failure,
                }
            })
            .collect();
        let own = |input: &UserInput| {
            !matches!(input, UserInput::Workbench(terminal::WorkbenchInput::Resize { .. }))
        };
        let mut instants = work.inputs.iter().filter(|act| own(&act.input)).map(|act| act.at);
        let first = instants.next();
        let last = instants.next_back().or(first);
        let us = last.zip(first).map_or(0, |(last, first)| last - first);
        let mut graded = Self {
            steps,
            commands: played.lines.len(),
            failed: played.lines.iter().filter(|line| line.exit != 0).count(),
            seconds: us / 1_000_000,
            dates: work.record.begun.map(|begun| (begun, work.record.last.unwrap_or(begun))),
            trail: Trail::of(work, played),
            remarks: Vec::new(),
        };
        graded.remarks.extend(other_count(work, &played.player));
        if has_other_end(work, played, end) {
            graded.remarks.push(Remark::OtherEnd);
        }
        graded
    }

    /// The remark on a work whose time ran from `begun`.
    pub(crate) fn late(&self, work: &Work, begun: Option<Date>, limit: u32) -> Option<Remark> {
        let Some(begun) = begun.filter(|_| work.record.begun.is_some()) else {
            return (self.passed() > 0).then_some(Remark::NoDates);
        };
        let passed = self.steps.iter().filter(|step| step.passed);
        let ends: Vec<_> = passed.map(|step| work.record.step(&step.id).ended).collect();
        let delay = |date: &Date| date.ms.saturating_sub(begun.after(limit).ms) / 60_000;
        let over = Vec::from_iter(ends.iter().flatten().map(delay).filter(|minutes| *minutes > 0));
        if let Some(most) = over.iter().max() {
            return Some(Remark::Late(over.len(), *most));
        }
        // A step has no date if the work's own text calls it otherwise.
        let stopped_in_time = work.record.last.is_some_and(|last| delay(&last) <= 0);
        (ends.contains(&None) && !stopped_in_time).then_some(Remark::NoDates)
    }
}

pub(crate) fn minutes_and_seconds(seconds: u64) -> String {
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

/// Whether the terminals differ from the file's, and what was not played cannot explain that.
fn has_other_end(work: &Work, played: &Played, end: End) -> bool {
    let is_final = match end {
        End::Whole => true,
        End::Idle => {
            played.workbench.quiet() && work.inputs.last().is_none_or(|act| act.input.is_work())
        }
        End::Limit(_) => false,
    };
    is_final && work.seen != 0 && work.seen != work::seen(&played.workbench)
}

/// The remark for a work whose learner saw another number of steps end than the replay did.
fn other_count(work: &Work, player: &Player) -> Option<Remark> {
    let ended = u32::try_from(player.current()).ok()?;
    if (0..player.current()).any(|step| player.was_carried(step)) {
        return Some(Remark::Claimed(ended.max(work.passed.unwrap_or(0))));
    }
    work.passed.filter(|seen| *seen != ended).map(Remark::Claimed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::playthrough::replay::{lesson_of, replay};
    use lesson::work::{Head, TimedInput};
    use terminal::WorkbenchInput;
    use test_support::one_step_lesson;

    fn work(lines: &[(u64, &str)]) -> Work {
        let typed = |(at, line): &(u64, &str)| {
            let input = WorkbenchInput::Line { machine: "node1".into(), line: (*line).into() };
            TimedInput {
                at: at * 1_000_000,
                input: UserInput::Workbench(input),
                bindings: None,
                continues: false,
            }
        };
        let mut inputs: Vec<TimedInput> = lines.iter().map(typed).collect();
        inputs.insert(
            1,
            TimedInput {
                at: inputs[0].at,
                input: UserInput::Hint,
                bindings: None,
                continues: false,
            },
        );
        let head = Head { seed: 3, text: Some(one_step_lesson("x", "X")), ..Head::default() };
        Work::new("x.md", head, inputs, 90_000_000, 0)
    }

    fn graded(work: &Work) -> Graded {
        let lesson = lesson_of(work, &|_| None).unwrap();
        Graded::of(work, &replay(work, &lesson, &mut |_, _| {}).unwrap(), End::Whole)
    }

    #[test]
    fn totals_are_counted_anew() {
        let right = (40, "docker service create --name site --replicas 3 nginx");
        let good = work(&[(30, "docker service create --nme site"), right]).signed("Ana", 1);
        let found = graded(&good);
        assert_eq!((found.passed(), found.hints(), found.commands, found.failed), (1, 1, 2, 1));
        assert_eq!((found.seconds, found.remarks.as_slice()), (10, [].as_slice()));
        let edited = work(&[(30, "docker node ls")]).signed("Beto", 1);
        assert_eq!(graded(&edited).remarks, [Remark::Claimed(1)]);
    }

    #[test]
    fn a_step_that_was_given_back_is_remarked_and_does_not_count() {
        let mut work = work(&[(30, "docker node ls")]);
        work.inputs.push(TimedInput {
            input: UserInput::Own(work::Owned::Steps(1)),
            ..work.inputs[0].clone()
        });
        for work in [work.clone(), work.clone().signed("Ana", 0), work.signed("Ana", 1)] {
            let found = graded(&work);
            assert_eq!((found.passed(), found.remarks), (0, vec![Remark::Claimed(1)]));
        }
    }
}
