//! HAProxy's ways from a frontend to a backend, as an onlooker is told them.

use super::Haproxy;
use super::conditions::{self, Condition, Term};
use super::config::{Line, Section};
use crate::routing::{Routing, short_rule};
use os::HttpRequest;

impl Haproxy {
    pub(super) fn routings_at(&self, port: u16) -> Vec<Routing> {
        let Some(frontend) = self.frontend(port) else { return Vec::new() };
        let switches = frontend.all("use_backend");
        let switched = switches.map(|switch| self.switched_routing(frontend, switch, port, None));
        switched.chain(self.default_routing(frontend, port)).collect()
    }

    pub(super) fn default_routing(&self, frontend: &Section, port: u16) -> Option<Routing> {
        let servers = self.servers.destinations(self.default_backend(frontend)?.name(), port);
        Some(Routing { rule: short_rule(None, None, port), servers })
    }

    /// A `use_backend` that asks for no host and no path goes by the name of its backend.
    pub(super) fn switched_routing(
        &self,
        frontend: &Section,
        switch: &Line,
        port: u16,
        request: Option<&HttpRequest>,
    ) -> Routing {
        let backend = switch.arg(0);
        let servers = self.servers.destinations(backend, port);
        let acls = self.config.inherited(frontend, "acl");
        for terms in Condition::read(switch.args_from(1)).iter().flat_map(Condition::demands) {
            let tests = tests_of(&terms, &acls);
            let host = tests.iter().find_map(|test| conditions::wanted_host(test, request));
            let path = tests.iter().find_map(|test| conditions::wanted_path(test, request));
            if host.or(path).is_some() {
                return Routing { rule: short_rule(host, path, port), servers };
            }
        }
        Routing { rule: backend.to_owned(), servers }
    }
}

fn tests_of<'a>(terms: &[Term<'a>], acls: &[&'a Line]) -> Vec<&'a [String]> {
    let mut tests = Vec::new();
    for term in terms {
        match *term {
            Term::Test(words) => tests.push(words),
            Term::Acl(name) => {
                let declared = acls.iter().filter(|acl| acl.arg(0) == name);
                tests.extend(declared.map(|acl| acl.args_from(1)));
            }
        }
    }
    tests
}
