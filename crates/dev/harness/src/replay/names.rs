//! Steers the ids that a replay draws, and finds the ids and tokens that no output has shown.

use super::Replay;
use crate::replay::recording::Step;
use crate::replay::steer::Nodes;
use crate::replay::words::containers_named;

/// The number of swarm ids that are queued before each command.
const IDS_AHEAD: usize = 24;

impl Replay<'_> {
    /// Steers the ids and the process number of the object that a command is about to make.
    pub(super) fn draw_for(&mut self, step: &Step) {
        self.steer_ids(&crate::replay::ids::swarm_object_shown(step).unwrap_or_default());
        self.find_container(step);
        let machine = self.workbench.view().machine(&step.node).map(|m| m.machine);
        if let (Some(machine), Some(pid)) = (machine, self.ids.pid_for(&step.cmd)) {
            self.workbench.lab_mut().steer_pid(machine, pid);
        }
        if let Some(draws) = crate::replay::ids::container_shown(step) {
            let stream = format!("engine/{}/ids", step.node);
            self.workbench.lab_mut().steer(machine, &stream, &draws);
        }
        if step.cmd.contains("swarm init") {
            self.steer_root(step.t);
        }
        if Nodes::enters(step) {
            self.steer_node(&step.node, step.t, step.cmd.contains("swarm init"));
        }
    }

    /// Steers the id of a host's next node. The first node of a swarm draws its own id; the leader
    /// draws all others.
    pub(super) fn steer_node(&mut self, host: &str, t: u64, first: bool) {
        let Some(draws) = self.nodes.id(host, t).map(crate::replay::ids::swarm_draws) else {
            return;
        };
        match self.workbench.lab().machine(host).filter(|_| first) {
            Some(machine) => self.workbench.lab_mut().steer_anew(machine, "node-id", &draws),
            None => self.steer_ids(&draws),
        }
    }

    /// Binds each node that drew its recorded id to that id, before a similar row can bind it
    /// wrongly.
    pub(super) fn bind_nodes(&mut self) {
        let nodes = self.workbench.view().swarm.iter().flat_map(|swarm| &swarm.nodes);
        for id in nodes.map(|node| node.id.as_str()).filter(|id| self.nodes.knows(id)) {
            self.bindings.bind(id, id);
        }
    }

    /// Redraws the ids of `bridge`, `host` and `none` if a typed prefix would match them by chance.
    pub(super) fn steer_own_networks(&mut self) {
        let networks = self.workbench.lab().nodes().flat_map(|node| {
            node.engine().networks().map(|network| (node.machine(), network.id.clone()))
        });
        for (machine, id) in networks.collect::<Vec<_>>() {
            if let Some(new) = self.ids.instead_of(&id) {
                self.workbench.lab_mut().redraw_network(machine, &id, &new);
            }
        }
    }

    /// Queues the leader's next ids, beginning with the draws `first`.
    pub(super) fn steer_ids(&mut self, first: &[u64]) {
        let Some(leader) = self.workbench.view().swarm.as_ref().and_then(|s| s.leader) else {
            return;
        };
        let mut draws = first.to_vec();
        draws.extend(self.ids.any(IDS_AHEAD, &self.names));
        self.workbench.lab_mut().steer_anew(leader, "ids", &draws);
    }

    /// Steers the key of the next swarm's root certificate.
    pub(super) fn steer_root(&mut self, t: u64) {
        let Some(draws) = self.ids.key_from(t) else { return };
        for host in &self.recording.topology {
            if let Some(machine) = self.workbench.view().machine(&host.node).map(|m| m.machine) {
                self.workbench.lab_mut().steer_anew(machine, "ca-key", draws);
            }
        }
    }

    /// Binds a container id that no output showed to the newest running task on that node.
    fn find_container(&mut self, step: &Step) {
        for word in containers_named(&step.cmd) {
            if self.bindings.knows_prefix(word) || self.names.contains(word) {
                continue;
            }
            let view = self.workbench.view();
            let here = view.machine(&step.node).map_or(&[][..], |m| m.containers.as_slice());
            let found = here
                .iter()
                .filter(|c| c.task.is_some() && c.status == api::ContainerStatusWord::Running)
                .map(|c| (c.created, c.id.to_string()))
                .filter(|(_, id)| !self.bindings.is_taken(id.get(..12).unwrap_or(id)))
                .max();
            if let Some((_, id)) = found {
                self.bindings.bind(word, id.get(..word.len()).unwrap_or(&id));
            }
        }
    }

    /// Replaces a token that no output showed with the lab's current one. The recorded answer tells
    /// whether it was a worker's or a manager's.
    pub(super) fn tokens(&self, step: &Step, command: &str) -> String {
        let Some(start) = command.find("SWMTKN-1-") else { return command.to_owned() };
        let rest = command.get(start..).unwrap_or_default();
        let token: String =
            rest.chars().take_while(|c| c.is_ascii_alphanumeric() || *c == '-').collect();
        // Only the secret tells whether the token was translated: its first part names the swarm,
        // and may be bound through another token.
        if !token.rsplit('-').next().is_some_and(|secret| step.cmd.contains(secret)) {
            return command.to_owned();
        }
        let view = self.workbench.view();
        let Some(cluster) = view.swarm.as_ref().and_then(|s| s.cluster.clone()) else {
            return command.to_owned();
        };
        let own = if step.screen.contains("as a manager") {
            &cluster.manager_token
        } else if step.screen.contains("as a worker") {
            &cluster.worker_token
        } else {
            return command.to_owned();
        };
        command.replace(&token, own)
    }
}
