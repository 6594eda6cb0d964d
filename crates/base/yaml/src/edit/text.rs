//! A file's text by its lines, and the habits that it shows.

use super::outline::{Entry, Kind, Node};
use super::style::{Part, Style, parts};
use serde_json::Value;

const BREAKS: [char; 2] = ['\r', '\n'];
pub(super) const BLANKS: [char; 2] = [' ', '\t'];

#[derive(Clone, Copy)]
pub(super) struct Text<'a>(pub(super) &'a str);

impl<'a> Text<'a> {
    pub(super) fn cut(self, start: usize, end: usize) -> &'a str {
        self.0.get(start..end).unwrap_or_default()
    }

    /// What the line has before this place.
    pub(super) fn before(self, at: usize) -> &'a str {
        self.cut(0, at).rsplit(BREAKS).next().unwrap_or_default()
    }

    /// What the line has from this place on.
    pub(super) fn after(self, at: usize) -> &'a str {
        self.cut(at, self.0.len()).split(BREAKS).next().unwrap_or_default()
    }

    pub(super) fn line_end(self, at: usize) -> usize {
        at + self.after(at).len()
    }

    fn next_line(self, at: usize) -> usize {
        let end = self.line_end(at);
        self.0.len().min(end + if self.cut(end, end + 2) == "\r\n" { 2 } else { 1 })
    }

    pub(super) fn begins_line(self, at: usize) -> bool {
        self.before(at).trim_matches(BLANKS).is_empty()
    }

    /// Whether at most a comment follows on the line.
    pub(super) fn ends_line(self, at: usize) -> bool {
        matches!(self.after(at).trim_matches(BLANKS).chars().next(), None | Some('#'))
    }

    /// The end of a block entry's last line. Deeper comments right below it are its own.
    pub(super) fn entry_end(self, entry: &Entry) -> usize {
        let deeper = " ".repeat(entry.column + 1);
        let own = |line: &str| line.starts_with(&deeper) && line.trim_start().starts_with('#');
        let mut end = self.line_end(entry.value.end);
        while own(self.after(self.next_line(end))) {
            end = self.line_end(self.next_line(end));
        }
        end
    }

    /// Replaces a stretch with `new`, which gets the line breaks of the file's first line.
    pub(super) fn splice(self, start: usize, end: usize, new: &str) -> String {
        let newline = self.cut(self.line_end(0), self.next_line(0));
        let new = new.replace('\n', if newline.is_empty() { "\n" } else { newline });
        [self.cut(0, start), &new, self.cut(end, self.0.len())].concat()
    }

    pub(super) fn without_lines(self, start: usize, end: usize) -> String {
        let kept = self.cut(0, start - self.before(start).len());
        if self.line_end(end) == self.0.len() {
            return kept.trim_end_matches(BREAKS).to_owned();
        }
        self.splice(kept.len(), self.next_line(end), "")
    }

    pub(super) fn style<'v>(self, top: &Node, have: &'v Value, want: &Value) -> Style<'v> {
        let map_step = top.step(Kind::Map).unwrap_or(2);
        let quoted = top.entries.first().is_some_and(|it| self.after(it.start).starts_with('"'));
        Style {
            map_step,
            list_step: top.step(Kind::List).unwrap_or(map_step),
            json: top.flow && quoted,
            leaving: self.leaving(top, have, Some(want)),
        }
    }

    /// The block entries that `want` lacks, with their lines moved to the first column.
    fn leaving<'v>(
        self,
        node: &Node,
        have: &'v Value,
        want: Option<&Value>,
    ) -> Vec<(Part<'v>, String)> {
        let mut found = Vec::new();
        if node.flow || want == Some(have) {
            return found;
        }
        for (at, part @ (key, value)) in parts(have).into_iter().enumerate() {
            let Some(at) = key.map_or(Some(at), |key| node.own(key)) else { continue };
            let Some(entry) = node.entries.get(at) else { continue };
            let stays = want.and_then(|want| match key {
                Some(key) => want.get(key),
                None => want.as_array()?.iter().find(|item| *item == value),
            });
            if stays.is_none() {
                // The comments above an entry would be lost with its parent, so they go along.
                let above = self.next_line(self.end_before(node, at)).min(entry.start);
                let start = if want.is_none() { above } else { entry.start };
                let margin = " ".repeat(entry.column);
                let lines = self.cut(start, self.entry_end(entry)).lines();
                let lines = lines.map(|it| it.strip_prefix(&margin).unwrap_or(it.trim_start()));
                found.push((part, lines.collect::<Vec<_>>().join("\n").trim_start().to_owned()));
            }
            if key.is_some() {
                found.extend(self.leaving(&entry.value, value, stays));
            }
        }
        found
    }

    /// The end of the line behind which a block collection's entry with this index may begin.
    pub(super) fn end_before(self, node: &Node, at: usize) -> usize {
        node.previous(at).map_or(self.line_end(node.lead), |entry| self.entry_end(entry))
    }
}
