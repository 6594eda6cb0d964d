//! After the first visit no server is needed; a newer page is offered, and taken only when asked.

use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER};
use std::{env, fs, process};

const FIELD: &str = "[data-terminal-input]";
const ANOTHER: &str = "html[data-another-build]";

fn open(journey: &Journey) -> Result<()> {
    journey.goto("")?;
    journey.wait_until("!!document.querySelector('[data-ready]')")?;
    journey.wait_until("document.querySelector('[data-ready]').dataset.simulator === 'here'")
}

fn at_node1(journey: &Journey) -> Result<()> {
    journey.click("[role=tab][data-machine=node1]")?;
    journey.wait_until("!!document.querySelector('[data-terminal=node1]')")
}

fn run(journey: &Journey, line: &str, printed: &str) -> Result<()> {
    journey.click(FIELD)?;
    journey.chord(&[CONTROL, 'u'])?;
    journey.type_into(FIELD, &format!("{line}{ENTER}"))?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", printed)
}

#[test]
fn after_the_first_visit_no_server_is_needed_and_a_newer_page_is_offered() -> Result<()> {
    let copy = env::temp_dir().join(format!("enxame-page-{}", process::id()));
    let journey = Journey::start_with_copy(&copy)?;
    open(&journey)?;
    at_node1(&journey)?;
    run(&journey, "echo com rede", "com rede")?;
    journey.wait_until("document.documentElement.dataset.offline !== undefined")?;
    ensure!(journey.text(".bar .keeping")?.contains("sem internet"));

    let worker = fs::read_to_string(copy.join("sw.js"))?;
    fs::remove_dir_all(&copy)?;
    open(&journey)?;
    at_node1(&journey)?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "com rede")?;
    run(&journey, "echo sem rede", "sem rede")?;
    // The first visit ran neither awk nor the builder, which come in the last two parts.
    run(&journey, "echo 6 7 | awk '{ print \"produto\", $1 * $2 }'", "produto 42")?;
    run(&journey, "printf 'FROM nginx' | docker build -", "exporting to image")?;
    // Nor did it ask for the script and the texts of a report.
    crate::more(&journey, "warn")?;
    journey.wait_for_text("dialog[open] .note", "Cuidado com senhas")?;
    journey.click("dialog [name=close]")?;
    journey.click("[data-lesson-menu]")?;
    journey.pick("[data-open-lesson=\"overlay-e-dns.md\"]")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Redes overlay e DNS")?;
    // A lesson's own address is there without a server too.
    journey.reload()?;
    journey.wait_for_text("[data-pane=lesson] h1", "Redes overlay e DNS")?;

    // another build: the same page but for a mark that the program leaves alone (the title is the
    // open lesson's as soon as the kept work is read)
    Journey::copy_page(&copy)?;
    let index = fs::read_to_string(copy.join("index.html"))?;
    fs::write(copy.join("index.html"), index.replacen("<html", "<html data-another-build", 1))?;
    let (_, rest) = worker.split_once('\n').context("the worker has no first line")?;
    fs::write(copy.join("sw.js"), format!("const BUILD = \"another\";\n{rest}"))?;
    open(&journey)?;
    journey.wait_until("!!document.querySelector('.newer button')")?;
    ensure!(!journey.has(ANOTHER)?, "the page was swapped without a question");
    journey.click(".newer button")?;
    journey.wait_until(&format!("!!document.querySelector('{ANOTHER}')"))?;
    let errors = journey.console_errors()?;
    let others = errors.iter().filter(|error| !error.contains("404")).collect::<Vec<_>>();
    ensure!(others.is_empty(), "the console says: {others:?}");
    fs::remove_dir_all(&copy).context("the copy of the page cannot be removed")
}
