//! A free lab runs Docker 29.7 unless its address or a template chooses another, and it remembers.

use crate::{open, run};
use anyhow::{Result, ensure};
use e2e::Journey;

#[test]
fn a_free_lab_runs_the_docker_that_was_chosen() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 manager")?;
    journey.see("[data-release='29.7']")?;
    run(&journey, "docker -v", "Docker version 29")?;

    open(&journey, "?cluster=1 manager&docker=20.10")?;
    journey.see("[data-release='20.10']")?;
    run(&journey, "docker stack deploy --detach=false -c a.yml a", "unknown flag")?;
    journey.wait_for_text("[role=log]", "só existe no Docker 29")?;
    open(&journey, "")?;
    journey.wait_for_text("[role=log] .row", "unknown flag")?;
    run(&journey, "docker -v", "Docker version 20.10")?;

    open(&journey, "?cluster=1 manager")?;
    journey.wait_for_text("[role=log] .row", "Docker version 29")?;
    journey.click("[data-models]")?;
    journey.click("[data-choose-docker='20.10']")?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:#?}");
    journey.click(".models .item")?;
    journey.see("[data-terminal-input=manager1]")?;
    run(&journey, "docker node ls", "20.10.24")
}
