//! Simple commands: assignments, words, redirections and here-documents.

use super::{Kind, ParseError, Parsed, Parser, is_name, is_name_start};
use crate::syntax::{Assign, Command, Part, Redirect, RedirectKind, Simple, Word};

impl Parser {
    pub(super) fn simple(&mut self) -> Parsed<Command> {
        let (mut simple, call) = (Simple::default(), self.begin_call());
        loop {
            self.blanks();
            if let Some(redirect) = self.redirect()? {
                self.note_redirect(call, &redirect);
                simple.redirects.push(redirect);
                continue;
            }
            if simple.words.is_empty()
                && let Some(assign) = self.assignment()?
            {
                simple.assigns.push(assign);
                continue;
            }
            if simple.declares()
                && self.assignment_ahead().is_some_and(|value| self.peek_at(value) == Some('('))
                && let Some(assign) = self.assignment()?
            {
                simple.words.push(Word::quoted(assign.name.as_str()));
                simple.declared.push(assign);
                continue;
            }
            let start = self.at;
            let Some(word) = self.word()? else { break };
            let span = start..self.at;
            self.blanks();
            if self.peek() == Some('(') && simple.words.is_empty() && simple.assigns.is_empty() {
                let name = word.plain().map(str::to_owned);
                self.at += 1;
                self.blanks();
                return match name {
                    Some(name) if self.eat(")") => self.function(name),
                    _ => Err(self.unexpected()),
                };
            }
            self.note_word(call, &word, span);
            simple.words.extend(self.with_braces(word));
        }
        if simple == Simple::default() || self.peek() == Some('(') {
            return Err(self.unexpected());
        }
        Ok(Command::Simple(simple))
    }

    /// How far it is to the value, if `NAME=`, `NAME+=` or `NAME[…]=` comes next.
    fn assignment_ahead(&self) -> Option<usize> {
        self.peek().filter(|c| is_name_start(*c))?;
        let name = self.text.iter().skip(self.at).take_while(|c| is_name(**c)).count();
        let mut ahead = self.behind_subscript(name).unwrap_or(name);
        ahead += usize::from(self.peek_at(ahead) == Some('+') && !self.is_dash());
        (self.peek_at(ahead) == Some('=')).then_some(ahead + 1)
    }

    /// How far it is to the end of the `[…]` that begins so far ahead, if one does.
    fn behind_subscript(&self, from: usize) -> Option<usize> {
        /// A search for the end must not read the rest of the text for each word.
        const LONGEST: usize = 1_024;
        if self.kind != Kind::Bash || self.peek_at(from) != Some('[') {
            return None;
        }
        let mut depth = 0_u32;
        for ahead in from..from + LONGEST {
            match self.peek_at(ahead)? {
                '[' => depth += 1,
                ']' if depth == 1 => return Some(ahead + 1),
                ']' => depth -= 1,
                _ => {}
            }
        }
        None
    }

    fn assignment(&mut self) -> Parsed<Option<Assign>> {
        if self.assignment_ahead().is_none() {
            return Ok(None);
        }
        let name = self.name();
        let subscript = self.subscript()?;
        let append = self.eat("+");
        if !self.eat("=") {
            return Err(self.unexpected());
        }
        let list = self.kind == Kind::Bash && subscript.is_none() && self.eat("(");
        let values = if list {
            self.elements()?
        } else {
            vec![(subscript, self.word()?.unwrap_or_default())]
        };
        Ok(Some(Assign { name, append, list, values }))
    }

    /// Behind `NAME=(`, up to and with `)`.
    fn elements(&mut self) -> Parsed<Vec<(Option<Word>, Word)>> {
        let mut elements = Vec::new();
        loop {
            self.lines();
            if self.eat(")") {
                return Ok(elements);
            }
            if self.behind_subscript(0).is_some_and(|end| self.peek_at(end) == Some('=')) {
                let subscript = self.subscript()?;
                self.eat("=");
                elements.push((subscript, self.word()?.unwrap_or_default()));
            } else {
                let word = self.word()?.ok_or_else(|| self.unexpected())?;
                let words = self.with_braces(word);
                elements.extend(words.into_iter().map(|word| (None, word)));
            }
        }
    }

    pub(super) fn redirect(&mut self) -> Parsed<Option<Redirect>> {
        let digits = self.text.iter().skip(self.at).take_while(|c| c.is_ascii_digit());
        let digits: String = digits.collect();
        let skip = digits.len();
        // For dash, `&>` sends the command to the background and then empties the file.
        let both = self.starts("&>") && !self.is_dash();
        if !both && !matches!(self.peek_at(skip), Some('<' | '>')) || self.starts_process() {
            return Ok(None);
        }
        self.at += skip;
        let (kind, standard) = if self.eat("&>>") {
            (RedirectKind::Append, None)
        } else if self.eat("&>") {
            (RedirectKind::Write, None)
        } else if self.starts("<<<") && !self.is_dash() {
            self.at += 3;
            self.blanks();
            let mut target = self.word()?.ok_or_else(|| self.unexpected())?;
            target.0.push(Part::Quoted("\n".into()));
            return Ok(Some(Redirect { fd: Some(0), kind: RedirectKind::Text, target }));
        } else if self.eat("<<") {
            return self.here_document().map(Some);
        } else if self.eat(">>") {
            (RedirectKind::Append, Some(1))
        } else if self.eat(">&") {
            (RedirectKind::Duplicate, Some(1))
        } else if self.eat("<&") {
            (RedirectKind::Duplicate, Some(0))
        } else if self.eat("<>") {
            self.blanks();
            self.word()?.ok_or_else(|| ParseError::Unexpected("newline".into()))?;
            let target = Word(vec![Part::Refused(api::not_modelled("<>").into())]);
            return Ok(Some(Redirect { fd: Some(0), kind: RedirectKind::Read, target }));
        } else if self.eat("<") {
            (RedirectKind::Read, Some(0))
        } else {
            self.at += 1;
            self.eat("|");
            (RedirectKind::Write, Some(1))
        };
        let fd = if skip == 0 { standard } else { Some(digits.parse().unwrap_or(u8::MAX)) };
        let fd = if standard.is_none() { None } else { fd };
        self.blanks();
        if self.peek().is_none() {
            return Err(ParseError::Unexpected("newline".into()));
        }
        let target = self.word()?.ok_or_else(|| self.unexpected())?;
        // `>& file` is bash's older spelling of `&> file`
        let number =
            target.plain().is_some_and(|t| t == "-" || t.chars().all(|c| c.is_ascii_digit()));
        if kind == RedirectKind::Duplicate && standard == Some(1) && !number {
            if self.is_dash() && target.plain().is_some() {
                return Err(ParseError::Bad("fd number"));
            }
            return Ok(Some(Redirect { fd: None, kind: RedirectKind::Write, target }));
        }
        Ok(Some(Redirect { fd, kind, target }))
    }

    fn here_document(&mut self) -> Parsed<Redirect> {
        let strip = self.eat("-");
        self.blanks();
        let word = self.word()?.ok_or_else(|| self.unexpected())?;
        let literal = word.0.iter().any(|part| matches!(part, Part::Quoted(_)));
        let delimiter: String = word
            .0
            .iter()
            .map(|part| match part {
                Part::Text(t) | Part::Quoted(t) => t.as_str(),
                Part::Home => "~",
                Part::Param { .. }
                | Part::Command { .. }
                | Part::Process { .. }
                | Part::Arith { .. }
                | Part::Refused(_)
                | Part::Remark(_) => "",
            })
            .collect();
        let start = self.line_end().ok_or(ParseError::Incomplete)?;
        let mut at = self.skips.get(&start).copied().unwrap_or(start);
        let mut body = String::new();
        loop {
            if at >= self.text.len() {
                return Err(ParseError::Incomplete);
            }
            let line: String = self.text.iter().skip(at).take_while(|c| **c != '\n').collect();
            at += line.chars().count() + 1;
            let line = if strip { line.trim_start_matches('\t') } else { &line };
            if line == delimiter {
                break;
            }
            body.push_str(line);
            body.push('\n');
        }
        self.skips.insert(start, at.min(self.text.len()));
        let target = if literal { Word::quoted(body) } else { self.inner(&body, Self::document)? };
        Ok(Redirect { fd: Some(0), kind: RedirectKind::Text, target })
    }

    /// Behind the end of this line, quotes respected.
    fn line_end(&self) -> Option<usize> {
        let mut quote = None;
        let mut at = self.at;
        while let Some(c) = self.text.get(at) {
            match (quote, c) {
                (None, '\n') => return Some(at + 1),
                (None, '\'' | '"') => quote = Some(*c),
                (None | Some('"'), '\\') => at += 1,
                (Some(open), c) if open == *c => quote = None,
                _ => {}
            }
            at += 1;
        }
        None
    }
}
