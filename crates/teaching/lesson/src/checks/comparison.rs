//! Compares two labs, object by object. The coach, recovery, the recorder and validation each
//! present the result in their own way.

use super::condition::Kind;
use super::facts::{Fact, facts};
use super::flags::Setting;
use std::collections::BTreeMap;
use terminal::Workbench;

/// The columns that hold all that people set. Tasks are the swarm's own business.
const SET_BY_HAND: [(Kind, &[&str]); 11] = [
    (Kind::Service, &["image", "ports", "constraint", "env", ".Spec.Mode", ".Spec"]),
    (Kind::Node, &["role", "availability", ".Spec.Labels", ".Spec"]),
    (Kind::Container, &["image", "state", "networks", "ports"]),
    (Kind::Network, &[]),
    (Kind::Volume, &[]),
    (Kind::Secret, &["content"]),
    (Kind::Config, &["content"]),
    (Kind::Image, &[]),
    (Kind::File, &["content"]),
    (Kind::Machine, &["power", "cable", "closed", "firewall", "docker", "swarm"]),
    (Kind::Swarm, &["managers", "worker-token", "manager-token", "unlock-key", "ca"]),
];

/// What makes an object of one lab the counterpart of an object of the other.
#[derive(Clone, Copy, Debug)]
pub enum Identity {
    /// One lab is a later state of the other, and a recreated object is a new one.
    Id,
    /// The labs may have made their objects separately, under the same name on the same machine.
    Name,
}

/// Two labs.
#[derive(Clone, Copy)]
pub struct Comparison<'a> {
    /// The earlier lab, or the one that is to be changed.
    pub before: &'a Workbench,
    /// The later lab, or the wanted one.
    pub after: &'a Workbench,
    /// How objects are paired.
    pub identity: Identity,
}

/// An object with its counterpart.
#[derive(Clone)]
pub struct Pair<'a> {
    /// `None` if the object is new.
    pub old: Option<Fact<'a>>,
    /// The object in the lab `after`.
    pub new: Fact<'a>,
}

/// The objects of two labs, paired.
#[derive(Default)]
pub struct Paired<'a> {
    /// One for each object of the lab `after`.
    pub pairs: Vec<Pair<'a>>,
    /// The objects that only the lab `before` has.
    pub gone: Vec<Fact<'a>>,
}

/// One thing that people set, and in which two labs differ.
#[derive(Debug, PartialEq, Eq)]
pub struct Difference {
    /// The kind of the object.
    pub kind: Kind,
    name: String,
    machine: String,
    /// `None` if only one lab has the object.
    column: Option<&'static str>,
}

impl Identity {
    /// Namesakes, such as a node that has joined twice, pair up in order.
    pub(crate) fn pair<'a>(self, before: Vec<Fact<'a>>, after: Vec<Fact<'a>>) -> Paired<'a> {
        let key = |fact: &Fact<'_>| match self {
            Self::Id => (fact.kind, fact.id.clone(), String::new()),
            Self::Name => (fact.kind, fact.name.clone(), fact.machine().to_owned()),
        };
        let mut places = BTreeMap::<_, Vec<usize>>::new();
        for (place, fact) in before.iter().enumerate().rev() {
            places.entry(key(fact)).or_default().push(place);
        }
        let mut unpaired = Vec::from_iter(before.into_iter().map(Some));
        let mut pairs = Vec::new();
        for new in after {
            let place = places.get_mut(&key(&new)).and_then(Vec::pop);
            pairs.push(Pair { old: place.and_then(|place| unpaired[place].take()), new });
        }
        Paired { pairs, gone: unpaired.into_iter().flatten().collect() }
    }
}

impl<'a> Comparison<'a> {
    /// Pairs the objects by their names.
    #[must_use]
    pub const fn by_name(before: &'a Workbench, after: &'a Workbench) -> Self {
        Self { before, after, identity: Identity::Name }
    }

    /// The objects of one kind. Without a manager, nobody can tell which of the swarm's are gone.
    #[must_use]
    pub fn of(self, kind: Kind) -> Paired<'a> {
        let Some(after) = facts(kind, self.after) else { return Paired::default() };
        self.identity.pair(facts(kind, self.before).unwrap_or_default(), after)
    }

    /// The differences in what people set, for one kind of object after another.
    pub fn differences(self) -> impl Iterator<Item = Difference> {
        SET_BY_HAND.into_iter().flat_map(move |(kind, columns)| self.differences_in(kind, columns))
    }

    /// Whether the same was done in both labs, however it was done.
    #[must_use]
    pub fn is_same(self) -> bool {
        self.differences().next().is_none()
    }

    fn differences_in(self, kind: Kind, columns: &[&'static str]) -> Vec<Difference> {
        let made_by_hand = |workbench: &'a Workbench| {
            let all = facts(kind, workbench).unwrap_or_default();
            all.into_iter().filter(Fact::is_made_by_hand).collect()
        };
        let paired = self.identity.pair(made_by_hand(self.before), made_by_hand(self.after));
        let difference = |fact: &Fact<'_>, column| {
            let (name, machine) = (fact.name.clone(), fact.machine().to_owned());
            Difference { kind, name, machine, column }
        };
        let mut found = Vec::from_iter(paired.gone.iter().map(|fact| difference(fact, None)));
        for Pair { old, new } in &paired.pairs {
            let Some(old) = old else {
                found.push(difference(new, None));
                continue;
            };
            let changed = columns.iter().filter(|column| old.field(column) != new.field(column));
            found.extend(changed.map(|column| difference(new, Some(column))));
        }
        found
    }
}

impl Pair<'_> {
    /// The value that a column had.
    #[must_use]
    pub fn was(&self, column: &str) -> Option<String> {
        self.old.as_ref()?.field(column)
    }

    /// The value of a column, if it has changed. A missing value counts as `usual`.
    #[must_use]
    pub fn changed(&self, column: &str, usual: &str) -> Option<String> {
        let now = self.new.field(column).unwrap_or_else(|| usual.to_owned());
        (self.was(column).as_deref().unwrap_or(usual) != now).then_some(now)
    }

    /// The settings that only the new object has.
    #[must_use]
    pub fn added(&self) -> Vec<&Setting> {
        self.new.settings_not_in(self.old.as_ref())
    }

    /// The settings that only the old object has.
    #[must_use]
    pub fn removed(&self) -> Vec<&Setting> {
        self.old.as_ref().map(|old| old.settings_not_in(Some(&self.new))).unwrap_or_default()
    }

    /// Whether the object is new, or has other settings.
    pub(crate) fn differs(&self) -> bool {
        self.old.is_none() || !self.added().is_empty() || !self.removed().is_empty()
    }
}
