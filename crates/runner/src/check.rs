//! `enxame check`: reads, lints and proves lesson files, compares translations, and prints every
//! finding with its place.

use crate::progress::ProgressLine;
use crate::report::{Format, Report};
use crate::teach::{attached, is_namesake, read};
use crate::words::{self, Translation};
use crate::{bounded, course_file};
use anyhow::{Context, Result, ensure};
use authoring::validation::{Extent, Validator};
use authoring::{lint, name_collision, routes, translation};
use lesson::explanations::common;
use lesson::format::course::{self, Course};
use lesson::format::path::from_link;
use lesson::format::saved;
use lesson::{Diagnostic, Lesson, Position, Severity};
use locale::say;
use rayon::prelude::*;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// Checks files, and every `.md` with an `id` under folders. Whether no error was found.
///
/// # Errors
/// When a path cannot be read or names no lesson at all.
pub fn run(
    out: &mut impl Write,
    format: Format,
    paths: &[PathBuf],
    extent: Extent,
) -> Result<bool> {
    let mut files = Vec::new();
    for path in paths {
        let is_missing = matches!(path.try_exists(), Ok(false));
        ensure!(!is_missing, say!("enxame.error.no-path", path = path.display()));
        collect(path, true, &mut files)?;
    }
    files.sort();
    ensure!(!files.is_empty(), say!("enxame.error.no-lesson-files", paths = format!("{paths:?}")));
    // One validation may take a hundred times as long as another, so each is a job of its own.
    let checked =
        files.par_iter().with_max_len(1).map(|(file, text)| match words::original_of(file) {
            Some(_) => Translation::read(file).map(|words| checked_words(&words)),
            None => Ok(checked_while(file, text, extent, &|| true)),
        });
    let checked: Vec<_> = checked.collect();
    let mut report = Report::new(out, format);
    let mut good = true;
    for ((file, text), checked) in files.iter().zip(checked) {
        let mut checked = checked?;
        let found = &mut checked.findings;
        found.extend(same_id(file, text, &files));
        // A translation that is checked itself names its own stale passages.
        for words in words::files_of(file).iter().filter(|it| files.iter().all(|f| f.0 != **it)) {
            found.extend(Translation::read(words)?.findings());
        }
        good &= checked.print(&mut report, file)?;
    }
    report.end()?;
    Ok(good)
}

/// The result of checking one file.
pub(crate) struct Checked {
    pub(crate) findings: Vec<Diagnostic>,
    /// What was done with the file.
    summary: String,
}

impl Checked {
    /// Prints the findings, and the summary if none is an error. Whether that is so.
    pub(crate) fn print(&self, report: &mut Report<impl Write>, file: &Path) -> Result<bool> {
        self.findings.iter().try_for_each(|finding| report.finding(finding))?;
        let has_passed = self.findings.iter().all(|finding| finding.severity != Severity::Error);
        if has_passed {
            report.remark(&format!("{}: {}", file.display(), self.summary))?;
        }
        Ok(has_passed)
    }
}

/// Checks the file that a translation's words make of their original.
fn checked_words(words: &Translation) -> Checked {
    let translated = words.translated();
    let Checked { findings, summary } =
        match words.original.extension().is_some_and(|it| it == "svg") {
            true => Checked { findings: Vec::new(), summary: say!("enxame.check.drawing") },
            false => {
                checked_while(&words.whole_file(), &translated.text, Extent::Translation, &|| true)
            }
        };
    let found = findings.into_iter().map(|it| words.placed(&translated, it));
    Checked { findings: words.findings().into_iter().chain(found).collect(), summary }
}

/// Checks a file. The validation stops early, and is then incomplete, once it is no longer wanted.
pub(crate) fn checked_while(
    file: &Path,
    text: &str,
    extent: Extent,
    is_wanted: &dyn Fn() -> bool,
) -> Checked {
    let name = file.display().to_string();
    let is_course = course_file::is_course(file)
        || words::of_whole(file)
            .is_some_and(|words| words.with_extension("md").ends_with(course::FILE));
    let (mut found, done) = if common::is_common(&name) {
        let (rules, found) = common::read(&name, text);
        (found, say!("enxame.check.common-rules", count = rules.len()))
    } else if is_course {
        let exists = |lesson: &str| {
            let is_ours = ::course::lessons().any(|(ours, _)| ours == lesson);
            is_ours || file.with_file_name(from_link(lesson)).is_file()
        };
        let (course, mut found) = Course::read(&name, text, &exists);
        // A translation has the routes of its original.
        if course_file::is_course(file) {
            let text_of = |lesson: &str| {
                let own = read(&file.with_file_name(from_link(lesson))).ok();
                own.or_else(|| ::course::text(lesson).map(str::to_owned))
            };
            found.extend(routes::review(&name, text, &text_of));
            found.extend(course_file::omitted(file, &course));
        }
        (found, say!("enxame.check.course", count = course.lessons().count()))
    } else {
        let text = &attached(file, text);
        let (lesson, mut found) = lint::review(&name, text, &|id| is_beside(file, id));
        if lesson.is_student_edition {
            return Checked { findings: found, summary: say!("enxame.check.students") };
        }
        if lint::is_playable(&found) {
            let proven = validate(&name, &lesson, extent, is_wanted);
            found = lint::with_validation(&found, &proven);
        }
        found.extend(lint::unattached(&name, text));
        if is_namesake(&format!("{}.md", lesson.id), text) {
            found.extend(name_collision::warning(&name, text));
        }
        let lucky = found.iter().any(|found| found.code == "W213");
        let proven = say!("enxame.check.proven", count = lesson.steps.len());
        (found, if lucky { say!("enxame.check.lucky") } else { proven })
    };
    found.extend(translated(file, text));
    Checked { findings: found, summary: done }
}

/// Validates a lesson, and shows on a terminal how far that is.
fn validate(
    name: &str,
    lesson: &Lesson,
    extent: Extent,
    is_wanted: &dyn Fn() -> bool,
) -> Vec<Diagnostic> {
    let mut validator = Validator::new(name, lesson, extent);
    let (line, steps) = (ProgressLine::new(), lesson.steps.len());
    for step in 1.. {
        line.show(&say!("enxame.check.progress", id = lesson.id, step = steps.min(step), steps));
        if !is_wanted() || !validator.step() {
            break;
        }
    }
    validator.found().to_vec()
}

/// The line and the value of a lesson's `id`.
fn id(text: &str) -> Option<(u32, String)> {
    lesson_text::header::find(text, "id")
}

/// Only a translation shares the `id` of a lesson in its folder.
fn same_id(file: &Path, text: &str, files: &[(PathBuf, String)]) -> Option<Diagnostic> {
    let own = |file: &Path, text: &str| {
        translation::source_of(text).is_none() && words::of_whole(file).is_none()
    };
    let (line, name) = id(text).filter(|_| own(file, text))?;
    let mut earlier = files.iter().take_while(|(other, _)| other != file);
    let (other, _) = earlier.find(|(other, text)| {
        other.parent() == file.parent()
            && id(text).is_some_and(|id| id.1 == name)
            && own(other, text)
    })?;
    Some(Diagnostic {
        file: file.display().to_string(),
        place: Position::of(line),
        severity: Severity::Warning,
        code: "W407",
        message: say!("enxame.check.same-id", name, other = other.display()),
        help: say!("enxame.check.same-id.help"),
    })
}

/// Whether a lesson or file lies beside a lesson: by its file's name, or by the lesson's `id`. Our
/// lessons lie beside any.
fn is_beside(file: &Path, name: &str) -> bool {
    let folder = file.parent().unwrap_or(Path::new(""));
    let has_id = |path: &Path| {
        let text = course_file::is_markdown(path).then(|| read(path).ok()).flatten();
        text.is_some_and(|text| id(&text).is_some_and(|(_, id)| id == name))
    };
    let entries = || fs::read_dir(if folder == Path::new("") { Path::new(".") } else { folder });
    folder.join(name).exists()
        || ::course::text(&format!("{}.md", name.trim_end_matches(".md"))).is_some()
        || folder.join(format!("{name}.md")).exists()
        || entries().is_ok_and(|entries| entries.flatten().any(|entry| has_id(&entry.path())))
}

/// What a translation that is a whole file has otherwise than the file that it names;
/// `comum.en.md` names none.
fn translated(file: &Path, text: &str) -> Vec<Diagnostic> {
    let name = file.display().to_string();
    let is_copy = !name.ends_with("comum.md") && words::of_whole(file).is_none();
    let common = is_copy && common::is_common(&name);
    let of_common = common.then(|| ("comum.md".to_owned(), String::new(), 1));
    let Some((source, stamp, line)) = translation::source_of(text).or(of_common) else {
        return Vec::new();
    };
    let finding = |severity, code, message, help| {
        let (file, place) = (name.clone(), Position { line, column: 1 });
        Diagnostic { file, place, severity, code, message, help }
    };
    let path = file.with_file_name(&source);
    let Ok(original) = read(&path) else {
        let message = say!("enxame.check.no-original", source);
        return vec![finding(Severity::Error, "E122", message, String::new())];
    };
    let mut found = translation::compare((&source, &original), (&name, text));
    let now = lesson_text::stamp(&original);
    if !common && stamp != now {
        let message = say!("enxame.check.original-changed", source);
        let help = say!("enxame.check.original-changed.help", source, now);
        found.push(finding(Severity::Warning, "W406", message, help));
    }
    found
}

/// A named file counts whatever it holds; in a folder only lessons, courses, common rules and
/// their translations do.
fn collect(path: &Path, named: bool, files: &mut Vec<(PathBuf, String)>) -> Result<()> {
    if path.is_dir() {
        let below = bounded::files_below(path).with_context(|| path.display().to_string())?;
        // Former texts stay as they were released; the works done in them are their test.
        let is_former = |file: &&PathBuf| {
            file.strip_prefix(path).is_ok_and(|inside| inside.iter().any(|part| part == "edicoes"))
        };
        let mut current = below.iter().filter(|file| !is_former(file));
        return current.try_for_each(|file| collect(file, false, files));
    }
    let is_words = words::original_of(path).is_some();
    if !named && !is_words && !course_file::is_markdown(path) {
        return Ok(());
    }
    let text = read(path)?;
    if named
        || is_words
        || id(&text).is_some()
        || saved::is_lesson(&text)
        || course_file::is_course(path)
        || common::is_common(&path.display().to_string())
    {
        files.push((path.to_owned(), text));
    }
    Ok(())
}
