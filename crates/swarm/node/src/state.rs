//! A node's part in a swarm, as data: what is on its disk, what is in its memory.

use crate::member::Caller;
use crate::wire::{Command, Raft, Rpc, Wire};
use crate::{CallId, Machine, MachineConfig, address};
use api::dispatch::Certificate;
use api::{Availability, LocalNodeState, NodeDescription, NodeId, NodeRole, Timestamp};
use engine::Agent;
use litemap::LiteMap;
use manager::{Leader, Member, Members, Store};
use std::collections::BTreeSet;

/// A machine's part in a swarm.
#[derive(Clone, Debug, PartialEq)]
pub struct SwarmNode {
    /// Its address as others reach it, with port.
    pub addr: String,
    /// The address on which it listens; `0.0.0.0` stands for all.
    pub(crate) listen_host: String,
    /// The port on which it listens for managers and agents.
    pub listen_port: u16,
    pub state: LocalNodeState,
    /// Why the state is not `active`.
    pub(crate) error: String,
    /// Its certificate, kept on disk once it is issued.
    pub certificate: Option<Certificate>,
    /// The managers that the agent knows, as (node, address). They are kept on disk.
    pub(crate) managers: Vec<(NodeId, String)>,
    pub agent: Option<Agent>,
    pub manager: Option<Manager>,
    /// The init or join that is under way.
    pub(crate) entering: Option<Entering>,
    /// The role for which it is asking for a new certificate.
    pub(crate) renewing: Option<NodeRole>,
    /// How often a renewal brought a certificate in another role than that.
    pub(crate) refused_roles: u32,
    /// When it will ask for its next certificate by itself.
    pub(crate) renew_at: Option<Timestamp>,
    /// The dispatcher has spoken to its agent since the daemon started.
    pub(crate) has_session: bool,
    /// When it began to hand its leadership over, to become a worker.
    pub(crate) handed_over: Option<Timestamp>,
    /// When its manager stops. The manager has left raft, and waits for calls that are under way.
    pub(crate) stops_at: Option<Timestamp>,
    /// The call of a `swarm leave` that is under way.
    pub(crate) leaving: Option<CallId>,
    pub(crate) unlocking: Option<Unlocking>,
    pub(crate) stopped: Option<Stopped>,
}

/// An unlock whose node is not ready yet.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Unlocking {
    pub(crate) call: CallId,
    /// The requests that wait for its end.
    pub(crate) waiting: Vec<(CallId, api::Request)>,
}

/// Why a node stays stopped until its daemon starts again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stopped {
    /// `--force-new-cluster` stopped it, and was then refused.
    ByInit,
    /// Its manager cannot listen at its address, or its folder is damaged.
    CannotStart,
    /// It has lost its root certificate, and the other managers do not trust its new one.
    Untrusted,
}

/// How a machine is coming into a swarm.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Entering {
    /// The client's call, while the client waits.
    pub(crate) call: Option<CallId>,
    pub(crate) since: Timestamp,
    /// The join token; empty for `swarm init`.
    pub(crate) token: String,
    pub(crate) remote: String,
    pub(crate) availability: Availability,
    /// The error of the last attempt.
    pub(crate) failure: Option<api::ApiError>,
}

/// The manager part of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Manager {
    /// Its member of raft; absent before the node was let in, and while it is locked.
    pub raft: Option<Raft>,
    /// Raft's disk of a stopped or locked manager.
    pub disk: Option<Box<raft::Disk<Command, Store>>>,
    pub store: Store,
    pub leader: Option<Box<Leader>>,
    pub(crate) bootstrap: Option<manager::Bootstrap>,
    /// The proposal that raft is replicating, as (the leader's number, index in the log).
    pub(crate) in_flight: Option<(u64, u64)>,
    /// The connection to each peer.
    pub peers: LiteMap<u64, Peer>,
    /// How many ticks in a row it has known no leader.
    pub(crate) ticks_without_leader: u32,
    /// The agents of this leader, each with its machine and the manager through which it speaks.
    pub(crate) sessions: LiteMap<NodeId, (Machine, Machine)>,
    /// The machines of agents whose connection through this manager broke, because a message to
    /// them was lost.
    pub(crate) broken: BTreeSet<Machine>,
    /// The callers of the control and join calls that the leader works on.
    pub(crate) callers: LiteMap<Rpc, Caller>,
    /// Readers of logs by the leader's number of their subscription.
    pub(crate) subscriptions: LiteMap<u64, (Rpc, Machine)>,
    /// Changes of raft's membership that wait for their turn.
    pub(crate) conf_queue: Vec<ConfWork>,
    /// Members' addresses from the answer to its join. It needs them until it has applied raft's
    /// log.
    pub(crate) book: LiteMap<u64, String>,
    /// This manager was removed from raft.
    pub(crate) removed: bool,
    /// The key that a restart needs, if autolock is on.
    pub(crate) unlock_key: Option<String>,
    /// The cluster's version at the last change of that key.
    pub(crate) key_version: u64,
    /// It has founded its swarm again after the loss of its log, and cannot sign certificates.
    pub(crate) lacks_ca_key: bool,
}

/// A manager's connection to another member.
#[derive(Clone, Debug, PartialEq)]
pub struct Peer {
    /// The address at which it was last reached, kept so that a removed member can still be told.
    pub addr: String,
    pub reachable: bool,
    pub since: Timestamp,
    /// How many attempts in a row have failed.
    pub(crate) failures: u32,
    /// The connection is not tried again before this time.
    pub retry_at: Timestamp,
    /// When the first message was lost that TCP is still sending again. The connection stands
    /// meanwhile, and nothing else passes.
    pub(crate) stalled: Option<Timestamp>,
    /// The calls that wait in the stalled connection, each with the machine that it is for.
    pub(crate) unsent: Vec<(Machine, Wire)>,
}

/// One change of membership under way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ConfWork {
    pub(crate) change: raft::ConfChange,
    /// The call to answer when the change is in force.
    pub(crate) call: Option<Rpc>,
    /// The probe that the joiner must answer before the change is proposed.
    pub(crate) probe: Option<Rpc>,
    /// The change has been proposed to raft.
    pub(crate) proposed: bool,
    pub(crate) since: Timestamp,
}

/// A machine's description, as its agent reports it.
pub(crate) fn description(
    config: &MachineConfig,
    release: api::Release,
    certificate: &Certificate,
) -> NodeDescription {
    let plugin = |kind: &str, name: &str| (kind.to_owned(), name.to_owned());
    let mut plugins = Vec::new();
    for log in engine::engine::log_drivers(release) {
        plugins.push(plugin("Log", log));
    }
    for net in ["bridge", "host", "ipvlan", "macvlan", "null", "overlay"] {
        plugins.push(plugin("Network", net));
    }
    plugins.push(plugin("Volume", "local"));
    NodeDescription {
        hostname: config.name.clone(),
        platform: api::Platform { architecture: "x86_64".into(), os: "linux".into() },
        resources: api::Resources {
            nano_cpus: i64::from(config.hardware.cpus) * 1_000_000_000,
            memory_bytes: i64::try_from(config.hardware.memory_bytes).unwrap_or(i64::MAX),
            generic: Vec::new(),
        },
        engine_version: release.engine().to_owned(),
        engine_labels: api::Labels::new(),
        plugins,
        tls: Some(certificate.tls.clone()),
    }
}

/// A member's node and address as the one text that raft keeps for it.
pub(crate) fn member_context(node: NodeId, addr: &str) -> String {
    format!("{node} {addr}")
}

/// The reverse of [`member_context`].
pub(crate) fn read_context(context: &str) -> Option<(NodeId, &str)> {
    let (node, addr) = context.split_once(' ')?;
    Some((NodeId::parse(node)?, addr))
}

impl Manager {
    pub(crate) fn new() -> Self {
        Self {
            raft: None,
            disk: None,
            store: Store::new(),
            leader: None,
            bootstrap: None,
            in_flight: None,
            peers: LiteMap::new(),
            ticks_without_leader: 0,
            sessions: LiteMap::new(),
            broken: BTreeSet::new(),
            callers: LiteMap::new(),
            subscriptions: LiteMap::new(),
            conf_queue: Vec::new(),
            book: LiteMap::new(),
            removed: false,
            unlock_key: None,
            key_version: 0,
            lacks_ca_key: false,
        }
    }

    /// Whether this manager leads and its loops run.
    #[must_use]
    pub fn leads(&self) -> bool {
        self.leader.is_some()
    }

    /// The members of raft and whether each is reachable, as this manager sees it.
    #[must_use]
    pub fn members(&self) -> Members {
        let Some(raft) = &self.raft else { return Members::default() };
        let list = raft
            .membership()
            .members
            .iter()
            .filter_map(|(raft_id, context)| {
                let (node, addr) = read_context(context)?;
                let peer = self.peers.get(raft_id);
                Some(Member {
                    raft_id: *raft_id,
                    node,
                    addr: addr.to_owned(),
                    reachable: *raft_id == raft.id() || peer.is_none_or(|p| p.reachable),
                    since: peer.map_or(Timestamp(0), |p| p.since),
                })
            })
            .collect();
        Members { me: raft.id(), leader: raft.leader(), list, commit_index: raft.commit_index() }
    }

    /// The address of a member of raft.
    #[must_use]
    pub(crate) fn addr_of(&self, raft_id: u64) -> Option<&str> {
        match self.raft.as_ref()?.membership().members.get(&raft_id) {
            // This runs for every message, so it skips `read_context`, which also parses the node's
            // id.
            Some(context) => context.split_once(' ').map(|(_, addr)| addr),
            None => self.book.get(&raft_id).map(String::as_str),
        }
    }

    /// The leader's address, if another member leads.
    #[must_use]
    pub fn leader_addr(&self) -> Option<&str> {
        let raft = self.raft.as_ref()?;
        let leader = raft.leader().filter(|id| *id != raft.id())?;
        self.addr_of(leader)
    }
}

/// The address without its port.
#[must_use]
pub fn host_of(addr: &str) -> &str {
    addr.rsplit_once(':').map_or(addr, |(host, _)| host)
}

/// The port of an address; without one, the default port of managers.
#[must_use]
pub fn port_of(addr: &str) -> u16 {
    addr.rsplit_once(':').and_then(|(_, port)| port.parse().ok()).unwrap_or(address::PORT)
}
