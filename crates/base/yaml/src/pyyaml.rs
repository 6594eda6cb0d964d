//! Mistakes of YAML in the words of PyYAML, the reader of `docker-compose`.
//!
//! **Left out:** rare mistakes (tags, directives, escapes) keep libyaml's words.

use super::scan::{Mark, Token};
use serde_json::Value;

fn place(file: &str, mark: Mark) -> String {
    format!("\n  in \"{file}\", line {}, column {}", mark.line + 1, mark.column + 1)
}

/// What was being read and from where, if that is another place, then the problem and its place.
fn told(file: &str, context: &str, problem: &str, [from, at]: [Mark; 2]) -> String {
    let (from, at) = (place(file, from), place(file, at));
    let from = if from == at { "" } else { &from };
    format!("while {context}{from}\n{problem}{at}")
}

/// The marks: the last key's beginning, the token's beginning, and the character `next`.
pub(super) fn of_scanner(file: &str, problem: &str, marks: [Mark; 3], next: char) -> String {
    let [key, token, at] = marks;
    let text = match problem {
        "could not find expected ':'" => told(file, "scanning a simple key", problem, [key, at]),
        _ if problem.starts_with("found unexpected") => {
            told(file, "scanning a quoted scalar", problem, [token, at])
        }
        _ if problem.starts_with("found character") || problem.starts_with("found a tab") => {
            let next = next.escape_debug();
            let problem = format!("found character '{next}' that cannot start any token");
            told(file, "scanning for the next token", &problem, [at, at])
        }
        _ => problem.replace("block ", "").replace("in this context", "here") + &place(file, at),
    };
    format!("yaml.scanner.ScannerError: {text}")
}

/// The marks: the collection's beginning, and the token `found`.
pub(super) fn of_parser(file: &str, problem: &str, marks: [Mark; 2], found: &Token) -> String {
    let found = match found {
        Token::BlockMapping => "<block mapping start>",
        Token::BlockSequence => "<block sequence start>",
        Token::BlockEnd => "<block end>",
        Token::StreamEnd => "<stream end>",
        Token::DocumentStart => "<document start>",
        Token::BlockEntry => "-",
        Token::FlowEntry => ",",
        Token::FlowSequence => "[",
        Token::FlowSequenceEnd => "]",
        Token::FlowMapping => "{",
        Token::FlowMappingEnd => "}",
        Token::Key => "?",
        Token::Value => ":",
        _ => "<scalar>",
    };
    let (context, expected) = match problem.strip_prefix("did not find expected ") {
        Some("key") => ("block mapping", "<block end>, but found"),
        Some("'-' indicator") => ("block collection", "<block end>, but found"),
        Some("',' or ']'") => ("flow sequence", "',' or ']', but got"),
        Some("',' or '}'") => ("flow mapping", "',' or '}', but got"),
        Some("node content") => ("block node", "the node content, but found"),
        _ => return format!("yaml.parser.ParserError: {problem}{}", place(file, marks[1])),
    };
    let (context, problem) =
        (format!("parsing a {context}"), format!("expected {expected} '{found}'"));
    format!("yaml.parser.ParserError: {}", told(file, &context, &problem, marks))
}

pub(super) fn no_anchor(file: &str, name: &str, mark: Mark) -> String {
    format!("yaml.composer.ComposerError: found undefined alias '{name}'{}", place(file, mark))
}

pub(super) fn second_document(file: &str, [first, second]: [Mark; 2]) -> String {
    format!(
        "yaml.composer.ComposerError: expected a single document in the stream{}\nbut found \
         another document{}",
        place(file, first),
        place(file, second)
    )
}

pub(super) fn no_mapping(file: &str, top: &Value) -> String {
    let class = match top {
        Value::Null => "NoneType",
        Value::Bool(_) => "bool",
        Value::Number(_) => "int",
        Value::String(_) => "str",
        Value::Array(_) | Value::Object(_) => "list",
    };
    format!("Top level object in '{file}' needs to be an object not '<class '{class}'>'.")
}
