//! The traces that a lab keeps: the latest ones that a person caused, and those still awaited.

use super::{Cause, Detail, Failure, FailureSite, Leg, Relay, RequestTrace, Seen};
use crate::{CallId, Lab, Machine, RequestId};
use api::Timestamp;
use serde::{Deserialize, Serialize};
use support::Rc;

/// A lab keeps the traces of so many requests that a person has sent.
pub const MAX_WATCHED: usize = 100;
/// The requests of one trace. A proxy that passes to itself makes many more.
const MAX_IN_CHAIN: usize = 12;
/// The calls such as `docker exec` whose programs' requests are watched.
const MAX_FOLLOWERS: usize = 32;

/// What a person did to send requests. Those of one occasion are counted together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Occasion {
    /// A line in a terminal.
    Command {
        /// The terminal.
        terminal: Machine,
        /// The line's block there.
        block: u64,
    },
    /// A click on the map, at that instant.
    Map(Timestamp),
    /// A visit in the small browser, at that instant.
    Browser(Timestamp),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Traces {
    /// The oldest comes first.
    chains: Vec<Chain>,
    followers: Vec<(CallId, Occasion)>,
}

#[derive(Clone, Debug, PartialEq)]
struct Chain {
    trace: Rc<RequestTrace>,
    /// The chain is kept after its end.
    is_watched: bool,
}

impl RequestTrace {
    fn has(&self, id: RequestId) -> bool {
        self.find(id).is_some()
    }

    fn find(&self, id: RequestId) -> Option<&Self> {
        if self.id == id {
            return Some(self);
        }
        self.calls.iter().find_map(|call| call.find(id))
    }

    fn find_mut(&mut self, id: RequestId) -> Option<&mut Self> {
        if self.id == id {
            return Some(self);
        }
        self.calls.iter_mut().find_map(|call| call.find_mut(id))
    }

    fn requests(&self) -> usize {
        1 + self.calls.iter().map(Self::requests).sum::<usize>()
    }
}

impl Traces {
    /// Begins a chain that lasts until its first request ends, unless it is watched.
    pub(crate) fn begin(&mut self, trace: RequestTrace) {
        self.chains.push(Chain { trace: Rc::new(trace), is_watched: false });
    }

    /// Adds a request to the trace of the one that caused it.
    pub(crate) fn join(&mut self, parent: RequestId, call: RequestTrace) {
        let is_full = self.chain(parent).is_some_and(|first| first.requests() >= MAX_IN_CHAIN);
        let Some(parent) = self.get_mut(parent) else { return };
        let repeats = |last: &mut RequestTrace| {
            last.asked.host == call.asked.host && last.asked.port == call.asked.port
        };
        // The last call tells why a server failed, so it takes the place of an earlier one.
        let has_made_room = parent.calls.pop_if(|last| is_full || repeats(last)).is_some();
        parent.calls_left_out += u32::from(has_made_room || is_full);
        if has_made_room || !is_full {
            parent.calls.push(call);
        }
    }

    /// The first request of the chain that has this one.
    fn chain(&self, id: RequestId) -> Option<&Rc<RequestTrace>> {
        self.chains.iter().map(|chain| &chain.trace).rfind(|trace| trace.has(id))
    }

    pub(crate) fn has(&self, id: RequestId) -> bool {
        self.chain(id).is_some()
    }

    pub(crate) fn get_mut(&mut self, id: RequestId) -> Option<&mut RequestTrace> {
        let chain = self.chains.iter_mut().rfind(|chain| chain.trace.has(id))?;
        Rc::make_mut(&mut chain.trace).find_mut(id)
    }

    pub(crate) fn add_leg(&mut self, id: RequestId, leg: Leg) {
        if let Some(trace) = self.get_mut(id) {
            trace.legs.push(leg);
        }
    }

    /// The port of the station that a request has reached.
    pub(crate) fn last_port(&self, id: RequestId) -> Option<u16> {
        Some(self.chain(id)?.find(id)?.legs.last()?.port)
    }

    /// Notes a proxy's choice. A proxy chooses again only after a try has failed.
    pub(crate) fn relay(&mut self, id: RequestId, relay: Relay) {
        if let Some(trace) = self.get_mut(id) {
            let failed_tries = trace.relay.as_ref().map_or(0, |earlier| earlier.failed_tries + 1);
            trace.relay = Some(Relay { failed_tries, ..relay });
        }
    }

    pub(crate) fn add_detail(&mut self, id: RequestId, detail: Option<Detail>) {
        if let Some(trace) = self.get_mut(id) {
            trace.detail = detail;
        }
    }

    pub(crate) fn fail(&mut self, id: RequestId, place: FailureSite, cause: Cause) {
        if let Some(trace) = self.get_mut(id) {
            trace.failure = Some(Failure { place, cause });
        }
    }

    /// Ends a request, and returns its chain. A caller that has given up sees nothing of the end.
    pub(crate) fn end(
        &mut self,
        id: RequestId,
        seen: Seen,
        now: Timestamp,
    ) -> Option<Rc<RequestTrace>> {
        let trace = self.get_mut(id)?;
        trace.end = Some(if trace.seen(now) == Seen::Waiting { seen } else { Seen::Silence });
        let chain = self.chain(id).cloned();
        self.forget_ended();
        chain
    }

    fn forget_ended(&mut self) {
        self.chains.retain(|chain| chain.is_watched || chain.trace.end.is_none());
    }

    /// The occasion of a call such as `docker exec`, if a person made it.
    pub(crate) fn occasion_of(&self, call: CallId) -> Option<Occasion> {
        self.followers.iter().find(|(own, _)| *own == call).map(|(_, occasion)| *occasion)
    }
}

impl Lab {
    /// The latest requests that a person has sent, the oldest first, with those that still wait.
    pub fn watched_requests(&self) -> impl DoubleEndedIterator<Item = &Rc<RequestTrace>> + Clone {
        self.traces.chains.iter().filter(|chain| chain.is_watched).map(|chain| &chain.trace)
    }

    /// The trace of a request that is watched, or still awaited.
    #[must_use]
    pub fn request_trace(&self, id: RequestId) -> Option<&Rc<RequestTrace>> {
        self.traces.chain(id)
    }

    /// Keeps the trace of a request that has just been sent.
    pub fn watch_request(&mut self, id: RequestId, occasion: Occasion) {
        let chains = &mut self.traces.chains;
        let Some(chain) = chains.iter_mut().rfind(|chain| chain.trace.id == id) else { return };
        chain.is_watched = true;
        Rc::make_mut(&mut chain.trace).occasion = Some(occasion);
        for older in chains.iter_mut().rev().filter(|chain| chain.is_watched).skip(MAX_WATCHED) {
            older.is_watched = false;
        }
        self.traces.forget_ended();
    }

    /// Keeps the traces of the requests of the program whose output a call follows.
    pub fn watch_call(&mut self, call: CallId, occasion: Occasion) {
        let followers = &mut self.traces.followers;
        if followers.len() == MAX_FOLLOWERS {
            followers.remove(0);
        }
        followers.push((call, occasion));
    }

    /// Notes that nobody waits for a request any longer. The request itself goes on.
    pub fn abandon_request(&mut self, id: RequestId) {
        if let Some(trace) = self.traces.get_mut(id) {
            trace.gives_up_at = Some(self.now);
        }
    }
}
