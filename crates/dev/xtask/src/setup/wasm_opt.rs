//! `wasm-opt` of binaryen, which makes the program that a phone downloads a little smaller.
//!
//! Distributions ship one that is too old to read what today's compiler writes, so a found one
//! is used only from the pinned release on. The npm package runs under node.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use super::npm;
use crate::common::find;

/// The oldest release that is known to read this compiler's output.
const RELEASE: u32 = 132;

/// The program.
pub(super) fn ensure() -> Result<PathBuf> {
    if let Some(program) = on_path() {
        return Ok(program);
    }
    find("node").context("it runs under node, which is not installed")?;
    let modules = npm::ensure("binaryen", &RELEASE.to_string(), "it shrinks the page")?;
    let program =
        modules.join(".bin").join(if cfg!(windows) { "wasm-opt.cmd" } else { "wasm-opt" });
    release(&program).context("it does not start: node may be too old for it")?;
    Ok(program)
}

fn on_path() -> Option<PathBuf> {
    find("wasm-opt").filter(|program| release(program).is_some_and(|found| found >= RELEASE))
}

/// The release of a program that starts.
fn release(program: &Path) -> Option<u32> {
    let out = Command::new(program).arg("--version").output().ok()?;
    String::from_utf8_lossy(&out.stdout).split_whitespace().find_map(|word| word.parse().ok())
}
