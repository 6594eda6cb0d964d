//! A container as the engine keeps it, and what the API shows of it.

pub(super) mod create;
mod health;
mod kernel;
mod lifecycle;
mod limits;
mod list;
pub(super) mod log;
mod log_details;
pub(super) mod run;
pub(super) mod store;

pub(super) use kernel::has_writable_cgroups;

use crate::engine::wording;
use crate::registry::ImageData;
use api::dispatch::LogLine;
use api::{
    ApiError, BoundPort, ContainerConfig, ContainerId, ContainerInspect, ContainerState,
    ContainerStatusWord, ContainerSummary, EndpointSettings, ErrorKind, MountPoint, Timestamp,
};
use apps::App;
use litemap::LiteMap;
use os::files::{Entry, FileTree};
use std::collections::BTreeSet;
use support::Rc;

/// Log lines kept for one container; older ones are forgotten.
const LOG_LINES: usize = 5_000;
/// Bytes kept of one line: a program may write for ever without ending it.
const LOG_LINE_BYTES: usize = 64 * 1024;

/// Not part of a container's own layer (bind mounts of the engine).
pub(super) const MADE_BY_THE_ENGINE: [&str; 3] =
    ["/etc/hosts", "/etc/hostname", "/etc/resolv.conf"];

/// Networks whose containers have the machine's own resolver.
pub(crate) fn is_predefined(network: &str) -> bool {
    matches!(network, "bridge" | "host" | "none")
}

/// The change that a container is going through.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Busy {
    /// Nothing.
    #[default]
    No,
    /// Between `start` and the running program.
    Starting,
    /// The program has ended, its remains are being put away.
    Reaping,
    /// Between `rm` and gone.
    Removing,
}

/// A running program: the main one of a container or one of an exec.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Process {
    /// The running program.
    pub(crate) app: App,
    /// The program's number on its machine.
    pub(crate) pid: u32,
    /// Which of the scheduled wake-ups is the valid one.
    pub(crate) wake: u64,
    /// A wake-up that came while the container was paused.
    pub(crate) missed_wake: bool,
    /// Requests that the kernel has accepted during that time, each with its ticket and port.
    pub(crate) backlog: Vec<(u64, u16, os::HttpRequest)>,
    /// The folder of the machine that it has locked.
    pub(crate) lock: Option<String>,
    /// Until it listens: the volumes that only it has written, as it left them.
    pub(crate) start_up_files: Vec<(String, os::FileTree)>,
}

/// Somebody who waits for a container to end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Waiter {
    /// `stop`: answered with `Done`, after the event.
    Stopped(u64),
    /// `kill`: answered with `Done`.
    Ended(u64),
    /// `restart`: started again, then answered.
    Restart(u64),
    /// `start` while another start goes on: answered with that one.
    Start(u64),
    /// `rm -f`: removed, then answered.
    Remove {
        /// The call.
        call: u64,
        /// With its anonymous volumes.
        volumes: bool,
    },
    /// `wait` for the end of a run: answered with the exit code.
    Exit(u64),
    /// `wait` for the removal.
    Removed(u64),
}

/// A container.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Container {
    pub(crate) id: ContainerId,
    pub(crate) name: String,
    pub(crate) created: Timestamp,
    /// That of its engine, which words the files in `/etc`.
    pub(crate) release: api::Release,
    pub(crate) config: Rc<ContainerConfig>,
    pub(crate) image: Rc<ImageData>,
    pub(crate) path: String,
    pub(crate) args: Vec<String>,
    pub(crate) state: ContainerState,
    pub(crate) busy: Busy,
    pub(crate) restart_count: u32,
    pub(crate) restart_us: u64,
    /// Boxed: a map has room for eleven, and most have one or two.
    pub(crate) endpoints: LiteMap<String, Box<EndpointSettings>>,
    /// Places that a swarm gave it on its networks, by the network's id or name as asked for.
    pub(crate) attachments: LiteMap<String, super::network::attach::Attachment>,
    pub(crate) sandbox_id: String,
    /// The network namespace of another container, which its last start entered.
    pub(crate) joined: Option<super::network::shared::Namespace>,
    /// Lines of its `/etc/hosts` about the default bridge: linked containers, and the machine.
    pub(crate) linked: Vec<String>,
    /// The name of the ingress network, if it has joined that.
    pub(crate) ingress: Option<String>,
    pub(crate) mounts: Vec<MountPoint>,
    pub(crate) ports: Vec<BoundPort>,
    /// No daemon was there when its last run ended: its network was never released, and it shows
    /// ports as if it ran (recording c_failures t=67 and t=231).
    pub(crate) unreleased: bool,
    /// The version of the API in which the daemon has refused its program.
    pub(crate) refused_api: Option<api::ApiVersion>,
    /// The first few other hosts that its programs have turned to.
    pub(crate) sought: Vec<String>,
    /// The host and port of its own at which its main program last found nobody.
    pub(crate) refused_at_home: Option<(String, u16)>,
    pub(crate) log: Rc<Vec<LogLine>>,
    /// The lab's last note about its health check.
    pub(crate) probe_note: Option<api::Note>,
    /// Lines and bytes of each file of the log, if `max-size` limits them.
    pub(crate) log_files: Vec<(usize, u64)>,
    pub(crate) partial: [Vec<u8>; 2],
    /// Its own files; absent while nobody has written: then they are the image's.
    pub(crate) files: Option<FileTree>,
    /// The files of each tmpfs that was written in this run, by its place.
    pub(crate) in_memory: LiteMap<String, Entry>,
    pub(crate) process: Option<Process>,
    /// Counts starts; jobs of an earlier run are void.
    pub(crate) run: u32,
    /// `stop` or `kill` was asked for: no restart by policy.
    pub(crate) stop_asked: bool,
    /// The words by which `restart` was asked for: it is told once the container runs again.
    pub(crate) restart_asked: Option<String>,
    pub(crate) waiters: Vec<Waiter>,
    /// A task's secrets and configs.
    pub(crate) secrets: Vec<TaskFile>,
    pub(crate) requests_served: u64,
    /// It runs a step of BuildKit, so no list and no event tells of it.
    pub(crate) hidden: bool,
}

/// A secret or config as a file of its container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TaskFile {
    /// The id of the secret or config.
    pub(crate) id: String,
    pub(crate) path: String,
    pub(crate) bytes: Vec<u8>,
    pub(crate) mode: u32,
    /// User and group.
    pub(crate) owner: (u32, u32),
}

/// No task's container.
pub(crate) fn is_plain(container: &Container) -> bool {
    !container.config.labels.contains_key("com.docker.swarm.task.id")
}

impl Container {
    /// Running, paused ones too.
    pub(crate) const fn is_running(&self) -> bool {
        matches!(self.state.status, ContainerStatusWord::Running | ContainerStatusWord::Paused)
    }

    /// Ends the wait for another start, if that is what it does.
    pub(crate) fn stops_restarting(&mut self) -> bool {
        let waits = self.state.status == ContainerStatusWord::Restarting;
        if waits {
            self.state.status = ContainerStatusWord::Exited;
            self.stop_asked = true;
            self.run += 1;
            self.busy = Busy::No;
        }
        waits
    }

    /// The refusal of what needs a running program.
    pub(crate) fn not_running(&self) -> ApiError {
        if self.state.status != ContainerStatusWord::Restarting {
            return ApiError::of(409, ErrorKind::NotRunning(self.id), self.release);
        }
        let how = "restarting, wait until the container is running";
        ApiError::new(409, format!("Container {} is {how}", self.id))
    }

    /// The command line as `docker ps` quotes it: words with blanks in single quotes.
    pub(crate) fn command(&self) -> String {
        std::iter::once(&self.path)
            .chain(&self.args)
            .map(|word| if word.contains(' ') { format!("'{word}'") } else { word.clone() })
            .collect::<Vec<_>>()
            .join(" ")
    }

    /// The signal that asks it to end.
    pub(crate) fn stop_signal(&self) -> &str {
        match self.config.stop_signal.as_str() {
            "" => "SIGTERM",
            signal => signal,
        }
    }

    /// Ports bound now, or only exposed, lowest first.
    fn shown_ports(&self) -> Vec<BoundPort> {
        let mut ports = self.ports.clone();
        // a network of the machine or of another container tells of no ports
        let mode = self.config.host.network_mode.as_str();
        let own = !matches!(mode, "host" | "none") && !mode.starts_with("container:");
        if own && (self.is_running() || self.unreleased) {
            let bound: BTreeSet<_> =
                self.ports.iter().map(|port| (port.private_port, port.protocol)).collect();
            let exposed = self.config.exposed_ports.iter().filter(|port| !bound.contains(port));
            ports.extend(exposed.map(|(private_port, protocol)| BoundPort {
                private_port: *private_port,
                protocol: *protocol,
                bindings: Vec::new(),
            }));
        }
        ports.sort();
        ports
    }

    /// A row of `docker ps`, with what it wrote counted.
    pub(crate) fn summary(&self) -> ContainerSummary {
        let size_rw = self.size_rw();
        ContainerSummary {
            size_rw,
            size_root: self.image.size() + size_rw,
            ..self.unsized_summary()
        }
    }

    /// The same without sizes: counting them looks at every file.
    pub(crate) fn unsized_summary(&self) -> ContainerSummary {
        let mounts = self.mounts.iter().map(|mount| match mount.name.as_str() {
            "" => mount.source.clone(),
            name => name.to_owned(),
        });
        ContainerSummary {
            id: self.id,
            names: vec![self.name.clone()],
            image: self.config.image.clone(),
            image_id: self.image.id,
            command: self.command(),
            created: self.created,
            ports: self.shown_ports(),
            labels: self.config.labels.clone(),
            state: self.state.clone(),
            networks: self.networks().into_keys().collect(),
            mounts: mounts.collect(),
            size_rw: 0,
            size_root: 0,
        }
    }

    /// Its networks by name; before its first start those that it will join.
    fn networks(&self) -> std::collections::BTreeMap<String, EndpointSettings> {
        if self.state.status == ContainerStatusWord::Created && self.endpoints.is_empty() {
            return super::network::endpoints::wanted_networks(&self.config).into_iter().collect();
        }
        self.endpoints.iter().map(|(name, e)| (name.clone(), EndpointSettings::clone(e))).collect()
    }

    /// `docker inspect`.
    pub(crate) fn inspect(&self) -> ContainerInspect {
        ContainerInspect {
            summary: self.summary(),
            image_manifest: self.image.manifest,
            config: self.config.as_ref().clone(),
            path: self.path.clone(),
            args: self.args.clone(),
            restart_count: self.restart_count,
            networks: self.networks(),
            sandbox_id: self.sandbox_id.clone(),
            mount_points: self.mounts.clone(),
            layers: self.image.layers.iter().map(|layer| layer.diff).collect(),
        }
    }

    /// Bytes it has written over its image: files that differ from the image's.
    pub(crate) fn size_rw(&self) -> u64 {
        let Some(files) = &self.files else { return 0 };
        let written: u64 = self
            .changes()
            .iter()
            .filter(|(_, kind, _)| *kind != 'D')
            .map(|(_, _, size)| size)
            .sum();
        written + apps::packages::added_bytes(&self.image.files, files)
    }

    /// The bytes of its log on the disk.
    fn log_size(&self) -> u64 {
        self.log.iter().map(|line| log::bytes(&self.config.host, line)).sum()
    }

    /// (path, `A`, `C` or `D`, bytes) against the image's files, in order of paths.
    pub(crate) fn changes(&self) -> Vec<(String, char, u64)> {
        let mut out = Vec::new();
        let Some(files) = &self.files else {
            return out;
        };
        let base = self.fresh_files();
        for (path, stat) in files.walk("") {
            if MADE_BY_THE_ENGINE.contains(&path.as_str()) {
                continue;
            }
            match base.stat(&path) {
                Err(_) => out.push((path, 'A', if stat.dir { 0 } else { stat.size })),
                Ok(_) if stat.dir => {}
                Ok(_) if base.content(&path) != files.content(&path) => {
                    out.push((path, 'C', stat.size));
                }
                Ok(_) => {}
            }
        }
        for (path, _) in base.walk("") {
            if !files.exists(&path) {
                out.push((path, 'D', 0));
            }
        }
        let touched: Vec<String> = out.iter().map(|(path, _, _)| path.clone()).collect();
        for path in touched {
            let mut parent = path.as_str();
            while let Some((above, _)) = parent.rsplit_once('/') {
                if above.is_empty() {
                    break;
                }
                if base.exists(above) && !out.iter().any(|(known, _, _)| known == above) {
                    out.push((above.to_owned(), 'C', 0));
                }
                parent = above;
            }
        }
        out.sort();
        out
    }

    /// The image's files with the three that the engine writes for every container, and the
    /// secrets and configs of a task.
    pub(crate) fn fresh_files(&self) -> FileTree {
        let mut tree = self.image.files.clone();
        // a file in the way stays
        let _made = tree.mkdir_all(&self.config.working_dir, self.created);
        self.write_etc(&mut tree);
        tree
    }

    /// `/etc/hosts`, `/etc/hostname`, `/etc/resolv.conf` as they are for the present run.
    pub(crate) fn write_etc(&self, tree: &mut FileTree) {
        let at = self.created;
        let mut hosts = wording::hosts(self.release);
        for entry in &self.config.host.extra_hosts {
            if let Some((name, addr)) = entry.split_once(':')
                && addr != "host-gateway"
            {
                hosts.push_str(&format!("{addr}\t{name}\n"));
            }
        }
        let own = self.endpoints.iter().filter(|(_, e)| !e.ip_address.is_empty());
        // nobody is to reach it by its name there
        let name = match self.config.domainname.as_str() {
            "" => self.config.hostname.clone(),
            domain => format!("{0}.{domain} {0}", self.config.hostname),
        };
        self.linked.iter().for_each(|line| hosts += line);
        for (_, endpoint) in own.filter(|(network, _)| self.ingress.as_ref() != Some(*network)) {
            hosts.push_str(&format!("{}\t{name}\n", endpoint.ip_address));
        }
        let user = self.endpoints.keys().any(|name| !is_predefined(name));
        let resolv = wording::resolv_conf(self.release, &self.config.host, user);
        let files = [
            ("/etc/hosts", hosts),
            ("/etc/hostname", format!("{}\n", self.config.hostname)),
            ("/etc/resolv.conf", resolv),
        ];
        for (path, text) in files {
            let _written = tree.write(path, text.into_bytes(), at);
        }
        for TaskFile { path, bytes, mode, owner, .. } in &self.secrets {
            if let Some((dir, _)) = path.rsplit_once('/') {
                let _made = tree.mkdir_all(dir, at);
            }
            let _written = tree.write(path, bytes.clone(), at);
            let _set =
                tree.set_mode(path, *mode, at).and_then(|()| tree.set_owner(path, *owner, at));
        }
    }

    /// Its own files, without what is mounted in them.
    pub(crate) fn own_files(&self) -> FileTree {
        if let Some(files) = &self.files {
            return files.clone();
        }
        let mut files = self.fresh_files();
        files.set_read_only(self.config.host.read_only);
        files
    }

    /// Adds output to the log, a line at a time; a line that has no end yet waits for it.
    pub(crate) fn write_log(&mut self, stderr: bool, bytes: &[u8], at: Timestamp) -> Vec<LogLine> {
        let mut lines = Vec::new();
        let [out, err] = &mut self.partial;
        let partial = if stderr { err } else { out };
        for byte in bytes {
            if *byte == b'\n' {
                let text = String::from_utf8_lossy(partial).into_owned();
                lines.push(LogLine { task: None, at, stderr, text, note: None });
                partial.clear();
            } else if *byte != b'\r' && partial.len() < LOG_LINE_BYTES {
                partial.push(*byte);
            }
        }
        self.keep(&lines);
        lines
    }

    /// Adds a note of the lab to the log, as a line without text.
    pub(crate) fn log_note(&mut self, note: api::Note, at: Timestamp) -> LogLine {
        let note = Some(note.into());
        let line = LogLine { task: None, at, stderr: true, text: String::new(), note };
        self.keep(std::slice::from_ref(&line));
        line
    }

    /// The program has ended: what waits for a line's end is a line.
    pub(crate) fn flush_log(&mut self, at: Timestamp) -> Vec<LogLine> {
        let mut lines = Vec::new();
        for (stderr, partial) in [false, true].into_iter().zip(&mut self.partial) {
            if !partial.is_empty() {
                let text = String::from_utf8_lossy(partial).into_owned();
                lines.push(LogLine { task: None, at, stderr, text, note: None });
                partial.clear();
            }
        }
        self.keep(&lines);
        lines
    }

    /// Of what was written to both outputs at one instant, the output with this line comes last.
    /// The daemon copies each by itself, so the real order is a matter of luck.
    pub(super) fn put_last(&mut self, text: &str) {
        let log = Rc::make_mut(&mut self.log);
        let Some(line) = log.iter().rfind(|line| line.text.trim_start().starts_with(text)) else {
            return;
        };
        let (at, stderr) = (line.at, line.stderr);
        let first = log.partition_point(|line| line.at < at);
        let end = log.partition_point(|line| line.at <= at);
        if let Some(instant) = log.get_mut(first..end) {
            instant.sort_by_key(|line| line.stderr == stderr);
        }
    }

    fn keep(&mut self, lines: &[LogLine]) {
        if lines.is_empty() {
            return;
        }
        let log = Rc::make_mut(&mut self.log);
        log.extend_from_slice(lines);
        if let Some((size, files)) = log::limits(&self.config.host) {
            for line in lines {
                if self.log_files.last().is_none_or(|(_, bytes)| *bytes >= size) {
                    self.log_files.push((0, 0));
                }
                if let Some((count, bytes)) = self.log_files.last_mut() {
                    *count += 1;
                    *bytes += log::bytes(&self.config.host, line);
                }
            }
            let old = self.log_files.len().saturating_sub(files);
            let gone: usize = self.log_files.drain(..old).map(|(count, _)| count).sum();
            log.drain(..gone.min(log.len()));
        }
        if log.len() > LOG_LINES + LOG_LINES / 4 {
            log.drain(..log.len() - LOG_LINES);
        }
    }
}
