//! Programs in containers: resumed, and their steps carried out.

pub(super) mod exec;
pub(super) mod files;
mod kernel_files;
mod lock;
pub(super) mod processes;
mod serve;
mod top;

use super::{Engine, Job, Key};
use api::{ApiError, ContainerId, ContainerStatusWord, Item, Response, Timestamp};
use apps::{Input, Step};
use os::Errno;
use sim::Streams;
use std::collections::VecDeque;

/// A program that needs more memory than it may have reaches its limit after so long.
const FILLS_MEMORY_US: u64 = 800_000;

/// The ports that a program listens on.
fn listeners(app: &apps::App) -> impl Iterator<Item = sh::Listener> {
    let name = app.command_lines().into_iter().next().unwrap_or_default();
    let name = name.split([' ', ':']).next().unwrap_or_default().to_owned();
    let listener = move |port| sh::Listener {
        port,
        udp: false,
        address: app.is_loopback_only(port).then(|| "127.0.0.1".to_owned()),
        program: (1, name.clone()),
    };
    app.ports().into_iter().map(listener)
}

impl Engine {
    pub(super) fn process_mut(&mut self, key: &Key) -> Option<&mut super::container::Process> {
        self.slot_of(key)?.as_mut()
    }

    fn slot_of(&mut self, key: &Key) -> Option<&mut Option<super::container::Process>> {
        Some(match key {
            Key::Main(id) => &mut self.containers.get_mut(id)?.process,
            Key::Exec(exec) => &mut self.execs.get_mut(exec)?.process,
        })
    }

    pub(super) fn container_of(&self, key: &Key) -> Option<ContainerId> {
        match key {
            Key::Main(id) => Some(*id),
            Key::Exec(exec) => self.execs.get(exec).map(|exec| exec.container),
        }
    }

    /// Resumes a program and does what it wants.
    pub(super) fn resume(&mut self, key: &Key, input: Input, now: Timestamp, rng: &mut Streams) {
        let start_up = if let Key::Main(id) = key { self.start_up_of(*id, &input) } else { None };
        let steps = self.steps_of(key, input, now);
        self.carry_out(key, steps, now, rng);
        if let Some(start_up) = start_up {
            self.follow_start_up(start_up);
        }
    }

    /// Resumes a program in its container's files.
    fn steps_of(&mut self, key: &Key, input: Input, now: Timestamp) -> Vec<Step> {
        let Some(id) = self.container_of(key) else { return Vec::new() };
        let Some(mut process) = self.slot_of(key).and_then(Option::take) else { return Vec::new() };
        let shares_ports =
            self.shares_host(id) || self.container(id).is_some_and(|own| own.joined.is_some());
        let was_running = shares_ports && !matches!(input, Input::Start);
        let held = if was_running { process.app.ports() } else { Vec::new() };
        let mut steps = Vec::new();
        let _refused = self.change_view(id, |files| steps = process.app.resume(now, input, files));
        if shares_ports {
            let mut opened = process.app.ports().into_iter().filter(|port| !held.contains(port));
            if let Some(port) = opened.find(|port| self.is_taken_beside(id, *port)) {
                steps.insert(0, Step::Note(api::note!("note.port.taken", port)));
            }
        }
        if let Key::Main(_) = key {
            self.check_memory(id, &process.app, now);
        }
        if let Some(slot) = self.slot_of(key) {
            *slot = Some(process);
        }
        steps
    }

    /// Lets the kernel kill a program that needs more memory than its container may have.
    fn check_memory(&mut self, id: ContainerId, app: &apps::App, now: Timestamp) {
        let is_short = |container: &&super::Container| {
            let limit = container.config.host.memory_bytes;
            limit > 0 && i64::from(app.megabytes()) << 20 > limit && !container.state.oom_killed
        };
        let Some(run) = self.containers.get(&id).filter(is_short).map(|it| it.run) else { return };
        if let Some(container) = self.containers.get_mut(&id) {
            container.state.oom_killed = true;
        }
        self.after(now, FILLS_MEMORY_US, Job::Signal { id, run, number: 9 });
    }

    /// Does what a program wants, in its order. What is answered at once resumes it in turn.
    pub(super) fn carry_out(
        &mut self,
        key: &Key,
        steps: Vec<Step>,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let mut queue = VecDeque::from(steps);
        while let Some(step) = queue.pop_front() {
            let answer = match step {
                Step::Out(bytes) => {
                    self.output(key, false, &bytes, now);
                    None
                }
                Step::Err(bytes) => {
                    self.output(key, true, &bytes, now);
                    None
                }
                Step::Note(note) => {
                    self.note(key, note, now);
                    None
                }
                Step::Sleep(us) => {
                    self.next += 1;
                    let wake = self.next;
                    if let Some(process) = self.process_mut(key) {
                        process.wake = wake;
                        self.after(now, us, Job::Wake { key: key.clone(), wake });
                    }
                    None
                }
                Step::Net(number, request) => self
                    .ask_net(key, number, request, now, rng)
                    .map(|answer| Input::Net(number, answer)),
                Step::File(number, ask, user) => self.ask_files(key, number, (ask, user), now),
                Step::Facts(number) => {
                    Some(Input::Facts(number, Box::new(self.facts_of(key, now))))
                }
                Step::Signal(number) => {
                    // whoever sends it has a moment to go on
                    if let Some(id) = self.container_of(key)
                        && let Some(run) = self.containers.get(&id).map(|c| c.run)
                    {
                        self.after(now, 20_000, Job::Signal { id, run, number });
                    }
                    None
                }
                Step::Docker(number, ..) if let Some(error) = self.socket_refusal(key) => {
                    Some(Input::Docker(number, Box::new(Err(error))))
                }
                Step::Docker(number, spoken, request) => match self.api_refusal(spoken) {
                    Some(error) => {
                        if let Some(container) =
                            self.container_of(key).and_then(|id| self.containers.get_mut(&id))
                        {
                            container.refused_api = spoken;
                        }
                        Some(Input::Docker(number, Box::new(Err(error))))
                    }
                    None => {
                        self.ask_docker(key, number, request);
                        None
                    }
                },
                Step::Reply(ticket, outcome) => {
                    self.reply(key, ticket, outcome, now);
                    None
                }
                Step::Detach => return self.program_ended(key, 0, now, rng),
                Step::Exit(code) => return self.program_ended(key, code, now, rng),
            };
            if let Some(input) = answer {
                queue.extend(self.steps_of(key, input, now));
            }
        }
    }

    /// The container as its own program sees it.
    fn facts_of(&self, key: &Key, now: Timestamp) -> sh::Facts {
        let container = self.container_of(key).and_then(|id| self.containers.get(&id));
        let Some(container) = container else {
            return sh::Facts::default();
        };
        let mut processes = Vec::new();
        if let Some(process) = &container.process {
            for (pid, line) in (1..).zip(process.app.command_lines()) {
                let user = process.app.place().user.split(':').next().unwrap_or_default();
                processes.push((pid, user.to_owned(), line));
            }
        }
        for (pid, exec) in (30..).zip(self.execs.values().filter(|e| e.container == container.id)) {
            processes.push((pid, "root".to_owned(), exec.config.cmd.join(" ")));
        }
        let networked = self.network_owner(container.id).unwrap_or(container);
        let interfaces = self.interfaces_of(networked);
        let on_bridge =
            self.gateway_of(networked.id).map(|(own, _)| format!("{}/", own.ip_address));
        let bridge = interfaces
            .iter()
            .find(|it| on_bridge.as_ref().is_some_and(|own| it.cidr.starts_with(own)));
        let bridge = bridge.map(|interface| interface.name.clone()).unwrap_or_default();
        let leads_out = networked.endpoints.values().find(|e| !e.gateway.is_empty());
        let gateway = match leads_out {
            Some(own) => Some((own.gateway.clone(), "eth0".to_owned())),
            None => self.gateway_of(networked.id).map(|(_, gateway)| (gateway, bridge)),
        };
        let servers = self.sharing_ports(container.id).filter_map(|c| c.process.as_ref());
        sh::Facts {
            hostname: container.config.hostname.clone(),
            own_address: self.address_of_hostname(container),
            interfaces,
            default_route: gateway,
            uptime_us: now.0,
            processes,
            memory: (self.facts.memory_bytes, self.facts.memory_bytes / 8),
            cpus: self.facts.cpus,
            listening: servers.flat_map(|p| listeners(&p.app)).collect(),
        }
    }

    fn address_of_hostname(&self, container: &super::Container) -> Option<String> {
        if self.shares_host(container.id) {
            return self.facts.addresses.first().map(|(_, address)| address.clone());
        }
        self.in_hosts_file(container.id, &container.config.hostname)
    }

    /// `lo`, then one for each network. Engine 28 attaches the ingress network first, and
    /// `docker_gwbridge` right after the first network. 20.10 has no fixed order.
    fn interfaces_of(&self, container: &super::Container) -> Vec<sh::Interface> {
        let mut all = vec![sh::Interface {
            name: "lo".to_owned(),
            index: 1,
            cidr: "127.0.0.1/8".to_owned(),
            broadcast: String::new(),
            mac: "00:00:00:00:00:00".to_owned(),
            up: true,
            mtu: 65_536,
        }];
        let mut own =
            Vec::from_iter(container.endpoints.iter().filter(|(_, it)| !it.ip_address.is_empty()));
        let is_ordered = self.release() >= api::Release::V29;
        if is_ordered {
            own.sort_by_key(|(network, _)| container.ingress.as_ref() != Some(*network));
        }
        let mut endpoints = Vec::from_iter(own.into_iter().map(|(_, endpoint)| &**endpoint));
        if let Some((bridge, _)) = self.gateway_of(container.id) {
            let place = if is_ordered { endpoints.len().min(1) } else { endpoints.len() };
            endpoints.insert(place, bridge);
        }
        for (k, endpoint) in (0_u32..).zip(endpoints) {
            let (ip, bits) = (&endpoint.ip_address, endpoint.ip_prefix_len);
            let network = self.networks.get(&endpoint.network_id);
            let broadcast = super::network::cidr(&format!("{ip}/{bits}"))
                .map(|(first, bits)| {
                    let rest = u32::MAX.checked_shr(u32::from(bits)).unwrap_or(0);
                    super::network::ip_text(first | rest)
                })
                .unwrap_or_default();
            all.push(sh::Interface {
                name: format!("eth{k}"),
                index: 10 + 2 * k,
                cidr: format!("{ip}/{bits}"),
                broadcast,
                mac: endpoint.mac_address.clone(),
                up: true,
                // VXLAN's own header takes the rest
                mtu: if network.is_some_and(super::network::Network::is_overlay) {
                    1_450
                } else {
                    1_500
                },
            });
        }
        all
    }

    fn program_ended(&mut self, key: &Key, code: i32, now: Timestamp, rng: &mut Streams) {
        match key {
            Key::Main(id) => self.main_ended(*id, code, now, rng),
            Key::Exec(exec) => self.exec_ended(exec, code, now),
        }
    }

    pub(super) fn output(&mut self, key: &Key, stderr: bool, bytes: &[u8], now: Timestamp) {
        match key {
            Key::Main(id) => {
                let Some(container) = self.containers.get_mut(id) else {
                    return;
                };
                let stderr = stderr && !container.config.tty;
                let lines = container.write_log(stderr, bytes, now);
                let tty = container.config.tty;
                self.tell_lines(*id, &lines);
                self.tell_attached(*id, stderr, &on_terminal(tty, bytes));
            }
            Key::Exec(exec) => {
                let tty = self.execs.get(exec).is_some_and(|exec| exec.config.tty);
                self.exec_output(exec, stderr, &on_terminal(tty, bytes));
            }
        }
    }

    /// A note of the lab about a program goes where the program's output goes.
    pub(super) fn note(&mut self, key: &Key, note: api::Note, now: Timestamp) {
        match key {
            Key::Main(id) => {
                let Some(container) = self.containers.get_mut(id) else { return };
                let line = container.log_note(note.clone(), now);
                self.tell_lines(*id, &[line]);
                for call in self.attached_to(*id) {
                    self.item(call, Item::Note(note.clone()));
                }
            }
            Key::Exec(exec) => self.exec_note(exec, note),
        }
    }

    /// A program's timer, unless it has set another or its container is paused.
    pub(super) fn wake(&mut self, key: &Key, wake: u64, now: Timestamp, rng: &mut Streams) {
        let paused = self
            .container_of(key)
            .and_then(|id| self.containers.get(&id))
            .is_some_and(|c| c.state.status == ContainerStatusWord::Paused);
        let Some(process) = self.process_mut(key) else {
            return;
        };
        if process.wake != wake {
            return;
        }
        if paused {
            process.missed_wake = true;
        } else {
            self.resume(key, Input::Timer, now, rng);
        }
    }

    /// Timers that ran out while the container was paused ring when it goes on.
    pub(super) fn make_up_wakes(&mut self, id: ContainerId, at: Timestamp) {
        for key in self.programs_of(id) {
            if let Some(process) = self.process_mut(&key)
                && std::mem::take(&mut process.missed_wake)
            {
                let wake = process.wake;
                self.schedule(at, Job::Wake { key, wake });
            }
        }
    }

    /// A container's main program and its execs.
    fn programs_of(&self, id: ContainerId) -> Vec<Key> {
        let execs = self.execs.iter().filter(|(_, exec)| exec.container == id);
        [Key::Main(id)].into_iter().chain(execs.map(|(name, _)| Key::Exec(name.clone()))).collect()
    }

    /// Bytes for an attached program.
    pub fn send_input(&mut self, call: u64, bytes: Vec<u8>, now: Timestamp, rng: &mut Streams) {
        let Some((key, tty)) = self.input_goes_to(call) else {
            return;
        };
        if self.process_mut(&key).is_none() {
            self.early_input.push((call, bytes));
            return;
        }
        // a program without a line editor of its own: its terminal turns Ctrl+C into a signal
        let shell = self.process_mut(&key).is_some_and(|p| p.app.edits_lines());
        if tty && !shell {
            self.output(&key, false, &echo(&bytes), now);
        }
        match bytes.as_slice() {
            [3] if tty && !shell => self.interrupt(&key, now, rng),
            [4] if tty && !shell => self.resume(&key, Input::Eof, now, rng),
            [] => self.resume(&key, Input::Eof, now, rng),
            _ => self.resume(&key, Input::Stdin(bytes), now, rng),
        }
    }

    /// A program has started: it gets what was sent to it before.
    pub(super) fn send_early(&mut self, key: &Key, now: Timestamp, rng: &mut Streams) {
        for (call, bytes) in std::mem::take(&mut self.early_input) {
            match self.input_goes_to(call) {
                Some((other, _)) if other != *key => self.early_input.push((call, bytes)),
                Some(_) => self.send_input(call, bytes, now, rng),
                None => {}
            }
        }
    }

    fn interrupt(&mut self, key: &Key, now: Timestamp, rng: &mut Streams) {
        let reaction = match self.process_mut(key) {
            Some(process) => process.app.signal("SIGINT"),
            None => return,
        };
        match reaction {
            apps::Reaction::Ignores => {}
            apps::Reaction::Ends(code) => self.program_ended(key, code, now, rng),
            apps::Reaction::Catches => self.resume(key, Input::Signal(2), now, rng),
            apps::Reaction::Interrupted => self.resume(key, Input::Interrupt, now, rng),
        }
    }

    /// A file or a directory of a container, as a tar archive.
    pub(super) fn read_out(&mut self, reference: &str, path: &str) -> Result<Response, ApiError> {
        let id = self.find(reference)?;
        let entry = self.view_of(id).and_then(|files| files.get(&os::absolute("/", path)).ok());
        let entry = entry.ok_or_else(|| {
            ApiError::new(404, format!("Could not find the file {path} in container {reference}"))
        })?;
        let members = os::tar::members(api::COPIED, &entry)
            .map_err(|why| ApiError::new(500, why.go_text()))?;
        Ok(Response::Bytes(os::tar::pack(&members)))
    }

    pub(super) fn write_in(
        &mut self,
        reference: &str,
        path: &str,
        name: &str,
        archive: &[u8],
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        let id = self.find(reference)?;
        let error = |text: String| ApiError::new(500, text);
        if self.disk_full {
            return Err(error("no space left on device".to_owned()));
        }
        let mut top = os::files::absolute("/", path);
        // moby `pkg/archive/copy.go`, `PrepareArchiveCopy`: the client looks before it copies
        let members = os::tar::unpack(archive).map_err(|why| ApiError::new(500, why.go_text()))?;
        let directory = members.first().is_some_and(|(_, entry)| entry.stat().dir);
        let there = self.view_of(id).map_or(Err(Errno::NoEnt), |tree| tree.stat(path));
        let wants_directory = path.is_empty() || path.ends_with(['/', '.']);
        match there {
            Ok(stat) if !stat.dir && directory => {
                return Err(ApiError::new(400, "cannot copy directory"));
            }
            Err(_) if !directory && wants_directory => {
                return Err(ApiError::new(400, "no such directory"));
            }
            Ok(_) | Err(_) => {}
        }
        let done = self.change_view(id, |tree| {
            if tree.is_dir(&top) && !name.is_empty() {
                top = format!("{}/{name}", top.trim_end_matches('/'));
            }
            members.into_iter().try_for_each(|(member, entry)| {
                let place =
                    format!("{top}{}", member.strip_prefix(api::COPIED).unwrap_or_default());
                match (tree.is_dir(&place), entry.stat().dir) {
                    (true, true) => Ok(()),
                    (true, false) => Err(Errno::IsDir),
                    (false, _) => tree.put(&place, entry, now),
                }
            })
        });
        match done.and_then(|done| done) {
            Ok(()) => Ok(Response::Done),
            Err(Errno::NoEnt) => {
                // The client has asked for the directory above.
                let above =
                    path.trim_end_matches('/').rsplit_once('/').map_or(path, |(above, _)| above);
                let why = format!("Could not find the file {above} in container {reference}");
                Err(ApiError::new(404, why))
            }
            Err(other) => Err(error(other.go_text())),
        }
    }

    /// Items to everybody who follows one exec's output.
    pub(super) fn exec_item(&mut self, call: u64, stderr: bool, bytes: &[u8]) {
        self.item(call, Item::Output { stderr, bytes: bytes.to_vec() });
    }
}

/// Typed text as a terminal shows it: control characters as `^C`.
fn echo(bytes: &[u8]) -> Vec<u8> {
    let mut out = Vec::new();
    for byte in bytes {
        match byte {
            b'\r' | b'\n' => out.push(b'\n'),
            4 | b'\t' => {}
            0..=31 => out.extend([b'^', byte + 64]),
            other => out.push(*other),
        }
    }
    out
}

/// A terminal makes a carriage return of each line's end that has none.
fn on_terminal(tty: bool, bytes: &[u8]) -> Vec<u8> {
    if !tty {
        return bytes.to_vec();
    }
    let mut out = Vec::with_capacity(bytes.len());
    for byte in bytes {
        if *byte == b'\n' && out.last() != Some(&b'\r') {
            out.push(b'\r');
        }
        out.push(*byte);
    }
    out
}
