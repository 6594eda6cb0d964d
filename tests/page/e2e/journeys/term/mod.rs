//! Scenes of a term in the course of `tests/lessons/term`. Each ends at the teacher's sheet.

mod alone;
mod shared;

use crate::{go_on, open, scorm};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::kept::term_file;
use e2e::key::{CONTROL, ENTER};
use serde_json::json;
use std::ops::RangeInclusive;

/// A student's name and key.
type Student = [&'static str; 2];
const ANA: Student = ["Ana Lima", "1001"];
const BRUNO: Student = ["Bruno Reis", "1002"];

const FILES: [&str; 3] = ["curso.md", "redes-a.md", "redes-b.md"];

struct Teacher {
    browser: Journey,
    texts: Vec<String>,
    link: String,
}

impl Teacher {
    fn new() -> Result<Self> {
        let texts = FILES.into_iter().map(term_file).collect::<Result<_, _>>()?;
        let mut teacher = Self { browser: Journey::start()?, texts, link: String::new() };
        teacher.publish()?;
        Ok(teacher)
    }

    fn files(&self) -> Vec<(&str, &str)> {
        FILES.into_iter().zip(self.texts.iter().map(String::as_str)).collect()
    }

    fn publish(&mut self) -> Result<()> {
        self.browser.build_course(&self.files(), "Redes B")?;
        self.browser.press("[data-build=link]:enabled")?;
        self.link = self.browser.offered_link()?;
        Ok(())
    }

    /// Changes some words in her files, and hands out a new link.
    fn correct(&mut self, old: &str, new: &str) -> Result<()> {
        self.texts.iter_mut().for_each(|text| *text = text.replace(old, new));
        self.browser = Journey::start()?;
        self.publish()
    }

    fn invite(&self, student: &Journey) -> Result<()> {
        // A link that differs from the page's address only behind its `#` would load twice.
        open(student, "?lab=livre")?;
        student.goto(&self.link)?;
        student.see("[data-simulator=here] .home")
    }

    /// An empty browser at the course's home.
    fn new_device(&self) -> Result<Journey> {
        let device = Journey::start()?;
        self.invite(&device)?;
        Ok(device)
    }

    /// The best steps of lessons A and B in her sheet for a file.
    fn counts(&self, file: &str, expected: [u8; 2]) -> Result<()> {
        let sheet = self.sheet(&[("a.json", file)])?;
        let best = |title| (1..=3).rfind(|steps| sheet.contains(&format!("{title};{steps};3;")));
        ensure!(
            ["Redes A", "Redes B"].map(|title| best(title).unwrap_or(0)) == expected,
            "{sheet}"
        );
        Ok(())
    }

    fn sheet(&self, works: &[(&str, &str)]) -> Result<String> {
        scorm::graded(&self.browser, &[works, &self.files()].concat())
    }

    /// The sheet of the open class, after confirming each text that came in the students' files.
    fn sheet_with_all_texts(&self) -> Result<String> {
        const OPEN: &str = ".question[data-open=true]";
        while self.browser.has(OPEN)? {
            let question = self.browser.text(OPEN)?;
            self.browser.press(&format!("{OPEN} [data-choice]"))?;
            let text = format!("document.querySelector('{OPEN}')?.innerText");
            self.browser.wait_until(&format!("{text} !== {}", json!(question)))?;
        }
        self.browser.script("delete window.offered", &json!([]))?;
        self.browser.press("[data-class=csv]:enabled")?;
        self.browser.offered_text()
    }

    /// The student's home shows these steps as ready, and the teacher counts them.
    fn agrees_with(&self, device: &Journey, student: Student, steps: [u8; 2]) -> Result<()> {
        let file = download_all(device, student)?;
        let done = steps.into_iter().filter(|steps| *steps == 3).count();
        device.see(&format!("[data-course-done='{done}']"))?;
        ensure!(!device.has("[data-lack]")?, "{}", device.text(".home")?);
        self.counts(&file, steps)
    }
}

fn enter(device: &Journey, line: &str) -> Result<()> {
    device.press("#prompt")?;
    device.chord(&[CONTROL, 'u'])?;
    device.type_into("#prompt", &format!("{line}{ENTER}"))
}

fn solve(device: &Journey, lesson: char, steps: RangeInclusive<u8>) -> Result<()> {
    for step in steps {
        device.see(&format!("[data-step=rede{step}][data-step-state=current]"))?;
        enter(device, &format!("docker network create -d overlay {lesson}{step}"))?;
        go_on(device)?;
    }
    Ok(())
}

fn study(device: &Journey, lesson: char, steps: RangeInclusive<u8>) -> Result<()> {
    open(device, &format!("?licao=redes-{lesson}"))?;
    solve(device, lesson, steps)
}

fn go_home(device: &Journey) -> Result<()> {
    if !device.has(".home")? {
        device.press("[data-lesson-menu]")?;
    }
    device.see(".home")
}

/// Fills in the home's form, and presses one of its buttons.
fn sign(device: &Journey, [name, key]: Student, button: &str) -> Result<()> {
    go_home(device)?;
    device.keep_downloads()?;
    device.script("delete window.offered", &json!([]))?;
    for (field, text) in [("name", name), ("key", key)] {
        device.press(&format!(".home [name={field}]"))?;
        device.chord(&[CONTROL, 'a'])?;
        device.keys(text)?;
    }
    device.click(&format!(".home [data-all-works] {button}"))
}

fn download_all(device: &Journey, student: Student) -> Result<String> {
    sign(device, student, "[type=submit]")?;
    device.own_works()
}

fn bring(device: &Journey, file: &str) -> Result<()> {
    device.drop_on("body", &[("enxame.json", file)])
}

fn open_list(device: &Journey) -> Result<()> {
    go_home(device)?;
    device.press("[data-kept-works] > summary")
}
