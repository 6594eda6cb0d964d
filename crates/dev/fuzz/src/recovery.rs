//! What an operator does by hand after the seed's topics, so that the swarm can converge.

use super::topics::Topic;
use super::{HEALED_S, PROBE_S, SeedRun, names, settled};
use api::{LocalNodeState, NodeRole, NodeState, SECOND_US, ServiceMode};
use lab::{MachineView, RaftRole};
use scenarios::audit::Audit;
use support::Rc;

/// Options that undo every way in which a topic breaks a service.
const REPAIR: &str = "--force --image nginx:1.25 --no-healthcheck --restart-max-attempts 0 \
                      --update-failure-action continue";

impl SeedRun {
    /// Makes one swarm of the five machines again, and repairs the broken services.
    pub(super) fn recover(&mut self) -> Result<(), String> {
        let changes_members =
            |topic: &Topic| matches!(topic, Topic::Membership | Topic::NewCluster);
        if self.topics.iter().any(changes_members) {
            self.finish_commands()?;
            self.reunite()?;
        }
        if self.broken.is_empty() {
            return Ok(());
        }
        if self.until(HEALED_S, |world| settled::members(&world.workbench)).is_err() {
            self.rescue()?;
            self.until(HEALED_S, |world| settled::members(&world.workbench))?;
        }
        self.finish_commands()?;
        self.repair_services()
    }

    /// Ends the running commands, and those that were typed ahead.
    fn finish_commands(&mut self) -> Result<(), String> {
        for _ in 0..2 {
            self.pass(PROBE_S / 2 * SECOND_US)?;
            names().for_each(|name| self.interrupt(name));
        }
        self.pass(SECOND_US)
    }

    fn repair_services(&mut self) -> Result<(), String> {
        let manager = settled::managers(&self.workbench).pop().ok_or("no manager")?;
        for name in std::mem::take(&mut self.broken) {
            let swarm = self.workbench.view().swarm.as_ref();
            let Some(found) = swarm.and_then(|swarm| swarm.service(&name)) else { continue };
            let line = match found.service.spec.mode {
                ServiceMode::Replicated { .. } | ServiceMode::Global => format!(
                    "docker service update -d {REPAIR} --restart-condition any \
                     --args \"nginx -g 'daemon off;'\" {name}"
                ),
                ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob => {
                    format!("docker service rm {name}")
                }
            };
            // A change of the service between the client's read and its write is refused.
            if self.ask(&manager, &line, true).is_err() {
                self.ask(&manager, &line, true)?;
            }
        }
        Ok(())
    }

    /// Follows Docker's guide to disaster recovery, and joins the machines that are outside.
    fn reunite(&mut self) -> Result<(), String> {
        let machines = self.workbench.view().machines.clone();
        let leads = |it: &&Rc<MachineView>| {
            it.raft.as_ref().is_some_and(|raft| raft.role == RaftRole::Leader)
        };
        let leader = machines.iter().find(leads).map(|it| it.name.clone());
        // A manager that leaves may take the quorum with it.
        let loses_manager = machines.iter().any(|it| it.raft.is_some() && !self.is_member(it));
        let starts_over = leader.is_none() || self.may_be_forked || loses_manager;
        // A manager that has just joined may have no state to recover from.
        let has_state = |it: &&Rc<MachineView>| it.raft.as_ref().is_some_and(|it| it.applied > 0);
        let survivor = leader.or_else(|| Some(machines.iter().find(has_state)?.name.clone()));
        self.may_be_forked = true;
        let manager = survivor.clone().unwrap_or_else(|| "node1".to_owned());
        let is_outside = |it: &MachineView| starts_over || !self.is_member(it);
        let others = machines.iter().filter(|it| it.name != manager && is_outside(it));
        let outsiders = Vec::from_iter(others.map(|it| it.name.clone()));
        for name in &outsiders {
            self.leave(name)?;
        }
        if survivor.is_none() {
            self.leave(&manager)?;
            let init = format!("docker swarm init --advertise-addr {}", self.address(&manager));
            self.ask(&manager, &init, true)?;
        } else if starts_over {
            self.ask(&manager, &self.force_new_cluster(&manager), true)?;
        }
        self.pass(PROBE_S / 2 * SECOND_US)?;
        (self.may_be_forked, self.audit) = (false, Audit::new());
        self.remove_absent_nodes(&manager)?;
        for name in &outsiders {
            let join = self.join(&manager, NodeRole::Worker).ok_or("no swarm is left")?;
            self.ask(name, &join, true)?;
        }
        Ok(())
    }

    fn is_member(&self, machine: &MachineView) -> bool {
        let swarm = self.workbench.view().swarm.as_ref();
        let node = machine.node_id.and_then(|id| swarm?.node(id));
        machine.swarm == LocalNodeState::Active
            && node.is_some_and(|node| node.status.state == NodeState::Ready)
    }

    fn leave(&mut self, machine: &str) -> Result<(), String> {
        self.ask(machine, "docker swarm leave --force || true", true).map(drop)
    }

    fn remove_absent_nodes(&mut self, manager: &str) -> Result<(), String> {
        let view = self.workbench.view();
        let nodes = view.swarm.iter().flat_map(|swarm| &swarm.nodes);
        let absent =
            nodes.filter(|node| view.machines.iter().all(|it| it.node_id != Some(node.id)));
        for id in Vec::from_iter(absent.map(|node| node.id)) {
            // The demotion of a manager takes a few seconds.
            let line = format!("docker node demote {id}; sleep 10; docker node rm -f {id}");
            self.ask(manager, &line, true)?;
        }
        Ok(())
    }
}
