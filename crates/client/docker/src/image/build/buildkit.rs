//! `docker build` as buildx carries it out: from its flags to BuildKit's request (docker/buildx
//! `commands/build.go`).

use super::context;
use super::progress::{Manner, Progress};
use crate::prelude::*;
use crate::script::Stop;
use crate::sub::Sub;
use api::{BuildOptions, ImageWork, Reference, RegistryCall};
use std::collections::BTreeMap;

/// Flags of the classic builder against which buildx warns.
const DEPRECATED: [(&str, &str); 3] = [
    ("isolation", "isolation flag is deprecated with BuildKit."),
    (
        "security-opt",
        "security-opt flag is deprecated. \"RUN --security=insecure\" should be used with \
         BuildKit.",
    ),
    (
        "squash",
        "experimental flag squash is removed with BuildKit. You should squash inside build using a \
         multi-stage Dockerfile for efficiency.",
    ),
];

/// Ends the command as buildx does.
pub(crate) fn refuse<T>(why: impl Into<Message>) -> Flow<T> {
    fail(why.into().after("ERROR: "))
}

fn manner(cx: &Cx<'_>, parsed: &Parsed) -> Flow<Manner> {
    let mut word = parsed.get("progress").unwrap_or("auto");
    if parsed.bool("quiet") {
        if !matches!(word, "auto" | "quiet") {
            return refuse(format!("progress={word} and quiet cannot be used together"));
        }
        word = "quiet";
    } else if word == "auto" {
        let chosen = cx.env.vars.get("BUILDKIT_PROGRESS").filter(|word| !word.is_empty());
        word = chosen.map_or(word, String::as_str);
    }
    match word {
        "quiet" | "none" => Ok(Manner::Quiet { id: word == "quiet" }),
        _ if cx.muted => Ok(Manner::Quiet { id: false }),
        "auto" | "tty" if cx.env.stderr_tty => Ok(Manner::Terminal),
        "auto" | "plain" => Ok(Manner::Plain),
        "tty" => refuse("failed to get console: provided file is not a console"),
        "rawjson" => fail(api::not_modelled("--progress rawjson")),
        other => refuse(format!("invalid progress mode {other}")),
    }
}

/// A `--secret`: its id, the file or the variable that has its value, and which of the two it is.
#[derive(Default)]
struct Secret<'p> {
    id: &'p str,
    source: &'p str,
    in_variable: bool,
}

fn secret(text: &str) -> Flow<Secret<'_>> {
    let mut secret = Secret::default();
    for field in text.split(',') {
        match field.split_once('=') {
            Some(("id", id)) => secret.id = id,
            Some(("src" | "source", source)) => secret.source = source,
            Some(("env", name)) => (secret.source, secret.in_variable) = (name, true),
            Some(("type", kind @ ("env" | "file"))) => secret.in_variable |= kind == "env",
            Some(("type", kind)) => return refuse(format!("unsupported secret type {kind:?}")),
            Some((key, _)) => return refuse(format!("unexpected key '{key}' in '{field}'")),
            None => return refuse(format!("invalid field '{field}' must be a key=value pair")),
        }
    }
    Ok(secret)
}

/// The values of the secrets. One that names no source is the variable or the file of its id.
fn secrets(cx: &mut Cx<'_>, all: &[Secret<'_>]) -> Flow<BTreeMap<String, Vec<u8>>> {
    let mut values = BTreeMap::new();
    for &Secret { id, source, in_variable } in all {
        let name = if source.is_empty() { id } else { source };
        let variable = cx.env.vars.get(name).filter(|_| in_variable || source.is_empty());
        let value = match variable {
            _ if id.is_empty() => return fail("secret missing ID"),
            Some(value) => value.clone().into_bytes(),
            None if in_variable => Vec::new(),
            None => cx
                .read_file(name)?
                .or_else(|why| fail(format!("failed to stat {name}: stat {name}: {why}")))?,
        };
        values.insert(id.to_owned(), value);
    }
    Ok(values)
}

/// Whether the image is pushed, by `--push` or by an `--output`.
fn pushes(parsed: &Parsed) -> Flow<bool> {
    let mut push = parsed.bool("push");
    for output in parsed.list("output") {
        match output.as_str() {
            "type=docker" | "type=image" => {}
            "type=registry" | "type=image,push=true" => push = true,
            _ => return fail(api::not_modelled(format!("--output {output}"))),
        }
    }
    Ok(push)
}

/// Whether the Dockerfile is only checked.
fn checks(parsed: &Parsed) -> Flow<bool> {
    match parsed.get("call").unwrap_or("build") {
        "build" => Ok(parsed.bool("check")),
        "check" => Ok(true),
        other => fail(api::not_modelled(format!("--call {other}"))),
    }
}

/// Refuses what needs containerd's store of images.
fn not_for_this_driver(what: &str, page: &str) -> Flow {
    fail(format!(
        "{what} is not supported for the docker driver.\nSwitch to a different driver, or turn on \
         the containerd image store, and try again.\nLearn more at \
         https://docs.docker.com/go/{page}/"
    ))
}

/// Whether the flags ask for an attestation or against one, if they do either.
fn attests(parsed: &Parsed) -> Option<bool> {
    let is_off = |value: &String| {
        crate::values::parse_bool(value) == Ok(false) || value.contains("disabled=true")
    };
    let asked = ["attest", "provenance", "sbom"].map(|flag| parsed.list(flag));
    let is_on = !asked.iter().flatten().all(is_off);
    (is_on || parsed.any_changed(&["attest", "provenance"])).then_some(is_on)
}

/// Refuses what buildx finds wrong once its display is up.
fn check_request(release: Release, parsed: &Parsed, push: bool) -> Flow {
    for tag in parsed.list("tag") {
        if let Err(why) = Reference::parse(&tag) {
            let why = why.trim_start_matches("invalid reference format: ");
            return fail(format!("invalid tag {tag:?}: {why}"));
        }
    }
    if let Some(host) = parsed.strings("add-host").iter().find(|it| !it.contains([':', '='])) {
        return fail(format!("invalid host {host}"));
    }
    match parsed.str("network") {
        _ if push && !parsed.changed("tag") => fail("tag is needed when pushing to registry"),
        _ if parsed.strings("platform").len() > 1 && release.has_containerd_store() => {
            fail(api::not_modelled(format!("--platform {}", parsed.strings("platform").join(","))))
        }
        _ if parsed.strings("platform").len() > 1 => {
            not_for_this_driver("Multi-platform build", "build-multi-platform")
        }
        _ if attests(parsed) == Some(true) && !release.has_containerd_store() => {
            not_for_this_driver("Attestation", "attestations")
        }
        "" | "default" | "host" | "none" => Ok(()),
        other => fail(format!(
            "network mode {other:?} not supported by buildkit - you can define a custom network \
             for your builder using the network driver-opt in buildx create"
        )),
    }
}

pub(super) fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    for (_, warning) in DEPRECATED.iter().filter(|(flag, _)| parsed.changed(flag)) {
        cx.err_line(format!("WARNING: {warning}"));
    }
    let pairs = [parsed.list("build-arg"), parsed.list("label")].concat();
    if let Some(pair) = pairs.iter().find(|pair| pair.split('=').next() == Some("")) {
        return refuse(format!("invalid key-value pair {pair:?}: empty key"));
    }
    if let Some(flag) = ["build-context", "ssh"].into_iter().find(|flag| parsed.changed(flag)) {
        return fail(api::not_modelled(format!("--{flag}")));
    }
    let asked = parsed.list("secret");
    let asked: Vec<Secret<'_>> = asked.iter().map(|text| secret(text)).collect::<Flow<_>>()?;
    let (manner, push, check) = (manner(cx, parsed)?, pushes(parsed)?, checks(parsed)?);
    crate::buildx::check_builder(parsed)?;
    let prepare = |cx: &mut Cx<'_>| -> Flow<BuildOptions> {
        let secrets = secrets(cx, &asked)?;
        check_request(cx.release(), parsed, push)?;
        let mut options = context::for_buildkit(cx, parsed.arg(0), parsed.str("file"))?;
        if let Some(kit) = &mut options.buildkit {
            (kit.secrets, kit.check) = (secrets, check);
            kit.attests = attests(parsed).unwrap_or(true);
            kit.uncached_stages = parsed.strings("no-cache-filter");
        }
        options.host.extra_hosts = parsed.strings("add-host");
        options.host.extra_hosts.iter_mut().for_each(|host| *host = host.replacen('=', ":", 1));
        Ok(BuildOptions { force_remove: true, ..super::completed(cx, parsed, options) })
    };
    let options = match prepare(cx) {
        Err(Stop::Fail { text, .. }) => {
            if manner == Manner::Terminal {
                cx.err_line(super::display::nothing_yet(cx.env.columns));
            }
            return refuse(text.after("failed to build: "));
        }
        prepared => prepared?,
    };
    let debug = parsed.bool("debug") || crate::command::global(cx).bool("debug");
    let mut progress = Progress::new(manner, &options, debug);
    for tag in options.tags.iter().rev().filter(|_| push && !check) {
        let image = Reference::parse(tag)?.with_default_tag().to_string();
        let auth = crate::logins::for_image(cx.env, &image);
        let call = RegistryCall::Push { image, all_tags: false, auth };
        progress.before(format!("pushing {tag} with docker"), Request::Registry(Box::new(call)));
    }
    let work = ImageWork::Build(Box::new(options));
    progress.before(String::new(), Request::ImageWork(Box::new(work)));
    let id = match cx.end_of(|| Sub::Build(Box::new(progress)))? {
        (0, id) => id.text,
        (code, text) => return exit(code, text),
    };
    if manner == (Manner::Quiet { id: true }) && !check {
        cx.line(&id);
    }
    match super::write_id(cx, parsed, id) {
        Err(Stop::Fail { text, .. }) => refuse(text.after("writing image ID file: ")),
        written => written,
    }
}
