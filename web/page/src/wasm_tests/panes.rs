//! What the terminal, the map and the lesson's pane put into the document.

use super::mounted::{count, fill, open, press, read, read_all, run, see};
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
async fn each_machine_has_its_terminal_and_an_error_is_explained_there() {
    open("?cluster=1 manager, 1 worker").await;
    assert!(run("docker node ls").await.contains("Leader"));
    assert_eq!(count("[data-meaning]"), 0);
    press("[role=tab][data-machine=node2]").await;
    see("#prompt[data-terminal-input=node2]").await;
    run("docker node ls").await;
    read("[data-terminal=node2] .block[data-exit='1']", "This node is not a swarm manager").await;
    read("[data-meaning]", "node2 é trabalhador").await;
    assert_eq!(count("[data-terminal=node2] .block[data-exit='0']"), 0);
}

#[wasm_bindgen_test]
async fn a_machine_that_is_off_takes_no_line() {
    open("?cluster=2 machines").await;
    run("desligar node2").await;
    see("#prompt:enabled").await;
    press("[role=tab][data-machine=node2]").await;
    see("#prompt[data-terminal-input=node2]:disabled").await;
}

#[wasm_bindgen_test]
async fn the_terminal_explains_the_columns_of_a_table() {
    open("?docker=29").await;
    read("[data-release='29']", "engine 28.5").await;
    run("docker pull -q sposigor/app-flask-teste:1 && docker images").await;
    read("[role=columnheader].col[data-help*='descompactada']", "DISK USAGE").await;
    read("[role=table] [role=rowheader]", "sposigor/app-flask-teste:1").await;
    read(".block [role=heading]", "docker images").await;
}

#[wasm_bindgen_test]
async fn the_map_shows_what_runs_where_the_managers_believe_otherwise() {
    open("?cluster=3 managers, 2 workers").await;
    run("docker service create -d --name web --replicas 5 nginx").await;
    read(".legend", "5/5").await;
    assert_eq!([count("[data-task-state=running]"), count("[data-gone]")], [5, 0]);
    run("desligar worker1").await;
    read("[data-machine=worker1] [data-gone]", "caiu").await;
    read("[data-about=ghosts]", "O swarm ainda não notou a queda de worker1").await;

    // The line of the quorum counts the managers that hear each other.
    run("desligar manager2").await;
    read("[data-raft]", "Há maioria: 2 de 3 gerentes.").await;
    run("ligar manager2; cortar manager1").await;
    read("[data-raft]", "O manager1 ficou isolado.").await;
    read("[data-machine=manager1] .minority", "sem maioria").await;
    press("[data-explain]").await;
    see(".player .is-leader").await;
}

#[wasm_bindgen_test]
async fn the_map_shows_networks_labels_versions_secrets_and_volumes_when_they_exist() {
    open("?cluster=1 manager, 1 worker").await;
    assert_eq!(count("[data-shelf], [data-network]:not([data-network=ingress])"), 0);
    run("docker network create -d overlay n; docker node update --label-add a=b node2").await;
    run("echo 1 | docker secret create s -; echo 2 | docker config create c -").await;
    let create = "docker service create --name w --replicas 2 --network n --secret s --config c \
                  --mount src=dados,dst=/v nginx:1.24";
    assert!(run(create).await.contains("converged"));
    read("[data-machine=node2] .head", "a=b").await;
    press("[data-network=n]").await;
    see(".lit[data-lane=n]").await;
    read("[data-picked]", "w VIP 10.0.1.").await;
    for kind in ["secret", "config"] {
        read(&format!("[data-shelf={kind}]"), "→w").await;
    }
    read("[data-machine=node2] [data-volumes]", "volume dados, novo, usado por w").await;
    run("docker service update -d --update-delay 9h --image nginx:1.25 w").await;
    see("[data-task-state=running] .v1[data-version='v1.25']").await;
    see("[data-task-state=running] .v0[data-version='v1.24']").await;
}

#[wasm_bindgen_test]
async fn a_count_opens_on_a_click_and_a_command_closes_the_panel() {
    open("?cluster=1 manager, 4 workers").await;
    run(
        "docker service create -q --name web --replicas 16 --constraint node.hostname==node2 nginx",
    )
    .await;
    read("[data-machine=node2] [data-folds]", "web ×16").await;
    press("[data-machine=node2] [data-folds]").await;
    press("[data-picked] li:nth-child(16) .link").await;
    see("[data-machine=node2] [data-task] .hl").await;
    read("[data-machine=node2] [data-folds]", "web ×15").await;
    run("true").await;
    read_all("[data-picked]", &[]).await;
}

/// Waits until a step has passed, and turns the page.
async fn go_on_after(step: &str) {
    let passed = format!("[aria-current][data-step={step}][data-step-state=passed]");
    see(&passed).await;
    press("[data-continue]").await;
    assert!(super::eventually(|| count(&passed) == 0).await, "the page stays at {step}");
}

#[wasm_bindgen_test]
async fn the_lesson_pane_leads_through_the_guided_visit() {
    open("").await;
    read("[data-pane=lesson] h1", "Visita guiada").await;
    see("[data-ask=lider]").await;
    run("docker node ls").await;
    fill("[data-ask=lider] input", "node1").await;
    fill("[data-ask=trabalhadores] input", "4").await;
    read("[data-remark]", "também indica um gerente").await;
    assert_eq!(count("[data-continue], [data-step-state=passed]"), 0);
    fill("[data-ask=trabalhadores] input", "2").await;
    go_on_after("quem-e-quem").await;

    run("docker service ls; docker service ps site").await;
    fill("[data-ask=replicas] input", "3").await;
    go_on_after("onde-rodam").await;

    press("[data-ask=p1] [value=sim]").await;
    run("curl -s node5:5000").await;
    see("[data-request='node5:5000']").await;
    go_on_after("qualquer-porta").await;

    press("[data-ask=p2] [value=gerentes]").await;
    press("[data-task='site.2']").await;
    press("[data-fault=kill]").await;
    run("sleep 12; docker service ps site").await;
    go_on_after("veja-curar").await;

    let is_idle =
        |node: &&str| count(&format!("[data-machine={node}] [data-task-state=running]")) == 0;
    let idle = ["node5", "node4", "node3", "node2"].into_iter().find(is_idle).unwrap();
    run(&format!("desligar {idle}")).await;
    run("curl -s node1:5000").await;
    go_on_after("libere-a-tomada").await;
    see("[data-lesson-finished]").await;
}
