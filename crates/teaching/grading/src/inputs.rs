//! Sorts a class's files by their content, and accounts for each of them.

use super::Row;
use super::questions::digest;
use super::report::{InputFile, plain};
use super::text::{Origin, Text};
use crate::submission_path::{self, base, has_ending};
use lesson::format::course;
use lesson::format::encoding::decode;
use lesson::format::link::WorkError;
use lesson::format::saved::is_lesson;
use lesson::work::{self, Work};
use locale::say;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A work, or a file that should have held one.
#[derive(Debug)]
pub(crate) struct Submission {
    pub(crate) file: String,
    pub(crate) work: Result<Work, String>,
    /// A digest of the work, and one of all works of its file.
    pub(crate) digest: String,
    pub(crate) file_digest: String,
}

/// What a file is.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Content {
    /// Its submissions tell the rest.
    Submissions,
    OwnLesson,
    SubmittedLesson,
    Course,
    Archive,
    /// Anything else in a student's Moodle folder, or among the teacher's own files.
    Other,
}

/// The files of a class.
#[derive(Debug, Default)]
pub(crate) struct Inputs {
    /// The teacher's texts come first.
    pub(crate) texts: Vec<Arc<Text>>,
    /// The files of the teacher's course, in its order.
    pub(crate) order: Vec<String>,
    pub(crate) submissions: Vec<Submission>,
    files: Vec<(String, Content)>,
    /// The folders inside archives, with their last separator.
    folders: BTreeSet<String>,
    /// The rows that [`Self::refuse_folders_without_work`] has added.
    refused_folders: BTreeSet<String>,
}

impl Inputs {
    pub(crate) fn add_own(&mut self, file: &str, bytes: Result<&[u8], &str>) {
        match bytes.map_err(str::to_owned).and_then(decode) {
            Ok(text) if course::is_file_name(base(file)) => self.add_course(file, &text),
            Ok(text) if is_lesson(&text) => self.add_text(Text::new(file, text, Origin::Teacher)),
            Ok(_) => self.files.push((file.to_owned(), Content::Other)),
            Err(why) => self.refuse(file, why),
        }
    }

    pub(crate) fn add_text(&mut self, text: Text) {
        let is_own = text.origin == Origin::Teacher;
        let content = match text.can_grade() {
            false => return self.add_other(&text.file, say!("class.file.student-exam")),
            true if is_own => Content::OwnLesson,
            true => Content::SubmittedLesson,
        };
        if is_own {
            // The teacher may give a file again, with more time or other words.
            let is_replaced = |old: &Text| old.file == text.file && old.version() == text.version();
            self.texts.retain(|old| old.origin != Origin::Teacher || !is_replaced(old));
            self.files.retain(|(file, kind)| (file, kind) != (&text.file, &content));
        }
        self.files.push((text.file.clone(), content));
        self.texts.insert(if is_own { 0 } else { self.texts.len() }, Arc::new(text));
    }

    fn add_course(&mut self, file: &str, text: &str) {
        let (course, _) = lesson::Course::read(file, text, &|_| true);
        self.order.extend(course.lessons().map(|file| base(file).to_owned()));
        self.files.push((file.to_owned(), Content::Course));
    }

    /// Takes a file among the submissions that lies within so many archives.
    pub(crate) fn add_within(&mut self, archives: u8, file: &str, bytes: Result<&[u8], &str>) {
        if file.ends_with('/') {
            self.folders.insert(file.to_owned());
            return;
        }
        if let Some(bytes) = bytes.ok().filter(|_| has_ending(file, "zip")) {
            return self.add_archive(archives, file, bytes);
        }
        let is_loose = submission_path::submission(file).is_none();
        match bytes.map_err(str::to_owned).and_then(decode) {
            Ok(text) if is_work(&text) || has_ending(file, "json") => self.add_works(file, &text),
            Ok(text) if is_loose && course::is_file_name(base(file)) => {
                self.add_course(file, &text)
            }
            Ok(text) if is_loose && has_ending(file, "md") && is_lesson(&text) => {
                self.add_text(Text::new(file, text, Origin::Submitted));
            }
            Err(why) if ["json", "zip", "md"].iter().any(|it| has_ending(file, it)) => {
                self.refuse(file, why)
            }
            Ok(_) | Err(_) => {
                let unread = bytes.err().map(str::to_owned);
                self.add_other(file, unread.unwrap_or_else(|| say!("class.file.foreign")));
            }
        }
    }

    pub(crate) fn note_archive(&mut self, file: &str) {
        self.files.push((file.to_owned(), Content::Archive));
    }

    fn add_works(&mut self, file: &str, text: &str) {
        let works = match works_in(text) {
            Ok(works) => works,
            Err(why) => return self.refuse(file, why),
        };
        self.files.push((file.to_owned(), Content::Submissions));
        let digests = Vec::from_iter(works.iter().map(|work| digest([&*work.to_text()])));
        let file_digest = digest(digests.iter().map(String::as_str));
        for (work, digest) in works.into_iter().zip(digests) {
            let (file, file_digest) = (file.to_owned(), file_digest.clone());
            self.submissions.push(Submission { file, work: Ok(work), digest, file_digest });
        }
    }

    /// In Moodle the folder shows that a student handed something in. Elsewhere only the file does.
    fn add_other(&mut self, file: &str, why: String) {
        match submission_path::submission(file) {
            Some(_) => self.files.push((file.to_owned(), Content::Other)),
            None => self.refuse(file, why),
        }
    }

    pub(crate) fn refuse(&mut self, file: &str, why: String) {
        self.files.push((file.to_owned(), Content::Submissions));
        self.add_refusal(file, why);
    }

    fn add_refusal(&mut self, file: &str, why: String) {
        let (digest, file_digest) = Default::default();
        self.submissions.push(Submission {
            file: file.to_owned(),
            work: Err(why),
            digest,
            file_digest,
        });
    }

    /// Gives a row to each Moodle folder without a work, and to each empty folder of an archive.
    pub(crate) fn refuse_folders_without_work(&mut self) {
        let earlier = std::mem::take(&mut self.refused_folders);
        self.submissions.retain(|submission| !earlier.contains(&submission.file));
        let paths = self.files.iter().map(|(path, _)| path).chain(&self.folders);
        let in_moodle = paths.filter_map(|path| submission_path::submission(path));
        let elsewhere = self.folders.iter().filter(|it| submission_path::submission(it).is_none());
        let folders =
            BTreeSet::from_iter(in_moodle.chain(elsewhere.map(String::as_str)).map(str::to_owned));
        // The folders within a folder come first, and their rows also stand for it.
        for folder in folders.into_iter().rev() {
            let inside = self.files.iter().filter(|(path, _)| path.starts_with(&folder));
            let names = Vec::from_iter(BTreeSet::from_iter(inside.map(|(path, _)| base(path))));
            let has_row = self.submissions.iter().any(|it| it.file.starts_with(&folder));
            let why = match names.as_slice() {
                _ if has_row => continue,
                [] => say!("class.file.empty-folder"),
                _ if submission_path::submission(&folder).is_none() => continue,
                names => say!("class.file.only-others", files = plain(&names.join(", "))),
            };
            self.add_refusal(&folder, why);
            self.refused_folders.insert(folder);
        }
    }

    /// Whether anything lies among the submissions that is no lesson or course.
    pub(crate) fn has_submissions(&self) -> bool {
        let in_moodle = |(path, _): &(String, Content)| submission_path::submission(path).is_some();
        !self.submissions.is_empty() || !self.folders.is_empty() || self.files.iter().any(in_moodle)
    }

    /// What became of each file.
    pub(crate) fn account(&self, rows: &[Row]) -> Vec<InputFile> {
        let outcome = |path: &str, content: &Content| match content {
            Content::Submissions => {
                outcome_of(Vec::from_iter(rows.iter().filter(|row| row.file == path)))
            }
            Content::OwnLesson => say!("class.file.own-lesson"),
            Content::SubmittedLesson => say!("class.file.submitted-lesson"),
            Content::Course => say!("class.file.course"),
            Content::Archive => say!("class.file.archive"),
            Content::Other => say!("class.file.ignored"),
        };
        let mut files = Vec::from_iter(self.files.iter().map(|(path, content)| {
            let path = plain(path);
            InputFile { outcome: outcome(&path, content), path }
        }));
        files.sort_by(|one, other| one.path.cmp(&other.path));
        files
    }
}

fn outcome_of(rows: Vec<&Row>) -> String {
    if let [Row { lesson: None, graded: Err(why), .. }, ..] = rows[..] {
        return why.clone();
    }
    let names = Vec::from_iter(BTreeSet::from_iter(rows.iter().map(|row| row.name.as_str())));
    say!("class.file.works", count = rows.len(), names = names.join("; "))
}

/// Whether a text is meant as a work, even if it is cut off or damaged.
#[must_use]
pub fn is_work(text: &str) -> bool {
    text.trim_start().starts_with('{') && text.contains("\"enxame\":")
}

fn works_in(text: &str) -> Result<Vec<Work>, String> {
    let why = match work::all_from_text(text) {
        Ok(works) if works.is_empty() => say!("class.file.no-work"),
        Ok(works) => return Ok(works),
        Err(newer @ WorkError::Newer(_)) => return Err(newer.to_string()),
        Err(_) if text.trim().is_empty() => say!("class.file.empty"),
        Err(WorkError::CutShort(_)) => say!("class.file.cut-short"),
        Err(_) if text.contains("\"enxame\"") => say!("class.file.damaged"),
        Err(_) => say!("class.file.foreign"),
    };
    Err(why)
}
