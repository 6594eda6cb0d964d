//! The stage `journeys`: the built page in real browsers.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};
use sweep::Tier;

use super::Run;
use super::programs::JOURNEYS;
use super::stage::{Done, counted};
use crate::common::{output, say};
use crate::{page, setup};

/// Journeys that are made in Firefox too: those that need none of Chromium's own tools, and show
/// the most of the page.
const IN_FIREFOX: [&str; 6] =
    ["first_lesson::", "by_hand", "one_file", "the_work_travels", "undone", "nothing_of_a_served"];

/// Journeys that `--all` makes in WebKit too: a first visit with typing, the editor, kept work, a
/// link, Back, a served page, and no network.
const IN_WEBKIT: [&str; 8] = [
    "first_lesson::",
    "deployed_by_mouse",
    "edits_survive",
    "the_work_travels",
    "back_forward",
    "nothing_of_a_served",
    "without_network::",
    "safari::",
];

/// The journeys of this run's sweep, in the published page.
pub(super) fn all(run: &Run) -> Result<Done> {
    let listed = output(run.command(JOURNEYS)?.args(["--list", "--format=terse"]))?;
    let mut names: Vec<&str> = listed.lines().filter_map(|it| it.strip_suffix(": test")).collect();
    names.retain(|name| run.only.as_ref().is_none_or(|text| name.contains(text)));
    let among = |texts: &[&str]| -> Vec<&str> {
        names.iter().copied().filter(|name| texts.iter().any(|it| name.contains(it))).collect()
    };
    let (mut for_firefox, for_webkit) = (among(&IN_FIREFOX), among(&IN_WEBKIT));
    if run.only.is_none() {
        // A file of journeys is about one feature, and no feature is left out.
        let mut features = BTreeMap::<_, Vec<&str>>::new();
        for name in names {
            features.entry(name.split("::").next()).or_default().push(name);
        }
        names = features.into_values().flat_map(|names| run.sweep.share(names)).collect();
        for_firefox = run.sweep.share(for_firefox);
    }
    ensure!(!names.is_empty(), "no journey has that name");
    let page = page::scratch();
    let mut chromium = in_chromium(run, &page)?;
    chromium.env("ENXAME_AXE", setup::axe()?).env("ENXAME_PYTHON", setup::python()?);
    chromium.env("ENXAME_SCORM", setup::scorm()?);
    let mut played = vec![play(run, chromium.arg("--exact").args(names))];
    if !for_firefox.is_empty() {
        say("and in Firefox");
        let mut firefox = command(run, &page)?;
        firefox.env("FIREFOX", setup::browser()?.firefox);
        played.push(play(run, firefox.arg("--exact").args(for_firefox)));
    }
    if run.sweep.tier == Tier::All && !for_webkit.is_empty() {
        say("and in WebKit");
        let mut webkit = command(run, &page)?;
        webkit.env("WEBKIT_DRIVER", setup::webkit()?);
        played.push(play(run, webkit.arg("--exact").args(for_webkit)));
    }
    Done::tested(played.into_iter().sum::<Result<u64>>()?)
}

/// The first lesson alone, in a page that is quick to build again.
pub(super) fn first_lesson(run: &Run) -> Result<Done> {
    let page = page::scratch().with_file_name("page-check");
    page::Local::Test.build(&page)?;
    Done::tested(play(run, in_chromium(run, &page)?.arg("first_lesson::"))?)
}

fn command(run: &Run, page: &Path) -> Result<Command> {
    let mut command = run.command(JOURNEYS)?;
    // A journey mostly waits, so two share the processors well.
    command.arg("--test-threads=2");
    command.env("ENXAME_PAGE", page).env("ENXAME_ONE_FILE", page.join(page::ONE_FILE));
    Ok(command)
}

fn in_chromium(run: &Run, page: &Path) -> Result<Command> {
    let (mut command, browser) = (command(run, page)?, setup::browser()?);
    command.env("CHROMEDRIVER", browser.driver).env("CHROMIUM", browser.chromium);
    command.env_remove("FIREFOX");
    Ok(command)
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
