//! What a machine of this size and its kernel can give a container (moby
//! `daemon/daemon_unix.go`, `verifyPlatformContainerResources`).

use crate::engine::Engine;
use api::{ApiError, HostConfig, Labels};

/// Smallest memory limit.
const MIN_MEMORY: i64 = 6 * 1024 * 1024;

/// `0-3,5`, without an end that lies before its beginning.
fn ranges(text: &str) -> Option<Vec<(u32, u32)>> {
    let range = |word: &str| {
        let (first, last) = word.split_once('-').unwrap_or((word, word));
        let (first, last) = (first.parse().ok()?, last.parse().ok()?);
        (first <= last).then_some((first, last))
    };
    text.split(',').map(range).collect()
}

/// CPUs or memory nodes by number, of which there are so many.
fn check_set(text: &str, what: [&str; 2], there: u32) -> Result<(), String> {
    let [kind, name] = what;
    let wanted = ranges(text)
        .ok_or_else(|| format!("Invalid value {text} for cpuset {kind}: invalid format: {text}"))?;
    if wanted.iter().all(|(_, last)| *last < there) {
        return Ok(());
    }
    let last = there.saturating_sub(1);
    let all = if last == 0 { "0".to_owned() } else { format!("0-{last}") };
    Err(format!("Requested {name} are not available - requested {text}, available: {all}"))
}

/// Limits told by the name of their flag.
fn check_flags(host: &HostConfig, cpus: u32) -> Result<(), String> {
    let number = |flag: &str| host.limits.get(flag).and_then(|text| text.parse::<i64>().ok());
    let both =
        |what: &str| format!("Conflicting options: Nano CPUs and CPU {what} cannot both be set");
    let (period, quota) = (number("cpu-period"), number("cpu-quota"));
    if let (true, Some(_)) = (host.nano_cpus > 0, period) {
        return Err(both("Period"));
    }
    if let (true, Some(_)) = (host.nano_cpus > 0, quota) {
        return Err(both("Quota"));
    }
    if period.is_some_and(|us| us != 0 && !(1_000..=1_000_000).contains(&us)) {
        return Err("CPU cfs period can not be less than 1ms (i.e. 1000) or larger than 1s (i.e. \
                    1000000)"
            .to_owned());
    }
    if quota.is_some_and(|us| us > 0 && us < 1_000) {
        return Err("CPU cfs quota can not be less than 1ms (i.e. 1000)".to_owned());
    }
    for (flag, what, there) in
        [("cpuset-cpus", ["cpus", "CPUs"], cpus), ("cpuset-mems", ["mems", "memory nodes"], 1)]
    {
        if let Some(text) = host.limits.get(flag).filter(|text| !text.is_empty()) {
            check_set(text, what, there)?;
        }
    }
    match number("oom-score-adj").filter(|value| !(-1_000..=1_000).contains(value)) {
        Some(value) => {
            Err(format!("Invalid value {value}, range for oom score adj is [-1000, 1000]"))
        }
        None => Ok(()),
    }
}

/// The daemon's warnings about limits that do little or harm.
pub(in crate::engine) fn warnings(limits: &Labels, memory: i64) -> Vec<String> {
    let told = [
        (
            "kernel-memory",
            "Specifying a kernel memory limit is deprecated and will be removed in a future \
             release.",
        ),
        (
            "oom-kill-disable",
            "OOM killer is disabled for the container, but no memory limit is set, this can \
             result in the system running out of resources.",
        ),
        (
            "blkio-weight",
            "Your kernel does not support Block I/O weight or the cgroup is not mounted. Weight \
             discarded.",
        ),
    ];
    let applies = |flag: &str| match limits.get(flag) {
        Some(value) => flag != "oom-kill-disable" || (value == "true" && memory == 0),
        None => false,
    };
    told.iter().filter(|(flag, _)| applies(flag)).map(|(_, text)| (*text).to_owned()).collect()
}

impl Engine {
    /// Refuses what this machine does not have.
    pub(super) fn check_resources(&self, host: &HostConfig) -> Result<(), ApiError> {
        let (memory, swap) = (host.memory_bytes, host.memory_swap_bytes);
        let cpus = self.facts.cpus;
        let most = i64::from(cpus) * 1_000_000_000;
        let why = if memory != 0 && memory < MIN_MEMORY {
            "Minimum memory limit allowed is 6MB".to_owned()
        } else if memory > 0 && swap > 0 && swap < memory {
            "Minimum memoryswap limit should be larger than memory limit, see usage".to_owned()
        } else if memory == 0 && swap > 0 {
            "You should always set the Memory limit when using Memoryswap limit, see usage"
                .to_owned()
        } else if memory > 0 && host.memory_reservation_bytes > memory {
            "Minimum memory limit can not be less than memory reservation limit, see usage"
                .to_owned()
        } else if host.memory_reservation_bytes > 0 && host.memory_reservation_bytes < MIN_MEMORY {
            "Minimum memory reservation allowed is 6MB".to_owned()
        } else if host.nano_cpus < 0 || host.nano_cpus > most {
            format!(
                "Range of CPUs is from 0.01 to {cpus}.00, as there are only {cpus} CPUs available"
            )
        } else {
            return check_flags(host, cpus).map_err(|why| ApiError::new(400, why));
        };
        Err(ApiError::new(400, why))
    }
}
