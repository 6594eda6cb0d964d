//! Which text a work is counted in. A work carries its lesson's text, and a learner can change it.

use super::{Course, base};
use lesson::Lesson;
use lesson::work::lesson_of;
use lesson::work::{self, Work};
use locale::say;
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
    /// The teacher's text is not at hand. The work counts in its own.
    Unchecked,
}

/// A text of a lesson, with what tells the lesson.
#[derive(Debug)]
pub(super) struct Own {
    file: String,
    text: String,
    id: String,
    title: String,
}

impl Own {
    /// None for other Markdown, such as a README.
    pub(super) fn read(file: &str, text: String) -> Option<Self> {
        let (Lesson { id, title, steps, .. }, _) = Lesson::read(file, &text);
        (!id.is_empty() || !steps.is_empty()).then(|| Self { file: file.into(), text, id, title })
    }

    /// How surely this is the lesson of a work. A link gives a lesson another file's name, and a
    /// translation has the id of its source, so no single sign is enough.
    fn fits(&self, work: &Work, carried: Option<&Self>) -> u8 {
        let same = |of: fn(&Self) -> &str| u8::from(carried.is_some_and(|c| of(c) == of(self)));
        let named = u8::from(base(&self.file) == work.lesson);
        4 * same(|own| &own.id) + 2 * named + same(|own| &own.title)
    }
}

/// The lessons in which one work is played.
#[derive(Debug)]
pub(super) struct Plan {
    /// The one that counts.
    pub(super) lesson: Lesson,
    /// The work's own, if it is a changed one and opens.
    pub(super) changed: Option<Lesson>,
    pub(super) edition: Edition,
    /// The teacher's file, unless it is the course's text.
    pub(super) source: Option<String>,
}

fn same(one: &str, other: &str) -> bool {
    one.trim_start_matches('\u{feff}').trim().lines().eq(other.trim().lines())
}

impl Plan {
    pub(super) fn of(work: &Work, own: &[Own], course: Course<'_>) -> Result<Self, String> {
        let done_in = lesson_of(work, course).map_err(|error| error.to_string());
        let plain = |lesson, edition| Self { lesson, changed: None, edition, source: None };
        let file = work.lesson.as_str();
        if file.is_empty() {
            return Ok(plain(done_in?, Edition::Same));
        }
        let text = work.head.text.clone();
        let text = text.or_else(|| work::text_of(work.head.edition, file, course));
        let carried = text.clone().and_then(|text| Own::read(file, text));
        let today = course(file).and_then(|text| Own::read(file, text));
        let fits = |own: &&Own| own.fits(work, carried.as_ref());
        let all = own.iter().chain(&today).filter(|own| fits(own) > 0);
        let Some(teachers) = all.rev().max_by_key(fits) else {
            return Ok(plain(done_in?, Edition::Unchecked));
        };
        let of_course = today.as_ref().is_some_and(|today| same(&today.text, &teachers.text));
        let mut former = (1..).map_while(|number| course(&work::former_file(file, number)));
        let other = text.filter(|text| !same(text, &teachers.text));
        if of_course && other.as_ref().is_some_and(|text| former.any(|old| same(text, &old))) {
            return Ok(plain(done_in?, Edition::Former));
        }
        let lesson = Lesson::parse(file, &teachers.text)
            .map_err(|_| say!("class.bad-lesson", file = teachers.file))?;
        let edition = if other.is_some() { Edition::Changed } else { Edition::Same };
        let source = (!of_course).then(|| teachers.file.clone());
        Ok(Self { lesson, changed: other.and(done_in.ok()), edition, source })
    }
}
