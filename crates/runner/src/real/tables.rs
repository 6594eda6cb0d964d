//! The answers of Docker's API under the columns of the check language.

use super::survey::{Answers, Seen, list, objects, text};
use api::Timestamp;
use lesson::checks::condition::Kind;
use lesson::checks::environment::Row;
use serde_json::Value;
use std::collections::BTreeMap;

/// The objects of a kind that one machine holds.
pub(super) fn of_machine(kind: Kind, name: &str, seen: &Seen) -> Vec<Row> {
    let all = |question| objects(&seen.answers, question).iter();
    let file = |path: &String| Row::new(format!("{name}:{path}"), path).with("path", path);
    let rows: Vec<Row> = match kind {
        Kind::Machine => vec![machine(name, seen)],
        Kind::Container => all("containers").map(|c| container(c, seen)).collect(),
        Kind::Image => all("images").flat_map(|image| tags(image, name)).collect(),
        Kind::Volume => all("volumes").map(|v| volume(v, name)).collect(),
        Kind::Network => networks(&seen.answers, "local"),
        Kind::File => seen.files.iter().map(file).collect(),
        Kind::Node
        | Kind::Service
        | Kind::Task
        | Kind::Secret
        | Kind::Config
        | Kind::Stack
        | Kind::Swarm => Vec::new(),
    };
    rows.into_iter().map(|row| row.with("node", name)).collect()
}

/// The objects of the swarm's store. `now` is the machines' own time.
pub(super) fn of_swarm(swarm: &Answers, now: Timestamp) -> [(Kind, Vec<Row>); 7] {
    let all = |question| objects(swarm, question).iter();
    let dated = |object: &Value| {
        stored(object, &text(object, "/Spec/Name"))
            .with("created", ago(now, instant(&text(object, "/CreatedAt"))))
            .with("updated", ago(now, instant(&text(object, "/UpdatedAt"))))
    };
    [
        (Kind::Node, all("nodes").map(node).collect()),
        (Kind::Service, all("services").map(|s| service(s, swarm)).collect()),
        (Kind::Task, all("tasks").map(|t| task(t, swarm, now)).collect()),
        (Kind::Network, networks(swarm, "swarm")),
        (Kind::Secret, all("secrets").map(dated).collect()),
        (Kind::Config, all("configs").map(dated).collect()),
        (Kind::Stack, stacks(swarm)),
    ]
}

/// The swarm itself. `fresh` says that a leader has just given these answers.
pub(super) fn swarm(swarm: &Answers, fresh: bool, seen: &[Seen]) -> Row {
    let nodes = objects(swarm, "nodes");
    let members = nodes.iter().filter(|node| !text(node, "/ManagerStatus").is_empty());
    let lives = |node: &&Value| {
        seen.iter().any(|seen| seen.votes() && seen.info("/Swarm/NodeID") == text(node, "/ID"))
            && (!fresh || text(node, "/ManagerStatus/Reachability") == "reachable")
    };
    let (alive, members) = (members.clone().filter(lives).count(), members.count());
    let mut voters = seen.iter().filter(|seen| seen.votes());
    let leaderless = voters.all(|seen| seen.info("/Swarm/Error").contains("not have a leader"));
    let leader = nodes.iter().find(|node| fresh && text(node, "/ManagerStatus/Leader") == "true");
    Row::new(swarm.get("swarm").map(|s| text(s, "/ID")).unwrap_or_default(), "swarm")
        .with_some("leader", leader.map(hostname))
        .with("quorum", if alive > members / 2 && !leaderless { "ok" } else { "lost" })
        .with("managers", members.to_string())
        .with("reachable", alive.to_string())
        .with("nodes", nodes.len().to_string())
}

fn machine(name: &str, seen: &Seen) -> Row {
    Row::new(name.to_owned(), name)
        .with("power", if seen.off { "off" } else { "on" })
        .with("cable", if seen.cut { "cut" } else { "in" })
        .with("closed", lesson::closed_ports(&seen.closed))
        .with("docker", if seen.stopped() { "stopped" } else { "running" })
        .with("swarm", seen.state())
        .with_some("role", seen.role().map(|role| role.as_str().to_owned()))
}

fn container(container: &Value, seen: &Seen) -> Row {
    let at = |pointer| text(container, pointer);
    let name = at("/Names/0").replace('/', "");
    let created = Timestamp(number(container, "/Created").saturating_mul(1_000_000));
    let networks = keys(container, "/NetworkSettings/Networks").join(",");
    // A daemon that is down cannot tell that its containers went with it.
    let ended = seen.stopped() && at("/State") == "running";
    Row { created, ..Row::new(at("/Id"), &name) }
        .with("container-id", short(&at("/Id")))
        .with("names", name)
        .with("image", familiar(&at("/Image")))
        .with("state", if ended { "exited".into() } else { at("/State") })
        .with("status", if ended { "Exited".into() } else { at("/Status") })
        .with("health", health(&at("/Status")))
        .with("created", ago(instant(&seen.info("/SystemTime")), created))
        .with("command", at("/Command"))
        .with("networks", networks)
        .with("ports", container_ports(container))
}

/// The health that a container's status names: `Up 2 minutes (health: starting)`.
fn health(status: &str) -> &'static str {
    let known = ["unhealthy", "healthy", "starting"];
    known.into_iter().find(|word| status.ends_with(&format!("{word})"))).unwrap_or("none")
}

fn container_ports(container: &Value) -> String {
    let bound = |port: &Value| {
        let public = text(port, "/PublicPort").parse().ok();
        let protocols = [api::Protocol::Tcp, api::Protocol::Udp, api::Protocol::Sctp];
        Some(api::BoundPort {
            private_port: text(port, "/PrivatePort").parse().ok()?,
            protocol: protocols.into_iter().find(|p| p.as_str() == text(port, "/Type"))?,
            bindings: public.map(|number| (text(port, "/IP"), number)).into_iter().collect(),
        })
    };
    docker::container_ports(&list(container, "/Ports").iter().filter_map(bound).collect::<Vec<_>>())
}

fn tags(image: &Value, machine: &str) -> Vec<Row> {
    let mut names: Vec<String> = list(image, "/RepoTags").iter().map(|t| text(t, "")).collect();
    if names.is_empty() {
        let repository = some(familiar(&text(image, "/RepoDigests/0")));
        names.push(format!("{}:<none>", repository.as_deref().unwrap_or("<none>")));
    }
    let row = |name: &String| {
        let (repository, tag) = name.rsplit_once(':').unwrap_or_default();
        Row::new(format!("{machine}/{name}"), name)
            .with("repository", repository)
            .with("tag", tag)
            .with("image-id", short(text(image, "/Id").trim_start_matches("sha256:")))
            .with("size", docker::human_size(number(image, "/Size")))
    };
    names.iter().map(row).collect()
}

fn volume(volume: &Value, machine: &str) -> Row {
    let (name, created) = (text(volume, "/Name"), instant(&text(volume, "/CreatedAt")));
    Row { created, ..Row::new(format!("{machine}/{name}"), &name) }
        .with("volume-name", name)
        .with("driver", text(volume, "/Driver"))
        .with("scope", text(volume, "/Scope"))
}

fn networks(answers: &Answers, scope: &str) -> Vec<Row> {
    let row = |network: &Value| {
        let at = |pointer| text(network, pointer);
        Row { created: instant(&at("/Created")), ..Row::new(at("/Id"), &at("/Name")) }
            .with("network-id", short(&at("/Id")))
            .with("driver", at("/Driver"))
            .with("scope", scope)
    };
    objects(answers, "networks").iter().filter(|n| text(n, "/Scope") == scope).map(row).collect()
}

fn stored(object: &Value, name: &str) -> Row {
    Row {
        created: instant(&text(object, "/CreatedAt")),
        slot: number(object, "/Slot"),
        inspected: object.clone(),
        ..Row::new(text(object, "/ID"), name)
    }
}

fn hostname(node: &Value) -> String {
    text(node, "/Description/Hostname")
}

fn node(node: &Value) -> Row {
    let word = |pointer| capital(&text(node, pointer));
    let leads = text(node, "/ManagerStatus/Leader") == "true";
    let manager = if leads { "Leader".into() } else { word("/ManagerStatus/Reachability") };
    let row = stored(node, &hostname(node))
        .with("hostname", hostname(node))
        .with("status", word("/Status/State"))
        .with("availability", word("/Spec/Availability"))
        .with("role", text(node, "/Spec/Role"))
        .with("manager-status", manager)
        .with("engine-version", text(node, "/Description/Engine/EngineVersion"));
    let labels = node.pointer("/Spec/Labels").and_then(Value::as_object).into_iter().flatten();
    labels.fold(row, |row, (key, value)| row.with(&format!("label.{key}"), text(value, "")))
}

/// How many tasks of a service Docker goes on counting on nodes that are down.
fn stranded_tasks(service: &Value, swarm: &Answers) -> u64 {
    let down = objects(swarm, "nodes").iter().filter(|node| text(node, "/Status/State") == "down");
    let down = Vec::from_iter(down.map(|node| text(node, "/ID")));
    let stranded = objects(swarm, "tasks").iter().filter(|task| {
        text(task, "/ServiceID") == text(service, "/ID")
            && text(task, "/Status/State") == "running"
            && down.contains(&text(task, "/NodeID"))
    });
    stranded.count() as u64
}

fn service(service: &Value, swarm: &Answers) -> Row {
    let template = service.pointer("/Spec/TaskTemplate").unwrap_or(&Value::Null);
    let network = |wanted: &Value| {
        let id = text(wanted, "/Target");
        let known = objects(swarm, "networks").iter().find(|n| text(n, "/Id") == id);
        known.map_or(id, |network| text(network, "/Name"))
    };
    let networks: Vec<String> = list(template, "/Networks").iter().map(network).collect();
    let mut ports: Vec<&Value> = ingress_ports(service).collect();
    ports.sort_by_key(|port| (text(port, "/Protocol"), number(port, "/PublishedPort")));
    let count = |which| number(service, &format!("/ServiceStatus/{which}Tasks"));
    let running = count("Running").saturating_sub(stranded_tasks(service, swarm));
    stored(service, &text(service, "/Spec/Name"))
        .with("mode", keys(service, "/Spec/Mode").concat().replace("Job", " job").to_lowercase())
        .with("replicas", format!("{}/{}", count("Running"), count("Desired")))
        .with("running", format!("{running}/{}", count("Desired")))
        .with("image", familiar(&text(template, "/ContainerSpec/Image")))
        .with("ports", ports.into_iter().map(published).collect::<Vec<_>>().join(", "))
        .with_some("update", some(text(service, "/UpdateStatus/State")))
        .with("nodes", running_nodes(service, swarm))
        .with("constraint", joined(template, "/Placement/Constraints", ""))
        .with("env", joined(template, "/ContainerSpec/Env", ""))
        .with("secret", joined(template, "/ContainerSpec/Secrets", "/SecretName"))
        .with("config", joined(template, "/ContainerSpec/Configs", "/ConfigName"))
        .with("network", networks.join(","))
}

fn running_nodes(service: &Value, swarm: &Answers) -> String {
    let has_task = |node: &&Value| {
        objects(swarm, "tasks").iter().any(|task| {
            text(task, "/ServiceID") == text(service, "/ID")
                && text(task, "/NodeID") == text(node, "/ID")
                && text(task, "/Status/State") == "running"
        })
    };
    let up = objects(swarm, "nodes").iter().filter(|node| text(node, "/Status/State") != "down");
    let names = Vec::from_iter(up.filter(has_task).map(hostname));
    lesson::checks::columns::node_list(names.iter().map(String::as_str))
}

/// The ports that a service publishes through the routing mesh.
pub(super) fn ingress_ports(service: &Value) -> impl Iterator<Item = &Value> {
    list(service, "/Endpoint/Ports").iter().filter(|port| text(port, "/PublishMode") == "ingress")
}

fn published(port: &Value) -> String {
    let at = |pointer| text(port, pointer);
    format!("*:{}->{}/{}", at("/PublishedPort"), at("/TargetPort"), at("/Protocol"))
}

fn task(task: &Value, swarm: &Answers, now: Timestamp) -> Row {
    let at = |pointer| text(task, pointer);
    let owner = |all, id: String| objects(swarm, all).iter().find(|o| text(o, "/ID") == id);
    let service = owner("services", at("/ServiceID"));
    let service = service.map_or_else(|| at("/ServiceID"), |s| text(s, "/Spec/Name"));
    let node = owner("nodes", at("/NodeID"));
    let since = ago(now, instant(&at("/Status/Timestamp"))).to_lowercase();
    let ports: Vec<String> = list(task, "/Status/PortStatus/Ports").iter().map(published).collect();
    stored(task, &format!("{service}.{}", some(at("/Slot")).unwrap_or_else(|| at("/NodeID"))))
        .with("service", service)
        .with("slot", number(task, "/Slot").to_string())
        .with_some("node", node.map(hostname))
        .with_some("role", node.map(|node| text(node, "/Spec/Role")))
        .with("image", familiar(&at("/Spec/ContainerSpec/Image")))
        .with("desired", at("/DesiredState"))
        .with("current", at("/Status/State"))
        .with("desired-state", capital(&at("/DesiredState")))
        .with("current-state", format!("{} {since}", capital(&at("/Status/State"))))
        .with("error", at("/Status/Err"))
        .with_some("container", some(at("/Status/ContainerStatus/ContainerID")))
        .with("networks", joined(task, "/NetworksAttachments", "/Network/Spec/Name"))
        .with("ports", ports.join(","))
}

fn stacks(swarm: &Answers) -> Vec<Row> {
    let mut stacks: BTreeMap<String, u32> = BTreeMap::new();
    let stack = |service| some(text(service, "/Spec/Labels/com.docker.stack.namespace"));
    for name in objects(swarm, "services").iter().filter_map(stack) {
        *stacks.entry(name).or_default() += 1;
    }
    let row = |(name, count): (&String, &u32)| {
        Row::new(name.clone(), name)
            .with("services", count.to_string())
            .with("orchestrator", "Swarm")
    };
    stacks.iter().map(row).collect()
}

fn keys<'a>(value: &'a Value, pointer: &str) -> Vec<&'a str> {
    let entries = value.pointer(pointer).and_then(Value::as_object).into_iter().flatten();
    entries.map(|(key, _)| key.as_str()).collect()
}

fn joined(value: &Value, pointer: &str, each: &str) -> String {
    list(value, pointer).iter().map(|item| text(item, each)).collect::<Vec<_>>().join(",")
}

fn number(value: &Value, pointer: &str) -> u64 {
    value.pointer(pointer).and_then(Value::as_u64).unwrap_or(0)
}

fn some(text: String) -> Option<String> {
    Some(text).filter(|text| !text.is_empty())
}

fn short(id: &str) -> String {
    id.chars().take(12).collect()
}

fn familiar(image: &str) -> String {
    image.split('@').next().unwrap_or(image).to_owned()
}

fn capital(word: &str) -> String {
    word.chars().take(1).flat_map(char::to_uppercase).chain(word.chars().skip(1)).collect()
}

fn ago(now: Timestamp, then: Timestamp) -> String {
    docker::age(now.max(then), then) + " ago"
}

/// An instant of RFC 3339, counted from 1970.
pub(super) fn instant(text: &str) -> Timestamp {
    let read = || {
        let at = |from: usize, to: usize| text.get(from..to)?.parse::<i64>().ok();
        let days = api::days(at(0, 4)?, at(5, 7)?, at(8, 10)?);
        let minutes = (days * 24 + at(11, 13)?) * 60 + at(14, 16)?;
        let rest = text.get(19..)?.trim_start_matches('.');
        let (fraction, zone) = rest.split_at_checked(rest.find(['Z', '+', '-'])?)?;
        let zone = zone.replace(':', "").parse::<i64>().unwrap_or(0);
        let seconds = (minutes - zone / 100 * 60 - zone % 100) * 60 + at(17, 19)?;
        u64::try_from(seconds * 1_000_000 + format!("{fraction:0<6.6}").parse::<i64>().ok()?).ok()
    };
    Timestamp(read().unwrap_or(0))
}
