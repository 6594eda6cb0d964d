//! What one engine knows, as the Engine API's JSON: containers, images, networks, volumes.

use super::inspect::{self, Obj, labels};
use super::units;
use api::{
    ContainerInspect, ContainerStatusWord as Word, EndpointSettings, HealthConfig, ImageInspect,
    NetworkResource, NetworkService, NetworkTask, PortBinding, Protocol, VolumeResource,
};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

const NEVER: &str = "0001-01-01T00:00:00Z";

fn list(words: &[String]) -> Value {
    if words.is_empty() { Value::Null } else { words.to_vec().into() }
}

fn health_check(check: &HealthConfig) -> Value {
    Obj::new()
        .opt("Test", check.test.clone())
        .opt("Interval", check.interval_ns)
        .opt("Timeout", check.timeout_ns)
        .opt("StartPeriod", check.start_period_ns)
        .opt("StartInterval", check.start_interval_ns)
        .opt("Retries", check.retries)
        .done()
}

fn endpoint(endpoint: &EndpointSettings) -> Value {
    json!({
        "IPAMConfig": if endpoint.fixed_ip.is_empty() {
            Value::Null
        } else {
            json!({ "IPv4Address": endpoint.fixed_ip })
        },
        "Links": list(&endpoint.links),
        "Aliases": list(&endpoint.aliases),
        "NetworkID": endpoint.network_id,
        "EndpointID": endpoint.endpoint_id,
        "Gateway": endpoint.gateway,
        "IPAddress": endpoint.ip_address,
        "IPPrefixLen": endpoint.ip_prefix_len,
        "IPv6Gateway": "",
        "GlobalIPv6Address": "",
        "GlobalIPv6PrefixLen": 0,
        "MacAddress": endpoint.mac_address,
        "DriverOpts": null,
    })
}

fn state(container: &ContainerInspect) -> Value {
    let state = &container.summary.state;
    let at = |at: Option<api::Timestamp>| at.map_or(NEVER.to_owned(), units::rfc3339);
    let is = |word: Word| state.status == word;
    let mut obj = Obj::new()
        .put("Status", state.status.as_str())
        .put("Running", is(Word::Running) || is(Word::Paused))
        .put("Paused", is(Word::Paused))
        .put("Restarting", is(Word::Restarting))
        .put("OOMKilled", state.oom_killed)
        .put("Dead", is(Word::Dead))
        .put("Pid", state.pid)
        .put("ExitCode", state.exit_code)
        .put("Error", state.error.clone())
        .put("StartedAt", at(state.started_at))
        .put("FinishedAt", at(state.finished_at));
    if let Some(health) = &state.health {
        let log: Vec<Value> = health
            .log
            .iter()
            .map(|(start, end, code, output)| {
                json!({ "Start": units::rfc3339(*start), "End": units::rfc3339(*end),
                        "ExitCode": code, "Output": output })
            })
            .collect();
        obj = obj.put(
            "Health",
            json!({ "Status": health.status, "FailingStreak": health.failing_streak,
                    "Log": log }),
        );
    }
    obj.done()
}

fn bindings(bound: &[PortBinding]) -> Value {
    bound.iter().map(|b| json!({ "HostIp": b.host_ip, "HostPort": b.host_port })).collect()
}

/// Go sorts the keys of a map as texts: 443/tcp comes before 80/tcp.
fn by_port(all: &mut dyn Iterator<Item = ((u16, Protocol), Value)>) -> Value {
    let named = all.map(|((port, p), value)| (format!("{port}/{}", p.as_str()), value));
    let sorted: BTreeMap<String, Value> = named.collect();
    Value::Object(sorted.into_iter().collect())
}

/// Places in `/proc` and `/sys` that containers without privileges do not see.
#[rustfmt::skip]
const MASKED: &[&str] = &[
    "/proc/asound", "/proc/acpi", "/proc/kcore", "/proc/keys", "/proc/latency_stats",
    "/proc/timer_list", "/proc/timer_stats", "/proc/sched_debug", "/proc/scsi", "/sys/firmware",
];

/// Places that such containers cannot write.
const READ_ONLY: &[&str] =
    &["/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger"];

/// An image's configuration, which the daemon sends as the text of a JSON object.
fn image_config(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_else(|_| json!({}))
}

/// Made for a task: SwarmKit leaves out what the client gives as empty lists.
fn is_task(container: &ContainerInspect) -> bool {
    container.config.labels.contains_key("com.docker.swarm.task.id")
}

fn device([host, inside, may]: &[String; 3]) -> Value {
    json!({ "PathOnHost": host, "PathInContainer": inside, "CgroupPermissions": may })
}

/// The links on the default bridge, as `/OTHER:/OWN/ALIAS`. Others stand only in their endpoint.
fn legacy_links(container: &ContainerInspect) -> Vec<String> {
    let host = &container.config.host;
    if !matches!(host.network_mode.as_str(), "default" | "bridge") {
        return Vec::new();
    }
    let own = container.summary.names.first().map_or("", String::as_str);
    let pairs = host.links.iter().map(|link| link.split_once(':').unwrap_or((link, link)));
    pairs.map(|(other, alias)| format!("/{other}:/{own}/{alias}")).collect()
}

fn host_config(container: &ContainerInspect) -> Value {
    let host = &container.config.host;
    let task = is_task(container);
    let given = |words: &[String]| if task { list(words) } else { words.to_vec().into() };
    let none = || if task { Value::Null } else { json!([]) };
    let mut security = host.security_opt.clone();
    security.extend(host.privileged.then(|| "label=disable".to_owned()));
    let devices: Vec<Value> = host.devices.iter().map(device).collect();
    let mut obj = Obj::new()
        .put("Binds", list(&host.binds))
        .put("ContainerIDFile", "")
        .put(
            "LogConfig",
            json!({
            "Type": if host.log_driver.is_empty() { "json-file" } else { &host.log_driver },
            "Config": labels(&host.log_options) }),
        )
        .put("NetworkMode", host.network_mode.clone())
        .put(
            "PortBindings",
            by_port(&mut host.port_bindings.iter().map(|(port, bound)| (*port, bindings(bound)))),
        )
        .put(
            "RestartPolicy",
            json!({ "Name": host.restart_policy, "MaximumRetryCount": host.restart_max_retries }),
        )
        .put("AutoRemove", host.auto_remove)
        .put("VolumeDriver", host.volume_driver.clone())
        .put("VolumesFrom", list(&host.volumes_from))
        .put("CapAdd", list(&host.cap_add))
        .put("CapDrop", list(&host.cap_drop))
        .put("CgroupnsMode", "host")
        .put("Dns", given(&host.dns))
        .put("DnsOptions", given(&host.dns_options))
        .put("DnsSearch", given(&host.dns_search))
        .put("ExtraHosts", list(&host.extra_hosts))
        .put("GroupAdd", list(&host.group_add))
        .put("IpcMode", if host.ipc_mode.is_empty() { "private" } else { &host.ipc_mode })
        .put("Cgroup", "")
        .put("Links", list(&legacy_links(container)))
        .put("OomScoreAdj", host.oom_score_adj)
        .put("PidMode", host.pid_mode.clone())
        .put("Privileged", host.privileged)
        .put("PublishAllPorts", host.publish_all_ports)
        .put("ReadonlyRootfs", host.read_only)
        .put("SecurityOpt", list(&security));
    if !host.tmpfs.is_empty() {
        obj = obj.put("Tmpfs", labels(&host.tmpfs));
    }
    obj = obj
        .put("UTSMode", host.uts_mode.clone())
        .put("UsernsMode", "")
        .put("ShmSize", if host.shm_bytes > 0 { host.shm_bytes } else { 64 << 20 });
    if !host.sysctls.is_empty() {
        obj = obj.put("Sysctls", labels(&host.sysctls));
    }
    let runtime = if host.runtime.is_empty() { "runc" } else { &host.runtime };
    obj = obj
        .put("Runtime", runtime.to_owned())
        .put("ConsoleSize", [0, 0])
        .put("Isolation", if task { "default" } else { "" })
        .put("CpuShares", host.cpu_shares)
        .put("Memory", host.memory_bytes)
        .put("NanoCpus", host.nano_cpus)
        .put("CgroupParent", "")
        .put("BlkioWeight", host.blkio_weight)
        .put("BlkioWeightDevice", none())
        .put("BlkioDeviceReadBps", Value::Null)
        .put("BlkioDeviceWriteBps", Value::Null)
        .put("BlkioDeviceReadIOps", Value::Null)
        .put("BlkioDeviceWriteIOps", Value::Null)
        .put("CpuPeriod", host.cpu_period_us)
        .put("CpuQuota", host.cpu_quota_us)
        .put("CpuRealtimePeriod", 0)
        .put("CpuRealtimeRuntime", 0)
        .put("CpusetCpus", host.cpuset_cpus.clone())
        .put("CpusetMems", host.cpuset_mems.clone())
        .put("Devices", if devices.is_empty() { none() } else { devices.into() })
        .put("DeviceCgroupRules", Value::Null)
        .put("DeviceRequests", Value::Null)
        .put("KernelMemory", host.kernel_memory_bytes)
        .put("KernelMemoryTCP", 0)
        .put("MemoryReservation", host.memory_reservation_bytes)
        .put("MemorySwap", host.memory_swap_bytes)
        .put("MemorySwappiness", Value::Null)
        .put("OomKillDisable", host.oom_kill_disable)
        .put("PidsLimit", (host.pids_limit != 0).then_some(host.pids_limit.max(0)))
        .put(
            "Ulimits",
            if task || !host.ulimits.is_empty() {
                inspect::ulimits(&host.ulimits).into()
            } else {
                Value::Null
            },
        )
        .put("CpuCount", 0)
        .put("CpuPercent", 0)
        .put("IOMaximumIOps", 0)
        .put("IOMaximumBandwidth", 0);
    // The client sends `-v PATH` in the image's way of saying it, `Config.Volumes`.
    let is_listed = |mount: &&api::Mount| {
        task || mount.kind == api::MountKind::Tmpfs || !mount.source.is_empty()
    };
    let mounts: Vec<Value> = host.mounts.iter().filter(is_listed).map(inspect::mount).collect();
    obj = obj.opt("Mounts", mounts);
    obj = if host.privileged {
        obj.put("MaskedPaths", Value::Null).put("ReadonlyPaths", Value::Null)
    } else {
        obj.put("MaskedPaths", MASKED).put("ReadonlyPaths", READ_ONLY)
    };
    if let Some(init) = host.init {
        obj = obj.put("Init", init);
    }
    obj.done()
}

fn config(container: &ContainerInspect) -> Value {
    let config = &container.config;
    let mut obj = Obj::new()
        .put("Hostname", config.hostname.clone())
        .put("Domainname", config.domainname.clone())
        .put("User", config.user.clone())
        .put("AttachStdin", config.attach_stdin)
        .put("AttachStdout", config.attach_stdout)
        .put("AttachStderr", config.attach_stderr);
    if !config.exposed_ports.is_empty() {
        let mut ports = config.exposed_ports.iter().map(|port| (*port, json!({})));
        obj = obj.put("ExposedPorts", by_port(&mut ports));
    }
    obj = obj
        .put("Tty", config.tty)
        .put("OpenStdin", config.open_stdin)
        .put("StdinOnce", config.attach_stdin)
        .put("Env", config.env.clone())
        .put("Cmd", list(&config.cmd));
    if let Some(check) = &config.healthcheck {
        obj = obj.put("Healthcheck", health_check(check));
    }
    let anonymous =
        container.mount_points.iter().filter(|mount| api::is_anonymous_volume(&mount.name));
    let volumes: Vec<String> = anonymous.map(|mount| mount.destination.clone()).collect();
    obj = obj
        .put("Image", config.image.clone())
        .put("Volumes", places(&volumes))
        .put("WorkingDir", config.working_dir.clone())
        .put("Entrypoint", config.entrypoint.as_deref().map_or(Value::Null, list))
        .put("OnBuild", Value::Null)
        .put("Labels", labels(&config.labels))
        .opt("StopSignal", config.stop_signal.clone());
    if let Some(seconds) = config.stop_timeout_s {
        obj = obj.put("StopTimeout", seconds);
    }
    obj.done()
}

/// `{"/data": {}}`, as volumes of an image are written down.
fn places(all: &[String]) -> Value {
    if all.is_empty() {
        return Value::Null;
    }
    Value::Object(all.iter().map(|place| (place.clone(), json!({}))).collect())
}

/// Where overlay2 keeps things. Its folders are named by what is in them here; the real ones are
/// drawn.
fn graph(own: &str, below: &[String], fresh: bool) -> Value {
    let place = |id: &str, part: &str| format!("/var/lib/docker/overlay2/{id}/{part}");
    let first = fresh.then(|| place(&format!("{own}-init"), "diff"));
    let lower: Vec<String> =
        first.into_iter().chain(below.iter().map(|l| place(l, "diff"))).collect();
    let mut data = Obj::new();
    if !lower.is_empty() {
        data = data.put("LowerDir", lower.join(":"));
    }
    let data = data
        .put("MergedDir", place(own, "merged"))
        .put("UpperDir", place(own, "diff"))
        .put("WorkDir", place(own, "work"));
    json!({ "Data": data.done(), "Name": "overlay2" })
}

fn mounts(container: &ContainerInspect) -> Vec<Value> {
    container
        .mount_points
        .iter()
        .map(|m| {
            Obj::new()
                .put("Type", m.kind.clone())
                .opt("Name", m.name.clone())
                .put("Source", m.source.clone())
                .put("Destination", m.destination.clone())
                .opt("Driver", m.driver.clone())
                .put("Mode", m.mode.clone())
                .put("RW", m.rw)
                .put("Propagation", m.propagation.clone())
                .done()
        })
        .collect()
}

/// A container.
pub(crate) fn container(container: &ContainerInspect, size: bool) -> Value {
    let summary = &container.summary;
    let ports = by_port(&mut summary.ports.iter().map(|port| {
        let bound: Vec<Value> = port
            .bindings
            .iter()
            .map(|(ip, port)| json!({ "HostIp": ip, "HostPort": port.to_string() }))
            .collect();
        let bound = if bound.is_empty() { Value::Null } else { bound.into() };
        ((port.private_port, port.protocol), bound)
    }));
    let networks: Map<String, Value> =
        container.networks.iter().map(|(name, e)| (name.clone(), endpoint(e))).collect();
    let first = container.networks.get("bridge").cloned().unwrap_or_default();
    let mounts = mounts(container);
    let sandbox = match container.sandbox_id.get(..12) {
        Some(short) => format!("/var/run/docker/netns/{short}"),
        None => String::new(),
    };
    let name = summary.names.first().cloned().unwrap_or_default();
    let id = summary.id.to_string();
    let layers: Vec<String> = container.layers.iter().rev().map(ToString::to_string).collect();
    let mut obj = Obj::new()
        .put("Id", id.clone())
        .put("Created", units::rfc3339(summary.created))
        .put("Path", container.path.clone())
        .put("Args", container.args.clone())
        .put("State", state(container))
        .put("Image", format!("sha256:{}", summary.image_id))
        .put("ResolvConfPath", format!("/var/lib/docker/containers/{id}/resolv.conf"))
        .put("HostnamePath", format!("/var/lib/docker/containers/{id}/hostname"))
        .put("HostsPath", format!("/var/lib/docker/containers/{id}/hosts"))
        .put("LogPath", format!("/var/lib/docker/containers/{id}/{id}-json.log"))
        .put("Name", format!("/{name}"))
        .put("RestartCount", container.restart_count)
        .put("Driver", "overlay2")
        .put("Platform", "linux")
        .put("MountLabel", "")
        .put("ProcessLabel", "")
        .put("AppArmorProfile", "")
        .put("ExecIDs", Value::Null)
        .put("HostConfig", host_config(container))
        .put("GraphDriver", graph(&id, &layers, true));
    if size {
        obj = obj.put("SizeRw", summary.size_rw).put("SizeRootFs", summary.size_root);
    }
    obj.put("Mounts", mounts)
        .put("Config", config(container))
        .put(
            "NetworkSettings",
            json!({
                "Bridge": "",
                "SandboxID": container.sandbox_id,
                "HairpinMode": false,
                "LinkLocalIPv6Address": "",
                "LinkLocalIPv6PrefixLen": 0,
                "Ports": ports,
                "SandboxKey": sandbox,
                "SecondaryIPAddresses": null,
                "SecondaryIPv6Addresses": null,
                "EndpointID": first.endpoint_id,
                "Gateway": first.gateway,
                "GlobalIPv6Address": "",
                "GlobalIPv6PrefixLen": 0,
                "IPAddress": first.ip_address,
                "IPPrefixLen": first.ip_prefix_len,
                "IPv6Gateway": "",
                "MacAddress": first.mac_address,
                "Networks": networks,
            }),
        )
        .done()
}

/// An image.
pub(crate) fn image(image: &ImageInspect) -> Value {
    let summary = &image.summary;
    let digests: Vec<String> =
        summary.repo_digests.iter().map(|(name, d)| format!("{name}@sha256:{d}")).collect();
    let created = match summary.created_before_s {
        0 => units::rfc3339(summary.created),
        _ => units::rfc3339_s(crate::image::ls::built_s(summary)),
    };
    let layers: Vec<String> = image.layers.iter().map(|l| format!("sha256:{l}")).collect();
    let mut folders: Vec<String> = image.layers.iter().rev().map(ToString::to_string).collect();
    let top: String = folders.drain(..folders.len().min(1)).collect();
    let tagged = image.tagged.map_or(NEVER.to_owned(), units::rfc3339);
    Obj::new()
        .put("Id", format!("sha256:{}", summary.id))
        .put("RepoTags", summary.repo_tags.clone())
        .put("RepoDigests", digests)
        .put("Parent", image.parent.map(|id| format!("sha256:{id}")).unwrap_or_default())
        .put("Comment", image.comment.clone())
        .put("Created", created)
        .put("Container", image.container.map(|id| id.to_string()).unwrap_or_default())
        .put("ContainerConfig", image_config(&image.container_config))
        .put("DockerVersion", image.docker_version.clone())
        .put("Author", image.author.clone())
        .put("Config", image_config(&image.config))
        .put("Architecture", "amd64")
        .put("Os", "linux")
        .put("Size", summary.size)
        .put("VirtualSize", summary.size)
        .put("GraphDriver", graph(&top, &folders, false))
        .put("RootFS", json!({ "Type": "layers", "Layers": layers }))
        .put("Metadata", json!({ "LastTagTime": tagged }))
        .done()
}

/// A network, of the engine or the swarm.
pub(crate) fn network(network: &NetworkResource) -> Value {
    let ranges: Vec<Value> = network
        .ipam
        .iter()
        .map(|range| {
            Obj::new()
                .opt("Subnet", range.subnet.clone())
                .opt("IPRange", range.range.clone())
                .opt("Gateway", range.gateway.clone())
                .done()
        })
        .collect();
    let containers: Map<String, Value> = network
        .containers
        .iter()
        .map(|(id, (name, endpoint))| {
            let address = match endpoint.ip_address.as_str() {
                "" => String::new(),
                ip => format!("{ip}/{}", endpoint.ip_prefix_len),
            };
            let value = json!({ "Name": name, "EndpointID": endpoint.endpoint_id,
                "MacAddress": endpoint.mac_address, "IPv4Address": address,
                "IPv6Address": "" });
            (id.clone(), value)
        })
        .collect();
    let swarm = network.scope == "swarm";
    // made by the engine itself, not by a client that gives an empty map
    let is_own = matches!(network.name.as_str(), "bridge" | "host" | "none" | "docker_gwbridge");
    let nothing_here = swarm && containers.is_empty() && network.peers.is_empty();
    let peers: Vec<Value> =
        network.peers.iter().map(|(name, ip)| json!({ "Name": name, "IP": ip })).collect();
    let services: Map<String, Value> = network
        .services
        .iter()
        .map(|(name, service)| (name.clone(), network_service(service)))
        .collect();
    let driver = if network.ipam_driver.is_empty() { "default" } else { &network.ipam_driver };
    let null_or = |map: &api::Labels| {
        if map.is_empty() && nothing_here { Value::Null } else { labels(map) }
    };
    Obj::new()
        .put("Name", network.name.clone())
        .put("Id", network.id.clone())
        .put("Created", units::rfc3339(network.created))
        .put("Scope", network.scope.clone())
        .put("Driver", network.driver.clone())
        .put("EnableIPv6", network.enable_ipv6)
        .put(
            "IPAM",
            json!({ "Driver": driver,
            "Options": if swarm || is_own { Value::Null } else { json!({}) },
            "Config": ranges }),
        )
        .put("Internal", network.internal)
        .put("Attachable", network.attachable)
        .put("Ingress", network.ingress)
        .put("ConfigFrom", json!({ "Network": "" }))
        .put("ConfigOnly", false)
        .put("Containers", if nothing_here { Value::Null } else { containers.into() })
        .put("Options", null_or(&network.options))
        .put("Labels", null_or(&network.labels))
        .opt("Peers", peers)
        .opt("Services", if services.is_empty() { Value::Null } else { services.into() })
        .done()
}

fn network_service(service: &NetworkService) -> Value {
    let task = |task: &NetworkTask| {
        json!({ "Name": task.name, "EndpointID": task.endpoint_id, "EndpointIP": task.endpoint_ip,
            "Info": { "Host IP": task.host_ip } })
    };
    let tasks: Vec<Value> = service.tasks.iter().map(task).collect();
    let vip = if service.vip.is_empty() { "<nil>" } else { &service.vip };
    json!({ "VIP": vip, "Ports": service.ports, "LocalLBIndex": service.local_lb_index,
        "Tasks": tasks })
}

/// A volume.
pub(crate) fn volume(volume: &VolumeResource) -> Value {
    let given = |map: &api::Labels| match volume.for_container && map.is_empty() {
        true => Value::Null,
        false => labels(map),
    };
    json!({
        "CreatedAt": units::rfc3339_s(units::unix_s(volume.created)),
        "Driver": volume.driver,
        "Labels": given(&volume.labels),
        "Mountpoint": volume.mountpoint,
        "Name": volume.name,
        "Options": given(&volume.options),
        "Scope": "local",
    })
}
