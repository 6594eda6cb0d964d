//! `docker system info`, `docker info`: display system-wide information.
//!
//! Docker: `cli/command/system/info.go`.

use super::version;
use crate::command;
use crate::format::inspect;
use crate::format::template::{Data, Kind as DataKind};
use crate::logins;
use crate::prelude::*;
use crate::wording::system::{Facts, facts, with_types};
use api::{Cluster, LocalNodeState, SystemInfo};
use serde_json::{Value, json};

static FLAGS: &[Flag] =
    &[short('f', "format", Kind::Str, "Format the output using the given Go template")];

pub(crate) const COMMAND: Command = Command {
    path: "system info",
    usage: "[OPTIONS]",
    short: "Display system-wide information",
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "info", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let info = match cx.try_ask(Request::Info)? {
        Ok(Response::Info(info)) => Ok(info),
        Ok(_other) => return confused(),
        Err(error) => Err(error_text(&error)),
    };
    let (release, debug) = (cx.release(), command::global(cx).bool("debug"));
    if let Some(format) = parsed.get("format").filter(|format| !format.is_empty()) {
        return formatted(cx, format, info, debug);
    }
    cx.out(format!("Client:\n{}\nServer:\n", client_text(release, debug)));
    match info {
        Ok(info) => {
            let login = logins::logins(cx.env).remove("docker.io");
            cx.out(text(release, &info, login.as_deref().and_then(logins::user)));
            let open_apis = info.open_apis.iter().map(|place| open_api_warning(release, place));
            cx.err(String::from_iter(open_apis) + &warnings(&info));
            Ok(())
        }
        Err(why) if release >= Release::V29 => fail(why),
        Err(why) => {
            cx.line(format!("ERROR: {}", why.text));
            cx.tell_kinds(why);
            fail("errors pretty printing info")
        }
    }
}

fn formatted(
    cx: &mut Cx<'_>,
    format: &str,
    info: Result<Box<SystemInfo>, Message>,
    debug: bool,
) -> Flow {
    let release = cx.release();
    let template = match crate::format::parse(release, &version::source(release, format)) {
        Ok(template) => template,
        Err(why) => return exit(64, format!("template parsing error: {why}")),
    };
    let info = match info {
        Ok(info) => info,
        Err(why) => {
            cx.out(release.pick("", "\n"));
            return fail(why);
        }
    };
    let mut root = data(release, &info);
    if let Some(fields) = root.as_object_mut().filter(|_| release >= Release::V29) {
        fields.extend([
            ("FirewallBackend".to_owned(), json!({ "Driver": "iptables" })),
            ("CDISpecDirs".to_owned(), json!(["/etc/cdi", "/var/run/cdi"])),
            ("ClientInfo".to_owned(), client_data(release, debug)),
        ]);
    }
    if release >= Release::V29_7 {
        root["DriverStatus"] = json!(driver_status(release));
        root["FirewallBackend"]["Info"] = json!(firewall(release));
        if let Value::Object(config) = &mut root["RegistryConfig"] {
            config.retain(|key, _| !key.starts_with("AllowNondistributable"));
        }
    }
    let data = Data { root: &root, kind: DataKind::Struct(template::types::engine::SYSTEM_INFO) };
    let text = template.execute(&data);
    if text.is_err()
        && let Some(field) = left_out_field(format, &root)
    {
        return fail(api::not_modelled(format!("docker info --format .{field}")));
    }
    cx.line(text.as_deref().unwrap_or(""));
    text.map(drop).or_else(|why| fail(with_types(release, why)))
}

/// Fields of the real answer that the lab lacks, in some releases or in all.
#[rustfmt::skip]
const LEFT_OUT: &[&str] = &[
    "CPUCfsPeriod", "CPUCfsQuota", "CPUSet", "CPUShares", "ClientInfo", "Containerd",
    "ContainerdCommit", "DefaultAddressPools", "DriverStatus", "HTTPProxy", "HTTPSProxy",
    "IPv4Forwarding", "InitCommit", "Isolation", "MemoryLimit", "NEventsListener", "NFd",
    "NGoroutines", "NoProxy", "OSVersion", "OomKillDisable", "PidsLimit", "ProductLicense",
    "RuncCommit", "Runtimes", "SwapLimit", "SystemTime",
];

fn left_out_field<'a>(format: &'a str, root: &Value) -> Option<&'a str> {
    let mut words = format.split(|c: char| !c.is_ascii_alphanumeric());
    words.find(|word| LEFT_OUT.contains(word) && root.get(word).is_none())
}

/// Where the client's plugins lie, up to their names.
const PLUGINS: &str = "/usr/libexec/docker/cli-plugins/docker-";

fn client_text(release: Release, debug: bool) -> String {
    let mut text = release.pick(String::new(), format!(" Version:    {}\n", release.client()));
    text += &format!(" Context:    default\n Debug Mode: {debug}\n");
    text += release.pick("", " Plugins:\n");
    for (name, about, version) in facts(release).plugins {
        text += &format!(
            "  {name}: {about} (Docker Inc.)\n    Version:  {version}\n    \
             Path:     {PLUGINS}{name}\n"
        );
    }
    text
}

fn client_data(release: Release, debug: bool) -> Value {
    let plugin = |(name, about, version): &(&str, &str, &str)| {
        json!({
            "SchemaVersion": "0.1.0", "Vendor": "Docker Inc.", "Version": version,
            "ShortDescription": about, "Name": name, "Path": format!("{PLUGINS}{name}"),
        })
    };
    let plugins: Vec<Value> = facts(release).plugins.iter().map(plugin).collect();
    let client = version::client(release, None).put("Debug", debug).put("Plugins", plugins);
    client.put("Warnings", Value::Null).done()
}

fn text(release: Release, info: &SystemInfo, user: Option<String>) -> String {
    let Facts { log_drivers, runtimes, containerd, seccomp, .. } = facts(release);
    let lines = |pairs: &[[&str; 2]]| -> String {
        pairs.iter().map(|[key, value]| format!("  {key}: {value}\n")).collect()
    };
    let (driver, status) = (release.storage_driver(), lines(&driver_status(release)));
    let registry = release.pick(" Registry: https://index.docker.io/v1/\n", "");
    let labels = if info.labels.is_empty() && release >= Release::V29 { "" } else { " Labels:\n" };
    let user = user.map(|user| format!(" Username: {user}\n")).unwrap_or_default();
    let mut text = format!(
        " Containers: {}\n  Running: {}\n  Paused: {}\n  Stopped: {}\n Images: {}\n \
         Server Version: {}\n Storage Driver: {driver}\n{status} \
         Logging Driver: json-file\n Cgroup Driver: cgroupfs\n Cgroup Version: 1\n \
         Plugins:\n  Volume: local\n  Network: bridge host ipvlan macvlan null overlay\n  \
         Log: {log_drivers}\n",
        info.containers,
        info.containers_running,
        info.containers_paused,
        info.containers_stopped,
        info.images,
        info.server_version
    );
    text += release.pick("", " CDI spec directories:\n  /etc/cdi\n  /var/run/cdi\n");
    text += &swarm(release, info);
    text += &format!(
        " Runtimes: {runtimes}\n \
         Default Runtime: runc\n Init Binary: docker-init\n \
         containerd version: {containerd}\n runc version: 1.1.5+ds1-1+deb12u1\n \
         init version: \n Security Options:\n  seccomp\n   Profile: {seccomp}\n \
         Kernel Version: {}\n Operating System: {}\n OSType: linux\n Architecture: x86_64\n \
         CPUs: {}\n Total Memory: {}\n Name: {}\n ID: {}\n Docker Root Dir: /var/lib/docker\n \
         Debug Mode: false\n{user}{registry}{labels}",
        info.kernel_version,
        info.operating_system,
        info.cpus,
        units::bytes_size(info.memory_bytes),
        info.name,
        info.id
    );
    let list =
        |items: &[String]| items.iter().map(|item| format!("  {item}\n")).collect::<String>();
    text += &list(&info.labels);
    text += &format!(
        " Experimental: false\n Insecure Registries:\n{}",
        list(&info.insecure_registries)
    );
    if !info.mirrors.is_empty() {
        text += &format!(" Registry Mirrors:\n{}", list(&info.mirrors));
    }
    text += " Live Restore Enabled: false\n";
    text + release.pick("", " Firewall Backend: iptables\n") + &lines(firewall(release)) + "\n"
}

fn driver_status(release: Release) -> Vec<[&'static str; 2]> {
    if release.has_containerd_store() {
        return vec![["driver-type", "io.containerd.snapshotter.v1"]];
    }
    let mut all = vec![["Backing Filesystem", "extfs"], ["Supports d_type", "true"]];
    all.extend(release.pick(None, Some(["Using metacopy", "false"])));
    all.extend([["Native Overlay Diff", "true"], ["userxattr", "false"]]);
    all
}

const fn firewall(release: Release) -> &'static [[&'static str; 2]] {
    match release {
        Release::V20_10 | Release::V29 => &[],
        Release::V29_7 => {
            &[["EnableUserlandProxy", "true"], ["UserlandProxyPath", "/usr/bin/docker-proxy"]]
        }
    }
}

/// The swarm's part (`printSwarmInfo`).
fn swarm(release: Release, info: &SystemInfo) -> String {
    let swarm = &info.swarm;
    let state = swarm.local_node_state;
    let mut text = format!(" Swarm: {}\n", state.as_str());
    if matches!(state, LocalNodeState::Inactive | LocalNodeState::Locked) {
        return text;
    }
    text += &format!("  NodeID: {}\n", swarm.node_id);
    if !swarm.error.is_empty() {
        text += &format!("  Error: {}\n", swarm.error);
    }
    text += &format!("  Is Manager: {}\n", swarm.control_available);
    if let Some(cluster) = &swarm.cluster
        && swarm.control_available
        && swarm.error.is_empty()
        && state != LocalNodeState::Error
    {
        text += &cluster_text(release, cluster, swarm.managers, swarm.nodes);
    }
    text += &format!("  Node Address: {}\n", swarm.node_addr);
    let mut managers: Vec<&str> =
        swarm.remote_managers.iter().map(|(_, addr)| addr.as_str()).collect();
    managers.sort_unstable();
    if !managers.is_empty() {
        text += "  Manager Addresses:\n";
    }
    for addr in managers {
        text += &format!("   {addr}\n");
    }
    text
}

fn cluster_text(release: Release, cluster: &Cluster, managers: u32, nodes: u32) -> String {
    // the engine of 29 names no pool unless one was chosen
    let pool = match cluster.default_addr_pool.join("  ") {
        pool if pool == "10.0.0.0/8" && release >= Release::V29 => String::new(),
        pool => {
            format!("  Default Address Pool: {pool}  \n  SubnetSize: {}\n", cluster.subnet_size)
        }
    };
    let spec = &cluster.spec;
    let heartbeat = u64::try_from(spec.heartbeat_period_ns / 1_000_000_000).unwrap_or(0);
    let expiry = u64::try_from(spec.node_cert_expiry_ns / 1_000_000_000).unwrap_or(0);
    format!(
        "  ClusterID: {}\n  Managers: {managers}\n  Nodes: {nodes}\n\
         {pool}  Data Path Port: {}\n  \
         Orchestration:\n   Task History Retention Limit: {}\n  Raft:\n   \
         Snapshot Interval: {}\n   Number of Old Snapshots to Retain: {}\n   \
         Heartbeat Tick: {}\n   Election Tick: {}\n  Dispatcher:\n   Heartbeat Period: {}\n  \
         CA Configuration:\n   Expiry Duration: {}\n   Force Rotate: {}\n  \
         Autolock Managers: {}\n  Root Rotation In Progress: {}\n",
        cluster.id,
        cluster.data_path_port,
        spec.task_history_retention_limit,
        spec.snapshot_interval,
        spec.keep_old_snapshots,
        spec.heartbeat_tick,
        spec.election_tick,
        units::human_duration(heartbeat),
        units::human_duration(expiry),
        spec.ca_force_rotate,
        spec.autolock,
        cluster.root_rotation.is_some()
    )
}

fn open_api_warning(release: Release, place: &str) -> String {
    let (label, outlook) = release.pick(
        ("WARNING", ""),
        (
            "[DEPRECATION NOTICE]",
            "In future versions this will be a hard failure preventing the daemon from starting! \
             Learn more at: https://docs.docker.com/go/api-security/\n",
        ),
    );
    format!(
        "{label}: API is accessible on http://{place} without encryption.\n         Access to the \
         remote API is equivalent to root access on the host. Refer\n         to the 'Docker \
         daemon attack surface' section in the documentation for\n         more information: \
         https://docs.docker.com/go/attack-surface/\n{outlook}"
    )
}

/// The warning about two managers, for stderr.
fn warnings(info: &SystemInfo) -> String {
    if info.swarm.local_node_state == LocalNodeState::Active
        && info.swarm.control_available
        && info.swarm.managers == 2
    {
        return "WARNING: Running Swarm in a two-manager configuration. This configuration \
                provides\n         no fault tolerance, and poses a high risk to lose control \
                over the cluster.\n         Refer to \
                https://docs.docker.com/engine/swarm/admin_guide/ to configure the\n         \
                Swarm for fault-tolerance.\n"
            .to_owned();
    }
    String::new()
}

fn registries(info: &SystemInfo) -> Value {
    let index = |name: &str, mirrors: &[String], official: bool| {
        json!({
            "Name": name, "Mirrors": mirrors, "Secure": official, "Official": official,
        })
    };
    let (subnets, hosts): (Vec<_>, Vec<_>) =
        info.insecure_registries.iter().partition(|entry| entry.contains('/'));
    let mut indexes: serde_json::Map<String, Value> =
        hosts.into_iter().map(|host| (host.clone(), index(host, &[], false))).collect();
    indexes.insert("docker.io".to_owned(), index("docker.io", &info.mirrors, true));
    indexes.sort_keys();
    json!({
        "AllowNondistributableArtifactsCIDRs": [],
        "AllowNondistributableArtifactsHostnames": [],
        "InsecureRegistryCIDRs": subnets,
        "IndexConfigs": indexes,
        "Mirrors": info.mirrors,
    })
}

fn data(release: Release, info: &SystemInfo) -> Value {
    let swarm = &info.swarm;
    let managers: Vec<Value> = swarm
        .remote_managers
        .iter()
        .map(|(id, addr)| json!({ "NodeID": id, "Addr": addr }))
        .collect();
    let cluster = swarm.cluster.as_deref().map_or(Value::Null, inspect::cluster);
    json!({
        "ID": info.id,
        "Containers": info.containers,
        "ContainersRunning": info.containers_running,
        "ContainersPaused": info.containers_paused,
        "ContainersStopped": info.containers_stopped,
        "Images": info.images,
        "Driver": release.storage_driver(),
        "Plugins": {
            "Volume": ["local"],
            "Network": ["bridge", "host", "ipvlan", "macvlan", "null", "overlay"],
            "Authorization": null,
            "Log": Vec::from_iter(facts(release).log_drivers.split(' ')),
        },
        "Debug": false,
        "LoggingDriver": "json-file",
        "CgroupDriver": "cgroupfs",
        "CgroupVersion": "1",
        "KernelVersion": info.kernel_version,
        "OperatingSystem": info.operating_system,
        "OSType": "linux",
        "IndexServerAddress": "https://index.docker.io/v1/",
        "Architecture": "x86_64",
        "RegistryConfig": registries(info),
        "NCPU": info.cpus,
        "MemTotal": info.memory_bytes,
        "GenericResources": crate::format::inspect::generic_resources(&info.generic_resources),
        "DockerRootDir": "/var/lib/docker",
        "Name": info.name,
        "Labels": info.labels,
        "ExperimentalBuild": false,
        "ServerVersion": info.server_version,
        "DefaultRuntime": "runc",
        "Swarm": inspect::Obj::new()
            .put("NodeID", swarm.node_id.clone())
            .put("NodeAddr", swarm.node_addr.clone())
            .put("LocalNodeState", swarm.local_node_state.as_str())
            .put("ControlAvailable", swarm.control_available)
            .put("Error", swarm.error.clone())
            .put("RemoteManagers", if managers.is_empty() { Value::Null } else { managers.into() })
            .opt("Nodes", swarm.nodes)
            .opt("Managers", swarm.managers)
            .opt("Cluster", cluster)
            .done(),
        "LiveRestoreEnabled": false,
        "InitBinary": "docker-init",
        "SecurityOptions": [format!("name=seccomp,profile={}", facts(release).seccomp)],
        "Warnings": null,
    })
}
