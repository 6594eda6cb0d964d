//! Changes to a person's file that keep its comments and its layout.
//!
//! Each round mends the first difference and reads the text again. An anchor stands before its
//! aliases, so later rounds give its other users their old values back.
//!
//! **Left out:** keys that have anchors or tags; changing a tag; removing an anchor that is still
//! in use, or giving a merged one a value that is no mapping.

mod outline;
mod style;
#[cfg(test)]
mod tests;
mod text;

use crate::Dialect;
use outline::{Entry, Kind, Node, Outline};
use serde_json::Value;
use std::ops::Range;
use style::{Part, Style, block_scalar, indented, parts};
use text::{BLANKS, Text};

/// The most rounds, and the most bytes that they read together, so that a page never hangs.
const MAX_ROUNDS: usize = 1000;
const MAX_READ: usize = 5 * crate::MAX_BYTES;

const BOM: char = '\u{feff}';

/// The text with the least edits that make it read as `wanted`; None if that cannot be done.
#[must_use]
pub fn rewrite(text: &str, wanted: &Value, dialect: Dialect) -> Option<String> {
    let read = |text: &str| crate::read(text.as_bytes(), dialect, "").ok().map(Value::Object);
    let first = read(text).filter(|_| wanted.is_object())?;
    if first == *wanted {
        return Some(text.to_owned());
    }
    let body = text.strip_prefix(BOM).unwrap_or(text);
    let bom = text.strip_suffix(body)?;
    let style = Text(body).style(&Outline::of(body)?.top, &first, wanted);
    let (mut text, mut have) = (body.to_owned(), first.clone());
    for _ in 0..MAX_ROUNDS.min(MAX_READ / text.len().max(1)) {
        let outline = &Outline::of(&text)?;
        let round = Round { text: Text(&text), outline, style: &style, dialect };
        text = round.map(&outline.top, &have, wanted).filter(|next| *next != text)?;
        let whole = format!("{bom}{text}");
        have = read(&whole)?;
        if have == *wanted {
            return Some(whole);
        }
    }
    None
}

/// How many of these nested keys the text has, and the line (from 1) of the deepest (1 if none).
/// Follows aliases and merge keys.
#[must_use]
pub fn line_of(text: &str, keys: &[&str]) -> (usize, u32) {
    let mut found = (0, 1);
    let Some(outline) = Outline::of(text.strip_prefix(BOM).unwrap_or(text)) else { return found };
    let mut node = &outline.top;
    for key in keys {
        let Some(entry) = outline.find(node, key) else { break };
        found = (found.0 + 1, u32::try_from(entry.line + 1).unwrap_or(u32::MAX));
        node = &entry.value;
    }
    found
}

/// A scalar value as it stands in a text.
pub struct Scalar {
    /// The keys that lead to it. The items of a list share their list's path.
    pub path: Vec<String>,
    /// Its bytes, with its quotes.
    pub span: Range<usize>,
}

/// The scalar values of the first document, in their order. An alias is none.
#[must_use]
pub fn scalars(text: &str) -> Option<Vec<Scalar>> {
    fn collect(node: &Node, path: &mut Vec<String>, offset: usize, all: &mut Vec<Scalar>) {
        if node.kind == Kind::Scalar && node.start < node.end {
            return all
                .push(Scalar { path: path.clone(), span: offset + node.start..offset + node.end });
        }
        for entry in &node.entries {
            let depth = path.len();
            path.extend(entry.key.clone());
            collect(&entry.value, path, offset, all);
            path.truncate(depth);
        }
    }
    let (body, mut all) = (text.strip_prefix(BOM).unwrap_or(text), Vec::new());
    collect(&Outline::of(body)?.top, &mut Vec::new(), text.len() - body.len(), &mut all);
    Some(all)
}

/// One edit. Its methods return the whole new text.
struct Round<'a> {
    text: Text<'a>,
    outline: &'a Outline,
    style: &'a Style<'a>,
    dialect: Dialect,
}

impl Round<'_> {
    fn value(&self, entry: &Entry, have: &Value, want: &Value) -> Option<String> {
        let node = &*entry.value;
        let filled = !node.entries.is_empty() && !parts(want).is_empty();
        match (node.kind, have, want) {
            (Kind::Map, _, Value::Object(_)) if filled => self.map(node, have, want),
            (Kind::List, Value::Array(have), Value::Array(want)) if filled => {
                self.list(node, have, want)
            }
            (Kind::Alias(_), Value::Object(have), Value::Object(want))
                if have.keys().all(|key| want.contains_key(key)) =>
            {
                let merge = format!("<<: {}", self.text.cut(node.start, node.end));
                Some(match entry.in_flow {
                    true => self.text.splice(node.start, node.end, &format!("{{{merge}}}")),
                    false => self.replace_lines(
                        entry,
                        &self.style.nested(entry.key.is_some(), false, &merge),
                    ),
                })
            }
            _ => Some(self.replace(entry, want)),
        }
    }

    fn map(&self, node: &Node, have: &Value, want: &Value) -> Option<String> {
        let gives = |entry: &Entry, key: &str| {
            entry.sources().iter().any(|source| self.outline.find(source, key).is_some())
        };
        for (at, entry) in node.entries.iter().enumerate() {
            let key = entry.key.as_deref()?;
            let (Some(old), Some(new)) = (have.get(key), want.get(key)) else { continue };
            if old != new && node.own(key) == Some(at) {
                // With yaml.v2 a later `<<` wins, so the key has to be written again behind it.
                let loses = self.dialect == Dialect::Stack
                    && node.entries.iter().skip(at).any(|it| gives(it, key));
                return if loses { self.remove(node, at) } else { self.value(entry, old, new) };
            }
        }
        let gone = have.as_object()?.keys().find(|key| want.get(key).is_none());
        // YAML cannot take a merged key away, so the others are written out in place of `<<`.
        let merge = gone.and_then(|key| node.entries.iter().position(|it| gives(it, key)));
        let merged =
            |key: &str| merge.and_then(|at| node.entries.get(at)).is_some_and(|it| gives(it, key));
        let lacks =
            |key: &str| (merged(key) || have.get(key) != want.get(key)) && node.own(key).is_none();
        let new: Vec<Part> =
            parts(want).into_iter().filter(|(key, _)| key.is_some_and(lacks)).collect();
        if new.is_empty() {
            return self.remove(node, merge.or_else(|| node.own(gone?))?);
        }
        // In yaml.v2 these keys lose to `<<` unless they stand behind it.
        self.insert(node, merge.map_or(node.entries.len(), |at| at + 1), &new)
    }

    fn list(&self, node: &Node, have: &[Value], want: &[Value]) -> Option<String> {
        let at = have.iter().zip(want).take_while(|(old, new)| old == new).count();
        match (have.get(at..)?, want.get(at..)?) {
            (_, []) => self.remove(node, at),
            ([], [new, ..]) => self.insert(node, at, &[(None, new)]),
            ([old, olds @ ..], [new, news @ ..]) => {
                let (stays, known) = (news.contains(old), olds.contains(new));
                if olds == news || !(stays || known) {
                    self.value(node.entries.get(at)?, old, new)
                } else if known && (!stays || olds.len() > news.len()) {
                    self.remove(node, at)
                } else {
                    self.insert(node, at, &[(None, new)])
                }
            }
        }
    }

    fn replace(&self, entry: &Entry, want: &Value) -> String {
        let (text, node) = (self.text, &entry.value);
        let old = text.cut(node.start, node.end);
        let block = old.starts_with(['|', '>']);
        let word = node.kind == Kind::Scalar && !block && !old.is_empty();
        if entry.in_flow || (word && !want.is_null() && parts(want).is_empty()) {
            let colon = if entry.bare { ":" } else { "" };
            let gap = if old.is_empty() { " " } else { "" };
            let new = self.style.inline((None, want), entry.in_flow, old);
            return text.splice(node.start, node.end, &[colon, gap, &new].concat());
        }
        // A block scalar takes its last line break from the file, which may end without one.
        let fits = |new: &&str| block && (node.end < text.0.len() || !new.ends_with('\n'));
        let new = want.as_str().filter(fits).and_then(|new| block_scalar(new, old, entry.column));
        self.replace_lines(
            entry,
            &new.unwrap_or_else(|| self.style.behind(entry.key.is_some(), want)),
        )
    }

    /// Replaces all that follows a colon or a dash, but for the comment on its line.
    fn replace_lines(&self, entry: &Entry, new: &str) -> String {
        let (text, node) = (self.text, &entry.value);
        let comment = if text.ends_line(node.lead) {
            text.after(node.lead)
        } else if let Some(header) = text.after(node.start).strip_prefix(['|', '>']) {
            header.trim_start_matches(|c| matches!(c, '+' | '-' | '1'..='9'))
        } else {
            text.after(node.end)
        };
        let mut new = indented(new, entry.column);
        let gap = if comment.starts_with('#') { " " } else { "" };
        new.insert_str(new.find('\n').unwrap_or(new.len()), &[gap, comment].concat());
        text.splice(node.lead, text.line_end(node.end), &new)
    }

    /// Adds entries, of which the first gets this index.
    fn insert(&self, node: &Node, at: usize, new: &[Part]) -> Option<String> {
        if node.flow {
            return Some(self.insert_in_flow(node, at, *new.first()?));
        }
        let (text, first, lines) = (self.text, node.entries.first()?, self.style.block(new));
        if at == 0 && !text.begins_line(first.start) {
            let lines = indented(&lines, first.column) + "\n" + &" ".repeat(first.column);
            return Some(text.splice(first.start, first.start, &lines));
        }
        let end = text.end_before(node, at);
        Some(text.splice(end, end, &indented(&format!("\n{lines}"), first.column)))
    }

    fn insert_in_flow(&self, node: &Node, at: usize, new: Part) -> String {
        let text = self.text;
        let Some(near) = node.entries.get(at).or(node.entries.last()) else {
            return text.splice(node.start + 1, node.start + 1, &self.style.inline(new, true, ""));
        };
        let new = self.style.inline(new, true, text.after(near.start));
        let own_line = text.begins_line(near.start);
        let gap = if own_line { format!("\n{}", text.before(near.start)) } else { " ".to_owned() };
        let end = near.value.end;
        if at < node.entries.len() {
            text.splice(near.start, near.start, &format!("{new},{gap}"))
        } else if own_line && text.ends_line(near.end()) {
            // The comment stays with its entry, and a last comma stays the file's habit.
            let (before, behind) = if near.comma.is_some() { ("", ",") } else { (",", "") };
            let new = [before, text.after(near.end()), &gap, &new, behind].concat();
            text.splice(near.end(), text.line_end(near.end()), &new)
        } else {
            // A colon is only a key's while a blank follows it.
            let blank = if text.before(end).ends_with(':') { " " } else { "" };
            text.splice(end, end, &format!("{blank},{gap}{new}"))
        }
    }

    fn remove(&self, node: &Node, at: usize) -> Option<String> {
        let (text, entry) = (self.text, node.entries.get(at)?);
        let (start, end) =
            (entry.start, if node.flow { entry.end() } else { text.entry_end(entry) });
        let rest = if text.begins_line(start) && text.ends_line(end) {
            text.without_lines(start, end)
        } else if node.entries.len() > at + 1 {
            let next = text.cut(end, text.0.len()).trim_ascii_start();
            text.splice(start, text.0.len() - next.len(), "")
        } else if text.begins_line(start) {
            text.splice(start, end, "")
        } else {
            text.splice(text.cut(0, start).trim_end_matches(BLANKS).len(), end, "")
        };
        // JSON allows no comma behind the entry that has become the last.
        Some(match node.previous(at).and_then(|it| it.comma).filter(|_| entry.comma.is_none()) {
            Some(comma) => Text(&rest).splice(comma, comma + 1, ""),
            None => rest,
        })
    }
}
