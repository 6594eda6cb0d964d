//! What [customers](crate::customers) have met, one after the other, and what was done meanwhile.

use crate::customers::INTERVAL_US;
use api::Timestamp;
use serde::{Deserialize, Serialize};
use support::Rc;
use terminal::browser::Address;

/// A new try begins with so many customers from before its command.
const LEAD: usize = 4;

/// The customers of one address, over some time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Strip {
    /// The address that they call.
    pub address: Address,
    /// The oldest comes first.
    pub visits: Vec<Visit>,
    /// The oldest comes first.
    pub events: Vec<Event>,
}

/// One customer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Visit {
    /// When the request was sent.
    pub at: Timestamp,
    /// The version that answered, or `None` if the request was lost.
    pub answer: Option<Rc<Version>>,
    /// The swarm had nothing to do at that instant.
    pub is_at_rest: bool,
}

/// The maker of an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Version {
    /// The service, unless a plain container has answered.
    pub service: Option<String>,
    /// The image, without its digest.
    pub image: String,
}

/// Something that may have made a difference to customers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// When it began.
    pub at: Timestamp,
    /// Who caused it.
    pub kind: EventKind,
    /// The command, or a few words in the reader's language.
    pub label: String,
}

/// The kinds of [`Event`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// A command that changes something.
    Command,
    /// Something was broken or mended.
    Fault,
    /// The swarm itself has changed its leader, or given an update up.
    Swarm,
}

impl Visit {
    /// Whether the customer got no page.
    #[must_use]
    pub const fn is_lost(&self) -> bool {
        self.answer.is_none()
    }

    const fn is_calm(&self) -> bool {
        self.is_at_rest && !self.is_lost()
    }
}

impl Strip {
    /// How many customers were lost.
    #[must_use]
    pub fn lost(&self) -> usize {
        self.visits.iter().filter(|visit| visit.is_lost()).count()
    }

    /// The longest time in which nobody was served: one interval for each loss in a row.
    #[must_use]
    pub fn longest_gap_us(&self) -> u64 {
        let gaps = self.visits.split(|visit| !visit.is_lost());
        gaps.map(|gap| gap.len() as u64 * INTERVAL_US).max().unwrap_or(0)
    }

    /// Adds an event at its place.
    pub fn note(&mut self, event: Event) {
        self.events.insert(self.events.partition_point(|own| own.at <= event.at), event);
    }

    /// Whether the swarm or its customers were disturbed after an instant.
    #[must_use]
    pub fn is_stirred_since(&self, at: Timestamp) -> bool {
        self.visits.iter().any(|visit| visit.at >= at && !visit.is_calm())
    }

    pub(crate) fn forget_before(&mut self, at: Timestamp) {
        self.visits.drain(..self.visits.partition_point(|visit| visit.at < at));
        self.events.retain(|event| event.at >= at);
    }

    /// The try before the latest one, if there is one, and the latest. A try begins with a command
    /// or a fault that disturbs a calm lab, once the try before it has something to be compared.
    #[must_use]
    pub fn tries(&self) -> (Option<Self>, Self) {
        let mut before = None;
        let mut latest = self.clone();
        for event in self.events.iter().filter(|event| event.kind != EventKind::Swarm) {
            let place = latest.visits.partition_point(|visit| visit.at < event.at);
            let (past, coming) = latest.visits.split_at(place);
            let lead = past.iter().rev().take(LEAD).take_while(|visit| visit.is_calm()).count();
            let (past, calm) = past.split_at(place - lead);
            let is_stirred = !coming.iter().take(LEAD).all(Visit::is_calm);
            let has_story =
                past.windows(2).any(|pair| matches!(pair, [a, b] if a.answer != b.answer));
            let Some(start) =
                calm.first().map(|visit| visit.at).filter(|_| is_stirred && has_story)
            else {
                continue;
            };
            let events = latest.events.iter().filter(|own| own.at < start).cloned().collect();
            before = Some(Self { address: self.address.clone(), visits: past.to_vec(), events });
            latest.forget_before(start);
        }
        (before, latest)
    }
}
