//! When managers reach one again that was away: gRPC tries a broken connection after 8 s, a fifth
//! more or less, and the recorded tables of nodes show when it got through.

use super::elections::rows;
use super::returns::{Return, next_return};
use crate::replay::recording::{Recording, Step};
use api::Timestamp;
use lab::Machine;
use shell::Desk;
use std::collections::BTreeMap;

/// A return that no table shows is taken to be within so long after the last one.
const LATER_MS: u64 = 10_000;

/// The recorded returns of each manager to the others, in order.
#[derive(Clone, Default)]
pub(super) struct Reconnects {
    hosts: BTreeMap<String, Vec<Return>>,
    /// The wait that was looked at last.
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
        // one that is still away when the recording ends came back later
        for (host, after) in away {
            hosts.entry(host).or_default().push(Return { after, by: after + LATER_MS });
        }
        Self { hosts, looked: BTreeMap::new() }
    }

    /// Answers the draws of waits; `zero` is the recording's instant 0.
    pub(super) fn steer(&mut self, desk: &mut Desk, zero: Timestamp) {
        let now = desk.now();
        for (machine, member, other, at, wait) in desk.lab().reconnects() {
            if self.looked.get(&(machine, member)) == Some(&at) {
                continue;
            }
            let mut to = at;
            if let Some(wish) = next_return(&self.hosts, desk, other, zero) {
                let left = wish.since_us(now);
                // this wait and all that follow share the time evenly
                let waits = ((left + wait / 2) / wait).max(1);
                to = Timestamp(now.0 + (left / waits).clamp(wait * 4 / 5, wait * 6 / 5));
            }
            self.looked.insert((machine, member), to);
            if to != at {
                desk.lab_mut().redraw_reconnect(machine, member, to);
            }
        }
    }
}
