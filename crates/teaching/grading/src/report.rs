//! A graded class: its questions, its gradebook, and what became of each file.

use super::certificate_code::Verification;
use super::decisions::{Anchor, Decision, Decisions, Ruling};
use super::questions::Question;
use super::row::Row;
use crate::text_versions::LessonKey;
use locale::say;
use serde::{Deserialize, Serialize};

/// A graded class.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The open ones and the answered ones.
    pub questions: Vec<Question>,
    /// In the order of the teacher's course, and else of their files.
    pub lessons: Vec<Column>,
    /// In the order of their names.
    pub students: Vec<StudentRow>,
    /// Each attempt, and each file that should have held one, in the order of the files. The grades
    /// that only a decision gives come last.
    pub rows: Vec<Row>,
    /// Every file that was given, and every file inside an archive.
    pub files: Vec<InputFile>,
    /// Warnings about files that are nobody's, for the teacher to look into.
    pub remarks: Vec<String>,
    /// The same that need no action.
    pub notes: Vec<String>,
    /// Those of the teacher's decisions that are about this class.
    pub decisions: Decisions,
    /// So many others are about grades that it does not have.
    pub unused_decisions: usize,
    /// The result for the code of a certificate, if one was given.
    pub verification: Option<Verification>,
    /// The title of the teacher's course.
    pub(crate) course: Option<String>,
}

/// One lesson of the gradebook.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Column {
    /// No other column has it.
    pub title: String,
    /// Whether that course lists it.
    pub(crate) is_in_course: bool,
    pub(crate) key: LessonKey,
}

/// One student of the gradebook.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StudentRow {
    /// In Moodle's spelling, if there is one.
    pub name: String,
    /// Each e-mail, number or username that the student gave.
    pub keys: Vec<String>,
    /// One for each column.
    pub cells: Vec<Cell>,
    /// The places among the rows of the student's files and works that have no lesson.
    pub ungraded: Vec<usize>,
    /// Steps passed and possible, over all lessons. None while a question is open.
    pub total: Option<(usize, usize)>,
    /// The first of the student's files.
    pub(crate) file: String,
}

/// One student's attempts at one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cell {
    /// Their places among the rows. The one that counts comes first.
    pub attempts: Vec<usize>,
    /// The teacher's decision that is in force.
    pub ruling: Ruling,
    /// Those of all attempts, also of an attempt that came in several files.
    pub remarks: Vec<String>,
    pub(crate) anchor: Anchor,
}

impl Cell {
    /// The decision that gives this grade another ruling.
    #[must_use]
    pub fn decide(&self, ruling: Ruling) -> Decisions {
        let decision = Decision { anchor: self.anchor.clone(), ruling };
        Decisions { grades: vec![decision], ..Decisions::default() }
    }
}

/// What became of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InputFile {
    /// With the archives around it.
    pub path: String,
    /// In the reader's language.
    pub outcome: String,
}

/// The maximum number of characters that is shown of a name or a key.
pub(crate) const MAX_NAME: usize = 100;
/// The same for a title, a heading or a file's path in a remark.
pub(crate) const MAX_LABEL: usize = 300;

/// Makes a stranger's text safe to print on a teacher's terminal.
pub(crate) fn plain(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_control() && !changes_direction(*letter)).collect()
}

/// Such a character would reverse the rest of the line in which a name stands.
const fn changes_direction(letter: char) -> bool {
    let is_mark = matches!(letter, '\u{61c}' | '\u{200e}' | '\u{200f}');
    is_mark || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// The first characters of a text, at most `max`.
pub(crate) fn cut(text: &str, max: usize) -> &str {
    text.char_indices().nth(max).map_or(text, |(end, _)| &text[..end])
}

pub(crate) fn plain_name(name: &str) -> String {
    plain(cut(name, MAX_NAME))
}

pub(crate) fn plain_label(label: &str) -> String {
    plain(cut(label, MAX_LABEL))
}

/// The first few of some names or paths, and the number of the others.
pub(crate) fn listed<'n>(names: impl IntoIterator<Item = &'n str>) -> String {
    const MAX_LISTED: usize = 5;
    let mut names = names.into_iter();
    let first = Vec::from_iter(names.by_ref().take(MAX_LISTED).map(plain_label)).join("; ");
    match names.count() {
        0 => first,
        count => say!("class.more", first, count),
    }
}

/// The counting attempts at one lesson that have the same steps.
#[derive(Clone, Debug)]
pub struct Sheet<'r> {
    /// The first work, which has the title and the headings of all.
    pub first: &'r Row,
    /// One for each student, the first included.
    pub rows: Vec<&'r Row>,
}

impl Sheet<'_> {
    /// How many students passed all steps.
    #[must_use]
    pub fn finished(&self) -> usize {
        self.rows.iter().filter(|row| row.is_finished()).count()
    }
}

impl Report {
    /// The questions that grades are waiting for.
    pub fn open_questions(&self) -> impl Iterator<Item = &Question> {
        self.questions.iter().filter(|question| question.answer.is_none())
    }

    /// How many grades wait for them.
    #[must_use]
    pub fn withheld(&self) -> usize {
        let cells = self.students.iter().flat_map(|student| &student.cells);
        cells.filter(|cell| self.shown(cell).is_some_and(|row| row.is_withheld)).count()
    }

    /// Whether no question is open, and nothing was remarked.
    #[must_use]
    pub fn is_settled(&self) -> bool {
        self.open_questions().next().is_none()
            && self.remarks.is_empty()
            && self.rows.iter().all(|row| row.remarks.is_empty())
    }

    /// The attempt that gives a cell's grade, or tells why there is none.
    #[must_use]
    pub fn shown(&self, cell: &Cell) -> Option<&Row> {
        cell.attempts.first().map(|place| &self.rows[*place])
    }

    /// The counting attempts by lesson. A lesson whose versions have other steps has several.
    #[must_use]
    pub fn sheets(&self) -> Vec<Sheet<'_>> {
        // The headings of a drawn lesson differ from student to student.
        let is_alike = |a: &Row, b: &Row| {
            (&a.column, &a.title) == (&b.column, &b.title)
                && (a.headings == b.headings || a.differs && a.headings.len() == b.headings.len())
        };
        let mut sheets: Vec<Sheet<'_>> = Vec::new();
        for lesson in 0..self.lessons.len() {
            let rows =
                self.students.iter().filter_map(|student| self.shown(&student.cells[lesson]));
            for row in rows.filter(|row| row.counts && !row.headings.is_empty()) {
                match sheets.iter_mut().find(|sheet| is_alike(sheet.first, row)) {
                    Some(sheet) => sheet.rows.push(row),
                    None => sheets.push(Sheet { first: row, rows: vec![row] }),
                }
            }
        }
        sheets
    }
}
