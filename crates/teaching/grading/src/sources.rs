//! Finds the text in which a work was done.

use super::text::{Origin, Text, comparable};
use crate::submission_path::base;
use authoring::draft::id::is_taken;
use authoring::name_collision::{Course, editions};
use lesson::Lesson;
use lesson::format::attached;
use lesson::format::language::language_of;
use lesson::playthrough::replay::lesson_of;
use lesson::work::{self, Work};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// How a work's text stands to the one that grades it.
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
    /// The teacher has not confirmed the work's text, so it has no grade.
    Unchecked,
}

/// The text of a work. `Changed` and `Unchecked` are decided later.
#[derive(Clone, Debug)]
pub(crate) struct Source {
    pub(crate) text: Arc<Text>,
    pub(crate) edition: Edition,
}

/// The file of our lesson that has the id of a text, in that text's language.
pub(crate) fn our_file(text: &str) -> Option<String> {
    let file = format!("{}.md", Lesson::header(text).id);
    is_taken(&file).then(|| language_of(text).file(&file))
}

/// Reads each text once, however many works carry it.
pub(crate) struct Sources<'c> {
    course: Course<'c>,
    /// The teacher's texts first, and then the files among the submissions.
    given: &'c [Arc<Text>],
    known: BTreeMap<(String, String), Source>,
}

impl<'c> Sources<'c> {
    pub(crate) fn new(course: Course<'c>, given: &'c [Arc<Text>]) -> Self {
        Self { course, given, known: BTreeMap::new() }
    }

    /// For a work that is no free lab.
    pub(crate) fn of(&mut self, work: &Work) -> Result<Source, String> {
        let file = work.file_in_its_language();
        if let Some(text) = &work.head.text {
            return Ok(self.carried(&file, text));
        }
        let ours = work::text_of(work.head.edition, &file, self.course);
        if let Some(text) = ours.as_ref().filter(|text| !work.head.names_another(text)) {
            return Ok(self.carried(&file, text));
        }
        if let Some(text) = self.given.iter().find(|text| text.is_named_by(&work.head)) {
            return Ok(Source { text: text.clone(), edition: Edition::Same });
        }
        let by_name = self.given.iter().find(|text| base(&text.file) == work.lesson).cloned();
        let edition = if work.head.edition.is_some() { Edition::Missing } else { Edition::Same };
        match by_name.or_else(|| Some(self.carried(&file, &ours?).text)) {
            Some(text) => Ok(Source { text, edition }),
            None => {
                Err(lesson_of(work, &|_| None).err().map(|it| it.to_string()).unwrap_or_default())
            }
        }
    }

    /// Today's text of the built-in lesson that has the id of this one.
    pub(crate) fn built_in(&mut self, text: &Text) -> Option<Arc<Text>> {
        let file = our_file(&text.text)?;
        let today = (self.course)(&file)?;
        Some(self.carried(&file, &today).text)
    }

    fn carried(&mut self, file: &str, text: &str) -> Source {
        let read = || {
            // One of our texts has another name after it was shared as a link or a file.
            let mut files = [file.to_owned()].into_iter().chain(our_file(text));
            let ours = files.find_map(|file| Some((edition_of(text, &file, self.course)?, file)));
            let (origin, edition, file) = match ours {
                Some((edition, file)) => (Origin::Course, edition, file),
                None => (Origin::Carried, Edition::Same, file.to_owned()),
            };
            Source { text: Arc::new(Text::new(&file, text.to_owned(), origin)), edition }
        };
        self.known.entry((file.to_owned(), text.to_owned())).or_insert_with(read).clone()
    }
}

/// A work's text is nearly always one of the editions to the byte, which is much cheaper to see.
fn edition_of(text: &str, file: &str, course: Course<'_>) -> Option<Edition> {
    let (written, _) = attached::split(text);
    let place = editions(file, course).position(|edition| edition == written).or_else(|| {
        let text = comparable(text);
        editions(file, course).position(|edition| comparable(&edition) == text)
    })?;
    Some(if place == 0 { Edition::Same } else { Edition::Former })
}
