//! What students get of the blocks in the check language: `check`, `feedback` and `ask`.

use super::Edition;
use crate::checks::condition::{Cmp, Kind};
use crate::checks::hashed_answer::{KEYWORD, hash};
use crate::format::hidden::Hidden;
use crate::format::token::{Token, spans, tokens};
use lesson_text::header::Mode;
use lesson_text::lines::{is_condition, is_outcome, split_message, strip_comment};
use std::ops::Range;

/// An `answer ID CMP VALUE` within a line.
struct AnswerCondition<'l> {
    question: &'l str,
    value: Range<usize>,
    /// The value of `==` or `!=`, unless a draw or the cluster decides it.
    exact: Option<String>,
}

impl Edition<'_> {
    pub(super) fn check(&self, text: &str) -> String {
        let (mut out, mut comments) = (String::new(), Hidden::only_comments());
        for raw in text.lines() {
            let line = raw.trim_start();
            // Only validation reads `free` and `exact`, which quote the solution.
            if line.is_empty() || ["#", "free ", "exact "].iter().any(|it| line.starts_with(it)) {
                continue;
            }
            let is_message = line.starts_with("->") || line.starts_with("done ");
            let (conditions, message) = split_message(line);
            let conditions = strip_comment(conditions).trim_end();
            let kept = match (self.mode, line.strip_prefix("->")) {
                (Mode::Exam, _) if is_message => continue,
                (Mode::Exam, _) => self.with_any_answer(conditions),
                (_, Some(more)) => format!("  ->{}", comments.shown(more)),
                _ if is_message => Hidden::only_comments().shown(line),
                _ => {
                    comments = Hidden::only_comments();
                    with_message(self.with_hashes(conditions), &comments.shown(message))
                }
            };
            out.extend([&kept, "\n"]);
        }
        out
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
                with_message(self.with_hashes(conditions.trim_end()), &comments.shown(message))
            } else if line.starts_with("# ") && (line == raw || !has_rule) {
                continue;
            } else {
                has_message |= !line.is_empty();
                let indent = raw.strip_suffix(line).unwrap_or_default();
                [indent, &comments.shown(line)].concat()
            };
            out.extend([&kept, "\n"]);
        }
        out
    }

    /// The `when` lines tell which choice comes true.
    pub(super) fn ask(&self, text: &str) -> String {
        let (mut out, mut comments) = (String::new(), Hidden::only_comments());
        for line in text.lines() {
            let kept = match self.mode {
                _ if !is_outcome(line) => comments.shown(line),
                Mode::Exam => continue,
                Mode::Homework | Mode::Practice => self.with_hashes(strip_comment(line).trim_end()),
            };
            out.extend([&kept, "\n"]);
        }
        out
    }

    /// In an exam, a line about an answer takes any answer.
    fn with_any_answer(&self, line: &str) -> String {
        let tokens = self.tokens(line);
        let Some(condition) = answer_conditions(line, &tokens).next() else {
            return line.to_owned();
        };
        let then = if line.starts_with("then ") { "then " } else { "" };
        let label = match &tokens[..] {
            [.., (_, Token::Word(word)), (text, Token::Text(_))]
                if word == "as" && *text != condition.value =>
            {
                format!(" as {}", &line[text.clone()])
            }
            _ => String::new(),
        };
        format!("{then}answer {} ~ \"*\"{label}", condition.question)
    }

    fn with_hashes(&self, line: &str) -> String {
        let (mut out, mut copied) = (String::new(), 0);
        for AnswerCondition { question, value, exact } in
            answer_conditions(line, &self.tokens(line))
        {
            let Some(exact) = exact else { continue };
            out += line[copied..value.start].trim_end();
            out += &format!(" {KEYWORD} \"{}\"", hash(question, &exact));
            copied = value.end;
        }
        out + &line[copied..]
    }

    /// The tokens of a line with their bytes. A draw counts as letters, as its value will.
    fn tokens(&self, line: &str) -> Vec<(Range<usize>, Token)> {
        let mut masked = line.to_owned();
        for name in &self.draws {
            masked = masked.replace(&format!("{{{name}}}"), &"x".repeat(name.len() + 2));
        }
        let tokens = tokens(&masked).unwrap_or_default().into_iter().map(|(_, token)| token);
        spans(&masked).into_iter().zip(tokens).collect()
    }
}

fn answer_conditions<'l>(
    line: &'l str,
    tokens: &[(Range<usize>, Token)],
) -> impl Iterator<Item = AnswerCondition<'l>> {
    let names_kind = |word: &str| Kind::ALL.iter().any(|it| it.0 == word);
    let is_kind = move |at: usize| matches!(&tokens[at].1, Token::Word(word) if names_kind(word));
    tokens.windows(4).enumerate().filter_map(move |(at, four)| {
        let [(_, Token::Word(word)), (id, Token::Word(_)), (_, Token::Cmp(cmp)), (value, token)] =
            four
        else {
            return None;
        };
        // In `service answer replicas == 3`, the word is a name.
        if word != "answer" || at.checked_sub(1).is_some_and(is_kind) {
            return None;
        }
        let is_fixed = !line[id.start..value.end].contains('{');
        let is_hashed = matches!(tokens.get(at + 4), Some((_, Token::Text(_))));
        let exact = match (cmp, token) {
            (Cmp::Eq | Cmp::Ne, Token::Word(text) | Token::Text(text)) => Some(text.clone()),
            _ => None,
        };
        // Comparing with `*` makes the question a guess.
        let exact = exact.filter(|text| is_fixed && text != "*" && !is_hashed);
        Some(AnswerCondition { question: &line[id.clone()], value: value.clone(), exact })
    })
}

fn with_message(conditions: String, message: &str) -> String {
    if message.trim().is_empty() {
        conditions
    } else {
        format!("{conditions} -> {}", message.trim())
    }
}
