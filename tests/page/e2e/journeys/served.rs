//! The small browser: pages that containers serve, and what such a page cannot do.

use crate::{by_link, open, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER};
use serde_json::json;
use std::io::ErrorKind;
use std::net::TcpListener;

const PAGE: &str = "document.querySelector('.served iframe')?.contentDocument";

fn shows(journey: &Journey, text: &str) -> Result<()> {
    journey.wait_until(&format!("{PAGE}?.body?.textContent.includes({})", json!(text)))
}

fn visit(journey: &Journey, address: &str) -> Result<()> {
    journey.click("[data-open-browser]")?;
    journey.see("#address:focus")?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.keys(&format!("{address}{ENTER}"))
}

/// Clicks an element of the served page with the mouse.
fn press(journey: &Journey, css: &str) -> Result<()> {
    let [left, top, ..] = journey.place(".served iframe")?;
    let middle = format!(
        "const r = {PAGE}.querySelector(arguments[0]).getBoundingClientRect(); \
         return [r.x + r.width / 2, r.y + r.height / 2].map(Math.round)"
    );
    let (x, y): (i64, i64) = serde_json::from_value(journey.script(&middle, &json!([css]))?)?;
    journey.mouse(&[(left + x, top + y), (left + x, top + y)])
}

#[test]
fn a_vote_changes_the_result_and_survives_a_reload_an_undo_and_a_link() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    // This former text has the whole voting app with its visualizer, and a link can name it.
    let lesson = ::course::text("edicoes/primeira-stack.2.md").context("no such edition")?;
    open(&journey, "?cluster=1 machine")?;
    let head = json!({ "seed": 1, "text": lesson });
    // Work without an act opens as the current lesson.
    let line = json!({ "Line": { "machine": "manager1", "line": "pwd" } });
    let acts = json!([{ "t": 0, "d": { "i": line } }]);
    let work = json!({ "enxame": 3, "lesson": "21-stack-votacao.md", "head": head, "acts": acts });
    journey.drop_file("votacao.json", work.to_string().as_bytes())?;
    journey.wait_for_text("[data-pane=lesson] h1", "votação")?;
    journey.see("[data-terminal-input=manager1]")?;
    run(&journey, "docker stack deploy -c docker-stack.yml vote; sleep 30; echo pronto", "pronto")?;
    journey.click("[data-open-port='5001']")?;
    shows(&journey, "No votes yet")?;
    visit(&journey, "8080")?;
    shows(&journey, "worker2")?;
    visit(&journey, "worker1:5000")?;
    shows(&journey, "change your vote")?;
    press(&journey, "button.b")?;
    shows(&journey, "Dogs ✓")?;
    journey.wait_for_text("[data-caption]", "vote_vote.")?;
    run(&journey, "sleep 2; docker service logs vote_worker", "Processing vote for 'b'")?;
    journey.click("[data-open-port='5001']")?;
    shows(&journey, "Dogs 100.0%")?;

    journey.reload()?;
    shows(&journey, "Dogs 100.0%")?;
    journey.click("[data-undo]")?;
    shows(&journey, "Dogs ✓")?;
    journey.click("[data-redo]")?;
    shows(&journey, "1 vote")?;
    by_link(&journey)?;
    shows(&journey, "Dogs 100.0%")
}

/// Everything by which a page could run or fetch something. OUT is a server outside the lab.
const HOSTILE: &str = include_str!("served.html");

#[test]
fn nothing_of_a_served_page_runs_and_no_request_leaves_the_tab() -> Result<()> {
    let outside = TcpListener::bind("127.0.0.1:0")?;
    outside.set_nonblocking(true)?;
    let page = HOSTILE.replace("OUT", &format!("http://{}", outside.local_addr()?));
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    let files = [
        ("index.html", page.as_str()),
        ("own.css", "h1 { color: rgb(1, 2, 3) }"),
        ("outra.html", "Outra"),
    ];
    journey.drop_on("[data-terminal]", &files)?;
    journey.wait_for_text("[data-notice]", "outra.html")?;
    run(
        &journey,
        "docker run -d -p 80:80 -v /root:/usr/share/nginx/html nginx; sleep 2; echo pronto",
        "pronto",
    )?;
    journey.click("[data-open-port='80']")?;
    shows(&journey, "Hostil")?;
    journey.wait_until(&format!(
        "getComputedStyle({PAGE}.querySelector('h1')).color === 'rgb(1, 2, 3)'"
    ))?;
    crate::in_view(&journey, ".left-out")?;
    let fetched = format!(
        "return {PAGE}.defaultView.performance.getEntriesByType('resource')
            .filter((it) => it.transferSize).length"
    );
    ensure!(journey.script(&fetched, &json!([]))? == 0, "the frame has fetched something");

    for (css, why) in [("#js", "não é o endereço"), ("#out", "só alcança"), ("#send", "só alcança")]
    {
        press(&journey, css)?;
        journey.wait_for_text("[data-browse-failed]", why)?;
        journey.click("[data-browse=back]")?;
        shows(&journey, "Hostil")?;
        journey.see(".browser[aria-busy=false]")?;
    }
    // A link of the lab works, also by keyboard.
    journey.script(&format!("{PAGE}.querySelector('#own').focus()"), &json!([]))?;
    journey.keys(&ENTER.to_string())?;
    shows(&journey, "Outra")?;
    ensure!(journey.script("return 'ran' in window", &json!([]))? == false, "a script ran");
    let heard = outside.accept().map(|(_, from)| from).map_err(|error| error.kind());
    ensure!(heard == Err(ErrorKind::WouldBlock), "a request left the tab: {heard:?}");
    Ok(())
}

#[test]
fn open_port_asks_the_machine_that_is_chosen_now() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    crate::open(&journey, "?licao=visita-guiada")?;
    let create = "docker service create -q -p 8081:80 nginx; sleep 5; echo fim";
    crate::run(&journey, create, "fim")?;
    for (machine, typed) in
        [("node2", "8081"), ("node5", "8081"), ("node3", ""), ("node4", "8081/")]
    {
        journey.click(&format!(".term [data-machine={machine}]"))?;
        journey.click("[data-open-browser]")?;
        journey.see("#address:focus")?;
        journey.keys(&format!("{typed}{ENTER}"))?;
        journey.see(":root:not([data-unanswered]) .browser[aria-busy=false]")?;
        journey.wait_until(&format!(
            "/^(http:..)?{machine}:8081.?$/.test(document.querySelector('#address').value)"
        ))?;
        journey.wait_for_text("[data-page-status]", "200")?;
    }
    Ok(())
}
