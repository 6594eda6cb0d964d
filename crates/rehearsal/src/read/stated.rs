//! What a person states beside a service because the lab cannot know it.

use crate::read::file::Stack;
use crate::report::{Accept, Code};
use locale::say;
use serde_json::Value;

/// Docker ignores a key that begins with `x-`.
pub(crate) const KEY: &str = "x-enxame";

/// What can be said of a mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Statement {
    /// All machines see the same files there.
    Shared,
    /// Nothing is lost with its contents.
    Cache,
    /// It holds files that must be kept.
    Data,
    /// It holds data that take one writer at a time.
    OneWriter,
}

const STATEMENTS: [(&str, Statement); 4] = [
    ("shared", Statement::Shared),
    ("cache", Statement::Cache),
    ("data", Statement::Data),
    ("one-writer", Statement::OneWriter),
];

#[derive(Default)]
pub(crate) struct Stated {
    /// Each is about a volume's name, a path of the machines or a path of the container.
    pub(crate) mounts: Vec<(Statement, String)>,
    pub(crate) accepted: Vec<Accept>,
}

impl Stated {
    /// Reads what stands beside a service. A mistake is refused, so that no typo passes for a fact.
    pub(crate) fn read(stack: &Stack, key: &str, name: &str) -> Result<Self, String> {
        let mut stated = Self::default();
        let written = &stack.project.services[key][KEY];
        if written.is_null() {
            return Ok(stated);
        }
        let at = |below: &[&str]| stack.place(key, &[&[KEY], below].concat());
        let malformed = |below: &[&str]| say!("rehearse.stated.form", place = at(below));
        for (word, value) in written.as_object().ok_or_else(|| malformed(&[]))? {
            if let Some((_, statement)) = STATEMENTS.iter().find(|(known, _)| *known == word) {
                for mount in value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice) {
                    let mount = mount.as_str().filter(|text| !text.is_empty());
                    stated
                        .mounts
                        .push((*statement, mount.ok_or_else(|| malformed(&[word]))?.into()));
                }
            } else if let ("accept", Value::Object(reasons)) = (word.as_str(), value) {
                for (code, reason) in reasons {
                    let place = at(&[word, code]);
                    let reason = reason.as_str().map(str::trim).filter(|text| !text.is_empty());
                    stated.accepted.push(Accept {
                        code: Code::named(code).map_err(|why| format!("{place}: {why}"))?,
                        service: Some(name.to_owned()),
                        reason: reason.ok_or_else(|| malformed(&[word, code]))?.to_owned(),
                    });
                }
            } else {
                return Err(malformed(&[word]));
            }
        }
        Ok(stated)
    }
}
