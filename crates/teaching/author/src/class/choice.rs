//! Finds a work's text among those of the teacher and of the course.

use super::Course;
use super::edition::Edition;
use super::handed::base;
use super::texts::{Origin, Own, comparable};
use crate::draft::id::is_taken;
use crate::identity::Identity;
use crate::namesake::{editions, is_namesake};
use lesson::Lesson;
use lesson::format::attached;
use lesson::work::{self, Work, tongue_of};
use locale::Tongue;

/// The file of our lesson that has the id of a text, in that text's language.
pub(super) fn our_file(text: &str) -> Option<String> {
    let file = format!("{}.md", Lesson::header(text).id);
    is_taken(&file).then(|| tongue_of(text).file(&file))
}

/// A work's text is nearly always one of the editions to the byte, which is much cheaper to see.
fn is_edition(text: &str, file: &str, course: Course<'_>) -> bool {
    let (written, _) = attached::split(text);
    if editions(file, course).any(|edition| edition == written) {
        return true;
    }
    let text = comparable(text);
    editions(file, course).any(|edition| comparable(&edition) == text)
}

/// A teacher's folder of lessons answers as a course too, and its file of this name may be another
/// lesson than the work's.
fn is_other_lesson(file: &str, today: &str, carried: &Own, course: Course<'_>) -> bool {
    let (original, _) = Tongue::of_file(file);
    !is_taken(&original)
        && !Identity::of(today).resembles(&carried.identity)
        && !is_edition(&carried.text, file, course)
}

/// The name by which the course knows a work's lesson, or else the work's own name for it.
fn file_of(work: &Work, course: Course<'_>) -> String {
    let translated = work.file_in_its_language();
    if course(&translated).is_some() {
        return translated;
    }
    // One of our texts has another name after it was shared as a link or a file.
    let text = work.head.text.as_deref().unwrap_or_default();
    let ours = our_file(text).filter(|file| is_edition(text, file, course));
    ours.unwrap_or_else(|| work.lesson.clone())
}

/// The search for the text in which one work counts.
pub(super) struct Choice<'c> {
    work: &'c Work,
    given: &'c [Own],
    course: Course<'c>,
    pub(super) file: String,
    /// The text in which the work was done, if that is known and is a lesson.
    pub(super) carried: Option<Own>,
    /// The course's text, if the work was done in a lesson of the course.
    today: Option<Own>,
}

impl<'c> Choice<'c> {
    pub(super) fn new(work: &'c Work, given: &'c [Own], course: Course<'c>) -> Self {
        let file = file_of(work, course);
        let named = || {
            let found = work::text_of(work.head.edition, &file, course);
            found.filter(|text| !work.head.names_another(text))
        };
        let carried = work.head.text.clone().or_else(named).and_then(|text| Own::read(&file, text));
        let today = match (course(&file), &carried) {
            (None, _) => None,
            (Some(today), Some(own)) if own.text == today => carried.clone(),
            (Some(_), Some(own)) if is_namesake(&file, &own.text, course) => None,
            (Some(today), Some(own)) if is_other_lesson(&file, &today, own, course) => None,
            (Some(today), _) => Own::read(&file, today),
        };
        Self { work, given, course, file, carried, today }
    }

    /// The text that counts, and how the work's stands to it. None if no text of that lesson is at
    /// hand.
    pub(super) fn counted(&self) -> Option<(&Own, Edition)> {
        let versions = self.believed_versions();
        let surest = versions.iter().map(|text| text.origin).min()?;
        // Of equal texts `max_by_key` takes the last, and the one that was given first must count.
        let versions = versions.into_iter().rev();
        let identical = versions.clone().filter(|text| self.was_done_in(text));
        let fittest = |text: &&Own| (text.origin == surest, self.fits(text));
        if let Some(text) = identical.max_by_key(fittest) {
            return Some((text, Edition::Same));
        }
        let Some(carried) = &self.carried else {
            let is_named = self.work.head.text.is_none();
            let edition = match self.work.head.edition {
                Some(_) if is_named => Edition::Missing,
                None if is_named => Edition::Same,
                Some(_) | None => Edition::Changed,
            };
            return Some((versions.max_by_key(fittest)?, edition));
        };
        if let Some(text) = self.of_course()
            && is_edition(&carried.text, &self.file, self.course)
        {
            return Some(match self.is_todays(text) {
                true => (carried, Edition::Former),
                false => (text, Edition::Changed),
            });
        }
        let nearest =
            versions.max_by_key(|text| (text.is_current, text.likeness(carried), fittest(text)))?;
        Some((nearest, Edition::Changed))
    }

    /// The teacher's different texts of the lesson that counts, without those of an exam.
    pub(super) fn versions_of(&self, counted: &Own) -> Vec<&Own> {
        let mut versions: Vec<&Own> = Vec::new();
        for text in self.believed_versions() {
            if text.is_exam() || !text.identity.is_same(&counted.identity) {
                continue;
            }
            match versions.iter_mut().find(|known| known.plays_as(text)) {
                Some(known) if text.is_current => *known = text,
                Some(_) => {}
                None => versions.push(text),
            }
        }
        versions
    }

    /// Without those that a student may have handed in with the work, unless there are no others.
    fn believed_versions(&self) -> Vec<&Own> {
        let mut versions = self.versions();
        let surest = versions.iter().map(|text| text.origin).min();
        let believed = surest.max(Some(Origin::WholeClass));
        versions.retain(|text| Some(text.origin) <= believed);
        versions
    }

    /// The first file whose text is identical to the work's, even if a student supplied it.
    pub(super) fn identical_file(&self) -> Option<String> {
        self.given.iter().find(|text| self.was_done_in(text)).map(|text| text.file.clone())
    }

    pub(super) fn is_todays(&self, text: &Own) -> bool {
        let Some(today) = &self.today else { return false };
        today.text == text.text || comparable(&today.text) == comparable(&text.text)
    }

    fn versions(&self) -> Vec<&Own> {
        let is_version = |text: &&Own| self.was_done_in(text) || self.is_same_lesson(text);
        self.given.iter().filter(is_version).chain(self.of_course()).collect()
    }

    /// The course's text, or an adaptation of the teacher that has kept its names.
    fn of_course(&self) -> Option<&Own> {
        let today = self.today.as_ref()?;
        let replaces = |text: &&Own| {
            text.origin == Origin::Teacher
                && [base(&text.file), &text.id, &text.title]
                    == [&self.file, &today.id, &today.title]
                && self.is_same_lesson(text)
        };
        Some(self.given.iter().find(replaces).unwrap_or(today))
    }

    fn is_same_lesson(&self, text: &Own) -> bool {
        if self.fits(text) == 0 {
            return false;
        }
        let (original, _) = Tongue::of_file(&self.file);
        if self.today.is_some() && is_taken(&original) {
            return !is_namesake(&self.file, &text.text, self.course);
        }
        self.carried.as_ref().is_none_or(|carried| carried.identity.resembles(&text.identity))
    }

    fn was_done_in(&self, text: &Own) -> bool {
        match &self.carried {
            Some(carried) => carried.plays_as(text),
            None => text.is_named_by(&self.work.head),
        }
    }

    fn fits(&self, text: &Own) -> u8 {
        text.fits(&self.file, self.carried.as_ref())
    }
}
