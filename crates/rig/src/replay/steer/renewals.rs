//! When a demoted manager has a worker's certificate: it asks again after a random wait below 10 s,
//! which only shows when the node is promoted once more. One that has it is a manager at once.

use crate::replay::recording::{Recording, Step};

/// Where nothing shows it, µs.
const ANY: u64 = 7_000_000;

/// The waits of a host after each time that the recording demotes it, µs.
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
