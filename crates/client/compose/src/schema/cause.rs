//! A file's mistake in the words of Compose 5, which tells the deepest one only.
//!
//! **Left out:** the numbers of a list's items in the path, and texts that stand for a truth or a
//! number at places that have no cast.

use super::objections::{Fault, What, walk};
use super::{FILE, Kind, PLUGIN_5};
use serde_json::Value;

/// Holds a file against the schema.
pub(crate) fn validate(file: &Value) -> Result<(), String> {
    let mut faults = Vec::new();
    walk((&FILE, PLUGIN_5), file, &mut Vec::new(), &mut faults);
    let Some((path, what)) = deepest(&faults) else { return Ok(()) };
    let quoted = |names: &[&str]| format!("'{}'", names.join("', '"));
    let why = match what {
        What::Kinds([Kind::Boolean]) => "must be a boolean or string".to_owned(),
        What::Kinds([Kind::Integer]) => "must be a integer or string".to_owned(),
        What::Kinds(kinds) => {
            let name = |kind: &Kind| match kind {
                Kind::List => "array",
                kind => super::validate::kind_name(*kind),
            };
            format!("must be a {}", kinds.iter().map(name).collect::<Vec<_>>().join(" or "))
        }
        What::Choices(choices) => format!("value must be one of {}", quoted(choices)),
        What::Required(name) => format!("missing property '{name}'"),
        What::Unknown(keys) => format!("additional properties {} not allowed", quoted(keys)),
        What::Twice | What::Format | What::Shapes(_) => "is invalid".to_owned(),
    };
    let path: Vec<&str> =
        path.iter().map(|name| if name.is_empty() { "0" } else { name }).collect();
    Err(format!("{} {why}", path.join(".")))
}

/// The first of the deepest mistakes, with its path. One against a shape that fits the value's
/// kind goes before those against the other shapes.
fn deepest<'a, 'f>(faults: &'f [Fault<'a>]) -> Option<(Vec<&'a str>, &'f What<'a>)> {
    let causes = faults.iter().filter_map(|fault| match &fault.what {
        What::Shapes(inner) => {
            deepest(inner).map(|(below, what)| ([fault.path.clone(), below].concat(), what))
        }
        what => Some((fault.path.clone(), what)),
    });
    causes.rev().max_by_key(|(path, what)| (path.len(), !matches!(what, What::Kinds(_))))
}
