//! Requests in the mounted page: counted, stepped through, waited for, and kept secret.

use super::mounted::{count, fill, open, press, read, read_all, run, see};
use super::{eventually, texts_of};
use gloo::utils::document;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::HtmlElement;

#[wasm_bindgen_test]
async fn a_loop_is_counted_on_the_tasks_and_a_request_can_be_stepped_through() {
    open("").await;
    run("for i in 1 2 3 4 5 6; do curl -s node4:5000; done").await;
    read("[data-caption]", "Últimas 6 requisições").await;
    read_all(".tally", &["2×"; 3]).await;
    assert_eq!(count("[data-request] option"), 6);
    see(".runner ~ .runner").await;
    for caption in ["entra pela porta 5000 do node4", "rodízio entre 3 tarefas"] {
        press("[data-go=on]").await;
        read("[data-caption]", caption).await;
    }
    run("curl -s localhost:5000").await;
    press("[data-request='localhost:5000'] [data-act=traffic]").await;
    read("[data-strip=latest]", "node1:5000").await;
    see("[data-answers] ~ [data-lost='0']").await;
}

#[wasm_bindgen_test]
async fn a_first_visit_powers_off_a_machine_and_ends_in_a_real_command() {
    open("").await;
    see("[data-demo=calm] [data-answers]").await;
    assert_eq!(count("[data-lost], [data-request], [data-check-state=met]"), 0);
    press("[data-demo-action]").await;
    see("[data-machine=node4][data-power=off]").await;
    read("[data-demo=recovered] [data-caption]", "voltou sozinho a ter 3 cópias").await;
    see("[data-demo] [data-lost]").await;
    press("[data-demo-action]").await;
    read(".log", "Down").await;
    read_all("[data-demo], [data-strip]", &[]).await;
}

#[wasm_bindgen_test]
async fn a_failure_keeps_its_cause_until_the_questions_are_answered() {
    open("").await;
    run("curl -s node5:81").await;
    read("[data-caption]", "faz parte do exercício").await;
    assert_eq!(count(".station, .flow, .stations li, .proof"), 0);
    fill("[data-ask=lider] input", "node1").await;
    fill("[data-ask=trabalhadores] input", "2").await;
    read("[data-caption]", "Nada escuta na porta 81 do node5").await;
}

#[wasm_bindgen_test]
async fn a_request_is_seen_waiting_and_a_stale_one_is_drawn_only_on_its_own_cluster() {
    open("?cluster=2 machines").await;
    run("desligar node2").await;
    fill("#prompt", "curl node2").await;
    read("[data-result]", "esperando").await;
    see(".station.died").await;
    press("[data-machine=node2] .mc").await;
    press("[data-fault=Ligar]").await;
    press("[data-picked] .shut").await;
    see("[data-act=time]").await;
    read_all("[data-flow], [data-power=off]", &[]).await;
    press("[data-act=time]").await;
    see("[data-machine=node2][data-power=off]").await;
    see("[data-flow]").await;
}

#[wasm_bindgen_test]
async fn the_browser_stays_with_its_task_until_it_gets_a_new_connection() {
    open("").await;
    press("[data-host=node5]").await;
    read("[data-caption]", "Hello, v1").await;
    press("[data-act=page]").await;
    read("[data-page-status]", "200").await;
    let first = server_of(2).await;
    assert_eq!(count("[data-kept]"), 0);
    press("[data-browse=reload]").await;
    see("[data-kept]").await;
    assert_eq!(server_of(3).await, first);
    press("[data-browse=reconnect]").await;
    assert_ne!(server_of(4).await, first);
    read("[data-caption]", "escolheu").await;
}

/// Waits for the answer to the n-th request, and gives the station of its task.
async fn server_of(number: usize) -> String {
    see(&format!("[data-request] option:nth-child({number})")).await;
    read("[data-result]", "200").await;
    texts_of("[data-request] .stations li").remove(2)
}

#[wasm_bindgen_test]
async fn the_focus_enters_the_panel_returns_and_outlives_its_button() {
    open("").await;
    for (pressed, then) in [
        ("[data-task='site.1']", "[data-picked-task] h3"),
        ("[data-picked] .shut", "[data-task='site.1']"),
        ("[data-host=node5]", "[data-host=node5]"),
        ("[data-act=traffic]", ".stagebar:has([data-strip]) *"),
    ] {
        see(pressed).await.unchecked_into::<HtmlElement>().focus().unwrap();
        press(pressed).await;
        let is_there = || document().active_element().unwrap().matches(then).unwrap();
        assert!(eventually(is_there).await, "{pressed} does not lead to {then}");
    }
}
