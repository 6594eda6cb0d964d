//! Hides the answers in a homework's `check`, `feedback` and `ask` blocks, and the messages that
//! follow them. The blocks have lost their comments already.

use super::{Edition, Version};
use crate::checks::condition::{Cmp, Kind};
use crate::checks::hashed_answer::{KEYWORD, hash};
use crate::checks::reference::parse_reference;
use crate::format::sealed::{Key, seal};
use crate::format::token::{Token, spans, tokens};
use lesson_text::lines::{is_condition, split_message};
use std::ops::Range;

/// A step's `done` text gets a copy for each combination of accepted answers, up to this number.
const MAX_COPIES: usize = 8;

/// An `answer ID CMP VALUE` within a line.
pub(super) struct AnswerCondition<'l> {
    pub(super) question: &'l str,
    cmp: Cmp,
    pub(super) span: Range<usize>,
    pub(super) value: Value,
}

#[derive(PartialEq, Eq)]
pub(super) enum Value {
    /// `"*"`, which makes the question a guess.
    Any,
    /// It tells nothing: a hash, or what the lab or a draw decides for each student.
    Opaque,
    Hashable(String),
    Readable,
}

impl AnswerCondition<'_> {
    fn key(self) -> Option<Key> {
        let Value::Hashable(value) = self.value else { return None };
        let key = Key { question: self.question.to_owned(), cmp: self.cmp, value };
        (self.cmp != Cmp::Ne).then_some(key)
    }
}

impl Edition {
    /// Hashes the answers in the lines of a block that hold conditions.
    pub(super) fn hash_answers(&self, block: &str, has_conditions: fn(&str) -> bool) -> String {
        let mut out = String::new();
        for line in block.lines() {
            let conditions = if has_conditions(line) { split_message(line).0 } else { "" };
            let mut copied = 0;
            for AnswerCondition { question, cmp, span, value } in self.answers(conditions) {
                let Value::Hashable(value) = value else { continue };
                out += line[copied..span.start].trim_end();
                out += &format!(" {KEYWORD} {}", quoted(&hash(question, cmp, &value)));
                copied = span.end;
            }
            out.extend([&line[copied..], "\n"]);
        }
        out
    }

    /// Seals the messages of a check's lines about answers, and its `done` text.
    pub(super) fn seal_check(&self, block: &str) -> String {
        let (done, lines): (Vec<_>, Vec<_>) = block.lines().partition(|line| is_done(line));
        let is_graded = |line: &&str| {
            self.answers(split_message(line).0).iter().any(|answer| answer.value != Value::Any)
        };
        if self.version == Version::Release1_4 || !lines.iter().any(is_graded) {
            return block.to_owned();
        }
        let (mut out, mut alternatives) = (String::new(), vec![Vec::new()]);
        for statement in lines.chunk_by(|_, next| next.trim_start().starts_with("->")) {
            if !statement.first().is_some_and(is_graded) {
                out += &(statement.join("\n") + "\n");
                continue;
            }
            let conditions = split_message(statement[0]).0.trim_end();
            let message = joined(statement.iter().map(|line| split_message(line).1));
            out += &with_sealed(conditions, " -> ", &message, &[Vec::new()]);
            alternatives = self.with_required(alternatives, conditions);
        }
        let done = joined(done.iter().map(|line| line.trim_start_matches("done ")));
        out + with_sealed("", "done ", &done, &alternatives).trim_start()
    }

    /// Adds the answers that a line requires to each combination of answers that passes its step.
    fn with_required(&self, passing: Vec<Vec<Key>>, line: &str) -> Vec<Vec<Key>> {
        let accepted = self.alternatives(line);
        let is_forbidding = line.split(' ').take(2).any(|word| word == "never");
        let needs_answer = !is_forbidding && accepted.iter().all(|keys| !keys.is_empty());
        if !needs_answer || passing.len() > 1 && passing.len() * accepted.len() > MAX_COPIES {
            return passing;
        }
        let extended = |keys: &Vec<Key>| {
            Vec::from_iter(accepted.iter().map(|more| [keys.as_slice(), more].concat()))
        };
        passing.iter().flat_map(extended).collect()
    }

    /// Seals the messages of the rules about answers.
    pub(super) fn seal_feedback(&self, block: &str) -> String {
        let lines = Vec::from_iter(block.lines());
        let mut out = String::new();
        for rule in
            lines.chunk_by(|_, next| !next.starts_with("when ") && !next.starts_with("step "))
        {
            let (heads, body) =
                rule.split_at(rule.iter().take_while(|it| is_condition(it)).count());
            let conditions = Vec::from_iter(heads.iter().map(|line| split_message(line).0.trim()));
            let has_answer = conditions.iter().any(|line| !self.answers(line).is_empty());
            if self.version == Version::Release1_4 || !has_answer {
                out += &(rule.join("\n") + "\n");
                continue;
            }
            let first = heads.last().map(|line| split_message(line).1.trim());
            let message =
                Vec::from_iter(first.into_iter().chain(body.iter().map(|it| it.trim_start())));
            let keys = conditions.iter().map(|line| line.strip_prefix("or ").unwrap_or(line));
            let keys = Vec::from_iter(keys.flat_map(|line| self.alternatives(line)));
            out += &with_sealed(&conditions.join("\n"), " -> ", message.join("\n").trim(), &keys);
        }
        out
    }

    /// The answers that each of a line's alternatives requires.
    fn alternatives(&self, line: &str) -> Vec<Vec<Key>> {
        let is_or = |(_, token): &(_, Token)| matches!(token, Token::Word(word) if word == "or");
        let keys = |tokens| self.answers_among(line, tokens).filter_map(AnswerCondition::key);
        self.tokens(line).split(is_or).map(|tokens| keys(tokens).collect()).collect()
    }

    pub(super) fn answers<'l>(&self, line: &'l str) -> Vec<AnswerCondition<'l>> {
        self.answers_among(line, &self.tokens(line)).collect()
    }

    fn answers_among<'l>(
        &self,
        line: &'l str,
        tokens: &[(Range<usize>, Token)],
    ) -> impl Iterator<Item = AnswerCondition<'l>> {
        let names_kind = |word: &str| Kind::ALL.iter().any(|it| it.0 == word);
        let is_kind = move |at: usize| matches!(&tokens[at].1, Token::Word(it) if names_kind(it));
        tokens.windows(4).enumerate().filter_map(move |(at, four)| {
            let [first, (id, Token::Word(_)), (_, Token::Cmp(cmp)), (span, token)] = four else {
                return None;
            };
            // In `service answer replicas == 3`, the word is a name.
            let is_answer = matches!(&first.1, Token::Word(word) if word == "answer");
            if !is_answer || at.checked_sub(1).is_some_and(is_kind) {
                return None;
            }
            let is_hashed = matches!(tokens.get(at + 4), Some((_, Token::Text(_))));
            let (question, written) = (&line[id.clone()], &line[span.clone()]);
            let value = match (token, is_hashed) {
                (Token::Word(text) | Token::Text(text), false) => {
                    self.value(question, *cmp, written, text)
                }
                _ => Value::Opaque,
            };
            Some(AnswerCondition { question, cmp: *cmp, span: span.clone(), value })
        })
    }

    /// `written` is the value as the line has it, and `text` is without its quotes and escapes.
    fn value(&self, question: &str, cmp: Cmp, written: &str, text: &str) -> Value {
        let is_exact = matches!(cmp, Cmp::Eq | Cmp::Ne);
        let fixed = self.fixed_part(written);
        let is_hashable = match self.version {
            Version::Release1_4 => is_exact && !question.contains('{') && !written.contains('{'),
            Version::Current => {
                let is_pattern = cmp == Cmp::Glob && !text.contains('\\');
                let has_draw = self.draws.iter().any(|draw| written.contains(&draw.reference));
                (is_exact || is_pattern && text.contains(char::is_alphanumeric))
                    && fixed == written
                    && !has_draw
                    && !question.contains('{')
            }
        };
        match text {
            "*" => Value::Any,
            _ if is_hashable => Value::Hashable(text.to_owned()),
            _ if fixed.contains(char::is_alphanumeric) => Value::Readable,
            _ => Value::Opaque,
        }
    }

    /// A value without the references and draws that differ between students.
    fn fixed_part(&self, written: &str) -> String {
        let varies = |name: &str| {
            let draw = self.draws.iter().find(|draw| draw.reference == format!("{{{name}}}"));
            draw.map_or_else(|| parse_reference(name).is_some(), |draw| draw.varies)
        };
        let mut parts = written.split('{');
        let mut fixed = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            match part.split_once('}').filter(|(name, _)| varies(name)) {
                Some((_, rest)) => fixed += rest,
                None => fixed.extend(["{", part]),
            }
        }
        fixed
    }

    /// The tokens of a line with their bytes. A draw counts as letters, as its value will.
    pub(super) fn tokens(&self, line: &str) -> Vec<(Range<usize>, Token)> {
        let mut masked = line.to_owned();
        for draw in &self.draws {
            masked = masked.replace(&draw.reference, &"x".repeat(draw.reference.len()));
        }
        let tokens = tokens(&masked).unwrap_or_default().into_iter().map(|(_, token)| token);
        spans(&masked).into_iter().zip(tokens).collect()
    }
}

pub(super) fn is_done(line: &str) -> bool {
    line.starts_with("done ")
}

/// A pattern keeps the signs between its wildcards, which may be quotes.
fn quoted(hashed: &str) -> String {
    format!("\"{}\"", hashed.replace('"', "\\\""))
}

fn joined<'t>(parts: impl Iterator<Item = &'t str>) -> String {
    Vec::from_iter(parts.map(str::trim).filter(|part| !part.is_empty())).join(" ")
}

fn with_sealed(head: &str, separator: &str, message: &str, keys: &[Vec<Key>]) -> String {
    if message.is_empty() {
        return format!("{head}\n");
    }
    format!("{head}{separator}{}\n", seal(message, keys))
}
