//! Packages of the npm registry that the page's build or tests need, each pinned, in the cache.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use crate::common::{run, say, tool_dir};

/// The `node_modules` folder that holds a package; installs it if it is not there.
pub(super) fn ensure(package: &str, version: &str, reason: &str) -> Result<PathBuf> {
    let home = tool_dir(package, version)?;
    let modules = home.join("node_modules");
    let marker = home.join("complete");
    if marker.is_file() {
        return Ok(modules);
    }
    let npm = super::NPM.find()?;
    say(&format!("installing {package} {version} once: {reason}; seconds"));
    fs::create_dir_all(&home)?;
    let mut install = Command::new(npm);
    install.args(["install", "--no-audit", "--no-fund", "--loglevel=error", "--prefix"]);
    run(install.arg(&home).arg(format!("{package}@{version}")))?;
    fs::write(marker, "")?;
    Ok(modules)
}
