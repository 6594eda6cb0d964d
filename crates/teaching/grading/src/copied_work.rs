//! Finds works that derive from one another. Files cannot show who typed, so such works are only
//! reported to the teacher.

use super::Row;
use super::names::Name;
use lesson::format::exam::seed_of;
use lesson::work::{TimedInput, Work, in_lines};
use serde::{Deserialize, Serialize};

/// Fewer commands than this may come at the same instants by themselves.
const FEW: usize = 3;

/// Instants that lie closer than this are the same: nobody types twice so exactly.
const NEAR_US: u64 = 1000;

/// How a work stands to somebody else's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Likeness {
    /// They have the same commands at the same instants.
    Log,
    /// They have the same draw, which the page gives to nobody twice.
    Draw,
    /// The other one is like this one, and says that it was first this learner's.
    Source,
    /// Two people have given the same e-mail or number.
    Key,
    /// One student seems to have handed in the same file twice. A classmate may have renamed it.
    File,
}

/// A work with what the comparison needs of it.
struct Compared<'c> {
    work: &'c Work,
    row: &'c Row,
    /// The inputs that ran something.
    log: Vec<TimedInput>,
}

impl<'c> Compared<'c> {
    fn new(work: &'c Work, row: &'c Row) -> Self {
        let log = in_lines(&work.inputs).into_iter().filter(|act| act.input.runs()).collect();
        Self { work, row, log }
    }

    fn like_among(&self, all: &[Self]) -> Vec<(Likeness, String)> {
        let mut like = Vec::new();
        for other in all.iter().filter(|other| other.row.person != self.row.person) {
            let Row { key, file, .. } = other.row;
            if !key.is_empty() && key.eq_ignore_ascii_case(&self.row.key) {
                like.push((Likeness::Key, file.clone()));
            }
            if *file != self.row.file {
                like.extend(self.likeness(other).map(|likeness| (likeness, file.clone())));
            }
        }
        like
    }

    fn likeness(&self, other: &Self) -> Option<Likeness> {
        let likeness = if self.has_log_of(other) {
            Likeness::Log
        } else if self.has_draw_of(other) {
            Likeness::Draw
        } else {
            return None;
        };
        Some(if self.is_source_of(other) { Likeness::Source } else { likeness })
    }

    fn has_log_of(&self, other: &Self) -> bool {
        // Piped lines come at the same instants for everybody, and a copy keeps its draw.
        let has_draws = self.row.graded.as_ref().is_ok_and(|graded| !graded.trail.drawn.is_empty());
        let may_be_copy = !has_draws || self.work.head.seed == other.work.head.seed;
        may_be_copy && is_same_log(&self.log, &other.log)
    }

    fn has_draw_of(&self, other: &Self) -> bool {
        let Some(lesson) = self.row.column.as_ref().filter(|it| !it.id.is_empty()) else {
            return false;
        };
        if self.row.column != other.row.column || self.work.head.seed != other.work.head.seed {
            return false;
        }
        if !lesson.is_exam && !self.has_timing_of(other) {
            return false;
        }
        // Honest students share a seed in a lesson with `seed:`, and in an exam if they are
        // namesakes. Only the date tells their works from copies.
        let may_share =
            !self.row.differs || [self, other].iter().all(|it| it.is_drawn_by_name(&lesson.id));
        let begun = self.work.record.begun;
        !may_share || begun.is_some() && begun == other.work.record.begun
    }

    /// A teacher's link to her lab gives the whole class her seed, and perhaps her date. A copy
    /// also keeps the instant of its first command, or the pauses between all of them.
    fn has_timing_of(&self, other: &Self) -> bool {
        let first = first_command_at(self.work);
        let has_first = first.is_some() && first == first_command_at(other.work);
        let has_pauses = self.log.len() > 1 && self.pauses().eq(other.pauses());
        self.work.record.begun == other.work.record.begun && (has_first || has_pauses)
    }

    fn pauses(&self) -> impl Iterator<Item = u64> {
        self.log.windows(2).map(|pair| pair[1].at - pair[0].at)
    }

    fn is_drawn_by_name(&self, lesson: &str) -> bool {
        self.work.head.seed == seed_of(lesson, &self.row.signed_as)
    }

    /// Whether both works say that they were first signed by the learner of this one.
    fn is_source_of(&self, other: &Self) -> bool {
        let learner = Name::new(&self.row.name);
        let beginner = Name::new(&other.row.begun_by);
        learner.resembles(&Name::new(&self.row.begun_by))
            && beginner.closeness(&learner) > beginner.closeness(&Name::new(&other.row.name))
    }
}

/// The instant of a work's first command, which a copy keeps.
pub(crate) fn first_command_at(work: &Work) -> Option<u64> {
    work.inputs.iter().find(|act| act.input.runs()).map(|act| act.at)
}

/// For each work, the files of other students whose work is like it.
pub(crate) fn find<'c>(
    works: impl Iterator<Item = (&'c Work, &'c Row)>,
) -> Vec<Vec<(Likeness, String)>> {
    let all = Vec::from_iter(works.map(|(work, row)| Compared::new(work, row)));
    all.iter().map(|work| work.like_among(&all)).collect()
}

/// Whether at least half of the shorter log stands in the other one too. So a copy stays one when
/// something is added to it or changed in it.
fn is_same_log(one: &[TimedInput], other: &[TimedInput]) -> bool {
    let is_shared = |act: &&TimedInput| {
        let from = other.partition_point(|it| it.at.saturating_add(NEAR_US) < act.at);
        let near = other.iter().skip(from).take_while(|it| it.at.abs_diff(act.at) <= NEAR_US);
        near.into_iter().any(|it| it.input == act.input)
    };
    let shared = one.iter().filter(is_shared).count();
    shared >= FEW && 2 * shared >= one.len().min(other.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::work::UserInput;
    use terminal::WorkbenchInput;

    fn log(instants: &[u64]) -> Vec<TimedInput> {
        let typed = |at: &u64| {
            let input = UserInput::Workbench(WorkbenchInput::Line {
                machine: "node1".into(),
                line: "ls".into(),
            });
            TimedInput { at: *at, input, bindings: None, continues: false }
        };
        instants.iter().map(typed).collect()
    }

    #[test]
    fn a_log_stays_the_same_when_it_grows_or_an_instant_moves() {
        let is_same = |other: &[u64]| is_same_log(&log(&[30_000, 41_000, 52_000]), &log(other));
        assert!(is_same(&[30_000, 41_000, 52_000, 60_000]) && is_same(&[30_000, 41_001, 52_000]));
        assert!(!is_same(&[30_000, 45_000, 52_000]) && !is_same(&[30_000]));
    }
}
