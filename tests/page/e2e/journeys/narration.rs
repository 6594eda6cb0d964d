//! The map's caption tells a change with its cause, and leads to «Por quê?».

use super::{in_view, open, run};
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
    journey.click("[data-narration]")?;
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
