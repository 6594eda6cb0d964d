//! From the flags of `run` and `create` to a container's configuration
//! (`cli/command/container/opts.go`, `parse`).

use crate::flags::Parsed;
use crate::message::Message;
use crate::objects::labels_from;
use crate::script::{Cx, Flow, Stop, fail};
use crate::service::{options, parse};
use crate::values;
use crate::wording::{local, swarm::sentence};
use api::{
    Complaint, ContainerConfig, EndpointSettings, HostConfig, Mount, MountKind, PortBinding,
    Protocol, Release,
};
use std::collections::{BTreeMap, BTreeSet};

/// The configuration; errors are the client's own.
pub(crate) fn config(cx: &mut Cx<'_>, parsed: &Parsed, detach: bool) -> Flow<ContainerConfig> {
    let release = cx.release();
    // 29 names the flag whose file is at fault.
    let of_flag = |flag: &str, stop| match stop {
        Stop::Fail { text, .. } if release >= Release::V29 => {
            text.after(&format!("--{flag}: ")).into()
        }
        stop => stop,
    };
    let env = options::environment(cx, parsed, "env").map_err(|stop| of_flag("env-file", stop))?;
    let mut labels = Vec::new();
    for file in parsed.list("label-file") {
        let lines = options::env_file(cx, &file).map_err(|stop| of_flag("label-file", stop))?;
        labels.extend(lines.into_iter().filter(|line| line.contains('=')));
    }
    labels.extend(parsed.list("label"));
    let (bindings, exposed) = ports(parsed).map_err(|why| local::bad_port(release, why))?;
    let mut attach: BTreeSet<String> =
        parsed.list("attach").iter().map(|stream| stream.to_lowercase()).collect();
    if let Some(bad) = attach.iter().find(|s| !matches!(s.as_str(), "stdin" | "stdout" | "stderr"))
    {
        return fail(format!(
            "invalid argument {} for \"-a, --attach\" flag: valid streams are STDIN, STDOUT and \
             STDERR",
            values::quote(bad)
        ));
    }
    if detach && !attach.is_empty() {
        return fail("Conflicting options: -a and -d");
    }
    if attach.is_empty() && !detach {
        attach.extend(["stdout".to_owned(), "stderr".to_owned()]);
        if parsed.bool("interactive") {
            attach.insert("stdin".to_owned());
        }
    }
    options::ok(check_health_flags(parsed))?;
    let (mode, endpoints) = options::ok(networks(release, parsed))?;
    let mut host = host(release, parsed, bindings, mode)?;
    match release {
        Release::V20_10 => warn(cx, &host),
        Release::V29 | Release::V29_7 => spell_out(&cx.env.cwd, parsed, &mut host),
    }
    Ok(ContainerConfig {
        image: parsed.arg(0).to_owned(),
        cmd: parsed.args.get(1..).unwrap_or(&[]).to_vec(),
        entrypoint: parsed.get("entrypoint").map(|word| vec![word.to_owned()]),
        env,
        labels: labels_from(&labels),
        hostname: parsed.str("hostname").to_owned(),
        domainname: parsed.str("domainname").to_owned(),
        working_dir: parsed.str("workdir").to_owned(),
        user: parsed.str("user").to_owned(),
        tty: parsed.bool("tty"),
        open_stdin: parsed.bool("interactive"),
        attach_stdin: attach.contains("stdin"),
        attach_stdout: attach.contains("stdout"),
        attach_stderr: attach.contains("stderr"),
        stop_signal: parsed.str("stop-signal").to_owned(),
        stop_timeout_s: parsed.i64("stop-timeout"),
        healthcheck: options::ok(options::healthcheck(
            parsed,
            None,
            parsed.duration("health-start-interval"),
        ))?,
        exposed_ports: exposed,
        host,
        endpoints,
    })
}

fn check_health_flags(parsed: &Parsed) -> Result<(), String> {
    let values = [
        ("interval", parsed.duration("health-interval")),
        ("timeout", parsed.duration("health-timeout")),
        ("retries", parsed.i64("health-retries")),
        ("start-period", parsed.duration("health-start-period")),
        ("start-interval", parsed.duration("health-start-interval")),
    ];
    match values.iter().find(|(_, value)| value.is_some_and(i64::is_negative)) {
        Some((name, _)) => Err(format!("--health-{name} cannot be negative")),
        None => Ok(()),
    }
}

/// The warnings of 20.10's client.
fn warn(cx: &mut Cx<'_>, host: &HostConfig) {
    if host.oom_kill_disable && host.memory_bytes <= 0 {
        cx.err_line(
            "WARNING: Disabling the OOM killer on containers without setting a '-m/--memory' limit \
             may be dangerous.",
        );
    }
    if let Some(local) = host.dns.iter().find(|server| server.starts_with("127.")) {
        cx.err_line(format!(
            "WARNING: Localhost DNS setting (--dns={local}) may fail in containers."
        ));
    }
}

/// Puts what only 29's client understands into the daemon's terms: paths that begin with a dot,
/// `NAME=ADDRESS`, and the socket. The limit of the kernel's memory is dropped.
fn spell_out(cwd: &str, parsed: &Parsed, host: &mut HostConfig) {
    for bind in host.binds.iter_mut().filter(|bind| bind.starts_with('.')) {
        let (source, rest) = bind.split_once(':').unwrap_or_default();
        *bind = format!("{}:{rest}", compose::absolute(cwd, source));
    }
    for mount in host.mounts.iter_mut().filter(|mount| mount.source.starts_with('.')) {
        mount.source = compose::absolute(cwd, &mount.source);
    }
    for entry in &mut host.extra_hosts {
        *entry = entry.replacen('=', ":", 1);
    }
    if parsed.bool("use-api-socket") {
        let socket = crate::endpoint::LOCAL.trim_start_matches("unix://");
        let (source, target) = (socket.to_owned(), socket.to_owned());
        host.mounts.push(Mount { kind: MountKind::Bind, source, target, ..Mount::default() });
    }
    host.kernel_memory_bytes = 0;
}

type Bindings = BTreeMap<(u16, Protocol), Vec<PortBinding>>;
type Exposed = BTreeSet<(u16, Protocol)>;

fn ports(parsed: &Parsed) -> Result<(Bindings, Exposed), Complaint> {
    let (mut bindings, mut exposed) = (Bindings::new(), Exposed::new());
    for value in parsed.list("publish") {
        for mapping in compose::syntax::port_spec(&value)? {
            let port = (mapping.container, mapping.protocol);
            exposed.insert(port);
            bindings
                .entry(port)
                .or_default()
                .push(PortBinding { host_ip: mapping.ip, host_port: mapping.host });
        }
    }
    for value in parsed.list("expose") {
        if value.contains(':') {
            return Err(format!("invalid port format for --expose: {value}").into());
        }
        let specs = compose::syntax::port_spec(&value)
            .map_err(|_| format!("invalid range format for --expose: {value}"))?;
        exposed.extend(specs.into_iter().map(|m| (m.container, m.protocol)));
    }
    compose::syntax::few_ports(exposed.len())?;
    Ok((bindings, exposed))
}

fn networks(
    release: Release,
    parsed: &Parsed,
) -> Result<(String, BTreeMap<String, EndpointSettings>), String> {
    let mut endpoints = BTreeMap::new();
    let mut mode = "default".to_owned();
    let mut wanted = parsed.list("network");
    // Without `--network`, 20.10 does not look at what is asked of it. 29 asks it of the bridge.
    if wanted.is_empty() && release >= Release::V29 && parsed.any_changed(&["ip", "network-alias"])
    {
        wanted.push("bridge".to_owned());
    }
    for (k, value) in wanted.iter().enumerate() {
        let Ok(network) = parse::network(value) else { continue };
        let own = !is_predefined(&network.target);
        if !own && (!network.aliases.is_empty() || parsed.changed("network-alias")) {
            let why = "network-scoped aliases are only supported for user-defined networks";
            return Err(why.to_owned());
        }
        let shared = network.target.starts_with("container:") || network.target == "host";
        if shared && parsed.changed("link") && release == Release::V20_10 {
            return Err("links are only supported for user-defined networks".to_owned());
        }
        if endpoints.contains_key(&network.target) && release >= Release::V29 {
            return Err(format!("network {:?} is specified multiple times", network.target));
        }
        if k == 0 {
            mode.clone_from(&network.target);
        }
        let mut settings = EndpointSettings { aliases: network.aliases, ..Default::default() };
        if k == 0 {
            settings.aliases.extend(parsed.list("network-alias"));
            parsed.str("ip").clone_into(&mut settings.fixed_ip);
            settings.links = parsed.list("link");
        }
        if wanted.len() > 1 || settings != EndpointSettings::default() {
            endpoints.insert(network.target, settings);
        }
    }
    let own = |target: &String| !is_predefined(target);
    if endpoints.keys().any(own) && !endpoints.keys().all(own) {
        let why = "conflicting options: cannot attach both user-defined and non-user-defined \
                   network-modes";
        return Err(why.to_owned());
    }
    Ok((mode, endpoints))
}

fn is_predefined(network: &str) -> bool {
    matches!(network, "default" | "bridge" | "host" | "none") || network.starts_with("container:")
}

/// The limits that `docker build` takes too.
pub(crate) fn limits(parsed: &Parsed) -> HostConfig {
    let swap = parsed.get("memory-swap").and_then(|text| values::parse_swap(text).ok());
    HostConfig {
        memory_bytes: parsed.bytes("memory").unwrap_or(0),
        memory_swap_bytes: swap.unwrap_or(0),
        cpu_shares: parsed.i64("cpu-shares").unwrap_or(0),
        cpu_period_us: parsed.i64("cpu-period").unwrap_or(0),
        cpu_quota_us: parsed.i64("cpu-quota").unwrap_or(0),
        cpuset_cpus: parsed.str("cpuset-cpus").to_owned(),
        cpuset_mems: parsed.str("cpuset-mems").to_owned(),
        ulimits: parsed.list("ulimit").iter().filter_map(|text| parse::ulimit(text).ok()).collect(),
        ..HostConfig::default()
    }
}

/// `on-failure:3` → (`on-failure`, 3).
pub(crate) fn restart_policy(release: Release, text: &str) -> Result<(String, u32), String> {
    match text.split_once(':') {
        None => Ok((text.to_owned(), 0)),
        Some((name, count)) => match count.parse() {
            Ok(count) => Ok((name.to_owned(), count)),
            Err(_) => Err(local::odd_retries(release, count)),
        },
    }
}

fn host(
    release: Release,
    parsed: &Parsed,
    port_bindings: Bindings,
    network_mode: String,
) -> Flow<HostConfig> {
    let (restart_policy, restart_max_retries) =
        options::ok(restart_policy(release, parsed.get("restart").unwrap_or("no")))?;
    let auto_remove = parsed.bool("rm");
    if auto_remove && !matches!(restart_policy.as_str(), "" | "no") {
        return fail(local::restart_and_rm(release));
    }
    // namespaces are the container's own or the host's; the first also another container's
    for (flag, word) in [("pid", "PID"), ("uts", "UTS"), ("userns", "USER"), ("cgroupns", "CGROUP")]
    {
        let mode = parsed.str(flag);
        let other = flag == "pid" && mode.starts_with("container:");
        let private = flag == "cgroupns" && mode == "private";
        if !matches!(mode, "" | "host") && !other && !private {
            return fail(format!("--{flag}: invalid {word} mode"));
        }
    }
    let mut mounts = Vec::new();
    for value in parsed.list("mount") {
        match parse::mount(release, &value) {
            // Only 29 leaves this to the daemon.
            Ok(mount) if mount.target.is_empty() => {
                return fail(Message::refusal(format!(
                    "invalid mount config for type \"{}\": field Target must not be empty",
                    crate::format::inspect::mount_kind(mount.kind)
                )));
            }
            Ok(mount) => mounts.push(mount),
            // a type that only the daemon refuses
            Err(why) => {
                let kind =
                    why.text.trim_start_matches(parse::BAD_MOUNT_TYPE).trim_start_matches(": ");
                let why = format!("invalid mount config for type {kind}: mount type unknown");
                return fail(Message::refusal(why));
            }
        }
    }
    let (mut binds, mut anonymous) = (Vec::new(), Vec::new());
    let mut seen = BTreeSet::new();
    for volume in parsed.list("volume") {
        if !seen.insert(volume.clone()) {
            continue;
        }
        if release >= Release::V29 {
            compose::stack::volume_spec(&volume)?;
        }
        // a letter and a colon are read as a Windows drive: a:b is one place
        let drive = volume.starts_with(|c: char| c.is_alphabetic())
            && volume.get(1..).is_some_and(|rest| rest.starts_with(':'));
        if volume.get(if drive { 2 } else { 0 }..).is_some_and(|rest| rest.contains(':')) {
            binds.push(volume);
        } else {
            // only a place in the container: a volume without a name
            let volume_driver = parsed.str("volume-driver").to_owned();
            let kind = MountKind::Volume;
            anonymous.push(Mount { kind, target: volume, volume_driver, ..Mount::default() });
        }
    }
    // A volume without a name yields its place to any other mount.
    for volume in anonymous {
        let is_bound = binds.iter().any(|bind| bind.split(':').nth(1) == Some(&volume.target));
        if !is_bound && mounts.iter().all(|mount| mount.target != volume.target) {
            mounts.push(volume);
        }
    }
    let tmpfs = parsed
        .list("tmpfs")
        .iter()
        .map(|word| {
            let (path, options) = word.split_once(':').unwrap_or((word, ""));
            (path.to_owned(), options.to_owned())
        })
        .collect();
    Ok(HostConfig {
        binds,
        mounts,
        port_bindings,
        publish_all_ports: parsed.bool("publish-all"),
        network_mode,
        restart_policy,
        restart_max_retries,
        auto_remove,
        privileged: parsed.bool("privileged"),
        read_only: parsed.bool("read-only"),
        init: parsed.changed("init").then(|| parsed.bool("init")),
        memory_reservation_bytes: parsed.bytes("memory-reservation").unwrap_or(0),
        nano_cpus: parsed.get("cpus").and_then(|v| values::parse_cpus(v).ok()).unwrap_or(0),
        pids_limit: parsed.i64("pids-limit").unwrap_or(0),
        dns: parsed.list("dns"),
        dns_search: parsed.list("dns-search"),
        extra_hosts: parsed.list("add-host"),
        cap_add: parsed.list("cap-add"),
        cap_drop: parsed.list("cap-drop"),
        sysctls: labels_from(&parsed.list("sysctl")),
        links: parsed.list("link"),
        log_driver: parsed.str("log-driver").to_owned(),
        log_options: labels_from(&parsed.list("log-opt")),
        tmpfs,
        shm_bytes: parsed.bytes("shm-size").unwrap_or(0),
        volumes_from: parsed.list("volumes-from"),
        devices: parsed.list("device").iter().map(|word| device(word)).collect(),
        gpus: parsed.changed("gpus"),
        runtime: parsed.str("runtime").to_owned(),
        security_opt: options::ok(security_opt(release, parsed))?,
        blkio_weight: parsed.u64("blkio-weight").unwrap_or(0),
        kernel_memory_bytes: parsed.bytes("kernel-memory").unwrap_or(0),
        oom_kill_disable: parsed.bool("oom-kill-disable"),
        oom_score_adj: parsed.i64("oom-score-adj").unwrap_or(0),
        dns_options: parsed.list("dns-option"),
        group_add: parsed.list("group-add"),
        ipc_mode: parsed.str("ipc").to_owned(),
        pid_mode: parsed.str("pid").to_owned(),
        uts_mode: parsed.str("uts").to_owned(),
        mac_address: parsed.str("mac-address").to_owned(),
        volume_driver: parsed.str("volume-driver").to_owned(),
        ..limits(parsed)
    })
}

/// `/dev/a:/dev/b:rwm`; what is left out is the same and everything.
fn device(word: &str) -> [String; 3] {
    let mut parts = word.splitn(3, ':');
    let host = parts.next().unwrap_or_default();
    let (mut inside, mut may) = (host, "rwm");
    for part in parts {
        if part.starts_with('/') {
            inside = part;
        } else {
            may = part;
        }
    }
    [host, inside, may].map(str::to_owned)
}

/// Options come as `key=value`, but for one (docker `opts.go`, `parseSecurityOpts`).
fn security_opt(release: Release, parsed: &Parsed) -> Result<Vec<String>, String> {
    let options = parsed.list("security-opt");
    let bad = |option: &&String| !option.contains(['=', ':']) && *option != "no-new-privileges";
    match options.iter().find(bad) {
        Some(option) => Err(sentence(release, &format!("Invalid --security-opt: {option:?}"))),
        None => Ok(options),
    }
}
