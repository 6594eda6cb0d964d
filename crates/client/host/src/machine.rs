//! The lab as a machine's programs see it: power, addresses, open ports, daemons and the network.

use api::{LocalNodeState, Protocol, Request};
use lab::{CallId, HttpOutcome, HttpReply, Lab, Machine, MachineView, Origin, RequestId};
use sh::{Facts, Interface, Listener};

/// The engine's words for the network.
pub type NetRequest = os::NetRequest;
/// The engine's words for the network.
pub type NetAnswer = os::NetAnswer;

/// The name server of the machines.
const SERVER: &str = "192.168.0.1";

/// How a question to the network goes on.
#[allow(clippy::large_enum_variant, reason = "it is only returned, and never kept")]
pub enum Way {
    /// The answer, after so many microseconds.
    After(u64, NetAnswer),
    /// A web request is under way.
    Request(RequestId),
}

/// A machine's name.
pub fn name_of(lab: &Lab, machine: Machine) -> String {
    lab.machines().find(|(m, _)| *m == machine).map(|(_, n)| n.to_owned()).unwrap_or_default()
}

pub fn view_of(lab: &Lab, machine: Machine) -> Option<&MachineView> {
    lab.view().machines.get(machine.0 as usize).map(support::Rc::as_ref)
}

/// Whether the machine has power.
pub fn is_on(lab: &Lab, machine: Machine) -> bool {
    view_of(lab, machine).is_some_and(|m| m.powered)
}

/// Whether it has power and does not stand still.
pub fn is_awake(lab: &Lab, machine: Machine) -> bool {
    view_of(lab, machine).is_some_and(|m| m.powered && !m.frozen)
}

/// Whether dockerd runs on it.
pub fn daemon_runs(lab: &Lab, machine: Machine) -> bool {
    lab.answers(machine)
}

pub fn address_of(lab: &Lab, machine: Machine) -> String {
    view_of(lab, machine).map(|m| m.ip.clone()).unwrap_or_default()
}

/// Microseconds there and back between two machines, if packets pass.
pub(crate) fn round_trip_us(lab: &Lab, from: Machine, to: Machine) -> Option<u64> {
    let (a, b) = (view_of(lab, from)?, view_of(lab, to)?);
    if from == to {
        return Some(52);
    }
    let passes =
        a.link.plugged && b.link.plugged && a.link.part == b.link.part && b.powered && !b.frozen;
    passes.then(|| 412 + 2_000 * (a.link.slow_ms + b.link.slow_ms))
}

/// The machine a name or address means to programs on `from`.
fn resolve(lab: &Lab, from: Machine, host: &str) -> Option<Machine> {
    match host {
        "localhost" | "127.0.0.1" | "0.0.0.0" | "0" => Some(from),
        _ => lab.route(Some(from), host),
    }
}

fn looks_like_address(host: &str) -> bool {
    host.split('.').count() == 4 && host.split('.').all(|p| p.parse::<u8>().is_ok())
}

/// The address that a host has for programs on `from`.
fn address_for(lab: &Lab, from: Machine, host: &str) -> Option<String> {
    let host = lab.translated(Some(from), host);
    if host == "localhost" {
        return Some("127.0.0.1".to_owned());
    }
    if looks_like_address(&host) {
        return Some(host);
    }
    let of_machine = resolve(lab, from, &host).map(|machine| address_of(lab, machine));
    of_machine.or_else(|| Lab::outside(&host).map(str::to_owned))
}

/// What a program's new TCP connection to a host and port meets.
pub enum Dialled {
    UnknownName,
    /// No machine answers at this address.
    NoRoute(String),
    Reached {
        machine: Machine,
        address: String,
        state: lab::PortState,
    },
}

pub fn dial(lab: &Lab, from: Machine, host: &str, port: u16) -> Dialled {
    let Some(address) = address_for(lab, from, host) else { return Dialled::UnknownName };
    let found = resolve(lab, from, &address);
    let Some(machine) = found.filter(|to| round_trip_us(lab, from, *to).is_some()) else {
        return Dialled::NoRoute(address);
    };
    // Linux takes the wildcard for the loopback.
    let address = if address == "0.0.0.0" { "127.0.0.1".to_owned() } else { address };
    let state = lab.port_state(from, machine, &address, port);
    Dialled::Reached { machine, address, state }
}

/// Asks the network on behalf of a program on a machine.
pub fn ask_net(lab: &mut Lab, from: Machine, request: &NetRequest) -> Way {
    let unknown = || NetAnswer::UnknownName { server: SERVER.into() };
    match request {
        NetRequest::Http { host, port, request } if request.is_datagram() => {
            let addr = address_for(lab, from, host);
            Way::After(500, addr.map_or_else(unknown, |addr| lab.send_datagram(from, addr, *port)))
        }
        NetRequest::Http { host, port, request } => {
            Way::Request(lab.request_with(Origin::Machine(from), host, *port, request.clone()))
        }
        NetRequest::FromOutside { host, port, request } => {
            Way::Request(lab.request_with(Origin::Outside, host, *port, request.clone()))
        }
        NetRequest::Dns { name } if let Some(addr) = lab.look_up(name) => {
            Way::After(500, NetAnswer::Addresses { addrs: vec![addr], server: SERVER.into() })
        }
        NetRequest::DnsAt { server, name } => Way::After(500, lab.ask_name_server(server, name)),
        NetRequest::Connect { host, port, .. } => {
            Way::Request(lab.probe_port(Origin::Machine(from), host, *port))
        }
        NetRequest::Dns { name } => match resolve(lab, from, name) {
            Some(machine) => {
                let addr = if name == "localhost" {
                    "127.0.0.1".to_owned()
                } else {
                    address_of(lab, machine)
                };
                Way::After(500, NetAnswer::Addresses { addrs: vec![addr], server: SERVER.into() })
            }
            None => Way::After(
                500,
                Lab::outside(name).map_or_else(unknown, |addr| NetAnswer::Addresses {
                    addrs: vec![addr.to_owned()],
                    server: SERVER.into(),
                }),
            ),
        },
        NetRequest::Reverse { addr } => match lab.resolve(addr) {
            Some(machine) => {
                let name = name_of(lab, machine);
                Way::After(500, NetAnswer::Name { name, server: SERVER.into() })
            }
            None => Way::After(500, unknown()),
        },
        NetRequest::Ping { host } if lab.reaches_container(from, host) => {
            let (addr, took_us) = (host.clone(), 74);
            Way::After(took_us, NetAnswer::Reached { addr, name: None, took_us })
        }
        NetRequest::Ping { host } => {
            let host = &lab.translated(Some(from), host);
            let Some(target) = resolve(lab, from, host) else {
                if let (Some(addr), Some(took_us)) =
                    (Lab::outside(host), lab.outside_us(from, host))
                {
                    let addr = addr.to_owned();
                    return Way::After(took_us, NetAnswer::Reached { addr, name: None, took_us });
                }
                if lab.is_vacant(from, host) {
                    return Way::After(500, NetAnswer::Unreachable { addr: host.clone() });
                }
                if looks_like_address(host) {
                    return Way::After(500, NetAnswer::NoAnswer { addr: host.clone() });
                }
                return Way::After(500, unknown());
            };
            let addr = match host.as_str() {
                "localhost" => "127.0.0.1".to_owned(),
                host if looks_like_address(host) => host.to_owned(),
                _ => address_of(lab, target),
            };
            match round_trip_us(lab, from, target) {
                Some(took_us) => {
                    Way::After(took_us, NetAnswer::Reached { addr, name: None, took_us })
                }
                None => Way::After(500, NetAnswer::Unreachable { addr }),
            }
        }
    }
}

/// A web request's end in the words of the tools.
pub fn net_answer(reply: &HttpReply, connect_only: bool) -> NetAnswer {
    let addr = if reply.address.is_empty() { reply.host.clone() } else { reply.address.clone() };
    match &reply.outcome {
        HttpOutcome::Ok { .. } | HttpOutcome::Outside | HttpOutcome::Empty if connect_only => {
            NetAnswer::Reached { addr, name: None, took_us: reply.took_us }
        }
        HttpOutcome::Ok { .. } | HttpOutcome::Outside => NetAnswer::Http {
            addr,
            response: reply.response.clone().unwrap_or_default(),
            took_us: reply.took_us,
        },
        HttpOutcome::Refused => NetAnswer::Refused { addr },
        HttpOutcome::NoAnswer => NetAnswer::NoAnswer { addr },
        HttpOutcome::Empty => NetAnswer::EmptyReply { addr },
        HttpOutcome::UnknownHost => NetAnswer::UnknownName { server: SERVER.into() },
        HttpOutcome::Unreachable => NetAnswer::Unreachable { addr },
    }
}

/// A machine's interface on one of Docker's bridge networks.
fn bridge(lab: &Lab, machine: Machine, name: &str, network: &str) -> Option<Interface> {
    let (cidr, broadcast) = lab.at(machine)?.engine().bridge_interface(network)?;
    Some(interface(name, &cidr, &broadcast, machine))
}

/// A machine's names and addresses, for its programs.
pub fn facts(lab: &Lab, machine: Machine) -> Facts {
    let Some(view) = view_of(lab, machine) else { return Facts::default() };
    let mut interfaces = vec![interface("lo", "127.0.0.1/8", "", machine)];
    for (name, address) in &view.addresses {
        if matches!(name.as_str(), "lo" | "docker0" | "docker_gwbridge") {
            continue;
        }
        let length = if name == "eth0" { 24 } else { 16 };
        let cidr =
            if address.contains('/') { address.clone() } else { format!("{address}/{length}") };
        let mut card = interface(name, &cidr, "", machine);
        card.up = view.link.plugged || name != "eth0";
        interfaces.push(card);
    }
    interfaces.extend(bridge(lab, machine, "docker0", "bridge"));
    if view.swarm == LocalNodeState::Active {
        interfaces.extend(bridge(lab, machine, "docker_gwbridge", "docker_gwbridge"));
    }
    for (index, card) in (1..).zip(&mut interfaces) {
        card.index = index;
    }
    let mut processes = vec![(1, "root".to_owned(), "/sbin/init".to_owned())];
    if view.daemon {
        processes.push((DOCKERD_PID, "root".into(), "dockerd".into()));
        processes.push((DOCKERD_PID + 9, "root".into(), "containerd".into()));
    }
    let hostname = lab.files(machine).and_then(|files| files.read(Facts::HOSTNAME_FILE).ok());
    Facts {
        hostname: hostname
            .map_or_else(|| view.name.clone(), |it| String::from_utf8_lossy(&it).trim().into()),
        own_address: Some(view.ip.clone()),
        interfaces,
        default_route: Some(("192.168.0.1".into(), "eth0".into())),
        uptime_us: lab.now().0,
        processes,
        memory: (25_276_502_016, 1_900_000_000),
        cpus: 2,
        listening: listeners(lab, machine, view),
    }
}

/// Open ports of a machine: those of its own programs, then those that dockerd publishes.
fn listeners(lab: &Lab, machine: Machine, view: &MachineView) -> Vec<Listener> {
    let pid = |name: &str| if name == "dockerd" { DOCKERD_PID } else { 210 };
    let own = lab.own_ports(machine).into_iter().map(|own| Listener {
        address: (own.address != "0.0.0.0").then(|| own.address.to_owned()),
        port: own.port,
        udp: own.protocol == Protocol::Udp,
        program: (pid(own.server.program()), own.server.program().to_owned()),
    });
    let published = (DOCKERD_PID + 400..).zip(&view.ports).map(|(pid, p)| Listener {
        address: None,
        port: p.port,
        udp: p.protocol == Protocol::Udp,
        // a container's port has a program of its own
        program: match p.container {
            Some(_) => (pid, "docker-proxy".to_owned()),
            None => (DOCKERD_PID, "dockerd".to_owned()),
        },
    });
    own.chain(published).collect()
}

/// The process id of dockerd on every machine.
pub const DOCKERD_PID: u32 = lab::DOCKERD_PID;

fn interface(name: &str, cidr: &str, broadcast: &str, machine: Machine) -> Interface {
    let last = u8::try_from((machine.0 + 13) % 256).unwrap_or(0);
    // eth0 and eth1 are two cards
    let third = name.bytes().fold(0, u8::wrapping_add);
    Interface {
        name: name.into(),
        index: 0,
        cidr: cidr.into(),
        broadcast: broadcast.into(),
        mac: format!("02:42:c0:a8:{third:02x}:{last:02x}"),
        up: true,
        mtu: if name == "lo" { 65_536 } else { 1_500 },
    }
}

/// Asks a machine's daemon for a program on `from`: its own socket, or another machine's over
/// the network.
pub fn call(lab: &mut Lab, from: Machine, to: Machine, request: Request) -> Option<CallId> {
    if from != to && round_trip_us(lab, from, to).is_none() {
        return None;
    }
    Some(lab.call(to, request))
}
