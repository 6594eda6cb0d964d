//! Variables in a file's texts: `$NAME`, `${NAME:-default}`, `${NAME:?why}` and their kin.
//!
//! Docker: `cli/compose/interpolation`, `cli/compose/template` and the list of casts in
//! `cli/compose/loader/interpolate.go`. Names and defaults are read by one rule with braces and
//! without, so `$TAG-alpine` is TAG with the default `alpine`, here as there.

use crate::Vars;
use api::Complaint;
use serde_json::{Map, Number, Value};
use std::borrow::Cow;
use template::quote;

/// Replaces the variables everywhere in a file.
pub(super) fn interpolate(file: &mut Map<String, Value>, vars: &Vars) -> Result<(), Complaint> {
    each_scalar(file, &mut Vec::new(), &mut |path, value| {
        let Some(text) = value.as_str().filter(|text| text.contains('$')) else { return Ok(()) };
        let new = substitute(text, vars).map_err(|what| {
            format!(
                "invalid interpolation format for {}: {}; you may need to escape any $ with \
                 another $",
                path.join("."),
                quote(&what)
            )
        })?;
        if new != text {
            *value = cast(path, new).map_err(|why| not_cast(path, &why))?;
        }
        Ok(())
    })
}

/// Docker's words for a text that is not what its place wants.
pub(crate) fn not_cast(path: &[String], why: &str) -> String {
    format!("error while interpolating {}: failed to cast to expected type: {why}", path.join("."))
}

/// What is done to a scalar, given the names that lead to it.
type Change<'a> = dyn FnMut(&[String], &mut Value) -> Result<(), Complaint> + 'a;

/// Goes through all scalars below `path`; an item of a list has the name `[]`.
pub(crate) fn each_scalar(
    map: &mut Map<String, Value>,
    path: &mut Vec<String>,
    change: &mut Change<'_>,
) -> Result<(), Complaint> {
    for (name, value) in map {
        path.push(name.clone());
        inner(value, path, change)?;
        path.pop();
    }
    Ok(())
}

fn inner(
    value: &mut Value,
    path: &mut Vec<String>,
    change: &mut Change<'_>,
) -> Result<(), Complaint> {
    match value {
        Value::Array(list) => {
            path.push("[]".to_owned());
            for value in list {
                inner(value, path, change)?;
            }
            path.pop();
            Ok(())
        }
        Value::Object(map) => each_scalar(map, path, change),
        scalar => change(path, scalar),
    }
}

/// One place where a text names a variable.
#[derive(Clone, Copy, Debug)]
pub struct Mention<'a> {
    /// The variable.
    pub name: &'a str,
    /// It stands in braces.
    pub is_braced: bool,
    /// All of the text before its `$`.
    pub before: &'a str,
    /// All of the text behind it.
    pub after: &'a str,
    /// One of [`OPERATORS`], or empty.
    operator: &'static str,
    operand: &'a str,
}

/// Docker looks for these one after the other anywhere, so `${A:?no-tag}` has the operator `-`.
const OPERATORS: [&str; 4] = [":-", "-", ":?", "?"];

impl<'a> Mention<'a> {
    /// Reads what follows the `$` at `at`. `last_brace` is the place of the text's last `}`.
    fn read(text: &'a str, at: usize, last_brace: Option<usize>) -> Option<Self> {
        let (before, rest) = text.split_at(at);
        let is_braced = rest.starts_with("${");
        let body = rest.strip_prefix(if is_braced { "${" } else { "$" })?;
        let (whole, tail) = variable(body, last_brace > Some(at));
        if whole.is_empty() {
            return None;
        }
        let after = if is_braced { tail.strip_prefix('}')? } else { tail };
        let plain = Self { name: whole, is_braced, before, after, operator: "", operand: "" };
        for operator in OPERATORS {
            if let Some((name, operand)) = whole.split_once(operator) {
                return Some(Self { name, operator, operand, ..plain });
            }
        }
        Some(plain)
    }

    /// Whether the text itself gives a value for the case that the variable is not set.
    #[must_use]
    pub fn has_default(&self) -> bool {
        matches!(self.operator, ":-" | "-")
    }

    /// What replaces it; `None` if it is required and missing.
    fn value(&self, vars: &'a Vars) -> Option<&'a str> {
        let value = vars.get(self.name).map(String::as_str);
        let filled = value.filter(|value| !value.is_empty());
        match self.operator {
            ":-" => filled.or(Some(self.operand)),
            "-" => value.or(Some(self.operand)),
            ":?" => filled,
            "?" => value,
            _ => Some(value.unwrap_or("")),
        }
    }
}

enum Piece<'a> {
    Text(&'a str),
    Variable(Mention<'a>),
    /// A `$` that begins no variable.
    Malformed,
}

fn pieces(text: &str) -> Vec<Piece<'_>> {
    // A text full of unclosed braces must not be searched to its end for each of them.
    let last_brace = text.rfind('}');
    let mut pieces = Vec::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('$') {
        pieces.push(Piece::Text(before));
        let dollar = text.len() - after.len() - 1;
        if let Some(after) = after.strip_prefix('$') {
            pieces.push(Piece::Text("$"));
            rest = after;
        } else if let Some(mention) = Mention::read(text, dollar, last_brace) {
            pieces.push(Piece::Variable(mention));
            rest = mention.after;
        } else {
            pieces.push(Piece::Malformed);
            rest = after;
        }
    }
    pieces.push(Piece::Text(rest));
    pieces
}

/// The variables that Docker fills into one value of a stack file.
pub fn mentions(text: &str) -> impl Iterator<Item = Mention<'_>> {
    pieces(text).into_iter().filter_map(|piece| match piece {
        Piece::Variable(mention) => Some(mention),
        Piece::Text(_) | Piece::Malformed => None,
    })
}

/// The text with its variables replaced, or what is wrong.
pub fn substitute(text: &str, vars: &Vars) -> Result<String, String> {
    let mut out = String::with_capacity(text.len());
    let mut wrong = None;
    for piece in pieces(text) {
        match piece {
            Piece::Text(plain) => out.push_str(plain),
            Piece::Malformed => wrong = Some(Cow::Borrowed(text)),
            Piece::Variable(mention @ Mention { name, operand, .. }) => {
                let Some(value) = mention.value(vars) else {
                    let why = format!("required variable {name} is missing a value: {operand}");
                    wrong = Some(why.into());
                    continue;
                };
                out.push_str(value);
                // As in Docker, a variable that goes well hides an earlier mistake.
                wrong = None;
            }
        }
    }
    wrong.map_or(Ok(out), |what| Err(what.into_owned()))
}

/// A name with what an operator adds to it, and what follows. `closes`: a `}` is still to come.
fn variable(text: &str, closes: bool) -> (&str, &str) {
    let word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let starts = text.starts_with(|c: char| word(c) && !c.is_ascii_digit());
    let name = if starts { text.find(|c| !word(c)).unwrap_or(text.len()) } else { 0 };
    let after = text.get(name..).unwrap_or("");
    let operator = after.strip_prefix(':').unwrap_or(after).starts_with(['-', '?']);
    let end = if !operator || name == 0 {
        name
    } else if closes {
        after.find('}').map_or(text.len(), |end| name + end)
    } else {
        text.len()
    };
    text.split_at(end)
}

#[derive(Clone, Copy)]
enum Cast {
    Int,
    Float,
    Bool,
}

/// Places whose texts become something else once a variable was replaced in them.
static CASTS: &[(&str, Cast)] = &[
    ("services.*.configs.[].mode", Cast::Int),
    ("services.*.secrets.[].mode", Cast::Int),
    ("services.*.healthcheck.retries", Cast::Int),
    ("services.*.healthcheck.disable", Cast::Bool),
    ("services.*.deploy.replicas", Cast::Int),
    ("services.*.deploy.update_config.parallelism", Cast::Int),
    ("services.*.deploy.update_config.max_failure_ratio", Cast::Float),
    ("services.*.deploy.rollback_config.parallelism", Cast::Int),
    ("services.*.deploy.rollback_config.max_failure_ratio", Cast::Float),
    ("services.*.deploy.restart_policy.max_attempts", Cast::Int),
    ("services.*.deploy.placement.max_replicas_per_node", Cast::Int),
    ("services.*.ports.[].target", Cast::Int),
    ("services.*.ports.[].published", Cast::Int),
    ("services.*.ulimits.*", Cast::Int),
    ("services.*.ulimits.*.hard", Cast::Int),
    ("services.*.ulimits.*.soft", Cast::Int),
    ("services.*.oom_score_adj", Cast::Int),
    ("services.*.scale", Cast::Int),
    ("services.*.privileged", Cast::Bool),
    ("services.*.read_only", Cast::Bool),
    ("services.*.stdin_open", Cast::Bool),
    ("services.*.tty", Cast::Bool),
    ("services.*.volumes.[].read_only", Cast::Bool),
    ("services.*.volumes.[].volume.nocopy", Cast::Bool),
    ("networks.*.external", Cast::Bool),
    ("networks.*.internal", Cast::Bool),
    ("networks.*.attachable", Cast::Bool),
    ("volumes.*.external", Cast::Bool),
    ("secrets.*.external", Cast::Bool),
    ("configs.*.external", Cast::Bool),
];

/// A text as what its place wants.
pub(crate) fn cast(path: &[String], text: String) -> Result<Value, String> {
    let here = |pattern: &str| {
        let mut parts = pattern.split('.');
        path.iter().all(|name| parts.next().is_some_and(|part| part == "*" || part == name))
            && parts.next().is_none()
    };
    // a look at the end spares most patterns the whole comparison
    let last = path.last().map_or("", String::as_str);
    let ends = |pattern: &str| pattern.ends_with(last) || pattern.ends_with('*');
    match CASTS.iter().find(|(pattern, _)| ends(pattern) && here(pattern)) {
        None => Ok(Value::String(text)),
        Some((_, Cast::Int)) => text.parse::<i64>().map(Value::from).map_err(|_| {
            let digits = text.strip_prefix(['+', '-']).unwrap_or(&text);
            let number = !digits.is_empty() && digits.chars().all(|c| c.is_ascii_digit());
            let why = if number { "value out of range" } else { "invalid syntax" };
            format!("strconv.Atoi: parsing {}: {why}", quote(&text))
        }),
        Some((_, Cast::Float)) => match template::float(&text).and_then(Number::from_f64) {
            Some(number) => Ok(Value::Number(number)),
            None => Err(format!("strconv.ParseFloat: parsing {}: invalid syntax", quote(&text))),
        },
        Some((_, Cast::Bool)) => match text.to_lowercase().as_str() {
            "y" | "yes" | "true" | "on" => Ok(Value::Bool(true)),
            "n" | "no" | "false" | "off" => Ok(Value::Bool(false)),
            _ => Err(format!("invalid boolean: {text}")),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn put(text: &str) -> Result<String, String> {
        let vars = Vars::from([
            ("TAG".to_owned(), "1.25".to_owned()),
            ("EMPTY".to_owned(), String::new()),
        ]);
        substitute(text, &vars)
    }

    #[test]
    fn variables_are_replaced() {
        for (text, want) in [
            ("nginx:$TAG", "nginx:1.25"),
            ("nginx:${TAG}-alpine", "nginx:1.25-alpine"),
            ("a$$b", "a$b"),
            ("${EMPTY:-x}${EMPTY-x}${NONE-y}${NONE:-z}", "xyz"),
            ("${TAG:?needed}", "1.25"),
            ("$NONE-alpine x}y", "alpine x}y"),
            ("${NONE:?no-tag}", "tag"),
            ("$NONE", ""),
            ("${NONE:-}", ""),
        ] {
            assert_eq!(put(text), Ok(want.to_owned()), "{text}");
        }
    }

    #[test]
    fn what_cannot_be_replaced_is_told() {
        let missing = "required variable NONE is missing a value: say it";
        assert_eq!(put("${NONE:?say it}"), Err(missing.to_owned()));
        for text in ["${", "a $ b", "${1}", "${TAG", "$1"] {
            assert_eq!(put(text), Err(text.to_owned()));
        }
    }
}
