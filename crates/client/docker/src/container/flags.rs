//! Flags of `docker container run` and `docker container create`, in the order of their help texts.

use crate::effect;
use crate::flags::{Flag, Kind, flag, hidden, merged, short, spelling};
use api::Release;

/// Those of both commands (docker/cli: `addFlags`).
const SHARED: &[Flag] = &[
    flag("add-host", Kind::Host, "Add a custom host-to-IP mapping (host:ip)"),
    flag(
        "annotation",
        Kind::Map,
        "Add an annotation to the container (passed through to the OCI runtime) (default map[])",
    )
    .noted(effect::ANY)
    .since(Release::V29),
    short('a', "attach", Kind::List, "Attach to STDIN, STDOUT or STDERR"),
    flag(
        "blkio-weight",
        Kind::Uint16,
        "Block IO (relative weight), between 10 and 1000, or 0 to disable (default 0)",
    )
    .unseen(),
    flag(
        "blkio-weight-device",
        Kind::List,
        "Block IO weight (relative device weight) (default [])",
    )
    .noted(effect::ANY),
    flag("cap-add", Kind::List, "Add Linux capabilities").noted(effect::CAPABILITY),
    flag("cap-drop", Kind::List, "Drop Linux capabilities").noted(effect::CAPABILITY),
    flag("cgroup-parent", Kind::Str, "Optional parent cgroup for the container").noted(effect::ANY),
    flag(
        "cgroupns",
        Kind::Str,
        "Cgroup namespace to use (host|private)\n'host':    Run the container in the Docker \
         host's cgroup namespace\n'private': Run the container in its own private cgroup \
         namespace\n'':        Use the cgroup namespace as configured by the\n           \
         default-cgroupns-mode option on the daemon (default)",
    )
    .noted(effect::ANY),
    flag("cidfile", Kind::Str, "Write the container ID to the file"),
    hidden("cpu-count", Kind::Int, "CPU count (Windows only)").unseen().since(Release::V29),
    hidden("cpu-percent", Kind::Int, "CPU percent (Windows only)").unseen().since(Release::V29),
    flag("cpu-period", Kind::Int, "Limit CPU CFS (Completely Fair Scheduler) period")
        .noted(effect::LIMIT),
    flag("cpu-quota", Kind::Int, "Limit CPU CFS (Completely Fair Scheduler) quota")
        .noted(effect::LIMIT),
    flag("cpu-rt-period", Kind::Int, "Limit CPU real-time period in microseconds")
        .noted(effect::LIMIT),
    flag("cpu-rt-runtime", Kind::Int, "Limit CPU real-time runtime in microseconds")
        .noted(effect::LIMIT),
    short('c', "cpu-shares", Kind::Int, "CPU shares (relative weight)").noted(effect::LIMIT),
    flag("cpus", Kind::Decimal, "Number of CPUs").noted(effect::LIMIT),
    flag("cpuset-cpus", Kind::Str, "CPUs in which to allow execution (0-3, 0,1)")
        .noted(effect::ANY),
    flag("cpuset-mems", Kind::Str, "MEMs in which to allow execution (0-3, 0,1)")
        .noted(effect::ANY),
    flag("device", Kind::List, "Add a host device to the container").noted(effect::ANY),
    flag("device-cgroup-rule", Kind::List, "Add a rule to the cgroup allowed devices list")
        .noted(effect::ANY),
    flag(
        "device-read-bps",
        Kind::List,
        "Limit read rate (bytes per second) from a device (default [])",
    )
    .noted(effect::ANY),
    flag(
        "device-read-iops",
        Kind::List,
        "Limit read rate (IO per second) from a device (default [])",
    )
    .noted(effect::ANY),
    flag(
        "device-write-bps",
        Kind::List,
        "Limit write rate (bytes per second) to a device (default [])",
    )
    .noted(effect::ANY),
    flag(
        "device-write-iops",
        Kind::List,
        "Limit write rate (IO per second) to a device (default [])",
    )
    .noted(effect::ANY),
    flag("disable-content-trust", Kind::Bool, "Skip image verification (default true)")
        .noted(effect::TRUST)
        .until(Release::V20_10),
    hidden("disable-content-trust", Kind::Bool, "").unseen().since(Release::V29),
    flag("dns", Kind::IpAddr, "Set custom DNS servers").noted(effect::DNS),
    spelling("dns-opt", "dns-option", Kind::List),
    flag("dns-option", Kind::List, "Set DNS options"),
    flag("dns-search", Kind::List, "Set custom DNS search domains").noted(effect::DNS_SEARCH),
    flag("domainname", Kind::Str, "Container NIS domain name").noted(effect::DOMAIN),
    flag("entrypoint", Kind::Str, "Overwrite the default ENTRYPOINT of the image"),
    short('e', "env", Kind::Env, "Set environment variables"),
    flag("env-file", Kind::List, "Read in a file of environment variables"),
    flag("expose", Kind::List, "Expose a port or a range of ports"),
    flag("gpus", Kind::GpuRequest, "GPU devices to add to the container ('all' to pass all GPUs)"),
    flag("group-add", Kind::List, "Add additional groups to join").noted(effect::GROUP),
    flag("health-cmd", Kind::Str, "Command to run to check health"),
    flag(
        "health-interval",
        Kind::Duration,
        "Time between running the check (ms|s|m|h) (default 0s)",
    ),
    flag("health-retries", Kind::Int, "Consecutive failures needed to report unhealthy"),
    flag(
        "health-start-interval",
        Kind::Duration,
        "Time between running the check during the start period (ms|s|m|h) (default 0s)",
    )
    .since(Release::V29),
    flag(
        "health-start-period",
        Kind::Duration,
        "Start period for the container to initialize before starting health-retries countdown \
         (ms|s|m|h) (default 0s)",
    ),
    flag(
        "health-timeout",
        Kind::Duration,
        "Maximum time to allow one check to run (ms|s|m|h) (default 0s)",
    ),
    flag("help", Kind::Bool, "Print usage"),
    short('h', "hostname", Kind::Str, "Container host name"),
    flag(
        "init",
        Kind::Bool,
        "Run an init inside the container that forwards signals and reaps processes",
    ),
    short('i', "interactive", Kind::Bool, "Keep STDIN open even if not attached"),
    hidden("io-maxbandwidth", Kind::Bytes, "Maximum IO bandwidth limit (Windows only)")
        .unseen()
        .since(Release::V29),
    hidden("io-maxiops", Kind::Uint, "Maximum IOps limit (Windows only)")
        .unseen()
        .since(Release::V29),
    flag("ip", Kind::Str, "IPv4 address (e.g., 172.30.100.104)").until(Release::V20_10),
    flag("ip", Kind::Ip, "IPv4 address (e.g., 172.30.100.104)").since(Release::V29),
    flag("ip6", Kind::Str, "IPv6 address (e.g., 2001:db8::33)")
        .noted(effect::ANY)
        .until(Release::V20_10),
    flag("ip6", Kind::Ip, "IPv6 address (e.g., 2001:db8::33)")
        .noted(effect::ANY)
        .since(Release::V29),
    flag("ipc", Kind::Str, "IPC mode to use").noted(effect::NOT_PRIVATE),
    flag("isolation", Kind::Str, "Container isolation technology").noted(effect::NOT_DEFAULT),
    flag("kernel-memory", Kind::Bytes, "Kernel memory limit")
        .noted(effect::LIMIT)
        .until(Release::V20_10),
    hidden("kernel-memory", Kind::Bytes, "").unseen().since(Release::V29),
    short('l', "label", Kind::Label, "Set meta data on a container"),
    flag("label-file", Kind::List, "Read in a line delimited file of labels"),
    flag("link", Kind::List, "Add link to another container"),
    flag("link-local-ip", Kind::List, "Container IPv4/IPv6 link-local addresses")
        .noted(effect::ANY),
    flag("log-driver", Kind::Str, "Logging driver for the container").noted(effect::LOG_DRIVER),
    flag("log-opt", Kind::List, "Log driver options"),
    flag("mac-address", Kind::Str, "Container MAC address (e.g., 92:d0:c6:0a:29:33)"),
    short('m', "memory", Kind::Bytes, "Memory limit").noted(effect::MEMORY),
    flag("memory-reservation", Kind::Bytes, "Memory soft limit").unseen(),
    flag(
        "memory-swap",
        Kind::Swap,
        "Swap limit equal to memory plus swap: '-1' to enable unlimited swap",
    )
    .noted(effect::MEMORY),
    flag(
        "memory-swappiness",
        Kind::Int,
        "Tune container memory swappiness (0 to 100) (default -1)",
    )
    .noted(effect::ANY),
    flag("mount", Kind::Mount, "Attach a filesystem mount to the container"),
    flag("name", Kind::Str, "Assign a name to the container"),
    spelling("net", "network", Kind::Network),
    spelling("net-alias", "network-alias", Kind::List),
    flag("network", Kind::Network, "Connect a container to a network").noted(effect::ENDPOINT),
    flag("network-alias", Kind::List, "Add network-scoped alias for the container"),
    flag("no-healthcheck", Kind::Bool, "Disable any container-specified HEALTHCHECK"),
    flag("oom-kill-disable", Kind::Bool, "Disable OOM Killer").noted(effect::ANY),
    flag("oom-score-adj", Kind::Int, "Tune host's OOM preferences (-1000 to 1000)")
        .noted(effect::LIMIT),
    flag("pid", Kind::Str, "PID namespace to use").noted(effect::ANY),
    flag("pids-limit", Kind::Int, "Tune container pids limit (set -1 for unlimited)")
        .noted(effect::LIMIT),
    flag("platform", Kind::Str, "Set platform if server is multi-platform capable")
        .noted(effect::PLATFORM),
    flag("privileged", Kind::Bool, "Give extended privileges to this container").noted(effect::ANY),
    short('p', "publish", Kind::List, "Publish a container's port(s) to the host"),
    short('P', "publish-all", Kind::Bool, "Publish all exposed ports to random ports"),
    short('q', "quiet", Kind::Bool, "Suppress the pull output").since(Release::V29),
    flag("read-only", Kind::Bool, "Mount the container's root filesystem as read only"),
    flag("restart", Kind::Str, "Restart policy to apply when a container exits (default \"no\")"),
    flag("rm", Kind::Bool, "Automatically remove the container when it exits"),
    flag("runtime", Kind::Str, "Runtime to use for this container"),
    flag("security-opt", Kind::List, "Security Options").noted(effect::ANY),
    flag("shm-size", Kind::Bytes, "Size of /dev/shm"),
    flag("stop-signal", Kind::Str, "Signal to stop a container (default \"SIGTERM\")"),
    flag("stop-timeout", Kind::Int, "Timeout (in seconds) to stop a container"),
    flag("storage-opt", Kind::List, "Storage driver options for the container").noted(effect::ANY),
    flag("sysctl", Kind::Sysctl, "Sysctl options (default map[])").noted(effect::ANY),
    flag("tmpfs", Kind::List, "Mount a tmpfs directory"),
    short('t', "tty", Kind::Bool, "Allocate a pseudo-TTY"),
    flag("ulimit", Kind::Ulimit, "Ulimit options (default [])").noted(effect::ANY),
    flag("use-api-socket", Kind::Bool, "Bind mount Docker API socket and required auth")
        .noted(effect::API_SOCKET)
        .since(Release::V29),
    short('u', "user", Kind::Str, "Username or UID (format: <name|uid>[:<group|gid>])"),
    flag("userns", Kind::Str, "User namespace to use").unseen(),
    flag("uts", Kind::Str, "UTS namespace to use"),
    short('v', "volume", Kind::List, "Bind mount a volume"),
    flag("volume-driver", Kind::Str, "Optional volume driver for the container"),
    flag("volumes-from", Kind::List, "Mount volumes from the specified container(s)"),
    short('w', "workdir", Kind::Str, "Working directory inside the container"),
];

/// Those of `create` alone.
const OF_CREATE: &[Flag] = &[flag(
    "pull",
    Kind::Str,
    "Pull image before creating (\"always\"|\"missing\"|\"never\") (default \"missing\")",
)];

/// Those of `run` alone.
const OF_RUN: &[Flag] = &[
    short('d', "detach", Kind::Bool, "Run container in background and print container ID"),
    flag("detach-keys", Kind::Str, "Override the key sequence for detaching a container")
        .noted(effect::DETACH_KEYS),
    flag(
        "pull",
        Kind::Str,
        "Pull image before running (\"always\"|\"missing\"|\"never\") (default \"missing\")",
    ),
    flag("sig-proxy", Kind::Bool, "Proxy received signals to the process (default true)"),
];

pub(super) static CREATE: &[Flag] =
    &merged::<{ SHARED.len() + OF_CREATE.len() }>(SHARED, OF_CREATE);
pub(super) static RUN: &[Flag] = &merged::<{ SHARED.len() + OF_RUN.len() }>(SHARED, OF_RUN);
