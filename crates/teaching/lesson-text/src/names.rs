//! The names of a story in another language: of services, files and domains, and the sentences that
//! its files hold. They change in all that is played, and in the code that a text quotes.

use crate::lines::{At, is_choice};
use std::collections::BTreeMap;
use std::ops::Bound::Included;

/// Words and phrases of the original, each with what takes its place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names(pub(crate) BTreeMap<String, String>);

/// Behind these words stands a name of the lesson's own, which no learner sees.
const OWN: [&str; 4] = ["let ", "answer ", "id ", "if "];

impl Names {
    /// These names, and those of `shared` that they do not set.
    #[must_use]
    pub fn over(&self, shared: &Self) -> Self {
        Self(shared.0.clone().into_iter().chain(self.0.clone()).collect())
    }

    /// Each name of the original with its new one.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(old, new)| (old.as_str(), new.as_str()))
    }

    /// A part of a line that is no passage, with the new names.
    pub(crate) fn in_line(&self, at: At<'_>, part: &str) -> String {
        match at {
            // Only the values of `draw:` are indented.
            At::Front => match part.split_once(':').filter(|_| part.starts_with(' ')) {
                Some((name, values)) => [name, ":", &self.in_code(values)].concat(),
                None => part.to_owned(),
            },
            At::Block("check" | "feedback" | "wrong") if part.starts_with("step ") => part.into(),
            At::Block(_) => self.in_code(part),
            At::Text if is_choice(part) => self.in_code(part),
            At::Text | At::Fence(_) => part.to_owned(),
        }
    }

    /// A passage with the new names between its backticks.
    #[must_use]
    pub fn in_prose(&self, text: &str) -> String {
        let parts = code_spans(text).into_iter();
        parts.flat_map(|(prose, code)| [prose.to_owned(), self.in_code(code)]).collect()
    }

    /// Code with the new names. A name counts only as whole words, and the longest one wins.
    pub(crate) fn in_code(&self, code: &str) -> String {
        let (mut out, mut rest) = (String::new(), code);
        while !rest.is_empty() {
            let before = &code[..code.len() - rest.len()];
            let is_own = OWN.iter().any(|word| {
                before.strip_suffix(word).is_some_and(|it| it.is_empty() || it.ends_with(' '))
            });
            let (old, new) = match self.at_start_of(rest) {
                _ if is_own => (id(rest), id(rest)),
                Some(name) => name,
                None => (token(rest), token(rest)),
            };
            out += new;
            rest = &rest[old.len()..];
        }
        out
    }

    /// The longest name with which a text begins, and its new one. All such names sort between the
    /// text's first letter and the text itself, the longest last.
    fn at_start_of(&self, text: &str) -> Option<(&str, &str)> {
        let Self(names) = self;
        let letter = &text[..text.chars().next()?.len_utf8()];
        let (old, new) =
            names.range::<str, _>((Included(letter), Included(text))).rfind(|(old, _)| {
                text.strip_prefix(old.as_str())
                    .is_some_and(|after| !after.starts_with(char::is_alphanumeric))
            })?;
        Some((old, new))
    }
}

/// A passage in pairs: a piece of prose with its backticks, and the code that follows it.
#[must_use]
pub fn code_spans(text: &str) -> Vec<(&str, &str)> {
    let (mut pairs, mut done, mut from) = (Vec::new(), 0, 0);
    while let Some(opens) = text[from..].find('`').map(|at| from + at) {
        let begins = text.len() - text[opens..].trim_start_matches('`').len();
        let Some(length) = text[begins..].find(&text[opens..begins]) else { break };
        pairs.push((&text[done..begins], &text[begins..begins + length]));
        done = begins + length;
        from = done + begins - opens;
    }
    pairs.push((&text[done..], ""));
    pairs
}

/// The id with which a text begins, or else its first token.
fn id(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_alphanumeric() && !"-_".contains(c));
    Some(&text[..end.unwrap_or(text.len())]).filter(|id| !id.is_empty()).unwrap_or(token(text))
}

/// The beginning of a text within which no name begins: a word, a reference such as `{s.name}`, an
/// escape such as `\n`, or one sign.
fn token(text: &str) -> &str {
    let is_reference = |inner: &&str| {
        inner.chars().all(|c| c.is_alphanumeric() || "-_.:".contains(c)) && !inner.contains(":-")
    };
    let braced = text.strip_prefix('{').and_then(|rest| Some(rest.split_once('}')?.0));
    let word = text.find(|c: char| !c.is_alphanumeric()).unwrap_or(text.len());
    let length = match braced.filter(is_reference) {
        Some(inner) => inner.len() + 2,
        None if text.starts_with("\\n") || text.starts_with("\\t") => 2,
        None => word.max(text.chars().next().map_or(0, char::len_utf8)),
    };
    &text[..length]
}
