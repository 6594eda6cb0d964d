//! A SCORM package, played in scorm-again, an independent runtime, or in a stand-in for Moodle.

use crate::Journey;
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::path::Path;
use std::{env, fs};

/// A lesson of two steps.
pub const LESSON: &str = "---\nid: dois\ntitle: Dois & <só>\ncluster: 1 manager\n---\n\
    ## 1. Crie\nUma [[réplica]].\n```check\nstep crie\nservice site exists\n```\n\
    ```solution\nroot@node1 $ docker service create --name site nginx\n```\n\
    ## 2. Aumente\nDuas.\n```check\nstep aumente\nwithin 60s service site replicas == 2/2\n```\n\
    ```solution\nroot@node1 $ docker service scale site=2\n```\n";
const COURSE: &str = "# Redes\n## Um\n- [D](dois.md)\n## Glossário\n- **réplica**: uma cópia.\n";

/// Opens the package for a student, and goes into the lab's frame.
pub fn enter(journey: &Journey, known: &Value) -> Result<()> {
    journey.goto("platform.html")?;
    journey.script("return launch(arguments[0])", &json!([known]))?;
    enter_lab(journey)?;
    journey.see("[data-simulator=here] [data-terminal-input]")
}

/// Goes into the package's own document, which has the notices.
pub fn enter_package(journey: &Journey) -> Result<()> {
    journey.enter_frame(None)?;
    journey.enter_frame(Some("iframe"))
}

/// Goes into the lab's frame.
pub fn enter_lab(journey: &Journey) -> Result<()> {
    enter_package(journey)?;
    journey.enter_frame(Some("iframe"))
}

/// Like [`enter`], in the stand-in for Moodle, whose server has kept these values.
pub fn enter_moodle(journey: &Journey, kept: &Value) -> Result<()> {
    journey.goto("platform.html")?;
    journey.script("return launchInMoodle(arguments[0])", &json!([kept]))?;
    enter_lab(journey)
}

/// Leaves the package without waiting for a report, and gives what the stand-in has kept.
pub fn leave_moodle(journey: &Journey) -> Result<Value> {
    journey.enter_frame(None)?;
    journey.script("frames[0].location = 'about:blank'", &json!([]))?;
    journey.wait_until("!moodle.isInSession")?;
    journey.script("return moodle.kept", &json!([]))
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

/// Has a teacher make the package of one lesson, and unpacks it into a folder, beside a platform.
pub fn make_package(folder: &Path) -> Result<()> {
    let files = [("curso.md", COURSE), ("dois.md", LESSON)];
    make_package_of(&Journey::start()?, &files, "Lição: Dois & <só>", folder)
}

/// Like [`make_package`], for the package with this label among those of a course's files.
pub fn make_package_of(
    teacher: &Journey,
    files: &[(&str, &str)],
    label: &str,
    folder: &Path,
) -> Result<()> {
    teacher.build_course(files, label)?;
    teacher.click("[data-scorm] summary")?;
    let find = "return 1 + [...document.querySelectorAll('[data-build=scorm]')]\
        .findIndex((button) => button.textContent === arguments[0])";
    let place = teacher.script(find, &json!([label]))?;
    teacher.click(&format!("[data-build=scorm]:nth-child({place})"))?;
    teacher.unpack_offered(folder)?;
    fs::write(folder.join("moodle.js"), include_str!("moodle.js"))?;
    let runtime = env::var_os("ENXAME_SCORM").context("ENXAME_SCORM names no script")?;
    fs::copy(runtime, folder.join("runtime.js"))?;
    Ok(fs::write(folder.join("platform.html"), include_str!("platform.html"))?)
}

/// The SCORM data of a student who has not begun the lesson.
#[must_use]
pub fn new_student(id: &str) -> Value {
    json!({ "core": { "student_id": id, "credit": "credit" } })
}
