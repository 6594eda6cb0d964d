//! The way of a request is drawn without disturbing the map.

use super::{open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;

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
