//! A machine's containers, volumes and ports as the view shows them.

use crate::{ContainerView, Lab, PortView};
use api::{ContainerId, ContainerSummary, TaskId};
use engine::{Bookmark, Engine};
use node::mesh::Mesh;
use serde::{Deserialize, Serialize};

/// A named volume in a container.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Mounted {
    /// The container, which may have ended.
    pub container: ContainerId,
    /// The volume's name on the container's machine.
    pub volume: String,
}

impl Lab {
    /// The named volumes of every container.
    #[must_use]
    pub fn mounted_volumes(&self) -> Vec<Mounted> {
        let mut all = Vec::new();
        for (node, view) in self.nodes().zip(&self.view.machines) {
            for volume in &view.volumes {
                for container in node.engine().container_ids() {
                    if node.engine().volumes_of(container).any(|name| name == volume) {
                        all.push(Mounted { container, volume: volume.clone() });
                    }
                }
            }
        }
        all
    }
}

/// Brings the list of containers, newest first, from `read` to the present.
pub(crate) fn renew(all: &mut Vec<ContainerView>, read: Option<Bookmark>, engine: &Engine) {
    let changed = read.and_then(|read| engine.changed_since(read));
    let Some(changed) = changed else {
        *all = engine.summaries().into_iter().map(view).collect();
        return;
    };
    let mut made = 0;
    for id in changed {
        match (all.iter().position(|old| old.id == id), engine.summary(id).map(view)) {
            (Some(at), now) => drop(all.splice(at..=at, now)),
            (None, now) => made += usize::from(now.is_some()),
        }
    }
    let newest = engine.container_ids().take(made).filter_map(|id| engine.summary(id));
    all.splice(..0, newest.map(view));
}

fn view(c: ContainerSummary) -> ContainerView {
    ContainerView {
        id: c.id,
        name: c.names.first().cloned().unwrap_or_default(),
        image: c.image,
        command: c.command,
        status: c.state.status,
        exit_code: c.state.exit_code,
        health: c.state.health.map(|h| h.status).unwrap_or_default(),
        created: c.created,
        started: c.state.started_at,
        finished: c.state.finished_at,
        task: c.labels.get("com.docker.swarm.task.id").and_then(|id| TaskId::parse(id)),
        ports: c.ports,
        networks: c.networks,
    }
}

/// The names of the volumes that somebody named.
pub(crate) fn volumes(engine: &Engine) -> Vec<String> {
    let names = engine.volumes().map(|volume| &volume.name);
    names.filter(|name| !api::is_anonymous_volume(name)).cloned().collect()
}

/// The ports of the mesh.
pub(crate) fn mesh_ports(mesh: &Mesh) -> Vec<PortView> {
    let view = |((port, protocol), (_, service))| PortView {
        port,
        protocol,
        service: Some(service),
        container: None,
    };
    mesh.ports().into_iter().map(view).collect()
}

/// Those ports together with the ones that containers publish.
pub(crate) fn ports(mut out: Vec<PortView>, containers: &[ContainerView]) -> Vec<PortView> {
    for container in containers {
        for port in &container.ports {
            for (_, number) in &port.bindings {
                out.push(PortView {
                    port: *number,
                    protocol: port.protocol,
                    service: None,
                    container: Some(container.id),
                });
            }
        }
    }
    out.sort();
    // of an IPv4 and an IPv6 binding
    out.dedup();
    out
}
