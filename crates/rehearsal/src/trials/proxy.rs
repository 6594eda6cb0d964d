//! The routers in a stack's labels, and the Traefik that the lab adds when the file has none.

use crate::read::file::deploy_labels;
use crate::read::setup::{Declared, Setup};
use crate::trials::testbed::{Testbed, quoted};
use compose::value::labels;
use lab::TraefikVersion;

/// The name of the lab's own Traefik in the swarm.
pub(crate) const PROXY: &str = "traefik-do-ensaio";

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
    /// Whether its rule asks for nothing but a host and a path.
    pub(crate) fn is_plain(&self) -> bool {
        !["!", "Regexp(", "Header", "Method(", "Query", "ClientIP(", "{"]
            .iter()
            .any(|matcher| self.rule.contains(matcher))
    }
}

/// The routers of a service that name a host or a path, also if their labels are misplaced.
pub(crate) fn routers(service: &Declared) -> Vec<Router> {
    let own = routers_in(deploy_labels(&service.body));
    if own.is_empty() { routers_in(labels(&service.body, "labels")) } else { own }
}

/// Whether a service's routers stand only in the labels of its containers.
pub(crate) fn has_labels_outside(service: &Declared) -> bool {
    routers_in(deploy_labels(&service.body)).is_empty() && !routers(service).is_empty()
}

fn routers_in(labels: api::Labels) -> Vec<Router> {
    let labels: api::Labels =
        labels.into_iter().map(|(key, value)| (key.to_lowercase(), value)).collect();
    let named = labels.iter().filter_map(|(key, rule)| {
        Some((key.strip_prefix("traefik.http.routers.")?.strip_suffix(".rule")?, rule))
    });
    let router = |(name, rule): (&str, &String)| {
        let option = |key: &str| labels.get(&format!("traefik.http.routers.{name}.{key}"));
        let argument = |function: &str| {
            Some(
                rule.split_once(function)?
                    .1
                    .trim_start_matches(['`', '"', '\'', ' '])
                    .split(['`', '"', '\'', ')'])
                    .next()?
                    .to_owned(),
            )
        };
        let (host, path) =
            (argument("Host("), argument("PathPrefix(").or_else(|| argument("Path(")));
        let entries = option("entrypoints")
            .map(|all| all.split(',').map(|entry| entry.trim().to_owned()).collect());
        let resolver = option("tls.certresolver").cloned();
        let is_own = option("service").is_none_or(|value| !value.ends_with("@internal"));
        (is_own && (host.is_some() || path.is_some())).then(|| Router {
            name: name.to_owned(),
            host: host.unwrap_or_default(),
            path: path.unwrap_or_else(|| "/".to_owned()),
            rule: rule.clone(),
            entries: entries.unwrap_or_default(),
            is_secure: resolver.is_some() || option("tls").is_some_and(|value| value != "false"),
            resolver,
        })
    };
    let is_enabled = labels.get("traefik.enable").is_none_or(|value| value != "false");
    named.filter(|_| is_enabled).filter_map(router).collect()
}

/// The version that a service's image names, if it is Traefik's.
pub(crate) fn version(service: &Declared) -> Option<TraefikVersion> {
    let image = service.reference.as_ref()?;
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
    let routed: Vec<_> = setup
        .services
        .iter()
        .map(|service| (service, routers(service)))
        .filter(|(_, routers)| !routers.is_empty())
        .collect();
    let all = || routed.iter().flat_map(|(_, routers)| routers);
    let mut options = vec!["--providers.swarm".to_owned()];
    let mut flags =
        vec!["--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock".to_owned()];
    let services = testbed.swarm().into_iter().flat_map(|swarm| &swarm.services);
    let mut taken: Vec<u16> = services
        .flat_map(|view| &view.service.spec.endpoint.ports)
        .map(|port| port.published_port)
        .collect();
    let mut entries: Vec<&str> = Vec::new();
    for router in all() {
        let unnamed = router.entries.is_empty().then_some("web");
        for entry in router.entries.iter().map(String::as_str).chain(unnamed) {
            if entries.contains(&entry) {
                continue;
            }
            let usual = if router.is_secure { 443 } else { 80 };
            let port = [usual]
                .into_iter()
                .chain(8880..)
                .find(|port| !taken.contains(port))
                .unwrap_or(usual);
            options.push(format!("--entrypoints.{entry}.address=:{port}"));
            flags.push(format!("-p {port}:{port}"));
            entries.push(entry);
            taken.push(port);
        }
        options.extend(
            router
                .resolver
                .iter()
                .map(|resolver| format!("--certificatesresolvers.{resolver}.acme.tlschallenge")),
        );
        options
            .extend(router.rule.contains("`,").then(|| "--core.defaultRuleSyntax=v2".to_owned()));
    }
    let mut networks: Vec<String> =
        routed.iter().filter_map(|(service, _)| network(service)).collect();
    networks.sort();
    networks.dedup();
    options.extend(networks.first().map(|name| format!("--providers.swarm.network={name}")));
    flags.extend(networks.iter().map(|name| format!("--network {}", quoted(name))));
    options.sort();
    options.dedup();
    let options: Vec<String> = options.iter().map(|option| quoted(option)).collect();
    format!(
        "docker service create -d --name {PROXY} --constraint node.hostname=={} {} traefik:v3.6 {}",
        machine(setup),
        flags.join(" "),
        options.join(" ")
    )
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
