//! Replaces secrets in a text, and leaves its layout and comments as they are.

use super::{Finder, Secret, names};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A number follows. The result is valid unquoted in YAML, a shell, an address and SQL.
const EXAMPLE: &str = "example_password_";
/// Accounts that images have without being told.
const BUILT_IN_USERS: &str = "root admin postgres guest default";
/// What may stand between a name and its value.
const SEPARATORS: [char; 10] = [':', '=', '-', ',', '"', '\'', ' ', '\t', '\r', '\n'];

pub(super) fn is_example(value: &str) -> bool {
    value.strip_prefix(EXAMPLE).is_some_and(|number| number.parse::<u32>().is_ok())
}

/// Gives each secret an example value. Equal passwords stay equal and different ones different,
/// also across files, so a stack runs as before.
#[derive(Default)]
pub struct Examples {
    numbers: BTreeMap<Vec<u8>, usize>,
}

impl Examples {
    /// A file with examples for its secrets, and those secrets. The text is `None` if a secret
    /// would remain, such as one that is folded over several lines.
    pub fn replace_in(&mut self, file: &str) -> (Option<String>, Vec<Secret>) {
        let (secrets, identifiers) = read(file);
        let replaced = replace(file, &secrets, &identifiers, |value| {
            let next = self.numbers.len() + 1;
            format!("{EXAMPLE}{}", self.numbers.entry(decoded(value)).or_insert(next))
        });
        let (remaining, _) = read(&replaced);
        let parses = |text: &str| yaml::read(text.as_bytes(), yaml::Dialect::Stack, "").is_ok();
        let is_complete = remaining.is_empty() && (parses(&replaced) || !parses(file));
        (is_complete.then_some(replaced), secrets)
    }
}

/// A text with asterisks for these secrets.
#[must_use]
pub fn mask(text: &str, secrets: &[Secret]) -> String {
    let lines = secrets.iter().flat_map(|secret| secret.value.lines());
    let mut values = Vec::from_iter(lines.map(str::trim).filter(|value| !value.is_empty()));
    values.sort_by_key(|value| Reverse(value.len()));
    let spellings = values.into_iter().flat_map(spellings);
    spellings.fold(text.to_owned(), |text, spelling| text.replace(&spelling, "***"))
}

/// Whether a text has this value, other than as a part of a longer word.
#[must_use]
pub fn is_word_of(text: &str, value: &str) -> bool {
    text.match_indices(value).any(|(at, _)| {
        let is_attached = text[..at].ends_with(" -p");
        (is_attached || !text[..at].ends_with(char::is_alphanumeric))
            && !text[at + value.len()..].starts_with(char::is_alphanumeric)
    })
}

fn read(stack: &str) -> (Vec<Secret>, BTreeSet<String>) {
    let mut finder = Finder::default();
    finder.text(stack);
    let identifiers = std::mem::take(&mut finder.identifiers);
    (finder.finish(), identifiers)
}

fn replace(
    text: &str,
    secrets: &[Secret],
    identifiers: &BTreeSet<String>,
    mut example: impl FnMut(&str) -> String,
) -> String {
    let mut places = Vec::new();
    for Secret { name, value } in secrets {
        let is_ambiguous = identifiers.contains(value) || is_common(value);
        for spelling in spellings(value) {
            for (start, _) in text.match_indices(&spelling) {
                let (before, after) = (&text[..start], &text[start + spelling.len()..]);
                let is_named = before.trim_end_matches(SEPARATORS).ends_with(name)
                    && !after.starts_with(char::is_alphanumeric);
                if is_named || !is_ambiguous && stands_alone(before, value, after) {
                    places.push((start, Reverse(start + spelling.len()), value));
                }
            }
        }
    }
    places.sort();
    let (mut replaced, mut copied) = (String::new(), 0);
    for (start, Reverse(end), value) in places {
        if start >= copied {
            replaced.extend([&text[copied..start], &example(value)]);
            copied = end;
        }
    }
    replaced + &text[copied..]
}

/// Whether a password such as `root`, `8080` or `password` may mean something else elsewhere.
fn is_common(value: &str) -> bool {
    value.len() < 4
        || value.parse::<u16>().is_ok()
        || names::is_in(BUILT_IN_USERS, value)
        || value.chars().all(char::is_alphabetic) && names::is_secret_name(value)
}

/// A plain word such as `example` is also part of a longer one in `example.com` and `/srv/example`.
fn stands_alone(before: &str, value: &str, after: &str) -> bool {
    let is_plain = value.chars().all(char::is_lowercase);
    let joins = |c: char| is_plain && "/.-_".contains(c);
    !before.trim_end_matches(joins).ends_with(char::is_alphanumeric)
        && !after.trim_start_matches(joins).starts_with(char::is_alphanumeric)
}

/// How a value may be written: as it is, or within either kind of quotes.
fn spellings(value: &str) -> BTreeSet<String> {
    let escaped = value.replace('\\', "\\\\").replace('"', "\\\"");
    BTreeSet::from([value.to_owned(), value.replace('\'', "''"), escaped])
}

/// A password without the escapes of Compose and of addresses.
fn decoded(value: &str) -> Vec<u8> {
    percent_encoding::percent_decode_str(&value.replace("$$", "$")).collect()
}
