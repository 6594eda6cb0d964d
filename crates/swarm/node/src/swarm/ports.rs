//! The ports of its machine that a node needs and holds.

use super::*;
use api::Unbound;

impl Node {
    /// Checks that a manager can listen there (SwarmKit `manager/manager.go`, `BindRemote`).
    pub(super) fn can_listen(&self, host: &str, port: u16) -> Result<(), ApiError> {
        let why = if !address::is_own(&self.config, host) {
            Unbound::ForeignAddress
        } else if self.engine.is_taken_for_manager(host, port) {
            Unbound::InUse
        } else {
            return Ok(());
        };
        let text = format!(
            "manager stopped: failed to listen on remote API address: listen tcp {host}:{port}: \
             bind: {why}"
        );
        Err(ApiError::new(500, text))
    }

    /// Like [`Self::can_listen`], with the node's saved address. A worker does not listen.
    pub(super) fn manager_can_listen(&self) -> Result<(), ApiError> {
        match self.swarm.as_ref().filter(|swarm| swarm.manager.is_some()) {
            Some(swarm) => self.can_listen(&swarm.listen_host, swarm.listen_port),
            None => Ok(()),
        }
    }

    /// Tells the engine which ports the node keeps from containers.
    pub(super) fn hold_swarm_ports(&mut self, cx: &dyn NodeContext) {
        let Some(swarm) = &self.swarm else { return self.engine.set_swarm_ports(None, None) };
        let listener = (swarm.listen_host.as_str(), swarm.listen_port);
        let manager = self.is_active_manager().then_some(listener);
        let data_port = swarm.has_session.then(|| cx.data_port(self));
        self.engine.set_swarm_ports(manager, data_port);
    }
}
