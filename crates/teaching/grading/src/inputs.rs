//! Sorts the files that were handed in by their content, and accounts for each of them.

use super::Row;
use super::own_files::read_course;
use super::questions::digest;
use super::report::{InputFile, listed, plain};
use super::text::{Origin, Text};
use crate::submission_path::{self, base, has_ending, is_generated, is_visible};
use authoring::archive::Room;
use lesson::Course;
use lesson::format::course;
use lesson::format::encoding::decode;
use lesson::format::link::WorkError;
use lesson::format::saved::is_lesson;
use lesson::work::{self, Log, TimedInput, Work};
use locale::say;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A work, or a file that should have held one.
#[derive(Debug)]
pub(crate) struct Submission {
    pub(crate) file: String,
    pub(crate) work: Result<Work, String>,
    /// A digest of the work as it was saved.
    pub(crate) digest: String,
    /// A digest of what the student did in it, which stays when the work is only saved again.
    pub(crate) attempt: String,
    /// The same for all works of its file, with their signature.
    pub(crate) file_digest: String,
}

impl Submission {
    fn refused(file: &str, why: String) -> Self {
        let (digest, attempt, file_digest) = Default::default();
        Self { file: file.to_owned(), work: Err(why), digest, attempt, file_digest }
    }
}

/// What a file is.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Content {
    /// Its submissions tell the rest.
    Submissions,
    Lesson,
    Course,
    Archive,
    /// An operating system has put it there.
    System,
    /// Anything else, with the reason why it was not read.
    Other(Option<String>),
}

/// The files of a class.
#[derive(Debug, Default)]
pub(crate) struct Inputs {
    pub(crate) texts: Vec<Arc<Text>>,
    /// By their paths.
    pub(crate) courses: BTreeMap<String, Course>,
    pub(crate) submissions: Vec<Submission>,
    /// All archives share it.
    pub(crate) room: Room,
    files: Vec<(String, Content)>,
    /// Moodle's folders inside archives, by [`submission_path::submission`].
    moodle_folders: BTreeSet<String>,
    /// The rows that [`Self::refuse_folders_without_work`] has added.
    refused_folders: BTreeSet<String>,
}

impl Inputs {
    /// Adds a file. `archives` is its nesting depth, 0 for a loose file.
    pub(crate) fn add_within(&mut self, archives: u8, file: &str, bytes: Result<&[u8], &str>) {
        let moodle_folder = submission_path::submission(file);
        if file.ends_with('/') {
            let students = moodle_folder.filter(|_| is_visible(file));
            return self.moodle_folders.extend(students.map(str::to_owned));
        }
        if !is_visible(file) {
            return self.note(file, Content::System);
        }
        if is_generated(file) {
            return self.note(file, Content::Other(None));
        }
        if let Some(bytes) = bytes.ok().filter(|_| has_ending(file, "zip")) {
            return self.add_archive(archives, file, bytes);
        }
        let is_loose = moodle_folder.is_none();
        match bytes.map_err(str::to_owned).and_then(decode) {
            Ok(text) if is_work(&text) || has_ending(file, "json") => self.add_works(file, &text),
            Ok(text) if is_loose && course::is_file_name(base(file)) => {
                self.courses.insert(file.to_owned(), read_course(file, &text));
                self.note(file, Content::Course);
            }
            Ok(text) if is_loose && has_ending(file, "md") && is_lesson(&text) => {
                self.add_lesson(Text::new(file, text, Origin::Submitted));
            }
            Err(why) if ["json", "zip", "md"].iter().any(|it| has_ending(file, it)) => {
                self.refuse(file, why);
            }
            Ok(_) | Err(_) => self.note(file, Content::Other(bytes.err().map(str::to_owned))),
        }
    }

    fn note(&mut self, file: &str, content: Content) {
        self.files.push((file.to_owned(), content));
    }

    pub(crate) fn note_archive(&mut self, file: &str) {
        self.note(file, Content::Archive);
    }

    fn add_lesson(&mut self, text: Text) {
        if !text.can_grade() {
            return self.note(&text.file, Content::Other(Some(say!("class.file.student-exam"))));
        }
        self.note(&text.file, Content::Lesson);
        self.texts.push(Arc::new(text));
    }

    fn add_works(&mut self, file: &str, text: &str) {
        let works = match work::all_from_text(text) {
            Ok(works) if works.is_empty() => return self.refuse(file, say!("class.file.no-work")),
            Ok(works) => works,
            Err(error) => {
                return match damage(text, &error) {
                    Some(why) => self.refuse(file, why),
                    None => self.note(file, Content::Other(None)),
                };
            }
        };
        self.note(file, Content::Submissions);
        let attempts = Vec::from_iter(works.iter().map(attempt_digest));
        let signature = [&works[0].name, &works[0].key].map(|it| it.as_deref().unwrap_or_default());
        let sorted = BTreeSet::from_iter(attempts.iter().map(String::as_str));
        let file_digest = digest(signature.into_iter().chain(sorted));
        for (work, attempt) in works.into_iter().zip(attempts) {
            self.submissions.push(Submission {
                file: file.to_owned(),
                digest: digest([&*work.to_text()]),
                work: Ok(work),
                attempt,
                file_digest: file_digest.clone(),
            });
        }
    }

    pub(crate) fn refuse(&mut self, file: &str, why: String) {
        self.note(file, Content::Submissions);
        self.submissions.push(Submission::refused(file, why));
    }

    /// Gives a row to each Moodle folder without a work, since it shows that there is a student.
    pub(crate) fn refuse_folders_without_work(&mut self) {
        let earlier = std::mem::take(&mut self.refused_folders);
        self.submissions.retain(|submission| !earlier.contains(&submission.file));
        let mut folders: BTreeMap<&str, BTreeSet<&str>> =
            self.moodle_folders.iter().map(|folder| (folder.as_str(), BTreeSet::new())).collect();
        for (path, _) in self.files.iter().filter(|(_, content)| *content != Content::System) {
            if let Some(folder) = submission_path::submission(path) {
                folders.entry(folder).or_default().insert(base(path));
            }
        }
        for folder in self.submissions.iter().filter_map(|it| submission_path::submission(&it.file))
        {
            folders.remove(folder);
        }
        for (folder, names) in folders {
            let why = match names.is_empty() {
                true => say!("class.file.empty-folder"),
                false => say!("class.file.only-others", files = listed(names)),
            };
            self.submissions.push(Submission::refused(folder, why));
            self.refused_folders.insert(folder.to_owned());
        }
    }

    /// Whether anything was handed in that is no lesson, no course and no file of a system.
    pub(crate) fn has_submissions(&self) -> bool {
        let is_handed_in = |(_, content): &(String, Content)| {
            matches!(content, Content::Submissions | Content::Other(_))
        };
        !self.moodle_folders.is_empty() || self.files.iter().any(is_handed_in)
    }

    /// One sentence about all files that are no works, and whether it needs the teacher's review.
    /// Outside Moodle's folders, such a file may be all that a student has handed in.
    pub(crate) fn other_files(&self) -> Option<(String, bool)> {
        let mut others = BTreeSet::new();
        for (path, content) in &self.files {
            let is_harmless = match content {
                Content::System => true,
                Content::Other(_) => {
                    is_generated(path) || submission_path::submission(path).is_some()
                }
                Content::Submissions | Content::Lesson | Content::Course | Content::Archive => {
                    continue;
                }
            };
            others.insert((is_harmless, path.as_str()));
        }
        let (is_harmless, _) = others.first()?;
        let files = listed(others.iter().map(|(_, path)| *path));
        Some((say!("class.other-files", count = others.len(), files), !is_harmless))
    }

    /// What became of each file.
    pub(crate) fn account(&self, rows: &[Row]) -> impl Iterator<Item = InputFile> {
        let mut rows_by_file: BTreeMap<&str, Vec<&Row>> = BTreeMap::new();
        for row in rows {
            rows_by_file.entry(&row.file).or_default().push(row);
        }
        self.files.iter().map(move |(path, content)| {
            let path = plain(path);
            let outcome = match content {
                Content::Submissions => outcome_of(rows_by_file.get(&*path).map_or(&[], |it| it)),
                Content::Lesson => say!("class.file.submitted-lesson"),
                Content::Course => say!("class.file.course"),
                Content::Archive => say!("class.file.archive"),
                Content::System => say!("class.file.system"),
                Content::Other(why) => why.clone().unwrap_or_else(|| say!("class.file.ignored")),
            };
            InputFile { path, outcome }
        })
    }
}

fn outcome_of(rows: &[&Row]) -> String {
    if let [Row { lesson: None, graded: Err(why), .. }, ..] = rows {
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

/// What is wrong with a work that cannot be read. None if the text never was one.
fn damage(text: &str, error: &WorkError) -> Option<String> {
    match error {
        WorkError::Newer(_) => Some(error.to_string()),
        _ if text.trim().is_empty() => Some(say!("class.file.empty")),
        WorkError::CutShort(_) => Some(say!("class.file.cut-short")),
        _ => text.contains("\"enxame\"").then(|| say!("class.file.damaged")),
    }
}

/// Decisions are stored under it, so it must keep its values.
fn attempt_digest(work: &Work) -> String {
    let Log { edition, seed, passed, lines, .. } = Log::of(work);
    let line = |line: TimedInput| {
        let bare = TimedInput { bindings: None, continues: false, ..line };
        serde_json::to_string(&bare).unwrap_or_default()
    };
    let numbers = [edition.unwrap_or(0), seed, passed.into()].map(|number| number.to_string());
    let parts = Vec::from_iter(numbers.into_iter().chain(lines.into_iter().map(line)));
    digest(parts.iter().map(String::as_str))
}
