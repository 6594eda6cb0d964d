//! YAML's tokens, by libyaml's rules as Docker's reader (yaml.v2) has them.
//!
//! A general YAML crate words its errors in its own way and reads YAML 1.2; Docker reads 1.1, and
//! "mapping values are not allowed in this context" is what students of indentation know. Tokens
//! are made only when asked for: of two mistakes the first one the parser meets is told.

mod scalar;

use super::Dialect;
use api::Complaint;
use std::collections::VecDeque;

/// A place in the text: characters from its start, lines and columns from 0.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Mark {
    pub(super) at: usize,
    /// Where the scalar, anchor, alias or tag ends that begins here; 0 for other places.
    pub(super) end: usize,
    pub(super) line: usize,
    pub(super) column: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Token {
    Version(bool),
    TagDirective(String, String),
    DocumentStart,
    DocumentEnd,
    StreamEnd,
    BlockSequence,
    BlockMapping,
    BlockEnd,
    FlowSequence,
    FlowSequenceEnd,
    FlowMapping,
    FlowMappingEnd,
    BlockEntry,
    FlowEntry,
    Key,
    Value,
    Alias(String),
    Anchor(String),
    /// Handle and suffix.
    Tag(String, String),
    /// Text, and whether it stood without quotes.
    Scalar(String, bool),
}

/// A place where a key without `?` may have begun.
#[derive(Clone, Copy, Debug, Default)]
struct SimpleKey {
    possible: bool,
    required: bool,
    token: usize,
    mark: Mark,
}

/// How deep collections may be nested; Docker stops at 10000.
pub(super) const MAX_DEPTH: usize = 200;

/// The lab's words for collections that are nested deeper.
pub(super) fn too_deep() -> Complaint {
    api::not_modelled(api::note!("note.compose.deep", most = MAX_DEPTH)).into()
}

/// The scanner of one text.
#[derive(Debug)]
pub(super) struct Scanner {
    text: Vec<char>,
    mark: Mark,
    tokens: VecDeque<(Mark, Token)>,
    /// Tokens taken so far.
    taken: usize,
    indent: isize,
    indents: Vec<isize>,
    /// One for the block context and one more for each open bracket.
    keys: Vec<SimpleKey>,
    key_allowed: bool,
    /// Where the token that is being read began.
    begun: Mark,
    /// The name of the file, if PyYAML is the reader: it names the file in its errors.
    pub(super) python: Option<String>,
    dialect: Dialect,
}

const NO_COLON: &str = "could not find expected ':'";

type Scan<T = ()> = Result<T, Complaint>;

const fn is_break(c: char) -> bool {
    matches!(c, '\r' | '\n' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

const fn is_blank(c: char) -> bool {
    matches!(c, ' ' | '\t')
}

/// A blank, a line's end or the text's end.
const fn is_gap(c: char) -> bool {
    is_blank(c) || is_break(c) || c == '\0'
}

const fn is_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-')
}

impl Scanner {
    pub(super) fn new(text: &str, dialect: Dialect, file: &str) -> Self {
        Self {
            text: text.chars().collect(),
            mark: Mark::default(),
            tokens: VecDeque::new(),
            taken: 0,
            indent: -1,
            indents: Vec::new(),
            keys: vec![SimpleKey::default()],
            key_allowed: true,
            begun: Mark::default(),
            python: (dialect == Dialect::Python).then(|| file.to_owned()),
            dialect,
        }
    }

    /// The next token and where it begins, which stays the next one.
    pub(super) fn peek(&mut self) -> Scan<(Mark, &Token)> {
        loop {
            let next = self.taken;
            let key = self.keys.iter().position(|key| key.possible && key.token == next);
            let wanted = match key {
                _ if self.tokens.is_empty() || self.looks_ahead() => true,
                Some(at) => self.key_is_valid(at)?,
                None => false,
            };
            if !wanted {
                break;
            }
            self.fetch()?;
        }
        match self.tokens.front() {
            Some((mark, token)) => Ok((*mark, token)),
            None => Ok((self.mark, &Token::StreamEnd)),
        }
    }

    /// Whether yaml.v3 reads on: it keeps two tokens ahead, so their mistakes are told first.
    fn looks_ahead(&self) -> bool {
        self.dialect == Dialect::Stack29
            && self.tokens.len() <= 2
            && !matches!(self.tokens.back(), Some((_, Token::StreamEnd)))
    }

    /// Takes the token last seen.
    pub(super) fn skip(&mut self) -> Option<Token> {
        if matches!(self.tokens.front(), None | Some((_, Token::StreamEnd))) {
            return None;
        }
        self.taken += 1;
        self.tokens.pop_front().map(|(_, token)| token)
    }

    fn error<T>(&self, problem: &str) -> Scan<T> {
        let key = self.keys.first().map_or(self.begun, |key| key.mark);
        if let Some(file) = &self.python {
            let marks = [key, self.begun, self.mark];
            return Err(super::pyyaml::of_scanner(file, problem, marks, self.see(0)).into());
        }
        if self.dialect == Dialect::Plugin5 {
            return Err(super::v4::of_scanner(problem, [key, self.begun, self.mark]).into());
        }
        let began = if problem == NO_COLON { key.line } else { self.begun.line };
        match if self.dialect == Dialect::Stack29 && began > 0 { began } else { self.mark.line } {
            0 => Err(format!("yaml: {problem}").into()),
            line => Err(format!("yaml: line {}: {problem}", line + 1).into()),
        }
    }

    fn see(&self, ahead: usize) -> char {
        self.text.get(self.mark.at + ahead).copied().unwrap_or('\0')
    }

    fn step(&mut self, count: usize) {
        self.mark.at += count;
        self.mark.column += count;
    }

    fn read(&mut self, into: &mut String) {
        into.push(self.see(0));
        self.step(1);
    }

    /// Over a line's end, which counts as `\n` (but for Unicode's own separators).
    fn read_break(&mut self, into: &mut String) {
        let c = self.see(0);
        if !is_break(c) {
            return;
        }
        into.push(if matches!(c, '\u{2028}' | '\u{2029}') { c } else { '\n' });
        self.mark.at += if c == '\r' && self.see(1) == '\n' { 2 } else { 1 };
        self.mark.line += 1;
        self.mark.column = 0;
    }

    const fn in_flow(&self) -> bool {
        self.keys.len() > 1
    }

    fn push(&mut self, mark: Mark, token: Token) {
        self.tokens.push_back((mark, token));
    }

    fn key_is_valid(&mut self, at: usize) -> Scan<bool> {
        let now = self.mark;
        let Some(key) = self.keys.get_mut(at) else { return Ok(false) };
        if key.possible && (key.mark.line < now.line || key.mark.at + 1024 < now.at) {
            if key.required {
                return self.error(NO_COLON);
            }
            key.possible = false;
        }
        Ok(self.keys.get(at).is_some_and(|key| key.possible))
    }

    fn save_key(&mut self) -> Scan {
        if !self.key_allowed {
            return Ok(());
        }
        let required = !self.in_flow() && usize::try_from(self.indent) == Ok(self.mark.column);
        self.remove_key()?;
        let token = self.taken + self.tokens.len();
        if let Some(last) = self.keys.last_mut() {
            *last = SimpleKey { possible: true, required, token, mark: self.mark };
        }
        Ok(())
    }

    fn remove_key(&mut self) -> Scan {
        let Some(last) = self.keys.last_mut() else { return Ok(()) };
        if last.possible && last.required {
            return self.error(NO_COLON);
        }
        last.possible = false;
        Ok(())
    }

    /// Opens a block collection if the column is deeper than the present one.
    fn roll(&mut self, mark: Mark, number: Option<usize>, token: Token) -> Scan {
        let column = isize::try_from(mark.column).unwrap_or(isize::MAX);
        if self.in_flow() || self.indent >= column {
            return Ok(());
        }
        self.indents.push(self.indent);
        self.indent = column;
        if self.indents.len() > MAX_DEPTH {
            return Err(too_deep());
        }
        match number {
            Some(number) => {
                let at = number.saturating_sub(self.taken).min(self.tokens.len());
                self.tokens.insert(at, (mark, token));
            }
            None => self.push(mark, token),
        }
        Ok(())
    }

    fn unroll(&mut self, column: isize) {
        while !self.in_flow() && self.indent > column {
            self.push(self.mark, Token::BlockEnd);
            self.indent = self.indents.pop().unwrap_or(-1);
        }
    }

    fn skip_gaps(&mut self) {
        let mut ignored = String::new();
        loop {
            let tabs = self.python.is_none() && (self.in_flow() || !self.key_allowed);
            while self.see(0) == ' ' || (tabs && self.see(0) == '\t') {
                self.step(1);
            }
            self.skip_comment();
            if !is_break(self.see(0)) {
                return;
            }
            self.read_break(&mut ignored);
            if !self.in_flow() {
                self.key_allowed = true;
            }
        }
    }

    fn skip_comment(&mut self) {
        if self.see(0) == '#' {
            while !is_break(self.see(0)) && self.see(0) != '\0' {
                self.step(1);
            }
        }
    }

    /// `---` or `...` alone at a line's start.
    fn at_document_mark(&self, c: char) -> bool {
        self.mark.column == 0 && (0..3).all(|k| self.see(k) == c) && is_gap(self.see(3))
    }

    fn fetch(&mut self) -> Scan {
        self.skip_gaps();
        self.begun = self.mark;
        self.unroll(isize::try_from(self.mark.column).unwrap_or(isize::MAX));
        let (c, gap, flow) = (self.see(0), is_gap(self.see(1)), self.in_flow());
        match c {
            '\0' => self.fetch_end(),
            '%' if self.mark.column == 0 => self.fetch_directive(),
            '-' if self.at_document_mark('-') => self.fetch_document_mark(Token::DocumentStart),
            '.' if self.at_document_mark('.') => self.fetch_document_mark(Token::DocumentEnd),
            '[' => self.fetch_open(Token::FlowSequence),
            '{' => self.fetch_open(Token::FlowMapping),
            ']' => self.fetch_close(Token::FlowSequenceEnd),
            '}' => self.fetch_close(Token::FlowMappingEnd),
            ',' => self.fetch_indicator(Token::FlowEntry, true),
            '-' if gap => self.fetch_block(Token::BlockEntry),
            '?' if flow || gap => self.fetch_block(Token::Key),
            ':' if flow || gap => self.fetch_value(),
            '*' | '&' => self.fetch_anchor(c == '&'),
            '!' => self.fetch_tag(),
            '|' | '>' if !flow => self.fetch_block_scalar(c == '|'),
            '\'' | '"' => self.fetch_quoted(c),
            '#' | '|' | '>' | '%' | '@' | '`' | '\t' => {
                self.error("found character that cannot start any token")
            }
            _ => self.fetch_plain(),
        }
    }

    fn fetch_end(&mut self) -> Scan {
        if self.mark.column != 0 {
            self.mark.column = 0;
            self.mark.line += 1;
        }
        self.unroll(-1);
        self.remove_key()?;
        self.key_allowed = false;
        self.push(self.mark, Token::StreamEnd);
        Ok(())
    }

    fn fetch_document_mark(&mut self, token: Token) -> Scan {
        self.unroll(-1);
        self.remove_key()?;
        self.key_allowed = false;
        self.push(self.mark, token);
        self.step(3);
        Ok(())
    }

    /// `%YAML 1.1`, `%TAG ! prefix`.
    fn fetch_directive(&mut self) -> Scan {
        self.unroll(-1);
        self.remove_key()?;
        self.key_allowed = false;
        let mark = self.mark;
        self.step(1);
        let mut line = String::new();
        while !is_break(self.see(0)) && self.see(0) != '\0' {
            self.read(&mut line);
        }
        let mut words = line.split([' ', '\t']).filter(|word| !word.is_empty());
        let token = match (words.next(), words.next(), words.next()) {
            (Some("YAML"), Some(version), None) => Token::Version(version == "1.1"),
            (Some("TAG"), Some(handle), Some(prefix)) => {
                Token::TagDirective(handle.to_owned(), prefix.to_owned())
            }
            (None, ..) => return self.error("could not find expected directive name"),
            _ => return self.error("found unknown directive name"),
        };
        self.push(mark, token);
        Ok(())
    }

    fn fetch_open(&mut self, token: Token) -> Scan {
        self.save_key()?;
        self.keys.push(SimpleKey::default());
        if self.keys.len() > MAX_DEPTH {
            return Err(too_deep());
        }
        self.key_allowed = true;
        self.push(self.mark, token);
        self.step(1);
        Ok(())
    }

    fn fetch_close(&mut self, token: Token) -> Scan {
        self.remove_key()?;
        if self.in_flow() {
            self.keys.pop();
        }
        self.key_allowed = false;
        self.push(self.mark, token);
        self.step(1);
        Ok(())
    }

    fn fetch_indicator(&mut self, token: Token, key_allowed: bool) -> Scan {
        self.remove_key()?;
        self.key_allowed = key_allowed;
        self.push(self.mark, token);
        self.step(1);
        Ok(())
    }

    /// `- ` and `? `.
    fn fetch_block(&mut self, token: Token) -> Scan {
        let entry = token == Token::BlockEntry;
        let flow = self.in_flow();
        if !flow && !self.key_allowed {
            return self.error(match entry {
                true => "block sequence entries are not allowed in this context",
                false => "mapping keys are not allowed in this context",
            });
        }
        let start = if entry { Token::BlockSequence } else { Token::BlockMapping };
        self.roll(self.mark, None, start)?;
        self.fetch_indicator(token, entry || !flow)
    }

    fn fetch_value(&mut self) -> Scan {
        let last = self.keys.len().saturating_sub(1);
        if self.key_is_valid(last)? {
            let key = self.keys.get(last).copied().unwrap_or_default();
            let at = key.token.saturating_sub(self.taken).min(self.tokens.len());
            self.tokens.insert(at, (key.mark, Token::Key));
            self.roll(key.mark, Some(key.token), Token::BlockMapping)?;
            if let Some(key) = self.keys.last_mut() {
                key.possible = false;
            }
            self.key_allowed = false;
        } else {
            let flow = self.in_flow();
            if !flow && !self.key_allowed {
                return self.error("mapping values are not allowed in this context");
            }
            self.roll(self.mark, None, Token::BlockMapping)?;
            self.key_allowed = !flow;
        }
        self.push(self.mark, Token::Value);
        self.step(1);
        Ok(())
    }

    fn fetch_anchor(&mut self, anchor: bool) -> Scan {
        self.save_key()?;
        self.key_allowed = false;
        let mark = self.mark;
        self.step(1);
        let mut name = String::new();
        while is_word(self.see(0)) {
            self.read(&mut name);
        }
        let ends = |c| is_gap(c) || matches!(c, '?' | ':' | ',' | ']' | '}' | '%' | '@' | '`');
        if name.is_empty() || !ends(self.see(0)) {
            return self.error("did not find expected alphabetic or numeric character");
        }
        let mark = Mark { end: self.mark.at, ..mark };
        self.push(mark, if anchor { Token::Anchor(name) } else { Token::Alias(name) });
        Ok(())
    }

    /// `!name`, `!!name`, `!handle!name`, `!<uri>`.
    fn fetch_tag(&mut self) -> Scan {
        self.save_key()?;
        self.key_allowed = false;
        let mark = self.mark;
        self.step(1);
        let (mut handle, mut suffix) = ("!".to_owned(), String::new());
        let exact = self.see(0) == '<';
        if exact {
            self.step(1);
            handle.clear();
        }
        let uri = |c: char| is_word(c) || ";/?:@&=+$,.~*'()[]%".contains(c);
        while uri(self.see(0)) || self.see(0) == '!' {
            if self.see(0) == '!' && handle == "!" && suffix.chars().all(is_word) {
                handle = format!("!{suffix}!");
                suffix.clear();
                self.step(1);
            } else {
                self.read(&mut suffix);
            }
        }
        if suffix.is_empty() {
            if handle != "!" {
                return self.error("did not find expected tag URI");
            }
            std::mem::swap(&mut handle, &mut suffix);
        }
        if exact {
            if self.see(0) != '>' {
                return self.error("did not find the expected '>'");
            }
            self.step(1);
        }
        if !is_gap(self.see(0)) {
            return self.error("did not find expected whitespace or line break");
        }
        self.push(Mark { end: self.mark.at, ..mark }, Token::Tag(handle, suffix));
        Ok(())
    }
}
