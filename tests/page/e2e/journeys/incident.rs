//! An incident exercise shows its story and task first, and its candidate causes later.

use crate::{in_view, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;
use serde_json::json;

const LESSON: &str = "---\nid: x\ntitle: X\nseed: 1\ncluster: 1 manager as node\nclues: no\n---\n\
    ## Um\nO site caiu.\n\nPonha-o no ar.\n\n```open\nnode1:/root/a.yml\n```\n\
    ```ask\nid causa\nQual foi a causa?\n- porta: A porta.\n- rede: A rede.\n```\n\
    ```check\nstep um\nran \"echo conserto\" as \"O site responde\"\n\
    answer causa == porta as \"A causa\"\nnever answer causa != porta as \"Sem erro\"\n```\n\
    ```solution\nroot@node1 $ echo conserto\nanswer causa = porta\n```\n";

fn begin() -> Result<Journey> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    journey.drop_file("x.md", LESSON.as_bytes())?;
    journey.see("[data-ask=causa]")?;
    run(&journey, "echo olhando", "olhando")?;
    ensure!(!journey.text("body")?.contains("A porta"), "the causes are listed");
    ensure!(!journey.has("[data-due]")?, "the question is urged");
    Ok(journey)
}

#[test]
fn the_causes_come_with_the_repair() -> Result<()> {
    let journey = begin()?;
    run(&journey, "echo conserto", "conserto")?;
    journey.click("[data-due] [value=porta]")?;
    journey.see("[data-continue]")
}

#[test]
fn a_real_incidents_slow_checks_do_not_wait_for_the_answer() -> Result<()> {
    let journey = Journey::start()?;
    journey.open_lesson("plantao-pedidos-vespera-de-feriado.md")?;
    journey.see("[data-show-choices]")?;
    // The draw puts the wrong port in a variable or in a label, and this repairs both.
    let fix = "sed -i '/N8N_PORT/d; s/server.port=.*/server.port=5678/' $f; \
        docker stack deploy -c $f ${f%.yml}";
    run(&journey, &format!("f=$(grep -l n8nio *.yml); {fix}"), "Updating service")?;
    journey.see("[data-due] .choice")
}

#[test]
fn the_causes_come_on_request_and_a_phone_has_the_task_above_its_terminal() -> Result<()> {
    let journey = begin()?;
    journey.type_into("[data-show-choices]", &ENTER.to_string())?;
    journey.see(".choice :focus")?;
    ensure!(!journey.has(".choice :checked")?, "the request has chosen a cause");
    journey.viewport(360, 640)?;
    journey.click("[data-open-tab=terminal]")?;
    journey.wait_for_text(".instruction", "Ponha-o no ar.")?;
    in_view(&journey, ".instruction p")
}

#[test]
fn a_laptop_shows_the_whole_story_and_task_on_opening() -> Result<()> {
    // In each incident the first paragraph is the story, and the second ends with the task.
    const HIDDEN: &str = "const bottom = (it) => it.getBoundingClientRect().bottom; \
        const task = document.querySelector('.now .prose > p:nth-child(2)'); \
        return Math.round(bottom(task) - bottom(document.querySelector('.lesson .body')))";
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    let mut lessons = Journey::lessons()?;
    lessons.retain(|name| name.starts_with("plantao-"));
    lessons.sort();
    ensure!(lessons.len() >= 28, "{lessons:?}");
    let mut cut = Vec::new();
    for name in test_support::sweep::sample(3, lessons) {
        journey.goto(&format!("?licao={name}"))?;
        journey.see(".now [data-ask]")?;
        ensure!(!journey.has(".choice, .onward")?, "{name} begins with its causes");
        let hidden = journey.script(HIDDEN, &json!([]))?.as_i64().unwrap_or(i64::MAX);
        cut.extend((hidden > 0).then(|| format!("{name}: {hidden} px")));
    }
    journey.screenshot("incident", 1366, 650)?;
    ensure!(cut.is_empty(), "{cut:#?}");
    Ok(())
}
