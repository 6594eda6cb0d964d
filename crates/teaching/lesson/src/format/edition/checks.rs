//! What students get of the blocks in the check language: `check`, `feedback` and `ask`.

use super::Edition;
use super::answers::is_done;
use crate::format::hidden::Hidden;
use crate::format::token::Token;
use lesson_text::header::Mode;
use lesson_text::lines::{is_condition, is_outcome, split_message, strip_comment};

impl Edition {
    pub(super) fn check(&self, text: &str) -> String {
        let (mut out, mut comments) = (String::new(), Hidden::only_comments());
        for raw in text.lines() {
            let line = raw.trim_start();
            // Only validation reads `free` and `exact`, which quote the solution.
            if line.is_empty() || ["#", "free ", "exact "].iter().any(|it| line.starts_with(it)) {
                continue;
            }
            let is_message = line.starts_with("->") || is_done(line);
            let (conditions, message) = split_message(line);
            let conditions = strip_comment(conditions).trim_end();
            let kept = match (self.mode, line.strip_prefix("->")) {
                (Mode::Exam, _) if is_message => continue,
                (Mode::Exam, _) => self.with_any_answer(conditions),
                (_, Some(more)) => format!("  ->{}", comments.shown(more)),
                _ if is_message => Hidden::only_comments().shown(line),
                _ => {
                    comments = Hidden::only_comments();
                    with_message(conditions, &comments.shown(message))
                }
            };
            out.extend([&kept, "\n"]);
        }
        self.hash_answers(&self.seal_check(&out), |line| !is_done(line))
    }

    pub(super) fn feedback(&self, text: &str) -> String {
        let mut out = String::new();
        let (mut comments, mut has_rule, mut has_message) = (Hidden::only_comments(), false, false);
        for raw in text.lines() {
            let line = raw.trim_start();
            let goes_on = has_rule && !has_message && line.starts_with("or ");
            let kept = if raw.starts_with("step ") {
                has_rule = false;
                strip_comment(raw).trim_end().to_owned()
            } else if is_condition(raw) || goes_on {
                let (source, message) = split_message(line);
                let conditions = strip_comment(source);
                // An arrow within a comment begins no message.
                let message = if conditions == source { message } else { "" };
                (comments, has_rule) = (Hidden::only_comments(), true);
                has_message = !message.trim().is_empty();
                with_message(conditions.trim_end(), &comments.shown(message))
            } else if line.starts_with("# ") && (line == raw || !has_rule) {
                continue;
            } else {
                has_message |= !line.is_empty();
                let indent = raw.strip_suffix(line).unwrap_or_default();
                [indent, &comments.shown(line)].concat()
            };
            out.extend([&kept, "\n"]);
        }
        self.hash_answers(&self.seal_feedback(&out), is_condition)
    }

    /// The `when` lines tell which choice comes true.
    pub(super) fn ask(&self, text: &str) -> String {
        let (mut out, mut comments) = (String::new(), Hidden::only_comments());
        for line in text.lines() {
            let kept = match self.mode {
                _ if !is_outcome(line) => comments.shown(line),
                Mode::Exam => continue,
                Mode::Homework | Mode::Practice => strip_comment(line).trim_end().to_owned(),
            };
            out.extend([&kept, "\n"]);
        }
        self.hash_answers(&out, is_outcome)
    }

    /// In an exam, a line about an answer takes any answer.
    fn with_any_answer(&self, line: &str) -> String {
        let tokens = self.tokens(line);
        let Some(condition) = self.answers(line).into_iter().next() else {
            return line.to_owned();
        };
        let then = if line.starts_with("then ") { "then " } else { "" };
        let label = match &tokens[..] {
            [.., (_, Token::Word(word)), (text, Token::Text(_))]
                if word == "as" && *text != condition.span =>
            {
                format!(" as {}", &line[text.clone()])
            }
            _ => String::new(),
        };
        format!("{then}answer {} ~ \"*\"{label}", condition.question)
    }
}

fn with_message(conditions: &str, message: &str) -> String {
    if message.trim().is_empty() {
        conditions.to_owned()
    } else {
        format!("{conditions} -> {}", message.trim())
    }
}
