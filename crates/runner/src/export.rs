//! `enxame export`: a lesson for printing, or the file that students get.

use crate::destination::Destination;
use crate::teach::{find_lesson, parse_lesson, tell, with_our_figures};
use anyhow::Result;
use authoring::lint;
use authoring::readiness::Readiness;
use lesson::format::edition::{LEAK, LEFT_OUT, for_students, in_mode};
use lesson::{Diagnostic, Lesson, Mode, Severity};
use locale::{Language, say};
use std::io::Write;
use std::path::{Path, PathBuf};

/// The options of `enxame export`.
#[derive(clap::Args, Debug)]
#[command(about = say!("enxame.help.export"), long_about = None)]
pub struct Options {
    #[arg(required_unless_present = "all", help = say!("enxame.help.export.lesson"))]
    lesson: Option<PathBuf>,
    #[arg(long, conflicts_with = "lesson", help = say!("enxame.help.export.all"))]
    all: bool,
    #[arg(long, conflicts_with = "markdown", help = say!("enxame.help.export.html"))]
    html: bool,
    #[arg(long, help = say!("enxame.help.export.markdown"))]
    markdown: bool,
    #[arg(long, conflicts_with = "all", help = say!("enxame.help.export.students"))]
    students: bool,
    #[arg(long, conflicts_with = "students", help = say!("enxame.help.export.answers"))]
    answers: bool,
    #[command(flatten)]
    to: Destination,
}

impl Options {
    /// Writes nothing for a lesson with an error, and says whether it wrote.
    pub(crate) fn run(&self, out: &mut impl Write) -> Result<bool> {
        let exported = match &self.lesson {
            Some(file) => self.one_lesson(file)?,
            None => Some(self.book()?),
        };
        let Some(text) = exported else { return Ok(false) };
        self.to.deliver(out, &text)?;
        Ok(true)
    }

    fn one_lesson(&self, file: &Path) -> Result<Option<String>> {
        let (name, (_, text)) = (file.display().to_string(), find_lesson(file)?);
        let lesson = parse_lesson(&name, &text)?;
        if self.students && !self.html && !self.markdown {
            let mut validation = Readiness::new(&name, &text);
            while validation.step() {}
            return Ok(tell(&validation.findings())?.then(|| for_students(&text)));
        }
        let mut found = if self.answers { Vec::new() } else { leaks(&name, &text, &lesson) };
        if self.students && lesson.mode == Mode::Practice {
            found.extend(lint::review_edition(&name, &text, &lesson, Mode::Homework));
        }
        if !tell(&found)? {
            return Ok(None);
        }
        let printed = self.printed(&name, &text)?;
        Ok(Some(if self.html { authoring::html(&printed) } else { authoring::markdown(&printed) }))
    }

    fn book(&self) -> Result<String> {
        let mut lessons = Vec::new();
        for (name, text) in course::lessons().filter(|(_, text)| course::in_sequence(text)) {
            let text = course::text(&Language::reader().file(name)).unwrap_or(text);
            lessons.push(self.printed(name, &with_our_figures(text))?);
        }
        Ok(authoring::book(&say!("enxame.export.book-title"), &lessons, self.html))
    }

    /// The lesson that a printout shows.
    fn printed(&self, name: &str, text: &str) -> Result<Lesson> {
        let text = match Lesson::header(text).mode {
            _ if self.answers => text.to_owned(),
            Mode::Practice if self.students => in_mode(text, Mode::Homework),
            Mode::Practice | Mode::Homework | Mode::Exam => for_students(text),
        };
        parse_lesson(name, &text)
    }
}

/// The errors after which a printout could show what its teacher meant to hide, and the sections
/// that it leaves out.
fn leaks(name: &str, text: &str, lesson: &Lesson) -> Vec<Diagnostic> {
    let (_, mut found) = lint::review(name, text, &|_| true);
    found.retain(|it| it.severity == Severity::Error || it.code == LEFT_OUT);
    found.retain(|it| lesson.is_teachers_only() || it.code == LEAK);
    found
}
