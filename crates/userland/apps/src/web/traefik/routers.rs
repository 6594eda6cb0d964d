//! Traefik's routers: what was declared, checked and put together.

use super::keys::{Keys, Major};
use super::labels::Declared;
use super::log::{Level, Line};
use super::middleware::{self, Middleware};
use super::rule::Rule;
use super::values;
use crate::program::Cx;
use api::Complaint;

const METRICS: &str = "metrics.prometheus";

/// The priority of Traefik's own routers, which is above that of any label.
const OWN_PRIORITY: i64 = i64::MAX - 1;

/// The entry point of Traefik's own pages.
pub(super) const OWN_ENTRY: &str = "traefik";

/// Settings of a service that change nothing here.
const IGNORED: [&str; 7] = [
    "loadbalancer.healthcheck",
    "loadbalancer.sticky",
    "loadbalancer.serverstransport",
    "loadbalancer.passivehealthcheck",
    "loadbalancer.server.weight",
    "loadbalancer.server.preservepath",
    "loadbalancer.strategy",
];

/// The same for a router.
const IGNORED_OF_ROUTER: [&str; 2] = ["parentrefs", "tls.options"];

/// A note for each of these keys that a declaration has. The strategy `wrr` is the lab's own.
fn notes(ignored: &[&str], keys: &Keys, place: &str) -> Vec<Line> {
    let used = ignored.iter().filter(|key| keys.has(key) && keys.get(key) != "wrr");
    used.map(|name| Line::ignores(api::note!("note.in", name, place))).collect()
}

/// A port that Traefik listens on.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Entry {
    pub(super) name: String,
    pub(super) port: u16,
    pub(super) keys: Keys,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Router {
    /// Its whole name, such as `site@swarm`.
    pub(super) name: String,
    pub(super) keys: Keys,
    /// The entry points that it names, or else the default ones.
    pub(super) entries: Vec<String>,
    /// `None` if the router is disabled.
    pub(super) ready: Option<Ready>,
    pub(super) errors: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Ready {
    pub(super) rule: Rule,
    pub(super) priority: i64,
    /// The middlewares at each entry point that it uses.
    pub(super) ways: Vec<(String, Vec<Middleware>)>,
    pub(super) service: String,
}

/// The entry points of the settings. The error is Traefik's.
pub(super) fn entries(major: Major, settings: &Keys) -> Result<Vec<Entry>, Complaint> {
    let mut members = settings.members("entrypoints");
    let at = |address: &str| Keys([("address".to_owned(), address.to_owned())].into());
    if members.is_empty() {
        members.push(("http".to_owned(), at(":80")));
    }
    let pings_there = settings.has("ping")
        && settings.get_or("ping.entrypoint", OWN_ENTRY) == OWN_ENTRY
        && !settings.is("ping.manualrouting", false);
    let is_wanted = shows_api(major, settings) || pings_there || settings.has(METRICS);
    if is_wanted && members.iter().all(|(name, _)| name != OWN_ENTRY) {
        members.push((OWN_ENTRY.to_owned(), at(":8080")));
    }
    members.sort_by(|one, other| one.0.cmp(&other.0));
    let mut all: Vec<Entry> = Vec::new();
    for (name, keys) in members {
        let address = keys.get("address");
        let step =
            if major == Major::Three { "building listener" } else { "error preparing server" };
        let refused = |why: String| {
            format!(
                "error while building entryPoint {name}: {step}: \
                 error opening listener: listen tcp{why}"
            )
        };
        if address.is_empty() || address.ends_with("/udp") {
            continue;
        }
        let port = values::entry_port(address).map_err(|why| refused(format!(": {why}")))?;
        values::check_trusted(&keys)
            .map_err(|why| format!("error while building entryPoint {name}: {why}"))?;
        if all.iter().any(|entry| entry.port == port) {
            return Err(refused(format!(" {address}: bind: address already in use")).into());
        }
        all.push(Entry { name, port, keys });
    }
    Ok(all)
}

/// Whether the dashboard is open at [`OWN_ENTRY`].
fn shows_api(major: Major, settings: &Keys) -> bool {
    settings.is("api.insecure", false)
        || major == Major::One && (settings.has("api") || settings.has("web"))
}

/// A name as the provider of `owner` means it.
pub(super) fn qualified(name: &str, owner: &str) -> String {
    match owner.split_once('@') {
        Some((_, provider)) if !name.contains('@') => format!("{name}@{provider}"),
        _ => name.to_owned(),
    }
}

impl Router {
    /// Its settings of TLS at an entry point: its own, or else those of the entry point. A router
    /// with them takes only requests with TLS, and one without only the others.
    pub(super) fn tls(&self, entry: &Entry) -> Option<Keys> {
        let is_on = self.keys.has("tls") && self.keys.is("tls", self.keys.get("tls").is_empty());
        let own = is_on.then(|| self.keys.below("tls"));
        own.or_else(|| entry.keys.has("http.tls").then(|| entry.keys.below("http.tls")))
    }

    /// Its middlewares at an entry point, if it works there.
    pub(super) fn way(&self, entry: &Entry) -> Option<(&Ready, &[Middleware])> {
        let ready = self.ready.as_ref()?;
        ready.ways.iter().find(|(name, _)| *name == entry.name).map(|(_, way)| (ready, &way[..]))
    }
}

/// Makes routers of declarations.
pub(super) struct Builder<'a, 'b> {
    pub(super) cx: &'a Cx<'b>,
    pub(super) major: Major,
    pub(super) settings: &'a Keys,
    pub(super) entries: &'a [Entry],
    pub(super) declared: Declared,
}

impl Builder<'_, '_> {
    /// The routers, and the declarations with all that the log says about them.
    pub(super) fn build(mut self) -> (Vec<Router>, Declared) {
        self.declare_own();
        let declared = self.declared.routers.clone();
        let routers = declared.into_iter().map(|(name, keys)| self.router(name, keys)).collect();
        for (name, service) in &self.declared.services {
            if values::check_service(service).is_ok() {
                self.declared.lines.extend(notes(&IGNORED, &service.keys, name));
            }
        }
        for (name, keys) in &self.declared.routers {
            self.declared.lines.extend(notes(&IGNORED_OF_ROUTER, keys, name));
        }
        (routers, self.declared)
    }

    /// Declares the routers of the provider `internal`.
    fn declare_own(&mut self) {
        let settings = self.settings;
        if shows_api(self.major, settings) {
            self.declare("api", OWN_ENTRY, "PathPrefix(`/api`)", "api", OWN_PRIORITY);
            self.declare("dashboard", OWN_ENTRY, "PathPrefix(`/`)", "dashboard", OWN_PRIORITY - 1);
        }
        if settings.has("ping") && !settings.is("ping.manualrouting", false) {
            let entry = settings.get_or("ping.entrypoint", OWN_ENTRY);
            self.declare("ping", entry, "PathPrefix(`/ping`)", "ping", i64::MAX);
        }
        if settings.has(METRICS) && !settings.is("metrics.prometheus.manualrouting", false) {
            let entry = settings.get_or("metrics.prometheus.entrypoint", OWN_ENTRY);
            self.declare("prometheus", entry, "PathPrefix(`/metrics`)", "prometheus", i64::MAX);
        }
        for entry in self.entries {
            let keys = entry.keys.below("http.redirections.entrypoint");
            let to = keys.get("to");
            let named = self.entries.iter().find(|it| it.name == to).map(|it| it.port);
            match named.or_else(|| to.strip_prefix(':')?.parse().ok()) {
                Some(port) => self.declare_redirection(&entry.name, port, &keys),
                None if to.is_empty() => {}
                None => {
                    let why = format!(
                        "'to' entry point field references a non-existing entry point: {to}"
                    );
                    let line = Line::error(why).with("entryPointName", &entry.name);
                    self.declared.lines.push(line.with("providerName", "internal"));
                }
            }
        }
    }

    fn declare(
        &mut self,
        name: &str,
        entry: &str,
        rule: &str,
        service: &str,
        priority: i64,
    ) -> &mut Keys {
        let (service, priority) = (format!("{service}@internal"), priority.to_string());
        let pairs = [
            ("entrypoints", entry),
            ("rule", rule),
            ("service", &service),
            ("priority", &priority),
        ];
        let keys = self.declared.routers.entry(format!("{name}@internal")).or_default();
        keys.0.extend(pairs.map(|(key, value)| (key.to_owned(), value.to_owned())));
        keys
    }

    fn declare_redirection(&mut self, entry: &str, port: u16, keys: &Keys) {
        let name = format!("{entry}-to-{}", keys.get("to").trim_start_matches(':'));
        let rule = if self.major == Major::Three {
            "HostRegexp(`^.+$`)"
        } else {
            "HostRegexp(`{host:.+}`)"
        };
        let priority = keys.get("priority").parse().unwrap_or(OWN_PRIORITY);
        let middleware = format!("redirect-{name}");
        self.declare(&name, entry, rule, "noop", priority)
            .0
            .insert("middlewares".into(), middleware.clone());
        let pairs = [
            ("scheme", keys.get_or("scheme", "https")),
            ("permanent", keys.get_or("permanent", "true")),
            ("port", &port.to_string()),
        ];
        let pairs = pairs.map(|(key, value)| (format!("redirectscheme.{key}"), value.to_owned()));
        self.declared.middlewares.insert(format!("{middleware}@internal"), Keys(pairs.into()));
    }

    /// The entry points of a router that names none.
    fn default_entries(&self) -> Vec<String> {
        let is_chosen = |entry: &&Entry| entry.keys.is("asdefault", false);
        let any_chosen = self.entries.iter().any(|entry| is_chosen(&entry));
        let all = self
            .entries
            .iter()
            .filter(|it| if any_chosen { is_chosen(it) } else { it.name != OWN_ENTRY });
        all.map(|entry| entry.name.clone()).collect()
    }

    fn router(&mut self, name: String, keys: Keys) -> Router {
        let entries = Some(keys.list("entrypoints")).filter(|named| !named.is_empty());
        let entries = entries.unwrap_or_else(|| self.default_entries());
        let mut router = Router { name, keys, entries, ..Router::default() };
        let used = self.used_entries(&mut router);
        match self.ready(&router, &used) {
            _ if used.is_empty() => {}
            Ok(ready) => router.ready = Some(ready),
            Err(why) => {
                let lines = used
                    .iter()
                    .map(|entry| Line::error(why.clone()).with("entryPointName", &entry.name));
                self.declared.lines.extend(lines.map(|line| line.with("routerName", &router.name)));
                router.errors.push(why.plain());
            }
        }
        router
    }

    /// The entry points of a router that exist. The log names the others.
    fn used_entries(&mut self, router: &mut Router) -> Vec<Entry> {
        let (mut used, is_3) = (Vec::new(), self.major == Major::Three);
        for name in &router.entries {
            let Some(entry) = self.entries.iter().find(|entry| entry.name == *name) else {
                let why = format!("entryPoint {name:?} doesn't exist");
                let line =
                    Line::new(Level::Error, if is_3 { "EntryPoint doesn't exist" } else { &why });
                self.declared
                    .lines
                    .push(line.with("entryPointName", name).with("routerName", &router.name));
                router.errors.push(why);
                continue;
            };
            used.push(entry.clone());
        }
        if used.is_empty() {
            let why = "no valid entryPoint for this router";
            let line =
                Line::new(Level::Error, if is_3 { why.replacen('n', "N", 1) } else { why.into() });
            self.declared.lines.push(line.with("routerName", &router.name));
            router.errors.push(why.to_owned());
        }
        used
    }

    fn ready(&mut self, router: &Router, used: &[Entry]) -> Result<Ready, Complaint> {
        let (keys, name) = (&router.keys, &router.name);
        let service = qualified(keys.get("service"), name);
        if let Some(group) = service.strip_suffix("@internal") {
            let group = group.replace("dashboard", "api").replace("prometheus", METRICS);
            if group != "noop"
                && !self.settings.has(&group)
                && !shows_api(self.major, self.settings)
            {
                return Err(format!("{group} is not enabled").into());
            }
        } else if let Some(declared) = self.declared.services.get(&service) {
            values::check_service(declared)?;
        } else {
            return Err(format!("the service {service:?} does not exist").into());
        }
        let mut ways = Vec::new();
        for entry in used {
            let names = [entry.keys.list("http.middlewares"), keys.list("middlewares")].concat();
            let mut chain = middleware::Chain::new(self.cx, self.major, &mut self.declared);
            names.iter().try_for_each(|it| chain.add(&qualified(it, name)))?;
            ways.push((entry.name.clone(), chain.finish()));
        }
        let is_own = name.ends_with("@internal");
        let usual = if is_own { "" } else { self.settings.get("core.defaultrulesyntax") };
        let syntax = if keys.get_or("rulesyntax", usual) == "v2" { Major::Two } else { self.major };
        let rule = Rule::read(keys.get("rule"), syntax, self.major)?;
        let length = i64::try_from(keys.get("rule").len()).unwrap_or_default();
        let priority = keys.get("priority").parse().ok().filter(|it| *it != 0).unwrap_or(length);
        Ok(Ready { rule, priority, ways, service })
    }
}
