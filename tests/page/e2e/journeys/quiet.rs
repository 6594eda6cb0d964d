//! The first screen is quiet, and a free lab offers things to try.

use super::{in_view, open};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;

#[test]
fn a_free_lab_leads_to_a_swarm_with_a_site_and_has_a_clock_on_request() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=2 machines")?;
    for (line, printed) in [
        ("init", "Swarm initialized"),
        ("join", "joined a swarm"),
        ("create", "converged"),
        ("curl", "Welcome to nginx"),
    ] {
        journey.press(&format!("[data-suggestions] [data-command*={line}] button"))?;
        journey.see("#prompt:focus")?;
        journey.chord(&[ENTER])?;
        journey.wait_for_text(".panels", printed)?;
        journey.see("[data-busy=false]")?;
    }
    ensure!(journey.text(".clock")?.is_empty() && journey.text(".time")?.is_empty());
    ensure!(!journey.has("[data-raft]")?, "Raft is shown though nothing needs it");
    journey.click("[data-show-time]")?;
    in_view(&journey, ".clock")?;
    in_view(&journey, "[data-saved]")
}
