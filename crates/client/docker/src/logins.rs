//! The client's `config.json`: who is logged in at which registry (`cli/config`).
//!
//! The other keys are read by `settings`. **Left out:** credential helpers.

use crate::command::GLOBAL_FLAGS;
use crate::prelude::*;
use crate::process::Env;
use api::{Reference, ServiceSpec};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// Docker Hub's name in the file.
pub(crate) const HUB: &str = "https://index.docker.io/v1/";

/// Where a client with these words and variables has its configuration.
#[must_use]
pub fn config_path(argv: &[String], vars: &BTreeMap<String, String>) -> String {
    let global = crate::flags::parse_any(GLOBAL_FLAGS, argv.get(1..).unwrap_or(&[]), false);
    let global = global.unwrap_or_default();
    let var = |name| vars.get(name).map(String::as_str).filter(|value| !value.is_empty());
    match global.get("config").or_else(|| var("DOCKER_CONFIG")) {
        Some(folder) => format!("{folder}/config.json"),
        None => format!("{}/.docker/config.json", var("HOME").unwrap_or("/root")),
    }
}

pub(crate) fn read(env: &Env) -> Result<Map<String, Value>, String> {
    if env.config.trim_ascii().is_empty() {
        return Ok(Map::new());
    }
    match serde_json::from_slice(&env.config) {
        Ok(Value::Object(all)) => Ok(all),
        Ok(_) => Err("the file holds no JSON object".to_owned()),
        Err(why) if why.is_eof() => Err("unexpected EOF".to_owned()),
        Err(why) => Err(why.to_string()),
    }
}

/// Every command warns of a file that cannot be read, and goes on without it.
pub(crate) fn check(cx: &mut Cx<'_>) {
    if let Err(why) = read(cx.env) {
        let path = config_path(cx.argv, &cx.env.vars);
        cx.err_line(crate::wording::local::damaged_config(cx.release(), &path, &why));
    }
}

/// The entries of the file, by their servers.
pub(crate) fn entries(env: &Env) -> Map<String, Value> {
    let auths = read(env).ok().and_then(|all| all.get("auths")?.as_object().cloned());
    auths.unwrap_or_default()
}

/// Writes the file with these entries. Its path.
pub(crate) fn save(cx: &mut Cx<'_>, mut entries: Map<String, Value>) -> Flow<String> {
    let path = config_path(cx.argv, &cx.env.vars);
    let mut all = read(cx.env).unwrap_or_default();
    entries.sort_keys();
    all.insert("auths".to_owned(), entries.into());
    let tabbed = |line: &str| {
        let text = line.trim_start();
        "\t".repeat((line.len() - text.len()) / 2) + text
    };
    let lines: Vec<String> = format!("{:#}", Value::Object(all)).lines().map(tabbed).collect();
    cx.write_file(path.trim_end_matches("config.json"), Vec::new())?;
    cx.write_file(&path, lines.join("\n").into_bytes())?;
    Ok(path)
}

/// A server without its scheme and its path.
pub(crate) fn hostname(server: &str) -> &str {
    let bare = server.trim_start_matches("https://").trim_start_matches("http://");
    bare.split('/').next().unwrap_or(bare)
}

/// A server as the names of its images have it.
pub(crate) fn host(server: &str) -> &str {
    match hostname(server) {
        "index.docker.io" | "registry-1.docker.io" => "docker.io",
        host => host,
    }
}

/// `USER:PASSWORD` in base 64 for each host at which somebody is logged in.
pub(crate) fn logins(env: &Env) -> BTreeMap<String, String> {
    let login = |(server, entry): (String, Value)| {
        Some((host(&server).to_owned(), entry.get("auth")?.as_str()?.to_owned()))
    };
    entries(env).into_iter().filter_map(login).collect()
}

/// The login at an image's registry; empty if there is none.
pub(crate) fn for_image(env: &Env, image: &str) -> String {
    let login = Reference::parse(image).ok().and_then(|name| logins(env).remove(&name.host));
    login.unwrap_or_default()
}

/// The user of a login.
pub(crate) fn user(auth: &str) -> Option<String> {
    let text = String::from_utf8(STANDARD.decode(auth).ok()?).ok()?;
    Some(text.split_once(':')?.0.to_owned())
}

/// A service goes to the daemon with the login for its image if `--with-registry-auth` says so, and
/// else with none: not even the digest of a private image is found then.
pub(crate) fn attach(cx: &Cx<'_>, parsed: &Parsed, spec: &mut ServiceSpec) {
    let container = &mut spec.task_mut().container;
    container.registry_auth = match parsed.bool("with-registry-auth") {
        true => for_image(cx.env, &container.image),
        false => String::new(),
    };
}
