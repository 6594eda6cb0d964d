//! Describes the deployment and each trial, whether or not they have found anything.

use crate::diagnosis::observation::Status;
use crate::read::setup::Setup;
use crate::report::Tried;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::trial::{Seen, Trial};
use api::SECOND_US;
use locale::say;

/// Whole seconds, rounded up so that a short outage does not read as 0.
const fn seconds(us: u64) -> u64 {
    us.div_ceil(SECOND_US)
}

/// What a service's users noticed, if anything.
pub(crate) fn noticed(trial: &Trial<'_>, seen: &Seen<'_>) -> Option<String> {
    match &seen.traffic {
        _ if seen.running == 0 => Some(say!("rehearse.away.for-good")),
        Some(traffic) if traffic.lost > 0 => {
            let (lost, sent, seconds) = (traffic.lost, traffic.sent, seconds(traffic.lost_us()));
            Some(match trial.is_silent(seen) {
                true => say!("rehearse.lost.for-good", lost, sent),
                false => say!("rehearse.lost", lost, sent, seconds),
            })
        }
        _ if seen.away_us == 0 => None,
        _ => Some(say!("rehearse.away", seconds = seconds(seen.away_us))),
    }
}

pub(crate) fn deployment(setup: &Setup, baseline: &Baseline) -> Tried {
    let line = |service: &Service| {
        let machines = Vec::from_iter(service.machines()).join(", ");
        let state = match (service.status == Status::Runs, service.working_endpoint()) {
            (true, Some(endpoint)) => {
                say!("rehearse.runs.at", machines, url = endpoint.shown(&baseline.testbed))
            }
            (true, None) => say!("rehearse.runs", machines),
            (false, _) => say!("rehearse.does-not-run"),
        };
        format!("{}: {state}", setup.services[service.at].name)
    };
    let outcome = baseline.services.iter().map(line).collect();
    Tried { title: say!("rehearse.trial.deploy"), outcome }
}

pub(crate) fn trial(setup: &Setup, trial: &Trial<'_>) -> Tried {
    let line = |seen: &Seen<'_>| {
        let service = seen.service;
        let moved = trial.replaced(service).filter(|(from, to)| from != to);
        let state =
            trial.update_state(service).filter(|state| *state != api::UpdateState::Completed);
        let sentences = [
            noticed(trial, seen),
            moved.map(|(from, to)| say!("rehearse.moved", from, to)),
            trial.testbed.unplaced(&service.full_name).map(|_| say!("rehearse.nowhere")),
            state.map(|state| say!("rehearse.update-state", state = state.as_str())),
        ];
        let sentences: Vec<String> = sentences.into_iter().flatten().collect();
        let name = &setup.services[service.at].name;
        (!sentences.is_empty()).then(|| format!("{name}: {}", sentences.join(" ")))
    };
    let mut outcome: Vec<String> = trial.seen.iter().filter_map(line).collect();
    if outcome.is_empty() {
        let sent: u32 = trial
            .seen
            .iter()
            .filter_map(|seen| seen.traffic.as_ref())
            .map(|traffic| traffic.sent)
            .sum();
        outcome.push(if sent == 0 {
            say!("rehearse.unnoticed")
        } else {
            say!("rehearse.none-lost", sent)
        });
    }
    Tried { title: trial.fault.title(setup), outcome }
}
