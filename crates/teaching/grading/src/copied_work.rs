//! Finds works that derive from one another. Files cannot show who typed, so only the teacher can
//! say whose such a work is.

use super::keys::KeyKind;
use super::names::Name;
use super::people::connected;
use super::text::Text;
use lesson::format::exam::seed_of;
use lesson::work::{Student, TimedInput, UserInput, Work, in_lines};
use std::collections::BTreeMap;
use terminal::WorkbenchInput;

/// Fewer commands than this may come at the same instants by themselves.
const FEW: usize = 3;

/// Instants that lie closer than this are the same: nobody types twice so exactly.
const NEAR_US: u64 = 1000;

/// A work with what the comparison needs of it.
pub(crate) struct Compared<'c> {
    /// Its place among the submissions, and its student's among the people.
    pub(crate) place: usize,
    pub(crate) person: usize,
    pub(crate) work: &'c Work,
    pub(crate) text: &'c Text,
    /// The inputs that ran something.
    log: Vec<TimedInput>,
}

impl<'c> Compared<'c> {
    pub(crate) fn new(place: usize, person: usize, work: &'c Work, text: &'c Text) -> Self {
        let log = in_lines(&work.inputs).into_iter().filter(|act| act.input.runs()).collect();
        Self { place, person, work, text, log }
    }

    fn is_like(&self, other: &Self) -> bool {
        self.person != other.person && (self.has_log_of(other) || self.has_draw_of(other))
    }

    fn has_log_of(&self, other: &Self) -> bool {
        // Piped lines come at the same instants for everybody. A copy keeps its draw and its date.
        let has_draws = self.text.has_draws || other.text.has_draws;
        let has_own_draw = has_draws && self.work.head.seed != other.work.head.seed;
        let may_be_piped = self.may_be_piped() && other.may_be_piped();
        let is_own = has_own_draw || may_be_piped && self.began_apart_from(other);
        !is_own && is_same_log(&self.log, &other.log)
    }

    fn began_apart_from(&self, other: &Self) -> bool {
        let dates = self.work.record.begun.zip(other.work.record.begun);
        dates.is_some_and(|(own, theirs)| own != theirs)
    }

    /// Whether no command was typed key by key.
    fn may_be_piped(&self) -> bool {
        let is_whole = |act: &TimedInput| {
            act.input.terminal().is_none()
                || matches!(act.input, UserInput::Workbench(WorkbenchInput::Line { .. }))
        };
        self.log.iter().all(is_whole)
    }

    fn has_draw_of(&self, other: &Self) -> bool {
        let is_exam = self.text.is_exam();
        if self.work.head.seed != other.work.head.seed || is_exam != other.text.is_exam() {
            return false;
        }
        // A separate sitting is no copy. One under a classmate's ID has its own question.
        if self.began_apart_from(other) || !is_exam && !self.has_timing_of(other) {
            return false;
        }
        // Honest students share a seed in a lesson with `seed:`, and in an exam if their names or
        // IDs are alike. Only the date tells their works from copies.
        let may_share = self.text.has_fixed_seed && !self.text.has_draws
            || [self, other].iter().all(|it| is_drawn_for_signer(it.work, &it.text.id));
        let begun = self.work.record.begun;
        !may_share || begun.is_some() && begun == other.work.record.begun
    }

    /// A teacher's link to a lab gives the whole class its seed, and perhaps its date. A copy also
    /// keeps the instant of its first command, or the pauses between all of them.
    fn has_timing_of(&self, other: &Self) -> bool {
        let first = first_command_at(self.work);
        let has_first = first.is_some() && first == first_command_at(other.work);
        let has_pauses = self.log.len() > 1 && self.pauses().eq(other.pauses());
        self.work.record.begun == other.work.record.begun && (has_first || has_pauses)
    }

    fn pauses(&self) -> impl Iterator<Item = u64> {
        self.log.windows(2).map(|pair| pair[1].at - pair[0].at)
    }
}

/// Whether an exam has the seed of the student who signed it. They may have begun it with a shorter
/// name, or with another kind of ID.
pub(crate) fn is_drawn_for_signer(work: &Work, exam_id: &str) -> bool {
    let beginner = work.record.student.as_ref().filter(|first| {
        let signed = Name::new(work.name.as_deref().unwrap_or_default());
        let kind = work.key.as_deref().and_then(KeyKind::of);
        Name::new(&first.name).resembles(&signed)
            && (kind.is_none() || kind != KeyKind::of(&first.key))
    });
    let signed = [work.key.as_deref(), Some(work.name.as_deref().unwrap_or_default())];
    let mut identities = signed.into_iter().chain([beginner.map(Student::identity)]).flatten();
    identities.any(|identity| seed_of(exam_id, identity) == work.head.seed)
}

/// The instant of a work's first command, which a copy keeps.
pub(crate) fn first_command_at(work: &Work) -> Option<u64> {
    work.inputs.iter().find(|act| act.input.runs()).map(|act| act.at)
}

/// The groups of works in one lesson that are alike, directly or through others. Each has works of
/// several students.
pub(crate) fn groups<'c>(works: impl Iterator<Item = Compared<'c>>) -> Vec<Vec<Compared<'c>>> {
    let mut lessons: BTreeMap<[&str; 2], Vec<Compared<'c>>> = BTreeMap::new();
    for work in works {
        // Two exams with one id give a student the same seed.
        let title = if work.text.is_exam() { &work.text.title } else { "" };
        lessons.entry([&work.text.id, title]).or_default().push(work);
    }
    let groups = lessons.into_values().flat_map(|works| connected(works, Compared::is_like));
    groups.filter(|group| group.len() > 1).collect()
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
