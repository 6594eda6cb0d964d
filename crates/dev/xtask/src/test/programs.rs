//! The native test programs. One build makes them all, because cargo chooses the libraries'
//! features by the packages that it is given, and another choice would compile them again.

use std::cmp::Reverse;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Instant;

use anyhow::{Context, Result, bail, ensure};
use serde::Deserialize;
use test_support::sweep::budget;

use super::stage::{Count, Done, counted};
use super::{FEATURES, Run};
use crate::common::{cargo, root, say};

/// The program that needs a page and a browser, and so has a stage of its own.
pub(super) const JOURNEYS: &str = "e2e/journeys";

/// The program that starts tests in wasm.
pub(super) const WASM_RUNNER: &str = "enxame-wasm-runner";

/// A program that was built.
pub(super) struct Program {
    /// A test is called `harness/transcripts` after its folder and its file, or `harness` if it is
    /// the package's library. Another program has its own name.
    pub(super) name: String,
    pub(super) is_test: bool,
    /// The package's folder.
    pub(super) folder: PathBuf,
    pub(super) file: PathBuf,
}

/// A line of cargo's `--message-format=json` that tells of a program.
#[derive(Deserialize)]
struct Artifact {
    manifest_path: PathBuf,
    target: Target,
    profile: Profile,
    executable: PathBuf,
}

#[derive(Deserialize)]
struct Target {
    name: String,
    kind: Vec<String>,
}

#[derive(Deserialize)]
struct Profile {
    test: bool,
}

/// The programs of `cargo test`.
pub(super) fn build() -> Result<Vec<Program>> {
    built_by(cargo().args(["test", "--no-run"]))
}

/// The two programs that drive a browser. They know no simulation, and `cargo test` needs neither.
pub(super) fn build_drivers() -> Result<Vec<Program>> {
    let mut build = cargo();
    // In this profile, they reuse the libraries of `cargo test`.
    build.args(["build", "--profile=test"]);
    build.args(["--package", "enxame-e2e", "--test", "journeys"]).args(FEATURES);
    built_by(build.args(["--package", WASM_RUNNER, "--bin", WASM_RUNNER]))
}

/// Builds what has changed, and gives all programs in the order of their names.
fn built_by(build: &mut Command) -> Result<Vec<Program>> {
    build.arg("--message-format=json-render-diagnostics");
    let built = build.stderr(Stdio::inherit()).output().context("cannot start cargo")?;
    ensure!(built.status.success(), "the tests do not compile");
    let lines = built.stdout.split(|byte| *byte == b'\n');
    let mut programs: Vec<Program> =
        lines.filter_map(|line| serde_json::from_slice(line).ok()).map(Program::of).collect();
    programs.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(programs)
}

impl Program {
    fn of(Artifact { manifest_path, target, profile, executable }: Artifact) -> Self {
        let folder = manifest_path.parent().unwrap_or(&manifest_path).to_owned();
        let package = folder.file_name().unwrap_or_default().to_string_lossy();
        let name = match (profile.test, target.kind == ["lib"]) {
            (false, _) => target.name,
            (true, true) => package.into_owned(),
            (true, false) => format!("{package}/{}", target.name),
        };
        Self { name, is_test: profile.test, folder, file: executable }
    }

    /// A test starts in its package's folder, as under cargo, and another program at the top.
    pub(super) fn command(&self) -> Command {
        let mut command = Command::new(&self.file);
        command.current_dir(if self.is_test { self.folder.clone() } else { root() });
        command.env("CARGO_MANIFEST_DIR", &self.folder);
        command
    }
}

/// The stage `native`.
pub(super) fn all(run: &Run) -> Result<Done> {
    let asked = run.program.as_deref();
    let is_in_part = |name: &str| run.part.get().is_none_or(|part| part.has_program(name));
    test(run, &|program| asked.is_none_or(|name| name == program.name) && is_in_part(&program.name))
}

/// Runs the wanted test programs one after the other, and prints what the longest have cost.
pub(super) fn test(run: &Run, wanted: &dyn Fn(&Program) -> bool) -> Result<Done> {
    let tests = run.programs()?.iter().filter(|program| program.is_test);
    let (mut passed, mut failed, mut times) = (0, Vec::new(), Vec::new());
    for program in tests.filter(|program| wanted(program)) {
        say(&format!("-- {}", program.name));
        let begun = Instant::now();
        let count = play(run, &program.name)?;
        times.push((begun.elapsed(), program));
        passed += count.passed;
        if !count.is_success {
            failed.push(program.name.as_str());
        }
    }
    times.sort_by_key(|(took, _)| Reverse(*took));
    say("the longest programs, with their thousands of events and their budgets in `cargo test`:");
    for (took, Program { name, file, .. }) in times.iter().take(20) {
        say(&format!(
            "{name:<26} {took:>6.0?} {:>8} {:>8}",
            budget::spent(file),
            budget::allowed(name)
        ));
    }
    if !failed.is_empty() {
        bail!("in {}", failed.join(", "));
    }
    Done::tested(passed)
}

fn play(run: &Run, name: &str) -> Result<Count> {
    let mut command = run.command(name)?;
    let count = counted(command.envs([run.shard().variable()]).arg("--quiet").args(&run.only))?;
    if !count.is_success {
        run.repeat(&format!("native --program {name}"), run.sweep.tier, &count.failed);
    }
    Ok(count)
}
