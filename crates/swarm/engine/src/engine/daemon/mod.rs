//! Start and end of dockerd, and of the machine's power (moby `daemon/daemon.go`, `restore`,
//! `Shutdown`; no live restore).

mod directives;
mod events;
mod generic_resources;
pub(crate) mod remote_api;
pub(super) mod settings;
pub(super) mod system;
pub(super) mod unit;
mod validate;

use super::container::{Busy, Container};
use super::{Engine, Job, timing};
use api::{ContainerId, ContainerStatusWord, Timestamp};
use sim::Streams;

/// The state of dockerd.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Daemon {
    /// dockerd answers.
    Up,
    /// dockerd stops its containers before its own end.
    Stopping,
    /// dockerd does not run.
    Down,
    /// dockerd has started and puts its containers in order.
    Starting,
}

/// Exit code of a container whose end nobody saw.
const UNSEEN: i32 = 255;

impl Engine {
    /// Whether the daemon answers.
    #[must_use]
    pub const fn is_up(&self) -> bool {
        matches!(self.daemon, Daemon::Up)
    }

    /// Whether the daemon is still shutting down after [`Engine::daemon_stop`].
    #[must_use]
    pub const fn is_stopping(&self) -> bool {
        matches!(self.daemon, Daemon::Stopping)
    }

    /// Drops what the daemon keeps only in memory: calls, plans and open streams.
    fn forget(&mut self) {
        self.jobs.retain(|_, job| matches!(job, Job::Wake { .. } | Job::Reap { .. }));
        self.streams.clear();
        self.pulls.clear();
        self.builds.clear();
        self.attaching.clear();
        self.registry_tickets.clear();
        self.answers.clear();
        self.agent_answers.clear();
        for container in self.containers.values_mut() {
            container.waiters.clear();
            if container.busy == Busy::Starting || container.busy == Busy::Removing {
                container.busy = Busy::No;
                container.run += 1;
            }
        }
        self.changed();
    }

    /// Cuts the power: programs die, calls are lost, the disk stays.
    pub fn power_off(&mut self) {
        self.unmount_all();
        system::load_hostname(&mut self.files);
        self.load_unit();
        self.has_docker0 = false;
        self.forget();
        self.jobs.clear();
        self.execs.clear();
        self.net_tickets.clear();
        self.effects.clear();
        self.events.clear();
        for container in self.containers.values_mut() {
            container.process = None;
            container.busy = Busy::No;
            container.partial = [Vec::new(), Vec::new()];
        }
        self.daemon = Daemon::Down;
    }

    /// `kill -9` of the daemon: calls are lost, programs live on.
    pub fn daemon_kill(&mut self) {
        self.forget();
        self.events.clear();
        self.daemon = Daemon::Down;
    }

    /// `systemctl stop docker`: containers are stopped, then it is down
    /// ([`Engine::is_stopping`] meanwhile).
    pub fn daemon_stop(&mut self, now: Timestamp, rng: &mut Streams) {
        if !self.is_up() {
            return;
        }
        self.daemon = Daemon::Stopping;
        system::remove_pid_file(&mut self.files, now);
        // A pending start would bring up a program that nobody stops afterwards.
        for container in self.containers.values_mut().filter(|c| c.busy == Busy::Starting) {
            container.busy = Busy::No;
            container.run += 1;
        }
        for id in self.living() {
            self.shut(id, now, rng);
        }
        self.settle_stop();
    }

    fn living(&self) -> Vec<ContainerId> {
        self.containers.values().filter(|c| c.process.is_some()).map(|c| c.id).collect()
    }

    /// Stops a container without marking it as stopped by hand, so its restart policy applies.
    fn shut(&mut self, id: ContainerId, now: Timestamp, rng: &mut Streams) {
        let Some(container) = self.containers.get(&id) else {
            return;
        };
        let (run, signal) = (container.run, container.stop_signal().to_owned());
        let grace = container.config.stop_timeout_s.unwrap_or(timing::STOP_GRACE_S);
        self.send_signal(id, &signal, now, rng);
        if let Ok(grace) = u64::try_from(grace) {
            self.after(now, grace.saturating_mul(1_000_000), Job::Grace { id, run });
        }
    }

    /// Finishes the daemon's stop once its last container has ended.
    pub(super) fn settle_stop(&mut self) {
        let goes_on =
            |c: &Container| c.process.is_some() || matches!(c.busy, Busy::Reaping | Busy::Removing);
        if self.daemon == Daemon::Stopping && !self.containers.values().any(goes_on) {
            self.forget();
            self.events.clear();
            self.daemon = Daemon::Down;
        }
    }

    /// Whether restart policies apply now. They do not while the daemon starts or stops.
    pub(super) const fn follows_policies(&self) -> bool {
        matches!(self.daemon, Daemon::Up)
    }

    /// The daemon starts: [`Engine::is_up`] turns true once it answers. Programs that outlived
    /// the last daemon are stopped meanwhile. `us`: how long it takes, if that is not drawn.
    pub fn daemon_start(&mut self, us: Option<u64>, now: Timestamp, rng: &mut Streams) {
        if self.daemon != Daemon::Down {
            return;
        }
        let Ok(settings) = self.read_settings() else { return };
        self.settings = settings;
        self.set_up_default_bridge();
        self.daemon = Daemon::Starting;
        let drawn = timing::draw(timing::DAEMON_START, &self.facts.hostname, rng);
        let us = us.unwrap_or(drawn);
        for id in self.living() {
            if let Some(container) = self.containers.get_mut(&id) {
                container.unreleased = true;
            }
            self.shut(id, now, rng);
        }
        system::write_pid_file(&mut self.files, now);
        self.after(now, us, Job::DaemonUp);
    }

    pub(super) fn daemon_up(&mut self, now: Timestamp, rng: &mut Streams) {
        if self.daemon != Daemon::Starting {
            return;
        }
        if self.containers.values().any(|c| c.process.is_some() || c.busy == Busy::Reaping) {
            // The daemon answers once the last of these programs has ended.
            return self.after(now, 100_000, Job::DaemonUp);
        }
        let mut again = Vec::new();
        for container in self.containers.values_mut() {
            let policy = container.config.host.restart_policy.as_str();
            let ran = matches!(
                container.state.status,
                ContainerStatusWord::Running
                    | ContainerStatusWord::Paused
                    | ContainerStatusWord::Restarting
            );
            if ran {
                // The power was cut, so nobody saw the container end.
                container.unreleased = true;
                container.state.status = ContainerStatusWord::Exited;
                container.state.exit_code = UNSEEN;
                container.state.pid = 0;
                container.state.finished_at = Some(now);
                container.state.health = None;
            }
            let stopped = container.stop_asked;
            let ended = container.state.status == ContainerStatusWord::Exited;
            let failed = container.state.exit_code != 0;
            if (policy == "always" && ended)
                || (policy == "unless-stopped" && ended && !stopped)
                || (policy == "on-failure" && ran && failed)
            {
                again.push(container.id);
            }
        }
        self.release_dead(now);
        self.daemon = Daemon::Up;
        self.changed();
        for id in again {
            self.begin_start(id, Vec::new(), now, rng);
        }
        let gone: Vec<ContainerId> = self
            .containers
            .values()
            .filter(|c| c.config.host.auto_remove && !c.is_running() && c.busy == Busy::No)
            .filter(|c| c.state.status != ContainerStatusWord::Created)
            .map(|c| c.id)
            .collect();
        for id in gone {
            self.remove_now(id, &[], true, now);
        }
    }

    /// Frees the addresses and ports of containers that no longer run.
    fn release_dead(&mut self, now: Timestamp) {
        let dead: Vec<ContainerId> = self
            .containers
            .values()
            .filter(|c| !c.is_running() && c.busy == Busy::No)
            .filter(|c| c.endpoints.values().any(|e| !e.ip_address.is_empty()))
            .map(|c| c.id)
            .collect();
        for id in dead {
            self.let_go(id, now);
        }
    }
}
