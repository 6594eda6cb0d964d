//! Finds what a route uses before it has explained it, because it skips or postpones a lesson.
//!
//! A lesson explains a term by marking it or setting it in bold, and a command by showing it in its
//! text. It uses a term in its prose, and a command in the first solution of a step. A hint
//! explains nothing, since a learner may never open it.

use lesson::format::course::{Route, Term};
use lesson::format::diagnostic::Findings;
use lesson::format::markdown::{Mention, mentions};
use lesson::script::transcript::Action;
use lesson::{Course, Diagnostic, Lesson, Position};
use lesson_text::lines::{At, lines};
use locale::say;
use std::collections::{BTreeMap, BTreeSet};
use terminal::command_line;

/// Something that a learner has to know.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Topic {
    /// A term of the glossary, by its first form.
    Term(String),
    Command(String),
}

/// The topics of a lesson.
#[derive(Default)]
struct Topics {
    explained: BTreeSet<Topic>,
    /// Each has the line of its first use.
    used: BTreeMap<Topic, u32>,
}

/// The warnings about the routes of a course's file. `text_of` reads a lesson.
#[must_use]
pub fn review(file: &str, text: &str, text_of: &dyn Fn(&str) -> Option<String>) -> Vec<Diagnostic> {
    let (course, mut found) = (Course::read(file, text, &|_| true).0, Findings::new(file));
    // A route without a list follows the course, and skips nothing after its first lesson.
    let routes: Vec<&Route> = course.routes.iter().filter(|it| !it.further.is_empty()).collect();
    if routes.is_empty() {
        return Vec::new();
    }
    let files = || course.lessons().chain(routes.iter().flat_map(|route| route.files()));
    let read = |file| Some((file, Topics::of(file, &text_of(file)?, &course.glossary)));
    let all: BTreeMap<&str, Topics> = files().filter_map(read).collect();
    let mut links = (1..).zip(text.lines());
    for route in &course.routes {
        // A route that starts inside the course is for people who know the lessons before.
        let start = course.lessons().position(|lesson| lesson == route.first).unwrap_or(0);
        let earlier = course.lessons().take(start).filter_map(|lesson| all.get(lesson));
        let mut known = BTreeSet::from_iter(earlier.flat_map(|topics| &topics.explained));
        for lesson in route.files() {
            let link = links.find(|(_, line)| line.contains(&format!("{lesson})")));
            let Some(topics) = all.get(lesson).filter(|_| routes.contains(&route)) else {
                continue;
            };
            known.extend(&topics.explained);
            for (topic, line) in topics.used.iter().filter(|(topic, _)| known.insert(topic)) {
                let explains =
                    |it: &&str| all.get(it).is_some_and(|it| it.explained.contains(topic));
                // What no lesson explains is taken for granted by the whole course.
                let Some(other) = files().find(explains) else { continue };
                let (name, help) = match topic {
                    Topic::Term(name) => (name, say!("finding.route.term.help", other, name)),
                    Topic::Command(name) => (name, say!("finding.route.command.help", other)),
                };
                let message = say!("finding.route.early", route = route.label, name, lesson, line);
                found.warn(Position::of(link.map_or(1, |it| it.0)), "W414", message, help);
            }
        }
    }
    found.finish()
}

impl Topics {
    fn of(file: &str, text: &str, glossary: &[Term]) -> Self {
        let ours = &Course::ours(lesson::format::language::language_of(text)).glossary;
        let forms = |term: &Term| {
            let topic = Topic::Term(term.words.first().cloned().unwrap_or_default());
            term.words.iter().map(|form| (spaced(form), topic.clone())).collect::<Vec<_>>()
        };
        // The course's own term replaces ours.
        let forms: BTreeMap<String, Topic> = ours.iter().chain(glossary).flat_map(forms).collect();
        let (mut topics, mut prose, mut is_hint) = (Self::default(), String::new(), false);
        for (number, at, line) in lines(text) {
            is_hint ^= at == At::Fence("hint");
            if at == At::Block("console") && !is_hint {
                let typed =
                    line.split_once(" $ ").map_or(line.trim_start_matches("> "), |(_, it)| it);
                topics.explained.extend(commands(typed));
            } else if at == At::Text && !is_hint {
                prose.extend([line, "\n"]);
                let words = spaced(&line.split('`').step_by(2).collect::<Vec<_>>().join(" "));
                for (_, topic) in forms.iter().filter(|(form, _)| words.contains(*form)) {
                    topics.used.entry(topic.clone()).or_insert(number);
                }
            }
        }
        topics.explained.extend(prose.split('`').skip(1).step_by(2).flat_map(commands));
        let bold = prose.split("**").skip(1).step_by(2);
        topics.explained.extend(bold.filter_map(|word| forms.get(&spaced(word))).cloned());
        for (_, mention) in mentions(&prose) {
            let Mention::Term(word) = mention else { continue };
            topics.explained.extend(forms.get(&spaced(&word)).cloned());
        }
        let steps = Lesson::read(file, text).0.steps;
        for entry in steps.iter().filter_map(|it| it.solutions.first()).flat_map(|it| &it.entries) {
            let Action::Command { text, .. } = &entry.action else { continue };
            for topic in commands(text) {
                topics.used.entry(topic).or_insert(entry.place.line);
            }
        }
        topics
    }
}

/// A text's words in small letters, each between blanks, so that a search finds only whole words.
fn spaced(text: &str) -> String {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    format!(" {} ", words.collect::<Vec<_>>().join(" ").to_lowercase())
}

/// The commands of Docker, of the machine and of the lab in some shell code. The shell's small
/// tools do not count, because a solution uses `sed` where a learner uses the editor.
fn commands(code: &str) -> Vec<Topic> {
    let mut topics = Vec::new();
    for command in command_line::commands(code) {
        let words = Vec::from_iter(command.words.iter().map(String::as_str));
        topics.extend(topic(&words).map(Topic::Command));
        // An argument of `ssh` or `watch` may be a line.
        let lines = words[1..].iter().filter(|word| word.contains(' ') && !word.contains("$("));
        topics.extend(lines.flat_map(|line| commands(line)));
    }
    topics
}

fn topic(words: &[&str]) -> Option<String> {
    if let Some(at) = words.iter().position(|word| *word == "docker")
        && let Some(name) = docker::command_name(&words[at + 1..])
    {
        return Some(format!("docker {name}"));
    }
    let first = *words.first().filter(|first| **first != "docker")?;
    let is_of_machine = host::is_program(first) && !terminal::sh::names().contains(&first);
    (is_of_machine || !terminal::spellings(first).is_empty()).then(|| first.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn warnings(route: &str) -> Vec<String> {
        let text_of = |file: &str| {
            let prose = match file {
                "b.md" => "Uma [[colmeia]] aparece em `docker container ls` e em `ufw status`.",
                "c.md" => "Veja as Colmeias.\n\n```hint\nRode `docker ps`.\n```",
                _ => "A palavra `colmeia` é um nome, e supercolmeia é outra.",
            };
            let line = if file == "c.md" { "docker ps -a | sed 1d; ufw status" } else { "reboot" };
            Some(format!(
                "---\nid: x\ncluster: 1 server\n---\n## Um\n{prose}\n\n```check\nstep um\n\
                 ran \"*\"\n```\n\n```solution\nroot@node1 $ {line}\n```\n"
            ))
        };
        let course = "## Um\n- [A](a.md)\n- [B](b.md)\n- [C](c.md)\n\
                      ## Glossário\n- **colmeia**, **colmeias**: a casa\n";
        review("curso.md", &[route, course].concat(), &text_of)
            .iter()
            .map(|it| it.to_string())
            .collect()
    }

    #[test]
    fn a_word_or_command_of_a_skipped_or_later_lesson_is_named() {
        for rest in ["", "  - [B](b.md)\n"] {
            let found = warnings(&format!("- [R](a.md)\n  - [C](c.md)\n{rest}"));
            assert_eq!(found.len(), 3, "{found:?}");
            for name in ["`colmeia`", "`docker ps`", "`ufw`"] {
                let parts = ["curso.md:2:", name, "c.md", "b.md"];
                assert!(found.iter().any(|it| parts.iter().all(|p| it.contains(p))), "{found:?}");
            }
        }
    }

    #[test]
    fn a_route_that_starts_inside_the_course_may_use_what_comes_before() {
        assert_eq!(warnings("- [R](c.md)\n  - [A](a.md)\n"), [""; 0]);
    }

    #[test]
    fn a_route_that_explains_first_gets_no_warning() {
        assert_eq!(warnings("- [R](b.md)\n  - [C](c.md)\n- [Sei](c.md)\n"), [""; 0]);
        let text_of = |file: &str| course::text(file).map(str::to_owned);
        assert_eq!(review(course::FILE, &text_of(course::FILE).unwrap(), &text_of), []);
    }
}
