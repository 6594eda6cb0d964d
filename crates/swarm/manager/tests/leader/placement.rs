//! Which nodes the scheduler refuses, and how it says so.

use super::{Fixture, service};
use api::{Availability, NodeId, Placement, Resources, SECOND_US, TaskState};
use manager::testing;

#[test]
fn a_waiting_task_names_the_commonest_refusal_first() {
    let mut world = Fixture::new();
    for availability in [Availability::Active, Availability::Drain] {
        let worker = world.join(world.worker_token());
        world.register(worker);
        world.set_node(worker, |spec| spec.availability = availability);
    }
    let mut spec = service("web", 1);
    spec.task_mut().placement = constrained("node.labels.disk==ssd");
    world.create(spec);
    world.advance(SECOND_US);
    let status = &world.store.tasks().next().expect("a task").status;
    assert_eq!(status.state, TaskState::Pending);
    assert_eq!(
        status.err,
        "no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available \
         for new tasks)"
    );
}

#[test]
fn a_constraint_on_the_address_takes_an_address_or_a_network() {
    let cases = [
        ("10.1.2.3", "node.ip==10.1.2.3", true),
        ("10.1.2.3", "node.ip==10.1.2.4", false),
        ("10.1.2.3", "node.ip==10.1.2.0/24", true),
        ("10.1.2.255", "node.ip==10.1.2.0/24", true),
        ("10.1.3.3", "node.ip==10.1.2.0/24", false),
        ("10.1.3.3", "node.ip!=10.1.2.0/24", true),
        ("10.1.3.3", "node.ip==0.0.0.0/0", true),
        ("fd00::ffff:1", "node.ip==fd00::/64", true),
        ("fd00:0:0:1::1", "node.ip==fd00::/64", false),
        ("10.1.2.3", "node.ip==fd00::/64", false),
    ];
    for (address, constraint, is_met) in cases {
        let mut node = testing::node(NodeId::LOWEST, 1, true);
        node.status.addr = address.into();
        let matches = testing::node_matches(&constrained(constraint), &node);
        assert_eq!(matches, is_met, "{address}: {constraint}");
    }
}

#[test]
fn a_node_that_shrinks_keeps_only_the_tasks_whose_reservations_fit_together() {
    // The node comes back with 2 GiB and two processors, which is room for one of the two tasks.
    for (memory_bytes, nano_cpus) in [(3 << 29, 0), (0, 1_500_000_000)] {
        let mut world = Fixture::new();
        let me = world.members.list[0].node;
        world.register_with(
            me,
            Resources { nano_cpus: 1 << 33, memory_bytes: 1 << 33, generic: vec![] },
        );
        let mut spec = service("web", 2);
        spec.task_mut().reservations = Resources { nano_cpus, memory_bytes, generic: vec![] };
        world.create(spec);
        world.advance(SECOND_US);
        assert_eq!(world.running(), 2);
        world.register(me);
        world.advance(SECOND_US);
        let rejected = world.store.tasks().filter(|task| task.status.state == TaskState::Rejected);
        assert_eq!(rejected.count(), 1);
    }
}

fn constrained(constraint: &str) -> Placement {
    Placement { constraints: vec![constraint.into()], ..Placement::default() }
}
