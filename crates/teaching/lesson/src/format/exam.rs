//! Exams: the edition that students get, the draw that follows from who they are, and the lesson
//! in which their work is graded.
//!
//! Even its teacher plays an exam as the students' edition, so that no work or link holds a
//! solution. A grade plays the same edition, and judges the answers by the teacher's lines.

use crate::checks::claim::{Kind, Line};
use crate::checks::eval::bare;
use crate::format::attached;
use crate::format::diagnostic::Findings;
use crate::format::draw::mixed;
use crate::format::homework;
use crate::format::lesson::{Lesson, Step};
use crate::format::saved::as_meant;
use crate::format::token::{Token, tokens};
use locale::say;
use passage::lines::{At, is_outcome, lines, runs, split_message, strip_comment};
use serde::{Deserialize, Serialize};

/// Which text of an exam a file is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exam {
    /// `exam: yes`: the teacher's, with solutions and right answers.
    Full,
    /// `exam: student`: what [`for_students`] leaves of it.
    Student,
}

/// The text that a learner plays and hands in: the students' edition, if the lesson has one.
#[must_use]
pub fn playable(text: &str) -> String {
    match Lesson::header(text).exam {
        Some(Exam::Full) => for_students(text),
        None if homework::is_full(text) => homework::for_students(text),
        Some(Exam::Student) | None => text.to_owned(),
    }
}

/// An exam without solutions, wrong ways, hints, feedback, messages, comments and right answers.
fn for_students(text: &str) -> String {
    let (text, trailer) = attached::split(text);
    let text = as_meant(text);
    let mut out = String::new();
    let mut hidden = Hidden::default();
    for run in runs(&lines(&text)) {
        if let Some((_, At::Fence(info), _)) = run.first()
            && (hidden.is_open() || ["solution", "wrong", "hint", "feedback"].contains(info))
        {
            continue;
        }
        for (_, at, line) in run {
            let bare = line.trim_start();
            let kept = match at {
                At::Front if bare.starts_with('#') => None,
                At::Front if line.to_ascii_lowercase().starts_with("exam:") => {
                    Some("exam: student".to_owned())
                }
                At::Front => line.split("  # ").next().map(str::to_owned),
                At::Text => Some(hidden.shown(line)).filter(|rest| {
                    !rest.trim().is_empty() || bare.is_empty() && !out.ends_with("\n\n")
                }),
                At::Block("check") => check_line(bare),
                At::Block("ask") if is_outcome(line) => None,
                At::Block("setup" | "console") if line.starts_with("# ") => None,
                At::Fence(_) | At::Block(_) => Some((*line).to_owned()),
            };
            out.extend(kept.map(|line| line + "\n"));
        }
    }
    // A hint's figure or term would tell what the hint said.
    attached::joined(&out, &trailer)
}

/// Whether the text stands within a comment or within `details`.
#[derive(Default)]
pub(super) struct Hidden {
    comment: bool,
    details: u32,
    shows_details: bool,
}

impl Hidden {
    pub(super) fn only_comments() -> Self {
        Self { shows_details: true, ..Self::default() }
    }

    pub(super) const fn is_open(&self) -> bool {
        self.comment || self.details > 0
    }

    /// The part of the next line that stands in neither.
    pub(super) fn shown(&mut self, mut rest: &str) -> String {
        let (mut out, mut in_code) = (String::new(), false);
        while let Some(next) = rest.chars().next() {
            let starts = |sign: &str| rest.starts_with(sign).then_some(sign.len());
            let length = if self.comment {
                starts("-->").inspect(|_| self.comment = false)
            } else if in_code {
                None
            } else {
                let closes = || starts("</details>").filter(|_| self.details > 0);
                let closed = closes().inspect(|_| self.details -= 1);
                let opens = starts("<details").filter(|_| !self.shows_details);
                let opened = || opens.inspect(|_| self.details += 1);
                closed.or_else(opened).or_else(|| starts("<!--").inspect(|_| self.comment = true))
            };
            if length.is_none() && !self.is_open() {
                in_code ^= next == '`';
                out.push(next);
            }
            rest = rest.get(length.unwrap_or(next.len_utf8())..).unwrap_or("");
        }
        out
    }
}

/// What students get of a line of a `check` block. A line about an answer takes any answer.
fn check_line(line: &str) -> Option<String> {
    let source = strip_comment(split_message(line).0).trim_end();
    if source.is_empty() || source.starts_with("done ") {
        return None;
    }
    let tokens: Vec<Token> = tokens(source).unwrap_or_default().into_iter().map(|t| t.1).collect();
    let is_kind =
        |token: &Token| matches!(token, Token::Word(w) if Kind::ALL.iter().any(|it| it.0 == w));
    let asked = tokens.windows(3).enumerate().find_map(|(k, three)| {
        let [Token::Word(word), Token::Word(id), Token::Cmp(_)] = three else { return None };
        let is_name = k.checked_sub(1).and_then(|k| tokens.get(k)).is_some_and(is_kind);
        (word == "answer" && !is_name).then_some(id)
    });
    let Some(id) = asked else { return Some(source.to_owned()) };
    let then = if source.starts_with("then ") { "then " } else { "" };
    let label = source.rfind(" as \"").and_then(|at| source.get(at..)).unwrap_or("");
    Some(format!("{then}answer {id} ~ \"*\"{label}"))
}

/// A file that calls itself the students' edition must hold nothing of the teacher's.
pub(super) fn lint(lesson: &Lesson, found: &mut Findings) {
    let tells = |step: &&Step| {
        let mut lines = step.check.lines.iter();
        !(step.solutions.is_empty() && step.hints.is_empty() && step.feedback.is_empty())
            || lines.any(|line| line.judges_answer() && !line.source.contains("~ \"*\""))
    };
    if let Some(step) = lesson.steps.iter().find(tells) {
        let help = say!("finding.exam.tells.help");
        found.error(step.place, "E128", say!("finding.exam.tells"), help);
    }
}

/// The lesson in which a work with this seed is graded: the students' edition, so that it plays as
/// it did for them, with the teacher's lines about answers as each step's key.
#[must_use]
pub fn keyed(file: &str, full: &str, seed: u64) -> Lesson {
    let read = |text: &str| Lesson::read(file, text).0.for_seed(seed);
    let mut lesson = read(&for_students(full));
    for (step, full) in lesson.steps.iter_mut().zip(read(full).steps) {
        step.key = full.check.lines.into_iter().filter(Line::judges_answer).collect();
    }
    Lesson { source: None, ..lesson }
}

/// A name, an e-mail or a number without what two spellings of it may differ in.
#[must_use]
pub fn plain_identity(text: &str) -> String {
    bare(&as_meant(text).to_lowercase()).chars().filter(|c| c.is_alphanumeric()).collect()
}

/// The seed of a student in an exam. `who` is the e-mail or number, or else the name.
#[must_use]
pub fn seed_of(lesson_id: &str, who: &str) -> u64 {
    // A browser's numbers hold 53 bits.
    mixed(share::fnv(format!("{lesson_id}\n{}", plain_identity(who)).as_bytes())) >> 11
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_student_keeps_the_seed_in_any_spelling_and_in_every_release() {
        assert_eq!(seed_of("p1", " João  da Silva"), seed_of("p1", "joao da silva"));
        assert_eq!(seed_of("p1", "2026.001-7"), 2_777_551_154_694_580);
        assert_ne!(seed_of("p1", "Ana"), seed_of("p2", "Ana"));
    }

    #[test]
    fn comments_and_details_go_and_code_stays() {
        let text = "a <!-- x\n```text\nx\n```\nx --> b `<!--`\n<details><summary>x</summary>\n\
                    <details>x</details>\nx\n</details>\nc\n";
        assert_eq!(for_students(text), "a \n b `<!--`\nc\n");
    }

    #[test]
    fn only_lines_about_answers_are_relaxed() {
        let line = "then answer n == 3 or answer n == três as \"Quantos\" -> São 3. # x";
        assert_eq!(check_line(line).unwrap(), "then answer n ~ \"*\" as \"Quantos\"");
        let line = "service answer replicas == 3/3";
        assert_eq!(check_line(line).unwrap(), line);
    }
}
