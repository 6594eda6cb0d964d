//! Where a story lets a request fail, and which cause it gives.

use super::{behind_traefik, run, story, swarm};
use lab::{Fault, Machine};
use lesson::story::{Fate, Step, Story};
use terminal::WorkbenchInput;

fn failed_step(story: &Story) -> &Step {
    story.steps.iter().find(|step| step.fate.is_failure()).unwrap_or_else(|| panic!("{story:#?}"))
}

#[test]
fn a_request_is_lost_on_its_way_to_a_task_also_after_gossip_has_forgotten_that() {
    let mut ready = behind_traefik();
    run(&mut ready, "fechar node1 7946");
    for (fault, edge, cause) in [
        (Fault::Close("node2".into(), 7946), 1, "node1 has not heard"),
        (Fault::Cut("node1".into()), 0, "cable"),
        (Fault::Freeze("node2".into()), 1, "frozen"),
        (Fault::PowerOff("node2".into()), 1, " off"),
        (Fault::Split(vec![vec!["node2".into()]]), 1, "split"),
    ] {
        let mut workbench = ready.clone();
        workbench.input(WorkbenchInput::Fault(fault.clone()));
        let story = story(&mut workbench, "sleep 40; curl node1");
        let step = failed_step(&story);
        assert_eq!(step.fate, Fate::Lost(Machine(edge)), "{story:#?}");
        assert_eq!(step.from.as_ref().unwrap().party().unwrap().name, "proxy");
        assert_eq!(step.to.party().unwrap().service.as_deref(), Some("loja_web"));
        assert_eq!(step.network.as_deref(), Some("front"));
        assert!(step.caption.contains(cause), "{step:?}");
        assert_eq!(story.ends_at_split(), matches!(fault, Fault::Split(_)));
    }
}

#[test]
fn a_request_for_a_task_that_has_ended_is_not_lost_between_machines() {
    let line = "docker service scale loja_web=0; sleep 10; curl -m 1 node1";
    assert_eq!(failed_step(&story(&mut behind_traefik(), line)).fate, Fate::Dies);
}

#[test]
fn a_name_or_a_port_that_was_not_announced_points_to_its_task() {
    let mut workbench = behind_traefik();
    run(&mut workbench, "fechar node1 7946; fechar node2 7946; sleep 40");
    for line in ["curl node1:81", "docker exec proxy wget -qO- loja_web"] {
        assert_eq!(story(&mut workbench, line).missed.unwrap().machine, Machine(1));
    }
    assert_eq!(story(&mut workbench, "curl node1:82").missed, None);
}

#[test]
fn a_port_that_is_published_only_for_udp_says_so() {
    let mut workbench = swarm(1, 1);
    run(&mut workbench, "docker service create -q -p 81:80/udp -p 83:80/udp -p 83:80 nginx");
    run(&mut workbench, "docker run -d -p 82:80/udp nginx");
    for (port, is_udp_only) in [(81, true), (82, true), (83, false), (84, false)] {
        let story = story(&mut workbench, &format!("curl node1:{port}"));
        assert_eq!(story.summary.contains("only for UDP"), is_udp_only, "{story:#?}");
    }
}
