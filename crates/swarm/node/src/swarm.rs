//! Coming into a swarm, changing role in it, leaving it: a node's life (SwarmKit `node/node.go`,
//! moby `daemon/cluster/swarm.go`, `noderunner.go`).
//!
//! **Left out:** external certificate authorities.

mod damage;
mod demoted;
mod join;
mod lock;
mod ports;
mod renewer;
mod rescue;

use crate::address::{self, Addresses};
use crate::calls::{About, Question};
use crate::daemon::texts::{self, unavailable};
use crate::member::{draw, raft_config};
use crate::node::News;
use crate::state::{Entering, Manager, Stopped, SwarmNode, description, member_context};
use crate::wire::{Broken, Raft, Rpc, Wire};
use crate::{CallId, Node, NodeContext, Note, SwarmStep, Timer};
use api::dispatch::{Certificate, ToAgent};
use api::{
    ApiError, ClusterId, Code, Digest, Issuance, JoinRequest, JoinResponse, LocalNodeState, NodeId,
    NodeRole, Response, SwarmInit, SwarmJoin, Timestamp,
};
use engine::Agent;

/// A join that is refused fails after this time, which is five attempts.
const JOIN_GIVES_UP_US: u64 = 10_000_000;
const JOIN_RETRY_US: u64 = 2_500_000;
/// The daemon waits this long for its node to join or to come back.
pub(crate) const JOIN_TIMEOUT_US: u64 = 20_000_000;
/// How long a node takes to stop when a manager answers it, and when none does.
const LEAVE_US: u64 = 600_000;
const LEAVE_ALONE_US: u64 = 5_050_000;
const RETRY_US: u64 = 500_000;
/// A request to be let into raft is given up after 5 s and two election timeouts.
const JOIN_RAFT_US: u64 = 25_000_000;
/// The deadline of a call to the certificate authority.
const CA_US: u64 = 5_000_000;
/// The pause before a node asks for a certificate that it is told to renew. A change of its role
/// may follow meanwhile (SwarmKit `ca/renewer.go`).
const RENEW_US: u64 = 500_000;
/// The unit of the back-off after a certificate came in another role than the expected one. The
/// longest wait grows exponentially with each such answer (`RenewTLSExponentialBackoff`).
const RENEW_AGAIN_US: u64 = 5_000_000;
const HOUR_NS: i64 = 3_600_000_000_000;

impl Node {
    fn fail(&mut self, cx: &mut dyn NodeContext, call: CallId, error: ApiError) {
        self.finish(cx, call, Err(error));
    }

    /// `docker swarm init`.
    pub(crate) fn swarm_init(&mut self, cx: &mut dyn NodeContext, call: CallId, init: &SwarmInit) {
        if let Err(error) = self.try_init(cx, call, init) {
            self.fail(cx, call, error);
        }
    }

    fn try_init(
        &mut self,
        cx: &mut dyn NodeContext,
        call: CallId,
        init: &SwarmInit,
    ) -> Result<(), ApiError> {
        let now = cx.now();
        if self.swarm.is_some() && init.force_new_cluster {
            return self.force_new_cluster(cx, call, init);
        }
        if self.swarm.is_some() {
            return Err(unavailable(texts::ALREADY_PART));
        }
        let addresses = self.addresses(init)?;
        self.engine.may_enter_swarm()?;
        self.read_state_files(cx);
        if let Err(damage) = self.meet_damage(cx) {
            self.leave_state_on_disk(cx);
            return Err(damage.into());
        }
        if self.swarm.is_some() {
            return self.init_from_state(cx, call, init, addresses);
        }
        let Addresses { listen_host, listen_port, advertised: addr } = addresses;
        self.can_listen(&listen_host, listen_port)?;
        let node = new_node_id(&mut self.rng);
        let mut manager = Manager::new();
        let mut entering = Entering::new(call, now, init.availability);
        let mut spec = init.spec.clone();
        if bad_expiry(&spec) {
            spec = api::ClusterSpec::default();
            let text = "minimum certificate expiry time is: 1h0m0s";
            let rpc = ApiError::rpc(Code::InvalidArgument, text);
            let text = format!("error updating cluster settings: {}", rpc.message);
            entering.failure = Some(ApiError::new(rpc.status, text));
        }
        let data_path_port = u16::try_from(init.data_path_port).unwrap_or(0);
        manager.bootstrap = Some(manager::Bootstrap {
            spec,
            availability: init.availability,
            default_addr_pool: init.default_addr_pool.clone(),
            subnet_size: init.subnet_size,
            data_path_port,
        });
        let swarm = self.swarm.insert(SwarmNode {
            addr,
            listen_host,
            listen_port,
            certificate: Some(first_certificate(node, now)),
            manager: Some(manager),
            entering: Some(entering),
            ..SwarmNode::new()
        });
        swarm.found_raft(&mut self.rng);
        self.plan_renewal(cx);
        self.start_ticks(cx);
        Ok(())
    }

    /// Checks an init's addresses, ports and pools, and resolves the node's own addresses.
    fn addresses(&self, init: &SwarmInit) -> Result<Addresses, ApiError> {
        let (host, port) = address::listen(&self.config, &init.listen_addr)?;
        let addr = address::advertise(&self.config, &init.advertise_addr, port)?;
        address::data_path(&self.config, &init.data_path_addr)?;
        address::local(&self.config, &host, &addr)?;
        check_init(init)?;
        Ok(Addresses { listen_host: host, listen_port: port, advertised: addr })
    }

    /// `docker swarm join`.
    pub(crate) fn swarm_join(&mut self, cx: &mut dyn NodeContext, call: CallId, join: &SwarmJoin) {
        if let Err(error) = self.try_join(cx, call, join) {
            self.fail(cx, call, error);
        }
    }

    fn try_join(
        &mut self,
        cx: &mut dyn NodeContext,
        call: CallId,
        join: &SwarmJoin,
    ) -> Result<(), ApiError> {
        if self.swarm.is_some() {
            return Err(unavailable(texts::ALREADY_PART));
        }
        self.engine.may_enter_swarm()?;
        let (host, port) = address::listen(&self.config, &join.listen_addr)?;
        let remote = join.remote_addrs.first().map_or("", String::as_str);
        let (remote_host, remote_port) = (crate::host_of(remote), crate::port_of(remote));
        let ip = if address::is_ipv4(remote_host) {
            remote_host
        } else if remote_host == "localhost" {
            "127.0.0.1"
        } else {
            let found = cx.look_up(remote_host).map(|(_, ip)| ip);
            found.ok_or_else(|| {
                let text = format!(
                    "could not find local IP address: dial udp: lookup {remote_host} on \
                     192.168.0.1:53: no such host"
                );
                ApiError::new(500, text)
            })?
        };
        // The daemon drops an address that it cannot read, since the manager sees the joiner's.
        let addr = match address::advertise(&self.config, &join.advertise_addr, port) {
            Ok(addr) if !join.advertise_addr.is_empty() => addr,
            Ok(_) | Err(_) => format!("{}:{port}", self.config.ip),
        };
        address::data_path(&self.config, &join.data_path_addr)?;
        let remote = format!("{ip}:{remote_port}");
        if self.finds_locked_state(cx) {
            self.clear_state_files(cx);
            return Err(unavailable(texts::LOCKED));
        }
        if !join.join_token.is_empty() && token_digest(&join.join_token).is_none() {
            return Err(texts::invalid("invalid join token"));
        }
        let entering = Entering {
            token: join.join_token.clone(),
            remote,
            ..Entering::new(call, cx.now(), join.availability)
        };
        self.swarm = Some(SwarmNode {
            addr,
            listen_host: host,
            listen_port: port,
            entering: Some(entering),
            ..SwarmNode::new()
        });
        self.ask_certificate(cx);
        self.after(cx, JOIN_TIMEOUT_US, Timer::Swarm(SwarmStep::JoinTimeout));
        Ok(())
    }

    fn stop_manager(&mut self, cx: &mut dyn NodeContext) {
        if self.manager().is_some_and(|manager| !manager.removed) {
            self.removed_from_raft(cx);
        }
        if let Some(swarm) = &mut self.swarm {
            swarm.manager = None;
            swarm.error.clear();
        }
    }

    /// Hands a message of the dispatcher to the agent. The node itself also takes its role and the
    /// list of managers from it.
    pub(crate) fn agent_hears(&mut self, cx: &mut dyn NodeContext, message: ToAgent) {
        let Some(swarm) = &mut self.swarm else { return };
        let mut renew = false;
        if let ToAgent::Session { node: object, managers, root, .. } = &message {
            // Managers that are known already keep their places (SwarmKit `remotes`, a Go map).
            swarm.managers.retain(|known| managers.contains(known));
            for manager in managers {
                if !swarm.managers.contains(manager) {
                    swarm.managers.push(manager.clone());
                }
            }
            let wanted = object.spec.desired_role;
            if let Some(certificate) = &mut swarm.certificate {
                certificate.tls.trust_root = **root;
                let other = certificate.role != wanted || object.certificate == Issuance::Rotate;
                renew = other && swarm.renewing != Some(wanted);
                if renew || swarm.renewing.is_some() {
                    swarm.renewing = Some(wanted);
                }
            }
            if swarm.state == LocalNodeState::Pending && swarm.manager.is_none() {
                swarm.state = LocalNodeState::Active;
            }
            swarm.has_session = true;
        }
        if let Some(agent) = &mut swarm.agent {
            agent.handle(message, &mut self.engine, cx.now(), &mut self.rng);
        }
        self.show_tls();
        self.follow_ingress();
        if renew {
            self.after(cx, RENEW_US, Timer::Swarm(SwarmStep::Renew));
        }
    }

    /// Makes the agent tell the dispatcher of a new certificate or root.
    fn show_tls(&mut self) {
        let Some(swarm) = &mut self.swarm else { return };
        if let (Some(agent), Some(certificate)) = (&mut swarm.agent, &swarm.certificate) {
            agent.set_tls(&certificate.tls);
        }
    }

    /// Completes an init or join that has all it needs, and starts the parts that can start.
    /// Returns whether anything happened.
    pub(crate) fn progress(&mut self, cx: &mut dyn NodeContext, news: &mut News) -> bool {
        if !self.daemon_up() {
            return false;
        }
        self.hold_swarm_ports(cx);
        if self.finish_unlock(cx) {
            news.started = true;
            return true;
        }
        let Some(swarm) = &mut self.swarm else { return false };
        self.opening &= !swarm.has_session;
        let mut busy = false;
        if let (Some(certificate), Some(manager)) = (&mut swarm.certificate, &swarm.manager)
            && let Some(cluster) = manager.store.cluster()
        {
            if certificate.swarm == ClusterId::LOWEST {
                certificate.swarm = cluster.id;
                *certificate.tls = cluster.tls();
            }
            let me = certificate.node;
            if swarm.agent.is_none()
                && swarm.state != LocalNodeState::Locked
                && manager.leads()
                && manager.store.node(me).is_some()
            {
                let managers = vec![(me, swarm.addr.clone())];
                swarm.managers.clone_from(&managers);
                let description = description(&self.config, self.engine.release(), certificate);
                swarm.agent = Some(Agent::new(me, description, managers));
                busy = true;
            }
        }
        if let Some(agent) = &mut swarm.agent {
            let runs = swarm.manager.as_ref().is_some_and(|p| p.raft.is_some() && !p.removed);
            // The agent keeps to its own manager until that one has stopped.
            let local = runs || swarm.stops_at.is_some();
            agent.set_local_manager(local.then_some(swarm.addr.as_str()));
        }
        // After a restart the node is pending until its agent has a session. A manager that finds
        // no leader therefore stays pending (recorded: `c_quorum` t=178).
        let runs = swarm.has_session && swarm.manager.as_ref().is_none_or(|p| p.raft.is_some());
        if swarm.state == LocalNodeState::Pending && swarm.entering.is_none() && runs {
            swarm.state = LocalNodeState::Active;
            busy = true;
        }
        let ready = swarm.has_session
            && swarm.manager.as_ref().is_none_or(|manager| {
                manager.raft.as_ref().is_some_and(|raft| raft.leader().is_some())
                    && manager.store.cluster().is_some()
            });
        let Some(entering) = swarm.entering.take_if(|_| ready) else { return busy };
        swarm.state = LocalNodeState::Active;
        let role = swarm.certificate.as_ref().map_or(NodeRole::Worker, |c| c.role);
        let id = swarm.certificate.as_ref().map(|c| c.node.to_string()).unwrap_or_default();
        cx.note(Note::Joined { role });
        news.joined = true;
        let result = match entering.failure {
            Some(error) if entering.token.is_empty() && entering.remote.is_empty() => Err(error),
            Some(_) | None => Ok(Response::Created { id, warnings: Vec::new() }),
        };
        if let Some(call) = entering.call {
            self.finish(cx, call, result);
        }
        true
    }

    /// `docker swarm leave` on a worker, or with `--force`.
    pub(crate) fn swarm_leave(&mut self, cx: &mut dyn NodeContext, call: CallId, force: bool) {
        let now = cx.now();
        let Some(swarm) = &mut self.swarm else {
            self.fail(cx, call, unavailable(texts::NOT_PART));
            return;
        };
        if swarm.state == LocalNodeState::Locked && !force {
            self.fail(cx, call, unavailable(texts::LEAVE_LOCKED));
            return;
        }
        // A demoted manager stops counting as one as soon as raft has removed it.
        let manages = swarm.manager.as_ref().is_some_and(|manager| !manager.removed);
        if manages && swarm.stopped.is_none() && !force {
            self.fail(cx, call, texts::leave_warning_inactive());
            return;
        }
        swarm.leaving = Some(call);
        if let Some(agent) = &mut swarm.agent {
            agent.leave(&mut self.engine, now, &mut self.rng);
        }
        // An agent says goodbye to its managers, and waits in vain if none is there.
        let managers: Vec<String> =
            swarm.managers.iter().filter(|_| !manages).map(|(_, addr)| addr.clone()).collect();
        let after = if managers.is_empty() { LEAVE_US } else { LEAVE_ALONE_US };
        if swarm.manager.is_some() {
            self.removed_from_raft(cx);
        }
        self.after(cx, after, Timer::Swarm(SwarmStep::Left));
        for manager in managers {
            self.ask(cx, &manager, About::Leaving, JoinRequest::Health);
        }
    }

    fn left(&mut self, cx: &mut dyn NodeContext) {
        if self.swarm.as_ref().is_none_or(|swarm| swarm.leaving.is_none()) {
            return;
        }
        // Containers that are slow to stop delay the leave.
        let of_task = |c: &api::ContainerSummary| c.labels.contains_key("com.docker.swarm.task");
        if self.engine.summaries().iter().any(of_task) {
            self.after(cx, 100_000, Timer::Swarm(SwarmStep::Left));
            return;
        }
        self.leave_mesh(cx);
        let Some(swarm) = self.swarm.take() else { return };
        self.clear_state_files(cx);
        cx.note(Note::Left);
        if let Some(call) = swarm.leaving {
            self.finish(cx, call, Ok(Response::Done));
        }
    }

    fn leave_mesh(&mut self, cx: &mut dyn NodeContext) {
        self.gossip_leave(cx);
        self.agent_via = None;
        self.mesh = support::Rc::default();
        self.engine.set_ingress_ports(std::collections::BTreeSet::new());
        self.engine.drop_ingress_sandbox(cx.now());
    }

    /// Ends the node's tasks and its gossip, because it stops while the daemon runs on.
    fn abandon_tasks(&mut self, cx: &mut dyn NodeContext) {
        if let Some(mut agent) = self.swarm.as_mut().and_then(|swarm| swarm.agent.take()) {
            agent.leave(&mut self.engine, cx.now(), &mut self.rng);
            self.leave_mesh(cx);
        }
    }

    /// Starts the agent and the manager from what is on disk, when the daemon comes up.
    pub(crate) fn start_node(&mut self, cx: &mut dyn NodeContext) {
        let now = cx.now();
        let listens = self.manager_can_listen();
        let Some(swarm) = &mut self.swarm else { return };
        let Some(certificate) = &swarm.certificate else { return };
        if certificate.not_after < now {
            swarm.state = LocalNodeState::Error;
            swarm.error = texts::expired(certificate, now);
            cx.note(Note::CertificateExpired);
            return;
        }
        if let Err(error) = listens {
            swarm.state = LocalNodeState::Error;
            swarm.stopped = Some(Stopped::CannotStart);
            swarm.error = error.message;
            return;
        }
        self.run_node(cx);
    }

    fn run_node(&mut self, cx: &mut dyn NodeContext) {
        let now = cx.now();
        let Some(swarm) = &mut self.swarm else { return };
        let Some(certificate) = &swarm.certificate else { return };
        if let Some(agent) = &mut swarm.agent {
            agent.restarted(now, &mut self.rng);
        } else {
            let managers = swarm.managers.clone();
            let description = description(&self.config, self.engine.release(), certificate);
            swarm.agent = Some(Agent::new(certificate.node, description, managers));
        }
        if let Some(manager) = swarm.manager.as_mut().filter(|manager| manager.removed) {
            // The daemon set this manager's old raft log aside. It joins raft as a new member.
            *manager = Manager::new();
        }
        if let Some(manager) = &mut swarm.manager
            && let Some(disk) = manager.disk.take()
        {
            manager.store = manager::Store::new();
            let config = raft_config(manager);
            let mut draws = draw(&mut self.rng);
            manager.raft = Some(Raft::restart(config, *disk, &mut draws));
        }
        swarm.found_raft(&mut self.rng);
        let waits = swarm.manager.as_ref().is_some_and(|p| p.raft.is_none() && !p.removed);
        let renews = swarm.renewing.is_some();
        self.complete_state_files(cx);
        self.plan_renewal(cx);
        self.start_ticks(cx);
        if waits {
            self.ask_join_raft(cx);
        }
        if renews {
            self.ask_renewal(cx);
        }
    }

    /// Drops what the node had in memory, when the daemon stops or dies.
    pub(crate) fn stop_node(&mut self, cx: &mut dyn NodeContext) {
        self.boot += 1;
        self.agent_via = None;
        self.opening = false;
        self.engine.set_swarm_ports(None, None);
        self.swarm = self.swarm.take().and_then(SwarmNode::at_rest);
        self.keep_state_files(cx);
    }
}

impl Entering {
    fn new(call: CallId, since: Timestamp, availability: api::Availability) -> Self {
        Self {
            call: Some(call),
            since,
            token: String::new(),
            remote: String::new(),
            availability,
            failure: None,
        }
    }
}

impl SwarmNode {
    /// Whether its agent works. One that could not start only clears up when the node leaves.
    pub(crate) const fn runs(&self) -> bool {
        let has_started = !matches!(self.state, LocalNodeState::Locked | LocalNodeState::Error);
        has_started && self.stopped.is_none() || self.leaving.is_some()
    }

    /// The node as its disk keeps it, without what it had in memory.
    pub(crate) fn at_rest(mut self) -> Option<Self> {
        self.certificate.as_ref()?;
        // A manager that is leaving has dropped its log, so it cannot come back as that member.
        if self.leaving.is_some() && self.manager.is_some() {
            return None;
        }
        self.has_session = false;
        self.stops_at = None;
        self.error.clear();
        self.renew_at = None;
        self.entering = None;
        self.leaving = None;
        self.unlocking = None;
        self.stopped = None;
        if let Some(manager) = &mut self.manager {
            let _ = manager.step_down();
            if let Some(raft) = manager.raft.take() {
                manager.disk = Some(Box::new(raft.into_disk()));
            }
            manager.peers.clear();
            manager.broken.clear();
            manager.ticks_without_leader = 0;
        }
        let locked = self.manager.as_ref().is_some_and(|p| p.unlock_key.is_some());
        self.state = if locked { LocalNodeState::Locked } else { LocalNodeState::Pending };
        Some(self)
    }

    fn new() -> Self {
        Self {
            addr: String::new(),
            listen_host: String::new(),
            listen_port: address::PORT,
            state: LocalNodeState::Pending,
            error: String::new(),
            certificate: None,
            managers: Vec::new(),
            agent: None,
            manager: None,
            entering: None,
            renewing: None,
            refused_roles: 0,
            renew_at: None,
            leaving: None,
            has_session: false,
            handed_over: None,
            stops_at: None,
            unlocking: None,
            stopped: None,
        }
    }
}

fn new_node_id(rng: &mut sim::Streams) -> NodeId {
    let draw = |stream: &mut sim::Stream| {
        let mut bytes = [0; 17];
        stream.fill(&mut bytes);
        NodeId::from_random(bytes)
    };
    rng.name("node-id", sim::Use::Shown, draw, ToString::to_string)
}

/// The certificate of a swarm's first manager. Its swarm and root are filled in once the cluster
/// object exists.
fn first_certificate(node: NodeId, issued: Timestamp) -> Certificate {
    let not_after = Timestamp(issued.0 + 90 * 24 * 3600 * 1_000_000);
    let (swarm, tls) = (ClusterId::LOWEST, Box::default());
    Certificate { node, role: NodeRole::Manager, swarm, tls, issued, not_after }
}

fn bad_expiry(spec: &api::ClusterSpec) -> bool {
    spec.node_cert_expiry_ns != 0 && spec.node_cert_expiry_ns < HOUR_NS
}

/// Checks the ports and address pools of an init (moby `daemon/cluster/swarm.go`,
/// `validateDefaultAddrPool`).
fn check_init(init: &SwarmInit) -> Result<(), ApiError> {
    let port = init.data_path_port;
    if port != 0 && !(1024..=49151).contains(&port) {
        let text = format!("Datapath port number is not in valid range (1024-49151) : {port}");
        return Err(texts::invalid(text));
    }
    if init.subnet_size > 29 {
        let text = format!("subnet size is out of range: {}", init.subnet_size);
        return Err(texts::invalid(text));
    }
    for pool in &init.default_addr_pool {
        let mask: u32 = pool.rsplit_once('/').and_then(|(_, m)| m.parse().ok()).unwrap_or(0);
        if init.subnet_size != 0 && init.subnet_size < mask {
            return Err(texts::invalid(format!(
                "invalid CIDR: {pool:?}. Subnet size is too small for pool: {}",
                init.subnet_size
            )));
        }
    }
    Ok(())
}

/// The digest of the root certificate in a token of the right shape.
pub(crate) fn token_digest(token: &str) -> Option<Digest> {
    let rest = token.strip_prefix("SWMTKN-1-")?;
    let (digest, secret) = rest.split_once('-')?;
    if digest.len() != 50 || secret.len() != 25 {
        return None;
    }
    api::from_base36(digest).map(Digest)
}
