//! Resolves generated ids and names. A student copies them from the screen, and a later release may
//! generate others. The typed command must still find the same object.

use crate::lab::Lab;
use crate::{ContainerView, Machine, SwarmView};
use api::Timestamp;
use engine::names::is_generated;
use node::Node;
use std::collections::BTreeMap;

/// Something that has a drawn name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Named {
    /// What it is, in words that any release understands: `container web 1` is the second newest
    /// container of the service `web` on this machine. Kept works hold these words.
    pub what: String,
    /// The name, whole.
    pub name: String,
}

/// Things before they are numbered: what they are, since when, their names.
type Things = Vec<(String, Timestamp, String)>;

impl Lab {
    /// All drawn names that a person at this machine can have seen, its own things first.
    #[must_use]
    pub fn drawn_names(&self, machine: Machine) -> Vec<Named> {
        let shown = self.view().machines.iter().find(|m| m.machine == machine);
        let mut things = shown.map(|m| of_containers(&m.containers)).unwrap_or_default();
        things.extend(self.at(machine).into_iter().flat_map(of_engine));
        if let Some(swarm) = &self.view().swarm {
            things.extend(of_swarm(swarm));
        }
        things.sort_by_key(|(_, since, _)| std::cmp::Reverse(*since));
        let mut seen: BTreeMap<String, u32> = BTreeMap::new();
        let numbered = things.into_iter().map(|(what, _, name)| {
            let number = seen.entry(what.clone()).or_default();
            *number += 1;
            let what = if *number > 1 { format!("{what} {}", *number - 1) } else { what };
            Named { what, name }
        });
        numbered.collect()
    }

    /// Today's name of a thing, from the beginning of the name that the first release gave it:
    /// `typed`. `told` and `next` are names typed before and after it; `exists` says which things
    /// can be meant. Only a lab with [`api::Quirk::FirstNames`] knows.
    #[must_use]
    pub fn present_name(
        &self,
        machine: Machine,
        typed: &str,
        told: &BTreeMap<String, String>,
        next: &[String],
        exists: &dyn Fn(&str) -> bool,
    ) -> Option<&str> {
        let own = self.at(machine).into_iter().chain(self.all().filter_map(|m| self.at(m)));
        own.into_iter().find_map(|m| m.draws().present_name(typed, told, next, exists))
    }
}

fn of_containers(containers: &[ContainerView]) -> Things {
    let mut things = Things::new();
    for container in containers {
        let name = container.name.as_str();
        // a task's container: SERVICE.SLOT.TASK
        let what = match name.split_once('.') {
            Some((service, _)) => format!("container {service}"),
            None if is_generated(name) => {
                things.push(("container-name".to_owned(), container.created, name.to_owned()));
                "container".to_owned()
            }
            None => format!("container {name}"),
        };
        things.push((what, container.created, container.id.to_string()));
    }
    things
}

/// Its networks but those of the swarm, and its volumes without a name of their own.
fn of_engine(m: &Node) -> Things {
    let networks = m.engine().networks().filter(|network| network.scope == "local");
    let networks = networks.map(|n| (format!("network {}", n.name), n.created, n.id.clone()));
    let volumes = m.engine().volumes().filter(|volume| api::is_anonymous_volume(&volume.name));
    let volumes = volumes.map(|v| ("volume".to_owned(), v.created, v.name.clone()));
    networks.chain(volumes).collect()
}

fn of_swarm(swarm: &SwarmView) -> Things {
    let mut things = Things::new();
    let host_of = |node: &api::Node| node.description.as_ref().map(|d| d.hostname.clone());
    let host = |id| swarm.node(id).and_then(host_of).unwrap_or_default();
    for node in &swarm.nodes {
        let what = format!("node {}", host(node.id));
        things.push((what, node.meta.created_at, node.id.to_string()));
    }
    for service in swarm.services.iter().map(|service| &service.service) {
        let (name, since) = (&service.spec.annotations.name, service.meta.created_at);
        let what = if is_generated(name) {
            things.push(("service-name".to_owned(), since, name.clone()));
            "service".to_owned()
        } else {
            format!("service {name}")
        };
        things.push((what, since, service.id.to_string()));
    }
    for task in &swarm.tasks {
        let service = &task.service_annotations.name;
        let what = match (task.slot, task.node_id) {
            (0, Some(node)) => format!("task {service} {}", host(node)),
            (slot, _) => format!("task {service}.{slot}"),
        };
        things.push((what, task.meta.created_at, task.id.to_string()));
    }
    for network in &swarm.networks {
        let what = format!("network {}", network.spec.annotations.name);
        things.push((what, network.meta.created_at, network.id.to_string()));
    }
    for secret in &swarm.secrets {
        let what = format!("secret {}", secret.spec.annotations.name);
        things.push((what, secret.meta.created_at, secret.id.to_string()));
    }
    for config in &swarm.configs {
        let what = format!("config {}", config.spec.annotations.name);
        things.push((what, config.meta.created_at, config.id.to_string()));
    }
    if let Some(cluster) = &swarm.cluster {
        // `SWMTKN-1-ROOT-SECRET`: the root is the same in both
        let tokens = [("worker", &cluster.worker_token), ("manager", &cluster.manager_token)];
        for (role, token) in tokens {
            let mut parts = token.rsplit('-');
            for part in ["secret", "root"] {
                let text = parts.next().unwrap_or_default().to_owned();
                things.push((format!("{role} {part}"), cluster.meta.created_at, text));
            }
        }
    }
    things
}
