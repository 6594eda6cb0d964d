//! Quotes and variables in an instruction's words (BuildKit `shell/lex.go`).

use super::{Instruction, MAX_CONFIG};
use api::{Complaint, Release};
use std::collections::BTreeMap;
use std::iter::Peekable;
use std::str::Chars;

/// Depth of `${A:-${B:-…}}`.
const DEEPEST: u32 = 32;
/// Bytes of a value from which a pattern takes a part.
const LONGEST_TRIMMED: usize = 256;
/// Unset variables of one instruction that are remembered.
const MAX_UNSET: usize = 20;
const NO_BRACE: &str = "syntax error: missing '}'";

type Text<'t> = Peekable<Chars<'t>>;

/// What becomes of quotes, and of variables that are not set.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reading {
    /// Quotes go, and so do such variables.
    Word,
    /// Both stay, as in the title of a `RUN`.
    Command,
    /// Quotes are letters like others, as in a here-document.
    Document,
}

/// Fills the variables of one instruction in.
pub(crate) struct Expander<'v> {
    variables: BTreeMap<&'v str, &'v str>,
    escape: char,
    /// Bytes that variables may still bring: `ENV A=$A$A` doubles with each line.
    room: usize,
    depth: u32,
    release: Release,
    reading: Reading,
    /// The variables that were asked for and are not set.
    pub(crate) unset: Vec<String>,
}

impl<'v> Expander<'v> {
    /// With variables as `NAME=value`.
    pub(crate) fn new(variables: &'v [String], escape: char) -> Self {
        let pairs = variables.iter().map(|entry| entry.split_once('=').unwrap_or((entry, "")));
        let mut variables = BTreeMap::new();
        variables.extend(pairs);
        let (release, reading, unset) = (Release::NEWEST, Reading::Word, Vec::new());
        Self { variables, escape, room: MAX_CONFIG, depth: 0, release, reading, unset }
    }

    /// A text with its variables filled in.
    pub(crate) fn text(&mut self, text: &str, reading: Reading) -> Result<String, Complaint> {
        (self.reading, self.depth) = (reading, 0);
        self.until(&mut text.chars().peekable(), None)
            .map_err(|why| why.behind(&format!("failed to process {}: ", template::quote(text))))
    }

    /// The instruction with its words as they count. Commands are left to their shell.
    pub(crate) fn instruction(&mut self, written: &Instruction) -> Result<Instruction, Complaint> {
        let mut instruction = written.clone();
        let words = match written.name.as_str() {
            "LABEL" if written.listed => 0,
            "FROM" => 1,
            "ADD" | "ARG" | "COPY" | "ENV" | "EXPOSE" | "LABEL" | "STOPSIGNAL" | "USER"
            | "VOLUME" | "WORKDIR" => written.args.len(),
            _ => 0,
        };
        self.release = written.release;
        let filled = self.release.pick(&["chown="][..], &["chown=", "chmod=", "mount="]);
        let expands = |flag: &&mut String| {
            written.name == "FROM" || filled.iter().any(|name| flag.starts_with(name))
        };
        let flags = instruction.flags.iter_mut().filter(expands);
        for word in flags.chain(instruction.args.iter_mut().take(words)) {
            *word = self.text(word, Reading::Word)?;
        }
        let copied = instruction.documents.iter_mut().filter(|_| words > 0);
        for document in copied.filter(|document| document.expands) {
            document.text = self.text(&document.text, Reading::Document)?;
        }
        Ok(instruction)
    }

    /// The text up to its end, or up to `end`, which is dropped.
    fn until(&mut self, text: &mut Text<'_>, end: Option<char>) -> Result<String, Complaint> {
        let (mut word, mut quote) = (String::new(), None);
        while let Some(c) = text.next() {
            let kept = (self.reading == Reading::Command).then_some(c);
            match (c, quote) {
                _ if quote == Some(c) => {
                    quote = None;
                    word.extend(kept);
                }
                (_, Some('\'')) => word.push(c),
                (_, None) if end == Some(c) => return Ok(word),
                ('"' | '\'', None) if self.reading != Reading::Document => {
                    quote = Some(c);
                    word.extend(kept);
                }
                ('$', _) => word += &self.variable(text)?,
                (_, None) if c == self.escape => word.extend(text.next()),
                _ if c == self.escape => {
                    word.push(
                        text.next_if(|next| matches!(next, '"' | '$') || *next == c).unwrap_or(c),
                    );
                }
                _ => word.push(c),
            }
        }
        let kind = match (quote, end) {
            (None, None) => return Ok(word),
            (_, Some(_)) => return Err(NO_BRACE.into()),
            (Some('"'), None) => "double",
            (Some(_), None) => "single",
        };
        Err(format!("unexpected end of statement while looking for matching {kind}-quote").into())
    }

    /// What stands for a `$` and the name or braces behind it.
    fn variable(&mut self, text: &mut Text<'_>) -> Result<String, Complaint> {
        let braces = text.next_if_eq(&'{').is_some();
        match text.peek() {
            None if braces => return Err(NO_BRACE.into()),
            Some('{' | '}' | ':') if braces => return Err("syntax error: bad substitution".into()),
            _ => {}
        }
        let name = name(text);
        let found = self.variables.get(name.as_str()).copied();
        let value = found.unwrap_or_default();
        self.spend(value.len())?;
        if !braces && name.is_empty() {
            return Ok("$".to_owned());
        }
        let modifier = if braces { self.modifier(text)? } else { String::new() };
        let mut word = String::new();
        if !modifier.is_empty() {
            if self.depth == DEEPEST {
                return api::lacking(api::note!("note.build.nested"));
            }
            self.depth += 1;
            word = self.until(text, Some('}'))?;
            self.depth -= 1;
        }
        if found.is_none() && self.reading == Reading::Command {
            let (open, close) = if braces { ("{", "}") } else { ("", "") };
            return Ok(format!("${open}{name}{modifier}{word}{close}"));
        }
        if found.is_none() && self.unset.len() < MAX_UNSET && !self.unset.contains(&name) {
            self.unset.push(name.clone());
        }
        let missing = found.is_none() || (modifier.starts_with(':') && value.is_empty());
        match modifier.as_str() {
            "+" | ":+" if !missing => Ok(word),
            "-" | ":-" if missing => Ok(word),
            "?" | ":?" if missing => {
                let state = if found.is_none() { "unset" } else { "empty" };
                let usual = format!("is not allowed to be {state}");
                Err(format!("{name}: {}", if word.is_empty() { usual } else { word }).into())
            }
            "" | "+" | ":+" | "-" | ":-" | "?" | ":?" => Ok(value.to_owned()),
            "#" | "##" | "%" | "%%" => self.trimmed(value, &modifier, &word),
            "/" | "//" => self.replaced(value, &word, modifier == "//"),
            other => {
                let other = other.get(self.release.pick(1, 0)..).unwrap_or(other);
                Err(format!("unsupported modifier ({other}) in substitution").into())
            }
        }
    }

    fn spend(&mut self, bytes: usize) -> Result<(), Complaint> {
        let too_long = || api::not_modelled(api::note!("note.build.variables"));
        self.room = self.room.checked_sub(bytes).ok_or_else(too_long)?;
        Ok(())
    }

    /// The signs behind a name in braces; none if the braces end there.
    fn modifier(&self, text: &mut Text<'_>) -> Result<String, Complaint> {
        let sign = text.next().unwrap_or(char::REPLACEMENT_CHARACTER);
        let second = match (sign, self.release) {
            ('}', _) => return Ok(String::new()),
            (':', _) => Some(text.next().unwrap_or_default()),
            ('?', _) | ('+' | '-', Release::V29 | Release::V29_7) => None,
            ('#' | '%' | '/', Release::V29 | Release::V29_7) => text.next_if_eq(&sign),
            (_, Release::V29 | Release::V29_7) => {
                return Err(format!("unsupported modifier ({sign}) in substitution").into());
            }
            (_, Release::V20_10) => return Err("missing ':' in substitution".into()),
        };
        Ok(std::iter::once(sign).chain(second).collect())
    }

    /// `${A#pattern}` and its siblings: the value without its beginning, or for `%` its end.
    fn trimmed(&mut self, value: &str, modifier: &str, pattern: &str) -> Result<String, Complaint> {
        if value.len() > LONGEST_TRIMMED {
            return api::lacking(api::note!("note.build.pattern"));
        }
        self.spend(value.len() * pattern.len())?;
        let parts = (0..=value.len()).filter_map(|at| value.split_at_checked(at));
        let parts = parts.map(|(a, b)| if modifier.starts_with('#') { (a, b) } else { (b, a) });
        let rests = parts.filter(|(cut, _)| os::files::matches(pattern, cut)).map(|(_, rest)| rest);
        let rest = match modifier.len() {
            1 => rests.max_by_key(|rest| rest.len()),
            _ => rests.min_by_key(|rest| rest.len()),
        };
        Ok(rest.unwrap_or(value).to_owned())
    }

    /// `${A/old/new}`, or with `all` `${A//old/new}`.
    fn replaced(&mut self, value: &str, word: &str, all: bool) -> Result<String, Complaint> {
        let (old, new) = word.split_once('/').ok_or("syntax error: missing '/' in ${}")?;
        if old.contains(['*', '?']) {
            return api::lacking(api::note!("note.build.replace"));
        }
        let count = if all { value.matches(old).count() } else { 1 };
        self.spend(count.saturating_mul(new.len()))?;
        Ok(value.replacen(old, new, count))
    }
}

/// A variable's name: a number, one of a shell's signs, or letters, digits and `_`.
fn name(text: &mut Text<'_>) -> String {
    if let Some(sign) = text.next_if(|c| "@*#?-$!".contains(*c)) {
        return sign.to_string();
    }
    let number = text.peek().is_some_and(char::is_ascii_digit);
    let fits = |c: &char| c.is_ascii_digit() || (!number && (c.is_alphabetic() || *c == '_'));
    std::iter::from_fn(|| text.next_if(fits)).collect()
}
