//! Which lessons there are, ours or a teacher's, and in which slot each one opens.
//!
//! The attempts at a lesson stand under one name, `x.md`, whatever their language. `x.en.md`
//! comes from an address or a link that names a translation.

pub(crate) mod own_course;
pub(crate) mod progress;

pub(crate) use web_common::lessons::{Listed, known, list};

use crate::platform::dom;
use crate::storage::{self, Attempts, Slot};
use course::{ENTRANCE, Topics, is_error, is_incident};
use lesson::Course;
use lesson::format::course::{Route, Unit, our_file};
use lesson::work::Head;
use locale::Language;
use web_common::lessons::{editions, file_today, ours};

/// The units in which the lessons are taken.
pub(crate) fn course() -> &'static Course {
    own_course::get().map_or_else(|| Course::ours(Language::reader()), |own| &own.course)
}

/// The lesson of a file, in whatever language: one of ours, or of the teacher's course.
pub(crate) fn find(file: &str) -> Option<&'static Listed> {
    of_teacher(file).map(|(listed, _)| listed).or_else(|| ours(file))
}

/// Whether a lesson's files stand beside the page. A teacher's site or package names the few of
/// ours that it carries.
pub(crate) fn is_carried(file: &str) -> bool {
    let Some((lesson, carried)) = ours(file).zip(dom::root("data-lessons")) else { return true };
    carried.split(' ').any(|name| name == lesson.file)
}

fn of_teacher(file: &str) -> Option<&'static (Listed, String)> {
    own_course::get()?.lessons.iter().find(|(listed, _)| listed.file == file)
}

/// The lesson that an address or a link means by a file's name. A teacher's own file comes first,
/// unless that would hide the learner's work in our lesson of the same name.
pub(crate) fn meant(file: &str) -> &str {
    let Some(hers) = own_course::get().and_then(|own| own.kept_name(file)) else { return file };
    let has_work = known(file) && storage::is_used(&place(Slot::Lesson(file.to_owned())));
    if has_work { file } else { hers }
}

/// The lessons of these files.
pub(crate) fn all_of(files: &[&str]) -> Vec<&'static Listed> {
    files.iter().filter_map(|file| find(file)).collect()
}

/// The lessons of a route of the open course.
pub(crate) fn along(route: &Route) -> Vec<&'static Listed> {
    all_of(&course().along(route))
}

/// Whether a route has an order of its own, in which this lesson stands.
pub(crate) fn is_listed_by(route: &Route, lesson: &Listed) -> bool {
    !route.further.is_empty() && along(route).contains(&lesson)
}

/// The place of the route that has a lesson which no unit has.
pub(crate) fn only_route(lesson: &Listed) -> Option<usize> {
    let mut routes = course().routes.iter();
    routes.position(|route| !is_in_course(lesson) && is_listed_by(route, lesson))
}

/// Lessons that are counted together: a unit, a route or the whole course.
#[derive(PartialEq, Eq)]
pub(crate) struct Stretch {
    pub(crate) title: &'static str,
    /// What a learner can do at its end. It may be empty.
    pub(crate) outcome: &'static str,
    pub(crate) lessons: Vec<&'static Listed>,
}

impl Stretch {
    pub(crate) fn of_unit(unit: &'static Unit) -> Self {
        let files: Vec<&str> = unit.lessons.iter().map(String::as_str).collect();
        Self { title: &unit.title, outcome: &unit.outcome, lessons: all_of(&files) }
    }

    pub(crate) fn of_route(route: &'static Route) -> Self {
        Self { title: &route.label, outcome: "", lessons: along(route) }
    }

    pub(crate) fn of_course() -> Self {
        let files: Vec<&str> = course().lessons().collect();
        Self { title: &course().title, outcome: &course().outcome, lessons: all_of(&files) }
    }
}

/// The pages of errors. They lead into our course, so a teacher's course has none.
pub(crate) fn errors() -> impl Iterator<Item = &'static Listed> {
    list().iter().filter(|it| is_error(it.file) && own_course::get().is_none())
}

/// Whether the open course lists a lesson.
pub(crate) fn is_in_course(lesson: &Listed) -> bool {
    course().unit_of(lesson.file).is_some()
}

/// Where a lesson is opened: in its present attempt, even under a former name or that of a
/// translation, or else under today's.
pub(crate) fn place(slot: Slot) -> Slot {
    let Slot::Lesson(file) = &slot else { return slot };
    let present = |file: String| {
        let attempts = Attempts::of(&file);
        attempts.claim_unsorted();
        attempts.current()
    };
    let Some(lesson) = ours(file) else { return present(file.clone()).unwrap_or(slot) };
    let named = Language::of_file(file).1;
    let names = |language: Language| lesson.files().map(move |file| language.file(file));
    let own = std::iter::once(file.clone()).chain(names(named.unwrap_or_default()));
    let translated = lesson.languages.iter().filter(|_| named.is_none()).flat_map(|it| names(*it));
    let mut kept =
        own.filter_map(present).chain(translated.filter_map(present).filter(storage::is_used));
    kept.next().unwrap_or_else(|| Slot::Lesson(file_today(file, Language::default())))
}

/// The title of the work in a slot, as the list of lessons names it.
pub(crate) fn title(language: Language, slot: &Slot) -> &str {
    match find(slot.file()) {
        Some(lesson) => lesson.title(),
        None if slot.file().is_empty() => locale::text!(language => "page.free-lab"),
        None => slot.file(),
    }
}

/// The text of a lesson that came with the reader's language, or with the teacher's course.
pub(crate) fn embedded(file: &str, language: Language) -> Option<&'static str> {
    let is_first = file_today(file, language) == Language::reader().file(ENTRANCE);
    let first = || is_first.then(|| our_file(ENTRANCE, Language::reader()))?;
    of_teacher(file).map(|(_, text)| text.as_str()).or_else(first)
}

/// What a lesson is about. Those of our lessons are empty until the later texts have come.
pub(crate) fn topics(lesson: &Listed) -> Topics<'static> {
    if let Some((_, text)) = of_teacher(lesson.file) {
        return Topics::of(text);
    }
    let [_, key] = locale::lesson_keys(lesson.file);
    Topics::from_text(locale::find(Language::reader(), &key).unwrap_or_default())
}

/// The lesson after this one. One outside our course leads to the guided visit, an incident on call
/// to none, and an error's page to the lesson in its `requires`, which teaches its subject.
pub(crate) fn after(file: &str) -> Option<&'static Listed> {
    let lesson = find(file)?;
    match lesson.in_sequence || own_course::get().is_some() {
        true => find(course().lessons().skip_while(|it| *it != lesson.file).nth(1)?),
        false if is_incident(lesson.file) => None,
        false if is_error(lesson.file) => list().get(*lesson.before.first()?),
        false => ours(ENTRANCE),
    }
}

/// Whether a lesson is somebody's first.
pub(crate) fn is_entrance(file: &str) -> bool {
    ours(file).is_some_and(|lesson| [ENTRANCE, "primeiro-servico.md"].contains(&lesson.file))
}

/// Whether a lesson's first command waits at the prompt. On an error's page it shows the error.
pub(crate) fn types_first(file: &str) -> bool {
    is_entrance(file) || ours(file).is_some_and(|lesson| is_error(lesson.file))
}

/// Which text a work needs that does not hold it, if the lesson has had others than today's.
pub(crate) fn former(slot: &Slot, brought: Option<&Head>) -> Option<Option<u64>> {
    if editions(&file_today(slot.file(), Language::default())) == 0 {
        return None;
    }
    match brought {
        Some(head) => head.text.is_none().then_some(head.edition),
        None => storage::edition(slot),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translation_is_the_same_lesson() {
        let (english, original) = ("servico-e-convergencia.en.md", "servico-e-convergencia.md");
        assert_eq!(find(Slot::from_key(&format!("{english}@1f")).file()).unwrap().file, original);
        assert_eq!(after(english), find("revisao-do-swarm.md"));
        assert_eq!(file_today(original, Language::English), english);
        assert_eq!(file_today(english, Language::Spanish), english);
        assert!(!known("jobs.fr.md"));
    }

    #[test]
    fn the_course_file_gives_the_order() {
        assert_eq!(after("01-primeiro-servico.md"), find(ENTRANCE));
        assert_eq!(after("38-projeto-final.md"), find("projeto-do-zero.md"));
        assert_eq!(after("projeto-do-zero.md"), None);
        assert_eq!(after("compose.md"), find(ENTRANCE));
        assert_eq!(after("erro-no-suitable-node.en.md"), find("constraints.md"));
        assert!(errors().all(|it| after(it.file).is_some_and(is_in_course)));
        let own = Language::default();
        assert_eq!(file_today("10-unico-gerente.md", own), "de-um-para-tres-gerentes.md");
        assert!(embedded("01-visita-guiada.md", own).is_some());
        assert!(
            embedded(list()[0].file, own).is_none()
                && embedded(ENTRANCE, Language::English).is_none()
        );
    }
}
