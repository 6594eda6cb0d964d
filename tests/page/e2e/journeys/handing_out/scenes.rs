//! Corrections, equal ids, shared computers, and what a student is told about her file.

use super::{
    Offer, as_exam, create_network, create_networks, follow, hand_in, sign, teacher_in,
    with_course, with_dropped, write,
};
use crate::{go_on, in_view, open, run, scorm};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::kept::term_file;
use serde_json::json;

/// The link of the dialog, which is closed again.
fn hand_out(teacher: &Journey) -> Result<String> {
    teacher.press("[data-menu=share]")?;
    teacher.press("[data-share=hand-out]")?;
    let link = teacher.offered_link()?;
    teacher.click("dialog [data-close]")?;
    teacher.wait_until("!document.querySelector('dialog')")?;
    Ok(link)
}

/// Follows a link in a browser that has the page open.
fn visit(student: &Journey, link: &str) -> Result<()> {
    student.goto("manifest.webmanifest")?;
    student.goto(link)?;
    student.see("[data-simulator=here]")
}

fn in_editor(text: &str) -> Result<Journey> {
    let teacher = teacher_in("?lab=livre")?;
    teacher.teachers_tool("write")?;
    write(&teacher, text)?;
    Ok(teacher)
}

#[test]
fn a_corrected_check_helps_those_whom_it_stopped() -> Result<()> {
    let right = term_file("redes-a.md")?;
    // The solution agrees with the check, so only the text tells that both are wrong.
    let faulty = right.replace("a2 driver == overlay", "a2 driver == bridge");
    let teacher = in_editor(&faulty.replace("-d overlay a2", "-d bridge a2"))?;
    let strict = Offer::Link(hand_out(&teacher)?);
    let (ana, bruno) = (follow(&strict)?, follow(&strict)?);
    for student in [&ana, &bruno] {
        create_network(student, "a1")?;
        go_on(student)?;
        create_network(student, "a2")?;
        run(student, "echo $((40 + 2))", "42")?;
    }
    write(&teacher, &right)?;
    visit(&ana, &hand_out(&teacher)?)?;
    ana.wait_for_text("[data-notice]", "fez 1 de 3 passos")?;
    ana.reload()?;
    ana.press("[data-reply=replay]")?;
    ana.see("[data-step=rede3][data-step-state=current]")?;
    create_network(&ana, "a3")?;
    go_on(&ana)?;
    let files = [hand_in(&ana, "Ana Lima")?, hand_in(&bruno, "Bruno Reis")?];
    ana.wait_for_text("[data-included]", "Redes A: 3 de 3 passos")?;
    ana.press("[data-lesson-menu]")?;
    ana.wait_for_text("[data-kept-works]", "(2)")?;

    let sheet = scorm::graded(&teacher, &[("ana.json", &files[0]), ("bruno.json", &files[1])])?;
    ensure!(!sheet.contains("Reis;Redes A;1;3;"), "a grade that may change is shown: {sheet}");
    teacher.export_for_moodle("10")?;
    teacher.wait_for_text("[data-notice]", "ficaram de fora")?;
    let current = "[...document.querySelectorAll('.question button')] \
        .find((button) => button.textContent.includes('versão 2')).click()";
    teacher.script(current, &json!([]))?;
    teacher.wait_for_text("[data-student='Bruno Reis']", "6,7")?;
    teacher.wait_for_text("[data-student='Ana Lima']", "10,0")?;
    teacher.wait_for_text(".class [role=status]", "Para conferir: 0")
}

#[test]
fn an_open_gradebook_follows_a_correction() -> Result<()> {
    let right = term_file("redes-a.md")?;
    let faulty = right.replace("a1 driver == overlay", "a1 driver == bridge");
    let teacher = in_editor(&faulty.replace("-d overlay a1", "-d bridge a1"))?;
    let student = follow(&Offer::Link(hand_out(&teacher)?))?;
    create_network(&student, "a1")?;
    run(&student, "echo $((40 + 2))", "42")?;
    scorm::graded(&teacher, &[("ana.json", &hand_in(&student, "Ana Lima")?)])?;
    teacher.wait_for_text("[data-student='Ana Lima']", "0,0")?;
    teacher.teachers_tool("write")?;
    write(&teacher, &right)?;
    hand_out(&teacher)?;
    teacher.teachers_tool("class")?;
    teacher.wait_for_text(".question", "Passada à turma em")?;
    teacher.screenshot("grading-versions", 1366, 650)?;
    teacher.press(".question [data-choice]")?;
    teacher.wait_for_text("[data-student='Ana Lima']", "3,3")
}

#[test]
fn the_dialog_refuses_an_invalid_lesson_and_offers_homework() -> Result<()> {
    let right = term_file("redes-a.md")?;
    let teacher = in_editor(&right)?;
    for (wrong, code) in [
        (right.replace("a2 driver == overlay", "a2 driver == bridge"), "P203"),
        (right.replace("seed: 7", "homework: yes"), "exam: homework"),
    ] {
        write(&teacher, &wrong)?;
        teacher.press("[data-write=hand-out]")?;
        teacher.wait_for_text("dialog [data-refused]", code)?;
        teacher.screenshot("hand-out-refused", 360, 640)?;
        ensure!(!teacher.has("[data-link]")?, "a link to an invalid lesson");
        teacher.click("dialog [data-close]")?;
        teacher.viewport(1366, 650)?;
    }
    write(&teacher, &right.replace("title: Redes A", &format!("title: {}", "Redes ".repeat(800))))?;
    teacher.press("[data-write=hand-out]")?;
    teacher.wait_for_text("[data-readable]", "inclusive as soluções")?;
    teacher.click("[data-homework]")?;
    teacher.wait_for_text("[data-readable]", "Não recebem soluções")?;
    teacher.click("dialog [data-close]")?;
    teacher.wait_until("document.querySelector('#draft').value.includes('exam: homework')")?;
    teacher.press("[data-write=hand-out]")?;
    teacher.wait_for_text("[data-readable]", "Não recebem soluções")?;
    in_view(&teacher, "dialog [data-link]")?;
    teacher.click("[data-students-text] summary")?;
    teacher.wait_for_text("[data-students-text] pre", "exam: homework-student")?;
    teacher.screenshot("hand-out-homework-phone", 360, 640)?;
    teacher.screenshot("hand-out-homework", 1366, 650)?;
    let student = follow(&Offer::Link(teacher.offered_link()?))?;
    create_network(&student, "a1")?;
    let file = hand_in(&student, "Ana Lima")?;
    ensure!(file.contains("homework-student") && !file.contains("-d overlay a2"), "{file}");
    Ok(())
}

#[test]
fn the_templates_id_follows_the_title_until_it_is_handed_out() -> Result<()> {
    const TEXT: &str = "document.getElementById('draft').value";
    let teacher = teacher_in("?lab=livre")?;
    teacher.teachers_tool("write")?;
    teacher.see("[data-painted] #draft")?;
    for (old, new) in [("Minha lição", "Semana um"), ("Semana um", "Semana 1")] {
        let text = teacher.script(&format!("return {TEXT}"), &json!([]))?;
        write(&teacher, &text.as_str().unwrap_or_default().replace(old, new))?;
        teacher.wait_for_text(".writer h2", "semana-um.md")?;
        hand_out(&teacher)?;
        teacher.wait_until(&format!("{TEXT}.includes('id: semana-um\\n')"))?;
    }
    Ok(())
}

#[test]
fn two_lessons_with_one_id_stay_two() -> Result<()> {
    let first = term_file("redes-a.md")?;
    let second = term_file("redes-b.md")?.replace("id: redes-b", "id: redes-a");
    let student = with_dropped(&first)?;
    create_networks(&student)?;
    student.drop_on("body", &[("aula.md", &second)])?;
    student.wait_for_text("[data-pane=lesson] h1", "Redes B")?;
    run(&student, "echo $((40 + 2))", "42")?;
    ensure!(!student.has("[data-reply=replay]")?, "another lesson's commands are offered");
    let file = hand_in(&student, "Ana Lima")?;
    let teacher = Journey::start()?;
    scorm::graded(&teacher, &[("ana.json", &file), ("a.md", &first), ("b.md", &second)])?;
    teacher.press("[data-choice=separate]")?;
    teacher.export_for_moodle("100")?;
    let sheet = teacher.offered_text()?;
    let expected = "Redes A (0-100),Redes B (0-100)\r\n,Ana Lima,100.0,0.0\r\n";
    ensure!(sheet.ends_with(expected), "{sheet}");
    Ok(())
}

#[test]
fn a_lesson_that_was_begun_by_its_link_goes_on_in_her_course() -> Result<()> {
    let student = follow(&Offer::Link(hand_out(&with_dropped(&term_file("redes-a.md")?)?)?))?;
    create_networks(&student)?;
    let builder = with_course()?;
    builder.press("[data-build=link]:enabled")?;
    visit(&student, &builder.offered_link()?)?;
    student.see("[data-course-done='1']")?;
    open(&student, "?licao=redes--redes-a")?;
    student.see("[data-lesson-finished] [data-next-lesson]")
}

#[test]
fn the_builder_asks_about_a_taken_file_name_and_keeps_what_it_hands_out() -> Result<()> {
    let (teacher, first) = (with_course()?, term_file("redes-a.md")?);
    teacher.press("[data-build=link]:enabled")?;
    teacher.offered_link()?;
    let kept = "localStorage['enxame.handed-out']";
    teacher.wait_until(&format!("['Redes A', 'Redes B'].every((it) => {kept}.includes(it))"))?;
    teacher.drop_on("body", &[("redes-a.md", &first.replace("Redes A", "Redes C"))])?;
    teacher.see("[data-build=link]:disabled")?;
    for (width, height) in [(360, 640), (1366, 650)] {
        teacher.screenshot(&format!("builder-clash-{width}"), width, height)?;
        in_view(&teacher, "[data-build=keep-both]")?;
    }
    teacher.press("[data-build=keep-both]")?;
    for title in ["Redes A", "Redes C"] {
        teacher.wait_for_text("[data-build=scorm]", title)?;
    }
    Ok(())
}

#[test]
fn an_exam_in_two_shifts_asks_who_is_there() -> Result<()> {
    let exam = as_exam(&term_file("redes-a.md")?);
    let link = hand_out(&with_dropped(&exam)?)?;
    let school = Journey::start()?;
    visit(&school, &link)?;
    school.enter_exam("Ana Lima", "20261234")?;
    school.see("[data-step=rede1][data-step-state=current]")?;
    create_network(&school, "a1")?;
    go_on(&school)?;
    let anas = hand_in(&school, "Ana Lima")?;

    let shows_nobody = || {
        school.see("[data-gate]")?;
        let values = "return [...document.querySelectorAll('input')].map((it) => it.value).join()";
        let shown = school.text("body")? + &school.script(values, &json!([]))?.to_string();
        ensure!(!shown.contains("Ana") && !shown.contains("20261234"), "{shown}");
        Ok(())
    };
    visit(&school, &link)?;
    shows_nobody()?;
    school.enter_exam("Ana Lima", "")?;
    school.wait_for_text("[data-notice]", "com que você começou")?;
    school.screenshot("exam-entrance-360", 360, 640)?;
    school.screenshot("exam-entrance", 1366, 650)?;
    school.another_tab()?;
    school.goto(&link)?;
    shows_nobody()?;
    school.enter_exam("Ana", "20261234")?;
    school.see("[data-step=rede2][data-step-state=current]")?;

    visit(&school, &link)?;
    school.enter_exam("Bruno Reis", "")?;
    school.see("[data-step=rede1][data-step-state=current]")?;
    school.settle();
    create_networks(&school)?;
    let files = [("a.json", &*anas), ("b.json", &hand_in(&school, "Bruno Reis")?), ("p.md", &exam)];
    let sheet = scorm::graded(&school, &files)?;
    ensure!(sheet.contains("Lima;Redes A;1;3;") && sheet.contains("Reis;Redes A;3;3;"), "{sheet}");
    ensure!(sheet.lines().count() == 3, "{sheet}");
    Ok(())
}

#[test]
fn every_recovery_to_an_exam_of_a_course_leads_through_its_gate() -> Result<()> {
    let (teacher, exam) = (Journey::start()?, as_exam(&term_file("redes-a.md")?));
    teacher.build_course(&[("prova.md", &exam)], "Redes A")?;
    teacher.press("[data-build=link]:enabled")?;
    let school = follow(&Offer::Link(teacher.offered_link()?))?;
    create_network(&school, "a1")?;
    go_on(&school)?;
    school.reload()?;
    school.see("[data-step=rede2][data-step-state=current]")?;
    for way in ["[data-open-lesson]", "[data-go-on]", "[data-to-lab]", "[data-work] .item"] {
        school.press("[data-lesson-menu]")?;
        school.press("[data-kept-works] > summary")?;
        school.press(way)?;
        school.enter_exam("Ana Lima", "")?;
        school.see("[data-step=rede2][data-step-state=current]")?;
    }
    school.another_tab()?;
    school.goto("?licao=prova")?;
    school.enter_exam("Ana Lima", "")?;
    school.see("[data-step=rede2][data-step-state=current]")
}

#[test]
fn back_does_not_restore_the_lab_of_a_student_who_has_left() -> Result<()> {
    let school = teacher_in("?cluster=1 machine")?;
    run(&school, "echo segredo-$((40 + 2))", "segredo-42")?;
    let first = school.script("window.isFirst = true; return history.length", &json!([]))?;
    open(&school, "?cluster=2 machines")?;
    school.press("[data-menu=share]")?;
    school.press(".pop [data-leave]")?;
    school.see(".pop [name=name]:invalid:focus")?;
    school.keys("Ana")?;
    school.press(".pop [data-leave]")?;
    school.press("[data-reply=rename]")?;
    school.script("window.isSecond = true", &json!([]))?;
    school.press("[data-reply=leave]")?;
    school.wait_until("!window.isSecond && document.querySelector('.home')")?;
    // The driver would repeat a script during which the page changes.
    let back = "window.isThird = true;
        setTimeout(() => history.go(arguments[0] - history.length), 300)";
    school.script(back, &json!([first]))?;
    school.wait_until(
        "!window.isThird && !window.isFirst && document.querySelector('[data-ready]')",
    )?;
    ensure!(!school.text("body")?.contains("segredo-42"));
    Ok(())
}

#[test]
fn an_empty_file_is_not_saved_and_a_long_name_is_cut() -> Result<()> {
    let student = with_dropped(&term_file("redes-a.md")?)?;
    student.viewport(360, 640)?;
    student.keep_downloads()?;
    student.script(super::WATCH, &json!([]))?;
    student.press("[data-menu=share]")?;
    student.see(".pop [data-all-works]")?;
    sign(&student, ".pop", &"ã".repeat(300))?;
    in_view(&student, "[data-hand-in=empty]")?;
    ensure!(student.script("return !window.offered", &json!([]))? == true);

    student.viewport(1366, 650)?;
    create_networks(&student)?;
    let file = hand_in(&student, &"ã".repeat(300))?;
    ensure!(file.contains(&format!("\"{}\"", "ã".repeat(100))), "the name has another length");
    let name = student.script("return window.offeredName", &json!([]))?;
    ensure!(name.as_str().is_some_and(|name| name.len() <= 100), "{name}");
    Ok(())
}

#[test]
fn an_apps_web_view_is_named_before_the_student_begins() -> Result<()> {
    let chrome = "Mozilla/5.0 (Linux; Android 14; SM-A155M) AppleWebKit/537.36 (KHTML, like Gecko) \
        Chrome/130.0.0.0 Mobile Safari/537.36";
    let student = Journey::start()?;
    for (agent, is_app) in [(chrome.to_owned(), false), (chrome.replacen(')', "; wv)", 1), true)] {
        student.devtools("Emulation.setUserAgentOverride", &json!({ "userAgent": agent }))?;
        open(&student, crate::FIRST_SERVICE)?;
        ensure!(student.has("[data-web-view]")? == is_app, "{agent}");
    }
    Ok(())
}

#[test]
fn the_dialog_fits_each_screen_and_has_no_barrier() -> Result<()> {
    let teacher = with_dropped(&as_exam(&term_file("redes-a.md")?))?;
    teacher.press("[data-menu=share]")?;
    teacher.press("[data-share=hand-out]")?;
    for (width, height) in [(1366, 650), (360, 640), (1920, 1080)] {
        teacher.viewport(width, height)?;
        in_view(&teacher, "dialog [data-link]")?;
        in_view(&teacher, "dialog [data-hand-out=file]")?;
        teacher.screenshot(&format!("hand-out-{width}"), width, height)?;
    }
    let barriers = teacher.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    Ok(())
}
