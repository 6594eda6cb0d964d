//! JSON as docker prints it, and `inspect`'s `--format`.

use super::template::{Data, Kind};
use crate::inspection::Found;
use crate::message::Message;
use api::Release;
use serde_json::Value;

/// JSON as docker prints it: four blanks, Go's way with empty arrays and objects.
pub(crate) fn indent(value: &Value) -> String {
    let mut out = String::new();
    write_indented(value, 0, &mut out);
    out
}

fn write_indented(value: &Value, depth: usize, out: &mut String) {
    let pad = |out: &mut String, depth: usize| {
        out.push('\n');
        out.extend(std::iter::repeat_n("    ", depth));
    };
    match value {
        Value::Array(items) if !items.is_empty() => {
            out.push('[');
            for (k, item) in items.iter().enumerate() {
                if k > 0 {
                    out.push(',');
                }
                pad(out, depth + 1);
                write_indented(item, depth + 1, out);
            }
            pad(out, depth);
            out.push(']');
        }
        Value::Object(map) if !map.is_empty() => {
            out.push('{');
            for (k, (key, item)) in map.iter().enumerate() {
                if k > 0 {
                    out.push(',');
                }
                pad(out, depth + 1);
                *out += &Value::from(key.clone()).to_string();
                *out += ": ";
                write_indented(item, depth + 1, out);
            }
            pad(out, depth);
            out.push('}');
        }
        other => *out += &other.to_string(),
    }
}

/// What `inspect` prints for the objects found, and the errors in their order, with those of the
/// template; else why it is no template.
pub(crate) fn render(
    release: Release,
    found: Vec<Result<Found, Message>>,
    format: &str,
    raw: bool,
) -> Result<(String, Vec<Message>), String> {
    let told = |why| format!("template parsing error: {why}");
    let template = super::parse(release, format).map_err(told)?;
    let compact = format == "json" && release >= Release::V29;
    let (mut text, mut all, mut errors) = (String::new(), Vec::new(), Vec::new());
    for one in found {
        let (value, of) = match one {
            Ok(found) => found,
            Err(why) => {
                errors.push(why);
                continue;
            }
        };
        if format.is_empty() || compact {
            all.push(value);
            continue;
        }
        let read = super::inspect_29::as_read(&value, of);
        let typed = template.execute(&Data { root: &read, kind: Kind::Struct(of) });
        let done = typed.or_else(|why| match raw {
            // Go reads the answer again, into maps
            true => {
                let mut maps = value.clone();
                maps.sort_all_objects();
                template.execute(&Data { root: &maps, kind: Kind::Raw })
            }
            false => Err(why),
        });
        match done {
            Ok(one) => text += &(one + "\n"),
            Err(why) => errors.push(told(why).into()),
        }
    }
    if compact {
        text = format!("{}\n", Value::Array(all));
    } else if format.is_empty() {
        text = indent(&Value::Array(all)) + "\n";
    }
    Ok((text, errors))
}
