//! Chooses the lines of a log that a report quotes. No finding, level or cure depends on them.

use crate::report::cause::Cause;
use crate::report::mask::Mask;
use crate::trials::baseline::{Service, Status};

/// The most characters of a service's last words.
const LONGEST: usize = 300;

/// The end of a service's log, or the output of its failed check.
pub(crate) fn last_words(service: &Service, mask: &Mask) -> String {
    let log = &service.traces.log;
    let from = if matches!(service.status, Status::Fails(Cause::Unhealthy, _)) {
        log.len().saturating_sub(1)
    } else {
        let error = log.iter().rposition(|line| line.to_lowercase().starts_with("error"));
        error.unwrap_or(log.len().saturating_sub(2))
    };
    let lines: Vec<_> = log[from..].iter().take(2).map(|line| plain(line)).collect();
    // A value that is cut in two would no longer be found.
    mask.quoted(&lines.join(" ")).chars().take(LONGEST).collect()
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
