//! One machine: what is on its disk, what is in its memory, and how its daemon comes and goes.

use crate::calls::{Call, Question};
use crate::mesh::{Mesh, Neighbour};
use crate::state::SwarmNode;
use crate::swarm::JOIN_TIMEOUT_US;
use crate::wire::{Rpc, Wire};
use crate::{CallId, Machine, MachineConfig, Manager, NodeContext, Note, Reach, SwarmStep, Timer};
use api::{ClusterId, ContainerId, LocalNodeState, NodeId, Request, Timestamp};
use engine::{Engine, FetchReply, MachineFacts};
use litemap::LiteMap;
use os::{FileTree, HttpRequest, NetAnswer};
use sim::Streams;
use support::Rc;

/// The most rounds that [`Node::drain`] may take at one instant; more are a bug.
const MAX_ROUNDS: u32 = 10_000;
/// A daemon that is to start checks at this interval whether the previous one has ended.
const STOPPING_US: u64 = 100_000;

/// One machine with its daemon.
#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    pub(crate) machine: Machine,
    pub(crate) config: MachineConfig,
    pub(crate) powered: bool,
    pub(crate) frozen: bool,
    /// Counts the lives of its daemon. An alarm that was set in an earlier life is ignored.
    pub(crate) boot: u32,
    /// The life of the daemon in which a tick of raft is scheduled, if one is.
    pub(crate) ticks: Option<u32>,
    /// The number of the state that the daemon last wrote to the swarm's files.
    pub(crate) swarm_files: Option<u64>,
    /// The stopped daemon has left its state files, and does not write them again.
    pub(crate) swarm_files_left: bool,
    /// The daemon was started, and its part in a swarm has not been started yet.
    pub(crate) starting: bool,
    /// The daemon runs and waits for its node before it answers anybody.
    pub(crate) opening: bool,
    pub(crate) starts: crate::Starts,
    pub(crate) engine: Engine,
    pub(crate) swarm: Option<SwarmNode>,
    /// What gossip has told it. History's points share it, because it grows with the swarm's tasks.
    pub(crate) mesh: Rc<Mesh>,
    pub(crate) rng: Streams,
    /// Which manager its agent talks to.
    pub(crate) agent_via: Option<Machine>,
    /// Open requests of its clients.
    pub(crate) calls: LiteMap<CallId, Call>,
    /// Open questions to other daemons, or to the leader on this one.
    pub(crate) questions: LiteMap<Rpc, Question>,
}

/// What happened to a node in [`Node::drain`] that the world must tell other machines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct News {
    /// Its daemon came up, or its node did after an unlock.
    pub started: bool,
    /// The node came into a swarm.
    pub joined: bool,
}

impl Node {
    /// A machine that is on, in no swarm. `seed` is the world's seed, and `shells` that of the
    /// shells in its containers.
    #[must_use]
    pub fn new(
        config: MachineConfig,
        machine: Machine,
        release: api::Release,
        seed: u64,
        legacy: api::Legacy,
        shells: Option<u64>,
    ) -> Self {
        let mut addresses = vec![("eth0".to_owned(), config.ip.clone())];
        addresses.extend(config.extra_ips.iter().cloned());
        let mut engine = Engine::new(MachineFacts {
            hostname: config.name.clone(),
            addresses,
            cpus: config.hardware.cpus,
            memory_bytes: config.hardware.memory_bytes,
            release,
        });
        engine.seed_shells(shells);
        engine.set_legacy(legacy);
        let mut rng = Streams::new(sim::digest(&("machine", seed, machine.0)));
        if legacy.has(api::Quirk::FirstNames) {
            rng.note_former();
        }
        Self {
            machine,
            config,
            powered: true,
            frozen: false,
            boot: 0,
            ticks: None,
            swarm_files: None,
            swarm_files_left: false,
            starting: false,
            opening: false,
            starts: crate::Starts::default(),
            engine,
            swarm: None,
            mesh: Rc::default(),
            rng,
            agent_via: None,
            calls: LiteMap::new(),
            questions: LiteMap::new(),
        }
    }

    /// How the machine was set up.
    #[must_use]
    pub const fn config(&self) -> &MachineConfig {
        &self.config
    }

    /// Whether the machine has power.
    #[must_use]
    pub const fn is_powered(&self) -> bool {
        self.powered
    }

    /// Whether the machine is frozen: it has power and does nothing.
    #[must_use]
    pub const fn is_frozen(&self) -> bool {
        self.frozen
    }

    /// Its containers, images, networks, volumes and files.
    #[must_use]
    pub const fn engine(&self) -> &Engine {
        &self.engine
    }

    /// Its part in a swarm.
    #[must_use]
    pub const fn swarm(&self) -> Option<&SwarmNode> {
        self.swarm.as_ref()
    }

    /// The endpoints of all nodes, as this node knows them.
    #[must_use]
    pub fn mesh(&self) -> &Mesh {
        &self.mesh
    }

    /// Its random draws.
    #[must_use]
    pub const fn draws(&self) -> &Streams {
        &self.rng
    }

    /// The manager its agent talks to.
    #[must_use]
    pub const fn agent_via(&self) -> Option<Machine> {
        self.agent_via
    }

    /// Whether dockerd runs, with its engine and its part in a swarm.
    #[must_use]
    pub const fn daemon_up(&self) -> bool {
        self.powered && self.engine.is_up()
    }

    /// Whether dockerd answers on its socket. After a start it first waits for its node to be
    /// ready.
    #[must_use]
    pub const fn answers(&self) -> bool {
        self.daemon_up() && !self.frozen && !self.opening
    }

    /// Whether the daemon is starting, or its node is coming back into the swarm.
    #[must_use]
    pub fn is_starting(&self) -> bool {
        let comes_back =
            |n: &SwarmNode| n.state == LocalNodeState::Pending && n.certificate.is_some();
        self.powered
            && !self.frozen
            && (self.starting || self.engine.is_up() && self.swarm.as_ref().is_some_and(comes_back))
    }

    /// The manager part, if there is one that runs.
    #[must_use]
    pub fn manager(&self) -> Option<&Manager> {
        self.swarm.as_ref()?.manager.as_ref()
    }

    /// Tells this node's leader, if it has one, of an image that the lab lacked until now.
    pub fn handle_late_image(&mut self, image: manager::LateImage, now: Timestamp) {
        let manager = self.swarm.as_mut().and_then(|swarm| swarm.manager.as_mut());
        if let Some(leader) = manager.and_then(|manager| manager.leader.as_mut()) {
            leader.handle_late_image(image, now, &mut self.rng);
        }
    }

    pub(crate) fn manager_mut(&mut self) -> Option<&mut Manager> {
        self.swarm.as_mut()?.manager.as_mut()
    }

    /// Its id in a swarm.
    #[must_use]
    pub fn node_id(&self) -> Option<NodeId> {
        self.swarm.as_ref()?.certificate.as_ref().map(|c| c.node)
    }

    /// The swarm it is in.
    #[must_use]
    pub fn swarm_id(&self) -> Option<ClusterId> {
        self.swarm.as_ref()?.certificate.as_ref().map(|c| c.swarm)
    }

    /// The managers that its disk names.
    pub fn remembered_managers(&self) -> impl Iterator<Item = NodeId> {
        self.swarm.iter().flat_map(|swarm| &swarm.managers).map(|(id, _)| *id)
    }

    /// How gossip introduces this node.
    #[must_use]
    pub fn neighbour(&self) -> Option<Neighbour> {
        let swarm = self.swarm.as_ref()?;
        let addr = crate::host_of(&swarm.addr).to_owned();
        Some(Neighbour { node: swarm.certificate.as_ref()?.node, addr })
    }

    /// The mesh, to be changed. It is copied first if history shares it.
    pub(crate) fn mesh_mut(&mut self) -> &mut Mesh {
        Rc::make_mut(&mut self.mesh)
    }

    /// Sets an alarm for the present life of the daemon.
    pub(crate) fn after(&self, cx: &mut dyn NodeContext, us: u64, alarm: Timer) {
        cx.alarm(us, self.boot, alarm);
    }

    /// Handles an alarm that is due, except [`Timer::Tick`], which goes to [`Node::tick`].
    /// `start_us` replaces the drawn time that a daemon takes to start.
    pub fn ring(
        &mut self,
        cx: &mut dyn NodeContext,
        boot: u32,
        alarm: Timer,
        start_us: Option<u64>,
    ) {
        if boot != self.boot {
            return;
        }
        match alarm {
            Timer::Tick => {}
            Timer::Retry { rpc } => self.route_control(cx, rpc, false),
            Timer::Deadline { rpc } => self.deadline(cx, rpc),
            Timer::Swarm(step) => {
                if self.daemon_up() {
                    self.swarm_step(cx, step);
                }
            }
            Timer::PeerLost { peer, since } => self.peer_lost(cx, peer, since),
            Timer::PeerFound { peer } => self.peer_found(cx, peer),
            Timer::DaemonUp => self.begin_daemon(cx, start_us),
        }
    }

    /// The next instant at which engine, agent or leader have something due.
    #[must_use]
    pub fn next_wakeup(&self) -> Option<Timestamp> {
        if !self.powered {
            return None;
        }
        let swarm = self.swarm.as_ref().filter(|swarm| self.engine.is_up() && swarm.runs());
        let agent = swarm.and_then(|swarm| swarm.agent.as_ref()?.next_wakeup());
        let leader = swarm.and_then(|swarm| swarm.manager.as_ref()?.leader.as_ref()?.next_wakeup());
        [self.engine.next_wakeup(), agent, leader].into_iter().flatten().min()
    }

    /// Lets engine, agent and leader do what is due.
    pub fn poll(&mut self, now: Timestamp) {
        if !self.powered {
            return;
        }
        self.engine.poll(now, &mut self.rng);
        if !self.engine.is_up() {
            return;
        }
        let Some(swarm) = self.swarm.as_mut().filter(|swarm| swarm.runs()) else { return };
        if let Some(agent) = &mut swarm.agent {
            agent.poll(&mut self.engine, now, &mut self.rng);
        }
        if let Some(manager) = &mut swarm.manager {
            manager.poll_leader(now, &mut self.rng);
        }
    }

    /// Carries out all that the parts of the node have to do at this instant. Returns the news that
    /// the world must pass on.
    ///
    /// Each part says whether it did something that another part of the machine may have to follow.
    /// Sending a message to another machine does not count.
    ///
    /// # Panics
    /// When the parts never come to rest, which is a bug of theirs.
    pub fn drain(&mut self, cx: &mut dyn NodeContext) -> News {
        let mut news = News::default();
        for _ in 0..MAX_ROUNDS {
            let mut more = self.drain_engine(cx);
            more |= self.drain_agent(cx);
            more |= self.drain_manager(cx);
            more |= self.progress(cx, &mut news);
            more |= self.finish_start(cx, &mut news);
            if !more {
                return news;
            }
        }
        unreachable!("{} never comes to rest", self.config.name);
    }

    fn drain_engine(&mut self, cx: &mut dyn NodeContext) -> bool {
        let now = cx.now();
        let before = self.engine.revision();
        let swarm = self.swarm.as_mut().filter(|swarm| swarm.runs());
        let agent = swarm.and_then(|swarm| swarm.agent.as_mut());
        if let Some(agent) = agent.filter(|_| self.powered && self.engine.is_up()) {
            agent.poll(&mut self.engine, now, &mut self.rng);
        } else if self.engine.is_up() {
            self.engine.refuse_attachments(now, &mut self.rng);
        }
        let changed = self.engine.revision() != before;
        let answers = self.engine.take_answers();
        let effects = self.engine.take_effects();
        let busy = changed || !answers.is_empty() || !effects.is_empty();
        for (call, answer) in answers {
            self.engine_answer(cx, CallId(call), answer);
        }
        for effect in effects {
            self.engine_effect(cx, effect);
        }
        busy
    }

    fn drain_agent(&mut self, cx: &mut dyn NodeContext) -> bool {
        if !self.daemon_up() {
            return false;
        }
        let agent = self.swarm.as_mut().and_then(|swarm| swarm.agent.as_mut());
        let Some(agent) = agent else { return false };
        let messages = agent.take_messages();
        let records = agent.take_endpoint_changes();
        let busy = !records.is_empty();
        for (addr, message) in messages {
            self.agent_speaks(cx, &addr, message);
        }
        if !records.is_empty() {
            self.gossip(cx, records);
        }
        busy
    }

    /// Cuts the power: the disk stays, the memory goes. Returns false if the machine was off.
    pub fn power_off(&mut self, cx: &mut dyn NodeContext) -> bool {
        self.frozen = false;
        if !std::mem::replace(&mut self.powered, false) {
            return false;
        }
        self.engine.power_off();
        self.mesh = Rc::default();
        self.daemon_gone(cx);
        true
    }

    /// Switches the power on, and dockerd starts by itself. Returns false if the machine was on.
    pub fn power_on(&mut self, cx: &mut dyn NodeContext) -> bool {
        if std::mem::replace(&mut self.powered, true) {
            return false;
        }
        self.start_daemon(cx);
        true
    }

    /// Freezes the machine, or lets it go on. Returns whether that is a change.
    pub const fn freeze(&mut self, frozen: bool) -> bool {
        let before = self.frozen;
        self.frozen = frozen;
        before != frozen
    }

    /// Fills the disk, or makes room. Returns whether that is a change.
    pub fn fill_disk(&mut self, full: bool) -> bool {
        self.engine.set_disk_full(full) != full
    }

    /// Makes dockerd read its configuration again, while its containers run on.
    pub fn reload_settings(&mut self) {
        self.engine.reload_settings();
    }

    /// Makes systemd read the daemon's unit again.
    pub fn load_unit(&mut self) {
        self.engine.load_unit();
    }

    /// Starts dockerd, which answers a little later.
    pub fn start_daemon(&mut self, cx: &mut dyn NodeContext) {
        self.boot += 1;
        self.mesh = Rc::default();
        self.starts.last = cx.now();
        self.after(cx, 0, Timer::DaemonUp);
    }

    fn begin_daemon(&mut self, cx: &mut dyn NodeContext, start_us: Option<u64>) {
        if !self.powered || self.engine.is_up() {
            return;
        }
        if self.engine.is_stopping() {
            // systemd starts a daemon only when the previous one has ended.
            self.after(cx, STOPPING_US, Timer::DaemonUp);
            return;
        }
        if let Some(why) = self.engine.start_refusal(self.finds_swarm()) {
            self.starting = false;
            return self.starts.fail(why);
        }
        self.engine.daemon_start(start_us, cx.now(), &mut self.rng);
        self.starting = true;
    }

    /// Starts the daemon's part in a swarm once the engine is up. Returns whether it did.
    fn finish_start(&mut self, cx: &mut dyn NodeContext, news: &mut News) -> bool {
        if !self.starting || !self.daemon_up() {
            return false;
        }
        self.starting = false;
        news.started = true;
        let has_node = self.find_node(cx);
        cx.note(Note::DaemonUp);
        if has_node {
            self.start_node(cx);
            self.wait_for_node(cx);
        }
        true
    }

    /// Keeps dockerd from answering until its node is ready or a timeout has passed (moby
    /// `daemon/cluster/cluster.go`, `Cluster.Start`). In the recordings a daemon that answers is
    /// Ready.
    fn wait_for_node(&mut self, cx: &mut dyn NodeContext) {
        let starts = |n: &SwarmNode| n.agent.is_some() && n.state != LocalNodeState::Error;
        self.opening = self.swarm.as_ref().is_some_and(starts);
        if self.opening {
            self.after(cx, JOIN_TIMEOUT_US, Timer::Swarm(SwarmStep::Open));
        }
    }

    /// `systemctl stop docker`: the node ends before the containers do (moby `cmd/dockerd`,
    /// `Cluster.Cleanup`).
    pub fn stop_daemon(&mut self, cx: &mut dyn NodeContext) {
        let now = cx.now();
        if let Some(agent) = self.swarm.as_mut().and_then(|swarm| swarm.agent.as_mut()) {
            agent.close(&mut self.engine, now, &mut self.rng);
        }
        self.engine.daemon_stop(now, &mut self.rng);
        self.daemon_gone(cx);
    }

    /// `kill -9` of the daemon: the containers' programs live on.
    pub fn kill_daemon(&mut self, cx: &mut dyn NodeContext) {
        self.engine.daemon_kill();
        self.daemon_gone(cx);
    }

    fn daemon_gone(&mut self, cx: &mut dyn NodeContext) {
        self.stop_node(cx);
        self.forget_calls(cx);
    }

    /// Closes the connection of another machine's agent to this manager.
    pub fn hang_up(&mut self, cx: &mut dyn NodeContext, agent: Machine) {
        self.transmit(cx, agent, Wire::AgentGone { agent });
    }

    /// `kill -9` of a container's program.
    pub fn kill_container(&mut self, cx: &mut dyn NodeContext, container: ContainerId) {
        let request =
            Request::ContainerKill { container: container.to_string(), signal: "KILL".into() };
        // No client waits for the answer, so the call gets a number that nobody knows.
        self.engine.handle(cx.number(), request, cx.now(), &mut self.rng);
    }

    /// A machine's files, to change from outside of the lab.
    pub fn files_mut(&mut self) -> &mut FileTree {
        self.engine.files_mut()
    }

    /// The machine below its daemon, for what the kernel's NFS does.
    pub fn kernel_mut(&mut self) -> &mut Engine {
        &mut self.engine
    }

    /// Hands the network's answer to the program of a container that asked.
    pub fn hear_network(&mut self, ticket: u64, answer: NetAnswer, now: Timestamp) {
        self.engine.handle_net(ticket, answer, now, &mut self.rng);
    }

    /// Hands a registry's answer to the engine.
    pub fn hear_registry(&mut self, ticket: u64, reply: FetchReply, now: Timestamp) {
        self.engine.handle_registry(ticket, reply, now, &mut self.rng);
    }

    /// Hands a web request to a container; [`NodeContext::served`] gets the answer.
    pub fn serve_http(
        &mut self,
        ticket: u64,
        container: ContainerId,
        port: u16,
        request: HttpRequest,
        now: Timestamp,
    ) {
        self.engine.serve_http(ticket, container, port, request, now, &mut self.rng);
    }

    /// Whether its daemon runs a node, which takes the messages of other nodes.
    #[must_use]
    pub const fn runs_node(&self) -> bool {
        self.daemon_up() && matches!(&self.swarm, Some(swarm) if swarm.runs())
    }

    /// Whether its daemon takes part in a swarm's gossip.
    #[must_use]
    pub const fn gossips(&self) -> bool {
        self.runs_node() && !self.frozen
    }

    /// Whether this node and another one hear each other's gossip.
    pub(crate) fn hears(&self, cx: &dyn NodeContext, peer: Machine) -> bool {
        self.gossips()
            && cx.reach(peer) == Reach::Daemon
            && !cx.drops_gossip(peer)
            && !self.has_moved_manager(cx, peer)
    }
}
