//! The stage `journeys`: the built page in real browsers.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, ensure};
use test_support::sweep::Tier;

use super::programs::JOURNEYS;
use super::stage::{Done, counted};
use super::{Run, changed};
use crate::common::{output, say};
use crate::{page, setup};

/// The journeys of every run: keys, the mouse, a phone, links, kept work, a teacher's tools, and
/// the page's safety. A journey that once failed only in `--all` joins them.
const MAIN: [&str; 17] = [
    "first_lesson::",
    "deployed_by_mouse",
    "a_crashing_service_shows_its_cause",
    "a_phones_keyboard_runs",
    "when_the_simulator_is_late",
    "back_forward",
    "edits_survive",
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

/// The journeys of this run.
pub(super) fn all(run: &Run) -> Result<Done> {
    let listed = output(run.command(JOURNEYS)?.args(["--list", "--format=terse"]))?;
    let all = Vec::from_iter(listed.lines().filter_map(|line| line.strip_suffix(": test")));
    for text in [&MAIN[..], &NEED_PUBLISHED, &IN_FIREFOX, &IN_WEBKIT].concat() {
        ensure!(!among(&all, &[text]).is_empty(), "a list names `{text}`, which no journey has");
    }
    let names = chosen(run, all)?;
    ensure!(!names.is_empty(), "no journey has that name");
    let is_whole = run.sweep.tier == Tier::All;
    let is_published = is_whole
        || run.published_page.get().is_some()
        || !among(&names, &NEED_PUBLISHED).is_empty();
    let page = if is_published { run.published_page()? } else { run.local_page()? };
    let mut played = vec![in_chromium(run, page, &names)];
    if is_whole {
        played.push(in_other(run, page, &among(&names, &IN_FIREFOX), "FIREFOX", setup::firefox));
        played.push(in_other(
            run,
            page,
            &among(&names, &IN_WEBKIT),
            "WEBKIT_DRIVER",
            setup::webkit,
        ));
    }
    Done::tested(played.into_iter().sum::<Result<u64>>()?)
}

fn chosen<'n>(run: &Run, mut all: Vec<&'n str>) -> Result<Vec<&'n str>> {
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

fn in_chromium(run: &Run, page: &Path, names: &[&str]) -> Result<u64> {
    let browser = setup::browser()?;
    let mut command = command(run, page)?;
    command.env("CHROMEDRIVER", browser.driver).env("CHROMIUM", browser.chromium);
    command.env("ENXAME_AXE", setup::axe()?).env("ENXAME_SCORM", setup::scorm()?);
    if names.iter().any(|name| name.starts_with(NEED_MKDOCS)) {
        command.env("ENXAME_PYTHON", setup::python()?);
    }
    play(run, command.args(names))
}

/// Plays journeys in the browser whose path they find in this variable.
fn in_other(
    run: &Run,
    page: &Path,
    names: &[&str],
    variable: &str,
    find: fn() -> Result<PathBuf>,
) -> Result<u64> {
    if names.is_empty() {
        return Ok(0);
    }
    let browser = find()?;
    say(&format!("and with {}", browser.display()));
    play(run, command(run, page)?.env(variable, browser).args(names))
}

/// Gives the number of journeys that passed.
fn play(run: &Run, command: &mut Command) -> Result<u64> {
    let count = counted(command)?;
    if !count.is_success {
        run.repeat("journeys", run.sweep.tier, &count.failed);
    }
    ensure!(count.is_success, "in {}", count.failed.join(", "));
    Ok(count.passed)
}
