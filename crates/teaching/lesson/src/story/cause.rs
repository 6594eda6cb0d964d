//! The cause of a failed request in words, and the command that shows it on a real server.

use super::CheckCommand;
use crate::story::narration::Narrator;
use lab::Machine;
use lab::request_trace::{Cause, Detail, FailureSite, Firewall, Party, RequestTrace, Station};
use locale::{say, text};

/// The machine at whose edge a cause stops the packets.
const fn machine(cause: &Cause) -> Option<Machine> {
    let (Cause::MachineOff(machine)
    | Cause::MachineFrozen(machine)
    | Cause::Unplugged(machine)
    | Cause::Split(machine)
    | Cause::Dropped(Firewall { machine, .. })
    | Cause::FirewallRejected(Firewall { machine, .. })
    | Cause::OverlayDropped(Firewall { machine, .. })) = cause
    else {
        return None;
    };
    Some(*machine)
}

/// The machine at whose edge a request was lost, if it was lost on its way.
pub(super) fn edge(trace: &RequestTrace) -> Option<Machine> {
    if let Some(Detail::Stranded { edge, .. }) = trace.detail {
        return Some(edge);
    }
    machine(&trace.failure.as_ref().filter(|failure| failure.place == FailureSite::OnTheWay)?.cause)
}

/// The trace in which a stranded request sets out to its task and is lost. The network drops it
/// at its sender, but a learner who saw it die there would blame the wrong container.
pub(super) fn with_stranded_legs(mut trace: RequestTrace) -> RequestTrace {
    if trace.culprit().is_none() {
        return trace;
    }
    if let Some(Detail::Stranded { leg, obstacle, .. }) = trace.detail.clone()
        && let Some(failure) = &mut trace.failure
    {
        trace.legs.push(*leg);
        failure.place = FailureSite::OnTheWay;
        if let Some(obstacle) = obstacle {
            failure.cause = obstacle;
        }
    }
    let last = trace.calls.pop();
    trace.calls.extend(last.map(with_stranded_legs));
    trace
}

/// The station at which a failure shows. For a stranded request that is its sender.
fn witness(trace: &RequestTrace) -> &Station {
    let is_stranded = matches!(trace.detail, Some(Detail::Stranded { .. }));
    if is_stranded { &trace.caller } else { trace.last_station() }
}

/// The container that a request was meant for, and could not even set out to.
pub(super) fn missed(culprit: &RequestTrace) -> Option<Party> {
    if let Some(Detail::Unheard(party)) = &culprit.detail {
        return Some(party.clone());
    }
    let (Cause::NoCommonNetwork(party) | Cause::DefaultBridge(party)) = culprit.cause()? else {
        return None;
    };
    Some(party.clone())
}

fn last_port(trace: &RequestTrace) -> u16 {
    trace.legs.last().map_or(trace.asked.port, |leg| leg.port)
}

impl Narrator<'_> {
    pub(super) fn cause(&self, trace: &RequestTrace, cause: &Cause) -> String {
        let (language, host, port) = (self.language, &trace.asked.host, last_port(trace));
        let server = self.server(trace);
        let place = machine(cause).or_else(|| witness(trace).machine());
        let machine = place.map_or("", |place| self.name(place));
        let kind = |rule: &Firewall| match rule.is_ufw {
            true => "ufw",
            false => text!(language => "story.provider"),
        };
        if let Some(Detail::OverIngress(network)) = &trace.detail {
            return say!(language => "story.cause.ingress", host, network);
        }
        if let Some(Detail::OutsideIngress(network)) = &trace.detail {
            return say!(language => "story.cause.outside-ingress", machine, network);
        }
        match cause {
            Cause::UnknownName => say!(language => "story.cause.unknown-name", host),
            Cause::UnknownAddress(address) => {
                say!(language => "story.cause.unknown-address", address)
            }
            Cause::LeavesTheLab => say!(language => "story.cause.leaves", host),
            Cause::NoCommonNetwork(other) => {
                let other = self.party(other);
                say!(language => "story.cause.no-network", caller = server, other)
            }
            Cause::DefaultBridge(_) => say!(language => "story.cause.default-bridge", host),
            Cause::NotAnnounced(name) => {
                say!(language => "story.cause.not-announced", name, machine)
            }
            Cause::NoTasks(service) => say!(language => "story.cause.no-tasks", service, machine),
            Cause::MachineOff(_) => say!(language => "story.cause.off", machine),
            Cause::MachineFrozen(_) => say!(language => "story.cause.frozen", machine),
            Cause::Unplugged(_) => say!(language => "story.cause.unplugged", machine),
            Cause::Split(_) => say!(language => "story.cause.split", machine),
            Cause::Dropped(rule) => {
                say!(language => "story.cause.dropped", machine, port, kind = kind(rule))
            }
            Cause::FirewallRejected(_) => {
                say!(language => "story.cause.firewall-rejected", machine, port)
            }
            Cause::OverlayDropped(rule) => {
                let (port, kind) = (rule.port, kind(rule));
                say!(language => "story.cause.overlay", machine, port, kind, server)
            }
            Cause::PortClosed if trace.detail == Some(Detail::UdpOnly) => {
                say!(language => "story.cause.udp-only", machine, port)
            }
            Cause::PortClosed => say!(language => "story.cause.port-closed", machine, port),
            Cause::ContainerGone => say!(language => "story.cause.gone", server),
            Cause::SilentShare(nfs) => say!(language => "story.cause.silent-share", server, nfs),
            Cause::Paused => say!(language => "story.cause.paused", server),
            Cause::NotListening(ports) if ports.is_empty() => {
                say!(language => "story.cause.not-listening", server, port)
            }
            Cause::NotListening(ports) => {
                let ports = ports.iter().map(u16::to_string).collect::<Vec<_>>().join(", ");
                say!(language => "story.cause.other-port", server, port, ports)
            }
            Cause::LoopbackOnly => say!(language => "story.cause.loopback", server),
            Cause::HungUp => say!(language => "story.cause.hung-up", server),
            Cause::ConnectionLost => say!(language => "story.cause.connection-lost", host),
            Cause::BadTls => say!(language => "story.cause.bad-tls", server),
            Cause::ServerError(status) => say!(language => "story.cause.error", server, status),
            Cause::Rejected => say!(language => "story.cause.rejected", server),
        }
    }

    pub(super) fn check_command(&self, culprit: &RequestTrace) -> Option<CheckCommand> {
        let (cause, host, port) = (culprit.cause()?, &culprit.asked.host, last_port(culprit));
        let station = witness(culprit);
        let here = station.machine().unwrap_or(Machine(0));
        let manager = self.view.swarm.as_ref().map_or(here, |swarm| swarm.from);
        let container = station.party().and_then(|party| Some(party.container?.short()));
        // The container's own image may have no tools, so another one joins its network.
        let inside = |command: &str| match &container {
            Some(id) => format!("docker run --rm --network container:{id} busybox {command}"),
            None => command.to_owned(),
        };
        let (on, line) = match cause {
            Cause::LeavesTheLab | Cause::ConnectionLost => return None,
            Cause::UnknownName => (here, inside(&format!("nslookup {host}"))),
            Cause::UnknownAddress(address) => (here, inside(&format!("ping -c 1 {address}"))),
            Cause::NoCommonNetwork(other) | Cause::DefaultBridge(other) => {
                (other.machine, "docker ps --format '{{.Names}} {{.Networks}}'".to_owned())
            }
            Cause::NotAnnounced(_) => {
                let mut networks = self.view.swarm.iter().flat_map(|swarm| &swarm.networks);
                let ingress = &networks.find(|network| network.spec.ingress)?.spec.annotations.name;
                (here, format!("docker network inspect -f '{{{{.Peers}}}}' {ingress}"))
            }
            Cause::NoTasks(service) => (manager, format!("docker service ls -f name={service}")),
            Cause::MachineOff(silent)
            | Cause::MachineFrozen(silent)
            | Cause::Unplugged(silent)
            | Cause::Split(silent) => {
                (self.beside(culprit, *silent)?, format!("ping -c 1 {}", self.ip(*silent)?))
            }
            Cause::Dropped(rule) | Cause::OverlayDropped(rule) if rule.is_ufw => {
                (rule.machine, "ufw status verbose".to_owned())
            }
            Cause::FirewallRejected(rule) => (rule.machine, "ufw status verbose".to_owned()),
            Cause::Dropped(rule) => match self.beside(culprit, rule.machine) {
                Some(other) => (other, format!("nc -zv -w 2 {} {port}", self.ip(rule.machine)?)),
                None => (rule.machine, format!("tcpdump -ni eth0 tcp port {port}")),
            },
            Cause::OverlayDropped(rule) => {
                (rule.machine, format!("tcpdump -ni eth0 udp port {}", rule.port))
            }
            Cause::PortClosed | Cause::NotListening(_) | Cause::LoopbackOnly => {
                (here, inside("netstat -ltn"))
            }
            Cause::SilentShare(nfs) => (here, format!("nc -zv -w 2 {nfs} 2049")),
            Cause::ContainerGone | Cause::Paused => (here, "docker ps -a".to_owned()),
            Cause::BadTls => (here, format!("curl -kv https://{host}:{}", culprit.asked.port)),
            Cause::HungUp | Cause::ServerError(_) | Cause::Rejected => {
                (here, format!("docker logs --tail 20 {}", container?))
            }
        };
        Some(CheckCommand { machine: self.name(on).to_owned(), line })
    }

    fn ip(&self, machine: Machine) -> Option<&str> {
        Some(&self.view.machines.iter().find(|own| own.machine == machine)?.ip)
    }

    /// A machine from which to test another: the request's last one, or any that has power.
    fn beside(&self, trace: &RequestTrace, tested: Machine) -> Option<Machine> {
        let stations = trace.legs.iter().rev().map(|leg| &leg.to).chain([&trace.caller]);
        let powered = self.view.machines.iter().filter(|own| own.powered).map(|own| own.machine);
        stations.filter_map(Station::machine).chain(powered).find(|own| *own != tested)
    }
}
