//! What a container may ask of the kernel: capabilities, which the daemon looks at, and kernel
//! parameters, which runc does.
//!
//! moby `oci/caps/utils.go`; runc `libcontainer/configs/validate/validator.go`.
//!
//! **Left out:** what they do, except for each [`apps::profile::Capability`].

use api::{ApiError, ErrorKind, HostConfig, Labels, Release};

/// Names of the kernel's capabilities, without `CAP_`.
#[rustfmt::skip]
const CAPABILITIES: &[&str] = &[
    "AUDIT_CONTROL", "AUDIT_READ", "AUDIT_WRITE", "BLOCK_SUSPEND", "BPF", "CHECKPOINT_RESTORE",
    "CHOWN", "DAC_OVERRIDE", "DAC_READ_SEARCH", "FOWNER", "FSETID", "IPC_LOCK", "IPC_OWNER", "KILL",
    "LEASE", "LINUX_IMMUTABLE", "MAC_ADMIN", "MAC_OVERRIDE", "MKNOD", "NET_ADMIN",
    "NET_BIND_SERVICE", "NET_BROADCAST", "NET_RAW", "PERFMON", "SETFCAP", "SETGID", "SETPCAP",
    "SETUID", "SYSLOG", "SYS_ADMIN", "SYS_BOOT", "SYS_CHROOT", "SYS_MODULE", "SYS_NICE",
    "SYS_PACCT", "SYS_PTRACE", "SYS_RAWIO", "SYS_RESOURCE", "SYS_TIME", "SYS_TTY_CONFIG",
    "WAKE_ALARM",
];

/// Devices of every machine.
const DEVICES: [&str; 9] = [
    "/dev/full",
    "/dev/fuse",
    "/dev/net/tun",
    "/dev/null",
    "/dev/random",
    "/dev/tty",
    "/dev/urandom",
    "/dev/vda",
    "/dev/zero",
];

/// Parameters that each IPC namespace has of its own.
const OF_IPC: [&str; 8] =
    ["msgmax", "msgmnb", "msgmni", "sem", "shmall", "shmmax", "shmmni", "shm_rmid_forced"];

/// Capabilities to add and to drop must exist (moby `validateCapabilities`).
pub(super) fn check_capabilities(host: &HostConfig) -> Result<(), String> {
    for (what, names) in [("CapAdd", &host.cap_add), ("CapDrop", &host.cap_drop)] {
        for name in names {
            let name = name.to_uppercase();
            let bare = name.strip_prefix("CAP_").unwrap_or(&name);
            if name != "ALL" && !CAPABILITIES.contains(&bare) {
                return Err(format!("invalid {what}: unknown capability: \"CAP_{bare}\""));
            }
        }
    }
    Ok(())
}

/// What runs containers must be known to the daemon, and what keeps them in too (moby
/// `daemon_unix.go`, `verifyPlatformContainerSettings` and `parseSecurityOpt`).
pub(super) fn check_runtime(release: Release, host: &HostConfig) -> Result<(), ApiError> {
    // those that `docker info` lists
    let known = ["", "runc", "io.containerd.runc.v2", "io.containerd.runtime.v1.linux"];
    if !known.contains(&host.runtime.as_str()) {
        return Err(ApiError::of(400, ErrorKind::UnknownRuntime(host.runtime.clone()), release));
    }
    for option in &host.security_opt {
        let (key, value) = security_option(option);
        let is_valid = match key {
            "label" | "apparmor" | "seccomp" | "systempaths" => true,
            "no-new-privileges" => truth(value).is_some(),
            "writable-cgroups" => release >= Release::V29 && truth(value).is_some(),
            _ => false,
        };
        if !is_valid {
            return Err(ApiError::new(400, format!("invalid --security-opt 2: {option:?}")));
        }
    }
    Ok(())
}

/// The key and the value of a `--security-opt`.
fn security_option(option: &str) -> (&str, &str) {
    option.split_once(['=', ':']).unwrap_or((option, "true"))
}

/// Go's `strconv.ParseBool`.
fn truth(value: &str) -> Option<bool> {
    match value {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}

pub(in crate::engine) fn has_writable_cgroups(host: &HostConfig) -> bool {
    let mut options = host.security_opt.iter().map(|option| security_option(option));
    options.any(|(key, value)| key == "writable-cgroups" && truth(value) == Some(true))
}

/// Devices must be there when the container starts; no machine here has a graphics card (moby
/// `oci_linux.go`, `WithDevices`, and `devices.go`).
pub(super) fn check_devices(host: &HostConfig) -> Result<(), String> {
    if host.gpus {
        return Err("could not select device driver \"\" with capabilities: [[gpu]]".to_owned());
    }
    let missing = |[path, ..]: &&[String; 3]| !DEVICES.contains(&path.as_str());
    match host.devices.iter().find(missing) {
        Some([path, ..]) => Err(format!(
            "error gathering device information while adding custom device {path:?}: no such file \
             or directory"
        )),
        None => Ok(()),
    }
}

/// Only parameters that a container has of its own may be set.
pub(super) fn check_sysctls(sysctls: &Labels) -> Result<(), String> {
    for name in sysctls.keys() {
        let own = name.starts_with("net.")
            || name.starts_with("fs.mqueue.")
            || name == "kernel.domainname"
            || name.strip_prefix("kernel.").is_some_and(|name| OF_IPC.contains(&name));
        if name == "kernel.hostname" {
            return Err(format!(
                "sysctl \"{name}\" is not allowed as it conflicts with the OCI \"hostname\" field"
            ));
        }
        if !own {
            return Err(format!("sysctl \"{name}\" is not in a separate kernel namespace"));
        }
    }
    Ok(())
}

/// runc sets the limit of open files before it has opened all of its own, and the kernel has a
/// ceiling (`fs.nr_open`).
pub(super) fn check_open_files(host: &HostConfig) -> Result<(), String> {
    let Some(limit) = host.ulimits.iter().rfind(|limit| limit.name == "nofile") else {
        return Ok(());
    };
    let filtered =
        !host.privileged && !host.security_opt.iter().any(|option| option == "seccomp=unconfined");
    let why = match (limit.soft, limit.hard) {
        (_, 1_048_577..) => {
            "error during container init: error setting rlimits for ready process: error setting \
             rlimit type 7: operation not permitted"
        }
        (0..=10, _) if filtered => {
            "error loading seccomp filter into kernel: error patching filter: error disassembling \
             original filter: error creating scratch pipe: pipe2: too many open files"
        }
        _ => return Ok(()),
    };
    Err(format!("unable to start container process: {why}"))
}

/// Options of `--tmpfs` (moby `daemon/volumes_unix.go`, `tmpfsOptions`) and the namespaces that are
/// asked for (`oci_linux.go`, `WithNamespaces`).
pub(in crate::engine) fn check_places(host: &HostConfig) -> Result<(), ErrorKind> {
    #[rustfmt::skip]
    const FLAGS: &[&str] = &[
        "async", "atime", "bind", "defaults", "dev", "diratime", "dirsync", "exec", "iversion",
        "loud", "mand", "noatime", "nodev", "nodiratime", "noexec", "noiversion", "nomand",
        "norelatime", "nostrictatime", "nosuid", "private", "rbind", "relatime", "remount", "ro",
        "rprivate", "rshared", "rslave", "runbindable", "rw", "shared", "silent", "slave",
        "strictatime", "suid", "sync", "unbindable",
    ];
    for options in host.tmpfs.values().filter(|options| !options.is_empty()) {
        let known = |word: &&str| match word.split_once('=') {
            Some((key, _)) => matches!(key, "size" | "mode" | "uid" | "gid" | "nr_inodes"),
            None => FLAGS.contains(word),
        };
        if let Some(odd) = options.split(',').find(|word| !known(word)) {
            let mut parts = odd.splitn(2, '=').map(str::to_owned);
            let (key, value) = (parts.next().unwrap_or_default(), parts.next());
            return Err(ErrorKind::InvalidTmpfsOption { key, value });
        }
    }
    match host.ipc_mode.as_str() {
        "" | "host" | "none" | "private" | "shareable" => Ok(()),
        mode if mode.starts_with("container:") => Ok(()),
        mode => Err(ErrorKind::InvalidIpcMode(mode.to_owned())),
    }
}
