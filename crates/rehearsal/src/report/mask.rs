//! Keeps the values of variables out of a report, which often ends up in a public CI log.
//!
//! A value is replaced by `${NAME}`, so the text stays readable. Values that hide nothing stay:
//! `1`, `latest`, and the names that the report shows anyway.

use crate::passwords::{Field, Finder, fields, is_location, is_secret_name};
use crate::read::setup::{Declared, Setup};
use compose::Vars;
use compose::value::labels;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

/// Settings that any log may have as words of its own.
#[rustfmt::skip]
const COMMON: [&str; 17] = [
    "true", "false", "yes", "no", "on", "off", "none", "null", "latest", "http", "https",
    "debug", "info", "warn", "warning", "error", "fatal",
];

/// A shorter value occurs by chance, so it is masked only under the name of a secret.
const MIN_LENGTH: usize = 4;

/// A shorter word may be the end of another. A longer one is also masked after an option like `-p`.
const MIN_SUFFIX_LENGTH: usize = 6;

/// A shorter word of a command or a label is more likely a program or an option than a secret.
const MIN_UNUSUAL_LENGTH: usize = 8;
const MIN_UNUSUAL_LOWER_CASE_LENGTH: usize = 13;

/// The values to mask, each with its variable.
#[derive(Default)]
pub(crate) struct Mask {
    values: BTreeMap<String, Variable>,
}

struct Variable {
    name: String,
    is_secret: bool,
}

/// A masked value in a text.
struct Match<'a> {
    range: Range<usize>,
    value: &'a str,
    variable: &'a Variable,
}

/// Whether a text is one word or one number, and so may also be part of a sentence.
fn is_plain(text: &str) -> bool {
    text.chars().all(char::is_alphabetic) || text.chars().all(|c| c.is_ascii_digit() || c == '.')
}

fn password_of_url(value: &str) -> Option<&str> {
    let (_, address) = value.split_once("://")?;
    let (account, _) = address.rsplit_once('@')?;
    account.split_once(':').map(|(_, password)| password)
}

/// The names that a report needs, and that a service's file has in plain sight.
fn public_names(service: &Declared) -> impl Iterator<Item = String> {
    let written = service.written("/image").chain(service.written("/volumes"));
    written.map(ToString::to_string).chain([service.full_name.clone()])
}

impl Mask {
    /// The mask for the variables that the person has given.
    pub(crate) fn of_variables(given: &Vars) -> Self {
        let mut mask = Self::default();
        given.iter().for_each(|(name, value)| mask.add(name, value, is_secret_name(name)));
        mask
    }

    /// The mask that also covers what the services get from their files.
    pub(crate) fn of(setup: &Setup) -> Self {
        let mut mask = Self::of_variables(&setup.plan.variables);
        setup.services.iter().for_each(|service| mask.add_service(service));
        let mut finder = Finder::default();
        for source in setup.plan.stacks.iter().flat_map(|stack| &stack.sources) {
            finder.file(&source.path, &source.text);
            mask.add_unusual_words(&source.text);
        }
        finder.finish().iter().for_each(|secret| mask.add(&secret.name, &secret.value, true));
        for stack in &setup.stacks {
            for (name, secret) in &stack.project.secrets {
                let text = secret["file"].as_str().and_then(|path| stack.file(path));
                mask.add(name, text.map_or("", |text| text.trim()), true);
            }
        }

        let mut public = setup.machines.clone();
        public.extend(setup.services.iter().flat_map(public_names));
        let made_up = setup.variables.iter().filter(|(name, _)| setup.is_made_up(name));
        public.extend(made_up.map(|(_, value)| value.clone()));
        mask.values.retain(|value, _| !public.iter().any(|name| name.contains(value)));
        mask
    }

    fn add_service(&mut self, service: &Declared) {
        for (name, value) in labels(&service.body, "environment") {
            let is_written =
                service.written("/environment").any(|it| it.to_string().contains(&value));
            if !(is_written && is_location(&name, &value)) {
                self.add(&name, &value, is_secret_name(&name));
            }
        }
    }

    /// A log must still name a missing program or a wrong option, so ordinary words stay.
    fn add_unusual_words(&mut self, stack: &str) {
        let is_unusual = |word: &&str| match word.chars().all(char::is_lowercase) {
            true => word.len() >= MIN_UNUSUAL_LOWER_CASE_LENGTH,
            false => word.len() >= MIN_UNUSUAL_LENGTH && !word.chars().all(char::is_uppercase),
        };
        // The dashes of a random key may cut it into pieces that each look ordinary.
        let is_key = |word: &&str| {
            word.len() >= MIN_UNUSUAL_LENGTH
                && !word.starts_with('-')
                && word.contains(char::is_lowercase)
                && word.contains(char::is_uppercase)
        };
        for Field { name, span, is_harmless } in fields(stack) {
            if !is_harmless && name != "#" {
                let value = &stack[span];
                let keys = value.split(|c: char| !c.is_alphanumeric() && c != '-' && c != '_');
                let words = value.split(|c: char| !c.is_alphanumeric()).filter(is_unusual);
                keys.filter(is_key).chain(words).for_each(|word| self.add(&name, word, false));
            }
        }
    }

    fn add(&mut self, name: &str, value: &str, is_secret: bool) {
        if let Some(password) = password_of_url(value) {
            self.add(name, password, true);
        }
        // A shell splits a value at its spaces, and a log escapes its quotes and accents.
        let pieces = value.split(|c: char| !c.is_ascii_graphic() || "\"'\\".contains(c));
        let pieces = pieces.filter(|piece| piece.len() >= MIN_LENGTH);
        let min_length = if is_secret { 2 } else { MIN_LENGTH };
        for form in pieces.chain([value]).filter(|form| form.len() >= min_length) {
            let lowercase = form.to_lowercase();
            if COMMON.contains(&lowercase.as_str()) {
                continue;
            }
            // Host names and some options are logged in lower case.
            for form in [form.to_owned(), lowercase] {
                let variable = Variable { name: name.to_owned(), is_secret };
                self.values.entry(form).or_insert(variable).is_secret |= is_secret;
            }
        }
    }

    /// Masks a text that comes from a program, from Docker or from the files.
    pub(crate) fn quoted(&self, text: &str) -> String {
        self.replace(text, |found| Some(found.variable.mention()))
    }

    /// Masks a sentence of the report. Its own words and numbers stay, even if a value equals one.
    pub(crate) fn sentence(&self, text: &str) -> String {
        self.replace(text, |found| (!found.is_prose(text)).then(|| found.variable.mention()))
    }

    fn replace(&self, text: &str, replacement: impl Fn(&Match<'_>) -> Option<String>) -> String {
        let mut matches = Vec::new();
        for (value, variable) in &self.values {
            for (start, _) in text.match_indices(value) {
                matches.push(Match { range: start..start + value.len(), value, variable });
            }
        }
        matches.retain(|found| !found.is_within_word(text));
        matches.sort_by_key(|found| (found.range.start, Reverse(found.range.end)));

        let (mut masked, mut end) = (String::new(), 0);
        for found in matches {
            let Some(replacement) = replacement(&found) else { continue };
            if found.range.start >= end {
                masked.extend([&text[end..found.range.start], &replacement]);
            }
            end = end.max(found.range.end);
        }
        masked + &text[end..]
    }
}

impl Variable {
    fn mention(&self) -> String {
        format!("${{{}}}", self.name)
    }
}

impl Match<'_> {
    /// Whether it is only part of a longer word or number, as `data` is of `database`.
    fn is_within_word(&self, text: &str) -> bool {
        let length = self.value.len();
        if !is_plain(self.value) && length >= MIN_LENGTH {
            return false;
        }
        let may_be_suffix =
            length >= if self.variable.is_secret { MIN_LENGTH } else { MIN_SUFFIX_LENGTH };
        text[self.range.end..].starts_with(char::is_alphanumeric)
            || !may_be_suffix && text[..self.range.start].ends_with(char::is_alphanumeric)
    }

    /// Whether it is a word of a sentence, and not part of a code span, a path or an address.
    fn is_prose(&self, text: &str) -> bool {
        let (before, after) = (&text[..self.range.start], &text[self.range.end..]);
        let is_in_code = before.matches('`').count() % 2 == 1;
        let head = before.rsplit(' ').next().unwrap_or_default();
        let tail = after.split(' ').next().unwrap_or_default();
        let word = [head, self.value, tail].concat();
        !is_in_code && is_plain(word.trim_matches(['(', ')', '.', ',', ':', ';', '?']))
    }
}
