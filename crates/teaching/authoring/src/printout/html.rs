//! Blocks as a page of its own: every text escaped, no script, nothing from elsewhere.

use lesson::format::markdown::{Block, Inline};

const STYLE: &str = include_str!("paper.css");

/// A whole document of these blocks.
#[must_use]
pub fn page(title: &str, lang: &str, all: &[Block]) -> String {
    document(title, lang, "", &blocks(all))
}

/// A page with more style than the usual one, around a body that is HTML already.
pub fn document(title: &str, lang: &str, style: &str, body: &str) -> String {
    let lang = if lang.is_empty() { locale::Language::default().tag() } else { lang };
    format!(
        "<!doctype html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width\">\n<title>{}</title>\n\
         <style>\n{STYLE}{style}</style>\n</head>\n<body>\n{body}</body>\n</html>\n",
        escaped(lang),
        escaped(title)
    )
}

pub fn blocks(all: &[Block]) -> String {
    all.iter().map(block).collect()
}

fn block(block: &Block) -> String {
    match block {
        Block::Heading(level, inner) => format!("<h{level}>{}</h{level}>\n", inlines(inner)),
        Block::Paragraph(inner) => format!("<p>{}</p>\n", inlines(inner)),
        Block::List(first, items) => {
            let items: String =
                items.iter().map(|item| format!("<li>{}</li>\n", self::item(item))).collect();
            match first {
                Some(first) => format!("<ol start=\"{first}\">\n{items}</ol>\n"),
                None => format!("<ul>\n{items}</ul>\n"),
            }
        }
        Block::Quote(inner) => format!("<blockquote>\n{}</blockquote>\n", blocks(inner)),
        Block::Fence { text, .. } => {
            format!("<pre><code>{}</code></pre>\n", escaped(text.trim_end()))
        }
        Block::Table(head, rows) => {
            let row = |cells: &[Vec<Inline>], tag: &str| -> String {
                let cell = |cell: &Vec<Inline>| format!("<{tag}>{}</{tag}>", inlines(cell));
                format!("<tr>{}</tr>\n", cells.iter().map(cell).collect::<String>())
            };
            let rows: String = rows.iter().map(|cells| row(cells, "td")).collect();
            format!("<table>\n{}{rows}</table>\n", row(head, "th"))
        }
        Block::Rule => "<hr>\n".into(),
        Block::Details { summary, body, .. } => {
            format!("<section>\n<h4>{}</h4>\n{}</section>\n", escaped(summary), blocks(body))
        }
    }
}

/// An item of one paragraph is that paragraph's text.
fn item(item: &[Block]) -> String {
    match item {
        [Block::Paragraph(inner)] => inlines(inner),
        _ => blocks(item),
    }
}

fn inlines(inner: &[Inline]) -> String {
    inner
        .iter()
        .map(|piece| match piece {
            Inline::Text(text) => escaped(text),
            Inline::Code(text) => format!("<code>{}</code>", escaped(text)),
            Inline::Strong(inner) => format!("<strong>{}</strong>", inlines(inner)),
            Inline::Emphasis(inner) | Inline::Lesson(_, inner) => {
                format!("<em>{}</em>", inlines(inner))
            }
            // only harmless addresses are links by now
            Inline::Link(to, inner) => {
                format!("<a href=\"{}\">{}</a>", escaped(to), inlines(inner))
            }
            Inline::Term(inner, meaning) => {
                format!("<abbr title=\"{}\">{}</abbr>", escaped(meaning), inlines(inner))
            }
            Inline::Figure { text, address } if address.is_empty() => escaped(text),
            Inline::Figure { text, address } => {
                format!("<img src=\"{}\" alt=\"{}\">", escaped(address), escaped(text))
            }
            Inline::Break => "<br>".into(),
        })
        .collect()
}

pub(crate) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
