//! What a machine of this size and its kernel can give a container (moby
//! `daemon/daemon_unix.go`, `verifyPlatformContainerResources`).

use crate::engine::Engine;
use api::{ApiError, ErrorKind, HostConfig, HostUpdate};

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

/// Limits of the scheduler and of the OOM killer.
fn check_kernel(host: &HostConfig, cpus: u32) -> Result<(), String> {
    let both =
        |what: &str| format!("Conflicting options: Nano CPUs and CPU {what} cannot both be set");
    let (period, quota) = (host.cpu_period_us, host.cpu_quota_us);
    if host.nano_cpus > 0 && period > 0 {
        return Err(both("Period"));
    }
    if host.nano_cpus > 0 && quota > 0 {
        return Err(both("Quota"));
    }
    if period != 0 && !(1_000..=1_000_000).contains(&period) {
        return Err("CPU cfs period can not be less than 1ms (i.e. 1000) or larger than 1s (i.e. \
                    1000000)"
            .to_owned());
    }
    if (1..1_000).contains(&quota) {
        return Err("CPU cfs quota can not be less than 1ms (i.e. 1000)".to_owned());
    }
    for (text, what, there) in [
        (&host.cpuset_cpus, ["cpus", "CPUs"], cpus),
        (&host.cpuset_mems, ["mems", "memory nodes"], 1),
    ] {
        if !text.is_empty() {
            check_set(text, what, there)?;
        }
    }
    match host.oom_score_adj {
        -1_000..=1_000 => Ok(()),
        value => Err(format!("Invalid value {value}, range for oom score adj is [-1000, 1000]")),
    }
}

/// The daemon's warnings about limits that do little or harm.
pub(super) fn warnings(host: &HostConfig) -> Vec<String> {
    let told = [
        (
            host.kernel_memory_bytes > 0,
            "Specifying a kernel memory limit is deprecated and will be removed in a future \
             release.",
        ),
        (
            host.oom_kill_disable && host.memory_bytes == 0,
            "OOM killer is disabled for the container, but no memory limit is set, this can \
             result in the system running out of resources.",
        ),
        (
            host.blkio_weight > 0,
            "Your kernel does not support Block I/O weight or the cgroup is not mounted. Weight \
             discarded.",
        ),
    ];
    told.iter().filter(|(applies, _)| *applies).map(|(_, text)| (*text).to_owned()).collect()
}

/// Drops the weight, which this kernel lacks, and a limit of processes that means none.
pub(super) fn discard_void(host: &mut HostConfig) {
    host.blkio_weight = 0;
    host.pids_limit = host.pids_limit.max(0);
}

/// Why a container cannot take the changes of `docker update` (moby `UpdateContainer`).
pub(super) fn conflict(old: &HostConfig, changes: &HostConfig) -> Option<String> {
    let rivals = [
        ("Nano CPUs", changes.nano_cpus, "CPU Period", old.cpu_period_us),
        ("Nano CPUs", changes.nano_cpus, "CPU Quota", old.cpu_quota_us),
        ("CPU Period", changes.cpu_period_us, "NanoCPUs", old.nano_cpus),
        ("CPU Quota", changes.cpu_quota_us, "NanoCPUs", old.nano_cpus),
    ];
    for (name, value, rival, rival_value) in rivals {
        if value > 0 && rival_value > 0 {
            return Some(format!(
                "Conflicting options: {name} cannot be updated as {rival} has already been set"
            ));
        }
    }
    if changes.memory_bytes > old.memory_swap_bytes.max(0) && changes.memory_swap_bytes == 0 {
        let why = "Memory limit should be smaller than already set memoryswap limit, update the \
                   memoryswap at the same time";
        return Some(why.to_owned());
    }
    if old.auto_remove && !matches!(changes.restart_policy.as_str(), "" | "no") {
        let why =
            "Restart policy cannot be updated because AutoRemove is enabled for the container";
        return Some(why.to_owned());
    }
    None
}

/// Lays the changes of `docker update` over a configuration. Zero leaves a limit as it is.
pub(super) fn apply(update: &HostUpdate, host: &mut HostConfig) {
    fn set<T: Clone + Default + PartialEq>(place: &mut T, new: Option<&T>) {
        if let Some(new) = new.filter(|new| **new != T::default()) {
            place.clone_from(new);
        }
    }
    if let Some(restart) = update.restart.clone() {
        (host.restart_policy, host.restart_max_retries) = restart;
    }
    set(&mut host.memory_bytes, update.memory_bytes.as_ref());
    set(&mut host.memory_reservation_bytes, update.memory_reservation_bytes.as_ref());
    set(&mut host.memory_swap_bytes, update.memory_swap_bytes.as_ref());
    set(&mut host.kernel_memory_bytes, update.kernel_memory_bytes.as_ref());
    set(&mut host.nano_cpus, update.nano_cpus.as_ref());
    set(&mut host.cpu_shares, update.cpu_shares.as_ref());
    set(&mut host.cpu_period_us, update.cpu_period_us.as_ref());
    set(&mut host.cpu_quota_us, update.cpu_quota_us.as_ref());
    set(&mut host.cpuset_cpus, update.cpuset_cpus.as_ref());
    set(&mut host.cpuset_mems, update.cpuset_mems.as_ref());
    set(&mut host.pids_limit, update.pids_limit.as_ref());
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
            return Err(self.error(400, ErrorKind::TooManyCpus { available: cpus }));
        } else {
            return check_kernel(host, cpus).map_err(|why| ApiError::new(400, why));
        };
        Err(ApiError::new(400, why))
    }
}
