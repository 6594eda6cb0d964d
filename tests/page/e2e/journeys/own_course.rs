//! A teacher makes her course and hands it out in three ways; a student sits its exam, and she
//! grades it. Her files are in `tests/lessons/course`.

use crate::{go_on, open, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

fn hers(name: &str) -> Result<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons/course");
    Ok(fs::read_to_string(folder.join(name))?)
}

/// An empty folder of this name.
pub(crate) fn scratch(name: &str) -> Result<PathBuf> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    Ok(folder)
}

fn has_no_barrier(journey: &Journey) -> Result<()> {
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    Ok(())
}

/// The teacher's browser, with her course and one more lesson of ours.
fn teacher() -> Result<Journey> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    journey.teachers_tool("course")?;
    journey.see(".builder")?;
    let names = ["curso.md", "leve.md", "prova.md", "nos.svg"];
    let texts = names.iter().map(|name| hers(name)).collect::<Result<Vec<_>>>()?;
    let saved_as = names.map(|name| if name == "curso.md" { "curso.MD" } else { name });
    let files: Vec<_> = saved_as.into_iter().zip(texts.iter().map(String::as_str)).collect();
    journey.drop_on("body", &files)?;
    journey.see("[data-add-lesson=\"visita-guiada.md\"]:disabled")?;
    journey.press("[data-ours] summary")?;
    journey.press("[data-add-lesson=\"secrets-e-configs.md\"]")?;
    journey.keep_downloads()?;
    Ok(journey)
}

/// The page is the course's home, and her lesson shows its figure and its terms.
fn is_her_course(journey: &Journey) -> Result<()> {
    journey.wait_for_text("main h2", "Redes II")?;
    journey.see("[data-simulator=here]")?;
    ensure!(!journey.has("[data-restart]")?, "{}", journey.text("main")?);
    let listed = "return [...document.querySelectorAll('main [data-open-lesson]')].length";
    ensure!(journey.script(listed, &json!([]))? == 4, "{}", journey.text("main")?);
    journey.pick("[data-open-lesson$=\"leve.md\"]")?;
    journey.wait_until("document.querySelector('img.figure')?.naturalWidth === 220")?;
    journey.press(".gloss + .gloss")?;
    journey.wait_for_text(".meaning", "um servidor que repassa requisições")?;
    ensure!(journey.script("return !window.hasRun", &json!([]))? == true, "a figure ran a script");
    journey.see("[data-simulator=here]")?;
    run(journey, "docker node ls", "Leader")
}

#[test]
fn a_course_in_one_file_opens_from_a_disk() -> Result<()> {
    let journey = teacher()?;
    journey.press("[data-build=file]:enabled")?;
    let file = scratch("course-file")?.join("curso.html");
    fs::write(&file, journey.offered_text()?)?;
    journey.open_file(&file)?;
    is_her_course(&journey)
}

#[test]
fn a_course_in_a_folder_opens_from_another_host() -> Result<()> {
    let journey = teacher()?;
    journey.press("[data-build=folder]:enabled")?;
    let folder = scratch("course-folder")?;
    journey.unpack_offered(&folder)?;
    ensure!(!fs::read_to_string(folder.join("index.html"))?.contains("jobs.html"));
    journey.visit(|_| Ok(folder.clone()))?;
    is_her_course(&journey)?;
    journey.see(crate::gaps::READY)?;
    fs::remove_dir_all(folder)?;
    journey.reload()?;
    journey.see(crate::gaps::READY)?;
    run(&journey, "echo sem-rede$?", "sem-rede0")
}

#[test]
fn an_exam_from_a_link_is_sat_and_graded() -> Result<()> {
    let teacher = teacher()?;
    teacher.press("[data-build=link]:enabled")?;
    teacher.see("[data-link]")?;
    has_no_barrier(&teacher)?;
    let link = teacher.script("return document.querySelector('[data-link]').value", &json!([]))?;
    let rest = link.as_str().and_then(|it| it.get(teacher.address().len()..)).context("no link")?;

    let ana = Journey::start()?;
    ana.goto(rest)?;
    is_her_course(&ana)?;
    for address in ["?licao=leve", "?licao=redes-ii--leve"] {
        ana.goto("?lab=livre")?;
        ana.see("[data-simulator=here]")?;
        ana.goto(address)?;
        ana.see("img.figure")?;
        ana.wait_for_text("body", "Leader")?;
    }
    ana.press("[data-lesson-menu]")?;
    ana.see("[data-restart]")?;
    ana.pick("[data-open-lesson$=\"prova.md\"]")?;
    ana.see("[data-gate]")?;
    has_no_barrier(&ana)?;
    ana.enter_exam("Ana Lima", "ana@example.org")?;
    ana.press("[data-reply=rename]")?;
    ana.wait_for_text(".lesson", "Prova de Ana Lima")?;
    ensure!(!ana.has("[data-solution-button], [data-hint-button]")?, "the exam offers help");
    let asked = ana.text("[data-step-state=current] .prose")?;
    let words: Vec<&str> = asked.split([' ', ',', '.']).collect();
    let after = |word| words.iter().skip_while(|it| **it != word).nth(1).context("not asked");
    let (name, port) = (after("serviço")?, after("porta")?);
    run(&ana, &format!("docker service create --name {name} -p {port}:80 nginx"), "converged")?;
    run(&ana, "curl localhost:1", "curl: (7)")?;
    ana.see("[data-request]")?;
    let slide = String::from_utf8(ana.saved_slide("svg")?)?;
    ensure!(slide.contains(&format!("{name}.1")) && slide.contains("faz parte do exercício"));
    for kept_back in ["docker", "curl", "Nada escuta", "Ana"] {
        ensure!(!slide.contains(kept_back), "the exam's picture has {kept_back}");
    }
    go_on(&ana)?;
    ana.press("[data-skip-step]")?;
    ana.reload()?;
    ana.keep_downloads()?;
    ana.press("[data-lesson-finished] [data-all-works] [type=submit]")?;
    let work = ana.offered_text()?;
    ensure!(!work.contains("SEGREDO") && !work.contains("--constraint-rm"), "{work}");

    teacher.teachers_tool("class")?;
    teacher.drop_on("body", &[("ana.json", &work)])?;
    teacher.press("[data-open-work]")?;
    teacher.press(".attempts [data-lesson]:last-of-type [data-part=attempt] summary")?;
    teacher.wait_for_text(".attempts", &format!("--name {name}"))?;
    has_no_barrier(&teacher)?;
    ensure!(!teacher.text(".class")?.contains('⚠'), "{}", teacher.text(".class")?);
    teacher.export_for_moodle("10")?;
    let sheet = teacher.offered_text()?;
    ensure!(sheet.ends_with("ana@example.org,Ana Lima,0.0,5.0\r\n"), "{sheet}");
    Ok(())
}
