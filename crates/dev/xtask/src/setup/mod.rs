//! `setup`: the tools of the page and of its tests, each pinned, in the user's cache.
//!
//! A tool that is there in the right version is used as it is, so a second run touches neither
//! the network nor the disk. Each step says in one line what it does and how long it may take.
//!
//! **Invariant:** nothing is written into the checkout.

mod browser;
mod mkdocs;
mod npm;
mod sysroot;
mod wasm_opt;
mod wasm_target;

use std::path::PathBuf;

use anyhow::{Result, bail};

pub use browser::{Browser, ensure as browser, webkit};
pub use mkdocs::ensure as python;
pub use sysroot::SMALL;
pub use wasm_target::ensure as wasm_target;

use crate::common::say;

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
    let modules = npm::ensure("typescript", "5.9.3", "it checks the types of the page's scripts")?;
    Ok(modules.join("typescript/lib/tsc.js"))
}

/// The script that judges a page's accessibility.
pub fn axe() -> Result<PathBuf> {
    let modules = npm::ensure("axe-core", "4.14.1", "it judges the page's accessibility")?;
    Ok(modules.join("axe-core/axe.min.js"))
}

/// The script of a SCORM 1.2 runtime that is none of ours.
pub fn scorm() -> Result<PathBuf> {
    let modules = npm::ensure("scorm-again", "3.4.3", "it plays a learning platform")?;
    Ok(modules.join("scorm-again/dist/scorm12.min.js"))
}

/// Installs everything that `test` needs. A missing tool does not keep the others from coming.
pub fn all() -> Result<()> {
    let for_journeys =
        [browser().map(drop), axe().map(drop), scorm().map(drop), python().map(drop)];
    [wasm_target::ensure(), page().map(drop)].into_iter().chain(for_journeys).collect()
}

/// `cargo xtask setup [PART…]`: all of it, or only the parts named.
pub fn command(parts: &[String]) -> Result<()> {
    if parts.is_empty() {
        all()?;
        say("all tools are in place");
        return Ok(());
    }
    for part in parts {
        match part.as_str() {
            "wasm" => wasm_target::ensure()?,
            "small-std" => drop(wasm_target::small()),
            "wasm-opt" => drop(wasm_opt::ensure()?),
            "browser" => drop(browser()?),
            other => bail!("`{other}` is none of: wasm small-std wasm-opt browser"),
        }
    }
    Ok(())
}
