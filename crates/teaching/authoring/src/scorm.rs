//! What a SCORM 1.2 package has beside the page: its manifest, the document that a platform opens,
//! and the plan from which `web/scorm/scorm.js` counts the score.
//!
//! Only that document runs the scripts of `web/scorm`. It holds the page in a frame, and lends it a
//! storage for each student. The page itself only reads `data-lessons` and `data-named`. In the
//! tests `tests/page/e2e/src/moodle.js` stands in for Moodle.

use crate::printout::html::escaped;
use crate::site::{Files, INDEX, file_today, text};
use lesson::format::bundle::{Bundle, kept_as};
use lesson::format::course::FILE;
use lesson::format::path::to_link;
use lesson::{Course, Lesson};
use locale::{Language, say};
use serde::Serialize;

const LAUNCH: &str = "scorm.html";
const SCRIPT: &str = "scorm.js";

/// The most characters that the manifest's schema allows in a title.
const TITLE: usize = 200;

/// The most characters of a title in the name of a file.
const TITLE_IN_NAME: usize = 50;

#[derive(Serialize)]
struct Plan<'p> {
    /// It follows from the title alone, so students keep their work when a package is replaced.
    id: &'p str,
    lessons: Vec<Planned>,
}

#[derive(Serialize)]
struct Planned {
    /// The name under which the page keeps the lesson's work and progress.
    file: String,
    steps: usize,
    exam: bool,
    ours: bool,
    /// The text of a teacher's lesson, which its work gets back at another computer.
    text: Option<String>,
}

/// The page's document, which takes its storage from the package before its own scripts run.
fn framed(index: &str) -> String {
    let alone = escaped(&say!("scorm.alone"));
    let script = format!("<script src=\"scorm-frame.js\" data-alone=\"{alone}\"></script><script");
    index.replacen("<script", &script, 1)
}

/// The name of a course's package. The repository of `enxame init` ignores such names.
#[must_use]
pub fn file_name(own: &Bundle) -> String {
    let (course, _) = Course::read(FILE, &own.course, &|_| true);
    let title: String = course.title.to_lowercase().chars().take(TITLE_IN_NAME).collect();
    let mut words = vec!["scorm"];
    words.extend(title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()));
    words.join("-") + ".zip"
}

/// What the teacher must know about the gradebook, if the package of these files has an exam.
///
/// # Errors
/// When the files lack a lesson of the course.
pub fn exam_warning(files: &Files, own: &Bundle) -> Result<Option<String>, String> {
    let (course, _) = Course::read(FILE, &own.course, &|_| true);
    let lessons = planned(files, own, &course)?;
    Ok(match lessons.iter().filter(|lesson| lesson.exam).count() {
        0 => None,
        exams if exams == lessons.len() => Some(say!("scorm.only-exams")),
        _ => Some(say!("scorm.some-exams")),
    })
}

fn planned(files: &Files, own: &Bundle, course: &Course) -> Result<Vec<Planned>, String> {
    let mut lessons = Vec::new();
    for file in course.lessons() {
        let (kept, source) = match own.text(file) {
            Some(source) => (kept_as(&course.title, file), source),
            None => {
                let today = file_today(file);
                let source = text(files, &["lessons/", &today].concat())?;
                (today, source)
            }
        };
        let (lesson, _) = Lesson::read(file, source);
        let text = own.text(file).map(str::to_owned);
        let ours = text.is_none();
        let (steps, exam) = (lesson.steps.len(), lesson.is_exam());
        lessons.push(Planned { file: kept, steps, exam, ours, text });
    }
    Ok(lessons)
}

/// Makes a package of the page's document and its other files.
pub(crate) fn complete(files: &mut Files, index: &str, own: &Bundle) -> Result<(), String> {
    text(files, SCRIPT)?;
    files.push((INDEX.into(), framed(index).into()));
    let (course, _) = Course::read(FILE, &own.course, &|_| true);
    let lessons = planned(files, own, &course)?;
    let id = format!("enxame-{:x}", support::fnv(course.title.as_bytes()));
    let title: String = course.title.chars().filter(|it| !it.is_control()).take(TITLE).collect();
    let title = escaped(if title.is_empty() { "Enxame" } else { &title });
    files.push((LAUNCH.into(), launch(&title, &Plan { id: &id, lessons }).into()));
    files.insert(0, ("imsmanifest.xml".into(), manifest(&id, &title, files).into()));
    Ok(())
}

/// The sentence in this document stays only where its script cannot run.
fn launch(title: &str, plan: &Plan) -> String {
    let plan = escaped(&serde_json::to_string(plan).unwrap_or_default());
    let (tag, waiting) = (Language::reader().tag(), escaped(&say!("scorm.no-script")));
    format!(
        r#"<!doctype html>
<html lang="{tag}" data-plan="{plan}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title}</title>
<link rel="stylesheet" href="scorm.css">
<script type="module" src="{SCRIPT}"></script>
<div role="status"><p data-topic="start">{waiting}</p></div>
</html>
"#
    )
}

fn manifest(id: &str, title: &str, files: &Files) -> String {
    let files: String =
        files.iter().map(|(path, _)| format!("<file href=\"{}\"/>\n", to_link(path))).collect();
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="{id}" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
 xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
<metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
<organizations default="course"><organization identifier="course">
<title>{title}</title>
<item identifier="lab" identifierref="page"><title>{title}</title></item>
</organization></organizations>
<resources><resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="{LAUNCH}">
{files}</resource></resources>
</manifest>
"#
    )
}
