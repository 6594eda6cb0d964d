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

use anyhow::{Result, anyhow, bail};

pub(crate) use browser::Browser;
pub(crate) use sysroot::SMALL;

use crate::common::say;

/// The rules of accessibility that a program can check; its source file.
const AXE: (&str, &str, &str) = ("axe-core", "4.14.1", "axe-core/axe.min.js");

/// What building the page needs.
pub(crate) struct PageTools {
    /// Makes the program smaller; the page works without.
    pub(crate) wasm_opt: Option<PathBuf>,
    /// A standard library for size, if it could be built.
    pub(crate) small_std: Option<PathBuf>,
}

/// What the tests need beyond that. A stage that needs none of what is missing runs all the same.
pub(crate) struct TestTools {
    /// For the page.
    pub(crate) page: PageTools,
    /// The browsers and Chromium's driver.
    pub(crate) browser: Tool<Browser>,
    /// The script that judges a page's accessibility.
    pub(crate) axe: Tool<PathBuf>,
    /// The Python that builds a course's site.
    pub(crate) python: Tool<PathBuf>,
}

/// A tool, or why it is missing.
pub(crate) struct Tool<T>(Result<T>);

impl<T> Tool<T> {
    /// The tool.
    pub(crate) fn get(&self) -> Result<&T> {
        self.0.as_ref().map_err(|error| anyhow!("{error:#}"))
    }

    fn unwanted() -> Self {
        Self(Err(anyhow!("`--fast` installs nothing for the tests in a browser")))
    }
}

impl TestTools {
    /// Fails if something that only the tests in a browser need is missing.
    pub(crate) fn are_whole(&self) -> Result<()> {
        self.browser.get().and(self.axe.get()).and(self.python.get()).map(drop)
    }
}

/// Everything `serve` and `dist` need.
pub(crate) fn page() -> Result<PageTools> {
    let small_std = wasm_target::small();
    if small_std.is_none() {
        wasm_target::ensure()?;
    }
    let wasm_opt = wasm_opt::ensure()
        .inspect_err(|error| say(&format!("no wasm-opt ({error:#}): the page will be larger")))
        .ok();
    Ok(PageTools { wasm_opt, small_std })
}

/// What a page for debugging needs.
pub(crate) fn quick_page() -> Result<PageTools> {
    wasm_target::ensure()?;
    Ok(PageTools { wasm_opt: None, small_std: None })
}

/// The script of TypeScript's checker, for node.
pub(crate) fn type_checker() -> Result<PathBuf> {
    let modules = npm::ensure("typescript", "5.9.3", "it checks the types of the page's scripts")?;
    Ok(modules.join("typescript/lib/tsc.js"))
}

/// Everything `test` needs.
pub(crate) fn tests() -> Result<TestTools> {
    let TestTools { page, .. } = tests_without_browser()?;
    let (package, version, file) = AXE;
    let modules = npm::ensure(package, version, "it judges the page's accessibility");
    let axe = Tool(modules.map(|modules| modules.join(file)));
    Ok(TestTools { page, browser: Tool(browser::ensure()), axe, python: Tool(mkdocs::ensure()) })
}

/// Everything `test --fast` needs.
pub(crate) fn tests_without_browser() -> Result<TestTools> {
    wasm_target::ensure()?;
    let page = page()?;
    Ok(TestTools {
        page,
        browser: Tool::unwanted(),
        axe: Tool::unwanted(),
        python: Tool::unwanted(),
    })
}

/// `cargo xtask setup [PART…]`: all of it, or only the parts named.
pub(crate) fn command(parts: &[String]) -> Result<()> {
    if parts.is_empty() {
        tests()?.are_whole()?;
        say("all tools are in place");
        return Ok(());
    }
    for part in parts {
        match part.as_str() {
            "wasm" => wasm_target::ensure()?,
            "small-std" => drop(wasm_target::small()),
            "wasm-opt" => drop(wasm_opt::ensure()?),
            "browser" => drop(browser::ensure()?),
            other => bail!("`{other}` is none of: wasm small-std wasm-opt browser"),
        }
    }
    Ok(())
}
