//! Published ports that Docker accepts, and that then break the machine's SSH or its swarm. The lab
//! breaks nothing, so they get a note.

use api::Protocol::{self, Tcp, Udp};
use api::{ContainerConfig, PublishMode, ServiceSpec, Words, note};

/// The ports of sshd and of a manager.
const SERVERS: [(u16, Protocol); 2] = [(22, Tcp), (2377, Tcp)];
/// The ports of gossip and the overlays. A machine enters a swarm even if they are taken.
const OVERLAYS: [(u16, Protocol); 3] = [(7946, Tcp), (7946, Udp), (4789, Udp)];

/// The ports that the routing mesh would take over on every node.
pub(crate) fn of_service(spec: &ServiceSpec) -> Vec<Words> {
    let mut clashes = Vec::new();
    for port in &spec.endpoint.ports {
        let published = (port.published_port, port.protocol);
        let is_needed = SERVERS.contains(&published) || OVERLAYS.contains(&published);
        if is_needed && port.publish_mode == PublishMode::Ingress {
            clashes.push(clash(published));
        }
    }
    clashes
}

/// The ports that a container would keep from a swarm that its machine enters later.
pub(crate) fn of_container(config: &ContainerConfig) -> Vec<Words> {
    let mut clashes = Vec::new();
    for ((_, protocol), bindings) in &config.host.port_bindings {
        for binding in bindings {
            let published = (binding.host_port.parse().unwrap_or(0), *protocol);
            if OVERLAYS.contains(&published) {
                clashes.push(clash(published));
            }
        }
    }
    clashes
}

fn clash((number, protocol): (u16, Protocol)) -> Words {
    note!("note.docker.port-clash", port = format!("{number}/{}", protocol.as_str())).into()
}
