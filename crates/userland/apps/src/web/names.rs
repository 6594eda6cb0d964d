//! How a proxy finds the addresses of a name: through the C library at its start, or through a
//! resolver of its own while it runs.
//!
//! **Left out:** the name server that a configuration names. The container's own always answers.

use crate::program::Cx;
use api::Timestamp;
use os::net::{NetAnswer, NetRequest};

/// An answer is kept at least this long, so that the requests that waited for it can use it.
const LEAST_US: u64 = 100_000;

pub(super) fn is_address(host: &str) -> bool {
    host.parse::<std::net::Ipv4Addr>().is_ok()
}

fn addresses_in(answer: &NetAnswer) -> Vec<String> {
    if let NetAnswer::Addresses { addrs, .. } = answer { addrs.clone() } else { Vec::new() }
}

/// The addresses that the C library gives, which prefers `/etc/hosts` to the name server's answer.
pub(super) fn by_libc(cx: &Cx<'_>, name: &str, answer: &NetAnswer) -> Vec<String> {
    for line in cx.read("/etc/hosts").unwrap_or_default().lines() {
        let mut words = line.split('#').next().unwrap_or_default().split_whitespace();
        let address = words.next().unwrap_or_default();
        if is_address(address) && words.any(|word| word.eq_ignore_ascii_case(name)) {
            return vec![address.to_owned()];
        }
    }
    addresses_in(answer)
}

#[derive(Clone, Debug, PartialEq)]
struct Lookup {
    name: String,
    question: u64,
    valid_us: u64,
    answered: Option<Timestamp>,
    addresses: Vec<String>,
}

impl Lookup {
    fn is_stale(&self, now: Timestamp) -> bool {
        let valid_us = if self.addresses.is_empty() { 0 } else { self.valid_us };
        self.answered.is_some_and(|at| now.since_us(at) > valid_us.max(LEAST_US))
    }
}

/// A proxy's own resolver. It asks only when a request needs a name, so an idle lab stays at rest.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Resolver {
    lookups: Vec<Lookup>,
}

impl Resolver {
    pub(super) const fn new() -> Self {
        Self { lookups: Vec::new() }
    }

    /// The addresses of a name, at most `valid_us` old. `None` means that the answer is awaited.
    pub(super) fn look_up(
        &mut self,
        cx: &mut Cx<'_>,
        name: &str,
        valid_us: u64,
    ) -> Option<Vec<String>> {
        self.lookups.retain(|lookup| !lookup.is_stale(cx.now));
        for lookup in &self.lookups {
            if lookup.name == name && lookup.valid_us == valid_us {
                return lookup.answered.map(|_| lookup.addresses.clone());
            }
        }
        let name = name.to_owned();
        let question = cx.ask(NetRequest::Dns { name: name.clone() });
        let lookup = Lookup { name, question, valid_us, answered: None, addresses: Vec::new() };
        self.lookups.push(lookup);
        None
    }

    /// The addresses of the last answer for a name, sorted. No question is asked.
    pub(super) fn known(&self, name: &str) -> Vec<String> {
        let last = self.lookups.iter().rfind(|own| own.name == name && own.answered.is_some());
        let mut addresses = last.map(|lookup| lookup.addresses.clone()).unwrap_or_default();
        addresses.sort();
        addresses
    }

    /// Keeps an answer, if the question was one of its own.
    pub(super) fn hear(&mut self, now: Timestamp, question: u64, answer: &NetAnswer) {
        if let Some(lookup) = self.lookups.iter_mut().find(|lookup| lookup.question == question) {
            lookup.answered = Some(now);
            lookup.addresses = addresses_in(answer);
        }
    }
}
