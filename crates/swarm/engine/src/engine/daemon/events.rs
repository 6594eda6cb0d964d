//! The daemon's events: written down, and told to those who listen (moby `daemon/events`).

use crate::engine::Engine;
use api::{ContainerId, Event, Timestamp};
use std::collections::BTreeMap;
use support::Rc;

/// Events that the daemon remembers.
const EVENTS_KEPT: usize = 256;
/// Among so many of the latest events one is sought that tells the same.
const ALIKE_SOUGHT: usize = 8;

impl Engine {
    /// Writes an event down and tells those who listen.
    pub(in crate::engine) fn event(
        &mut self,
        now: Timestamp,
        kind: &str,
        action: &str,
        actor: &str,
        attributes: BTreeMap<String, String>,
    ) {
        let event = Event {
            at: now,
            kind: kind.to_owned(),
            action: action.to_owned(),
            actor_id: actor.to_owned(),
            attributes: Rc::new(attributes),
            scope: "local".to_owned(),
        };
        self.keep_event(event);
    }

    /// An event of the swarm, if this machine's daemon watches a manager's store.
    pub fn tell_swarm_event(&mut self, event: Event) {
        if self.is_up() {
            self.keep_event(event);
        }
    }

    fn keep_event(&mut self, mut event: Event) {
        self.tell_event(&event);
        // what happens to one thing is mostly told with the same words: kept once
        let mut latest = self.events.iter().rev().take(ALIKE_SOUGHT);
        if let Some(alike) = latest.find(|e| e.attributes == event.attributes) {
            event.attributes = Rc::clone(&alike.attributes);
        }
        self.events.push_back(event);
        if self.events.len() > EVENTS_KEPT {
            self.events.pop_front();
        }
    }

    /// The event of a prune: the space that came back, without any name.
    pub(in crate::engine) fn prune_event(&mut self, now: Timestamp, kind: &str, reclaimed: u64) {
        let attributes = BTreeMap::from([("reclaimed".to_owned(), reclaimed.to_string())]);
        self.event(now, kind, "prune", "", attributes);
    }

    /// An event of a container: its image, name and labels, and what else is to say.
    pub(in crate::engine) fn container_event(
        &mut self,
        now: Timestamp,
        id: ContainerId,
        action: &str,
        more: &[(&str, String)],
    ) {
        let Some(container) = self.containers.get(&id).filter(|it| !it.hidden) else {
            return;
        };
        let mut attributes = container.config.labels.clone();
        attributes.insert("image".to_owned(), container.config.image.clone());
        attributes.insert("name".to_owned(), container.name.clone());
        for (key, value) in more {
            attributes.insert((*key).to_owned(), value.clone());
        }
        self.changed();
        self.event(now, "container", action, &id.to_string(), attributes);
    }
}
