//! One attempt of one student, as it was graded.

use super::owners::Signature;
use super::people::Sender;
use super::report::{plain, plain_label, plain_name};
use super::sources::Edition;
use super::text::Origin;
use crate::Graded;
use crate::copied_work::Likeness;
use crate::replay::End;
use crate::replay_cache::{Comparison, Count, Results};
use crate::text_versions::LessonKey;
use lesson::Lesson;
use lesson::playthrough::StepJournal;
use lesson::work::Work;
use locale::say;
use serde::{Deserialize, Serialize};

/// One work, or a file that holds none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The file that was handed in.
    pub file: String,
    /// The student's name, in Moodle's spelling if there is one. Without any, the path tells it.
    pub name: String,
    /// The student's e-mail or enrolment number; it may be empty.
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
    /// The teacher's file in which it was counted, if it was counted in a file.
    pub source: Option<String>,
    /// The grade, or why there is none.
    pub graded: Result<Graded, String>,
    /// It has no grade until the teacher answers a question.
    pub is_withheld: bool,
    /// This attempt gives the student's grade in the lesson.
    pub counts: bool,
    /// The share of steps passed, from `0,0` to `10,0`; empty without steps.
    pub mark: String,
    /// Warnings for the teacher to look into.
    pub remarks: Vec<String>,
    /// Remarks that need no action.
    pub notes: Vec<String>,
    /// The place among the class's students.
    pub(crate) person: Option<usize>,
    /// None if the work has no lesson that could grade it.
    pub(crate) column: Option<LessonKey>,
    /// The files whose work is like this one.
    pub(crate) like: Vec<(Likeness, String)>,
    /// Whether the lesson draws different values for each student.
    pub(crate) differs: bool,
    /// The name in the work.
    pub(crate) signed_as: String,
    /// Whether it is a classmate's work, still under the classmate's name.
    pub(crate) is_classmates: bool,
    /// Who first signed the work, or began the exam.
    pub(crate) begun_by: String,
    /// The author's estimate of the lesson's length, in minutes.
    pub(crate) minutes: u32,
    /// A fingerprint of the whole work.
    pub(crate) print: u64,
    pub(crate) end: End,
    pub(crate) journal: Vec<StepJournal>,
    /// The values that were drawn for the student.
    pub(crate) drawn: Vec<String>,
}

pub(crate) fn headings(lesson: &Lesson) -> Vec<String> {
    lesson.steps.iter().map(|step| plain_label(&step.heading).replace('`', "")).collect()
}

impl Row {
    /// The row of a file or a work that gets no grade.
    pub(crate) fn ungraded(file: &str, sender: &Sender, work: Option<&Work>, why: String) -> Self {
        let signed = work.and_then(|work| work.name.as_deref());
        let beginner = work.and_then(|work| work.record.student.as_ref());
        Self {
            file: plain(file),
            name: sender.name.clone(),
            key: sender.key.clone(),
            lesson: work.map(|work| work.lesson.clone()),
            title: String::new(),
            headings: Vec::new(),
            edition: None,
            build: work.and_then(|work| work.head.build.clone()),
            source: None,
            graded: Err(why),
            is_withheld: false,
            counts: false,
            mark: String::new(),
            remarks: Vec::new(),
            notes: Vec::new(),
            person: sender.person,
            column: None,
            like: Vec::new(),
            differs: false,
            signed_as: plain_name(signed.unwrap_or_default()),
            is_classmates: sender.signature == Signature::Classmates,
            begun_by: plain_name(beginner.map(|it| &*it.name).or(signed).unwrap_or_default()),
            minutes: 0,
            print: work.map_or(0, Work::fingerprint),
            end: End::Whole,
            journal: Vec::new(),
            drawn: Vec::new(),
        }
    }

    /// The row of a work, and the mark in tenths that naming a current version could give it.
    pub(crate) fn counted(
        file: &str,
        count: &Count<'_>,
        results: &Results,
    ) -> (Self, Option<usize>) {
        let mut row = Self::ungraded(file, count.sender, Some(count.work), String::new());
        row.column = Some(count.plan.map(|plan| plan.lesson.clone()).unwrap_or_default());
        row.edition = Some(count.plan.map_or(Edition::Same, |plan| plan.edition));
        row.title =
            count.plan.map_or_else(|| say!("class.free-lab"), |plan| plan.text.title.clone());
        let (outcome, Comparison { own, possible_tenths }) = match count.outcome(results) {
            Ok(counted) => counted,
            Err(why) => return (Self { graded: Err(why), ..row }, None),
        };
        (row.graded, row.end, row.journal) = (Ok(outcome.graded), outcome.end, outcome.journal);
        (row.headings, row.drawn) = (outcome.headings, outcome.drawn);
        (row.minutes, row.differs) = (outcome.minutes, outcome.differs);
        let Some(plan) = count.plan else { return (row, None) };
        let text = if own.is_some() { &plan.current } else { &plan.text };
        let is_file = matches!(text.origin, Origin::Teacher | Origin::Submitted);
        (row.title, row.source) = (text.title.clone(), is_file.then(|| text.file.clone()));
        row.edition = if own.is_some() { Some(Edition::Changed) } else { row.edition };
        row.notes.extend(row.note_on_text(plan, own));
        (row, possible_tenths)
    }

    /// Takes the words of a translation, so that a class that mixes languages has one sheet. A
    /// check with a placeholder stays, since only the replay could fill it.
    pub(crate) fn translate(&mut self, shown: &Lesson) {
        (self.title, self.headings) = (plain_label(&shown.title), headings(shown));
        for (entry, step) in self.journal.iter_mut().zip(&shown.steps) {
            for check in &mut entry.open_checks {
                let label = step.check.lines.get(check.index).and_then(|line| line.label.as_ref());
                if let Some(label) = label.filter(|it| !it.is_empty() && !it.contains('{')) {
                    check.text.clone_from(label);
                }
            }
        }
    }

    /// Takes the grade away, and whatever would tell it.
    pub(crate) fn withhold(&mut self) {
        (self.graded, self.is_withheld) = (Err(say!("class.withheld")), true);
        (self.end, self.journal, self.notes) = Default::default();
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.passed() == self.headings.len().max(1)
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
    pub(crate) fn tenths(&self) -> Option<usize> {
        self.graded.as_ref().ok()?.tenths()
    }

    /// Orders a learner's works in one lesson. The greatest one counts.
    pub(crate) fn rank(&self) -> impl Ord + use<> {
        (self.graded.is_ok(), self.tenths(), self.passed(), self.print)
    }

    /// The place of the first step that was not passed.
    pub(crate) fn stuck_at(&self) -> Option<usize> {
        self.graded.as_ref().ok()?.steps.iter().position(|step| !step.passed)
    }

    /// The files of other learners with the same commands, the same draw or the same key.
    pub fn like(&self) -> impl Iterator<Item = &str> {
        self.like.iter().map(|(_, file)| file.as_str())
    }
}
