//! Every screen as a program that judges accessibility sees it, in both themes, and as people see
//! it: pictures for whoever changes the page.

use crate::{more, open, open_overlay_lesson, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;
use std::fs;
use std::path::Path;

#[test]
fn no_screen_has_a_barrier() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    // Else a theme that is being changed has the colours of both.
    let still = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
    journey.devtools("Emulation.setEmulatedMedia", &still)?;
    open(&journey, crate::FIRST_SERVICE)?;
    let mut found = Vec::new();
    let mut look = |screen: &str| -> Result<()> {
        for theme in ["light", "dark"] {
            journey.wait_until(&format!(
                "(document.documentElement.dataset.theme = '{theme}') && true"
            ))?;
            found.extend(journey.barriers()?.into_iter().map(|b| format!("{screen} {theme} {b}")));
        }
        Ok(())
    };
    look("first lesson")?;
    run(&journey, "docker run -d -p 5000:5000 sposigor/app-flask-teste:1", "Downloaded newer")?;
    run(&journey, "docker run -d -p 5000:5000 sposigor/app-flask-teste:1", "already allocated")?;
    look("an error")?;
    for menu in ["share", "help", "more"].map(|name| format!("[data-menu={name}]")) {
        journey.click(&menu)?;
        look(&menu)?;
        journey.click(&menu)?;
    }
    for (item, back) in [
        ("bolt", "[data-faults]"),
        ("screen", "[data-project]"),
        ("table", "[data-mode=map]"),
        ("file", "[data-mode=map]"),
        ("web", "[data-mode=map]"),
    ] {
        more(&journey, item)?;
        look(item)?;
        journey.click(back)?;
    }
    journey.click("[data-lesson-menu]")?;
    look("the home")?;
    journey.click("[data-to-lab]")?;
    // Its head is the button, not its middle.
    let pick = "document.querySelector('[data-machine=node1] [role=button]') \
        .dispatchEvent(new MouseEvent('click', { bubbles: true }))";
    journey.script(pick, &json!([]))?;
    journey.wait_until("!!document.querySelector('[data-picked-machine]')")?;
    look("a machine")?;
    open_overlay_lesson(&journey)?;
    look("another lesson")?;
    run(&journey, "docker service create -d -p 80:80 nginx; sleep 20; curl manager1", "Welcome")?;
    run(&journey, "docker network create -d overlay loja; docker network ls", "loja")?;
    run(&journey, "docker service ps --no-trunc $(docker service ls -q)", "Running")?;
    journey.click("[data-fold]")?;
    more(&journey, "clock")?;
    journey.see("[data-continue]")?;
    look("a finished step, a request, a folded table, the clock")?;
    let slip = "printf 'services:\\n  a:\\n    imagem: x' > a.yml; docker stack deploy -c a.yml a";
    run(&journey, slip, "not allowed")?;
    journey.click("[data-open-line]")?;
    journey.see(".paper .bad")?;
    look("the editor")?;
    journey.click("[data-open-port='80']")?;
    journey.see(".served iframe")?;
    look("the browser")?;
    let many =
        "docker service create -d --name db --replicas 40 postgres:16; sleep 30; echo pronto";
    run(&journey, many, "pronto")?;
    journey.click("[data-service=db] button")?;
    journey.see(".diagnosis [data-grave]")?;
    look("forty tasks and a diagnosis")?;
    journey.viewport(820, 1180)?;
    look("a tablet")?;
    journey.viewport(390, 844)?;
    for tab in ["lesson", "map", "terminal"] {
        journey.click(&format!("[data-open-tab={tab}]"))?;
        look(&format!("{tab} on a phone"))?;
    }
    journey.click("[data-lesson-menu]")?;
    look("the home on a phone")?;
    journey.click("[data-teachers]")?;
    look("the teachers' place")?;
    journey.viewport(1366, 768)?;
    for view in ["?stack=", "?tela=turma", "?tela=montar-curso", "projeto-final.html"] {
        journey.goto(view)?;
        journey.see("[data-simulator=here]")?;
        look(view)?;
    }
    open(&journey, "?licao=eleicao-do-lider")?;
    // An open question keeps the refusals back.
    journey.type_into("[data-ask=lider] input", &format!("manager1{}", e2e::key::ENTER))?;
    run(&journey, "docker service create -d --reserve-memory 900G nginx; echo fila$?", "fila0")?;
    journey.see(".refusal")?;
    look("a task that every node refuses")?;
    journey.click("[data-explain]")?;
    journey.see(".player .scene")?;
    look("the player")?;
    journey.keys(&e2e::key::ESCAPE.to_string())?;
    run(&journey, "cortar worker2; cortar manager1; sleep 30; echo fim$?", "fim0")?;
    journey.see(".loss")?;
    journey.see("[data-office]:not(.vacant)")?;
    look("an election under traffic")?;
    journey.viewport(390, 844)?;
    journey.click("[data-open-tab=map]")?;
    look("an election on a phone")?;
    ensure!(found.is_empty(), "{} barriers:\n{}", found.len(), found.join("\n"));
    Ok(())
}

/// What is announced on the way through the first step, line by line. The text beside this file is
/// read by people; `ENXAME_BLESS=1` writes it anew.
#[test]
fn the_first_lesson_can_be_listened_to() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    journey.listen()?;
    open(&journey, crate::FIRST_SERVICE)?;
    journey.wait_until("document.title.endsWith(' – Enxame')")?;
    journey.wait_until("'offline' in document.documentElement.dataset")?;
    let opening = journey.hear("Rode um contêiner", 1)?;
    journey.wait_until("!document.querySelector('[data-spoken]').textContent")?;
    let first = journey.spoken()?;
    run(&journey, "docker pull hello-wrld", "denied")?;
    let status = journey.hear("falhou", 1)?;
    let heard =
        format!("{first}\nAt the opening:\n{opening}\n\nAfter a command that fails:\n{status}\n");
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("journeys/heard.txt");
    if std::env::var_os("ENXAME_BLESS").is_some() {
        fs::write(&file, &heard)?;
    }
    let wanted = fs::read_to_string(&file)?;
    for (heard, wanted) in heard.lines().zip(wanted.lines()) {
        ensure!(heard == wanted, "heard `{heard}` instead of `{wanted}`");
    }
    ensure!(heard.len() == wanted.len(), "more or less is heard:\n{heard}");
    Ok(())
}

#[test]
fn fifty_machines_fit_on_the_map_and_do_not_disturb_typing() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=5 managers, 45 workers as node")?;
    journey.wait_until("document.querySelectorAll('svg [data-machine]').length === 50")?;
    run(&journey, "docker service create -d --name web --replicas 100 -p 80:80 nginx", "")?;
    journey.wait_for_text(".legend", "100/100")?;
    journey.screenshot("fifty", 1366, 768)?;

    // A computer that draws the page again only after several keys: each stands there once.
    journey.slow_down(12)?;
    let line = "echo cada letra uma vez, na sua ordem";
    run(&journey, line, "cada letra uma vez, na sua ordem")?;
    journey.slow_down(1)?;
    let shown = journey.text("[role=log]")?;
    ensure!(shown.contains(line), "it shows {shown}");
    Ok(())
}
