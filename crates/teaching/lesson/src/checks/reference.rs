//! Reads references such as `{var.field}`, and fills them into texts.

use crate::checks::condition::Reference;

/// Longest text that references may make: a few letters of a lesson can stand for a megabyte.
const MAX_FILLED: usize = 64 << 10;

/// Fills `{var.field}` into a text; what `look_up` does not know stays as it is.
///
/// References beyond [`MAX_FILLED`] stay as they are written.
pub(crate) fn fill(text: &str, look_up: &dyn Fn(&Reference) -> Option<String>) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('{') {
        out.push_str(before);
        let known = after
            .split_once('}')
            .and_then(|(inner, tail)| Some((look_up(&parse_reference(inner)?)?, tail)));
        match known {
            Some((value, tail)) if out.len() + value.len() <= MAX_FILLED => {
                out.push_str(&value);
                rest = tail;
            }
            Some(_) | None => {
                out.push('{');
                rest = after;
            }
        }
    }
    out.push_str(rest);
    out
}

/// `var`, `var.field`, `var.field:4`, without the braces.
pub fn parse_reference(inner: &str) -> Option<Reference> {
    let (path, take) = match inner.rsplit_once(':') {
        Some((path, number)) => (path, Some(number.parse().ok()?)),
        None => (inner, None),
    };
    let (var, field) = match path.split_once('.') {
        Some((var, field)) if !field.is_empty() => (var, Some(field.to_owned())),
        Some(_) => return None,
        None => (path, None),
    };
    let mut chars = var.chars();
    let first = chars.next()?;
    let good = (first.is_alphabetic() || first == '_')
        && chars.all(|c| c.is_alphanumeric() || c == '_' || c == '-');
    good.then(|| Reference { var: var.to_owned(), field, take })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unknown_references_stay() {
        let look = |r: &Reference| (r.var == "svc").then(|| "web".to_owned());
        assert_eq!(fill("{svc.name} {{.Name}} {1..3} {x}", &look), "web {{.Name}} {1..3} {x}");
    }
}
