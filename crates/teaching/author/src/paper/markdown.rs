//! Blocks as Markdown again.

use crate::draft::write::fence;
use lesson::format::markdown::{Block, Inline};

/// The text of blocks; read again, it gives the same blocks.
pub(super) fn text(blocks: &[Block]) -> String {
    let mut out = blocks.iter().map(block).collect::<Vec<_>>().join("\n");
    out.truncate(out.trim_end().len());
    out.push('\n');
    out
}

fn block(block: &Block) -> String {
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
                format!("{mark}{}", indented(text(item).trim_end(), &" ".repeat(mark.len())))
            };
            let tight = items.iter().all(|item| item.len() <= 1);
            let between = if tight { "\n" } else { "\n\n" };
            items.iter().enumerate().map(item).collect::<Vec<_>>().join(between) + "\n"
        }
        Block::Quote(inner) => format!("> {}\n", indented(text(inner).trim_end(), "> ")),
        Block::Fence { info, text, .. } => fence(info, text),
        Block::Table(head, rows) => table(head, rows),
        Block::Rule => "---\n".into(),
        Block::Details { summary, body, .. } => {
            format!("**{}**\n\n{}", summary.trim(), text(body))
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

fn table(head: &[Vec<Inline>], rows: &[Vec<Vec<Inline>>]) -> String {
    let row = |cells: &[Vec<Inline>]| {
        let cells = cells.iter().map(|cell| inlines(cell).replace('|', "\\|"));
        format!("| {} |\n", cells.collect::<Vec<_>>().join(" | "))
    };
    let rule = format!("|{}\n", "---|".repeat(head.len()));
    [row(head), rule].into_iter().chain(rows.iter().map(|cells| row(cells))).collect()
}

fn inlines(inner: &[Inline]) -> String {
    inner
        .iter()
        .map(|piece| match piece {
            Inline::Text(text) => escaped(text),
            Inline::Code(text) => code(text),
            Inline::Strong(inner) => format!("**{}**", inlines(inner)),
            Inline::Emphasis(inner) | Inline::Lesson(_, inner) => format!("*{}*", inlines(inner)),
            Inline::Link(to, inner) => format!("[{}](<{to}>)", inlines(inner)),
            Inline::Term(inner, _) => inlines(inner),
            Inline::Figure { text, address } => format!("![{}](<{address}>)", escaped(text)),
            Inline::Break => "\\\n".into(),
        })
        .collect()
}

fn code(text: &str) -> String {
    let marks = "`".repeat(1 + text.split(|c| c != '`').map(str::len).max().unwrap_or(0));
    let pad = if text.starts_with('`') || text.ends_with('`') { " " } else { "" };
    format!("{marks}{pad}{text}{pad}{marks}")
}

/// Text that nothing of Markdown is read into.
fn escaped(text: &str) -> String {
    let mut out = String::new();
    let chars: Vec<char> = text.chars().collect();
    for (k, c) in chars.iter().enumerate() {
        let beside =
            |k: Option<usize>| k.and_then(|k| chars.get(k)).is_some_and(|c| c.is_alphanumeric());
        let within = beside(k.checked_sub(1)) && beside(Some(k + 1));
        if matches!(c, '\\' | '`' | '*' | '[' | ']' | '<' | '~' | '&') || *c == '_' && !within {
            out.push('\\');
        }
        out.push(*c);
    }
    out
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

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::format::markdown::{blocks, plain_blocks};

    #[test]
    fn what_was_written_is_read_again() {
        let source = "# T\n\n1. um\n2. dois\n\n   ```text\n   a\n     b\n   ```\n\n> *q* __x__ \
            `a``b`\n\n\
                      \\# não \\* nem 1 \\< 2 a_b \\_c_\n\n1\\. ponto\n\n| a | b\\|c |\n\
                      |---|---|\n| 1 | `2` |\n\n---\n\n\
                      - [x](https://a.b/(c))\n- y\n";
        let first = blocks(source);
        let again = blocks(&text(&first));
        assert_eq!(plain_blocks(&first), plain_blocks(&again), "{}", text(&first));
        assert_eq!(text(&first), text(&again));
        assert_eq!(first.len(), again.len());
    }
}
