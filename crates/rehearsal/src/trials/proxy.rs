//! The routers in a stack's labels, and the Traefik that the lab adds when the file has none.

use crate::read::file::deploy_labels;
use crate::read::setup::{Declared, Setup};
use crate::trials::testbed::Testbed;
use compose::value::labels;
use lab::TraefikVersion;
use std::collections::BTreeSet;
use terminal::sh::quote;

/// The name of the lab's own Traefik in the swarm.
pub(crate) const PROXY: &str = "traefik-do-ensaio";

const ROUTERS: &str = "traefik.http.routers.";

/// A router, as far as a request to it needs.
pub(crate) struct Router {
    pub(crate) name: String,
    pub(crate) host: String,
    pub(crate) path: String,
    rule: String,
    entries: Vec<String>,
    resolver: Option<String>,
    is_secure: bool,
}

impl Router {
    /// The keys of `labels` are in lower case. A router to Traefik's own pages is left out.
    fn read(name: &str, rule: &str, labels: &api::Labels) -> Option<Self> {
        let option = |key: &str| labels.get(&format!("{ROUTERS}{name}.{key}"));
        if option("service").is_some_and(|service| service.ends_with("@internal")) {
            return None;
        }
        let host = first_argument(rule, "Host(");
        let path = first_argument(rule, "PathPrefix(").or(first_argument(rule, "Path("));
        if host.is_none() && path.is_none() {
            return None;
        }
        let entries = option("entrypoints").into_iter().flat_map(|list| list.split(','));
        let resolver = option("tls.certresolver").cloned();
        Some(Self {
            name: name.to_owned(),
            host: host.unwrap_or_default().to_owned(),
            path: path.unwrap_or("/").to_owned(),
            rule: rule.to_owned(),
            entries: entries.map(|entry| entry.trim().to_owned()).collect(),
            is_secure: resolver.is_some() || option("tls").is_some_and(|value| value != "false"),
            resolver,
        })
    }

    /// The options without which a Traefik 3 would refuse it.
    fn needed_options(&self) -> Vec<String> {
        let mut options = Vec::new();
        if let Some(resolver) = &self.resolver {
            options.push(format!("--certificatesresolvers.{resolver}.acme.tlschallenge"));
        }
        // Only the older syntax takes several values in one matcher.
        if self.rule.contains("`,") {
            options.push("--core.defaultRuleSyntax=v2".to_owned());
        }
        options
    }

    /// Whether its rule asks for nothing but a host and a path.
    pub(crate) fn is_plain(&self) -> bool {
        !["!", "Regexp(", "Header", "Method(", "Query", "ClientIP(", "{"]
            .iter()
            .any(|matcher| self.rule.contains(matcher))
    }
}

/// The two sets of labels in which people write a service's routers.
pub(crate) struct RouterLabels {
    of_service: api::Labels,
    /// In a swarm, Traefik does not read these.
    of_containers: api::Labels,
}

impl RouterLabels {
    pub(crate) fn of(spec: &api::ServiceSpec) -> Self {
        let of_containers = spec.task.container.labels.clone();
        Self { of_service: spec.annotations.labels.clone(), of_containers }
    }

    pub(crate) fn declared(service: &Declared) -> Self {
        let of_containers = labels(&service.body, "labels");
        Self { of_service: deploy_labels(&service.body), of_containers }
    }

    /// The routers that name a host or a path, also if their labels are misplaced.
    pub(crate) fn routers(&self) -> Vec<Router> {
        let own = routers_in(&self.of_service);
        if own.is_empty() { routers_in(&self.of_containers) } else { own }
    }

    /// Whether the routers stand only in the labels of the containers.
    pub(crate) fn are_misplaced(&self) -> bool {
        routers_in(&self.of_service).is_empty() && !routers_in(&self.of_containers).is_empty()
    }
}

pub(crate) fn routers(service: &Declared) -> Vec<Router> {
    RouterLabels::declared(service).routers()
}

/// The labels that tell Traefik a port, each with that port.
pub(crate) fn labelled_ports(labels: &api::Labels) -> Vec<(String, u16)> {
    let own =
        labels.iter().filter(|(key, _)| key.to_lowercase().ends_with(".loadbalancer.server.port"));
    own.filter_map(|(key, port)| Some((key.clone(), port.parse().ok()?))).collect()
}

fn routers_in(labels: &api::Labels) -> Vec<Router> {
    let labels: api::Labels =
        labels.iter().map(|(key, value)| (key.to_lowercase(), value.clone())).collect();
    if labels.get("traefik.enable").is_some_and(|value| value == "false") {
        return Vec::new();
    }
    let mut routers = Vec::new();
    for (key, rule) in &labels {
        if let Some(name) = key.strip_prefix(ROUTERS).and_then(|key| key.strip_suffix(".rule")) {
            routers.extend(Router::read(name, rule, &labels));
        }
    }
    routers
}

/// The first value of a matcher in a router's rule, without its quotes.
fn first_argument<'a>(rule: &'a str, matcher: &str) -> Option<&'a str> {
    let (_, arguments) = rule.split_once(matcher)?;
    arguments.trim_start_matches(['`', '"', '\'', ' ']).split(['`', '"', '\'', ')']).next()
}

/// The version that a service's image names, if it is Traefik's.
pub(crate) fn version(service: &Declared) -> Option<TraefikVersion> {
    version_of(service.reference.as_ref()?)
}

pub(crate) fn version_of(image: &api::Reference) -> Option<TraefikVersion> {
    let is_traefik = matches!(image.path.as_str(), "library/traefik" | "traefik/traefik");
    is_traefik.then(|| TraefikVersion::of(image.tag.as_deref().unwrap_or_default()))
}

/// The services that are Traefik, and run as such.
pub(crate) fn own(setup: &Setup) -> impl Iterator<Item = &Declared> {
    setup.services.iter().filter(|service| version(service).is_some() && service.stand_in.is_none())
}

/// The whole name that a new label `network` or `lbswarm` must have beside these labels. Traefik
/// skips a service that mixes its two groups, and an older one knows only `traefik.docker`.
pub(crate) fn label(setup: &Setup, labels: &api::Labels, key: &str) -> String {
    let has = |group| labels.keys().any(|label| label.to_lowercase().starts_with(group));
    // Where the file's Traefik is unknown, the old group is the one that works in all versions.
    let is_new = match setup.services.iter().find_map(version) {
        Some(version) => version.has_swarm_labels(),
        None => has("traefik.swarm."),
    };
    let group = if is_new && !has("traefik.docker.") { "swarm" } else { "docker" };
    format!("traefik.{group}.{key}")
}

/// Whether the files have routers and no Traefik for them.
pub(crate) fn is_lacking(setup: &Setup) -> bool {
    own(setup).next().is_none() && setup.services.iter().any(|service| !routers(service).is_empty())
}

/// The machine of the lab's own Traefik: the first manager that takes tasks.
pub(crate) fn machine(setup: &Setup) -> &str {
    let real = setup.plan.nodes.iter().find(|node| node.is_manager && node.takes_tasks);
    real.map_or(&setup.machines[0], |node| &node.name)
}

/// The command that creates a Traefik with the entry points, resolvers and networks that the
/// deployed routers name.
pub(crate) fn command(setup: &Setup, testbed: &Testbed) -> String {
    let routed = setup.services.iter().filter(|service| !routers(service).is_empty());
    let networks: BTreeSet<String> = routed.filter_map(network).collect();
    let routers: Vec<Router> = setup.services.iter().flat_map(routers).collect();

    let mut options = BTreeSet::from(["--providers.swarm".to_owned()]);
    let mut flags =
        vec!["--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock".to_owned()];
    for EntryPoint { name, port } in entry_points(&routers, published_ports(testbed)) {
        options.insert(format!("--entrypoints.{name}.address=:{port}"));
        flags.push(format!("-p {port}:{port}"));
    }
    options.extend(routers.iter().flat_map(Router::needed_options));
    options.extend(networks.first().map(|name| format!("--providers.swarm.network={name}")));
    flags.extend(networks.iter().map(|name| format!("--network {}", quote(name))));
    let options: Vec<String> = options.iter().map(|option| quote(option)).collect();
    format!(
        "docker service create -d --name {PROXY} --constraint node.hostname=={} {} traefik:v3.6 {}",
        machine(setup),
        flags.join(" "),
        options.join(" ")
    )
}

fn published_ports(testbed: &Testbed) -> Vec<u16> {
    let services = testbed.swarm().into_iter().flat_map(|swarm| &swarm.services);
    let ports = services.flat_map(|view| &view.service.spec.endpoint.ports);
    ports.map(|port| port.published_port).collect()
}

struct EntryPoint<'a> {
    name: &'a str,
    port: u16,
}

/// The entry points that the routers name. Each gets its usual port, unless that is taken.
fn entry_points(routers: &[Router], mut taken: Vec<u16>) -> Vec<EntryPoint<'_>> {
    let mut all: Vec<EntryPoint<'_>> = Vec::new();
    for router in routers {
        let unnamed = router.entries.is_empty().then_some("web");
        for name in router.entries.iter().map(String::as_str).chain(unnamed) {
            if all.iter().any(|entry| entry.name == name) {
                continue;
            }
            let usual = if router.is_secure { 443 } else { 80 };
            let mut ports = [usual].into_iter().chain(8880..);
            let port = ports.find(|port| !taken.contains(port)).unwrap_or(usual);
            taken.push(port);
            all.push(EntryPoint { name, port });
        }
    }
    all
}

/// The network on which a proxy of another stack would reach a service: the one that its label
/// names, or else an external one.
fn network(service: &Declared) -> Option<String> {
    let labels = deploy_labels(&service.body);
    let is_named =
        |name: &str| labels.iter().any(|(key, value)| key.ends_with(".network") && value == name);
    let own = service.networks().into_iter().filter(|(name, _)| name != "host");
    own.max_by_key(|(name, is_external)| (is_named(name), *is_external)).map(|(name, _)| name)
}
