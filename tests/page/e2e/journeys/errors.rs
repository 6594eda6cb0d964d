//! An error leads to its page, and the page to its fix and to a lesson.

use super::{go_on, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;

const LINK: &str = "[data-error-page] a[href*=erro-no-suitable-node]";

/// Shows a task that finds no node, in the terminal and in its service's diagnosis.
fn strand_a_task(journey: &Journey) -> Result<()> {
    let line = "docker service create -d --name x --constraint node.labels.a==b nginx; sleep 1; \
                docker service ps x";
    run(journey, line, "no suitable node")?;
    journey.click("[data-service=x] button")?;
    journey.see(".diagnosis [data-grave]")
}

#[test]
fn an_error_links_to_its_page_but_not_in_a_incident() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?licao=visita-guiada")?;
    strand_a_task(&journey)?;
    journey.see(&format!(".block {LINK}"))?;
    journey.see(&format!(".diagnosis {LINK}"))?;

    open(&journey, "?licao=plantao-pedidos-tudo-atualizado")?;
    strand_a_task(&journey)?;
    ensure!(!journey.has("[data-error-page]")?, "a night tells its cause");
    Ok(())
}

#[test]
fn a_pasted_error_is_found_seen_and_fixed() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "")?;
    journey.click("[data-lesson-menu]")?;
    journey.type_into("[data-search]", "1/1: no suitable node (missing plugin on 3 nodes)")?;
    journey.wait_until("document.querySelectorAll('[data-open-lesson]').length === 1")?;
    journey.pick("[data-open-lesson='erro-no-suitable-node.md']")?;
    journey.see("[data-step=consertar]")?;
    journey.see(".prose a[href*=quanto-cabe-em-um-no]")?;
    journey.type_into("[data-terminal-input]", &ENTER.to_string())?;
    journey.wait_for_text("[role=log]", "scheduling constraints not satisfied")?;
    run(&journey, "docker node update --label-add disk=ssd node2", "")?;
    go_on(&journey)?;
    journey.see("[data-next-lesson][href*=constraints]")
}

#[test]
fn the_free_lab_names_a_cause_and_its_command_removes_it() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?cluster=1 manager, 1 worker")?;
    let line = "echo 'services: {db: {image: \"postgres:17\", environment: [POSTGRES_PASSWORD]}}' \
                > s.yml; echo POSTGRES_PASSWORD=a > .env; docker stack deploy -c s.yml loja";
    run(&journey, line, "Creating service")?;
    journey.wait_for_text("[data-diagnosis=loja_db] summary", "não lê esse arquivo")?;
    journey.see("[data-file-line='s.yml:1']")?;
    journey.see("[data-diagnosis] a[href*=do-compose-para-a-stack]")?;

    journey.click("[data-service=loja_db] button")?;
    journey.wait_for_text("[data-cause]", "não lê esse arquivo")?;
    journey.see(".side details:not([open]) > summary")?;
    journey.click("[data-service=loja_db] button")?;

    journey.click("[data-diagnosis] [data-command*='set -a'] button")?;
    journey.type_into("#prompt", &ENTER.to_string())?;
    journey.see("[data-pane=lesson]:not(:has([data-diagnoses]))")
}
