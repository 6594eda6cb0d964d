//! What a service that says nothing gets (SwarmKit `api/defaults/service.go`).

use crate::{RestartPolicy, SECOND_NS, Service, UpdateConfig};
use support::Rc;

/// Between a task's end and the start of its successor.
pub const RESTART_DELAY_NS: i64 = 5 * SECOND_NS;
/// How long an updated task is watched for a failure.
pub const MONITOR_NS: i64 = 5 * SECOND_NS;
/// Between a container's stop signal and its kill.
pub(crate) const STOP_GRACE_PERIOD_NS: i64 = 10 * SECOND_NS;

/// The service with the defaults in place of what is absent, as `service inspect` shows it.
#[must_use]
pub fn insert(service: &Rc<Service>) -> Rc<Service> {
    let mut out = Service::clone(service);
    let spec = Rc::make_mut(&mut out.spec);
    spec.task_mut().container.stop_grace_period_ns.get_or_insert(STOP_GRACE_PERIOD_NS);
    let restart = spec.task_mut().restart.get_or_insert_with(RestartPolicy::default);
    restart.delay_ns.get_or_insert(RESTART_DELAY_NS);
    restart.max_attempts.get_or_insert(0);
    // Docker shows both configurations for jobs too, although jobs are never updated.
    for config in [&mut spec.update, &mut spec.rollback] {
        let config = config.get_or_insert_with(UpdateConfig::default);
        config.monitor_ns.get_or_insert(MONITOR_NS);
    }
    Rc::new(out)
}
