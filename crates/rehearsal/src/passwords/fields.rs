//! Lists every value of a stack file, and knows the fields that cannot hold a secret.

use super::names::{self, is_in};
use std::ops::Range;
use yaml::edit::Scalar;

/// The keys of a service that hold only names, numbers, paths and Docker's own words.
const SERVICE_KEYS: &str = "image ports expose networks network_mode volumes tmpfs secrets configs \
    env_file depends_on links restart stop_grace_period stop_signal container_name hostname user \
    working_dir init tty stdin_open read_only privileged cap_add cap_drop ulimits";
/// The same for a network, a volume, a secret or a config.
const RESOURCE_KEYS: &str = "name driver external file attachable internal ipam";
/// The keys whose list items have the form `NAME=value`.
const ASSIGNMENTS: &str = "environment labels args sysctls";
/// The last words of the variables that say where something is.
const LOCATIONS: &str = "HOST HOSTNAME PORT FILE";

/// A value or a comment of a stack file.
pub struct Field {
    /// Its key, or its variable. A comment has `#`.
    pub name: String,
    /// Its bytes in the file, without the name of its variable.
    pub span: Range<usize>,
    /// Whether it is known not to be a secret.
    pub is_harmless: bool,
}

/// All that a stack file holds besides its keys. A text that is no YAML counts as comments.
#[must_use]
pub fn fields(text: &str) -> Vec<Field> {
    let is_yaml = yaml::read(text.as_bytes(), yaml::Dialect::Stack, "").is_ok();
    let scalars = is_yaml.then(|| yaml::edit::scalars(text)).flatten();
    let Some(scalars) = scalars else { return comments(text, 0..text.len(), true) };
    let (mut all, mut end) = (Vec::new(), 0);
    for scalar in scalars {
        all.extend(comments(text, end..scalar.span.start, false));
        end = scalar.span.end;
        all.push(field(text, scalar));
    }
    all.extend(comments(text, end..text.len(), false));
    all
}

/// Whether a variable says where something is, in a value that does not look like a secret.
pub(crate) fn is_location(name: &str, value: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "._-:/".contains(c);
    names::words(name).last().is_some_and(|word| is_in(LOCATIONS, word))
        && value.chars().all(is_plain)
        && names::random_parts(value).is_empty()
}

fn field(text: &str, Scalar { path, mut span }: Scalar) -> Field {
    let path = Vec::from_iter(path.iter().map(String::as_str));
    let mut name = path.last().copied().unwrap_or_default();
    let unquoted = text[span.clone()].trim_start_matches(['"', '\'']);
    if is_in(ASSIGNMENTS, name)
        && let Some((variable, value)) = unquoted.split_once('=')
        && variable.chars().all(names::is_name_char)
    {
        (name, span.start) = (variable, span.end - value.len());
    }
    let value = text[span.clone()].trim_matches(['"', '\'']);
    let is_harmless = match path.as_slice() {
        ["version"] | ["services", _, "logging", "driver"] => true,
        ["services", _, "environment", ..] => is_location(name, value),
        ["services", _, "deploy", key, ..] => *key != "labels",
        ["services", _, "healthcheck", key, ..] => *key != "test",
        ["services", _, key, rest @ ..] => {
            is_in(SERVICE_KEYS, key) && !rest.contains(&"driver_opts")
        }
        ["networks" | "volumes" | "secrets" | "configs", _, key, ..] => is_in(RESOURCE_KEYS, key),
        _ => false,
    };
    Field { name: name.to_owned(), span, is_harmless }
}

/// The comments between two values. Docker reads nothing after the first document, so from there
/// on, `is_unread` makes every line a comment.
fn comments(text: &str, gap: Range<usize>, mut is_unread: bool) -> Vec<Field> {
    let (mut all, mut start) = (Vec::new(), gap.start);
    for line in text[gap.clone()].split_inclusive('\n') {
        let from = if is_unread { Some(0) } else { line.find('#').map(|at| at + 1) };
        if let Some(from) = from.filter(|from| !line[*from..].trim().is_empty()) {
            let span = start + from..start + line.trim_end().len();
            all.push(Field { name: "#".to_owned(), span, is_harmless: false });
        }
        is_unread |= gap.start > 0 && (line.starts_with("---") || line.starts_with("..."));
        start += line.len();
    }
    all
}
