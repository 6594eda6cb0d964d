//! A course's file, `curso.md`: its units with their lessons, the routes through them, and its
//! glossary.
//!
//! The file is plain Markdown, so a site that shows it shows an index whose links work.

use crate::Position;
use crate::format::diagnostic::{Diagnostic, Findings};
use locale::{Language, say};
use std::sync::{LazyLock, OnceLock};

pub use course::FILE;

/// Whether a file has the name of a course's, also with the capitals that some editors give it.
#[must_use]
pub const fn is_file_name(name: &str) -> bool {
    name.eq_ignore_ascii_case(FILE)
}

/// One of our course's files in a language. A browser fetches it from beside the page.
#[must_use]
pub fn our_file(name: &str, language: Language) -> Option<&'static str> {
    let name = language.file(name);
    locale::file!(&["lessons/", &name].concat(), course::text(&name))
}

/// A course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Course {
    /// The text behind `#`.
    pub title: String,
    /// What the course is, in a sentence.
    pub about: String,
    /// The ways through the course for people who want different things.
    pub routes: Vec<Route>,
    /// The units, in their order.
    pub units: Vec<Unit>,
    /// What a learner can do at the course's end: the text of a last section without lessons.
    pub outcome: String,
    /// The terms of the section whose title is "Glossário".
    pub glossary: Vec<Term>,
}

fn names_glossary(title: &str) -> bool {
    ["glossário", "glossario", "glosario", "glossary"].contains(&&*title.trim().to_lowercase())
}

/// An item of the glossary: `- **nó**, **nós**: uma máquina do swarm.`
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Term {
    /// The forms in which lessons write it.
    pub words: Vec<String>,
    /// Its definition, as Markdown.
    pub meaning: String,
}

impl Term {
    fn read(item: &str) -> Option<Self> {
        let (words, meaning) = item.split_once(':')?;
        let words = words.split(',').map(|word| word.trim_matches([' ', '*']).to_owned());
        // The colon may stand within the bold words.
        let meaning = meaning.strip_prefix("** ").unwrap_or(meaning).trim().to_owned();
        Some(Self { words: words.collect(), meaning })
    }

    /// The definition of a word, in capitals or not.
    #[must_use]
    pub fn find<'g>(glossary: &'g [Self], word: &str) -> Option<&'g str> {
        let word = word.to_lowercase();
        let has = |term: &&Self| term.words.iter().any(|own| own.to_lowercase() == word);
        glossary.iter().find(has).map(|term| term.meaning.as_str())
    }
}

/// A link above the first unit, with the list of links that is indented below it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Route {
    /// The link's text.
    pub label: String,
    /// The file of its first lesson.
    pub first: String,
    /// The text behind the link.
    pub about: String,
    /// The files of the lessons that follow. Without any, the route goes on as the course does.
    pub further: Vec<String>,
    /// The headings in that list.
    pub headings: Vec<Heading>,
}

/// An item of a route's list that has only bold text: `- **Raft**`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heading {
    /// The bold text.
    pub title: String,
    /// The number of the route's lessons above it.
    pub start: usize,
}

/// Lessons that are listed together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section<'c> {
    /// It is empty above a route's first heading.
    pub title: &'c str,
    /// The lessons' files.
    pub files: Vec<&'c str>,
}

impl Route {
    /// The files that the route names itself.
    pub fn files(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.first).chain(&self.further).map(String::as_str)
    }
}

/// A section with lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unit {
    /// The text behind `##`.
    pub title: String,
    /// The files of its lessons, in their order.
    pub lessons: Vec<String>,
    /// What a learner can do at its end: all its text that is no link.
    pub outcome: String,
}

/// The text, the target and the rest of a list's item that begins with a link.
fn item(line: &str) -> Option<(&str, &str, &str)> {
    let marks = |c: char| c.is_ascii_digit() || matches!(c, '-' | '*' | '.');
    let link = line.strip_prefix(marks)?.trim_start_matches(marks).trim_start();
    let (label, rest) = link.strip_prefix('[')?.split_once("](")?;
    let (file, rest) = rest.split_once(')')?;
    Some((label, file.trim_start_matches("./"), rest.trim_start_matches([':', ' '])))
}

/// The text of an indented item that is all bold.
fn heading(raw: &str) -> Option<&str> {
    let item = raw.strip_prefix(' ')?.trim().strip_prefix(['-', '*'])?.trim_start();
    item.strip_prefix("**")?.strip_suffix("**").filter(|title| !title.contains("**"))
}

/// The byte at which the section about the course's end begins, or else the glossary.
fn end_of_units(text: &str) -> usize {
    let is_glossary = |line: &&str| line.strip_prefix("## ").is_some_and(names_glossary);
    let above = text.split_inclusive('\n').take_while(|line| !is_glossary(line));
    let (above, _) = text.split_at(above.map(str::len).sum());
    let (course, _) = Course::read(FILE, above, &|_| true);
    let has_end = !course.units.is_empty() && !course.outcome.is_empty();
    above.rfind("\n## ").filter(|_| has_end).map_or(above.len(), |newline| newline + 1)
}

fn append(text: &mut String, line: &str) {
    if !text.is_empty() && !line.is_empty() {
        text.push(' ');
    }
    text.push_str(line);
}

impl Course {
    /// Enxame's own course in a language. Its links name the originals in every language. It is
    /// empty while a browser lacks its file.
    #[must_use]
    pub fn ours(language: Language) -> &'static Self {
        static READ: [OnceLock<Course>; Language::ALL.len()] =
            [const { OnceLock::new() }; Language::ALL.len()];
        static NONE: LazyLock<Course> = LazyLock::new(Course::default);
        let read = &READ[language as usize];
        let first = || {
            let text = our_file(FILE, language)?;
            Some(read.get_or_init(|| Self::read(FILE, text, &|_| true).0))
        };
        read.get().or_else(first).unwrap_or(&NONE)
    }

    /// Reads a course, with all findings. `exists` says whether there is a lesson's file.
    #[must_use]
    pub fn read(file: &str, text: &str, exists: &dyn Fn(&str) -> bool) -> (Self, Vec<Diagnostic>) {
        let (mut course, mut found) = (Self::default(), Findings::new(file));
        let (mut headings, mut in_glossary) = (Vec::new(), false);
        let mut route_depth = 0;
        for (raw, place) in text.trim_start_matches('\u{feff}').lines().zip((1..).map(Position::of))
        {
            let line = raw.trim();
            if let Some(title) = line.strip_prefix("# ") {
                title.clone_into(&mut course.title);
            } else if let Some(title) = line.strip_prefix("## ") {
                in_glossary = names_glossary(title);
                if !in_glossary {
                    course.units.push(Unit { title: title.to_owned(), ..Unit::default() });
                    headings.push(place);
                }
            } else if in_glossary {
                course.define(line, place, &mut found);
            } else if let Some((title, route)) = heading(raw).zip(course.routes.last_mut())
                && course.units.is_empty()
            {
                let start = route.files().count();
                route.headings.push(Heading { title: title.to_owned(), start });
            } else if let Some((label, lesson, about)) = item(line) {
                let depth = raw.len() - raw.trim_start().len();
                let is_nested = course.units.is_empty() && depth > route_depth;
                if !exists(lesson) {
                    let help = say!("finding.course.no-lesson.help");
                    found.error(place, "E005", say!("finding.course.no-lesson", lesson), help);
                } else if let Some(route) = course.routes.last_mut().filter(|_| is_nested) {
                    if route.files().any(|own| own == lesson) {
                        found.error(place, "E005", say!("finding.route.twice", lesson), "");
                    } else {
                        route.further.push(lesson.to_owned());
                    }
                } else if course.unit_of(lesson).is_some() {
                    let help = say!("finding.course.twice.help");
                    found.error(place, "E005", say!("finding.course.twice", lesson), help);
                } else {
                    route_depth = depth;
                    course.add(label, lesson, about);
                }
            } else {
                append(course.open_text(raw.starts_with(' ')), line);
            }
        }
        let end = course.units.pop_if(|unit| unit.lessons.is_empty());
        course.outcome = end.map(|end| end.outcome).unwrap_or_default();
        let empty = course.units.iter().zip(headings).filter(|(unit, _)| unit.lessons.is_empty());
        let nothing = course.units.is_empty().then_some(Position::of(1));
        for place in empty.map(|(_, place)| place).chain(nothing) {
            let help = say!("finding.course.empty-unit.help");
            found.error(place, "E005", say!("finding.course.empty-unit"), help);
        }
        (course, found.finish())
    }

    /// Takes a line of the glossary: an item, or more of the item above.
    fn define(&mut self, line: &str, place: Position, found: &mut Findings) {
        let item = line.strip_prefix("- ").or_else(|| line.strip_prefix("* "));
        match (item.map(Term::read), self.glossary.last_mut()) {
            (Some(Some(term)), _) => self.glossary.push(term),
            (Some(None), _) => {
                let help = say!("finding.course.bad-term.help");
                found.error(place, "E005", say!("finding.course.bad-term"), help);
            }
            (None, Some(term)) => append(&mut term.meaning, line),
            (None, None) => {}
        }
    }

    fn add(&mut self, label: &str, file: &str, about: &str) {
        let (label, file, about) = (label.to_owned(), file.to_owned(), about.to_owned());
        match self.units.last_mut() {
            Some(unit) => unit.lessons.push(file),
            None => self.routes.push(Route { label, first: file, about, ..Route::default() }),
        }
    }

    /// The text that a further line belongs to. An indented one continues a route.
    fn open_text(&mut self, indented: bool) -> &mut String {
        match (self.units.last_mut(), self.routes.last_mut()) {
            (Some(unit), _) => &mut unit.outcome,
            (None, Some(route)) if indented => &mut route.about,
            (None, _) => &mut self.about,
        }
    }

    /// The text of a course with one more lesson at the end of its last unit.
    #[must_use]
    pub fn listing(text: &str, title: &str, file: &str) -> String {
        let (units, rest) = text.split_at(end_of_units(text));
        let units = units.trim_end();
        let gap = if units.lines().last().and_then(item).is_some() { "" } else { "\n" };
        let (title, file) = (title.replace(['[', ']'], ""), super::path::to_link(file));
        let end = if rest.is_empty() { "" } else { "\n" };
        format!("{units}\n{gap}- [{title}]({file})\n{end}{rest}")
    }

    /// The files of all lessons, in the course's order.
    pub fn lessons(&self) -> impl DoubleEndedIterator<Item = &str> + Clone {
        self.units.iter().flat_map(|unit| &unit.lessons).map(String::as_str)
    }

    /// The files of a route's lessons, in its order.
    #[must_use]
    pub fn along<'c>(&'c self, route: &'c Route) -> Vec<&'c str> {
        let rest = self.lessons().skip_while(|file| *file != route.first).skip(1);
        route.files().chain(rest.filter(|_| route.further.is_empty())).collect()
    }

    /// A route's lessons under its own headings. Without a list of its own, and without a route,
    /// the units are the sections.
    #[must_use]
    pub fn sections<'c>(&'c self, route: Option<&'c Route>) -> Vec<Section<'c>> {
        let files = route.map_or_else(|| self.lessons().collect(), |route| self.along(route));
        let own = route.filter(|route| !route.further.is_empty());
        let mut sections: Vec<Section<'c>> = Vec::new();
        for (place, file) in files.into_iter().enumerate() {
            let title = match own {
                Some(route) => {
                    route.headings.iter().rfind(|it| it.start <= place).map(|it| &it.title)
                }
                None => self.unit_of(file).map(|unit| &unit.title),
            };
            let title = title.map_or("", String::as_str);
            match sections.last_mut().filter(|last| last.title == title) {
                Some(last) => last.files.push(file),
                None => sections.push(Section { title, files: vec![file] }),
            }
        }
        sections
    }

    /// The unit of a lesson's file.
    #[must_use]
    pub fn unit_of(&self, file: &str) -> Option<&Unit> {
        self.units.iter().find(|unit| unit.lessons.iter().any(|own| own == file))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_course_has_routes_units_and_an_end() {
        let text = "\u{feff}# Curso\r\nUma\r\nfrase.\r\n\r\n- [Novo](a.md): comece\r\n  aqui\r\n\
            ## Um\r\n1. [A](./a.md)\r\n2. [B](b.md)\r\n\r\nVocê sabe.\r\n## Fim\r\nTudo.\r\n";
        let (course, found) = Course::read(FILE, text, &|_| true);
        assert_eq!(found, []);
        assert_eq!(
            [&course.title, &course.about, &course.outcome],
            ["Curso", "Uma frase.", "Tudo."]
        );
        assert_eq!([&course.routes[0].first, &course.routes[0].about], ["a.md", "comece aqui"]);
        assert_eq!(course.lessons().collect::<Vec<_>>(), ["a.md", "b.md"]);
        assert_eq!(course.unit_of("b.md").unwrap().outcome, "Você sabe.");
    }

    #[test]
    fn a_route_has_its_own_order_and_leaves_that_of_the_course() {
        let text = " - [Curta](c.md): já\n   1. [A](a.md)\n   2. [C](c.md)\n - [Resto](b.md)\n\
                    ## Um\n- [A](a.md)\n  - [B](b.md)\n- [C](c.md)\n";
        let (course, found) = Course::read(FILE, text, &|_| true);
        let routes: Vec<_> = course.routes.iter().map(|it| course.along(it)).collect();
        assert_eq!(routes, [["c.md", "a.md"], ["b.md", "c.md"]]);
        assert!(course.lessons().eq(["a.md", "b.md", "c.md"]));
        assert_eq!(found.iter().map(|it| it.place.line).collect::<Vec<_>>(), [3]);
    }

    #[test]
    fn a_route_is_divided_by_its_headings_or_else_by_the_units() {
        let text = "- [Curta](c.md): já\n  - **Raft**\n    - [B](b.md)\n    - [A](a.md)\n\
                    - [Resto](b.md)\n## Um\n- [A](a.md)\n- [B](b.md)\n## Dois\n- [C](c.md)\n";
        let (course, found) = Course::read(FILE, text, &|_| true);
        assert_eq!((found, course.routes[0].about.as_str()), (vec![], "já"));
        let listed = |route| {
            let sections = course.sections(course.routes.get(route)).into_iter();
            Vec::from_iter(sections.map(|it| format!("{}: {}", it.title, it.files.join(" "))))
        };
        assert_eq!(listed(0), [": c.md", "Raft: b.md a.md"]);
        assert_eq!(listed(1), ["Um: b.md", "Dois: c.md"]);
        assert_eq!(listed(2), ["Um: a.md b.md", "Dois: c.md"]);
    }

    #[test]
    fn our_weekend_takes_a_little_over_six_hours_at_most() {
        let ours = Course::ours(Language::default());
        let minutes = |file| crate::Lesson::header(course::text(file).unwrap()).minutes;
        let all: u32 = ours.along(&ours.routes[0]).into_iter().map(minutes).sum();
        assert!((300..=375).contains(&all), "{all}");
    }

    #[test]
    fn a_glossary_is_no_unit_and_knows_each_form_of_a_term() {
        let text = "## Um\n- [A](a.md)\n## Glossário\n- **nó**, **nós**: uma\n  máquina.\n- só\n";
        let (course, found) = Course::read(FILE, text, &|_| true);
        assert_eq!((course.units.len(), found[0].place.line), (1, 6));
        assert_eq!(Term::find(&course.glossary, "Nós"), Some("uma máquina."));
    }

    #[test]
    fn a_new_lesson_is_listed_above_the_glossary() {
        let one = Course::listing("## Um\n\n## Glossário\n", "A", "a.md");
        let two = Course::listing(&one, "B", "b c.md");
        assert_eq!(two, "## Um\n\n- [A](a.md)\n- [B](b%20c.md)\n\n## Glossário\n");
    }

    #[test]
    fn a_missing_lesson_a_repeated_one_and_an_empty_unit_are_errors_at_their_lines() {
        let text = "# C\n## Vazia\n## Um\n- [A](a.md)\n- [A](a.md)\n- [X](x.md)\n";
        let (_, found) = Course::read(FILE, text, &|file| file == "a.md");
        assert_eq!(found.iter().map(|it| it.place.line).collect::<Vec<_>>(), [2, 5, 6]);
    }

    #[test]
    fn our_course_holds_each_lesson_of_the_sequence_behind_those_it_requires() {
        let (course, found) =
            Course::read(FILE, course::text(FILE).unwrap(), &|it| course::text(it).is_some());
        assert_eq!(found, []);
        let order: Vec<&str> = course.lessons().collect();
        for (file, text) in course::lessons().filter(|(_, text)| course::in_sequence(text)) {
            let place = order.iter().position(|own| *own == file).expect(file);
            for id in crate::Lesson::read(file, text).0.requires {
                assert!(order[..place].contains(&format!("{id}.md").as_str()), "{file}: {id}");
            }
        }
    }
}
