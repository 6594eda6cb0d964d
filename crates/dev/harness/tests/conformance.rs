//! The suites of `tests/docker/conformance`: each case holds, or the lab says that it cannot.
//! A run of all cases ends with the counts of each suite.

#![allow(clippy::print_stdout, reason = "the counts are what people run this program for")]

mod common;
mod stand_ins;

use anyhow::{Context, Result, ensure};
use harness::conformance::Case;
use libtest_mimic::{Arguments, Failed, Trial};
use std::{fmt, fs};

/// The folders of the suites, and how many cases of each `cargo test` plays.
const SUITES: [(&str, usize); 4] =
    [("swarm", usize::MAX), ("engine", 4), ("manual", 3), ("reports", usize::MAX)];

#[derive(Default)]
struct Counts {
    hold: usize,
    noted: usize,
    out_of_scope: usize,
}

impl fmt::Display for Counts {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let Self { hold, noted, out_of_scope } = self;
        write!(out, "{hold} pass, {noted} report an unsupported feature, ")?;
        write!(out, "and {out_of_scope} are out of scope")
    }
}

impl Counts {
    fn stand_in_the_readmes(&self) -> Result<()> {
        let Self { hold, noted, out_of_scope } = self;
        let sentences = [
            ("README.md", self.to_string()),
            (
                "docs/pt/README.md",
                format!("{hold} passam, {noted} recebem um aviso e {out_of_scope} "),
            ),
            (
                "docs/es/README.md",
                format!("{hold} pasan, {noted} reciben un aviso y {out_of_scope} "),
            ),
        ];
        for (file, sentence) in sentences {
            let readme = fs::read_to_string(common::input("..").join(file))?;
            ensure!(readme.contains(&sentence), "{file} must say: {sentence}");
        }
        Ok(())
    }
}

fn check(case: &Case, shows_session: bool) -> Result<(), Failed> {
    let outcome = case.play(test_support::sweep::Sweep::asked().seed as u64 + 1)?;
    if !outcome.faults.is_empty() {
        return Err(format!("{}\n\n{}", outcome.faults.join("\n"), outcome.session).into());
    }
    if shows_session {
        println!("\n{}", outcome.session);
    }
    Ok(())
}

/// A suite's trials, and its counts if they all pass.
fn read_suite(suite: &str, shows_sessions: bool) -> Result<(Vec<Trial>, Counts)> {
    let folder = common::input("docker/conformance").join(suite);
    let (mut trials, mut counts) = (Vec::new(), Counts::default());
    for path in common::files(&folder, "txt") {
        let name = format!("{suite}/{}", path.strip_prefix(&folder)?.display());
        let case = Case::parse(&fs::read_to_string(&path)?).with_context(|| name.clone())?;
        if case.is_noted() {
            counts.noted += 1;
        } else {
            counts.hold += 1;
        }
        trials.push(Trial::test(name, move || check(&case, shows_sessions)));
    }
    let table = folder.join("out-of-scope.tsv");
    if table.exists() {
        counts.out_of_scope = fs::read_to_string(table)?.lines().skip(1).count();
    }
    Ok((trials, counts))
}

fn main() -> Result<()> {
    let arguments = Arguments::from_args();
    let (mut chosen, mut summary, mut total) = (Vec::new(), Vec::new(), 0);
    for (suite, sample) in SUITES {
        let (trials, counts) = read_suite(suite, arguments.nocapture)?;
        if suite == "swarm" {
            counts.stand_in_the_readmes()?;
        }
        total += trials.len();
        summary.push(format!("{suite}: {counts}"));
        chosen.extend(test_support::sweep::named(sample, trials, Trial::name));
    }
    let generated = stand_ins::trials();
    total += generated.len();
    chosen.extend(generated);
    let conclusion = libtest_mimic::run(&arguments, chosen);
    if conclusion.num_passed == total as u64 {
        println!("{}", summary.join("\n"));
    }
    conclusion.exit()
}
