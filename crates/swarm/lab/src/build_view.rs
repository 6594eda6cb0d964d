//! Builds the [`View`] of the world. An event touches few machines: only those are compared
//! with their last view, and the parts that differ are built again.

use crate::container_view;
use crate::lab::Lab;
use crate::{LinkView, Machine, MachineView, RaftRole, RaftView, RingView, ServiceView, SwarmView};
use api::{LocalNodeState, ManagerStatus, Node, Reachability, Task, TaskId, Timestamp, Version};
use engine::Bookmark;
use manager::Store;
use node::Manager;
use node::wire::Raft;
use sim::Host;
use std::collections::BTreeMap;
use std::mem::take;
use support::Rc;

/// The part of a machine that the view of the swarm is built from.
#[derive(Clone, Debug, PartialEq)]
struct Share {
    up: bool,
    lives: bool,
    manager: Option<ManagerShare>,
    /// [`node::mesh::Mesh::changes`] at the last look.
    mesh: u64,
    rings: Vec<RingView>,
}

#[derive(Clone, Debug, PartialEq)]
struct ManagerShare {
    leads: bool,
    store: Version,
    raft: Option<RaftShare>,
}

/// The values behind the list of members; the members themselves change only by an entry.
#[derive(Clone, Debug, PartialEq)]
struct RaftShare {
    term: u64,
    /// Of the last entry, which may not be committed.
    last_term: u64,
    commit: u64,
    applied: u64,
    leader: Option<u64>,
    /// Raft id, whether it answers, since when.
    peers: Vec<(u64, bool, Timestamp)>,
}

/// Which machines have to be looked at again, and what was last seen of all.
#[derive(Clone, Debug, Default)]
pub(crate) struct Looked {
    /// One for each machine; none before the first look.
    shares: Vec<Share>,
    touched: Vec<Machine>,
    /// Of these only raft has to be looked at.
    heard: Vec<Machine>,
    /// How far each machine's changes to its containers are in the view.
    read: BTreeMap<Machine, Bookmark>,
    /// Grows whenever a machine looks different, and not only its raft.
    pub(crate) changes: u64,
}

impl Looked {
    /// Something of a machine may have changed.
    pub(crate) fn touch(&mut self, machine: Machine) {
        if self.touched.last() != Some(&machine) && !self.touched.contains(&machine) {
            self.touched.push(machine);
        }
    }

    /// Nothing of a machine may have changed but raft.
    pub(crate) fn touch_raft(&mut self, machine: Machine) {
        if !self.heard.contains(&machine) {
            self.heard.push(machine);
        }
    }

    /// Something of any machine may have changed, or between them.
    pub(crate) fn touch_all(&mut self) {
        self.shares.clear();
        self.read.clear();
    }
}

impl Lab {
    /// Brings [`Lab::view`] up to date.
    pub(crate) fn refresh_view(&mut self) {
        (self.view.now, self.view.release) = (self.now, self.config.release);
        let (mut changed, mut shares) = (false, false);
        if self.looked.shares.len() == self.nodes.len() {
            let mut touched = take(&mut self.looked.touched);
            for machine in touched.drain(..) {
                changed |= self.refresh_machine(machine);
                shares |= self.refresh_share(machine);
            }
            self.looked.touched = touched;
            let mut heard = take(&mut self.looked.heard);
            for machine in heard.drain(..) {
                changed |= self.refresh_raft(machine);
                shares |= self.refresh_share(machine);
            }
            self.looked.heard = heard;
        } else {
            self.looked.touched.clear();
            self.looked.heard.clear();
            self.looked.shares.clear();
            for machine in self.all() {
                changed |= self.refresh_machine(machine);
                let share = self.share(machine);
                self.looked.shares.extend(share);
            }
            shares = true;
        }
        if shares {
            #[cfg(feature = "watched")]
            let before = self.view.swarm.clone();
            changed |= self.refresh_swarm();
            #[cfg(feature = "watched")]
            {
                crate::invariants::watch(before.as_deref(), self.view.swarm.as_deref());
                crate::invariants::watch_raft(self);
            }
        }
        if changed {
            self.view.revision += 1;
        }
    }

    /// Whether the view is what the world looks like now: for tests of the model.
    #[must_use]
    pub fn view_is_current(&self) -> bool {
        let mut anew = self.clone();
        anew.looked.touch_all();
        anew.refresh_view();
        anew.view == self.view
    }

    fn refresh_machine(&mut self, machine: Machine) -> bool {
        if self.shows(machine) {
            // of a machine at rest raft's clock is all that moves
            return self.refresh_raft(machine);
        }
        let index = machine.0 as usize;
        let Some(mut fresh) = self.machine_view(machine) else { return false };
        let Some(Some(m)) = self.nodes.get(index) else { return false };
        let mut old = self.view.machines.get_mut(index).map(Rc::make_mut);
        // The lists move over, and are not compared: they change only with the engine's revision.
        let (mut containers, mut volumes) = match &mut old {
            Some(old) => (take(&mut old.containers), take(&mut old.volumes)),
            None => (Vec::new(), Vec::new()),
        };
        if old.as_ref().is_none_or(|old| old.engine_revision != fresh.engine_revision) {
            let read = self.looked.read.insert(machine, m.engine().bookmark());
            container_view::renew(&mut containers, read, m.engine());
            volumes = container_view::volumes(m.engine());
        }
        let same_mesh =
            self.looked.shares.get(index).is_some_and(|it| it.mesh == *m.mesh().changes);
        let of_mesh = match old.as_ref().filter(|_| same_mesh) {
            Some(old) => old.ports.iter().filter(|port| port.service.is_some()).cloned().collect(),
            None => container_view::mesh_ports(m.mesh()),
        };
        fresh.ports = container_view::ports(of_mesh, &containers);
        let changed = old.as_deref() != Some(&fresh);
        let fresh = MachineView { containers, volumes, ..fresh };
        match old {
            Some(old) => *old = fresh,
            None => self.view.machines.push(Rc::new(fresh)),
        }
        self.looked.changes += u64::from(changed);
        changed
    }

    fn refresh_raft(&mut self, machine: Machine) -> bool {
        let index = machine.0 as usize;
        let Some(Some(m)) = self.nodes.get(index) else { return false };
        let Some(slot) = self.view.machines.get_mut(index) else { return false };
        let raft = m.manager().and_then(|manager| manager.raft.as_ref());
        if raft_shown(slot.raft.as_ref(), raft) {
            return false;
        }
        Rc::make_mut(slot).raft = raft.map(raft_view);
        true
    }

    /// Whether a machine's view is what it was, but for raft.
    fn shows(&self, machine: Machine) -> bool {
        let index = machine.0 as usize;
        let (Some(m), Some(old), Some(share)) =
            (self.at(machine), self.view.machines.get(index), self.looked.shares.get(index))
        else {
            return false;
        };
        let node = m.swarm();
        old.engine_revision == m.engine().revision()
            && share.mesh == *m.mesh().changes
            && (old.powered, old.frozen, old.daemon)
                == (m.is_powered(), m.is_frozen(), m.daemon_up())
            && old.disk_full == m.engine().is_disk_full()
            && old.leads == m.manager().is_some_and(Manager::leads)
            && old.swarm == node.map_or(LocalNodeState::Inactive, |n| n.state)
            && old.node_id == m.node_id()
            && old.role == node.and_then(|n| n.certificate.as_ref()).map(|c| c.role)
            && old.link == self.link_view(machine)
            && old.closed == self.closed_ports(machine)
            && old.addresses == m.engine().facts().addresses
    }

    fn refresh_share(&mut self, machine: Machine) -> bool {
        let index = machine.0 as usize;
        let (Some(m), Some(old)) = (self.at(machine), self.looked.shares.get(index)) else {
            return false;
        };
        if old.is_of(m) {
            return false;
        }
        let Some(fresh) = self.share(machine) else { return false };
        let Some(old) = self.looked.shares.get_mut(index) else { return false };
        *old = fresh;
        true
    }

    fn share(&self, machine: Machine) -> Option<Share> {
        let m = self.at(machine)?;
        let manager = m.manager().map(|manager| ManagerShare {
            leads: manager.leads(),
            store: manager.store.index(),
            raft: manager.raft.as_ref().map(|raft| RaftShare {
                term: raft.term(),
                last_term: raft.last_term(),
                commit: raft.commit_index(),
                applied: raft.applied_index(),
                leader: raft.leader(),
                peers: peers(manager).collect(),
            }),
        });
        Some(Share {
            up: m.is_powered() && m.engine().is_up(),
            lives: m.daemon_up() && !m.is_frozen(),
            manager,
            mesh: *m.mesh().changes,
            rings: rings(machine, m),
        })
    }

    /// A machine's view without its containers, volumes and ports.
    fn machine_view(&self, machine: Machine) -> Option<MachineView> {
        let m = self.at(machine)?;
        let node = m.swarm();
        let manager = m.manager();
        Some(MachineView {
            engine_revision: m.engine().revision(),
            machine,
            name: m.config().name.clone(),
            ip: m.config().ip.clone(),
            addresses: m.engine().facts().addresses.clone(),
            powered: m.is_powered(),
            frozen: m.is_frozen(),
            link: self.link_view(machine),
            daemon: m.daemon_up(),
            swarm: node.map_or(LocalNodeState::Inactive, |n| n.state),
            node_id: m.node_id(),
            role: node.and_then(|n| n.certificate.as_ref()).map(|c| c.role),
            leads: manager.is_some_and(Manager::leads),
            ports: Vec::new(),
            containers: Vec::new(),
            volumes: Vec::new(),
            raft: manager.and_then(|manager| manager.raft.as_ref()).map(raft_view),
            disk_full: m.engine().is_disk_full(),
            closed: self.closed_ports(machine),
        })
    }

    fn link_view(&self, machine: Machine) -> LinkView {
        let host = Host(machine.0);
        LinkView {
            plugged: !self.net.is_cut(host),
            slow_ms: self.net.slowness(host).as_ms(),
            part: self.part_of(machine),
        }
    }

    /// Which part of a split network a machine is in: the number of its first machine, from 1.
    fn part_of(&self, machine: Machine) -> u32 {
        if !self.net.is_split() {
            return 0;
        }
        let first = self
            .all()
            .find(|other| *other == machine || self.net.reachable(Host(other.0), Host(machine.0)));
        first.map_or(0, |m| m.0 + 1)
    }

    /// The living manager whose store is freshest.
    pub(crate) fn freshest(&self, among: impl Iterator<Item = Machine>) -> Option<Machine> {
        among
            .filter_map(|m| {
                let state = self.at(m)?;
                let manager = state.manager()?;
                let raft = manager.raft.as_ref()?;
                (state.is_powered() && state.engine().is_up())
                    // who is cut off campaigns with ever higher terms, but its log gets none
                    .then(|| (raft.last_term(), manager.leads(), raft.applied_index(), m))
            })
            .max_by_key(|(term, leads, applied, m)| (*term, *leads, *applied, u32::MAX - m.0))
            .map(|(.., m)| m)
    }

    fn refresh_swarm(&mut self) -> bool {
        let Some(from) = self.freshest(self.all()) else {
            let gone = self.all().all(|m| self.at(m).is_none_or(|s| s.manager().is_none()));
            if gone {
                self.last_swarm = None;
            } else if self.last_swarm.is_none() {
                self.last_swarm.clone_from(&self.view.swarm);
            }
            let changed = self.view.swarm.is_some() != self.last_swarm.is_some();
            self.view.swarm.clone_from(&self.last_swarm);
            return changed;
        };
        self.last_swarm = None;
        let Some(mut fresh) = self.swarm_view_without_tasks(from) else { return false };
        let Some(Some(node)) = self.nodes.get(from.0 as usize) else { return false };
        let Some(Manager { store, .. }) = node.manager() else { return false };
        let old = self.view.swarm.as_mut().filter(|old| has_same_log(old, &fresh));
        let changed = old.as_ref().and_then(|old| store.tasks_changed_since(old.store_index));
        let Some((old, changed)) = old.zip(changed) else {
            fresh.tasks = store.tasks().cloned().collect();
            let is_new = self.view.swarm.as_deref() != Some(&fresh);
            if is_new {
                self.view.swarm = Some(Rc::new(fresh));
            }
            return is_new;
        };
        // Without a new entry the tasks are the same, and the rest tells whether anything is new.
        if old.store_index == fresh.store_index && is_same_but_for_tasks(old, &fresh) {
            return false;
        }
        let old = Rc::make_mut(old);
        fresh.tasks = take(&mut old.tasks);
        renew_tasks(&mut fresh.tasks, &changed, store);
        *old = fresh;
        true
    }

    pub(crate) fn swarm_view(&self, from: Machine) -> Option<SwarmView> {
        let tasks = self.at(from)?.manager()?.store.tasks().cloned().collect();
        Some(SwarmView { tasks, ..self.swarm_view_without_tasks(from)? })
    }

    fn swarm_view_without_tasks(&self, from: Machine) -> Option<SwarmView> {
        let manager = self.at(from)?.manager()?;
        let raft = manager.raft.as_ref()?;
        let store = &manager.store;
        let old = self.view.swarm.as_ref().filter(|old| {
            old.from == from
                && old.commit == raft.commit_index()
                && old.store_index == store.index()
        });
        let members = manager.members();
        let count = u32::try_from(members.list.len()).unwrap_or(u32::MAX);
        let alive = members.list.iter().filter(|m| self.member_lives(from, &m.addr)).count();
        let nodes = store.nodes().map(|n| with_status(n, &members)).collect::<Vec<_>>();
        let services = old.map_or_else(|| service_views(store), |old| old.services.clone());
        Some(SwarmView {
            store_index: store.index(),
            from,
            leader: self.all().find(|m| {
                self.at(*m).is_some_and(|s| {
                    s.is_powered() && s.engine().is_up() && s.manager().is_some_and(Manager::leads)
                }) && self.are_in_one_swarm(from, *m)
            }),
            members: count,
            quorum: count / 2 + 1,
            alive: u32::try_from(alive).unwrap_or(0),
            term: raft.term(),
            commit: raft.commit_index(),
            cluster: store.cluster().cloned(),
            nodes,
            services,
            tasks: Vec::new(),
            networks: store.networks().cloned().collect(),
            secrets: store.secrets().cloned().collect(),
            configs: store.configs().cloned().collect(),
            rings: self.looked.shares.iter().flat_map(|share| share.rings.clone()).collect(),
        })
    }

    fn member_lives(&self, from: Machine, addr: &str) -> bool {
        self.machine_at(node::host_of(addr)).is_some_and(|m| {
            self.net.reachable(Host(from.0), Host(m.0))
                && !self.drops_calls(from, m)
                && !self.drops_calls(m, from)
                && self.at(m).is_some_and(|s| {
                    s.daemon_up() && !s.is_frozen() && s.manager().is_some_and(|p| p.raft.is_some())
                })
        })
    }
}

/// The services with their counts, by name.
fn service_views(store: &Store) -> Vec<ServiceView> {
    let mut views = Vec::new();
    for service in store.services() {
        let counts =
            node::daemon::service_status(service, store.unspent_tasks_of_service(service.id));
        views.push(ServiceView {
            service: Rc::clone(service),
            running: counts.running_tasks,
            desired: counts.desired_tasks,
            completed: counts.completed_tasks,
        });
    }
    views.sort_by(|a, b| a.service.spec.annotations.name.cmp(&b.service.spec.annotations.name));
    views
}

/// Whether two views come from one log. A restored backup or a new swarm has other entries under
/// the same indexes.
fn has_same_log(old: &SwarmView, fresh: &SwarmView) -> bool {
    let swarm = |view: &SwarmView| view.cluster.as_ref().map(|cluster| cluster.id);
    (old.from, old.term, swarm(old)) == (fresh.from, fresh.term, swarm(fresh))
}

fn is_same_but_for_tasks(old: &SwarmView, fresh: &SwarmView) -> bool {
    (old.leader, old.members, old.alive, old.commit)
        == (fresh.leader, fresh.members, fresh.alive, fresh.commit)
        && old.nodes == fresh.nodes
        && old.rings == fresh.rings
}

/// Brings the `changed` ones among a list of tasks, which is in the order of their ids, up to date.
fn renew_tasks(tasks: &mut Vec<Rc<Task>>, changed: &[TaskId], store: &Store) {
    for id in changed {
        match (tasks.binary_search_by_key(id, |task| task.id), store.task(*id).cloned()) {
            (Ok(at), Some(task)) => tasks[at] = task,
            (Ok(at), None) => drop(tasks.remove(at)),
            (Err(at), Some(task)) => tasks.insert(at, task),
            (Err(_), None) => {}
        }
    }
}

/// A machine's rings, each once.
fn rings(machine: Machine, m: &node::Node) -> Vec<RingView> {
    let mut seen = Vec::new();
    let mut out = Vec::new();
    for key in m.mesh().ports().into_values() {
        if seen.contains(&key) {
            continue;
        }
        seen.push(key);
        if let Some(ring) = m.mesh().rings.get(&key) {
            out.push(RingView { machine, service: key.1, tasks: ring.order() });
        }
    }
    out
}

fn with_status(node: &Rc<Node>, members: &manager::Members) -> Rc<Node> {
    let Some(member) = members.of_node(node.id) else { return Rc::clone(node) };
    let reachability =
        if member.reachable { Reachability::Reachable } else { Reachability::Unreachable };
    let status = ManagerStatus {
        raft_id: member.raft_id,
        addr: member.addr.clone(),
        leader: members.leader == Some(member.raft_id),
        reachability,
    };
    Rc::new(Node { manager_status: Some(status), ..Node::clone(node) })
}

impl Share {
    /// Whether it is what would be seen of the machine now.
    fn is_of(&self, m: &node::Node) -> bool {
        self.up == (m.is_powered() && m.engine().is_up())
            && self.lives == (m.daemon_up() && !m.is_frozen())
            && self.mesh == *m.mesh().changes
            && match (&self.manager, m.manager()) {
                (None, None) => true,
                (Some(old), Some(manager)) => old.is_of(manager),
                (Some(_), None) | (None, Some(_)) => false,
            }
    }
}

impl ManagerShare {
    fn is_of(&self, manager: &Manager) -> bool {
        self.leads == manager.leads()
            && self.store == manager.store.index()
            && match (&self.raft, &manager.raft) {
                (None, None) => true,
                (Some(old), Some(raft)) => {
                    (old.term, old.last_term) == (raft.term(), raft.last_term())
                        && (old.commit, old.applied) == (raft.commit_index(), raft.applied_index())
                        && old.leader == raft.leader()
                        && old.peers.iter().copied().eq(peers(manager))
                }
                (Some(_), None) | (None, Some(_)) => false,
            }
    }
}

/// A manager's connections, as the manager knows them.
fn peers(manager: &Manager) -> impl Iterator<Item = (u64, bool, Timestamp)> {
    manager.peers.iter().map(|(id, peer)| (*id, peer.reachable, peer.since))
}

/// Whether what was seen of a member of raft is what it is, without making it anew.
fn raft_shown(old: Option<&RaftView>, raft: Option<&Raft>) -> bool {
    let (Some(old), Some(raft)) = (old, raft) else { return old.is_none() && raft.is_none() };
    old.elapsed_ticks == raft.election_elapsed()
        && old.timeout_ticks == raft.election_timeout()
        && old.role == raft_role(raft)
        && (old.raft_id, old.term, old.voted_for) == (raft.id(), raft.term(), raft.disk().vote)
        && (old.leader, old.last_index) == (raft.leader(), raft.last_index())
        && (old.commit, old.applied) == (raft.commit_index(), raft.applied_index())
        && old.members.iter().eq(raft.membership().members.keys())
}

fn raft_role(raft: &Raft) -> RaftRole {
    match raft.role() {
        raft::Role::Follower => RaftRole::Follower,
        raft::Role::Candidate => RaftRole::Candidate,
        raft::Role::Leader => RaftRole::Leader,
    }
}

fn raft_view(raft: &Raft) -> RaftView {
    RaftView {
        raft_id: raft.id(),
        role: raft_role(raft),
        term: raft.term(),
        voted_for: raft.disk().vote,
        leader: raft.leader(),
        last_index: raft.last_index(),
        commit: raft.commit_index(),
        applied: raft.applied_index(),
        elapsed_ticks: raft.election_elapsed(),
        timeout_ticks: raft.election_timeout(),
        members: raft.membership().members.keys().copied().collect(),
    }
}
