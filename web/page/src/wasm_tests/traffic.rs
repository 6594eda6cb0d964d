//! Changes under steady traffic: the simulator's strips, and their drawing.

use super::mounted::{count, mount_frame, open, press, read, read_all, run, see};
use super::ordered::Lab;
use super::texts_of;
use lesson::work::Head;
use lesson::{Switch, Work};
use wasm_bindgen_test::wasm_bindgen_test;
use wire::{ToWorker, Traffic, Try};

const UPDATE: &str = "docker service update --image sposigor/app-flask-teste:2 web";

/// A swarm whose service `web` has these options, with customers that enter at worker2.
pub(super) async fn called(options: &str) -> Lab {
    let mut lab = Lab::swarm().await;
    let line =
        format!("docker service create --name web -p 80:5000 {options} sposigor/app-flask-teste:1");
    lab.output("manager1", &line).await;
    lab.order(ToWorker::Traffic(Switch::of("worker2").unwrap())).await;
    lab.pass(3).await;
    lab
}

pub(super) fn traffic(lab: &Lab) -> &Traffic {
    lab.frame.traffic.as_ref().unwrap()
}

#[wasm_bindgen_test]
async fn stop_first_leaves_a_gap_that_stays_beside_a_start_first_after_the_undo() {
    let mut lab = called("").await;
    lab.output("manager1", UPDATE).await;
    let first = traffic(&lab).latest.clone();
    assert!(first.longest_gap_us() > 10_000_000);
    mount_frame(&lab.frame).await;
    read_all(".loss", &vec![""; first.lost()]).await;
    see(&format!("[data-lost='{}']", first.lost())).await;
    read_all(".flag title", &[UPDATE]).await;

    lab.order(ToWorker::Undo).await;
    lab.output("manager1", &format!("{UPDATE} --update-order start-first")).await;
    assert_eq!(traffic(&lab).former.as_ref(), Some(&first));
    mount_frame(&lab.frame).await;
    see("[data-strip=latest] [data-lost='0']").await;
    read("[data-strip=latest] [data-answers]:has(.v1)", "v2").await;
    read(".tag.v1", "v2").await;

    let cross = first.visits.iter().find(|visit| visit.is_lost()).unwrap();
    lab.order(ToWorker::Customer(Try::Former, cross.at)).await;
    mount_frame(&lab.frame).await;
    see(".station.died").await;
    read("[data-task]", "parando").await;
}

#[wasm_bindgen_test]
async fn a_rollback_is_marked_once_and_a_look_not_at_all() {
    let mut lab = called("--update-failure-action rollback").await;
    let broken = UPDATE.replace(":2", ":bad");
    lab.run("manager1", &format!("docker node ls; {broken}; ufw status")).await;
    let events = &traffic(&lab).latest.events;
    assert_eq!(
        Vec::from_iter(events.iter().map(|event| event.label.as_str())),
        [&broken, "rollback"]
    );
}

#[wasm_bindgen_test]
async fn the_switch_is_one_act_and_a_link_gives_the_same_strip() {
    let mut lab = called("--replicas 5").await;
    lab.output("manager1", "desligar worker1").await;
    lab.pass(30).await;
    let strip = traffic(&lab).latest.clone();
    assert!(lab.work.inputs.len() == 3 && strip.lost() > 0);
    lab.work.now = lab.frame.now.0;
    let mut again = Lab::start(Work::from_link(&lab.work.to_link()).unwrap()).await;
    while again.frame.playing.is_some() {
        again.order(ToWorker::Advance(0)).await;
    }
    assert_eq!(traffic(&again).latest, strip);
    again.order(ToWorker::Traffic(Switch::Off)).await;
    again.pass(3).await;
    assert_eq!(traffic(&again).latest, strip);
}

#[wasm_bindgen_test]
async fn a_drained_manager_stays_one_and_a_brief_trail_leads_from_its_task() {
    let mut lab = called("--replicas 5").await;
    lab.output("manager1", "docker service create --constraint node.role==worker redis").await;
    lab.order(ToWorker::Traffic(Switch::of("worker1").unwrap())).await;
    lab.output("manager1", "docker node update --availability drain manager2").await;
    lab.pass(2).await;
    mount_frame(&lab.frame).await;
    assert_eq!([count(".heir"), count(".grows"), count(".runner")], [1; 3]);
    lab.pass(30).await;
    mount_frame(&lab.frame).await;
    read("[data-machine=manager2]:has(.mgr) text", "gerente").await;
    see("[data-machine=manager2] [data-task-state=shutdown]").await;
    assert_eq!([count(".heir"), count(".loss")], [0, 0]);
}

#[wasm_bindgen_test]
async fn each_node_says_why_it_refuses_a_pending_task() {
    let mut lab = Lab::swarm().await;
    let lines = "docker node update --availability drain manager1; \
        docker node update --availability pause manager2; \
        docker service create -d --constraint node.hostname==worker1 \
        -p mode=host,published=80,target=80 nginx; \
        sleep 1; docker service create -d --name web --replicas 2 --constraint node.role==worker \
        -p mode=host,published=80,target=80 nginx";
    lab.output("manager1", lines).await;
    lab.pass(3).await;
    mount_frame(&lab.frame).await;
    for (machine, reason) in [
        ("manager1", "drain"),
        ("manager2", "pause"),
        ("manager3", "node.role==worker"),
        ("worker1", "porta 80"),
    ] {
        read(&format!("[data-machine={machine}] .refusal"), reason).await;
    }
    lab.output("manager1", "docker service rm web").await;
    lab.pass(1).await;
    assert_eq!(lab.frame.refusals, None);
}

#[wasm_bindgen_test]
async fn a_lesson_switches_traffic_on_and_a_cross_shows_its_request() {
    open("?licao=uma-entrada-que-sobrevive").await;
    see("[data-answers]").await;
    assert_eq!(count("[data-check-state=met]"), 0);
    press("[data-ask=p1] [data-pass-over]").await;
    run("desligar node2").await;
    press(".loss").await;
    read("[data-caption]", "desligad").await;
    press("[data-strip] [role=switch]").await;
    read_all(".loss, [data-request]", &[]).await;
}

#[wasm_bindgen_test]
async fn a_step_moves_the_traffic_only_when_the_learner_turns_to_it() {
    let step = |host: &str| {
        format!(
            "## {host}\n```traffic\n{host}\n```\n```check\nstep {host}\nran \"ls\"\n```\n\
             ```solution\n```\n"
        )
    };
    let text = format!("---\nid: x\ncluster: 2 machines\n---\n{}{}", step("node1"), step("node2"));
    let head = Head { text: Some(text), ..Head::default() };
    let mut lab = Lab::start(Work::new("x.md", head, Vec::new(), 0, 0)).await;
    lab.output("node1", "ls").await;
    lab.pass(2).await;
    assert_eq!(lab.work.passed, Some(1));
    assert_eq!(traffic(&lab).latest.address.host, "node1");
    for order in [ToWorker::TurnPage, ToWorker::StepStart] {
        lab.order(order).await;
        lab.pass(1).await;
        assert_eq!(traffic(&lab).latest.address.host, "node2");
    }
}

#[wasm_bindgen_test]
async fn the_losses_of_traffic_are_said_when_they_begin_and_when_they_end() {
    open("?cluster=1 manager, 1 worker").await;
    super::record_spoken();
    run("docker service create -q --name web -p 80:80 nginx").await;
    press("[data-host=node2]").await;
    read("#heard", "respondeu 200").await;
    press("[data-act=traffic]").await;
    see("[data-answers]").await;
    run("docker service scale -d web=0; sleep 10; docker service scale -d web=1; sleep 15").await;
    read("#heard", "parou de perder").await;
    let spoken = texts_of("#heard").concat();
    assert_eq!(spoken.matches("está perdendo").count(), 1, "{spoken}");
    assert!(count(".loss") > 10);
}
