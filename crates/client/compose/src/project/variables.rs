//! Variables as Compose reads them: `.env` files, and `${NAME}` in a file's texts.
//!
//! A stack's rules (`stack::template`) differ: they know no warning and no nesting, and they
//! take defaults without braces.

use super::Program::{self, Plugin, Standalone};
use crate::stack::template::{cast, each_scalar, not_cast};
use crate::{Dict, MAX_BYTES, Vars};
use api::{Complaint, Release};
use serde_json::Value;
use std::collections::BTreeSet;
use template::quote;

/// The deepest nesting of `${A:-${B:-…}}`.
const DEEPEST: usize = 8;

/// The most variables of one file.
const MAX_ENTRIES: usize = 5000;

/// Replaces variables, and remembers those that are not set.
pub struct Expander {
    pub(super) program: Program,
    pub(super) release: Release,
    /// The variables that are set.
    pub vars: Vars,
    /// In the order in which they were met. Compose 5 names a variable each time.
    pub unset: Vec<String>,
    seen: BTreeSet<String>,
    /// Bytes that variables have added.
    added: usize,
}

enum Trouble {
    Format,
    /// The name, and the message behind `?`.
    Required(String, String),
    Size,
    Depth,
}

impl Expander {
    /// An expander that has replaced nothing yet.
    #[must_use]
    pub fn new(program: Program, release: Release, vars: Vars) -> Self {
        Self { program, release, vars, unset: Vec::new(), seen: BTreeSet::new(), added: 0 }
    }

    fn expand(&mut self, text: &str, depth: usize) -> Result<String, Trouble> {
        let mut out = String::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('$') {
            out.push_str(before);
            let braced = after.strip_prefix('{');
            let body = braced.unwrap_or(after);
            let word = |c: char| c.is_ascii_alphanumeric() || c == '_';
            let (name, tail) = body.split_at(body.find(|c| !word(c)).unwrap_or(body.len()));
            if name.is_empty() || name.starts_with(|c: char| c.is_ascii_digit()) {
                let escaped = after.strip_prefix('$');
                if escaped.is_none() && (self.program == Standalone || braced.is_some()) {
                    return Err(Trouble::Format);
                }
                out.push('$');
                rest = escaped.unwrap_or(after);
                continue;
            }
            let (rule, tail) = match braced {
                Some(_) => self.closed(tail).ok_or(Trouble::Format)?,
                None => ("", tail),
            };
            rest = tail;
            let value = self.value(name, rule, depth)?;
            self.added += value.len();
            if self.added > MAX_BYTES {
                return Err(Trouble::Size);
            }
            out.push_str(&value);
        }
        Ok(out + rest)
    }

    /// What stands before the closing brace, and what behind it. Only the plugin nests braces.
    fn closed<'a>(&self, text: &'a str) -> Option<(&'a str, &'a str)> {
        let mut open = 1_u32;
        let end = text.find(|c| {
            open = open + u32::from(c == '{' && self.program == Plugin) - u32::from(c == '}');
            open == 0
        })?;
        Some((text.get(..end)?, text.get(end + 1..)?))
    }

    /// The value of a variable under a rule such as `:-default`.
    fn value(&mut self, name: &str, rule: &str, depth: usize) -> Result<String, Trouble> {
        let value = self.vars.get(name).filter(|value| !value.is_empty() || !rule.starts_with(':'));
        if rule.is_empty() {
            let again = self.release >= Release::V29 && self.unset.len() < MAX_ENTRIES;
            if value.is_none() && (self.seen.insert(name.to_owned()) || again) {
                self.unset.push(name.to_owned());
            }
            return Ok(value.cloned().unwrap_or_default());
        }
        let rule = rule.strip_prefix(':').unwrap_or(rule);
        match (rule.split_at_checked(1).ok_or(Trouble::Format)?, value) {
            (("-" | "?", _), Some(value)) => Ok(value.clone()),
            (("?", why), None) => Err(Trouble::Required(name.to_owned(), why.to_owned())),
            (("-", other), None) if self.program == Standalone => Ok(other.to_owned()),
            _ if self.program == Standalone => Err(Trouble::Format),
            _ if depth >= DEEPEST => Err(Trouble::Depth),
            (("-", other), None) | (("+", other), Some(_)) => self.expand(other, depth + 1),
            (("+", _), None) => Ok(String::new()),
            _ => Err(Trouble::Format),
        }
    }

    /// Replaces the variables in a file, and makes numbers and truths of texts where they belong.
    pub(super) fn interpolate(&mut self, file: &mut Dict) -> Result<(), Complaint> {
        let program = self.program;
        each_scalar(file, &mut Vec::new(), &mut |path, value| {
            let Value::String(text) = value else {
                if program == Standalone
                    && path.iter().nth_back(1).is_some_and(|name| name == "labels")
                {
                    super::form::as_text(value, Standalone);
                }
                return Ok(());
            };
            if program == Standalone
                && (path.len() < 3 || path.first().is_some_and(|top| top.starts_with("x-")))
            {
                return Ok(());
            }
            let new = self.expand(text, 0).map_err(|trouble| told(program, path, text, trouble))?;
            let number =
                template::float(&new).filter(|_| path.last().is_some_and(|key| key == "cpus"));
            *value = match number {
                Some(cpus)
                    if program == Standalone && !path.iter().any(|key| key == "reservations") =>
                {
                    cpus.into()
                }
                _ => cast(path, new.clone()).map_err(|why| uncast(program, path, &new, &why))?,
            };
            Ok(())
        })
    }

    /// The entries of an `.env` file; a name alone has no value. A line that makes no sense is
    /// skipped. `adopt`: they become variables, unless the environment has them.
    pub fn dotenv(&mut self, bytes: &[u8], path: &str, adopt: bool) -> Result<Dict, Complaint> {
        crate::short_enough(bytes)?;
        let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
        if self.program == Standalone {
            decodable(bytes)?;
        } else {
            legible_names(bytes).map_err(|why| format!("failed to read {path}: {why}"))?;
        }
        let text = String::from_utf8_lossy(bytes);
        let mut entries = Dict::new();
        let mut own = Self::new(Plugin, self.release, self.vars.clone());
        own.added = self.added;
        for line in text.lines().map(str::trim) {
            let line = line.strip_prefix("export ").unwrap_or(line);
            let (name, raw) = line.split_once('=').map_or((line, None), |(n, v)| (n, Some(v)));
            let name = name.trim();
            if name.is_empty() || name.starts_with('#') || name.contains(char::is_whitespace) {
                continue;
            }
            let value = raw.map(|raw| own.unquoted(raw.trim(), self.program)).transpose()?;
            if let Some(value) = &value {
                own.vars.insert(name.to_owned(), value.clone());
            }
            entries.insert(name.to_owned(), value.into());
            if entries.len() > MAX_ENTRIES {
                return api::lacking(api::note!("note.compose.variables", most = MAX_ENTRIES));
            }
        }
        self.added = own.added;
        if adopt {
            own.vars.append(&mut self.vars);
            self.vars = own.vars;
        }
        Ok(entries)
    }

    /// A value of an `.env` file. `docker-compose` replaces only variables in braces.
    fn unquoted(&mut self, raw: &str, program: Program) -> Result<String, Complaint> {
        let quoted = |quote: char| Some(raw.strip_prefix(quote)?.rsplit_once(quote)?.0);
        let text = match (quoted('"'), quoted('\'')) {
            (Some(text), _) => text.replace("\\n", "\n").replace("\\\"", "\""),
            (_, Some(text)) if program == Plugin => return Ok(text.to_owned()),
            (_, Some(text)) => text.to_owned(),
            _ => raw.split(" #").next().unwrap_or(raw).trim_end().to_owned(),
        };
        let source = if program == Standalone {
            text.replace('$', "$$").replace("$${", "${")
        } else {
            text.clone()
        };
        match self.expand(&source, 0) {
            Err(Trouble::Size) => Err(too_large()),
            Err(Trouble::Depth) => Err(too_deep()),
            expanded => Ok(expanded.unwrap_or(text)),
        }
    }
}

/// How the last line of Python's traceback begins for a file that is not UTF-8.
pub const UNDECODABLE: &str = "UnicodeDecodeError";

/// `docker-compose` takes only UTF-8, also in comments.
fn decodable(bytes: &[u8]) -> Result<(), String> {
    let Err(error) = std::str::from_utf8(bytes) else { return Ok(()) };
    let at = error.valid_up_to();
    let first = bytes.get(at).copied().unwrap_or_default();
    let why = match error.error_len() {
        None => "unexpected end of data",
        Some(_) if matches!(first, 0xc2..=0xf4) => "invalid continuation byte",
        Some(_) => "invalid start byte",
    };
    let place = match error.error_len().unwrap_or(bytes.len() - at) {
        1 => format!("byte {first:#04x} in position {at}"),
        length => format!("bytes in position {at}-{}", at + length - 1),
    };
    Err(format!("{UNDECODABLE}: 'utf-8' codec can't decode {place}: {why}"))
}

/// The plugin takes any bytes in values and comments, but no other encoding in a name.
fn legible_names(bytes: &[u8]) -> Result<(), String> {
    for (line, number) in bytes.split(|byte| *byte == b'\n').zip(1_u32..) {
        let line = line.trim_ascii_start();
        let text = String::from_utf8_lossy(line);
        let odd = |c: &char| matches!(*c, '\0' | '\u{feff}' | char::REPLACEMENT_CHARACTER);
        let Some(odd) = text.chars().take_while(|c| !"=:#".contains(*c)).find(odd) else {
            continue;
        };
        let mut quoted = String::new();
        for chunk in line.utf8_chunks() {
            let valid = quote(chunk.valid());
            quoted.push_str(valid.get(1..valid.len() - 1).unwrap_or(""));
            quoted.extend(chunk.invalid().iter().map(|byte| format!("\\x{byte:02x}")));
        }
        let odd = quote(&odd.to_string());
        return Err(format!(
            "line {number}: unexpected character {odd} in variable name \"{quoted}\""
        ));
    }
    Ok(())
}

fn too_deep() -> Complaint {
    api::not_modelled(api::note!("note.compose.nested", most = DEEPEST)).into()
}

fn too_large() -> Complaint {
    api::not_modelled(api::note!("note.compose.variable-bytes", most = MAX_BYTES)).into()
}

fn told(program: Program, path: &[String], text: &str, trouble: Trouble) -> Complaint {
    let part = |at: usize| path.get(at).map_or("", String::as_str);
    let (key, place) = (part(2), format!("in {} \"{}\"", part(0).trim_end_matches('s'), part(1)));
    match trouble {
        Trouble::Size => too_large(),
        Trouble::Depth => too_deep(),
        Trouble::Format if program == Standalone => {
            format!("Invalid interpolation format for \"{key}\" option {place}: \"{text}\"").into()
        }
        Trouble::Required(name, why) if program == Standalone => format!(
            "Missing mandatory value for \"{key}\" option interpolating {text} {place}: {}",
            if why.is_empty() { name } else { why }
        )
        .into(),
        Trouble::Format => format!(
            "invalid interpolation format for {}.\nYou may need to escape any $ with another \
             $.\n{text}",
            path.join(".")
        )
        .into(),
        Trouble::Required(name, why) => format!(
            "error while interpolating {}: required variable {name} is missing a value{}{why}",
            path.join("."),
            if why.is_empty() { "" } else { ": " }
        )
        .into(),
    }
}

/// The words for a text that is not the number or the truth which its place wants.
fn uncast(program: Program, path: &[String], text: &str, why: &str) -> String {
    if program == Plugin {
        return not_cast(path, why);
    }
    let kind = match why.split(':').next() {
        Some("strconv.Atoi") => "integer",
        Some("strconv.ParseFloat") => "float",
        _ => "boolean value",
    };
    format!(
        "Error while attempting to convert {} to appropriate type: \"{text}\" is not a valid \
         {kind}",
        path.join(".").replacen("s.", ".", 1).replace(".[]", "")
    )
}
