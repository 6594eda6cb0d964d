//! Where the values of a text stand, in bytes. The reader judges the grammar; this only follows it.

use crate::Dialect;
use crate::scan::{MAX_DEPTH, Scanner, Token};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Kind {
    Scalar,
    /// The number of the anchor.
    Alias(usize),
    Map,
    List,
}

pub(super) struct Node {
    pub(super) kind: Kind,
    /// The end of what introduces the value: its colon or dash, anchor and tag.
    pub(super) lead: usize,
    pub(super) start: usize,
    pub(super) end: usize,
    /// Whether it has brackets or stands within some.
    pub(super) flow: bool,
    pub(super) entries: Vec<Entry>,
}

/// A key with its value, or an item with its dash.
pub(super) struct Entry {
    pub(super) key: Option<String>,
    pub(super) merges: bool,
    pub(super) start: usize,
    pub(super) line: usize,
    pub(super) column: usize,
    pub(super) in_flow: bool,
    /// Whether it is a key without a colon, as in `{a, b}`.
    pub(super) bare: bool,
    pub(super) value: Rc<Node>,
    pub(super) comma: Option<usize>,
}

impl Node {
    pub(super) fn previous(&self, at: usize) -> Option<&Entry> {
        self.entries.get(at.checked_sub(1)?)
    }

    /// The index of the entry that has this key. Of two equal keys the last one counts.
    pub(super) fn own(&self, key: &str) -> Option<usize> {
        self.entries.iter().rposition(|it| !it.merges && it.key.as_deref() == Some(key))
    }

    /// How much deeper than its key the first block collection of this kind is indented.
    pub(super) fn step(&self, kind: Kind) -> Option<usize> {
        self.entries.iter().filter(|entry| !entry.value.flow).find_map(|entry| {
            if entry.key.is_some() && entry.value.kind == kind {
                return entry.value.entries.first()?.column.checked_sub(entry.column);
            }
            entry.value.step(kind)
        })
    }
}

pub(super) struct Outline {
    pub(super) top: Rc<Node>,
    anchors: Vec<Rc<Node>>,
}

impl Outline {
    pub(super) fn of(text: &str) -> Option<Self> {
        let mut walk = Walk {
            scanner: Scanner::new(text, Dialect::Stack, ""),
            text,
            bytes: text.char_indices().map(|(at, _)| at).collect(),
            end: 0,
            names: BTreeMap::new(),
            anchors: Vec::new(),
        };
        while let Token::Version(_) | Token::TagDirective(..) | Token::DocumentStart =
            walk.peek()?.1
        {
            walk.take();
        }
        Some(Self { top: walk.node(false, false, 0)?, anchors: walk.anchors })
    }

    /// The entry that gives a mapping this key, through aliases and merge keys.
    pub(super) fn find<'a>(&'a self, node: &'a Node, key: &str) -> Option<&'a Entry> {
        let (mut open, mut seen) = (vec![node], BTreeSet::new());
        while let Some(node) = open.pop() {
            if let Some(at) = node.own(key) {
                return node.entries.get(at);
            }
            if let Kind::Alias(anchor) = node.kind
                && seen.insert(anchor)
            {
                open.push(self.anchors.get(anchor)?);
            }
            open.extend(node.entries.iter().flat_map(Entry::sources).rev());
        }
        None
    }
}

impl Entry {
    /// Where it ends, with its comma.
    pub(super) fn end(&self) -> usize {
        self.comma.map_or(self.value.end, |comma| comma + 1)
    }

    /// The mappings that this entry merges in, if its key is `<<`.
    pub(super) fn sources(&self) -> Vec<&Node> {
        match (self.merges, self.value.kind == Kind::List) {
            (false, _) => Vec::new(),
            (true, false) => vec![&self.value],
            (true, true) => self.value.entries.iter().map(|item| &*item.value).collect(),
        }
    }
}

struct Walk<'a> {
    scanner: Scanner,
    text: &'a str,
    /// Where each character begins, since the scanner counts characters.
    bytes: Vec<usize>,
    /// The end of the last token that was taken.
    end: usize,
    names: BTreeMap<String, usize>,
    anchors: Vec<Rc<Node>>,
}

impl Walk<'_> {
    fn peek(&mut self) -> Option<(usize, &Token)> {
        let (mark, token) = self.scanner.peek().ok()?;
        Some((self.bytes.get(mark.at).copied().unwrap_or(self.text.len()), token))
    }

    fn take(&mut self) -> Option<Token> {
        let (mark, token) = self.scanner.peek().ok()?;
        if *token != Token::BlockEnd {
            let end = self.bytes.get(mark.end.max(mark.at + 1)).copied();
            let taken = self.text.get(..end.unwrap_or(self.text.len()))?;
            // A scalar under `|+` owns its last line break, but edits go before that break.
            let taken = taken.strip_suffix('\n').unwrap_or(taken);
            self.end = taken.strip_suffix('\r').unwrap_or(taken).len();
        }
        self.scanner.skip()
    }

    /// Takes the next token if it is this one, and tells where it stood.
    fn eat(&mut self, token: &Token) -> Option<usize> {
        let (at, _) = self.peek().filter(|(_, next)| *next == token)?;
        self.take().map(|_| at)
    }

    /// Only a `keyed` value can be a list that is flush with its key.
    fn node(&mut self, in_flow: bool, keyed: bool, depth: usize) -> Option<Rc<Node>> {
        if depth > MAX_DEPTH {
            return None;
        }
        let mut anchor = None;
        while let Token::Anchor(_) | Token::Tag(..) = self.peek()?.1 {
            if let Token::Anchor(name) = self.take()? {
                anchor = Some(name);
            }
        }
        let lead = self.end;
        let (start, token) = self.peek().map(|(at, token)| (at, token.clone()))?;
        let flow = in_flow || matches!(token, Token::FlowMapping | Token::FlowSequence);
        let (mut kind, mut entries) = (Kind::Scalar, Vec::new());
        if let Some((_, close, of)) = COLLECTIONS.iter().find(|(open, ..)| *open == token) {
            kind = *of;
            self.take();
            while self.eat(close).is_none() {
                let entry = self.entry(kind, flow, depth)?;
                entries.push(Entry { comma: self.eat(&Token::FlowEntry), ..entry });
            }
        } else if token == Token::BlockEntry && keyed {
            kind = Kind::List;
            while *self.peek()?.1 == Token::BlockEntry {
                entries.push(self.entry(kind, false, depth)?);
            }
        } else if token == Token::Key && flow {
            // A pair without braces, as in `[a: 1]`, is only ever replaced as a whole.
            entries.push(self.entry(Kind::Map, true, depth)?);
        } else if let Token::Alias(name) = &token {
            kind = Kind::Alias(*self.names.get(name)?);
            self.take();
        } else if let Token::Scalar(..) = token {
            self.take();
        }
        let end = self.end;
        let node = Rc::new(Node { kind, lead, start: start.min(end), end, flow, entries });
        if let Some(name) = anchor {
            self.names.insert(name, self.anchors.len());
            self.anchors.push(Rc::clone(&node));
        }
        Some(node)
    }

    fn entry(&mut self, of: Kind, in_flow: bool, depth: usize) -> Option<Entry> {
        let (start, mark) = (self.peek()?.0, self.scanner.peek().ok()?.0);
        let (mut key, mut merges, mut bare) = (None, false, false);
        if of == Kind::Map {
            self.eat(&Token::Key);
            let token = self.take()?;
            let (name, plain) = if let Token::Alias(anchor) = &token {
                let node = self.anchors.get(*self.names.get(anchor)?)?;
                (self.text.get(node.start..node.end)?.trim_matches(['"', '\'']).to_owned(), false)
            } else if let Token::Scalar(name, plain) = token {
                (name, plain)
            } else {
                return None;
            };
            merges = plain && name == "<<";
            key = Some(name);
            bare = self.eat(&Token::Value).is_none();
        } else if !in_flow {
            self.eat(&Token::BlockEntry)?;
        }
        let value = self.node(in_flow, key.is_some(), depth + 1)?;
        let (line, column) = (mark.line, mark.column);
        // An entry without any text is a mistake, on which the walk would not get further.
        (self.end > start).then_some(Entry {
            key,
            merges,
            start,
            line,
            column,
            in_flow,
            bare,
            value,
            comma: None,
        })
    }
}

/// The tokens that open and close each kind of collection.
static COLLECTIONS: [(Token, Token, Kind); 4] = [
    (Token::BlockMapping, Token::BlockEnd, Kind::Map),
    (Token::BlockSequence, Token::BlockEnd, Kind::List),
    (Token::FlowMapping, Token::FlowMappingEnd, Kind::Map),
    (Token::FlowSequence, Token::FlowSequenceEnd, Kind::List),
];
