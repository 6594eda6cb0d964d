//! Where the open lab comes from, and its lesson in the reader's words.
//!
//! The work keeps its text, and with it the names of its services and files. Only what is shown is
//! read from another text, which has the same checks and those names.

use crate::host;
use lesson::format::attached::{attach, split};
use lesson::work::Head;
use lesson::{Lesson, Work};
use locale::Language;
use web_common::lessons;
use wire::Notice;

#[derive(Clone, Default)]
pub(crate) struct Source {
    /// The lesson's file; empty in a free lab.
    pub(crate) file: String,
    /// Whether the work came from somebody else.
    pub(super) is_foreign: bool,
    pub(crate) head: Head,
    /// The lesson's text in the reader's words, if the work was begun in another language.
    reworded: Option<String>,
}

/// Reads a lesson, or says why it cannot be played.
pub(crate) fn playable(file: &str, text: &str) -> Result<Lesson, Notice> {
    Lesson::parse(file, text).map_err(|findings| Notice::LessonErrors {
        file: file.into(),
        text: text.into(),
        findings,
    })
}

impl Source {
    pub(super) fn of(work: &Work, is_foreign: bool) -> Self {
        let mut source =
            Self { file: work.lesson.clone(), is_foreign, head: work.head.clone(), reworded: None };
        // An address that names a translation asks for that text.
        let (_, named) = Language::of_file(&source.file);
        if is_foreign || named.is_none() {
            source.reword();
        }
        source
    }

    /// The text that is shown. A free lab has none.
    pub(super) fn text(&self) -> Option<&str> {
        self.reworded.as_deref().or(self.head.text.as_deref())
    }

    /// The lesson of that text. That of a free lab has only machines.
    pub(crate) fn lesson(&self) -> Lesson {
        let Some(text) = self.text() else { return self.head.free_lab() };
        let (lesson, _) = Lesson::read(&self.file, text);
        lesson.for_seed(self.head.seed)
    }

    /// Takes the words of the reader's language, if the lesson is ours. Whether they changed.
    pub(super) fn reword(&mut self) -> bool {
        let text = self.fetch_reworded();
        std::mem::replace(&mut self.reworded, text) != self.reworded
    }

    /// There is no reworded text for a former edition, nor without a network.
    pub(super) fn lacks_readers_words(&self) -> bool {
        self.wanted_language().is_some() && self.reworded.is_none()
    }

    fn wanted_language(&self) -> Option<Language> {
        let nearest = lessons::ours(&self.file)?.nearest(Language::reader());
        (nearest != self.head.language()).then_some(nearest)
    }

    fn fetch_reworded(&self) -> Option<String> {
        let language = self.wanted_language()?;
        let (own, _) = split(self.head.text.as_deref()?);
        let beside = |file: &str| host::file(&["lessons/", file].concat());
        let file = lesson_text::reworded_file(&lesson_text::stamp(own), language.short());
        let text = beside(&file)?;
        Some(attach(&text, &|figure| beside(figure).map(String::into_bytes), &[]))
    }
}
