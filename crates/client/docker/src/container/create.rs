//! `docker container create`, `docker create`: create a new container.
//!
//! Docker: `cli/command/container/create.go`.

use super::config;
use crate::prelude::*;
use crate::pull::Pull;
use crate::script::Stop;
use crate::sub::Sub;
use api::{ContainerConfig, Reference};

pub(crate) const COMMAND: Command = Command {
    path: "container create",
    usage: "[OPTIONS] IMAGE [COMMAND] [ARG...]",
    short: "Create a new container",
    args: Args::AtLeast(1),
    flags: super::flags::CREATE,
    interspersed: false,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "create", aliases: &[], ..COMMAND };

/// An inner failure in the form of [`local::report`], with status 125.
pub(crate) fn reported<T>(release: Release, name: &str, result: Flow<T>) -> Flow<T> {
    match result {
        Err(Stop::Fail { text, .. }) => exit(125, local::report(release, name, text, true)),
        other => other,
    }
}

/// What 29 says of the flags of `docker NAME` before it makes anything of them.
pub(crate) fn check_flags(cx: &mut Cx<'_>, name: &str, parsed: &Parsed) -> Flow {
    local::refuse_foreign(parsed)?;
    let when = parsed.str("pull");
    if cx.release() == Release::V20_10 || matches!(when, "" | "always" | "missing" | "never") {
        return Ok(());
    }
    let why = format!(
        "invalid pull option: '{when}': must be one of \"always\", \"missing\" or \"never\""
    );
    reported(cx.release(), name, fail(why))
}

/// Creates a container; a missing image is pulled first (`createContainer`).
pub(crate) fn create(cx: &mut Cx<'_>, parsed: &Parsed, config: &ContainerConfig) -> Flow<String> {
    let name = match Reference::parse_as(cx.release(), &config.image) {
        // An id is an image, but no name that could be pulled.
        _ if api::image_id(&config.image).is_some() => None,
        Ok(reference) => Some(reference.with_default_tag().familiar()),
        Err(why) => return fail(why),
    };
    if let Some(path) = parsed.get("cidfile").filter(|path| !path.is_empty())
        && cx.read_file(path)?.is_ok()
    {
        return fail(format!(
            "container ID file found, make sure the other container isn't running or delete {path}"
        ));
    }
    let (when, quiet) = (parsed.get("pull").unwrap_or("missing"), parsed.bool("quiet"));
    if when == "always"
        && let Some(name) = &name
    {
        pull(cx, name, quiet)?;
    }
    cx.no_effect(|| crate::port_clashes::of_container(config));
    let request = Request::ContainerCreate {
        name: parsed.str("name").to_owned(),
        config: Box::new(config.clone()),
    };
    let response = match (cx.try_ask(request.clone())?, name) {
        (Err(error), Some(name)) if error.is_not_found() && when == "missing" => {
            if !quiet {
                cx.err_line(format!("Unable to find image '{name}' locally"));
            }
            pull(cx, &name, quiet)?;
            cx.ask(request)?
        }
        (Err(error), _) => return fail(error_text(&error)),
        (Ok(response), _) => response,
    };
    let Response::Created { id, warnings } = response else { return confused() };
    for warning in warnings {
        cx.err_line(format!("WARNING: {warning}"));
    }
    if let Some(path) = parsed.get("cidfile") {
        cx.write_file(path, id.clone().into_bytes())?;
    }
    Ok(id)
}

fn pull(cx: &mut Cx<'_>, image: &str, quiet: bool) -> Flow {
    cx.needs(vec![image.to_owned()]);
    let (code, text) = cx.end_of(|| Sub::Pull(Box::new(Pull::new(image, false, quiet, true))))?;
    if code == 0 { Ok(()) } else { fail(text) }
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    check_flags(cx, "create", parsed)?;
    // Mistakes in options are reported the way `run` does, the daemon's and later ones plainly.
    let mut config = match config::config(cx, parsed, true) {
        Err(Stop::Fail { text, .. }) if text.is_refusal => return fail(text),
        config => reported(cx.release(), "create", config)?,
    };
    config.attach_stdout = true;
    config.attach_stderr = true;
    config.attach_stdin = parsed.bool("interactive");
    let id = create(cx, parsed, &config)?;
    cx.line(id);
    Ok(())
}
