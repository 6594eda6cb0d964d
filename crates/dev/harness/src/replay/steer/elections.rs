//! Steers elections: the recording shows who won and roughly when.
//!
//! A member campaigns after a random 10 to 19 ticks without a leader. The recorded winner draws the
//! tick nearest to the recorded change, and the others draw as late as they can. An outcome that no
//! draw gives stays a difference.

use crate::replay::recording::{Recording, Step};
use lab::Machine;
use std::collections::BTreeMap;
use terminal::Workbench;

/// A tick of raft.
const TICK_MS: u64 = 1_000;
/// Ticks of the shortest and of the longest election timeout (SwarmKit's defaults).
const TICKS: (u32, u32) = (10, 19);
/// A query that took longer was waiting for a leader, and so dates the election.
const BLOCKED_MS: u64 = 1_500;
/// A query may still wait for the old leader this long after a new one was elected.
const LATE_MS: u64 = 3_000;
/// How long a new leader needs until a blocked query is answered.
const ANSWER_MS: u64 = 300;

/// A table that shows a leader.
#[derive(Clone, Debug)]
struct Seen {
    leader: String,
    /// The earliest time at which it can have been elected, in ms of the recording.
    after: u64,
    /// The time by which it had been elected.
    by: u64,
}

/// The recorded leaders, in order.
#[derive(Clone, Default)]
pub(super) struct Elections {
    seen: Vec<Seen>,
    /// Each member's elapsed ticks at the last look.
    looked: BTreeMap<Machine, u32>,
}

impl Elections {
    pub(super) fn new(recording: &Recording) -> Self {
        let mut steps: Vec<&Step> = recording.commands().into_iter().map(|(_, s)| s).collect();
        steps.sort_by_key(|step| step.t + step.ms);
        let mut seen: Vec<Seen> = Vec::new();
        // This is the last time at which the next leader was not yet elected.
        let mut none = 0;
        for step in steps {
            let by = step.t + step.ms;
            let leads = rows(&step.screen).into_iter().find(Row::leads);
            let Some(Row { host: leader, .. }) = leads else {
                if step.screen.contains("does not have a leader")
                    || step.screen.contains("context deadline exceeded")
                {
                    none = by.saturating_sub(step.ms.min(LATE_MS));
                }
                continue;
            };
            let blocked = step.ms > BLOCKED_MS;
            let after = if blocked { by.saturating_sub(ANSWER_MS + TICK_MS / 2) } else { none };
            seen.push(Seen { leader, after, by });
            none = by;
        }
        Self { seen, looked: BTreeMap::new() }
    }

    /// Steers the timeouts of the members that wait for a leader. `now` is in ms of the recording.
    pub(super) fn steer(&mut self, workbench: &mut Workbench, now: u64) {
        let waiting: Vec<(Machine, u32, u32)> = workbench.lab().electors().collect();
        for (machine, elapsed, timeout) in waiting {
            if self.looked.insert(machine, elapsed) == Some(elapsed) || elapsed + 1 < TICKS.0 {
                continue;
            }
            let Some(next) = self.seen.iter().find(|seen| seen.by > now) else { return };
            let own =
                workbench.lab().machines().any(|(m, name)| m == machine && name == next.leader);
            // The winner campaigns as late as it can, but before the others reach their longest
            // timeout.
            let waits = now + 2 * TICK_MS + ANSWER_MS < next.by && elapsed + 3 < TICKS.1;
            let ticks = if own && now + TICK_MS >= next.after && !waits {
                elapsed + 1
            } else {
                timeout.max((elapsed + 2).min(TICKS.1))
            };
            if ticks != timeout {
                workbench.lab_mut().redraw_election_timeout(machine, ticks);
            }
        }
    }
}

/// A row of a table of nodes.
#[derive(Clone)]
pub(super) struct Row {
    pub(super) id: String,
    pub(super) host: String,
    pub(super) status: String,
    pub(super) manager: String,
}

impl Row {
    /// Whether this is the leader's row.
    pub(super) fn leads(&self) -> bool {
        self.manager == "Leader"
    }
}

/// Reads the rows of the tables of nodes on a screen.
pub(super) fn rows(screen: &str) -> Vec<Row> {
    let mut columns = None;
    let mut rows = Vec::new();
    for line in screen.lines() {
        if line.starts_with("ID ") {
            let at = |word: &str| line.find(word);
            columns = at("HOSTNAME").zip(at("STATUS")).zip(at("MANAGER STATUS"));
        } else if let Some(((host, status), manager)) = columns {
            let word = |from: usize| {
                let cell = line.get(from..).unwrap_or_default();
                let word = cell.split_whitespace().next().unwrap_or_default();
                if cell.starts_with(' ') { String::new() } else { word.to_owned() }
            };
            rows.push(Row {
                id: word(0),
                host: word(host),
                status: word(status),
                manager: word(manager),
            });
        }
    }
    rows
}
