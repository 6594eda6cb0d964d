//! Makes of a teacher's course what her students get: only the lessons that it lists, each with the
//! terms of her glossary, and each exam and homework as its student edition.

use crate::lint;
use lesson::format::attached::attach;
use lesson::format::bundle::{Bundle, file_name};
use lesson::format::course::{FILE, Route};
use lesson::format::edition;
use lesson::{Course, Diagnostic};

/// The students' course, and the findings about the teacher's. `is_ours` knows the files of our
/// lessons. With an error among the findings, the course is not to be handed out.
#[must_use]
pub fn for_students(own: &Bundle, is_ours: &dyn Fn(&str) -> bool) -> (Bundle, Vec<Diagnostic>) {
    let exists = |file: &str| own.text(file).is_some() || is_ours(file);
    let (course, mut found) = Course::read(FILE, &own.course, &exists);
    let mut students = Bundle { course: own.course.clone(), lessons: Vec::new() };
    let listed = || course.lessons().chain(course.routes.iter().flat_map(Route::files));
    for (file, text) in &own.lessons {
        if listed().any(|listed| file_name(listed) == *file) {
            let text = attach(text, &|_| None, &course.glossary);
            found.extend(lint::review(file, &text, &|_| true).1);
            found.extend(lint::unattached(file, &text));
            students.lessons.push((file.clone(), edition::for_students(&text)));
        }
    }
    (students, found)
}

/// A course of one lesson of the students' course, or of ours.
#[must_use]
pub fn of_lesson(students: &Bundle, title: &str, file: &str) -> Bundle {
    part(students, Course::listing(&format!("# {title}\n## {title}"), title, file), &[file])
}

/// A course of the lessons along a route, under the titles of their units.
#[must_use]
pub fn of_route(students: &Bundle, course: &Course, route: &Route) -> Bundle {
    let (mut text, mut last) = (format!("# {}\n{}\n", route.label, route.about), None);
    let files = course.along(route);
    for file in &files {
        let unit = course.unit_of(file).map_or(&route.label, |unit| &unit.title);
        if last.replace(unit) != Some(unit) {
            text += &format!("## {unit}\n");
        }
        text = Course::listing(&text, file, file);
    }
    part(students, text, &files)
}

fn part(students: &Bundle, course: String, files: &[&str]) -> Bundle {
    let own = |file: &&str| Some((file_name(file), students.text(file)?.to_owned()));
    Bundle { course, lessons: files.iter().filter_map(own).collect() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use test_support::one_step_lesson;

    #[test]
    fn students_get_the_listed_lessons_with_their_terms_and_no_solution_of_an_exam() {
        let lesson = one_step_lesson("a", "A").replace("O swarm escolhe", "O [[enxame]] escolhe");
        let exam = lesson.replace("seed: 2026", "exam: yes");
        let course = "# C\n## Um\n- [A](a.md)\n- [N](nossa.md)\n- [P](p.md)\n\
                      ## Glossário\n- **enxame**: muitas abelhas\n";
        let lessons = [("a.md", &lesson), ("p.md", &exam), ("rascunho.md", &lesson)];
        let lessons = lessons.map(|(file, text)| (file.to_owned(), text.clone())).into();
        let own = Bundle { course: course.into(), lessons };
        let (students, found) = for_students(&own, &|file| file == "nossa.md");
        assert!(lint::is_playable(&found), "{found:?}");
        let [(_, lesson), (_, exam)] = &students.lessons[..] else { panic!("{students:?}") };
        assert!(lesson.contains("muitas abelhas") && lesson.contains("--replicas 3"));
        assert!(exam.contains("muitas abelhas") && !exam.contains("--replicas 3"));
        assert_eq!(for_students(&own, &|_| false).1[0].code, "E005");
    }
}
