//! Every link and file that the page offers a teacher ends in her sheet, with the steps that the
//! student saw. The offers are read from the page, so a new button is covered too.

mod scenes;

use crate::{go_on, open, run, scorm};
use anyhow::{Context, Result, bail, ensure};
use e2e::kept::term_file;
use e2e::key::ENTER;
use e2e::{Journey, Speed};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

/// These hold a picture or a script, and no lesson.
const NO_LESSON: [&str; 3] = ["svg", "png", "sh"];

/// Something that a teacher could send to her class.
#[derive(Debug, PartialEq)]
enum Offer {
    /// The end of an address.
    Link(String),
    /// A file to drop on the page.
    File { name: String, text: String },
    /// A document that holds the page.
    Document(PathBuf),
    /// A folder for a web server.
    Site(PathBuf),
}

/// Notes the name of each file that the page saves.
const WATCH: &str = "const click = HTMLAnchorElement.prototype.click; \
    HTMLAnchorElement.prototype.click = function () { \
        if (this.download) window.offeredName = this.download; else click.call(this) }";

fn teacher_in(address: &str) -> Result<Journey> {
    let teacher = Journey::start()?;
    teacher.viewport(1366, 650)?;
    open(&teacher, address)?;
    Ok(teacher)
}

fn count(page: &Journey, css: &str) -> Result<u64> {
    let count = page.script("return document.querySelectorAll(arguments[0]).length", &json!([css]));
    count?.as_u64().context("no number")
}

/// Presses one of some buttons, and takes the link or the file that this brings.
fn press_and_take(teacher: &Journey, buttons: &str, place: u64) -> Result<Option<Offer>> {
    let press =
        "delete window.offeredName; document.querySelectorAll(arguments[0])[arguments[1]].click()";
    teacher.script(press, &json!([buttons, place]))?;
    teacher.wait_until("window.offeredName || document.querySelector('[data-link]')")?;
    let name = teacher.script("return window.offeredName ?? null", &json!([]))?;
    let Some(name) = name.as_str().map(str::to_owned) else {
        return Ok(Some(Offer::Link(teacher.offered_link()?)));
    };
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("handed-out").join(&name);
    Ok(Some(match name.rsplit('.').next().unwrap_or_default() {
        ending if NO_LESSON.contains(&ending) => return Ok(None),
        "md" | "json" => Offer::File { name, text: teacher.offered_text()? },
        "html" => {
            fs::create_dir_all(path.with_file_name(""))?;
            fs::write(&path, teacher.offered_text()?)?;
            Offer::Document(path)
        }
        "zip" => teacher.unpack_offered(&path).map(|()| Offer::Site(path))?,
        _ => bail!("the test does not know how a student opens {name}"),
    }))
}

/// All that the menu Share offers, and the dialog that one of its items opens.
fn offers_of_menu(teacher: &Journey) -> Result<Vec<Offer>> {
    const ITEMS: &str = ".pop.share .item";
    const IN_DIALOG: &str = "dialog button[type=button]";
    teacher.keep_downloads()?;
    teacher.script(WATCH, &json!([]))?;
    let mut offers = Vec::new();
    for place in 0.. {
        teacher.activate("[data-menu=share][aria-expanded=false]")?;
        teacher.see(".pop.share")?;
        if place == count(teacher, ITEMS)? {
            break;
        }
        offers.extend(press_and_take(teacher, ITEMS, place)?);
        for place in 0..count(teacher, IN_DIALOG)? {
            offers.extend(press_and_take(teacher, IN_DIALOG, place)?);
        }
        teacher.activate("dialog [data-close], [data-notice]:has([data-link]) > button")?;
        teacher.wait_until("!document.querySelector('[data-link]')")?;
    }
    offers.dedup();
    Ok(offers)
}

/// An empty browser in which the lesson has begun.
fn follow(offer: &Offer) -> Result<Journey> {
    let student = match offer {
        Offer::Site(folder) => Journey::start_on(folder)?,
        Offer::Link(_) | Offer::File { .. } | Offer::Document(_) => Journey::start()?,
    };
    student.viewport(1366, 650)?;
    match offer {
        Offer::Link(link) => student.goto(link)?,
        Offer::Site(_) => student.goto("")?,
        Offer::Document(path) => student.open_file(path)?,
        Offer::File { name, text } => {
            open(&student, "?lab=livre")?;
            student.drop_on("body", &[(name, text)])?;
        }
    }
    student.see("[data-simulator=here] :is([data-gate], .home, [data-step-state=current])")?;
    if student.has(".home")? {
        student.press("[data-go-on]")?;
        student.see("[data-gate], [data-step-state=current]")?;
    }
    if student.has("[data-gate]")? {
        student.enter_exam("Ana Lima", "")?;
    }
    student.see("[data-step-state=current]")?;
    student.settle();
    Ok(student)
}

/// Writes a name into a form, and sends it.
fn sign(student: &Journey, form: &str, name: &str) -> Result<()> {
    let field = format!("{form} [name=name]");
    student.script("document.querySelector(arguments[0]).value = ''", &json!([field]))?;
    student.type_into(&field, &format!("{name}{ENTER}"))
}

fn create_network(student: &Journey, name: &str) -> Result<()> {
    student.click("#prompt")?;
    student.type_into("#prompt", &format!("docker network create -d overlay {name}{ENTER}"))
}

/// Finishes the lesson "Redes A", or the steps that a lesson has of it.
fn create_networks(student: &Journey) -> Result<()> {
    for step in 1..=count(student, "[data-step]")? {
        create_network(student, &format!("a{step}"))?;
        go_on(student)?;
    }
    Ok(())
}

fn show_solutions(student: &Journey) -> Result<()> {
    for _ in 0..count(student, "[data-step]")? {
        student.show_step(Speed::Top)?;
        student.leave_step()?;
    }
    Ok(())
}

/// The file of "Download all". The student includes what the page says that it leaves out.
fn hand_in(student: &Journey, name: &str) -> Result<String> {
    const INCLUDE: &str = "[data-reply=include]";
    const RENAME: &str = "[data-reply=rename]";
    student.keep_downloads()?;
    student.script("delete window.offered", &json!([]))?;
    student.press("[data-menu=share]")?;
    student.see(".pop [data-all-works]")?;
    sign(student, ".pop", name)?;
    let is_answered = format!("window.offered || document.querySelector('{INCLUDE}')");
    student.wait_until(&format!("{is_answered} || document.querySelector('{RENAME}')"))?;
    // The file of an exam that the teacher has begun is in her name.
    student.activate(RENAME)?;
    student.wait_until(&is_answered)?;
    if student.has(INCLUDE)? {
        student.script("delete window.offered", &json!([]))?;
        student.click(INCLUDE)?;
    }
    student.offered_text()
}

/// How a lesson is finished, and the files that its teacher needs besides her browser.
struct Assignment<'a> {
    title: &'a str,
    finish: fn(&Journey) -> Result<()>,
    own_files: &'a [(&'a str, &'a str)],
}

const NETWORKS: Assignment<'_> =
    Assignment { title: "Redes A", finish: create_networks, own_files: &[] };

impl Assignment<'_> {
    fn ends_in_sheet(&self, teacher: &Journey, offers: &[Offer]) -> Result<()> {
        ensure!(!offers.is_empty(), "the page offers nothing");
        for offer in offers {
            let start: String = format!("{offer:?}").chars().take(60).collect();
            self.is_graded_ten(teacher, offer).context(start)?;
        }
        Ok(())
    }

    fn is_graded_ten(&self, teacher: &Journey, offer: &Offer) -> Result<()> {
        let student = follow(offer)?;
        let title = student.text("[data-pane=lesson] h1")?;
        ensure!(title.contains(self.title), "the student gets {title}");
        let steps = count(&student, "[data-step]")?;
        (self.finish)(&student)?;
        student.see("[data-lesson-finished]")?;
        let file = hand_in(&student, "Ana Lima")?;
        let sheet = scorm::graded(teacher, &[&[("ana.json", &*file)], self.own_files].concat())?;
        let is_hers = |row: &str| {
            row.starts_with("Ana Lima;") && row.contains(&format!("{title};{steps};{steps};"))
        };
        ensure!(sheet.lines().any(is_hers), "{sheet}");
        Ok(())
    }
}

fn with_dropped(text: &str) -> Result<Journey> {
    let teacher = teacher_in("?lab=livre")?;
    teacher.drop_on("body", &[("aula.md", text)])?;
    teacher.see("[data-gate], [data-step-state=current]")?;
    teacher.settle();
    Ok(teacher)
}

fn begin(teacher: &Journey) -> Result<()> {
    run(teacher, "echo $((40 + 2))", "42")
}

fn as_exam(text: &str) -> String {
    text.replace("seed: 7", "exam: yes")
}

/// Puts a text into the editor, as if she had typed it.
fn write(teacher: &Journey, text: &str) -> Result<()> {
    teacher.see("[data-painted] #draft")?;
    let set = "const field = document.getElementById('draft'); field.value = arguments[0]; \
        field.dispatchEvent(new InputEvent('input', { bubbles: true }))";
    teacher.script(set, &json!([text])).map(drop)
}

#[test]
fn from_an_untouched_file() -> Result<()> {
    let teacher = with_dropped(&term_file("redes-a.md")?)?;
    NETWORKS.ends_in_sheet(&teacher, &offers_of_menu(&teacher)?)
}

#[test]
fn from_a_begun_file() -> Result<()> {
    let teacher = with_dropped(&term_file("redes-a.md")?)?;
    begin(&teacher)?;
    NETWORKS.ends_in_sheet(&teacher, &offers_of_menu(&teacher)?)
}

#[test]
fn from_an_exam() -> Result<()> {
    let exam = as_exam(&term_file("redes-a.md")?);
    let teacher = with_dropped(&exam)?;
    let mut offers = offers_of_menu(&teacher)?;
    teacher.activate("[data-menu=share][aria-expanded=true]")?;
    sign(&teacher, "[data-gate]", "Professora")?;
    teacher.see("[data-step-state=current]")?;
    offers.extend(offers_of_menu(&teacher)?);
    teacher.activate("[data-menu=share][aria-expanded=true]")?;
    begin(&teacher)?;
    offers.extend(offers_of_menu(&teacher)?);
    Assignment { own_files: &[("prova.md", &exam)], ..NETWORKS }.ends_in_sheet(&teacher, &offers)
}

/// The offers of the lab that is open, before and after a command.
fn untouched_and_begun(teacher: &Journey) -> Result<Vec<Offer>> {
    let mut offers = offers_of_menu(teacher)?;
    teacher.activate("[data-menu=share][aria-expanded=true]")?;
    begin(teacher)?;
    for offer in offers_of_menu(teacher)? {
        if !offers.contains(&offer) {
            offers.push(offer);
        }
    }
    Ok(offers)
}

#[test]
fn from_one_of_our_lessons() -> Result<()> {
    let teacher = teacher_in("?licao=replicas-e-scale")?;
    let assignment = Assignment { title: "Réplicas", finish: show_solutions, own_files: &[] };
    assignment.ends_in_sheet(&teacher, &untouched_and_begun(&teacher)?)
}

#[test]
fn from_the_editor() -> Result<()> {
    let teacher = teacher_in("")?;
    teacher.teachers_tool("write")?;
    write(&teacher, &term_file("redes-a.md")?)?;
    let mut offers = offers_of_menu(&teacher)?;
    teacher.activate("[data-menu=share][aria-expanded=true]")?;
    teacher.press("[data-write=try]")?;
    teacher.wait_for_text("[data-pane=lesson] h1", "Redes A")?;
    offers.extend(untouched_and_begun(&teacher)?);
    NETWORKS.ends_in_sheet(&teacher, &offers)
}

#[test]
fn from_the_recorder() -> Result<()> {
    let teacher = teacher_in(crate::FIRST_SERVICE)?;
    teacher.teachers_tool("record")?;
    teacher.press("[data-record=start]:enabled")?;
    teacher.see(".recorder textarea:enabled")?;
    teacher.type_into(".recorder textarea", "Redes A")?;
    create_network(&teacher, "a1")?;
    teacher.see(".block[data-exit='0']")?;
    teacher.press("[data-record=end]:enabled")?;
    teacher.see(".take :checked:enabled")?;
    teacher.type_into(".take .words:last-child textarea", "Crie a rede overlay `a1`.")?;
    let mut offers = offers_of_menu(&teacher)?;
    teacher.activate("[data-menu=share][aria-expanded=true]")?;
    teacher.press("[data-record=prove]:enabled")?;
    teacher.press("[data-record=try]:enabled")?;
    teacher.see("[data-step-state=current]")?;
    offers.extend(untouched_and_begun(&teacher)?);
    NETWORKS.ends_in_sheet(&teacher, &offers)
}

fn course_files() -> Result<[String; 3]> {
    Ok([term_file("curso.md")?, term_file("redes-a.md")?, term_file("redes-b.md")?])
}

/// A teacher at the builder, with the course of `tests/lessons/term`.
fn with_course() -> Result<Journey> {
    let (teacher, [course, first, second]) = (Journey::start()?, course_files()?);
    teacher.viewport(1366, 650)?;
    let files = [("curso.md", &*course), ("redes-a.md", &first), ("redes-b.md", &second)];
    teacher.build_course(&files, "Redes B")?;
    Ok(teacher)
}

/// The journeys of `scorm` follow the packages for a learning platform.
#[test]
fn from_the_published_builder_of_a_course() -> Result<()> {
    const WAYS: &str = ".builder .findings + .acts button";
    let teacher = with_course()?;
    teacher.script(WATCH, &json!([]))?;
    let mut offers = Vec::new();
    // A link that stands on the screen would be taken for each later offer.
    for place in (0..count(&teacher, WAYS)?).rev() {
        teacher.see(&format!("{WAYS}:enabled"))?;
        offers.extend(press_and_take(&teacher, WAYS, place)?);
    }
    NETWORKS.ends_in_sheet(&teacher, &offers)
}

#[test]
fn from_a_lesson_of_a_course() -> Result<()> {
    let builder = with_course()?;
    builder.press("[data-build=link]:enabled")?;
    let teacher = follow(&Offer::Link(builder.offered_link()?))?;
    NETWORKS.ends_in_sheet(&builder, &untouched_and_begun(&teacher)?)
}
