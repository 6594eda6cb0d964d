//! Which daemon a command asks: `-H`, `--context`, TLS, and the variables that stand for them.
//!
//! Docker: `cli/command/cli.go` (`Initialize`), `opts/hosts.go`.
//!
//! **Left out:** contexts other than `default`, certificates.

use crate::command::{GLOBAL_FLAGS, ROOT_USAGE};
use crate::flags;
use crate::flags::Parsed;
use crate::script::{Cx, Flow, exit, fail};
use crate::values::quote;
use crate::wording::usage;
use api::{Release, Request};
use compose::project::Program;
use std::collections::BTreeMap;

type Vars = BTreeMap<String, String>;

/// Where a machine's own daemon listens.
pub const LOCAL: &str = "unix:///var/run/docker.sock";

/// The address that a command line asks (`tcp://node2:2375`), [`LOCAL`] unless it says otherwise.
#[must_use]
pub fn daemon_address(argv: &[String], vars: &Vars) -> String {
    let parsed = match argv.split_first() {
        Some((program, words)) if program == "docker-compose" => {
            crate::compose::words::Line::taken((words, Program::Standalone)).map(|line| line.global)
        }
        _ => flags::parse_any(GLOBAL_FLAGS, argv.get(1..).unwrap_or(&[]), false).ok(),
    };
    let address = parsed.and_then(|parsed| address(&parsed, vars).ok());
    address.unwrap_or_else(|| LOCAL.to_owned())
}

/// The client's words for a machine that it cannot reach (`client/request.go`): `why` is what the
/// system or `ssh` says.
#[must_use]
pub fn unreached(
    release: Release,
    address: &str,
    request: &Request,
    why: &usage::Unreached,
) -> String {
    let (method, path) = call(request);
    usage::unreached(release, address, (method, &path), why)
}

/// The HTTP call behind a command's first request.
fn call(request: &Request) -> (&'static str, String) {
    let one = |kind: &str, name: &str| ("Get", format!("{kind}/{name}"));
    let path = match request {
        Request::ContainerCreate { .. } => return ("Post", "containers/create".to_owned()),
        Request::ServiceCreate { .. } => return ("Post", "services/create".to_owned()),
        Request::NetworkCreate { .. } => return ("Post", "networks/create".to_owned()),
        Request::VolumeCreate { .. } => return ("Post", "volumes/create".to_owned()),
        Request::SwarmInit(_) => return ("Post", "swarm/init".to_owned()),
        Request::SwarmJoin(_) => return ("Post", "swarm/join".to_owned()),
        Request::ContainerInspect { container, .. } => {
            return one("containers", &format!("{container}/json"));
        }
        Request::NodeInspect { node, .. } => return one("nodes", node),
        Request::ServiceInspect { service, .. } => return one("services", service),
        Request::ContainerList { .. } => "containers/json",
        Request::ImageList { .. } => "images/json",
        Request::Version => "version",
        Request::NodeList { .. } => "nodes",
        Request::ServiceList { .. } => "services",
        Request::NetworkList { .. } => "networks",
        Request::VolumeList { .. } => "volumes",
        Request::SecretList { .. } => "secrets",
        Request::ConfigList { .. } => "configs",
        Request::TaskList { .. } => "tasks",
        Request::SwarmInspect => "swarm",
        _ => "info",
    };
    ("Get", path.to_owned())
}

/// The client's checks before any command.
pub(crate) fn check(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    const LEVELS: &[&str] =
        &["panic", "fatal", "error", "warn", "warning", "info", "debug", "trace"];
    let level = parsed.str("log-level");
    if !level.is_empty() && !LEVELS.contains(&level.to_lowercase().as_str()) {
        return fail(format!("Unable to parse logging level: {level}"));
    }
    let release = cx.release();
    let hosts = parsed.list("host");
    if let Some(second) = hosts.get(1).filter(|_| release >= Release::V29) {
        let why = format!(
            "invalid argument {} for \"-H, --host\" flag: specify only one -H",
            quote(second)
        );
        return exit(125, usage::bad_flag(release, why.into(), "", ROOT_USAGE, ""));
    }
    if !parsed.str("context").is_empty() && !hosts.is_empty() {
        return fail(usage::host_and_context(release));
    }
    // 29 looks for the daemon only when a command needs it
    let asks = !matches!(parsed.arg(0), "" | "context" | "help")
        && !parsed.help
        && parsed.args.last().is_none_or(|word| word != "--help");
    if !asks && release >= Release::V29 {
        return Ok(());
    }
    let unresolved = |why: &str| fail::<()>(usage::unresolved(release, why));
    let context = context(parsed, &cx.env.vars);
    if context != "default" {
        return unresolved(&usage::no_context(release, context));
    }
    if let Err(why) = address(parsed, &cx.env.vars) {
        return unresolved(&why);
    }
    let verify = cx.env.vars.get("DOCKER_TLS_VERIFY").is_some_and(|v| !v.is_empty());
    if parsed.bool("tls") || parsed.changed("tlsverify") || verify {
        let folder = cx.env.vars.get("DOCKER_CERT_PATH").filter(|path| !path.is_empty());
        let folder = folder.map_or("/root/.docker", String::as_str);
        let file = parsed.get("tlscacert").map_or(format!("{folder}/ca.pem"), str::to_owned);
        if let Err(why) = cx.read_file(&file)? {
            return unresolved(&format!("open {file}: {why}"));
        }
        if address(parsed, &cx.env.vars).is_ok_and(|address| address.starts_with("tcp://")) {
            return fail(api::not_modelled_but(
                "--tlsverify",
                api::note!("note.use", tool = "`-H ssh://…`"),
            ));
        }
    }
    Ok(())
}

/// The name of the context that a line's flags or the variables choose.
pub(crate) fn context<'a>(parsed: &'a Parsed, vars: &'a Vars) -> &'a str {
    let by_host = parsed.changed("host") || vars.contains_key("DOCKER_HOST");
    let by_variable = vars.get("DOCKER_CONTEXT").filter(|_| !by_host).map(String::as_str);
    parsed.get("context").filter(|name| !name.is_empty()).or(by_variable).unwrap_or("default")
}

/// `getServerHost`
fn address(parsed: &Parsed, vars: &Vars) -> Result<String, String> {
    let hosts = parsed.list("host");
    match hosts.as_slice() {
        [] if !parsed.str("context").is_empty() => Ok(LOCAL.to_owned()),
        [] => parse(vars.get("DOCKER_HOST").map_or("", String::as_str)),
        [host] => parse(host),
        _ => Err("Please specify only one -H".to_owned()),
    }
}

/// `opts.ParseHost`
fn parse(host: &str) -> Result<String, String> {
    let host = host.trim();
    if host.is_empty() {
        return Ok(LOCAL.to_owned());
    }
    let invalid = || format!("Invalid bind address format: {host}");
    let (protocol, rest) = host.split_once("://").unwrap_or(("tcp", host));
    match protocol {
        "tcp" if rest.contains("://") => Err(format!("Invalid proto, expected tcp: {rest}")),
        "tcp" => {
            let (name, path) = match rest.find('/') {
                Some(at) => rest.split_at(at),
                None => (rest, ""),
            };
            let (name, port) = name.split_once(':').unwrap_or((name, ""));
            let name = if name.is_empty() { "localhost" } else { name };
            let port = if port.is_empty() { "2375" } else { port };
            let odd = || {
                format!(
                    "parse {}: invalid port {} after host",
                    quote(host),
                    quote(&format!(":{}", port.rsplit(':').next().unwrap_or("")))
                )
            };
            let port: u32 = port.parse().map_err(|_| odd())?;
            Ok(format!("tcp://{name}:{port}{path}"))
        }
        "unix" if rest.is_empty() => Ok(LOCAL.to_owned()),
        "unix" | "ssh" | "fd" => Ok(host.to_owned()),
        _ => Err(invalid()),
    }
}
