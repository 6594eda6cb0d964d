//! The program cargo-semver-checks, in its pinned version.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, bail};

use crate::common::{cargo, find, output, run, say, show, tool_dir};

const NAME: &str = "cargo-semver-checks";

/// A version reads only a few formats of rustdoc, so a new compiler may need a new one.
const VERSION: &str = "0.51.0";

/// The exit status for a broken item. Any other failure means that nothing was compared.
const FOUND_BREAK: i32 = 100;

/// The flags with which the tool itself calls rustdoc.
pub(super) const RUSTDOC_FLAGS: &str = "-Z unstable-options --document-private-items \
    --document-hidden-items --output-format=json --cap-lints=allow";

/// The program on `PATH` if it has the pinned version, or else the one in the cache.
pub(super) fn ensure() -> Result<PathBuf> {
    if let Some(program) = find(NAME).filter(|program| is_pinned(program)) {
        return Ok(program);
    }
    let home = tool_dir(NAME, VERSION)?;
    let program = home.join("bin").join(format!("{NAME}{EXE_SUFFIX}"));
    if is_pinned(&program) {
        return Ok(program);
    }
    say(&format!("installing {NAME} {VERSION} once: it compares public items; some minutes"));
    let mut install = cargo();
    install.args(["install", "--locked", "--force", NAME, "--version", VERSION]);
    // The tool runs seldom, so the wait for its build counts more than its speed.
    install.env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0");
    install.env("CARGO_PROFILE_RELEASE_LTO", "off");
    install.env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16");
    run(install.arg("--root").arg(home))?;
    Ok(program)
}

fn is_pinned(program: &Path) -> bool {
    let printed = output(Command::new(program).arg("--version")).unwrap_or_default();
    printed.split_whitespace().any(|word| word == VERSION)
}

/// Compares two of rustdoc's descriptions of a library, and prints each break.
pub(super) fn finds_break(program: &Path, released: &Path, today: &Path) -> Result<bool> {
    let mut compare = Command::new(program);
    // The tool would otherwise read the version numbers, and let a new major one break anything.
    compare.args(["semver-checks", "--release-type", "minor"]);
    compare.arg("--baseline-rustdoc").arg(released).arg("--current-rustdoc").arg(today);
    let status = compare.status()?;
    match status.code() {
        Some(0) => Ok(false),
        Some(FOUND_BREAK) => Ok(true),
        _ => bail!("`{}` failed ({status})", show(&compare)),
    }
}
