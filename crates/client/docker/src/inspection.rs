//! What every `inspect` does: asks about each reference, prints what was found, then fails with all
//! the errors.
//!
//! Docker: `cli/command/inspect/inspector.go`.

use crate::flags::Parsed;
use crate::format::{inspect, inspect_29, inspect_29_7, inspect_local, render};
use crate::message::Message;
use crate::script::{Cx, Flow, Part, confused, exit, fail, not_found_text};
use api::{Noun, Release, Request, Response};
use serde_json::Value;
use template::types::{Type, engine, swarm};

/// An object as JSON, and its type in Go.
pub(crate) type Found = (Value, Type);

/// An inspection's request about one reference, and its use of the answer.
pub(crate) struct Inspect<'a> {
    pub(crate) request: &'a dyn Fn(&str) -> Request,
    pub(crate) noun: Noun,
    pub(crate) size: bool,
    pub(crate) how: How,
}

impl Inspect<'_> {
    fn refusal(&self, release: Release, error: &api::ApiError, name: &str) -> Message {
        // `service inspect` alone keeps words of its own in 29.
        if self.noun == Noun::Service && error.is_not_found() {
            return Message::no_such(release.pick("Error: no", "no"), self.noun, name);
        }
        not_found_text(release, error, self.noun, name)
    }
}

/// How templates see what was found, and how their errors are said.
#[derive(Clone, Copy)]
pub(crate) struct How {
    /// Whether a template that fails on the structure is tried on the plain JSON in 20.10. In 29
    /// it always is.
    pub(crate) raw: bool,
    /// Whether every error has status 1; 20.10 then wraps it in `Status: …, Code: 1`.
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
            Err(error) => Err(what.refusal(cx.release(), &error, reference)),
        })
    })?;
    finish(cx, parts, what.size, parsed.str("format"), what.how)
}

/// Whether people want the text for people; `--format pretty` is another word for `--pretty`.
pub(crate) fn is_pretty(release: Release, parsed: &Parsed) -> Flow<bool> {
    let format = parsed.str("format");
    let pretty = parsed.bool("pretty") || format == "pretty";
    if !pretty && format.starts_with("pretty") {
        let why = "Cannot supply extra formatting options to the pretty template";
        return fail(crate::wording::swarm::sentence(release, why));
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
    if !is_pretty(cx.release(), parsed)? {
        return inspect(cx, parsed, what);
    }
    let parts =
        cx.each(&parsed.args, |cx, reference| match cx.try_ask((what.request)(reference))? {
            Ok(response) => Ok(Ok(Some(response))),
            Err(error) => fail(what.refusal(cx.release(), &error, reference)),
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
            Ok(response) => {
                match response.as_ref().and_then(|response| shown(cx.release(), response, size)) {
                    Some(value) => Ok(value),
                    None => return confused(),
                }
            }
            Err(text) => Err(text),
        });
    }
    print(cx, found, format, how)
}

/// Like [`finish`], for objects that are already JSON.
pub(crate) fn print(
    cx: &mut Cx<'_>,
    found: Vec<Result<Found, Message>>,
    format: &str,
    how: How,
) -> Flow {
    let release = cx.release();
    let wrap = |text: Message, code: i32| match how.wrapped {
        true => fail(
            text.map(|text| release.pick(format!("Status: {text}, Code: {code}"), text.into())),
        ),
        false => exit(code, text),
    };
    let errors = match render::render(release, found, format, release.pick(how.raw, true)) {
        Ok((text, errors)) => {
            cx.out(if text.is_empty() { "\n" } else { &text });
            errors
        }
        Err(why) => return wrap(why.into(), 64),
    };
    if errors.is_empty() { Ok(()) } else { wrap(Message::lines(errors), 1) }
}

/// An object of one engine, in the JSON of that release.
fn shown_local(release: Release, response: &Response, size: bool) -> Option<Found> {
    let (json, of) = match response {
        Response::Container(one) => (inspect_local::container(one, size), engine::CONTAINER),
        Response::Image(image) => (inspect_local::image(image), engine::IMAGE),
        Response::Network(network) => (inspect_local::network(network), engine::NETWORK_RESOURCE),
        Response::Volume(volume) => (inspect_local::volume(volume), engine::VOLUME),
        _ => return None,
    };
    let (json, of) = match response {
        _ if release == Release::V20_10 => (json, of),
        Response::Container(container) => inspect_29::container(json, container),
        Response::Image(_) => inspect_29::image(json),
        Response::Network(_) => inspect_29::network(json),
        _ => inspect_29::volume(json),
    };
    let json = match response {
        _ if release < Release::V29_7 => json,
        Response::Container(container) => inspect_29_7::container(&json, container),
        Response::Image(image) => inspect_29_7::image(&json, image),
        Response::Network(network) => inspect_29_7::network(&json, network),
        _ => json,
    };
    Some((json, of))
}

fn shown(release: Release, response: &Response, size: bool) -> Option<Found> {
    if let Some(found) = shown_local(release, response, size) {
        return Some(found);
    }
    if let Response::Service(service) = response {
        let json = inspect::service(service);
        return Some(match release {
            Release::V20_10 => (json, swarm::SERVICE),
            Release::V29 | Release::V29_7 => inspect_29::service(json),
        });
    }
    if let Response::Task(task, networks) = response {
        let json = inspect::task(task, networks);
        return Some(match release {
            Release::V20_10 => (json, swarm::TASK),
            Release::V29 | Release::V29_7 => inspect_29::task(json),
        });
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
