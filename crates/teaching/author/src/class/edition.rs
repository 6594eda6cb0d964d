//! Which text a work is counted in. A work carries its lesson's text, and a learner can change it.

use super::Course;
use super::choice::{Choice, our_file};
use super::keys::KeyKind;
use super::names::{Closeness, Name};
use super::owners::Signature;
use super::people::Sender;
use super::texts::{Origin, Own};
use super::versions::Version;
use crate::identity::Identity;
use crate::namesake::{editions, is_namesake};
use lesson::Lesson;
use lesson::format::exam;
use lesson::work::{Student, Work, lesson_of};
use locale::{Tongue, say};
use serde::{Deserialize, Serialize};

/// How a work's text stands to the teacher's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Edition {
    /// The teacher's text, or a free lab.
    Same,
    /// A text that the course had before. The work counts in it.
    Former,
    /// Another text. The work counts in the teacher's.
    Changed,
    /// The work only names its text, and that edition is not at hand. It counts in the teacher's.
    Missing,
    /// The teacher's text is not at hand. The work counts in its own.
    Unchecked,
}

/// How the lesson of a work differs from the one that counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Other {
    Text,
    /// It is an exam that was not drawn for the student who handed it in.
    Draw,
}

/// The lessons in which one work is played.
#[derive(Debug)]
pub(super) struct Plan {
    /// The one that counts.
    pub(super) lesson: Lesson,
    /// The same as the sheets name it, such as in the teacher's language: a class that mixes
    /// languages has one sheet.
    pub(super) shown: Option<Lesson>,
    /// The one in which the work was done, if that is another and opens.
    pub(super) other: Option<(Other, Lesson)>,
    pub(super) edition: Edition,
    /// The teacher's file, unless it is the course's text.
    pub(super) source: Option<String>,
    /// Whether the lesson has the id of one of ours, and does not count as that one.
    pub(super) is_apart: bool,
    /// A file that has the work's text, and does not count because a student may have brought it.
    pub(super) doubted: Option<String>,
    /// None for a free lab and for our lessons, whose ids alone tell them apart.
    pub(super) identity: Option<Identity>,
    /// The teacher's versions of the lesson, if she has several.
    pub(super) versions: Vec<Version>,
    /// The versions in which the work is played too: the current one, or else all others.
    pub(super) rivals: Vec<Rival>,
}

/// Another of the teacher's versions, which may give a better grade.
#[derive(Debug)]
pub(super) struct Rival {
    pub(super) lesson: Lesson,
    pub(super) file: String,
    pub(super) is_current: bool,
}

/// The seed that the sender's exam should have. A student may have begun the exam with a name and
/// no id.
fn due_seed(work: &Work, sender: &Sender, id: &str) -> u64 {
    if sender.signature == Signature::Copied {
        return exam::seed_of(id, Student::new(&sender.name, &sender.key).identity());
    }
    let beginner = work.record.student.as_ref().filter(|student| has_signed(student, work));
    let identities = [work.key.as_deref(), work.name.as_deref(), beginner.map(Student::identity)];
    let seeds = identities.into_iter().flatten().map(|who| exam::seed_of(id, who));
    seeds.min_by_key(|seed| *seed != work.head.seed).unwrap_or_else(|| exam::seed_of(id, ""))
}

/// Whether a work is signed by this student, perhaps with a fuller name or another kind of key.
fn has_signed(student: &Student, work: &Work) -> bool {
    let signed = Name::new(work.name.as_deref().unwrap_or_default());
    let kind = work.key.as_deref().and_then(KeyKind::of);
    Name::new(&student.name).closeness(&signed) >= Closeness::Shortened
        && (kind.is_none() || kind != KeyKind::of(&student.key))
}

impl Plan {
    /// Whether an exam was done in a text that is no exam.
    pub(super) fn evades_exam(&self) -> bool {
        let is_ordinary = self.other.as_ref().is_some_and(|(_, own)| !own.is_exam());
        self.lesson.is_exam() && is_ordinary
    }

    /// Whether the lesson that counts is the one that the student saw.
    pub(super) const fn counts_in_own_text(&self) -> bool {
        self.other.is_none() && !matches!(self.edition, Edition::Changed | Edition::Missing)
    }

    const fn plain(lesson: Lesson, edition: Edition) -> Self {
        Self {
            lesson,
            shown: None,
            other: None,
            edition,
            source: None,
            is_apart: false,
            doubted: None,
            identity: None,
            versions: Vec::new(),
            rivals: Vec::new(),
        }
    }

    pub(super) fn of(
        work: &Work,
        sender: &Sender,
        texts: &[Own],
        course: Course<'_>,
    ) -> Result<Self, String> {
        let done_in = || lesson_of(work, course).map_err(|error| error.to_string());
        if work.lesson.is_empty() {
            return Ok(Self::plain(done_in()?, Edition::Same));
        }
        let choice = Choice::new(work, texts, course);
        let Some((teachers, edition)) = choice.counted() else {
            return Self::unchecked(done_in()?, choice.carried.as_ref(), course);
        };
        if edition == Edition::Former {
            return Ok(Self::plain(done_in()?, edition));
        }
        let file = &choice.file;
        let lesson = Lesson::parse(file, &teachers.text)
            .map_err(|_| say!("class.bad-lesson", file = teachers.file))?;
        let mut plan = Self::plain(lesson, edition);
        if edition == Edition::Changed {
            plan.other = done_in().ok().map(|lesson| (Other::Text, lesson));
            plan.doubted = choice.identical_file();
        }
        if plan.lesson.is_exam() {
            let due = due_seed(work, sender, &plan.lesson.id);
            if due != work.head.seed && !plan.lesson.draws.is_empty() {
                plan.other = Some((Other::Draw, exam::keyed(file, &teachers.text, work.head.seed)));
            }
            plan.lesson = exam::keyed(file, &teachers.text, due);
        }
        if !choice.is_todays(teachers) {
            plan.source = Some(teachers.file.clone());
            plan.set_apart(teachers, course);
        } else if !plan.lesson.is_exam() {
            plan.shown = in_readers_language(file, course);
        }
        plan.identify(teachers);
        if plan.identity.is_some() && !plan.lesson.is_exam() {
            plan.add_rivals(file, teachers, &choice.versions_of(teachers));
        }
        Ok(plan)
    }

    fn identify(&mut self, text: &Own) {
        let is_ours = our_file(&text.text).is_some() && !self.is_apart;
        self.identity = (!is_ours).then(|| text.identity.clone());
    }

    fn add_rivals(&mut self, file: &str, counted: &Own, versions: &[&Own]) {
        if versions.len() < 2 {
            return;
        }
        self.versions = Version::of_all(versions);
        let is_named = versions.iter().any(|text| text.is_current);
        for text in versions {
            if text.plays_as(counted) || is_named && !text.is_current {
                continue;
            }
            if let Ok(lesson) = Lesson::parse(file, &text.text) {
                let (file, is_current) = (text.file.clone(), text.is_current);
                self.rivals.push(Rival { lesson, file, is_current });
            }
        }
    }

    /// The work counts in the current version, whose place among the rivals is `place`.
    pub(super) fn count_in_rival(&mut self, place: usize) {
        let Rival { lesson, file, .. } = self.rivals.swap_remove(place);
        (self.lesson, self.shown) = (lesson, None);
        (self.source, self.edition) = (Some(file), Edition::Changed);
    }

    fn unchecked(lesson: Lesson, text: Option<&Own>, course: Course<'_>) -> Result<Self, String> {
        if lesson.is_exam() {
            return Err(say!("class.no-exam-text", title = lesson.title));
        }
        let mut plan = Self::plain(lesson, Edition::Unchecked);
        if let Some(text) = text {
            plan.set_apart(text, course);
            plan.identify(text);
        }
        Ok(plan)
    }

    /// Of the texts with the id of one of our lessons, only a teacher's adaptation that has kept
    /// its title counts as that lesson.
    fn set_apart(&mut self, text: &Own, course: Course<'_>) {
        let Some(ours) = our_file(&text.text) else { return };
        let has_our_title =
            editions(&ours, course).any(|edition| Lesson::header(&edition).title == text.title);
        self.is_apart = self.edition == Edition::Unchecked
            || text.origin > Origin::WholeClass
            || !has_our_title
            || is_namesake(&ours, &text.text, course);
        if self.is_apart && has_our_title {
            let title = say!("class.not-of-the-course", title = self.lesson.title);
            self.shown = Some(Lesson { title, ..self.lesson.clone() });
        }
    }
}

/// A lesson of the course in the reader's language, unless its file is in that one.
fn in_readers_language(file: &str, course: Course<'_>) -> Option<Lesson> {
    let (original, _) = Tongue::of_file(file);
    let readers = Some(Tongue::reader().file(&original)).filter(|readers| readers != file)?;
    Lesson::parse(&readers, &course(&readers)?).ok()
}
