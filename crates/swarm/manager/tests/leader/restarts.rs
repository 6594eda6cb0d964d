//! A failing task is replaced when its policy says so, also across an election.

use super::{Fixture, service};
use api::{RestartCondition, RestartPolicy, SECOND_US, ServiceSpec, TaskState, Timestamp};
use manager::Leader;

const SECOND_NS: i64 = 1_000_000_000;

fn failing(policy: RestartPolicy) -> ServiceSpec {
    let mut spec = service("web", 1);
    spec.task_mut().container.image = "bad".into();
    spec.task_mut().restart = Some(policy);
    spec
}

fn after_seconds(delay: i64) -> RestartPolicy {
    RestartPolicy {
        condition: RestartCondition::Any,
        delay_ns: Some(delay * SECOND_NS),
        max_attempts: None,
        window_ns: None,
    }
}

fn count(world: &Fixture, state: TaskState) -> usize {
    world.store.tasks().filter(|task| task.status.state == state).count()
}

#[test]
fn only_the_attempts_inside_the_window_count() {
    for (window, gives_up) in [(60, true), (1, false)] {
        let mut world = Fixture::new();
        let window_ns = Some(window * SECOND_NS);
        world.create(failing(RestartPolicy {
            max_attempts: Some(2),
            window_ns,
            ..after_seconds(2)
        }));
        world.advance(9 * SECOND_US);
        let is_wanted = world.store.tasks().any(|task| task.desired_state <= TaskState::Running);
        assert_eq!(is_wanted, !gives_up, "a window of {window} s");
    }
}

#[test]
fn a_new_leader_waits_only_for_the_rest_of_a_delay() {
    let mut world = Fixture::new();
    world.create(failing(after_seconds(6)));
    world.advance(3 * SECOND_US);
    let me = world.members.list[0].node;
    world.leader = Leader::elected(&world.store, me, Timestamp(world.now), &mut world.rng);
    world.register(me);
    world.advance(2 * SECOND_US);
    assert_eq!(count(&world, TaskState::Failed), 1);
    world.advance(2 * SECOND_US);
    assert_eq!(count(&world, TaskState::Failed), 2);
}
