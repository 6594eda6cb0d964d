//! What a starting node makes of a state folder that lacks a part (moby `loadPersistentState`;
//! SwarmKit `node/node.go`, and `JoinAndStart` in `manager/state/raft/raft.go`).
//!
//! | missing | the only manager | one of several | a worker |
//! |---|---|---|---|
//! | `docker-state.json` | in no swarm, until an init takes the state up | the same | the same |
//! | `swarm-node.crt` | in no swarm, and the folder is emptied | the same | the same |
//! | `swarm-node.key` | an error | an error | an error |
//! | `swarm-root-ca.crt` | an error | never finds a leader | an error |
//! | the raft log | an empty swarm that nobody can join | asks the leader for the log | |
//! | `state.json` | no harm | no harm | never finds a manager |
//! | `tasks.db` | no harm | no harm | no harm |
//!
//! **Left out:** that a node without its key or its root overwrites its other certificates, so that
//! the missing file alone no longer mends it.

use crate::daemon::texts;
use crate::member::{draw, raft_config, raft_id};
use crate::state::{Manager, Stopped, SwarmNode, member_context};
use crate::state_files::{Part, number_in};
use crate::wire::Raft;
use crate::{Node, NodeContext};
use api::{ApiError, LocalNodeState};

/// Why a node does not start from its folder.
pub(super) enum Damage {
    /// dockerd shows this error.
    Fatal(String),
    /// The node has made a root of its own, which the other managers do not trust.
    Untrusted,
}

impl From<Damage> for ApiError {
    fn from(damage: Damage) -> Self {
        match damage {
            Damage::Fatal(error) => Self::new(500, error),
            Damage::Untrusted => texts::no_leader(),
        }
    }
}

impl Node {
    /// Reads the folder as dockerd does at its start. Returns whether there is a node to run.
    pub(crate) fn find_node(&mut self, cx: &mut dyn NodeContext) -> bool {
        self.read_state_files(cx);
        let missing = self.missing_parts(cx);
        if missing.contains(&Part::Settings) {
            self.leave_state_on_disk(cx);
        } else if missing.contains(&Part::Certificate) {
            self.swarm = None;
            self.clear_state_files(cx);
        }
        let damage = self.meet_damage(cx).err();
        let Some(swarm) = &mut self.swarm else { return false };
        match damage {
            None => return swarm.state != LocalNodeState::Locked,
            Some(Damage::Fatal(error)) => {
                (swarm.state, swarm.error) = (LocalNodeState::Error, error);
                swarm.stopped = Some(Stopped::CannotStart);
            }
            Some(Damage::Untrusted) => {
                (swarm.state, swarm.error) = (LocalNodeState::Pending, texts::no_leader().message);
                swarm.stopped = Some(Stopped::Untrusted);
            }
        }
        false
    }

    /// Takes from the node what its folder no longer has.
    pub(super) fn meet_damage(&mut self, cx: &dyn NodeContext) -> Result<(), Damage> {
        let missing = self.missing_parts(cx);
        if self.has_other_log() {
            self.take_other_log(cx)?;
        }
        let Some(swarm) = &mut self.swarm else { return Ok(()) };
        let lacks_log = missing.contains(&Part::RaftLog);
        let has_log = swarm.manager.is_some() && !lacks_log;
        if missing.contains(&Part::Key) && has_log {
            return Err(Damage::Fatal(texts::UNDECRYPTABLE.to_owned()));
        }
        if missing.contains(&Part::Key) || missing.contains(&Part::RootCertificate) {
            return Err(match (has_log, swarm.knows_other_manager()) {
                (true, true) => Damage::Untrusted,
                (true, false) => Damage::Fatal(texts::NO_CLUSTER.to_owned()),
                (false, true) => Damage::Fatal(texts::UNKNOWN_AUTHORITY.to_owned()),
                (false, false) => Damage::Fatal(api::not_modelled(Part::Key.path()).plain()),
            });
        }
        if missing.contains(&Part::Managers) {
            swarm.managers.clear();
            swarm.agent.take_if(|_| swarm.manager.is_none());
        }
        if lacks_log {
            swarm.lose_log();
        }
        Ok(())
    }

    /// A raft folder from a backup of this very manager brings that state back. The key opens no
    /// other one.
    fn take_other_log(&mut self, cx: &dyn NodeContext) -> Result<(), Damage> {
        let path = Part::RaftLog.path();
        let Some(other) = number_in(self.engine.files(), &path).and_then(|own| cx.state(own))
        else {
            return Err(Damage::Fatal(api::not_modelled(path).plain()));
        };
        let is_own = other.certificate.as_ref().map(|own| own.node) == self.node_id();
        match self
            .swarm
            .as_mut()
            .and_then(|swarm| swarm.manager.as_mut())
            .zip(other.manager.as_ref())
        {
            Some((manager, earlier)) if is_own => manager.clone_from(earlier),
            Some(_) => return Err(Damage::Fatal(texts::UNDECRYPTABLE.to_owned())),
            // A worker reads no log.
            None => {}
        }
        Ok(())
    }
}

impl SwarmNode {
    fn knows_other_manager(&self) -> bool {
        let own = self.certificate.as_ref().map(|certificate| certificate.node);
        self.managers.iter().any(|(node, _)| Some(*node) != own)
    }

    /// A manager that knows another one will join it. Any other founds a swarm under its old
    /// certificate, whose authority has lost its key with the log.
    fn lose_log(&mut self) {
        let is_alone = !self.knows_other_manager();
        let Some(old) = self.manager.take() else { return };
        let mut manager =
            Manager { unlock_key: old.unlock_key, key_version: old.key_version, ..Manager::new() };
        if is_alone {
            // These settings stand in `docker-state.json` too.
            let kept = old.store.cluster().map(|cluster| manager::Bootstrap {
                default_addr_pool: cluster.default_addr_pool.clone(),
                subnet_size: cluster.subnet_size,
                data_path_port: cluster.data_path_port,
                ..manager::Bootstrap::default()
            });
            manager.bootstrap = Some(kept.or(old.bootstrap).unwrap_or_default());
            manager.lacks_ca_key = true;
        }
        self.manager = Some(manager);
    }

    /// Begins the raft of a manager that is to found a swarm.
    pub(super) fn found_raft(&mut self, rng: &mut sim::Streams) {
        let Some((manager, certificate)) = self.manager.as_mut().zip(self.certificate.as_ref())
        else {
            return;
        };
        if manager.bootstrap.is_some() && manager.raft.is_none() {
            let (id, context) = (raft_id(rng), member_context(certificate.node, &self.addr));
            manager.raft =
                Some(Raft::bootstrap(id, &context, raft_config(manager), &mut draw(rng)));
        }
    }
}
