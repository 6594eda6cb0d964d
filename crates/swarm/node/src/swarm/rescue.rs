//! An init on a machine that has a swarm's state, usually with `--force-new-cluster` (moby
//! `daemon/cluster/swarm.go`, `Init`).
//!
//! The daemon stops its node, checks the request, and starts a new node from the disk without an
//! unlock key. The node takes the new address, while raft's log keeps the manager's old one.
//!
//! SwarmKit would tolerate an expired certificate here, but the daemon refuses before it asks.

use super::*;

impl Node {
    pub(super) fn force_new_cluster(
        &mut self,
        cx: &mut dyn NodeContext,
        call: CallId,
        init: &SwarmInit,
    ) -> Result<(), ApiError> {
        let Some(swarm) = &mut self.swarm else { return Err(unavailable(texts::NO_SWARM)) };
        let is_down = matches!(swarm.state, LocalNodeState::Locked | LocalNodeState::Error)
            || swarm.stopped.is_some();
        let manager = swarm.manager.as_mut().filter(|manager| !is_down && !manager.removed);
        let Some(manager) = manager else { return Err(unavailable(texts::WORKER)) };
        if manager.raft.is_none() && manager.disk.is_none() {
            return Err(unavailable(texts::PREPARING));
        }
        let orphans = manager.step_down();
        let joiner = swarm.entering.take().and_then(|entering| entering.call);
        self.leadership_lost(cx, orphans);
        if let Some(joiner) = joiner {
            self.fail(cx, joiner, texts::connection_closing());
        }
        self.swarm = self.swarm.take().and_then(SwarmNode::at_rest);
        match self.addresses(init) {
            Ok(addresses) => self.init_from_state(cx, call, init, addresses),
            Err(error) => {
                self.stay_stopped(cx);
                Err(error)
            }
        }
    }

    /// The daemon goes on calling a node active that it has stopped for a refused init.
    fn stay_stopped(&mut self, cx: &mut dyn NodeContext) {
        self.abandon_tasks(cx);
        if let Some(swarm) = &mut self.swarm {
            swarm.state = LocalNodeState::Active;
            swarm.stopped = Some(Stopped::ByInit);
            swarm.error = texts::connection_closing().message;
        }
    }

    /// Starts a node that is at rest. If that fails, only a forced init spares the state's files.
    pub(super) fn init_from_state(
        &mut self,
        cx: &mut dyn NodeContext,
        call: CallId,
        init: &SwarmInit,
        addresses: Addresses,
    ) -> Result<(), ApiError> {
        if let Err(error) = self.take_addresses(addresses) {
            self.abandon_tasks(cx);
            self.leave_state_on_disk(cx);
            if !init.force_new_cluster {
                self.clear_state_files(cx);
            }
            return Err(error);
        }
        let now = cx.now();
        let Some(swarm) = &mut self.swarm else { return Err(unavailable(texts::NO_SWARM)) };
        if init.force_new_cluster {
            swarm.forget_other_managers();
        }
        if let Some(agent) = &mut swarm.agent {
            agent.give_up_tasks(&mut self.engine, now, &mut self.rng);
        }
        let mut entering = Entering::new(call, now, api::Availability::Active);
        if swarm.manager.as_ref().is_some_and(|manager| manager.lacks_ca_key) {
            entering.failure = Some(texts::no_ca_key().within("error updating cluster settings"));
        }
        swarm.entering = Some(entering);
        self.withdraw_endpoints(cx);
        self.run_node(cx);
        Ok(())
    }

    /// Saves the new addresses, and tells whether the node can start with them.
    fn take_addresses(&mut self, addresses: Addresses) -> Result<(), ApiError> {
        let Some(swarm) = &mut self.swarm else { return Err(unavailable(texts::NO_SWARM)) };
        swarm.addr = addresses.advertised;
        swarm.listen_host = addresses.listen_host;
        swarm.listen_port = addresses.listen_port;
        if swarm.state == LocalNodeState::Locked {
            return Err(unavailable(texts::LOCKED));
        }
        self.manager_can_listen()
    }
}

impl SwarmNode {
    fn forget_other_managers(&mut self) {
        if let (Some(certificate), Some(manager)) = (&self.certificate, &mut self.manager)
            && let Some(disk) = manager.disk.take()
        {
            let context = member_context(certificate.node, &self.addr);
            manager.disk = Some(Box::new(raft::force_new_cluster(*disk, &context)));
        }
    }
}
