//! `test`: everything that is tested, stage by stage, on any machine.
//!
//! A failed stage does not stop the next ones, so one run shows all there is to mend. It ends with
//! the command that repeats each failure, and with `N passed, N failed`, which counts stages.
//!
//! **Invariant:** a stage that could not run has failed; a stage that ran no test has failed.

mod beside;
pub(crate) mod check;
mod journeys;
mod lessons;
mod programs;
mod scripts;
mod stage;
mod wasm;

use std::cell::{Cell, OnceCell, RefCell};
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use sweep::{Sweep, Tier};

use crate::common::{WASM, cargo, git, say};
use crate::{flags, page, publish, setup, tidy};
use beside::Building;
use programs::Program;
use stage::{Done, quiet, tested};

/// One stage: its name, the first tier that runs it, what it is, and how it runs.
struct Stage(&'static str, Tier, &'static str, fn(&Run) -> Result<Done>);

const STAGES: [Stage; 13] = [
    Stage("tools", Tier::Test, "everything is installed", tools),
    Stage("tidy", Tier::Check, "dependencies, files", tidy_up),
    Stage("format", Tier::Check, "rustfmt", format),
    Stage("lint", Tier::Test, "clippy", lint),
    // The page's code is the same natively, so this only adds what depends on a pointer's width.
    Stage("lint-wasm", Tier::All, "clippy for the page's target", lint_wasm),
    Stage("native", Tier::Test, "tests, natively", programs::all),
    Stage("lessons", Tier::Test, "every lesson is proven", lessons::all),
    Stage("scripts", Tier::Test, "scripts beside the page", scripts::test),
    Stage("node", Tier::Test, "wasm tests in node", wasm::node),
    Stage("browser", Tier::Test, "wasm tests in Chromium", wasm::browser),
    Stage("page", Tier::Test, "the page builds, as marked", build_page),
    Stage("size", Tier::Test, "the download's budget", weigh),
    Stage("journeys", Tier::Test, "the page in Chromium and Firefox", journeys::all),
];

/// Stages that look at what the stage `page` built, and so bring it along.
const NEED_THE_PAGE: [&str; 2] = ["size", "journeys"];

/// Stages whose tests have names, among which `--only` chooses.
const HAVE_NAMES: [&str; 3] = ["native", "lessons", "journeys"];

/// The journeys are compiled only with this feature, so that a plain `cargo test` needs no browser.
const FEATURES: [&str; 2] = ["--features", "enxame-e2e/journeys"];

/// What the stages of one run share.
#[derive(Default)]
struct Run {
    sweep: Sweep,
    /// The one native test program that was asked for.
    program: Option<String>,
    /// Only tests with this text in their names are run.
    only: Option<String>,
    programs: OnceCell<Vec<Program>>,
    /// The page, until its stage comes.
    page: Cell<Option<Building>>,
    /// The commands that repeat the failures so far.
    repeats: RefCell<Vec<String>>,
}

impl Run {
    /// The native programs, which are built when the first stage needs one.
    fn programs(&self) -> Result<&[Program]> {
        if let Some(programs) = self.programs.get() {
            return Ok(programs);
        }
        let built = programs::build()?;
        Ok(self.programs.get_or_init(|| built))
    }

    /// A native program, in the environment of this run's sweep.
    fn command(&self, name: &str) -> Result<Command> {
        let program = self.programs()?.iter().find(|program| program.name == name);
        let mut command = program.with_context(|| format!("{name} was not built"))?.command();
        command.envs(self.sweep.variables());
        Ok(command)
    }

    /// Notes the command that repeats a failure of a stage: one for each of a few failed tests, or
    /// one for all.
    fn repeat(&self, stage: &str, tier: Tier, tests: &[String]) {
        let command = match tier {
            Tier::All => format!("cargo xtask test {stage} --all"),
            Tier::Check | Tier::Test => {
                format!("cargo xtask test {stage} --seed {}", self.sweep.seed)
            }
        };
        let mut repeats = self.repeats.borrow_mut();
        match tests.len() {
            1..=5 => {
                repeats.extend(tests.iter().map(|test| format!("{command} --only \"{test}\"")))
            }
            _ => repeats.push(command),
        }
    }

    /// Runs a stage, and gives its row of the summary.
    fn stage(&self, name: &'static str, what: &str, work: impl Fn() -> Result<Done>) -> Row {
        say(&format!("== {name}: {what}"));
        let (begun, known) = (Instant::now(), self.repeats.borrow().len());
        let result = work();
        if let Err(error) = &result {
            say(&format!("{name} failed: {error:#}"));
            if self.repeats.borrow().len() == known {
                self.repeat(name, self.sweep.tier, &[]);
            }
        }
        Row { name, result, took: begun.elapsed() }
    }

    /// Prints the summary, and ends the program if a stage has failed.
    fn end(&self, rows: &[Row]) {
        println!();
        for Row { name, result, took } in rows {
            let (word, note) = match result {
                Ok(Done(note)) => ("ok", note.clone()),
                Err(error) => ("FAILED", format!("{error:#}")),
            };
            let note = note.lines().next().unwrap_or_default();
            println!("{name:<10} {word:<6} {:>7.1} s  {note:.100}", took.as_secs_f64());
        }
        for command in self.repeats.borrow().iter() {
            println!("to repeat: {command}");
        }
        let failed = rows.iter().filter(|row| row.result.is_err()).count();
        println!("{} passed, {failed} failed", rows.len() - failed);
        if failed > 0 {
            std::process::exit(1);
        }
    }
}

/// How a stage went.
struct Row {
    name: &'static str,
    result: Result<Done>,
    took: Duration,
}

/// `cargo xtask test`
pub(crate) fn command(flags: flags::Test) -> Result<()> {
    let flags::Test { stage: mut names, all, seed, program, only } = flags;
    hold_choice(&names, program.is_some(), only.is_some())?;
    if names.iter().any(|name| NEED_THE_PAGE.contains(&name.as_str())) {
        names.push("page".to_owned());
    }
    let tier = if all { Tier::All } else { Tier::Test };
    let sweep = Sweep { tier, seed: seed.unwrap_or_else(seed_of_commit) };
    let run = Run { sweep, program, only, ..Run::default() };
    let is_chosen = |Stage(name, first, ..): &&Stage| match names.as_slice() {
        [] => *first <= tier,
        names => names.iter().any(|it| it == name),
    };
    let stages: Vec<&Stage> = STAGES.iter().filter(is_chosen).collect();
    if stages.iter().any(|stage| stage.0 == "page") {
        // If the tools are missing, the stage `page` says so.
        run.page.set(setup::page().and_then(|_| Building::start()).ok());
    }
    let rows = stages.iter().map(|Stage(name, _, what, work)| run.stage(name, what, || work(&run)));
    run.end(&Vec::from_iter(rows));
    Ok(())
}

/// Refuses a stage that does not exist, and an option that one of the stages would ignore.
fn hold_choice(names: &[String], has_program: bool, has_only: bool) -> Result<()> {
    if let Some(name) = names.iter().find(|name| STAGES.iter().all(|stage| stage.0 != *name)) {
        bail!("no stage `{name}`; there are: {}", STAGES.map(|stage| stage.0).join(" "));
    }
    let are_among = |stages: &[&str]| {
        !names.is_empty() && names.iter().all(|name| stages.contains(&name.as_str()))
    };
    ensure!(!has_program || are_among(&["native"]), "--program needs the stage `native` alone");
    let with_names = HAVE_NAMES.join(" ");
    ensure!(!has_only || are_among(&HAVE_NAMES), "--only needs stages among: {with_names}");
    Ok(())
}

/// `cargo xtask bless`: the transcripts get the output that the lab prints now. The difference is
/// then read like any other change.
pub(crate) fn bless(only: Option<String>) -> Result<()> {
    let mut transcripts = Run::default().command("rig/transcripts")?;
    tested(transcripts.args(only).env("ENXAME_BLESS", "1")).map(drop)
}

/// Each commit plays its own share of the sweeps, and always the same one.
fn seed_of_commit() -> usize {
    let hash = git(&["rev-parse", "HEAD"]).unwrap_or_default();
    hash.get(..6).and_then(|digits| usize::from_str_radix(digits, 16).ok()).unwrap_or(0) % 100
}

fn tools(_: &Run) -> Result<Done> {
    setup::all()?;
    Ok(Done::default())
}

fn tidy_up(_: &Run) -> Result<Done> {
    tidy::command()?;
    Ok(Done::default())
}

fn format(_: &Run) -> Result<Done> {
    quiet(cargo().args(["fmt", "--all", "--check", "--", "--files-with-diff"]))
}

fn lint(_: &Run) -> Result<Done> {
    let mut clippy = cargo();
    clippy.args(["clippy", "--workspace", "--all-targets"]).args(FEATURES);
    quiet(clippy.args(["--", "-D", "warnings"]))
}

fn lint_wasm(_: &Run) -> Result<Done> {
    setup::wasm_target()?;
    let mut clippy = cargo();
    clippy.args(["clippy", "--target", WASM]).args(page::PACKAGES.map(|it| format!("-p{it}")));
    quiet(clippy.args(["--", "-D", "warnings"]))
}

fn build_page(run: &Run) -> Result<Done> {
    setup::page()?;
    run.page.take().context("the page's build did not start")?.finish()?;
    page::hold_marks(&page::scratch())?;
    Ok(Done::default())
}

fn weigh(_: &Run) -> Result<Done> {
    quiet(publish::command().args(["size", "--from"]).arg(page::scratch()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_option_that_a_stage_would_ignore_is_refused() {
        let is_taken = |names: &str, has_program, has_only| {
            let names = Vec::from_iter(names.split_whitespace().map(str::to_owned));
            hold_choice(&names, has_program, has_only).is_ok()
        };
        assert!(is_taken("", false, false) && is_taken("native", true, true));
        assert!(is_taken("lessons journeys", false, true));
        assert!(!is_taken("nativ", false, false) && !is_taken("native lessons", true, false));
        assert!(!is_taken("", false, true) && !is_taken("native lint", false, true));
    }
}
