//! The stages `journeys`, `firefox` and `webkit`: the built page in real browsers.

use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};
use test_support::sweep::Tier;

use super::programs::JOURNEYS;
use super::stage::{Done, counted};
use super::{Run, changed};
use crate::common::output;
use crate::{page, setup};

/// The journeys of every run: keys, the mouse, a phone, links, kept work, a teacher's tools, and
/// the page's safety. A journey that found a fault of the page only in `--all` joins them.
const MAIN: [&str; 19] = [
    "first_lesson::",
    "deployed_by_mouse",
    "a_crashing_service_shows_its_cause",
    "a_phones_keyboard_runs",
    "when_the_simulator_is_late",
    "back_forward",
    "edits_survive",
    "kept_opens_whole",
    "a_link_opens_in_its_edition",
    "a_lesson_is_written_and_proven",
    "a_workers_error_is_recorded",
    "a_class_is_graded",
    "from_an_untouched_file",
    "a_finding_of_a_rehearsal",
    "nothing_of_a_served",
    "a_step_is_played_without_a_mouse",
    "each_mistake_in_the_guided_tour",
    "a_phones_first_visit",
    NEED_PROGRAM,
];

/// The most journeys of changed files that a run adds.
const CHANGED: usize = 5;

/// Journeys that need the published page: its parts, articles, service worker, one-file edition or
/// speed.
const NEED_PUBLISHED: [&str; 18] = [
    "a_keyboard_over_a_scorm",
    "articles::",
    "errors::",
    "from_the_published_builder",
    "gaps::",
    "half_kept::",
    "host::",
    "hostile::",
    "languages::",
    "links::",
    "looked_at::",
    "measured::a_sample",
    "never_waits::",
    "one_file",
    "own_course::",
    "scorm::",
    "the_work_travels",
    "without_network::",
];

/// The journeys whose course MkDocs builds.
const NEED_MKDOCS: &str = "course::";

/// The journeys that start `enxame`.
const NEED_PROGRAM: &str = "live_preview::";

/// Journeys that `--all` makes in Firefox too: those that need none of Chromium's own tools, and
/// show the most of the page.
const IN_FIREFOX: [&str; 10] = [
    "random_edits",
    "a_recalled_command",
    "first_lesson::",
    "by_hand",
    "one_file::",
    "a_course_in_one_file",
    "a_report_of_the_one_file",
    "the_work_travels",
    "undone",
    "nothing_of_a_served",
];

/// Journeys that `--all` makes in WebKit too: a first visit with typing, the editor, kept work, a
/// link, Back, a served page, and no network.
const IN_WEBKIT: [&str; 10] = [
    "random_edits",
    "a_recalled_command",
    "first_lesson::",
    "deployed_by_mouse",
    "edits_survive",
    "the_work_travels",
    "back_forward",
    "nothing_of_a_served",
    "without_network::",
    "safari::",
];

/// The stage `journeys`.
pub(super) fn chromium(run: &Run) -> Result<Done> {
    let listed = listed(run)?;
    let names = run.shard().select(chosen(run, &listed)?);
    ensure!(!names.is_empty(), "no journey has that name");
    let is_published = run.sweep.tier == Tier::All
        || run.given_page.as_ref().or(run.published_page.get()).is_some()
        || !among(&names, &NEED_PUBLISHED).is_empty();
    let page = if is_published { run.published_page()? } else { run.local_page()? };
    let browser = setup::browser()?;
    let mut command = command(run, page)?;
    command.env("CHROMEDRIVER", browser.driver).env("CHROMIUM", browser.chromium);
    command.env("ENXAME_AXE", setup::axe()?).env("ENXAME_SCORM", setup::scorm()?);
    if names.iter().any(|name| name.starts_with(NEED_MKDOCS)) {
        command.env("ENXAME_PYTHON", setup::python()?);
    }
    if names.iter().any(|name| name.starts_with(NEED_PROGRAM)) {
        command.env("ENXAME_PROGRAM", run.command("enxame")?.get_program());
    }
    play(run, "journeys", command.args(names))
}

/// The stage `firefox`.
pub(super) fn firefox(run: &Run) -> Result<Done> {
    let mut command = for_other_browser(run, &IN_FIREFOX)?;
    play(run, "firefox", command.env("FIREFOX", setup::firefox()?))
}

/// The stage `webkit`.
pub(super) fn webkit(run: &Run) -> Result<Done> {
    let mut command = for_other_browser(run, &IN_WEBKIT)?;
    play(run, "webkit", command.env("WEBKIT_DRIVER", setup::webkit()?))
}

fn for_other_browser(run: &Run, wanted: &[&str]) -> Result<Command> {
    let listed = listed(run)?;
    let mut names = among(&Vec::from_iter(listed.iter().map(String::as_str)), wanted);
    names.retain(|name| run.only.as_ref().is_none_or(|text| name.contains(text)));
    ensure!(!names.is_empty(), "no journey of this browser has that name");
    let mut command = command(run, run.published_page()?)?;
    command.args(names);
    Ok(command)
}

/// The names of all journeys.
fn listed(run: &Run) -> Result<Vec<String>> {
    let printed = output(run.command(JOURNEYS)?.args(["--list", "--format=terse"]))?;
    let all = Vec::from_iter(printed.lines().filter_map(|line| line.strip_suffix(": test")));
    for text in [&MAIN[..], &NEED_PUBLISHED, &IN_FIREFOX, &IN_WEBKIT].concat() {
        ensure!(!among(&all, &[text]).is_empty(), "a list names `{text}`, which no journey has");
    }
    Ok(all.into_iter().map(str::to_owned).collect())
}

fn chosen<'n>(run: &Run, listed: &'n [String]) -> Result<Vec<&'n str>> {
    let mut all = Vec::from_iter(listed.iter().map(String::as_str));
    if let Some(text) = &run.only {
        return Ok(among(&all, &[text]));
    }
    if run.sweep.tier == Tier::All {
        return Ok(all);
    }
    let (main, published) = (among(&all, &MAIN), among(&all, &NEED_PUBLISHED));
    all.retain(|name| !main.contains(name) && !published.contains(name));
    let files = changed::names_in(run, &["tests/page/e2e/journeys/"])?;
    Ok([main, test_support::sweep::of_changed_files(CHANGED, all, |name| name, &files)].concat())
}

/// The names that hold one of these texts.
fn among<'n>(names: &[&'n str], texts: &[&str]) -> Vec<&'n str> {
    names.iter().copied().filter(|name| texts.iter().any(|text| name.contains(text))).collect()
}

fn command(run: &Run, page: &Path) -> Result<Command> {
    let mut command = run.command(JOURNEYS)?;
    // A journey mostly waits, so two share the processors well.
    command.args(["--test-threads=2", "--exact"]).env_remove("FIREFOX");
    command.env("ENXAME_PAGE", page).env("ENXAME_ONE_FILE", page.join(page::ONE_FILE));
    Ok(command)
}

fn play(run: &Run, stage: &str, command: &mut Command) -> Result<Done> {
    let count = counted(command)?;
    if !count.is_success {
        run.repeat(stage, run.sweep.tier, &count.failed);
    }
    ensure!(count.is_success, "in {}", count.failed.join(", "));
    Done::tested(count.passed)
}
