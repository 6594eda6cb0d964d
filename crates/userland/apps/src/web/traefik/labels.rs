//! From the labels of tasks and containers, and from files, to the routers, services and
//! middlewares that they declare.

use super::keys::{self, Keys, Major, Part};
use super::log::{Level, Line};
use super::provider::{Item, Provider};
use super::rule;
use super::values;
use crate::made_up;
use crate::program::Cx;
use crate::web::front::Upstream;
use api::Complaint;
use std::collections::BTreeMap;

/// What all providers have declared, by whole names such as `site@swarm`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Declared {
    pub(super) routers: BTreeMap<String, Keys>,
    pub(super) middlewares: BTreeMap<String, Keys>,
    pub(super) services: BTreeMap<String, Service>,
    /// What the log says about the labels.
    pub(super) lines: Vec<Line>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Service {
    pub(super) keys: Keys,
    pub(super) servers: Vec<Server>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Server {
    pub(super) is_tls: bool,
    pub(super) place: Upstream,
}

impl Server {
    fn of_url(url: &str) -> Self {
        let (scheme, rest) = url.split_once("://").unwrap_or(("http", url));
        let (is_tls, place) = (scheme == "https", rest.split('/').next().unwrap_or_default());
        let (host, port) = place.split_once(':').unwrap_or((place, ""));
        let port = port.parse().unwrap_or(if is_tls { 443 } else { 80 });
        Self { is_tls, place: (host.to_owned(), port) }
    }

    pub(super) fn url(&self) -> String {
        let (host, port) = &self.place;
        format!("{}://{host}:{port}", if self.is_tls { "https" } else { "http" })
    }
}

/// A name with `-` in place of every row of other signs than letters and digits.
fn normalized(name: &str) -> String {
    let words = name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-")
}

/// The declarations of one kind, each with the items that made it.
type Claims = BTreeMap<String, Vec<(String, Keys)>>;

/// The declarations of one provider while its items are read.
struct Reader<'a> {
    major: Major,
    provider: &'a Provider,
    declared: &'a mut Declared,
    routers: Claims,
    middlewares: Claims,
    services: Claims,
}

impl Declared {
    /// Adds what a provider has found.
    pub(super) fn add(&mut self, major: Major, provider: &Provider) {
        provider.lines.iter().for_each(|line| self.say(line.clone()));
        let (routers, middlewares, services) = Default::default();
        let mut reader = Reader { major, provider, declared: self, routers, middlewares, services };
        for item in &provider.items {
            let container = normalized(&format!("{}-{}", item.name, item.id));
            if let Err(why) = reader.read(item, &container) {
                reader.say(Line::error(why).with("container", &container));
            }
        }
        let routers = std::mem::take(&mut reader.routers);
        let middlewares = std::mem::take(&mut reader.middlewares);
        let services = std::mem::take(&mut reader.services);
        let mut disputed: Vec<String> = services.keys().map(|name| reader.whole(name)).collect();
        for (name, _) in reader.agreed("Service", services) {
            disputed.retain(|other| *other != name);
        }
        let routers = reader.agreed("Router", routers);
        let middlewares = reader.agreed("Middleware", middlewares);
        self.services.retain(|name, _| !disputed.contains(name));
        self.routers.extend(routers);
        self.middlewares.extend(middlewares);
    }

    /// Adds what the files of the provider `file` declare.
    pub(super) fn add_files(&mut self, cx: &Cx<'_>, major: Major, settings: &Keys) {
        let folder = settings.get("directory");
        let is_config =
            |name: &String| [".yml", ".yaml", ".toml"].iter().any(|it| name.ends_with(it));
        let paths = match (folder, cx.files.list(&os::absolute(&cx.place.cwd, folder))) {
            ("", _) => vec![settings.get("filename").to_owned()],
            (_, Ok(names)) => {
                names.into_iter().filter(is_config).map(|it| format!("{folder}/{it}")).collect()
            }
            (_, Err(_)) => vec![folder.to_owned()],
        };
        for path in paths {
            let Some(text) = cx.read(&path) else {
                let why = match folder {
                    "" => "error adding file watcher".to_owned(),
                    _ => format!("unable to read directory {path}: open {path}"),
                };
                let line = Line::new(Level::Error, "Cannot start the provider *file.Provider");
                self.lines.push(line.because(why + ": no such file or directory"));
                continue;
            };
            let pairs =
                keys::of_file(&path, &text).map(|pairs| pairs.into_iter().filter(is_dynamic));
            match pairs.and_then(|pairs| Keys::checked(major, Part::Dynamic, pairs)) {
                Ok(keys) => self.add_file(&keys),
                Err(why) => {
                    let message = "Error while building configuration (for the first time)";
                    let line = Line::new(Level::Error, message).because(why);
                    self.lines.push(line.with("providerName", "file"));
                }
            }
        }
    }

    fn add_file(&mut self, keys: &Keys) {
        let whole = |(name, keys): (String, Keys)| (format!("{name}@file"), keys);
        self.routers.extend(keys.members("http.routers").into_iter().map(whole));
        self.middlewares.extend(keys.members("http.middlewares").into_iter().map(whole));
        for (name, keys) in keys.members("http.services").into_iter().map(whole) {
            let is_url =
                |key: &str| key.starts_with("loadbalancer.servers[") && key.ends_with(".url");
            let urls = keys.0.iter().filter(|(key, _)| is_url(key));
            let servers = urls.map(|(_, url)| Server::of_url(url)).collect();
            self.services.insert(name, Service { keys, servers });
        }
        self.note_others(keys);
    }

    /// Says which declarations other than those of HTTP are there.
    fn note_others(&mut self, keys: &Keys) {
        for head in keys.heads().into_iter().filter(|head| *head != "http") {
            let line = match head {
                "tls" => Line::lacks("tls.*", api::note!("note.traefik.certificate")),
                _ => Line::lacks(format!("{head}.routers"), api::note!("note.traefik.unrouted")),
            };
            self.say(line);
        }
    }

    /// Keeps a line for the log, once.
    pub(super) fn say(&mut self, line: Line) {
        if !self.lines.contains(&line) {
            self.lines.push(line);
        }
    }
}

/// What all who declare a service must agree on: its keys, but for its server and the defaults.
fn options(service: &Keys) -> Keys {
    let mut all = service.clone();
    all.0.retain(|key, value| match key.as_str() {
        "loadbalancer.passhostheader" => keys::switch(value) != Some(true),
        "loadbalancer.strategy" => value != "wrr",
        _ => !key.starts_with("loadbalancer.server."),
    });
    all
}

fn is_dynamic((key, _): &(String, String)) -> bool {
    let head = key.split('.').next().unwrap_or_default();
    ["http", "tcp", "udp", "tls"].iter().any(|it| it.eq_ignore_ascii_case(head))
}

impl Reader<'_> {
    fn say(&mut self, line: Line) {
        self.declared.say(line.with("providerName", &self.provider.name));
    }

    fn whole(&self, name: &str) -> String {
        format!("{name}@{}", self.provider.name)
    }

    /// Takes the declarations of one item. After an error none of them counts.
    fn read(&mut self, item: &Item, container: &str) -> Result<(), Complaint> {
        let settings = &self.provider.settings;
        let constraints = settings.get("constraints");
        let is_enabled = keys::switch(item.label("enable"));
        if !is_enabled.unwrap_or(settings.is("exposedbydefault", true))
            || self.major != Major::One
                && !constraints.is_empty()
                && !rule::meets(constraints, &item.labels)?
        {
            return Ok(());
        }
        let keys = self.keys_of(item)?;
        self.declared.note_others(&keys);
        if !keys.has("http") && (keys.has("tcp") || keys.has("udp")) {
            return Ok(());
        }
        let mut services = keys.members("http.services");
        if services.is_empty() {
            services.push((item.name.clone(), Keys::default()));
        }
        let servers = services.iter().map(|(name, keys)| {
            self.server(item, keys).map_err(|why| format!("service {name:?} error: {why}"))
        });
        let servers: Vec<Server> = servers.collect::<Result<_, _>>()?;
        self.take_routers(item, container, &keys, &services);
        for (name, keys) in keys.members("http.middlewares") {
            self.middlewares.entry(name).or_default().push((container.to_owned(), keys));
        }
        for ((name, keys), server) in services.into_iter().zip(servers) {
            let service = self.declared.services.entry(self.whole(&name)).or_default();
            self.services.entry(name).or_default().push((container.to_owned(), options(&keys)));
            service.keys = keys;
            service.servers.push(server);
        }
        Ok(())
    }

    fn keys_of(&self, item: &Item) -> Result<Keys, Complaint> {
        if self.major == Major::One {
            return Ok(of_version_1(item));
        }
        let own = item.labels.iter().filter_map(|(key, value)| {
            Some((key.strip_prefix("traefik.")?.to_owned(), value.clone()))
        });
        let keys = Keys::checked(self.major, Part::Dynamic, own.filter(is_dynamic))?;
        values::check_middlewares(&keys)?;
        Ok(keys)
    }

    fn take_routers(
        &mut self,
        item: &Item,
        container: &str,
        keys: &Keys,
        services: &[(String, Keys)],
    ) {
        let mut routers = keys.members("http.routers");
        if routers.is_empty() && services.len() == 1 {
            routers.push((normalized(&item.name), Keys::default()));
        }
        for (name, mut router) in routers {
            if router.get("rule").is_empty() {
                router.0.insert("rule".to_owned(), self.default_rule(item));
            }
            match (router.get("service"), services) {
                ("", [(only, _)]) => drop(router.0.insert("service".to_owned(), only.clone())),
                ("", _) => {
                    let all: Vec<String> =
                        services.iter().map(|it| format!("{:?}", it.0)).collect();
                    let why = match self.major {
                        Major::Three => format!(
                            "Router {name} cannot be linked automatically with \
                             multiple Services: [{}]",
                            all.join(" ")
                        ),
                        Major::One | Major::Two => {
                            "Could not define the service name for the router: too many services"
                                .into()
                        }
                    };
                    let line =
                        Line::new(Level::Error, why).with("providerName", &self.provider.name);
                    self.declared.say(line.with("routerName", &name));
                    continue;
                }
                _ => {}
            }
            self.routers.entry(name).or_default().push((container.to_owned(), router));
        }
    }

    fn default_rule(&mut self, item: &Item) -> String {
        let (settings, name) = (&self.provider.settings, normalized(&item.name));
        if let Some(domain) = settings.0.get("domain") {
            return format!("Host(`{name}.{domain}`)");
        }
        let rule = settings.get_or("defaultrule", "Host(`{{normalize .Name}}`)");
        let rule = rule.replace("{{ ", "{{").replace(" }}", "}}");
        let rule = rule.replace("{{normalize .Name}}", &name).replace("{{.Name}}", &item.name);
        if rule.contains("{{") {
            self.say(Line::lacks("defaultRule", api::note!("note.traefik.template")));
        }
        rule
    }

    fn server(&mut self, item: &Item, keys: &Keys) -> Result<Server, String> {
        let own = keys.below("loadbalancer.server");
        if let Some(url) = own.0.get("url").filter(|_| self.provider.version.has_url_label()) {
            if !own.get("port").is_empty() || !own.get("scheme").is_empty() {
                return Err("defining scheme or port is not allowed when URL is defined".into());
            }
            return Ok(Server::of_url(url));
        }
        let port = match own.get("port") {
            "" => item.port.ok_or("port is missing")?,
            label => values::server_port(label),
        };
        let is_tls = own.get("scheme") == "https";
        Ok(Server { is_tls, place: (self.address(item)?, port) })
    }

    /// The item's address on the network that a label or the provider names. Without one, Traefik
    /// takes the first of a Go map, so it may take another network at each round.
    fn address(&mut self, item: &Item) -> Result<String, String> {
        let wanted = match item.wishes.get("network") {
            "" => self.provider.settings.get("network"),
            named => named,
        };
        if let Some((_, address)) = item.networks.iter().find(|(name, _)| name == wanted) {
            return Ok(address.clone());
        } else if !wanted.is_empty() {
            let message = format!(
                "Could not find network named {wanted:?} for container {:?}. Maybe you're missing \
                 the project's prefix in the label?",
                item.name
            );
            self.say(Line::new(Level::Warning, message));
        }
        let missing = format!(
            "unable to find the IP address for the container {:?}: the server is ignored",
            item.name
        );
        let draw = usize::from(made_up(&format!("{} {}", item.id, self.provider.asked.0)).0[0]);
        let at = draw.checked_rem(item.networks.len()).ok_or(missing)?;
        Ok(item.networks[at].1.clone())
    }

    /// The declarations on which all items agree, by their whole names.
    fn agreed(&mut self, kind: &str, claims: Claims) -> Vec<(String, Keys)> {
        let mut all = Vec::new();
        for (name, mut claims) in claims {
            if claims.windows(2).all(|pair| pair[0].1 == pair[1].1) {
                all.extend(claims.pop().map(|(_, keys)| (self.whole(&name), keys)));
                continue;
            }
            let mut items: Vec<&str> = claims.iter().map(|(item, _)| item.as_str()).collect();
            items.sort_unstable();
            let (words, lower) =
                ("defined multiple times with different configurations", kind.to_lowercase());
            let kind = match self.provider.version.names_protocol() {
                true => format!("HTTP {lower}"),
                false => kind.to_owned(),
            };
            let line = match self.major {
                Major::Three => Line::new(Level::Error, format!("{kind} {words}"))
                    .with("configuration", &format!("{items:?}").replace(' ', "")),
                Major::One | Major::Two => {
                    Line::new(Level::Error, format!("{kind} {words} in [{}]", items.join(" ")))
                }
            };
            let line = line.with("providerName", &self.provider.name);
            self.declared.say(line.with(&format!("{lower}Name"), &name));
        }
        all
    }
}

/// The labels of version 1 as those of version 2: its rule, its port and its password.
fn of_version_1(item: &Item) -> Keys {
    let (name, mut keys) = (normalized(&item.name), Keys::default());
    let mut set = |key: String, value: &str| {
        keys.0.extend((!value.is_empty()).then(|| (format!("http.{key}"), value.to_owned())));
    };
    let (mut calls, mut middlewares) = (Vec::new(), Vec::new());
    for (kind, values) in item.label("frontend.rule").split(';').filter_map(|it| it.split_once(':'))
    {
        if kind.trim() == "PathPrefixStrip" {
            set(format!("middlewares.{name}-strip.stripprefix.prefixes"), values);
            middlewares.push(format!("{name}-strip"));
        }
        let values: Vec<String> = values.split(',').map(|it| format!("`{}`", it.trim())).collect();
        calls.push(format!("{}({})", kind.trim().trim_end_matches("Strip"), values.join(",")));
    }
    let users =
        ["frontend.auth.basic", "frontend.auth.basic.users"].map(|key| item.label(key)).concat();
    if !users.is_empty() {
        set(format!("middlewares.{name}-auth.basicauth.users"), &users);
        middlewares.insert(0, format!("{name}-auth"));
    }
    set(format!("routers.{name}.rule"), &calls.join(" && "));
    set(format!("routers.{name}.middlewares"), &middlewares.join(","));
    set(format!("services.{name}.loadbalancer.server.port"), item.label("port"));
    keys
}
