//! A wrong answer and a crash each become a report that its person sends, and whose link replays.

use crate::something_broke::BREAKS;
use crate::{FIRST_SERVICE, more, open, run};
use ::course::project;
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use serde_json::json;

fn value(journey: &Journey, expression: &str) -> Result<String> {
    let value = journey.script(&format!("return {expression}"), &json!([]))?;
    value.as_str().map(str::to_owned).with_context(|| format!("{expression} is {value}"))
}

/// The text of the open report, which must have the version and stand below the warning.
fn report(journey: &Journey) -> Result<String> {
    journey.wait_for_text("dialog[open] .note", "Cuidado com senhas")?;
    let text = value(journey, "document.querySelector('dialog textarea').value")?;
    ensure!(text.contains(&format!("- Enxame {}\n", project::VERSION)), "{text}");
    Ok(text)
}

/// Opens a report's link in a browser that keeps nothing, and waits for a command's output.
fn replay(journey: &Journey, report: &str, printed: &str) -> Result<()> {
    let end = &report[report.find("#v1.").context("the report has no link")?..];
    journey.goto("icon.svg")?;
    journey.script("localStorage.clear()", &json!([]))?;
    open(journey, end.trim_end_matches(['>', '\n']))?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", printed)
}

#[test]
fn an_answer_is_reported_as_the_person_has_edited_it() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, FIRST_SERVICE)?;
    run(&journey, "docker node ls", "not a swarm manager")?;
    more(&journey, "warn")?;
    let text = report(&journey)?;
    ensure!(text.contains("$ docker node ls\nError response from daemon: This"), "{text}");
    ensure!(text.contains(&format!("<{}#v1.", journey.address())), "{text}");
    ensure!(journey.has("[name=issue]")? == project::repository().is_some());
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    journey.click("[name=close]")?;

    // The repository is a made-up one, and the address is caught before it opens.
    let catch = "report.note('issues', location.origin + '/new'); \
        window.open = (to) => { window.sent = new URL(to).searchParams.get('body') }";
    journey.script(catch, &json!([]))?;
    more(&journey, "warn")?;
    journey.see("dialog[open] [name=issue]")?;
    journey.click("[name=unlink]")?;
    journey.keys("a & b")?;
    let edited = report(&journey)?;
    ensure!(edited.contains("a & b") && !edited.contains("#v1."), "{edited}");
    journey.keep_downloads()?;
    journey.click("[name=download]")?;
    ensure!(journey.offered_text()? == edited);
    journey.click("[name=issue]")?;
    ensure!(value(&journey, "sent")? == edited);

    let lengthen = "document.querySelector('dialog textarea').value += 'x '.repeat(4000)";
    journey.script(lengthen, &json!([]))?;
    journey.type_into("dialog textarea", "x")?;
    journey.wait_for_text("dialog output", "não cabe em um endereço")?;
    journey.click("[name=issue]")?;
    ensure!(value(&journey, "sent")?.starts_with("Cole aqui"));
    journey.click("[name=copy]")?;
    journey.wait_for_text("dialog output", "copiado")?;
    replay(&journey, &text, "not a swarm manager")
}

#[test]
fn a_crash_of_either_program_is_reported_with_the_work_before_it() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, FIRST_SERVICE)?;
    run(&journey, "echo '$&' ação$((6*7))", "$& ação42")?;
    // No order has these bytes. The second crash happens in the lab of the first one's link.
    let no_order = "simulator.send(new Uint8Array([255]))";
    for (crash, title) in [(no_order, "## O simulador parou"), (BREAKS, "## A página parou")] {
        journey.script(crash, &json!([false]))?;
        journey.see(".crash")?;
        journey.click(".crash button:last-child")?;
        ensure!(!report(&journey)?.contains("#v1."), "nobody has searched that link for passwords");
        journey.click("[name=unlink]")?;
        let text = report(&journey)?;
        ensure!(text.starts_with(title) && text.contains("- primeiro-servico.md\n"), "{text}");
        replay(&journey, &text, "$& ação42")?;
    }
    Ok(())
}

#[test]
fn a_report_of_the_one_file_edition_names_no_folder() -> Result<()> {
    let journey = Journey::start()?;
    journey.open_one_file()?;
    journey.see("[data-simulator=here] [data-terminal-input]")?;
    run(&journey, "echo disco$((6*7))", "disco42")?;
    more(&journey, "warn")?;
    let text = report(&journey)?;
    let page = project::site().unwrap_or("enxame.html".into());
    ensure!(text.contains(&format!("<{page}#v1.")) && !text.contains("file:"), "{text}");
    replay(&journey, &text, "disco42")
}
