//! How a lab is set up.

use api::{Legacy, Quirk, Release};
use node::{Machine, MachineConfig, Node};

/// Most machines in a person's lab, also where a link, a file or an address asks for more.
pub const MAX_MACHINES: u32 = 50;

/// The usual names of so many machines, of which the first ones are managers.
#[must_use]
pub fn machine_names(managers: u32, machines: u32) -> Vec<String> {
    let name = |k| match managers {
        0 | 1 => format!("node{k}"),
        m if k <= m => format!("manager{k}"),
        m => format!("worker{}", k - m),
    };
    (1..=machines.clamp(1, MAX_MACHINES)).map(name).collect()
}

/// A lab to set up.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabConfig {
    /// Everything drawn at random follows from it.
    pub seed: u64,
    /// The machines, all on, with a running daemon, in no swarm.
    pub machines: Vec<MachineConfig>,
    /// The Docker on all machines.
    pub release: Release,
    /// What earlier releases did differently, if their saved work is replayed here.
    pub legacy: Legacy,
    /// Machines know each other by address alone, as those of the recordings did.
    pub nameless: bool,
    /// Terminals offer stand-ins for unknown images, as those of a free lab do.
    pub offers_stand_ins: bool,
}

impl LabConfig {
    /// Machines `names` in order, numbered from .13 upward.
    #[must_use]
    pub fn with_names<'a>(seed: u64, names: impl IntoIterator<Item = &'a str>) -> Self {
        let machines = (0..).zip(names).map(|(k, n)| MachineConfig::numbered(n, k)).collect();
        Self { seed, machines, ..Self::default() }
    }

    /// The same lab with one address for each machine, as rented servers have.
    #[must_use]
    pub fn with_one_address(mut self) -> Self {
        self.machines.iter_mut().for_each(|machine| machine.extra_ips.clear());
        self
    }

    /// A machine of this lab, as it is when first switched on.
    pub(crate) fn node(&self, config: MachineConfig, machine: Machine) -> Node {
        let shells = self.shell_seed(machine, 0);
        Node::new(config, machine, self.release, self.seed, self.legacy, shells)
    }

    /// The seed of a terminal's shell by its number, from 1. That of 0 is for containers.
    #[must_use]
    pub fn shell_seed(&self, machine: Machine, shell: u32) -> Option<u64> {
        let follows_seed = !self.legacy.has(Quirk::SameRandom);
        follows_seed.then(|| sim::digest(&("shell", self.seed, machine.0, shell)))
    }
}
