//! Requests about one container: start, stop, kill, pause, rename, wait, rm.

use super::create::Create;
use super::{Busy, Waiter};
use crate::engine::build::BUILD_CALLS;
use crate::engine::{AGENT_CALLS, Container, Engine, Job, no_such, timing, wording};
use api::{
    ApiError, ContainerId, ContainerStatusWord, ErrorKind, Filters, HostConfig, Release, Request,
    Response, Timestamp,
};
use apps::{Input, Reaction};
use os::signal;
use sim::Streams;
use support::Rc;

type Answer = Option<Result<Response, ApiError>>;

/// The number of a signal that somebody names.
fn signal_number(release: Release, name: &str) -> Result<i32, ApiError> {
    let kind = || match name.parse::<i32>() {
        Ok(1..) => ErrorKind::UnsupportedSignal(name.to_owned()),
        Ok(_) | Err(_) => ErrorKind::InvalidSignal(name.to_owned()),
    };
    signal::number(name).ok_or_else(|| ApiError::of(400, kind(), release))
}

/// How a stop or a restart ends a program. What is absent or empty is the container's own choice.
struct Stopping {
    timeout_s: Option<i64>,
    signal: String,
}

impl Stopping {
    /// Refuses a signal that does not exist; `what` says what fails by that.
    fn check(&self, release: Release, what: &str) -> Result<(), ApiError> {
        if self.signal.is_empty() {
            return Ok(());
        }
        signal_number(release, &self.signal).map(drop).map_err(|error| error.within(what))
    }
}

fn conflict(text: String) -> ApiError {
    ApiError::new(409, text)
}

impl Engine {
    /// Which container a user means: an id, a name, a prefix of an id (moby `GetContainer`).
    pub fn find(&self, reference: &str) -> Result<ContainerId, ApiError> {
        if let Some(id) = ContainerId::parse(reference)
            && self.containers.contains_key(&id)
        {
            return Ok(id);
        }
        let name = reference.strip_prefix('/').unwrap_or(reference);
        if let Some(id) = self.containers.named(name) {
            return Ok(id);
        }
        if reference.is_empty() || !reference.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return Err(no_such(reference));
        }
        let mut found = self.containers.keys().filter(|id| id.to_string().starts_with(reference));
        match (found.next(), found.next()) {
            (Some(id), None) => Ok(*id),
            (Some(_), Some(_)) => {
                Err(self.error(500, ErrorKind::AmbiguousId { prefix: reference.to_owned() }))
            }
            (None, _) => Err(no_such(reference)),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "only container requests come here")]
    pub(in crate::engine) fn container_call(
        &mut self,
        call: u64,
        req: Request,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Answer {
        use Request as R;
        let result = match req {
            R::ContainerCreate { name, config } => {
                if let Err(error) = self.check_wishes(&config) {
                    return Some(Err(error));
                }
                let create = Create { call, name, config, secrets: Vec::new() };
                self.create(create, now, rng).map(|()| None)
            }
            R::ContainerStart { container } => self.start(call, &container, now, rng),
            R::ContainerStop { container, timeout_s, signal } => {
                self.stop(call, &container, Stopping { timeout_s, signal }, now, rng)
            }
            R::ContainerRestart { container, timeout_s, signal } => {
                self.restart(call, &container, Stopping { timeout_s, signal }, now, rng)
            }
            R::ContainerKill { container, signal } => {
                self.kill(call, &container, &signal, now, rng)
            }
            R::ContainerPause { container } => self.pause(&container, true, now, rng),
            R::ContainerUnpause { container } => self.pause(&container, false, now, rng),
            R::ContainerRemove { container, force, volumes } => {
                self.remove(call, &container, force, volumes, now, rng)
            }
            R::ContainerRename { container, name } => self.rename(&container, &name, now),
            R::ContainerUpdate { container, update } => self.update(&container, &update, now),
            R::ContainerWait { container, condition } => self.wait(call, &container, &condition),
            _ => Ok(Some(Response::Done)),
        };
        match result {
            Ok(answer) => answer.map(Ok),
            Err(error) => Some(Err(error)),
        }
    }

    fn get(&mut self, reference: &str) -> Result<&mut Container, ApiError> {
        let id = self.find(reference)?;
        self.containers.get_mut(&id).ok_or_else(|| no_such(reference))
    }

    fn start(
        &mut self,
        call: u64,
        reference: &str,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Option<Response>, ApiError> {
        let container = self.get(reference)?;
        let id = container.id;
        if container.state.status == ContainerStatusWord::Paused {
            return Err(conflict("cannot start a paused container, try unpause instead".into()));
        }
        match container.busy {
            Busy::Removing => {
                Err(conflict("container is marked for removal and cannot be started".into()))
            }
            Busy::Reaping => {
                container.waiters.push(Waiter::Restart(call));
                Ok(None)
            }
            // the first start holds the container's lock
            Busy::Starting => {
                container.waiters.push(Waiter::Start(call));
                Ok(None)
            }
            Busy::No if container.is_running() => Ok(Some(Response::Done)),
            Busy::No => {
                container.restart_us = timing::RESTART_US;
                self.begin_start(id, vec![call], now, rng);
                Ok(None)
            }
        }
    }

    /// Asks the program to end and sees to it that it does.
    fn begin_stop(
        &mut self,
        id: ContainerId,
        Stopping { timeout_s, signal }: Stopping,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        container.stop_asked = true;
        let run = container.run;
        let signal = if signal.is_empty() { container.stop_signal().to_owned() } else { signal };
        let grace = timeout_s.or(container.config.stop_timeout_s).unwrap_or(timing::STOP_GRACE_S);
        self.send_signal(id, &signal, now, rng);
        match u64::try_from(grace) {
            // without a grace the second signal is sent before the first can have worked
            Ok(0) => self.send_signal(id, "SIGKILL", now, rng),
            Ok(grace) => self.after(now, grace.saturating_mul(1_000_000), Job::Grace { id, run }),
            Err(_) => {}
        }
    }

    fn stop(
        &mut self,
        call: u64,
        reference: &str,
        how: Stopping,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Option<Response>, ApiError> {
        let container = self.get(reference)?;
        let id = container.id;
        if container.stops_restarting() {
            self.container_event(now, id, "stop", &[]);
            return Ok(Some(Response::Done));
        }
        if !container.is_running() && container.busy != Busy::Starting {
            return Ok(Some(Response::Done));
        }
        how.check(container.release, &format!("cannot stop container: {reference}"))?;
        container.waiters.push(Waiter::Stopped(call));
        match container.busy {
            Busy::No => self.begin_stop(id, how, now, rng),
            Busy::Starting => self.cut_start(id, now, rng),
            Busy::Reaping | Busy::Removing => {}
        }
        Ok(None)
    }

    /// A stop that comes while the container starts: it ends as soon as it would have run.
    fn cut_start(&mut self, id: ContainerId, now: Timestamp, rng: &mut Streams) {
        if let Some(container) = self.containers.get_mut(&id) {
            container.run += 1;
            container.stop_asked = true;
            self.main_ended(id, 137, now, rng);
        }
    }

    pub(in crate::engine) fn grace_over(
        &mut self,
        id: ContainerId,
        run: u32,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        if self.containers.get(&id).is_some_and(|c| c.run == run && c.process.is_some()) {
            self.send_signal(id, "SIGKILL", now, rng);
        }
    }

    fn restart(
        &mut self,
        call: u64,
        reference: &str,
        how: Stopping,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Option<Response>, ApiError> {
        let container = self.get(reference)?;
        let id = container.id;
        if container.is_running() {
            how.check(container.release, &format!("Cannot restart container {reference}"))?;
        }
        container.restart_asked = Some(reference.to_owned());
        if container.is_running() || container.busy == Busy::Reaping {
            container.waiters.push(Waiter::Restart(call));
            if container.busy == Busy::No {
                self.begin_stop(id, how, now, rng);
            }
        } else {
            self.begin_start(id, vec![call], now, rng);
        }
        Ok(None)
    }

    fn kill(
        &mut self,
        call: u64,
        reference: &str,
        signal: &str,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Option<Response>, ApiError> {
        let signal = if signal.is_empty() { "SIGKILL" } else { signal };
        let release = self.release();
        let wrap = |error| wording::cannot_kill(release, reference, error);
        // 20.10 refuses a name that is no signal before it looks at the container.
        let early = release.pick(!signal.parse::<i32>().is_ok_and(|number| number > 0), false);
        let number =
            signal_number(release, signal).map_err(|why| if early { why } else { wrap(why) })?;
        let container = self.get(reference).map_err(wrap)?;
        let id = container.id;
        if container.stops_restarting() {
            return Ok(Some(Response::Done));
        }
        if !container.is_running() || container.busy != Busy::No {
            return Err(wrap(ApiError::of(409, ErrorKind::NotRunning(id), release)));
        }
        // moby `daemon/kill.go`: a container that names its signal ends for good by no other one
        let own = &container.config.stop_signal;
        let asked = own.is_empty() || number == 9 || signal::number(own) == Some(number);
        let stopped = container.config.host.restart_policy == "unless-stopped";
        container.stop_asked |= asked || stopped;
        if number == 9 {
            container.waiters.push(Waiter::Ended(call));
        }
        self.send_signal(id, signal, now, rng);
        Ok((number != 9).then_some(Response::Done))
    }

    /// A signal to the main program. A paused one is resumed for it.
    pub(in crate::engine) fn send_signal(
        &mut self,
        id: ContainerId,
        signal: &str,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let number = signal::number(signal).unwrap_or(15);
        self.container_event(now, id, "kill", &[("signal", number.to_string())]);
        self.deliver(id, number, now, rng);
    }

    /// A signal reaches the container's program.
    pub(in crate::engine) fn deliver(
        &mut self,
        id: ContainerId,
        number: i32,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        if container.state.status == ContainerStatusWord::Paused {
            container.state.status = ContainerStatusWord::Running;
            self.make_up_wakes(id, now);
        }
        let reaction = match self.containers.get(&id).and_then(|c| c.process.as_ref()) {
            Some(_) if number == 9 => Reaction::Ends(137),
            Some(process) => process.app.signal(&number.to_string()),
            None => return,
        };
        match reaction {
            Reaction::Ignores => {}
            Reaction::Ends(code) => self.main_ended(id, code, now, rng),
            Reaction::Catches => {
                self.resume(&crate::engine::Key::Main(id), Input::Signal(number), now, rng);
            }
            Reaction::Interrupted => {
                self.resume(&crate::engine::Key::Main(id), Input::Interrupt, now, rng);
            }
        }
    }

    fn pause(
        &mut self,
        reference: &str,
        pause: bool,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Option<Response>, ApiError> {
        let container = self.get(reference)?;
        let id = container.id;
        match (container.state.status, pause) {
            (ContainerStatusWord::Running, true) => {
                container.state.status = ContainerStatusWord::Paused;
                self.stop_health(id);
                self.container_event(now, id, "pause", &[]);
            }
            (ContainerStatusWord::Paused, false) => {
                container.state.status = ContainerStatusWord::Running;
                let us = timing::draw(timing::PAUSE, &self.facts.hostname, rng);
                self.make_up_wakes(id, Timestamp(now.0 + us));
                self.plan_probe(id, now);
                self.container_event(now, id, "unpause", &[]);
                self.serve_backlog(id, now, rng);
            }
            (ContainerStatusWord::Paused, true) => {
                return Err(conflict(crate::engine::wording::already_paused(
                    container.release,
                    id,
                )));
            }
            (_, true) => return Err(container.not_running()),
            (_, false) => return Err(conflict(format!("Container {id} is not paused"))),
        }
        Ok(Some(Response::Done))
    }

    fn remove(
        &mut self,
        call: u64,
        reference: &str,
        force: bool,
        volumes: bool,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Option<Response>, ApiError> {
        let container = self.get(reference)?;
        let id = container.id;
        // 29 counts the time in which a client's `rm -f` waits for the program's end.
        let by_client = |call: u64| call & AGENT_CALLS == 0;
        let removes = |w: &Waiter| matches!(w, Waiter::Remove { call, .. } if by_client(*call));
        let again = by_client(call) && container.waiters.iter().any(removes);
        let awaited = container.release.pick(false, again);
        if container.busy == Busy::Removing || awaited {
            let text = format!("removal of container {reference} is already in progress");
            return Err(conflict(text));
        }
        let restarting = container.state.status == ContainerStatusWord::Restarting;
        if (container.is_running() || restarting) && !force {
            let (name, id, status) = (reference.to_owned(), id.to_string(), container.state.status);
            return Err(self.error(409, ErrorKind::NotEnded { name, id, status }));
        }
        container.stop_asked = true;
        match container.busy {
            Busy::No if container.is_running() => {
                container.waiters.push(Waiter::Remove { call, volumes });
                self.send_signal(id, "SIGKILL", now, rng);
            }
            Busy::Reaping => container.waiters.push(Waiter::Remove { call, volumes }),
            Busy::Starting => {
                container.waiters.push(Waiter::Remove { call, volumes });
                self.cut_start(id, now, rng);
            }
            Busy::No | Busy::Removing => {
                container.run += 1;
                self.begin_remove(id, vec![call], volumes, now, rng);
            }
        }
        Ok(None)
    }

    /// Stops a container after a delay, unless the daemon has ended by then.
    pub(crate) fn stop_later(&mut self, call: u64, id: ContainerId, us: u64, now: Timestamp) {
        self.after(now, us, Job::StopLater { call, id });
    }

    /// Calls [`Self::remove_when_ended`] after a delay, unless the daemon has ended by then.
    pub(crate) fn remove_later(&mut self, call: u64, id: ContainerId, us: u64, now: Timestamp) {
        self.after(now, us, Job::RemoveLater { call, id });
    }

    /// Removes a container once its program has ended; whoever asks sees to that.
    pub(crate) fn remove_when_ended(
        &mut self,
        call: u64,
        id: ContainerId,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        if container.process.is_some() || container.busy == Busy::Reaping {
            container.waiters.push(Waiter::Remove { call, volumes: true });
        } else if container.busy != Busy::Removing {
            // a start under way comes to nothing
            container.run += 1;
            self.begin_remove(id, vec![call], true, now, rng);
        }
    }

    pub(super) fn begin_remove(
        &mut self,
        id: ContainerId,
        calls: Vec<u64>,
        volumes: bool,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        if let Some(container) = self.containers.get_mut(&id) {
            container.busy = Busy::Removing;
            self.drawn(now, timing::REMOVE, Job::Remove { id, calls, volumes }, rng);
        }
    }

    pub(in crate::engine) fn remove_now(
        &mut self,
        id: ContainerId,
        calls: &[u64],
        volumes: bool,
        now: Timestamp,
    ) {
        self.container_event(now, id, "destroy", &[]);
        let Some(container) = self.containers.remove(&id) else {
            return;
        };
        self.order.retain(|other| *other != id);
        self.execs.retain(|_, exec| exec.container != id);
        let in_volumes = if volumes { self.remove_anonymous(&container, now) } else { 0 };
        // What a swarm, a build or `--rm` clears away must not end a fault before anybody sees it.
        if self.disk_full && calls.iter().any(|call| call & (AGENT_CALLS | BUILD_CALLS) == 0) {
            self.free_space(container.size_rw() + container.log_size() + in_volumes);
        }
        let code = container.state.exit_code;
        for waiter in container.waiters {
            match waiter {
                Waiter::Removed(call) | Waiter::Exit(call) => {
                    self.done(call, Ok(Response::Exit { code, error: String::new() }));
                }
                Waiter::Stopped(call)
                | Waiter::Ended(call)
                | Waiter::Restart(call)
                | Waiter::Start(call)
                | Waiter::Remove { call, .. } => self.done(call, Ok(Response::Done)),
            }
        }
        self.end_streams_of(id);
        self.changed();
        for call in calls {
            self.done(*call, Ok(Response::Done));
        }
        self.settle_stop();
    }

    fn rename(
        &mut self,
        reference: &str,
        name: &str,
        now: Timestamp,
    ) -> Result<Option<Response>, ApiError> {
        if name.is_empty() {
            return Err(ApiError::new(400, "Neither old nor new names may be empty"));
        }
        let name = super::create::bare(name);
        let container = self.get(reference)?;
        let (id, old) = (container.id, container.name.clone());
        if old == name {
            return Err(ApiError::new(
                400,
                "Renaming a container with the same name as its current name",
            ));
        }
        // moby `daemon/rename.go`: the name is looked at with its slash
        super::create::check_name(&format!("/{name}"))
            .and_then(|()| self.check_free(name))
            .map_err(|error| error.within("Error when allocating new name"))?;
        self.containers.rename(id, name);
        self.container_event(now, id, "rename", &[("oldName", format!("/{old}"))]);
        Ok(Some(Response::Done))
    }

    fn update(
        &mut self,
        reference: &str,
        update: &api::HostUpdate,
        now: Timestamp,
    ) -> Result<Option<Response>, ApiError> {
        self.get(reference)?;
        // The daemon checks the changes by themselves, without what the container has.
        let host = &mut HostConfig::default();
        super::limits::apply(update, host);
        self.check_resources(host)?;
        super::create::check_restart(host).map_err(|kind| self.error(400, kind))?;
        let container = self.get(reference)?;
        let id = container.id;
        if let Some(why) = super::limits::conflict(&container.config.host, host) {
            return Err(ApiError::new(409, format!("Cannot update container {id}: {why}")));
        }
        super::limits::apply(update, &mut Rc::make_mut(&mut container.config).host);
        self.container_event(now, id, "update", &[]);
        Ok(Some(Response::Done))
    }

    fn wait(
        &mut self,
        call: u64,
        reference: &str,
        condition: &str,
    ) -> Result<Option<Response>, ApiError> {
        let container = self.get(reference)?;
        let ended = !container.is_running() && container.busy == Busy::No;
        match condition {
            "removed" => container.waiters.push(Waiter::Removed(call)),
            "next-exit" => container.waiters.push(Waiter::Exit(call)),
            _ if ended => {
                let code = container.state.exit_code;
                return Ok(Some(Response::Exit { code, error: String::new() }));
            }
            _ => container.waiters.push(Waiter::Exit(call)),
        }
        Ok(None)
    }

    pub(in crate::engine) fn container_prune(
        &mut self,
        filters: &Filters,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        crate::engine::filters::check_keys(self.release(), filters, &["label", "label!", "until"])?;
        let gone: Vec<(ContainerId, u64)> = self
            .newest_first()
            .filter(|c| !c.is_running() && c.busy == Busy::No)
            .filter(|c| c.state.status != ContainerStatusWord::Restarting)
            .filter(|c| crate::engine::filters::has_labels(filters, &c.config.labels))
            .filter(|c| crate::engine::filters::is_before(filters, c.created, 0))
            .map(|c| (c.id, c.size_rw()))
            .collect();
        let mut reclaimed = 0;
        for (id, size) in &gone {
            reclaimed += size;
            // The logs go too, although Docker does not count them as reclaimed.
            self.free_space(size + self.containers.get(id).map_or(0, Container::log_size));
            self.remove_now(*id, &[], false, now);
        }
        self.prune_event(now, "container", reclaimed);
        let deleted = gone.iter().map(|(id, _)| id.to_string()).collect();
        Ok(Response::Pruned { deleted, reclaimed })
    }
}
