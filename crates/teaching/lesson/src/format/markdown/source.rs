//! The Markdown of what a reader sees of a line: its words and marks as they were written, without
//! HTML, link titles or link definitions.

use super::{is_inline, write};
use pulldown_cmark::{Event, LinkType, Tag};
use std::ops::Range;

type Spanned<'t> = (Event<'t>, Range<usize>);

/// Replaces each run of inline events with one text.
pub(super) fn collapse<'t>(text: &str, parsed: Vec<Spanned<'t>>) -> Vec<Spanned<'t>> {
    let (mut out, mut is_verbatim) = (Vec::new(), false);
    let mut parsed = parsed.into_iter().peekable();
    while let Some((event, range)) = parsed.peek().cloned() {
        if !is_verbatim && starts_inline(&event) {
            let line = run(text, &mut parsed);
            out.push((Event::Text(line.trim().to_owned().into()), range));
            continue;
        }
        match event {
            Event::Start(Tag::CodeBlock(_) | Tag::HtmlBlock) => is_verbatim = true,
            Event::End(_) => is_verbatim = false,
            _ => {}
        }
        out.extend(parsed.next());
    }
    out
}

fn starts_inline(event: &Event<'_>) -> bool {
    match event {
        Event::Start(tag) => is_inline(tag),
        Event::Text(_) | Event::Code(_) | Event::InlineHtml(_) => true,
        Event::SoftBreak | Event::HardBreak => true,
        _ => false,
    }
}

/// Takes the inlines up to the end of their block. A stack, because nesting has no limit here.
fn run<'t>(
    text: &str,
    parsed: &mut std::iter::Peekable<std::vec::IntoIter<Spanned<'t>>>,
) -> String {
    let (mut out, mut open, mut copied) = (String::new(), Vec::new(), 0);
    while let Some((event, range)) = parsed.next_if(|it| starts_inline(&it.0) || !open.is_empty()) {
        let source = text.get(range.clone()).unwrap_or("");
        match event {
            Event::Start(tag) => {
                open.push((tag, source, out.len()));
            }
            Event::End(_) => {
                let Some((tag, source, start)) = open.pop() else { break };
                let inner = out.split_off(start);
                out += &marked(&tag, source, &inner);
            }
            Event::Text(_) => {
                // The range of an escaped sign leaves its backslash out.
                let skipped = text.get(copied..range.start).unwrap_or("");
                out.extend([if skipped.ends_with('\\') { "\\" } else { "" }, source]);
                copied = range.end;
            }
            Event::Code(code) => out += &write::code(&code),
            Event::SoftBreak => out.push(' '),
            Event::HardBreak => out.push_str("\\\n"),
            _ => {}
        }
    }
    out
}

/// `source` is the whole element, and `inner` the Markdown that stays of its content.
fn marked(tag: &Tag<'_>, source: &str, inner: &str) -> String {
    match tag {
        Tag::Link { link_type: LinkType::Autolink | LinkType::Email, .. }
        | Tag::Link { link_type: LinkType::WikiLink { .. }, .. }
        | Tag::Image { link_type: LinkType::WikiLink { .. }, .. } => source.to_owned(),
        Tag::Image { dest_url, .. } => format!("![{inner}]({})", destination(dest_url)),
        _ if inner.is_empty() => String::new(),
        Tag::Link { dest_url, .. } => format!("[{inner}]({})", destination(dest_url)),
        _ => {
            let mark = source.get(..if *tag == Tag::Strong { 2 } else { 1 }).unwrap_or("");
            [mark, inner, mark].concat()
        }
    }
}

fn destination(address: &str) -> String {
    if !address.contains([' ', '(', ')', '<', '>', '\\']) {
        return address.to_owned();
    }
    format!("<{}>", address.replace('\\', "\\\\").replace('<', "\\<").replace('>', "\\>"))
}
