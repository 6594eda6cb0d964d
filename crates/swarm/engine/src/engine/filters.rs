//! What `--filter` means for all kinds of objects (moby `api/types/filters`).

use api::{ApiError, ErrorKind, Filters, Labels, Release, Timestamp};
use sh::Regex;

/// moby's word for a filter that a list does not have.
pub(super) fn check_keys(
    release: Release,
    filters: &Filters,
    known: &[&str],
) -> Result<(), ApiError> {
    match filters.keys().find(|key| !known.contains(&key.as_str())) {
        Some(key) => Err(ApiError::of(400, ErrorKind::InvalidFilter(key.clone()), release)),
        None => Ok(()),
    }
}

/// A filter that has only these values.
pub(super) fn check_truth(
    release: Release,
    filters: &Filters,
    key: &str,
    known: &[&str],
) -> Result<(), ApiError> {
    let Some(values) = filters.get(key) else { return Ok(()) };
    if values.iter().any(|value| known.contains(&value.as_str())) {
        return Ok(());
    }
    let all: Vec<&str> = values.iter().map(String::as_str).collect();
    Err(ApiError::of(400, ErrorKind::InvalidFilter(format!("{key}=[{}]", all.join(" "))), release))
}

/// `label=KEY` or `label=KEY=VALUE`, all of them; `label!` none of them.
pub(super) fn has_labels(filters: &Filters, labels: &Labels) -> bool {
    let matches = |wanted: &String| match wanted.split_once('=') {
        Some((key, value)) => labels.get(key).is_some_and(|own| own == value),
        None => labels.contains_key(wanted),
    };
    filters.get("label").is_none_or(|all| all.iter().all(matches))
        && filters.get("label!").is_none_or(|all| !all.iter().any(matches))
}

/// The rule of most `name` filters: the name itself, or a regular expression that is found in it.
pub(super) fn matches(pattern: &str, name: &str) -> bool {
    pattern == name || Regex::new(pattern, true, false).is_ok_and(|regex| regex.is_match(name))
}

/// Whether what was made then is old enough for `until`, in seconds of Unix time.
pub(super) fn is_before(filters: &Filters, created: Timestamp, before_s: u64) -> bool {
    let unix = (api::EPOCH_UNIX_S * 1_000_000 + created.0).saturating_sub(before_s * 1_000_000);
    let until = filters.get("until").into_iter().flatten().filter_map(|v| v.parse::<u64>().ok());
    until.into_iter().all(|until| unix <= until * 1_000_000)
}
