//! Any lesson of the course opens from the list, or by a link: its text comes, its lab is set up,
//! its first step can be passed.

use crate::open_overlay_lesson;
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;
use serde_json::json;

#[test]
fn lessons_open_from_the_list_and_by_link() -> Result<()> {
    let journey = Journey::start()?;
    journey.goto("")?;
    journey.wait_until("!!document.querySelector('[data-lesson-menu]')")?;
    let field = open_overlay_lesson(&journey)?;
    journey.type_into(
        field,
        &format!("docker network create -d overlay loja; docker network ls{ENTER}"),
    )?;
    journey.wait_until(
        "document.querySelector('[data-step=\"crie-a-rede\"]').dataset.stepState === 'passed'",
    )?;
    journey.screenshot("another-lesson", 1366, 768)?;

    // a link opens its lesson, and does not bring it back later; the address names what is open
    journey.goto("?licao=secrets-e-configs")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Secrets e configs")?;
    wait_for_address(&journey, "secrets-e-configs")?;
    open_overlay_lesson(&journey)?;
    wait_for_address(&journey, "overlay-e-dns")?;
    journey.reload()?;
    journey.wait_for_text("[data-pane=lesson] h1", "Redes overlay e DNS")?;
    let errors = journey.console_errors()?;
    ensure!(errors.is_empty(), "the console says: {errors:?}");
    Ok(())
}

/// The `trunk` workflow runs this file too, and Trunk writes no page for each lesson.
fn wait_for_address(journey: &Journey, lesson: &str) -> Result<()> {
    let ending = if journey.has("html[data-pages]")? {
        format!("/{lesson}.html")
    } else {
        format!("/?licao={lesson}")
    };
    journey.wait_until(&format!("location.href.endsWith('{ending}')"))
}

/// A lesson that stands on no server.
const OWN: &str = "---\nid: minha\ntitle: A aula da Ana\nlang: pt-BR\ncluster: 2 machines\n---\n\
    ## Diga oi\n\n```check\nstep oi\nran \"echo oi\" -> Digite `echo oi`.\n```\n\
    ```solution\nroot@node1 $ echo oi\n```\n";

#[test]
fn a_lesson_of_ones_own_travels_in_a_link() -> Result<()> {
    let journey = Journey::start()?;
    crate::open(&journey, "?cluster=1 machine")?;
    journey.drop_file("aula.md", OWN.as_bytes())?;
    journey.wait_for_text("[data-pane=lesson] h1", "A aula da Ana")?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=hand-out]")?;
    journey.wait_until("!!document.querySelector('[data-link]')")?;
    let link = journey.script("return document.querySelector('[data-link]').value", &json!([]))?;
    let rest = link.as_str().and_then(|link| link.strip_prefix(journey.address()));
    let rest = rest.context("the link leads elsewhere")?.to_owned();
    ensure!(rest.starts_with("#l1."), "{rest}");

    // Another browser; and the same learner, who follows the link once more and finds the work.
    journey.script("localStorage.clear()", &json!([]))?;
    for typed in ["", "echo ol"] {
        crate::open(&journey, &rest)?;
        journey.wait_for_text("[data-pane=lesson] h1", "A aula da Ana")?;
        journey.wait_for_text("[role=log]", typed)?;
        crate::run(&journey, "echo ola", "ola")?;
    }

    // On a slow line somebody reloads before the simulator has read the lesson.
    drop(journey);
    let journey = Journey::start()?;
    journey.block(&["/simulator.0-"]);
    journey.goto(&rest)?;
    journey.wait_for_text("[data-pane=lesson] h1", "A aula da Ana")?;
    journey.reload()?;
    journey.block(&[]);
    journey.see("[data-step-state=current]")?;
    journey.wait_for_text("[data-pane=lesson] h1", "A aula da Ana")?;
    journey.wait_until("!location.hash")
}
