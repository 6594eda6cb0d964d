//! Tests of what the programs decide. They run real clients against real servers in a
//! [`Containers`], and expect what the original programs are known to answer.

#![allow(clippy::unwrap_used, clippy::panic, reason = "a test says what went wrong by failing")]

mod entry;
mod lang;
mod nginx;
mod packages;
mod redis;
mod registry;
mod sql;
#[cfg(not(target_arch = "wasm32"))]
mod texts;

use api::{SECOND_US, Timestamp};
use apps::program::{put, write};
use apps::{App, Input, StartContext, Step, install};
use os::{FileTree, HttpOutcome, NetAnswer, NetRequest};
use std::collections::VecDeque;

/// Containers that reach each other by name. Nothing in it leaves the test's memory.
#[derive(Default)]
struct Containers {
    now: u64,
    hosts: Vec<Host>,
    processes: Vec<Process>,
    inputs: VecDeque<(usize, Input)>,
    /// For each request that a server got: the process that asked, its question, and the address.
    requests: Vec<(usize, u64, String)>,
}

struct Host {
    name: &'static str,
    files: FileTree,
    env: Vec<(String, String)>,
}

struct Process {
    host: usize,
    app: App,
    /// Standard output and standard error together.
    output: String,
    status: Option<i32>,
    wakes: Option<u64>,
}

fn address(host: usize) -> String {
    format!("10.0.0.{}", host + 1)
}

impl Containers {
    /// Adds a container with a shell, `curl` and some software. `env` is like `A=1 B=2`.
    fn add(&mut self, name: &'static str, software: &str, env: &str) -> &mut Self {
        let mut files = FileTree::new();
        put(&mut files, "/bin/sh", "tool sh");
        put(&mut files, "/usr/bin/curl", "tool curl");
        write(&mut files, "/etc/passwd", "root:x:0:0::/root:/bin/sh\n");
        files.mkdir_all("/data", Timestamp(0)).unwrap();
        let (software, version) = software.split_once(':').unwrap_or((software, ""));
        assert!(software.is_empty() || install(software, version, &mut files), "{software}");
        let env = env.split_whitespace().filter_map(|pair| pair.split_once('='));
        let env = env.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        self.hosts.push(Host { name, files, env });
        self
    }

    fn host(&self, name: &str) -> Option<usize> {
        (0..self.hosts.len()).find(|at| self.hosts[*at].name == name || address(*at) == name)
    }

    fn files(&mut self, host: &str) -> &mut FileTree {
        let host = self.host(host).unwrap();
        &mut self.hosts[host].files
    }

    fn write(&mut self, host: &str, path: &str, text: &str) {
        write(self.files(host), path, text);
    }

    fn spawn(&mut self, host: &str, argv: &[&str]) -> usize {
        let host = self.host(host).unwrap();
        let Host { name, files, env } = &self.hosts[host];
        let (hostname, cwd, user) = ((*name).into(), "/data".into(), "root".into());
        let place =
            StartContext { env: env.clone(), hostname, cwd, user, ..StartContext::default() };
        let argv: Vec<String> = argv.iter().map(|word| (*word).to_owned()).collect();
        let app = App::launch(files, &argv, place).unwrap();
        self.processes.push(Process {
            host,
            app,
            output: String::new(),
            status: None,
            wakes: None,
        });
        self.inputs.push_back((self.processes.len() - 1, Input::Start));
        self.processes.len() - 1
    }

    /// Starts a server, and gives it a second to come up or to fail.
    fn start(&mut self, host: &str, argv: &[&str]) -> usize {
        let server = self.spawn(host, argv);
        self.wait(1);
        server
    }

    /// Runs a line of the shell to its end. Gives its output without the last line breaks, and its
    /// status.
    fn status(&mut self, host: &str, line: &str) -> (String, i32) {
        let client = self.spawn(host, &["sh", "-c", line]);
        let limit = self.now + 60 * SECOND_US;
        while self.processes[client].status.is_none() {
            assert!(self.step(limit), "`{line}` does not end: {}", self.processes[client].output);
        }
        let Process { output, status, .. } = &self.processes[client];
        (output.trim_end_matches('\n').to_owned(), status.unwrap())
    }

    fn run(&mut self, host: &str, line: &str) -> String {
        self.status(host, line).0
    }

    /// Runs each line behind a `prefix`. An expected output that ends in `…` is a beginning.
    #[track_caller]
    fn expect(&mut self, host: &str, prefix: &str, table: &[(&str, &str)]) {
        let mut wrong = String::new();
        for (line, expected) in table {
            let output = self.run(host, &format!("{prefix}{line}"));
            if !expected.strip_suffix('…').map_or(output == *expected, |it| output.starts_with(it))
            {
                wrong += &format!("{line}\n  expected {expected:?}\n  and got  {output:?}\n");
            }
        }
        assert!(wrong.is_empty(), "\n{wrong}");
    }

    fn wait(&mut self, seconds: u64) {
        let until = self.now + seconds * SECOND_US;
        while self.step(until) {}
        self.now = until;
    }

    /// Ends a process as `docker stop` does.
    fn stop(&mut self, process: usize) {
        self.inputs.push_back((process, Input::Signal(15)));
        self.wait(1);
    }

    fn kill(&mut self, process: usize) {
        self.processes[process].status = Some(137);
    }

    /// Hands over one input. False if there is none until that time.
    fn step(&mut self, until: u64) -> bool {
        if self.inputs.is_empty() {
            let running = self.processes.iter().enumerate().filter(|(_, it)| it.status.is_none());
            let next = running.filter_map(|(id, it)| Some((it.wakes?, id))).min();
            let Some((at, id)) = next.filter(|(at, _)| *at <= until) else { return false };
            (self.now, self.processes[id].wakes) = (at, None);
            self.inputs.push_back((id, Input::Timer));
        }
        let (id, input) = self.inputs.pop_front().unwrap();
        let Process { host, app, status, .. } = &mut self.processes[id];
        if status.is_none() {
            for step in app.resume(Timestamp(self.now), input, &mut self.hosts[*host].files) {
                self.carry_out(id, step);
            }
        }
        true
    }

    fn carry_out(&mut self, id: usize, step: Step) {
        let process = &mut self.processes[id];
        match step {
            Step::Out(bytes) | Step::Err(bytes) => {
                process.output += &String::from_utf8_lossy(&bytes)
            }
            Step::Note(note) => process.output += &(note.plain() + "\n"),
            Step::Sleep(us) => process.wakes = Some(self.now.saturating_add(us)),
            Step::Exit(status) => process.status = process.status.or(Some(status)),
            Step::Facts(number) => {
                self.inputs.push_back((id, Input::Facts(number, Box::default())))
            }
            Step::File(number, ask, _) => {
                let files = &mut self.hosts[process.host].files;
                let answer = sh::serve(files, &ask, sh::Disk::default(), Timestamp(self.now));
                self.inputs.push_back((id, Input::File(number, answer)));
            }
            Step::Net(number, request) => {
                let answer = self.ask(id, number, request);
                self.inputs.extend(answer.map(|answer| (id, Input::Net(number, answer))));
            }
            Step::Reply(request, outcome) => {
                let (client, number, addr) = self.requests[request as usize].clone();
                let answer = match outcome {
                    HttpOutcome::Answer { response, .. } => {
                        NetAnswer::Http { addr, response, took_us: 1 }
                    }
                    HttpOutcome::Refused => NetAnswer::Refused { addr },
                    HttpOutcome::NoAnswer => NetAnswer::NoAnswer { addr },
                    HttpOutcome::EmptyReply => NetAnswer::EmptyReply { addr },
                };
                self.inputs.push_back((client, Input::Net(number, answer)));
            }
            Step::Detach | Step::Signal(_) | Step::Docker(..) => panic!("{step:?}"),
        }
    }

    /// The network's answer, unless a server has to give it.
    fn ask(&mut self, id: usize, number: u64, request: NetRequest) -> Option<NetAnswer> {
        let (own, server) = (self.processes[id].host, String::new());
        let (name, port, mut request) = match request {
            NetRequest::Http { host, port, request } => (host, port, request),
            NetRequest::Dns { name } | NetRequest::DnsAt { name, .. } => {
                return Some(match self.host(&name) {
                    Some(host) => NetAnswer::Addresses { addrs: vec![address(host)], server },
                    None => NetAnswer::UnknownName { server },
                });
            }
            NetRequest::Reverse { .. }
            | NetRequest::Ping { .. }
            | NetRequest::Connect { .. }
            | NetRequest::FromOutside { .. } => panic!("{request:?}"),
        };
        let is_local = matches!(name.as_str(), "localhost" | "127.0.0.1");
        let Some(host) = is_local.then_some(own).or_else(|| self.host(&name)) else {
            return Some(NetAnswer::UnknownName { server });
        };
        [request.from, request.to] =
            [own, host].map(|it| if is_local { "127.0.0.1".into() } else { address(it) });
        let listens =
            |it: &Process| it.host == host && it.status.is_none() && it.app.ports().contains(&port);
        let Some(listener) = self.processes.iter().position(listens) else {
            return Some(NetAnswer::Refused { addr: request.to });
        };
        self.requests.push((id, number, request.to.clone()));
        let input = Input::Request(self.requests.len() as u64 - 1, port, request);
        self.inputs.push_back((listener, input));
        None
    }
}
