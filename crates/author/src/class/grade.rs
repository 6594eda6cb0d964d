//! A class's work, looked through again: what each learner's commands come to is counted anew, so
//! a total that was edited in the file changes nothing.
//!
//! It cannot know who typed: equal logs are named, and a person asks.

use lesson::work::Played;
use lesson::work::{self, Deed, Work, in_lines};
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
    /// Simulated seconds from the first act to the last.
    pub seconds: u64,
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
    /// The work carries another text than the teacher's: the steps passed in that text and all its
    /// steps, if it can be played.
    OtherText(Option<(usize, usize)>),
}

impl Graded {
    /// Steps passed.
    #[must_use]
    pub fn passed(&self) -> usize {
        self.steps.iter().filter(|step| step.passed).count()
    }

    /// Hints opened in all steps.
    #[must_use]
    pub fn hints(&self) -> u32 {
        self.steps.iter().map(|step| step.hints).sum()
    }

    /// The seconds as `12:05`.
    #[must_use]
    pub fn time(&self) -> String {
        format!("{}:{:02}", self.seconds / 60, self.seconds % 60)
    }

    /// Counts a work that was played to its end.
    pub(crate) fn of(work: &Work, played: &Played) -> Self {
        let steps: Vec<StepGrade> = (0..)
            .zip(&played.player.lesson().steps)
            .map(|(index, step)| StepGrade {
                id: step.check.id.clone(),
                passed: index < played.player.current(),
                hints: played.player.hints_open(&step.check.id),
            })
            .collect();
        let own = |deed: &Deed| !matches!(deed, Deed::Input(shell::DeskInput::Resize { .. }));
        let mut instants = work.acts.iter().filter(|act| own(&act.deed)).map(|act| act.at);
        let first = instants.next();
        let last = instants.next_back().or(first);
        let us = last.zip(first).map_or(0, |(last, first)| last - first);
        let mut graded = Self {
            steps,
            commands: played.lines.len(),
            failed: played.lines.iter().filter(|line| line.exit != 0).count(),
            seconds: us / 1_000_000,
            remarks: Vec::new(),
        };
        let claimed = work.passed.filter(|claimed| *claimed as usize != graded.passed());
        graded.remarks.extend(claimed.map(Remark::Claimed));
        if work.seen != 0 && work.seen != work::seen(&played.desk) {
            graded.remarks.push(Remark::OtherEnd);
        }
        graded
    }
}

/// Fewer commands than this may come at the same instants by themselves.
const FEW: usize = 3;

/// Works whose commands are the same at the same microseconds, as nobody types twice: groups of
/// places in `works`. One that goes on where the other ends belongs to it.
pub(crate) fn copies(works: &[&Work]) -> Vec<Vec<usize>> {
    let logs: Vec<Vec<String>> = works
        .iter()
        .map(|work| {
            let acts = in_lines(&work.acts);
            acts.iter().filter(|act| act.deed.runs()).map(|act| format!("{act:?}")).collect()
        })
        .collect();
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for (index, log) in logs.iter().enumerate().filter(|(_, log)| log.len() >= FEW) {
        let same = |other: &usize| {
            let Some(other) = logs.get(*other) else { return false };
            log.starts_with(other) || other.starts_with(log)
        };
        match groups.iter_mut().find(|group| group.iter().all(same)) {
            Some(group) => group.push(index),
            None => groups.push(vec![index]),
        }
    }
    groups.retain(|group| group.len() > 1);
    groups
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::skeleton;
    use lesson::work::{Act, Head};
    use lesson::work::{lesson_of, replay};
    use shell::DeskInput;

    fn work(lines: &[(u64, &str)]) -> Work {
        let typed = |(at, line): &(u64, &str)| {
            let input = DeskInput::Line { machine: "node1".into(), line: (*line).into() };
            Act { at: at * 1_000_000, deed: Deed::Input(input), sense: None, continues: false }
        };
        let mut acts: Vec<Act> = lines.iter().map(typed).collect();
        acts.insert(1, Act { at: acts[0].at, deed: Deed::Hint, sense: None, continues: false });
        let head = Head { seed: 3, text: Some(skeleton("x", "X")), ..Head::default() };
        Work::new("x.md", head, acts, 90_000_000, 0)
    }

    fn graded(work: &Work) -> Graded {
        let lesson = lesson_of(work, &|_| None).unwrap();
        Graded::of(work, &replay(work, &lesson, &mut |_, _| {}).unwrap())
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
    fn equal_logs_are_found() {
        let a = work(&[(30, "docker node ls"), (41, "docker ps"), (52, "ls")]).signed("Ana", 0);
        let more = work(&[(30, "docker node ls"), (41, "docker ps"), (52, "ls"), (60, "pwd")]);
        let other = work(&[(30, "docker node ls"), (42, "docker ps"), (52, "ls")]);
        let empty = work(&[(30, "ls")]);
        assert_eq!(copies(&[&a, &other, &empty, &more]), [[0, 3]]);
    }
}
