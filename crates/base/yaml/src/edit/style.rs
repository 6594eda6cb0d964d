//! New text in the manner of the file that it goes into.

use crate::go_scalar;
use serde_json::Value;

/// A value with its key, or without one if it is an item of a list.
pub(super) type Part<'a> = (Option<&'a str>, &'a Value);

pub(super) fn parts(value: &Value) -> Vec<Part<'_>> {
    let keyed = value.as_object().into_iter().flatten().map(|(key, it)| (Some(key.as_str()), it));
    keyed.chain(value.as_array().into_iter().flatten().map(|item| (None, item))).collect()
}

/// Moves all lines but the first to the right.
pub(super) fn indented(text: &str, by: usize) -> String {
    let mut lines = text.split('\n');
    let first = lines.next().unwrap_or_default().to_owned();
    lines.fold(first, |all, line| {
        all + "\n" + &" ".repeat(if line.is_empty() { 0 } else { by }) + line
    })
}

pub(super) struct Style<'a> {
    /// How much deeper than its key a mapping is, and a list.
    pub(super) map_step: usize,
    pub(super) list_step: usize,
    pub(super) json: bool,
    /// The lines of the entries that leave their place, in case they turn up in another.
    pub(super) leaving: Vec<(Part<'a>, String)>,
}

impl Style<'_> {
    /// A string, in the quotes with which `like` begins.
    fn string(&self, text: &str, flow: bool, like: &str) -> String {
        let written = go_scalar::write(text, None);
        let marks = text == "<<" || (flow && text.contains([',', '?', ':', '[', ']', '{', '}']));
        if like.starts_with('\'') && !text.contains(char::is_control) {
            format!("'{}'", text.replace('\'', "''"))
        } else if self.json {
            Value::from(text).to_string()
        } else if marks || like.starts_with('"') {
            go_scalar::escaped(text)
        } else {
            written
        }
    }

    /// An entry or a value on one line.
    pub(super) fn inline(&self, (key, value): Part, flow: bool, like: &str) -> String {
        let inner: Vec<_> = parts(value).into_iter().map(|it| self.inline(it, true, "")).collect();
        let key = key.map(|key| self.string(key, flow, "") + ": ").unwrap_or_default();
        key + &match value {
            Value::Object(_) => format!("{{{}}}", inner.join(", ")),
            Value::Array(_) => format!("[{}]", inner.join(", ")),
            Value::String(text) => self.string(text, flow, like),
            Value::Null | Value::Bool(_) | Value::Number(_) => value.to_string(),
        }
    }

    /// Entries of a block collection, as they would stand in the first column.
    pub(super) fn block(&self, entries: &[Part]) -> String {
        let one = |part: &Part| match (self.leaving.iter().find(|(it, _)| it == part), part) {
            (Some((_, lines)), _) => lines.clone(),
            (None, (Some(key), value)) => {
                self.string(key, false, "") + ":" + &self.behind(true, value)
            }
            (None, (None, value)) => format!("-{}", self.behind(false, value)),
        };
        entries.iter().map(one).collect::<Vec<_>>().join("\n")
    }

    /// What follows a key's colon, or else a dash.
    pub(super) fn behind(&self, keyed: bool, value: &Value) -> String {
        match parts(value).as_slice() {
            [] if value.is_null() => String::new(),
            [] => format!(" {}", self.inline((None, value), false, "")),
            entries => self.nested(keyed, value.is_array(), &self.block(entries)),
        }
    }

    /// The lines of a collection, below a key or else beside a dash.
    pub(super) fn nested(&self, keyed: bool, list: bool, lines: &str) -> String {
        let step = if list { self.list_step } else { self.map_step };
        if keyed {
            indented(&format!("\n{lines}"), step)
        } else {
            indented(&format!(" {lines}"), 2)
        }
    }
}

/// The string as a block scalar like `old`, whose entry is in this column, if it fits one.
pub(super) fn block_scalar(text: &str, old: &str, column: usize) -> Option<String> {
    let line = old.lines().skip(1).find(|line| !line.trim().is_empty())?;
    let depth = line.find(|c| c != ' ')?.checked_sub(column)?;
    let (body, chomp) = text.strip_suffix('\n').map_or((text, "-"), |body| (body, ""));
    let sign = if old.starts_with('>') && !body.contains('\n') { '>' } else { '|' };
    let written = go_scalar::write(&format!("{body}\n"), Some(depth));
    let lines = written.strip_prefix("|\n").filter(|_| !body.starts_with('\t'))?;
    Some(format!(" {sign}{chomp}\n{lines}"))
}
