//! The page for a browser on this machine, where the wait for the build counts and no byte does.

use std::fs;
use std::path::Path;

use anyhow::Result;

use super::{Mark, Names, ONE_FILE, PACKAGES, Program, Recipe, bundle, copy_for_lessons};
use crate::common::{WASM, cargo, root, run};
use crate::{offline, setup};

/// The purpose of a local page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Local {
    /// Somebody wants to use the lab, so the first build counts.
    Use,
    /// Tests open the page after each edit, so the later builds count.
    Test,
    /// Like `Test`, and the browser's tools show the functions' names.
    Debug,
}

impl Local {
    /// Builds the page into `out`.
    pub fn build(self, out: &Path) -> Result<()> {
        setup::wasm_target()?;
        // One call compiles the two programs side by side.
        let mut compile = cargo();
        compile.args(["build", "--target", WASM]).args(PACKAGES.map(|name| format!("-p{name}")));
        if self == Self::Use {
            compile.env("CARGO_INCREMENTAL", "0");
        }
        run(&mut compile)?;
        bundle(&self, &root().join("index.html"), out)?;
        copy_for_lessons(out)?;
        let outdated = out.join(ONE_FILE);
        if outdated.exists() {
            fs::remove_file(outdated)?;
        }
        offline::forget(out)
    }
}

impl Recipe for Local {
    fn program(&self, _: &Path, mark: &Mark<'_>) -> Result<Program> {
        let names = if *self == Self::Debug { Names::ForDebugging } else { Names::Dropped };
        Program::bind(mark, "debug", names)
    }
}
