//! `test`: everything that is tested, stage by stage, on any machine.
//!
//! A failed stage does not stop the next ones, so one run shows all there is to mend. It ends with
//! the command that repeats each failure, and with `N passed, N failed`, which counts stages,
//! or the [`parts`] of `--all`.
//!
//! **Invariant:** a stage that could not run has failed; a stage that ran no test has failed.

mod beside;
mod changed;
pub(crate) mod check;
mod journeys;
mod lessons;
pub(crate) mod parts;
mod passed;
mod programs;
mod scripts;
mod stage;
mod wasm;

use std::cell::{Cell, OnceCell, RefCell};
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use test_support::sweep::{Shard, Sweep, Tier};

use crate::common::{WASM, cargo, say, target_dir};
use crate::{flags, page, publish, setup, tidy};
use beside::Job;
use parts::{PARTS, Part};
use passed::Record;
use programs::{JOURNEYS, Program, WASM_RUNNER};
use stage::{Done, quiet, tested};

/// One kind of test.
struct Stage {
    name: &'static str,
    /// The first tier that runs it. Without one, it runs only when it is named.
    from: Option<Tier>,
    about: &'static str,
    work: fn(&Run) -> Result<Done>,
}

const CHECK: Option<Tier> = Some(Tier::Check);
const TEST: Option<Tier> = Some(Tier::Test);
const ALL: Option<Tier> = Some(Tier::All);

const STAGES: [Stage; 16] = [
    Stage { name: "tools", from: TEST, about: "everything is installed", work: tools },
    Stage { name: "tidy", from: CHECK, about: "dependencies, files", work: tidy_up },
    Stage { name: "format", from: CHECK, about: "rustfmt", work: format },
    Stage { name: "native", from: TEST, about: "the tests of `cargo test`", work: programs::all },
    Stage { name: "changed", from: TEST, about: "the cases of changed files", work: changed::test },
    // `native` proves our course. This stage is for a fork with lessons of its own.
    Stage {
        name: "lessons",
        from: None,
        about: "`enxame check` on the lessons",
        work: lessons::all,
    },
    Stage { name: "scripts", from: TEST, about: "scripts beside the page", work: scripts::test },
    Stage { name: "browser", from: TEST, about: "wasm tests in Chromium", work: wasm::browser },
    Stage { name: "node", from: ALL, about: "a wasm test in node", work: wasm::node },
    Stage {
        name: "page",
        from: ALL,
        about: "the published page builds, as marked",
        work: build_page,
    },
    Stage { name: "size", from: ALL, about: "the download's budget", work: weigh },
    Stage { name: "journeys", from: TEST, about: "the page in Chromium", work: journeys::chromium },
    Stage { name: "firefox", from: ALL, about: "the page in Firefox", work: journeys::firefox },
    Stage { name: "webkit", from: ALL, about: "the page in WebKit", work: journeys::webkit },
    // This stage comes late, because in a whole run clippy works beside those above.
    Stage { name: "lint", from: TEST, about: "clippy", work: lint },
    // The page's code is the same natively, so this only adds what depends on a pointer's width.
    Stage { name: "lint-wasm", from: ALL, about: "clippy for the page's target", work: lint_wasm },
];

/// Stages whose tests have names, among which `--only` chooses.
const HAVE_NAMES: [&str; 6] = ["native", "lessons", "browser", "journeys", "firefox", "webkit"];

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
    /// The commit since which files count as changed.
    since: Option<String>,
    programs: OnceCell<Vec<Program>>,
    drivers: OnceCell<Vec<Program>>,
    /// The part of `--all` that is running.
    part: Cell<Option<&'static Part>>,
    /// Clippy, while it checks beside other stages.
    linting: Cell<Option<Job>>,
    /// The published page of `--page`, which other files may have made.
    given_page: Option<PathBuf>,
    published_page: OnceCell<PathBuf>,
    local_page: OnceCell<PathBuf>,
    /// The commands that repeat the failures so far.
    repeats: RefCell<Vec<String>>,
}

/// What a cell holds. It is made when the first stage needs it.
fn once<T>(cell: &OnceCell<T>, make: impl FnOnce() -> Result<T>) -> Result<&T> {
    if let Some(value) = cell.get() {
        return Ok(value);
    }
    let made = make()?;
    Ok(cell.get_or_init(|| made))
}

impl Run {
    fn programs(&self) -> Result<&Vec<Program>> {
        once(&self.programs, programs::build)
    }

    /// The folder of the page as `serve` builds it.
    fn local_page(&self) -> Result<&PathBuf> {
        once(&self.local_page, || {
            let folder = page::scratch().with_file_name("page-test");
            page::Local::Test.build(&folder)?;
            page::hold_marks(&folder)?;
            Ok(folder)
        })
    }

    /// The folder of the page as `dist` builds it. All parts share one build of the same files.
    fn published_page(&self) -> Result<&PathBuf> {
        once(&self.published_page, || {
            if let Some(folder) = &self.given_page {
                return Ok(folder.clone());
            }
            let (folder, record) = (page::scratch(), Record::of("published-page"));
            if !folder.exists() || !record.has(&passed::tree_with(&folder)?) {
                let tree = passed::tree()?;
                publish::page(&folder)?;
                if tree == passed::tree()? {
                    record.write(&passed::tree_with(&folder)?)?;
                }
            }
            Ok(folder)
        })
    }

    fn shard(&self) -> Shard {
        self.part.get().map_or(Shard::WHOLE, |part| part.shard)
    }

    /// A native program, in the environment of this run's sweep.
    fn command(&self, name: &str) -> Result<Command> {
        let programs = match name {
            JOURNEYS | WASM_RUNNER => once(&self.drivers, programs::build_drivers)?,
            _ => self.programs()?,
        };
        let program = programs.iter().find(|program| program.name == name);
        let mut command = program.with_context(|| format!("{name} was not built"))?.command();
        command.envs(self.sweep.variables());
        Ok(command)
    }

    /// Notes the command that repeats a failure of a stage: one for each of a few failed tests, or
    /// one for all.
    fn repeat(&self, stage: &str, tier: Tier, tests: &[String]) {
        let command = match (tier, self.sweep.seed) {
            (Tier::All, _) => format!("cargo xtask test {stage} --all"),
            (_, 0) => format!("cargo xtask test {stage}"),
            (_, seed) => format!("cargo xtask test {stage} --seed {seed}"),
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

    fn stages(&self, stages: &[&Stage]) -> Vec<Row> {
        let is_chosen = |name: &str| stages.iter().any(|stage| stage.name == name);
        if is_chosen("lint") && is_chosen("browser") {
            self.linting.set(Job::start(clippy(), target_dir().join("lint.log")).ok());
        }
        stages
            .iter()
            .map(|stage| self.stage(stage.name, stage.about, || (stage.work)(self)))
            .collect()
    }

    /// Runs a part of `--all`, and gives its row of the summary.
    fn part(&self, part: &'static Part, is_resumed: bool) -> Result<Row> {
        let (record, tree) = (Record::of(part.name), passed::tree()?);
        if is_resumed && record.has(&tree) {
            let result = Ok(Done("skipped: it passed on these files".to_owned()));
            return Ok(Row { name: part.name, result, took: Duration::ZERO });
        }
        say(&format!("=== part {}: {}", part.name, part.about));
        record.clear()?;
        self.part.set(Some(part));
        let rows = self.stages(&chosen(part.stages, Tier::All));
        let took = rows.iter().map(|row| row.took).sum();
        let results = rows.into_iter().map(|row| Ok(row.result.context(row.name)?.0));
        let result = results.collect::<Result<Vec<String>>>().map(|mut notes| {
            notes.retain(|note| !note.is_empty());
            Done(notes.join(", "))
        });
        // After an edit during the run, it is unknown which files were tested.
        if result.is_ok() && self.given_page.is_none() && tree == passed::tree()? {
            record.write(&tree)?;
        }
        Ok(Row { name: part.name, result, took })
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
            println!("{name:<12} {word:<6} {:>7.1} s  {note:.100}", took.as_secs_f64());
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

/// How a stage or a part went.
struct Row {
    name: &'static str,
    result: Result<Done>,
    took: Duration,
}

/// `cargo xtask test`
pub(crate) fn command(flags: flags::Test) -> Result<()> {
    let flags::Test { stage: names, skip, all, part, resume, page, seed, since, program, only } =
        flags;
    hold_choice(&names, program.is_some(), only.is_some())?;
    hold_choice(&skip, false, false)?;
    let has_stages = !names.is_empty() || !skip.is_empty();
    let is_in_parts = !part.is_empty() || (all && !has_stages);
    ensure!(!(is_in_parts && has_stages), "--part does not go with stages");
    ensure!(!resume || is_in_parts, "--resume needs --part, or --all without stages");
    let tier = if all || is_in_parts { Tier::All } else { Tier::Test };
    let sweep = Sweep { tier, seed: seed.unwrap_or(0) };
    let given_page = page.map(std::path::absolute).transpose()?;
    let run = Run { sweep, program, only, since, given_page, ..Run::default() };
    let rows = if is_in_parts {
        run_parts(&run, &part, resume)?
    } else {
        let mut stages = chosen(&Vec::from_iter(names.iter().map(String::as_str)), tier);
        stages.retain(|stage| skip.iter().all(|name| name != stage.name));
        run.stages(&stages)
    };
    run.end(&rows);
    Ok(())
}

/// Runs the named parts, or else all.
fn run_parts(run: &Run, names: &[String], is_resumed: bool) -> Result<Vec<Row>> {
    let mut parts = names.iter().map(|name| Part::named(name)).collect::<Result<Vec<_>>>()?;
    let mut rows = Vec::new();
    if parts.is_empty() {
        parts.extend(PARTS);
        rows = run.stages(&chosen(&["tools"], Tier::All));
    }
    for part in parts {
        rows.push(run.part(part, is_resumed)?);
    }
    Ok(rows)
}

/// The named stages, or else those of a tier.
fn chosen(names: &[&str], tier: Tier) -> Vec<&'static Stage> {
    let stages = STAGES.iter().filter(|stage| match names {
        [] => stage.from.is_some_and(|first| first <= tier),
        names => names.contains(&stage.name),
    });
    stages.collect()
}

/// Refuses a stage that does not exist, and an option that one of the stages would ignore.
fn hold_choice(names: &[String], has_program: bool, has_only: bool) -> Result<()> {
    if let Some(name) = names.iter().find(|name| STAGES.iter().all(|stage| stage.name != *name)) {
        bail!("no stage `{name}`; there are: {}", STAGES.map(|stage| stage.name).join(" "));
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
    let mut transcripts = Run::default().command("harness/transcripts")?;
    tested(transcripts.args(only).env("ENXAME_BLESS", "1")).map(drop)
}

/// Names a missing program at once, and not when its stage has come.
fn tools(run: &Run) -> Result<Done> {
    setup::node()?;
    setup::browser()?;
    if run.sweep.tier == Tier::All {
        setup::firefox()?;
        setup::webkit()?;
        setup::python()?;
    }
    Ok(Done::default())
}

fn tidy_up(_: &Run) -> Result<Done> {
    tidy::hold()?;
    Ok(Done::default())
}

fn format(_: &Run) -> Result<Done> {
    quiet(cargo().args(["fmt", "--all", "--check", "--", "--files-with-diff"]))
}

fn lint(run: &Run) -> Result<Done> {
    let Some(linting) = run.linting.take() else { return quiet(&mut clippy()) };
    linting.finish()?;
    Ok(Done::default())
}

fn clippy() -> Command {
    let mut clippy = cargo();
    clippy.args(["clippy", "--workspace", "--all-targets"]).args(FEATURES);
    // Cargo locks its build folder, so the other stages would wait for a shared one.
    clippy.env("CARGO_TARGET_DIR", target_dir().join("lint"));
    clippy.args(["--", "-D", "warnings"]);
    clippy
}

fn lint_wasm(_: &Run) -> Result<Done> {
    setup::wasm_target()?;
    let mut clippy = cargo();
    clippy.args(["clippy", "--target", WASM]).args(page::PACKAGES.map(|it| format!("-p{it}")));
    quiet(clippy.args(["--", "-D", "warnings"]))
}

fn build_page(run: &Run) -> Result<Done> {
    page::hold_marks(run.published_page()?)?;
    Ok(Done::default())
}

fn weigh(run: &Run) -> Result<Done> {
    quiet(publish::command().args(["size", "--from"]).arg(run.published_page()?))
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
