//! Traefik's providers `docker` and `swarm`: a round of questions to the daemon, and the
//! containers or tasks that it finds.

use super::keys::{Keys, Major, Part};
use super::log::{Level, Line};
use super::version::Version;
use crate::Step;
use crate::program::Cx;
use api::{
    ApiVersion, Filters, Labels, NetworkId, Request, Response, ServiceId, TaskState, Timestamp,
};
use std::collections::BTreeMap;

/// A network's name, and an address on it.
pub(super) type Attachment = (String, String);

/// A task or a container that may have routers.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Item {
    /// The name of its service, or its own.
    pub(super) name: String,
    pub(super) id: String,
    pub(super) labels: Labels,
    /// Its labels below `traefik.docker` or `traefik.swarm`, whichever count.
    pub(super) wishes: Keys,
    pub(super) networks: Vec<Attachment>,
    /// The lowest port that a container exposes. A task must name its port in a label.
    pub(super) port: Option<u16>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Provider {
    /// `docker` or `swarm`: what stands behind the `@` of its routers.
    pub(super) name: String,
    /// Whether it reads services. Otherwise it reads containers.
    pub(super) is_swarm: bool,
    pub(super) settings: Keys,
    pub(super) version: Version,
    /// The version of the API that it speaks, unless it negotiates.
    api: Option<ApiVersion>,
    /// What the last whole round has found.
    pub(super) items: Vec<Item>,
    /// What the log says about that round.
    pub(super) lines: Vec<Line>,
    /// When the last round began.
    pub(super) asked: Timestamp,
    round: Round,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Round {
    /// Numbers of the questions without an answer.
    open: Vec<u64>,
    networks: BTreeMap<NetworkId, String>,
    /// The services whose tasks are wanted.
    services: Vec<(ServiceId, Item)>,
    found: Vec<Item>,
    lines: Vec<Line>,
}

fn bare(address: &str) -> String {
    address.split('/').next().unwrap_or_default().to_owned()
}

impl Item {
    /// A label of Traefik, whose key may be written in any case.
    pub(super) fn label(&self, key: &str) -> &str {
        let is_it =
            |own: &str| own.strip_prefix("traefik.").is_some_and(|it| it.eq_ignore_ascii_case(key));
        self.labels.iter().find(|(own, _)| is_it(own)).map_or("", |(_, value)| value)
    }
}

impl Provider {
    pub(super) fn new(
        name: &str,
        is_swarm: bool,
        settings: Keys,
        version: Version,
        api: Option<ApiVersion>,
    ) -> Self {
        Self { name: name.to_owned(), is_swarm, settings, version, api, ..Self::default() }
    }

    pub(super) const fn is_asking(&self) -> bool {
        !self.round.open.is_empty()
    }

    pub(super) fn awaits(&self, number: u64) -> bool {
        self.round.open.contains(&number)
    }

    /// Microseconds from one round to the next.
    pub(super) fn period_us(&self) -> u64 {
        let keys = ["refreshseconds", "swarmmoderefreshseconds"];
        let seconds =
            keys.iter().find_map(|it| self.settings.get(it).trim_end_matches('s').parse().ok());
        seconds.unwrap_or(15_u64).clamp(1, 3_600) * 1_000_000
    }

    /// Begins a round, and forgets one that is under way.
    pub(super) fn begin(&mut self, cx: &mut Cx<'_>) {
        (self.asked, self.round) = (cx.now, Round::default());
        let filters = Filters::new();
        let request = match self.is_swarm {
            true => Request::NetworkList { filters },
            false => Request::ContainerList { all: false, limit: 0, size: false, filters },
        };
        self.ask(cx, request);
    }

    /// Ends a round that has failed. The routers stay as they were.
    pub(super) fn give_up(&mut self) {
        self.round = Round::default();
    }

    fn ask(&mut self, cx: &mut Cx<'_>, request: Request) {
        let number = cx.number();
        self.round.open.push(number);
        cx.step(Step::Docker(number, self.api, Box::new(request)));
    }

    /// Takes an answer. Returns true when the round is over.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only these were asked for")]
    pub(super) fn take(
        &mut self,
        cx: &mut Cx<'_>,
        major: Major,
        number: u64,
        answer: Response,
    ) -> bool {
        self.round.open.retain(|own| *own != number);
        match answer {
            Response::Networks(networks) => {
                let named = networks
                    .into_iter()
                    .filter_map(|it| Some((NetworkId::parse(&it.id)?, it.name)));
                self.round.networks = named.collect();
                self.ask(cx, Request::ServiceList { filters: Filters::new(), status: false });
            }
            Response::Services(services) => {
                services.iter().for_each(|(service, _)| self.take_service(major, service));
                self.ask(cx, Request::TaskList { filters: Filters::new() });
            }
            Response::Tasks(tasks) => tasks.iter().for_each(|task| self.take_task(task)),
            Response::Containers(containers) => {
                for container in containers {
                    let container = container.id.to_string();
                    self.ask(cx, Request::ContainerInspect { container, size: false });
                }
            }
            Response::Container(container) => self.take_container(major, &container),
            _ => {}
        }
        if !self.is_asking() {
            let round = std::mem::take(&mut self.round);
            (self.items, self.lines) = (round.found, round.lines);
        }
        !self.is_asking()
    }

    fn attachment(&self, network: NetworkId, address: &str) -> Option<Attachment> {
        Some((self.round.networks.get(&network)?.clone(), bare(address)))
    }

    /// Reads the labels that speak to the provider (Traefik's `shared_labels.go`). A mistake in
    /// them makes it skip the whole item.
    fn with_wishes(&mut self, major: Major, item: Item) -> Option<Item> {
        let has_both = self.is_swarm && self.version.has_swarm_labels();
        let own = item.labels.iter().filter_map(|(key, value)| {
            let key = key.strip_prefix("traefik.")?;
            // Traefik compares beginnings, so `traefik.enabled` is a mistake and not another label.
            let begins = |start| key.to_lowercase().starts_with(start);
            (begins("enable") || begins("docker.") || has_both && begins("swarm."))
                .then(|| (key.to_owned(), value.clone()))
        });
        let why = match Keys::checked(major, Part::Provider, own) {
            Ok(keys) if keys.has("docker") && keys.has("swarm") => {
                "both Docker and Swarm labels are defined".into()
            }
            Ok(keys) => {
                if has_both && keys.has("docker") {
                    let message = "Labels traefik.docker.* for Swarm provider are deprecated. \
                                   Please use traefik.swarm.* labels instead";
                    self.round.lines.push(Line::new(Level::Warning, message));
                }
                let wishes = keys.below(if keys.has("swarm") { "swarm" } else { "docker" });
                return Some(Item { wishes, ..item });
            }
            Err(why) if has_both => why.behind("decoding Swarm labels: "),
            Err(why) if self.version.has_swarm_labels() => why.behind("decoding Docker labels: "),
            Err(why) => why,
        };
        // For a service, Traefik has lost the name by the time that it writes this line.
        let name = if self.is_swarm { "" } else { &item.name };
        self.say(Line::new(Level::Error, format!("Skip container {name}")).because(why));
        None
    }

    fn say(&mut self, line: Line) {
        self.round.lines.push(line.with("providerName", &self.name));
    }

    fn take_service(&mut self, major: Major, service: &api::Service) {
        let named = &service.spec.annotations;
        let (name, labels) = (named.name.clone(), named.labels.clone());
        let item = Item { name, id: service.id.to_string(), labels, ..Item::default() };
        let Some(mut item) = self.with_wishes(major, item) else { return };
        // With `lbswarm` the swarm balances, and Traefik knows only the virtual address.
        if item.wishes.is("lbswarm", false) {
            if service.spec.endpoint.mode == api::EndpointMode::Dnsrr {
                // Despite these words, Traefik drops a service that has no virtual address.
                let message = format!(
                    "Ignored dnsrr endpoint-mode not supported, service name: {}. Fallback to \
                     Traefik load balancing",
                    item.name
                );
                return self.say(Line::new(Level::Warning, message));
            }
            let all = service.endpoint.iter().flat_map(|it| it.virtual_ips.iter());
            item.networks = all.filter_map(|it| self.attachment(it.network, &it.addr)).collect();
            self.round.found.push(item);
        } else {
            self.round.services.push((service.id, item));
        }
    }

    fn take_task(&mut self, task: &api::Task) {
        let runs =
            task.status.state == TaskState::Running && task.desired_state == TaskState::Running;
        let service = self.round.services.iter().find(|(id, _)| task.service_id == Some(*id));
        if let Some((_, service)) = service.filter(|_| runs) {
            let all = task.networks.iter();
            let networks = all.filter_map(|it| self.attachment(it.network, it.addresses.first()?));
            let item =
                Item { id: task.id.to_string(), networks: networks.collect(), ..service.clone() };
            self.round.found.push(item);
        }
    }

    fn take_container(&mut self, major: Major, container: &api::ContainerInspect) {
        let summary = &container.summary;
        if summary.state.health.as_ref().is_some_and(|health| health.status != "healthy") {
            return;
        }
        let label = |key: &str| summary.labels.get(&format!("com.docker.compose.{key}"));
        let networks = container.networks.iter();
        let item = Item {
            wishes: Keys::default(),
            name: match label("service").zip(label("project")) {
                Some((service, project)) => format!("{service}-{project}"),
                None => summary.names.concat(),
            },
            id: summary.id.to_string(),
            labels: summary.labels.clone(),
            networks: networks.map(|(name, it)| (name.clone(), it.ip_address.clone())).collect(),
            port: summary.ports.iter().map(|port| port.private_port).min(),
        };
        let item = self.with_wishes(major, item);
        self.round.found.extend(item);
    }
}
