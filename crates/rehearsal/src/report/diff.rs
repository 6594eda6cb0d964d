//! A fix as a unified diff that shows only harmless values, and the words that the fix has added.

use crate::passwords::{Field, fields};
use similar::{ChangeTag, DiffableStr, TextDiff};
use std::collections::BTreeSet;

/// The unchanged lines that a diff shows around a change.
const CONTEXT: usize = 2;
const MASK: &str = "***";
/// Words of YAML, the shell and health checks, which say nothing about a value.
const SYNTAX: &str = "| |- |+ > >- >+ && || ; CMD CMD-SHELL true false http localhost //localhost";
/// A shorter lower-case word or number of one field may well be in the fix for another.
const MIN_UNIQUE_LENGTH: usize = 10;

pub(crate) fn masked_diff(path: &str, old: &str, new: &str) -> String {
    let private = PrivateWords::of(old);
    let masked_old = masked(old, &|_, _| true);
    let masked_new = masked(new, &|name, word| private.has_part_of(name, word));
    let [old_lines, new_lines] = [&masked_old, &masked_new].map(|text| text.tokenize_lines());
    let mut out = format!("--- {path}\n+++ {path}\n");
    for hunk in TextDiff::from_lines(old, new).unified_diff().context_radius(CONTEXT).iter_hunks() {
        out += &format!("{}\n", hunk.header());
        for change in hunk.iter_changes() {
            let line = match change.tag() {
                ChangeTag::Insert => change.new_index().and_then(|at| new_lines.get(at)),
                ChangeTag::Delete | ChangeTag::Equal => {
                    change.old_index().and_then(|at| old_lines.get(at))
                }
            };
            out += &format!("{}{}", change.tag(), line.copied().unwrap_or_default());
            if change.missing_newline() {
                out += "\n\\ No newline at end of file\n";
            }
        }
    }
    out
}

/// The letters and digits of the user's values that may be secrets, each with its field's name.
struct PrivateWords<'t> {
    by_field: BTreeSet<(String, &'t str)>,
    /// Those that are masked in any field, since a fix may write out an alias.
    unique: BTreeSet<&'t str>,
}

impl<'t> PrivateWords<'t> {
    fn of(text: &'t str) -> Self {
        let mut by_field = BTreeSet::new();
        for Field { name, span, .. } in fields(text).into_iter().filter(|field| !field.is_harmless)
        {
            by_field.extend(parts(&text[span]).map(|part| (name.clone(), part)));
        }
        let is_unique = |part: &&str| {
            part.len() >= MIN_UNIQUE_LENGTH
                || part.contains(char::is_numeric) && part.contains(char::is_alphabetic)
        };
        Self {
            unique: by_field.iter().map(|(_, part)| *part).filter(is_unique).collect(),
            by_field,
        }
    }

    fn has_part_of(&self, name: &str, word: &str) -> bool {
        let is_private =
            |part| self.unique.contains(part) || self.by_field.contains(&(name.to_owned(), part));
        parts(word).next().is_none() || parts(word).any(is_private)
    }
}

fn parts(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|part| !part.is_empty())
}

/// A text with the same lines, and asterisks for the private words of its fields.
fn masked(text: &str, is_private: &dyn Fn(&str, &str) -> bool) -> String {
    let ends_word = |c: char| c.is_whitespace() || matches!(c, '"' | '\'' | ':');
    let (mut out, mut copied) = (String::new(), 0);
    for Field { name, span, .. } in fields(text).into_iter().filter(|field| !field.is_harmless) {
        out += &text[copied..span.start];
        for piece in text[span.clone()].split_inclusive(ends_word) {
            let word = piece.trim_end_matches(ends_word);
            if word.is_empty() || is_syntax(word) || !is_private(&name, word) {
                out += piece;
                continue;
            }
            // The number of words would tell something too.
            let before = out.strip_suffix([' ', ':']).and_then(|rest| rest.strip_suffix(MASK));
            out.truncate(before.unwrap_or(&out).len());
            out.extend([MASK, &piece[word.len()..]]);
        }
        copied = span.end;
    }
    out + &text[copied..]
}

/// A reference to a variable counts as syntax, unless it has a default.
fn is_syntax(word: &str) -> bool {
    let variable = word.strip_prefix("${").and_then(|rest| rest.strip_suffix('}'));
    SYNTAX.split(' ').any(|own| own == word)
        || variable.is_some_and(|name| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_harmless_values_and_the_new_words_of_a_fix_are_shown() {
        let old = "x-a: &a hunter2\nservices:\n  db:\n    image: postgres:17 # was 16\n    \
                   environment: [CHAVE_API=postgres, DB_HOST=db, 'A=${A}']\n    \
                   healthcheck: {test: curl localhost/t/abc, retries: 3}\n    ports: ['80:80']";
        let new = old.replace("curl localhost", "wget 127.0.0.1").replace("'A=${A}'", "B=hunter2");
        assert_eq!(
            masked_diff("a.yml", old, &new),
            "--- a.yml\n+++ a.yml\n@@ -3,5 +3,5 @@\n   db:\n     image: postgres:17 # ***\n\
             -    environment: [CHAVE_API=***, DB_HOST=db, 'A=${A}']\n\
             -    healthcheck: {test: ***, retries: 3}\n\
             +    environment: [CHAVE_API=***, DB_HOST=db, B=***]\n\
             +    healthcheck: {test: wget ***, retries: 3}\n     ports: ['80:80']\n\
             \\ No newline at end of file\n"
        );
    }
}
