//! One student, with two devices, two tabs and a teacher who changes her course.

use super::{ANA, Teacher, bring, download_all, enter, go_home, open_list, sign, solve, study};
use crate::{open, scorm};
use anyhow::{Result, ensure};
use e2e::kept::term_file;
use e2e::{Journey, Speed};
use serde_json::json;

#[test]
fn the_guided_visit_is_finished_downloaded_and_graded_ten() -> Result<()> {
    let device = Journey::start()?;
    let steps = device.open_lesson("visita-guiada.md")?;
    for _ in 0..steps {
        device.show_step(Speed::Tenfold)?;
        device.leave_step()?;
    }
    let sheet = scorm::graded(&device, &[("ana.json", &download_all(&device, ANA)?)])?;
    ensure!(sheet.contains(&format!(";{steps};{steps};")) && sheet.contains("\"10,0\""), "{sheet}");
    Ok(())
}

#[test]
fn work_goes_to_a_phone_and_back_and_its_file_takes_room_once() -> Result<()> {
    let teacher = Teacher::new()?;
    let (school, phone) = (teacher.new_device()?, teacher.new_device()?);
    study(&school, 'b', 1..=1)?;
    study(&school, 'a', 1..=1)?;
    bring(&phone, &download_all(&school, ANA)?)?;
    phone.see("[data-works='2']")?;
    study(&phone, 'a', 2..=3)?;
    let file = download_all(&phone, ANA)?;
    // Only the open lab's clock grows.
    let room = "return Object.entries(localStorage).filter(([key]) => !key.endsWith('/now')) \
        .join().length";
    let mut rooms = Vec::new();
    for _ in 0..10 {
        bring(&school, &file)?;
        school.see("[data-course-done='1']")?;
        school.press("[data-notice]:has([data-works]) > button")?;
        rooms.push(school.script(room, &json!([]))?.as_u64());
    }
    ensure!(rooms.last() <= rooms.first(), "{rooms:?}");
    teacher.agrees_with(&school, ANA, [3, 1])?;
    school.wait_for_text("[data-kept-works]", "(2)")
}

#[test]
fn a_file_with_one_lesson_is_her_own_too() -> Result<()> {
    let teacher = Teacher::new()?;
    let (school, phone) = (teacher.new_device()?, teacher.new_device()?);
    study(&school, 'a', 1..=1)?;
    bring(&phone, &download_all(&school, ANA)?)?;
    solve(&phone, 'a', 2..=3)?;
    ensure!(!phone.has("[data-notice]")?, "{}", phone.text(".notices")?);
    teacher.agrees_with(&phone, ANA, [3, 0])
}

#[test]
fn a_lessons_file_that_is_dropped_again_goes_on() -> Result<()> {
    let (device, text) = (Journey::start()?, term_file("redes-a.md")?);
    open(&device, "")?;
    device.drop_on("body", &[("redes-a.md", &text)])?;
    solve(&device, 'a', 1..=3)?;
    open(&device, "?lab=livre")?;
    device.drop_on("body", &[("redes-a.md", &text)])?;
    device.see("[data-lesson-finished]")?;
    device.drop_on("body", &[("redes-a.md", &text.replace("Crie três", "Monte três"))])?;
    solve(&device, 'a', 1..=1)?;
    Teacher::new()?.counts(&download_all(&device, ANA)?, [3, 0])
}

#[test]
fn undo_a_new_start_and_a_new_text_leave_the_best_attempt() -> Result<()> {
    let mut teacher = Teacher::new()?;
    let device = teacher.new_device()?;
    study(&device, 'b', 1..=3)?;
    device.press("[data-undo]:enabled")?;
    device.see("[data-step=rede3][data-step-state=current]")?;
    go_home(&device)?;
    device.press("[data-restart]")?;
    solve(&device, 'b', 1..=1)?;
    device.reload()?;
    device.see("[data-step=rede2][data-step-state=current]")?;

    study(&device, 'a', 1..=3)?;
    teacher.correct("Crie três", "Monte três")?;
    teacher.invite(&device)?;
    open(&device, "?licao=redes-a")?;
    device.press("[data-notice] [data-do]")?;
    device.wait_for_text("[data-pane=lesson]", "Monte três")?;
    teacher.agrees_with(&device, ANA, [3, 3])
}

#[test]
fn a_forgotten_tab_takes_nothing_and_each_attempt_can_be_downloaded_and_deleted() -> Result<()> {
    let teacher = Teacher::new()?;
    let device = teacher.new_device()?;
    study(&device, 'a', 1..=1)?;
    let forgotten = device.another_tab()?;
    study(&device, 'a', 2..=3)?;
    let finished = device.another_tab()?;
    device.switch_to(&forgotten)?;
    enter(&device, "ls")?;
    device.see("[data-saved=true]")?;
    device.reload()?;
    device.see("[data-step=rede2][data-step-state=current]")?;
    device.switch_to(&finished)?;
    device.reload()?;
    device.see("[data-lesson-finished]")?;
    device.another_tab()?;
    open(&device, "?licao=redes-a")?;
    device.see("[data-lesson-finished]")?;
    // The work of the other tabs has no name yet.
    sign(&device, ANA, "[type=submit]")?;
    device.press("[data-reply=rename]")?;
    teacher.agrees_with(&device, ANA, [3, 0])?;

    open_list(&device)?;
    let key = "return [...document.querySelectorAll('[data-work]')] \
        .find((row) => row.textContent.includes('3 de 3')).dataset.work";
    let best = &format!("[data-work={}]", device.script(key, &json!([]))?);
    device.wait_for_text(best, "3 de 3 · é a que vale")?;
    let barriers = device.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    device.script("delete window.offered", &json!([]))?;
    device.press(&format!("{best} [data-custody=download]"))?;
    teacher.counts(&device.offered_text()?, [3, 0])?;
    for lack in ["só 1 de 3", "sem trabalho para entregar"] {
        let counting = if device.has(best)? { best } else { "[data-work]" };
        device.press(&format!("{counting} summary"))?;
        device.press(&format!("{counting} [data-custody=delete]"))?;
        device.wait_for_text("[data-lack]", lack)?;
    }
    Ok(())
}

#[test]
fn a_course_with_a_new_title_offers_the_work_of_the_old_one() -> Result<()> {
    let mut teacher = Teacher::new()?;
    let device = teacher.new_device()?;
    study(&device, 'b', 1..=1)?;
    study(&device, 'a', 1..=3)?;
    teacher.correct("# Redes\n", "# Redes 2027\n")?;
    teacher.invite(&device)?;
    device.press("[data-custody=bring]")?;
    device.see("[data-course-done='1']")?;
    device.wait_until("!document.querySelector('[data-custody=bring]')")?;
    teacher.agrees_with(&device, ANA, [3, 1])
}
