//! A lesson's text as lines of a terminal.

use lesson::format::markdown::{Block, Inline};
use locale::say;

/// How a line looks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Style {
    #[default]
    Plain,
    /// A title.
    Strong,
    /// What is only beside the matter.
    Faint,
    /// Something came true.
    Good,
    /// Something to read.
    Note,
}

/// A line of the terminal, of one look.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) text: String,
    pub(super) style: Style,
}

impl Row {
    pub(super) fn new(text: impl Into<String>, style: Style) -> Self {
        Self { text: text.into(), style }
    }
}

/// Text is no wider than this, however wide the terminal.
const WIDEST: usize = 90;

/// Blocks as lines, with an empty one after each.
pub(super) fn rows(blocks: &[Block], width: usize) -> Vec<Row> {
    let width = width.clamp(30, WIDEST);
    let mut out = Vec::new();
    for block in blocks {
        out.extend(block_rows(block, width));
        out.push(Row::default());
    }
    out
}

fn block_rows(block: &Block, width: usize) -> Vec<Row> {
    let plain = |text: String| Row::new(text, Style::Plain);
    match block {
        Block::Heading(_, inner) => vec![Row::new(inlines(inner), Style::Strong)],
        Block::Paragraph(inner) => wrapped(&inlines(inner), width).map(plain).collect(),
        Block::List(first, items) => {
            let mut out = Vec::new();
            for (k, item) in (0..).zip(items) {
                let mark = first.map_or("• ".to_owned(), |first| format!("{}. ", first + k));
                let mut rows = rows(item, width.saturating_sub(mark.chars().count()));
                rows.pop();
                let blanks = " ".repeat(mark.chars().count());
                for (k, row) in rows.into_iter().enumerate() {
                    let before = if k == 0 { &mark } else { &blanks };
                    out.push(Row { text: format!("{before}{}", row.text), ..row });
                }
            }
            out
        }
        Block::Quote(inner) => {
            let inner = rows(inner, width - 2).into_iter();
            inner.map(|row| Row { text: format!("│ {}", row.text), ..row }).collect()
        }
        Block::Fence { text, .. } => {
            let line = |line: &str| Row::new(format!("    {line}"), Style::Note);
            text.trim_end().lines().map(line).collect()
        }
        Block::Table(head, rows) => {
            let row = |cells: &Vec<Vec<Inline>>| {
                plain(cells.iter().map(|cell| inlines(cell)).collect::<Vec<_>>().join("  │  "))
            };
            std::iter::once(head).chain(rows).map(row).collect()
        }
        Block::Rule => vec![plain("─".repeat(width))],
        Block::Details { summary, body, .. } => {
            let head = Row::new(summary.clone(), Style::Strong);
            std::iter::once(head).chain(rows(body, width)).collect()
        }
    }
}

fn inlines(inner: &[Inline]) -> String {
    inner
        .iter()
        .map(|piece| match piece {
            Inline::Text(text) => text.clone(),
            Inline::Code(text) => format!("`{text}`"),
            Inline::Strong(inner) | Inline::Emphasis(inner) => inlines(inner),
            Inline::Term(inner, meaning) => format!("{} [{meaning}]", inlines(inner)),
            Inline::Figure { text, .. } => say!("enxame.play.figure", text),
            Inline::Link(to, inner) | Inline::Lesson(to, inner) => {
                format!("{} ({to})", inlines(inner))
            }
            Inline::Break => "\n".into(),
        })
        .collect()
}

/// Text in lines of whole words.
fn wrapped(text: &str, width: usize) -> impl Iterator<Item = String> {
    let mut out = Vec::new();
    for line in text.lines() {
        let mut now = String::new();
        for word in line.split(' ').filter(|word| !word.is_empty()) {
            let full = now.chars().count() + 1 + word.chars().count() > width;
            if full && !now.is_empty() {
                out.push(std::mem::take(&mut now));
            }
            if !now.is_empty() {
                now.push(' ');
            }
            now.push_str(word);
        }
        out.push(now);
    }
    out.into_iter()
}

/// A sentence of Markdown as lines behind a sign.
pub(super) fn said(sign: &str, text: &str, width: usize, style: Style) -> Vec<Row> {
    let mut rows = rows(&lesson::format::markdown::blocks(text), width.saturating_sub(4));
    while rows.last().is_some_and(|row| row.text.is_empty()) {
        rows.pop();
    }
    let mut before = sign.to_owned();
    for row in &mut rows {
        row.text = format!("{before} {}", row.text);
        row.style = style;
        before = " ".repeat(sign.chars().count());
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_wrapped_and_lists_hang() {
        let blocks = lesson::format::markdown::blocks(
            "# T\n\num dois **três** quatro cinco seis sete oito\n\n1. `a`\n2. b\n",
        );
        let text: Vec<String> = rows(&blocks, 30).into_iter().map(|row| row.text).collect();
        let wanted =
            ["T", "", "um dois três quatro cinco seis", "sete oito", "", "1. `a`", "2. b", ""];
        assert_eq!(text, wanted);
    }
}
