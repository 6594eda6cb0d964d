//! Starts the program `enxame-publish`, which has the commands that need the published page. It is
//! compiled when one of them is first asked for.

use std::env;
use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::common::{cargo, root, run};

/// The program, to which a command and its flags are still to be added.
pub(crate) fn command() -> Command {
    let mut command = cargo();
    command.args(["run", "--package", "enxame-publish", "--manifest-path"]);
    command.arg(root().join("Cargo.toml")).arg("--");
    command
}

/// Runs the command that this process was asked for, in the folder where it was typed.
pub(crate) fn pass_on() -> Result<()> {
    run(command().args(env::args_os().skip(1)).current_dir(env::current_dir()?))
}

/// Builds the published page into a folder.
pub(crate) fn page(out: &Path) -> Result<()> {
    run(command().args(["dist", "--out"]).arg(out))
}

/// Puts the one-file edition of a built page beside that page.
pub(crate) fn one_file(page: &Path) -> Result<()> {
    run(command().args(["dist", "--single-file", "--from"]).arg(page).arg("--out").arg(page))
}
