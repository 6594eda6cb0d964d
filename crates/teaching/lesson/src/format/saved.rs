//! A lesson's text as its author meant it, without the habits of the program that saved it: Word's
//! quotes and arrows, Google Docs' backslashes, macOS's loose accents, blanks that are no blanks.
//!
//! Every line keeps its number. `file` blocks keep their blanks, since Docker judges those.

use super::unicode::composed;
use lesson_text::header::key_of;
use lesson_text::lines::{At, TRANSCRIPTS, is_condition, is_outcome, lines};

/// Signs of a check line as word processors replace them. U+F0E0 is the arrow of Wingdings.
const SIGNS: [(&str, &str); 12] = [
    ("->", "->"),
    ("-->", "->"),
    ("–>", "->"),
    ("—>", "->"),
    ("→", "->"),
    ("➔", "->"),
    ("\u{f0e0}", "->"),
    ("\\-\\>", "->"),
    ("\\=", "="),
    ("≤", "<="),
    ("≥", ">="),
    ("≠", "!="),
];

/// Whether a text is meant as a lesson, and not as a page of a course or anything else.
#[must_use]
pub fn is_lesson(text: &str) -> bool {
    lines(&as_meant(text)).into_iter().any(|(_, at, line)| match at {
        At::Front => key_of(line) == "cluster",
        At::Block(info) => info != "markdown" && line.starts_with("step "),
        At::Fence(info) => info == "check",
        At::Text => false,
    })
}

/// The text in the signs of the lesson format.
#[must_use]
pub fn as_meant(text: &str) -> String {
    let text = unescaped(&composed(text.trim_start_matches('\u{feff}')));
    let mut out = String::with_capacity(text.len());
    let mut command = Open::No;
    for (_, at, line) in lines(&text) {
        let plain = blanks(line);
        out.push_str(&match at {
            At::Block("file") => line.to_owned(),
            At::Block("check") if plain.trim_start().starts_with("done ") => plain,
            At::Block("check") => condition(&plain),
            At::Block("feedback") if is_condition(&plain) => condition(&plain),
            At::Block("ask") if is_outcome(&plain) => condition(&plain),
            At::Block("ask") => match plain.trim_start().strip_prefix(['•', '–', '*']) {
                Some(choice) if choice.starts_with([' ', '\t']) => {
                    ["- ", choice.trim_start()].concat()
                }
                Some(_) | None => plain.replace('\t', " "),
            },
            At::Block(info) if TRANSCRIPTS.contains(&info) => command.line(plain),
            At::Fence(_) => {
                command = Open::No;
                plain
            }
            At::Front | At::Text | At::Block(_) => plain,
        });
        out.push('\n');
    }
    out
}

/// Drops the backslashes of an export that escaped every sign.
fn unescaped(text: &str) -> String {
    let escaped = text.trim_start().starts_with("\\-");
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        let changed = match c {
            '\\' if escaped => chars.next_if(char::is_ascii_punctuation),
            '\n' if escaped => {
                out.truncate(out.trim_end_matches([' ', '\r']).len());
                None
            }
            _ => None,
        };
        out.push(changed.unwrap_or(c));
    }
    out
}

fn blanks(line: &str) -> String {
    if line.is_ascii() {
        return line.to_owned();
    }
    let one = |c| match c {
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' => Some(' '),
        '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{2060}' | '\u{feff}' => None,
        _ => Some(c),
    };
    line.chars().filter_map(one).collect()
}

/// A line of the check language. Its message, and text in straight quotes, stay as they are.
fn condition(line: &str) -> String {
    let (mut out, mut rest, mut quote) = (String::new(), line, None);
    loop {
        // No sign begins with a letter, a digit or a blank, and most of a line is made of those.
        let after_words = rest.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == ' ');
        out.push_str(&rest[..rest.len() - after_words.len()]);
        rest = after_words;
        let sign = SIGNS.iter().find_map(|(odd, sign)| Some((*sign, rest.strip_prefix(odd)?)));
        match (sign, quote) {
            (Some(("->", message)), None) => return [&out, "->", message].concat(),
            (Some((sign, after)), None | Some('“' | '”')) => {
                out.push_str(sign);
                rest = after;
                continue;
            }
            _ => {}
        }
        let mut chars = rest.chars();
        let Some(c) = chars.next() else { return out };
        match (c, quote) {
            ('\\', Some(_)) => out.extend([c].into_iter().chain(chars.next())),
            ('"', _) | ('“' | '”', None | Some('“' | '”')) => {
                quote = quote.xor(Some(c));
                out.push('"');
            }
            ('\t', None) => out.push(' '),
            _ => out.push(c),
        }
        rest = chars.as_str();
    }
}

/// Whether the command of the line before goes on.
enum Open {
    No,
    /// The line ended in a backslash.
    Line,
    /// A here-document, until this word.
    Document(String),
}

impl Open {
    /// A line of a transcript, with the format's prompt and with `> ` before a continuation.
    fn line(&mut self, line: String) -> String {
        let (start, typed) = match (prompt(&line), &*self) {
            (Some((machine, typed)), _) => {
                *self = Self::No;
                (["root@", machine, " $ "].concat(), typed)
            }
            (None, Self::No) if line.trim() == "…" => return "...".into(),
            (None, Self::No) => return line,
            (None, _) if line.starts_with("@ctrl-") => {
                *self = Self::No;
                return line;
            }
            (None, _) if line == ">" => ("> ".into(), ""),
            (None, _) => ("> ".into(), line.strip_prefix("> ").unwrap_or(&line)),
        };
        match self {
            Self::Document(end) if end != typed.trim() => {}
            Self::No | Self::Line if typed.trim_end().ends_with('\\') => {
                *self = Self::Line;
                return start + typed.trim_end();
            }
            Self::No | Self::Line | Self::Document(_) => {
                *self = document_end(typed).map_or(Self::No, |end| Self::Document(end.into()));
            }
        }
        start + typed
    }
}

/// Machine and command of `root@node1 $ ls`, `root@node1$ ls` or `Root@node1 $<tab>ls`.
fn prompt(line: &str) -> Option<(&str, &str)> {
    let (machine, typed) = line.strip_prefix(['r', 'R'])?.strip_prefix("oot@")?.split_once('$')?;
    let machine = machine.trim_end().trim_end_matches(":~");
    (!machine.contains(' ')).then(|| (machine, typed.strip_prefix([' ', '\t']).unwrap_or(typed)))
}

fn document_end(typed: &str) -> Option<&str> {
    let word = typed.split_once("<<")?.1.trim_start_matches(['-', ' ', '"', '\'']);
    let word = word.split([' ', '"', '\'']).next()?;
    word.starts_with(|c: char| c.is_ascii_alphabetic()).then_some(word)
}
