//! Traefik: labels and files say where a request goes.
//!
//! | module | what it does |
//! |---|---|
//! | `settings`, `keys` | the static configuration, and the keys that each version knows |
//! | `values` | the values that it refuses, and the settings that the lab reads past |
//! | `provider`, `labels` | tasks and containers from the daemon, and what their labels declare |
//! | `routers`, `rule`, `middleware` | the declarations checked, and the way of a request |
//! | `acme` | certificates from Let's Encrypt |
//! | `dashboard`, `log` | what Traefik tells about itself |
//!
//! Like the real one, it asks for the swarm's services every 15 seconds. The real one hears of
//! containers by their events; this one asks for them again when a request comes.
//!
//! **Left out:** TCP and UDP routers, certificates from files, sticky sessions, health checks of
//! servers, weighted services, other providers than `docker`, `swarm` and `file`, and those
//! differences between minor versions that `version` does not name. Of version 1 there are only
//! rules, ports and passwords over HTTP.

mod acme;
mod dashboard;
mod keys;
mod labels;
mod log;
mod middleware;
mod provider;
mod routers;
mod rule;
mod settings;
mod values;
pub(crate) mod version;

use super::front::{Miss, Route, Rules, TEXT, Turns, Upstream, are_loopback, log_line, response};
use crate::Input;
use crate::program::Cx;
use crate::routing::{Destination, Routing};
use acme::Resolver;
use api::{ApiError, ApiVersion, Complaint, ErrorKind, Response, Timestamp};
use keys::{Keys, Major};
use labels::Declared;
use log::{Level, Line, Log};
use middleware::{Middleware, Passage};
use os::net::{Headers, HttpRequest, HttpResponse, NetAnswer, NetRequest, Range};
use os::tls::{Certificate, Hello};
use provider::Provider;
use routers::{Builder, Entry, OWN_ENTRY, Ready, Router};
use version::Version;

/// The list of containers counts as fresh for so long, and a request waits as long for a new one.
const FRESH_US: u64 = 1_000_000;

/// A daemon without a leader gives up after 20 seconds, so a round that takes longer is lost.
const ROUND_US: u64 = 30_000_000;

/// Headers that tell where a request came from. Traefik believes only a trusted sender's.
const FORWARDED: [&str; 5] =
    ["X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Port", "X-Forwarded-Proto", "X-Real-Ip"];

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Traefik {
    version: String,
    major: Major,
    settings: Keys,
    log: Log,
    entries: Vec<Entry>,
    providers: Vec<Provider>,
    resolvers: Vec<Resolver>,
    /// What the providers declared when the routers were made.
    read: Option<Declared>,
    /// The same with Traefik's own declarations.
    declared: Declared,
    routers: Vec<Router>,
    turns: Turns,
    /// When it reads its providers again.
    next_round: Option<Timestamp>,
    /// The port that `traefik healthcheck` has asked. A server has none.
    pinged: Option<u16>,
}

/// A router, with its middlewares at one entry point.
type Way<'a> = (&'a Ready, &'a [Middleware]);

fn not_found() -> HttpResponse {
    response(404, TEXT, "404 page not found\n")
}

impl Traefik {
    pub(super) fn new(version: &str) -> Self {
        let version = version.trim_start_matches('v').to_owned();
        let major = match version.split('.').next() {
            Some("1") => Major::One,
            Some("2") => Major::Two,
            _ => Major::Three,
        };
        Self { version, major, log: Log::early(major), ..Self::default() }
    }

    fn start(&mut self, cx: &mut Cx<'_>) {
        match cx.args().first().map(String::as_str) {
            Some("version") => {
                cx.out(format!("Version:      {}\nOS/Arch:      linux/amd64\n", self.version));
                cx.exit(0);
            }
            Some("healthcheck") => self.check_health(cx),
            _ => {
                if let Err(why) = self.serve(cx) {
                    self.log.fail(cx, why);
                }
            }
        }
    }

    /// `traefik healthcheck` reads its own options, and not those of the server.
    fn check_health(&mut self, cx: &mut Cx<'_>) {
        let settings = settings::read(cx, &cx.args()[1..], self.major).unwrap_or_default().0;
        let entries = routers::entries(self.major, &settings).unwrap_or_default();
        let wanted = settings.get_or("ping.entrypoint", OWN_ENTRY);
        let Some(port) =
            entries.iter().find(|it| it.name == wanted && settings.has("ping")).map(|it| it.port)
        else {
            return cx
                .fail(1, "Error calling healthcheck: please enable `ping` to use health check\n");
        };
        self.pinged = Some(port);
        let request = HttpRequest::get("localhost", port, "/ping");
        cx.ask(NetRequest::Http { host: "localhost".to_owned(), port, request });
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "all others are no answer")]
    fn checked_health(cx: &mut Cx<'_>, port: u16, answer: &NetAnswer) {
        let url = format!("http://:{port}/ping");
        match answer {
            NetAnswer::Http { response, .. } if response.status == 200 => {
                cx.out(format!("OK: {url}\n"));
                cx.exit(0);
            }
            NetAnswer::Http { response, .. } => {
                cx.fail(1, format!("Bad healthcheck status: {}\n", response.status));
            }
            _ => {
                cx.fail(1, format!("Error calling healthcheck: Head {url:?}: connection refused\n"))
            }
        }
    }

    fn serve(&mut self, cx: &mut Cx<'_>) -> Result<(), Complaint> {
        let source;
        (self.settings, source) = settings::read(cx, cx.args(), self.major)?;
        if self.major != Major::Three {
            self.log
                .write(cx, &Line::new(Level::Info, format!("Configuration loaded from {source}")));
        } else if let Some(why) = settings::removed(&self.settings) {
            self.log.write(cx, &Line::new(Level::Error, why));
            return Err("incompatible deprecated install configuration option found".into());
        }
        self.log = Log::new(self.major, &self.settings);
        self.log.write(cx, &Line::new(Level::Info, format!("Traefik version {}", self.version)));
        self.entries = routers::entries(self.major, &self.settings)?;
        values::findings(&self.settings).note(cx, "");
        for (name, keys) in self.settings.members("certificatesresolvers") {
            match Resolver::open(cx, self.major, name, keys.below("acme")) {
                Ok(resolver) => self.resolvers.push(resolver),
                Err(line) => self.log.write(cx, &line),
            }
        }
        self.open_providers(cx);
        self.rebuild(cx);
        self.begin_round(cx);
        Ok(())
    }

    fn open_providers(&mut self, cx: &mut Cx<'_>) {
        let all = if self.major == Major::One {
            self.settings.clone()
        } else {
            self.settings.below("providers")
        };
        let chosen = cx.place.env.iter().rfind(|(name, _)| name == ApiVersion::VARIABLE);
        let version = Version::of(&self.version);
        let api = version.fixed_api().or_else(|| ApiVersion::parse(&chosen?.1));
        for name in all.heads().into_iter().filter(|name| all.has(name)) {
            let keys = all.below(name);
            let lacks = match name {
                "docker" | "swarm" => {
                    let is_swarm = name == "swarm" || keys.is("swarmmode", false);
                    let is_far = keys.get("endpoint").starts_with("tcp://");
                    self.providers.push(Provider::new(name, is_swarm, keys, version, api));
                    is_far.then(|| {
                        Line::lacks("endpoint tcp://", api::note!("note.traefik.own-node"))
                    })
                }
                "file" | "providersthrottleduration" | "precedence" if self.major != Major::One => {
                    None
                }
                "acme" | "entrypoints" | "defaultentrypoints" | "file" => {
                    Some(Line::ignores(api::note!("note.traefik.first", name)))
                }
                _ => (self.major != Major::One).then(|| Line::ignores(format!("providers.{name}"))),
            };
            lacks.iter().for_each(|line| self.log.write(cx, line));
        }
    }

    /// Asks each provider's daemon, and plans the next time.
    fn begin_round(&mut self, cx: &mut Cx<'_>) {
        let period = self.providers.iter().map(Provider::period_us).min();
        let period = period.or(self.settings.has("providers.file").then_some(15_000_000));
        self.next_round = period.map(|us| Timestamp(cx.now.0 + us));
        for at in 0..self.providers.len() {
            let provider = &self.providers[at];
            if !provider.is_asking() || cx.now.since_us(provider.asked) > ROUND_US {
                self.ask(cx, at);
            }
        }
        if self.providers.is_empty() {
            self.rebuild(cx);
        }
    }

    fn ask(&mut self, cx: &mut Cx<'_>, at: usize) {
        let provider = &mut self.providers[at];
        let endpoint = provider.settings.get_or("endpoint", "unix:///var/run/docker.sock");
        if endpoint.strip_prefix("unix://").is_none_or(|socket| cx.files.exists(socket)) {
            return provider.begin(cx);
        }
        let why = format!(
            "Cannot connect to the Docker daemon at {endpoint}. Is the docker daemon running?"
        );
        provider.asked = cx.now;
        self.not_connected(cx, at, &why);
    }

    /// Traefik's first question is for the daemon's version, and its failure has a line of its own.
    fn not_connected(&mut self, cx: &mut Cx<'_>, at: usize, why: &str) {
        let message = "Failed to retrieve information of the docker client and server host";
        let line = Line::new(Level::Error, message).because(why);
        self.log.write(cx, &line.with("providerName", &self.providers[at].name));
        self.provider_failed(cx, at, why);
    }

    fn provider_failed(&mut self, cx: &mut Cx<'_>, at: usize, why: &str) {
        self.providers[at].give_up();
        let retry = format!("retrying in {}s", self.providers[at].period_us() / 1_000_000);
        let line = match self.major {
            Major::Three => {
                Line::new(Level::Error, format!("Provider error, {retry}")).because(why)
            }
            Major::One | Major::Two => {
                Line::error(format!("Provider connection error {why}, {retry}"))
            }
        };
        self.log.write(cx, &line.with("providerName", &self.providers[at].name));
    }

    fn heard(&mut self, cx: &mut Cx<'_>, number: u64, answer: Result<Response, ApiError>) {
        let Some(at) = self.providers.iter().position(|it| it.awaits(number)) else { return };
        match answer {
            Ok(answer) => {
                if self.providers[at].take(cx, self.major, number, answer) {
                    self.rebuild(cx);
                }
            }
            Err(error) => {
                let why = format!("Error response from daemon: {}", error.message);
                match error.kind.as_deref() {
                    Some(ErrorKind::ApiTooOld { .. } | ErrorKind::ApiTooNew { .. }) => {
                        self.not_connected(cx, at, &why);
                    }
                    _ => self.provider_failed(cx, at, &why),
                }
            }
        }
    }

    /// Rebuilds the routers if the declarations have changed, and logs the new errors.
    fn rebuild(&mut self, cx: &mut Cx<'_>) {
        let mut declared = Declared::default();
        self.providers.iter().for_each(|provider| declared.add(self.major, provider));
        if self.settings.has("providers.file") {
            declared.add_files(cx, self.major, &self.settings.below("providers.file"));
        }
        if self.read.as_ref() == Some(&declared) {
            return;
        }
        self.read = Some(declared.clone());
        let Self { major, settings, entries, .. } = &*self;
        let (routers, mut declared) =
            Builder { cx, major: *major, settings, entries, declared }.build();
        self.routers = routers;
        self.order_certificates(cx, &mut declared);
        for line in declared.lines.iter().filter(|line| !self.declared.lines.contains(line)) {
            self.log.write(cx, line);
        }
        self.declared = declared;
    }

    fn order_certificates(&mut self, cx: &mut Cx<'_>, declared: &mut Declared) {
        for router in &self.routers {
            for entry in &self.entries {
                let Some(((ready, _), tls)) = router.way(entry).zip(router.tls(entry)) else {
                    continue;
                };
                let wanted = tls.get("certresolver");
                let is_named = |key: &str| key.starts_with("domains[");
                let named = tls.0.keys().filter(|key| is_named(key)).flat_map(|key| tls.list(key));
                let names = Some(named.collect::<Vec<_>>()).filter(|names| !names.is_empty());
                let line = match self.resolvers.iter_mut().find(|it| it.name == wanted) {
                    Some(resolver) => {
                        resolver.order(cx, &router.name, names.unwrap_or(ready.rule.hosts()))
                    }
                    None if wanted.is_empty() => None,
                    None if self.major == Major::Three => Some(
                        Line::new(Level::Error, "Router uses a nonexistent certificate resolver")
                            .with("certificateResolver", wanted)
                            .with("routerName", &router.name),
                    ),
                    None => Some(Line::error(format!(
                        "the router {} uses a non-existent resolver: {wanted}",
                        router.name
                    ))),
                };
                line.into_iter().for_each(|line| declared.say(line));
            }
        }
    }

    /// Whether a request must wait for a fresh list of containers.
    fn waits(&mut self, cx: &mut Cx<'_>) -> bool {
        let Some(at) = self.providers.iter().position(|it| !it.is_swarm) else { return false };
        let provider = &self.providers[at];
        if !provider.is_asking() && cx.now.since_us(provider.asked) >= FRESH_US {
            self.ask(cx, at);
        }
        let provider = &self.providers[at];
        provider.is_asking() && cx.now.since_us(provider.asked) < FRESH_US
    }

    /// The request with the headers that tell a service where it came from.
    fn forwarded(cx: &Cx<'_>, entry: &Entry, request: &HttpRequest) -> HttpRequest {
        let mut passed = request.clone();
        let trusted = entry.keys.list("forwardedheaders.trustedips");
        let is_trusted = entry.keys.is("forwardedheaders.insecure", false)
            || trusted.iter().any(|it| Range::read(it).is_ok_and(|range| range.has(&request.from)));
        let (scheme, usual) = if request.tls.is_some() { ("https", "443") } else { ("http", "80") };
        let host = request.headers.get("Host");
        let port = host.split_once(':').map_or(usual, |(_, port)| port);
        for (name, own) in FORWARDED.into_iter().zip(["", host, port, scheme, &request.from]) {
            let given = Some(request.headers.get(name)).filter(|it| is_trusted && !it.is_empty());
            passed.headers.set(name, given.unwrap_or(own));
        }
        passed.headers.set("X-Forwarded-Server", &cx.place.hostname);
        passed
    }

    /// The routers of an entry point that speak a request's protocol, with their middlewares.
    fn ways<'a>(
        &'a self,
        entry: &'a Entry,
        request: &HttpRequest,
    ) -> impl Iterator<Item = Way<'a>> {
        let is_tls = request.tls.is_some();
        let fitting = self.routers.iter().filter(move |own| own.tls(entry).is_some() == is_tls);
        fitting.filter_map(|router| router.way(entry))
    }

    fn way_of<'a>(&'a self, entry: &'a Entry, request: &HttpRequest) -> Option<Way<'a>> {
        let taking =
            self.ways(entry, request).filter(|(ready, _)| ready.rule.takes(request, false));
        taking.max_by_key(|(ready, _)| ready.priority)
    }

    /// A router as an onlooker is told it. One that leads to Traefik's own pages passes nothing on.
    fn routing_of(
        &self,
        ready: &Ready,
        port: u16,
        request: Option<&HttpRequest>,
    ) -> Option<Routing> {
        if ready.service.ends_with("@internal") {
            return None;
        }
        let mut servers = Vec::new();
        for server in &self.declared.services.get(&ready.service)?.servers {
            let (host, port) = &server.place;
            servers.push(Destination::new(host, Some(host.clone()), *port));
        }
        Some(Routing { rule: ready.rule.short(port, request), servers })
    }

    /// Passes a request to the next server of a service.
    fn balance(&mut self, name: &str, Passage { mut request, added, .. }: Passage) -> Route {
        let Some(service) = self.declared.services.get(name) else {
            return Route::Answer(not_found());
        };
        if let Some(kind) = service.keys.heads().into_iter().find(|kind| *kind != "loadbalancer") {
            return Route::Answer(middleware::lacking(api::note!(
                "note.in",
                name = kind,
                place = name
            )));
        }
        if !values::has_known_scheme(service) {
            return Route::Answer(response(500, TEXT, os::net::reason(500)));
        }
        let mut servers = self.turns.order(name, service.servers.iter().collect(), &mut request);
        servers.truncate(1);
        let senders = [request.headers.get("X-Forwarded-For"), &request.from].join(", ");
        request.headers.set("X-Forwarded-For", senders.trim_start_matches(", "));
        let trusts = self.settings.is("serverstransport.insecureskipverify", false)
            || service.keys.has("loadbalancer.serverstransport");
        let secure = servers.first().filter(|server| server.is_tls);
        request.tls = secure.map(|server| Hello::new(&server.place.0, trusts));
        if let Some((host, port)) = servers.first().map(|it| &it.place)
            && !service.keys.is("loadbalancer.passhostheader", true)
        {
            request.headers.set("Host", &format!("{host}:{port}"));
        }
        Route::Pass(servers.into_iter().map(|it| it.place.clone()).collect(), request, added)
    }
}

impl Rules for Traefik {
    #[expect(clippy::wildcard_enum_match_arm, reason = "it asked for nothing else")]
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match input {
            Input::Start => self.start(cx),
            Input::Timer if self.next_round.is_some_and(|at| at <= cx.now) => self.begin_round(cx),
            Input::Docker(number, answer) => self.heard(cx, number, *answer),
            Input::Net(_, answer) if let Some(port) = self.pinged => {
                Self::checked_health(cx, port, &answer)
            }
            Input::Net(number, answer) => {
                let failed = self.resolvers.iter_mut().find_map(|it| it.heard(cx, number, &answer));
                failed.iter().for_each(|line| self.log.write(cx, line));
            }
            _ => {}
        }
    }

    /// The default of `forwardingTimeouts.idleConnTimeout`.
    fn reuses_within_s(&self, _: &Cx<'_>, _: u16, _: &HttpRequest) -> u32 {
        90
    }

    fn ports(&self) -> Vec<u16> {
        self.entries.iter().map(|entry| entry.port).collect()
    }

    fn is_loopback_only(&self, port: u16) -> bool {
        are_loopback(self.entries.iter().map(|entry| entry.keys.get("address")), port)
    }

    fn certificate(&self, _: u16, hello: &Hello) -> Option<Certificate> {
        let mut all = self.resolvers.iter().flat_map(|resolver| &resolver.certificates);
        let own = all.find(|certificate| certificate.covers(&hello.name)).cloned();
        own.or_else(|| Some(Certificate::self_signed("TRAEFIK DEFAULT CERT")))
    }

    fn route(&mut self, cx: &mut Cx<'_>, port: u16, request: &HttpRequest) -> Route {
        if self.waits(cx) {
            return Route::Later;
        }
        let Some(entry) = self.entries.iter().find(|entry| entry.port == port) else {
            return Route::Answer(not_found());
        };
        let challenges = self.resolvers.iter().filter_map(|it| it.challenge(&entry.name, request));
        if let Some(answer) = challenges.min_by_key(|answer| answer.status) {
            return Route::Answer(answer);
        }
        let Some((ready, way)) = self.way_of(entry, request) else {
            let other_method = self.major != Major::Three
                && self.ways(entry, request).any(|(ready, _)| ready.rule.takes(request, true));
            return Route::Answer(if other_method { response(405, "", "") } else { not_found() });
        };
        let request = Self::forwarded(cx, entry, request);
        let mut passage = Passage { major: self.major, request, added: Headers::default() };
        let passed = way.iter().try_for_each(|middleware| passage.pass(middleware));
        let mut answer = match (passed, ready.service.strip_suffix("@internal")) {
            (Err(answer), _) => *answer,
            (Ok(()), Some(service)) => self.own_answer(service, &passage.request),
            (Ok(()), None) => return self.balance(&ready.service.clone(), passage),
        };
        answer.headers.apply(&passage.added);
        Route::Answer(answer)
    }

    fn routings(&self) -> Vec<Routing> {
        let mut routings = Vec::new();
        for entry in &self.entries {
            for (ready, _) in self.routers.iter().filter_map(|router| router.way(entry)) {
                routings.extend(self.routing_of(ready, entry.port, None));
            }
        }
        routings
    }

    fn routing(&self, port: u16, request: &HttpRequest) -> Option<Routing> {
        let entry = self.entries.iter().find(|entry| entry.port == port)?;
        let (ready, _) = self.way_of(entry, request)?;
        self.routing_of(ready, port, Some(request))
    }

    fn failed(&self, cx: &mut Cx<'_>, miss: Miss, _: &Upstream) -> HttpResponse {
        if miss == Miss::Handshake && self.major == Major::Three {
            let line = Line::new(Level::Error, "500 Internal Server Error");
            self.log.write(cx, &line.because("tls: the handshake with the server has failed"));
        }
        miss.page()
    }

    fn sent(&self, cx: &mut Cx<'_>, _: u16, request: &HttpRequest, sent: &mut HttpResponse) {
        // Traefik's own answers to health checks and to Let's Encrypt are no requests of a client.
        let is_own = request.path == "/ping" || request.path.starts_with(acme::PATH);
        if self.settings.has("accesslog") && !is_own {
            let line = match self.settings.get("accesslog.format") {
                "json" => serde_json::json!({
                    "ClientHost": request.from,
                    "DownstreamStatus": sent.status,
                    "RequestHost": request.headers.get("Host"),
                    "RequestMethod": request.method,
                    "RequestPath": request.path,
                })
                .to_string(),
                _ => log_line(cx, request, sent),
            };
            log::append(cx, self.settings.get("accesslog.filepath"), &line);
        }
    }

    fn patience_us(&self, _port: u16, _request: &HttpRequest) -> u64 {
        30_000_000
    }

    fn connections(&self) -> usize {
        512
    }

    fn wakes(&self) -> Option<Timestamp> {
        self.next_round
    }
}
