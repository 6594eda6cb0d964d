//! Finds likely passwords, tokens and keys in a user's text, before a link carries them away.
//!
//! | module | job |
//! |---|---|
//! | `names` | which names and values suggest a secret |
//! | `fields` | lists a stack's values, and knows which are harmless |
//! | `documents` | walks parsed YAML and JSON |
//! | `commands` | walks parsed shell commands |
//! | `text` | scans what has no parser here: `.env` files, SQL, addresses, comments |
//! | `replace` | puts example values in their place |
//!
//! **Left out:** a password with no telling name, position or shape, and the contents of archives.

mod commands;
mod documents;
mod fields;
mod names;
mod replace;
mod text;

pub(crate) use fields::is_location;
pub use fields::{Field, fields};
pub(crate) use names::is_secret_name;
pub use replace::{Examples, is_word_of, mask};

use std::collections::BTreeSet;

/// Texts hold commands that hold texts. Each level is read again, so their number is limited.
const MAX_DEPTH: u32 = 4;

/// A likely secret.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Secret {
    /// What introduces it: a variable, an option, a file, or the beginning of an address.
    pub name: String,
    /// Without its quotes.
    pub value: String,
}

/// Collects the secrets of texts that belong together. One text may show that a file written by
/// another is a secret.
#[derive(Default)]
pub struct Finder {
    found: BTreeSet<Secret>,
    /// The name and contents of each file seen.
    files: Vec<(String, String)>,
    /// The names of the files that a command or a stack turns into Docker secrets.
    secret_files: BTreeSet<String>,
    /// The words that a stack uses as keys, images, users and databases.
    identifiers: BTreeSet<String>,
    depth: u32,
}

impl Finder {
    /// Reads a file of any format.
    pub fn file(&mut self, path: &str, contents: &str) {
        self.files.push((names::file_name(path).to_owned(), contents.to_owned()));
        self.text(contents);
    }

    /// Reads a text of unknown format.
    pub fn text(&mut self, text: &str) {
        self.scan(text);
        self.nested(|finder| {
            if !finder.document(text) {
                finder.script(text);
            }
        });
    }

    /// The secrets, ordered by name.
    #[must_use]
    pub fn finish(mut self) -> Vec<Secret> {
        for (name, contents) in std::mem::take(&mut self.files) {
            if self.secret_files.contains(&name) || names::is_secret_file(&name) {
                self.add_lines(&name, &contents);
            }
        }
        // The scanner may see only the beginning of a value that a parser has read whole.
        let mut all = Vec::from_iter(self.found.into_iter().rev());
        all.dedup_by(|part, whole| {
            let rest = whole.value.strip_prefix(&part.value).filter(|_| part.name == whole.name);
            rest.is_some_and(|rest| rest.starts_with(text::ends_value))
        });
        all.reverse();
        all
    }

    fn nested(&mut self, read: impl FnOnce(&mut Self)) {
        if self.depth < MAX_DEPTH {
            self.depth += 1;
            read(self);
            self.depth -= 1;
        }
    }

    /// Reads a variable, a key or an option with its whole value.
    fn setting(&mut self, name: &str, value: &str) {
        if names::is_secret_setting(name, value) {
            self.add_lines(name, value);
        } else if !names::is_identifier_name(name) && !value.contains("-----BEGIN ") {
            names::random_parts(value).into_iter().for_each(|part| self.add(name, part));
        }
        self.value(value);
    }

    /// Reads a list item or an argument, which may be `NAME=value`.
    fn entry(&mut self, entry: &str) {
        match entry.split_once('=').filter(|(name, _)| name.chars().all(names::is_name_char)) {
            // A connection string goes on with other settings, which the scanner separates.
            Some((name, value)) if !text::is_connection_string(value) => self.setting(name, value),
            Some(_) | None => self.value(entry),
        }
    }

    /// Only a value of several words can be a command or a document.
    fn value(&mut self, value: &str) {
        if value.contains(char::is_whitespace) { self.text(value) } else { self.scan(value) }
    }

    fn add_lines(&mut self, name: &str, text: &str) {
        // The scanner finds a private key, and a certificate is public.
        if !text.contains("-----BEGIN ") {
            text.lines().for_each(|line| self.add(name, line));
        }
    }

    fn add(&mut self, name: &str, value: &str) {
        let value = value.trim();
        if let Some((variable, default)) = names::default_of(value) {
            self.nested(|finder| finder.add(variable, default));
        } else if names::is_literal(value) && !replace::is_example(value) {
            self.found.insert(Secret { name: name.to_owned(), value: value.to_owned() });
        }
    }
}

/// Whether an environment variable holds a password, by its name or inside an address.
#[must_use]
pub fn is_in_variable(name: &str, value: &str) -> bool {
    let mut finder = Finder::default();
    if names::is_secret_setting(name, value) {
        finder.add(name, value);
    }
    finder.scan(value);
    !finder.found.is_empty()
}
