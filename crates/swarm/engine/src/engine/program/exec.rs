//! `docker exec`: further programs in a running container. Health probes are made of the same.

use crate::engine::container::{Process, run};
use crate::engine::{Engine, Job, Key, no_such, timing};
use api::{
    ApiError, ContainerId, ContainerStatusWord, ErrorKind, ExecConfig, Release, Request, Response,
    Timestamp,
};
use apps::Input;
use os::files::Errno;
use sim::Streams;

/// Output of a probe that is kept (moby `daemon/health.go`).
const PROBE_OUTPUT: usize = 4096;

/// A program run in a container beside its own.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Exec {
    pub(crate) container: ContainerId,
    pub(crate) config: ExecConfig,
    pub(crate) process: Option<Process>,
    /// The call that follows its output.
    pub(crate) call: Option<u64>,
    /// A health probe: since when, and what it printed.
    pub(crate) probe: Option<(Timestamp, Vec<u8>)>,
    pub(crate) started: bool,
    pub(crate) exit: Option<i32>,
}

/// The status that 29 gives an exec whose program did not start. The real daemon also searches
/// the runtime's words for it (moby `setExitCodeFromError`).
fn status_of(why: &str) -> i32 {
    let missing = ["executable file not found", "no such file or directory", "not a directory"];
    if why.contains("permission denied") {
        126
    } else if missing.iter().any(|words| why.contains(words)) {
        127
    } else {
        128
    }
}

impl Engine {
    #[expect(clippy::wildcard_enum_match_arm, reason = "only exec requests come here")]
    pub(in crate::engine) fn exec_call(
        &mut self,
        call: u64,
        req: Request,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Option<Result<Response, ApiError>> {
        match req {
            Request::ExecCreate { container, exec } => {
                Some(self.exec_create(&container, exec, now, rng))
            }
            Request::ExecStart { exec } => match self.exec_start(call, &exec, now, rng) {
                Ok(()) => None,
                Err(error) => Some(Err(error)),
            },
            _ => Some(Ok(Response::Done)),
        }
    }

    fn exec_create(
        &mut self,
        reference: &str,
        config: ExecConfig,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Response, ApiError> {
        let id = self.find(reference)?;
        let container = self.container(id).ok_or_else(|| no_such(reference))?;
        let conflict = |text: String| Err(ApiError::new(409, text));
        if container.process.is_none() {
            return Err(container.not_running());
        }
        if container.state.status == ContainerStatusWord::Paused {
            return conflict(format!(
                "Container {reference} is paused, unpause the container before exec"
            ));
        }
        // 20.10 looks for the user only when the program starts.
        if self.release() >= Release::V29 {
            self.check_user(id, &config.user).map_err(|why| ApiError::new(400, why))?;
        }
        let name = self.new_exec(id, config, now, rng);
        Ok(Response::Created { id: name, warnings: Vec::new() })
    }

    /// Writes a new exec down and tells of it.
    pub(in crate::engine) fn new_exec(
        &mut self,
        container: ContainerId,
        config: ExecConfig,
        now: Timestamp,
        rng: &mut Streams,
    ) -> String {
        let name = self.new_hex(rng).to_string();
        self.exec_event(now, container, "exec_create", &config, &name);
        let exec = Exec {
            container,
            config,
            process: None,
            call: None,
            probe: None,
            started: false,
            exit: None,
        };
        self.execs.insert(name.clone(), exec);
        name
    }

    /// The command is told as its first word, a blank, the others (moby `daemon/exec.go`).
    pub(in crate::engine) fn exec_event(
        &mut self,
        now: Timestamp,
        container: ContainerId,
        what: &str,
        config: &ExecConfig,
        name: &str,
    ) {
        let (first, rest) = config.cmd.split_first().map_or(("", &[][..]), |(f, r)| (f, r));
        let action = format!("{what}: {first} {}", rest.join(" "));
        self.container_event(now, container, &action, &[("execID", name.to_owned())]);
    }

    fn exec_start(
        &mut self,
        call: u64,
        name: &str,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<(), ApiError> {
        let missing = || ApiError::new(404, format!("No such exec instance: {name}"));
        let exec = self.execs.get_mut(name).ok_or_else(missing)?;
        if exec.started {
            return Err(ApiError::new(
                409,
                format!("Error: Exec command {name} is already running"),
            ));
        }
        exec.started = true;
        let (id, config) = (exec.container, exec.config.clone());
        exec.call = Some(call);
        self.exec_event(now, id, "exec_start", &config, name);
        self.drawn(now, timing::EXEC, Job::Exec { exec: name.to_owned() }, rng);
        Ok(())
    }

    /// The program of an exec starts.
    pub(in crate::engine) fn exec_now(&mut self, name: &str, now: Timestamp, rng: &mut Streams) {
        let Some(exec) = self.execs.get(name) else {
            return;
        };
        let (id, config) = (exec.container, exec.config.clone());
        let seed = self.next_shell_seed();
        let Some(container) = self.containers.get(&id).filter(|c| c.process.is_some()) else {
            return self.exec_ended(name, 137, now);
        };
        let mut place = run::place_of(container, false, seed);
        if !config.working_dir.is_empty() {
            place.cwd.clone_from(&config.working_dir);
        }
        if !config.user.is_empty() {
            place.user.clone_from(&config.user);
        }
        place.env = run::environment(container, &place.user, config.tty, &config.env);
        place.tty = config.tty;
        place.stdin = config.attach_stdin;
        let started = |why: String| format!("unable to start container process: {why}");
        let launched = self.launch(id, &config.cmd, place).map_err(|error| started(error.text()));
        let placed = self.check_directory(id, &config.working_dir);
        let launched =
            placed.and(launched).map_err(|why| self.error(400, ErrorKind::ExecFailed(why)));
        let user = self.check_user(id, &config.user).map_err(|why| ApiError::new(400, why));
        let launched = user.and(launched);
        // who does not stay for the output hears whether it started
        if config.detach
            && let Some(call) = self.execs.get_mut(name).and_then(|exec| exec.call.take())
        {
            let told = launched.as_ref().map(|_| Response::Done);
            self.done(call, told.map_err(Clone::clone));
        }
        match launched {
            Ok(app) => {
                let pid = self.new_pid();
                if let Some(exec) = self.execs.get_mut(name) {
                    exec.process = Some(Process {
                        app,
                        pid,
                        wake: 0,
                        missed_wake: false,
                        backlog: Vec::new(),
                        lock: None,
                        start_up_files: Vec::new(),
                    });
                }
                let key = Key::Exec(name.to_owned());
                self.resume(&key, Input::Start, now, rng);
                self.send_early(&key, now, rng);
            }
            Err(ApiError { message: text, .. }) => {
                self.exec_output(name, false, format!("{text}\r\n").as_bytes());
                // what never ran does not die
                if let Some(exec) = self.execs.get_mut(name) {
                    exec.started = false;
                }
                self.exec_ended(name, self.release().pick(126, status_of(&text)), now);
            }
        }
    }

    /// `--workdir` is there already (runc `libcontainer/specconv` and `init_linux.go`).
    fn check_directory(&mut self, id: ContainerId, place: &str) -> Result<(), String> {
        if place.is_empty() {
            return Ok(());
        }
        if !place.starts_with('/') {
            return Err("Cwd must be an absolute path".to_owned());
        }
        let found = self.view_of(id).map_or(Err(Errno::NoEnt), |files| files.stat(place));
        let why = match found {
            Ok(stat) if stat.dir => return Ok(()),
            Ok(_) => Errno::NotDir,
            Err(why) => why,
        };
        Err(format!(
            "unable to start container process: chdir to cwd ({place:?}) set in config.json \
             failed: {}",
            why.go_text()
        ))
    }

    pub(super) fn exec_output(&mut self, name: &str, stderr: bool, bytes: &[u8]) {
        let Some(exec) = self.execs.get_mut(name) else {
            return;
        };
        if let Some((_, kept)) = &mut exec.probe {
            let room = PROBE_OUTPUT.saturating_sub(kept.len());
            kept.extend(bytes.iter().take(room));
        }
        let stderr = stderr && !exec.config.tty;
        if let Some(call) = exec.call {
            self.exec_item(call, stderr, bytes);
        }
    }

    /// Gives a note of the lab to the caller of an exec. The result of a probe is a string, so it
    /// gets the plain words, and the container keeps the note.
    pub(super) fn exec_note(&mut self, name: &str, note: api::Note) {
        let Some(exec) = self.execs.get(name) else { return };
        let (id, is_probe) = (exec.container, exec.probe.is_some());
        if let Some(call) = exec.call {
            self.item(call, api::Item::Note(note));
        } else if is_probe {
            self.exec_output(name, true, (note.plain() + "\n").as_bytes());
            if let Some(container) = self.containers.get_mut(&id) {
                container.probe_note = Some(note);
            }
        }
    }

    pub(in crate::engine) fn exec_ended(&mut self, name: &str, code: i32, now: Timestamp) {
        let Some(exec) = self.execs.get_mut(name) else {
            return;
        };
        exec.process = None;
        exec.exit = Some(code);
        let (id, call, probe) = (exec.container, exec.call.take(), exec.probe.take());
        if exec.started {
            let more = [("execID", name.to_owned()), ("exitCode", code.to_string())];
            self.container_event(now, id, "exec_die", &more);
        }
        self.execs.remove(name);
        if let Some(call) = call {
            self.done(call, Ok(Response::Exit { code, error: String::new() }));
        }
        if let Some((began, output)) = probe {
            self.probe_done(id, began, code, &output, now);
        }
    }

    /// The container's main program has ended, and with it everything in it.
    pub(in crate::engine) fn end_execs_of(&mut self, id: ContainerId, now: Timestamp) {
        let names: Vec<String> = self
            .execs
            .iter()
            .filter(|(_, exec)| exec.container == id && exec.started)
            .map(|(name, _)| name.clone())
            .collect();
        for name in names {
            if let Some(exec) = self.execs.get_mut(&name) {
                exec.probe = None;
            }
            self.exec_ended(&name, 137, now);
        }
    }
}
