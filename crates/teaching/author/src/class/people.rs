//! Which works are one student's. The answer does not depend on the order of the files.

use super::keys::KeyKind;
use super::names::{Closeness, Name};
use super::owners::{self, Entry, Signature};
use super::report::{plain_label, plain_name};
use lesson::work::Work;
use serde::{Deserialize, Serialize};

/// Somebody who handed something in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Person {
    pub(super) name: String,
    /// Each e-mail, number or username that the person gave.
    pub(super) keys: Vec<String>,
    /// The first of the person's files.
    pub(super) file: String,
}

/// Whose a work is.
#[derive(Clone, Debug, Default)]
pub(super) struct Sender {
    /// The place among [`Roll::people`].
    pub(super) person: usize,
    pub(super) name: String,
    pub(super) key: String,
    pub(super) signature: Signature,
    /// The person's keys, if only the name shows that they are one person's.
    pub(super) joined_keys: Vec<String>,
}

/// The people of a class.
#[derive(Debug, Default)]
pub(super) struct Roll {
    pub(super) people: Vec<Person>,
    /// One for each work, in the order of the works.
    pub(super) senders: Vec<Sender>,
}

impl Roll {
    pub(super) fn of(works: &[(String, Result<Work, String>)]) -> Self {
        let entries = owners::entries(works);
        let mut piles: Vec<Pile<'_>> = entries.iter().enumerate().map(Pile::new).collect();
        piles.sort_by_key(|pile| pile.first.file);
        // The surest sign comes first.
        for is_one in [Pile::shares_place, Pile::shares_key, Pile::shares_work] {
            piles = joined(piles, &is_one);
        }
        let ambiguous = names_of_several(&piles);
        piles.iter_mut().for_each(|pile| pile.keyed_parts = usize::from(pile.has_key()));
        piles = joined(piles, &|one, other| {
            one.shares_name(other) && !ambiguous.iter().any(|name| one.is_called(name))
        });

        let mut roll = Self { people: Vec::new(), senders: vec![Sender::default(); works.len()] };
        for pile in piles {
            let person = pile.person();
            let has_loose_file = pile.entries().any(|entry| entry.owner().is_none());
            let is_joined = pile.keyed_parts > 1 && person.keys.len() > 1 && has_loose_file;
            let joined_keys = if is_joined { person.keys.clone() } else { Vec::new() };
            for (place, entry) in pile.members {
                let key = entry.key().or(person.keys.first().map(String::as_str));
                roll.senders[place] = Sender {
                    person: roll.people.len(),
                    name: entry.name(),
                    key: key.unwrap_or_default().to_owned(),
                    signature: entry.signature,
                    joined_keys: joined_keys.clone(),
                };
            }
            roll.people.push(person);
        }
        roll
    }
}

/// The entries that are known to be one person's.
struct Pile<'e> {
    first: &'e Entry<'e>,
    /// Each entry with its place among the works.
    members: Vec<(usize, &'e Entry<'e>)>,
    /// The names of the person's folders, and those in works that lie in nobody's folder.
    names: Vec<Name>,
    /// What the path tells, if the entry is a file that holds no work.
    guessed: Option<Name>,
    /// So many of the piles that were joined by name had a key.
    keyed_parts: usize,
}

impl<'e> Pile<'e> {
    fn new((place, entry): (usize, &'e Entry<'e>)) -> Self {
        let names = Vec::from_iter(entry.owner().or(entry.typed_name()).map(Name::new));
        let guessed = entry.work.is_none().then(|| Name::new(&entry.name()));
        Self { first: entry, members: vec![(place, entry)], names, guessed, keyed_parts: 0 }
    }

    fn take(&mut self, other: Self) {
        self.members.extend(other.members);
        self.names.extend(other.names);
        self.names.dedup();
        self.keyed_parts += other.keyed_parts;
    }

    fn entries(&self) -> impl Iterator<Item = &'e Entry<'e>> {
        self.members.iter().map(|(_, entry)| *entry)
    }

    fn any_pair(&self, other: &Self, holds: fn(&Entry<'e>, &Entry<'e>) -> bool) -> bool {
        self.entries().any(|own| other.entries().any(|theirs| holds(own, theirs)))
    }

    fn owner(&self) -> Option<&'e str> {
        self.entries().find_map(Entry::owner)
    }

    fn has_key(&self) -> bool {
        self.entries().any(|entry| entry.key().is_some())
    }

    fn is_called(&self, name: &Name) -> bool {
        self.names.iter().chain(&self.guessed).any(|own| own.closeness(name) == Closeness::Same)
    }

    /// Whether every name of one fits every name of the other. "Ana" must not join Ana Lima to Ana
    /// Souza.
    fn names_agree(&self, other: &Self) -> bool {
        self.names.iter().all(|own| {
            let fits = |theirs| own == theirs || own.closeness(theirs) >= Closeness::Shortened;
            other.names.iter().all(fits)
        })
    }

    fn shares_place(&self, other: &Self) -> bool {
        let [own, theirs] = [self.first, other.first];
        match (&own.folder, &theirs.folder) {
            (Some(folder), Some(second)) if folder.owner.is_some() => folder.path == second.path,
            _ => own.file == theirs.file && self.names == other.names && own.key() == theirs.key(),
        }
    }

    fn shares_key(&self, other: &Self) -> bool {
        self.any_pair(other, Entry::shares_key_with)
            && self.names_agree(other)
            && (!self.any_pair(other, lie_side_by_side) || self.is_other_assignment(other))
    }

    /// A teacher may unpack the downloads of two assignments into one folder. A student then has
    /// two folders, and unlike a namesake's copy the second one holds other works.
    fn is_other_assignment(&self, other: &Self) -> bool {
        self.owner().is_some()
            && self.owner() == other.owner()
            && !self.any_pair(other, have_rival_keys)
            && (self.has_more_than(other) || other.has_more_than(self))
    }

    fn has_more_than(&self, other: &Self) -> bool {
        let mut works = self.entries().filter_map(|entry| entry.work);
        works.any(|work| other.entries().all(|theirs| theirs.work != Some(work)))
    }

    /// Whether a student has handed in one work twice, and has signed it in two ways.
    fn shares_work(&self, other: &Self) -> bool {
        !self.names.is_empty()
            && !other.names.is_empty()
            && self.any_pair(other, Entry::shares_start_with)
            && self.names_agree(other)
            && !self.any_pair(other, lie_side_by_side)
            && !self.any_pair(other, have_rival_keys)
    }

    fn shares_name(&self, other: &Self) -> bool {
        self.is_namesake(other) && !self.is_apart_from(other)
    }

    fn is_namesake(&self, other: &Self) -> bool {
        self.names.iter().any(|name| other.is_called(name))
            || other.names.iter().any(|name| self.is_called(name))
    }

    /// Whether something tells two namesakes apart.
    fn is_apart_from(&self, other: &Self) -> bool {
        self.any_pair(other, lie_side_by_side) || self.any_pair(other, have_rival_keys)
    }

    fn person(&self) -> Person {
        let mut keys: Vec<String> = Vec::new();
        for key in self.entries().filter_map(Entry::key) {
            if !keys.iter().any(|known| known.eq_ignore_ascii_case(key)) {
                keys.push(key.to_owned());
            }
        }
        let name = self.owner().or(self.entries().find_map(Entry::typed_name));
        let name = name.map_or_else(|| self.first.name(), plain_name);
        Person { name, keys, file: plain_label(self.first.file) }
    }
}

/// Whether two entries lie in different folders of one download.
fn lie_side_by_side<'e>(one: &Entry<'e>, other: &Entry<'e>) -> bool {
    let (Some(own), Some(theirs)) = (&one.folder, &other.folder) else { return false };
    own.path != theirs.path && own.is_beside(theirs)
}

/// A student has an e-mail and a number, but hardly two numbers.
fn have_rival_keys<'e>(one: &Entry<'e>, other: &Entry<'e>) -> bool {
    let (Some(own), Some(theirs)) = (one.key(), other.key()) else { return false };
    KeyKind::of(own) == KeyKind::of(theirs) && !one.shares_key_with(other)
}

fn joined<'e>(
    piles: Vec<Pile<'e>>,
    is_one: &dyn Fn(&Pile<'e>, &Pile<'e>) -> bool,
) -> Vec<Pile<'e>> {
    let mut joined: Vec<Pile<'e>> = Vec::new();
    for pile in piles {
        match joined.iter_mut().find(|known| is_one(known, &pile)) {
            Some(known) => known.take(pile),
            None => joined.push(pile),
        }
    }
    joined
}

/// The names that several people have. A work with nothing but such a name may be anyone's of them.
fn names_of_several(piles: &[Pile<'_>]) -> Vec<Name> {
    let mut names = Vec::new();
    for (place, pile) in piles.iter().enumerate() {
        if piles[..place].iter().any(|other| pile.is_namesake(other) && pile.is_apart_from(other)) {
            names.extend(pile.names.iter().cloned());
        }
    }
    names
}
