//! `docker network create`: create a network.
//!
//! Docker: `cli/command/network/create.go`.

use crate::prelude::*;
use crate::swarm::parse_cidr;
use crate::values::quote;
use api::{Annotations, IpamConfig, NetworkSpec};
use std::net::IpAddr;

static FLAGS: &[Flag] = &[
    flag("attachable", Kind::Bool, "Enable manual container attachment"),
    flag(
        "aux-address",
        Kind::Map,
        "Auxiliary IPv4 or IPv6 addresses used by Network driver (default map[])",
    )
    .noted(effect::ANY),
    flag("config-from", Kind::Str, "The network from which to copy the configuration")
        .noted(effect::ANY),
    flag("config-only", Kind::Bool, "Create a configuration only network").noted(effect::ANY),
    short('d', "driver", Kind::Str, "Driver to manage the Network (default \"bridge\")")
        .noted(effect::NETWORK_DRIVER),
    flag("gateway", Kind::Strings, "IPv4 or IPv6 Gateway for the master subnet")
        .until(Release::V20_10),
    flag("gateway", Kind::Ips, "IPv4 or IPv6 Gateway for the master subnet (default [])")
        .since(Release::V29),
    flag("ingress", Kind::Bool, "Create swarm routing-mesh network"),
    flag("internal", Kind::Bool, "Restrict external access to the network").noted(effect::INTERNAL),
    flag("ip-range", Kind::Strings, "Allocate container ip from a sub-range")
        .until(Release::V20_10),
    flag("ip-range", Kind::Pools, "Allocate container ip from a sub-range (default [])")
        .since(Release::V29),
    flag("ipam-driver", Kind::Str, "IP Address Management Driver (default \"default\")")
        .noted(effect::NOT_DEFAULT),
    flag("ipam-opt", Kind::Map, "Set IPAM driver specific options (default map[])")
        .noted(effect::ANY),
    flag("ipv4", Kind::Bool, "Enable or disable IPv4 address assignment (default true)")
        .noted(effect::TRUST)
        .since(Release::V29),
    flag("ipv6", Kind::Bool, "Enable IPv6 networking").noted(effect::ANY),
    flag("label", Kind::Label, "Set metadata on a network"),
    short('o', "opt", Kind::Map, "Set driver specific options (default map[])")
        .noted(effect::OPTION),
    flag("scope", Kind::Str, "Control the network's scope"),
    flag("subnet", Kind::Strings, "Subnet in CIDR format that represents a network segment"),
];

pub(crate) const COMMAND: Command = Command {
    path: "network create",
    usage: "[OPTIONS] NETWORK",
    short: "Create a network",
    args: Args::Exactly(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

/// Whether an address lies in a range.
fn contains(range: &str, address: IpAddr) -> bool {
    match (parse_cidr(range), address) {
        (Some((IpAddr::V4(net), bits)), IpAddr::V4(address)) => {
            let shift = 32 - u32::from(bits);
            let mask = |ip: std::net::Ipv4Addr| u32::from(ip).checked_shr(shift).unwrap_or(0);
            mask(net) == mask(address)
        }
        (Some((IpAddr::V6(net), bits)), IpAddr::V6(address)) => {
            let shift = 128 - u32::from(bits);
            let mask = |ip: std::net::Ipv6Addr| u128::from(ip).checked_shr(shift).unwrap_or(0);
            mask(net) == mask(address)
        }
        _ => false,
    }
}

/// Subnets with the ranges and gateways that lie in them (`consolidateIpam`).
fn ipam(parsed: &Parsed) -> Result<Vec<IpamConfig>, String> {
    let subnets = parsed.strings("subnet");
    let ranges = parsed.strings("ip-range");
    let gateways = parsed.strings("gateway");
    if subnets.len() < ranges.len() || subnets.len() < gateways.len() {
        return Err("every ip-range or gateway must have a corresponding subnet".to_owned());
    }
    let start = |subnet: &str| parse_cidr(subnet).map(|(address, _)| address);
    let mut pools: Vec<IpamConfig> = Vec::new();
    for subnet in subnets {
        if pools.iter().any(|other| {
            start(&subnet).is_some_and(|address| contains(&other.subnet, address))
                || start(&other.subnet).is_some_and(|address| contains(&subnet, address))
        }) {
            return Err("multiple overlapping subnet configuration is not supported".to_owned());
        }
        pools.push(IpamConfig { subnet, ..IpamConfig::default() });
    }
    for range in ranges {
        let inside = parse_cidr(&range)
            .and_then(|(address, _)| pools.iter_mut().find(|pool| contains(&pool.subnet, address)));
        match inside {
            Some(pool) if pool.range.is_empty() => pool.range = range,
            Some(_) => {
                return Err("cannot configure multiple ranges on the same subnet".to_owned());
            }
            None => return Err(format!("no matching subnet for range {range}")),
        }
    }
    for gateway in gateways {
        let inside = gateway
            .parse()
            .ok()
            .and_then(|address| pools.iter_mut().find(|pool| contains(&pool.subnet, address)));
        match inside {
            Some(pool) if pool.gateway.is_empty() => pool.gateway = gateway,
            Some(_) => {
                return Err("cannot configure multiple gateways for the same subnet".to_owned());
            }
            None => return Err(format!("no matching subnet for gateway {gateway}")),
        }
    }
    Ok(pools)
}

/// 29 reads a subnet itself, where 20.10 leaves that to the daemon (Go's `netip.ParsePrefix`).
fn check_prefix(subnet: &str) -> Result<(), String> {
    let why = match subnet.rsplit_once('/') {
        _ if parse_cidr(subnet).is_some() => return Ok(()),
        None => "no '/'".to_owned(),
        Some((address, _)) if address.parse::<IpAddr>().is_err() => {
            format!("ParseAddr({}): unable to parse IP", quote(address))
        }
        Some((_, bits)) if bits.parse::<u64>().is_ok() => "prefix length out of range".to_owned(),
        Some((_, bits)) => format!("bad bits after slash: {}", quote(bits)),
    };
    Err(format!("netip.ParsePrefix({}): {why}", quote(subnet)))
}

/// The lab's networks always have IPv4, so the daemon's refusals of `--ipv4=false` are made here.
fn check_ipv4(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if !parsed.changed("ipv4") || parsed.bool("ipv4") {
        return Ok(());
    }
    if parsed.str("driver") == "overlay" || parsed.str("scope") == "swarm" {
        let Response::Info(info) = cx.ask(Request::Info)? else { return confused() };
        // Any other daemon refuses the network because it is no manager.
        if info.swarm.control_available {
            return fail(Message::refusal("IPv4 cannot be disabled in a Swarm scoped network"));
        }
    } else if !parsed.bool("ipv6") {
        return fail(Message::refusal("IPv4 or IPv6 must be enabled"));
    }
    Ok(())
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let ipam = match ipam(parsed) {
        Ok(ipam) => ipam,
        Err(why) => return fail(why),
    };
    if cx.release() >= Release::V29 {
        ipam.iter().try_for_each(|pool| check_prefix(&pool.subnet))?;
    }
    check_ipv4(cx, parsed)?;
    let spec = NetworkSpec {
        annotations: Annotations {
            name: parsed.arg(0).to_owned(),
            labels: objects::labels_from(&parsed.list("label")),
        },
        driver: parsed.get("driver").unwrap_or("bridge").to_owned(),
        driver_options: objects::labels_from(&parsed.list("opt")),
        ipv6: parsed.bool("ipv6"),
        internal: parsed.bool("internal"),
        attachable: parsed.bool("attachable"),
        ingress: parsed.bool("ingress"),
        ipam_driver: parsed.get("ipam-driver").unwrap_or("default").to_owned(),
        ipam,
    };
    let request = Request::NetworkCreate {
        spec,
        scope: parsed.str("scope").to_owned(),
        check_duplicate: true,
    };
    let Response::Created { id, warnings } = cx.ask(request)? else { return confused() };
    for warning in warnings {
        cx.err_line(format!("WARNING: {warning}"));
    }
    cx.line(id);
    Ok(())
}
