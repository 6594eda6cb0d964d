//! Scalars: plain, quoted and block ones, over one line or several.

use super::{Mark, Scan, Scanner, Token, is_blank, is_break, is_gap};

/// Spaces and line ends inside a scalar that is written over several lines.
#[derive(Default)]
struct Fold {
    broken: bool,
    blanks: String,
    first: String,
    more: String,
}

impl Fold {
    /// Puts the gap's characters into the value.
    fn join(&mut self, into: &mut String) {
        if self.broken {
            if !self.first.starts_with('\n') {
                into.push_str(&self.first);
            } else if self.more.is_empty() {
                into.push(' ');
            }
            into.push_str(&self.more);
        } else {
            into.push_str(&self.blanks);
        }
        *self = Self::default();
    }
}

impl Scanner {
    pub(super) fn fetch_plain(&mut self) -> Scan {
        self.save_key()?;
        self.key_allowed = false;
        let (mut mark, flow, indent) = (self.mark, self.in_flow(), self.indent + 1);
        let (mut value, mut fold) = (String::new(), Fold::default());
        let shallow = |column: usize| isize::try_from(column).is_ok_and(|column| column < indent);
        loop {
            let document = self.at_document_mark('-') || self.at_document_mark('.');
            if document || self.see(0) == '#' {
                break;
            }
            while !is_gap(self.see(0)) {
                let c = self.see(0);
                if (c == ':' && is_gap(self.see(1)))
                    || (flow && matches!(c, ',' | '?' | '[' | ']' | '{' | '}'))
                {
                    break;
                }
                fold.join(&mut value);
                self.read(&mut value);
                mark.end = self.mark.at;
            }
            if !is_blank(self.see(0)) && !is_break(self.see(0)) {
                break;
            }
            while is_blank(self.see(0)) || is_break(self.see(0)) {
                let indents = fold.broken && shallow(self.mark.column);
                if self.see(0) == '\t' && (indents || self.python.is_some()) {
                    return self.error("found a tab character that violates indentation");
                }
                self.read_gap(&mut fold);
            }
            if !flow && shallow(self.mark.column) {
                break;
            }
        }
        if fold.broken {
            self.key_allowed = true;
        }
        self.push(mark, Token::Scalar(value, true));
        Ok(())
    }

    /// One blank or line end between words.
    fn read_gap(&mut self, fold: &mut Fold) {
        if is_break(self.see(0)) {
            let into = if fold.broken { &mut fold.more } else { &mut fold.first };
            fold.broken = true;
            self.read_break(into);
        } else if fold.broken {
            self.step(1);
        } else {
            self.read(&mut fold.blanks);
        }
    }

    pub(super) fn fetch_quoted(&mut self, quote: char) -> Scan {
        self.save_key()?;
        self.key_allowed = false;
        let mark = self.mark;
        self.step(1);
        let mut value = String::new();
        loop {
            if self.at_document_mark('-') || self.at_document_mark('.') {
                return self.error("found unexpected document indicator");
            }
            if self.see(0) == '\0' {
                return self.error("found unexpected end of stream");
            }
            let mut fold = Fold::default();
            while !is_gap(self.see(0)) {
                match self.see(0) {
                    '\'' if quote == '\'' && self.see(1) == '\'' => {
                        value.push('\'');
                        self.step(2);
                    }
                    c if c == quote => break,
                    '\\' if quote == '"' && is_break(self.see(1)) => {
                        self.step(1);
                        self.read_break(&mut String::new());
                        fold.broken = true;
                        break;
                    }
                    '\\' if quote == '"' => value.push(self.escape()?),
                    _ => self.read(&mut value),
                }
            }
            if self.see(0) == quote {
                break;
            }
            while is_blank(self.see(0)) || is_break(self.see(0)) {
                self.read_gap(&mut fold);
            }
            if fold.broken && fold.first.is_empty() {
                // after `\` at a line's end nothing stands for it
                value.push_str(&fold.more);
            } else {
                fold.join(&mut value);
            }
        }
        self.step(1);
        self.push(Mark { end: self.mark.at, ..mark }, Token::Scalar(value, false));
        Ok(())
    }

    fn escape(&mut self) -> Scan<char> {
        let (c, digits) = match self.see(1) {
            '0' => ('\0', 0),
            'a' => ('\u{7}', 0),
            'b' => ('\u{8}', 0),
            't' | '\t' => ('\t', 0),
            'n' => ('\n', 0),
            'v' => ('\u{b}', 0),
            'f' => ('\u{c}', 0),
            'r' => ('\r', 0),
            'e' => ('\u{1b}', 0),
            c @ (' ' | '"' | '\'' | '\\') => (c, 0),
            'N' => ('\u{85}', 0),
            '_' => ('\u{a0}', 0),
            'L' => ('\u{2028}', 0),
            'P' => ('\u{2029}', 0),
            'x' => ('x', 2),
            'u' => ('u', 4),
            'U' => ('U', 8),
            _ => return self.error("found unknown escape character"),
        };
        self.step(2);
        if digits == 0 {
            return Ok(c);
        }
        let mut code = 0;
        for k in 0..digits {
            match self.see(k).to_digit(16) {
                Some(digit) => code = (code << 4) | digit,
                None => return self.error("did not find expected hexdecimal number"),
            }
        }
        match char::from_u32(code) {
            Some(c) => {
                self.step(digits);
                Ok(c)
            }
            None => self.error("found invalid Unicode character escape code"),
        }
    }

    pub(super) fn fetch_block_scalar(&mut self, literal: bool) -> Scan {
        self.remove_key()?;
        self.key_allowed = true;
        let mut mark = self.mark;
        self.step(1);
        let (mut chomping, mut increment) = (None, 0);
        for _ in 0..2 {
            match self.see(0) {
                c @ ('+' | '-') if chomping.is_none() => chomping = Some(c),
                '0' if increment == 0 => {
                    return self.error("found an indentation indicator equal to 0");
                }
                c @ '1'..='9' if increment == 0 => {
                    increment = c.to_digit(10).and_then(|n| isize::try_from(n).ok()).unwrap_or(0);
                }
                _ => break,
            }
            self.step(1);
        }
        while is_blank(self.see(0)) {
            self.step(1);
        }
        self.skip_comment();
        if !is_break(self.see(0)) && self.see(0) != '\0' {
            return self.error("did not find expected comment or line break");
        }
        mark.end = self.mark.at;
        self.read_break(&mut String::new());
        let mut indent = if increment > 0 { self.indent.max(0) + increment } else { 0 };
        let (mut value, mut last, mut more) = (String::new(), String::new(), String::new());
        self.block_breaks(&mut indent, &mut more)?;
        let mut was_blank = false;
        while usize::try_from(indent) == Ok(self.mark.column) && self.see(0) != '\0' {
            let blank = is_blank(self.see(0));
            if !literal && !was_blank && !blank && last.starts_with('\n') {
                if more.is_empty() {
                    value.push(' ');
                }
            } else {
                value.push_str(&last);
            }
            value.push_str(&more);
            last.clear();
            more.clear();
            was_blank = blank;
            while !is_break(self.see(0)) && self.see(0) != '\0' {
                self.read(&mut value);
            }
            mark.end = self.mark.at;
            self.read_break(&mut last);
            self.block_breaks(&mut indent, &mut more)?;
        }
        if chomping != Some('-') {
            value.push_str(&last);
        }
        if chomping == Some('+') {
            mark.end = mark.end.max(self.mark.at - self.mark.column);
            value.push_str(&more);
        }
        self.push(mark, Token::Scalar(value, false));
        Ok(())
    }

    /// Blank lines of a block scalar; the first line with text sets an unset indentation.
    fn block_breaks(&mut self, indent: &mut isize, breaks: &mut String) -> Scan {
        let mut deepest = 0;
        loop {
            let column = |scanner: &Self| isize::try_from(scanner.mark.column).unwrap_or(0);
            while (*indent == 0 || column(self) < *indent) && self.see(0) == ' ' {
                self.step(1);
            }
            deepest = deepest.max(column(self));
            if (*indent == 0 || column(self) < *indent) && self.see(0) == '\t' {
                return self.error("found a tab character where an indentation space is expected");
            }
            if !is_break(self.see(0)) {
                break;
            }
            self.read_break(breaks);
        }
        if *indent == 0 {
            *indent = deepest.max(self.indent + 1).max(1);
        }
        Ok(())
    }
}
