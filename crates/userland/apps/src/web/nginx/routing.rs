//! nginx's locations with a `proxy_pass`, as an onlooker is told them.

use super::Loaded;
use super::config::Directive;
use super::route::{At, REDIRECTIONS, has, place_of, ports, target};
use crate::routing::{Destination, Routing, short_rule};
use crate::web::front::{host_of, upstream};
use crate::web::names::{Resolver, is_address};
use os::HttpRequest;

/// People give these names to a server that takes every host.
const PLACEHOLDERS: [&str; 3] = ["", "_", "localhost"];

struct Reader<'a> {
    loaded: &'a Loaded,
    resolver: &'a Resolver,
    port: u16,
    request: &'a HttpRequest,
}

pub(super) fn all(loaded: &Loaded, resolver: &Resolver) -> Vec<Routing> {
    let request = &HttpRequest::default();
    let mut routings = Vec::new();
    for server in loaded.http.all("server") {
        let Some(port) = ports(server).first().copied() else { continue };
        let mut at = At::new(&loaded.http, port, request, "");
        at.blocks = vec![&loaded.http];
        Reader { loaded, resolver, port, request }.collect(&mut at, server, &mut routings);
    }
    routings
}

/// The rule that passes a request on, provided that `try_files` finds no file for it.
pub(super) fn of_request(
    loaded: &Loaded,
    resolver: &Resolver,
    port: u16,
    request: &HttpRequest,
) -> Option<Routing> {
    let reader = Reader { loaded, resolver, port, request };
    let mut at = At::new(&loaded.http, port, request, "");
    for _ in 0..REDIRECTIONS {
        if let Some(routing) = reader.routing(&at) {
            return Some(routing);
        }
        let fallback = at.own("try_files")?.args.last()?;
        at.go_to(at.expand(fallback.split('?').next()?));
    }
    None
}

impl Reader<'_> {
    fn collect<'a>(&self, at: &mut At<'a>, block: &'a Directive, routings: &mut Vec<Routing>) {
        at.blocks.push(block);
        routings.extend(self.routing(at));
        for location in block.all("location") {
            self.collect(at, location, routings);
        }
        at.blocks.pop();
    }

    fn routing(&self, at: &At<'_>) -> Option<Routing> {
        let url = at.expand(at.own("proxy_pass")?.arg(0));
        if !at.inherited("return").is_empty() {
            return None;
        }
        let (place, _) = target(&url);
        let Some(group) = self.loaded.http.all("upstream").find(|own| own.arg(0) == place) else {
            return Some(Routing {
                rule: self.rule(at),
                servers: self.destinations(&place_of(&url)),
            });
        };
        let mut servers = Vec::new();
        for server in group.all("server") {
            for destination in self.destinations(server.arg(0)) {
                servers.push(Destination { is_down: has(server, "down"), ..destination });
            }
        }
        Some(Routing { rule: self.rule(at), servers })
    }

    fn rule(&self, at: &At<'_>) -> String {
        let lines = at.inherited("server_name");
        let names = lines.iter().flat_map(|line| &line.args).map(String::as_str);
        let mut names = names.filter(|name| !PLACEHOLDERS.contains(name));
        let asked = host_of(self.request);
        let host = names.clone().find(|name| os::files::matches(name, &asked)).or(names.next());
        let path = at.blocks.last().and_then(|location| location.args.last());
        short_rule(host, path.map(String::as_str).filter(|path| !path.starts_with('@')), self.port)
    }

    /// One destination for each address that nginx has for `HOST:PORT`.
    fn destinations(&self, place: &str) -> Vec<Destination> {
        let (host, port) = upstream(place);
        let mut addresses = self.resolver.known(&host);
        if addresses.is_empty() {
            addresses = self.loaded.addresses.get(&host).cloned().unwrap_or_default();
        }
        if addresses.is_empty() {
            return vec![Destination::new(&host, is_address(&host).then(|| host.clone()), port)];
        }
        addresses.into_iter().map(|address| Destination::new(&host, Some(address), port)).collect()
    }
}
