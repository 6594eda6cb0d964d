//! The structures of the swarm that the client 29 has otherwise than [`super::swarm`] says.

use super::Type::{self, *};
use super::engine_29::HEALTH_CONFIG;
use super::{Field, field, opaque, swarm, whole};

/// A service.
pub const SERVICE: Type = whole("swarm.Service", &changed::<8>(swarm::SERVICE, &[
    field("Spec", SERVICE_SPEC), field("PreviousSpec", Pointer(&SERVICE_SPEC)),
]));

/// A task.
pub const TASK: Type = whole("swarm.Task", &changed::<13>(swarm::TASK, &[
    field("Spec", TASK_SPEC), field("Volumes", List(&opaque("swarm.VolumeAttachment"))),
]));

const SERVICE_SPEC: Type = whole("swarm.ServiceSpec", &changed::<7>(swarm::SERVICE_SPEC, &[
    field("TaskTemplate", TASK_SPEC),
]));

const TASK_SPEC: Type = whole("swarm.TaskSpec", &changed::<10>(swarm::TASK_SPEC, &[
    field("ContainerSpec", Pointer(&CONTAINER_SPEC)),
]));

const CONTAINER_SPEC: Type = whole("swarm.ContainerSpec", &changed::<28>(swarm::CONTAINER_SPEC, &[
    field("Privileges", Pointer(&PRIVILEGES)), field("Healthcheck", Pointer(&HEALTH_CONFIG)),
    field("OomScoreAdj", Int),
]));

const PRIVILEGES: Type = whole("swarm.Privileges", &changed::<5>(swarm::PRIVILEGES, &[
    field("Seccomp", Pointer(&opaque("swarm.SeccompOpts"))),
    field("AppArmor", Pointer(&opaque("swarm.AppArmorOpts"))), field("NoNewPrivileges", Bool),
]));

/// The `N` fields of a structure after each new one has replaced its namesake or joined at the end.
/// A wrong `N` does not compile.
const fn changed<const N: usize>(of: Type, new: &[Field]) -> [Field; N] {
    let mut all = [field("", Unknown); N];
    let mut count = of.fields().len();
    all.split_at_mut(count).0.copy_from_slice(of.fields());
    let mut rest = new;
    while let [one, after @ ..] = rest {
        let mut at = 0;
        while at < count && !all[at].name.eq_ignore_ascii_case(one.name) {
            at += 1;
        }
        all[at] = *one;
        if at == count {
            count += 1;
        }
        rest = after;
    }
    assert!(count == N);
    all
}
