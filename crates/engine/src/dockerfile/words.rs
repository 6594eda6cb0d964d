//! Quotes and variables in an instruction's words (BuildKit `shell/lex.go`).

use super::{Instruction, MOST_CONFIG};
use std::collections::BTreeMap;
use std::iter::Peekable;
use std::str::Chars;

/// Depth of `${A:-${B:-…}}`.
const DEEPEST: u32 = 32;
const NO_BRACE: &str = "syntax error: missing '}'";

type Text<'t> = Peekable<Chars<'t>>;

/// Fills the variables of one instruction in.
pub(crate) struct Expander<'v> {
    variables: BTreeMap<&'v str, &'v str>,
    escape: char,
    /// Bytes that variables may still bring: `ENV A=$A$A` doubles with each line.
    room: usize,
    depth: u32,
}

impl<'v> Expander<'v> {
    /// With variables as `NAME=value`.
    pub(crate) fn new(variables: &'v [String], escape: char) -> Self {
        let pairs = variables.iter().map(|entry| entry.split_once('=').unwrap_or((entry, "")));
        let mut variables = BTreeMap::new();
        variables.extend(pairs);
        Self { variables, escape, room: MOST_CONFIG, depth: 0 }
    }

    /// The instruction with its words as they count. Commands are left to their shell.
    pub(crate) fn instruction(&mut self, written: &Instruction) -> Result<Instruction, String> {
        let mut instruction = written.clone();
        let words = match written.name.as_str() {
            "LABEL" if written.listed => 0,
            "FROM" => 1,
            "ADD" | "ARG" | "COPY" | "ENV" | "EXPOSE" | "LABEL" | "STOPSIGNAL" | "USER"
            | "VOLUME" | "WORKDIR" => written.args.len(),
            _ => 0,
        };
        let expands = |flag: &&mut String| flag.starts_with("chown=") || written.name == "FROM";
        let flags = instruction.flags.iter_mut().filter(expands);
        for word in flags.chain(instruction.args.iter_mut().take(words)) {
            *word = self
                .until(&mut word.chars().peekable(), None)
                .map_err(|why| format!("failed to process {}: {why}", template::quote(word)))?;
        }
        Ok(instruction)
    }

    /// The text up to its end, or up to `end`, which is dropped.
    fn until(&mut self, text: &mut Text<'_>, end: Option<char>) -> Result<String, String> {
        let (mut word, mut quote) = (String::new(), None);
        while let Some(c) = text.next() {
            match (c, quote) {
                _ if quote == Some(c) => quote = None,
                (_, Some('\'')) => word.push(c),
                (_, None) if end == Some(c) => return Ok(word),
                ('"' | '\'', None) => quote = Some(c),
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
            (_, Some(_)) => return Err(NO_BRACE.to_owned()),
            (Some('"'), None) => "double",
            (Some(_), None) => "single",
        };
        Err(format!("unexpected end of statement while looking for matching {kind}-quote"))
    }

    /// What stands for a `$` and the name or braces behind it.
    fn variable(&mut self, text: &mut Text<'_>) -> Result<String, String> {
        let braces = text.next_if_eq(&'{').is_some();
        match text.peek() {
            None if braces => return Err(NO_BRACE.to_owned()),
            Some('{' | '}' | ':') if braces => return Err("syntax error: bad substitution".into()),
            _ => {}
        }
        let name = name(text);
        let found = self.variables.get(name.as_str()).copied();
        let value = found.unwrap_or_default();
        let too_long = || api::not_modelled("mais de 64 KiB de variáveis numa instrução");
        self.room = self.room.checked_sub(value.len()).ok_or_else(too_long)?;
        if !braces {
            return Ok(if name.is_empty() { "$" } else { value }.to_owned());
        }
        let (colon, modifier) = match text.next() {
            Some('}') => return Ok(value.to_owned()),
            Some('?') => (false, '?'),
            Some(':') => (true, text.next().unwrap_or_default()),
            _ => return Err("missing ':' in substitution".to_owned()),
        };
        if self.depth == DEEPEST {
            return Err(api::not_modelled("mais de 32 variáveis uma dentro da outra"));
        }
        self.depth += 1;
        let word = self.until(text, Some('}'))?;
        self.depth -= 1;
        match modifier {
            '+' if !value.is_empty() => Ok(word),
            '-' if value.is_empty() => Ok(word),
            '?' if found.is_none() || (colon && value.is_empty()) => {
                let state = if found.is_none() { "unset" } else { "empty" };
                let usual = format!("is not allowed to be {state}");
                Err(format!("{name}: {}", if word.is_empty() { usual } else { word }))
            }
            '+' | '-' | '?' => Ok(value.to_owned()),
            other => Err(format!("unsupported modifier ({other}) in substitution")),
        }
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
