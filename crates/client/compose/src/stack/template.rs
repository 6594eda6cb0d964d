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

/// The text with its variables replaced, or what is wrong.
fn substitute(text: &str, vars: &Vars) -> Result<String, String> {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    let mut wrong = None;
    // asked once: a text full of unclosed braces would be searched to its end for each of them
    let last_brace = text.rfind('}');
    while let Some((before, after)) = rest.split_once('$') {
        out.push_str(before);
        let braced = after.strip_prefix('{');
        if let Some(after) = after.strip_prefix('$') {
            out.push('$');
            rest = after;
            continue;
        }
        let body = braced.unwrap_or(after);
        let closes = last_brace.is_some_and(|at| at >= text.len() - body.len());
        let (whole, tail) = variable(body, closes);
        let tail = if braced.is_some() { tail.strip_prefix('}') } else { Some(tail) };
        let Some(tail) = tail.filter(|_| !whole.is_empty()) else {
            wrong = Some(Cow::Borrowed(text));
            rest = after;
            continue;
        };
        rest = tail;
        // the operators are looked for one after the other anywhere, so `${A:?no-tag}` has a `-`
        let split = |how| whole.split_once(how).map(|(name, operand)| (name, how, operand));
        let (name, how, operand) =
            [":-", "-", ":?", "?"].into_iter().find_map(split).unwrap_or((whole, "", ""));
        let value = vars.get(name).map(String::as_str);
        let filled = value.filter(|value| !value.is_empty());
        let value = match how {
            ":-" => filled.or(Some(operand)),
            "-" => value.or(Some(operand)),
            ":?" => filled,
            "?" => value,
            _ => Some(value.unwrap_or("")),
        };
        // what goes well after a mistake hides it
        wrong = match value {
            Some(value) => {
                out.push_str(value);
                None
            }
            None => Some(format!("required variable {name} is missing a value: {operand}").into()),
        };
    }
    out.push_str(rest);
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
