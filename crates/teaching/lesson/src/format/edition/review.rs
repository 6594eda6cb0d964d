//! Finds what a student edition would hold without being known to be for students.

use super::answers::{Value, is_done};
use super::{Edition, Version, prose};
use crate::Position;
use crate::format::attached;
use crate::format::blocks::fence_word;
use crate::format::diagnostic::{Diagnostic, Findings};
use crate::format::hidden::Hidden;
use crate::format::markdown::outline::{Element, elements};
use crate::format::saved::as_meant;
use crate::format::summary::Summary;
use lesson_text::header::{Header, Mode};
use lesson_text::lines::{FENCES, is_condition, is_outcome, split_message, strip_comment};
use locale::say;

/// The code of every error after which students could read what the teacher meant to hide.
pub const LEAK: &str = "E128";
/// The code of the warning about a folded section that students do not get.
pub const LEFT_OUT: &str = "W417";

/// The errors that stop a teacher's text from being handed out in this mode, and a warning for each
/// folded section that is left out.
#[must_use]
pub fn review(file: &str, whole: &str, mode: Mode) -> Vec<Diagnostic> {
    let text = as_meant(attached::split(whole).0);
    let Ok(header) = Header::read(&text) else { return Vec::new() };
    let mut review = Review {
        edition: Edition::new(&header, mode, Version::Current),
        lesson: text.to_lowercase(),
        found: Findings::new(file),
    };
    let (front, body) = text.split_at(header.end);
    review.markdown(body, front.lines().count() + 1, Context::Page);
    let mut found = review.found.finish();
    found.dedup_by_key(|finding| (finding.place.line, finding.code));
    found
}

/// Where a piece of Markdown stands.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Context {
    Page,
    /// A message or a question, from which the edition removes only comments.
    Message,
}

struct Review {
    edition: Edition,
    /// The whole text in lower case, since an element may end far from where it begins.
    lesson: String,
    found: Findings,
}

impl Review {
    fn markdown(&mut self, text: &str, first_line: usize, context: Context) {
        // For each open folded section, whether students get it.
        let mut folded: Vec<bool> = Vec::new();
        for (offset, element) in elements(text) {
            let (line, is_kept) = (first_line + offset, !folded.contains(&false));
            match element {
                Element::Folded(_) if context == Context::Message => self.element(line, "details"),
                Element::Folded(title) => folded.push(is_kept && self.folded(line, &title)),
                Element::EndOfFolded => _ = folded.pop(),
                // The edition takes rules out of the sections that it drops.
                Element::Code { info, text } if is_kept || info == "feedback" => {
                    self.block(line, &info, &text, context);
                }
                Element::FalseHider => {
                    let help = say!("advice.exam.false-hider.help");
                    self.error(line, say!("advice.exam.false-hider"), help);
                }
                Element::Tag(tag) if is_kept => {
                    let name = prose::hiding_element(&tag, &self.lesson);
                    name.iter().for_each(|name| self.element(line, name));
                }
                Element::Prose { text, can_begin_block } if is_kept => {
                    self.prose(line, &text, can_begin_block);
                }
                Element::Code { .. } | Element::Tag(_) | Element::Prose { .. } => {}
            }
        }
    }

    /// Whether students get a folded section.
    fn folded(&mut self, line: usize, title: &str) -> bool {
        let summary = Summary::of(title);
        if !summary.names_hint && !summary.names_solution {
            let message = say!("advice.exam.left-out", title);
            self.found.warn(place(line), LEFT_OUT, message, say!("advice.exam.left-out.help"));
        }
        self.edition.mode == Mode::Homework && summary.is_hint()
    }

    fn prose(&mut self, first_line: usize, paragraph: &str, can_begin_block: bool) {
        let lower_case = paragraph.to_lowercase();
        for (text, line) in lower_case.lines().zip(first_line..) {
            let leading = prose::leading_markup(text).filter(|_| can_begin_block);
            if let Some(mark) =
                leading.or_else(|| prose::inline_markup(text, paragraph, &self.lesson))
            {
                let help = say!("advice.exam.markup.help");
                self.error(line, say!("advice.exam.markup", mark), help);
            }
        }
    }

    fn block(&mut self, line: usize, info: &str, text: &str, context: Context) {
        let word = fence_word(info);
        let is_homework = self.edition.mode == Mode::Homework;
        match word {
            _ if prose::is_code(word, &info[word.len()..]) => {}
            _ if !FENCES.contains(&info) || context == Context::Message => {
                let help = say!("advice.exam.unknown-block.help");
                self.error(line, say!("advice.exam.unknown-block", block = info), help);
            }
            "hint" if is_homework => self.markdown(text, line + 1, Context::Page),
            "check" | "feedback" if is_homework => self.statements(word, text, line + 1),
            "ask" => self.statements(word, text, line + 1),
            _ => {}
        }
    }

    /// Reviews the answers and the messages of a `check`, `feedback` or `ask` block.
    fn statements(&mut self, block: &str, text: &str, first_line: usize) {
        let mut comments = Hidden::only_comments();
        for (raw, line) in text.lines().zip(first_line..) {
            let trimmed = raw.trim_start();
            let has_conditions = match block {
                "check" => !is_done(trimmed),
                "feedback" => is_condition(raw) || trimmed.starts_with("or answer "),
                _ => is_outcome(raw),
            };
            let (conditions, message) = match has_conditions {
                _ if trimmed.starts_with('#') && block != "ask" => continue,
                true => split_message(trimmed),
                false => ("", trimmed),
            };
            if self.edition.mode == Mode::Homework {
                self.answers(line, strip_comment(conditions));
            }
            self.markdown(comments.shown(message).trim(), line, Context::Message);
        }
    }

    fn answers(&mut self, line: usize, conditions: &str) {
        let answers = self.edition.answers(conditions);
        if let Some(answer) = answers.iter().find(|answer| answer.value == Value::Readable) {
            let question = answer.question;
            let help = say!("advice.exam.readable-answer.help", question);
            self.error(line, say!("advice.exam.readable-answer", question), help);
        }
    }

    fn element(&mut self, line: usize, name: &str) {
        let mark = format!("<{name}>");
        self.error(line, say!("advice.exam.markup", mark), say!("advice.exam.markup.help"));
    }

    fn error(&mut self, line: usize, message: String, help: String) {
        self.found.error(place(line), LEAK, message, help);
    }
}

fn place(line: usize) -> Position {
    Position::of(u32::try_from(line).unwrap_or(u32::MAX))
}
