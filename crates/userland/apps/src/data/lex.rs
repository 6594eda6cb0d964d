//! The tokens of SQL, and of the JavaScript that people type at mongo's shell.

use super::Kind;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Class {
    Word,
    /// A name in quotes.
    Name,
    Text,
    Number,
    Sign,
    /// A quote or a comment that does not close.
    Open,
}

#[derive(Clone)]
pub(super) struct Token {
    pub(super) class: Class,
    /// Without its quotes and escapes.
    pub(super) text: String,
    /// Where it begins and ends in its source.
    pub(super) from: usize,
    pub(super) to: usize,
}

impl Token {
    /// Whether it is that word, in any case, or that sign.
    pub(super) fn is(&self, text: &str) -> bool {
        matches!(self.class, Class::Word | Class::Sign) && self.text.eq_ignore_ascii_case(text)
    }

    /// How it changes the depth of brackets.
    pub(super) fn nesting(&self) -> i32 {
        let is_any = |signs: [&str; 3]| i32::from(signs.iter().any(|sign| self.is(sign)));
        is_any(["(", "[", "{"]) - is_any([")", "]", "}"])
    }
}

pub(super) fn tokens(source: &str, kind: Kind) -> impl Iterator<Item = Token> {
    let mut at = 0;
    std::iter::from_fn(move || token(source, at, kind).inspect(|token| at = token.to))
}

fn token(source: &str, at: usize, kind: Kind) -> Option<Token> {
    let mut rest = source[at..].trim_start();
    let line_comment = if kind == Kind::Mongo { "//" } else { "--" };
    loop {
        // For mysql `1--1` is a difference.
        let is_difference = kind == Kind::Mysql
            && rest.len() == source.len() - at
            && at > 0
            && rest.get(2..).is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()));
        let end = if rest.starts_with(line_comment) && !is_difference
            || kind == Kind::Mysql && rest.starts_with('#')
        {
            rest.find('\n')?
        } else if let Some(end) = rest.strip_prefix("/*").and_then(|rest| rest.find("*/")) {
            end + 4
        } else {
            break;
        };
        rest = rest[end..].trim_start();
    }
    let first = rest.chars().next()?;
    let is_letter = |c: char| c.is_alphanumeric() || matches!(c, '_' | '$');
    let span = |fits: &dyn Fn(char) -> bool| rest.find(|c| !fits(c)).unwrap_or(rest.len());
    let plain = |class, length: usize| Some((class, rest[..length].to_owned(), length));
    let found = match first {
        '/' if rest.starts_with("/*") => None,
        '\'' | '"' | '`' => quoted(rest, first, kind),
        '$' if kind == Kind::Postgres => dollars(rest),
        '0'..='9' => plain(Class::Number, number_length(rest)),
        '.' if rest[1..].starts_with(|c: char| c.is_ascii_digit())
            && !source[..source.len() - rest.len()].ends_with(|c: char| c.is_alphabetic()) =>
        {
            plain(Class::Number, number_length(rest))
        }
        _ if is_letter(first) => plain(Class::Word, span(&is_letter)),
        _ if ["<=", ">=", "<>", "!=", "||", "::", "@@", "=="]
            .iter()
            .any(|it| rest.starts_with(it)) =>
        {
            plain(Class::Sign, 2)
        }
        _ => plain(Class::Sign, first.len_utf8()),
    };
    let (class, text, length) = found.unwrap_or_else(|| (Class::Open, String::new(), rest.len()));
    let from = source.len() - rest.len();
    Some(Token { class, text, from, to: from + length })
}

/// Letters behind digits belong to the number, so that no form of one is taken for two tokens.
fn number_length(rest: &str) -> usize {
    let is_decimal = !rest.starts_with("0x");
    let end = rest.char_indices().find(|(at, c)| match c {
        '+' | '-' => !(is_decimal && rest[..*at].ends_with(['e', 'E'])),
        _ => !c.is_ascii_alphanumeric() && !matches!(c, '.' | '_'),
    });
    end.map_or(rest.len(), |(at, _)| at)
}

fn quoted(rest: &str, quote: char, kind: Kind) -> Option<(Class, String, usize)> {
    let is_name = quote == if kind == Kind::Postgres { '"' } else { '`' } && kind != Kind::Mongo;
    let (mut text, mut chars) = (String::new(), rest.char_indices().skip(1).peekable());
    loop {
        match chars.next()? {
            (_, '\\') if kind != Kind::Postgres => text.push(unescaped(chars.next()?.1)),
            (at, c) if c == quote && chars.next_if(|(_, next)| *next == quote).is_none() => {
                return Some((if is_name { Class::Name } else { Class::Text }, text, at + 1));
            }
            (_, c) => text.push(c),
        }
    }
}

/// The character that a backslash and this one stand for.
pub(super) const fn unescaped(c: char) -> char {
    match c {
        'n' => '\n',
        't' => '\t',
        'r' => '\r',
        _ => c,
    }
}

/// `$tag$ … $tag$`, or a lone dollar sign.
fn dollars(rest: &str) -> Option<(Class, String, usize)> {
    let name = rest[1..].bytes().take_while(u8::is_ascii_alphabetic).count();
    let Some(tag) = rest.get(..name + 2).filter(|tag| tag.ends_with('$')) else {
        return Some((Class::Sign, "$".to_owned(), 1));
    };
    let (text, _) = rest[tag.len()..].split_once(tag)?;
    Some((Class::Text, text.to_owned(), text.len() + 2 * tag.len()))
}
