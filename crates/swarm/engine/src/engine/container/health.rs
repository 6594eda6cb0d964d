//! Health probes (moby `daemon/health.go`).

use crate::engine::{Engine, Job, wording};
use api::{ContainerId, ContainerStatusWord, ExecConfig, Health, HealthConfig, Timestamp};
use sim::Streams;

/// Defaults where the configuration says 0, microseconds.
const INTERVAL_US: u64 = 30_000_000;
const TIMEOUT_US: u64 = 30_000_000;
const START_INTERVAL_US: u64 = 5_000_000;
const RETRIES: i64 = 3;
/// Results kept.
const LOG: usize = 5;

fn us(ns: i64, default: u64) -> u64 {
    match u64::try_from(ns / 1_000) {
        Ok(0) | Err(_) => default,
        Ok(us) => us,
    }
}

/// The command of a probe, if there is one.
fn command(config: &HealthConfig) -> Option<Vec<String>> {
    let (kind, rest) = config.test.split_first()?;
    match kind.as_str() {
        "CMD" => Some(rest.to_vec()),
        "CMD-SHELL" => {
            let line = rest.first().cloned().unwrap_or_default();
            Some(vec!["/bin/sh".to_owned(), "-c".to_owned(), line])
        }
        _ => None,
    }
}

impl Engine {
    /// Plans the next probe. 29 probes more often while the start period lasts and no probe has
    /// succeeded.
    pub(super) fn plan_probe(&mut self, id: ContainerId, now: Timestamp) {
        let Some(container) = self.containers.get(&id) else { return };
        let (Some(config), Some(health)) = (&container.config.healthcheck, &container.state.health)
        else {
            return;
        };
        let age_us = now.since_us(container.state.started_at.unwrap_or_default());
        let starting = health.status == "starting" && age_us < us(config.start_period_ns, 0);
        let wait_us = match self.release().pick(false, starting) {
            true => us(config.start_interval_ns, START_INTERVAL_US),
            false => us(config.interval_ns, INTERVAL_US),
        };
        let run = container.run;
        self.after(now, wait_us, Job::Probe { id, run });
    }

    /// The container runs: the first probe comes after one interval.
    pub(super) fn start_health(&mut self, id: ContainerId, now: Timestamp) {
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        let probed = container.config.healthcheck.as_ref().and_then(command).is_some();
        container.state.health =
            probed.then(|| Health { status: "starting".to_owned(), ..Health::default() });
        self.plan_probe(id, now);
    }

    /// The monitor of a container that is paused or has ended stops, and its last word is that
    /// nobody looks (moby `container/health.go`, `CloseMonitorChannel`): no event tells of it.
    pub(super) fn stop_health(&mut self, id: ContainerId) {
        if let Some(health) = self.containers.get_mut(&id).and_then(|c| c.state.health.as_mut()) {
            "unhealthy".clone_into(&mut health.status);
        }
    }

    /// Whether probes have made a container unhealthy. A pause sets that status too, but without
    /// the event for which a task's controller waits (moby `controller.go`, `checkHealth`).
    pub(crate) fn has_failed_probes(&self, id: ContainerId) -> bool {
        let Some(container) = self.containers.get(&id) else { return false };
        let mut checked = container.config.healthcheck.iter().zip(&container.state.health);
        checked.any(|(config, health)| i64::from(health.failing_streak) >= retries(config))
    }

    pub(in crate::engine) fn probe(
        &mut self,
        id: ContainerId,
        run: u32,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(container) = self.containers.get(&id) else {
            return;
        };
        let paused = container.state.status == ContainerStatusWord::Paused;
        if container.run != run || container.process.is_none() || paused {
            return;
        }
        let Some(config) = container.config.healthcheck.clone() else {
            return;
        };
        let Some(cmd) = command(&config) else {
            return;
        };
        let probe = ExecConfig { cmd, ..ExecConfig::default() };
        let name = self.new_exec(id, probe.clone(), now, rng);
        self.exec_event(now, id, "exec_start", &probe, &name);
        if let Some(exec) = self.execs.get_mut(&name) {
            exec.started = true;
            exec.probe = Some((now, Vec::new()));
        }
        let timeout = us(config.timeout_ns, TIMEOUT_US);
        self.after(now, timeout, Job::ProbeTimeout { exec: name.clone() });
        self.drawn(now, crate::engine::timing::EXEC, Job::Exec { exec: name }, rng);
    }

    pub(in crate::engine) fn probe_timeout(
        &mut self,
        exec: &str,
        now: Timestamp,
        _rng: &mut Streams,
    ) {
        let Some((timeout, began)) = self.execs.get(exec).and_then(|exec| {
            let config = self.containers.get(&exec.container)?.config.healthcheck.as_ref()?;
            let (began, _) = exec.probe.as_ref()?;
            Some((us(config.timeout_ns, TIMEOUT_US), *began))
        }) else {
            return;
        };
        let taken =
            self.execs.get_mut(exec).and_then(|exec| Some((exec.container, exec.probe.take()?)));
        self.exec_ended(exec, 137, now);
        if let Some((id, (_, output))) = taken {
            let timeout = template::go_duration(i64::try_from(timeout * 1_000).unwrap_or(i64::MAX));
            let text = wording::probe_timeout(self.release(), &timeout, &output);
            self.probe_done(id, began, -1, text.as_bytes(), now);
        }
    }

    /// One result: counts, turns the status, and the next probe is planned.
    pub(in crate::engine) fn probe_done(
        &mut self,
        id: ContainerId,
        began: Timestamp,
        code: i32,
        output: &[u8],
        now: Timestamp,
    ) {
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        let Some(config) = container.config.healthcheck.clone() else {
            return;
        };
        let started = container.state.started_at.unwrap_or_default();
        let Some(health) = container.state.health.as_mut() else {
            return;
        };
        let text = String::from_utf8_lossy(output).into_owned();
        health.log.push((began, now, code, text));
        if health.log.len() > LOG {
            health.log.remove(0);
        }
        let before = health.status.clone();
        if code == 0 {
            health.failing_streak = 0;
            "healthy".clone_into(&mut health.status);
        } else {
            let in_start_period = health.status == "starting"
                && began.since_us(started)
                    < u64::try_from(config.start_period_ns / 1_000).unwrap_or(0);
            if !in_start_period {
                health.failing_streak += 1;
                if i64::from(health.failing_streak) >= retries(&config) {
                    "unhealthy".clone_into(&mut health.status);
                }
            }
        }
        let after = health.status.clone();
        if before != after {
            self.container_event(now, id, &format!("health_status: {after}"), &[]);
        }
        self.plan_probe(id, now);
    }
}

const fn retries(config: &api::HealthConfig) -> i64 {
    if config.retries > 0 { config.retries } else { RETRIES }
}
