//! A YAML text as a value, read as Docker reads it (yaml.v2): YAML 1.1's words for true and false,
//! octal numbers, anchors, `<<`, the first document only, of two equal keys the last one.
//!
//! Docker 29 and the two programs of Compose have other readers: [`Dialect`] names what differs.
//!
//! **Left out:** `!!binary`; the refusal of two equal keys by the plugin 2.21. An unquoted date
//! with a time of day stays text here, while Docker 29 reads it as a timestamp.

#![allow(
    clippy::wildcard_enum_match_arm,
    reason = "a place in a file takes one or two kinds of values; all others are treated alike"
)]

pub mod edit;
pub mod go;
mod go_scalar;
mod keys;
mod limits;
mod pyyaml;
mod resolve;
mod scan;
mod v4;
pub mod write;

use api::{Complaint, Release};
use go::go_syntax;
use keys::Keys;
pub use limits::{MAX_BYTES, short_enough};
use resolve::resolve;
use scan::{Mark, Scanner, Token};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// Whose reader it is. They know different words for true and false, and all but the first let a
/// mapping's own keys win over `<<`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// `docker stack` of 20.10: yaml.v2.
    Stack,
    /// `docker stack` of 29: yaml.v3. It refuses two equal keys, and its errors name the line
    /// where the faulty collection or scalar began.
    Stack29,
    /// `docker-compose`: PyYAML.
    Python,
    /// `docker compose` 2.21: yaml.v3.
    Plugin,
    /// `docker compose` 5.5: yaml.v4. It refuses two equal keys, and its errors name columns.
    Plugin5,
}

/// Parses a stack's file.
pub fn parse(bytes: &[u8], release: Release) -> Result<Map<String, Value>, Complaint> {
    read(bytes, release.pick(Dialect::Stack, Dialect::Stack29), "")
}

/// Parses a file whose top must be a mapping.
pub fn read(bytes: &[u8], dialect: Dialect, file: &str) -> Read<Map<String, Value>> {
    read_tagged(bytes, dialect, file).map(|(top, _)| top)
}

/// Like [`read`], with the places that have one of Compose's tags `!reset` and `!override`. The
/// entries with `!reset` are left out of the value.
pub fn read_tagged(
    bytes: &[u8],
    dialect: Dialect,
    file: &str,
) -> Read<(Map<String, Value>, Vec<String>)> {
    short_enough(bytes)?;
    let python = dialect == Dialect::Python;
    let text = decode(bytes)?;
    let mut reader = Reader {
        scanner: Scanner::new(&text, dialect, file),
        dialect,
        within: Mark::default(),
        weight: 0,
        anchors: BTreeMap::new(),
        handles: BTreeMap::from([
            ("!".to_owned(), "!".to_owned()),
            ("!!".to_owned(), LONG.to_owned()),
        ]),
        path: String::new(),
        later: None,
        bad_key: None,
        keys: Keys::default(),
        replaced: Vec::new(),
        reset: None,
        counted: 0,
        copied: 0,
    };
    let value = reader.document()?;
    if let Some(why) = reader.later {
        return Err(why);
    }
    let report = reader.keys.report();
    report.map_err(|why| if dialect == Dialect::Plugin5 { v4::twice(file, &why) } else { why })?;
    match value {
        Value::Object(map) => reader
            .bad_key
            .filter(|_| !python)
            .map_or(Ok((map, reader.replaced)), |why| Err(why.into())),
        other if python => Err(pyyaml::no_mapping(file, &other).into()),
        other if dialect == Dialect::Plugin5 => Err(v4::no_mapping(&other).into()),
        _ if dialect == Dialect::Stack29 => Err(NO_MAPPING.into()),
        _ => Err("Top-level object must be a mapping".into()),
    }
}

/// What a value weighs beside its text, and what all values of a file may weigh.
const NODE_WEIGHT: usize = 24;
const MAX_WEIGHT: usize = 3 * MAX_BYTES;

/// The most `!reset` and `!override` tags of a file.
const MAX_TAGS: usize = 200;

const NO_MAPPING: &str = "top-level object must be a mapping";

const LONG: &str = "tag:yaml.org,2002:";

/// Only a byte-order mark names another encoding than UTF-8: Docker guesses none.
fn decode(bytes: &[u8]) -> Result<String, String> {
    let (text, problem) = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => utf8(rest),
    };
    let control = |c: char| {
        (c.is_control() && !matches!(c, '\t' | '\n' | '\r' | '\u{85}'))
            || matches!(c, '\u{fffe}' | '\u{ffff}')
    };
    if text.contains(control) {
        return Err("yaml: control characters are not allowed".to_owned());
    }
    problem.map_or(Ok(text), |why| Err(format!("yaml: {why}")))
}

/// The text up to the first bytes that are no UTF-8, and Docker's words for those.
fn utf8(bytes: &[u8]) -> (String, Option<&'static str>) {
    let text = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    let rest = bytes.get(text.len()..).unwrap_or_default();
    let problem = rest.first().map(|lead| {
        let width = lead.leading_ones() as usize;
        match rest.get(1..width) {
            _ if !(2..=4).contains(&width) => "invalid leading UTF-8 octet",
            None => "incomplete UTF-8 octet sequence",
            Some(tail) if tail.iter().any(|byte| byte >> 6 != 2) => "invalid trailing UTF-8 octet",
            Some(_) if matches!(lead, 0xed | 0xf4..) => "invalid Unicode character",
            Some(_) => "invalid length of a UTF-8 sequence",
        }
    });
    (text.to_owned(), problem)
}

/// Decodes UTF-16. Returns the text up to the first mistake, and the words for that mistake.
fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> (String, Option<&'static str>) {
    let (pairs, odd) = bytes.as_chunks();
    let mut text = String::new();
    let mut letters = char::decode_utf16(pairs.iter().copied().map(unit));
    while let Some(letter) = letters.next() {
        match letter.map_err(|error| error.unpaired_surrogate()) {
            Ok(letter) => text.push(letter),
            Err(0xdc00..) => return (text, Some("unexpected low surrogate area")),
            Err(_) if letters.next().is_some() => {
                return (text, Some("expected low surrogate area"));
            }
            Err(_) => return (text, Some("incomplete UTF-16 surrogate pair")),
        }
    }
    (text, odd.first().map(|_| "incomplete UTF-16 character"))
}

/// How many collections lie within each other.
fn depth(value: &Value) -> usize {
    match value {
        Value::Array(items) => 1 + items.iter().map(depth).max().unwrap_or(0),
        Value::Object(entries) => 1 + entries.values().map(depth).max().unwrap_or(0),
        _ => 0,
    }
}

/// The value behind an anchor.
enum Anchor {
    /// Still being read: a value cannot hold itself.
    Open,
    /// The value, how many nodes it has, and its weight.
    Closed(Value, u64, usize),
}

struct Reader {
    scanner: Scanner,
    dialect: Dialect,
    /// Where the innermost collection began.
    within: Mark,
    /// About the bytes of all values that were read or copied.
    weight: usize,
    anchors: BTreeMap<String, Anchor>,
    /// Tag handles and their prefixes.
    handles: BTreeMap<String, String>,
    /// Where in the file the reader is, as docker names places.
    path: String,
    /// The first mistake of meaning; mistakes of form anywhere in the file come before it.
    later: Option<Complaint>,
    bad_key: Option<String>,
    keys: Keys,
    /// The places with `!reset` or `!override`, and the last one with `!reset`.
    replaced: Vec<String>,
    reset: Option<String>,
    /// Nodes read, and how many of them through aliases.
    counted: u64,
    copied: u64,
}

type Read<T = Value> = Result<T, Complaint>;

impl Reader {
    fn peek(&mut self) -> Read<(Mark, &Token)> {
        self.scanner.peek()
    }

    /// Whether the next token is one of these.
    fn sees(&mut self, tokens: &[Token]) -> Read<bool> {
        Ok(tokens.contains(self.scanner.peek()?.1))
    }

    /// An error of the grammar; its line is counted from 0, as Docker's reader does.
    fn error<T>(&mut self, mark: Mark, problem: &str) -> Read<T> {
        if let Some(file) = self.scanner.python.clone() {
            let marks = [self.within, mark];
            return Err(pyyaml::of_parser(&file, problem, marks, self.peek()?.1).into());
        }
        if self.dialect == Dialect::Plugin5 {
            return Err(v4::of_parser(problem, [self.within, mark]).into());
        }
        let began = self.dialect == Dialect::Stack29 && self.within.line > 0;
        match if began { self.within.line } else { mark.line } {
            0 => Err(format!("yaml: {problem}").into()),
            line => Err(format!("yaml: line {line}: {problem}").into()),
        }
    }

    fn later(&mut self, why: impl Into<Complaint>) {
        self.later.get_or_insert(why.into());
    }

    fn document(&mut self) -> Read {
        let mut directives = false;
        let mut version = false;
        loop {
            let (mark, token) = self.scanner.peek()?;
            match token {
                Token::Version(good) => {
                    if version {
                        return self.error(mark, "found duplicate %YAML directive");
                    }
                    if !good {
                        return self.error(mark, "found incompatible YAML document");
                    }
                    version = true;
                }
                Token::TagDirective(handle, prefix) => {
                    self.handles.insert(handle.clone(), prefix.clone());
                }
                Token::DocumentStart => {
                    self.scanner.skip();
                    break;
                }
                _ if directives => {
                    return self.error(mark, "did not find expected <document start>");
                }
                Token::StreamEnd => return Ok(Value::Null),
                _ => return self.whole(),
            }
            directives = true;
            self.scanner.skip();
        }
        let empty = matches!(
            self.peek()?.1,
            Token::Version(_)
                | Token::TagDirective(..)
                | Token::DocumentStart
                | Token::DocumentEnd
                | Token::StreamEnd
        );
        if empty { Ok(Value::Null) } else { self.whole() }
    }

    fn whole(&mut self) -> Read {
        let first = self.peek()?.0;
        let value = self.node(true, false)?;
        let (mark, token) = self.peek()?;
        let another = *token == Token::DocumentStart;
        if let Some(file) = self.scanner.python.as_ref().filter(|_| another) {
            return Err(pyyaml::second_document(file, [first, mark]).into());
        }
        if another && self.dialect == Dialect::Plugin5 {
            self.scanner.skip();
            if !self.sees(&[Token::StreamEnd])? {
                self.later(api::not_modelled(api::note!("note.compose.documents")));
            }
        }
        Ok(value)
    }

    /// A value with what may stand before it; `flat` allows a list no deeper than its key.
    fn node(&mut self, block: bool, flat: bool) -> Read {
        self.count(1, 0);
        let (mut anchor, mut tag) = (None, None);
        loop {
            match self.peek()? {
                (mark, Token::Alias(name)) if anchor.is_none() && tag.is_none() => {
                    let name = name.clone();
                    self.scanner.skip();
                    return self.alias(&name, mark);
                }
                (_, Token::Anchor(name)) if anchor.is_none() => anchor = Some(name.clone()),
                (mark, Token::Tag(handle, suffix)) if tag.is_none() => {
                    tag = Some((mark, handle.clone(), suffix.clone()));
                }
                _ => break,
            }
            self.scanner.skip();
        }
        let mut tag = match tag {
            None => String::new(),
            Some((_, handle, suffix)) if handle.is_empty() => suffix,
            Some((mark, handle, suffix)) => match self.handles.get(&handle) {
                Some(prefix) => format!("{prefix}{suffix}"),
                None => return self.error(mark, "found undefined tag handle"),
            },
        };
        let tagged = !tag.is_empty();
        if self.dialect == Dialect::Plugin5 && matches!(tag.as_str(), "!reset" | "!override") {
            if self.path.contains('[') || anchor.is_some() {
                self.later(api::not_modelled(api::note!("note.compose.tag", tag = &tag)));
            }
            if self.replaced.len() >= MAX_TAGS {
                return api::lacking(api::note!("note.compose.tags", most = MAX_TAGS));
            }
            self.replaced.push(self.path.clone());
            if std::mem::take(&mut tag) == "!reset" {
                self.reset = Some(self.path.clone());
            }
        }
        if let Some(name) = &anchor {
            self.anchors.insert(name.clone(), Anchor::Open);
        }
        let (before, light, outer) = (self.counted, self.weight, self.within);
        self.within = self.peek()?.0;
        let begun = self.keys.begin();
        let value = self.content(block, flat, &tag, anchor.is_some() || tagged)?;
        self.keys.end(begun, value.is_object());
        self.within = outer;
        self.weigh(value.as_str().map_or(0, str::len) + NODE_WEIGHT)?;
        if let Some(name) = anchor {
            // Aliases within anchors add up depths that the scanner sees only one by one.
            if depth(&value) > scan::MAX_DEPTH {
                return Err(scan::too_deep());
            }
            let (nodes, weight) = (self.counted - before + 1, self.weight - light);
            self.anchors.insert(name, Anchor::Closed(value.clone(), nodes, weight));
            self.weigh(weight)?;
        }
        Ok(value)
    }

    /// Docker counts nodes only: a long text with many aliases would fill the page's memory.
    fn weigh(&mut self, weight: usize) -> Read<()> {
        self.weight += weight;
        if self.weight > MAX_WEIGHT {
            return api::lacking(api::note!("note.compose.values", most = MAX_WEIGHT));
        }
        Ok(())
    }

    fn content(&mut self, block: bool, flat: bool, tag: &str, named: bool) -> Read {
        let (mark, token) = self.scanner.peek()?;
        match token {
            Token::BlockEntry if flat => self.flat_list(),
            Token::Scalar(text, plain) => {
                let resolved = match (tag, *plain) {
                    ("", false) => Ok(Value::String(text.clone())),
                    (tag, _) => resolve(tag, text, self.dialect),
                };
                self.scanner.skip();
                Ok(resolved.unwrap_or_else(|why| {
                    self.later(why);
                    Value::Null
                }))
            }
            Token::FlowSequence => self.flow_list(),
            Token::FlowMapping => self.flow_map(),
            Token::BlockSequence if block => self.block_list(),
            Token::BlockMapping if block => self.block_map(),
            _ if named || !tag.is_empty() => {
                Ok(resolve(tag, "", self.dialect).unwrap_or(Value::Null))
            }
            _ => self.error(mark, "did not find expected node content"),
        }
    }

    fn alias(&mut self, name: &str, mark: Mark) -> Read {
        match self.anchors.get(name) {
            None => Err(match &self.scanner.python {
                Some(file) => pyyaml::no_anchor(file, name, mark).into(),
                None if self.dialect == Dialect::Plugin5 => v4::no_anchor(name, mark).into(),
                None => format!("yaml: unknown anchor '{name}' referenced").into(),
            }),
            Some(Anchor::Open) => {
                self.later(format!("yaml: anchor '{name}' value contains itself"));
                Ok(Value::Null)
            }
            Some(Anchor::Closed(_, nodes, weight)) => {
                let (nodes, weight) = (*nodes, *weight);
                self.count(nodes, nodes);
                if self.later.is_none() {
                    self.weigh(weight)?;
                }
                match self.anchors.get(name) {
                    Some(Anchor::Closed(value, ..)) if self.later.is_none() => Ok(value.clone()),
                    _ => Ok(Value::Null),
                }
            }
        }
    }

    /// Files that grow too much by their aliases are refused, the more so the larger they are.
    fn count(&mut self, nodes: u64, copied: u64) {
        self.counted = self.counted.saturating_add(nodes);
        self.copied = self.copied.saturating_add(copied);
        let permille = match self.counted {
            0..=400_000 => 990,
            400_001..4_000_000 => 990 - 890 * (self.counted - 400_000) / 3_600_000,
            _ => 100,
        };
        let share = self.copied.saturating_mul(1000) / self.counted.max(1);
        if self.copied > 100 && self.counted > 1000 && share > permille {
            self.later("yaml: document contains excessive aliasing".to_owned());
        }
    }

    /// Reads an item's value with its place noted.
    fn item(&mut self, list: &mut Vec<Value>, read: impl FnOnce(&mut Self) -> Read) -> Read<()> {
        let length = self.path.len();
        self.path.push_str(&format!("[{}]", list.len()));
        let value = read(self);
        self.path.truncate(length);
        list.push(value?);
        Ok(())
    }

    fn block_list(&mut self) -> Read {
        self.scanner.skip();
        let mut list = Vec::new();
        loop {
            let (mark, token) = self.scanner.peek()?;
            let entry = match token {
                Token::BlockEntry => true,
                Token::BlockEnd => false,
                _ => return self.error(mark, "did not find expected '-' indicator"),
            };
            self.scanner.skip();
            if !entry {
                return Ok(Value::Array(list));
            }
            let empty = self.sees(&[Token::BlockEntry, Token::BlockEnd])?;
            self.item(&mut list, |reader| reader.value(empty, true, false))?;
        }
    }

    fn flat_list(&mut self) -> Read {
        let mut list = Vec::new();
        while self.sees(&[Token::BlockEntry])? {
            self.scanner.skip();
            let ends = [Token::BlockEntry, Token::Key, Token::Value, Token::BlockEnd];
            let empty = self.sees(&ends)?;
            self.item(&mut list, |reader| reader.value(empty, true, false))?;
        }
        Ok(Value::Array(list))
    }

    fn value(&mut self, empty: bool, block: bool, flat: bool) -> Read {
        if empty {
            self.count(1, 0);
            return Ok(Value::Null);
        }
        self.node(block, flat)
    }

    fn block_map(&mut self) -> Read {
        self.scanner.skip();
        let mut map = Map::new();
        loop {
            let (mark, token) = self.scanner.peek()?;
            let more = match token {
                Token::Key => true,
                Token::BlockEnd => false,
                _ => return self.error(mark, "did not find expected key"),
            };
            self.scanner.skip();
            if !more {
                return Ok(Value::Object(map));
            }
            let ends = [Token::Key, Token::Value, Token::BlockEnd];
            let empty = self.sees(&ends)?;
            let key = self.key(empty, true)?;
            self.entry(&mut map, key, |reader| {
                let given = reader.sees(&[Token::Value])?;
                if given {
                    reader.scanner.skip();
                }
                let empty = !given || reader.sees(&ends)?;
                reader.value(empty, true, true)
            })?;
        }
    }

    fn flow_list(&mut self) -> Read {
        self.scanner.skip();
        let mut list = Vec::new();
        let mut first = true;
        while !self.flow_ends(Token::FlowSequenceEnd, first, "did not find expected ',' or ']'")? {
            first = false;
            let pair = self.sees(&[Token::Key])?;
            self.item(&mut list, |reader| match pair {
                true => reader.pair(),
                false => reader.node(false, false),
            })?;
        }
        Ok(Value::Array(list))
    }

    /// A mapping of one entry without braces, as in `[a: 1]`.
    fn pair(&mut self) -> Read {
        self.scanner.skip();
        let empty = self.sees(&[Token::Value, Token::FlowEntry, Token::FlowSequenceEnd])?;
        if empty {
            self.scanner.skip();
        }
        let key = self.key(empty, false)?;
        let mut map = Map::new();
        self.entry(&mut map, key, |reader| reader.flow_value(Token::FlowSequenceEnd))?;
        Ok(Value::Object(map))
    }

    fn flow_map(&mut self) -> Read {
        self.scanner.skip();
        let mut map = Map::new();
        let mut first = true;
        while !self.flow_ends(Token::FlowMappingEnd, first, "did not find expected ',' or '}'")? {
            first = false;
            let marked = self.sees(&[Token::Key])?;
            if marked {
                self.scanner.skip();
            }
            let ends = [Token::Value, Token::FlowEntry, Token::FlowMappingEnd];
            let empty = marked && self.sees(&ends)?;
            let key = self.key(empty, false)?;
            self.entry(&mut map, key, |reader| match marked {
                true => reader.flow_value(Token::FlowMappingEnd),
                false => reader.value(true, false, false),
            })?;
        }
        Ok(Value::Object(map))
    }

    fn flow_value(&mut self, end: Token) -> Read {
        let given = self.sees(&[Token::Value])?;
        if given {
            self.scanner.skip();
        }
        let empty = !given || self.sees(&[Token::FlowEntry, end])?;
        self.value(empty, false, false)
    }

    /// Over the comma between items; true after the closing bracket.
    fn flow_ends(&mut self, end: Token, first: bool, problem: &str) -> Read<bool> {
        if !first && !self.sees(std::slice::from_ref(&end))? {
            if !self.sees(&[Token::FlowEntry])? {
                let mark = self.peek()?.0;
                return self.error(mark, problem);
            }
            self.scanner.skip();
        }
        let ended = self.sees(&[end])?;
        if ended {
            self.scanner.skip();
        }
        Ok(ended)
    }

    /// A key, and whether it is the merge key `<<`.
    fn key(&mut self, empty: bool, block: bool) -> Read<(Value, bool)> {
        let merge = matches!(self.peek()?.1, Token::Scalar(text, true) if text == "<<") && !empty;
        let line = self.peek()?.0.line + 1;
        let key = self.value(empty, block, block)?;
        if matches!(self.dialect, Dialect::Stack29 | Dialect::Plugin5) {
            self.keys.add(go::word(&key), line);
        }
        if matches!(key, Value::Array(_) | Value::Object(_)) {
            self.later(format!("yaml: invalid map key: {}", go_syntax(&key)));
        }
        Ok((key, merge))
    }

    fn entry(
        &mut self,
        map: &mut Map<String, Value>,
        (key, merge): (Value, bool),
        read: impl FnOnce(&mut Self) -> Read,
    ) -> Read<()> {
        let length = self.path.len();
        let name = match key {
            Value::String(name) => name,
            other => {
                let place = match length {
                    0 => "at top level".to_owned(),
                    _ => format!("in {}", self.path),
                };
                let why = match (self.dialect, length) {
                    (Dialect::Stack29, 0) => NO_MAPPING.to_owned(),
                    (Dialect::Stack29, _) => {
                        "json: unsupported type: map[interface {}]interface {}".to_owned()
                    }
                    _ => format!("Non-string key {place}: {}", go_syntax(&other)),
                };
                self.bad_key.get_or_insert(why);
                other.to_string()
            }
        };
        if length > 0 {
            self.path.push('.');
        }
        self.path.push_str(&name);
        let value = read(self);
        let reset = self.reset.take_if(|place| *place == self.path).is_some();
        self.path.truncate(length);
        let value = value?;
        if reset {
            return Ok(());
        }
        if !merge {
            map.insert(name, value);
            return Ok(());
        }
        let maps = match value {
            Value::Array(list) => list,
            value => vec![value],
        };
        let own = if self.dialect == Dialect::Stack { Map::new() } else { std::mem::take(map) };
        self.weigh(own.len() * NODE_WEIGHT)?;
        // earlier ones win, so they come last; with yaml.v2 they win over keys written before
        for value in maps.into_iter().rev().chain([Value::Object(own)]) {
            match value {
                Value::Object(other) => map.extend(other),
                _ => {
                    let why = "map merge requires map or sequence of maps as the value";
                    self.later(format!("yaml: {why}"));
                }
            }
        }
        Ok(())
    }
}
