//! Programs of the host: started, resumed, given keys.

#![expect(
    clippy::wildcard_enum_match_arm,
    reason = "each program names the inputs it knows; any other means nothing to it"
)]

use super::client::failed;
use super::{Action, Fault, In, Key, Machine, Timer, Workbench};
use crate::display::Display;
use crate::launch::Start;
use crate::session::{At, Child, Inside, Program, Session};
use host::Launch;
use host::cron::crontab::install_crontab;
use host::machine;
use lab::Printed;
use os::users::Account;
use std::collections::BTreeMap;

/// Shells within shells of one terminal: a script that calls itself comes to an end.
const SESSIONS: usize = 200;

impl Workbench {
    /// Starts a program that the shell does not have.
    pub(super) fn exec(&mut self, at: At, exec: &sh::Exec) {
        // A crontab often names a program with its folder.
        let named = exec.argv.first().and_then(|path| path.rsplit_once('/'));
        if let Some(("/usr/bin" | "/usr/sbin", name)) = named
            && host::NAMES.contains(&name)
        {
            let argv = [&[name.to_owned()], &exec.argv[1..]].concat();
            return self.exec(at, &sh::Exec { argv, ..exec.clone() });
        }
        if !self.has_room(at) {
            return self.does_not_begin(at, sh::Child::NoRoom);
        }
        let Some(session) = self.session(at.terminal, at.session) else { return };
        let (on, interactive) = (session.machine, session.interactive);
        let piped = !exec.inherits_stdin || session.shell.is_piped();
        let on_terminal = interactive && exec.inherits_stdout && !exec.background;
        // A script's programs share its terminal, while those behind `ssh` or cron have none.
        let script = session
            .parent
            .and_then(|(outer, ticket)| self.session(at.terminal, outer)?.children.get(&ticket));
        let lends = |it: &Child| {
            it.has_keyboard && matches!(&it.program, Program::Shell { host } if host.is_empty())
        };
        let has_keyboard =
            (interactive || script.is_some_and(lends)) && exec.inherits_stdin && !exec.background;
        let mut child = Child {
            words: exec.argv.clone(),
            cwd: exec.cwd.clone(),
            user: exec.user.clone(),
            program: Program::Over,
            display: Display::default(),
            stdout: Vec::new(),
            stderr: Vec::new(),
            kinds: Vec::new(),
            deploying: crate::deployments::Deploying::default(),
            started: self.now(),
            on_terminal,
            has_keyboard,
            reads_lines: interactive
                && exec.inherits_stdin
                && !exec.background
                && docker::reads_lines(&exec.argv),
            changed_files: false,
            inside: inside(&exec.argv),
        };
        if exec.argv.first().is_some_and(|name| name == "docker" || name == "docker-compose") {
            let target = self.docker_host(at, on, exec);
            let columns = self.terminals.get(&at.terminal).map_or(80, |t| t.view.columns);
            let tty = interactive && !exec.background;
            // In a script, only a command with `-t` gets the keys.
            let wants_keys = || {
                docker::canonical(&exec.argv)
                    .is_some_and(|it| it.words.iter().any(|it| it == "--tty"))
            };
            let stdin_tty = has_keyboard && (tty || wants_keys());
            let path = os::absolute(&exec.cwd, &docker::config_path(&exec.argv, &exec.vars));
            let config = self.lab.files(on).and_then(|files| files.read(&path).ok());
            let env = docker::Env {
                release: self.lab.config().release,
                config: config.unwrap_or_default(),
                vars: exec.vars.clone(),
                columns,
                stdin_tty,
                stdout_tty: tty && exec.inherits_stdout,
                stderr_tty: tty && exec.inherits_stderr,
                host: self.name(on),
                cwd: exec.cwd.clone(),
                order: self.client_order.clone(),
            };
            let process = Box::new(docker::start(&exec.argv, env));
            let api = self.chosen_api(at, &target, exec);
            child.program = Program::Docker { process, target, api, calls: BTreeMap::new() };
            self.insert_child(at, child);
            if docker::reads_lines(&exec.argv) {
                self.reads_input(at);
            }
            self.actions.push_back(Action::Program(at, In::Start));
            if !tty && !stdin_tty && !piped {
                // nothing can be typed into it
                self.actions.push_back(Action::Program(at, In::Eof));
            }
            return;
        }
        self.insert_child(at, child);
        self.reads_input(at);
        let start = self.start_host_program(at, on, exec, piped);
        self.begin(at, on, exec, piped, start);
    }

    /// Does what a program of the host asks for at its start.
    fn begin(&mut self, at: At, on: Machine, exec: &sh::Exec, piped: bool, start: Start) {
        match start {
            Start::Script { text, args } => {
                let shell = self.run_script(at, on, exec, text, args);
                self.begin(at, on, exec, piped, shell);
            }
            Start::LogsIn(remote) => {
                let host = remote.host.clone();
                self.open_remote(at, exec, *remote);
                self.begin(at, on, exec, piped, Start::Runs(Program::Shell { host }));
            }
            Start::ShutsDown { reboots, latest } => {
                self.finish_shutdown(on, reboots, latest);
                self.set_program(at, Program::Over);
            }
            Start::NotFound => {
                if let Some(session) = self.session_mut(at.terminal, at.session) {
                    session.children.remove(&at.ticket);
                }
                self.does_not_begin(at, sh::Child::NotFound);
            }
            Start::Done(printed) => self.end_with(at, printed),
            Start::Runs(program) => {
                if piped && let Some(open) = self.terminals.get_mut(&at.terminal) {
                    let sessions = open.sessions.iter_mut().map(|(_, session)| session);
                    let inner = sessions.filter(|it| it.parent == Some((at.session, at.ticket)));
                    inner.for_each(|session| session.shell.set_piped());
                }
                let nano = matches!(program, Program::Nano(_));
                self.set_program(at, program);
                if nano {
                    if let Some(terminal) = self.terminals.get_mut(&at.terminal) {
                        terminal.raw = Some((at.session, at.ticket));
                    }
                    self.actions.push_back(Action::Program(at, In::Start));
                }
            }
            Start::Sleeps(program, us) => {
                self.set_program(at, program);
                self.set_timer(us, Timer::Program(at));
            }
        }
    }

    /// A program prints this and ends.
    pub(crate) fn end_with(&mut self, at: At, printed: Printed) {
        let status = printed.status;
        self.print(at, printed);
        self.actions.push_back(Action::End(at, status));
    }

    pub(crate) fn print(&mut self, at: At, Printed { out, err, notes, .. }: Printed) {
        self.program_writes(at, out.into_bytes(), false);
        self.program_writes(at, err.into_bytes(), true);
        notes.into_iter().for_each(|note| self.program_notes(at, note));
    }

    fn has_room(&mut self, at: At) -> bool {
        let now = self.now();
        let Some(open) = self.terminals.get_mut(&at.terminal) else { return true };
        if open.sessions.len() > SESSIONS {
            open.crowded_until = api::Timestamp(now.0 + sh::CROWDED_US);
            return false;
        }
        now >= open.crowded_until || open.sessions.get(&at.session).is_some_and(|it| it.interactive)
    }

    pub(super) fn reads_input(&mut self, at: At) {
        let input = sh::Input::Child(at.ticket, sh::Child::Reads);
        self.actions.push_back(Action::Shell(at.terminal, at.session, input));
    }

    fn does_not_begin(&mut self, at: At, why: sh::Child) {
        let input = sh::Input::Child(at.ticket, why);
        self.actions.push_back(Action::Shell(at.terminal, at.session, input));
    }

    fn insert_child(&mut self, at: At, child: Child) {
        if let Some(session) = self.session_mut(at.terminal, at.session) {
            session.children.insert(at.ticket, child);
        }
    }

    pub(crate) fn set_program(&mut self, at: At, program: Program) {
        if let Some(child) = self.child_mut(at) {
            child.program = program;
        }
    }

    /// Resumes a program.
    pub(super) fn program(&mut self, at: At, input: In) {
        let now = self.now();
        let Some(child) = self.child_mut(at) else { return };
        let input = match input {
            In::Terminate if !matches!(child.program, Program::Docker { .. }) => In::Interrupt,
            input => input,
        };
        match &mut child.program {
            Program::Docker { process, .. } => {
                let steps = process.resume(docker::Now(now), input);
                for step in steps {
                    self.docker_step(at, step);
                }
            }
            Program::Nano(_) => {
                if matches!(input, In::Start | In::Resize(_)) {
                    self.draw_nano(at);
                }
            }
            Program::Watch(watch) => match input {
                In::Interrupt => {
                    if let Some(inner) = watch.session.take() {
                        self.drop_with_inner(at.terminal, inner);
                    }
                    self.actions.push_back(Action::Full(at, None));
                    self.actions.push_back(Action::End(at, 0));
                }
                In::Timer => {
                    let command = watch.command.clone();
                    watch.shown.clear();
                    let on = self.session(at.terminal, at.session).map(|s| s.machine);
                    let Some(on) = on else { return };
                    let parent = Some((at.session, at.ticket));
                    let user = self.user_at(at);
                    let found =
                        self.lab.files(on).and_then(|files| Account::find(files, &user.name));
                    let account = Account { user, ..found.unwrap_or_else(Account::root) };
                    let vars = self.login_vars(on, &account);
                    let launch = Launch::of(
                        Account { shell: "sh".to_owned(), ..account },
                        Some(command),
                        vars,
                    );
                    let inner = self.open_shell(at.terminal, on, parent, launch);
                    if let Some(Child { program: Program::Watch(watch), .. }) = self.child_mut(at) {
                        watch.session = Some(inner);
                    }
                }
                _ => {}
            },
            Program::Shell { .. } => {
                let input = match input {
                    In::Interrupt => sh::Input::Interrupt,
                    In::Stdin(bytes) => sh::Input::Stdin(bytes),
                    In::Eof => sh::Input::Eof,
                    In::BrokenPipe => sh::Input::BrokenPipe,
                    _ => return,
                };
                let terminal = self.terminals.get(&at.terminal);
                let inner = terminal.and_then(|t| {
                    let mine = |s: &Session| s.parent == Some((at.session, at.ticket));
                    t.sessions.iter().find(|(_, s)| mine(s)).map(|(id, _)| *id)
                });
                if let Some(inner) = inner {
                    self.actions.push_back(Action::Shell(at.terminal, inner, input));
                }
            }
            Program::Host(host::Program::SshFails { .. })
            | Program::Host(host::Program::Crontab { .. })
            | Program::Host(host::Program::Night(_))
            | Program::Host(host::Program::Mount(_))
                if input == In::Interrupt =>
            {
                self.actions.push_back(Action::End(at, 130));
            }
            Program::Host(host::Program::SshFails { text }) if input == In::Timer => {
                let err = std::mem::take(text);
                self.end_with(at, Printed { err, status: 255, ..Printed::default() });
            }
            Program::Host(host::Program::Crontab { on, owner, text }) => match input {
                In::Stdin(bytes) if text.len() < host::cron::MAX_BYTES => text.extend(bytes),
                In::Stdin(_) => {
                    let err = "crontab is too long\n".to_owned();
                    child.program = Program::Over;
                    self.end_with(at, Printed { err, status: 1, ..Printed::default() });
                }
                In::Eof => {
                    let (on, owner, text) =
                        (*on, owner.clone(), String::from_utf8_lossy(text).into_owned());
                    let printed = self
                        .with_system(at, on, |system| install_crontab(system, &owner, "-", &text));
                    self.end_with(at, printed);
                }
                _ => {}
            },
            Program::Host(host::Program::Mount(mounting)) if input == In::Timer => {
                let mounting = mounting.clone();
                self.resume_mount(at, mounting);
            }
            Program::Host(host::Program::Night(night)) if input == In::Timer => {
                let night = night.clone();
                self.go_on_with_night(at, night);
            }
            Program::Host(host::Program::Daemon { running, then_start, tries }) => match input {
                In::Interrupt => self.actions.push_back(Action::End(at, 130)),
                In::Timer => {
                    let (running, then_start) = (*running, *then_start);
                    *tries = tries.saturating_sub(1);
                    let tired = *tries == 0;
                    self.wait_for_daemon(at, running, then_start, tired);
                }
                _ => {}
            },
            Program::Host(host::Program::SshFails { .. })
            | Program::Host(host::Program::Night(_))
            | Program::Host(host::Program::Mount(_))
            | Program::Over => {}
        }
    }

    fn wait_for_daemon(&mut self, at: At, running: bool, then_start: bool, tired: bool) {
        let Some(on) = self.session(at.terminal, at.session).map(|s| s.machine) else { return };
        if running && self.lab.start_refusal(on).is_some() && !machine::daemon_runs(&self.lab, on) {
            self.program_writes(at, host::failed_job("docker").into(), true);
            return self.actions.push_back(Action::End(at, 1));
        }
        let runs = if running {
            machine::daemon_runs(&self.lab, on)
        } else {
            // systemd waits for the daemon's end.
            let config = self.lab.config();
            let waits = !then_start && !config.legacy.stops_daemon_abruptly(config.release);
            machine::view_of(&self.lab, on).is_some_and(|m| m.daemon)
                || waits && self.lab.at(on).is_some_and(|node| node.engine().is_stopping())
        };
        if runs != running && !tired {
            self.set_timer(100_000, Timer::Program(at));
            return;
        }
        if then_start {
            let name = self.name(on);
            let _ = self.fault(&Fault::DaemonStart(name));
            self.set_program(
                at,
                Program::Host(host::Program::Daemon {
                    running: true,
                    then_start: false,
                    tries: 600,
                }),
            );
            self.set_timer(100_000, Timer::Program(at));
            return;
        }
        if running && runs {
            self.note(at.terminal, self.lab.ignored_settings(on));
            if self.lab.at(on).is_some_and(|node| node.engine().has_address_pools()) {
                self.note(at.terminal, vec![api::note!("note.docker.pools-in-info")]);
            }
        }
        self.actions.push_back(Action::End(at, i32::from(tired)));
    }

    /// A key for `nano`.
    pub(super) fn program_key(&mut self, at: At, key: Key) {
        use crate::editor_program::Asked;
        let asked = match self.child_mut(at).map(|c| &mut c.program) {
            Some(Program::Nano(nano)) => nano.key(key),
            _ => return,
        };
        match asked {
            Asked::Draw => self.draw_nano(at),
            Asked::Quit => self.leave_nano(at),
            Asked::Save(path, text) => {
                let wrote = match self.write_file(at, &path, text.into_bytes()) {
                    os::FileAnswer::Done => Ok(()),
                    other => Err(failed(&other).text().to_owned()),
                };
                if wrote.is_ok() {
                    self.note_saved(at, &path);
                }
                let Some(child) = self.child_mut(at) else { return };
                child.changed_files |= wrote.is_ok();
                let over = match &mut child.program {
                    Program::Nano(nano) => nano.saved(wrote),
                    _ => false,
                };
                if over {
                    self.leave_nano(at);
                } else {
                    self.draw_nano(at);
                }
            }
        }
    }

    fn draw_nano(&mut self, at: At) {
        let size = self.terminals.get(&at.terminal).map(|t| (t.view.columns, t.view.rows));
        let (columns, rows) = size.unwrap_or((80, 24));
        if let Some(Child { program: Program::Nano(nano), .. }) = self.child_mut(at) {
            let lines = nano.screen(columns, rows);
            self.actions.push_back(Action::Full(at, Some(lines)));
        }
    }

    fn leave_nano(&mut self, at: At) {
        self.actions.push_back(Action::Full(at, None));
        self.actions.push_back(Action::End(at, 0));
    }
}

/// The container of a nested prompt.
fn inside(argv: &[String]) -> Option<Inside> {
    let words: Vec<&str> = argv.iter().map(String::as_str).filter(|w| *w != "container").collect();
    if !matches!(words.as_slice(), ["docker", "exec", ..]) {
        return None;
    }
    let mut rest = words.iter().skip(2);
    let container = loop {
        let word = rest.next()?;
        match *word {
            "-e" | "--env" | "-u" | "--user" | "-w" | "--workdir" | "--env-file" => {
                rest.next();
            }
            flag if flag.starts_with('-') => {}
            name => break name,
        }
    };
    Some(Inside { container: container.to_owned(), ..Inside::default() })
}
