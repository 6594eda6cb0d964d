//! Steers the host's work for each task's container: its duration, and the container's id and
//! process number.
//!
//! A table that shows a task as `Starting` proves that the start had not ended. Only a host step
//! that the lab has begun by its own rules is made longer or shorter.

use crate::replay::history::{self, Shown};
use crate::replay::ids::hex_draws;
use crate::replay::recording::{Recording, Step};
use api::{TaskId, Timestamp};
use lab::{HostStepKind, Machine};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use terminal::Workbench;

/// A longer delay of a host step is not put down to a slow host.
const LONGEST_MS: u64 = 2_500;
/// The shortest time that a host step takes on any host.
const SHORTEST_MS: u64 = 10;
/// The time from typing a command until it has read the store.
const ASKED_MS: u64 = 30;
/// The time for which the dispatcher gathers reports before it writes them.
const REPORTED_MS: u64 = 100;

/// What the recording shows of one task.
#[derive(Default)]
struct Seen {
    /// The task's state in each table, by the time at which the table was asked for.
    states: BTreeMap<u64, String>,
    container: Option<String>,
    pid: Option<u32>,
}

/// The host step that is under way in a state, or comes next; `None` after the last one.
fn ahead(state: &str) -> Option<HostStepKind> {
    match state {
        "New" | "Pending" | "Assigned" | "Accepted" | "Preparing" => Some(HostStepKind::Create),
        "Ready" | "Starting" => Some(HostStepKind::Start),
        "Running" => Some(HostStepKind::Reap),
        _ => None,
    }
}

impl Seen {
    /// The time at which a host step that begins `now` should end, if a table contradicts `due`.
    /// All times are in ms of the recording.
    fn done(&self, kind: HostStepKind, now: u64, due: u64) -> Option<u64> {
        let near = || self.states.range(now.saturating_sub(ASKED_MS)..due + LONGEST_MS);
        let busy = near().rfind(|(_, state)| ahead(state) == Some(kind));
        let over = near().find(|(_, state)| ahead(state).is_none_or(|next| next > kind));
        let earliest = busy.map_or(0, |(at, _)| at + ASKED_MS).max(due.min(now + SHORTEST_MS));
        let latest = over.map_or(due, |(at, _)| at.saturating_sub(REPORTED_MS));
        Some(due.min(latest).max(earliest)).filter(|at| *at != due)
    }
}

/// The recorded tasks, by their short ids.
#[derive(Clone)]
pub(super) struct HostSteps {
    tasks: Rc<BTreeMap<String, Seen>>,
    /// The number of each machine's newest host step whose time has been steered.
    timed: BTreeMap<Machine, u64>,
}

impl HostSteps {
    pub(super) fn new(recording: &Recording) -> Self {
        let mut tasks: BTreeMap<String, Seen> = BTreeMap::new();
        for (_, step) in recording.commands() {
            for task in history::tasks(&step.screen, 0) {
                tasks.entry(task.id).or_default().states.insert(step.t, task.state);
            }
            read_inspected(step, &mut tasks);
        }
        Self { tasks: Rc::new(tasks), timed: BTreeMap::new() }
    }

    /// Steers the durations of new host steps, and the draws of a host step that is due. `zero` is
    /// the recording's start.
    pub(super) fn steer(
        &mut self,
        workbench: &mut Workbench,
        wishes: &BTreeMap<TaskId, Shown>,
        zero: Timestamp,
    ) {
        let mut found = Vec::new();
        // A stopping daemon reports nothing, so the tables say nothing about its host steps.
        for node in workbench.lab().nodes().filter(|node| !node.engine().is_stopping()) {
            for host_step in node.engine().host_steps() {
                let task = host_step.container.rsplit('.').next().and_then(TaskId::parse);
                let seen = task.and_then(|task| self.tasks.get(&wishes.get(&task)?.id));
                found.extend(seen.map(|seen| {
                    (host_step.number, node.machine(), host_step.kind, host_step.due, seen)
                }));
            }
        }
        found.sort_by_key(|(number, ..)| *number);
        let ms = |at: Timestamp| at.since_us(zero) / 1_000;
        for (number, machine, kind, mut due, seen) in found {
            // The set-up has no times in the recording.
            if zero.0 > 0 && self.timed.get(&machine) < Some(&number) {
                self.timed.insert(machine, number);
                if let Some(done) = seen.done(kind, ms(workbench.now()), ms(due)) {
                    due = Timestamp(zero.0 + done * 1_000);
                    workbench.lab_mut().retime(machine, number, due);
                }
            }
            if workbench.lab().next_event() == Some(due) {
                draw(workbench, machine, kind, seen);
            }
        }
    }
}

fn draw(workbench: &mut Workbench, machine: Machine, kind: HostStepKind, seen: &Seen) {
    match (kind, &seen.container, seen.pid) {
        (HostStepKind::Create, Some(id), _) => {
            let Some(node) = workbench.lab().at(machine) else { return };
            let stream = format!("engine/{}/ids", node.engine().facts().hostname);
            workbench.lab_mut().steer_anew(machine, &stream, &hex_draws(id));
        }
        (HostStepKind::Start, _, Some(pid)) => workbench.lab_mut().steer_pid(machine, pid),
        _ => {}
    }
}

/// Reads the ids and process numbers of containers from the output of `inspect`.
fn read_inspected(step: &Step, tasks: &mut BTreeMap<String, Seen>) {
    let mut note = |name: &Value, container: Option<&str>, pid: &Value| {
        let task = name.as_str().and_then(|name| name.rsplit('.').next()?.get(..12));
        if let (Some(task), Some(container)) = (task, container) {
            let seen = tasks.entry(task.to_owned()).or_default();
            seen.container = Some(container.to_owned());
            let pid = pid.as_u64().and_then(|pid| u32::try_from(pid).ok());
            seen.pid = seen.pid.or(pid.filter(|pid| *pid > 0));
        }
    };
    // The terminal has wrapped long lines, also within strings.
    let objects = serde_json::from_str::<Vec<Value>>(&step.screen.replace('\n', ""));
    for object in objects.unwrap_or_default() {
        let status = &object["Status"]["ContainerStatus"];
        note(&object["ID"], status["ContainerID"].as_str(), &status["PID"]);
        note(&object["Name"], object["Id"].as_str(), &object["State"]["Pid"]);
        for (id, member) in object["Containers"].as_object().into_iter().flatten() {
            note(&member["Name"], Some(id), &Value::Null);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_start_follows_the_tables_only_as_far_as_a_host_can() {
        let done = |at, state: &str| {
            let seen = Seen { states: [(at, state.to_owned())].into(), ..Seen::default() };
            seen.done(HostStepKind::Start, 1_000, 1_300)
        };
        assert_eq!(done(2_000, "Starting"), Some(2_030));
        assert_eq!(done(1_200, "Running"), Some(1_100));
        assert_eq!(done(2_000, "Running"), None);
        assert_eq!(done(6_000, "Starting"), None);
    }
}
