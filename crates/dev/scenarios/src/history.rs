//! One history of a lab, digested step by step, so that two machines can be compared.
//!
//! It forms a swarm, runs a service, breaks a machine and mends it: every part of the simulation
//! draws, waits and decides. Run natively, under node and in a browser, it must give the same
//! lines; the first one that differs tells where two machines part.
//!
//! **Invariant:** nothing here depends on where it runs.

use std::fmt::Debug;

use api::{SECOND_US, Timestamp};
use lab::{Fault, Lab, LabConfig, Machine};
use terminal::{Workbench, WorkbenchInput};

use crate::outcome::Outcome;
use crate::selftest;

/// What is done, in order.
const HISTORY: [Act; 11] = [
    Act::Type("node1", "docker swarm init --advertise-addr 192.168.0.13"),
    Act::Type("node2", JOIN),
    Act::Type("node3", JOIN),
    Act::Type("node1", "docker service create -d --name web --replicas 5 -p 80:80 nginx"),
    Act::Wait(30),
    Act::PowerOff("node1"),
    Act::Wait(60),
    Act::Type("node2", "docker service scale -d web=8"),
    Act::PowerOn("node1"),
    Act::Wait(60),
    Act::Type("node3", "docker node ls && docker service ps web"),
];

const JOIN: &str =
    "docker swarm join --token $(ssh node1 docker swarm join-token -q manager) 192.168.0.13:2377";

enum Act {
    Type(&'static str, &'static str),
    Wait(u64),
    PowerOff(&'static str),
    PowerOn(&'static str),
}

/// What one act led to.
#[derive(Debug)]
pub struct Checkpoint {
    /// What was done.
    pub act: String,
    /// Exit statuses of the commands that ended, in order.
    pub exits: Vec<i32>,
    /// What they printed.
    pub printed: String,
    /// Digest of everything there is: lab, terminals, log.
    pub digest: u64,
}

/// Runs the history.
#[must_use]
pub fn run() -> Vec<Checkpoint> {
    let config = LabConfig::with_names(20_220_305, ["node1", "node2", "node3"]);
    let mut workbench = Workbench::new(LabConfig { release: api::Release::NEWEST, ..config });
    HISTORY.iter().map(|act| play(&mut workbench, act)).collect()
}

/// Labs compared by one digest each, beside the history.
const SEEDS: u64 = 200;

/// The history's digests, one line an act; then those of many seeds, one line each.
#[must_use]
pub fn digests() -> String {
    digests_with(SEEDS)
}

fn digests_with(seeds: u64) -> String {
    let line = |checkpoint: Checkpoint| {
        format!("{:016x} {:?} {}\n", checkpoint.digest, checkpoint.exits, checkpoint.act)
    };
    let seed = |seed| format!("{:016x} seed {seed}\n", failover_digest(seed));
    run().into_iter().map(line).chain((1..=seeds).map(seed)).collect()
}

fn play(workbench: &mut Workbench, act: &Act) -> Checkpoint {
    let name = match act {
        Act::Type(machine, line) => {
            let (machine, line) = ((*machine).to_owned(), (*line).to_owned());
            let name = format!("{machine}: {line}");
            workbench.input(WorkbenchInput::Line { machine, line });
            // A command may wait for a whole election; an endless one is cut off.
            let mut left = 120;
            while left > 0 && workbench.any_busy() {
                workbench.advance(SECOND_US);
                left -= 1;
            }
            name
        }
        Act::Wait(seconds) => {
            workbench.advance(seconds * SECOND_US);
            format!("wait {seconds} s")
        }
        Act::PowerOff(machine) => {
            workbench.input(WorkbenchInput::Fault(Fault::PowerOff((*machine).to_owned())));
            format!("power off {machine}")
        }
        Act::PowerOn(machine) => {
            workbench.input(WorkbenchInput::Fault(Fault::PowerOn((*machine).to_owned())));
            format!("power on {machine}")
        }
    };
    let finished = workbench.take_finished();
    Checkpoint {
        act: name,
        exits: finished.iter().map(|command| command.exit).collect(),
        printed: finished.iter().map(|command| command.screen.as_str()).collect(),
        digest: digest(workbench),
    }
}

/// A swarm, a service, a dead leader, a new one: the digest of it all.
fn failover_digest(seed: u64) -> u64 {
    let mut lab = selftest::swarm(seed, 3);
    selftest::create(&mut lab, Machine(0), "web", 6);
    let pass = |lab: &mut Lab, s: u64| lab.run_until(Timestamp(lab.now().0 + s * SECOND_US));
    pass(&mut lab, 20);
    // a machine that is on can be switched off and on again
    let _ = lab.fault(&Fault::PowerOff("node1".into()));
    pass(&mut lab, 60);
    let _ = lab.fault(&Fault::PowerOn("node1".into()));
    pass(&mut lab, 30);
    digest(&Outcome::of(&lab))
}

/// Every type of the model has `Debug`, which prints the same on each platform and omits caches.
fn digest(state: &impl Debug) -> u64 {
    support::fnv(format!("{state:?}").as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A history in which nothing happens would be the same everywhere.
    #[test]
    fn the_history_happens() {
        let checkpoints = run();
        for (checkpoint, act) in checkpoints.iter().zip(&HISTORY) {
            if matches!(act, Act::Type(..)) {
                let well =
                    !checkpoint.exits.is_empty() && checkpoint.exits.iter().all(|exit| *exit == 0);
                assert!(well, "{checkpoint:?}");
            }
        }
        assert!(checkpoints.array_windows().all(|[one, next]| one.digest != next.digest));
        let last = &checkpoints.last().unwrap().printed;
        assert!(last.contains("Leader") && last.contains("web.8"), "{last}");
    }

    #[test]
    fn a_second_run_is_the_same() {
        assert_eq!(digests_with(10), digests_with(10));
    }
}
