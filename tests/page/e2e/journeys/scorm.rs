//! A teacher makes a SCORM package, and students play it in scorm-again, an independent runtime,
//! and in a stand-in for Moodle.

use crate::own_course::scratch;
use crate::{kept, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::scorm::{
    LESSON, enter, enter_lab, enter_moodle, enter_package, leave, leave_moodle, make_package,
    make_package_of, new_student,
};
use serde_json::json;
use std::fs;
use std::path::Path;

/// Its step ends some time after its command.
const EXAM: &str = "---\nid: prova\ntitle: Prova\ncluster: 1 manager\nexam: yes\nlimit: 10\n---\n\
    ## 1. Crie\nUm site.\n```check\nstep crie\nwithin 60s service site replicas == 1/1\n```\n\
    ```solution\nroot@node1 $ docker service create --name site nginx\n```\n";

const PROMPT: &str = "[data-simulator=here] [data-terminal-input]";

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

#[test]
fn another_lesson_with_the_same_title_and_file_begins_at_zero() -> Result<()> {
    let folder = scratch("scorm-namesakes")?;
    make_package(&folder)?;
    let school = Journey::start_on(&folder)?;
    enter(&school, &new_student("ana"))?;
    run(&school, "docker service create --name site nginx", "converged")?;
    leave(&school, "50", "incomplete")?;

    let other = LESSON.replace("site", "loja").replace("Uma [[réplica]].", "Outra.");
    make_package_of(&Journey::start()?, &[("dois.md", &other)], "Lição: Dois & <só>", &folder)?;
    school.devtools("Network.clearBrowserCache", &json!({}))?;
    enter(&school, &new_student("ana"))?;
    school.wait_for_text("[data-step-state=current]", "Outra.")?;
    leave(&school, "0", "incomplete")?;

    make_package(&folder)?;
    school.devtools("Network.clearBrowserCache", &json!({}))?;
    enter(&school, &new_student("ana"))?;
    school.wait_for_text("[role=log]", "--name site")?;
    leave(&school, "50", "incomplete").map(drop)
}

fn download_all(student: &Journey) -> Result<String> {
    student.see("[data-all-works]")?;
    student.keep_downloads()?;
    student.click("[data-all-works] [type=submit]")?;
    student.offered_text()
}

/// The spreadsheet that a teacher gets for these files.
pub(crate) fn graded(teacher: &Journey, files: &[(&str, &str)]) -> Result<String> {
    teacher.goto("?cluster=1 machine")?;
    teacher.see(PROMPT)?;
    teacher.teachers_tool("class")?;
    teacher.see(".class")?;
    let (own, works): (Vec<_>, Vec<_>) = files.iter().partition(|(name, _)| name.ends_with("md"));
    if !own.is_empty() {
        teacher.choose_own_lessons(&own)?;
    }
    teacher.drop_on("body", &works)?;
    teacher.keep_downloads()?;
    teacher.press("[data-class=csv]")?;
    teacher.offered_text()
}

/// Puts the clock of each simulator that starts from now on an hour ahead.
fn let_an_hour_pass(package: &Path) -> Result<()> {
    let clock = "{ const Real = Date; globalThis.Date = class extends Real { \
        constructor(ms = Date.now()) { super(ms); } \
        static now() { return Real.now() + 3600000; } }; }\n";
    let mut files = fs::read_dir(package)?.flatten();
    let worker = files.find(|file| file.file_name().to_string_lossy().starts_with("worker"));
    let worker = worker.context("the package has no worker")?.path();
    Ok(fs::write(&worker, clock.to_owned() + &fs::read_to_string(&worker)?)?)
}

#[test]
fn an_exam_gets_no_zero_and_stays_punctual_when_it_is_downloaded_later() -> Result<()> {
    let folder = scratch("scorm-exam")?;
    let teacher = Journey::start()?;
    make_package_of(&teacher, &[("prova.md", EXAM)], "Lição: Prova", &folder)?;
    teacher.wait_for_text("body", "«Nota máxima» da atividade em 0")?;

    let school = Journey::start_on(&folder)?;
    enter_moodle(&school, &json!({}))?;
    school.see("[data-gate] [name=key][readonly]")?;
    school.click("[data-gate] [type=submit]")?;
    school.wait_for_text("[data-pane=lesson]", "Prova de Ana Silva")?;
    run(&school, "docker service create -d --name site nginx", "")?;
    school.see("[data-continue]")?;
    let kept = leave_moodle(&school)?;
    ensure!(school.script("return moodle.grade", &json!([]))?.is_null(), "{kept}");
    drop(school);

    let_an_hour_pass(&folder)?;
    let home = Journey::start_on(&folder)?;
    enter_moodle(&home, &kept)?;
    let file = download_all(&home)?;
    let sheet = graded(&teacher, &[("ana.json", &file), ("prova.md", EXAM)])?;
    ensure!(sheet.contains("ana.silva") && sheet.contains("Prova;1;1;"), "{sheet}");
    ensure!(!sheet.contains("depois do limite"), "{sheet}");
    Ok(())
}

#[test]
fn a_course_in_moodle_outlasts_a_gap_and_all_its_works_travel() -> Result<()> {
    let folder = scratch("scorm-course")?;
    let course = "# Redes\n## Um\n- [D](dois.md)\n- [J](jobs.md)\n";
    let lesson = LESSON.replace("Uma [[réplica]].", "Veja [jobs](jobs.md) e [outra](compose.md).");
    let teacher = Journey::start()?;
    let files = [("curso.md", course), ("dois.md", &lesson)];
    make_package_of(&teacher, &files, "Curso: Redes", &folder)?;

    let school = Journey::start_on(&folder)?;
    enter_moodle(&school, &json!({}))?;
    school.press("[data-go-on]")?;
    school.wait_for_text(".prose em", "outra")?;
    enter_package(&school)?;
    school.wait_for_text("[data-topic=score]", "Nota enviada: 0")?;
    school.click("button")?;
    school.wait_for_text(":fullscreen button", "Sair da tela cheia")?;
    school.click("button")?;
    school.wait_until("!document.fullscreenElement")?;

    enter_lab(&school)?;
    school.click(".prose a[href*=jobs]")?;
    school.see("[data-lesson='jobs.md']")?;
    run(&school, "docker node ls", "Leader")?;
    school.click("[data-lesson-menu]")?;
    school.pick(".unit a[href*=dois]")?;
    school.wait_for_text(".prose em", "outra")?;
    school.block(&["scorm-probe.js"]);
    school.script("top.moodle.isOnline = false", &json!([]))?;
    run(&school, "docker service create --name site nginx", "converged")?;
    enter_package(&school)?;
    school.wait_for_text("[data-topic=platform]", "ainda não confirmou")?;
    ensure!(!school.has("[data-topic=score]")?, "the package promises a score");
    school.script("top.moodle.isOnline = true", &json!([]))?;
    school.block(&[]);
    school.see("[data-topic=score]")?;
    school.wait_until("top.moodle.grade > 0")?;
    // The teacher's lesson is not the one that opens at home.
    enter_lab(&school)?;
    school.click("[data-lesson-menu]")?;
    school.pick(".unit a[href*=jobs]")?;
    school.wait_for_text("[role=log]", "Leader")?;
    let kept = leave_moodle(&school)?;
    drop(school);

    let home = Journey::start_on(&folder)?;
    enter_moodle(&home, &kept)?;
    home.wait_for_text("[role=log]", "Leader")?;
    home.click("[data-lesson-menu]")?;
    let file = download_all(&home)?;
    let sheet = graded(&teacher, &[("ana.json", &file), ("dois.md", &lesson)])?;
    ensure!(sheet.contains("Dois & <só>;1;2;"), "{sheet}");
    Ok(())
}
