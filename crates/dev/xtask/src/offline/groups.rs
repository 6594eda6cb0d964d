//! Sorts the page's files into the groups that a browser keeps, the most urgent first.

use std::collections::BTreeMap;

use course::editions::EDITIONS;
use locale::Language;
use serde::Serialize;
use serde_json::{Map, Value};

use super::{Files, SITE};
use crate::languages::{needs, of_a_start};
use crate::page::{DEFERRED, chunk_number, fingerprint, named};
use crate::texts;

/// The name of the document, whose address is that of its folder.
pub(super) const DOCUMENT: &str = "";

/// What a group is for. The groups are kept in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Kind {
    /// The page cannot open and answer without it.
    Page,
    /// It holds the later chunks of the simulator, and then the deferred chunk of the page's
    /// program.
    Simulator,
    /// It holds the scripts that are fetched when they are used.
    Tools,
    /// It holds a language's lessons, figures and further texts.
    Lessons,
    /// Only old works and teachers need it, so the course is ready without it.
    Extras,
}

/// Files that are kept together. `web/sw.d.ts` explains the fields.
#[derive(Debug, Serialize)]
pub(super) struct Group {
    pub(super) kind: Kind,
    pub(super) language: Option<&'static str>,
    pub(super) files: Map<String, Value>,
    pub(super) pack: Option<String>,
    pub(super) bytes: usize,
}

impl Group {
    /// A first visit has fetched the page and the simulator already, file by file.
    pub(super) fn gets_a_pack(&self) -> bool {
        self.kind > Kind::Simulator && self.files.len() > 1
    }
}

/// The groups of a page that has these files beside its document and its list.
pub(super) fn of(files: &Files) -> Vec<Group> {
    let mut groups = BTreeMap::new();
    let rewritten = [DOCUMENT, SITE].map(|name| (name, None));
    let others = files.iter().map(|(name, bytes)| (name.as_str(), Some(bytes)));
    let mut all = Vec::from_iter(others.chain(rewritten));
    // Chunk 10 is needed after chunk 2, although its name comes first.
    all.sort_by_key(|(name, _)| (name.starts_with(DEFERRED), chunk_number(name)));
    for (name, bytes) in all {
        for reader in readers(name) {
            let (kind, language) = (kind_of(name, reader), reader.map(Language::short));
            let empty = Group { kind, language, files: Map::new(), pack: None, bytes: 0 };
            let group = groups.entry((kind, language)).or_insert(empty);
            let print = bytes.map(|bytes| fingerprint(bytes)).unwrap_or_default();
            group.files.insert(name.to_owned(), print.into());
            group.bytes += bytes.map_or(0, Vec::len);
        }
    }
    groups.into_values().collect()
}

/// The languages whose readers need a file. `None` stands for all of them.
fn readers(name: &str) -> Vec<Option<Language>> {
    if !matches!(name.split_once('/'), Some(("lessons" | texts::FOLDER, _))) {
        return vec![None];
    }
    Language::ALL.iter().copied().filter(|language| needs(*language, name)).map(Some).collect()
}

fn kind_of(name: &str, reader: Option<Language>) -> Kind {
    let is_edition = name.strip_prefix("lessons/").is_some_and(|rest| rest.starts_with(EDITIONS));
    let is_later_chunk =
        name.starts_with(DEFERRED) || chunk_number(name).is_some_and(|number| number > 0);
    match reader {
        _ if is_edition || name == SITE => Kind::Extras,
        Some(language) if of_a_start(language).contains(&name.to_owned()) => Kind::Page,
        Some(_) => Kind::Lessons,
        None if is_later_chunk => Kind::Simulator,
        None if name == DOCUMENT || named(name).is_some() => Kind::Page,
        None => Kind::Tools,
    }
}
