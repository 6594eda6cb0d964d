//! The addresses behind nginx's upstreams: those of the start, and those that `resolver` finds for
//! a name in a variable or a server with `resolve`.

use super::config::{Directive, seconds};
use super::route::{has, place_of};
use super::{Loaded, log_error};
use crate::profile::condition::numbers;
use crate::program::Cx;
use crate::web::front::{Upstream, upstream};
use crate::web::names::{Resolver, is_address};

/// The lifetime of the answers of Docker's name server (libnetwork `resolver.go`, `respTTL`).
const TTL_S: u32 = 600;
/// The first version whose servers take `resolve` (nginx's `CHANGES`).
const RESOLVES_SINCE: [u32; 3] = [1, 27, 3];

/// The reason why a request cannot be passed on yet, or at all.
pub(super) enum Unresolved {
    Asking,
    /// The log gets these words, and the client a 502.
    Failed(String),
    /// The name server does not know this host. The client gets a 502.
    Unknown(Upstream),
}

fn resolver_of<'a>(http: &'a Directive, group: &'a Directive) -> Option<&'a Directive> {
    group.all("resolver").chain(http.all("resolver")).next()
}

/// The time for which a `resolver` keeps an answer.
fn valid_us(resolver: &Directive) -> u64 {
    let valid = resolver.args.iter().find_map(|arg| arg.strip_prefix("valid="));
    let valid_s = valid.map(seconds).filter(|seconds| *seconds > 0).unwrap_or(TTL_S);
    u64::from(valid_s) * 1_000_000
}

/// Refuses a server with `resolve` that lacks the version, the `zone` or the `resolver` for it.
pub(super) fn check(http: &Directive, version: &str) -> Result<(), String> {
    for group in http.all("upstream") {
        let Some(server) = group.all("server").find(|server| has(server, "resolve")) else {
            continue;
        };
        if numbers(version) < RESOLVES_SINCE {
            return Err(format!("invalid parameter \"resolve\" in {}", server.at));
        }
        let named = format!("upstream \"{}\" in {}", group.arg(0), group.at);
        if group.all("zone").next().is_none() {
            return Err(format!(
                "resolving names at run time requires {named} to be in shared memory"
            ));
        }
        if resolver_of(http, group).is_none() {
            return Err(format!("no resolver defined to resolve names at run time in {named}"));
        }
    }
    Ok(())
}

/// Whether a `proxy_pass` without variables names this host and port. nginx makes a group of it,
/// which a variable finds before any resolver is asked.
fn is_fixed(block: &Directive, wanted: &Upstream) -> bool {
    if block.name != "proxy_pass" {
        return block.block.iter().any(|inner| is_fixed(inner, wanted));
    }
    !block.arg(0).contains('$') && upstream(&place_of(block.arg(0))) == *wanted
}

fn with_port(addresses: Vec<String>, port: u16) -> Vec<Upstream> {
    addresses.into_iter().map(|address| (address, port)).collect()
}

/// Finds the upstreams of a request.
pub(super) struct Upstreams<'a> {
    pub(super) loaded: &'a Loaded,
    pub(super) resolver: &'a mut Resolver,
}

impl Upstreams<'_> {
    /// The addresses that a host had when the configuration was read.
    fn at_start(&self, (name, port): Upstream) -> Vec<Upstream> {
        with_port(self.loaded.addresses.get(&name).cloned().unwrap_or_else(|| vec![name]), port)
    }

    /// The addresses of a `proxy_pass` to `HOST:PORT`, where `resolver` holds.
    pub(super) fn of_host(
        &mut self,
        cx: &mut Cx<'_>,
        place: &str,
        resolver: Option<&Directive>,
    ) -> Result<Vec<Upstream>, Unresolved> {
        let wanted = upstream(place);
        let (name, port) = &wanted;
        if is_address(name) || is_fixed(&self.loaded.http, &wanted) {
            return Ok(self.at_start(wanted));
        }
        let Some(resolver) = resolver else {
            return Err(Unresolved::Failed(format!("no resolver defined to resolve {name}")));
        };
        let found =
            self.resolver.look_up(cx, name, valid_us(resolver)).ok_or(Unresolved::Asking)?;
        if found.is_empty() {
            return Err(Unresolved::Unknown(wanted));
        }
        Ok(with_port(found, *port))
    }

    /// The addresses of a server of a group. `None` means that its name is being asked.
    pub(super) fn of_server(
        &mut self,
        cx: &mut Cx<'_>,
        group: &Directive,
        server: &Directive,
    ) -> Option<Vec<Upstream>> {
        let (name, port) = upstream(server.arg(0));
        if !has(server, "resolve") {
            return Some(self.at_start((name, port)));
        }
        let valid_us = resolver_of(&self.loaded.http, group).map_or(0, valid_us);
        let mut found = self.resolver.look_up(cx, &name, valid_us)?;
        if found.is_empty() {
            log_error(cx, &not_found(&name));
        }
        // The turns must not follow the order of the answers, which changes at each question.
        found.sort();
        Some(with_port(found, port))
    }
}

pub(super) fn not_found(name: &str) -> String {
    format!("{name} could not be resolved (3: Host not found)")
}
