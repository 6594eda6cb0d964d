//! The tables of a node follow what each peer tells of its own tasks, and nothing else.

use super::*;
use api::{ContainerId, PortConfig};

const ANA: Machine = Machine(1);
const RUI: Machine = Machine(2);
const RING: (NetworkId, ServiceId) = (NetworkId::LOWEST, ServiceId::LOWEST);

fn record(number: u8) -> EndpointRecord {
    let (network, service) = RING;
    EndpointRecord {
        network,
        service: Some(service),
        service_name: "web".into(),
        task: TaskId::from_random([number; 17]),
        task_name: format!("web.{number}"),
        vip: "10.0.0.5".into(),
        ports: vec![PortConfig { target_port: 80, published_port: 8080, ..PortConfig::default() }],
        ip: format!("10.0.0.1{number}"),
        aliases: Vec::new(),
        task_aliases: Vec::new(),
        endpoint: ContainerId([number; 32]),
        disabled: false,
        removed: false,
    }
}

fn of_two_peers() -> Mesh {
    let mut mesh = Mesh::default();
    mesh.learn_all(ANA, &[record(1), record(2)]);
    mesh.learn_all(RUI, &[record(3)]);
    mesh
}

/// The tasks that answer in a few rounds of the ring.
fn answering(mesh: &mut Mesh) -> BTreeSet<TaskId> {
    (0..9).filter_map(|_| mesh.turn(RING)).collect()
}

fn tasks(numbers: &[u8]) -> BTreeSet<TaskId> {
    numbers.iter().map(|number| record(*number).task).collect()
}

#[test]
fn a_peers_whole_list_replaces_only_its_own_records() {
    let mut mesh = of_two_peers();
    mesh.learn_all(ANA, &[record(2), record(4)]);
    assert_eq!(mesh.own(RUI), [record(3)]);
    assert_eq!(answering(&mut mesh), tasks(&[2, 3, 4]));
}

#[test]
fn a_port_closes_with_the_last_peer_that_has_a_task() {
    let mut mesh = of_two_peers();
    mesh.forget(ANA);
    assert_eq!(answering(&mut mesh), tasks(&[3]));
    assert_eq!(mesh.port_set(), BTreeSet::from([(8080, Protocol::Tcp)]));
    mesh.forget(RUI);
    assert!(mesh.port_set().is_empty() && mesh.rings.is_empty());
}

#[test]
fn a_disabled_task_keeps_its_record_and_takes_no_turn() {
    let mut mesh = of_two_peers();
    let disabled = EndpointRecord { disabled: true, ..record(3) };
    mesh.learn(RUI, &disabled);
    assert_eq!(answering(&mut mesh), tasks(&[1, 2]));
    assert_eq!(mesh.record(disabled.task, disabled.network), Some((RUI, &disabled)));
}
