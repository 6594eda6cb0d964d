//! The student edition shows all that students should read, and nothing else.
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

use authoring::{lint, publish};
use lesson::checks::condition::{Cmp, Condition, Rule, Value};
use lesson::format::bundle::Bundle;
use lesson::format::edition::for_students;
use lesson::format::markdown::{Block, Inline, write};
use lesson::work::{UserInput, lesson_from_link, lesson_to_link};
use lesson::{Lesson, Playthrough, Script, Severity};
use lesson_text::lines::{At, lines};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

pub(crate) const MARK: &str = "secretmark";
pub(crate) const MODES: [&str; 2] = ["yes", "homework"];

fn test_lessons() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/lessons")
}

pub(crate) fn fixture(file: &str) -> String {
    fs::read_to_string(test_lessons().join("editions").join(file)).unwrap()
}

/// The built-in lessons, and those of the tests that open.
fn all_lessons() -> Vec<(String, String)> {
    let mut all = Vec::from_iter(course::lessons().map(|(file, text)| (file.into(), text.into())));
    let folders = fs::read_dir(test_lessons()).unwrap().flatten();
    for file in folders.flat_map(|it| fs::read_dir(it.path()).into_iter().flatten().flatten()) {
        let text = fs::read_to_string(file.path()).unwrap_or_default();
        let is_plain = text.starts_with("---\n") && !text.contains('\r');
        if is_plain && Lesson::parse("", &text).is_ok_and(|it| !it.is_student_edition) {
            all.push((file.path().display().to_string(), text));
        }
    }
    assert!(all.len() > 130, "{}", all.len());
    all
}

pub(crate) fn in_mode(text: &str, mode: &str) -> String {
    text.replacen("\n---\n", &format!("\nexam: {mode}\n---\n"), 1)
}

/// Puts the mark into each solution, an exact answer, and a comment of each kind.
fn planted(text: &str) -> String {
    let (mut out, placed) = (String::new(), lines(text));
    for (place, &(_, at, line)) in placed.iter().enumerate() {
        let below = placed.get(place + 1).map_or("", |next| next.2);
        let is_whole_command = line.starts_with("root@") && !below.starts_with("> ");
        let is_open = line.contains("<<") || line.ends_with('\\');
        out += &match at {
            At::Front if line.starts_with("cluster:") => {
                format!("{line} # {MARK}\n# {MARK}\nauthor: {MARK}")
            }
            At::Text if line.starts_with("## ") => format!(
                "{line}\n\n<!-- {MARK}\n\n{MARK} -->\n\n[//]: # ({MARK})\n\nText <!--{MARK}-->.\n"
            ),
            At::Fence("solution" | "wrong") if line.trim_matches('`').is_empty() => {
                format!("root@node1 $ echo {MARK}\n{line}")
            }
            At::Fence("check") if line.trim_matches('`').is_empty() => format!(
                "# {MARK}\nanswer planted == {MARK} # {MARK}\n{line}\n\n\
                 ```ask\nid planted\nWhich?\n```"
            ),
            At::Block("setup" | "console") if is_whole_command && !is_open => {
                format!("# {MARK}\n{line} # {MARK}")
            }
            At::Block("feedback") if line.starts_with("when ") => format!("# {MARK}\n{line}"),
            At::Front | At::Text | At::Fence(_) | At::Block(_) => line.to_owned(),
        };
        out.push('\n');
    }
    out
}

/// A link, a file, a course or package, and both printouts.
pub(crate) fn outputs(text: &str) -> [String; 4] {
    let edition = for_students(text);
    let own = Bundle {
        course: "# C\n## U\n- [A](a.md)\n".into(),
        lessons: vec![("a.md".into(), text.into())],
    };
    let (course, _) = publish::for_students(&own, &|_| false);
    let (lesson, _) = Lesson::read("a.md", &edition);
    let link = lesson_from_link(&lesson_to_link(&edition)).unwrap();
    [link, course.lessons[0].1.clone(), authoring::html(&lesson), authoring::markdown(&lesson)]
}

#[test]
fn no_planted_mark_reaches_a_student() {
    for (file, text) in all_lessons() {
        let text = planted(&text);
        assert!(text.matches(MARK).count() > 9, "{file}");
        for output in MODES.into_iter().flat_map(|mode| outputs(&in_mode(&text, mode))) {
            let leaked = output.lines().find(|line| line.to_lowercase().contains(MARK));
            assert_eq!(leaked, None, "{file}");
            assert!(output.contains("Which?"), "{file}");
        }
    }
}

/// Inlines with their marks, however the parser has cut the text between them.
fn marked(inlines: &[Inline]) -> String {
    let piece = |inline: &Inline| match inline {
        Inline::Text(text) => text.clone(),
        Inline::Strong(inner) => format!("<b>{}</b>", marked(inner)),
        Inline::Emphasis(inner) => format!("<i>{}</i>", marked(inner)),
        Inline::Link(to, inner) | Inline::Lesson(to, inner) | Inline::Term(inner, to) => {
            format!("<a {to}>{}</a>", marked(inner))
        }
        Inline::Code(_) | Inline::Break | Inline::Figure { .. } => format!("{inline:?}"),
    };
    inlines.iter().map(piece).collect::<String>().trim().to_owned()
}

fn prose(blocks: &[Block]) -> String {
    let is_prose = |block: &&Block| !matches!(block, Block::Fence { .. } | Block::Details { .. });
    write::text(&Vec::from_iter(blocks.iter().filter(is_prose).cloned()), marked)
}

fn answers_for(rule: &Rule) -> BTreeMap<String, String> {
    let answer = |condition: &Condition| {
        let Condition::Answer { id, cmp, value: Value::Word(value) | Value::Text(value), .. } =
            condition
        else {
            return None;
        };
        (*cmp != Cmp::Ne).then(|| (id.clone(), value.clone()))
    };
    rule.when.iter().filter_map(answer).collect()
}

#[test]
fn homework_keeps_its_prose_hints_feedback_and_choices() {
    for (file, text) in all_lessons() {
        let text = in_mode(&text, "homework");
        let [teachers, students] =
            [&text, &for_students(&text)].map(|text| Lesson::parse(&file, text).unwrap());
        assert_eq!(prose(&students.intro), prose(&teachers.intro), "{file}");
        assert_eq!(students.files, teachers.files, "{file}");
        assert_eq!(students.steps.len(), teachers.steps.len(), "{file}");
        for (own, full) in students.steps.iter().zip(&teachers.steps) {
            // Each rule is read with the answers that the teacher's rule asks for.
            let read =
                |(rule, plain): (&Rule, &Rule)| students.unsealed(&rule.text, &answers_for(plain));
            let rules = Vec::from_iter(own.feedback.iter().zip(&full.feedback).map(read));
            assert!(
                rules.iter().eq(full.feedback.iter().map(|rule| &rule.text)),
                "{file}: {rules:?}"
            );
            let shown = |step: &lesson::Step| {
                let hints = Vec::from_iter(step.hints.iter().map(|hint| prose(hint)));
                let asks = step.asks.iter().map(|ask| (ask.choices.clone(), ask.guess));
                let labels = Vec::from_iter(step.check.lines.iter().map(|it| it.label.clone()));
                (
                    step.heading.clone(),
                    prose(&step.body),
                    hints,
                    step.feedback.len(),
                    Vec::from_iter(asks),
                    labels,
                )
            };
            assert_eq!(shown(own), shown(full), "{file}");
            assert!(own.solutions.is_empty() && own.wrong.is_empty(), "{file}");
        }
    }
}

#[test]
fn a_hashed_answer_takes_what_the_plain_one_takes() {
    let lesson = Lesson::parse("", &for_students(&fixture("homework.md"))).unwrap();
    let passes = |answers: [&str; 4]| {
        let mut student = Playthrough::new(&lesson, 1);
        for (id, value) in ["word", "machine", "count", "parts"].into_iter().zip(answers) {
            student.act(UserInput::Answer { id: id.into(), value: value.into() });
        }
        student.play(&mut Script::command("node1", "hostname"));
        student.player().finished()
    };
    assert!(passes(["Maçã SECRETMARK", "node1", "3", "b+d"]));
    assert!(passes([" maca secretmark ", "no nó 1", "são três", "b+d"]));
    let right = ["maçã secretmark", "node1", "3", "b+d"];
    for (place, wrong) in [(0, "maçã"), (1, "node2"), (1, "1"), (2, "3 ou 4"), (3, "b"), (3, "a+d")]
    {
        let mut answers = right;
        answers[place] = wrong;
        assert!(!passes(answers), "{wrong}");
    }
}

fn errors(text: &str) -> Vec<(&'static str, String)> {
    let (_, found) = lint::review("a.md", text, &|_| true);
    let errors = found.into_iter().filter(|it| it.severity == Severity::Error);
    errors.map(|it| (it.code, it.help)).collect()
}

#[test]
fn a_key_that_was_meant_to_hide_the_solutions_is_an_error_that_still_opens() {
    let text = test_support::one_step_lesson("a", "A");
    for (line, meant) in [
        ("homework: yes", "exam: homework"),
        ("Dever de casa: sim", "exam: homework"),
        ("solutions: no", "exam: homework"),
        ("prova: sim", "exam: yes"),
        ("exma: yes", "exam: yes"),
        ("type: exam", "exam: yes"),
    ] {
        let text = text.replacen("\ncluster:", &format!("\n{line}\ncluster:"), 1);
        let found = errors(&text);
        assert!(matches!(&found[..], [("E128", help)] if help.contains(meant)), "{found:?}");
        assert!(Lesson::parse("a.md", &text).is_ok());
    }
    assert_eq!(errors(&text.replacen("\ncluster:", "\nexample: 1\narea: redes\ncluster:", 1)), []);
}

#[test]
fn what_only_seems_hidden_is_an_error() {
    let text = fixture("exam.md");
    assert_eq!(errors(&text), []);
    for prose in ["Go. <!-- the tag\n\nis wrong -->", "Go. <details>the tag</details>"] {
        let found = errors(&text.replace("You have 50 minutes.", prose));
        assert!(matches!(found[..], [("E128", _)]), "{prose}: {found:?}");
    }
}
