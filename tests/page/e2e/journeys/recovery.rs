//! A student makes a mess, and the lab leads out of it.

use super::{in_view, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER};

#[test]
fn a_repair_and_the_button_are_in_view_and_lead_out() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?licao=conflito-de-porta")?;
    run(&journey, "docker service rm web", "web")?;
    journey.click("[data-hint-button]")?;
    journey.wait_for_text("[data-way-back]", "docker service create --name web")?;
    in_view(&journey, "[data-way-back] .cmd button")?;
    ensure!(journey.barriers()?.is_empty(), "{:?}", journey.barriers()?);
    journey.click("[data-way-back] .cmd button")?;
    journey.keys(&ENTER.to_string())?;
    journey.wait_until("!document.querySelector('[data-way-back], [data-busy=true]')")?;

    run(&journey, "docker swarm leave --force", "Node left the swarm")?;
    journey.click("[data-solution-button]")?;
    journey.see("[data-show-me]:disabled")?;
    journey.viewport(390, 844)?;
    journey.wait_for_text("[data-go-back]", "Voltar para antes de docker swarm leave --force")?;
    in_view(&journey, "[data-go-back]")?;
    journey.click("[data-open-tab=map]")?;
    in_view(&journey, "[data-go-back]")?;
    journey.screenshot("coach-offer", 390, 844)?;
    journey.click("[data-go-back]")?;
    journey.see("[data-show-me]:enabled")
}

#[test]
fn the_offer_replaces_a_highlight_that_leads_nowhere() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?licao=conflito-de-porta")?;
    journey.see(".now [data-due]")?;
    run(&journey, "docker service rm web", "web")?;
    journey.wait_for_text(".coach .note", "Você removeu o serviço web")?;
    journey.wait_for_text("[data-way-back]", "docker service create --name web")?;
    journey.wait_until("!document.querySelector('.now [data-due]')")?;
    journey.screenshot("highlight-withdrawn", 1366, 650)?;
    journey.click("[data-way-back] .cmd button")?;
    journey.keys(&ENTER.to_string())?;
    journey.see(".now [data-due]")?;
    journey.screenshot("highlight-back", 360, 640)
}

#[test]
fn ctrl_z_goes_on_until_the_restored_line_is_edited() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    for word in ["um", "dois", "três", "quatro"] {
        run(&journey, &format!("echo {word}"), word)?;
    }
    for word in ["quatro", "três", "dois"] {
        journey.chord(&[CONTROL, 'z'])?;
        journey.wait_for_text(".coach .note", &format!("Você desfez echo {word}"))?;
    }
    journey.keys("x")?;
    journey.chord(&[CONTROL, 'z'])?;
    journey.settle();
    journey.wait_for_text("[role=log]", "echo um")
}
