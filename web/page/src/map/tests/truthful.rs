//! Holds a picture against `docker node ls`, `docker service ls` and each machine's `docker ps`.

use super::Cluster;
use crate::picture::{Card, Look, Picture, Standing};
use std::collections::BTreeSet;

type Rows = BTreeSet<String>;

pub(super) fn check(cluster: &Cluster) {
    let picture = cluster.picture();
    for card in &picture.cards {
        compare(
            cluster,
            card,
            "docker ps --format '{{.ID}}|{{.Status}}|{{.Ports}}'",
            container,
            containers,
        );
        assert!(card.powered || card.ports.is_empty() && containers(&picture, card).is_empty());
        if card.standing == Standing::Leader {
            let line = "docker node ls \
                --format '{{.ID}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}'";
            compare(cluster, card, line, node, nodes);
            let line = "docker service ls --format '{{.Name}}|{{.Replicas}}|{{.Ports}}'";
            compare(cluster, card, line, service, services);
        }
    }
}

/// A command takes time, so it is judged only if the picture is the same before and after it.
fn compare(
    cluster: &Cluster,
    card: &Card,
    line: &str,
    read: fn(&Picture, &Card, &[&str]) -> Option<String>,
    drawn: fn(&Picture, &Card) -> Rows,
) {
    let (before, mut copy) = (cluster.picture(), cluster.clone());
    let Some(output) = copy.ask(&card.name, line, 1) else {
        let is_sound = before.cards.iter().all(|own| own.daemon && own.is_linked_to(card));
        let has_excuse = !is_sound || before.has_several_swarms || cluster.workbench.any_busy();
        return assert!(has_excuse, "{}", copy.workbench.screen(&card.name));
    };
    let after = copy.picture();
    if drawn(&before, card) == drawn(&after, after.card(card.machine()).unwrap()) {
        let rows =
            output.lines().filter_map(|row| read(&before, card, &Vec::from_iter(row.split('|'))));
        assert_eq!(drawn(&before, card), rows.collect(), "{} $ {line}", card.name);
    }
}

/// The ports of a column, as the map writes them.
fn published(column: &str) -> Rows {
    let label = |mapping: &str| {
        let (outer, inner) = mapping.split_once("->")?;
        let number = outer.rsplit(':').next()?;
        Some(format!(":{number}{}", if inner.ends_with("/udp") { "/udp" } else { "" }))
    };
    column.split(", ").filter_map(label).collect()
}

fn container(_: &Picture, card: &Card, row: &[&str]) -> Option<String> {
    let [id, status, ports] = row else { panic!("{row:?}") };
    let remark = status.split(['(', ')']).nth(1).unwrap_or_default();
    let unit = card.units.iter().find(|unit| unit.container.is_some_and(|own| own.short() == *id));
    for label in published(ports) {
        let port = card.ports.iter().find(|port| port.label() == label && !port.is_mesh);
        assert_eq!(port.map(|port| &port.family), unit.map(|unit| &unit.family), "{row:?}");
    }
    let stops = remark == "healthy" && unit.is_some_and(|unit| unit.look == Look::Stopping);
    status.starts_with("Up").then(|| format!("{id} {}", if stops { "" } else { remark }))
}

fn containers(_: &Picture, card: &Card) -> Rows {
    let mut rows = Rows::new();
    for unit in card.units.iter().filter(|unit| unit.look.is_up()) {
        let is_plain = matches!(unit.look, Look::Running | Look::Stopping);
        let state = crate::map::standing::state_word(locale::Language::Portuguese, unit);
        rows.insert(format!(
            "{} {}",
            unit.container.unwrap().short(),
            if is_plain { "" } else { state }
        ));
    }
    rows
}

/// A machine that has left its swarm is no longer that node, so the map has no card for its row.
fn node(picture: &Picture, _: &Card, row: &[&str]) -> Option<String> {
    let mut ids = picture.cards.iter().filter_map(|card| card.node);
    ids.any(|id| id.to_string() == row[0]).then(|| row.join(" "))
}

fn nodes(picture: &Picture, leader: &Card) -> Rows {
    let mut rows = Rows::new();
    for card in picture.cards.iter().filter(|card| card.swarm == leader.swarm) {
        let role = match card.standing {
            Standing::None | Standing::Locked | Standing::Removed => continue,
            Standing::Leader => "Leader",
            Standing::Manager if card.is_unreachable => "Unreachable",
            Standing::Manager => "Reachable",
            Standing::Worker => "",
        };
        let (status, availability) = (card.status.unwrap(), card.availability.unwrap());
        rows.insert(format!("{} {status:?} {availability:?} {role}", card.node.unwrap()));
    }
    rows
}

/// A machine opens a port of the mesh only while it knows a task behind it, so it may lack some.
fn service(picture: &Picture, leader: &Card, row: &[&str]) -> Option<String> {
    let [name, replicas, ports] = row else { panic!("{row:?}") };
    let cards = picture.cards.iter().filter(|card| card.swarm == leader.swarm);
    for port in cards.flat_map(|card| &card.ports).filter(|own| own.is_mesh && own.family == *name)
    {
        assert!(published(ports).contains(&port.label()), "{port:?} {row:?}");
        assert_eq!(port.hue, picture.service(leader.swarm?, name)?.hue);
    }
    Some(format!("{name} {replicas}"))
}

fn services(picture: &Picture, leader: &Card) -> Rows {
    let own = picture.services.iter().filter(|service| Some(service.swarm) == leader.swarm);
    own.map(|service| format!("{} {}/{}", service.name, service.counted, service.desired)).collect()
}
