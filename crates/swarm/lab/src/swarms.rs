//! Which machines form a swarm together. The view has the store of only one swarm.
//!
//! A certificate names its swarm. `swarm init --force-new-cluster` keeps that name, so the two
//! halves of a split brain are told apart by the members of their rafts.

use crate::{Lab, Machine, SwarmView};
use api::NodeRole;
use node::Node;
use raft::Membership;
use serde::{Deserialize, Serialize};
use support::Rc;

/// One swarm of the lab.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Swarm {
    /// The machines that belong to it by their own disks, also when off, locked or removed.
    pub machines: Vec<Machine>,
    /// The store of its freshest living manager, or else the one that the view remembers.
    pub store: Option<Rc<SwarmView>>,
    /// The name of its ingress network, which its machines know without a manager too.
    pub ingress: Option<String>,
}

impl Lab {
    /// Every swarm, in the order of their first machines.
    #[must_use]
    pub fn swarms(&self) -> Vec<Swarm> {
        let members = self.nodes().filter(|node| node.swarm_id().is_some());
        let (managers, workers): (Vec<_>, Vec<_>) = members.partition(|node| has_log(node));
        let mut groups: Vec<Vec<&Node>> = Vec::new();
        for node in managers.into_iter().chain(workers) {
            let fitting = groups.iter_mut().filter(|group| self.fits(node, group));
            match fitting.max_by_key(|group| attachment(node, group)) {
                Some(group) => group.push(node),
                None => groups.push(vec![node]),
            }
        }
        let mut swarms: Vec<Swarm> = groups.iter().map(|group| self.swarm_of(group)).collect();
        swarms.sort_by_key(|swarm| swarm.machines.first().copied());
        swarms
    }

    fn fits(&self, node: &Node, group: &[&Node]) -> bool {
        group.first().is_some_and(|first| self.are_in_one_swarm(first.machine(), node.machine()))
    }

    fn swarm_of(&self, group: &[&Node]) -> Swarm {
        let is_member = |machine: &Machine| group.iter().any(|node| node.machine() == *machine);
        let machines: Vec<Machine> = self.all().filter(is_member).collect();
        let mut store = self.view.swarm.clone().filter(|shown| is_member(&shown.from));
        if store.is_none() {
            let freshest = self.freshest(machines.iter().copied());
            store = freshest.and_then(|from| self.swarm_view(from)).map(Rc::new);
        }
        let mut networks = group.iter().flat_map(|node| node.engine().networks());
        let ingress = networks.find(|network| network.ingress).map(|own| own.name.clone());
        Swarm { machines, store, ingress }
    }

    /// Whether nothing parts two machines. A worker fits both halves of a split brain.
    pub(crate) fn are_in_one_swarm(&self, one: Machine, other: Machine) -> bool {
        if one == other {
            return true;
        }
        let Some((one, other)) = self.at(one).zip(self.at(other)) else { return false };
        one.swarm_id() == other.swarm_id()
            && !self.has_broken_away(one, other)
            && !self.has_broken_away(other, one)
    }

    /// Whether a manager has thrown living members of another's raft out by force. A demotion
    /// removes a member too, but it changes the node's role first and never takes a majority.
    fn has_broken_away(&self, manager: &Node, from: &Node) -> bool {
        let Some((own, theirs)) = membership(manager).zip(membership(from)) else { return false };
        let mut ousted = 0;
        for node in self.nodes().filter(|node| node.swarm_id() == manager.swarm_id()) {
            let Some(raft) = node.manager().and_then(|part| part.raft.as_ref()) else { continue };
            if own.removed.contains(&raft.id()) && theirs.members.contains_key(&raft.id()) {
                if desired_role(manager, node) == Some(NodeRole::Manager) {
                    return true;
                }
                ousted += 1;
            }
        }
        ousted > theirs.members.len() / 2
    }
}

fn has_log(node: &Node) -> bool {
    node.manager().is_some_and(|manager| manager.raft.is_some() || manager.disk.is_some())
}

fn membership(node: &Node) -> Option<Membership> {
    let manager = node.manager()?;
    match &manager.raft {
        Some(raft) => Some(raft.membership().clone()),
        None => Some(manager.disk.as_ref()?.committed_membership()),
    }
}

/// The role that a manager's store wants for a node.
fn desired_role(manager: &Node, node: &Node) -> Option<NodeRole> {
    Some(manager.manager()?.store.node(node.node_id()?)?.spec.desired_role)
}

/// Whether a node's agent talks to a group, and how many of its managers the node remembers.
fn attachment(node: &Node, group: &[&Node]) -> (bool, usize) {
    let talks = group.iter().any(|other| node.agent_via() == Some(other.machine()));
    let is_in_group = |id: &api::NodeId| group.iter().any(|other| other.node_id() == Some(*id));
    (talks, node.remembered_managers().filter(is_in_group).count())
}
