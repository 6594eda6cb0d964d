//! A teacher's course that takes the place of ours: it came with the document, or by a link.
//!
//! It is chosen once, when the page starts. Its lessons are kept under their course's name, so they
//! meet neither ours nor another teacher's.

use crate::platform::{dom, frame, location};
use crate::storage;
use crate::storage::rule::Summary;
use lesson::format::bundle::{Bundle, LINK, META, file_name, kept_as};
use lesson::format::course::FILE;
use lesson::format::skim::Skimmed;
use lesson::work::WorkError;
use lesson::{Course, Lesson};
use std::sync::OnceLock;
use wire::lessons::Listed;

static OWN: OnceLock<Own> = OnceLock::new();

/// A teacher's course.
#[derive(Debug)]
pub(crate) struct Own {
    /// The course, which names its own lessons by their slots.
    pub(crate) course: Course,
    /// Its own lessons with their texts.
    pub(crate) lessons: Vec<(Listed, String)>,
    /// The name of each own lesson's file, and the name under which the lesson is kept.
    names: Vec<(String, String)>,
    /// It came by a link, so the learner can leave it.
    pub(crate) can_leave: bool,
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
        OWN.get_or_init(|| Own { can_leave, ..Own::of(&bundle) });
    }
    brought.map(drop)
}

/// Forgets the course of a link. The work that was done in it stays.
pub(crate) fn leave() {
    storage::set_setting(&setting(), "");
    location::replace(&location::base(), &wasm_bindgen::JsValue::NULL);
    dom::reload();
}

/// The name that the open course has for the lesson of an attempt, if that was done in the same
/// file under another title, or in the file alone. In a learning platform a new title is meant to
/// be a new activity.
pub(crate) fn name_here(attempt: &Summary) -> Option<&'static str> {
    let own = get().filter(|_| frame::can_be_shared() && attempt.note.standing.is_own())?;
    let file = Some(attempt.slot.file()).filter(|file| super::find(file).is_none())?;
    let title = kept_as(&own.course.title, "");
    let title = title.trim_end_matches(&kept_as("", ""));
    let is_its_lesson = |(listed, text): &&(Listed, String)| {
        let has_other_title =
            listed.file.strip_prefix(title).is_some_and(|end| file.ends_with(end));
        (has_other_title || own.kept_name(file) == Some(listed.file))
            && Lesson::header(text).id == attempt.id
    };
    own.lessons.iter().find(is_its_lesson).map(|(listed, _)| listed.file)
}

impl Own {
    /// The name under which the lesson of one of her files is kept.
    pub(super) fn kept_name(&self, file: &str) -> Option<&str> {
        let file = file_name(file);
        let (_, kept) = self.names.iter().find(|(name, _)| name.eq_ignore_ascii_case(&file))?;
        Some(kept)
    }

    fn of(bundle: &Bundle) -> Self {
        let (mut course, _) = Course::read(FILE, &bundle.course, &|_| true);
        let mut lessons: Vec<(Listed, String)> = Vec::new();
        let mut names = Vec::new();
        let units = course.units.iter_mut().flat_map(|unit| &mut unit.lessons);
        let routes = course.routes.iter_mut();
        for file in units.chain(routes.flat_map(|it| it.further.iter_mut().chain([&mut it.first])))
        {
            let Some(text) = bundle.text(file) else { continue };
            let name = file_name(file);
            *file = kept_as(&course.title, file);
            names.push((name, file.clone()));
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
        let lessons = vec![("a.v1.md".to_owned(), author::skeleton("a", "Três"))];
        let own = Own::of(&Bundle { course: course.into(), lessons });
        assert!(own.course.lessons().eq(["redes-2--aulas-a-v1.md", "replicas-e-scale.md"]));
        assert!(own.course.routes[0].files().eq(["jobs.md", "redes-2--aulas-a-v1.md"]));
        assert_eq!((own.lessons[0].0.title(), own.lessons[0].0.steps), ("Três", 1));
    }
}
