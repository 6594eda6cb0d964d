//! `docker container update`, `docker update`: update configuration of one or more containers.
//!
//! Docker: `cli/command/container/update.go`.

use super::config::restart_policy;
use crate::flags::hidden;
use crate::prelude::*;
use crate::values;
use api::HostUpdate;

static FLAGS: &[Flag] = &[
    flag(
        "blkio-weight",
        Kind::Uint16,
        "Block IO (relative weight), between 10 and 1000, or 0 to disable (default 0)",
    )
    .noted(effect::LIMIT),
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
    flag("kernel-memory", Kind::Bytes, "Kernel memory limit")
        .noted(effect::LIMIT)
        .until(Release::V20_10),
    hidden("kernel-memory", Kind::Bytes, "").unseen().since(Release::V29),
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
    let update = Box::new(HostUpdate {
        restart: parsed
            .get("restart")
            .map(|text| restart_policy(cx.release(), text))
            .transpose()?,
        memory_bytes: parsed.bytes("memory"),
        memory_reservation_bytes: parsed.bytes("memory-reservation"),
        memory_swap_bytes: parsed.get("memory-swap").and_then(|text| values::parse_swap(text).ok()),
        kernel_memory_bytes: cx.release().pick(parsed.bytes("kernel-memory"), None),
        nano_cpus: parsed.get("cpus").and_then(|text| values::parse_cpus(text).ok()),
        cpu_shares: parsed.i64("cpu-shares"),
        cpu_period_us: parsed.i64("cpu-period"),
        cpu_quota_us: parsed.i64("cpu-quota"),
        cpuset_cpus: parsed.get("cpuset-cpus").map(str::to_owned),
        cpuset_mems: parsed.get("cpuset-mems").map(str::to_owned),
        blkio_weight: parsed.u64("blkio-weight"),
        pids_limit: parsed.i64("pids-limit"),
    });
    let request = |container: &str| Request::ContainerUpdate {
        container: container.to_owned(),
        update: update.clone(),
    };
    objects::each_said_by_daemon(cx, &parsed.args, request)
}
