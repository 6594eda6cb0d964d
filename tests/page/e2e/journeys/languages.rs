//! The page in the language of its reader, who may change it in the middle of a lesson.

use crate::{open, run, speak};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::json;
use std::{env, fs, process};

const LESSON: &str = "?licao=replicas-e-scale";
const TITLE: &str = "[data-pane=lesson] h1";

/// Has the browser list these languages.
fn list(journey: &Journey, languages: &str) -> Result<()> {
    let agent = journey.script("return navigator.userAgent", &json!([]))?;
    let wanted = json!({ "userAgent": agent, "acceptLanguage": languages });
    journey.devtools("Emulation.setUserAgentOverride", &wanted).map(drop)
}

/// Waits until the page and its lesson are in a language.
fn speaks(journey: &Journey, tag: &str) -> Result<()> {
    journey.see(&format!("html[lang={tag}] [data-pane=lesson] .body[lang={tag}]"))
}

#[test]
fn the_browser_decides_until_an_address_or_the_reader_does() -> Result<()> {
    let journey = Journey::start()?;
    for (languages, tag) in [("en-US,es,pt", "pt-BR"), ("de-DE", "en"), ("fr,es-MX,en", "es")] {
        list(&journey, languages)?;
        open(&journey, "")?;
        speaks(&journey, tag)?;
    }
    open(&journey, "?lang=en&licao=jobs")?;
    journey.see("[data-lesson='jobs.md']")?;
    open(&journey, "")?;
    speaks(&journey, "en")?;
    // An address that names a translation opens that text, as it always did.
    open(&journey, "?licao=06-servico-e-convergencia.en&lang=es")?;
    journey.see("html[lang=es] [data-pane=lesson] .body[lang=en]")?;

    open(&journey, LESSON)?;
    journey.viewport(390, 844)?;
    speak(&journey, "pt-BR")?;
    speaks(&journey, "pt-BR")?;
    open(&journey, "?licao=visita-guiada&lang=fr")?;
    journey.wait_for_text("[data-notice]", "idioma “fr”")?;
    speaks(&journey, "pt-BR")?;

    // The lesson that comes in the new language does not take the reader from the home.
    open(&journey, LESSON)?;
    journey.viewport(1366, 768)?;
    journey.click("[data-lesson-menu]")?;
    speak(&journey, "en")?;
    journey.wait_for_text(".bar .lbl", "how to scale")?;
    journey.wait_for_text(".home h2", "in practice")
}

#[test]
fn a_lesson_changes_its_words_and_keeps_its_work_and_its_names() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?licao=primeira-stack&lang=en")?;
    speaks(&journey, "en")?;
    // A student's own words stay as they are, and the lab's note comes in the reader's language.
    run(&journey, "echo a etapa foi pulada; sysctl -a", "a etapa foi pulada")?;
    journey.wait_for_text("[role=log] [data-note]", "not modelled in this lab")?;
    ensure!(!journey.text("[role=log]")?.contains("laboratório"));

    open(&journey, &format!("{LESSON}&lang=pt"))?;
    journey.click(".ask [type=radio]")?;
    run(&journey, "docker service scale -d web=8", "scaled to 8")?;
    // The step counts only a list in which the new tasks have their nodes.
    run(&journey, "sleep 1; docker service ps web", "web.8")?;
    journey.see("[data-current-step='1']")?;
    let portuguese = journey.text(TITLE)?;
    speak(&journey, "es")?;
    speaks(&journey, "es")?;
    journey.see("[data-current-step='1']")?;
    ensure!(journey.text(TITLE)? != portuguese && journey.text("[role=log]")?.contains("web.8"));

    speak(&journey, "en")?;
    speaks(&journey, "en")?;
    journey.reload()?;
    speaks(&journey, "en")?;
    journey.see("[data-current-step='1']")?;
    run(&journey, "docker service scale -d web=6", "scaled to 6")?;
    run(&journey, "docker service ps web", "web.6")?;
    journey.see("[data-current-step='2']")?;
    journey.click("[data-continue]")?;
    // An English lab would call this service `catalog`.
    journey.wait_for_text("[data-step-state=current]", "--name catalogo ")?;
    journey.click("[data-lesson-menu]")?;
    journey.wait_for_text("[data-open-lesson='replicas-e-scale.md']", "2/4")
}

#[test]
fn a_student_downloads_one_language_and_has_it_without_a_network() -> Result<()> {
    let copy = env::temp_dir().join(format!("enxame-spanish-{}", process::id()));
    let journey = Journey::start_with_copy(&copy)?;
    open(&journey, "?lang=es")?;
    journey.see("html[data-offline]")?;
    let kept = "return caches.keys().then(([name]) => caches.open(name)).then((it) => it.keys()) \
        .then((all) => all.map((it) => it.url).filter((it) => /\\/(texts|lessons)\\//.test(it)))";
    let kept: Vec<String> = serde_json::from_value(journey.script(kept, &json!([]))?)?;
    let others = kept.iter().filter(|file| !file.contains("es."));
    let others: Vec<_> = others.filter_map(|file| file.rsplit('/').next()).collect();
    let of_every_reader = ["README.md", "curso.md", "en.txt", "pt.txt"];
    ensure!(kept.len() > 70 && others == of_every_reader, "{others:?}");

    fs::remove_dir_all(&copy)?;
    open(&journey, "?licao=overlay-e-dns")?;
    speaks(&journey, "es")?;
    run(&journey, "echo hola; apagar worker9", "hola")?;
    journey.wait_for_text("[role=log] [data-note]", "worker9: esa máquina no existe")?;
    journey.see("[data-meaning], .coach")?;
    // The coach's rule for this mistake looks for the English words of the lab's note.
    run(&journey, "echo otra; encender worker1", "otra")?;
    journey.wait_for_text("[data-meaning], .coach", "worker1 ya está encendida")?;
    // A language that was never fetched cannot be had now, and the page opens in the one that was.
    open(&journey, "?lang=en")?;
    speaks(&journey, "es")
}
