//! Lists the elements of a text with their lines, including the HTML that the page drops.

use super::{OPTIONS, RENDERED, events, is_inline, summary};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

/// Stands for code, formatting and escaped signs, none of which begins other markup.
const PLACEHOLDER: char = 'x';

pub(crate) enum Element {
    /// A `details` element begins, with this summary.
    Folded(String),
    EndOfFolded,
    /// A comment or a `details` element whose content the parser takes for prose.
    FalseHider,
    /// Any other HTML tag, without its brackets.
    Tag(String),
    Code {
        info: String,
        text: String,
    },
    /// A paragraph, a heading or a table cell, with its line ends.
    Prose {
        text: String,
        can_begin_block: bool,
    },
}

/// The elements in their order, each with the number of lines above it.
pub(crate) fn elements(text: &str) -> Vec<(usize, Element)> {
    let mut all = markdown_elements(text);
    for (event, range) in Parser::new_ext(text, OPTIONS).into_offset_iter() {
        match event {
            Event::Start(Tag::HtmlBlock) => html_block(&text[range.clone()], range.start, &mut all),
            Event::InlineHtml(tag) if is_folding(&tag) && !tag.starts_with("</") => {
                all.push((range.start, Element::FalseHider));
            }
            Event::InlineHtml(tag) => {
                all.push((range.start, Element::Tag(tag.trim_matches(['<', '>']).to_owned())));
            }
            _ => {}
        }
    }
    all.sort_by_key(|(byte, _)| *byte);
    let line_ends = Vec::from_iter(text.match_indices('\n').map(|(byte, _)| byte));
    all.iter_mut().for_each(|(at, _)| *at = line_ends.partition_point(|end| end < at));
    all
}

fn markdown_elements(text: &str) -> Vec<(usize, Element)> {
    let mut all = Vec::new();
    let (mut prose, mut start, mut can_begin_block) = (String::new(), 0, true);
    let mut events = events(text, RENDERED);
    while let Some((event, range)) = events.next() {
        start = if prose.is_empty() { range.start } else { start };
        match event {
            Event::Text(words) => {
                let is_escaped = text.get(..range.start).is_some_and(|it| it.ends_with('\\'));
                let rest = text.get(range.start..).unwrap_or_default();
                let opens =
                    |(at, _): (usize, _)| rest.get(at..).is_some_and(|it| it.starts_with("<!--"));
                if !is_escaped && words.match_indices('<').any(opens) {
                    all.push((range.start, Element::FalseHider));
                }
                prose.extend(is_escaped.then_some(PLACEHOLDER));
                prose.push_str(&words);
            }
            Event::SoftBreak | Event::HardBreak => prose.push('\n'),
            Event::InlineHtml(tag) => prose.extend(tag.matches('\n')),
            Event::Code(_) => prose.push(PLACEHOLDER),
            Event::Start(tag) if is_inline(&tag) => prose.push(PLACEHOLDER),
            Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link | TagEnd::Image) => {}
            other => {
                let text = std::mem::take(&mut prose);
                all.extend(
                    (!text.is_empty()).then_some((start, Element::Prose { text, can_begin_block })),
                );
                can_begin_block =
                    !matches!(other, Event::Start(Tag::TableCell | Tag::Heading { .. }));
                all.extend(block(other, &mut events).map(|element| (range.start, element)));
            }
        }
    }
    all
}

fn block(event: Event<'_>, events: &mut super::Events<'_>) -> Option<Element> {
    match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => Some(Element::Code {
            info: info.trim().to_owned(),
            text: super::text_until_end(events),
        }),
        Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => {
            Some(Element::Code { info: String::new(), text: super::text_until_end(events) })
        }
        Event::Html(tag) if tag.starts_with("<details") => Some(Element::Folded(summary(events))),
        Event::Html(tag) if tag.starts_with("</details") => Some(Element::EndOfFolded),
        _ => None,
    }
}

/// The parser reads `details` only in lower case, and not in a block that begins with a comment.
/// In any other block it ends a comment at the first empty line, and reads the tags within it.
fn html_block(html: &str, start: usize, all: &mut Vec<(usize, Element)>) {
    let begins_with_comment = html.trim_start().starts_with("<!--");
    let mut end_of_comment = 0;
    for (at, _) in html.match_indices('<') {
        let rest = &html[at..];
        let is_in_comment = at < end_of_comment;
        let is_false_hider = if is_folding(rest) {
            let is_lower_case = !rest[1..].trim_start_matches('/').starts_with(char::is_uppercase);
            is_in_comment != begins_with_comment || !is_in_comment && !is_lower_case
        } else if is_in_comment {
            false
        } else if rest.starts_with("<!--") {
            end_of_comment = rest.find("-->").map_or(html.len(), |end| at + end);
            end_of_comment == html.len()
        } else {
            let tag = rest[1..].split('>').next().unwrap_or_default();
            all.push((start + at, Element::Tag(tag.to_owned())));
            false
        };
        all.extend(is_false_hider.then_some((start + at, Element::FalseHider)));
    }
}

fn is_folding(tag: &str) -> bool {
    let name = tag.trim_start_matches(['<', '/']).get(.."details".len()).unwrap_or_default();
    name.eq_ignore_ascii_case("details") || name.eq_ignore_ascii_case("summary")
}
