//! Markdown as our own tree of blocks: what the page draws and the player fills in.
//!
//! Untrusted text: HTML is never kept (but `details`/`summary`, which become [`Block::Details`]),
//! links only to http(s), mailto and anchors, pictures only from [`Attached`].
//! Knows nothing of checks.

#![allow(
    clippy::wildcard_enum_match_arm,
    reason = "events of a foreign parser: what is not named here is dropped on purpose"
)]

pub(crate) mod outline;
mod source;
pub mod write;

use crate::format::attached::{Attached, is_figure};
use pulldown_cmark::{CodeBlockKind, Event, LinkType, Options, Parser, Tag, TagEnd};
use serde::{Deserialize, Serialize};
use std::ops::Range;
use support::Rc;

/// A block of a page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Block {
    /// A heading below the step's own.
    Heading(u8, Vec<Inline>),
    /// A paragraph.
    Paragraph(Vec<Inline>),
    /// A list; the number starts an ordered one.
    List(Option<u64>, Vec<Vec<Block>>),
    /// A quotation.
    Quote(Vec<Block>),
    /// A fenced block: its info word, its text, the byte where the text starts in the file.
    Fence {
        /// The info string, trimmed.
        info: String,
        /// The text.
        text: String,
        /// Byte offset of the block in the file.
        at: usize,
    },
    /// A table: header and rows of cells.
    Table(Vec<Vec<Inline>>, Vec<Vec<Vec<Inline>>>),
    /// A line across.
    Rule,
    /// A block opened by its summary.
    Details {
        /// The line to click.
        summary: String,
        /// The hidden text.
        body: Vec<Block>,
        /// Byte offset of the block in the file.
        at: usize,
    },
}

/// A piece of a line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Inline {
    /// Plain text.
    Text(String),
    /// Code.
    Code(String),
    /// Strong.
    Strong(Vec<Inline>),
    /// Emphasis.
    Emphasis(Vec<Inline>),
    /// A link.
    Link(String, Vec<Inline>),
    /// A link to another lesson, by the name of its file.
    Lesson(String, Vec<Inline>),
    /// A line break.
    Break,
    /// Words of the text, with their definition in the glossary as Markdown.
    Term(Vec<Inline>, String),
    /// A picture from beside the lesson.
    Figure {
        /// What it shows, for those who do not see it.
        text: String,
        /// Its `data:` address; empty if the lesson came without its file.
        address: Rc<String>,
    },
}

/// Something outside its own text that a lesson asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mention {
    /// `![text](FILE)`
    Figure(String),
    /// `[[WORD]]` or `[[WORD|text]]`
    Term(String),
}

impl Mention {
    fn of(tag: &Tag<'_>) -> Option<Self> {
        match tag {
            Tag::Image { dest_url, .. } => Self::figure(dest_url),
            Tag::Link { link_type: LinkType::WikiLink { .. }, dest_url, .. } => {
                Self::term(dest_url)
            }
            _ => None,
        }
    }

    pub(super) fn figure(address: &str) -> Option<Self> {
        is_figure(address)
            .then(|| Self::Figure(super::path::from_link(address.trim_start_matches("./"))))
    }

    /// With a blank behind them the brackets are the shell's.
    pub(super) fn term(word: &str) -> Option<Self> {
        (!word.starts_with(' ')).then(|| Self::Term(word.to_owned()))
    }
}

/// The extensions of Markdown that every text may use.
const OPTIONS: Options = Options::ENABLE_TABLES.union(Options::ENABLE_WIKILINKS);

/// How a text is parsed.
#[derive(Clone, Copy)]
struct Reading {
    options: Options,
    /// Each run of inlines becomes one text, which holds its Markdown.
    keeps_source: bool,
}

const RENDERED: Reading = Reading { options: OPTIONS, keeps_source: false };

type Events<'a> = std::iter::Peekable<std::vec::IntoIter<(Event<'a>, Range<usize>)>>;

/// A section: the `##` heading's text, its byte offset, its blocks. The first has no heading.
pub(crate) struct Section {
    pub(crate) heading: String,
    pub(crate) at: usize,
    pub(crate) blocks: Vec<Block>,
}

/// What stands deeper than this is left out: no text needs it, and what is drawn by functions that
/// call themselves has an end.
const DEEPEST: u32 = 64;

/// The parser's events, with only the tags of `details` left of HTML.
fn events(text: &str, reading: Reading) -> Events<'_> {
    let mut out: Vec<(Event<'_>, Range<usize>)> = Vec::new();
    let (mut depth, mut details) = (0, 0);
    let mut html: Option<(String, Range<usize>)> = None;
    let mut parsed = Vec::from_iter(Parser::new_ext(text, reading.options).into_offset_iter());
    if reading.keeps_source {
        parsed = source::collapse(text, parsed);
    }
    for (event, range) in parsed {
        match event {
            Event::Start(Tag::HtmlBlock) => html = Some((String::new(), range)),
            Event::End(TagEnd::HtmlBlock) => {
                let Some((raw, range)) = html.take() else { continue };
                for (event, range) in parts(&raw, range.start, reading) {
                    let is = |tag| matches!(&event, Event::Html(raw) if raw.starts_with(tag));
                    let closes = is("</details");
                    details += u32::from(is("<details"));
                    if details + depth <= DEEPEST {
                        out.push((event, range));
                    }
                    details -= u32::from(closes && details > 0);
                }
            }
            Event::Html(ref piece) | Event::Text(ref piece) if html.is_some() => {
                if let Some((raw, _)) = &mut html {
                    raw.push_str(piece);
                }
            }
            Event::Start(_) => {
                depth += 1;
                if depth <= DEEPEST {
                    out.push((event, range));
                }
            }
            Event::End(_) => {
                if depth <= DEEPEST {
                    out.push((event, range));
                }
                depth = depth.saturating_sub(1);
            }
            _ if depth <= DEEPEST => out.push((event, range)),
            _ => {}
        }
    }
    out.into_iter().peekable()
}

/// The tags of `details` in a block of HTML, one event each, and the Markdown between them. To the
/// parser, everything up to the next empty line is HTML.
fn parts(raw: &str, start: usize, reading: Reading) -> Vec<(Event<'static>, Range<usize>)> {
    let is_tag = |at: &usize| {
        let rest = raw.get(*at..).unwrap_or("");
        ["<details", "</details", "<summary"].iter().any(|tag| rest.starts_with(tag))
    };
    let mut out = Vec::new();
    if raw.trim_start().starts_with("<!--") {
        return out;
    }
    let mut tags = raw.match_indices('<').map(|(at, _)| at).filter(is_tag).peekable();
    while let Some(at) = tags.next() {
        let piece = raw.get(at..tags.peek().copied().unwrap_or(raw.len())).unwrap_or("");
        let end = if piece.starts_with("<summary") { "</summary>" } else { ">" };
        let (tag, text) = piece.split_once(end).unwrap_or((piece, ""));
        let from = start + at + piece.len() - text.len();
        out.push((Event::Html(tag.to_owned().into()), start + at..from));
        for (event, range) in events(text, reading) {
            out.push((event.into_static(), from + range.start..from + range.end));
        }
    }
    out
}

/// Like [`events`], for a text that begins at the byte `start`. The title of a figure is its
/// address, and that of a term is its definition.
fn resolved<'t>(text: &'t str, options: Options, start: usize, attached: &Attached) -> Events<'t> {
    let resolve = |(mut event, range): (Event<'t>, Range<usize>)| {
        if let Event::Start(tag) = &mut event
            && let Some(mention) = Mention::of(tag)
            && let Tag::Link { title, .. } | Tag::Image { title, .. } = tag
        {
            *title = attached.get(&mention).unwrap_or_default().into();
        }
        (event, start + range.start..start + range.end)
    };
    events(text, Reading { options, ..RENDERED })
        .map(resolve)
        .collect::<Vec<_>>()
        .into_iter()
        .peekable()
}

/// The page's `#` title and its sections.
pub(crate) fn sections(text: &str, attached: &Attached) -> (String, Vec<Section>) {
    let mut events = resolved(text, OPTIONS | Options::ENABLE_STRIKETHROUGH, 0, attached);
    let mut title = String::new();
    let mut sections = vec![Section { heading: String::new(), at: 0, blocks: Vec::new() }];
    while let Some((event, range)) = events.peek().cloned() {
        if let Event::Start(Tag::Heading { level, .. }) = &event {
            let level = *level as u8;
            events.next();
            let inlines = inlines(&mut events);
            match level {
                1 if title.is_empty() => title = plain(&inlines),
                2 => sections.push(Section {
                    heading: plain(&inlines),
                    at: range.start,
                    blocks: Vec::new(),
                }),
                _ => add(&mut sections, Block::Heading(level, inlines)),
            }
        } else if let Some(block) = block(&mut events) {
            add(&mut sections, block);
        }
    }
    (title, sections)
}

fn add(sections: &mut [Section], block: Block) {
    if let Some(section) = sections.last_mut() {
        section.blocks.push(block);
    }
}

/// Blocks of a piece of Markdown without sections, such as a feedback text.
#[must_use]
pub fn blocks(text: &str) -> Vec<Block> {
    blocks_within(text, 0, &Attached::default())
}

/// Like [`blocks`], for a piece that begins at the byte `start` of a lesson.
pub(crate) fn blocks_within(text: &str, start: usize, attached: &Attached) -> Vec<Block> {
    all_blocks(resolved(text, OPTIONS, start, attached))
}

/// The blocks of a text, to be written again. Each line of inlines is one [`Inline::Text`] with the
/// Markdown of what a reader sees.
pub(super) fn source_blocks(text: &str) -> Vec<Block> {
    all_blocks(events(text, Reading { keeps_source: true, ..RENDERED }))
}

fn all_blocks(mut events: Events<'_>) -> Vec<Block> {
    let mut out = Vec::new();
    while events.peek().is_some() {
        out.extend(block(&mut events));
    }
    out
}

/// Where the links of a text lead, each with the byte where it stands.
pub fn links(text: &str) -> Vec<(usize, String)> {
    let links = Parser::new_ext(text, Options::ENABLE_TABLES).into_offset_iter();
    let links = links.filter_map(|(event, range)| match event {
        Event::Start(Tag::Link { dest_url, .. }) => Some((range.start, dest_url.to_string())),
        _ => None,
    });
    links.collect()
}

/// The figures and terms of a lesson's text and hints, each with the byte where it stands.
#[must_use]
pub fn mentions(text: &str) -> Vec<(usize, Mention)> {
    fn within(text: &str, start: usize, reads_hints: bool, all: &mut Vec<(usize, Mention)>) {
        let mut is_hint = false;
        for (event, range) in events(text, RENDERED) {
            match event {
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                    is_hint = reads_hints && info.trim() == "hint";
                }
                Event::End(TagEnd::CodeBlock) => is_hint = false,
                Event::Text(hint) if is_hint => within(&hint, range.start, false, all),
                Event::Start(tag) => {
                    all.extend(Mention::of(&tag).map(|it| (start + range.start, it)))
                }
                _ => {}
            }
        }
    }
    let mut all = Vec::new();
    within(text, 0, true, &mut all);
    all
}

/// One block; `None` for what is not kept. Always takes at least one event.
fn block(events: &mut Events<'_>) -> Option<Block> {
    let (event, range) = events.next()?;
    match event {
        Event::Start(tag) => start(&tag, range, events),
        Event::Rule => Some(Block::Rule),
        Event::Html(raw) => html(&raw, range, events),
        Event::Text(text) | Event::Code(text) => {
            Some(Block::Paragraph(vec![Inline::Text(text.to_string())]))
        }
        _ => None,
    }
}

fn start(tag: &Tag<'_>, range: Range<usize>, events: &mut Events<'_>) -> Option<Block> {
    match tag {
        Tag::Paragraph => Some(Block::Paragraph(inlines(events))),
        Tag::Heading { level, .. } => Some(Block::Heading(*level as u8, inlines(events))),
        Tag::BlockQuote(_) => Some(Block::Quote(until_end(events))),
        Tag::List(first) => {
            let mut items = Vec::new();
            while let Some((event, _)) = events.next() {
                match event {
                    Event::Start(Tag::Item) => items.push(item(events)),
                    Event::End(TagEnd::List(_)) => break,
                    _ => {}
                }
            }
            Some(Block::List(*first, items))
        }
        Tag::CodeBlock(kind) => {
            let info = match kind {
                CodeBlockKind::Fenced(info) => info.trim().to_owned(),
                CodeBlockKind::Indented => String::new(),
            };
            Some(Block::Fence { info, text: text_until_end(events), at: range.start })
        }
        Tag::Table(_) => Some(table(events)),
        _ => {
            until_end(events);
            None
        }
    }
}

/// An item of a list: tight items hold bare inlines.
fn item(events: &mut Events<'_>) -> Vec<Block> {
    let mut out = Vec::new();
    loop {
        match events.peek() {
            None => return out,
            Some((Event::End(TagEnd::Item), _)) => {
                events.next();
                return out;
            }
            Some((Event::Start(tag), _)) if !is_inline(tag) => out.extend(block(events)),
            Some((Event::Html(_), _)) => out.extend(block(events)),
            Some(_) => {
                let line = inline_run(events);
                if line.is_empty() {
                    events.next();
                } else {
                    out.push(Block::Paragraph(line));
                }
            }
        }
    }
}

fn until_end(events: &mut Events<'_>) -> Vec<Block> {
    let mut out = Vec::new();
    loop {
        match events.peek() {
            None => return out,
            Some((Event::End(_), _)) => {
                events.next();
                return out;
            }
            Some(_) => out.extend(block(events)),
        }
    }
}

fn text_until_end(events: &mut Events<'_>) -> String {
    let mut text = String::new();
    for (event, _) in events.by_ref() {
        match event {
            Event::Text(t) => text.push_str(&t),
            Event::End(_) => break,
            _ => {}
        }
    }
    text
}

fn table(events: &mut Events<'_>) -> Block {
    let mut head = Vec::new();
    let mut rows = Vec::new();
    let mut row = Vec::new();
    while let Some((event, _)) = events.next() {
        match event {
            Event::Start(Tag::TableCell) => row.push(inlines(events)),
            Event::End(TagEnd::TableHead) => head = std::mem::take(&mut row),
            Event::End(TagEnd::TableRow) => rows.push(std::mem::take(&mut row)),
            Event::End(TagEnd::Table) => break,
            _ => {}
        }
    }
    Block::Table(head, rows)
}

/// `<details …><summary>TEXT</summary>` opens a block that runs to `</details>`; all other HTML
/// is dropped.
fn html(raw: &str, range: Range<usize>, events: &mut Events<'_>) -> Option<Block> {
    if !raw.trim_start().starts_with("<details") {
        return None;
    }
    let summary = summary(events);
    let mut body = Vec::new();
    while let Some((event, _)) = events.peek() {
        if matches!(event, Event::Html(raw) if raw.starts_with("</details")) {
            events.next();
            break;
        }
        body.extend(block(events));
    }
    Some(Block::Details { summary, body, at: range.start })
}

/// The words of the `summary` element that follows an opening `details` tag.
fn summary(events: &mut Events<'_>) -> String {
    let Some((Event::Html(raw), _)) = events.peek() else { return String::new() };
    if !raw.starts_with("<summary") {
        return String::new();
    }
    let words: String = raw.split('<').filter_map(|tag| Some(tag.split_once('>')?.1)).collect();
    words.trim().trim_matches('*').to_owned()
}

const fn is_inline(tag: &Tag<'_>) -> bool {
    matches!(
        tag,
        Tag::Emphasis | Tag::Strong | Tag::Strikethrough | Tag::Link { .. } | Tag::Image { .. }
    )
}

/// Inlines up to and with the enclosing end.
fn inlines(events: &mut Events<'_>) -> Vec<Inline> {
    let mut out = inline_run(events);
    while let Some((event, _)) = events.next() {
        if matches!(event, Event::End(_)) {
            break;
        }
        out.extend(inline_run(events));
    }
    out
}

/// Inlines up to what is none.
fn inline_run(events: &mut Events<'_>) -> Vec<Inline> {
    let mut out = Vec::new();
    while let Some((event, _)) = events.peek().cloned() {
        match event {
            Event::Text(t) => out.push(Inline::Text(t.to_string())),
            Event::Code(t) => out.push(Inline::Code(t.to_string())),
            Event::SoftBreak => out.push(Inline::Text(" ".into())),
            Event::HardBreak => out.push(Inline::Break),
            Event::InlineHtml(_) => {}
            Event::Start(tag) if is_inline(&tag) => {
                events.next();
                let inner = inlines(events);
                out.push(marked(tag, inner));
                continue;
            }
            _ => return out,
        }
        events.next();
    }
    out
}

/// The inline that a tag makes of what it holds.
fn marked(tag: Tag<'_>, inner: Vec<Inline>) -> Inline {
    match (Mention::of(&tag), tag) {
        (Some(_), Tag::Image { title, .. }) => {
            Inline::Figure { text: plain(&inner), address: Rc::new(title.into_string()) }
        }
        (Some(_), Tag::Link { title, .. }) if title.is_empty() => Inline::Text(plain(&inner)),
        (Some(_), Tag::Link { title, .. }) => Inline::Term(inner, title.into_string()),
        (_, Tag::Link { link_type: LinkType::WikiLink { .. }, .. }) => {
            Inline::Text(format!("[[{}]]", plain(&inner)))
        }
        (_, Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => link(&dest_url, inner),
        (_, Tag::Strong) => Inline::Strong(inner),
        _ => Inline::Emphasis(inner),
    }
}

/// Only harmless addresses stay links; images from elsewhere become links.
fn link(url: &str, inner: Vec<Inline>) -> Inline {
    let is_name = |stem: &str| stem.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
    if url.strip_suffix(".md").is_some_and(is_name) {
        return Inline::Lesson(url.to_owned(), inner);
    }
    let good = ["https://", "http://", "mailto:", "#"].iter().any(|p| url.starts_with(p));
    if good { Inline::Link(url.to_owned(), inner) } else { Inline::Emphasis(inner) }
}

/// The text of inlines without their marks.
#[must_use]
pub fn plain(inlines: &[Inline]) -> String {
    let mut out = String::new();
    for inline in inlines {
        match inline {
            Inline::Text(t) | Inline::Code(t) | Inline::Figure { text: t, .. } => out.push_str(t),
            Inline::Strong(i)
            | Inline::Emphasis(i)
            | Inline::Link(_, i)
            | Inline::Lesson(_, i)
            | Inline::Term(i, _) => {
                out.push_str(&plain(i));
            }
            Inline::Break => out.push(' '),
        }
    }
    out
}

/// The text of blocks without their marks, a line a block.
pub fn plain_blocks(blocks: &[Block]) -> String {
    let mut lines = Vec::new();
    for block in blocks {
        match block {
            Block::Heading(_, i) | Block::Paragraph(i) => lines.push(plain(i)),
            Block::List(_, items) => lines.extend(items.iter().map(|i| plain_blocks(i))),
            Block::Quote(b) | Block::Details { body: b, .. } => lines.push(plain_blocks(b)),
            Block::Fence { text, .. } => lines.push(text.trim_end().to_owned()),
            Block::Table(head, rows) => {
                for row in std::iter::once(head).chain(rows) {
                    lines.push(row.iter().map(|c| plain(c)).collect::<Vec<_>>().join(" "));
                }
            }
            Block::Rule => {}
        }
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn details_hold_their_blocks_and_html_is_dropped() {
        let (title, sections) = sections(
            "# Título\n\n## Um\n\noi <b>x</b> **forte**\n\n<details markdown><summary>Dica 1\
             </summary>\n\nVeja `ls`.\n\n```console\n$ x\n```\n\n</details>\n\n\
             <script>alert(1)</script>\n\nfim\n",
            &Attached::default(),
        );
        assert_eq!(title, "Título");
        assert_eq!(sections.len(), 2);
        let blocks = &sections[1].blocks;
        assert_eq!(blocks.len(), 3, "{blocks:?}");
        let Block::Details { summary, body, .. } = &blocks[1] else { panic!("{blocks:?}") };
        assert_eq!((summary.as_str(), body.len()), ("Dica 1", 2));
        assert_eq!(plain_blocks(&blocks[..1]), "oi x forte");
    }

    #[test]
    fn a_term_has_its_definition_and_the_shell_keeps_its_brackets() {
        let [Block::Paragraph(line)] = &blocks("[[nó|nós]] [[xyz]] [[ -f a ]]")[..] else {
            panic!()
        };
        assert!(matches!(&line[0], Inline::Term(_, meaning) if meaning.contains("máquina")));
        assert_eq!(plain(line), "nós xyz [[ -f a ]]");
    }

    #[test]
    fn only_a_bare_name_links_to_a_lesson() {
        assert_eq!(link("jobs.md", Vec::new()), Inline::Lesson("jobs.md".into(), Vec::new()));
        assert_eq!(link("../jobs.md", Vec::new()), Inline::Emphasis(Vec::new()));
    }

    #[test]
    fn dangerous_links_are_text() {
        assert_eq!(
            blocks("[x](javascript:alert(1))"),
            [Block::Paragraph(vec![Inline::Emphasis(vec![Inline::Text("x".into())])])]
        );
    }
}
