//! What the daemon words otherwise in 20.10 and in 29, side by side. Its errors are worded in
//! [`api::ErrorKind`]; here are the words that stand before some of them, and its other texts.

use api::{ApiError, HostConfig, Release};

pub(super) fn cannot_kill(release: Release, name: &str, error: ApiError) -> ApiError {
    error.within(&format!("{} kill container: {name}", release.pick("Cannot", "cannot")))
}

pub(super) fn already_paused(release: Release, id: api::ContainerId) -> String {
    let noun = if release >= Release::V29_7 { "container" } else { "Container" };
    format!("{noun} {id} is already paused")
}

/// Why a starting container does not get its networks or its ports.
pub(super) fn no_networking(release: Release, error: ApiError) -> ApiError {
    release.pick(error.clone(), error.within("failed to set up container networking"))
}

/// Why the container whose network is to be shared is not found.
pub(super) fn no_network_owner(release: Release, error: ApiError) -> ApiError {
    release.pick(error.clone(), error.within("joining network namespace of container"))
}

pub(super) fn stays_on_host(release: Release) -> &'static str {
    release.pick(
        "container cannot be disconnected from host network or connected to host network",
        "cannot disconnect container from host network - container was created in host network \
         mode",
    )
}

/// The result of a probe that took too long. 29 adds what the probe has printed.
pub(super) fn probe_timeout(release: Release, timeout: &str, output: &[u8]) -> String {
    let output = release.pick("".into(), String::from_utf8_lossy(output));
    let colon = if output.is_empty() { "" } else { ": " };
    format!("Health check exceeded timeout ({timeout}){colon}{output}")
}

/// The warning about `--link` on the default network.
pub(super) fn old_links(release: Release, host: &HostConfig) -> Option<String> {
    let is_default = matches!(host.network_mode.as_str(), "" | "default" | "bridge");
    (release >= Release::V29_7 && is_default && !host.links.is_empty()).then(|| {
        "Links on the default bridge network are deprecated and will be removed in a future \
         release. Use a custom network instead."
            .to_owned()
    })
}

/// How the daemon introduces itself to a registry.
pub(super) fn user_agent(release: Release) -> String {
    let built = match release {
        Release::V20_10 => "go1.19.8 git-commit/5d6db84",
        Release::V29 => "go1.25.3 git-commit/89c5e8f",
        Release::V29_7 => "go1.26.5 git-commit/6a43e3d",
    };
    format!("docker/{} go/{built} os/linux arch/amd64", release.engine())
}

/// The lines with which each container's `/etc/hosts` begins.
pub(super) fn hosts(release: Release) -> String {
    let zero = release.pick("0", "");
    format!(
        "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n\
         fe00::{zero}\tip6-localnet\nff00::{zero}\tip6-mcastprefix\nff02::1\tip6-allnodes\n\
         ff02::2\tip6-allrouters\n"
    )
}

/// A container's `/etc/resolv.conf`. `internal` says that the daemon answers for names.
pub(super) fn resolv_conf(release: Release, asked: &HostConfig, internal: bool) -> String {
    let line = |key: &str, words: &[String]| match words {
        [] => String::new(),
        words => format!("{key} {}\n", words.join(" ")),
    };
    let own = ["192.168.0.1".to_owned()];
    let outer = if asked.dns.is_empty() { &own[..] } else { &asked.dns };
    let servers: String = match internal {
        true => "nameserver 127.0.0.11\n".to_owned(),
        false => outer.iter().map(|server| format!("nameserver {server}\n")).collect(),
    };
    let search = line("search", if asked.dns_search == ["."] { &[] } else { &asked.dns_search });
    // With its own resolver 20.10 drops the options that were asked for.
    let kept = release.pick(!internal, true);
    let mut options = if kept { asked.dns_options.clone() } else { Vec::new() };
    let own_ndots = options.iter().any(|option| option.starts_with("ndots:"));
    options.extend((internal && !own_ndots).then(|| "ndots:0".to_owned()));
    let options = line("options", &options);
    let given = [
        ("nameservers", &asked.dns),
        ("search", &asked.dns_search),
        ("options", &asked.dns_options),
    ];
    let overrides: Vec<&str> =
        given.iter().filter(|(_, words)| !words.is_empty()).map(|(name, _)| *name).collect();
    let mut origin = format!("(legacy)\n# Overrides: [{}]\n", overrides.join(" "));
    if internal {
        let outer = if asked.dns.is_empty() { "host(192.168.0.1)" } else { &outer.join(" ") };
        let ndots = if own_ndots { "override" } else { "internal" };
        origin = format!(
            "(internal resolver)\n# ExtServers: [{outer}]\n# Overrides: [{}]\n\
             # Option ndots from: {ndots}\n",
            overrides.join(" ")
        );
    }
    release.pick(
        format!("{search}{servers}{options}"),
        format!(
            "# Generated by Docker Engine.\n\
             # This file can be edited; Docker Engine will not make further changes once it\n\
             # has been modified.\n\n{servers}{search}{options}\n\
             # Based on host file: '/etc/resolv.conf' {origin}"
        ),
    )
}

/// Why a container in the host's or another container's network gets no second one.
pub(crate) const SHARED_NAMESPACE: &str = "container sharing network namespace with another \
    container or host cannot be connected to any other network";
