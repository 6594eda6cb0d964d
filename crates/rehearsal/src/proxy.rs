//! The routers in a stack's labels, and the Traefik that the lab adds when the file has none.

use crate::file::{Stack, deploy_labels};
use crate::stage::{Stage, quoted};
use compose::Dict;
use compose::value::text;
use lab::TraefikVersion;

/// The name of the lab's own Traefik in the swarm.
pub(crate) const PROXY: &str = "traefik-do-ensaio";

/// A router, as far as a request to it needs.
pub(crate) struct Router {
    pub(crate) host: String,
    pub(crate) path: String,
    rule: String,
    entries: Vec<String>,
    resolver: Option<String>,
    is_secure: bool,
}

/// The routers of a service that name a host or a path.
pub(crate) fn routers(service: &Dict) -> Vec<Router> {
    let labels: api::Labels =
        deploy_labels(service).into_iter().map(|(key, it)| (key.to_lowercase(), it)).collect();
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
            .map(|all| all.split(',').map(|it| it.trim().to_owned()).collect());
        let resolver = option("tls.certresolver").cloned();
        let is_own = option("service").is_none_or(|it| !it.ends_with("@internal"));
        (is_own && (host.is_some() || path.is_some())).then(|| Router {
            host: host.unwrap_or_default(),
            path: path.unwrap_or_else(|| "/".to_owned()),
            rule: rule.clone(),
            entries: entries.unwrap_or_default(),
            is_secure: resolver.is_some() || option("tls").is_some_and(|it| it != "false"),
            resolver,
        })
    };
    let is_enabled = labels.get("traefik.enable").is_none_or(|it| it != "false");
    named.filter(|_| is_enabled).filter_map(router).collect()
}

/// The version that a service's image names, if it is Traefik's.
pub(crate) fn version(service: &Dict) -> Option<TraefikVersion> {
    let named = text(service, "image").split('@').next()?.rsplit('/').next()?;
    let (name, tag) = named.split_once(':').unwrap_or((named, ""));
    (name == "traefik").then(|| TraefikVersion::of(tag))
}

/// The services of the file that are Traefik, and run as such.
pub(crate) fn own(stack: &Stack) -> impl Iterator<Item = &String> {
    let all = stack
        .services()
        .filter(|(name, it)| version(it).is_some() && !stack.stand_ins.contains_key(*name));
    all.map(|(name, _)| name)
}

/// The whole name that a new label `network` or `lbswarm` must have beside these labels. Traefik
/// skips a service that mixes its two groups, and an older one knows only `traefik.docker`.
pub(crate) fn label(stack: &Stack, labels: &api::Labels, key: &str) -> String {
    let has = |group| labels.keys().any(|it| it.to_lowercase().starts_with(group));
    // Where the file's Traefik is unknown, the old group is the one that works in all versions.
    let is_new = match stack.services().find_map(|(_, it)| version(it)) {
        Some(version) => version.has_swarm_labels(),
        None => has("traefik.swarm."),
    };
    let group = if is_new && !has("traefik.docker.") { "swarm" } else { "docker" };
    format!("traefik.{group}.{key}")
}

/// Whether the stack has routers and no Traefik for them.
pub(crate) fn is_lacking(stack: &Stack) -> bool {
    own(stack).next().is_none() && stack.services().any(|(_, service)| !routers(service).is_empty())
}

/// The command that creates a Traefik with the entry points, resolvers and networks that the
/// deployed stack's routers name.
pub(crate) fn command(stack: &Stack, stage: &Stage) -> String {
    let routed: Vec<_> = stack
        .services()
        .map(|(name, it)| (name, routers(it)))
        .filter(|it| !it.1.is_empty())
        .collect();
    let all = || routed.iter().flat_map(|(_, routers)| routers);
    let mut options = vec!["--providers.swarm".to_owned()];
    let mut flags =
        vec!["--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock".to_owned()];
    let services = stage.swarm().into_iter().flat_map(|swarm| &swarm.services);
    let mut taken: Vec<u16> = services
        .flat_map(|it| &it.service.spec.endpoint.ports)
        .map(|it| it.published_port)
        .collect();
    let mut entries: Vec<&str> = Vec::new();
    for router in all() {
        let unnamed = router.entries.is_empty().then_some("web");
        for entry in router.entries.iter().map(String::as_str).chain(unnamed) {
            if entries.contains(&entry) {
                continue;
            }
            let usual = if router.is_secure { 443 } else { 80 };
            let port =
                [usual].into_iter().chain(8880..).find(|it| !taken.contains(it)).unwrap_or(usual);
            options.push(format!("--entrypoints.{entry}.address=:{port}"));
            flags.push(format!("-p {port}:{port}"));
            entries.push(entry);
            taken.push(port);
        }
        options.extend(
            router
                .resolver
                .iter()
                .map(|it| format!("--certificatesresolvers.{it}.acme.tlschallenge")),
        );
        options
            .extend(router.rule.contains("`,").then(|| "--core.defaultRuleSyntax=v2".to_owned()));
    }
    let mut networks: Vec<String> =
        routed.iter().filter_map(|(name, _)| network(stack, stage, name)).collect();
    networks.sort();
    networks.dedup();
    options.extend(networks.first().map(|name| format!("--providers.swarm.network={name}")));
    flags.extend(networks.iter().map(|name| format!("--network {}", quoted(name))));
    options.sort();
    options.dedup();
    let options: Vec<String> = options.iter().map(|option| quoted(option)).collect();
    format!(
        "docker service create -d --name {PROXY} --constraint node.hostname=={} {} traefik:v3.6 {}",
        stage.machines[0],
        flags.join(" "),
        options.join(" ")
    )
}

/// The network on which a proxy of another stack would reach a service: the one that its label
/// names, or else an external one.
fn network(stack: &Stack, stage: &Stage, service: &str) -> Option<String> {
    let (swarm, spec) = (stage.swarm()?, &stage.service(&stack.whole(service))?.service.spec);
    let is_attached = |network: &&api::Network| {
        spec.task.networks.iter().any(|it| it.target == network.id.to_string())
    };
    let own = swarm.networks.iter().map(|it| &**it).filter(is_attached);
    let is_named = |name: &str| {
        spec.annotations.labels.iter().any(|(key, it)| key.ends_with(".network") && it == name)
    };
    let is_external = |name: &str| stack.external().iter().any(|it| it.1 == name);
    own.map(|it| it.spec.annotations.name.clone())
        .max_by_key(|name| (is_named(name), is_external(name)))
}
