//! Ana's browser at school, after a term in the course of `tests/lessons/term`.
//!
//! The course gets further lessons like its first one, so that no story hides another.
//!
//! | lesson | its story |
//! |---|---|
//! | A | She begins it here, and brings it back finished. Bruno's file has two steps of it. |
//! | B | She finishes it in a second tab, and then types in the forgotten first one. |
//! | C | She finishes it, the teacher corrects a word, and she begins the new text. |
//! | D | She finishes it, starts it anew, and does one step. |
//! | E | She does two steps at home, and drops that file twice. |
//! | F | Only Bruno's file has it, finished. |
//! | G | She only opens the link to a stranger's finished work. |
//! | H | She finishes it behind the link to her teacher's untouched lab. |
//!
//! Then Bruno takes a seat of his own and does a step of B, and she returns.

use crate::{FIELD, link_of_course, taken, type_line};
use anyhow::Result;
use e2e::Journey;
use e2e::kept::term_file;
use e2e::key::{CONTROL, ENTER};
use serde_json::{Map, json};
use std::ops::RangeInclusive;

/// A student's name and key.
type Student = [&'static str; 2];
const ANA: Student = ["Ana Lima", "ana@example.org"];
const BRUNO: Student = ["Bruno Reis", "bruno@example.org"];

/// Plays the term, and gives the storage as the text of a file.
pub(crate) fn after_a_term() -> Result<String> {
    let course = course_link("Crie três redes.")?;
    let school = browser_in(&course)?;
    carry_home_and_back(&school, &course)?;
    finish_in_second_tab(&school)?;
    begin_new_edition(&school)?;
    start_anew(&school)?;
    school.drop_on("body", &[("enxame.json", &brunos_file(&course)?)])?;
    school.press("[data-reply=look]")?;
    school.see("[data-works]")?;
    school.goto(&lab_link(&course, 'g', 3)?)?;
    school.see("[data-lesson-finished]")?;
    school.goto("manifest.webmanifest")?;
    school.goto(&lab_link(&course, 'h', 0)?)?;
    school.see("[data-simulator=here] [data-step-state=current]")?;
    solve(&school, 'h', 1..=3)?;
    lend_to_bruno(&school)?;
    open(&school, 'a')?;
    taken(&school, &Map::new(), None)
}

fn carry_home_and_back(school: &Journey, course: &str) -> Result<()> {
    study(school, 'a', 1..=1)?;
    study(school, 'b', 1..=1)?;
    let home = browser_in(course)?;
    drop_works(&home, &all_works(school, ANA)?)?;
    study(&home, 'a', 2..=3)?;
    study(&home, 'e', 1..=2)?;
    let file = all_works(&home, ANA)?;
    drop_works(school, &file)?;
    drop_works(school, &file)
}

fn finish_in_second_tab(school: &Journey) -> Result<()> {
    open(school, 'b')?;
    let first_tab = school.another_tab()?;
    study(school, 'b', 2..=3)?;
    // No script of the page runs at this address, so the tab is as good as closed.
    school.goto("manifest.webmanifest")?;
    school.switch_to(&first_tab)?;
    type_line(school, "ls")
}

fn begin_new_edition(school: &Journey) -> Result<()> {
    study(school, 'c', 1..=3)?;
    enter_course(school, &course_link("Monte três redes.")?)?;
    open(school, 'c')?;
    school.press("[data-notice] [data-do]")?;
    school.wait_for_text("[data-pane=lesson]", "Monte três redes.")
}

fn start_anew(school: &Journey) -> Result<()> {
    study(school, 'd', 1..=3)?;
    school.press("[data-lesson-menu]")?;
    school.press("[data-restart]")?;
    school.see("[data-step=rede1][data-step-state=current]")?;
    study(school, 'd', 1..=1)
}

/// Bruno begins A before he has given his name, and F afterwards.
fn brunos_file(course: &str) -> Result<String> {
    let bruno = browser_in(course)?;
    study(&bruno, 'a', 1..=2)?;
    all_works(&bruno, BRUNO)?;
    study(&bruno, 'f', 1..=3)?;
    all_works(&bruno, BRUNO)
}

fn lend_to_bruno(school: &Journey) -> Result<()> {
    change_student(school, "not-me")?;
    study(school, 'b', 1..=1)?;
    all_works(school, BRUNO)?;
    change_student(school, "return")
}

fn change_student(school: &Journey, button: &str) -> Result<()> {
    enter_course(school, "")?;
    school.script("window.isFormer = true", &json!([]))?;
    school.press(&format!("[data-custody={button}]"))?;
    // The page may ask which unsigned lessons are the next student's, and none of them is.
    school.wait_until("!window.isFormer || document.querySelector('[data-reply=become]')")?;
    school.activate("[data-reply=become]")?;
    school.wait_until("!window.isFormer && document.querySelector('[data-simulator=here] .home')")
}

/// The link to somebody else's lab, with so many steps of a lesson done.
fn lab_link(course: &str, lesson: char, steps: u8) -> Result<String> {
    let stranger = browser_in(course)?;
    study(&stranger, lesson, 1..=steps)?;
    stranger.press("[data-menu=share]")?;
    stranger.press("[data-share=link]")?;
    stranger.offered_link()
}

/// The link of the course in which lesson C begins with this sentence.
fn course_link(opening_of_c: &str) -> Result<String> {
    let mut course = term_file("curso.md")?;
    let (first, second) = (term_file("redes-a.md")?, term_file("redes-b.md")?);
    let mut files = vec![(file_of('a'), first.clone()), (file_of('b'), second)];
    for lesson in 'c'..='h' {
        let title = format!("Redes {}", lesson.to_ascii_uppercase());
        let mut text = first.replace("redes-a", &format!("redes-{lesson}"));
        for step in 1..=3 {
            text = text.replace(&format!("a{step}"), &format!("{lesson}{step}"));
        }
        if lesson == 'c' {
            text = text.replace("Crie três redes.", opening_of_c);
        }
        course.push_str(&format!("- [{title}]({})\n", file_of(lesson)));
        files.push((file_of(lesson), text.replace("Redes A", &title)));
    }
    files.push(("curso.md".to_owned(), course));
    link_of_course(&files, "Redes H")
}

fn file_of(lesson: char) -> String {
    format!("redes-{lesson}.md")
}

fn browser_in(course: &str) -> Result<Journey> {
    let journey = Journey::start()?;
    enter_course(&journey, course)?;
    Ok(journey)
}

fn enter_course(journey: &Journey, link: &str) -> Result<()> {
    journey.goto(link)?;
    journey.see("[data-simulator=here] [data-open-lesson]")
}

fn open(journey: &Journey, lesson: char) -> Result<()> {
    journey.goto(&format!("?licao=redes-{lesson}"))?;
    // A new tab asks who is studying.
    journey.see("[data-ready], [data-who]")?;
    journey.activate("[data-who=return]")?;
    journey.see("[data-simulator=here] :is([data-step-state=current], [data-lesson-finished])")?;
    journey.see(FIELD)
}

/// Opens a lesson, and does these of its steps.
fn study(journey: &Journey, lesson: char, steps: RangeInclusive<u8>) -> Result<()> {
    open(journey, lesson)?;
    solve(journey, lesson, steps)
}

fn solve(journey: &Journey, lesson: char, steps: RangeInclusive<u8>) -> Result<()> {
    for step in steps {
        type_line(journey, &format!("docker network create -d overlay {lesson}{step}"))?;
        journey.see("[data-continue], [data-lesson-finished]")?;
        if journey.has("[data-continue]")? {
            journey.click("[data-continue]")?;
        }
    }
    Ok(())
}

/// The file that "Baixar tudo" gives to this student.
fn all_works(journey: &Journey, [name, key]: Student) -> Result<String> {
    journey.keep_downloads()?;
    journey.press("[data-menu=share]")?;
    for (field, text) in [("name", name), ("key", key)] {
        journey.press(&format!(".pop [data-all-works] [name={field}]"))?;
        journey.chord(&[CONTROL, 'a'])?;
        journey.keys(text)?;
    }
    journey.keys(&ENTER.to_string())?;
    journey.own_works()
}

fn drop_works(journey: &Journey, file: &str) -> Result<()> {
    enter_course(journey, "")?;
    journey.drop_on("body", &[("enxame.json", file)])?;
    journey.see("[data-works]")
}
