//! Steers when nodes register with a new leader. Each waits a random part of its back-off, and the
//! recorded tables of nodes show when it was Ready.

use super::elections::rows;
use crate::replay::recording::{Recording, Step};
use api::Timestamp;
use lab::Machine;
use std::collections::BTreeMap;
use terminal::Workbench;

/// When tables are far apart, a node is assumed to return within this time before it is seen.
const LATEST_MS: u64 = 1_000;

/// The shortest wait after a failed attempt.
const SOON_US: u64 = 100_000;

/// A node came back between these two times, in ms of the recording.
#[derive(Clone, Copy, Debug)]
pub(super) struct Return {
    pub(super) after: u64,
    pub(super) by: u64,
}

/// The instant of a machine's next recorded return. `zero` is the recording's start.
pub(super) fn next_return(
    hosts: &BTreeMap<String, Vec<Return>>,
    workbench: &Workbench,
    machine: Machine,
    zero: Timestamp,
) -> Option<Timestamp> {
    let (_, name) = workbench.lab().machines().find(|(m, _)| *m == machine)?;
    let ms = workbench.now().since_us(zero) / 1_000;
    let next = hosts.get(name)?.iter().find(|r| r.by > ms)?;
    // A table is made a little before its command ends.
    let wish = (next.after.max(next.by.saturating_sub(LATEST_MS)) + next.by) / 2;
    Some(Timestamp(zero.0 + wish * 1_000))
}

/// The recorded returns of each host, in order.
#[derive(Clone, Default)]
pub(super) struct Returns {
    hosts: BTreeMap<String, Vec<Return>>,
    /// The end of each machine's wait that was steered last.
    looked: BTreeMap<Machine, Timestamp>,
}

impl Returns {
    pub(super) fn new(recording: &Recording) -> Self {
        let mut steps: Vec<&Step> = recording.commands().into_iter().map(|(_, s)| s).collect();
        steps.sort_by_key(|step| step.t + step.ms);
        let mut hosts: BTreeMap<String, Vec<Return>> = BTreeMap::new();
        let mut away: BTreeMap<String, u64> = BTreeMap::new();
        // `led` is the last shown leader with its time; `gap` tells whether the swarm had none
        // since.
        let mut led: Option<(String, u64)> = None;
        let mut gap = false;
        for step in steps {
            let at = step.t + step.ms;
            if step.screen.contains("This node joined a swarm") {
                // The client prints this once the node's agent has a session.
                hosts.entry(step.node.clone()).or_default().push(Return { after: step.t, by: at });
            }
            let rows = rows(&step.screen);
            let Some(leader) = rows.iter().find(|row| row.leads()) else {
                gap |= step.screen.contains("does not have a leader");
                continue;
            };
            let before = led.replace((leader.host.clone(), at));
            // A new leader starts with every node Unknown, so each must return.
            let new = before.filter(|(host, _)| gap || *host != leader.host).map(|(_, at)| at);
            gap = false;
            for row in &rows {
                // Of several nodes of one host, only one can come back.
                let twice = rows.iter().filter(|other| other.host == row.host).count() > 1;
                if row.status == "Ready" {
                    if let Some(after) = away.remove(&row.host).or(new) {
                        hosts.entry(row.host.clone()).or_default().push(Return { after, by: at });
                    }
                } else if !twice || row.status == "Unknown" {
                    away.insert(row.host.clone(), at);
                }
            }
        }
        Self { hosts, looked: BTreeMap::new() }
    }

    /// Steers the back-off of the agents that wait. `zero` is the recording's start.
    pub(super) fn steer(&mut self, workbench: &mut Workbench, zero: Timestamp) {
        let now = workbench.now();
        let waiting: Vec<(Machine, Timestamp, u64)> = workbench.lab().retries().collect();
        for (machine, at, longest) in waiting {
            if self.looked.get(&machine) == Some(&at) || at <= now {
                continue;
            }
            let mut to = at;
            if let Some(wish) = next_return(&self.hosts, workbench, machine, zero) {
                // Any wait below the longest one is a possible draw.
                let last = Timestamp(now.0 + longest.saturating_sub(1));
                to = wish.clamp(Timestamp(now.0 + SOON_US).min(at), last);
            }
            self.looked.insert(machine, to);
            if to != at {
                workbench.lab_mut().redraw_retry(machine, to);
            }
        }
    }
}
