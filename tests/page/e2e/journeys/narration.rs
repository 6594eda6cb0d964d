//! The map's caption tells a change with its cause, and leads to «Por quê?».

use super::{in_view, open, run, teach};
use anyhow::{Result, ensure};
use e2e::Journey;

#[test]
fn a_drain_is_told_and_a_node_that_left_is_still_listed() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?cluster=1 manager, 1 worker")?;
    run(&journey, "docker service create --name web --mode global nginx", "converged")?;
    run(&journey, "docker node update --availability drain node2", "node2")?;
    journey.wait_for_text("[data-narration]", "node2 foi drenado, então a tarefa web fica sem")?;
    in_view(&journey, "[data-narration]")?;
    journey.click("[data-narration] .narration")?;
    journey.see("[data-picked-service=web]")?;
    journey.wait_for_text(".side .trace", "node2")?;

    ensure!(!journey.text("[data-machine=node2]")?.contains("ainda na lista"));
    run(&journey, "ssh node2 docker swarm leave", "Node left the swarm")?;
    journey.wait_for_text("[data-machine=node2]", "ainda na lista")?;
    run(&journey, "docker node rm --force node2", "node2")?;
    journey.wait_for_text("[data-narration]", "A lista de nós não tem mais node2")?;
    ensure!(!journey.text("[data-machine=node2]")?.contains("ainda na lista"));
    Ok(())
}

/// The panel is whole in the window, and no point of it is over the terminal.
const PANEL_IS_BESIDE_TERMINAL: &str = "(() => {
    const box = (selector) => document.querySelector(selector).getBoundingClientRect();
    const [panel, term] = [box('.side'), box('.term')];
    return panel.width > 250 && (panel.right <= term.left + 1 || panel.bottom <= term.top + 1);
})()";

#[test]
fn a_newer_change_takes_the_bar_from_a_request_and_earlier_ones_are_a_click_away() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?cluster=1 manager, 2 workers")?;
    let create = "docker service create --name web -p 80:80 --constraint node.role==manager nginx";
    run(&journey, create, "converged")?;
    run(&journey, "curl -s node1; sleep 2; echo fim$?", "fim0")?;
    journey.see("[data-request]")?;
    run(&journey, "docker node update --availability drain node3", "node3")?;
    journey.wait_for_text("[data-narration]", "O node3 foi drenado.")?;
    run(&journey, "docker node update --availability active node3", "node3")?;
    journey.wait_for_text("[data-narration]", "pode de novo")?;
    ensure!(!journey.text("[data-narration]")?.contains("drenado"));
    journey.click("[data-changes]")?;
    journey.wait_for_text("[data-picked-changes] li:has([data-past-mark])", "node3 foi drenado")?;
    journey.wait_until(PANEL_IS_BESIDE_TERMINAL)?;
    journey.screenshot("narration-changes", 1366, 650)?;
    journey.click(".side .shut")?;
    journey.click(".folds")?;
    journey.click("[data-changes]")?;
    journey.wait_until(PANEL_IS_BESIDE_TERMINAL)?;
    journey.screenshot("narration-folded", 1366, 650)?;
    journey.click(".side .shut")?;
    journey.viewport(360, 640)?;
    journey.click("[data-open-tab=map]")?;
    in_view(&journey, "[data-narration]")?;
    journey.screenshot("narration-phone", 360, 640)
}

#[test]
fn a_hidden_failure_is_past_after_the_repair_and_a_success_expires() -> Result<()> {
    let journey = teach(
        "## A\n\nConserte.\n\n```ask\nid causa\nQual foi a causa?\n```\n\n\
         ```check\nstep a\nanswer causa == porta\n```\n\n```solution\n@wait 1s\n```\n",
    )?;
    journey.viewport(1366, 650)?;
    run(&journey, "curl localhost", "Failed to connect")?;
    journey.see("[data-result].e")?;
    ensure!(!journey.has("[data-past-mark]")?);
    journey.drop_file("index.html", b"oi")?;
    journey.see("[data-notice]")?;
    run(&journey, "docker run -d -p 80:80 nginx; echo fim$?", "fim0")?;
    journey.wait_for_text("[data-request] [data-past-mark]", "Antes, em 00:")?;
    ensure!(!journey.has("[data-result].e")?);
    journey.click("[data-machine]")?;
    journey.wait_until(PANEL_IS_BESIDE_TERMINAL)?;
    journey.screenshot("narration-repaired", 1366, 650)?;
    journey.wait_until("!document.querySelector('[data-notice]')")
}
