//! A counted class: by work, by lesson, and by learner.

use super::copies::Likeness;
use super::edition::{Edition, Plan};
use super::handed::base;
use super::owners::Signature;
use super::people::{Person, Sender};
use super::recount::{End, Outcome};
use super::versions::Comparison;
use crate::Graded;
use crate::identity::Identity;
use lesson::Lesson;
use lesson::playthrough::StepJournal;
use lesson::work::Work;
use locale::{say, text};
use serde::{Deserialize, Serialize};

/// One work, or a file that holds none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The file that was handed in.
    pub file: String,
    /// The name in the work. If that is missing or not the folder's owner, the path tells it.
    pub name: String,
    /// The learner's e-mail or enrolment number; it may be empty.
    pub key: String,
    /// The lesson's file, as the work names it.
    pub lesson: Option<String>,
    /// The lesson's title.
    pub title: String,
    /// The headings of its steps.
    pub headings: Vec<String>,
    /// How the work's text stands to the teacher's.
    pub edition: Option<Edition>,
    /// The build in which the work was begun, if it names one.
    pub build: Option<lesson::work::Build>,
    /// The teacher's file in which it was counted, unless it is the course's.
    pub source: Option<String>,
    /// The grade, or why there is none.
    pub graded: Result<Graded, String>,
    /// The share of steps passed, from `0,0` to `10,0`; empty without steps.
    pub mark: String,
    /// Warnings for the teacher to look into.
    pub remarks: Vec<String>,
    /// Remarks that need no action.
    pub notes: Vec<String>,
    /// The files of other learners whose work is like this one.
    pub(super) like: Vec<(Likeness, String)>,
    /// Whether the lesson draws different values for each learner.
    pub(super) differs: bool,
    /// The name in the work, if it is not that of the folder's owner.
    pub(super) signed_as: Option<String>,
    /// Whether it is a classmate's work, still under the classmate's name.
    pub(super) is_classmates: bool,
    /// Who first signed the work, or began the exam.
    pub(super) begun_by: String,
    /// Only the name shows that the works under these keys are one student's.
    pub(super) joined_keys: Vec<String>,
    pub(super) column: Column,
    pub(super) identity: Option<Identity>,
    /// Whether a different lesson among the class's works has the same id.
    pub(super) shares_id: bool,
    pub(super) comparison: Comparison,
    /// Whether the work counts in its own version although the teacher has named another.
    pub(super) is_in_former_version: bool,
    /// A file that has the work's text, and does not count because a student may have brought it.
    pub(super) doubted: Option<String>,
    /// The author's estimate of the lesson's length, in minutes.
    pub(super) minutes: u32,
    /// A fingerprint of the whole work.
    pub(super) print: u64,
    /// Equal for all works of a learner: the place among the class's people.
    pub(super) person: usize,
    pub(super) end: End,
    pub(super) journal: Vec<StepJournal>,
    /// The values that were drawn for the learner.
    pub(super) drawn: Vec<String>,
}

/// What a learner gets one grade for: a lesson in all its versions and translations.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Column {
    /// The lesson's id.
    pub(super) id: String,
    /// Whether one of our lessons has this id too, and is another lesson.
    pub(super) is_apart: bool,
    /// A version for practice has hints and solutions, so it cannot stand for the exam.
    pub(super) is_exam: bool,
    /// Tells different lessons of teachers with this id apart.
    pub(super) number: usize,
}

/// The maximum number of characters that is shown of a name or a key.
pub(super) const MAX_NAME: usize = 100;
/// The same for a title, a heading or a file's path in a remark.
pub(super) const MAX_LABEL: usize = 300;

/// Makes a stranger's text safe to print on a teacher's terminal.
pub(super) fn plain(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_control() && !changes_direction(*letter)).collect()
}

/// Such a character would reverse the rest of the line in which a name stands.
const fn changes_direction(letter: char) -> bool {
    let is_mark = matches!(letter, '\u{61c}' | '\u{200e}' | '\u{200f}');
    is_mark || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// The first characters of a text, at most `max`.
pub(super) fn cut(text: &str, max: usize) -> &str {
    text.char_indices().nth(max).map_or(text, |(end, _)| &text[..end])
}

pub(super) fn plain_name(name: &str) -> String {
    plain(cut(name, MAX_NAME))
}

pub(super) fn plain_label(label: &str) -> String {
    plain(cut(label, MAX_LABEL))
}

/// Words the open checks as the translation does under whose headings they are shown. A sentence
/// with a placeholder stays, since only the replay could fill it.
fn translate_checks(journal: &mut [StepJournal], shown: &Lesson) {
    for (entry, step) in journal.iter_mut().zip(&shown.steps) {
        for check in &mut entry.open_checks {
            let label = step.check.lines.get(check.index).and_then(|line| line.label.as_ref());
            if let Some(label) = label.filter(|label| !label.is_empty() && !label.contains('{')) {
                check.text.clone_from(label);
            }
        }
    }
}

impl Row {
    pub(super) fn new(
        file: &str,
        sender: &Sender,
        work: Option<&Work>,
        plan: Option<Plan>,
        outcome: Result<Outcome, String>,
    ) -> Self {
        let error = outcome.as_ref().err().cloned();
        let Outcome { graded, end, mut journal, drawn, mut comparison } =
            outcome.unwrap_or_default();
        let graded = error.map_or(Ok(graded), Err);
        if let Some(plan) = &plan {
            comparison.versions.clone_from(&plan.versions);
            plan.shown.iter().for_each(|shown| translate_checks(&mut journal, shown));
        }
        let signed = work.and_then(|work| work.name.as_deref());
        let beginner = work.and_then(|work| work.record.student.as_ref());
        let lesson = plan.as_ref().map(|plan| plan.shown.as_ref().unwrap_or(&plan.lesson));
        let title = match lesson {
            Some(lesson) if lesson.title.is_empty() => text!("class.free-lab").read(),
            Some(lesson) => &lesson.title,
            None => "",
        };
        let steps = lesson.iter().flat_map(|lesson| &lesson.steps);
        Self {
            file: plain(file),
            name: sender.name.clone(),
            key: sender.key.clone(),
            differs: lesson.is_some_and(|it| it.seed.is_none() || !it.draws.is_empty()),
            signed_as: signed.filter(|_| sender.signature != Signature::Own).map(plain_name),
            is_classmates: matches!(sender.signature, Signature::Classmates | Signature::Copied),
            joined_keys: sender.joined_keys.clone(),
            begun_by: plain_name(
                beginner.map(|student| &*student.name).or(signed).unwrap_or_default(),
            ),
            lesson: work.map(|work| work.lesson.clone()),
            title: plain_label(title),
            headings: steps.map(|step| plain_label(&step.heading).replace('`', "")).collect(),
            column: Column {
                id: lesson.map(|lesson| lesson.id.clone()).unwrap_or_default(),
                is_apart: plan.as_ref().is_some_and(|plan| plan.is_apart),
                is_exam: lesson.is_some_and(|lesson| lesson.is_exam()),
                number: 0,
            },
            identity: plan.as_ref().and_then(|plan| plan.identity.clone()),
            shares_id: false,
            is_in_former_version: plan
                .iter()
                .flat_map(|plan| &plan.rivals)
                .any(|rival| rival.is_current),
            comparison,
            doubted: plan.as_ref().and_then(|plan| plan.doubted.as_deref()).map(plain),
            minutes: lesson.map_or(0, |lesson| lesson.minutes),
            edition: plan.as_ref().map(|plan| plan.edition),
            build: work.and_then(|work| work.head.build.clone()),
            source: plan.and_then(|plan| plan.source),
            graded,
            end,
            journal,
            drawn,
            print: work.map_or(0, |work| lesson::work::edition(&work.to_text())),
            like: Vec::new(),
            person: sender.person,
            mark: String::new(),
            remarks: Vec::new(),
            notes: Vec::new(),
        }
    }

    /// Steps passed.
    #[must_use]
    pub fn passed(&self) -> usize {
        self.graded.as_ref().map_or(0, Graded::passed)
    }

    /// The simulated second in which the replay was given up, if it was. The grade then has only
    /// the steps up to there.
    #[must_use]
    pub const fn given_up_at(&self) -> Option<u64> {
        match self.end {
            End::Limit(second) => Some(second),
            End::Whole | End::Idle => None,
        }
    }

    /// The mark in tenths, from 0 to 100; none without steps.
    pub(super) fn tenths(&self) -> Option<usize> {
        self.graded.as_ref().ok()?.tenths()
    }

    /// Orders a learner's works in one lesson. The greatest one counts.
    fn rank(&self) -> impl Ord {
        (self.tenths(), self.passed(), &self.file)
    }

    /// The place of the first step that was not passed.
    pub(super) fn stuck_at(&self) -> Option<usize> {
        self.graded.as_ref().ok()?.steps.iter().position(|step| !step.passed)
    }

    /// The files of other learners with the same commands, the same draw or the same key.
    pub fn like(&self) -> impl Iterator<Item = &str> {
        self.like.iter().map(|(_, file)| file.as_str())
    }
}

/// The counted works of one lesson that have the same steps.
#[derive(Clone, Debug)]
pub struct Sheet<'r> {
    /// The first work, which has the title and the headings of all.
    pub first: &'r Row,
    /// All the works, the first included.
    pub rows: Vec<&'r Row>,
}

impl Sheet<'_> {
    /// The best work of each student, who may have handed in several attempts.
    #[must_use]
    pub fn students(&self) -> Vec<&Row> {
        let mut best: Vec<&Row> = Vec::new();
        for row in &self.rows {
            match best.iter_mut().find(|other| other.person == row.person) {
                Some(other) if other.rank() <= row.rank() => *other = row,
                Some(_) => {}
                None => best.push(row),
            }
        }
        best
    }

    /// How many students passed the step with this index.
    #[must_use]
    pub fn passed(&self, step: usize) -> usize {
        let graded = self.students().into_iter().filter_map(|row| row.graded.as_ref().ok());
        graded.filter(|it| it.steps.get(step).is_some_and(|step| step.passed)).count()
    }

    /// How many students passed all steps.
    #[must_use]
    pub fn finished(&self) -> usize {
        let students = self.students();
        students.iter().filter(|row| !row.headings.is_empty() && row.stuck_at().is_none()).count()
    }

    /// The steps where students stopped, with their counts, highest first.
    #[must_use]
    pub fn stuck(&self) -> Vec<(&str, usize)> {
        let stopping = self.hurdles().into_iter().filter(|hurdle| hurdle.stopped > 0);
        stopping.map(|hurdle| (hurdle.heading, hurdle.stopped)).collect()
    }
}

/// A learner over all lessons that anybody of the class handed in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Total {
    /// The learner.
    pub name: String,
    /// Steps passed, in the best work of each lesson.
    pub passed: usize,
    /// Steps of all those lessons.
    pub steps: usize,
    pub(super) person: usize,
}

/// A counted class.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// In the order of the files.
    pub rows: Vec<Row>,
    /// One for each learner with a counted work.
    pub totals: Vec<Total>,
    /// The lessons, in the order of the teacher's course, and else of their files.
    pub(super) lessons: Vec<Column>,
    /// Everybody who handed something in.
    pub(super) people: Vec<Person>,
}

/// Counted rows that belong together.
pub(super) fn group(rows: &[Row], together: fn(&Row, &Row) -> bool) -> Vec<Sheet<'_>> {
    let mut sheets: Vec<Sheet<'_>> = Vec::new();
    for row in rows.iter().filter(|row| row.graded.is_ok()) {
        match sheets.iter_mut().find(|sheet| together(sheet.first, row)) {
            Some(sheet) => sheet.rows.push(row),
            None => sheets.push(Sheet { first: row, rows: vec![row] }),
        }
    }
    sheets
}

impl Report {
    pub(super) fn new(mut rows: Vec<Row>, people: Vec<Person>, order: &[String]) -> Self {
        let keys: Vec<_> = rows.iter().map(|row| (row.person, row.column.clone())).collect();
        let waiting = Vec::from_iter(rows.iter().map(|row| row.waits_for_current(&rows)));
        for (row, is_waiting) in rows.iter_mut().zip(waiting) {
            let same = keys.iter().filter(|key| key.0 == row.person && key.1 == row.column);
            let is_twice = !row.headings.is_empty() && same.count() > 1;
            (row.remarks, row.notes) = (row.worded_remarks(), row.worded_notes(is_twice));
            row.notes.extend(is_waiting.then(|| say!("class.note.name-current")));
            let mark =
                |tenths: usize| say!("class.mark", whole = tenths / 10, tenths = tenths % 10);
            row.mark = row.tenths().map(mark).unwrap_or_default();
        }
        let mut lessons = group(&rows, |one, other| one.column == other.column);
        for lesson in &mut lessons {
            // Editions differ in their steps, and the files' order must not choose among them.
            lesson.first = lesson.rows.iter().min_by_key(|row| &row.file).unwrap_or(&lesson.first);
        }
        lessons.sort_by_key(|Sheet { first, .. }| {
            let file = base(first.source.as_ref().or(first.lesson.as_ref()).map_or("", |it| it));
            (order.iter().position(|it| it == file).unwrap_or(usize::MAX), file, &first.column)
        });
        let total = |own: &Sheet<'_>| {
            let person = own.first.person;
            let name = people[person].name.clone();
            let mut total = Total { name, passed: 0, steps: 0, person };
            for lesson in &lessons {
                let works = own.rows.iter().filter(|row| row.column == lesson.first.column);
                let best = works.max_by_key(|row| row.rank());
                total.passed += best.map_or(0, |row| row.passed());
                total.steps += best.unwrap_or(&lesson.first).headings.len();
            }
            total
        };
        let counted = group(&rows, |one, other| one.person == other.person);
        let totals = counted.iter().map(total).collect();
        let columns = lessons.iter().map(|lesson| lesson.first.column.clone());
        let lessons = columns.filter(|column| !column.id.is_empty()).collect();
        Self { lessons, totals, rows, people }
    }

    /// The counted works by lesson.
    #[must_use]
    pub fn sheets(&self) -> Vec<Sheet<'_>> {
        // The headings of a drawn lesson differ from learner to learner.
        let mut sheets = group(&self.rows, |a, b| {
            (&a.column, &a.title, &a.source) == (&b.column, &b.title, &b.source)
                && (a.headings == b.headings || a.differs && a.headings.len() == b.headings.len())
        });
        sheets.sort_by_key(|sheet| self.lessons.iter().position(|own| *own == sheet.first.column));
        sheets
    }
}
