//! The terminal follows its output, leaves a reader alone, and keeps its tables on a phone.

use crate::{in_view, more, open, run, teach};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER};
use serde_json::json;

/// The last row that a command has printed.
const LAST: &str = ".block:not(:has(~ .block)) .row:last-child";

/// Output that comes in pieces, so that more is printed before a scroll event is handled.
const BURSTS: &str = "for i in 1 2 3 4 5 6; do seq 7; sleep 0.2; done; echo fim";

/// The text of the row in the middle of the log.
const READ: &str = "\
    const { x, y, height } = document.querySelector('.log').getBoundingClientRect(); \
    return document.elementFromPoint(x + 40, y + height / 2).textContent";

#[test]
fn the_end_stays_in_sight_on_a_slow_processor_until_the_reader_goes_up() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    journey.slow_down(6)?;
    // Rows that go away above and a pane that changes both make the browser move the log.
    for (line, last, height) in [
        ("seq 14", "14", 768),
        ("docker info; echo um", "um", 900),
        (BURSTS, "fim", 768),
        ("seq 200", "200", 700),
        (BURSTS, "fim", 900),
        ("echo dois", "dois", 1000),
        ("seq 30", "30", 768),
    ] {
        journey.viewport(1366, height)?;
        run(&journey, line, last)?;
        journey.see("[data-busy=false]")?;
        in_view(&journey, LAST)?;
    }
    journey.slow_down(1)?;

    run(&journey, "seq 60; for i in $(seq 99); do echo linha $i; sleep 5; done", "linha 1")?;
    journey.script("document.querySelector('.log').scrollBy(0, -300)", &json!([]))?;
    in_view(&journey, "[data-to-end]")?;
    let read = journey.script(READ, &json!([]))?;
    let rows = "document.querySelectorAll('.row').length";
    let count = journey.script(&format!("return {rows}"), &json!([]))?;
    journey.wait_until(&format!("{rows} > {count} + 2"))?;
    ensure!(journey.script(READ, &json!([]))? == read, "the row {read} has moved");
    journey.click("[data-to-end]")?;
    journey.chord(&[CONTROL, 'c'])?;
    in_view(&journey, LAST)?;
    journey.see("[data-to-end][hidden]")
}

#[test]
fn a_phone_shows_the_leader_in_a_table() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(390, 844)?;
    open(&journey, "?licao=visita-guiada")?;
    journey.click("[data-open-tab=terminal]")?;
    run(&journey, "docker node ls", "Leader")?;
    for row in 1..=6 {
        in_view(&journey, &format!(".folded tr:nth-child({row}) > :last-child"))?;
    }
    let head = journey.text(".folded tr")?.trim().to_owned();
    ensure!(head.starts_with("HOSTNAME") && head.contains("MANAGER STATUS"), "{head}");
    journey.screenshot("phone-table", 390, 844)?;
    journey.click("[data-fold]")?;
    journey.wait_for_text(".row.whole", "ENGINE VERSION")
}

#[test]
fn a_phone_copies_the_join_line_and_shows_a_drain_and_a_compose_service() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(360, 640)?;
    open(&journey, "?cluster=1 manager, 1 worker")?;
    journey.click("[data-open-tab=terminal]")?;
    run(&journey, "docker swarm join-token worker", "SWMTKN")?;
    journey.click("[data-copy-line]")?;
    journey.click("#prompt")?;
    journey.chord(&[CONTROL, 'v'])?;
    journey.wait_until("/^docker swarm join .*:2377$/.test(document.activeElement.value)")?;
    run(&journey, "clear; docker node update --availability drain node2; docker node ls", "Drain")?;
    let file = "echo 'services: {web: {image: nginx}}' > compose.yml";
    run(&journey, &format!("{file}; docker compose up -d; clear; docker compose ps"), "STATUS")?;
    journey.see(".folded")
}

/// The number of rows that are whole in sight. A table's heading may cover one.
const ROWS: &str = "const log = document.querySelector('.log'); \
    const { top } = log.getBoundingClientRect(); \
    return [...log.querySelectorAll('.row')].filter((row) => { \
        const box = row.getBoundingClientRect(); \
        return box.top >= top && box.bottom <= top + log.clientHeight + 1 && \
            row.contains(document.elementFromPoint(box.left + 40, box.top + 1)) }).length";

#[test]
fn a_laptop_shows_eleven_rows_and_the_buttons_take_none() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?cluster=1 manager")?;
    run(&journey, "docker service create -q --name web --replicas 14 nginx; echo fim", "fim")?;
    journey.see("[data-busy=false]")?;
    run(&journey, "docker service ps --no-trunc web", "web.14")?;
    journey.press("[data-to-end]:not([hidden])")?;
    for timeline in [false, true] {
        journey.see(&format!("[data-time={timeline}]"))?;
        in_view(&journey, "[data-fold]")?;
        in_view(&journey, "[data-to-start]")?;
        let rows = journey.script(ROWS, &json!([]))?;
        ensure!(rows == 11, "{rows} rows");
        more(&journey, "clock")?;
    }
    journey.screenshot("eleven-rows", 1366, 650)?;
    journey.type_into("[data-to-start]", &ENTER.to_string())?;
    in_view(&journey, ".col")
}

/// The headings and words of folded tables that stand on more than one line. A `tight` table would
/// not fit otherwise, so it may break a heading between its words.
const BROKEN: &str = "const broken = []; \
    for (const cell of document.querySelectorAll('.folded .cell')) { \
        const whole = cell.parentElement.rowIndex || cell.closest('.tight') ? /\\S+/g : /.+/g; \
        const texts = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT); \
        while (texts.nextNode()) for (const word of texts.currentNode.data.matchAll(whole)) { \
            const range = new Range(); \
            range.setStart(texts.currentNode, word.index); \
            range.setEnd(texts.currentNode, word.index + word[0].length); \
            if (range.getClientRects().length > 1) broken.push(word[0]); \
        } \
    } \
    return broken";

/// Whether each table is copied with one line for each of its rows.
const COPIES_ROWS: &str = "return [...document.querySelectorAll('.folded, [role=table]')] \
    .every((table) => { getSelection().selectAllChildren(table); \
        const lines = String(getSelection()).trim().split('\\n'); getSelection().empty(); \
        return lines.length === table.children.length })";

#[test]
fn a_table_with_an_error_breaks_no_word() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 manager")?;
    let create = "docker service create -d --name loja-de-doces alpine false; sleep 12; echo fim";
    run(&journey, create, "fim")?;
    journey.see("[data-busy=false]")?;
    for (width, height) in [(1920, 1080), (1366, 650), (390, 844)] {
        journey.viewport(width, height)?;
        journey.script("document.querySelector('[data-open-tab=terminal]').click()", &json!([]))?;
        for option in ["", "--no-trunc"] {
            run(&journey, &format!("docker service ps {option} loja-de-doces"), "non-zero")?;
        }
        in_view(&journey, ".block:not(:has(~ .block)) .folded tr:nth-child(3) td:last-child")?;
        journey.screenshot(&format!("table-{width}"), width, height)?;
        let broken = journey.script(BROKEN, &json!([]))?;
        ensure!(broken == json!([]), "at {width}: {broken}");
        ensure!(journey.script(COPIES_ROWS, &json!([]))? == true, "a copy at {width} breaks rows");
    }
    Ok(())
}

const FIRST_ROW: &str = ".block:not(:has(~ .block)) .head + * > :first-child";

#[test]
fn a_tall_table_shows_its_first_rows_until_the_reader_leaves_them() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 manager")?;
    run(&journey, "docker service create -q --name web --replicas 30 nginx; echo fim", "fim")?;
    journey.see("[data-busy=false]")?;
    run(&journey, "docker service ps web", "web.30")?;
    for (width, height) in [(1366, 768), (1366, 650), (360, 640)] {
        journey.viewport(width, height)?;
        journey.activate("[data-open-tab=terminal]")?;
        in_view(&journey, FIRST_ROW)?;
    }
    in_view(&journey, "[data-fold]")?;
    journey.click("[data-to-end]")?;
    journey.see("[data-to-end][hidden]")?;
    journey.viewport(360, 600)?;
    in_view(&journey, ".folded tr:last-child > :first-child")?;
    run(&journey, "docker service ps web; echo depois", "depois")?;
    in_view(&journey, ".folded tr:last-child > [colspan]")
}

#[test]
fn the_row_that_meets_a_check_is_marked_and_in_sight() -> Result<()> {
    let journey = teach(
        "## Um\nLeia a coluna DESIRED STATE:\n```check\nstep um\n\
         shown task[service == web, slot == 15]\nshown \"*Swarm: active*\"\nran \"pwd\"\n\
         done Leu.\n```\n\
         ```solution\nroot@node1 $ pwd\n```\n",
    )?;
    run(&journey, "docker service create -q --name web --replicas 30 nginx; echo fim", "fim")?;
    journey.see("[data-busy=false]")?;
    run(&journey, "docker service ps web", "web.30")?;
    let marked = "return [...document.querySelectorAll('.log .met')].map((it) => it.textContent)";
    for (width, height) in [(1366, 650), (360, 640)] {
        journey.viewport(width, height)?;
        journey.activate("[data-open-tab=terminal]")?;
        in_view(&journey, ".log .met .named")?;
        journey.screenshot(&format!("met-{width}"), width, height)?;
        let rows: Vec<String> = serde_json::from_value(journey.script(marked, &json!([]))?)?;
        ensure!(rows.len() == 1 && rows[0].contains("web.15"), "{rows:?}");
        ensure!(journey.text(".log .met .named")?.trim() == "Running");
    }
    run(&journey, "docker info", "Swarm: active")?;
    in_view(&journey, ".log .row.met")?;
    ensure!(journey.text(".log .row.met")?.trim() == "Swarm: active");
    Ok(())
}

/// The text that Ctrl+C would take of the first table.
const COPY: &str = "const table = document.querySelector('.folded, .log [role=table]'); \
    getSelection().selectAllChildren(table); \
    const clipboardData = new DataTransfer(); \
    table.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true })); \
    return (clipboardData.getData('text/plain') || String(getSelection())).trim()";

#[test]
fn a_folded_table_is_copied_as_docker_prints_it() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1920, 1080)?;
    open(&journey, "?licao=visita-guiada")?;
    run(&journey, "clear; docker node ls", "Leader")?;
    ensure!(!journey.has(".folded")?);
    let printed = journey.script(COPY, &json!([]))?;
    journey.viewport(360, 640)?;
    journey.click("[data-open-tab=terminal]")?;
    in_view(&journey, ".folded")?;
    let copied = journey.script(COPY, &json!([]))?;
    ensure!(copied == printed, "{copied}\n{printed}");
    Ok(())
}

#[test]
fn a_phone_shows_a_failed_tasks_node() -> Result<()> {
    let journey = teach(
        "## Um\nLeia a coluna CURRENT STATE.\n```check\nstep um\nran \"pwd\"\n```\n\
         ```solution\nroot@node1 $ pwd\n```\n",
    )?;
    let create = "docker service create -d --name mystifying_rubin --restart-condition none \
        --constraint node.hostname==node1 nginx";
    run(&journey, &format!("{create}; sleep 9; docker rm -f $(docker ps -q); echo fim"), "fim")?;
    run(&journey, "docker service update -d --image nginx:1.25 mystifying_rubin", "rubin")?;
    journey.viewport(360, 640)?;
    journey.click("[data-open-tab=terminal]")?;
    journey.type_into(
        "#prompt",
        &format!("clear; sleep 9; docker service ps mystifying_rubin{ENTER}"),
    )?;
    journey.wait_for_text(".folded", "non-zero")?;
    journey.screenshot("phone-failed-task", 360, 640)?;
    journey.wait_for_text(".folded .head", "NODE")?;
    in_view(&journey, ".folded .head th:last-child")
}

#[test]
fn a_note_shows_its_code_without_backticks() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 manager")?;
    let create = "docker service create -d --name web nginx";
    run(&journey, &format!("{create}; docker service update -d --image nginx:1.25 web"), "web")?;
    journey.wait_for_text("[data-note]", "só a tag")?;
    ensure!(journey.text("[data-note] code")? == "--image");
    Ok(())
}
