//! The managers in Raft: who hears whom, and what each believes.

use lab::{Machine, MachineView, RaftRole, View};
use std::collections::BTreeMap;

/// A follower hears its leader every second, so only a longer silence is worth showing.
const SILENT_TICKS: u32 = 3;

/// A running manager's part in Raft, by its own belief.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seat {
    pub machine: Machine,
    pub role: RaftRole,
    pub term: u64,
    /// The manager that has its vote in this term.
    pub vote: Option<Machine>,
    /// It runs while no leader is heard.
    pub timer: Option<Timer>,
    /// The managers that it can reach, with itself.
    pub reached: usize,
    pub members: usize,
}

/// The time until a manager stands for election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub passed_s: u32,
    pub whole_s: u32,
}

impl Seat {
    pub const fn has_majority(&self) -> bool {
        self.reached > self.members / 2
    }
}

/// The seats of the managers that run, in the lab's order.
pub fn seats(view: &View) -> Vec<Seat> {
    let groups = manager_groups(view);
    view.machines.iter().filter_map(|machine| seat(view, &groups, machine)).collect()
}

fn seat(view: &View, groups: &[Vec<Machine>], machine: &MachineView) -> Option<Seat> {
    // A manager that is joining knows no members yet.
    let raft = machine.raft.as_ref().filter(|raft| raft.members.contains(&raft.raft_id))?;
    let group = groups.iter().find(|group| group.contains(&machine.machine))?;
    let machine_of = |id: u64| {
        let has_id = |own: &MachineView| own.raft.as_ref().is_some_and(|raft| raft.raft_id == id);
        view.machines.iter().find(|own| has_id(own)).map(|own| own.machine)
    };
    let members = raft.members.iter().filter_map(|id| machine_of(*id));
    let whole_s = raft.timeout_ticks.max(1);
    let waits = raft.role != RaftRole::Leader && raft.elapsed_ticks >= SILENT_TICKS;
    Some(Seat {
        machine: machine.machine,
        role: raft.role,
        term: raft.term,
        vote: raft.voted_for.and_then(machine_of),
        timer: waits.then_some(Timer { passed_s: raft.elapsed_ticks.min(whole_s), whole_s }),
        reached: members.filter(|member| group.contains(member)).count(),
        members: raft.members.len(),
    })
}

/// The managers that run, in groups that hear each other.
pub fn manager_groups(view: &View) -> Vec<Vec<Machine>> {
    let mut parts: BTreeMap<u32, Vec<Machine>> = BTreeMap::new();
    for machine in &view.machines {
        if machine.raft.is_some() && runs(machine) {
            // One whose cable is out hears only itself.
            let part = if machine.link.plugged { 0 } else { machine.machine.0 + 1 };
            parts.entry(part * 1000 + machine.link.part).or_default().push(machine.machine);
        }
    }
    parts.into_values().collect()
}

/// The size of the largest group.
pub fn managers_up(view: &View) -> u32 {
    u32::try_from(manager_groups(view).iter().map(Vec::len).max().unwrap_or(0)).unwrap_or(0)
}

/// The machine is on, moves, and its daemon runs.
pub const fn runs(machine: &MachineView) -> bool {
    machine.powered && machine.daemon && !machine.frozen
}
