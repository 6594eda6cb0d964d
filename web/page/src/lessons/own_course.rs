//! A teacher's course that takes the place of ours: it came with the document, or by a link.
//!
//! It is chosen once, when the page starts. Its lessons are kept under their course's name, so they
//! meet neither ours nor another teacher's. One that the student has begun by its own link or file
//! keeps the name that it got then, and one whose name another lesson has had gets a new one.

use crate::platform::{dom, frame, location};
use crate::storage::rule::Summary;
use crate::storage::{self, Seat};
use authoring::identity::Label;
use lesson::format::bundle::{Bundle, LINK, META, file_name, kept_as};
use lesson::format::course::FILE;
use lesson::format::link::WorkError;
use lesson::format::skim::Skimmed;
use lesson::{Course, Lesson, work};
use std::sync::OnceLock;
use web_common::lessons::Listed;

static OWN: OnceLock<Own> = OnceLock::new();

/// A teacher's course.
#[derive(Debug)]
pub(crate) struct Own {
    /// The course, which names its own lessons by their slots.
    pub(crate) course: Course,
    /// Its own lessons with their texts.
    pub(crate) lessons: Vec<(Listed, String)>,
    names: Vec<Names>,
    /// It came by a link, so the learner can leave it.
    pub(crate) can_leave: bool,
}

/// The names of one of the teacher's lessons.
#[derive(Debug)]
struct Names {
    /// That of her file.
    file: String,
    /// The one that it has in this course, in any browser.
    in_course: String,
    /// The one under which this student's attempts are kept.
    kept: String,
}

/// The teacher's course, if the page has one.
pub(crate) fn get() -> Option<&'static Own> {
    OWN.get()
}

/// The setting that keeps a course's link. Pages on one host share their storage.
fn setting() -> String {
    ["course ", &location::base()].concat()
}

/// Takes the course of the address, or the one that an address brought before, or the document's.
pub(crate) fn choose() -> Result<(), WorkError> {
    let asked = location::take(&[LINK]);
    let asked = asked.as_deref().and_then(|link| link.split('&').next());
    let brought = asked.map(Bundle::from_link).transpose();
    if let (Ok(_), Some(link)) = (&brought, asked) {
        storage::set_setting(&setting(), link);
    }
    let read = |link: Option<String>| Bundle::from_link(&link?).ok();
    let linked = brought.clone().unwrap_or_default().or_else(|| read(storage::setting(&setting())));
    let can_leave = linked.is_some();
    if let Some(bundle) = linked.or_else(|| read(dom::meta(META))) {
        // A learning platform scores the lessons by their names in the course.
        let seat = frame::can_be_shared().then(Seat::present);
        OWN.get_or_init(|| Own { can_leave, ..Own::of(&bundle, seat) });
    }
    brought.map(drop)
}

/// Forgets the course of a link. The work that was done in it stays.
pub(crate) fn leave() {
    storage::set_setting(&setting(), "");
    location::replace(&location::base(), &wasm_bindgen::JsValue::NULL);
    dom::reload();
}

/// The name that the open course has for the lesson of an attempt, if that was done in another
/// course or by itself. In a learning platform a new title is meant to be a new activity.
pub(crate) fn name_here(attempt: &Summary) -> Option<&'static str> {
    let is_elsewhere = super::find(attempt.slot.file()).is_none();
    if !is_elsewhere || !frame::can_be_shared() || !attempt.note.standing.is_own() {
        return None;
    }
    kept_name_of(&attempt.label, attempt.is_exam)
}

/// The name under which the open course keeps a lesson, if it has one with this label.
pub(crate) fn kept_name_of(label: &Label, is_exam: bool) -> Option<&'static str> {
    let is_it = |(_, text): &&(Listed, String)| {
        let header = Lesson::header(text);
        header.id == label.id && header.is_exam() == is_exam && Label::of(text) == *label
    };
    get()?.lessons.iter().find(is_it).map(|(listed, _)| listed.file)
}

/// The name for work that comes from outside as `file`. A learning platform scores whatever is kept
/// under a lesson's name, so there work in another text is kept apart (`scorm-texts.js`).
pub(crate) fn name_for_text(file: &str, edition: Option<u64>) -> String {
    let scored = super::of_teacher(file).filter(|_| !frame::can_be_shared());
    match scored.zip(edition) {
        Some(((_, text), other)) if work::edition(text) != other => format!("text-{other}.md"),
        Some(_) | None => file.to_owned(),
    }
}

/// The name by which any browser in this course finds the lesson that is kept under `kept`.
pub(crate) fn name_in_course(kept: &str) -> &str {
    let names = get().and_then(|own| own.names.iter().find(|names| names.kept == kept));
    names.map_or(kept, |names| &names.in_course)
}

/// The opposite of [`name_in_course`].
pub(crate) fn kept_name(in_course: &str) -> &str {
    let names = get().and_then(|own| own.names.iter().find(|names| names.in_course == in_course));
    names.map_or(in_course, |names| &names.kept)
}

impl Own {
    /// The name under which the lesson of one of her files is kept.
    pub(super) fn kept_name(&self, file: &str) -> Option<&str> {
        let file = file_name(file);
        let is_it =
            |names: &&Names| names.file.eq_ignore_ascii_case(&file) || names.in_course == file;
        self.names.iter().find(is_it).map(|names| names.kept.as_str())
    }

    /// `seat` holds the attempts that may have been begun outside the course.
    fn of(bundle: &Bundle, seat: Option<Seat>) -> Self {
        let (mut course, _) = Course::read(FILE, &bundle.course, &|_| true);
        let mut lessons: Vec<(Listed, String)> = Vec::new();
        let mut names: Vec<Names> = Vec::new();
        let units = course.units.iter_mut().flat_map(|unit| &mut unit.lessons);
        let routes = course.routes.iter_mut();
        for file in units.chain(routes.flat_map(|it| it.further.iter_mut().chain([&mut it.first])))
        {
            let Some(text) = bundle.text(file) else { continue };
            let (name, in_course) = (file_name(file), kept_as(&course.title, file));
            let is_free = |loose: &String| {
                names.iter().all(|other| other.kept != *loose || other.in_course == in_course)
            };
            let loose = seat.and_then(|seat| seat.loose_name_of(&in_course, text)).filter(is_free);
            *file = loose.unwrap_or_else(|| in_course.clone());
            names.push(Names { file: name, in_course, kept: file.clone() });
            if lessons.iter().all(|(listed, _)| listed.file != file) {
                lessons.push((Listed::of(file, &Skimmed::of(text)), text.to_owned()));
            }
        }
        Self { course, lessons, names, can_leave: false }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn own_lessons_are_kept_under_the_name_of_their_course() {
        let course = "# Redes 2\n- [R](jobs.md)\n  - [A](aulas/a.v1.md)\n\
                      ## Um\n- [A](aulas/a.v1.md)\n- [N](replicas-e-scale.md)\n";
        let lessons = vec![("a.v1.md".to_owned(), test_support::one_step_lesson("a", "Três"))];
        let own = Own::of(&Bundle { course: course.into(), lessons }, None);
        assert!(own.course.lessons().eq(["redes-2--aulas-a-v1.md", "replicas-e-scale.md"]));
        assert!(own.course.routes[0].files().eq(["jobs.md", "redes-2--aulas-a-v1.md"]));
        assert_eq!((own.lessons[0].0.title(), own.lessons[0].0.steps), ("Três", 1));
    }
}
