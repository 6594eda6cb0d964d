//! What only a person can judge: `figures` prints what the page costs, measured in a browser beside
//! the budgets, and the same of a page that does nothing, as the floor; `film` makes the READMEs'
//! moving pictures; `walk` plays all lessons. Nothing fails for being slow: that is no mistake of
//! the page.

use std::fs;
use std::process::Command;

use anyhow::Result;
use xtask::common::{cargo, run, say};
use xtask::{flags, folder, page, setup};

use crate::{dist, size};

/// `cargo xtask figures`
pub(crate) fn figures() -> Result<()> {
    let mut figures = driving("figures")?;
    let weight = size::hold(&page::scratch())?;
    let floor = page::scratch().with_file_name("floor");
    dist::build_floor(&floor)?;
    say(&weight);
    let packed = page::scratch().with_file_name("packed");
    if packed.exists() {
        fs::remove_dir_all(&packed)?;
    }
    folder::copy(&page::scratch(), &packed, &|_| true)?;
    server::pack(&packed)?;
    run(figures.env("ENXAME_FLOOR", floor).env("ENXAME_PACKED", packed))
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
