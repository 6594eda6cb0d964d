//! Blocks as Markdown again.

use super::{Block, Inline};

/// Writes a line of inlines.
pub type Inlines = fn(&[Inline]) -> String;

/// The text of blocks; read again, it gives the same blocks.
pub fn text(blocks: &[Block], inlines: Inlines) -> String {
    let mut out = blocks.iter().map(|it| block(it, inlines)).collect::<Vec<_>>().join("\n");
    out.truncate(out.trim_end().len());
    out.push('\n');
    out
}

fn block(block: &Block, inlines: Inlines) -> String {
    match block {
        Block::Heading(level, inner) => {
            format!("{} {}\n", "#".repeat(usize::from(*level)), inlines(inner).replace('\n', " "))
        }
        Block::Paragraph(inner) => format!("{}\n", paragraph(&inlines(inner))),
        Block::List(first, items) => {
            let mark = |k: usize| match first {
                Some(first) => format!("{}. ", *first + k as u64),
                None => "- ".to_owned(),
            };
            let item = |(k, item): (usize, &Vec<Block>)| {
                let mark = mark(k);
                format!(
                    "{mark}{}",
                    indented(text(item, inlines).trim_end(), &" ".repeat(mark.len()))
                )
            };
            let tight = items.iter().all(|item| item.len() <= 1);
            let between = if tight { "\n" } else { "\n\n" };
            items.iter().enumerate().map(item).collect::<Vec<_>>().join(between) + "\n"
        }
        Block::Quote(inner) => format!("> {}\n", indented(text(inner, inlines).trim_end(), "> ")),
        Block::Fence { info, text, .. } => fence(info, text),
        Block::Table(head, rows) => table(head, rows, inlines),
        Block::Rule => "---\n".into(),
        Block::Details { summary, body, .. } => {
            format!(
                "<details><summary>{summary}</summary>\n\n{}\n</details>\n",
                text(body, inlines)
            )
        }
    }
}

/// All lines but the first behind `sign`; empty ones stay empty.
fn indented(text: &str, sign: &str) -> String {
    let mut lines = text.lines();
    let mut out = lines.next().unwrap_or_default().to_owned();
    for line in lines {
        out.push('\n');
        out.push_str(if line.is_empty() { sign.trim_end() } else { sign });
        out.push_str(line);
    }
    out
}

fn table(head: &[Vec<Inline>], rows: &[Vec<Vec<Inline>>], inlines: Inlines) -> String {
    let row = |cells: &[Vec<Inline>]| {
        let cells = cells.iter().map(|cell| inlines(cell).replace("\\|", "|").replace('|', "\\|"));
        format!("| {} |\n", cells.collect::<Vec<_>>().join(" | "))
    };
    let rule = format!("|{}\n", "---|".repeat(head.len()));
    [row(head), rule].into_iter().chain(rows.iter().map(|cells| row(cells))).collect()
}

/// A fenced block that its own text cannot end.
#[must_use]
pub fn fence(info: &str, text: &str) -> String {
    let ticks = |line: &str| line.trim_start().chars().take_while(|c| *c == '`').count();
    let longest = text.lines().map(ticks).max().unwrap_or(0);
    let marks = "`".repeat(3.max(longest + 1));
    let end = if text.is_empty() || text.ends_with('\n') { "" } else { "\n" };
    format!("{marks}{info}\n{text}{end}{marks}\n")
}

/// A code span that its own text cannot end.
#[must_use]
pub fn code(text: &str) -> String {
    let marks = "`".repeat(1 + text.split(|c| c != '`').map(str::len).max().unwrap_or(0));
    let pad = if text.starts_with('`') || text.ends_with('`') { " " } else { "" };
    format!("{marks}{pad}{text}{pad}{marks}")
}

/// A paragraph that begins as something else would is told not to.
fn paragraph(text: &str) -> String {
    let figures = text.chars().take_while(char::is_ascii_digit).count();
    let rest = text.get(figures..).unwrap_or_default();
    if figures > 0 && (rest.starts_with(". ") || rest.starts_with(") ")) {
        return format!("{}\\{rest}", text.get(..figures).unwrap_or_default());
    }
    let marked = ["#", "+ ", "- ", ">", "---", "==="].iter().any(|sign| text.starts_with(sign));
    if marked { format!("\\{text}") } else { text.to_owned() }
}
