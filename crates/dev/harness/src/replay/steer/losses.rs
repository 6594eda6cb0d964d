//! Steers when a dead node is marked Down. That instant follows from its last heartbeat and from a
//! grace period, which are both random. The recorded tables of nodes show roughly when it came.

use super::elections::rows;
use crate::replay::recording::{Line, Recording, Step};
use api::{NodeId, Timestamp};
use lab::Machine;
use std::collections::BTreeMap;
use terminal::Workbench;

/// The shortest, the usual and the longest period between two heartbeats.
const PERIOD_MS: (u64, u64, u64) = (4_501, 5_000, 5_499);
/// The usual time from a node's last heartbeat until it is marked Down.
const GRACE_MS: u64 = 15_000;
/// Heartbeats are steered from this long before a death.
const AHEAD_MS: u64 = 60_000;
/// The recorded events that take a machine out of its swarm.
const DEATHS: [&str; 3] = ["daemon-kill", "link-down", "poweroff"];

/// A node went Down between these two times, in ms of the recording.
#[derive(Clone, Copy, Debug)]
struct Loss {
    after: u64,
    by: u64,
}

impl Loss {
    fn at(self) -> u64 {
        self.after.midpoint(self.by)
    }
}

/// The recorded losses and deaths of each host, in order.
#[derive(Clone, Default)]
pub(super) struct Losses {
    /// The losses by host name and also by node id, because a host can have been several nodes.
    hosts: BTreeMap<String, Vec<Loss>>,
    deaths: BTreeMap<String, Vec<u64>>,
    beats: BTreeMap<Machine, Timestamp>,
    expiries: BTreeMap<NodeId, Timestamp>,
}

impl Losses {
    pub(super) fn new(recording: &Recording) -> Self {
        let mut deaths: BTreeMap<String, Vec<u64>> = BTreeMap::new();
        for line in &recording.lines {
            if let Line::Event { t, event, node, .. } = line
                && DEATHS.contains(&event.as_str())
            {
                deaths.entry(node.clone()).or_default().push(*t);
            }
        }
        let mut steps: Vec<&Step> = recording.commands().into_iter().map(|(_, s)| s).collect();
        steps.sort_by_key(|step| step.t + step.ms);
        let mut hosts: BTreeMap<String, Vec<Loss>> = BTreeMap::new();
        let mut up: BTreeMap<String, u64> = BTreeMap::new();
        for step in steps {
            let at = step.t + step.ms;
            let rows = rows(&step.screen);
            if step.screen.contains("Node left the swarm") {
                let own = deaths.entry(step.node.clone()).or_default();
                own.insert(own.partition_point(|at| *at < step.t), step.t);
            }
            for row in &rows {
                if row.status != "Down" {
                    up.insert(row.id.clone(), at);
                } else if let Some(after) = up.remove(&row.id) {
                    hosts.entry(row.id.clone()).or_default().push(Loss { after, by: at });
                }
                if rows.iter().filter(|other| other.host == row.host).count() > 1 {
                    up.remove(&row.host);
                } else if row.status != "Down" {
                    up.insert(row.host.clone(), at);
                } else if let Some(after) = up.remove(&row.host) {
                    hosts.entry(row.host.clone()).or_default().push(Loss { after, by: at });
                }
            }
        }
        // A node that was up in its last table went Down later, if at all.
        for (node, after) in up {
            hosts.entry(node).or_default().push(Loss { after, by: after + 2 * GRACE_MS });
        }
        Self { hosts, deaths, ..Self::default() }
    }

    fn next(&self, node: NodeId, host: &str, now: u64) -> Option<Loss> {
        self.hosts
            .get(node.as_str())
            .or_else(|| self.hosts.get(host))?
            .iter()
            .find(|loss| loss.by > now)
            .copied()
    }

    /// Steers heartbeats and grace periods. `zero` is the recording's start.
    pub(super) fn steer(&mut self, workbench: &mut Workbench, zero: Timestamp) {
        let now = workbench.now().since_us(zero) / 1_000;
        let instant = |ms: u64| Timestamp(zero.0 + ms * 1_000);
        let beats: Vec<(Machine, Timestamp)> = workbench.lab().beats().collect();
        for (machine, beat) in beats {
            if self.beats.get(&machine) == Some(&beat) {
                continue;
            }
            let to = self.beat(workbench, machine, now).map_or(beat, instant);
            self.beats.insert(machine, to);
            if to != beat {
                workbench.lab_mut().redraw_beat(machine, to);
            }
        }
        for (node, at, (first, last)) in workbench.lab().expiries() {
            if self.expiries.get(&node) == Some(&at) {
                continue;
            }
            let host = workbench
                .view()
                .swarm
                .as_ref()
                .and_then(|s| Some(s.node(node)?.description.as_ref()?.hostname.clone()));
            let wish =
                host.and_then(|host| self.next(node, &host, now)).map(|loss| instant(loss.at()));
            let to = wish.map_or(at, |wish| wish.clamp(first, last));
            self.expiries.insert(node, to);
            if to != at {
                workbench.lab_mut().redraw_expiry(node, to);
            }
        }
    }

    /// The time of the next heartbeat, chosen so that the last one before the death fits the
    /// recorded loss.
    fn beat(&self, workbench: &Workbench, machine: Machine, now: u64) -> Option<u64> {
        let period_ns = workbench.view().swarm.as_ref()?.cluster.as_ref()?.spec.heartbeat_period_ns;
        if u64::try_from(period_ns) != Ok(PERIOD_MS.1 * 1_000_000) {
            return None;
        }
        let (_, host) = workbench.lab().machines().find(|(m, _)| *m == machine)?;
        let loss = self.next(workbench.lab().at(machine)?.node_id()?, host, now)?;
        let death = self.deaths.get(host)?.iter().copied().find(|at| *at > now)?;
        if death > loss.by || death > now + AHEAD_MS {
            return None;
        }
        let latest = death.saturating_sub(50);
        let last =
            loss.at().saturating_sub(GRACE_MS).clamp(latest.saturating_sub(PERIOD_MS.0), latest);
        let left = last.saturating_sub(now);
        let beats = ((left + PERIOD_MS.1 / 2) / PERIOD_MS.1).max(1);
        Some(now + (left / beats).clamp(PERIOD_MS.0, PERIOD_MS.2))
    }
}
