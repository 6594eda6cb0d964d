//! What a SCORM 1.2 package has beside the page: its manifest, the document that a platform opens,
//! and the plan from which `web/scorm/scorm.js` counts the score.

use crate::paper::html::escaped;
use crate::site::{Files, text};
use lesson::format::bundle::{Bundle, kept_as};
use lesson::format::course::FILE;
use lesson::{Course, Lesson};
use locale::{Tongue, say};
use serde::Serialize;

const LAUNCH: &str = "scorm.html";
const SCRIPT: &str = "scorm.js";

/// The most characters that the manifest's schema allows in a title.
const TITLE: usize = 200;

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
}

/// The page's document, which takes its storage from the package before its own scripts run.
pub(crate) fn framed(index: &str) -> String {
    let alone = escaped(&say!("scorm.alone"));
    let script = format!("<script src=\"scorm-frame.js\" data-alone=\"{alone}\"></script><script");
    index.replacen("<script", &script, 1)
}

/// Makes a package of the page's files.
pub(crate) fn complete(files: &mut Files, own: &Bundle) -> Result<(), String> {
    text(files, SCRIPT)?;
    let (course, _) = Course::read(FILE, &own.course, &|_| true);
    let mut lessons = Vec::new();
    for file in course.lessons() {
        let (kept, source) = match own.text(file) {
            Some(source) => (kept_as(&course.title, file), source),
            None => {
                let original = Tongue::of_file(file).0;
                let today = [course::successor(original.trim_end_matches(".md")), ".md"].concat();
                let source = text(files, &["lessons/", &today].concat())?;
                (today, source)
            }
        };
        let Lesson { steps, exam, .. } = Lesson::read(file, source).0;
        let ours = own.text(file).is_none();
        lessons.push(Planned { file: kept, steps: steps.len(), exam: exam.is_some(), ours });
    }
    let id = format!("enxame-{:x}", share::fnv(course.title.as_bytes()));
    let title: String = course.title.chars().filter(|it| !it.is_control()).take(TITLE).collect();
    let title = escaped(if title.is_empty() { "Enxame" } else { &title });
    files.push((LAUNCH.into(), launch(&title, &Plan { id: &id, lessons }).into()));
    files.insert(0, ("imsmanifest.xml".into(), manifest(&id, &title, files).into()));
    Ok(())
}

/// The sentence in this document stays only where its script cannot run.
fn launch(title: &str, plan: &Plan) -> String {
    let plan = escaped(&serde_json::to_string(plan).unwrap_or_default());
    let (tag, waiting) = (Tongue::reader().tag(), escaped(&say!("scorm.no-script")));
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
    let href = |path: &str| escaped(&path.replace('%', "%25").replace(' ', "%20"));
    let files: String =
        files.iter().map(|(path, _)| format!("<file href=\"{}\"/>\n", href(path))).collect();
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
