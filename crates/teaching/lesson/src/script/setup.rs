//! Prepares a lab: makes a swarm of its machines, and plays what else comes before the start.

use super::transcript::{Action, Entry, Verb};
use super::{Next, Script, step};
use crate::position::Position;
use lab::{LabConfig, MAX_MACHINES, machine_names};
use rehearsal::Plan;
use terminal::{Workbench, WorkbenchInput};

/// The most that a `setup` may cost, because a page waits for it.
const MAX_SETUP: u64 = 60_000;

/// Every rehearsal draws alike, so a file gets the same report each time.
pub(crate) const REHEARSAL_SEED: u64 = 1;

/// The machines of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cluster {
    /// Machine names in order.
    pub machines: Vec<String>,
    /// How many of the first ones are managers; 0: no swarm at all.
    pub managers: u32,
    /// Each has one address, as a rented server has. Otherwise each has two.
    pub are_servers: bool,
}

impl Cluster {
    /// The machines of a lab without a lesson. `machines` includes the managers.
    pub(crate) fn free(managers: u32, machines: u32) -> Self {
        let names = machine_names(managers, machines);
        let managers = managers.min(machines.clamp(1, MAX_MACHINES));
        Self { machines: names, managers, are_servers: false }
    }
}

/// The script that makes the swarm, plays the entries of `setup`, and lets the lab settle.
pub(crate) fn script(cluster: &Cluster, setup: &[Entry]) -> Script {
    let mut entries = swarm(cluster);
    entries.extend_from_slice(setup);
    if !entries.is_empty() {
        entries.push(entry(Action::Verb(Verb::Settle)));
    }
    Script { entries, at: 0, wait: None, left: MAX_SETUP, spent: 0 }
}

/// Plays a setup, with a look after each input and event, and cleans the terminals. Returns where
/// the setup was broken off, if it does not end.
pub(crate) fn play(
    mut script: Script,
    workbench: &mut Workbench,
    look: &mut dyn FnMut(&mut Workbench, &Script),
) -> Option<Position> {
    loop {
        match script.next_filled(workbench, &|text| tokens(text, workbench)) {
            Next::Input(input) => workbench.input(input),
            Next::Event => step(workbench),
            Next::Answer { .. } => {}
            Next::Done => break,
        }
        look(workbench, &script);
    }
    workbench.input(WorkbenchInput::Tidy);
    let _ = (
        workbench.take_finished(),
        workbench.take_lines(),
        workbench.take_events(),
        workbench.take_replies(),
    );
    script.endless()
}

/// The free lab of a rehearsal's plan, before anything is done in it.
pub(crate) fn rehearsal_workbench(plan: &Plan) -> Workbench {
    let (managers, machines) = plan.shape;
    let mut cluster = Cluster::free(managers, machines);
    for (name, node) in cluster.machines.iter_mut().zip(&plan.nodes) {
        name.clone_from(&node.name);
    }
    let names = cluster.machines.iter().map(String::as_str);
    let mut config = LabConfig::with_names(REHEARSAL_SEED, names);
    config.release = plan.docker;
    // A rehearsal chooses its stand-ins itself.
    config.offers_stand_ins = false;
    for (machine, node) in config.machines.iter_mut().zip(&plan.nodes) {
        machine.hardware = node.hardware;
    }
    let mut workbench = Workbench::new(config);
    play(script(&cluster, &[]), &mut workbench, &mut |_, _| {});
    workbench
}

/// The tokens of the swarm that is being made; other references stay.
pub(crate) fn tokens(text: &str, workbench: &Workbench) -> String {
    let swarm = workbench.view().swarm.as_ref().and_then(|s| s.cluster.clone());
    let Some(cluster) = swarm else { return text.to_owned() };
    text.replace("{worker_token}", &cluster.worker_token)
        .replace("{manager_token}", &cluster.manager_token)
}

pub(super) fn entry(action: Action) -> Entry {
    Entry { place: Position::default(), action, expected: Vec::new(), hint: String::new() }
}

/// The commands that make a lesson's swarm: what a person would type.
#[must_use]
pub fn swarm(cluster: &Cluster) -> Vec<Entry> {
    if cluster.managers == 0 {
        return Vec::new();
    }
    let mut entries = Vec::new();
    for (index, machine) in (0_u32..).zip(&cluster.machines) {
        let text = if index == 0 {
            "docker swarm init --advertise-addr 192.168.0.13".to_owned()
        } else {
            let role = if index < cluster.managers { "manager" } else { "worker" };
            format!("docker swarm join --token {{{role}_token}} 192.168.0.13:2377")
        };
        entries.push(entry(Action::Command { machine: machine.clone(), text }));
    }
    entries
}
