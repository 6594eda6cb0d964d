//! Reads the teacher's lessons and a class's files into a [`Class`].

use super::Options;
use crate::bounded::{self, MAX_ARCHIVE_MB, MAX_TEXT_MB};
use crate::course_file;
use crate::teach::{parse_lesson, read};
use crate::words::{self, Translation};
use anyhow::{Context, Result, ensure};
use grading::{Class, MoodleSheet, OwnFile, Role, has_ending, is_visible, may_hold_work};
use lesson::Course;
use lesson::format::course::{self, Route};
use lesson::format::encoding::decode_lossy;
use lesson::format::encoding::{FIRST_BYTES, is_binary};
use lesson::format::path::from_link;
use locale::say;
use std::collections::BTreeSet;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

impl Options {
    pub(super) fn class(&self) -> Result<Class> {
        let mut class = Class::default();
        let mut taken =
            BTreeSet::from_iter(self.decide.file().and_then(|it| it.canonicalize().ok()));
        let mut is_new = |file: &Path| taken.insert(file.canonicalize().unwrap_or(file.to_owned()));
        let mut own = Vec::new();
        for file in self.current.iter().filter(|file| is_new(file)) {
            let (name, text) = (file.display().to_string(), read(file)?);
            parse_lesson(&name, &text)?;
            own.push(OwnFile { role: Role::Current, ..OwnFile::new(&name, &text) });
        }
        for file in self.own_files()?.iter().filter(|file| is_new(file)) {
            own.extend(with_translations(file)?);
        }
        class.set_own_files(own);
        for file in submitted_files(&self.paths)?.iter().filter(|file| is_new(file)) {
            if self.is_earlier_output(file) {
                continue;
            }
            let bytes = needed_bytes(file).map_err(|error| why_unread(&error));
            class.add(&file.display().to_string(), bytes.as_deref().map_err(String::as_str));
        }
        let paths = format!("{:?}", self.paths);
        ensure!(!class.is_empty(), say!("enxame.error.no-work-files", paths));
        class.set_certificate(self.verify.clone());
        Ok(class)
    }

    /// The lessons and the course in `--lessons`, and the lessons to which that course links.
    fn own_files(&self) -> Result<Vec<PathBuf>> {
        let usual = [PathBuf::from("lessons")];
        let given =
            if self.lessons.is_empty() && usual[0].is_dir() { &usual } else { &*self.lessons };
        let mut files = Vec::new();
        for path in given {
            if path.is_file() {
                files.push(path.clone());
                continue;
            }
            let entries = fs::read_dir(path).with_context(|| path.display().to_string())?;
            let mut inside = Vec::from_iter(entries.flatten().map(|entry| entry.path()));
            inside.retain(|file| is_teaching_file(&file.to_string_lossy()));
            inside.sort();
            files.extend(inside);
        }
        for file in files.clone().iter().filter(|file| course_file::is_course(file)) {
            let (course, _) = Course::read(course::FILE, &read(file)?, &|_| true);
            let links = course.lessons().chain(course.routes.iter().flat_map(Route::files));
            files.extend(
                links.map(|it| file.with_file_name(from_link(it))).filter(|it| it.is_file()),
            );
        }
        Ok(files)
    }

    /// Whether a file that lies among the submissions is a report or a sheet of an earlier run.
    fn is_earlier_output(&self, file: &Path) -> bool {
        let resolved = file.canonicalize().ok();
        let is_output =
            |output: &Path| resolved.is_some() && output.canonicalize().ok() == resolved;
        let name = file.to_string_lossy();
        let text = || decode_lossy(&bounded::peek(file, MAX_TEXT_MB).unwrap_or_default());
        let is_sheet = || MoodleSheet::is_sheet(&text());
        !self.paths.iter().any(|named| named == file)
            && (self.to.file().is_some_and(is_output) || has_ending(&name, "csv") && is_sheet())
            && !has_ending(&name, "zip")
            && !grading::is_work(&text())
    }
}

fn is_teaching_file(path: &str) -> bool {
    let name = Path::new(path).file_name().unwrap_or_default().to_string_lossy();
    is_visible(path) && (has_ending(path, "md") || course::is_file_name(&name))
}

/// Without one of these files, its students would get no grade or a wrong one.
fn with_translations(file: &Path) -> Result<Vec<OwnFile>> {
    let name = file.display().to_string();
    let mut files = vec![OwnFile::new(&name, &read(file)?)];
    for words in words::files_of(file) {
        let translation = Translation::read(&words)?;
        files.push(OwnFile {
            path: translation.whole_file().display().to_string(),
            text: Ok(translation.translated().text),
            role: Role::Translation(name.clone()),
        });
    }
    Ok(files)
}

fn submitted_files(paths: &[PathBuf]) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        let below = bounded::files_below(path).with_context(|| path.display().to_string())?;
        files.extend(below);
    }
    files.sort();
    Ok(files)
}

/// A whole file, or only the first bytes of a picture or a video that lies beside the works.
fn needed_bytes(path: &Path) -> io::Result<Vec<u8>> {
    let name = path.to_string_lossy();
    if !is_visible(&name) {
        return Ok(Vec::new());
    }
    if !may_hold_work(&name) {
        let mut first = Vec::new();
        fs::File::open(path)?.take(FIRST_BYTES as u64).read_to_end(&mut first)?;
        if is_binary(&first) {
            return Ok(first);
        }
    }
    bounded::read(path, if has_ending(&name, "zip") { MAX_ARCHIVE_MB } else { MAX_TEXT_MB })
}

fn why_unread(error: &io::Error) -> String {
    if error.kind() == io::ErrorKind::FileTooLarge {
        return error.to_string();
    }
    if error.kind() == io::ErrorKind::NotFound {
        return say!("enxame.grade.no-file");
    }
    say!("enxame.grade.unreadable")
}
