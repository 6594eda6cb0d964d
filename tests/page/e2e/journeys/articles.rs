//! A lesson is a page that can be read before its lab is there, and without any script.

use crate::{in_view, speak};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use serde_json::json;
use std::{env, fs, process};

#[test]
fn a_lesson_is_read_without_scripts_and_its_lab_wakes_where_the_reader_is() -> Result<()> {
    const FOURTH: &str = ".article section:nth-of-type(4)";
    let journey = Journey::start()?;
    let forbid = |value| {
        journey.devtools("Emulation.setScriptExecutionDisabled", &json!({ "value": value }))
    };
    // `Journey::goto` waits for a timer, which never fires without scripts.
    let load = |page: &str| {
        journey.devtools("Page.navigate", &json!({ "url": journey.address().to_owned() + page }))
    };
    forbid(true)?;
    load("index.en.html")?;
    ensure!(journey.text("main [href='visita-guiada.en.html']")? == "A guided tour");
    load("visita-guiada.en.html")?;
    ensure!(journey.text(".article pre")? == "root@node1 $ docker node ls");
    ensure!(!journey.has("[data-theme]")?, "a script has run");
    forbid(false)?;

    // The reader is at the fourth step before the program has come.
    let scroll = format!(
        "addEventListener('DOMContentLoaded', () => \
        document.querySelector('{FOURTH}')?.scrollIntoView())"
    );
    let reader =
        journey.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": scroll }))?;
    journey.goto("visita-guiada.en.html")?;
    journey.see("[data-held]")?;
    journey.devtools("Page.removeScriptToEvaluateOnNewDocument", &reader)?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    let heading = journey.text(&format!("{FOURTH} h2"))?;
    journey.click("[data-wake]")?;
    journey.see("[data-simulator=here]")?;
    in_view(&journey, "details[data-step][open] .prose p")?;
    ensure!(journey.text("details[data-step][open] h2")? == heading);

    // The address follows the language, and for a reader at the top the lab comes by itself.
    speak(&journey, "es")?;
    journey.wait_until("location.href.endsWith('/visita-guiada.es.html')")?;
    journey.goto("jobs.html")?;
    journey.see("[data-lesson='jobs.md'] .body[lang=pt-BR]")
}

#[test]
fn an_error_stays_an_article_until_its_button_is_pressed() -> Result<()> {
    let (file, _) = course::lessons().find(|it| course::is_error(it.0)).context("no error")?;
    let (page, lab) = (file.replace(".md", ".es.html"), format!("[data-lesson='{file}']"));
    let journey = Journey::start()?;
    journey.goto(&page)?;
    journey.see("[data-offline] [data-held] pre")?;
    // The service worker answers the second visit.
    journey.goto(&page)?;
    journey.see("[data-held] pre")?;
    journey.click("[data-wake]")?;
    journey.see(&lab)?;
    journey.reload()?;
    journey.see(&lab)
}

#[test]
fn a_second_reload_before_the_lab_has_opened_still_opens_it() -> Result<()> {
    let journey = Journey::start()?;
    // Without a service worker, each load begins with the article.
    let script = "delete Navigator.prototype.serviceWorker; \
        addEventListener('DOMContentLoaded', () => { \
          if (sessionStorage.again) { delete sessionStorage.again; location.reload() } })";
    journey.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": script }))?;
    journey.goto("erro-could-not-choose-an-ip-address.html")?;
    journey.click("[data-held] [data-wake]")?;
    journey.see("[data-simulator=here] #prompt")?;
    journey.script("sessionStorage.again = 'yes'", &json!([]))?;
    journey.reload()?;
    journey.see("[data-simulator=here] #prompt")
}

#[test]
fn a_page_that_a_kept_build_does_not_know_opens_in_its_own_build() -> Result<()> {
    let copy = env::temp_dir().join(format!("enxame-older-{}", process::id()));
    let journey = Journey::start_with_copy(&copy)?;
    let catalogue = copy.join("texts/pt.txt");
    fs::write(&catalogue, fs::read_to_string(&catalogue)?.replace("jobs.md", "outra.md"))?;
    fs::remove_file(copy.join("lessons/jobs.md"))?;
    xtask::offline::write(&copy)?;
    journey.goto("")?;
    journey.see("[data-offline]")?;
    Journey::copy_page(&copy)?;
    journey.goto("jobs.html")?;
    journey.see("[data-offline] [data-lesson='jobs.md']")?;
    fs::remove_dir_all(&copy)?;
    journey.goto("jobs.html")?;
    journey.see("[data-simulator=here] [data-lesson='jobs.md']")
}
