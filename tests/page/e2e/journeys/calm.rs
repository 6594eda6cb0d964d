//! A lesson shows what it needs, and its panes keep their sizes whatever is done in them.

use crate::{in_view, more, open, run, teach};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use serde_json::json;

/// The names of the controls that the student sees, so none that is scrolled out of its pane.
/// The map's drawing counts as a picture.
const CONTROLS: &str = "return [...document.querySelectorAll( \
        'button, a, input, select, textarea, summary, [role=button]:not(svg *)')].filter((it) => { \
    const { x, y, width, height } = it.getBoundingClientRect(); \
    return it.contains(document.elementFromPoint(x + width / 2, y + height / 2)) \
        && !it.matches('.skip') }).map((it) => it.ariaLabel ?? it.textContent)";

#[test]
fn a_lesson_begins_with_few_controls_and_a_free_lab_with_all() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "")?;
    let controls = journey.script(CONTROLS, &json!([]))?;
    ensure!(controls.as_array().context("no list")?.len() <= 25, "{controls}");
    let tools = ["faults", "models", "add-machine", "project"];
    for tool in tools {
        ensure!(!journey.has(&format!("[data-{tool}]"))?, "a beginner is offered {tool}");
    }
    more(&journey, "bolt")?;
    journey.see("[data-faults][aria-expanded=true]:focus + .menu")?;
    more(&journey, "plus")?;
    journey.see("[role=tab][data-machine=node6][aria-selected=true]")?;

    open(&journey, "?licao=projeto-final")?;
    let [_, top, _, bottom] = journey.place("[data-before]")?;
    ensure!(bottom - top < 30, "the recommended lessons take {} pixels", bottom - top);

    open(&journey, "?cluster=1 manager")?;
    tools.iter().try_for_each(|tool| in_view(&journey, &format!("[data-{tool}]")))
}

const STEP: &str = "## Um\nMude a página e abra o site.\n\
    ```open\nnode1:/root/a.txt\nhttp://node1\n```\n\
    ```check\nstep um\nran \"echo pronto\" as \"Terminar\"\n```\n\
    ```solution\nroot@node1 $ echo pronto\n```\n";

/// The whole lines that the terminal has room for above its prompt.
const LINES: &str = "const height = (css) => document.querySelector(css).offsetHeight; \
    return Math.floor((height('.tty') - height('.prompt')) / height('.probe'))";

#[test]
fn watching_editing_and_browsing_share_one_layout() -> Result<()> {
    let journey = teach(STEP)?;
    let terminal = journey.place("[data-pane=terminal]")?;
    let is_calm = |work: &str| {
        in_view(&journey, ".now .prose p")?;
        in_view(&journey, ".ticks li")?;
        let lines = journey.script(LINES, &json!([]))?;
        ensure!(lines.as_u64() >= Some(12), "{lines} lines with {work}");
        ensure!(journey.place("[data-pane=terminal]")? == terminal, "{work} moved the terminal");
        Ok(())
    };
    is_calm("an empty map")?;
    run(&journey, "docker service create -d --name web -p 80:80 nginx; sleep 20; seq 60", "60")?;
    is_calm("a long answer")?;
    journey.click("[data-service=web] button")?;
    is_calm("a service's panel")?;
    journey.click("[data-opens=file]")?;
    journey.see("#file")?;
    is_calm("the editor")?;
    journey.click("[data-opens=web]")?;
    journey.see(".served iframe")?;
    is_calm("the browser")?;

    run(&journey, "echo pronto", "pronto")?;
    in_view(&journey, "[data-continue]")?;
    let said =
        "return document.querySelector('main').textContent.split('Passo concluído').length - 1";
    ensure!(journey.script(said, &json!([]))? == 1, "the step's end is said more than once");
    ensure!(journey.place("[data-pane=terminal]")? == terminal, "the result moved the terminal");
    Ok(())
}

#[test]
fn the_coach_does_not_move_the_map_of_a_phone_or_a_tablet() -> Result<()> {
    let journey = teach(STEP)?;
    let maps = |name: &str, awaited: &str| -> Result<Vec<[i64; 4]>> {
        let mut places = Vec::new();
        for (width, height) in [(390, 844), (820, 1180), (1366, 650)] {
            journey.viewport(width, height)?;
            journey.script("document.querySelector('[data-open-tab=map]').click()", &json!([]))?;
            in_view(&journey, awaited)?;
            journey.screenshot(&format!("coach-{name}-{width}"), width, height)?;
            places.push(journey.place(".map")?);
        }
        Ok(places)
    };
    let before = maps("ticks", ".ticks li")?;
    run(&journey, "echo um", "um")?;
    journey.click("[data-undo]")?;
    ensure!(maps("message", ".coach .note")? == before, "a message moved the map");
    journey.click("[data-redo]")?;
    run(&journey, "echo pronto", "pronto")?;
    ensure!(maps("result", "[data-continue]")? == before, "the result moved the map");
    Ok(())
}

#[test]
fn a_tablet_a_phone_and_a_projector_show_their_panes() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(820, 1180)?;
    open(&journey, "?licao=visita-guiada")?;
    for pane in [".canvas [data-machine=node3]", "#prompt", ".lesson h1", ".ticks"] {
        in_view(&journey, pane)?;
    }
    journey.viewport(390, 844)?;
    journey.click("[data-open-tab=terminal]")?;
    in_view(&journey, ".instruction [data-command='docker node ls']")?;

    journey.viewport(1920, 1080)?;
    more(&journey, "screen")?;
    let size = "parseFloat(getComputedStyle(document.querySelector('.log')).fontSize)";
    journey
        .wait_until(&format!("{size} >= 24 && !document.querySelector('.lesson').offsetParent"))?;
    in_view(&journey, ".canvas [data-machine=node5]")?;
    in_view(&journey, ".slide-title")
}

#[test]
fn an_idle_page_draws_twice_a_second_and_its_clock_goes_on() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=3 managers")?;
    // The pictures that are asked for are counted against the lab's clock, not against a real one.
    let count = "window.pictures = []; const ask = requestAnimationFrame; \
        window.requestAnimationFrame = (draw) => { \
            pictures.push(Number(document.querySelector('[data-clock]').dataset.clock)); \
            return ask(draw) }";
    journey.script(count, &json!([]))?;
    journey.wait_until("pictures.at(-1) - pictures.at(-7) >= 2")
}
