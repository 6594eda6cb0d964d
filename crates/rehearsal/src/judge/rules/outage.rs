//! What the loss of a task or of its machine does to a service.

use crate::report::cause::Cause;
use api::SECOND_US;

/// From this delay of a restart on, the visitors of a service call it down.
const LONG_DELAY_NS: i64 = 60_000_000_000;

/// A shorter time without any task shows that other replicas have bridged the delay.
const LONG_AWAY_US: u64 = 30 * SECOND_US;

/// A service at the end of a trial.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Aftermath {
    pub(crate) replicas: usize,
    pub(crate) running: usize,
    /// The time in which no task served.
    pub(crate) away_us: u64,
    pub(crate) restart_delay_ns: i64,
    pub(crate) may_be_job: bool,
    /// It has a mount, or the swarm has no other machine.
    pub(crate) needs_its_machine: bool,
    pub(crate) has_moved: bool,
    pub(crate) has_host_port: bool,
    pub(crate) holds_data: bool,
    /// It asks a worker about the swarm.
    pub(crate) is_blind: bool,
}

pub(crate) fn killed(service: &Aftermath) -> Vec<Cause> {
    let mut causes = Vec::new();
    if service.replicas == 1 {
        causes.push(Cause::OneTask);
    }
    let waits_long = service.restart_delay_ns >= LONG_DELAY_NS && service.away_us > LONG_AWAY_US;
    if waits_long && !service.may_be_job {
        causes.push(Cause::LongDelay);
    }
    causes
}

/// Replicas are there to outlast a machine, unless something on that machine holds them.
pub(crate) fn without_node(service: &Aftermath) -> Cause {
    let all_went_down = service.running == 0 && service.replicas > 1;
    if all_went_down && !service.needs_its_machine { Cause::OneNode } else { Cause::Tied }
}

/// Whether the only open port has gone to another machine.
pub(crate) fn port_has_moved(service: &Aftermath) -> bool {
    service.has_moved && service.has_host_port && service.replicas == 1
}

/// Whether this service has a finding that tells why answers, its own or others', stay away.
pub(crate) fn explains_silence(service: &Aftermath) -> bool {
    if service.running == 0 || service.is_blind {
        return true;
    }
    if service.has_moved {
        return service.has_host_port || service.holds_data;
    }
    service.has_host_port && service.running < service.replicas
}

#[cfg(test)]
mod tests {
    use super::*;
    use Cause::*;

    fn of(replicas: usize) -> Aftermath {
        Aftermath { replicas, running: replicas, ..Aftermath::default() }
    }

    #[test]
    fn a_kill_shows_a_lone_task_and_a_long_delay() {
        let slow = Aftermath { restart_delay_ns: LONG_DELAY_NS, away_us: 60 * SECOND_US, ..of(1) };
        for (seen, wanted) in [
            (of(1), vec![OneTask]),
            (slow, vec![OneTask, LongDelay]),
            (Aftermath { may_be_job: true, ..slow }, vec![OneTask]),
            (Aftermath { replicas: 2, away_us: 0, ..slow }, vec![]),
        ] {
            assert_eq!(killed(&seen), wanted, "{seen:?}");
        }
    }

    #[test]
    fn replicas_should_outlast_a_machine() {
        for (seen, wanted) in [
            (Aftermath { running: 0, ..of(2) }, OneNode),
            (Aftermath { running: 1, ..of(2) }, Tied),
            (Aftermath { running: 0, ..of(1) }, Tied),
            (Aftermath { running: 0, needs_its_machine: true, ..of(2) }, Tied),
        ] {
            assert_eq!(without_node(&seen), wanted, "{seen:?}");
        }
    }

    #[test]
    fn a_move_matters_to_a_port_of_the_machine_and_to_data() {
        let moved = Aftermath { has_moved: true, ..of(1) };
        for (seen, wanted) in [
            (moved, (false, false)),
            (Aftermath { has_host_port: true, ..moved }, (true, true)),
            (Aftermath { holds_data: true, ..moved }, (false, true)),
            (Aftermath { is_blind: true, ..moved }, (false, true)),
            (Aftermath { has_host_port: true, ..of(2) }, (false, false)),
            (Aftermath { has_host_port: true, running: 1, ..of(2) }, (false, true)),
        ] {
            assert_eq!((port_has_moved(&seen), explains_silence(&seen)), wanted, "{seen:?}");
        }
    }
}
