//! Two students at one computer.

use super::{ANA, BRUNO, Teacher, bring, download_all, go_home, open_list, sign, solve, study};
use crate::{in_view, kept};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::kept::waits;
use serde_json::json;

/// Presses a button that changes the student, and waits for the reloaded home.
fn change_student(device: &Journey, button: &str) -> Result<()> {
    device.script("window.isFormer = true", &json!([]))?;
    device.press(button)?;
    device.wait_until("!window.isFormer && document.querySelector('[data-simulator=here] .home')")
}

#[test]
fn her_file_at_a_classmates_computer_is_hers_alone() -> Result<()> {
    let teacher = Teacher::new()?;
    let (school, phone) = (teacher.new_device()?, teacher.new_device()?);
    study(&phone, 'a', 1..=3)?;
    let file = download_all(&phone, ANA)?;
    study(&school, 'a', 1..=1)?;
    study(&school, 'b', 1..=1)?;
    bring(&school, &file)?;
    change_student(&school, "[data-reply=mine-alone]")?;
    teacher.agrees_with(&school, ANA, [3, 0])?;
    change_student(&school, "[data-custody=return]")?;

    bring(&school, &file)?;
    school.see("[data-lesson-finished]")?;
    school.press("[data-reply=look]")?;
    teacher.agrees_with(&school, BRUNO, [1, 1])?;
    open_list(&school)?;
    school.press("[data-custody=mine]")?;
    school.press("[data-reply=mine]")?;
    school.see("[data-lesson-finished]")?;
    let sheet = teacher.sheet(&[("a.json", &file), ("b.json", &download_all(&school, BRUNO)?)])?;
    ensure!(sheet.contains("Reis;Redes A;;") && sheet.contains("Reis;Redes B;1;"), "{sheet}");
    teacher.browser.wait_for_text(".question", "quem assinou primeiro foi Ana Lima")
}

#[test]
fn the_first_name_takes_only_the_ticked_lessons_and_gets_its_file() -> Result<()> {
    let teacher = Teacher::new()?;
    let school = teacher.new_device()?;
    study(&school, 'a', 1..=2)?;
    study(&school, 'b', 1..=1)?;
    sign(&school, BRUNO, "[type=submit]")?;
    school.wait_for_text(".handover label", "Redes B")?;
    school.screenshot("first-name-360", 360, 640)?;
    in_view(&school, "[data-reply=rename]")?;
    in_view(&school, "[data-reply=take]")?;
    school.screenshot("first-name", 1366, 650)?;
    school.press(".handover [type=checkbox]")?;
    change_student(&school, "[data-reply=take]")?;
    school.wait_for_text("[data-included]", "Redes B: 1 de 3")?;
    ensure!(!school.text("[data-included]")?.contains("Redes A"), "he has her lesson");
    school.wait_for_text("[data-go-on]", "Redes B")?;
    change_student(&school, "[data-custody=return]")?;
    teacher.agrees_with(&school, ANA, [2, 0])
}

#[test]
fn the_next_student_begins_empty_and_the_first_returns_and_leaves() -> Result<()> {
    let teacher = Teacher::new()?;
    let school = teacher.new_device()?;
    study(&school, 'a', 1..=3)?;
    download_all(&school, ANA)?;
    school.wait_for_text("[data-student]", "Ana Lima")?;
    sign(&school, BRUNO, "[type=submit]")?;
    school.see("[data-reply=become]")?;
    ensure!(school.script("return !window.offered", &json!([]))? == true, "he has her work");
    change_student(&school, "[data-custody=not-me]")?;
    study(&school, 'b', 1..=1)?;
    teacher.agrees_with(&school, BRUNO, [0, 1])?;

    sign(&school, ANA, "[type=submit]")?;
    change_student(&school, "[data-reply=become]")?;
    let everything = || school.script(&waits("return shelf.everything()"), &json!([]));
    sign(&school, ANA, "[data-leave]")?;
    teacher.counts(&school.offered_text()?, [3, 0])?;
    ensure!(everything()?.to_string().contains("Redes A"), "it went before she confirmed");
    school.press("[data-reply=leave]")?;
    school.press("[data-who=new]")?;
    let rest = everything()?.to_string();
    ensure!(!rest.contains("Redes A") && !rest.contains("Ana Lima"), "{rest}");
    school.see("[data-course-done='0']")?;
    change_student(&school, "[data-custody=return]")?;
    teacher.agrees_with(&school, BRUNO, [0, 1])
}

/// Follows a lesson's link in a new tab.
fn visit(device: &Journey, lesson: char) -> Result<()> {
    device.another_tab()?;
    device.goto(&format!("?licao=redes-{lesson}"))
}

#[test]
fn a_new_visit_asks_who_is_there_and_an_own_device_asks_once() -> Result<()> {
    let teacher = Teacher::new()?;
    let school = teacher.new_device()?;
    study(&school, 'a', 1..=3)?;
    download_all(&school, ANA)?;
    visit(&school, 'a')?;
    school.see("[data-who=owner]")?;
    ensure!(!school.text("body")?.contains("docker"), "her work is shown");
    let barriers = school.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    school.screenshot("who-is-there-360", 360, 640)?;
    school.screenshot("who-is-there", 1366, 650)?;
    school.press("[data-who=owner]")?;
    school.see("[data-lesson-finished]")?;

    visit(&school, 'a')?;
    school.see("[data-lesson-finished]")?;
    for (width, height, class) in [(360, 640, "narrow"), (1366, 650, "wide")] {
        school.screenshot(&format!("student-{class}"), width, height)?;
        in_view(&school, &format!("[data-not-me={class}]"))?;
        ensure!(school.text(&format!(".student.{class}"))?.contains("Ana Lima"));
    }
    change_student(&school, "[data-not-me=wide]")?;

    visit(&school, 'a')?;
    school.press("[data-who=new]")?;
    solve(&school, 'a', 1..=1)?;
    teacher.agrees_with(&school, BRUNO, [1, 0])?;
    visit(&school, 'b')?;
    school.press("[data-who=return]")?;
    teacher.agrees_with(&school, ANA, [3, 0])
}

#[test]
fn a_student_who_worked_under_another_name_takes_his_lesson_along() -> Result<()> {
    let teacher = Teacher::new()?;
    let school = teacher.new_device()?;
    study(&school, 'a', 1..=3)?;
    download_all(&school, ANA)?;
    visit(&school, 'b')?;
    school.press("[data-who=return]")?;
    solve(&school, 'b', 1..=3)?;
    sign(&school, BRUNO, "[type=submit]")?;
    school.wait_for_text(".handover label", "Redes B: 3 de 3")?;
    ensure!(!school.has(".handover :checked")?, "an answer is preselected");
    school.press(".handover [type=checkbox]")?;
    ensure!(!school.text(".handover")?.contains("Redes A"), "he is offered her lesson");
    let barriers = school.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    school.screenshot("handover-360", 360, 640)?;
    school.screenshot("handover", 1366, 650)?;
    change_student(&school, "[data-reply=take]")?;
    teacher.agrees_with(&school, BRUNO, [0, 3])?;
    change_student(&school, "[data-custody=return]")?;
    teacher.agrees_with(&school, ANA, [3, 0])
}

/// `tests/page/e2e/src/bin/keep/term.rs` tells the story of each lesson.
#[test]
fn what_an_earlier_release_kept_apart_comes_back_into_sight() -> Result<()> {
    let teacher = Teacher::new()?;
    for file in kept::files_named("storage-term.json")? {
        let (school, _) = kept::browser_of(&file)?;
        crate::open(&school, "?licao=redes-a")?;
        school.see("[data-lesson-finished]")?;
        go_home(&school)?;
        // Only the first of these releases lost the finished attempt at a new start.
        let has_lost = file.to_string_lossy().contains("a8b023b5");
        if has_lost {
            school.wait_for_text("[data-open-lesson$='d.md'] [data-lack]", "só 1 de 3")?;
        }
        open_list(&school)?;
        school.wait_for_text("[data-work*='a.md@']", "não é entregue · começado por Bruno")?;
        school.wait_for_text("[data-work*='g.md@']", "não é entregue")?;
        let file = download_all(&school, ["Ana Lima", "ana@example.org"])?;
        teacher.sheet(&[("a.json", &file)])?;
        let sheet = teacher.sheet_with_all_texts()?;
        let further: &[&str] = if has_lost { &["D;1"] } else { &["D;3", "H;3"] };
        for row in ["A;3", "B;3", "C;3", "E;2"].iter().chain(further) {
            ensure!(sheet.matches(&format!("Redes {row};3;")).count() == 1, "{row}: {sheet}");
        }
        ensure!(!sheet.contains("Redes G") && !sheet.contains("Redes A;2"), "{sheet}");
    }
    Ok(())
}
