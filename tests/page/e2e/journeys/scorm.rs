//! A teacher makes a SCORM package, and students play it in scorm-again, an independent runtime.

use crate::own_course::scratch;
use crate::{kept, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::scorm::{enter, leave, make_package, new_student};
use serde_json::json;
use std::fs;

#[test]
fn a_student_goes_on_at_another_computer_and_the_next_one_inherits_nothing() -> Result<()> {
    let folder = scratch("scorm")?;
    make_package(&folder)?;

    let school = Journey::start_on(&folder)?;
    enter(&school, &new_student("ana"))?;
    run(&school, "docker service create --name site nginx", "converged")?;
    let half = leave(&school, "50", "incomplete")?;
    let time = half["core"]["session_time"].as_str().context("no time")?;
    ensure!(!time.ends_with("00:00:00"), "{time}");
    enter(&school, &new_student("bia"))?;
    run(&school, "docker service ps site", "no such service")?;
    leave(&school, "0", "incomplete")?;
    // The browser still has Ana's work where the platform has lost it.
    enter(&school, &new_student("ana"))?;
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

#[test]
fn what_a_platform_kept_of_an_earlier_release_goes_on() -> Result<()> {
    let folder = scratch("scorm-kept")?;
    make_package(&folder)?;
    for file in kept::files_named("scorm.json")? {
        let journey = Journey::start_on(&folder)?;
        enter(&journey, &serde_json::from_str(&fs::read_to_string(file)?)?)?;
        journey.wait_for_text("[role=log]", "unknown flag: --nome")?;
        run(&journey, "cat notas.txt", "falta aumentar")?;
        run(&journey, "docker service scale site=2", "scaled to 2")?;
        leave(&journey, "100", "completed")?;
    }
    Ok(())
}
