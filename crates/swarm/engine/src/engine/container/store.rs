//! All containers of an engine, and which of them were changed lately.
//!
//! The agent and the lab's view look at the engine after each of its changes. With the list of
//! changes they look at one container where they would look at hundreds.
//!
//! **Invariant:** no container is changed but through [`Containers`], and no name but through
//! [`Containers::rename`].

use crate::engine::{Container, Engine};
use api::ContainerId;
use std::cell::OnceCell;
use std::collections::{BTreeMap, VecDeque};
use std::ops::Deref;
use support::Derived;

/// Changes that are remembered. A reader that is further behind looks at all containers.
const REMEMBERED: usize = 32;

/// A place in the row of an engine's changes to its containers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Bookmark(u64);

/// The containers by id.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::engine) struct Containers {
    all: BTreeMap<ContainerId, Container>,
    journal: Derived<Journal>,
    /// Built on first use.
    by_name: Derived<OnceCell<BTreeMap<String, ContainerId>>>,
}

#[derive(Clone, Debug, Default)]
struct Journal {
    end: Bookmark,
    /// The changes up to this one are no longer in `latest`.
    forgotten: Bookmark,
    latest: VecDeque<(Bookmark, ContainerId)>,
}

impl Journal {
    fn note(&mut self, id: ContainerId) {
        self.end.0 += 1;
        if self.latest.back().is_some_and(|(_, last)| *last == id) {
            self.latest.pop_back();
        } else if self.latest.len() == REMEMBERED
            && let Some((oldest, _)) = self.latest.pop_front()
        {
            self.forgotten = oldest;
        }
        self.latest.push_back((self.end, id));
    }
}

impl Deref for Containers {
    type Target = BTreeMap<ContainerId, Container>;

    fn deref(&self) -> &Self::Target {
        &self.all
    }
}

impl Containers {
    pub(in crate::engine) fn get_mut(&mut self, id: &ContainerId) -> Option<&mut Container> {
        self.journal.note(*id);
        self.all.get_mut(id)
    }

    pub(in crate::engine) fn values_mut(&mut self) -> impl Iterator<Item = &mut Container> {
        let end = Bookmark(self.journal.end.0 + 1);
        *self.journal = Journal { end, forgotten: end, latest: VecDeque::new() };
        self.all.values_mut()
    }

    pub(in crate::engine) fn insert(&mut self, container: Container) {
        self.journal.note(container.id);
        if let Some(by_name) = self.by_name.get_mut() {
            by_name.insert(container.name.clone(), container.id);
        }
        self.all.insert(container.id, container);
    }

    pub(in crate::engine) fn remove(&mut self, id: &ContainerId) -> Option<Container> {
        self.journal.note(*id);
        let container = self.all.remove(id)?;
        if let Some(by_name) = self.by_name.get_mut() {
            by_name.remove(&container.name);
        }
        Some(container)
    }

    pub(in crate::engine) fn rename(&mut self, id: ContainerId, name: &str) {
        if let Some(mut container) = self.remove(&id) {
            name.clone_into(&mut container.name);
            self.insert(container);
        }
    }

    pub(in crate::engine) fn named(&self, name: &str) -> Option<ContainerId> {
        let index = || self.all.values().map(|own| (own.name.clone(), own.id)).collect();
        self.by_name.get_or_init(index).get(name).copied()
    }
}

impl Engine {
    /// The present end of the changes to containers.
    #[must_use]
    pub fn bookmark(&self) -> Bookmark {
        self.containers.journal.end
    }

    /// The containers that were made, changed or removed since then, in the order of their ids.
    /// Without an answer any container may have been.
    #[must_use]
    pub fn changed_since(&self, then: Bookmark) -> Option<Vec<ContainerId>> {
        let Journal { end, forgotten, latest } = &*self.containers.journal;
        if !(*forgotten..=*end).contains(&then) {
            return None;
        }
        let since = latest.iter().rev().take_while(|(at, _)| *at > then);
        let mut ids: Vec<ContainerId> = since.map(|(_, id)| *id).collect();
        ids.sort();
        ids.dedup();
        Some(ids)
    }
}
