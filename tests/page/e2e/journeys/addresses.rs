//! Each view has an address, and Back, Forward, a reload and a new tab lead there.

use crate::{open, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use serde_json::json;
use std::fs;
use std::path::Path;

/// Waits until the address has this end, and the page shows an element.
fn is_at(journey: &Journey, end: &str, css: &str) -> Result<()> {
    journey.wait_until(&format!("location.href === '{}{end}'", journey.address()))?;
    journey.see(css)
}

fn go(journey: &Journey, entries: i32) -> Result<()> {
    journey.script("history.go(arguments[0])", &json!([entries])).map(drop)
}

#[test]
fn back_forward_and_a_new_tab_lead_to_each_view() -> Result<()> {
    const FIRST: (&str, &str) = ("visita-guiada.html", "[data-lesson='visita-guiada.md']");
    const HOME: (&str, &str) = ("?tela=curso", ".home");
    const JOBS: (&str, &str) = ("jobs.html", "[data-lesson='jobs.md']");
    let journey = Journey::start()?;
    let shows = |(end, css): (&str, &str)| is_at(&journey, end, css);
    open(&journey, "")?;
    shows(FIRST)?;
    run(&journey, "echo meu trabalho", "meu trabalho")?;
    journey.click("[data-lesson-menu]")?;
    shows(HOME)?;
    journey.choose_route(1)?;
    let link = "return document.querySelector(\"a[data-open-lesson='jobs.md']\").href";
    let link = journey.script(link, &json!([]))?;
    journey.pick("[data-open-lesson='jobs.md']")?;
    shows(JOBS)?;

    go(&journey, -1)?;
    shows(HOME)?;
    journey.wait_until("document.querySelector('.home').scrollTop > 100")?;
    journey.wait_until("document.title.startsWith('Docker Swarm')")?;
    journey.reload()?;
    shows(HOME)?;
    go(&journey, -1)?;
    shows(FIRST)?;
    journey.wait_for_text("[role=log] .row", "meu trabalho")?;
    go(&journey, 2)?;
    shows(JOBS)?;

    journey.another_tab()?;
    let end = link.as_str().and_then(|link| link.strip_prefix(journey.address()));
    open(&journey, end.context("the link leads elsewhere")?)?;
    shows(JOBS)
}

#[test]
fn a_free_lab_and_a_rehearsal_outlast_a_reload() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=2 machines&fbclid=x")?;
    is_at(&journey, "?cluster=2+machines", "[data-machine=node2]")?;
    journey.click("[data-models]")?;
    journey.click(".models .item")?;
    journey.wait_until("location.search.startsWith('?lab=')")?;
    run(&journey, "echo aqui", "aqui")?;
    journey.reload()?;
    journey.wait_for_text("[role=log] .row", "aqui")?;

    journey.click("[data-lesson-menu]")?;
    journey.pick("[data-rehearsal-door]")?;
    journey.type_into("#stack-file", "services: {}")?;
    journey.reload()?;
    is_at(&journey, "?stack=", "#stack-file")?;
    journey.wait_until("document.querySelector('#stack-file').value === 'services: {}'")?;

    open(&journey, "?lab=%40livre-1")?;
    journey.wait_for_text("[data-notice]", "não está guardado neste navegador")
}

#[test]
fn a_lab_in_a_frame_adds_nothing_to_its_hosts_history() -> Result<()> {
    let journey = Journey::start()?;
    journey.visit(|lab| {
        let site = Path::new(env!("CARGO_TARGET_TMPDIR")).join("framed");
        fs::create_dir_all(&site)?;
        let frame = format!("<iframe src='{lab}?cluster=1+machine' width=1200 height=700>");
        fs::write(site.join("index.html"), frame)?;
        Ok(site)
    })?;
    let before = journey.script("return history.length", &json!([]))?;
    journey.enter_frame(Some("iframe"))?;
    journey.click("[data-lesson-menu]")?;
    journey.pick("[data-open-lesson='jobs.md']")?;
    is_at(&journey, "jobs.html", "[data-lesson='jobs.md']")?;
    ensure!(journey.script("return history.length", &json!([]))? == before);
    Ok(())
}
