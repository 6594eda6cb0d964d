//! Steers when managers reconnect to one that was away. gRPC retries a broken connection after 8 s,
//! plus or minus a random fifth, and the recorded tables of nodes show when it succeeded.

use super::elections::rows;
use super::returns::{Return, next_return};
use crate::replay::recording::{Recording, Step};
use api::Timestamp;
use lab::Machine;
use std::collections::BTreeMap;
use terminal::Workbench;

/// A return that no table shows is assumed within this time after the last table.
const LATER_MS: u64 = 10_000;

/// The recorded returns of each manager to the others, in order.
#[derive(Clone, Default)]
pub(super) struct Reconnects {
    hosts: BTreeMap<String, Vec<Return>>,
    /// The end of each connection's wait that was steered last.
    looked: BTreeMap<(Machine, u64), Timestamp>,
}

impl Reconnects {
    pub(super) fn new(recording: &Recording) -> Self {
        let mut steps: Vec<&Step> = recording.commands().into_iter().map(|(_, s)| s).collect();
        steps.sort_by_key(|step| step.t + step.ms);
        let mut hosts: BTreeMap<String, Vec<Return>> = BTreeMap::new();
        let mut away: BTreeMap<String, u64> = BTreeMap::new();
        for step in steps {
            let by = step.t + step.ms;
            for row in rows(&step.screen) {
                if row.manager == "Unreachable" {
                    away.insert(row.host, by);
                } else if !row.manager.is_empty()
                    && let Some(after) = away.remove(&row.host)
                {
                    hosts.entry(row.host).or_default().push(Return { after, by });
                }
            }
        }
        // A manager that is still away when the recording ends came back later.
        for (host, after) in away {
            hosts.entry(host).or_default().push(Return { after, by: after + LATER_MS });
        }
        Self { hosts, looked: BTreeMap::new() }
    }

    /// Steers the waits between attempts to reconnect. `zero` is the recording's start.
    pub(super) fn steer(&mut self, workbench: &mut Workbench, zero: Timestamp) {
        let now = workbench.now();
        for (machine, member, other, at, wait) in workbench.lab().reconnects() {
            if self.looked.get(&(machine, member)) == Some(&at) {
                continue;
            }
            let mut to = at;
            if let Some(wish) = next_return(&self.hosts, workbench, other, zero) {
                let left = wish.since_us(now);
                // This wait and all later ones share the remaining time evenly.
                let waits = ((left + wait / 2) / wait).max(1);
                to = Timestamp(now.0 + (left / waits).clamp(wait * 4 / 5, wait * 6 / 5));
            }
            self.looked.insert((machine, member), to);
            if to != at {
                workbench.lab_mut().redraw_reconnect(machine, member, to);
            }
        }
    }
}
