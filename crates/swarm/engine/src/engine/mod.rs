//! One machine's Docker engine: the local half of the Engine API.
//!
//! The crate's first page has a table of the folders. Beside them stand:
//!
//! | module | what it does |
//! |---|---|
//! | `requests` | which module answers a request |
//! | `streams` | calls that stay open: logs, attach, events, stats |
//! | `disk` | a full disk, and what makes room on it |
//! | `filters` | what `--filter` means for all kinds of objects |
//! | `wording` | what 20.10 and 29 say otherwise |
//! | `swarm` | what the agent needs beyond the API |
//! | `timing`, `steer` | how long things take; what a replay supplies |
//!
//! Requests come in with a number, answers go out with the same number; what takes time is a
//! job in the engine's own queue, run by [`Engine::poll`]. The agent of a swarm asks through the
//! same requests as a person, with numbers of its own ([`AGENT_CALLS`]).
//!
//! **Invariant:** a container's program never runs while the container is not Running.
//!
//! **Left out:** plugins, checkpoints, log drivers other than json-file.

mod build;
mod container;
mod daemon;
mod disk;
mod evidence;
mod filters;
mod image;
mod network;
pub mod nfs;
mod program;
mod requests;
mod steer;
mod streams;
mod swarm;
mod timing;
mod volume;
mod wording;

pub use container::log::log_drivers;
pub use container::store::Bookmark;
pub use daemon::remote_api::ApiListener;
pub use daemon::system::DOCKERD_PID;
pub use network::subnet;
pub use program::processes::MachineProcess;
pub use steer::{HostStep, HostStepKind};
pub use timing::Pace;
pub use volume::contents::VolumeContents;
pub(crate) use wording::SHARED_NAMESPACE;

pub(crate) use container::{Busy, Container, TaskFile};
pub(crate) use network::attach::Attachment;

use crate::registry::Question;
use api::{
    ApiError, ContainerId, ContainerSummary, ErrorKind, Event, Item, Noun, Protocol, Release,
    Request, Response, Timestamp, VolumeResource,
};
use litemap::LiteMap;
use os::files::FileTree;
use os::net::NetRequest;
use sim::{Streams, Use};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Numbers of the agent's calls have this bit set; their answers go to the agent.
pub const AGENT_CALLS: u64 = 1 << 63;

/// Numbers of what programs ask of their own container or daemon have this bit set.
pub const PROGRAM_CALLS: u64 = 1 << 59;

/// The engine's machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MachineFacts {
    /// Host name.
    pub hostname: String,
    /// (interface, IPv4 address without mask), in order.
    pub addresses: Vec<(String, String)>,
    /// Number of CPUs.
    pub cpus: u32,
    /// Bytes of memory.
    pub memory_bytes: u64,
    /// The Docker that is installed.
    pub release: Release,
}

/// An answer to a call.
#[derive(Clone, Debug, PartialEq)]
pub enum EngineAnswer {
    /// One piece of a stream; more follows.
    Item(Item),
    /// The end.
    Done(Result<Response, ApiError>),
}

/// A program of a container that asks the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Asker {
    /// Names the answer.
    pub ticket: u64,
    /// The program's container.
    pub container: ContainerId,
    /// The call of the client that follows the program's output, as `docker exec` does.
    pub follower: Option<u64>,
}

/// A wish of the engine that reaches beyond it.
#[derive(Clone, Debug, PartialEq)]
pub enum EngineEffect {
    /// Ask a registry; answered through [`Engine::handle_registry`].
    Fetch {
        /// Names the answer.
        ticket: u64,
        /// What is asked.
        question: Question,
    },
    /// A program of a container asks the network; answered through [`Engine::handle_net`].
    Net {
        /// The program.
        asker: Asker,
        /// The program's request.
        request: NetRequest,
    },
    /// A program answers a request of [`Engine::serve_http`].
    Served {
        /// The number that came with the request.
        ticket: u64,
        /// The container whose program answers.
        container: ContainerId,
        /// The answer.
        outcome: os::HttpOutcome,
    },
    /// A program asks this machine's daemon; answered through [`Engine::handle_docker`].
    Docker {
        /// Names the answer; it has the bit [`PROGRAM_CALLS`].
        call: u64,
        /// The program's request.
        request: Box<Request>,
    },
    /// Host ports were bound or set free: [`Engine::port_owner`] answers differently now.
    PortsChanged,
}

/// Names a program: a container's main one or one of an exec.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Key {
    /// The main program.
    Main(ContainerId),
    /// One of `docker exec`, or a health probe.
    Exec(String),
}

/// A job that the engine does at a later time.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Job {
    /// The container exists from now on.
    Create(container::create::Create),
    /// A new container waits for the NFS volumes that its image fills.
    Fill { id: ContainerId, call: u64, warnings: Vec<String> },
    /// A program's question about files waits for an NFS server.
    Files(Box<program::files::Question>),
    /// Network and ports of a starting container.
    Connect { id: ContainerId, run: u32, calls: Vec<u64> },
    /// Its program.
    Run { id: ContainerId, run: u32, calls: Vec<u64> },
    /// The grace of a stop is over.
    Grace { id: ContainerId, run: u32 },
    /// A signal from inside for its first process.
    Signal { id: ContainerId, run: u32, number: i32 },
    /// A program's timer.
    Wake { key: Key, wake: u64 },
    /// A container's answer to its own request arrives.
    Served { ticket: u64, outcome: Box<os::HttpOutcome> },
    /// Puts away the remains of an ended program.
    Reap { id: ContainerId, run: u32, code: i32 },
    /// The container goes.
    Remove { id: ContainerId, calls: Vec<u64>, volumes: bool },
    /// The restart policy starts it again.
    Restart { id: ContainerId, run: u32 },
    /// The program of an exec starts.
    Exec { exec: String },
    /// Next health probe.
    Probe { id: ContainerId, run: u32 },
    /// A probe took too long.
    ProbeTimeout { exec: String },
    /// A layer arrived or is unpacked, or a push goes on.
    Pull { pull: u64 },
    /// A build goes on, with the answer that it has waited for.
    Build { number: u64, answer: Option<Box<build::Answer>> },
    /// The container of a build that was given up goes.
    BuildLeft { id: ContainerId },
    /// Next sample of a `stats`.
    Stats { call: u64 },
    /// A swarm's network is there, with its sandbox.
    NetworkMade { id: String },
    /// `events --until` is over.
    EventsEnd { call: u64 },
    /// A change that takes its time.
    Later { call: u64, request: Box<Request> },
    /// dockerd answers from now on.
    DaemonUp,
    /// The removal of a task's container has waited for gossip.
    RemoveLater { call: u64, id: ContainerId },
    /// An agent that has ended still stops a container.
    StopLater { call: u64, id: ContainerId },
    /// The teardown of a swarm's network ends.
    DropNetwork { id: String },
}

/// A machine's engine.
#[derive(Clone, Debug, PartialEq)]
pub struct Engine {
    facts: MachineFacts,
    files: FileTree,
    pace: timing::Pace,
    /// See [`Engine::rank`].
    map_order: Vec<String>,
    containers: container::store::Containers,
    /// Containers in the order they were made, oldest first.
    order: Vec<ContainerId>,
    images: image::store::Images,
    networks: LiteMap<String, network::Network>,
    leases: support::Derived<network::leases::Leases>,
    volumes: LiteMap<String, volume::Volume>,
    execs: LiteMap<String, program::exec::Exec>,
    pulls: LiteMap<u64, image::pull::Pull>,
    builds: LiteMap<u64, build::Build>,
    build_cache: build::cache::Cache,
    streams: LiteMap<u64, streams::Stream>,
    /// Input that came before the program it is for: the call and the bytes.
    early_input: Vec<(u64, Vec<u8>)>,
    events: VecDeque<Event>,
    ingress_ports: BTreeSet<(u16, Protocol)>,
    listeners: network::listeners::Listeners,
    jobs: BTreeMap<(Timestamp, u64), Job>,
    /// Numbers jobs, tickets and programs.
    next: u64,
    next_pid: u32,
    /// The seed of the shell in the last process that was started, if shells have seeds.
    shell_seed: Option<u64>,
    pub(crate) legacy: api::Legacy,
    /// The next port given out where none is named.
    next_port: BTreeMap<Protocol, u16>,
    /// The program behind each ticket, and the program's own number for the question.
    net_tickets: LiteMap<u64, (Key, u64)>,
    registry_tickets: LiteMap<u64, image::talk::Talk>,
    /// Repositories that images came from or went to, the latest last.
    visited: Vec<String>,
    settings: daemon::settings::Settings,
    /// The interface of the default bridge outlasts the daemon, but not the power.
    has_docker0: bool,
    unit: daemon::unit::Unit,
    daemon: daemon::Daemon,
    disk_full: bool,
    nfs: nfs::Nfs,
    /// Somebody here can ask a swarm for places on its networks.
    in_swarm: bool,
    attaching: Vec<network::attach::Attaching>,
    revision: u64,
    answers: Vec<(u64, EngineAnswer)>,
    agent_answers: Vec<(u64, EngineAnswer)>,
    effects: Vec<EngineEffect>,
}

impl Engine {
    /// An engine that has never run anything; its daemon is up.
    #[must_use]
    pub fn new(facts: MachineFacts) -> Self {
        let mut engine = Self {
            files: daemon::system::machine_files(facts.release, &facts.hostname),
            facts,
            pace: timing::Pace::default(),
            shell_seed: None,
            legacy: api::Legacy::default(),
            map_order: Vec::new(),
            containers: container::store::Containers::default(),
            order: Vec::new(),
            images: image::store::Images::default(),
            networks: LiteMap::new(),
            leases: support::Derived::default(),
            volumes: LiteMap::new(),
            execs: LiteMap::new(),
            pulls: LiteMap::new(),
            builds: LiteMap::new(),
            build_cache: build::cache::Cache::default(),
            early_input: Vec::new(),
            streams: LiteMap::new(),
            events: VecDeque::new(),
            ingress_ports: BTreeSet::new(),
            listeners: network::listeners::Listeners::new(),
            jobs: BTreeMap::new(),
            next: 0,
            next_pid: 600,
            next_port: BTreeMap::new(),
            net_tickets: LiteMap::new(),
            registry_tickets: LiteMap::new(),
            visited: Vec::new(),
            settings: daemon::settings::Settings::default(),
            has_docker0: true,
            unit: daemon::unit::Unit::default(),
            daemon: daemon::Daemon::Up,
            disk_full: false,
            nfs: nfs::Nfs::default(),
            in_swarm: false,
            attaching: Vec::new(),
            revision: 0,
            answers: Vec::new(),
            agent_answers: Vec::new(),
            effects: Vec::new(),
        };
        engine.make_default_networks();
        engine
    }

    /// Lets the chance of the shells in containers follow from a seed.
    pub const fn seed_shells(&mut self, seed: Option<u64>) {
        self.shell_seed = seed;
    }

    /// Makes it behave as in the release whose saved work is replayed.
    pub const fn set_legacy(&mut self, legacy: api::Legacy) {
        self.legacy = legacy;
    }

    fn next_shell_seed(&mut self) -> Option<u64> {
        self.shell_seed = self.shell_seed.map(|seed| sim::digest(&seed));
        self.shell_seed
    }

    /// Takes a request. One about the swarm is not for the engine and is refused.
    pub fn handle(&mut self, call: u64, req: Request, now: Timestamp, rng: &mut Streams) {
        if let Some(result) = self.dispatch(call, req, now, rng) {
            self.done(call, result);
        }
    }

    /// Does what is due.
    pub fn poll(&mut self, now: Timestamp, rng: &mut Streams) {
        while let Some(entry) = self.jobs.first_entry() {
            if entry.key().0 > now {
                break;
            }
            let ((at, _), job) = entry.remove_entry();
            // an answer for a build does not know its instant
            let at = if matches!(job, Job::Build { answer: Some(_), .. }) { now } else { at };
            self.run_job(job, at, rng);
        }
    }

    /// When [`Engine::poll`] has something to do.
    #[must_use]
    pub fn next_wakeup(&self) -> Option<Timestamp> {
        self.jobs.keys().next().map(|(at, _)| *at)
    }

    /// Answers since the last call.
    pub fn take_answers(&mut self) -> Vec<(u64, EngineAnswer)> {
        std::mem::take(&mut self.answers)
    }

    /// Answers to the agent's own calls since the last call.
    pub(crate) const fn has_agent_answers(&self) -> bool {
        !self.agent_answers.is_empty()
    }

    pub(crate) fn take_agent_answers(&mut self) -> Vec<(u64, EngineAnswer)> {
        std::mem::take(&mut self.agent_answers)
    }

    /// Effects since the last call.
    pub fn take_effects(&mut self) -> Vec<EngineEffect> {
        std::mem::take(&mut self.effects)
    }

    /// All containers, newest first, as `docker ps -a` rows; their sizes are not counted.
    #[must_use]
    pub fn summaries(&self) -> Vec<ContainerSummary> {
        self.newest_first().map(Container::unsized_summary).collect()
    }

    /// The containers of a task with their states, newest first.
    pub fn containers_of(
        &self,
        task: api::TaskId,
    ) -> impl Iterator<Item = (ContainerId, api::ContainerStatusWord)> {
        let task = task.to_string();
        self.newest_first()
            .filter(move |it| it.config.labels.get("com.docker.swarm.task.id") == Some(&task))
            .map(|it| (it.id, it.state.status))
    }

    /// The ids of all containers, newest first.
    pub fn container_ids(&self) -> impl Iterator<Item = ContainerId> {
        self.order.iter().rev().copied()
    }

    /// One container as a `docker ps -a` row; its size is not counted.
    #[must_use]
    pub fn summary(&self, id: ContainerId) -> Option<ContainerSummary> {
        self.container(id).filter(|it| !it.hidden).map(Container::unsized_summary)
    }

    /// Grows with every change a view could show.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Its networks, those of a swarm among them.
    pub fn networks(&self) -> impl Iterator<Item = &api::NetworkResource> {
        self.networks.values().map(|network| &network.resource)
    }

    /// Its volumes, by name.
    pub fn volumes(&self) -> impl Iterator<Item = &VolumeResource> {
        self.volumes.values().map(|volume| &volume.resource)
    }

    /// The machine's files.
    #[must_use]
    pub fn files(&self) -> &FileTree {
        &self.files
    }

    /// The machine's files, to change.
    pub fn files_mut(&mut self) -> &mut FileTree {
        &mut self.files
    }

    /// The engine's machine.
    #[must_use]
    pub fn facts(&self) -> &MachineFacts {
        &self.facts
    }

    /// The Docker that this engine answers as.
    #[must_use]
    pub const fn release(&self) -> Release {
        self.facts.release
    }

    /// An error of a kind, in this engine's words.
    pub(crate) fn error(&self, status: u16, kind: ErrorKind) -> ApiError {
        ApiError::of(status, kind, self.release())
    }

    /// Ports on which the routing mesh listens on this machine: taken, for containers.
    pub fn set_ingress_ports(&mut self, ports: BTreeSet<(u16, Protocol)>) {
        self.ingress_ports = ports;
    }

    fn newest_first(&self) -> impl Iterator<Item = &Container> {
        self.order.iter().rev().filter_map(|id| self.containers.get(id))
    }

    fn done(&mut self, call: u64, result: Result<Response, ApiError>) {
        self.streams.remove(&call);
        if build::owner(call).is_some() {
            return self.build_answered(call, result);
        }
        let answers =
            if call & AGENT_CALLS == 0 { &mut self.answers } else { &mut self.agent_answers };
        answers.push((call, EngineAnswer::Done(result)));
    }

    fn item(&mut self, call: u64, item: Item) {
        if let Some(number) = build::owner(call) {
            return self.build_item(number, item);
        }
        let answers =
            if call & AGENT_CALLS == 0 { &mut self.answers } else { &mut self.agent_answers };
        answers.push((call, EngineAnswer::Item(item)));
    }

    fn schedule(&mut self, at: Timestamp, job: Job) {
        self.next += 1;
        self.jobs.insert((at, self.next), job);
    }

    fn after(&mut self, now: Timestamp, us: u64, job: Job) {
        self.schedule(Timestamp(now.0.saturating_add(us)), job);
    }

    /// Draws a duration and schedules.
    fn drawn(&mut self, now: Timestamp, range: timing::Range, job: Job, rng: &mut Streams) {
        let us = timing::draw(range, &self.facts.hostname, rng);
        self.after(now, us, job);
    }

    fn ticket(&mut self) -> u64 {
        self.next += 1;
        self.next
    }

    fn changed(&mut self) {
        self.revision += 1;
    }

    /// 64 random hex digits for something that people see and type.
    fn new_id(&self, rng: &mut Streams) -> ContainerId {
        self.hex(Use::Shown, rng)
    }

    /// 64 random hex digits for something that only `inspect` shows.
    fn new_hex(&self, rng: &mut Streams) -> ContainerId {
        self.hex(Use::Hidden, rng)
    }

    fn hex(&self, what: Use, rng: &mut Streams) -> ContainerId {
        let draw = |stream: &mut sim::Stream| {
            let mut bytes = [0; 32];
            stream.fill(&mut bytes);
            ContainerId(bytes)
        };
        let stream = format!("engine/{}/ids", self.facts.hostname);
        rng.name(&stream, what, draw, ToString::to_string)
    }

    fn container(&self, id: ContainerId) -> Option<&Container> {
        self.containers.get(&id)
    }

    fn run_job(&mut self, job: Job, now: Timestamp, rng: &mut Streams) {
        match job {
            Job::Create(create) => self.create_now(create, now, rng),
            Job::Fill { id, call, warnings } => self.fill_shares(id, call, warnings, now),
            Job::Files(question) => self.ask_files_again(*question, now, rng),
            Job::Connect { id, run, calls } => self.connect_now(id, run, calls, now, rng),
            Job::Run { id, run, calls } => self.run_now(id, run, &calls, now, rng),
            Job::NetworkMade { id } => self.network_event(now, &id, "create", None),
            Job::Grace { id, run } => self.grace_over(id, run, now, rng),
            Job::Signal { id, run, number } => {
                if self.is_run(id, run) {
                    self.deliver(id, number, now, rng);
                }
            }
            Job::Wake { key, wake } => self.wake(&key, wake, now, rng),
            Job::Served { ticket, outcome } => self.served_itself(ticket, *outcome, now, rng),
            Job::Reap { id, run, code } => self.reap(id, run, code, now, rng),
            Job::Remove { id, calls, volumes } => self.remove_now(id, &calls, volumes, now),
            Job::Restart { id, run } => self.policy_restart(id, run, now, rng),
            Job::Exec { exec } => self.exec_now(&exec, now, rng),
            Job::Probe { id, run } => self.probe(id, run, now, rng),
            Job::ProbeTimeout { exec } => self.probe_timeout(&exec, now, rng),
            Job::Pull { pull } => self.pull_step(pull, now, rng),
            Job::Build { number, answer } => self.build_turn(number, answer, now, rng),
            Job::BuildLeft { id } => self.build_left(id, now, rng),
            Job::Stats { call } => self.stats_sample(call, now),
            Job::EventsEnd { call } => self.done(call, Ok(Response::Done)),
            Job::Later { call, request } if self.attaches_first(call, &request) => {}
            Job::Later { call, request } => {
                let result = self.change_now(*request, now, rng);
                self.done(call, result);
            }
            Job::StopLater { call, id } => {
                let (container, signal) = (id.to_string(), String::new());
                let request = Request::ContainerStop { container, timeout_s: None, signal };
                self.handle(call, request, now, rng);
            }
            Job::DropNetwork { id } => {
                self.drop_network(&id, now);
            }
            Job::DaemonUp => self.daemon_up(now, rng),
            Job::RemoveLater { call, id } => self.remove_when_ended(call, id, now, rng),
        }
    }
}

/// The engine's word for an unknown container.
fn no_such(reference: &str) -> ApiError {
    ApiError::not_found(Noun::Container, reference)
}
