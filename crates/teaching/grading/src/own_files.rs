//! The teacher's own lessons and course.

use super::report::{InputFile, plain};
use super::submission_path::base;
use super::text::{Origin, Text};
use lesson::Course;
use lesson::format::course;
use lesson::format::saved::is_lesson;
use lesson::work::Date;
use locale::say;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A file that the teacher gives as their own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnFile {
    /// As the teacher knows it.
    pub path: String,
    /// Its text, or why it cannot be read.
    pub text: Result<String, String>,
    /// What else is known of it.
    pub role: Role,
}

impl OwnFile {
    /// A lesson or a course of which only the file is known.
    #[must_use]
    pub fn new(path: &str, text: &str) -> Self {
        Self { path: path.to_owned(), text: Ok(text.to_owned()), role: Role::Plain }
    }
}

/// What is known of a lesson beside its text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    /// Nothing.
    #[default]
    Plain,
    /// It is the version that counts wherever it is better than a work's own.
    Current,
    /// It translates the lesson in this file.
    Translation(String),
    /// The page has kept it when it went to a class.
    HandedOut(HandOut),
}

/// When a text went to a class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandOut {
    /// The number that the page gave this version.
    pub number: u32,
    /// Releases up to 1.4 kept none.
    pub date: Option<Date>,
}

/// Those files, sorted by their content.
#[derive(Debug, Default)]
pub(crate) struct OwnFiles {
    pub(crate) texts: Vec<Arc<Text>>,
    pub(crate) courses: Vec<Course>,
    pub(crate) account: Vec<InputFile>,
    /// One for each file that cannot serve as the lesson that it seems to be.
    pub(crate) remarks: Vec<String>,
}

impl OwnFiles {
    pub(crate) fn of(files: Vec<OwnFile>) -> Self {
        let mut own = Self::default();
        for file in files {
            let path = plain(&file.path);
            let outcome = own.add(file).unwrap_or_else(|why| {
                own.remarks.push(format!("{path}: {why}"));
                why
            });
            own.account.push(InputFile { path, outcome });
        }
        own
    }

    /// Says what became of the file.
    fn add(&mut self, OwnFile { path, text, role }: OwnFile) -> Result<String, String> {
        let text = text?;
        if course::is_file_name(base(&path)) {
            self.courses.push(read_course(&path, &text));
            return Ok(say!("class.file.course"));
        }
        if !is_lesson(&text) {
            return Ok(say!("class.file.ignored"));
        }
        let text = Text::new(&path, text, Origin::Teacher).with_role(role);
        if !text.can_grade() {
            return Err(say!("class.file.student-exam"));
        }
        // The teacher may give a file again, with more time or other words.
        self.texts.retain(|old| old.file != text.file || old.version() != text.version());
        self.texts.push(Arc::new(text));
        Ok(say!("class.file.own-lesson"))
    }
}

pub(crate) fn read_course(file: &str, text: &str) -> Course {
    let (course, _) = Course::read(file, text, &|_| true);
    course
}
