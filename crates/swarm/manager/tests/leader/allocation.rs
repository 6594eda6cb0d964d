//! The allocator follows each change of what a service or a node needs.

use super::{Fixture, service};
use api::{
    ControlRequest, ControlResponse, IpamConfig, NetworkAttachmentConfig, NetworkId, NetworkSpec,
    NodeId, PortConfig, SECOND_US, Service, ServiceMode, ServiceSpec,
};

fn create_overlay(world: &mut Fixture, name: &str, ingress: bool) -> NetworkId {
    let mut spec = NetworkSpec { driver: "overlay".into(), ingress, ..NetworkSpec::default() };
    spec.annotations.name = name.into();
    match world.call(ControlRequest::CreateNetwork(Box::new(spec))) {
        Ok(ControlResponse::Network(network)) => network.id,
        other => panic!("{other:?}"),
    }
}

fn attach(spec: &mut ServiceSpec, network: NetworkId) {
    let config = NetworkAttachmentConfig { target: network.to_string(), ..Default::default() };
    spec.task_mut().networks = vec![config];
}

fn published_ports(service: &Service) -> Vec<u16> {
    let endpoint = service.endpoint.as_ref().expect("an endpoint");
    endpoint.ports.iter().map(|port| port.published_port).collect()
}

fn networks_with_an_address(service: &Service) -> Vec<NetworkId> {
    let endpoint = service.endpoint.as_ref().expect("an endpoint");
    endpoint.virtual_ips.iter().map(|address| address.network).collect()
}

fn networks_of(world: &Fixture, node: NodeId) -> Vec<NetworkId> {
    let attachments = &world.store.node(node).expect("a node").attachments;
    attachments.iter().map(|attachment| attachment.network).collect()
}

#[test]
fn an_endpoint_follows_a_changed_port_and_a_changed_network() {
    let mut world = Fixture::new();
    let ingress = world.store.ingress().expect("ingress").id;
    let port = PortConfig { target_port: 80, published_port: 8080, ..PortConfig::default() };
    let mut spec = service("web", 1);
    spec.endpoint_mut().ports = vec![port];
    let web = world.create(spec).id;

    let moved = world.update(web, |spec| spec.endpoint_mut().ports[0].published_port = 9090);
    assert_eq!(published_ports(&moved), [9090]);
    for name in ["front", "back"] {
        let network = create_overlay(&mut world, name, false);
        let attached = world.update(web, |spec| attach(spec, network));
        assert_eq!(networks_with_an_address(&attached), [ingress, network]);
    }
}

#[test]
fn a_node_joins_a_new_ingress_network_when_it_is_updated() {
    let mut world = Fixture::new();
    let node = world.members.list[0].node;
    let former = world.store.ingress().expect("ingress").id;
    let front = create_overlay(&mut world, "front", false);
    world.call(ControlRequest::RemoveNetwork(former)).expect("a removal");
    let mut spec = service("web", 1);
    attach(&mut spec, front);
    world.create(spec);
    world.advance(SECOND_US);

    let ingress = create_overlay(&mut world, "entrance", true);
    assert_eq!(networks_of(&world, node), [front]);
    world.set_node(node, |spec| spec.annotations.name = "renamed".into());
    assert_eq!(networks_of(&world, node), [front, ingress]);
}

#[test]
fn a_node_stays_in_an_overlay_until_its_last_task_has_stopped() {
    let mut world = Fixture::new();
    let node = world.members.list[0].node;
    let front = create_overlay(&mut world, "front", false);
    let mut spec = service("web", 1);
    attach(&mut spec, front);
    let web = world.create(spec).id;
    world.advance(SECOND_US);

    world.agents.get_mut(&node).expect("its agent").alive = false;
    world.update(web, |spec| spec.mode = ServiceMode::Replicated { replicas: 0 });
    assert!(networks_of(&world, node).contains(&front));
    world.register(node);
    world.advance(SECOND_US);
    assert!(!networks_of(&world, node).contains(&front));
}

#[test]
fn the_addresses_of_stopped_tasks_are_used_again() {
    let mut world = Fixture::new();
    // Of six addresses, the gateway, the node and the service take one each.
    let ipam = vec![IpamConfig { subnet: "10.9.0.0/29".into(), ..IpamConfig::default() }];
    let mut network = NetworkSpec { driver: "overlay".into(), ipam, ..NetworkSpec::default() };
    network.annotations.name = "small".into();
    let Ok(ControlResponse::Network(network)) =
        world.call(ControlRequest::CreateNetwork(Box::new(network)))
    else {
        panic!("no network");
    };
    let mut spec = service("web", 0);
    attach(&mut spec, network.id);
    let id = world.create(spec).id;
    for replicas in [2, 0, 2, 0, 2] {
        world.update(id, |spec| spec.mode = ServiceMode::Replicated { replicas });
        assert_eq!(world.running() as u64, replicas);
    }
}
