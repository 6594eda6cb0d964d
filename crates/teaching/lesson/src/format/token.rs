//! Cuts a line of a `check` block into tokens, each with its column.

use crate::checks::reference::parse_reference;

use super::diagnostic::Findings;
use crate::Position;
use crate::checks::condition::{Cmp, Reference};
use locale::{say, text};
use std::ops::Range;

/// A token of a line with the column it starts at (0-based, in characters).
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Token {
    Word(String),
    Text(String),
    Ref(Reference),
    Cmp(Cmp),
    Equals,
    Open,
    Close,
    Comma,
}

pub(crate) type Tokens = Vec<(u32, Token)>;

/// An error inside one line.
#[derive(Debug)]
pub(crate) struct Slip {
    /// Counted from 0, in characters.
    pub(crate) column: u32,
    pub(crate) code: &'static str,
    pub(crate) message: String,
    pub(crate) fix: Fix,
}

/// The way out of a [`Slip`].
#[derive(Debug)]
pub(crate) enum Fix {
    /// The word at the slip's column may be a misspelling. `otherwise` is the advice if it is not.
    Meant { word: String, otherwise: String },
    /// Any other advice; it may be empty.
    Advice(String),
}

/// A suggestion is dropped if its line needs more corrections than this.
const MAX_CORRECTIONS: usize = 3;

impl Fix {
    pub(crate) fn meant(word: Option<impl Into<String>>, otherwise: String) -> Self {
        match word {
            Some(word) => Self::Meant { word: word.into(), otherwise },
            None => Self::Advice(otherwise),
        }
    }
}

impl Slip {
    /// Keeps a suggested word only if `read` accepts the line with it. Further misspellings in the
    /// line are corrected for that test too.
    pub(crate) fn verified(self, text: &str, read: &dyn Fn(&str) -> Result<(), Self>) -> Self {
        let mut line = self.corrected(text);
        for _ in 0..MAX_CORRECTIONS {
            let Some(text) = line else { break };
            let Err(next) = read(&text) else { return self };
            line = next.corrected(&text);
        }
        let (Fix::Meant { otherwise: advice, .. } | Fix::Advice(advice)) = self.fix;
        Self { fix: Fix::Advice(advice), ..self }
    }

    fn corrected(&self, text: &str) -> Option<String> {
        let Fix::Meant { word, .. } = &self.fix else { return None };
        let (start, _) = text.char_indices().nth(self.column as usize)?;
        let rest = text[start..].trim_start_matches(is_in_word);
        Some([&text[..start], word, rest].concat())
    }

    /// A line that the grammar does not allow.
    pub(crate) fn syntax(column: u32, message: String, help: String) -> Self {
        Self { column, code: "E103", message, fix: Fix::Advice(help) }
    }

    /// Notes the slip as an error. `start` is where the text that was read begins.
    pub(crate) fn report(self, start: Position, found: &mut Findings) {
        let help = match self.fix {
            Fix::Meant { word, .. } => say!("finding.did-you-mean", meant = word),
            Fix::Advice(help) => help,
        };
        let place = Position { column: start.column + self.column, ..start };
        found.error(place, self.code, self.message, help);
    }
}

const SPECIAL: &str = "\"[]{}=<>~!,";

fn is_in_word(c: char) -> bool {
    !c.is_whitespace() && !SPECIAL.contains(c)
}

pub(crate) fn tokens(text: &str) -> Result<Tokens, Slip> {
    let chars: Vec<char> = text.chars().collect();
    let mut out = Vec::new();
    let mut at = 0;
    while let Some(&c) = chars.get(at) {
        let column = u32::try_from(at).unwrap_or(u32::MAX);
        let next = chars.get(at + 1).copied();
        let (token, used) = match (c, next) {
            (c, _) if c.is_whitespace() => {
                at += 1;
                continue;
            }
            ('"', _) => quoted(&chars, at)?,
            ('{', _) => reference(&chars, at)?,
            ('[', _) => (Token::Open, 1),
            (']', _) => (Token::Close, 1),
            (',', _) => (Token::Comma, 1),
            ('=', Some('=')) => (Token::Cmp(Cmp::Eq), 2),
            ('!', Some('=')) => (Token::Cmp(Cmp::Ne), 2),
            ('<', Some('=')) => (Token::Cmp(Cmp::Le), 2),
            ('>', Some('=')) => (Token::Cmp(Cmp::Ge), 2),
            ('<', _) => (Token::Cmp(Cmp::Lt), 1),
            ('>', _) => (Token::Cmp(Cmp::Gt), 1),
            ('~', _) => (Token::Cmp(Cmp::Glob), 1),
            ('=', _) => (Token::Equals, 1),
            (c, _) if SPECIAL.contains(c) => {
                return Err(Slip::syntax(
                    column,
                    say!("finding.check.stray-sign", sign = c),
                    say!("finding.check.stray-sign.help"),
                ));
            }
            _ => {
                let word: String = chars.iter().skip(at).take_while(|c| is_in_word(**c)).collect();
                let used = word.chars().count();
                (Token::Word(word), used)
            }
        };
        out.push((column, token));
        at += used;
    }
    Ok(out)
}

/// The bytes of each token of a line. A line that cannot be cut into tokens has none.
#[must_use]
pub fn spans(text: &str) -> Vec<Range<usize>> {
    let bytes: Vec<usize> = text.char_indices().map(|(byte, _)| byte).collect();
    let mut spans = Vec::new();
    let mut rest = text;
    for (column, _) in tokens(text).unwrap_or_default().iter().rev() {
        let start = bytes[*column as usize];
        spans.push(start..rest.trim_end().len());
        (rest, _) = rest.split_at(start);
    }
    spans.reverse();
    spans
}

fn quoted(chars: &[char], start: usize) -> Result<(Token, usize), Slip> {
    let mut text = String::new();
    let mut at = start + 1;
    while let Some(&c) = chars.get(at) {
        match (c, chars.get(at + 1)) {
            ('\\', Some(&n @ ('"' | '\\'))) => {
                text.push(n);
                at += 2;
            }
            ('"', _) => return Ok((Token::Text(text), at + 1 - start)),
            _ => {
                text.push(c);
                at += 1;
            }
        }
    }
    let column = u32::try_from(start).unwrap_or(u32::MAX);
    Err(Slip::syntax(
        column,
        say!("finding.check.open-quote"),
        say!("finding.check.open-quote.help"),
    ))
}

fn reference(chars: &[char], start: usize) -> Result<(Token, usize), Slip> {
    let inner: String = chars.iter().skip(start + 1).take_while(|c| **c != '}').collect();
    let used = inner.chars().count() + 2;
    let closed = chars.get(start + used - 1) == Some(&'}');
    match parse_reference(&inner).filter(|_| closed) {
        Some(reference) => Ok((Token::Ref(reference), used)),
        None => {
            let column = u32::try_from(start).unwrap_or(u32::MAX);
            let help = say!("finding.check.reference-forms", variable = any_variable());
            Err(Slip::syntax(column, say!("finding.check.bad-reference"), help))
        }
    }
}

/// A reference that stands for any variable in an example.
pub(crate) fn any_variable() -> String {
    format!("{{{}}}", text!("finding.check.any-variable"))
}
