//! Finds works that come from one another. Nothing here can know who typed: such works are named,
//! and a person asks.

use super::Row;
use lesson::format::exam::plain_identity;
use lesson::work::{Act, Work, in_lines};
use serde::{Deserialize, Serialize};

/// Fewer commands than this may come at the same instants by themselves.
const FEW: usize = 3;

/// Instants that lie closer than this are the same: nobody types twice so exactly.
const NEAR_US: u64 = 1000;

/// How a work stands to somebody else's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Likeness {
    /// They have the same commands at the same instants.
    Log,
    /// They have the same draw, which the page gives to nobody twice.
    Draw,
    /// The other one is like this one, and says that it was first this learner's.
    Source,
    /// They have the same e-mail or number under different names.
    Key,
}

/// Notes in each row the files of other learners whose work is like its own.
pub(super) fn mark(works: &[&Work], rows: &mut [Row]) {
    let log = |work: &&Work| in_lines(&work.acts).into_iter().filter(|it| it.deed.runs()).collect();
    let logs: Vec<Vec<Act>> = works.iter().map(log).collect();
    let all = || works.iter().zip(&logs).zip(&*rows);
    let like = |((work, log), row): ((&&Work, &Vec<Act>), &Row)| -> Vec<(Likeness, String)> {
        let is_other = |other: &Row| {
            other.person != row.person || plain_identity(&other.name) != plain_identity(&row.name)
        };
        let others = all().filter(|(_, other)| other.file != row.file && is_other(other));
        let like = others.filter_map(|((theirs, their_log), other)| {
            // With `seed:` in a lesson, only the date tells a work's own seed from a shared one.
            let is_same_start =
                work.record.begun.is_some() && work.record.begun == theirs.record.begun;
            let is_same_draw = !row.id.is_empty()
                && (&row.id, work.head.seed) == (&other.id, theirs.head.seed)
                && (row.differs || is_same_start);
            // Piped lines come at the same instants for everybody, and a copy keeps its draw.
            let has_draws = row.graded.as_ref().is_ok_and(|it| !it.trail.drawn.is_empty());
            let may_be_copy = !has_draws || work.head.seed == theirs.head.seed;
            let likeness = match (may_be_copy && is_same_log(log, their_log), is_same_draw) {
                (false, false) => return None,
                _ if began(work, row) && began(theirs, row) && !began(theirs, other) => {
                    Likeness::Source
                }
                (true, _) => Likeness::Log,
                (false, true) => Likeness::Draw,
            };
            Some((likeness, other.file.clone()))
        });
        like.collect()
    };
    let found: Vec<_> = all().map(like).collect();
    rows.iter_mut().zip(found).for_each(|(row, like)| row.like.extend(like));
}

/// Whether a work says that it was first signed by the learner of a row.
fn began(work: &Work, row: &Row) -> bool {
    let student = work.record.student.as_ref();
    student.is_some_and(|student| plain_identity(&student.name) == plain_identity(&row.name))
}

/// Whether at least half of the shorter log stands in the other one too. So a copy stays one when
/// something is added to it or changed in it.
fn is_same_log(one: &[Act], other: &[Act]) -> bool {
    let is_shared = |act: &&Act| {
        let from = other.partition_point(|it| it.at.saturating_add(NEAR_US) < act.at);
        let near = other.iter().skip(from).take_while(|it| it.at.abs_diff(act.at) <= NEAR_US);
        near.into_iter().any(|it| it.deed == act.deed)
    };
    let shared = one.iter().filter(is_shared).count();
    shared >= FEW && 2 * shared >= one.len().min(other.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::work::Deed;
    use shell::DeskInput;

    fn log(instants: &[u64]) -> Vec<Act> {
        let typed = |at: &u64| {
            let deed = Deed::Input(DeskInput::Line { machine: "node1".into(), line: "ls".into() });
            Act { at: *at, deed, sense: None, continues: false }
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
