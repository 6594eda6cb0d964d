//! A printout as plain Markdown, which needs nothing from beside it.

use lesson::format::markdown::write::{self, code};
use lesson::format::markdown::{Block, Inline};

/// Paper cannot fold, so the summary of a `details` element becomes a bold line.
pub(super) fn text(blocks: &[Block]) -> String {
    write::text(&unfolded(blocks), inlines)
}

fn unfolded(blocks: &[Block]) -> Vec<Block> {
    let mut out = Vec::new();
    for block in blocks {
        let Block::Details { summary, body, .. } = block else {
            out.push(block.clone());
            continue;
        };
        out.push(Block::Paragraph(vec![Inline::Strong(vec![Inline::Text(summary.clone())])]));
        out.extend(unfolded(body));
    }
    out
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
