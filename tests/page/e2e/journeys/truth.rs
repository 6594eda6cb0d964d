//! The map shows what runs, also where managers believe something else.

use super::{open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;

#[test]
fn tasks_of_a_machine_without_power_are_no_longer_filled() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=3 managers, 2 workers")?;
    run(&journey, "docker service create -d --name web --replicas 5 nginx", "")?;
    journey.wait_for_text(".legend", "5/5")?;
    run(&journey, "desligar worker1", "")?;
    journey.wait_until("document.querySelectorAll('[data-machine=worker1] [data-gone]').length")?;
    journey.wait_for_text("[data-machine=worker1] [data-gone]", "caiu")?;
    journey.wait_for_text("[data-shelf=ghosts]", "O gerente ainda acha que está no ar")?;
    journey.screenshot("gone", 1366, 768)?;

    // two sides: the quorum line counts the managers that hear each other
    run(&journey, "desligar manager2", "")?;
    journey.wait_for_text("[data-raft]", "2 de 3 gerentes no ar, precisa de 2")?;
    run(&journey, "ligar manager2; cortar manager1", "")?;
    journey.wait_for_text("[data-raft]", "manager2, manager3 | manager1")?;
    journey.click("[data-mode=raft]")?;
    journey.wait_for_text(".qseg.no", "manager1: sem maioria")
}

#[test]
fn networks_labels_versions_secrets_and_volumes_appear_when_they_exist() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 manager, 1 worker")?;
    ensure!(!journey.has("[data-shelf], [data-labels]")?);
    for line in [
        "docker network create -d overlay n; docker node update --label-add a=b node2",
        "echo 1 | docker secret create s -; echo 2 | docker config create c -",
        "docker service create --name w --replicas 2 --network n --secret s --config c \
         --mount src=dados,dst=/v nginx:1.24",
    ] {
        run(&journey, line, "")?;
    }
    journey.wait_for_text("[role=log]", "converged")?;
    journey.see("[data-machine=node2] [data-labels='a=b']")?;
    for kind in ["overlay", "secret", "config", "volume"] {
        journey.see(&format!("[data-shelf={kind}] [data-member=w]"))?;
    }
    run(&journey, "docker service update --update-delay 9h --image nginx:1.25 w", "")?;
    journey.see("[data-task-state=running] .new[data-version=':1.25']")?;
    journey.see("[data-task-state=running] [data-version=':1.24']")
}

/// The texts on the map that a line of the request passes through.
const CROSSED: &str = "return [...document.querySelectorAll('.canvas text:not(.flownumt)')] \
    .filter((text) => [...document.querySelectorAll('.flow')].some((line) => { \
        const box = text.getBBox(); \
        for (let at = 0; at < line.getTotalLength(); at += 2) { \
            const { x, y } = line.getPointAtLength(at); \
            if (x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height) \
                return true; \
        } })).map((text) => text.textContent)";

#[test]
fn a_request_crosses_no_text_moves_no_machine_and_fades() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 manager, 6 workers")?;
    run(&journey, "docker run -d -p 81:80 nginx", "Downloaded newer")?;
    journey.see(".port.own")?;
    ensure!(!journey.has(".wire")?, "a container's port is wired to the mesh");
    run(&journey, "docker service create --name w --replicas 3 -p 80:80 nginx", "converged")?;
    let before = journey.place("[data-machine=node3] .mc")?;
    for (address, stations) in [("node1:81", 2), ("node2:80", 3), ("node7:80", 3)] {
        run(&journey, &format!("curl -s {address}"), "")?;
        journey.see(&format!("[data-request='{address}']"))?;
        let count = "return ['.flownum', '.path li'] \
            .map((c) => document.querySelectorAll(c).length)";
        ensure!(journey.script(count, &json!([]))? == json!([stations, stations]));
        let crossed = journey.script(CROSSED, &json!([]))?;
        ensure!(crossed == json!([]), "the way from {address} crosses {crossed}");
    }
    run(&journey, "curl -s node2", "Thank you for using nginx")?;
    let after = journey.place("[data-machine=node3] .mc")?;
    ensure!(after == before, "the map moved from {before:?} to {after:?}");
    journey.see("[data-flow=fresh]")?;
    run(&journey, "docker service scale w=0", "")?;
    journey.wait_until("!document.querySelector('[data-flow=fresh]')")
}
