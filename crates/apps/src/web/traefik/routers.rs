//! Traefik's routers: made of labels, and matched against a request.

use crate::web::front::{Upstream, host_of};
use api::Labels;
use os::net::HttpRequest;
use serde::{Deserialize, Serialize};

/// A service or a container.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Target {
    pub(super) name: String,
    /// Keys in lower case, without `traefik.`.
    pub(super) labels: Labels,
    /// One for each task.
    pub(super) addresses: Vec<String>,
    /// The port that a container exposes; a service must have a label.
    pub(super) port: Option<u16>,
}

pub(super) struct Router<'a> {
    pub(super) name: &'a str,
    pub(super) rule: String,
    pub(super) target: &'a Target,
}

impl Target {
    pub(super) fn new(name: &str, labels: &Labels) -> Self {
        let own = |(key, value): (&String, &String)| {
            Some((key.strip_prefix("traefik.")?.to_lowercase(), value.clone()))
        };
        let labels = labels.iter().filter_map(own).collect();
        Self { name: name.replace('_', "-"), labels, ..Self::default() }
    }

    pub(super) fn label(&self, key: &str) -> &str {
        self.labels.get(key).map_or("", String::as_str)
    }

    /// Its routers. Without one in its labels it gets one for its name below `domain`.
    pub(super) fn routers(&self, domain: &str) -> Vec<Router<'_>> {
        let mut all = Vec::new();
        for (key, rule) in &self.labels {
            let name = key.strip_prefix("http.routers.").and_then(|it| it.strip_suffix(".rule"));
            if let Some(name) = name.or((key == "frontend.rule").then_some(&self.name)) {
                all.push(Router { name, rule: rule.clone(), target: self });
            }
        }
        if all.is_empty() {
            let rule = format!("Host(`{}{domain}`)", self.name);
            all.push(Router { name: &self.name, rule, target: self });
        }
        all
    }
}

/// One test of a rule: ``Host(`a`, `b`)``, or `Host:a,b` in version 1.
fn holds(test: &str, request: &HttpRequest) -> bool {
    let bare = test.trim_start_matches([' ', '(', ')', '!']);
    let is_negated = test[..test.len() - bare.len()].matches('!').count() % 2 == 1;
    let (kind, values) =
        bare.trim_end_matches([' ', '(', ')']).split_once(['(', ':']).unwrap_or_default();
    let (host, path) = (host_of(request), request.path.split('?').next().unwrap_or_default());
    let mut values = values.split(',').map(|value| value.trim_matches([' ', '`', '"']));
    is_negated
        != values.any(|value| match kind {
            "Host" => host.eq_ignore_ascii_case(value),
            "HostRegexp" => {
                value.starts_with('{')
                    || sh::Regex::new(value, true, true).is_ok_and(|it| it.is_match(&host))
            }
            "Path" => path == value,
            "PathPrefix" | "PathPrefixStrip" => path.starts_with(value),
            "Method" => request.method == value,
            _ => false,
        })
}

impl Router<'_> {
    pub(super) fn option(&self, key: &str) -> &str {
        self.target.label(&format!("http.routers.{}.{key}", self.name))
    }

    /// Whether it takes a plain HTTP request at that entry point.
    pub(super) fn takes(&self, entry: &str, request: &HttpRequest) -> bool {
        let entries = self.option("entrypoints");
        let here =
            entries.is_empty() || entries.split(',').any(|it| it.eq_ignore_ascii_case(entry));
        let tls = self.option("tls") == "true" || !self.option("tls.certresolver").is_empty();
        let all =
            |tests: &str| tests.split(['&', ';']).all(|it| it.is_empty() || holds(it, request));
        here && !tls && !self.rule.is_empty() && self.rule.split("||").any(all)
    }

    /// The longer rule wins, unless a label says otherwise.
    pub(super) fn priority(&self) -> usize {
        self.option("priority").parse().unwrap_or(self.rule.len())
    }

    pub(super) fn port(&self) -> Option<u16> {
        let named = format!("http.services.{}.loadbalancer.server.port", self.option("service"));
        let is_port = |key: &str| key == "port" || key.ends_with(".loadbalancer.server.port");
        let labels = &self.target.labels;
        let any = || labels.iter().find(|(key, _)| is_port(key)).map(|(_, port)| port);
        labels.get(&named).or_else(any).and_then(|port| port.parse().ok()).or(self.target.port)
    }

    pub(super) fn upstreams(&self) -> Vec<Upstream> {
        let port = self.port().unwrap_or_default();
        self.target.addresses.iter().map(|address| (address.clone(), port)).collect()
    }

    /// The values of one setting of its middlewares, which any target may define.
    pub(super) fn middlewares<'t>(&self, targets: &'t [Target], key: &str) -> Vec<&'t str> {
        let names = self.option("middlewares").split(',').filter_map(|it| it.split('@').next());
        let keys =
            names.map(|name| format!("http.middlewares.{}.{key}", name.trim().to_lowercase()));
        let found = keys.filter_map(|key| targets.iter().find_map(|it| it.labels.get(&key)));
        found.flat_map(|value| value.split(',')).collect()
    }
}
