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
    journey.click(".menu.up .item")?;
    journey.see("[data-terminal-input=manager1]")?;
    run(&journey, "docker node ls", "20.10.24")
}

#[test]
fn the_images_of_29_are_a_table_with_explained_columns() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?docker=29")?;
    journey.wait_for_text("[data-release='29']", "engine 28.5")?;
    run(&journey, "docker pull -q sposigor/app-flask-teste:1 && docker images", "DISK USAGE")?;
    journey.wait_for_text(".col[data-help*='descompactada']", "DISK USAGE")
}
