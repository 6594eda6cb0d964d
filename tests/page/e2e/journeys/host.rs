//! The host answers with errors for a while, or has a newer course than the browser has kept.

use crate::gaps::{READY, starts_offline};
use anyhow::{Result, ensure};
use e2e::Journey;

/// Some hosts give an error the same lifetime as a file.
const STORED: &str = "Cache-Control: max-age=3600\r\n";

/// A first visit in which a request for each of these files gets an error.
fn is_kept_despite(status: u16, headers: &str, files: &[&str]) -> Result<()> {
    let journey = Journey::start()?;
    journey.allow_caching();
    for file in files {
        journey.refuse_once(file, status, headers);
    }
    journey.goto("")?;
    journey.see(&format!("[data-simulator=here] {READY}"))?;
    let unmet = journey.unmet_refusals();
    ensure!(unmet.is_empty(), "nobody asked for {unmet:?}");
    starts_offline(&journey)
}

#[test]
fn a_bare_error_does_not_end_the_keeping() -> Result<()> {
    is_kept_despite(503, "", &["/packs/", "/simulator.5-", "/sw.js"])
}

#[test]
fn a_stored_error_for_a_file_of_any_kind_does_not_end_the_keeping() -> Result<()> {
    let scripts = ["/transfer-", "/keeping-", "/worker-", "/sw.js"];
    let others = ["/web-", "/simulator.0-", "/texts/pt.txt", "/packs/"];
    is_kept_despite(429, STORED, &[scripts, others].concat())
}

#[test]
fn a_file_that_is_absent_for_a_while_does_not_end_the_keeping() -> Result<()> {
    is_kept_despite(404, STORED, &[&["/packs/", "/sw.js"][..], &["/simulator.5-"; 8]].concat())
}
