//! What the map is told beyond the view is true: swarms, volumes, proxies and the places of losses.

#![allow(clippy::unwrap_used, clippy::panic, reason = "what is not there is a failed test")]

mod losses;
mod proxies;
mod swarms;
mod volumes;

use api::SECOND_US;
use lesson::story::Story;
use lesson::work::Head;
use locale::Language;
use terminal::{Workbench, WorkbenchInput};

fn swarm(managers: u32, machines: u32) -> Workbench {
    lesson::ready_workbench(
        &Head::free(7, (managers, machines), api::Release::NEWEST).free_lab(),
        7,
    )
}

/// Types a line on the first machine.
fn run(workbench: &mut Workbench, line: &str) {
    let first = workbench.view().machines[0].name.clone();
    workbench.input(WorkbenchInput::Line { machine: first.clone(), line: line.into() });
    let begun = workbench.now();
    while workbench.busy(&first) {
        assert!(workbench.now().since_us(begun) < 120 * SECOND_US, "{}", workbench.screen(&first));
        workbench.advance(SECOND_US / 10);
    }
}

/// The story of a line's request. Told without causes, it must give none away.
fn story(workbench: &mut Workbench, line: &str) -> Story {
    run(workbench, line);
    let trace = workbench.last_request("node1").unwrap();
    let secret = Story::of(workbench.lab(), trace, true, Language::English);
    assert!(secret.relays().is_empty() && !secret.ends_at_split() && secret.missed.is_none());
    for clue in ["DOWN", "the rule", "in vain", "UDP", "7946"] {
        assert!(!format!("{secret:?}").contains(clue), "{secret:#?}");
    }
    Story::of(workbench.lab(), trace, false, Language::English)
}

/// Traefik on node1, and two tasks of `loja_web` on node2.
fn behind_traefik() -> Workbench {
    let mut workbench = swarm(1, 2);
    run(
        &mut workbench,
        "docker network create -d overlay --attachable front; \
         docker service create -q --name loja_web --replicas 2 --network front -p 81:80 \
         --constraint node.hostname==node2 -l traefik.http.services.a.loadbalancer.server.port=80 \
         -l 'traefik.http.routers.a.rule=Host(`loja.com`) && PathPrefix(`/api`) || Host(`node1`)' \
         traefik/whoami; \
         docker run -d --name proxy --network front -p 80:80 \
         -v /var/run/docker.sock:/var/run/docker.sock traefik --providers.swarm.network=front \
         --providers.swarm.refreshseconds=600; sleep 2",
    );
    workbench
}
