//! HAProxy for HTTP: `bind`, `server`, `server-template`, `default_backend`, and `use_backend` by
//! host or path, health checks, `option forwardfor` and `option redispatch`.
//!
//! `reading` makes a `config` of the files. On the way `lines`, `links` and `system` refuse what
//! HAProxy refuses, and name the valid settings that the lab reads past.
//!
//! **Left out:** algorithms other than round robin, the second between two tries of a refused
//! connection, the page of statistics, and protocols other than HTTP.

mod arguments;
mod conditions;
mod config;
mod forwardfor;
mod health;
mod keywords;
mod lines;
mod links;
mod reading;
mod routing;
mod servers;
mod system;

use super::front::{
    HTML, Miss, Route, Rules, Turns, Upstream, are_loopback, opens_ipv6, port_of, response,
};
use crate::Input;
use crate::profile::condition::numbers;
use crate::program::Cx;
use crate::routing::Routing;
use api::{Complaint, Timestamp};
use conditions::Condition;
use config::{Config, Line, Section};
use forwardfor::ForwardFor;
use os::connection::KeepAlive;
use os::net::{HttpRequest, HttpResponse};
use servers::{ALERT, SAME_PORT, Servers};
use std::collections::BTreeSet;

/// The default of `pool-purge-delay`, after which idle connections begin to be closed.
const PURGE_S: u32 = 5;

/// The default of `retries`.
const RETRIES: u8 = 3;

/// Stands in for a `timeout connect` that the configuration lacks.
const CONNECT_US: u64 = 5_000_000;

const NO_LISTENER: &str =
    "Configuration file has no error but will not start (no listener) => exit(2).\n";

const UNAVAILABLE: &str = "<html><body><h1>503 Service Unavailable</h1>\nNo server is available \
                           to handle this request.\n</body></html>\n";

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Haproxy {
    version: String,
    config: Config,
    servers: Servers,
    loading: Option<Loading>,
    turns: Turns,
}

/// A configuration that waits for the addresses of its servers.
#[derive(Clone, Debug, PartialEq)]
struct Loading {
    config: Config,
    servers: Servers,
}

impl Haproxy {
    fn frontend(&self, port: u16) -> Option<&Section> {
        let mut sections = self.config.sections.iter();
        sections.find(|section| section.addresses().any(|address| port_of(address) == Some(port)))
    }

    /// The `backend` or `listen` whose servers get a request.
    fn backend(&self, port: u16, request: &HttpRequest) -> Option<&Section> {
        let frontend = self.frontend(port)?;
        match self.switch(frontend, request) {
            Some(rule) => self.config.backend(rule.arg(0)),
            None => self.default_backend(frontend),
        }
    }

    /// The first `use_backend` that takes a request.
    fn switch<'a>(&self, frontend: &'a Section, request: &HttpRequest) -> Option<&'a Line> {
        let mut acls = self.config.inherited(frontend, "acl");
        acls.retain(|acl| conditions::holds(acl.args_from(1), request));
        let met: BTreeSet<&str> = acls.iter().map(|acl| acl.arg(0)).collect();
        frontend.all("use_backend").find(|rule| {
            Condition::read(rule.args_from(1)).is_ok_and(|own| own.holds(&met, request))
                && self.config.backend(rule.arg(0)).is_some()
        })
    }

    fn default_backend<'a>(&'a self, frontend: &'a Section) -> Option<&'a Section> {
        match self.config.inherited(frontend, "default_backend").pop() {
            Some(rule) => self.config.backend(rule.arg(0)),
            None => frontend.kind.is_backend().then_some(frontend),
        }
    }

    /// The arguments of the lines with a keyword that hold for a request: those of its frontend,
    /// and then those of its backend.
    fn settings<'a>(
        &'a self,
        keyword: &'a str,
        port: u16,
        request: &HttpRequest,
    ) -> Vec<&'a [String]> {
        let proxies = self.frontend(port).into_iter().chain(self.backend(port, request));
        let lines = proxies.flat_map(|proxy| self.config.inherited(proxy, keyword));
        lines.map(|line| line.args.as_slice()).collect()
    }

    /// The words behind the last line that begins with these two, such as `timeout connect`.
    fn setting<'a>(
        &'a self,
        [keyword, name]: [&'a str; 2],
        port: u16,
        request: &HttpRequest,
    ) -> Option<&'a [String]> {
        let mut all =
            self.settings(keyword, port, request).into_iter().filter_map(<[_]>::split_first);
        all.rfind(|(first, _)| *first == name).map(|(_, rest)| rest)
    }

    fn has_option(&self, name: &str, port: u16, request: &HttpRequest) -> bool {
        self.setting(["option", name], port, request).is_some()
    }

    /// How often a connection is tried in all.
    fn tries(&self, port: u16, request: &HttpRequest) -> u8 {
        let retries = self.settings("retries", port, request).pop().and_then(<[_]>::first);
        retries.and_then(|count| count.parse().ok()).unwrap_or(RETRIES).saturating_add(1)
    }

    /// Whether a second try goes to another server.
    fn redispatches(&self, port: u16, request: &HttpRequest) -> bool {
        self.setting(["option", "redispatch"], port, request).is_some_and(|every| every != ["0"])
    }

    fn forward_for(&self, port: u16, request: &HttpRequest) -> Option<ForwardFor> {
        self.settings("mode", port, request).pop().filter(|mode| *mode == ["http"])?;
        ForwardFor::read(self.setting(["option", "forwardfor"], port, request)?).ok()
    }

    pub(super) fn new(version: String) -> Self {
        Self {
            version,
            config: Config::default(),
            servers: Servers::new(),
            loading: None,
            turns: Turns::default(),
        }
    }

    /// Reads the configuration at the start or at a signal, and uses it once its names are known.
    fn configure(&mut self, cx: &mut Cx<'_>, input: &Input) -> Result<(), Complaint> {
        if let Input::Net(question, answer) = input {
            self.servers.hear(cx, *question, answer);
            if let Some(loading) = &mut self.loading {
                loading.servers.hear(cx, *question, answer);
            }
        } else if matches!(input, Input::Start | Input::Signal(_)) {
            let (config, servers) =
                reading::read(cx, numbers(&self.version)).map_err(|why| why.behind(ALERT))?;
            self.loading = Some(Loading { config, servers });
        }
        let answered = self.loading.take_if(|loading| loading.servers.are_answered());
        let Some(Loading { config, mut servers }) = answered else { return Ok(()) };
        servers.initialize(cx).map_err(|why| why.behind(ALERT))?;
        if cx.args().iter().any(|word| word == "-c") {
            match config.addresses().next() {
                Some(_) => cx.fail(0, "Configuration file is valid\n"),
                None => cx.fail(2, NO_LISTENER),
            }
            return Ok(());
        }
        system::start(cx, &config)?;
        self.config = config;
        self.servers = servers;
        cx.err("[NOTICE]   (1) : Loading success.\n");
        Ok(())
    }
}

impl Rules for Haproxy {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if cx.args().iter().any(|word| word == "-v") {
            cx.out(format!("HAProxy version {}\n", self.version));
            return cx.exit(0);
        }
        let configured = self.configure(cx, &input);
        self.servers.run_checks(cx);
        let Err(why) = configured else { return };
        cx.complain(why);
        // A running HAProxy keeps its old configuration.
        if self.config.sections.is_empty() {
            cx.exit(1);
        }
    }

    fn takes_ipv6(&self, port: u16) -> bool {
        self.config.addresses().any(|address| opens_ipv6(address, port))
    }

    fn is_loopback_only(&self, port: u16) -> bool {
        are_loopback(self.config.addresses(), port)
    }

    fn keep_alive(&self, _: &Cx<'_>, port: u16, request: &HttpRequest) -> KeepAlive {
        let closes = self.has_option("httpclose", port, request);
        if closes { KeepAlive::Seconds(0) } else { KeepAlive::Unlimited }
    }

    fn reuses_within_s(&self, _: &Cx<'_>, port: u16, request: &HttpRequest) -> u32 {
        let closing = ["httpclose", "http-server-close"];
        if closing.iter().any(|name| self.has_option(name, port, request)) {
            return 0;
        }
        if request.connection.is_some() {
            return u32::MAX;
        }
        let reuse = self.settings("http-reuse", port, request).pop();
        if reuse.is_some_and(|mode| mode == ["always"]) { PURGE_S } else { 0 }
    }

    fn ports(&self) -> Vec<u16> {
        self.config.addresses().filter_map(port_of).collect()
    }

    fn route(&mut self, cx: &mut Cx<'_>, port: u16, request: &HttpRequest) -> Route {
        let name = &self.backend(port, request).map_or("", Section::name).to_owned();
        let Some(servers) = self.servers.of_proxy(cx, name) else { return Route::Later };
        let mut passed = request.clone();
        let mut servers = self.turns.order(name, servers, &mut passed);
        let tried = if self.redispatches(port, request) { self.tries(port, request) } else { 1 };
        servers.truncate(usize::from(tried));
        for (_, own) in servers.iter_mut().filter(|(_, own)| *own == SAME_PORT) {
            *own = port;
        }
        if let Some(option) = self.forward_for(port, request) {
            option.apply(&mut passed);
        }
        Route::Pass(servers, passed, os::net::Headers::default())
    }

    fn routings(&self) -> Vec<Routing> {
        self.ports().into_iter().flat_map(|port| self.routings_at(port)).collect()
    }

    fn routing(&self, port: u16, request: &HttpRequest) -> Option<Routing> {
        let frontend = self.frontend(port)?;
        match self.switch(frontend, request) {
            Some(switch) => Some(self.switched_routing(frontend, switch, port, Some(request))),
            None => self.default_routing(frontend, port),
        }
    }

    fn failed(&self, _: &mut Cx<'_>, _: Miss, _: &Upstream) -> HttpResponse {
        response(503, HTML, UNAVAILABLE)
    }

    fn patience_us(&self, port: u16, request: &HttpRequest) -> u64 {
        let timeout = self.setting(["timeout", "connect"], port, request).and_then(<[_]>::first);
        let each_us = timeout.and_then(|time| health::time_us(time).ok()).filter(|us| *us > 0);
        let tries = if self.redispatches(port, request) { 1 } else { self.tries(port, request) };
        each_us.unwrap_or(CONNECT_US) * u64::from(tries)
    }

    fn wakes(&self) -> Option<Timestamp> {
        self.servers.next_check()
    }
}
