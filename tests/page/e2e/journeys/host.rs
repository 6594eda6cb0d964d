//! The host answers with errors for a while, or has a newer course than the browser has kept.

use crate::gaps::{READY, starts_offline};
use crate::own_course::scratch;
use crate::{in_view, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::kept::term_file;
use serde_json::json;
use std::fs;
use std::path::Path;

/// The beginning of a service worker, which its build's name follows.
const BUILD: &str = "const BUILD = \"";

/// Some hosts give an error the same lifetime as a file.
const STORED: &str = "Cache-Control: max-age=3600\r\n";

/// A first visit in which a request for each of these files gets an error.
fn is_kept_despite(status: u16, headers: &str, files: &[&str]) -> Result<()> {
    let journey = Journey::start()?;
    journey.allow_caching();
    for file in files {
        journey.refuse_once(file, status, headers);
    }
    journey.goto("")?;
    journey.see(&format!("[data-simulator=here] {READY}"))?;
    let unmet = journey.unmet_refusals();
    ensure!(unmet.is_empty(), "nobody asked for {unmet:?}");
    starts_offline(&journey)
}

#[test]
fn a_bare_error_does_not_end_the_keeping() -> Result<()> {
    is_kept_despite(503, "", &["/packs/", "/simulator.5-", "/sw.js"])
}

#[test]
fn a_stored_error_for_a_file_of_any_kind_does_not_end_the_keeping() -> Result<()> {
    let scripts = ["/transfer-", "/enxame-simulator-", "/keeping-", "/worker-", "/sw.js"];
    // The page's program and its bindings have the same beginning.
    let others = ["/enxame-web-", "/enxame-web-", "/simulator.0-", "/texts/pt.txt", "/packs/"];
    is_kept_despite(429, STORED, &[scripts, others].concat())
}

#[test]
fn a_file_that_is_absent_for_a_while_does_not_end_the_keeping() -> Result<()> {
    is_kept_despite(404, STORED, &[&["/packs/", "/sw.js"][..], &["/simulator.5-"; 8]].concat())
}

/// Puts a teacher's course into a copy of the page, as `enxame site` does: the document gets its
/// link, and the worker another build. `last` is the title of its last lesson.
fn publish(site: &Path, course: &str, last: &str) -> Result<()> {
    let (first, second) = (term_file("redes-a.md")?, term_file("redes-b.md")?);
    let mut files = vec![("redes-a.md", first.as_str()), ("redes-b.md", second.as_str())];
    files.retain(|(name, _)| course.contains(name));
    files.push(("curso.md", course));
    let teacher = Journey::start()?;
    teacher.build_course(&files, last)?;
    teacher.press("[data-build=link]:enabled")?;
    let link = teacher.offered_link()?;
    Journey::copy_page(site)?;
    insert(&site.join("index.html"), "name=\"enxame-course\" content=\"", &link)?;
    insert(&site.join("sw.js"), BUILD, last)
}

/// Writes a text into a file, behind the first occurrence of another.
fn insert(file: &Path, behind: &str, text: &str) -> Result<()> {
    let whole = fs::read_to_string(file)?;
    ensure!(whole.contains(behind), "{} lacks {behind}", file.display());
    Ok(fs::write(file, whole.replacen(behind, &[behind, text].concat(), 1))?)
}

/// The page says that it lacks a lesson, and its address still names that lesson.
fn lacks(journey: &Journey, lesson: &str) -> Result<()> {
    journey.wait_for_text("[data-notice]", &format!("não tem a lição {lesson}"))?;
    journey.see(READY)?;
    let query = journey.script("return location.search", &json!([]))?;
    ensure!(query == format!("?licao={lesson}"), "the address has become {query}");
    Ok(())
}

#[test]
fn a_link_to_this_weeks_lesson_opens_for_a_returning_student() -> Result<()> {
    let site = scratch("host-site")?;
    let course = term_file("curso.md")?;
    let first_week = course.replace("- [Redes B](redes-b.md)", "");
    publish(&site, &first_week, "Redes A")?;
    let ana = Journey::start_on(&site)?;
    ana.allow_caching();
    open(&ana, "?licao=redes-a")?;
    run(&ana, "echo antes$?", "antes0")?;
    ana.see(READY)?;

    ana.go_offline()?;
    publish(&site, &course, "Redes B")?;
    open(&ana, "?licao=redes-b")?;
    lacks(&ana, "redes-b")?;
    // The slow line leaves time to read why the page waits.
    ana.limit_line(Some((1_000_000, 3000)));
    ana.cut(None);
    in_view(&ana, ".link-waits")?;
    ana.limit_line(None);
    ana.wait_for_text("[data-pane=lesson] h1", "Redes B")?;
    ensure!(!ana.has("[data-notice], .strip")?, "{}", ana.text("body")?);
    open(&ana, "?licao=redes-a")?;
    ana.wait_for_text("[role=log]", "antes0")?;
    Ok(fs::remove_dir_all(site)?)
}

#[test]
fn a_name_that_no_build_has_gets_its_notice_after_one_reload() -> Result<()> {
    let site = scratch("host-page")?;
    let journey = Journey::start_with_copy(&site)?;
    open(&journey, "?licao=nenhuma")?;
    lacks(&journey, "nenhuma")?;

    insert(&site.join("index.html"), "<html", " data-newer-build")?;
    insert(&site.join("sw.js"), BUILD, "newer")?;
    journey.goto("?licao=nenhuma")?;
    journey.see("html[data-newer-build] [data-simulator=here]")?;
    journey.script("document.body.dataset.sameDocument = ''", &json!([]))?;
    lacks(&journey, "nenhuma")?;
    journey.press("[data-lesson-menu]")?;
    journey.wait_until("location.search === '?tela=curso'")?;
    ensure!(journey.has("[data-same-document]")?, "the page has loaded once more");
    Ok(fs::remove_dir_all(site)?)
}
