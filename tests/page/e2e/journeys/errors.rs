//! An error leads to its page, and the page to its cure and to a lesson.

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
fn an_error_links_to_its_page_but_not_in_a_night() -> Result<()> {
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
fn a_pasted_error_is_found_seen_and_cured() -> Result<()> {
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
