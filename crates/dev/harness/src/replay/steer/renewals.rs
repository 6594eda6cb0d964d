//! Steers when a demoted manager gets a worker's certificate. It asks again after a random wait
//! below 10 s. The wait shows only if the node is promoted again: with the new certificate it
//! becomes a manager at once.

use crate::replay::recording::{Recording, Step};

/// The wait where the recording does not reveal it, in µs.
const ANY: u64 = 7_000_000;

/// A host's wait after each of its recorded demotions, in µs.
pub(crate) fn renewals(recording: &Recording, host: &str) -> Vec<u64> {
    let mut steps: Vec<&Step> = recording.commands().into_iter().map(|(_, step)| step).collect();
    steps.sort_by_key(|step| step.t);
    let says = |step: &Step, verbs: [&str; 2]| {
        verbs.iter().any(|verb| step.cmd.contains(verb))
            && step.cmd.split_whitespace().any(|word| word == host)
    };
    let demoted = steps.iter().enumerate();
    demoted
        .filter(|(_, step)| says(step, ["node demote", "--role worker"]))
        .map(|(k, step)| {
            let mut later = steps.iter().skip(k);
            let again = later.find(|s| says(s, ["node promote", "--role manager"]));
            again.map_or(ANY, |again| ((again.t - step.t) * 500).min(ANY))
        })
        .collect()
}
