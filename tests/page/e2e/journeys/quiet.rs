//! The first screen is quiet, and a free lab offers things to try.

use super::{in_view, open};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;

#[test]
fn a_free_lab_offers_three_things_and_a_clock_on_request() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=2 machines")?;
    for (k, printed) in (1..).zip(["Swarm initialized", "converged", "Welcome to nginx"]) {
        journey.click(&format!("[data-suggestions] .cmd:nth-of-type({k}) button"))?;
        journey.see("#prompt:focus")?;
        journey.chord(&[ENTER])?;
        journey.wait_for_text("[role=log]", printed)?;
        journey.see("[data-busy=false]")?;
    }
    ensure!(journey.text(".clock")?.is_empty() && journey.text(".time")?.is_empty());
    ensure!(!journey.has("[data-raft]")?, "Raft is shown though nothing needs it");
    journey.click("[data-show-time]")?;
    in_view(&journey, ".clock")?;
    in_view(&journey, "[data-saved]")
}
