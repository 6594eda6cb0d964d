//! Start and end of a container's run: network, ports, program, exit, restart by policy.

use super::{Busy, Process, Waiter};
use crate::engine::network::attach::Then;
use crate::engine::nfs::Unmounted;
use crate::engine::{Engine, Job, Key, timing, wording};
use api::{
    ApiError, ContainerId, ContainerState, ContainerStatusWord, ErrorKind, Item, Release, Response,
    Timestamp,
};
use apps::{App, Input, LaunchError, StartContext, unknown};
use sim::Streams;

/// The shim and runc take numbers too.
const PID_STEP: u32 = 27;

impl Engine {
    /// The container is on its way to run; `calls` are answered when it does or cannot.
    pub(in crate::engine) fn begin_start(
        &mut self,
        id: ContainerId,
        calls: Vec<u64>,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        container.run += 1;
        container.busy = Busy::Starting;
        container.stop_asked = false;
        container.unreleased = false;
        container.state.oom_killed = false;
        container.in_memory.clear();
        if !calls.is_empty() {
            // Somebody asked for this start: the restart policy has all its attempts again.
            container.restart_count = 0;
        }
        let run = container.run;
        self.drawn(now, timing::NETWORK, Job::Connect { id, run, calls }, rng);
    }

    pub(in crate::engine) fn is_run(&self, id: ContainerId, run: u32) -> bool {
        self.containers.get(&id).is_some_and(|c| c.run == run)
    }

    /// A start that somebody cut short by removing the container.
    pub(in crate::engine) fn void_start(&mut self, id: ContainerId, calls: &[u64]) {
        for call in self.starters(id, calls) {
            self.done(call, Err(crate::engine::no_such(&id.to_string())));
        }
    }

    /// The calls that wait for a start: those that asked for it, and those that came while it went
    /// on.
    fn starters(&mut self, id: ContainerId, calls: &[u64]) -> Vec<u64> {
        let mut all = calls.to_vec();
        if let Some(container) = self.containers.get_mut(&id) {
            container.waiters.retain(|waiter| {
                let Waiter::Start(call) = waiter else { return true };
                all.push(*call);
                false
            });
        }
        all
    }

    pub(in crate::engine) fn connect_now(
        &mut self,
        id: ContainerId,
        run: u32,
        calls: Vec<u64>,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        if !self.is_run(id, run) {
            return self.void_start(id, &calls);
        }
        if let Some((target, wish)) = self.unattached(id) {
            let then = Then::Start { run, calls };
            return self.ask_attachment(id, target, &wish, then);
        }
        // 29 mounts the volumes before it joins the networks.
        let mounts_first = self.release().pick(false, true);
        if mounts_first {
            self.tell_mounts(id, "mount", now);
        }
        match self.join_networks(id, now, rng).and_then(|()| self.bind_ports(id, rng)) {
            Ok(()) => {
                if !mounts_first {
                    self.tell_mounts(id, "mount", now);
                }
                let overlays = self.overlays_of(id);
                let mut us = timing::draw(timing::RUN, &self.facts.hostname, rng);
                for _ in 0..overlays {
                    us += timing::draw(timing::OVERLAY, &self.facts.hostname, rng);
                }
                let us = us.saturating_add_signed(self.pace.start_us).max(timing::RUN_LEAST);
                self.after(now, us, Job::Run { id, run, calls });
            }
            Err(error) => self.connect_failed(id, error, &calls, now),
        }
    }

    /// A start ends because the container does not get its networks or its ports.
    pub(in crate::engine) fn connect_failed(
        &mut self,
        id: ContainerId,
        error: ApiError,
        calls: &[u64],
        now: Timestamp,
    ) {
        let mode = self.container(id).map_or("", |c| &c.config.host.network_mode);
        let own = !mode.starts_with("container:");
        let error = if own { wording::no_networking(self.release(), error) } else { error };
        self.start_failed(id, 128, error, calls, now);
    }

    pub(in crate::engine) fn run_now(
        &mut self,
        id: ContainerId,
        run: u32,
        calls: &[u64],
        now: Timestamp,
        rng: &mut Streams,
    ) {
        if !self.is_run(id, run) {
            return self.void_start(id, calls);
        }
        let user = self.containers.get(&id).map(|c| c.config.user.clone()).unwrap_or_default();
        let plain = |why: String| ApiError::new(500, why);
        let told = self.containers.get(&id).map(|c| {
            let host = &c.config.host;
            self.check_links_run(c)?;
            super::kernel::check_devices(host).map_err(plain)?;
            let checked = super::kernel::check_places(host).and_then(|()| super::log::start(host));
            checked.map_err(|kind| self.error(500, kind))
        });
        let mounted = match self.mount_devices(id, now) {
            Ok(()) => Ok(()),
            Err(Unmounted::Waits(us)) => {
                return self.after(now, us, Job::Run { id, run, calls: calls.to_vec() });
            }
            Err(Unmounted::Failed { place, why }) => {
                Err(plain(format!("error while mounting volume '{place}': {why}")))
            }
        };
        let told = told.unwrap_or(Ok(())).and(mounted);
        if let Err(error) = told.and_then(|()| self.check_user(id, &user).map_err(plain)) {
            return self.start_failed(id, 128, error, calls, now);
        }
        let seed = self.next_shell_seed();
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        let mut argv: Vec<String> =
            std::iter::once(&container.path).chain(&container.args).cloned().collect();
        let place = place_of(container, true, seed);
        let is_build = calls.iter().any(|call| crate::engine::build::owner(*call).is_some());
        if unknown::is_stand_in(&container.image.files) && !is_build {
            argv = unknown::first_process(&container.image.files, argv, &place);
        }
        let host = &container.config.host;
        let allowed = super::kernel::check_sysctls(&host.sysctls)
            .and_then(|()| super::kernel::check_open_files(host));
        let without_data = self.volumes_without_data(id);
        let prepared = allowed.and_then(|()| self.make_mount_points(id, now));
        self.mark_initialised(&without_data);
        let launched = match prepared {
            Ok(()) => self.launch(id, &argv, place).map_err(|error| {
                let code = if matches!(error, LaunchError::Denied(_)) { 126 } else { 127 };
                (code, format!("unable to start container process: {}", error.text()), false)
            }),
            // The real daemon also searches runc's words (moby `translateContainerdStartErr`).
            Err(why) if why.ends_with("not a directory") => Err((127, why, true)),
            Err(why) => Err((128, why, false)),
        };
        let app = match launched {
            Ok(app) => app,
            Err((code, why, wrong_mount)) => {
                let error = self.error(400, ErrorKind::RuntimeFailed { why, wrong_mount });
                return self.start_failed(id, code, error, calls, now);
            }
        };
        let pid = self.new_pid();
        if let Some(container) = self.containers.get_mut(&id) {
            container.busy = Busy::No;
            container.process = Some(Process {
                app,
                pid,
                wake: 0,
                missed_wake: false,
                backlog: Vec::new(),
                lock: None,
                start_up_files: Vec::new(),
            });
            container.state = ContainerState {
                status: ContainerStatusWord::Running,
                pid,
                started_at: Some(now),
                finished_at: container.state.finished_at,
                ..ContainerState::default()
            };
            if let Some(mut files) = container.files.take() {
                files.set_read_only(false);
                container.write_etc(&mut files);
                files.set_read_only(container.config.host.read_only);
                container.files = Some(files);
            }
        }
        self.container_event(now, id, "start", &[]);
        if self.containers.get_mut(&id).is_some_and(|c| c.restart_asked.take().is_some()) {
            self.container_event(now, id, "restart", &[]);
        }
        self.start_health(id, now);
        for call in self.starters(id, calls) {
            self.done(call, Ok(Response::Done));
        }
        if let Some(note) = self.note_on_shared_data(id) {
            self.note(&Key::Main(id), note, now);
        }
        self.resume(&Key::Main(id), Input::Start, now, rng);
        self.send_early(&Key::Main(id), now, rng);
    }

    /// The program that words name in a container.
    pub(in crate::engine) fn launch(
        &self,
        id: ContainerId,
        argv: &[String],
        place: StartContext,
    ) -> Result<App, LaunchError> {
        App::launch(&self.view_of(id).unwrap_or_default(), argv, place)
    }

    /// A program's user and group, if they are told by name, must be in the container's lists.
    pub(in crate::engine) fn check_user(
        &mut self,
        id: ContainerId,
        user: &str,
    ) -> Result<(), String> {
        // Nobody knows which users the real image has.
        if self.container(id).is_some_and(|container| unknown::is_stand_in(&container.image.files))
        {
            return Ok(());
        }
        let (user, group) = user.split_once(':').unwrap_or((user, ""));
        for (name, kind, file) in [(user, "user", "passwd"), (group, "group", "group")] {
            if name.bytes().all(|byte| byte.is_ascii_digit()) {
                continue;
            }
            let list = self.view_of(id).and_then(|files| files.read(&format!("/etc/{file}")).ok());
            let list = list.unwrap_or_default();
            let known = |line: &str| line.split(':').next() == Some(name);
            if !String::from_utf8_lossy(&list).lines().any(known) {
                return Err(format!(
                    "unable to find {kind} {name}: no matching entries in {file} file"
                ));
            }
        }
        Ok(())
    }

    /// Sets the process number of the next program.
    pub const fn set_next_pid(&mut self, pid: u32) {
        self.next_pid = pid.saturating_sub(PID_STEP);
    }

    pub(in crate::engine) fn new_pid(&mut self) -> u32 {
        self.next_pid += PID_STEP;
        self.next_pid
    }

    fn start_failed(
        &mut self,
        id: ContainerId,
        code: i32,
        error: ApiError,
        calls: &[u64],
        now: Timestamp,
    ) {
        self.let_go(id, now);
        let mut auto_remove = false;
        let mut told = error.clone();
        if let Some(container) = self.containers.get_mut(&id) {
            container.busy = Busy::No;
            if let Some(name) = container.restart_asked.take() {
                told = told.within(&format!("Cannot restart container {name}"));
            }
            container.state.exit_code = code;
            container.state.error.clone_from(&error.message);
            if container.state.status == ContainerStatusWord::Restarting {
                container.state.status = ContainerStatusWord::Exited;
            }
            auto_remove = container.config.host.auto_remove;
        }
        self.changed();
        for call in self.starters(id, calls) {
            self.done(call, Err(told.clone()));
        }
        if auto_remove {
            self.remove_now(id, &[], true, now);
        }
    }

    /// Leaves its networks and gives its ports back.
    pub(in crate::engine) fn let_go(&mut self, id: ContainerId, now: Timestamp) {
        self.leave_networks(id, now);
        self.tell_mounts(id, "unmount", now);
        if let Some(container) = self.containers.get_mut(&id)
            && !container.ports.is_empty()
        {
            container.ports.clear();
            self.effects.push(crate::engine::EngineEffect::PortsChanged);
        }
    }

    /// The main program has ended.
    pub(in crate::engine) fn main_ended(
        &mut self,
        id: ContainerId,
        code: i32,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        container.process = None;
        container.busy = Busy::Reaping;
        let run = container.run;
        self.end_execs_of(id, now);
        match self.pace.reap_us {
            Some(us) => self.after(now, us, Job::Reap { id, run, code }),
            None => self.drawn(now, timing::REAP, Job::Reap { id, run, code }, rng),
        }
    }

    /// Everything of the run is put away; who waited for the end hears of it.
    pub(in crate::engine) fn reap(
        &mut self,
        id: ContainerId,
        run: u32,
        code: i32,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        if !self.is_run(id, run) {
            return;
        }
        self.flush_output(id, now);
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        container.busy = Busy::No;
        container.state.status = ContainerStatusWord::Exited;
        container.state.exit_code = code;
        container.state.pid = 0;
        container.state.finished_at = Some(now);
        self.stop_health(id);
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        let ran_us = container.state.started_at.map_or(0, |at| now.since_us(at));
        if ran_us > timing::RESTART_RESET_US {
            container.restart_us = timing::RESTART_US;
        }
        let waiters = std::mem::take(&mut container.waiters);
        let stopped = container.restart_asked.is_some()
            || waiters.iter().any(|waiter| matches!(waiter, Waiter::Stopped(_)));
        // 20.10 tells of the end first. 29 does so last, and says how long the run was.
        let mut told = vec![("exitCode", code.to_string())];
        if self.release() == Release::V20_10 {
            self.container_event(now, id, "die", &told);
        }
        self.let_go(id, now);
        self.end_streams_of(id);
        let restart = self.wants_restart(id, code);
        let (mut again, mut remove, mut with_volumes) = (Vec::new(), Vec::new(), false);
        if stopped {
            self.container_event(now, id, "stop", &[]);
        }
        if self.release() >= Release::V29 {
            told.push(("execDuration", (ran_us / 1_000_000).to_string()));
            self.container_event(now, id, "die", &told);
        }
        for waiter in waiters {
            match waiter {
                Waiter::Stopped(call) => self.done(call, Ok(Response::Done)),
                Waiter::Ended(call) => self.done(call, Ok(Response::Done)),
                Waiter::Exit(call) => {
                    self.done(call, Ok(Response::Exit { code, error: String::new() }));
                }
                Waiter::Restart(call) | Waiter::Start(call) => again.push(call),
                Waiter::Remove { call, volumes } => {
                    remove.push(call);
                    with_volumes |= volumes;
                }
                Waiter::Removed(call) => {
                    if let Some(container) = self.containers.get_mut(&id) {
                        container.waiters.push(Waiter::Removed(call));
                    }
                }
            }
        }
        let auto = self.containers.get(&id).is_some_and(|c| c.config.host.auto_remove);
        if !remove.is_empty() {
            self.begin_remove(id, remove, with_volumes, now, rng);
        } else if !again.is_empty() {
            self.begin_start(id, again, now, rng);
        } else if restart {
            self.wait_to_restart(id, run, now);
        } else if auto && self.follows_policies() {
            self.begin_remove(id, Vec::new(), true, now, rng);
        }
        self.settle_stop();
    }

    fn wants_restart(&self, id: ContainerId, code: i32) -> bool {
        let Some(container) = self.containers.get(&id) else {
            return false;
        };
        let host = &container.config.host;
        let policy = match host.restart_policy.as_str() {
            "always" | "unless-stopped" => true,
            "on-failure" => {
                code != 0
                    && (host.restart_max_retries == 0
                        || container.restart_count < host.restart_max_retries)
            }
            _ => false,
        };
        policy && !container.stop_asked && self.follows_policies()
    }

    fn wait_to_restart(&mut self, id: ContainerId, run: u32, now: Timestamp) {
        if let Some(container) = self.containers.get_mut(&id) {
            container.state.status = ContainerStatusWord::Restarting;
            container.restart_count += 1;
            let us = container.restart_us;
            container.restart_us = (us * 2).min(timing::RESTART_MAX_US);
            self.after(now, us, Job::Restart { id, run });
        }
    }

    pub(in crate::engine) fn policy_restart(
        &mut self,
        id: ContainerId,
        run: u32,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let waits = self
            .containers
            .get(&id)
            .is_some_and(|c| c.run == run && c.state.status == ContainerStatusWord::Restarting);
        if waits {
            self.begin_start(id, Vec::new(), now, rng);
        }
    }

    /// Sends what is left of unfinished lines to the log.
    fn flush_output(&mut self, id: ContainerId, now: Timestamp) {
        if let Some(container) = self.containers.get_mut(&id) {
            let lines = container.flush_log(now);
            self.tell_lines(id, &lines);
        }
    }

    /// Bytes of a container's main program to those attached.
    pub(in crate::engine) fn tell_attached(&mut self, id: ContainerId, stderr: bool, bytes: &[u8]) {
        for call in self.attached_to(id) {
            self.item(call, Item::Output { stderr, bytes: bytes.to_vec() });
        }
    }
}

/// Variables of a program in a container (moby `container/env.go`: PATH, HOSTNAME, TERM, then the
/// container's own and those of an exec, HOME last).
pub(in crate::engine) fn environment(
    container: &crate::engine::Container,
    user: &str,
    tty: bool,
    more: &[String],
) -> Vec<(String, String)> {
    let config = &container.config;
    let mut env: Vec<(String, String)> = vec![
        ("PATH".into(), "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin".into()),
        ("HOSTNAME".into(), config.hostname.clone()),
    ];
    if tty {
        env.push(("TERM".into(), "xterm".into()));
    }
    for entry in config.env.iter().chain(more) {
        let Some((key, value)) = entry.split_once('=') else {
            env.retain(|(key, _)| key != entry);
            continue;
        };
        match env.iter_mut().find(|(known, _)| known == key) {
            Some((_, old)) => value.clone_into(old),
            None => env.push((key.to_owned(), value.to_owned())),
        }
    }
    if !env.iter().any(|(key, _)| key == "HOME") {
        let files = container.files.as_ref().unwrap_or(&container.image.files);
        env.push(("HOME".into(), os::users::home_in_container(files, user)));
    }
    env
}

/// Surroundings of a container's own program.
pub(in crate::engine) fn place_of(
    container: &crate::engine::Container,
    pid_one: bool,
    seed: Option<u64>,
) -> StartContext {
    let config = &container.config;
    StartContext {
        env: environment(container, &config.user, config.tty, &[]),
        hostname: config.hostname.clone(),
        cwd: if config.working_dir.is_empty() { "/".into() } else { config.working_dir.clone() },
        user: if config.user.is_empty() { "root".to_owned() } else { config.user.clone() },
        tty: config.tty,
        stdin: config.open_stdin,
        pid_one: pid_one && config.host.init != Some(true),
        has_ipv6: container.release >= Release::V29
            && config.host.sysctls.get("net.ipv6.conf.all.disable_ipv6").is_none_or(|it| it == "0"),
        lacking: apps::profile::Capability::lacking_in(&config.host),
        seed,
    }
}
