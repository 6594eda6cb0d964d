//! Checks a teacher's course, and makes of the page's own files what she hands out.

use super::hand_out;
use crate::host;
use authoring::archive::Packer;
use authoring::site::{self, Files, Host, Site};
use authoring::{publish, scorm};
use gloo_timers::future::TimeoutFuture;
use lesson::format::bundle::Bundle;
use lesson::format::course::FILE;
use lesson::{Course, Lesson, Severity};
use locale::{Language, say};
use web_common::browser::{file_of_page, files_of_page};
use web_common::lessons;
use wire::{Built, FromWorker, Notice, Way};

/// The simulator answers the page after it has packed so many bytes, or it would count as stuck.
const AT_ONCE: usize = 200_000;

/// Tells what is found in a course, and hands it out in a way if it has no error.
pub(crate) fn build(own: &Bundle, way: Option<Way>) {
    let (students, findings) = publish::for_students(own, &lessons::known);
    let students = findings.iter().all(|it| it.severity == Severity::Warning).then_some(students);
    let (packages, parts): (_, Vec<_>) = packages(students.as_ref()).into_iter().unzip();
    let mut built = Built { findings, packages, ..Built::default() };
    built.students_lessons.extend(students.iter().flat_map(|course| course.lessons.clone()));
    let chosen = if let Some(Way::Scorm(k)) = way { parts.into_iter().nth(k) } else { students };
    let Some((way, course)) = way.zip(chosen) else { return host::tell(FromWorker::Built(built)) };
    let mut lessons = own.lessons.clone();
    lessons.retain(|(file, _)| course.text(file).is_some());
    wasm_bindgen_futures::spawn_local(async move {
        for (file, text) in &lessons {
            built.findings.extend(hand_out::errors(file, text).await);
        }
        if built.findings.iter().any(|it| it.severity == Severity::Error) {
            return host::tell(FromWorker::Built(built));
        }
        built.handed_out = lessons.into_iter().map(|(_, text)| text).collect();
        match way {
            Way::Link => built.link = Some(course.to_link()),
            // Only the page can fetch itself where it is one document already.
            Way::File => host::tell(FromWorker::OneFile(course.to_link())),
            Way::Folder => offer(say!("page.file.course-folder"), &course, Host::Web).await,
            Way::Scorm(_) => offer(scorm::file_name(&course), &course, Host::Platform).await,
        }
        host::tell(FromWorker::Built(built));
    });
}

/// What can become a SCORM package, with its label: her course, its routes and its lessons, and
/// our routes.
fn packages(students: Option<&Bundle>) -> Vec<(String, Bundle)> {
    let mut all = Vec::new();
    if let Some(students) = students {
        let (course, _) = Course::read(FILE, &students.course, &|_| true);
        all.push((say!("scorm.of-course", title = course.title), students.clone()));
        for route in &course.routes {
            let part = publish::of_route(students, &course, route);
            all.push((say!("scorm.of-route", title = route.label), part));
        }
        for file in course.lessons() {
            let ours = || lessons::ours(file).map_or(file, |it| it.title()).to_owned();
            let title = students.text(file).map_or_else(ours, |text| Lesson::header(text).title);
            all.push((say!("scorm.of-lesson", title), publish::of_lesson(students, &title, file)));
        }
    }
    let ours = Course::ours(Language::reader());
    for route in &ours.routes {
        let part = publish::of_route(&Bundle::default(), ours, route);
        all.push((say!("scorm.of-our-route", title = route.label), part));
    }
    all
}

async fn offer(name: String, course: &Bundle, to: Host) {
    if let Err(reason) = hand_out(name, course, to).await {
        host::tell(FromWorker::Notice(Notice::Plain(say!("page.build.no-site", reason))));
    }
}

async fn hand_out(name: String, course: &Bundle, to: Host) -> Result<(), String> {
    let files = with_course(course, to).await?;
    let warning = match to {
        Host::Platform => scorm::exam_warning(&files, course)?,
        Host::Web => None,
    };
    host::tell(FromWorker::Archive(name, archive(files).await?));
    if let Some(warning) = warning {
        host::tell(FromWorker::Notice(Notice::Plain(warning)));
    }
    Ok(())
}

/// The page's files, whose document holds the course.
async fn with_course(course: &Bundle, to: Host) -> Result<Files, String> {
    let site = Site::read(&file_of_page(site::LIST).await?)?;
    let mut files = Files::new();
    while let paths = site.lacking(&files, course, to)
        && !paths.is_empty()
    {
        let addresses: Vec<String> = paths.iter().map(|path| as_published(path)).collect();
        files.extend(paths.into_iter().zip(files_of_page(&addresses).await?));
    }
    site.with_course(files, course, to)
}

/// The address at which `web/sw.js` gives a file exactly as this build has it, and not unpacked.
fn as_published(path: &str) -> String {
    path.replace('%', "%25") + "?published"
}

async fn archive(files: Files) -> Result<Vec<u8>, String> {
    let mut packer = Packer::default();
    let mut packed = 0;
    for (path, bytes) in files {
        packer.add(&path, &bytes)?;
        packed += bytes.len();
        if packed > AT_ONCE {
            packed = 0;
            TimeoutFuture::new(0).await;
        }
    }
    packer.finish()
}
