//! A machine's containers, volumes and ports as the view shows them.

use crate::{ContainerView, Lab, Machine, PortView};
use api::{ContainerId, ContainerSummary, MountPoint, TaskId};
use engine::{Bookmark, Engine, VolumeContents};
use node::mesh::Mesh;
use serde::{Deserialize, Serialize};

/// A volume on its machine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VolumeView {
    /// Two machines' volumes of one name are two volumes.
    pub machine: Machine,
    /// As in `docker volume ls`.
    pub name: String,
    /// What it holds.
    pub contents: VolumeContents,
    /// The containers that mount it, which may have ended.
    pub containers: Vec<ContainerId>,
}

impl Lab {
    /// The volumes of all machines, also of those that are off. They are by machine and by name.
    #[must_use]
    pub fn volume_views(&self) -> Vec<VolumeView> {
        let mut all = Vec::new();
        for (node, view) in self.nodes().zip(&self.view.machines) {
            let (engine, first) = (node.engine(), all.len());
            all.extend(engine.volumes().map(|volume| VolumeView {
                machine: view.machine,
                name: volume.name.clone(),
                contents: engine.volume_contents(&volume.name).unwrap_or(VolumeContents::Unknown),
                containers: Vec::new(),
            }));
            let own: &mut [VolumeView] = &mut all[first..];
            for id in engine.container_ids() {
                for name in engine.volumes_of(id) {
                    let found = own.binary_search_by(|volume| volume.name.as_str().cmp(name));
                    if let Some(volume) = found.ok().and_then(|place| own.get_mut(place))
                        && volume.containers.last() != Some(&id)
                    {
                        volume.containers.push(id);
                    }
                }
            }
        }
        all
    }

    /// What a volume holds. It is absent if the machine has no such volume.
    #[must_use]
    pub fn volume_contents(&self, machine: Machine, name: &str) -> Option<VolumeContents> {
        self.at(machine)?.engine().volume_contents(name)
    }

    /// The volumes that a container mounts.
    pub fn volume_mounts(
        &self,
        machine: Machine,
        container: ContainerId,
    ) -> impl Iterator<Item = &MountPoint> {
        let node = self.at(machine).into_iter();
        let mounts = node.flat_map(move |node| node.engine().mount_points_of(container));
        mounts.filter(|mount| mount.kind == "volume")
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
