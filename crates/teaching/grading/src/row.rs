//! One attempt of one student, as it was graded.

use super::people::Sender;
use super::report::{plain, plain_label, plain_name};
use super::sources::Edition;
use super::text::Origin;
use crate::Graded;
use crate::replay::End;
use crate::replay_cache::{Comparison, Count, Results};
use crate::text_versions::LessonKey;
use lesson::Lesson;
use lesson::playthrough::StepJournal;
use lesson::work::{Student, Work};
use locale::say;
use serde::{Deserialize, Serialize};

/// What the teacher has decided about a grade.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decided {
    /// Which decision it was.
    pub kind: DecisionKind,
    /// The reason for a typed grade.
    pub reason: Option<String>,
    /// In the reader's language.
    pub sentence: String,
}

/// The ways in which a teacher decides a grade.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DecisionKind {
    /// They chose the attempt.
    Chosen,
    /// They left attempts out.
    LeftOut,
    /// They typed the grade.
    Typed,
    /// They said that a work is not the student's own.
    Copy,
}

/// One work, a file that holds none, or a grade that no work gives.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The file that was handed in.
    pub file: String,
    /// Names the attempt in a [`crate::Ruling`]. It is empty without a work.
    pub attempt: String,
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
    /// This row gives the student's grade in the lesson.
    pub counts: bool,
    /// The teacher has said that this attempt gives no grade.
    pub is_left_out: bool,
    /// Only the row that stands for its cell has it.
    pub decision: Option<Decided>,
    /// The share of steps passed, from `0,0` to `10,0`; empty without steps.
    pub mark: String,
    /// Warnings for the teacher to look into.
    pub remarks: Vec<String>,
    /// Remarks that need no action.
    pub notes: Vec<String>,
    /// The files in which other students have handed in the same work.
    pub like: Vec<String>,
    /// The mark in tenths of a row without a work.
    pub(crate) decided_tenths: Option<usize>,
    /// A withheld row as it was played, which the teacher needs in order to decide.
    replayed: Option<Box<Self>>,
    /// The place among the class's students.
    pub(crate) person: Option<usize>,
    /// None for a free lab, and if the work has no lesson that could grade it.
    pub(crate) column: Option<LessonKey>,
    /// Whether the lesson draws different values for each student.
    pub(crate) differs: bool,
    /// The name and the ID in the work.
    pub(crate) signer: Student,
    /// Whether it is a classmate's work, still under the classmate's name.
    pub(crate) is_classmates: bool,
    /// Who first signed the work, or began the exam.
    pub(crate) beginner: Student,
    /// Tells its lesson from others in the code of a certificate.
    pub(crate) certified_as: String,
    /// Its lesson's time limit in minutes.
    pub(crate) limit: Option<u32>,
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
        let student = |name: &str, key: &str| Student::new(&plain_name(name), &plain_name(key));
        let signed = work.map(|work| [&work.name, &work.key].map(Option::as_deref));
        let [name, key] = signed.unwrap_or_default().map(Option::unwrap_or_default);
        let beginner = work.and_then(|work| work.record.student.as_ref());
        Self {
            file: plain(file),
            attempt: String::new(),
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
            is_left_out: false,
            decision: None,
            mark: String::new(),
            remarks: Vec::new(),
            notes: Vec::new(),
            like: Vec::new(),
            decided_tenths: None,
            replayed: None,
            person: sender.person,
            column: None,
            differs: false,
            signer: student(name, key),
            is_classmates: sender.signature.is_classmates(),
            beginner: beginner.map(|it| student(&it.name, &it.key)).unwrap_or_default(),
            certified_as: String::new(),
            limit: None,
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
        sender: &Sender,
        count: &Count<'_>,
        results: &Results,
        is_verifying: bool,
    ) -> (Self, Option<usize>) {
        let mut row = Self::ungraded(file, sender, Some(count.work), String::new());
        row.column = count.plan.map(|plan| plan.lesson.clone());
        row.edition = Some(count.plan.map_or(Edition::Same, |plan| plan.edition));
        row.title =
            count.plan.map_or_else(|| say!("class.free-lab"), |plan| plan.text.title.clone());
        let (outcome, Comparison { own, possible_tenths }) =
            match count.outcome(results, is_verifying) {
                Ok(counted) => counted,
                Err(why) => return (Self { graded: Err(why), ..row }, None),
            };
        (row.graded, row.end, row.journal) = (Ok(outcome.graded), outcome.end, outcome.journal);
        (row.headings, row.drawn) = (outcome.headings, outcome.drawn);
        (row.minutes, row.limit, row.differs) = (outcome.minutes, outcome.limit, outcome.differs);
        let Some(plan) = count.plan else { return (row, None) };
        // A built-in lesson has a title in each language.
        let title = if plan.own.origin == Origin::Course { "" } else { &plan.own.title };
        row.certified_as = [&plan.own.id, title].join("\n");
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
        self.replayed = self.graded.is_ok().then(|| Box::new(self.clone()));
        (self.graded, self.is_withheld) = (Err(say!("class.withheld")), true);
        (self.end, self.journal, self.notes) = Default::default();
    }

    /// The row with all that its replay showed, even if its grade is withheld.
    #[must_use]
    pub fn replayed(&self) -> &Self {
        self.replayed.as_deref().unwrap_or(self)
    }

    /// Whether it only stands for a decision, and has no work.
    #[must_use]
    pub fn is_decision(&self) -> bool {
        self.decision.is_some() && self.attempt.is_empty()
    }

    pub(crate) fn is_free_lab(&self) -> bool {
        self.lesson.as_deref() == Some("")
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
    #[must_use]
    pub fn tenths(&self) -> Option<usize> {
        self.decided_tenths.or_else(|| self.graded.as_ref().ok()?.tenths())
    }

    /// Orders a learner's works in one lesson. The greatest one counts.
    pub(crate) fn rank(&self) -> impl Ord + use<> {
        (self.graded.is_ok(), self.tenths(), self.passed(), !self.is_classmates, self.print)
    }

    /// The place of the first step that was not passed.
    pub(crate) fn stuck_at(&self) -> Option<usize> {
        self.graded.as_ref().ok()?.steps.iter().position(|step| !step.passed)
    }
}
