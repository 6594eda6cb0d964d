//! A later lesson from the first step to the last, as a student plays it: machines go off,
//! the majority is lost and won back.

use crate::{go_on, open};
use anyhow::Result;
use e2e::Journey;
use e2e::key::{CONTROL, ENTER};

/// Runs a line on a machine and waits for the prompt.
fn run(journey: &Journey, machine: &str, line: &str) -> Result<()> {
    journey.click(&format!("[role=tab][data-machine=\"{machine}\"]"))?;
    let field = format!("[data-terminal-input=\"{machine}\"]");
    journey.wait_until(&format!("!!document.querySelector('{field}')"))?;
    journey.click(&field)?;
    journey.chord(&[CONTROL, 'u'])?;
    journey.type_into(&field, &format!("{line}{ENTER}"))?;
    let idle = format!(
        "document.querySelector('{field}').value === '' \
         && document.querySelector('[data-terminal=\"{machine}\"]').dataset.busy === 'false'"
    );
    journey.wait_until(&idle)
}

/// Turns the page to a step.
fn step(journey: &Journey, id: &str) -> Result<()> {
    go_on(journey)?;
    journey.wait_until(&format!("!!document.querySelector('[aria-current=step][data-step={id}]')"))
}

/// Speeds up the lab's clock.
fn hurry(journey: &Journey) -> Result<()> {
    if journey.has("[data-time=false]")? {
        crate::more(journey, "clock")?;
    }
    journey.click(".speed button:nth-of-type(3)")
}

#[test]
fn the_majority_is_lost_and_won_back() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?licao=perder-o-quorum")?;
    journey.see("[aria-current][data-step=dois-a-menos]")?;
    hurry(&journey)?;
    // The question is below the pane's edge, and this button leads to it.
    journey.click(".onward")?;
    journey.click("[data-ask=p1] input[value=site]")?;
    run(&journey, "manager1", "desligar manager2")?;
    run(&journey, "manager1", "docker service ls")?;
    run(&journey, "manager1", "docker service scale web=6")?;
    run(&journey, "manager1", "docker service ls")?;
    run(&journey, "manager1", "curl worker1:8080")?;

    step(&journey, "ninguem-repoe")?;
    journey.click("[data-ask=p2] [value=nao]")?;
    run(&journey, "worker1", "docker rm -f $(docker ps -q | head -n 1)")?;
    run(&journey, "worker1", "sleep 20")?;
    run(&journey, "worker1", "docker ps")?;

    step(&journey, "um-basta")?;
    run(&journey, "manager1", "ligar manager2")?;
    run(&journey, "manager1", "sleep 100")?;
    run(&journey, "manager1", "docker service ls")?;

    step(&journey, "ultimo-recurso")?;
    journey.click("[data-ask=p3] [value=fica]")?;
    run(&journey, "manager1", "desligar manager2")?;
    journey.screenshot("quorum", 1366, 768)?;
    let init = "docker swarm init --force-new-cluster --advertise-addr 192.168.0.13";
    run(&journey, "manager1", init)?;
    run(&journey, "manager1", "docker service ls")?;

    step(&journey, "tres-de-novo")?;
    run(&journey, "manager1", "docker node rm manager2 manager3")?;
    run(&journey, "manager1", "docker node promote worker1 worker2")?;
    go_on(&journey)?;
    journey.wait_until("!!document.querySelector('[data-lesson-finished]')")?;

    // the list of lessons knows
    journey.click("[data-lesson-menu]")?;
    journey.wait_until("!!document.querySelector('.item[aria-current] .c-ok')")
}
