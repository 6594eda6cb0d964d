//! The entries that are known to be one person's, and how two such piles compare.

use super::keys::KeyKind;
use super::names::{Name, exact};
use super::owners::{Entry, Signature};
use super::people::Person;
use super::questions::digest;
use super::report::{plain_label, plain_name};
use crate::copied_work::first_command_at;
use crate::submission_path::{self, name_in};
use lesson::work::{Student, Work};
use locale::say;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(crate) struct Pile<'e> {
    /// Each entry with its place among all.
    pub(crate) members: Vec<(usize, &'e Entry<'e>)>,
    /// The [`exact`] forms of the person's names and IDs.
    pub(crate) names: BTreeSet<String>,
    pub(crate) keys: BTreeSet<String>,
    /// The IDs as Moodle compares them, with their punctuation.
    pub(crate) ids: BTreeSet<String>,
    pub(crate) folders: BTreeSet<&'e str>,
    pub(crate) is_undecided: bool,
    /// Another pile differs from it only in the punctuation of an ID.
    pub(crate) has_twin: bool,
}

/// One pile for each student's folder, and for each signature in any other file.
pub(crate) fn by_place<'e>(entries: &'e [Entry<'e>]) -> Vec<Pile<'e>> {
    let mut piles: BTreeMap<_, Pile<'e>> = BTreeMap::new();
    for (place, entry) in entries.iter().enumerate() {
        let key = match entry.folder {
            Some(folder) => (folder, None, None),
            None if entry.work.is_some() => (entry.file, entry.typed_name(), entry.key()),
            None => continue,
        };
        let pile = piles.entry(key).or_default();
        let is_own = matches!(entry.signature, Signature::Own | Signature::Nickname);
        pile.members.push((place, entry));
        pile.names.extend(
            entry.owner().into_iter().chain(entry.typed_name().filter(|_| is_own)).map(exact),
        );
        pile.keys.extend(entry.key().filter(|_| is_own).map(exact));
        pile.ids.extend(entry.key().filter(|_| is_own).map(str::to_lowercase));
        pile.folders.extend(entry.folder);
        pile.is_undecided |= entry.signature == Signature::Undecided;
    }
    piles.into_values().collect()
}

impl<'e> Pile<'e> {
    pub(crate) fn merged(piles: Vec<Self>) -> Self {
        let mut all = Self::default();
        for pile in piles {
            all.members.extend(pile.members);
            all.names.extend(pile.names);
            all.keys.extend(pile.keys);
            all.ids.extend(pile.ids);
            all.folders.extend(pile.folders);
            all.is_undecided |= pile.is_undecided;
            all.has_twin |= pile.has_twin;
        }
        all
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = &'e Entry<'e>> + Clone {
        self.members.iter().map(|(_, entry)| *entry)
    }

    pub(crate) fn works(&self) -> impl Iterator<Item = &'e Work> + Clone {
        self.entries().filter_map(|entry| entry.work)
    }

    pub(crate) fn shares_name(&self, other: &Self) -> bool {
        // Moodle's own spelling tells two folders apart, whatever was typed in them.
        let owners =
            |pile: &Self| BTreeSet::from_iter(pile.folders.iter().map(|it| exact(name_in(it))));
        !self.names.is_disjoint(&other.names)
            && (self.folders.is_empty()
                || other.folders.is_empty()
                || !owners(self).is_disjoint(&owners(other)))
    }

    fn shares_key(&self, other: &Self) -> bool {
        !self.keys.is_disjoint(&other.keys)
    }

    /// In one download, Moodle gives each student one folder.
    fn shares_download(&self, other: &Self) -> bool {
        let is_beside = |own: &&str| {
            other
                .folders
                .iter()
                .any(|it| submission_path::folder(it) == submission_path::folder(own))
        };
        self.folders.iter().any(is_beside)
    }

    pub(crate) fn is_surely(&self, other: &Self) -> bool {
        let continues = || {
            let lacks_key = self.keys.is_empty() || other.keys.is_empty();
            lacks_key
                && self.works().any(|own| other.works().any(|theirs| shares_start(own, theirs)))
        };
        self.shares_name(other)
            && !self.shares_download(other)
            && (!self.ids.is_disjoint(&other.ids) || continues())
    }

    pub(crate) fn may_be(&self, other: &Self) -> bool {
        if self.shares_name(other) {
            // The teacher may have unpacked two downloads into one folder.
            return !self.shares_download(other) || self.shares_key(other);
        }
        self.shares_key(other) && (self.folders.is_empty() || other.folders.is_empty())
    }

    /// Each first signature of a work, with the one under which that work was handed in later.
    fn corrections(&self) -> impl Iterator<Item = (&'e Student, &'e Entry<'e>)> {
        self.entries().filter_map(|entry| Some((entry.work?.record.student.as_ref()?, entry)))
    }

    fn is_corrected_name(&self, name: &str) -> bool {
        self.corrections().any(|(first, entry)| {
            let differs = |later: &str| !Name::new(later).resembles(&Name::new(name));
            first.name == name && entry.typed_name().is_some_and(differs)
        })
    }

    fn is_corrected_key(&self, key: &str) -> bool {
        self.corrections().any(|(first, entry)| {
            let differs = |later: &str| {
                !later.eq_ignore_ascii_case(key) && KeyKind::of(later) == KeyKind::of(key)
            };
            first.key == key && entry.key().is_some_and(differs)
        })
    }

    /// Moodle's spelling, or else the fullest one that the student has not corrected.
    pub(crate) fn name(&self) -> String {
        let fullest = |names: BTreeSet<&'e str>| {
            names.into_iter().max_by_key(|it| (!self.is_corrected_name(it), it.len(), *it))
        };
        let owner = fullest(self.entries().filter_map(Entry::owner).collect());
        let typed = || fullest(self.entries().filter_map(Entry::typed_name).collect());
        plain_name(owner.or_else(typed).unwrap_or_else(|| name_in(self.file())))
    }

    pub(crate) fn file(&self) -> &'e str {
        self.entries().map(|entry| entry.file).min().unwrap_or_default()
    }

    fn keys(&self) -> Vec<String> {
        let given = BTreeSet::from_iter(self.entries().filter_map(Entry::key));
        let (corrected, valid): (Vec<_>, Vec<_>) =
            given.into_iter().partition(|key| self.is_corrected_key(key));
        let mut keys = if valid.is_empty() { corrected } else { valid };
        keys.sort_by_cached_key(|key| (exact(key), key.to_lowercase()));
        keys.dedup_by_key(|key| key.to_lowercase());
        keys.into_iter().map(plain_name).collect()
    }

    /// Stays the same when a loose file is renamed. Without an ID or a folder, only the beginning
    /// of the earliest work tells two namesakes apart.
    pub(crate) fn identity(&self) -> String {
        let is_anonymous = self.keys.is_empty() && self.folders.is_empty();
        let start = format!("{:?}", self.works().filter(|_| is_anonymous).map(start).min());
        let ids = self.ids.iter().filter(|_| self.has_twin);
        let signs = self.names.iter().chain(&self.keys).chain([&start]).chain(ids);
        let signs = signs.map(String::as_str);
        digest(signs.chain(self.folders.iter().map(|folder| submission_path::base(folder))))
    }

    pub(crate) fn label(&self) -> String {
        let keys = self.keys().join(", ");
        let keys = if keys.is_empty() { say!("class.ask.people.no-id") } else { keys };
        say!("class.ask.people.label", name = self.name(), keys, file = plain_label(self.file()))
    }

    pub(crate) fn lessons(&self) -> impl Iterator<Item = String> {
        self.entries().filter_map(|entry| entry.lesson).map(str::to_owned)
    }

    pub(crate) fn person(&self) -> Person {
        let folders = self.folders.iter().map(|folder| submission_path::base(folder));
        let signs = self.names.iter().chain(&self.keys).chain(&self.ids).map(String::as_str);
        let mut signs = BTreeSet::from_iter(signs.chain(folders).map(|sign| digest([sign])));
        if self.keys.is_empty() && self.folders.is_empty() {
            signs.insert(self.identity());
        }
        // A file without a name keeps this sign when the teacher says whose it is.
        let nameless = self.entries().filter(|it| it.typed_name().is_none() && it.folder.is_none());
        signs.extend(
            nameless.filter_map(|it| it.work).map(|it| digest([&*format!("{:?}", start(it))])),
        );
        let (name, keys) = (self.name(), self.keys());
        Person {
            // Without a name of its own, a person is called after a file, which may be renamed.
            code: match self.names.is_empty() {
                true => self.identity(),
                false => digest([&*exact(&name), &keys.join(" ").to_lowercase()]),
            },
            label: name.clone(),
            name,
            keys,
            signs,
            file: plain_label(self.file()),
            has_folder: !self.folders.is_empty(),
            is_undecided: self.is_undecided,
        }
    }
}

/// The date, the seed and the first command's instant of a work.
fn start(work: &Work) -> (Option<i64>, u64, Option<u64>) {
    (work.record.begun.map(|date| date.ms), work.head.seed, first_command_at(work))
}

/// Whether both works were begun in the same lab at the same instant. A teacher's link gives a
/// whole class one seed and one date, so the first command must be the same too.
fn shares_start(own: &Work, theirs: &Work) -> bool {
    let (begun, _, first) = start(own);
    begun.is_some() && first.is_some() && start(own) == start(theirs) || own == theirs
}
