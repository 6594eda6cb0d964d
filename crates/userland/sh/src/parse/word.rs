//! Words: quotes, parameters, substitutions.

use super::{Kind, ParseError, Parsed, Parser, is_meta, is_name, is_name_start};
use crate::syntax::{Command, List, Param, ParamOp, Part, RedirectKind, Word};
use crate::tool::misc::unescape;
use support::Rc;

impl Parser {
    /// One word, or `None` where no word starts.
    pub(super) fn word(&mut self) -> Parsed<Option<Word>> {
        let mut parts = Vec::new();
        if self.peek() == Some('~') && self.peek_at(1).is_none_or(|c| is_meta(c) || c == '/') {
            self.at += 1;
            parts.push(Part::Home);
        }
        while let Some(c) = self.peek() {
            if self.starts_process() {
                self.at += 2;
                parts.push(Part::Process { list: Rc::new(self.enclosed()?), reads: c == '>' });
                continue;
            }
            if is_meta(c) {
                break;
            }
            if self.kind == Kind::Bash
                && "?*+@!".contains(c)
                && self.peek_at(1) == Some('(')
                && self.peek_at(2) != Some(')')
            {
                self.at = self.closing(self.at + 1).ok_or(ParseError::Incomplete)? + 1;
                parts.push(Part::Refused(api::not_modelled(format!("{c}(…)")).into()));
                continue;
            }
            self.part(c, &mut parts)?;
        }
        Ok((!parts.is_empty()).then_some(Word(parts)))
    }

    pub(super) fn starts_process(&self) -> bool {
        (self.starts("<(") || self.starts(">(")) && !self.is_dash()
    }

    /// Commands up to and with `)`.
    fn enclosed(&mut self) -> Parsed<List> {
        let list = self.marking(|call| call.is_nested = true, |it| it.list(&[]))?;
        if self.eat(")") { Ok(list) } else { Err(self.unexpected()) }
    }

    /// One unquoted character or construct.
    pub(super) fn part(&mut self, c: char, parts: &mut Vec<Part>) -> Parsed<()> {
        match c {
            '\\' => {
                let next = self.peek_at(1);
                self.at += 2;
                match next {
                    Some('\n') => {}
                    Some(c) => parts.push(Part::Quoted(c.to_string())),
                    None => return Err(ParseError::Incomplete),
                }
            }
            '\'' => {
                self.at += 1;
                let text = self.until('\'')?;
                parts.push(Part::Quoted(text));
            }
            '"' => {
                self.at += 1;
                parts.push(Part::Quoted(String::new()));
                self.double_quoted(Some('"'), parts)?;
            }
            '$' if self.peek_at(1) == Some('\'') && !self.is_dash() => {
                self.at += 2;
                let text = self.ansi_quoted()?;
                parts.push(Part::Quoted(text));
            }
            // `$"…"` is a text to translate, and no translation is there
            '$' if self.kind == Kind::Bash && self.peek_at(1) == Some('"') => self.at += 1,
            '$' => self.dollar(false, parts)?,
            '`' => self.backticks(false, parts)?,
            c => {
                self.at += 1;
                push_text(parts, c, false);
            }
        }
        Ok(())
    }

    fn until(&mut self, end: char) -> Parsed<String> {
        let text: String = self.text.iter().skip(self.at).take_while(|c| **c != end).collect();
        self.at += text.chars().count() + 1;
        if self.at > self.text.len() { Err(self.open_quote()) } else { Ok(text) }
    }

    /// `$'…'`: C's escapes.
    fn ansi_quoted(&mut self) -> Parsed<String> {
        let mut out = String::new();
        loop {
            let c = self.peek().ok_or(ParseError::Incomplete)?;
            self.at += 1;
            match c {
                '\'' => return Ok(unescape(&out).0),
                '\\' => {
                    let c = self.peek().ok_or(ParseError::Incomplete)?;
                    self.at += 1;
                    if c != '\'' {
                        out.push('\\');
                    }
                    out.push(if c == 'E' { 'e' } else { c });
                }
                c => out.push(c),
            }
        }
    }

    /// Up to the closing quote, or to the text's end for here-documents.
    fn double_quoted(&mut self, end: Option<char>, parts: &mut Vec<Part>) -> Parsed<()> {
        loop {
            let Some(c) = self.peek() else {
                return if end.is_none() { Ok(()) } else { Err(self.open_quote()) };
            };
            match c {
                c if Some(c) == end => {
                    self.at += 1;
                    return Ok(());
                }
                '\\' => {
                    let next = self.peek_at(1);
                    self.at += 2;
                    match next {
                        Some('\n') => {}
                        Some(c @ ('$' | '`' | '\\')) => push_text(parts, c, true),
                        Some('"') if end.is_some() => push_text(parts, '"', true),
                        Some(c) => {
                            push_text(parts, '\\', true);
                            push_text(parts, c, true);
                        }
                        None if end.is_none() => push_text(parts, '\\', true),
                        None => return Err(ParseError::Incomplete),
                    }
                }
                '$' => self.dollar(true, parts)?,
                '`' => self.backticks(true, parts)?,
                c => {
                    self.at += 1;
                    push_text(parts, c, true);
                }
            }
        }
    }

    pub(super) fn dollar(&mut self, quoted: bool, parts: &mut Vec<Part>) -> Parsed<()> {
        self.at += 1;
        match self.peek() {
            Some('(') if self.starts_arithmetic() => {
                self.at += 2;
                let word = self.arithmetic()?;
                parts.push(Part::Arith { word, quoted });
            }
            Some('(') => {
                self.at += 1;
                let list = self.enclosed()?;
                let list = if self.is_dash() { list } else { read_file(list) };
                parts.push(Part::Command { list: Rc::new(list), quoted });
            }
            Some('{') => {
                self.at += 1;
                let part = self.braced(quoted)?;
                parts.push(part);
            }
            Some(c) if is_name_start(c) => {
                parts.push(plain(self.name(), quoted));
            }
            Some(c @ ('?' | '$' | '!' | '#' | '@' | '*' | '-' | '0'..='9')) => {
                self.at += 1;
                parts.push(plain(c.to_string(), quoted));
            }
            Some(_) | None => push_text(parts, '$', quoted),
        }
        Ok(())
    }

    fn backticks(&mut self, quoted: bool, parts: &mut Vec<Part>) -> Parsed<()> {
        self.at += 1;
        let mut inner = String::new();
        loop {
            let c = self.peek().ok_or(ParseError::Incomplete)?;
            self.at += 1;
            match c {
                '`' => break,
                '\\' if matches!(self.peek(), Some('`' | '\\' | '$')) => {
                    inner.extend(self.peek());
                    self.at += 1;
                }
                c => inner.push(c),
            }
        }
        parts.push(Part::Command { list: Rc::new(self.inner(&inner, Self::whole)?), quoted });
        Ok(())
    }

    /// Behind `((`, up to and with `))`.
    pub(super) fn arithmetic(&mut self) -> Parsed<Word> {
        self.deeper()?;
        let mut depth = 0_u32;
        let mut parts = vec![Part::Quoted(String::new())];
        loop {
            let c = self.peek().ok_or(ParseError::Incomplete)?;
            match c {
                ')' if depth == 0 && self.peek_at(1) == Some(')') => {
                    self.at += 2;
                    self.depth -= 1;
                    return Ok(Word(parts));
                }
                ')' if depth == 0 => return Err(self.unexpected()),
                '"' => self.at += 1,
                '$' => self.dollar(true, &mut parts)?,
                '`' => self.backticks(true, &mut parts)?,
                c => {
                    depth = match c {
                        '(' => depth + 1,
                        ')' => depth - 1,
                        _ => depth,
                    };
                    self.at += 1;
                    push_text(&mut parts, c, true);
                }
            }
        }
    }

    /// A here-document's body in which `$` and backticks still work.
    pub(super) fn document(&mut self) -> Parsed<Word> {
        let mut parts = vec![Part::Quoted(String::new())];
        self.double_quoted(None, &mut parts)?;
        Ok(Word(parts))
    }

    /// The word behind `=~`, in which parentheses and `|` are plain characters.
    pub(super) fn regular_expression(&mut self) -> Parsed<Word> {
        let (mut parts, mut open) = (Vec::new(), 0_u32);
        loop {
            let c = self.peek().ok_or(ParseError::Incomplete)?;
            match c {
                '(' => open += 1,
                ')' if open > 0 => open -= 1,
                c if is_meta(c) && c != '|' && open == 0 => return Ok(Word(parts)),
                _ => {}
            }
            self.part(c, &mut parts)?;
        }
    }

    pub(super) fn name(&mut self) -> String {
        let name: String = self.text.iter().skip(self.at).take_while(|c| is_name(**c)).collect();
        self.at += name.len();
        name
    }

    /// Whether `((` comes next and begins arithmetic, not two subshells as in `((a) | b)`.
    pub(super) fn starts_arithmetic(&self) -> bool {
        self.starts("((")
            && self.closing(self.at + 1).is_none_or(|at| self.text.get(at + 1) == Some(&')'))
    }

    /// Where the parenthesis that stands at `open` is closed.
    fn closing(&self, open: usize) -> Option<usize> {
        let mut depth = 0_u32;
        for (at, c) in self.text.iter().enumerate().skip(open) {
            match c {
                '(' => depth += 1,
                ')' if depth <= 1 => return Some(at),
                ')' => depth -= 1,
                _ => {}
            }
        }
        None
    }
}

fn plain(name: String, quoted: bool) -> Part {
    let param = Param { name, subscript: None, indirect: false, op: ParamOp::Plain };
    Part::Param { param: Box::new(param), quoted }
}

pub(super) fn push_text(parts: &mut Vec<Part>, c: char, quoted: bool) {
    match (parts.last_mut(), quoted) {
        (Some(Part::Text(text)), false) | (Some(Part::Quoted(text)), true) => text.push(c),
        (_, false) => parts.push(Part::Text(c.to_string())),
        (_, true) => parts.push(Part::Quoted(c.to_string())),
    }
}

/// `$(< file)` is `$(cat < file)`.
fn read_file(mut list: List) -> List {
    if let [item] = list.as_mut_slice()
        && let [(_, pipeline)] = item.pipelines.as_mut_slice()
        && let [command] = pipeline.commands.as_mut_slice()
        && let Command::Simple(simple) = Rc::make_mut(command)
        && simple.words.is_empty()
        && simple.assigns.is_empty()
        && matches!(simple.redirects.as_slice(), [one] if one.kind == RedirectKind::Read)
    {
        simple.words.push(Word::quoted("cat"));
    }
    list
}
