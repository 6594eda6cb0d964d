//! Traefik with the providers `docker` and `swarm`: labels say where a request goes.
//!
//! The daemon is asked when a request comes. The real Traefik asks every 15 seconds, which would
//! keep a lab from ever coming to rest.
//!
//! **Left out:** TLS, TCP routers, the provider `file`, sticky sessions, nested brackets in rules,
//! the dashboard's page, and middlewares other than `stripprefix` and `redirectscheme`.

mod routers;
mod settings;

use super::front::{
    HTML, Route, Rules, TEXT, Turns, host_of, in_turn, log_line, port_of, response,
};
use crate::program::Cx;
use crate::{Input, Step};
use api::{ApiError, Filters, Labels, Request, Response, TaskState, Timestamp};
use os::net::{HttpRequest, HttpResponse};
use routers::{Router, Target};
use serde::{Deserialize, Serialize};

const SOCKET: &str = "/var/run/docker.sock";
/// The daemon's answers count as fresh for so long, and a request waits as long for new ones.
const FRESH_US: u64 = 1_000_000;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Traefik {
    version: String,
    settings: Labels,
    /// Name and port.
    entries: Vec<(String, u16)>,
    targets: Vec<Target>,
    reading: Reading,
    turns: Turns,
}

/// The latest round of questions to the daemon.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Reading {
    since: Option<Timestamp>,
    /// Numbers of the questions without an answer.
    open: Vec<u64>,
    /// Its own addresses, with their masks.
    own: Vec<String>,
    found: Vec<Target>,
}

impl Reading {
    fn ask(&mut self, cx: &mut Cx<'_>, request: Request) {
        let number = cx.number();
        self.open.push(number);
        cx.step(Step::Docker(number, Box::new(request)));
    }

    /// Of a task's addresses the last one on a network of its own; `ingress` comes first.
    fn choose(&self, addresses: &[&str]) -> Option<String> {
        let bare = |address: &&str| address.split('/').next().unwrap_or_default().to_owned();
        let network = |address: &str| address.rsplit_once('.').map(|(first, _)| first.to_owned());
        let shared = |it: &&&str| self.own.iter().any(|own| network(own) == network(it));
        addresses.iter().rfind(shared).or(addresses.last()).map(bare)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "only these were asked for")]
    fn take(&mut self, cx: &mut Cx<'_>, answer: Response) {
        match answer {
            Response::Services(services) => {
                for (service, _) in services {
                    let named = &service.spec.annotations;
                    self.found.push(Target::new(&named.name, &named.labels));
                }
                self.ask(cx, Request::TaskList { filters: Filters::new() });
            }
            Response::Tasks(tasks) => {
                let runs = |state| state == TaskState::Running;
                for task in
                    tasks.iter().filter(|it| runs(it.status.state) && runs(it.desired_state))
                {
                    let all = task.networks.iter().flat_map(|it| &it.addresses);
                    let address = self.choose(&all.map(String::as_str).collect::<Vec<_>>());
                    let name = task.service_annotations.name.replace('_', "-");
                    if let Some(target) = self.found.iter_mut().find(|it| it.name == name) {
                        target.addresses.extend(address);
                    }
                }
            }
            Response::Containers(containers) => {
                for container in containers {
                    let container = container.id.to_string();
                    self.ask(cx, Request::ContainerInspect { container, size: false });
                }
            }
            Response::Container(container) => {
                let labels = &container.summary.labels;
                let label = |key: &str| labels.get(&format!("com.docker.compose.{key}"));
                let name = match label("service").zip(label("project")) {
                    Some((service, project)) => format!("{service}-{project}"),
                    None => container.summary.names.concat(),
                };
                let mut target = Target::new(&name, labels);
                target.port = container.summary.ports.first().map(|port| port.private_port);
                let all = container.networks.values().map(|it| it.ip_address.as_str());
                target.addresses.extend(self.choose(&all.collect::<Vec<_>>()));
                match self.found.iter_mut().find(|it| it.name == target.name) {
                    Some(known) => known.addresses.append(&mut target.addresses),
                    None => self.found.push(target),
                }
            }
            _ => {}
        }
    }
}

impl Traefik {
    pub(super) fn new(version: String) -> Self {
        Self { version: version.trim_start_matches('v').to_owned(), ..Self::default() }
    }

    /// Whether a setting, or one below it, is there and is not `false`.
    fn has(&self, key: &str) -> bool {
        self.settings.iter().any(|(own, value)| own.starts_with(key) && value != "false")
    }

    /// A setting of the provider, whichever it is.
    fn provided(&self, key: &str) -> Option<&str> {
        let names = ["providers.swarm", "providers.docker", "docker"];
        names.iter().find_map(|it| self.settings.get(&format!("{it}.{key}"))).map(String::as_str)
    }

    fn log(cx: &mut Cx<'_>, level: &str, text: &str) {
        let date = os::date::Civil::at(cx.now).format("%Y-%m-%dT%H:%M:%SZ");
        cx.out(format!("time=\"{date}\" level={level} msg=\"{text}\"\n"));
    }

    fn start(&mut self, cx: &mut Cx<'_>) {
        match cx.args().first().map(String::as_str) {
            Some("version") => {
                cx.out(format!("Version:      {}\nOS/Arch:      linux/amd64\n", self.version));
                return cx.exit(0);
            }
            Some("healthcheck") => {
                let request = HttpRequest::get("localhost", 8080, "/ping");
                cx.ask(os::NetRequest::Http { host: "localhost".to_owned(), port: 8080, request });
                return;
            }
            _ => {}
        }
        let unknown = |word| {
            format!(
                "command traefik error: failed to decode configuration from flags: field \
                 not found, node: {word}\n"
            )
        };
        match settings::read(cx) {
            Ok(settings) => self.settings = settings,
            Err(word) => return cx.fail(1, unknown(word)),
        }
        if self.version.starts_with('3') && self.provided("swarmmode").is_some() {
            let why = "Docker provider `swarmMode` option has been removed in v3, please use the \
                       Swarm Provider instead.";
            Self::log(cx, "error", why);
            return cx.exit(1);
        }
        for (key, address) in &self.settings {
            let name = key.strip_prefix("entrypoints.").and_then(|it| it.strip_suffix(".address"));
            self.entries.extend(name.map(str::to_owned).zip(port_of(address)));
        }
        if self.entries.is_empty() {
            self.entries.push(("http".to_owned(), 80));
        }
        if self.shows_api() || self.has("ping") {
            self.entries.push(("traefik".to_owned(), 8080));
        }
        Self::log(cx, "info", "Configuration loaded from flags.");
        self.read(cx);
    }

    fn shows_api(&self) -> bool {
        self.has("api.insecure")
            || self.version.starts_with('1') && (self.has("api") || self.has("web"))
    }

    /// Begins a round of questions to the daemon.
    fn read(&mut self, cx: &mut Cx<'_>) {
        self.reading = Reading { since: Some(cx.now), ..Reading::default() };
        if !["providers.docker", "providers.swarm", "docker"].iter().any(|key| self.has(key)) {
            return;
        }
        if !cx.files.exists(SOCKET) {
            let why = format!(
                "Cannot connect to the Docker daemon at unix://{SOCKET}. Is the docker daemon \
                 running?"
            );
            return Self::log(cx, "error", &format!("Provider connection error {why}"));
        }
        let number = cx.number();
        cx.step(Step::Facts(number));
        let filters = Filters::new();
        let swarm = self.has("providers.swarm")
            || self.provided("swarmmode").is_some_and(|it| it != "false");
        self.reading.ask(
            cx,
            match swarm {
                true => Request::ServiceList { filters, status: false },
                false => Request::ContainerList { all: false, limit: 0, size: false, filters },
            },
        );
    }

    fn heard(&mut self, cx: &mut Cx<'_>, number: u64, answer: Result<Response, ApiError>) {
        let Some(at) = self.reading.open.iter().position(|own| *own == number) else { return };
        self.reading.open.remove(at);
        match answer {
            Ok(answer) => self.reading.take(cx, answer),
            // the routers stay as they were
            Err(error) => {
                self.reading.open.clear();
                let why = format!(
                    "Provider connection error Error response from daemon: {}",
                    error.message
                );
                return Self::log(cx, "error", &why);
            }
        }
        if self.reading.open.is_empty() {
            let all = self.provided("exposedbydefault") != Some("false");
            let mut found = std::mem::take(&mut self.reading.found);
            found.retain(|it| it.label("enable").parse().unwrap_or(all));
            for target in
                found.iter().filter(|it| !it.labels.is_empty() && !self.targets.contains(it))
            {
                if target.routers("").iter().any(|router| router.port().is_none()) {
                    Self::log(
                        cx,
                        "error",
                        &format!("service \\\"{}\\\" error: port is missing", target.name),
                    );
                }
            }
            self.targets = found;
        }
    }

    /// Traefik's own pages.
    fn api(&self, routers: &[Router<'_>], path: &str) -> Option<HttpResponse> {
        let described = |it: &Router<'_>| {
            let servers =
                it.upstreams().into_iter().map(|(host, port)| format!("http://{host}:{port}"));
            let servers: Vec<String> = servers.collect();
            serde_json::json!({
                "name": it.name, "rule": it.rule, "status": "enabled", "servers": servers,
            })
        };
        Some(match path {
            "/ping" => response(200, TEXT, "OK"),
            "/" | "/dashboard/" => response(200, HTML, "<title>Traefik</title>\n"),
            "/api/rawdata" | "/api/http/routers" | "/api/http/services" | "/api/providers" => {
                let all = serde_json::Value::Array(routers.iter().map(described).collect());
                response(200, "application/json", &format!("{all}\n"))
            }
            _ => return None,
        })
    }
}

impl Rules for Traefik {
    #[expect(clippy::wildcard_enum_match_arm, reason = "it asked for nothing else")]
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match input {
            Input::Start => self.start(cx),
            Input::Facts(_, facts) => {
                self.reading.own = facts.interfaces.into_iter().map(|it| it.cidr).collect();
            }
            Input::Docker(number, answer) => self.heard(cx, number, *answer),
            // a server has entry points, and hears only upstreams that came too late
            Input::Net(..) if !self.entries.is_empty() => {}
            Input::Net(_, os::NetAnswer::Http { .. }) => {
                cx.out("OK: http://:8080/ping\n");
                cx.exit(0);
            }
            Input::Net(..) => {
                cx.fail(1, "Error calling healthcheck: please enable `ping` to use health check\n");
            }
            _ => {}
        }
    }

    fn ports(&self) -> Vec<u16> {
        self.entries.iter().map(|(_, port)| *port).collect()
    }

    fn route(&mut self, cx: &mut Cx<'_>, port: u16, request: &HttpRequest) -> Route {
        let age = self.reading.since.map_or(0, |since| cx.now.since_us(since));
        // a daemon without a leader gives up after 20 seconds
        if age >= FRESH_US && (self.reading.open.is_empty() || age > 30 * FRESH_US) {
            self.read(cx);
        }
        let waited = self.reading.since.map_or(0, |since| cx.now.since_us(since));
        if !self.reading.open.is_empty() && waited < FRESH_US {
            return Route::Later;
        }
        let entry = self.entries.iter().find(|it| it.1 == port).map_or("", |it| &it.0);
        let domain = self.provided("domain").map(|it| format!(".{it}")).unwrap_or_default();
        let mut routers: Vec<Router<'_>> =
            self.targets.iter().flat_map(|it| it.routers(&domain)).collect();
        routers.retain(|it| it.port().is_some() && !it.target.addresses.is_empty());
        let router =
            routers.iter().filter(|it| it.takes(entry, request)).max_by_key(|it| it.priority());
        let own =
            entry == "traefik" || router.is_some_and(|it| it.option("service") == "api@internal");
        let Some(router) = router.filter(|_| !own) else {
            let page = self.api(&routers, &request.path).filter(|_| own);
            return Route::Answer(
                page.unwrap_or_else(|| response(404, TEXT, "404 page not found\n")),
            );
        };
        if let Some(scheme) = router.middlewares(&self.targets, "redirectscheme.scheme").first() {
            let mut moved = response(302, TEXT, "Found");
            moved
                .headers
                .set("Location", &format!("{scheme}://{}{}", host_of(request), request.path));
            return Route::Answer(moved);
        }
        let mut passed = request.clone();
        let mut prefixes = router.middlewares(&self.targets, "stripprefix.prefixes");
        prefixes
            .extend(router.rule.split(';').filter_map(|it| it.strip_prefix("PathPrefixStrip:")));
        if let Some(rest) = prefixes.iter().find_map(|prefix| request.path.strip_prefix(prefix)) {
            passed.path = format!("/{}", rest.trim_start_matches('/'));
        }
        for (name, value) in [
            ("X-Forwarded-For", request.from.as_str()),
            ("X-Forwarded-Host", request.headers.get("Host")),
            ("X-Forwarded-Proto", "http"),
            ("X-Forwarded-Server", &cx.place.hostname),
            ("X-Real-Ip", &request.from),
        ] {
            passed.headers.set(name, value);
        }
        let mut upstreams = in_turn(router.upstreams(), &mut self.turns, &router.target.name);
        upstreams.truncate(1);
        Route::Pass(upstreams, passed)
    }

    fn sent(&self, cx: &mut Cx<'_>, _: u16, request: &HttpRequest, sent: &mut HttpResponse) {
        if self.has("accesslog") {
            cx.out(log_line(cx, request, sent) + "\n");
        }
    }

    fn patience_us(&self) -> u64 {
        30_000_000
    }
}
