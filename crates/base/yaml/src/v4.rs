//! Mistakes of YAML in the words of yaml.v4, the reader of Compose 5.
//!
//! **Left out:** rare mistakes (tags, directives, escapes) do not say what was being read.

use super::scan::Mark;
use serde_json::Value;

/// `stage` is the part of the reader that met the problem at `at`, within what began at `from`.
fn told(stage: &str, context: &str, problem: &str, [from, at]: [Mark; 2]) -> String {
    let place = |mark: Mark| format!("L{}.C{}", mark.line + 1, mark.column + 1);
    let range = match (from.line == at.line, from.column == at.column) {
        (true, true) => place(at),
        (true, false) => format!("{}-C{}", place(from), at.column + 1),
        (false, _) => format!("{}-{}", place(from), place(at)),
    };
    let context = if context.is_empty() { String::new() } else { format!(" (while {context})") };
    format!("go-yaml load error in {stage}{context} at {range}: {problem}")
}

/// The marks: the last key's beginning, the token's beginning, and the faulty character.
pub(super) fn of_scanner(problem: &str, [key, token, at]: [Mark; 3]) -> String {
    let (context, from) = match problem {
        "could not find expected ':'" => ("scanning a simple key", key),
        "found a tab character that violates indentation" => ("scanning a plain scalar", token),
        _ if problem.starts_with("found a tab") => ("scanning a block scalar", token),
        _ if problem.starts_with("found unexpected") || problem.contains("escape") => {
            ("scanning a quoted scalar", token)
        }
        _ if problem.starts_with("found character") => ("scanning for the next token", at),
        _ => ("", at),
    };
    told("scanner", context, problem, [from, at])
}

/// The marks: the collection's beginning, and the faulty token.
pub(super) fn of_parser(problem: &str, [within, at]: [Mark; 2]) -> String {
    let (context, from) = match problem.strip_prefix("did not find expected ") {
        Some("key") => ("parsing a block mapping", within),
        Some("'-' indicator") => ("parsing a block collection", within),
        Some("',' or ']'") => ("parsing a flow sequence", within),
        Some("',' or '}'") => ("parsing a flow mapping", within),
        Some("node content") => ("parsing a block node", at),
        _ => ("", at),
    };
    told("parser", context, problem, [from, at])
}

pub(super) fn no_anchor(name: &str, at: Mark) -> String {
    told("composer", "", &format!("unknown anchor '{name}' referenced"), [at, at])
}

/// The words for the complaints about keys that a mapping has twice.
pub(super) fn twice(file: &str, complaints: &str) -> String {
    let complaints = complaints.lines().skip(1).map(str::trim).collect::<Vec<_>>().join("; ");
    format!("failed to parse {file}: yaml: construct errors: line 1: {complaints}")
}

pub(super) fn no_mapping(top: &Value) -> String {
    let found = match top {
        Value::Null => return "empty compose file".to_owned(),
        Value::Array(_) => "seq".to_owned(),
        Value::String(text) if text.chars().count() > 10 => {
            format!("str `{}...`", text.chars().take(7).collect::<String>())
        }
        Value::String(text) => format!("str `{text}`"),
        Value::Bool(truth) => format!("bool `{truth}`"),
        other => format!("int `{other}`"),
    };
    format!("yaml: construct errors: line 1: cannot construct !!{found} into cli.named")
}
