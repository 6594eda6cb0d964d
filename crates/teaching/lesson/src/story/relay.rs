//! Words what a proxy did with a request: its rule, its choice, and the servers that are down.

use crate::story::narration::Narrator;
use lab::request_trace::{Backend, Relay, RequestTrace, Station};
use locale::say;

/// A caption has room for the names of so many servers that are down.
const MAX_NAMED: usize = 3;

fn chosen(relay: &Relay) -> Option<&Backend> {
    relay.backends.iter().find(|backend| backend.is_chosen)
}

impl Narrator<'_> {
    /// Whether a proxy or a balancer has a part in what is told of a request.
    pub(super) fn spreads(&self, trace: &RequestTrace) -> bool {
        trace.relay.is_some()
            || trace.legs.iter().any(|leg| matches!(leg.to, Station::Balancer(_)))
            || trace.calls.iter().any(|call| self.may_tell(call) && self.spreads(call))
    }

    /// A proxy's rule and its servers are clues, even in a request that was answered well.
    fn relay<'t>(&self, trace: &'t RequestTrace) -> Option<&'t Relay> {
        trace.relay.as_ref().filter(|_| !self.hides_causes)
    }

    pub(super) fn relays(&self, trace: &RequestTrace) -> Vec<Relay> {
        let mut relays = Vec::from_iter(self.relay(trace).cloned());
        for call in &trace.calls {
            relays.extend(self.relays(call));
        }
        relays
    }

    /// The request that the last of a row of proxies has passed on.
    pub(super) fn behind_proxies<'t>(&self, trace: &'t RequestTrace) -> &'t RequestTrace {
        let passed = trace.calls.last().filter(|call| trace.relay.is_some() && self.may_tell(call));
        passed.map_or(trace, |call| self.behind_proxies(call))
    }

    /// The summary of an answer that came through a proxy.
    pub(super) fn relayed(&self, trace: &RequestTrace, result: &str) -> Option<String> {
        let last = Some(self.behind_proxies(trace)).filter(|last| last.id != trace.id)?;
        let (language, proxy, server) = (self.language, self.server(trace), self.server(last));
        let relay = self.relay(trace).filter(|relay| relay.backends.len() > 1);
        let Some(Backend { label, .. }) = relay.and_then(chosen) else {
            return Some(say!(language => "story.sum.relayed", proxy, server, result));
        };
        let party = last.last_station().party();
        if *label == server || party.is_some_and(|party| party.name == *label) {
            return Some(say!(language => "story.sum.chosen", proxy, server, result));
        }
        Some(say!(language => "story.sum.chosen-way", proxy, backend = label, server, result))
    }

    /// Adds a proxy's choice to the caption of the step that reaches it.
    pub(super) fn add_choice(&self, trace: &RequestTrace, caption: &mut String) {
        let Some(relay) = self.relay(trace) else { return };
        if let Some(Backend { label: backend, .. }) = chosen(relay) {
            let (language, rule) = (self.language, &relay.rule);
            let count = relay.backends.iter().filter(|backend| !backend.is_down).count();
            *caption += " ";
            *caption += &match relay.failed_tries {
                0 => say!(language => "story.proxy.chooses", rule, backend, count),
                count => say!(language => "story.proxy.retries", backend, count),
            };
        }
        self.add_down(std::slice::from_ref(relay), caption);
    }

    pub(super) fn add_down(&self, relays: &[Relay], text: &mut String) {
        let down = relays.iter().flat_map(|relay| &relay.backends).filter(|own| own.is_down);
        let names: Vec<&str> = down.map(|backend| backend.label.as_str()).collect();
        let sentence = match names.len() {
            0 => return,
            1..=MAX_NAMED => say!(self.language => "story.proxy.down", names = names.join(", ")),
            count => say!(self.language => "story.proxy.many-down", count),
        };
        *text += " ";
        *text += &sentence;
    }
}
