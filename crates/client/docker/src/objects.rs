//! What commands of several nouns do alike: print a list, remove one by one, resolve ids to names.

use crate::flags::Parsed;
use crate::format::listing::Listing;
use crate::message::Message;
use crate::script::{Cx, Flow, Part, Stop, confused, error_text, fail, not_found_text};
use api::{ApiError, Noun, Request, Response};
use std::collections::BTreeMap;

/// Prints a list as `--format` and `-q` want it.
pub(crate) fn show(cx: &mut Cx<'_>, parsed: &Parsed, listing: &Listing) -> Flow {
    show_as(cx, listing, parsed.str("format"), parsed.bool("quiet"))
}

/// The filters of a prune; a time span is counted from now.
pub(crate) fn prune_filters(cx: &Cx<'_>, parsed: &Parsed) -> Flow<api::Filters> {
    let mut filters = parsed.filters();
    if let Some(until) = filters.get_mut("until") {
        let mut seconds = std::collections::BTreeSet::new();
        for text in until.iter() {
            match crate::logs::instant(text, cx.now()) {
                Ok(at) => drop(seconds.insert(crate::format::units::unix_s(at).to_string())),
                Err(why) => return fail(format!("Error response from daemon: {why}")),
            }
        }
        *until = seconds;
    }
    Ok(filters)
}

/// Prints a list in a given format.
pub(crate) fn show_as(cx: &mut Cx<'_>, listing: &Listing, format: &str, quiet: bool) -> Flow {
    match listing.render_typed(cx.release(), format, quiet) {
        Ok(text) => {
            cx.out(text);
            Ok(())
        }
        Err(why) => fail(why),
    }
}

/// Asks one by one and prints each reference that went well; then fails with all the errors.
pub(crate) fn each(
    cx: &mut Cx<'_>,
    references: &[String],
    noun: Noun,
    request: impl Fn(&str) -> Request,
) -> Flow {
    let release = cx.release();
    let word = |error: &ApiError, reference: &str| not_found_text(release, error, noun, reference);
    end_parts(one_by_one(cx, references, &request, &word, &print_reference)?)
}

/// Like [`each`], for commands whose errors are the daemon's words alone.
pub(crate) fn each_said_by_daemon(
    cx: &mut Cx<'_>,
    references: &[String],
    request: impl Fn(&str) -> Request,
) -> Flow {
    end_parts(one_by_one(
        cx,
        references,
        &request,
        &|error, _| error_text(error),
        &print_reference,
    )?)
}

fn print_reference(cx: &mut Cx<'_>, reference: &str, _: Response) -> Flow {
    cx.line(reference);
    Ok(())
}

/// Like [`each`], with the caller's words for errors and for successes. It leaves the
/// errors to the caller.
pub(crate) fn one_by_one(
    cx: &mut Cx<'_>,
    references: &[String],
    request: &dyn Fn(&str) -> Request,
    word: &dyn Fn(&ApiError, &str) -> Message,
    print: &dyn Fn(&mut Cx<'_>, &str, Response) -> Flow,
) -> Flow<Vec<Part>> {
    cx.each(references, |cx, reference| match cx.try_ask(request(reference))? {
        Ok(response) => print(cx, reference, response).map(|()| Ok(None)),
        Err(error) => Ok(Err(word(&error, reference))),
    })
}

/// Like [`each`], but sends all requests at once (docker's `parallelOperation`).
pub(crate) fn each_at_once(
    cx: &mut Cx<'_>,
    references: &[String],
    request: impl Fn(&str) -> Request,
    word: impl Fn(&ApiError, &str) -> Message,
) -> Flow {
    let answers = cx.ask_all(references.iter().map(|name| request(name)).collect())?;
    let mut errors = Vec::new();
    for (reference, answer) in references.iter().zip(answers) {
        match answer {
            Ok(_) => cx.line(reference),
            Err(error) => errors.push(word(&error, reference)),
        }
    }
    end_with(errors)
}

/// Fails with the errors that are still to be said, if there are any.
pub(crate) fn end_parts(parts: Vec<Part>) -> Flow {
    end_with(parts.into_iter().filter_map(Result::err).collect())
}

/// Fails with the errors, one a line, if there are any.
pub(crate) fn end_with(errors: Vec<Message>) -> Flow {
    if errors.is_empty() { Ok(()) } else { fail(Message::lines(errors)) }
}

/// Names of nodes and services by id; what is gone keeps its id.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Names {
    pub(crate) nodes: BTreeMap<String, String>,
    pub(crate) services: BTreeMap<String, String>,
}

impl Names {
    /// A node's name, else its id.
    pub(crate) fn node<'a>(&'a self, id: &'a str) -> &'a str {
        self.nodes.get(id).map_or(id, String::as_str)
    }

    /// A service's name, else its id.
    pub(crate) fn service<'a>(&'a self, id: &'a str) -> &'a str {
        self.services.get(id).map_or(id, String::as_str)
    }
}

/// Asks for the names behind the ids of tasks (docker/cli `idresolver`).
pub(crate) fn names_of(cx: &mut Cx<'_>, tasks: &[support::Rc<api::Task>]) -> Flow<Names> {
    let mut ids: BTreeMap<String, Request> = BTreeMap::new();
    for task in tasks {
        if let Some(node) = task.node_id {
            let node = node.to_string();
            ids.insert(node.clone(), Request::NodeInspect { node });
        }
        if let Some(service) = task.service_id {
            let service = service.to_string();
            let request =
                Request::ServiceInspect { service: service.clone(), insert_defaults: false };
            ids.insert(service, request);
        }
    }
    let mut names = Names::default();
    if ids.is_empty() {
        return Ok(names);
    }
    let (ids, requests): (Vec<String>, Vec<Request>) = ids.into_iter().unzip();
    for (id, answer) in ids.into_iter().zip(cx.ask_all(requests)?) {
        match answer {
            Ok(Response::Node(node)) => {
                names.nodes.insert(id, node_name(&node));
            }
            Ok(Response::Service(service)) => {
                names.services.insert(id, service.spec.annotations.name.clone());
            }
            Ok(_) | Err(_) => {}
        }
    }
    Ok(names)
}

/// A node's own name, else its host name, else its id.
pub(crate) fn node_name(node: &api::Node) -> String {
    let hostname = node.description.as_ref().map_or("", |d| d.hostname.as_str());
    let name = &node.spec.annotations.name;
    match (name.as_str(), hostname) {
        ("", "") => node.id.to_string(),
        ("", hostname) => hostname.to_owned(),
        (name, _) => name.to_owned(),
    }
}

/// The daemon's `docker info`.
pub(crate) fn info(cx: &mut Cx<'_>) -> Flow<Box<api::SystemInfo>> {
    match cx.ask(Request::Info)? {
        Response::Info(info) => Ok(info),
        _ => confused(),
    }
}

/// Labels from `key=value` words.
pub(crate) fn labels_from(words: &[String]) -> api::Labels {
    words
        .iter()
        .map(|word| {
            let (key, value) = word.split_once('=').unwrap_or((word, ""));
            (key.to_owned(), value.to_owned())
        })
        .collect()
}

/// Asks whether the user is `sure`, prunes, and prints what went under `title`. After a no, 20.10
/// still says that no space came back.
pub(crate) fn prune(
    cx: &mut Cx<'_>,
    parsed: &Parsed,
    sure: &str,
    title: &str,
    request: impl FnOnce(&Cx<'_>) -> Flow<Request>,
) -> Flow {
    if !parsed.bool("force") && !cx.confirm(sure)? {
        pruned(cx, title, &[], cx.release().pick(Some(0), None));
        return Ok(());
    }
    let request = request(cx)?;
    let Response::Pruned { deleted, reclaimed } = cx.ask(request)? else { return confused() };
    pruned(cx, title, &deleted, Some(reclaimed));
    Ok(())
}

/// Prints the objects that a prune removed, and the space that came back.
pub(crate) fn pruned(cx: &mut Cx<'_>, title: &str, deleted: &[String], space: Option<u64>) {
    if !deleted.is_empty() {
        cx.line(format!("{title}\n{}\n", deleted.join("\n")));
    }
    if let Some(space) = space {
        let space = crate::format::units::human_size_4(space);
        cx.line(format!("Total reclaimed space: {space}"));
    }
}

/// `a=1,b=2`, as lists show labels.
pub(crate) fn join_labels(labels: &api::Labels) -> String {
    let words: Vec<String> = labels.iter().map(|(key, value)| format!("{key}={value}")).collect();
    words.join(",")
}

/// The contents of a file, or of standard input for `-`.
pub(crate) fn read(cx: &mut Cx<'_>, file: &str) -> Flow<Vec<u8>> {
    if file == "-" { cx.stdin_all() } else { read_file(cx, file) }
}

/// The contents of a file.
pub(crate) fn read_file(cx: &mut Cx<'_>, file: &str) -> Flow<Vec<u8>> {
    // a name that ends in a slash asks for a folder's names
    let dot = if file.ends_with('/') { "." } else { "" };
    match cx.read_file(&format!("{file}{dot}"))? {
        Ok(bytes) => Ok(bytes),
        // a folder can be opened
        Err(why) if why == "is a directory" => fail(format!("read {file}: {why}")),
        Err(why) => fail(format!("open {file}: {why}")),
    }
}

/// The contents for a secret or a config; docker says of some errors what they were about.
pub(crate) fn content(cx: &mut Cx<'_>, file: &str, told: &str) -> Flow<Vec<u8>> {
    read(cx, file).map_err(|stop| match stop {
        Stop::Fail { code, text } if text.text.starts_with(told) => {
            let file = crate::values::quote(file);
            Stop::Fail { code, text: text.after(&format!("Error reading content from {file}: ")) }
        }
        stop => stop,
    })
}
