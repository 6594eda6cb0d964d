//! A certificate as the page issues it, with the file that proves it.

use anyhow::Result;
use e2e::key::ENTER;
use e2e::{Journey, Speed};
use serde_json::json;

const NAME: &str = "Ana Lúcia";
const LESSONS: [&str; 2] = ["conteineres.md", "primeiro-servico.md"];

/// Finishes two lessons, and gives their certificate as the text of a file.
pub(crate) fn of_two_lessons() -> Result<String> {
    let journey = Journey::start()?;
    let mut titles = Vec::new();
    for lesson in LESSONS {
        for _ in 0..journey.open_lesson(lesson)? {
            journey.show_step(Speed::Top)?;
            journey.leave_step()?;
        }
        journey.see("[data-lesson-finished]")?;
        titles.extend(course::text(lesson).and_then(|text| course::field(text, "title")));
    }
    journey.goto("?tela=certificado")?;
    journey.see(".certificate")?;
    journey.type_into("[data-certify] input", &format!("{NAME}{ENTER}"))?;
    journey.press("[data-reply=rename]")?;
    journey.wait_for_text(".certificate .who", NAME)?;
    let code = journey.text(".certificate h3")?;
    journey.keep_downloads()?;
    journey.press("[data-proof]")?;
    let proof = course::corpus::shortened(&journey.offered_text()?);
    let all = json!({ "name": NAME, "lessons": titles, "code": code, "proof": proof });
    Ok(serde_json::to_string_pretty(&all)? + "\n")
}
