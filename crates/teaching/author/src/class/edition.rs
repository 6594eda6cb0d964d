//! Which text a work is counted in. A work carries its lesson's text, and a learner can change it.

use super::keys::KeyKind;
use super::names::{Closeness, Name};
use super::owners::Signature;
use super::people::Sender;
use super::{Course, base};
use lesson::Lesson;
use lesson::format::attached;
use lesson::format::exam::{self, Exam};
use lesson::format::saved::as_meant;
use lesson::work::lesson_of;
use lesson::work::{self, Student, Work};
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

/// A text of a lesson, with what tells the lesson.
#[derive(Clone, Debug)]
pub(super) struct Own {
    pub(super) file: String,
    text: String,
    id: String,
    title: String,
    exam: Option<Exam>,
}

impl Own {
    /// None for other Markdown, such as a README.
    pub(super) fn read(file: &str, text: String) -> Option<Self> {
        let (Lesson { id, title, steps, exam, .. }, _) = Lesson::read(file, &text);
        (!id.is_empty() || !steps.is_empty()).then(|| Self {
            file: file.into(),
            text,
            id,
            title,
            exam,
        })
    }

    /// The students' edition of an exam lacks the right answers.
    pub(super) fn can_grade(&self) -> bool {
        self.exam != Some(Exam::Student)
    }

    pub(super) fn is_same_lesson(&self, other: &Self) -> bool {
        self.id == other.id || self.title == other.title
    }

    /// How surely this is the lesson of a work. A link gives a lesson another file's name, and a
    /// translation has the id of its source, so no single sign is enough.
    fn fits(&self, file: &str, carried: Option<&Self>) -> u8 {
        let same = |of: fn(&Self) -> &str| u8::from(carried.is_some_and(|c| of(c) == of(self)));
        let named = u8::from(base(&self.file) == file);
        4 * same(|own| &own.id) + 2 * named + same(|own| &own.title)
    }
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
    /// The same in the teacher's language, if that is another: a class that mixes languages has one
    /// sheet.
    pub(super) shown: Option<Lesson>,
    /// The one in which the work was done, if that is another and opens.
    pub(super) other: Option<(Other, Lesson)>,
    pub(super) edition: Edition,
    /// The teacher's file, unless it is the course's text.
    pub(super) source: Option<String>,
}

fn same(one: &str, other: &str) -> bool {
    let (one, _) = attached::split(one);
    let (other, _) = attached::split(other);
    one == other || as_meant(one).trim() == as_meant(other).trim()
}

/// A work's text is nearly always one of the editions to the byte, which is much cheaper to see.
fn is_among(text: &str, editions: &[String]) -> bool {
    let (own, _) = attached::split(text);
    editions.iter().any(|old| old == own) || editions.iter().any(|old| same(text, old))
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
        let is_ordinary = self.other.as_ref().is_some_and(|(_, own)| own.exam.is_none());
        self.lesson.exam.is_some() && is_ordinary
    }

    pub(super) fn of(
        work: &Work,
        sender: &Sender,
        own: &[Own],
        packed: &[Own],
        course: Course<'_>,
    ) -> Result<Self, String> {
        let done_in = lesson_of(work, course).map_err(|error| error.to_string());
        let plain =
            |lesson, edition| Self { lesson, shown: None, other: None, edition, source: None };
        let translated = Some(work.file_in_its_language()).filter(|file| course(file).is_some());
        let file = translated.as_deref().unwrap_or(&work.lesson);
        if file.is_empty() {
            return Ok(plain(done_in?, Edition::Same));
        }
        let text = work.head.text.clone();
        let text = text.or_else(|| work::text_of(work.head.edition, file, course));
        let carried = text.clone().and_then(|text| Own::read(file, text));
        let today = course(file).and_then(|today| match text.as_ref() == Some(&today) {
            true => carried.clone(),
            false => Own::read(file, today),
        });
        let fits = |own: &&Own| own.fits(file, carried.as_ref());
        let best = own.iter().chain(&today).filter(|own| fits(own) > 0).rev().max_by_key(fits);
        let in_archive = || packed.iter().filter(|own| fits(own) > 0).rev().max_by_key(fits);
        let Some(teachers) = best.or_else(in_archive) else {
            return match done_in? {
                Lesson { exam: Some(_), title, .. } => Err(say!("class.no-exam-text", title)),
                lesson => Ok(plain(lesson, Edition::Unchecked)),
            };
        };
        let of_course = today.as_ref().is_some_and(|today| same(&today.text, &teachers.text));
        let former = (1..).map_while(|number| course(&::course::editions::name(file, number)));
        let text = text.filter(|text| work.head.text.is_some() || !work.head.names_another(text));
        let is_missing = text.is_none() && work.head.names_another(&teachers.text);
        let other = text.filter(|text| !same(text, &exam::playable(&teachers.text)));
        if of_course && other.as_ref().is_some_and(|text| is_among(text, &Vec::from_iter(former))) {
            return Ok(plain(done_in?, Edition::Former));
        }
        let lesson = Lesson::parse(file, &teachers.text)
            .map_err(|_| say!("class.bad-lesson", file = teachers.file))?;
        let edition = match other {
            Some(_) => Edition::Changed,
            None if is_missing => Edition::Missing,
            None => Edition::Same,
        };
        let source = (!of_course).then(|| teachers.file.clone());
        let other = other.and(done_in.ok()).map(|lesson| (Other::Text, lesson));
        if lesson.exam.is_none() {
            let in_readers = Tongue::reader().file(&Tongue::of_file(file).0);
            let text = (of_course && in_readers != file).then(|| course(&in_readers)).flatten();
            let shown = text.and_then(|text| Lesson::parse(&in_readers, &text).ok());
            return Ok(Self { lesson, shown, other, edition, source });
        }
        let due = due_seed(work, sender, &lesson.id);
        let keyed = |seed| exam::keyed(file, &teachers.text, seed);
        let is_foreign = due != work.head.seed && !lesson.draws.is_empty();
        let other = if is_foreign { Some((Other::Draw, keyed(work.head.seed))) } else { other };
        Ok(Self { lesson: keyed(due), shown: None, other, edition, source })
    }
}
