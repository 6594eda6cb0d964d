//! The versions that a teacher has of one lesson, and the question which of them is current.
//!
//! A work counts in its own version, or in the current one if that is better. Only the teacher says
//! which one is current, because any other file might be a student's eased copy.

use super::report::{Column, plain};
use super::texts::Own;
use super::{Report, Row};
use locale::say;
use serde::{Deserialize, Serialize};

/// One of the teacher's texts of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Version {
    /// Its file, as the teacher knows it.
    pub file: String,
    /// The number by which [`super::Class::set_current`] names it.
    pub edition: u64,
    /// Whether the teacher has named it as the current one.
    pub is_current: bool,
}

impl Version {
    /// The versions of these texts. Of several files with one name, the first was given last.
    pub(super) fn of_all(texts: &[&Own]) -> Vec<Self> {
        let mut versions = Vec::new();
        for (place, text) in texts.iter().enumerate() {
            let has_name = |other: &&Own| other.file == text.file;
            let is_latest =
                !texts[..place].iter().any(has_name) && texts[place + 1..].iter().any(has_name);
            let mut file = plain(&text.file);
            if is_latest {
                file = say!("class.version.given-last", file);
            }
            versions.push(Self { file, edition: text.edition(), is_current: text.is_current });
        }
        versions
    }
}

/// What the teacher's other versions mean for one work.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Comparison {
    /// All versions of the work's lesson, if there are several.
    pub(super) versions: Vec<Version>,
    /// The work counts in a better text than its own, in which it passes so many of so many steps.
    pub(super) own: Option<(usize, usize)>,
    /// The best mark in tenths that a version would give if it were named as current.
    pub(super) possible_tenths: Option<usize>,
}

/// A lesson whose grades depend on which of its versions is current.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct VersionQuestion<'r> {
    /// The lesson's title.
    pub title: &'r str,
    /// The versions to choose from. One of them is current if the teacher has answered.
    pub versions: &'r [Version],
    /// So many students would get a better grade with an answer.
    pub students: usize,
}

impl Report {
    /// The questions that would change a grade, and those that the teacher has answered.
    #[must_use]
    pub fn version_questions(&self) -> Vec<VersionQuestion<'_>> {
        self.lessons.iter().filter_map(|lesson| self.version_question(lesson)).collect()
    }

    fn version_question(&self, lesson: &Column) -> Option<VersionQuestion<'_>> {
        let rows = self.rows.iter().filter(|row| row.column == *lesson);
        let fullest = rows.clone().max_by_key(|row| row.comparison.versions.len())?;
        let versions = fullest.comparison.versions.as_slice();
        let waiting = rows.filter(|row| row.waits_for_current(&self.rows));
        let students = std::collections::BTreeSet::from_iter(waiting.map(|row| row.person)).len();
        let is_answered = versions.iter().any(|version| version.is_current);
        let question = VersionQuestion { title: &fullest.title, versions, students };
        (students > 0 || is_answered).then_some(question)
    }
}

impl Row {
    /// Whether naming a current version could raise this student's grade in this lesson.
    pub(super) fn waits_for_current(&self, all: &[Self]) -> bool {
        let Some(possible) = self.comparison.possible_tenths else { return false };
        let mut own =
            all.iter().filter(|row| row.person == self.person && row.column == self.column);
        own.all(|row| row.tenths() < Some(possible))
    }

    /// The note for a work that counts in another version than its own, or than the current one.
    pub(super) fn version_note(&self) -> Option<String> {
        if let Some((own_passed, own_steps)) = self.comparison.own {
            let (passed, steps) = (self.passed(), self.headings.len());
            return Some(say!("class.note.better-version", passed, steps, own_passed, own_steps));
        }
        self.is_in_former_version.then(|| say!("class.note.own-version"))
    }
}
