//! `cargo xtask measure`: builds the published page, and lets a browser measure what is in sight.
//!
//! It measures the map at each lesson's start and each step's end, on two large screens and two
//! phones. It lists texts under 11 px, whatever overlaps or is out of sight, borders and machines
//! that have moved, and a terminal of fewer than eleven rows. In each step it also looks for the
//! needs of `tests/page/e2e/src/measure/sight.rs`. Then it plays the lesson again at 1366×650 and
//! at 360×640, and after each command hit-tests the row and the columns that the step is about, and
//! the next thing to do. `test --all` plays a sample.
//!
//! Before the lessons it opens every menu and dialog at those two sizes, and hit-tests each
//! control.

use std::path::{self, PathBuf};

use anyhow::Result;

use crate::common::{cargo, run};
use crate::flags::Measure;
use crate::{page, publish, setup};

pub(crate) fn command(flags: Measure) -> Result<()> {
    let browser = setup::browser()?;
    let folder = path::absolute(flags.from.map_or_else(|| build(flags.menus), Ok)?)?;
    let mut measure = cargo();
    measure.args(["run", "--package", "enxame-e2e", "--features", "journeys", "--bin", "measure"]);
    measure.env("ENXAME_PAGE", folder).env_remove("FIREFOX");
    measure.env("CHROMEDRIVER", browser.driver).env("CHROMIUM", browser.chromium);
    if flags.menus {
        return run(measure.args(["--", "--menus"]));
    }
    let numbers = [flags.every.or(Some(1)), flags.skip, flags.pictures, flags.seed];
    let numbers = numbers.map(|number| number.unwrap_or(0).to_string());
    run(measure.arg("--").args(numbers).args(flags.lesson))
}

/// Menus look the same in the development build, which is ready much sooner.
fn build(only_menus: bool) -> Result<PathBuf> {
    if only_menus {
        let folder = page::scratch().with_file_name("page-test");
        page::Local::Test.build(&folder)?;
        return Ok(folder);
    }
    publish::page(&page::scratch())?;
    Ok(page::scratch())
}
