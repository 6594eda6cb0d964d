//! What the daemon words otherwise in 20.10 and in 29, side by side.
//!
//! A rule raises its error in the words of 20.10. Where 29 only says the same in other words, a row
//! of [`REWORDED`] has both, and [`reworded`] is asked as the answer leaves the engine. Where 29
//! tells other facts, a function has both sentences.

use api::{ApiError, ContainerId, ContainerStatusWord, HostConfig, Release};

/// Whole messages of 20.10, and those of 29. Each `{}` stands for any text, which goes to the `{}`
/// at the same place in the order. The first row that fits counts.
#[rustfmt::skip]
const REWORDED: &[(&str, &str)] = &[
    // Containers.
    ("Container {} is not running", "container {} is not running"),
    ("Multiple IDs found {}", "multiple IDs found {}"),
    ("No command specified", "no command specified"),
    ("Invalid signal: {}", "invalid signal: {}"),
    ("The linux daemon does not support {}", "the linux daemon does not support {}"),
    ("Range of CPUs is {}", "range of CPUs is {}"),
    ("Invalid IPC mode: {}", "invalid IPC mode: {}"),
    ("Unknown runtime specified {}", "unknown or invalid runtime name: {}"),
    (
        "invalid restart policy '{}'",
        "invalid restart policy: unknown policy '{}'; use one of 'no', 'always', 'on-failure', or \
         'unless-stopped'",
    ),
    (
        "maximum retry count cannot be used with {}",
        "invalid restart policy: maximum retry count can only be used with 'on-failure'",
    ),
    (
        "failed to create shim task: {}: unknown: Are you {}",
        "failed to create task for container: failed to create shim task: {}: Are you {}",
    ),
    (
        "failed to create shim task: {}: unknown",
        "failed to create task for container: failed to create shim task: {}",
    ),
    (
        "failed to initialize logging driver: {}",
        "failed to create task for container: failed to initialize logging driver: {}",
    ),
    ("OCI runtime exec failed: {}: unknown", "OCI runtime exec failed: {}"),
    ("invalid tmpfs option [\"{}\"{}", "invalid tmpfs option \"{}\""),
    // Filters.
    ("Invalid filter '{}", "invalid filter '{}"),
    ("no such container {}", "No such container: {}"),
    // Networks.
    ("Invalid network mode: {}", "invalid network mode: {}"),
    ("network with name  already exists", "invalid name: name is empty"),
    ("Pool overlaps with {}", "invalid pool request: Pool overlaps with {}"),
    (
        "could not find an available, non-overlapping IPv4 {}",
        "all predefined address pools have been fully subnetted",
    ),
    (
        "container cannot be disconnected from host network {}",
        "cannot connect container to host network - container must be created in host network mode",
    ),
    ("cannot join own network", "cannot join own network namespace"),
    (
        "user specified IP address is supported on user defined networks only",
        "invalid endpoint settings:\n\
         * user specified IP address is supported on user defined networks only\n\
         * user specified IP address is supported only when connecting to networks with user \
         configured subnets",
    ),
    ("user specified IP {}", "invalid endpoint settings:\nuser specified IP {}"),
    ("network-scoped alias is {}", "invalid endpoint settings:\nnetwork-scoped alias is {}"),
    (
        "Invalid address {}: It does not belong {}",
        "invalid endpoint settings:\nno configured subnet or ip-range contain the IP address {}",
    ),
    // Images and registries.
    ("Error processing tar file(exit status 1): {}", "{}"),
    ("Limit {} is outside {}", "limit {} is outside {}"),
    ("Get {}: x509: {}", "Get {}: tls: failed to verify certificate: x509: {}"),
];

/// The texts that stand for each `{}`, if the message has this form.
fn holes<'a>(form: &str, message: &'a str) -> Option<Vec<&'a str>> {
    let mut fixed = form.split("{}").peekable();
    let mut rest = message.strip_prefix(fixed.next()?)?;
    let mut found = Vec::new();
    while let Some(next) = fixed.next() {
        let (hole, after) = match fixed.peek() {
            Some(_) => rest.split_once(next)?,
            None => (rest.strip_suffix(next)?, ""),
        };
        found.push(hole);
        rest = after;
    }
    rest.is_empty().then_some(found)
}

/// A message of 20.10 as a release says it.
pub(super) fn message(release: Release, old: String) -> String {
    let new = release.pick(&[][..], REWORDED).iter().find_map(|(form, new)| {
        let holes = holes(form, &old)?;
        let mut fixed = new.split("{}");
        let first = fixed.next()?.to_owned();
        Some(holes.into_iter().zip(fixed).fold(first, |text, (hole, next)| text + hole + next))
    });
    new.unwrap_or(old)
}

/// Like [`message`], for an error.
pub(super) fn reworded(release: Release, error: ApiError) -> ApiError {
    ApiError::new(error.status, message(release, error.message))
}

/// An error behind the words that say what failed.
pub(super) fn within(release: Release, what: &str, error: ApiError) -> ApiError {
    ApiError::new(error.status, format!("{what}: {}", message(release, error.message)))
}

pub(super) fn cannot_kill(release: Release, name: &str, error: ApiError) -> ApiError {
    let cannot = release.pick("Cannot", "cannot");
    within(release, &format!("{cannot} kill container: {name}"), error)
}

/// Why a container that has not ended stays.
pub(super) fn cannot_remove(
    release: Release,
    name: &str,
    id: ContainerId,
    status: ContainerStatusWord,
) -> String {
    let (word, paused) = (status.as_str(), status == ContainerStatusWord::Paused);
    let (procedure, why) = if paused {
        ("Unpause and then stop", " and must be unpaused first")
    } else {
        ("Stop", ": stop the container before removing or force remove")
    };
    release.pick(
        format!(
            "You cannot remove a {word} container {id}. {procedure} the container before \
             attempting removal or force remove"
        ),
        format!("cannot remove container {name:?}: container is {word}{why}"),
    )
}

/// Why a starting container does not get its networks or its ports.
pub(super) fn no_networking(release: Release, error: ApiError) -> ApiError {
    release.pick(error.clone(), within(release, "failed to set up container networking", error))
}

/// Why the container whose network is to be shared is not found.
pub(super) fn no_network_owner(release: Release, error: ApiError) -> ApiError {
    release.pick(error.clone(), within(release, "joining network namespace of container", error))
}

/// Why the network of a container that does not run cannot be shared.
pub(super) fn no_network_to_join(release: Release, owner: &super::Container) -> String {
    let (name, word) = (&owner.name, owner.state.status.as_str());
    release.pick(
        format!("cannot join network of a non running container: {}", owner.id),
        format!(
            "cannot join network namespace of a non running container: container {name} is {word}"
        ),
    )
}

/// The kernel refuses a port of the machine. `inside` is where the port was to lead.
pub(super) fn cannot_bind(
    release: Release,
    [outside, inside]: [&str; 2],
    protocol: api::Protocol,
    why: &str,
) -> String {
    let word = protocol.as_str();
    release.pick(
        format!("Error starting userland proxy: listen {word}4 {outside}: bind: {why}"),
        format!("failed to bind host port for {outside}:{inside}/{word}: {why}"),
    )
}

/// Why a network with containers stays.
pub(super) fn network_in_use(release: Release, network: &api::NetworkResource) -> String {
    let (name, id) = (&network.name, &network.id);
    let one = |(name, endpoint): &(String, api::EndpointSettings)| {
        format!("name:{name:?} id:{:?}", endpoint.endpoint_id.get(..12).unwrap_or_default())
    };
    let endpoints: Vec<String> = network.containers.values().map(one).collect();
    let why = release.pick(
        format!("id {id} has active endpoints"),
        format!("has active endpoints ({})", endpoints.join(", ")),
    );
    format!("error while removing network: network {name} {why}")
}

/// A value that the filters `status`, `health` or `exited` of `docker ps` do not know.
pub(super) fn odd_filter(release: Release, key: &str, value: &str) -> String {
    let one_of = |what, all| format!("invalid value for {what} ({value}): must be one of {all}");
    let (old, why) = match key {
        "status" => (
            format!("Invalid filter '{key}={value}'"),
            one_of("state", "created, running, paused, restarting, removing, exited, dead"),
        ),
        "health" => (
            format!("Unrecognised filter value for health: {value}"),
            one_of("health", "none, starting, healthy, unhealthy"),
        ),
        _ => {
            let why = format!("strconv.Atoi: parsing \"{value}\": invalid syntax");
            (why.clone(), why)
        }
    };
    release.pick(old, format!("invalid filter '{key}={value}': {why}"))
}

/// The result of a probe that took too long. 29 adds what the probe has printed.
pub(super) fn probe_timeout(release: Release, timeout: &str, output: &[u8]) -> String {
    let output = release.pick("".into(), String::from_utf8_lossy(output));
    let colon = if output.is_empty() { "" } else { ": " };
    format!("Health check exceeded timeout ({timeout}){colon}{output}")
}

/// How the daemon introduces itself to a registry.
pub(super) fn user_agent(release: Release) -> String {
    let built = release.pick("go1.19.8 git-commit/5d6db84", "go1.25.3 git-commit/89c5e8f");
    format!("docker/{} go/{built} os/linux arch/amd64", release.engine())
}

/// The complaint about a web page that came in place of a registry's error.
pub(super) fn no_registry(release: Release, status: u16, page: &str) -> String {
    let why = match page.trim_start().chars().next() {
        Some(first) => format!("invalid character '{first}' looking for beginning of value"),
        None => "unexpected end of JSON input".to_owned(),
    };
    release.pick(
        format!("error parsing HTTP {status} response body: {why}: {page:?}"),
        format!("unknown: {}", page.trim_end()),
    )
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_is_reworded_only_if_all_of_it_fits() {
        let said = |release, old: &str| message(release, old.to_owned());
        let stopped = "Container 12 is not running";
        assert_eq!(said(Release::V29, stopped), "container 12 is not running");
        assert_eq!(said(Release::V20_10, stopped), stopped);
        for other in ["Container 12 is not running yet", "No command specified at all", ""] {
            assert_eq!(said(Release::V29, other), other);
        }
    }

    #[test]
    fn no_row_asks_for_more_than_the_old_message_has() {
        for (old, new) in REWORDED {
            assert!(new.matches("{}").count() <= old.matches("{}").count(), "{new}");
        }
    }
}
