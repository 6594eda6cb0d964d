//! A course's page with the laboratory in it: its commands run beside the text.

use anyhow::{Context, Result, ensure};
use e2e::Journey;
use std::env;
use std::path::Path;
use std::process::Command;

/// Builds the course of `tests/page/embed` into a folder of this name, and opens it.
fn course(folder: &str) -> Result<Journey> {
    let journey = Journey::start()?;
    journey.visit(|lab| {
        let python = env::var_os("ENXAME_PYTHON").context("ENXAME_PYTHON names no program")?;
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../embed/mkdocs.yml");
        let site = Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder);
        let mut build = Command::new(python);
        build.args(["-m", "mkdocs", "build", "--quiet", "--strict", "--config-file"]).arg(source);
        build.arg("--site-dir").arg(&site).env("ENXAME_EMBED", format!("{lab}embed.js"));
        ensure!(build.status()?.success(), "the site was not built");
        Ok(site)
    })?;
    journey.wait_until("document.querySelectorAll('.enxame-run').length > 0")?;
    Ok(journey)
}

#[test]
fn a_course_runs_its_commands() -> Result<()> {
    let journey = course("course")?;
    ensure!(!journey.has("iframe")?, "the laboratory comes before anybody wants it");
    // three blocks are commands; what they print and a file are none
    journey.wait_until("document.querySelectorAll('.enxame-run').length === 3")?;
    // the theme has put a note into one of them
    journey.wait_until("!!document.querySelector('pre > code .md-annotation')")?;
    let printed = ["Service converged", "site scaled to 3", "This node is not a swarm manager"];
    for (button, printed) in printed.into_iter().enumerate() {
        let click = format!("document.querySelectorAll('.enxame-run')[{button}].click()");
        journey.script(&click, &serde_json::json!([]))?;
        journey.enter_frame(Some("iframe"))?;
        journey.wait_for_text("[role=log]", printed)?;
        ensure!(!journey.text("[role=log]")?.contains("not found"), "what is no command was typed");
        journey.enter_frame(None)?;
    }
    journey.screenshot("course", 1366, 768)?;
    Ok(())
}

#[test]
fn a_course_means_the_learners_objects() -> Result<()> {
    let printed = [
        "Swarm initialized",
        "joined a swarm as a worker",
        "Leader",
        "Service converged",
        "REPLICAS",
        "tarefa de redis",
        "scaled to 2",
        "node2 drain",
        "Welcome to nginx",
        "avulsos: 1",
        "dentro: nginx",
        "avulsos: 0",
        "Creating service loja_web",
    ];
    let journey = course("course-ids")?;
    let none = serde_json::json!([]);
    journey.script("location.href = 'autor.html'", &none)?;
    let buttons = "document.querySelectorAll('.enxame-run')";
    journey.wait_until(&format!("{buttons}.length === {}", printed.len()))?;
    for (button, printed) in printed.into_iter().enumerate() {
        journey.script(&format!("{buttons}[{button}].click()"), &none)?;
        journey.enter_frame(Some("iframe"))?;
        let came = journey.wait_for_text("[role=log]", printed);
        let log = journey.text("[role=log]")?;
        came.with_context(|| log.clone())?;
        let wrong = ["Error", "not found", "o such", "Lista os"];
        ensure!(!wrong.iter().any(|word| log.contains(word)), "button {button}: {log}");
        journey.enter_frame(None)?;
    }
    Ok(())
}
