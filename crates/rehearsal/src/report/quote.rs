//! Chooses the lines of a log that a report quotes. No finding, level or fix depends on them.

use crate::diagnosis::observation::{Observed, Status};
use crate::report::cause::Cause;
use crate::report::mask::Mask;

/// The most characters of a service's last words.
const LONGEST: usize = 300;

/// The end of a service's log, or the output of its failed check.
pub(crate) fn last_words(service: &Observed, mask: &Mask) -> String {
    let is_unhealthy = matches!(service.status, Status::Fails(Cause::Unhealthy, _));
    let lines = last_lines(&service.traces.log, is_unhealthy, 2);
    // A value that is cut in two would no longer be found.
    mask.quoted(&lines.join(" ")).chars().take(LONGEST).collect()
}

/// A log from its last error on. That of an unhealthy container ends with the check's output.
pub(crate) fn last_lines(log: &[String], is_unhealthy: bool, maximum: usize) -> Vec<String> {
    let from = if is_unhealthy {
        log.len().saturating_sub(1)
    } else {
        let error = log.iter().rposition(|line| line.to_lowercase().starts_with("error"));
        error.unwrap_or(log.len().saturating_sub(2))
    };
    log[from..].iter().take(maximum).map(|line| plain(line)).collect()
}

/// Traefik's last complaint about a service. It does not name a service that it skips, so such a
/// line is quoted only if no other service fails.
pub(crate) fn of_proxy(log: &[String], service: &str, fails_alone: bool) -> Option<String> {
    let mut errors = log.iter().filter(|line| line.to_lowercase().contains("err"));
    let named = errors.rfind(|line| line.contains(service) && !line.contains("ACME"));
    let skipped = log.iter().rfind(|line| fails_alone && line.contains("Skip container"));
    named.or(skipped).map(|line| plain(line))
}

/// A line without its JSON, if it has a message or an error in that form.
fn plain(line: &str) -> String {
    let fields: serde_json::Value = serde_json::from_str(line).unwrap_or_default();
    let parts: Vec<_> =
        ["message", "msg", "error"].iter().filter_map(|key| fields[key].as_str()).collect();
    if parts.is_empty() { line.to_owned() } else { parts.join(": ") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_is_quoted_as_a_sentence() {
        for (seen, wanted) in [
            (r#"{"level":"error","error":"no field","message":"Failed"}"#, "Failed: no field"),
            (r#"{"a":1}"#, r#"{"a":1}"#),
            ("exit 1", "exit 1"),
        ] {
            assert_eq!(plain(seen), wanted, "{seen:?}");
        }
    }
}
