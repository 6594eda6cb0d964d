//! What a swarm does in the course's first lessons, played through the simulator's orders.

use super::ordered::Lab;
use api::TaskState;
use lab::Fault;
use std::collections::BTreeSet;
use terminal::WorkbenchInput;
use wasm_bindgen_test::wasm_bindgen_test;
use wire::ToWorker;

const MACHINES: [&str; 5] = ["manager1", "manager2", "manager3", "worker1", "worker2"];

/// The command for a service whose page names the container that answers.
fn create(name: &str, replicas: u32) -> String {
    let image = "sposigor/app-flask-teste:1";
    format!("docker service create --name {name} --replicas {replicas} -p 5000:5000 {image}")
}

async fn serving(replicas: u32) -> Lab {
    let mut lab = Lab::swarm().await;
    lab.output("manager1", &create("web", replicas)).await;
    lab
}

fn fault(fault: Fault) -> ToWorker {
    ToWorker::Input(WorkbenchInput::Fault(fault))
}

#[wasm_bindgen_test]
async fn a_worker_refuses_to_create_a_service() {
    let mut lab = Lab::swarm().await;
    let refused = lab.run("worker1", &create("web", 1)).await;
    let error = "Error response from daemon: This node is not a swarm manager.";
    assert!(refused.exit == 1 && refused.screen.starts_with(error), "{refused:?}");
    assert_eq!(lab.view().services, []);
}

#[wasm_bindgen_test]
async fn a_service_converges_with_a_task_on_each_node() {
    let mut lab = Lab::swarm().await;
    let printed = lab.output("manager2", &create("web", 5)).await;
    let service = lab.view().service("web").unwrap();
    let converged = format!("verify: Service {} converged", service.service.id);
    assert!(printed.contains(&converged), "{printed}");
    assert_eq!((service.running, service.desired), (5, 5));
    assert_eq!(lab.placement(), MACHINES);
}

#[wasm_bindgen_test]
async fn the_mesh_reaches_both_tasks_from_every_node() {
    let mut lab = serving(2).await;
    for machine in MACHINES {
        let mut pages = BTreeSet::new();
        for _ in 0..2 {
            pages.insert(lab.output("worker2", &format!("curl -s {machine}:5000")).await);
        }
        assert_eq!(pages.len(), 2, "{machine}: {pages:?}");
        assert!(pages.iter().all(|page| page.starts_with("Hello, v1 host=")), "{pages:?}");
    }
    assert_eq!(lab.run("worker2", "curl -s manager1:5001").await.exit, 7);
}

#[wasm_bindgen_test]
async fn a_published_port_is_refused_to_a_second_service_until_it_is_free() {
    let mut lab = serving(1).await;
    let refused = lab.run("manager1", &create("other", 1)).await;
    let error = "port '5000' is already in use by service 'web'";
    assert!(refused.exit == 1 && refused.screen.contains(error), "{refused:?}");
    assert_eq!(lab.view().service("other"), None);
    lab.output("manager1", "docker service rm web").await;
    lab.output("manager1", &create("other", 1)).await;
}

#[wasm_bindgen_test]
async fn a_service_heals_after_losing_a_container_and_a_machine() {
    let mut lab = serving(5).await;
    lab.order(fault(Fault::KillContainer { service: "web".into(), slot: 2 })).await;
    lab.until("the container ends", |lab| lab.placement().len() == 4).await;
    lab.until("another one runs", |lab| lab.placement().len() == 5).await;
    let failed = lab.view().tasks.iter().filter(|task| task.status.state == TaskState::Failed);
    assert_eq!(Vec::from_iter(failed.map(|task| task.slot)), [2]);

    lab.order(fault(Fault::PowerOff("worker1".into()))).await;
    assert_eq!(lab.placement().len(), 4);
    lab.until("its task runs elsewhere", |lab| lab.placement().len() == 5).await;
}

#[wasm_bindgen_test]
async fn another_manager_is_elected_while_a_majority_is_left() {
    let mut lab = serving(5).await;
    assert_eq!(lab.leader(), Some("manager1"));
    let term = lab.view().term;
    lab.order(fault(Fault::PowerOff("manager1".into()))).await;
    lab.until("a leader is elected", |lab| lab.leader().is_some()).await;
    lab.output("manager3", "sleep 2; docker service scale -d web=6").await;
    assert!(lab.view().term > term);

    lab.order(fault(Fault::PowerOff("manager2".into()))).await;
    let refused = lab.run("manager3", "sleep 40; docker node ls").await;
    assert!(refused.screen.contains("The swarm does not have a leader"), "{refused:?}");
    assert_eq!(lab.leader(), None);
}

#[wasm_bindgen_test]
async fn a_drained_node_loses_its_task_and_does_not_get_it_back() {
    let mut lab = serving(5).await;
    lab.output("manager1", "docker node update --availability drain worker1").await;
    lab.until("the node is empty", |lab| !lab.placement().contains(&"worker1")).await;
    lab.until("its task runs elsewhere", |lab| lab.placement().len() == 5).await;
    lab.output("manager1", "docker node update --availability active worker1; sleep 30").await;
    assert!(!lab.placement().contains(&"worker1"), "{:?}", lab.placement());
}
