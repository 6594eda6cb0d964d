//! The tests that run inside wasm. A headless Chromium runs those of the page, and the history that
//! must be the same on every platform. node runs that history too.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;
use serde_json::json;

use super::Run;
use super::programs::WASM_RUNNER;
use super::stage::{Done, tested};
use crate::common::{WASM, cargo, output, target_dir};
use crate::page;
use crate::setup::{self, Browser};
use xtask::chromium;

const DIGESTS: &str = "ENXAME_DIGESTS";

/// The test program of the history.
const SAME: [&str; 2] = ["--test", "wasm"];

/// How long the runner and ChromeDriver wait for a test program. Only one that hangs takes so long.
const PATIENCE: Duration = Duration::from_secs(900);

/// How long ChromeDriver may take to start. The default of 5 seconds is short for a busy machine,
/// and with [`PATIENCE`] the runner would keep restarting a broken driver for many minutes.
const DRIVER_STARTS_WITHIN: Duration = Duration::from_secs(30);

/// The stage `node`.
pub(super) fn node(run: &Run) -> Result<Done> {
    setup::node()?;
    tested(command(run)?.args(SAME).env(DIGESTS, digests(run)?))
}

/// The stage `browser`.
pub(super) fn browser(run: &Run) -> Result<Done> {
    let browser = &setup::browser()?;
    let mut command = command(run)?;
    command
        .args(["--bin", "enxame-web"])
        .env("ENXAME_PAGE", run.local_page()?)
        .env("WASM_BINDGEN_USE_BROWSER", "1")
        .env("WASM_BINDGEN_TEST_NO_ORIGIN_ISOLATION", "1")
        .env("WASM_BINDGEN_TEST_TIMEOUT", PATIENCE.as_secs().to_string())
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", DRIVER_STARTS_WITHIN.as_secs().to_string())
        .env("CHROMEDRIVER", &browser.driver)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities(browser)?);
    match &run.only {
        Some(text) => command.arg(text),
        None => command.args(SAME).env(DIGESTS, digests(run)?),
    };
    tested(&mut command)
}

/// What the history leads to natively. The test in wasm gets that when it is compiled.
fn digests(run: &Run) -> Result<String> {
    output(&mut run.command("enxame-digests")?)
}

fn command(run: &Run) -> Result<Command> {
    setup::wasm_target()?;
    let runner = json!([run.command(WASM_RUNNER)?.get_program().to_string_lossy()]);
    let mut command = cargo();
    command.args(["test", "--target", WASM, "--profile=dev", "--no-fail-fast"]);
    command.args(["--config", &format!("target.{WASM}.runner={runner}")]);
    // With the page's packages, the libraries have the features with which they are built already.
    command.args(page::PACKAGES.map(|name| format!("-p{name}"))).arg("-penxame-scenarios");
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
    args.push("--window-size=1366,900".to_owned());
    args.push(format!("--user-data-dir={}", profile.display()));
    let file = folder.join("webdriver.json");
    let options = json!({ "binary": browser.chromium, "args": args });
    // The runner reads the results with a script, which must wait while a test computes. By default
    // ChromeDriver gives that script up after 30 seconds, and the history can take longer.
    let timeouts = json!({ "script": PATIENCE.as_millis(), "pageLoad": PATIENCE.as_millis() });
    fs::write(&file, json!({ "goog:chromeOptions": options, "timeouts": timeouts }).to_string())?;
    Ok(file)
}
