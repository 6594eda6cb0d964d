//! A shell or one small tool as a program of a container: [`sh`] asks, this passes on.
//!
//! What the shell does not know is looked for among the container's files, and a nested `sh` is a
//! program like another: it runs here as a child, its questions under numbers of this one.

use super::launch::{Programs, Starter, launch};
use super::profile::condition::numbers;
use super::profile::furnish::EXTRAS;
use super::program::{Cx, Program};
use super::{App, Input, LaunchError, Reaction, Stage, StartContext, Step};
use crate::routing::Routing;
use api::Timestamp;
use litemap::LiteMap;
use os::FileTree;
use sh::Ticket;

/// Tools that an image has only with a file of their name, or by its [`sh::Base`].
const OPTIONAL: &[&str] = &[
    "curl", "dig", "envsubst", "gawk", "getent", "git", "host", "jq", "openssl", "ss", "tree",
    "dos2unix", "file", "hexdump", "unix2dos", "xxd", "telnet", "ncat", "sudo",
];

/// Tools for accounts that every distribution has, but BusyBox has not.
const OF_SHADOW: [&str; 4] = ["gpasswd", "groupadd", "useradd", "usermod"];

/// Words that only a shell knows; no such file is in an image.
const BUILT_IN: &str = ": . alias bg break builtin cd command continue declare eval exec exit \
                        export fg history jobs let local read readonly return set shift source \
                        times trap type ulimit umask unalias unset wait mapfile readarray";

/// Those of the optional tools that busybox has, and so Alpine.
const OF_BUSYBOX: [&str; 4] = ["dos2unix", "hexdump", "unix2dos", "xxd"];

/// Whether an image's small tools are BusyBox's.
pub(super) fn is_busybox(files: &FileTree) -> bool {
    files.exists("/etc/alpine-release") || !files.exists("/bin/bash")
}

/// Whether an image's `wget` tries only `::1` for `localhost`. That of Alpine's BusyBox does, while
/// GNU's, which brings `/etc/wgetrc`, goes on to the next address.
pub(super) fn wget_prefers_ipv6(files: &FileTree) -> bool {
    files.exists("/etc/alpine-release") && !files.exists("/etc/wgetrc")
}

/// Whether an image with a shell has a program of that name, without a file for it.
pub(super) fn brings(files: &FileTree, name: &str) -> bool {
    if OF_BUSYBOX.contains(&name) || EXTRAS.contains(&name) || name == "busybox" {
        return is_busybox(files);
    }
    if OF_SHADOW.contains(&name) {
        return !is_busybox(files);
    }
    if name == "dash" {
        return files.exists("/etc/debian_version");
    }
    let apart = OPTIONAL.contains(&name) || BUILT_IN.split(' ').any(|word| word == name);
    matches!(name, "ash" | "su") || !apart && sh::names().contains(&name)
}

/// Whether the shell runs the last command of `-c TEXT` as if `exec` stood before it. Bash and
/// BusyBox do, and Debian's dash does not.
fn execs_last_command(cx: &Cx<'_>) -> bool {
    is_busybox(cx.files) || cx.argv.first().is_some_and(|shell| shell.ends_with("bash"))
}

/// The shell that a name stands for in an image.
fn kind_of(name: &str, files: &FileTree) -> sh::Kind {
    match name {
        "bash" => sh::Kind::Bash,
        "sh" | "dash" if files.exists("/etc/debian_version") => sh::Kind::Dash,
        _ => sh::Kind::Ash,
    }
}

/// Debian's dash has `pipefail` since 0.5.12-7, which is newer than Debian 12 and Ubuntu 24.04.
fn dash_has_pipefail(files: &FileTree) -> bool {
    let release =
        String::from_utf8(files.read("/etc/os-release").unwrap_or_default()).unwrap_or_default();
    let version = release.lines().find_map(|line| line.strip_prefix("VERSION_ID="));
    let version = numbers(version.unwrap_or_default().trim_matches('"'));
    let is_ubuntu = release.lines().any(|line| line == "ID=ubuntu");
    version > if is_ubuntu { [24, 4, 0] } else { [12, 0, 0] }
}

/// A running shell with its children.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Run {
    shell: sh::Shell,
    /// The file of `sh FILE`, if it cannot be read.
    missing: Option<String>,
    /// As a container's first shell: no process starts before this instant.
    pub(super) crowded_until: Timestamp,
    tty: Option<sh::Tty>,
    children: LiteMap<Ticket, App>,
    /// Children that went on in the background when the shell saw them end.
    detached: Vec<Ticket>,
    timers: LiteMap<Who, Timestamp>,
    /// The asker behind each open question, and its own number for it.
    asks: LiteMap<u64, (Who, u64)>,
}

/// The owner of a timer or question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Who {
    /// The shell's own, by its ticket.
    Own(Ticket),
    /// A child's.
    Child(Ticket),
}

impl Program for Run {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match input {
            Input::Start => self.begin(cx),
            Input::Timer => self.timers_due(cx),
            Input::Stdin(bytes) => self.keys(cx, &bytes),
            Input::Eof => self.feed(cx, sh::Input::Eof),
            Input::Interrupt => self.feed(cx, sh::Input::Interrupt),
            Input::Signal(number) => self.feed(cx, sh::Input::Signal(number)),
            Input::Request(_, port, _) => {
                let server = self.children.iter().find(|(_, it)| it.ports().contains(&port));
                if let Some(ticket) = server.map(|(ticket, _)| *ticket) {
                    self.child(cx, ticket, input);
                }
            }
            Input::Net(..) | Input::File(..) | Input::Facts(..) | Input::Docker(..) => {
                self.answered(cx, input);
            }
        }
        if let Some(at) = self.timers.values().min() {
            cx.sleep(at.since_us(cx.now));
        }
        // the end comes last
        if let Some(at) = cx.steps.iter().position(|step| matches!(step, Step::Exit(_))) {
            let end = cx.steps.remove(at);
            cx.steps.retain(|step| !matches!(step, Step::Exit(_)));
            cx.step(end);
        }
    }

    fn ports(&self) -> Vec<u16> {
        self.children.values().flat_map(App::ports).collect()
    }

    fn listens(&self, port: u16) -> bool {
        self.children.values().any(|child| child.listens(port))
    }

    fn is_loopback_only(&self, port: u16) -> bool {
        self.children.values().any(|child| child.is_loopback_only(port))
    }

    fn takes_ipv6(&self, port: u16) -> bool {
        self.children.values().any(|child| child.listens_on_ipv6(port))
    }

    fn megabytes(&self) -> u32 {
        self.children.values().map(App::megabytes).sum()
    }

    fn data(&self, files: &FileTree, wanted: crate::Wanted<'_>) -> Option<String> {
        self.children.values().find_map(|child| child.data(files, wanted))
    }

    fn stage(&self) -> Stage {
        self.children.values().map(App::stage).max().unwrap_or(Stage::Starting)
    }

    fn omits_files(&self) -> bool {
        self.children.values().any(App::omits_files)
    }

    fn routings(&self) -> Vec<Routing> {
        self.children.values().flat_map(App::routings).collect()
    }

    fn routing(&self, port: u16, request: &os::HttpRequest) -> Option<Routing> {
        self.children.values().find(|child| child.listens(port))?.routing(port, request)
    }

    /// An interrupt goes to what runs; other signals need a trap.
    fn signal(&self, number: i32) -> Option<Reaction> {
        if number == 2 && (!self.shell.is_program() || self.shell.hears_interrupt()) {
            return Some(Reaction::Interrupted);
        }
        self.shell.traps(number).then_some(Reaction::Catches)
    }

    fn command_lines(&self, argv: &[String]) -> Vec<String> {
        let children = self.children.values().flat_map(App::command_lines);
        std::iter::once(argv.join(" ")).chain(children).collect()
    }

    fn edits_lines(&self) -> bool {
        self.tty.is_some()
    }
}

impl Run {
    /// The shell or tool `name`, started with `argv`. A shell greets before its first prompt.
    pub(super) fn new(
        name: &str,
        greeting: &str,
        files: &FileTree,
        argv: &[String],
        place: &StartContext,
    ) -> Self {
        let (mut mode, file) = if matches!(name, "sh" | "ash" | "bash" | "dash") {
            sh::invoked(argv, place.tty)
        } else {
            let words = std::iter::once(name.to_owned()).chain(argv.iter().skip(1).cloned());
            (sh::Mode::Program(words.collect()), None)
        };
        let mut missing = None;
        if let (sh::Mode::Script { text, .. }, Some(file)) = (&mut mode, file) {
            let path = os::absolute(&place.cwd, &file);
            match files.read(&path) {
                Ok(bytes) => text.push_str(&String::from_utf8_lossy(&bytes)),
                Err(_) => missing = Some(path),
            }
        }
        let tty = (place.tty && !matches!(mode, sh::Mode::Program(_))).then(sh::Tty::default);
        let sign = if matches!(place.user.as_str(), "" | "0" | "root") { '#' } else { '$' };
        let prompt = match (name, files.exists("/bin/bash")) {
            ("bash", _) => format!("{}@{}:\\w{sign} ", place.user, place.hostname),
            (_, true) => format!("{sign} "),
            (_, false) => format!("\\w {sign} "),
        };
        let wget_prefers_ipv6 = place.has_ipv6 && wget_prefers_ipv6(files);
        let programs = Programs::of(files, place);
        let lacks = |tool: &&&str| match **tool {
            own if own == name => false,
            // It is looked for among the files each time, because `apk add` may replace it.
            "wget" if wget_prefers_ipv6 => true,
            other => !brings(files, other) && !programs.has(other),
        };
        let optional = OPTIONAL.iter().chain(&EXTRAS).chain(&OF_SHADOW);
        let options = sh::Options {
            kind: kind_of(name, files),
            dash_has_pipefail: dash_has_pipefail(files),
            greeting: greeting.to_owned(),
            prompt,
            mode,
            vars: place.env.iter().cloned().collect(),
            cwd: place.cwd.clone(),
            columns: 80,
            stdin_tty: place.tty,
            stdout_tty: place.tty,
            without: optional.filter(lacks).map(|&tool| tool.into()).collect(),
            wget_prefers_ipv6,
            pid: if place.pid_one { 1 } else { 30 },
            seed: place.seed,
            user: os::users::User::of_container(files, &place.user),
        };
        let mut shell = sh::Shell::new(options).on_base(sh::Base::of_image(files));
        if place.stdin && !place.tty {
            shell.set_piped();
        }
        let (children, timers, asks) = Default::default();
        Self {
            shell,
            missing,
            crowded_until: Timestamp(0),
            tty,
            children,
            detached: Vec::new(),
            timers,
            asks,
        }
    }

    pub(super) fn prompt_again(&self) -> Option<Vec<u8>> {
        self.tty.as_ref().and_then(|_| self.shell.prompt_again())
    }

    /// Processes that run here, this one among them.
    pub(super) fn processes(&self) -> usize {
        1 + self.children.values().map(App::processes).sum::<usize>()
    }

    fn begin(&mut self, cx: &mut Cx<'_>) {
        if let Some(name) = &self.missing {
            return cx.fail(2, format!("sh: can't open '{name}': No such file or directory\n"));
        }
        self.feed(cx, sh::Input::Start);
        // without `-i` and `-t` there is nothing to read
        if !cx.place.stdin && !cx.place.tty {
            self.feed(cx, sh::Input::Eof);
        }
    }

    /// Keys of a terminal become lines; a pipe's bytes go in as they are.
    fn keys(&mut self, cx: &mut Cx<'_>, bytes: &[u8]) {
        let editor = self.children.iter().find(|(_, child)| child.edits_lines());
        if let Some(ticket) = editor.map(|(ticket, _)| *ticket) {
            return self.child(cx, ticket, Input::Stdin(bytes.to_vec()));
        }
        let Some(tty) = &mut self.tty else {
            return self.feed(cx, sh::Input::Stdin(bytes.to_vec()));
        };
        for event in tty.input(bytes) {
            match event {
                sh::tty::TtyEvent::Echo(bytes) => cx.step(Step::Out(bytes)),
                sh::tty::TtyEvent::Line(line) => self.feed(cx, sh::Input::Stdin(line)),
                sh::tty::TtyEvent::Eof => self.feed(cx, sh::Input::Eof),
                sh::tty::TtyEvent::Interrupt => self.feed(cx, sh::Input::Interrupt),
            }
        }
    }

    fn timers_due(&mut self, cx: &mut Cx<'_>) {
        let due: Vec<Who> =
            self.timers.iter().filter(|(_, at)| **at <= cx.now).map(|(who, _)| *who).collect();
        for who in due {
            self.timers.remove(&who);
            match who {
                Who::Own(ticket) => self.feed(cx, sh::Input::Answer(ticket, sh::Answer::Timer)),
                Who::Child(ticket) => self.child(cx, ticket, Input::Timer),
            }
        }
    }

    /// Passes an answer on to its asker.
    fn answered(&mut self, cx: &mut Cx<'_>, mut input: Input) {
        let (Input::Net(number, _)
        | Input::File(number, _)
        | Input::Facts(number, _)
        | Input::Docker(number, _)) = &mut input
        else {
            return;
        };
        let Some((who, own)) = self.asks.remove(number) else { return };
        *number = own;
        let (ticket, answer) = match (who, input) {
            (Who::Child(ticket), input) => return self.child(cx, ticket, input),
            (Who::Own(ticket), Input::Net(_, answer)) => (ticket, sh::Answer::Net(answer)),
            (Who::Own(ticket), Input::File(_, answer)) => (ticket, sh::Answer::File(answer)),
            (Who::Own(ticket), Input::Facts(_, facts)) => (ticket, sh::Answer::Facts(facts)),
            (Who::Own(_), _) => return,
        };
        self.feed(cx, sh::Input::Answer(ticket, answer));
    }

    /// Gives the shell something and passes on what it wants.
    fn feed(&mut self, cx: &mut Cx<'_>, input: sh::Input) {
        for step in self.shell.resume(cx.now, input) {
            match step {
                sh::Step::Out(bytes) => cx.step(Step::Out(bytes)),
                sh::Step::Err(bytes) => cx.step(Step::Err(bytes)),
                sh::Step::Note(note) => cx.step(Step::Note(note)),
                sh::Step::Ask(ticket, ask) => self.ask(cx, ticket, ask),
                sh::Step::Cancel(ticket) => self.forget(Who::Own(ticket)),
                sh::Step::Exec(ticket, exec) => self.start_child(cx, ticket, *exec),
                sh::Step::Feed(ticket, bytes) => self.child(cx, ticket, Input::Stdin(bytes)),
                sh::Step::FeedEof(ticket) => self.child(cx, ticket, Input::Eof),
                sh::Step::Interrupt(ticket)
                | sh::Step::Terminate(ticket)
                | sh::Step::BrokenPipe(ticket) => self.end_child(cx, ticket, 130),
                sh::Step::Clear => cx.out("\x1b[H\x1b[2J"),
                sh::Step::Ran(_) | sh::Step::Idle(_) => {}
                sh::Step::Exit(code) => cx.exit(code),
            }
        }
    }

    /// Gives the shell news of a child.
    fn tell(&mut self, cx: &mut Cx<'_>, ticket: Ticket, news: sh::Child) {
        self.feed(cx, sh::Input::Child(ticket, news));
    }

    fn forget(&mut self, who: Who) {
        self.timers.remove(&who);
        self.asks.retain(|_, (asker, _)| *asker != who);
    }

    fn ask(&mut self, cx: &mut Cx<'_>, ticket: Ticket, ask: sh::Ask) {
        let step = match ask {
            sh::Ask::Sleep(sh::FOREVER) => return,
            sh::Ask::Sleep(us) => Step::Sleep(us),
            sh::Ask::File(ask) => Step::File(0, ask, self.shell.user_of(ticket)),
            sh::Ask::Net(request) => Step::Net(0, request),
            sh::Ask::Facts => Step::Facts(0),
        };
        self.pass_on(cx, Who::Own(ticket), step);
    }

    /// Makes a step this program's own: one timer serves all, and questions get new numbers.
    fn pass_on(&mut self, cx: &mut Cx<'_>, who: Who, mut step: Step) {
        if let Step::Sleep(us) = step {
            self.timers.insert(who, Timestamp(cx.now.0.saturating_add(us)));
            return;
        }
        if let Step::Net(number, _)
        | Step::File(number, ..)
        | Step::Facts(number)
        | Step::Docker(number, ..) = &mut step
        {
            let own = std::mem::replace(number, cx.number());
            self.asks.insert(*number, (who, own));
        }
        cx.step(step);
    }

    fn start_child(&mut self, cx: &mut Cx<'_>, ticket: Ticket, exec: sh::Exec) {
        let terminals = self.shell.terminals_for(&exec);
        let mut place = StartContext {
            env: exec.vars.into_iter().collect(),
            cwd: exec.cwd,
            user: exec.user.name,
            ..cx.place.clone()
        };
        let plain = exec.inherits_stdin && exec.inherits_stdout && exec.inherits_stderr;
        let found = || launch(cx.files, &exec.argv, place.clone(), Starter::Shell).is_ok();
        // Only process 1 gets the stop signal, so the lab lets any other shell stay. So does one
        // behind a pipe, since it may already hold the program's input.
        let gives_way =
            exec.is_last && cx.place.pid_one && !self.shell.is_piped() && execs_last_command(cx);
        if (exec.replaces || gives_way) && plain && self.children.is_empty() && found() {
            cx.next = Some((exec.argv, place));
            return;
        }
        place.tty &= exec.inherits_stdin && exec.inherits_stdout && !exec.background;
        place.stdin |= !exec.inherits_stdin;
        place.pid_one = false;
        place.seed = exec.seed;
        if *cx.room == 0 {
            return self.tell(cx, ticket, sh::Child::NoRoom);
        }
        match launch(cx.files, &exec.argv, place, Starter::Shell) {
            Ok(mut app) => {
                if let super::Kind::Shell(child) = &mut app.kind {
                    child.shell.inherit_terminals(terminals);
                }
                *cx.room -= 1;
                self.children.insert(ticket, app);
                self.child(cx, ticket, Input::Start);
                let reads = |it: &App| !exec.inherits_stdin || !it.kind.program().ignores_input();
                if self.children.get(&ticket).is_some_and(reads) && !self.detached.contains(&ticket)
                {
                    self.tell(cx, ticket, sh::Child::Reads);
                }
            }
            Err(LaunchError::Denied(name)) => {
                let shell = cx.argv.first().map_or("sh", String::as_str);
                let text = format!("{shell}: {name}: Permission denied\n");
                self.tell(cx, ticket, sh::Child::Err(text.into_bytes()));
                self.tell(cx, ticket, sh::Child::Exit(126));
            }
            Err(LaunchError::NotFound(_) | LaunchError::NoFile(_)) => {
                self.tell(cx, ticket, sh::Child::NotFound);
            }
        }
    }

    fn end_child(&mut self, cx: &mut Cx<'_>, ticket: Ticket, code: i32) {
        let Some(child) = self.children.remove(&ticket) else { return };
        // a limit that was reached stays so for a while
        if *cx.room > 0 {
            *cx.room += child.processes();
        }
        self.forget(Who::Child(ticket));
        if self.detached.contains(&ticket) {
            self.detached.retain(|other| *other != ticket);
        } else {
            self.tell(cx, ticket, sh::Child::Exit(code));
        }
    }

    fn child(&mut self, cx: &mut Cx<'_>, ticket: Ticket, input: Input) {
        let Some(child) = self.children.get_mut(&ticket) else { return };
        for step in child.resume_in(cx.now, input, cx.files, cx.room) {
            match (step, self.detached.contains(&ticket)) {
                (Step::Out(bytes), false) => self.tell(cx, ticket, sh::Child::Out(bytes)),
                (Step::Err(bytes), false) => self.tell(cx, ticket, sh::Child::Err(bytes)),
                (Step::Note(note), false) => self.tell(cx, ticket, sh::Child::Note(note)),
                (Step::Exit(code), _) => return self.end_child(cx, ticket, code),
                (Step::Detach, _) => {
                    self.detached.push(ticket);
                    self.tell(cx, ticket, sh::Child::Exit(0));
                }
                (step, _) => self.pass_on(cx, Who::Child(ticket), step),
            }
        }
    }
}
