//! Reads a check's value as people type it in a command: `80:8080`, `nginx`, `128M`, `5s`.

use crate::checks::condition::{Cmp, Kind};
use crate::checks::eval::{compare, glob};
use std::collections::BTreeSet;

/// `docker inspect` counts CPUs in billionths. Nobody asks for fewer of those than this.
const MIN_NANO_CPUS: i64 = 1_000_000;

/// The number that `docker inspect` prints at a path for a flag's value.
pub(super) fn number_at(path: &str, typed: &str) -> Option<i64> {
    if path.ends_with("Bytes") {
        return docker::parse_bytes(typed).ok();
    }
    if path.ends_with("NanoCPUs") {
        let is_inspected = typed.parse::<i64>().is_ok_and(|nano| nano >= MIN_NANO_CPUS);
        return docker::parse_cpus(typed).ok().filter(|_| !is_inspected);
    }
    docker::parse_duration(typed).ok()
}

/// Whether a column has the value that a flag's spelling stands for.
pub(super) fn is_same(column: &str, actual: &str, cmp: Cmp, typed: &str) -> bool {
    match column {
        _ if !matches!(cmp, Cmp::Eq | Cmp::Ne) => false,
        "image" => short_image(actual).eq_ignore_ascii_case(short_image(typed)),
        "ports" => port_pattern(typed).is_some_and(|pattern| glob(&pattern, actual)),
        _ => false,
    }
}

/// Compares a column that says where a service runs or may run. `None` for any other column.
pub(super) fn placement(
    kind: Kind,
    column: &str,
    actual: &str,
    cmp: Cmp,
    typed: &str,
) -> Option<bool> {
    if column == "constraint" || column.ends_with(".Placement.Constraints") {
        return Some(compare(&compact(actual), cmp, &compact(typed)));
    }
    if (kind, column) != (Kind::Service, "nodes") {
        return None;
    }
    let [actual, typed] = [actual, typed]
        .map(|list| BTreeSet::from_iter(list.split(',').map(|name| name.trim().to_lowercase())));
    match cmp {
        Cmp::Eq => Some(actual == typed),
        // `nodes != node4` is read as "it does not run on node4", wherever else it runs.
        Cmp::Ne => Some(actual.is_disjoint(&typed)),
        Cmp::Lt | Cmp::Le | Cmp::Gt | Cmp::Ge | Cmp::Glob => None,
    }
}

/// Constraints without the blanks that Swarm trims from each key and value.
fn compact(constraints: &str) -> String {
    ["==", "!=", ","].iter().fold(constraints.to_owned(), |text, sign| {
        Vec::from_iter(text.split(sign).map(str::trim)).join(sign)
    })
}

fn short_image(image: &str) -> &str {
    let image = image.trim_start_matches("docker.io/").trim_start_matches("library/");
    image.strip_suffix(":latest").unwrap_or(image)
}

/// A pattern for the lists of ports that include the value of one `--publish`.
fn port_pattern(typed: &str) -> Option<String> {
    let (ports, protocol) = typed.split_once('/').unwrap_or((typed, "tcp"));
    let (published, target) = ports.split_once(':')?;
    let (published, target) = (published.parse::<u16>().ok()?, target.parse::<u16>().ok()?);
    Some(format!("*:{published}->{target}/{protocol}*"))
}
