//! A SCORM package of one lesson, played in scorm-again, an independent runtime.

use crate::Journey;
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::path::Path;
use std::{env, fs};

const LESSON: &str = "---\nid: dois\ntitle: Dois & <só>\ncluster: 1 manager\n---\n\
    ## 1. Crie\nUma [[réplica]].\n```check\nstep crie\nservice site exists\n```\n\
    ```solution\nroot@node1 $ docker service create --name site nginx\n```\n\
    ## 2. Aumente\nDuas.\n```check\nstep aumente\nwithin 60s service site replicas == 2/2\n```\n\
    ```solution\nroot@node1 $ docker service scale site=2\n```\n";
const COURSE: &str = "# Redes\n## Um\n- [D](dois.md)\n## Glossário\n- **réplica**: uma cópia.\n";

/// Opens the package for a student, and goes into the lab's frame.
pub fn enter(journey: &Journey, known: &Value) -> Result<()> {
    journey.goto("platform.html")?;
    journey.script("return launch(arguments[0])", &json!([known]))?;
    journey.enter_frame(Some("iframe"))?;
    journey.enter_frame(Some("iframe"))?;
    journey.see("[data-simulator=here] [data-terminal-input]")
}

/// Leaves the package when it has reported this score, and gives what the platform knows then.
pub fn leave(journey: &Journey, score: &str, status: &str) -> Result<Value> {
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

/// Has a teacher make the package, and unpacks it into a folder, beside a platform.
pub fn make_package(folder: &Path) -> Result<()> {
    let teacher = Journey::start()?;
    teacher.goto("?cluster=1 machine")?;
    teacher.see("[data-simulator=here] [data-terminal-input]")?;
    teacher.teachers_tool("course")?;
    teacher.see(".builder")?;
    teacher.drop_on("body", &[("curso.md", COURSE), ("dois.md", LESSON)])?;
    teacher.keep_downloads()?;
    teacher.wait_for_text("[data-build=scorm]", "Lição: Dois & <só>")?;
    teacher.click("[data-scorm] summary")?;
    teacher.click("[data-build=scorm]:nth-child(2)")?;
    teacher.unpack_offered(folder)?;
    let runtime = env::var_os("ENXAME_SCORM").context("ENXAME_SCORM names no script")?;
    fs::copy(runtime, folder.join("runtime.js"))?;
    Ok(fs::write(folder.join("platform.html"), include_str!("platform.html"))?)
}

/// The SCORM data of a student who has not begun the lesson.
#[must_use]
pub fn new_student(id: &str) -> Value {
    json!({ "core": { "student_id": id, "credit": "credit" } })
}
