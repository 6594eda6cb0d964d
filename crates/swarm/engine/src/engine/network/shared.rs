//! `--network container:NAME`: a container in the network namespace of another one (moby
//! `daemon/container_operations.go`, `initializeNetworking`).
//!
//! The guest has the owner's interfaces, names and ports. A new run of the owner has a new
//! namespace; its guests stay in the old one, with nothing but `lo`, until they start again.
//!
//! **Left out:** two programs that listen on one port do not clash; one of them gets the requests.

use crate::engine::{Container, Engine, wording};
use api::{ApiError, ContainerConfig, ContainerId, ErrorKind};
use support::Rc;

/// A network namespace: the container that made it, and in which of its runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Namespace {
    pub(in crate::engine) owner: ContainerId,
    run: u32,
}

impl Container {
    fn namespace(&self) -> Namespace {
        self.joined.unwrap_or(Namespace { owner: self.id, run: self.run })
    }
}

impl Engine {
    /// The container whose endpoints this one uses: mostly itself.
    pub(in crate::engine) fn network_owner(&self, id: ContainerId) -> Option<&Container> {
        let container = self.container(id)?;
        let owner =
            |joined: Namespace| self.container(joined.owner).filter(|c| c.run == joined.run);
        Some(container.joined.and_then(owner).unwrap_or(container))
    }

    /// A container, and behind it the others that have the same ports.
    pub(in crate::engine) fn sharing_ports(
        &self,
        id: ContainerId,
    ) -> impl Iterator<Item = &Container> {
        let own = self.container(id);
        let namespace = own.map(Container::namespace);
        let others = self.containers.values().filter(move |c| Some(c.namespace()) == namespace);
        own.into_iter().chain(others.filter(move |other| other.id != id))
    }

    /// A new container keeps the id of the one whose network it names, if that is there already.
    pub(in crate::engine) fn pin_network_owner(&self, config: &mut ContainerConfig) {
        let name = config.host.network_mode.strip_prefix("container:");
        if let Some(owner) = name.and_then(|name| self.find(name).ok()) {
            config.host.network_mode = format!("container:{owner}");
        }
    }

    /// A starting container enters the namespace of another one, and takes its host name.
    pub(super) fn join_container(&mut self, id: ContainerId, other: &str) -> Result<(), ApiError> {
        let owner = self.find(other).map_err(|why| wording::no_network_owner(self.release(), why));
        let Some(target) = self.container(owner?) else { return Ok(()) };
        if target.id == id {
            return Err(self.error(500, ErrorKind::OwnNetwork));
        }
        if target.state.status == api::ContainerStatusWord::Restarting {
            return Err(target.not_running());
        }
        if target.process.is_none() {
            let (name, id, status) = (target.name.clone(), target.id, target.state.status);
            return Err(self.error(409, ErrorKind::NetworkOwnerStopped { name, id, status }));
        }
        let (namespace, names) = (target.namespace(), Rc::clone(&target.config));
        if let Some(container) = self.containers.get_mut(&id) {
            container.joined = Some(namespace);
            let config = Rc::make_mut(&mut container.config);
            config.hostname.clone_from(&names.hostname);
            config.domainname.clone_from(&names.domainname);
        }
        Ok(())
    }
}
