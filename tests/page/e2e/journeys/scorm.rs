//! A teacher makes a SCORM package, and students play it in scorm-again, an independent runtime.

use crate::own_course::unpacked;
use crate::{drop_on, keep_downloads, open, run, see, teachers_tool};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use serde_json::{Value, json};
use std::{env, fs};

const LESSON: &str = "---\nid: dois\ntitle: Dois & <só>\ncluster: 1 manager\n---\n\
    ## 1. Crie\nUma [[réplica]].\n```check\nstep crie\nservice site exists\n```\n\
    ```solution\nroot@node1 $ docker service create --name site nginx\n```\n\
    ## 2. Aumente\nDuas.\n```check\nstep aumente\nwithin 60s service site replicas == 2/2\n```\n\
    ```solution\nroot@node1 $ docker service scale site=2\n```\n";
const COURSE: &str = "# Redes\n## Um\n- [D](dois.md)\n## Glossário\n- **réplica**: uma cópia.\n";

/// Opens the package for a student, and goes into the lab's frame.
fn enter(journey: &Journey, known: &Value) -> Result<()> {
    journey.goto("platform.html")?;
    journey.script("return launch(arguments[0])", &json!([known]))?;
    journey.enter_frame(Some("iframe"))?;
    journey.enter_frame(Some("iframe"))?;
    see(journey, "[data-simulator=here] [data-terminal-input]")
}

/// Leaves the package when it has reported this score, and gives what the platform knows then.
fn leave(journey: &Journey, score: &str, status: &str) -> Result<Value> {
    journey.enter_frame(None)?;
    journey.wait_until(&format!("API.cmi.core.score.raw === '{score}'"))?;
    journey.script("frames[0].location = 'about:blank'", &json!([]))?;
    journey.wait_until("API.isTerminated()")?;
    let end = "return JSON.stringify([API.renderCMIToJSONObject().cmi, refusals])";
    let end = journey.script(end, &json!([]))?;
    let [known, refusals]: [Value; 2] = serde_json::from_str(end.as_str().context("no text")?)?;
    let core = &known["core"];
    ensure!(refusals == json!([]), "{refusals}");
    ensure!(core["lesson_status"] == status && core["exit"] == "suspend", "{core}");
    ensure!(core["score"]["raw"] == score, "{core}");
    Ok(known)
}

#[test]
fn a_student_goes_on_at_another_computer_and_the_next_one_inherits_nothing() -> Result<()> {
    let teacher = Journey::start()?;
    open(&teacher, "?cluster=1 machine")?;
    teachers_tool(&teacher, "course")?;
    see(&teacher, ".builder")?;
    drop_on(&teacher, "body", &[("curso.md", COURSE), ("dois.md", LESSON)])?;
    keep_downloads(&teacher)?;
    teacher.wait_for_text("[data-build=scorm]", "Lição: Dois & <só>")?;
    teacher.click("[data-scorm] summary")?;
    teacher.click("[data-build=scorm]:nth-child(2)")?;
    let folder = unpacked(&teacher, "scorm")?;
    drop(teacher);
    let runtime = env::var_os("ENXAME_SCORM").context("ENXAME_SCORM names no script")?;
    fs::copy(runtime, folder.join("runtime.js"))?;
    fs::write(folder.join("platform.html"), include_str!("platform.html"))?;
    let new = |id: &str| json!({ "core": { "student_id": id, "credit": "credit" } });

    let school = Journey::start_on(&folder)?;
    enter(&school, &new("ana"))?;
    run(&school, "docker service create --name site nginx", "converged")?;
    let half = leave(&school, "50", "incomplete")?;
    let time = half["core"]["session_time"].as_str().context("no time")?;
    ensure!(!time.ends_with("00:00:00"), "{time}");
    enter(&school, &new("bia"))?;
    run(&school, "docker service ps site", "no such service")?;
    leave(&school, "0", "incomplete")?;
    // The browser still has Ana's work where the platform has lost it.
    enter(&school, &new("ana"))?;
    school.wait_for_text("[role=log]", "--name site")?;
    leave(&school, "50", "incomplete")?;
    drop(school);

    let home = Journey::start_on(&folder)?;
    enter(&home, &half)?;
    home.wait_for_text("[role=log]", "converged")?;
    let heads = "return Object.values(localStorage).some((it) => it.includes('\"edition\"'))";
    ensure!(home.script(heads, &json!([]))? == false, "the page did not know the work's edition");
    run(&home, "docker service scale site=2", "scaled to 2")?;
    leave(&home, "100", "completed").map(drop)
}
