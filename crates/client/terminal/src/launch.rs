//! Starts a program that a shell does not have itself: one of the host's, or one that needs the
//! terminal, such as an editor, `watch` or another shell.

use crate::editor_program::Nano;
use crate::finished::WorkbenchEvent;
use crate::interpreter::interpreter;
use crate::lab_commands::{self, OutsideWord, Word};
use crate::session::{At, Program, Watch};
use crate::workbench::{Workbench, is_unattended};
use host::{Launch, complaining, daemon, done, failed, lacking, refused, script};
use lab::{Fault, FaultError, Machine};
use os::Errno;

pub(crate) type Start = host::Start<Program>;

impl Workbench {
    /// Starts a program of the host on a machine.
    pub(crate) fn start_host_program(
        &mut self,
        at: At,
        on: Machine,
        exec: &sh::Exec,
        is_piped: bool,
    ) -> Start {
        let argv = &exec.argv;
        if let Some(word) = lab_commands::find(argv).filter(|_| !is_unattended(at.terminal)) {
            return self.lab_word(at, word, argv);
        }
        let args: Vec<&str> = argv.iter().skip(1).map(String::as_str).collect();
        if !exec.user.is_root()
            && let Some(refusal) = host::privileged::refusal(&argv[0], &args)
        {
            return refusal.map(Program::Host);
        }
        let started = self.with_system(at, on, |system| host::start(system, exec, &args, is_piped));
        if let Some(start) = started {
            return start.map(Program::Host);
        }
        match argv.first().map_or("", String::as_str) {
            "watch" => watch(&args, exec),
            "dockerd" => self.dockerd(on, &args),
            "nano" | "vi" | "vim" => self.nano(on, exec, &args),
            // the machines have no Python, but tutorials indent JSON with this module
            "python" | "python3" if args.starts_with(&["-m", "json.tool"]) => {
                script("jq --indent 4 . \"$@\"", &args[2..])
            }
            "man" => manual(&args),
            "sh" | "dash" | "bash" | "/bin/sh" | "/bin/bash" => self.shell(at, on, exec),
            path if path.contains('/') => self.script(at, on, exec),
            name => match self.on_path(on, name, exec) {
                Some(path) => {
                    let argv = [&[path], &argv[1..]].concat();
                    self.script(at, on, &sh::Exec { argv, ..exec.clone() })
                }
                None => host::provisioning::advice(name).map(Program::Host),
            },
        }
    }

    /// The file of a learner's script that lies in a folder of `PATH`.
    fn on_path(&self, on: Machine, name: &str, exec: &sh::Exec) -> Option<String> {
        let (files, folders) = (self.lab.files(on)?, exec.vars.get("PATH")?.split(':'));
        let mut paths = folders.map(|folder| os::absolute(&exec.cwd, &format!("{folder}/{name}")));
        paths.find(|path| files.stat(path).is_ok_and(|stat| !stat.dir))
    }

    fn lab_word(&mut self, at: At, word: Word, argv: &[String]) -> Start {
        match word {
            Word::Usage(note) => refused(note, 2),
            Word::World(OutsideWord::Domain) => self.domain(&argv[0], &argv[1..]),
            Word::World(OutsideWord::StandIn) => self.stand_in(at, &argv[0], &argv[1..]),
            Word::World(OutsideWord::Night) => self.begin_night(at, argv),
            Word::Lesson(word) => {
                let machine = host::machine::name_of(self.lab(), at.terminal);
                let args = argv.iter().skip(1).cloned().collect();
                self.push_event(WorkbenchEvent::Word { machine, word: word.to_owned(), args });
                done("")
            }
            Word::Fault(fault) => {
                let mut result = self.fault(&fault);
                if let (Err(FaultError::AlreadySo), Fault::Heal(name)) = (&result, &fault) {
                    result = self.fault(&Fault::Thaw(name.clone()));
                }
                match result {
                    Ok(()) => done(""),
                    Err(FaultError::NoSuchMachine(name)) => {
                        refused(lab_commands::unknown_machine(&name), 1)
                    }
                    Err(FaultError::AlreadySo) => refused(lab_commands::already_so(), 1),
                    Err(other) => failed(format!("{other}\n"), 1),
                }
            }
        }
    }

    /// `bash`, `sh -c …`, `sh FILE`, `./FILE`.
    fn shell(&mut self, at: At, on: Machine, exec: &sh::Exec) -> Start {
        let session = self.terminals.get(&at.terminal).and_then(|t| t.sessions.get(&at.session));
        let tty = exec.inherits_stdin
            && exec.inherits_stdout
            && !exec.background
            && session.is_some_and(|session| session.interactive);
        let terminals =
            session.map(|session| session.shell.terminals_for(exec)).unwrap_or_default();
        let kind = sh::Kind::on_debian(&exec.argv[0]);
        let (mut mode, file) = sh::invoked(&exec.argv, tty);
        if mode == (sh::Mode::Stdin { prompt: true }) {
            mode = sh::Mode::Lines;
        }
        if let (Some(file), sh::Mode::Script { text, .. }) = (file, &mut mode) {
            let read = self.lab().files(on).map(|tree| tree.read(&os::absolute(&exec.cwd, &file)));
            match read {
                Some(Ok(bytes)) => text.push_str(&String::from_utf8_lossy(&bytes)),
                Some(Err(Errno::NoEnt)) if kind == sh::Kind::Dash => {
                    return failed(format!("sh: 0: cannot open {file}: No such file\n"), 2);
                }
                Some(Err(why)) => {
                    let text = format!("bash: {file}: {}\n", why.text());
                    return failed(text, if why == Errno::NoEnt { 127 } else { 126 });
                }
                None => return Start::NotFound,
            }
        }
        let parent = Some((at.session, at.ticket));
        let sh::Exec { vars, cwd, user, .. } = exec.clone();
        let inner =
            self.open_shell(at.terminal, on, parent, Launch { kind, mode, vars, cwd, user });
        if let Some(inner) = self.session_mut(at.terminal, inner) {
            inner.shell.inherit_terminals(terminals);
        }
        Start::Runs(Program::Shell { host: String::new() })
    }

    /// Runs a script of the lab with these arguments in place of a program.
    pub(crate) fn run_script(
        &mut self,
        at: At,
        on: Machine,
        exec: &sh::Exec,
        script: &str,
        args: Vec<String>,
    ) -> Start {
        let argv =
            ["bash", "-c", script, "bash"].map(str::to_owned).into_iter().chain(args).collect();
        self.shell(at, on, &sh::Exec { argv, ..exec.clone() })
    }

    /// A file run by its path: a script, if it may be run.
    fn script(&mut self, at: At, on: Machine, exec: &sh::Exec) -> Start {
        let name = exec.argv.first().map_or("", String::as_str);
        let stat = self.lab().files(on).map(|tree| tree.stat(&os::absolute(&exec.cwd, name)));
        let Some(Ok(stat)) = stat else { return Start::NotFound };
        if stat.dir {
            return failed(format!("bash: {name}: Is a directory\n"), 126);
        }
        if stat.mode & 0o111 == 0 || !exec.user.may_enter(&stat) {
            return failed(format!("bash: {name}: Permission denied\n"), 126);
        }
        let path = os::absolute(&exec.cwd, name);
        let content = self.lab().files(on).and_then(|tree| tree.content(&path).ok());
        let head = content.map(|content| content.part(0, 256)).unwrap_or_default();
        let caller = self.session(at.terminal, at.session).and_then(|session| session.shell.env());
        let caller = caller.map(sh::Env::kind).unwrap_or_default();
        let mut argv = match interpreter(name, &String::from_utf8_lossy(&head), caller) {
            Ok(words) => words,
            Err((text, status)) => return complaining(text, status),
        };
        argv.extend(exec.argv.iter().cloned());
        self.shell(at, on, &sh::Exec { argv, ..exec.clone() })
    }

    /// Play with Docker's way to start the daemon again. Here the command ends when it runs.
    fn dockerd(&mut self, on: Machine, args: &[&str]) -> Start {
        if !args.is_empty() {
            let text = api::not_modelled_but(
                format!("dockerd {}", args.join(" ")),
                api::note!("note.use", tool = "/etc/docker/daemon.json"),
            );
            return refused(text, 1);
        }
        if self.fault(&Fault::DaemonStart(host::machine::name_of(self.lab(), on))).is_err() {
            let why = "pid file found, ensure docker is not running or delete /var/run/docker.pid";
            return failed(format!("failed to start daemon: {why}\n"), 1);
        }
        Start::Sleeps(Program::Host(daemon(true, false)), 100_000)
    }

    fn nano(&mut self, on: Machine, exec: &sh::Exec, args: &[&str]) -> Start {
        if !exec.inherits_stdout || !exec.inherits_stdin {
            return failed("Too many errors from stdin\n", 1);
        }
        let program = exec.argv.first().map_or("", String::as_str);
        let name = args.iter().find(|a| !a.starts_with(['-', '+'])).copied().unwrap_or("");
        let path = os::absolute(&exec.cwd, name);
        let read = self.lab().files(on).map(|tree| tree.read(&path));
        let (text, known) = match read {
            Some(Ok(bytes)) => (String::from_utf8_lossy(&bytes).into_owned(), true),
            _ => (String::new(), false),
        };
        let legacy = self.lab().config().legacy;
        let mut nano = Nano::new(program, name, &text, known, legacy);
        let line = args.iter().find_map(|arg| arg.strip_prefix('+')?.parse().ok());
        if let Some(line) = line.filter(|_| !legacy.has(api::Quirk::PlainEditors)) {
            nano.go_to(line);
        }
        Start::Runs(Program::Nano(Box::new(nano)))
    }
}

/// There are no manual pages; docker's (`docker-service-ls`) say what `--help` says.
fn manual(args: &[&str]) -> Start {
    let name = args.iter().filter(|a| !a.starts_with('-') && a.parse::<u8>().is_err());
    let name = name.copied().collect::<Vec<_>>().join("-");
    let command = name.strip_prefix("docker-").map(str::to_owned);
    if name.is_empty() {
        return failed("What manual page do you want?\nFor example, try 'man docker'.\n", 1);
    }
    let mut text = format!("No manual entry for {name}\n");
    let called = |row: &docker::Coverage| Some(row.command.replace(' ', "-")) == command;
    if name == "docker" {
        text.push_str("See 'docker --help'.\n");
    }
    if let Some(row) = docker::commands().into_iter().find(called) {
        text.push_str(&format!("See 'docker {} --help'.\n", row.command));
    }
    failed(text, 16)
}

fn watch(args: &[&str], exec: &sh::Exec) -> Start {
    let (mut every_us, mut title) = (2_000_000, true);
    let mut rest = args.iter().peekable();
    while let Some(flag) = rest.next_if(|a| a.starts_with('-')) {
        let value = match *flag {
            "-n" | "--interval" => rest.next().copied(),
            "-t" | "--no-title" => {
                title = false;
                continue;
            }
            "-e" | "--errexit" | "-g" | "--chgexit" => {
                return lacking(&format!("watch {flag}"));
            }
            other => other.strip_prefix("-n").or_else(|| other.strip_prefix("--interval=")),
        };
        // tenths at least, as watch has it
        let us = value.and_then(tenths);
        every_us = us.unwrap_or(every_us).max(100_000);
    }
    let command: Vec<&str> = rest.copied().collect();
    if command.is_empty() {
        return failed("Usage:\n watch [options] command\n", 1);
    }
    if !exec.inherits_stdout {
        return failed("watch: its output is no terminal\n", 1);
    }
    Start::Sleeps(
        Program::Watch(Box::new(Watch {
            command: command.join(" "),
            every_us,
            title,
            session: None,
            shown: crate::display::Display::default(),
        })),
        0,
    )
}

/// `2`, `0.5`: microseconds.
fn tenths(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, "0"));
    let tenth = fraction.chars().next()?.to_digit(10)?;
    let whole = if whole.is_empty() { 0 } else { whole.parse::<u64>().ok()? };
    Some(whole.min(86_400) * 1_000_000 + u64::from(tenth) * 100_000)
}
