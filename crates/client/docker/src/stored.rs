//! What the commands of secrets and of configs do alike. Both are files that the swarm stores.

use crate::inspection::{self, How, Inspect};
use crate::prelude::*;
use crate::script::Stop;
use api::{Annotations, Meta};

pub(crate) static INSPECT_FLAGS: &[Flag] = &[
    short('f', "format", Kind::Str, "Format the output using the given Go template"),
    flag("pretty", Kind::Bool, "Print the information in a human friendly format"),
];

/// The name and the labels that `create` was given.
pub(crate) fn annotations(parsed: &Parsed) -> Annotations {
    let labels = objects::labels_from(&parsed.list("label"));
    Annotations { name: parsed.arg(0).to_owned(), labels }
}

/// The contents of a new secret or config as 29 reads them: it refuses none and empty ones itself.
pub(crate) fn data(cx: &mut Cx<'_>, kind: &str, file: &str) -> Flow<Result<Vec<u8>, String>> {
    if file.is_empty() {
        return Ok(Err(format!("{kind} file is required")));
    }
    let why = match objects::read(cx, file) {
        Ok(data) if data.is_empty() => "data is empty".to_owned(),
        Err(Stop::Fail { text, .. }) => text.text,
        read => return read.map(Ok),
    };
    Ok(Err(format!("error reading from {}: {why}", if file == "-" { "STDIN" } else { file })))
}

/// Asks for the new object and prints its id.
pub(crate) fn create(cx: &mut Cx<'_>, request: Request) -> Flow {
    let Response::Created { id, .. } = cx.ask(request)? else { return confused() };
    cx.line(id);
    Ok(())
}

/// Inspects objects of a kind. `pretty` gives the text of one for `--pretty`.
pub(crate) fn inspect(
    cx: &mut Cx<'_>,
    parsed: &Parsed,
    noun: Noun,
    request: fn(String) -> Request,
    pretty: fn(Response) -> Flow<String>,
) -> Flow {
    let what = Inspect {
        request: &|name| request(name.to_owned()),
        noun,
        size: false,
        how: How { raw: true, wrapped: true },
    };
    inspection::inspect_pretty(cx, parsed, &what, &|_, response| pretty(response))
}

/// The lines of `--pretty` about labels; none without labels.
pub(crate) fn pretty_labels(annotations: &Annotations) -> String {
    let line = |(key, value): (&String, &String)| match value.as_str() {
        "" => format!(" - {key}\n"),
        value => format!(" - {key}={value}\n"),
    };
    let lines: String = annotations.labels.iter().map(line).collect();
    if lines.is_empty() { lines } else { format!("Labels:\n{lines}") }
}

/// The times of creation and of the last update, as `--pretty` prints them.
pub(crate) fn pretty_times(meta: &Meta) -> [String; 2] {
    [meta.created_at, meta.updated_at].map(|at| units::go_time(at).replace("UTC", "utc"))
}

/// The columns of `ls` that both kinds have.
pub(crate) fn row(cx: &Cx<'_>, id: &str, meta: &Meta, annotations: &Annotations) -> Row {
    let ago = |at| format!("{} ago", units::age(cx.now(), at));
    Row::from([
        ("ID", id.into()),
        ("Name", annotations.name.clone().into()),
        ("CreatedAt", ago(meta.created_at).into()),
        ("UpdatedAt", ago(meta.updated_at).into()),
        ("Labels", objects::join_labels(&annotations.labels).into()),
        ("Label", crate::format::inspect::labels(&annotations.labels)),
    ])
}
