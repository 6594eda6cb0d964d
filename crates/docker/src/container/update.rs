//! `docker container update`, `docker update`: update configuration of one or more containers.
//!
//! Docker: `cli/command/container/update.go`.

use super::config::restart_policy;
use crate::prelude::*;
use crate::values;
use api::HostConfig;
use std::collections::BTreeSet;

static FLAGS: &[Flag] = &[
    flag(
        "blkio-weight",
        Kind::Uint16,
        "Block IO (relative weight), between 10 and 1000, or 0 to disable (default 0)",
    )
    .unseen(),
    flag("cpu-period", Kind::Int, "Limit CPU CFS (Completely Fair Scheduler) period")
        .noted(effect::LIMIT),
    flag("cpu-quota", Kind::Int, "Limit CPU CFS (Completely Fair Scheduler) quota")
        .noted(effect::LIMIT),
    flag("cpu-rt-period", Kind::Int, "Limit the CPU real-time period in microseconds")
        .noted(effect::LIMIT),
    flag("cpu-rt-runtime", Kind::Int, "Limit the CPU real-time runtime in microseconds")
        .noted(effect::LIMIT),
    short('c', "cpu-shares", Kind::Int, "CPU shares (relative weight)").noted(effect::LIMIT),
    flag("cpus", Kind::Decimal, "Number of CPUs").noted(effect::LIMIT),
    flag("cpuset-cpus", Kind::Str, "CPUs in which to allow execution (0-3, 0,1)")
        .noted(effect::ANY),
    flag("cpuset-mems", Kind::Str, "MEMs in which to allow execution (0-3, 0,1)")
        .noted(effect::ANY),
    flag("kernel-memory", Kind::Bytes, "Kernel memory limit").noted(effect::LIMIT),
    short('m', "memory", Kind::Bytes, "Memory limit").noted(effect::MEMORY),
    flag("memory-reservation", Kind::Bytes, "Memory soft limit").unseen(),
    flag(
        "memory-swap",
        Kind::Swap,
        "Swap limit equal to memory plus swap: '-1' to enable unlimited swap",
    )
    .noted(effect::MEMORY),
    flag("pids-limit", Kind::Int, "Tune container pids limit (set -1 for unlimited)")
        .noted(effect::LIMIT),
    flag("restart", Kind::Str, "Restart policy to apply when a container exits"),
];

pub(crate) const COMMAND: Command = Command {
    path: "container update",
    usage: "[OPTIONS] CONTAINER [CONTAINER...]",
    short: "Update configuration of one or more containers",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "update", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if parsed.values.is_empty() {
        return fail("you must provide one or more flags when using this command");
    }
    let (policy, retries) = match restart_policy(parsed.str("restart")) {
        Ok(policy) => policy,
        Err(why) => return fail(why),
    };
    let swap = parsed.get("memory-swap").and_then(|v| values::parse_swap(v).ok());
    let host = HostConfig {
        restart_policy: policy,
        restart_max_retries: retries,
        memory_bytes: parsed.bytes("memory").unwrap_or(0),
        memory_reservation_bytes: parsed.bytes("memory-reservation").unwrap_or(0),
        memory_swap_bytes: swap.unwrap_or(0),
        nano_cpus: parsed.get("cpus").and_then(|v| values::parse_cpus(v).ok()).unwrap_or(0),
        cpu_shares: parsed.i64("cpu-shares").unwrap_or(0),
        pids_limit: parsed.i64("pids-limit").unwrap_or(0),
        limits: super::config::limits(parsed),
        ..HostConfig::default()
    };
    let changed: BTreeSet<String> =
        parsed.values.iter().map(|(flag, _)| (*flag).to_owned()).collect();
    let request = |container: &str| Request::ContainerUpdate {
        container: container.to_owned(),
        host: Box::new(host.clone()),
        changed: changed.clone(),
    };
    objects::each_said_by_daemon(cx, &parsed.args, request)
}
