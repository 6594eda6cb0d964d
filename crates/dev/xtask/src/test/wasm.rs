//! The tests that run inside wasm: under node, and the same ones in a headless Chromium.
//!
//! They stand in the packages that name `wasm-bindgen-test` among their dependencies. A test for
//! both carries no `wasm_bindgen_test_configure!`.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Result, bail, ensure};
use serde_json::json;

use super::Run;
use super::stage::{Done, tested};
use crate::common::{WASM, cargo, output, target_dir};
use crate::setup::{self, Browser};
use crate::workspace::Workspace;
use xtask::chromium;

/// Under node.
pub(super) fn node(run: &Run) -> Result<Done> {
    if crate::common::find("node").is_none() {
        bail!("node is not installed");
    }
    tested(&mut command(run)?)
}

/// In Chromium.
pub(super) fn browser(run: &Run) -> Result<Done> {
    let browser = &setup::browser()?;
    let mut command = command(run)?;
    command
        .env("WASM_BINDGEN_USE_BROWSER", "1")
        .env("WASM_BINDGEN_TEST_TIMEOUT", "900")
        .env("CHROMEDRIVER", &browser.driver)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities(browser)?);
    tested(&mut command)
}

fn command(run: &Run) -> Result<Command> {
    setup::wasm_target()?;
    let runner = json!([run.command("enxame-wasm-runner")?.get_program().to_string_lossy()]);
    let mut command = cargo();
    command.args(["test", "--target", WASM, "--tests", "--no-fail-fast"]);
    command.args(["--config", &format!("target.{WASM}.runner={runner}")]);
    let mut packages = Workspace::ask()?.packages;
    packages.retain(|it| it.dependencies.iter().any(|used| used.name == "wasm-bindgen-test"));
    ensure!(!packages.is_empty(), "no package has tests for wasm: none names wasm-bindgen-test");
    command.args(packages.iter().flat_map(|package| ["--package", &package.name]));
    // One history runs here and there; what it led to here is compared over there.
    command.env("ENXAME_DIGESTS", output(&mut run.command("enxame-same")?)?);
    Ok(command)
}

/// The file that tells the test runner how to start Chromium.
fn capabilities(browser: &Browser) -> Result<PathBuf> {
    let folder = target_dir().join("browser");
    fs::create_dir_all(&folder)?;
    let profile = folder.join("profile");
    // A profile left by an earlier run could change what is tested.
    let _ = fs::remove_dir_all(&profile);
    let mut args: Vec<String> = chromium::ARGS.map(str::to_owned).to_vec();
    args.push(format!("--user-data-dir={}", profile.display()));
    let file = folder.join("webdriver.json");
    let options = json!({ "binary": browser.chromium, "args": args });
    fs::write(&file, json!({ "goog:chromeOptions": options }).to_string())?;
    Ok(file)
}
