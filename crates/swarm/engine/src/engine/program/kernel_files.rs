//! The files in which the kernel shows a container its names and its limits (cgroups of version 1).
//!
//! **Left out:** the other files of these folders, and the changes that a privileged container
//! makes in them. The shell gives a note for both.

use crate::engine::Engine;
use crate::engine::container::has_writable_cgroups;
use api::{ContainerConfig, ContainerId, HostConfig, Timestamp};
use os::files::{Entry, is_within};
use os::{FileAnswer, FileAsk};

const PAGE_BYTES: i64 = 4096;
const DEFAULT_CPU_SHARES: i64 = 1024;
const DEFAULT_CPU_PERIOD_US: i64 = 100_000;

const fn positive_or(value: i64, otherwise: i64) -> i64 {
    if value > 0 { value } else { otherwise }
}

/// The kernel counts a limit of memory in whole pages.
const fn memory_limit(bytes: i64) -> i64 {
    positive_or(bytes, i64::MAX) / PAGE_BYTES * PAGE_BYTES
}

const fn cpu_quota_us(host: &HostConfig) -> i64 {
    let of_cpus = host.nano_cpus / (1_000_000_000 / DEFAULT_CPU_PERIOD_US);
    positive_or(of_cpus, positive_or(host.cpu_quota_us, -1))
}

/// Each file's path and its one line.
fn files(config: &ContainerConfig) -> [(&'static str, String); 7] {
    let host = &config.host;
    let domain = if config.domainname.is_empty() { "(none)" } else { &config.domainname };
    let domain = host.sysctls.get("kernel.domainname").map_or(domain, String::as_str);
    let shares = positive_or(host.cpu_shares, DEFAULT_CPU_SHARES);
    let period = positive_or(host.cpu_period_us, DEFAULT_CPU_PERIOD_US);
    let memory = memory_limit(host.memory_bytes);
    let pids = if host.pids_limit > 0 { host.pids_limit.to_string() } else { "max".to_owned() };
    [
        (sh::Facts::HOSTNAME_FILE, config.hostname.clone()),
        ("/proc/sys/kernel/domainname", domain.to_owned()),
        ("/sys/fs/cgroup/cpu/cpu.shares", shares.to_string()),
        ("/sys/fs/cgroup/cpu/cpu.cfs_period_us", period.to_string()),
        ("/sys/fs/cgroup/cpu/cpu.cfs_quota_us", cpu_quota_us(host).to_string()),
        ("/sys/fs/cgroup/memory/memory.limit_in_bytes", memory.to_string()),
        ("/sys/fs/cgroup/pids/pids.max", pids),
    ]
}

fn is_of_kernel(path: &str) -> bool {
    is_within(path, "/proc/sys") || is_within(path, "/sys")
}

fn only_looks(ask: &FileAsk) -> bool {
    matches!(ask, FileAsk::Read(_) | FileAsk::Stat(_))
        || matches!(ask.tool(), Some("ls" | "stat" | "test" | "[" | "[["))
}

/// Whether all that a question would change lies in folders that runc mounts read-only.
fn is_refused(ask: &FileAsk, host: &HostConfig) -> bool {
    let writes =
        matches!(ask, FileAsk::Write { .. }) || matches!(ask.tool(), Some("mkdir" | "touch"));
    let may_write = host.privileged || has_writable_cgroups(host);
    writes && !may_write && ask.paths().iter().all(|path| is_of_kernel(path))
}

impl Engine {
    /// Answers a question about these files. They are no part of the container's own.
    pub(super) fn serve_kernel_files(
        &self,
        id: ContainerId,
        ask: &FileAsk,
        now: Timestamp,
    ) -> Option<FileAnswer> {
        let asked = ask.paths().into_iter().find(|path| is_of_kernel(path))?;
        let config = &self.container(id)?.config;
        if !only_looks(ask) && !is_refused(ask, &config.host) {
            return None;
        }
        let mut view = self.view_of(id).filter(|view| view.mount_of(&asked).is_none())?;
        for (path, line) in files(config) {
            view.show(path, &Entry::file((line + "\n").into_bytes(), now), now).ok()?;
        }
        view.set_read_only(true);
        Some(sh::serve(&mut view, ask, sh::Disk::default(), now))
    }
}
