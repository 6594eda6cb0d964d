//! [`Lab`]: the whole world as one value, and the methods that change it.

use crate::build_view::Looked;
use crate::decision_log::{TraceEvent, TraceLine};
use crate::event::Event;
use crate::request::WebRequest;
use crate::request_trace::Traces;
use crate::{
    Answer, CallId, HttpReply, LabConfig, Machine, MachineConfig, Origin, RequestId, SwarmView,
    View,
};
use api::{Request, Timestamp, VolumeResource};
use engine::Catalog;
use engine::registry::{Pulls, Reference};
use litemap::LiteMap;
use node::{Node, SwarmNode};
use os::FileTree;
use sim::{Net, Queue, Streams, Ticket, Time, Trace};
use std::collections::{BTreeMap, BTreeSet};
use support::{Derived, Rc};

/// The [`support::effort`] of one event.
const EVENT_EFFORT: u64 = 3;

/// Lines that the trace keeps.
const TRACE_LINES: u32 = 4_000;

/// The world. See the crate's page.
#[derive(Clone, Debug, PartialEq)]
pub struct Lab {
    pub(crate) config: LabConfig,
    pub(crate) now: Timestamp,
    pub(crate) queue: Queue<Event>,
    /// Events that wait for a frozen machine.
    pub(crate) held: LiteMap<Machine, Vec<Event>>,
    pub(crate) net: Net,
    /// The closed ports, sorted.
    pub(crate) closed: Vec<(Machine, u16)>,
    /// The machines' own firewalls.
    pub(crate) ufw: LiteMap<Machine, crate::Ufw>,
    /// The connections that those firewalls spare.
    pub(crate) established: BTreeSet<crate::established::Established>,
    /// The ports of each `sshd` that has read its files. Until then it listens on 22.
    pub(crate) sshd_ports: LiteMap<Machine, Vec<u16>>,
    /// The `--data-path-port` of each swarm.
    pub(crate) data_ports: LiteMap<api::ClusterId, u16>,
    /// What a person has fetched from GitHub.
    pub(crate) downloads: Vec<Rc<os::github::Download>>,
    /// The public DNS: names with their addresses.
    pub(crate) domains: BTreeMap<String, String>,
    /// The world's own draws (links, phases); machines have their own.
    pub(crate) rng: Streams,
    /// Every machine; absent while it acts.
    pub(crate) nodes: Vec<Option<Rc<Node>>>,
    /// When each machine wants to be woken.
    pub(crate) wakes: LiteMap<Machine, (Timestamp, Ticket)>,
    pub(crate) catalog: Rc<Catalog>,
    pub(crate) hub_pulls: Pulls,
    pub(crate) registry_off: bool,
    pub(crate) pull_fails: BTreeSet<String>,
    pub(crate) requests: LiteMap<RequestId, WebRequest>,
    pub(crate) traces: Traces,
    pub(crate) next: u64,
    pub(crate) answers: Vec<(CallId, Answer)>,
    pub(crate) replies: Vec<(RequestId, HttpReply)>,
    pub(crate) view: View,
    /// What was seen of the swarm while one of its managers ran; only while none does. It stays
    /// on the map until there is something newer.
    pub(crate) last_swarm: Option<Rc<SwarmView>>,
    /// Every address of every machine.
    by_address: Derived<BTreeMap<String, Machine>>,
    pub(crate) looked: Derived<Looked>,
    pub(crate) trace: Rc<Trace<TraceLine>>,
    /// How long a daemon takes for its start, microseconds, if that is not drawn.
    pub(crate) daemon_start_us: Option<u64>,
    /// States of nodes that files stand for, by the number in them.
    pub(crate) swarm_states: BTreeMap<u64, Rc<SwarmNode>>,
}

impl Lab {
    /// All machines on, in no swarm.
    #[must_use]
    pub fn new(config: LabConfig) -> Self {
        let make = |(k, machine): (u32, &MachineConfig)| {
            Some(Rc::new(config.node(machine.clone(), Machine(k))))
        };
        let nodes = (0..).zip(&config.machines).map(make).collect();
        let mut lab = Self {
            now: Timestamp(0),
            queue: Queue::new(),
            held: LiteMap::new(),
            net: Net::new(),
            closed: Vec::new(),
            ufw: LiteMap::new(),
            established: BTreeSet::new(),
            downloads: Vec::new(),
            data_ports: LiteMap::new(),
            sshd_ports: LiteMap::new(),
            domains: BTreeMap::new(),
            rng: Streams::new(config.seed),
            nodes,
            wakes: LiteMap::new(),
            catalog: Rc::new(Catalog::hub(config.release)),
            hub_pulls: Pulls::default(),
            registry_off: false,
            pull_fails: BTreeSet::new(),
            requests: LiteMap::new(),
            traces: Traces::default(),
            next: 0,
            answers: Vec::new(),
            replies: Vec::new(),
            view: View::default(),
            last_swarm: None,
            by_address: Derived::default(),
            looked: Derived::default(),
            trace: Rc::new(Trace::new(TRACE_LINES)),
            daemon_start_us: None,
            swarm_states: BTreeMap::new(),
            config,
        };
        lab.index_addresses();
        for machine in lab.all() {
            lab.drain(machine);
        }
        lab.refresh_view();
        lab
    }

    /// A cheap copy to try something on. It has the same future, and no record of the past.
    #[must_use]
    pub fn scratch_copy(&self) -> Self {
        Self { trace: Rc::new(Trace::new(0)), traces: Traces::default(), ..self.clone() }
    }

    /// Why each node refuses a pending task, by the store that the view shows.
    #[must_use]
    pub fn refusals(&self, task: &api::Task) -> Vec<(api::NodeId, crate::Refusal)> {
        let freshest = self.view.swarm.as_ref().and_then(|swarm| self.at(swarm.from)?.manager());
        freshest.map(|own| manager::refusals(&own.store, task)).unwrap_or_default()
    }

    /// The present instant.
    #[must_use]
    pub const fn now(&self) -> Timestamp {
        self.now
    }

    /// How it was set up, with the machines added since.
    #[must_use]
    pub const fn config(&self) -> &LabConfig {
        &self.config
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = Machine> + use<> {
        let count = u32::try_from(self.nodes.len()).unwrap_or(u32::MAX);
        (0..count).map(Machine)
    }

    /// Every machine, to be looked at.
    pub fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.nodes.iter().filter_map(Option::as_deref)
    }

    /// Host names in order.
    pub fn machines(&self) -> impl Iterator<Item = (Machine, &str)> {
        (0..).map(Machine).zip(self.config.machines.iter().map(|m| m.name.as_str()))
    }

    /// A machine by host name.
    #[must_use]
    pub fn machine(&self, name: &str) -> Option<Machine> {
        self.machines().find(|(_, n)| *n == name).map(|(m, _)| m)
    }

    /// A machine by host name or any of its addresses.
    #[must_use]
    pub fn resolve(&self, host: &str) -> Option<Machine> {
        self.by_host_name(host).or_else(|| self.machine_at(host))
    }

    /// DNS ignores the case of a name.
    fn by_host_name(&self, host: &str) -> Option<Machine> {
        self.machine(host).or_else(|| self.machine(&host.to_ascii_lowercase()))
    }

    /// A machine by its host name, as far as the asker (a machine, or somebody outside) knows it.
    pub(crate) fn known_by(&self, from: Option<Machine>, host: &str) -> Option<Machine> {
        self.by_host_name(host).filter(|m| !self.config.nameless || Some(*m) == from)
    }

    /// The machine that a name or an address leads to, asked from one of them or from outside:
    /// only eth0 is routed between machines.
    #[must_use]
    pub fn route(&self, from: Option<Machine>, host: &str) -> Option<Machine> {
        let is_main = |m: Machine| self.config_of(m).is_some_and(|m| m.ip == host);
        let found = || self.machine_at(host).filter(|m| Some(*m) == from || is_main(*m));
        self.known_by(from, host).or_else(found)
    }

    /// A machine by one of its addresses.
    pub(crate) fn machine_at(&self, ip: &str) -> Option<Machine> {
        self.by_address.get(ip).copied()
    }

    fn index_addresses(&mut self) {
        for (machine, config) in (0..).map(Machine).zip(&self.config.machines) {
            let more = config.extra_ips.iter().map(|(_, ip)| ip);
            for ip in std::iter::once(&config.ip).chain(more) {
                let owner = *self.by_address.entry(ip.clone()).or_insert(machine);
                assert!(owner == machine, "two machines have the address {ip}");
            }
        }
    }

    /// One more machine, with the next free address, on and in no swarm. Its index.
    pub fn add_machine(&mut self, name: &str) -> Machine {
        let k = u32::try_from(self.config.machines.len()).unwrap_or(u32::MAX);
        let mut config = MachineConfig::numbered(name, k);
        if self.config.machines.first().is_some_and(|first| first.extra_ips.is_empty()) {
            config.extra_ips.clear();
        }
        self.config.machines.push(config.clone());
        let machine = Machine(k);
        self.nodes.push(Some(Rc::new(self.config.node(config, machine))));
        self.index_addresses();
        self.looked.touch_all();
        self.drain(machine);
        self.refresh_view();
        machine
    }

    /// dockerd answers on the machine's socket. Right after a start it runs and does not yet: it
    /// waits for its node to be ready.
    #[must_use]
    pub fn answers(&self, machine: Machine) -> bool {
        self.at(machine).is_some_and(Node::answers)
    }

    pub(crate) fn config_of(&self, machine: Machine) -> Option<&MachineConfig> {
        self.config.machines.get(machine.0 as usize)
    }

    /// A machine, to be looked at.
    #[must_use]
    pub fn at(&self, machine: Machine) -> Option<&Node> {
        self.nodes.get(machine.0 as usize)?.as_deref()
    }

    pub(crate) fn number(&mut self) -> u64 {
        self.next += 1;
        self.next
    }

    pub(crate) fn schedule(&mut self, at: Timestamp, event: Event) -> sim::Ticket {
        self.queue.schedule(Time(at.0), event)
    }

    pub(crate) fn after(&mut self, us: u64, event: Event) -> sim::Ticket {
        self.schedule(Timestamp(self.now.0 + us), event)
    }

    /// Asks a machine's daemon. Answers come through [`Self::take_answers`].
    pub fn call(&mut self, machine: Machine, request: Request) -> CallId {
        let id = CallId(self.number());
        if self.answers(machine) {
            self.act(machine, |node, cx| node.call(cx, id, request));
            self.drain(machine);
            self.refresh_view();
        } else {
            self.answers.push((id, Answer::NoDaemon));
        }
        id
    }

    /// The machine whose daemon works on a call.
    fn asked(&self, call: CallId) -> Option<Machine> {
        self.all().find(|machine| self.at(*machine).is_some_and(|node| node.has_call(call)))
    }

    /// Bytes into an attached stream.
    pub fn send(&mut self, call: CallId, bytes: Vec<u8>) {
        let Some(machine) = self.asked(call) else { return };
        self.act(machine, |node, cx| node.send_input(call, bytes, cx.lab.now));
        self.drain(machine);
        self.refresh_view();
    }

    /// No further interest in a call: nothing more comes for it.
    pub fn cancel(&mut self, call: CallId) {
        self.answers.retain(|(id, _)| *id != call);
        let Some(machine) = self.asked(call) else { return };
        self.act(machine, |node, cx| node.cancel(call, cx.lab.now));
        self.drain(machine);
        self.refresh_view();
    }

    /// Whether [`Self::take_answers`] or [`Self::take_replies`] has something.
    #[must_use]
    pub fn has_news(&self) -> bool {
        !self.answers.is_empty() || !self.replies.is_empty()
    }

    /// Answers since the last call, in order.
    pub fn take_answers(&mut self) -> Vec<(CallId, Answer)> {
        std::mem::take(&mut self.answers)
    }

    /// A web request to `host` (a machine's name or address, `localhost`).
    pub fn request(&mut self, from: Origin, host: &str, port: u16, path: &str) -> RequestId {
        self.request_with(from, host, port, os::HttpRequest::get(host, port, path))
    }

    /// The same with a method, headers and a body of the caller's choice.
    pub fn request_with(
        &mut self,
        from: Origin,
        host: &str,
        port: u16,
        http: os::HttpRequest,
    ) -> RequestId {
        let id = RequestId(self.number());
        self.begin_request(id, (from, crate::request::ReplyTo::Lab), host, port, http);
        self.refresh_view();
        id
    }

    /// Only opens a connection, as `nc -z` does. The program behind the port sees no request.
    pub fn probe_port(&mut self, from: Origin, host: &str, port: u16) -> RequestId {
        let id = self.request(from, host, port, "/");
        if let Some(request) = self.requests.get_mut(&id) {
            request.connect_only = true;
        }
        id
    }

    /// Whether a request's time limit is over while a server that accepted it stays silent.
    #[must_use]
    pub fn timed_out_after_connecting(&self, id: RequestId) -> bool {
        let Some(request) = self.requests.get(&id) else { return false };
        request.is_connected && request.gives_up_at().is_some_and(|at| at <= self.now)
    }

    /// Replies to web requests since the last call.
    pub fn take_replies(&mut self) -> Vec<(RequestId, HttpReply)> {
        std::mem::take(&mut self.replies)
    }

    /// Processes exactly one event due at or before `until` (true), else moves the clock to
    /// `until` (false).
    pub fn step(&mut self, until: Timestamp) -> bool {
        match self.queue.pop_due(Time(until.0)) {
            Some((at, event)) => {
                self.now = self.now.max(Timestamp(at.0));
                support::effort::spend(EVENT_EFFORT);
                self.handle(event);
                self.refresh_view();
                true
            }
            None => {
                self.now = self.now.max(until);
                self.view.now = self.now;
                false
            }
        }
    }

    /// Lets time pass until `until`, with everything that happens on the way.
    pub fn run_until(&mut self, until: Timestamp) {
        while self.step(until) {}
    }

    /// When the next event is due.
    #[must_use]
    pub fn next_event(&self) -> Option<Timestamp> {
        self.queue.next_time().map(|t| Timestamp(t.0))
    }

    /// The world as it may be seen.
    #[must_use]
    pub const fn view(&self) -> &View {
        &self.view
    }

    /// Grows whenever a machine looks different, and not only its raft: to compare around a step.
    #[must_use]
    pub fn machine_changes(&self) -> u64 {
        self.looked.changes
    }

    /// Decisions and events, newest last.
    #[must_use]
    pub fn trace(&self) -> &Trace<TraceLine> {
        &self.trace
    }

    pub(crate) fn note(&mut self, machine: Option<Machine>, what: TraceEvent) {
        Rc::make_mut(&mut self.trace).push(Time(self.now.0), TraceLine { machine, what });
    }

    /// A machine's volumes, by name.
    pub fn volumes(&self, machine: Machine) -> impl Iterator<Item = &VolumeResource> {
        self.at(machine).into_iter().flat_map(|node| node.engine().volumes())
    }

    /// A machine's files.
    #[must_use]
    pub fn files(&self, machine: Machine) -> Option<&FileTree> {
        self.at(machine).map(|node| node.engine().files())
    }

    /// Answers a program's question about the files of its machine.
    pub fn serve_files(&mut self, machine: Machine, ask: &os::FileAsk) -> Option<os::FileAnswer> {
        self.serve_files_as(machine, ask, &os::users::User::root(), self.now())
    }

    /// Like [`Self::serve_files`], for a user's program, whose clock may show another time.
    pub fn serve_files_as(
        &mut self,
        machine: Machine,
        ask: &os::FileAsk,
        user: &os::users::User,
        now: Timestamp,
    ) -> Option<os::FileAnswer> {
        let kept = self.swarm_states.len();
        let answer = self.act(machine, |node, cx| node.serve_files(cx, ask, user, now));
        if self.swarm_states.len() > kept {
            self.forget_swarm_states();
        }
        answer
    }

    /// States that no file names any more can never come back.
    fn forget_swarm_states(&mut self) {
        let nodes = self.all().filter_map(|machine| self.at(machine));
        let named: BTreeSet<u64> = nodes.flat_map(Node::named_states).collect();
        self.swarm_states.retain(|number, _| named.contains(number));
    }

    /// A machine's files, to change from outside of the lab.
    pub fn files_mut(&mut self, machine: Machine) -> Option<&mut FileTree> {
        self.looked.touch(machine);
        let node = self.nodes.get_mut(machine.0 as usize)?.as_mut()?;
        Some(Rc::make_mut(node).files_mut())
    }

    /// How long a daemon takes from its start until it has its containers in order; `None`: drawn.
    pub const fn set_daemon_start_us(&mut self, us: Option<u64>) {
        self.daemon_start_us = us;
    }

    /// From now on images come from another registry.
    pub fn set_registry(&mut self, catalog: Catalog) {
        self.catalog = Rc::new(catalog);
    }

    /// How long the registry takes for each layer.
    pub fn set_layer_us(&mut self, us: u64) {
        Rc::make_mut(&mut self.catalog).set_layer_us(us);
    }

    /// The image that a pull finds, to be read and not stored in a lab.
    #[must_use]
    pub fn image(&self, reference: &Reference) -> Option<Rc<engine::registry::ImageData>> {
        let reply = self.catalog.peek(&reference.clone().with_default_tag());
        if let engine::FetchReply::Found { image, .. } = reply { Some(image) } else { None }
    }

    /// Whether a pull of that image finds one.
    #[must_use]
    pub fn has_image(&self, reference: &Reference) -> bool {
        self.image(reference).is_some()
    }

    /// What the lab cannot judge of a public image's use.
    #[must_use]
    pub fn unchecked(&self, reference: &Reference, usage: &crate::Usage) -> Vec<api::Words> {
        let Some(image) = self.image(reference) else { return Vec::new() };
        // A bare `nginx` is a first command, which must not wait for the rows.
        let origin =
            image.origin.iter().filter(|it| it.is_stand_in || *usage != Default::default());
        origin.flat_map(|it| it.unchecked(usage, &image.files, &image.config.env)).collect()
    }

    /// Puts an image there at once, as if the machine had always had it.
    pub fn preload(&mut self, machine: Machine, image: &str) {
        let Ok(reference) = Reference::parse(image) else { return };
        let reference = reference.with_default_tag();
        if let engine::FetchReply::Found { image, .. } = self.catalog.fetch(&reference) {
            self.act(machine, |node, _| node.preload(image, &reference));
        }
    }
}
