//! What every `inspect` does: asks about each reference, prints what was found, then fails with all
//! the errors.
//!
//! Docker: `cli/command/inspect/inspector.go`.

use crate::flags::Parsed;
use crate::format::{inspect, inspect_local, render};
use crate::script::{Cx, Flow, Part, confused, error_text, exit, fail};
use api::{Request, Response};
use serde_json::Value;
use template::types::{Type, engine, swarm};

/// An object as JSON, and its type in Go.
pub(crate) type Found = (Value, Type);

/// An inspection's request about one reference, and its use of the answer.
pub(crate) struct Inspect<'a> {
    pub(crate) request: &'a dyn Fn(&str) -> Request,
    /// Words for a 404, with the reference behind them.
    pub(crate) missing: &'a str,
    pub(crate) size: bool,
    pub(crate) how: How,
}

/// How templates see what was found, and how their errors are said.
#[derive(Clone, Copy)]
pub(crate) struct How {
    /// Whether a template that fails on the structure is tried on the plain JSON.
    pub(crate) raw: bool,
    /// Whether docker wraps the error in `Status: …, Code: 1`.
    pub(crate) wrapped: bool,
}

impl How {
    /// For objects of one engine.
    pub(crate) const LOCAL: Self = Self { raw: true, wrapped: false };
}

/// Asks about every reference, prints what was found, then fails with all the errors.
pub(crate) fn inspect(cx: &mut Cx<'_>, parsed: &Parsed, what: &Inspect<'_>) -> Flow {
    let parts = cx.each(&parsed.args, |cx, reference| {
        Ok(match cx.try_ask((what.request)(reference))? {
            Ok(response) => Ok(Some(response)),
            Err(error) if error.is_not_found() => Err(format!("{}{reference}", what.missing)),
            Err(error) => Err(error_text(&error)),
        })
    })?;
    finish(cx, parts, what.size, parsed.str("format"), what.how)
}

/// Whether people want the text for people; `--format pretty` is another word for `--pretty`.
pub(crate) fn is_pretty(parsed: &Parsed) -> Flow<bool> {
    let format = parsed.str("format");
    let pretty = parsed.bool("pretty") || format == "pretty";
    if !pretty && format.starts_with("pretty") {
        return fail("Cannot supply extra formatting options to the pretty template");
    }
    Ok(pretty)
}

/// Like [`inspect`], for objects that have a text for `--pretty`. That text comes for all objects
/// or, after an error, for none.
pub(crate) fn inspect_pretty(
    cx: &mut Cx<'_>,
    parsed: &Parsed,
    what: &Inspect<'_>,
    text: &dyn Fn(&mut Cx<'_>, Response) -> Flow<String>,
) -> Flow {
    if !is_pretty(parsed)? {
        return inspect(cx, parsed, what);
    }
    let parts =
        cx.each(&parsed.args, |cx, reference| match cx.try_ask((what.request)(reference))? {
            Ok(response) => Ok(Ok(Some(response))),
            Err(error) if error.is_not_found() => fail(format!("{}{reference}", what.missing)),
            Err(error) => fail(error_text(&error)),
        })?;
    let mut all = String::new();
    for response in parts.into_iter().flatten().flatten() {
        all += &text(cx, response)?;
    }
    cx.out(all);
    Ok(())
}

/// Prints the found objects, then fails with the errors in docker's words.
pub(crate) fn finish(
    cx: &mut Cx<'_>,
    parts: Vec<Part>,
    size: bool,
    format: &str,
    how: How,
) -> Flow {
    let mut found = Vec::new();
    for part in parts {
        found.push(match part {
            Ok(response) => match response.as_ref().and_then(|response| shown(response, size)) {
                Some(value) => Ok(value),
                None => return confused(),
            },
            Err(text) => Err(text),
        });
    }
    print(cx, found, format, how)
}

/// Like [`finish`], for objects that are already JSON.
pub(crate) fn print(
    cx: &mut Cx<'_>,
    found: Vec<Result<Found, String>>,
    format: &str,
    how: How,
) -> Flow {
    let wrap = |text: String, code: i32| {
        if how.wrapped { fail(format!("Status: {text}, Code: {code}")) } else { exit(code, text) }
    };
    let errors = match render::render(cx.release(), found, format, how.raw) {
        Ok((text, errors)) => {
            cx.out(if text.is_empty() { "\n" } else { &text });
            errors
        }
        Err(why) => return wrap(why, 64),
    };
    if errors.is_empty() { Ok(()) } else { wrap(errors.join("\n"), 1) }
}

fn shown(response: &Response, size: bool) -> Option<Found> {
    if let Response::Container(container) = response {
        return Some((inspect_local::container(container, size), engine::CONTAINER));
    }
    if let Response::Image(image) = response {
        return Some((inspect_local::image(image), engine::IMAGE));
    }
    if let Response::Network(network) = response {
        return Some((inspect_local::network(network), engine::NETWORK_RESOURCE));
    }
    if let Response::Volume(volume) = response {
        return Some((inspect_local::volume(volume), engine::VOLUME));
    }
    if let Response::Service(service) = response {
        return Some((inspect::service(service), swarm::SERVICE));
    }
    if let Response::Task(task, networks) = response {
        return Some((inspect::task(task, networks), swarm::TASK));
    }
    if let Response::Node(node) = response {
        return Some((inspect::node(node), swarm::NODE));
    }
    if let Response::Secret(secret) = response {
        return Some((inspect::secret(secret), swarm::SECRET));
    }
    if let Response::Config(config) = response {
        return Some((inspect::config(config), swarm::CONFIG));
    }
    None
}
