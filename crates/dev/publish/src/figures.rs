//! What only a person can judge: `figures` prints the page's times in a browser beside the budgets,
//! `film` makes the READMEs' moving pictures, and `walk` plays all lessons. Nothing fails for being
//! slow.

use std::env::consts::EXE_EXTENSION;
use std::fs;
use std::process::Command;

use anyhow::Result;
use xtask::common::{cargo, run, say, target_dir};
use xtask::{flags, folder, page, setup};

use crate::{dist, size};

/// `cargo xtask figures`
pub(crate) fn figures() -> Result<()> {
    let mut figures = driving("figures")?;
    let weight = size::hold(&page::scratch())?;
    say(&weight);
    let packed = page::scratch().with_file_name("packed");
    if packed.exists() {
        fs::remove_dir_all(&packed)?;
    }
    folder::copy(&page::scratch(), &packed, &|_| true)?;
    server::pack(&packed)?;
    run(cargo().args(["build", "--profile=speed", "--package=enxame-runner", "--bin=enxame"]))?;
    let program = target_dir().join("speed/enxame").with_extension(EXE_EXTENSION);
    run(figures.env("ENXAME_PACKED", packed).env("ENXAME_PROGRAM", program))
}

/// `cargo xtask film`
pub(crate) fn film() -> Result<()> {
    run(&mut driving("film")?)
}

/// `cargo xtask walk`
pub(crate) fn walk(flags: &flags::Walk) -> Result<()> {
    let mut walk = driving("walk")?;
    walk.arg("--").args(flags.quick.then_some("--quick"));
    run(walk.args(flags.lang.iter().flat_map(|tag| ["--lang", tag])).args(&flags.lesson))
}

/// Builds the page, and gives a program that drives it.
fn driving(program: &str) -> Result<Command> {
    let browser = setup::browser()?;
    let page = dist::build_scratch()?;
    let mut command = cargo();
    command.args(["run", "--package", "enxame-e2e", "--features", "journeys", "--bin", program]);
    command.env("ENXAME_PAGE", page).env_remove("FIREFOX");
    command.env("CHROMEDRIVER", browser.driver).env("CHROMIUM", browser.chromium);
    Ok(command)
}
