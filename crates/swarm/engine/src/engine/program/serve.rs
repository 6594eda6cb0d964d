//! Programs and the network: their questions go out, requests come in and are answered.

use crate::engine::{Asker, Engine, EngineEffect, Job, Key, PROGRAM_CALLS};
use api::{ApiError, ContainerId, ContainerStatusWord, Request, Response, Timestamp};
use apps::Input;
use apps::routing::Routing;
use os::net::{HttpOutcome, HttpRequest, LOOPBACK_V6, NetAnswer, NetRequest};
use sim::Streams;

/// The connections that a paused server keeps waiting: the `listen` backlog of nginx and Node.js.
const MAX_BACKLOG: usize = 511;

const LOOPBACK: &str = "127.0.0.1";

/// How many hosts a container remembers. A proxy meets new addresses for as long as it runs.
const MAX_SOUGHT: usize = 8;

impl Engine {
    /// The first few other hosts that a container's programs have turned to, by name or address.
    #[must_use]
    pub fn sought_by(&self, id: ContainerId) -> &[String] {
        self.containers.get(&id).map_or(&[], |it| &it.sought)
    }

    /// The name of its own, and the port, at which a container's main program last found nobody.
    #[must_use]
    pub fn refused_at_home(&self, id: ContainerId) -> Option<&(String, u16)> {
        self.containers.get(&id)?.refused_at_home.as_ref()
    }

    fn note_sought(&mut self, id: ContainerId, request: &NetRequest) {
        let (NetRequest::Dns { name: host }
        | NetRequest::Ping { host }
        | NetRequest::Connect { host, .. }
        | NetRequest::Http { host, .. }) = request
        else {
            return;
        };
        let known = self.sought_by(id);
        if known.len() < MAX_SOUGHT
            && !known.contains(host)
            && let Some(container) = self.containers.get_mut(&id)
        {
            container.sought.push(host.clone());
        }
    }

    /// Keeps a program's question under a number of the engine.
    fn note_question(&mut self, key: &Key, number: u64) -> u64 {
        let ticket = self.ticket();
        self.net_tickets.insert(ticket, (key.clone(), number));
        ticket
    }

    /// Answers questions about the container itself and passes the others on.
    pub(super) fn ask_net(
        &mut self,
        key: &Key,
        number: u64,
        mut request: NetRequest,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Option<NetAnswer> {
        let container = self.container_of(key)?;
        if let NetRequest::Http { host, port, .. } = &mut request
            && host == LOOPBACK_V6
        {
            let server = self.listener(container, *port).and_then(|key| self.process_mut(&key));
            match server.map(|it| it.app.listens_on_ipv6(*port)) {
                Some(true) => LOOPBACK.clone_into(host),
                None if self.shares_host(container) => LOOPBACK.clone_into(host),
                Some(false) | None => return Some(NetAnswer::Refused { addr: host.clone() }),
            }
        }
        let own = match &request {
            NetRequest::Ping { host } => self.own_address(container, host),
            NetRequest::Connect { host, .. } | NetRequest::Http { host, .. } => self
                .own_address(container, host)
                .filter(|address| self.ingress_towards(container, address).is_none()),
            NetRequest::Dns { .. }
            | NetRequest::DnsAt { .. }
            | NetRequest::Reverse { .. }
            | NetRequest::FromOutside { .. } => None,
        };
        match (own, request) {
            (Some(addr), NetRequest::Http { request, .. }) if request.is_datagram() => {
                Some(NetAnswer::Reached { addr, name: None, took_us: 60 })
            }
            (
                Some(addr),
                NetRequest::Connect { host, port, .. } | NetRequest::Http { host, port, .. },
            ) if !self.listens(container, port) => {
                if let (Key::Main(_), Some(own)) = (key, self.containers.get_mut(&container)) {
                    own.refused_at_home = Some((host, port));
                }
                Some(NetAnswer::Refused { addr })
            }
            (Some(addr), NetRequest::Http { port, request, .. }) => {
                let ticket = self.note_question(key, number) | PROGRAM_CALLS;
                let request = HttpRequest { from: addr.clone(), to: addr, ..request };
                self.serve_http(ticket, container, port, request, now, rng);
                None
            }
            (Some(addr), _) => Some(NetAnswer::Reached { addr, name: None, took_us: 60 }),
            (None, request) => {
                self.note_sought(container, &request);
                let ticket = self.note_question(key, number);
                let asker = Asker { ticket, container, follower: self.follower(key) };
                self.effects.push(EngineEffect::Net { asker, request });
                None
            }
        }
    }

    /// See [`Asker::follower`]. What a server asks by itself is background, whoever reads its log.
    fn follower(&self, key: &Key) -> Option<u64> {
        match key {
            Key::Exec(exec) => self.execs.get(exec)?.call,
            Key::Main(id) => {
                self.attached_to(*id).pop().filter(|_| self.listened_ports(*id).is_empty())
            }
        }
    }

    /// The ports on which a container's main program listens.
    #[must_use]
    pub fn listened_ports(&self, id: ContainerId) -> Vec<u16> {
        let process = self.containers.get(&id).and_then(|container| container.process.as_ref());
        process.map(|process| process.app.ports()).unwrap_or_default()
    }

    /// The rules by which a container's main program passes requests on.
    #[must_use]
    pub fn routings(&self, id: ContainerId) -> Vec<Routing> {
        let process = self.containers.get(&id).and_then(|container| container.process.as_ref());
        process.map(|process| process.app.routings()).unwrap_or_default()
    }

    /// The one of those rules that takes a request.
    #[must_use]
    pub fn routing(&self, id: ContainerId, port: u16, request: &HttpRequest) -> Option<Routing> {
        self.containers.get(&id)?.process.as_ref()?.app.routing(port, request)
    }

    /// The address, if a host is the container itself. One on the machine's network has none.
    fn own_address(&self, id: ContainerId, host: &str) -> Option<String> {
        let container = self.network_owner(id).filter(|_| !self.shares_host(id))?;
        if matches!(host, "localhost" | "0.0.0.0") {
            return Some(LOOPBACK.to_owned());
        }
        let own = container.endpoints.values().any(|endpoint| endpoint.ip_address == host);
        (own || host.starts_with("127.")).then(|| host.to_owned())
    }

    /// The network's answer to a [`EngineEffect::Net`].
    pub fn handle_net(
        &mut self,
        ticket: u64,
        answer: NetAnswer,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        if let Some((key, number)) = self.net_tickets.remove(&ticket) {
            self.resume(&key, Input::Net(number, answer), now, rng);
        }
    }

    /// Gives a note of the lab to the program that waits for the answer to a [`EngineEffect::Net`].
    pub fn note_to_asker(&mut self, ticket: u64, note: api::Note, now: Timestamp) {
        if let Some((key, _)) = self.net_tickets.get(&ticket).cloned() {
            self.note(&key, note, now);
        }
    }

    pub(super) fn ask_docker(&mut self, key: &Key, number: u64, request: Box<Request>) {
        let call = self.note_question(key, number) | PROGRAM_CALLS;
        self.effects.push(EngineEffect::Docker { call, request });
    }

    /// The error of a program whose user may not write to the daemon's socket that it has mounted.
    pub(super) fn socket_refusal(&self, key: &Key) -> Option<ApiError> {
        let container = self.container(self.container_of(key)?)?;
        let socket = container.mounts.iter().find(|it| it.source.ends_with("/docker.sock"))?;
        let (files, config) = (&container.image.files, &container.config);
        let mut user = os::users::User::of_container(files, &config.user);
        let added = config.host.group_add.iter().filter_map(|it| os::users::group_id(files, it));
        user.groups.extend(added);
        let why = "permission denied while trying to connect to the Docker daemon socket";
        let is_denied = !user.may_write(&self.files.stat(&socket.source).ok()?);
        is_denied.then(|| ApiError::new(500, format!("{why} at unix://{}", socket.destination)))
    }

    /// The daemon's answer to a [`EngineEffect::Docker`].
    pub fn handle_docker(
        &mut self,
        call: u64,
        answer: Result<Response, ApiError>,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        if let Some((key, number)) = self.net_tickets.remove(&(call & !PROGRAM_CALLS)) {
            self.resume(&key, Input::Docker(number, Box::new(answer)), now, rng);
        }
    }

    /// A request reaches a container's own port. [`EngineEffect::Served`] brings the answer, if
    /// there ever is one.
    pub fn serve_http(
        &mut self,
        ticket: u64,
        container: ContainerId,
        port: u16,
        request: HttpRequest,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let hangs = self.silent_server_of(container).is_some();
        let key = self.listener(container, port);
        let server = key.as_ref().and_then(|key| self.container_of(key));
        let Some((key, found)) = key.zip(server.and_then(|id| self.containers.get_mut(&id))) else {
            return self.reply(&Key::Main(container), ticket, HttpOutcome::Refused, now);
        };
        if found.state.status == ContainerStatusWord::Paused {
            if let Some(process) = self.process_mut(&key) {
                process.backlog.push((ticket, port, request));
                process.backlog.truncate(MAX_BACKLOG);
            }
        } else if !hangs {
            found.requests_served += 1;
            self.resume(&key, Input::Request(ticket, port, request), now, rng);
        }
    }

    /// Serves the requests that came while a container was paused.
    pub(in crate::engine) fn serve_backlog(
        &mut self,
        id: ContainerId,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        for key in self.programs_of(id) {
            let backlog =
                self.process_mut(&key).map(|process| std::mem::take(&mut process.backlog));
            for (ticket, port, request) in backlog.unwrap_or_default() {
                self.serve_http(ticket, id, port, request, now, rng);
            }
        }
    }

    /// A program's answer to a request.
    pub(in crate::engine) fn reply(
        &mut self,
        key: &Key,
        ticket: u64,
        outcome: HttpOutcome,
        now: Timestamp,
    ) {
        if ticket & PROGRAM_CALLS != 0 {
            let us = if let HttpOutcome::Answer { after_us, .. } = outcome { after_us } else { 1 };
            self.after(now, us, Job::Served { ticket, outcome: Box::new(outcome) });
        } else if let Some(container) = self.container_of(key) {
            self.effects.push(EngineEffect::Served { ticket, container, outcome });
        }
    }

    /// A program hears the answer of its own container.
    pub(in crate::engine) fn served_itself(
        &mut self,
        ticket: u64,
        outcome: HttpOutcome,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let addr = LOOPBACK.to_owned();
        let answer = match outcome {
            HttpOutcome::Answer { response, after_us } => {
                NetAnswer::Http { addr, response, took_us: after_us }
            }
            HttpOutcome::Refused => NetAnswer::Refused { addr },
            HttpOutcome::NoAnswer => NetAnswer::NoAnswer { addr },
            HttpOutcome::EmptyReply => NetAnswer::EmptyReply { addr },
        };
        self.handle_net(ticket & !PROGRAM_CALLS, answer, now, rng);
    }

    /// The program that listens on a port of a container, which others may share.
    fn listener(&self, id: ContainerId, port: u16) -> Option<Key> {
        self.sharing_ports(id).find_map(|container| self.own_listener(container.id, port))
    }

    fn own_listener(&self, id: ContainerId, port: u16) -> Option<Key> {
        let listens = |process: &crate::engine::container::Process| process.app.listens(port);
        if listens(self.containers.get(&id)?.process.as_ref()?) {
            return Some(Key::Main(id));
        }
        let mut execs = self.execs.iter().filter(|(_, exec)| exec.container == id);
        let found = execs.find(|(_, exec)| exec.process.as_ref().is_some_and(listens));
        found.map(|(name, _)| Key::Exec(name.clone()))
    }

    /// The ports on which containers listen in the machine's own network.
    pub fn host_network_ports(&self) -> impl Iterator<Item = u16> {
        let sharing = self.containers.values().filter(|it| self.shares_host(it.id));
        sharing.filter_map(|it| it.process.as_ref()).flat_map(|process| process.app.ports())
    }

    /// Whether the program on a container's port takes no connections from elsewhere.
    #[must_use]
    pub fn is_loopback_only(&self, container: ContainerId, port: u16) -> bool {
        let process = self.listener(container, port).and_then(|key| match key {
            Key::Main(id) => self.containers.get(&id)?.process.as_ref(),
            Key::Exec(exec) => self.execs.get(&exec)?.process.as_ref(),
        });
        process.is_some_and(|process| process.app.is_loopback_only(port))
    }

    /// Whether a program of the container listens on that port of the container.
    #[must_use]
    pub fn listens(&self, container: ContainerId, port: u16) -> bool {
        self.listener(container, port).is_some()
    }
}
