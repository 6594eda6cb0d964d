//! Conditions that name a column without its object, or that take an object's members for a column.

use super::{Block, Review, replace_by, rows};
use lesson::checks::columns;
use lesson::checks::condition::Kind;
use lesson::checks::eval::bare;
use lesson::format::diagnostic::nearest;
use lesson::format::grammar::{OPENERS, is_readable};
use lesson::format::token::spans;
use lesson_text::lines::{split_message, strip_comment};
use locale::say;
use std::ops::Range;

const SIGNS: [&str; 7] = ["==", "!=", "<", "<=", ">", ">=", "~"];

/// A line of conditions, cut into its words and signs as they are written.
pub(super) struct Words<'t> {
    line: &'t str,
    spans: Vec<Range<usize>>,
    pub(super) all: Vec<&'t str>,
}

/// What is to stand in the place of a condition's first words.
pub(super) struct Beginning {
    pub(super) replaced: usize,
    pub(super) text: String,
}

impl<'t> Words<'t> {
    pub(super) fn of(line: &'t str) -> Self {
        let (conditions, _) = split_message(line);
        let spans = spans(strip_comment(conditions));
        let all = spans.iter().filter_map(|span| line.get(span.clone())).collect();
        Self { line, spans, all }
    }

    fn begins_condition(&self, at: usize) -> bool {
        matches!(
            self.all[..at],
            [] | [.., "when" | "or" | "and" | "then" | "keep" | "never" | "quiet"]
                | [.., "within" | "stable" | "reboot", _]
        )
    }

    /// The line with each condition as `meant` begins it, unless that changes none or cannot be
    /// read.
    pub(super) fn mended(&self, meant: &dyn Fn(&[&str]) -> Option<Beginning>) -> Option<String> {
        let mut mended = String::new();
        let mut copied = 0;
        for at in (0..self.all.len()).filter(|at| self.begins_condition(*at)) {
            let Some(Beginning { replaced, text }) = meant(&self.all[at..]) else { continue };
            mended += self.line.get(copied..self.spans[at].start)?;
            mended += &text;
            copied = self.spans[at + replaced - 1].end;
        }
        Some(mended + self.line.get(copied..)?).filter(|line| copied > 0 && is_readable(line))
    }
}

pub(super) fn is_sign(word: &str) -> bool {
    SIGNS.contains(&word)
}

pub(super) fn look(blocks: &[Block<'_>], machines: &[String], review: &mut Review) {
    for row in rows(blocks, &["check", "feedback", "ask"]) {
        if let Some(found) = review.finding(row.number, &["E102", "E103", "E104"])
            && let Some(line) = Words::of(row.text).mended(&|condition| meant(condition, machines))
        {
            found.help = replace_by(&line);
        }
    }
}

/// Without a bound, each condition of a long line would search all the others.
const MAX_SUBJECT_WORDS: usize = 12;

fn meant(condition: &[&str], machines: &[String]) -> Option<Beginning> {
    if let ["service", name, "tasks" | "runs" | "running", "on", ..] = condition {
        return Some(Beginning { replaced: 4, text: format!("service {name} nodes ==") });
    }
    let sign = condition.iter().take(MAX_SUBJECT_WORDS).position(|word| is_sign(word))?;
    let subject = &condition[..sign];
    let is_number = condition.get(sign + 1)?.starts_with(|c: char| c.is_ascii_digit() || c == '{');
    let text = match members(subject).filter(|_| is_number) {
        Some(members) => format!("{members} count"),
        None => with_object(subject, machines)?,
    };
    Some(Beginning { replaced: sign, text })
}

/// The objects that words such as `node node1 tasks` count.
fn members(subject: &[&str]) -> Option<String> {
    Some(match subject.strip_suffix(&["count"]).unwrap_or(subject) {
        // Tasks and containers that have ended are still listed, and nobody means those.
        ["node" | "machine", name, "tasks" | "tarefas" | "tareas"] => {
            format!("task[node == {name}, desired == running]")
        }
        ["service", name, "tasks" | "tarefas" | "tareas"] => {
            format!("task[service == {name}, desired == running]")
        }
        ["stack", name, "tasks" | "tarefas" | "tareas"] => {
            format!("task[service ~ \"{}_*\", desired == running]", name.trim_matches('"'))
        }
        ["node" | "machine", name, "containers" | "contêineres" | "contenedores"] => {
            format!("container[node == {name}, state == running]")
        }
        ["node" | "machine", name, "volumes"] => format!("volume[node == {name}]"),
        ["node" | "machine", name, "images" | "imagens"] => format!("image[node == {name}]"),
        ["swarm", "workers"] | ["workers"] => "node[role == worker]".to_owned(),
        _ => return None,
    })
}

/// A column, alone or behind a name, with the kind of object that has it.
fn with_object(subject: &[&str], machines: &[String]) -> Option<String> {
    let kinds = Kind::ALL.map(|(_, kind)| kind);
    let mut keywords = kinds.iter().map(|kind| kind.word()).chain(OPENERS).chain(["when", "or"]);
    match *subject {
        [column] if keywords.any(|word| word == column) => None,
        [column] => {
            let plain = bare(column).to_lowercase();
            let column = nearest(column, ["leader"]).unwrap_or(&plain);
            let kind = owner(column, &kinds)?;
            if kind == Kind::Swarm {
                return Some(format!("swarm {column}"));
            }
            Some(format!("{} {} {column}", kind.word(), say!("advice.guess.name")))
        }
        [name, column] if machines.iter().any(|machine| machine == name) => {
            let kind = owner(column, &[Kind::Node, Kind::Machine])?;
            Some(format!("{} {name} {column}", kind.word()))
        }
        // A word that is nearly one of the format's is a misspelling, which has its fix already.
        [name, column] if nearest(name, keywords).is_none() => {
            let mut owners = kinds.iter().filter(|kind| columns::has(**kind, column));
            match (owners.next()?, owners.next()) {
                (_, Some(_)) => None,
                (Kind::Swarm, None) => Some(format!("swarm {column}")),
                (kind, None) => Some(format!("{} {name} {column}", kind.word())),
            }
        }
        _ => None,
    }
}

fn owner(column: &str, kinds: &[Kind]) -> Option<Kind> {
    kinds.iter().copied().find(|kind| columns::has(*kind, column))
}
