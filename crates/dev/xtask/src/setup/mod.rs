//! `setup`: the tools of the page and of its tests, each pinned, in the user's cache.
//!
//! A tool that is there in the right version is used as it is, so a second run touches neither
//! the network nor the disk. Each step says in one line what it does and how long it may take.
//!
//! **Invariant:** nothing is written into the checkout.

mod mkdocs;
mod npm;
mod sysroot;
mod system;
mod wasm_opt;
mod wasm_target;

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Result, bail, ensure};

pub use mkdocs::ensure as python;
pub use sysroot::SMALL;
pub use wasm_target::ensure as wasm_target;

use crate::common::{output, say};
use system::{CHROMEDRIVER, CHROMIUM, FIREFOX, NODE, NPM, OFFICE, PYTHON, WEBKIT, XVFB, install};

const MIN_NODE: u32 = 26;

/// Chromium, and the program that drives it.
pub struct Browser {
    /// Chromium.
    pub chromium: PathBuf,
    /// ChromeDriver of the same release.
    pub driver: PathBuf,
}

/// Finds Chromium and its driver.
pub fn browser() -> Result<Browser> {
    Ok(Browser { chromium: CHROMIUM.find()?, driver: CHROMEDRIVER.find()? })
}

/// Finds Firefox, which needs no driver.
pub fn firefox() -> Result<PathBuf> {
    FIREFOX.find()
}

/// Finds WebKit's driver, whose browser also needs a screen.
pub fn webkit() -> Result<PathBuf> {
    XVFB.find().and(WEBKIT.find())
}

/// Finds node, and rejects an older release than the scripts are tested with.
pub fn node() -> Result<PathBuf> {
    let node = NODE.find()?;
    let version = output(Command::new(&node).args(["--print", "parseInt(process.versions.node)"]))?;
    let major: u32 = version.trim().parse()?;
    ensure!(
        major >= MIN_NODE,
        "Node {major} is too old: install {MIN_NODE} or later from https://nodejs.org"
    );
    Ok(node)
}

/// What building the page needs.
pub struct PageTools {
    /// Makes the program smaller; the page works without.
    pub wasm_opt: Option<PathBuf>,
    /// A standard library for size, if it could be built.
    pub small_std: Option<PathBuf>,
}

/// What the published page needs.
pub fn page() -> Result<PageTools> {
    let small_std = wasm_target::small();
    if small_std.is_none() {
        wasm_target::ensure()?;
    }
    let wasm_opt = wasm_opt::ensure()
        .inspect_err(|error| say(&format!("no wasm-opt ({error:#}): the page will be larger")))
        .ok();
    Ok(PageTools { wasm_opt, small_std })
}

/// The script of TypeScript's checker, for node.
pub fn type_checker() -> Result<PathBuf> {
    let modules = npm::ensure("typescript", "7.1.2", "it checks the types of the page's scripts")?;
    Ok(modules.join("typescript/lib/tsc.js"))
}

/// The script that judges a page's accessibility.
pub fn axe() -> Result<PathBuf> {
    let modules = npm::ensure("axe-core", "4.14.2", "it judges the page's accessibility")?;
    Ok(modules.join("axe-core/axe.min.js"))
}

/// The script of a SCORM 1.2 runtime that is none of ours.
pub fn scorm() -> Result<PathBuf> {
    let modules = npm::ensure("scorm-again", "3.4.3", "it plays a learning platform")?;
    Ok(modules.join("scorm-again/dist/scorm12.min.js"))
}

/// The parts that `setup` installs when none is named.
const ALL: [&str; 7] = ["ci", "browser", "webkit", "mkdocs", "office", "small-std", "wasm-opt"];

/// `cargo xtask setup [PART…]`. A part that fails does not keep the others from coming.
pub fn command(named: &[String]) -> Result<()> {
    let parts = if named.is_empty() { &ALL.map(str::to_owned)[..] } else { named };
    let failures = parts.iter().filter_map(|part| install_part(part).err());
    let failures = Vec::from_iter(failures.map(|error| format!("{error:#}")));
    ensure!(failures.is_empty(), "{}", failures.join("\n"));
    say("the tools are in place");
    Ok(())
}

fn install_part(part: &str) -> Result<()> {
    match part {
        "ci" => {
            wasm_target()?;
            install(&[NODE, NPM, CHROMIUM, CHROMEDRIVER])?;
            type_checker()?;
            axe()?;
            scorm()?;
        }
        "page" => {
            install(&[NODE, NPM])?;
            // A build goes on without wasm-opt, but a page for students should not lack it.
            wasm_opt::ensure()?;
            page()?;
        }
        "wasm" => wasm_target()?,
        "office" => install(&[OFFICE])?,
        "small-std" => drop(wasm_target::small()),
        "wasm-opt" => drop(wasm_opt::ensure()?),
        "browser" => install(&[CHROMIUM, CHROMEDRIVER, FIREFOX])?,
        "webkit" if !cfg!(target_os = "linux") => say("WebKit's journeys need Linux"),
        "webkit" => install(&[WEBKIT, XVFB])?,
        "mkdocs" => {
            install(&[PYTHON])?;
            python()?;
        }
        other => bail!("`{other}` is none of: page wasm {}", ALL.join(" ")),
    }
    Ok(())
}
