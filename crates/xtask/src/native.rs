//! Chores the native program does: `bless` and the proofs of the lessons.

use std::process::Command;

use anyhow::Result;

use crate::common::{cargo, run};

/// The native program, built for speed, with `args`.
pub(crate) fn enxame(args: &[&str]) -> Command {
    let mut command = cargo();
    command.args(["run", "--release", "--package", "enxame-runner", "--bin", "enxame", "--"]);
    command.args(args);
    command
}

/// `cargo xtask bless`: the transcripts get the output the simulator prints now.
///
/// The difference is then read like any other change: `git diff tests/docker/transcripts`.
pub(crate) fn bless(args: &[String]) -> Result<()> {
    let mut test = cargo();
    test.args(["test", "--package", "enxame-rig", "--test", "transcripts", "--"]);
    run(test.args(args).env("ENXAME_BLESS", "1"))
}
