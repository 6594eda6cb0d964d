//! What only a person can judge: `figures` prints what the page costs, measured in a browser beside
//! the budgets, and the same of a page that does nothing, as the floor; `film` makes the README's
//! moving picture; `walk` plays all lessons. Nothing fails for being slow: that is no mistake of
//! the page.

use std::fs;
use std::process::Command;

use anyhow::{Result, bail};

use xtask::{folder, server};

use crate::common::{cargo, run, say};
use crate::setup::{self, TestTools};
use crate::{page, size};

/// `cargo xtask figures`, `film` and `walk`
pub(crate) fn command(name: &str, args: &[String]) -> Result<()> {
    if !args.is_empty() && name != "walk" {
        bail!("usage: cargo xtask {name}");
    }
    let tools = setup::tests()?;
    page::build(&tools.page, &page::scratch())?;
    if name != "figures" {
        return run(driving(&tools, name)?.arg("--").args(args));
    }
    let weight = size::hold(&page::scratch())?;
    let floor = page::scratch().with_file_name("floor");
    page::build_floor(&tools.page, &floor)?;
    say(&weight);
    let packed = page::scratch().with_file_name("packed");
    if packed.exists() {
        fs::remove_dir_all(&packed)?;
    }
    folder::copy(&page::scratch(), &packed, &|_| true)?;
    server::pack(&packed)?;
    run(driving(&tools, name)?.env("ENXAME_FLOOR", floor).env("ENXAME_PACKED", packed))
}

/// A program that drives the built page.
pub(crate) fn driving(tools: &TestTools, program: &str) -> Result<Command> {
    let browser = tools.browser.get()?;
    let mut command = cargo();
    command.args(["run", "--package", "enxame-e2e", "--features", "journeys", "--bin", program]);
    command.env("ENXAME_PAGE", page::scratch()).env_remove("FIREFOX");
    command.env("CHROMEDRIVER", &browser.driver).env("CHROMIUM", &browser.chromium);
    Ok(command)
}
