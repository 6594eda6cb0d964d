//! `docker swarm init`: initialize a swarm.
//!
//! Docker: `cli/command/swarm/init.go`.

use crate::prelude::*;
use crate::swarm;
use crate::wording::swarm as wording;
use api::{ClusterSpec, SwarmInit};

static FLAGS: &[Flag] = &[
    flag("advertise-addr", Kind::Str, "Advertised address (format: <ip|interface>[:port])"),
    flag(
        "autolock",
        Kind::Bool,
        "Enable manager autolocking (requiring an unlock key to start a stopped manager)",
    ),
    flag(
        "availability",
        Kind::Str,
        "Availability of the node (\"active\"|\"pause\"|\"drain\") (default \"active\")",
    ),
    flag(
        "cert-expiry",
        Kind::Duration,
        "Validity period for node certificates (ns|us|ms|s|m|h) (default 2160h0m0s)",
    ),
    flag(
        "data-path-addr",
        Kind::Str,
        "Address or interface to use for data path traffic (format: <ip|interface>)",
    )
    .noted(effect::DATA_PATH),
    flag(
        "data-path-port",
        Kind::Uint32,
        "Port number to use for data path traffic (1024 - 49151). If no value is set or is set \
         to 0, the default port (4789) is used.",
    ),
    flag("default-addr-pool", Kind::Pools, "default address pool in CIDR format (default [])"),
    flag(
        "default-addr-pool-mask-length",
        Kind::Uint32,
        "default address pool subnet mask length (default 24)",
    ),
    flag(
        "dispatcher-heartbeat",
        Kind::Duration,
        "Dispatcher heartbeat period (ns|us|ms|s|m|h) (default 5s)",
    ),
    flag(
        "external-ca",
        Kind::ExternalCa,
        "Specifications of one or more certificate signing endpoints",
    )
    .noted(effect::ANY),
    flag("force-new-cluster", Kind::Bool, "Force create a new cluster from current state"),
    flag(
        "listen-addr",
        Kind::NodeAddr,
        "Listen address (format: <ip|interface>[:port]) (default 0.0.0.0:2377)",
    ),
    flag("max-snapshots", Kind::Uint, "Number of additional Raft snapshots to retain"),
    flag(
        "snapshot-interval",
        Kind::Uint,
        "Number of log entries between Raft snapshots (default 10000)",
    ),
    flag("task-history-limit", Kind::Int, "Task history retention limit (default 5)"),
];

pub(crate) const COMMAND: Command = Command {
    path: "swarm init",
    usage: "[OPTIONS]",
    short: "Initialize a swarm",
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let mut spec = ClusterSpec::default();
    swarm::merge(parsed, &mut spec);
    let number = |flag: &str, default: u32| {
        parsed.u64(flag).and_then(|n| u32::try_from(n).ok()).unwrap_or(default)
    };
    let autolock = spec.autolock;
    let request = SwarmInit {
        listen_addr: parsed.get("listen-addr").unwrap_or(super::DEFAULT_LISTEN_ADDR).to_owned(),
        advertise_addr: parsed.str("advertise-addr").to_owned(),
        data_path_addr: parsed.str("data-path-addr").to_owned(),
        data_path_port: number("data-path-port", 0),
        force_new_cluster: parsed.bool("force-new-cluster"),
        spec,
        availability: swarm::availability(parsed)?,
        default_addr_pool: parsed.strings("default-addr-pool"),
        subnet_size: number("default-addr-pool-mask-length", 0),
    };
    let node = match cx.try_ask(Request::SwarmInit(Box::new(request)))? {
        Ok(Response::Created { id, .. }) => id,
        Ok(Response::Done) => objects::info(cx)?.swarm.node_id,
        Ok(_other) => return confused(),
        Err(error) => return fail(error_text(&error).map(advise)),
    };
    if parsed.bool("force-new-cluster") {
        apply_settings(cx, parsed)?;
    }
    cx.out(format!("Swarm initialized: current node ({node}) is now a manager.\n\n"));
    swarm::print_join_command(cx, &node, true)?;
    cx.out(
        "To add a manager to this swarm, run 'docker swarm join-token manager' and follow the \
         instructions.",
    );
    cx.out(wording::paragraph_end(cx.release()));
    if autolock {
        let key = swarm::unlock_key(cx)?;
        swarm::print_unlock_command(cx, &key);
    }
    Ok(())
}

/// Lays the typed settings over those that a rescued swarm has kept. Docker's daemon does that
/// (`initClusterSpec`), but a [`SwarmInit`] cannot tell it which settings were typed.
fn apply_settings(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let cluster = swarm::cluster(cx)?;
    let mut spec = cluster.spec.clone();
    swarm::merge(parsed, &mut spec);
    if spec != cluster.spec {
        cx.ask(Request::SwarmUpdate {
            version: cluster.meta.version,
            spec: Box::new(spec),
            rotate_worker_token: false,
            rotate_manager_token: false,
            rotate_manager_unlock_key: false,
        })?;
    }
    Ok(())
}

/// The client's own hint behind two errors of the daemon. The real client also finds them by
/// their words (`runInit`).
fn advise(error: &str) -> String {
    let unclear = ["could not choose an IP address to advertise", "could not find the system's IP"];
    if unclear.iter().any(|words| error.contains(words)) {
        return format!("{error} - specify one with --advertise-addr");
    }
    error.to_owned()
}
