//! Browsers and their drivers, for the tests that only a browser can run.
//!
//! Found ones are used. On Debian and Ubuntu, as root, the system's packages are installed;
//! elsewhere one line says what a person has to install.

use std::env;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};

use crate::common::{find, run, say};

/// A browser and the program that drives it.
pub struct Browser {
    /// Chromium.
    pub chromium: PathBuf,
    /// ChromeDriver of the same release.
    pub driver: PathBuf,
    /// Firefox, which needs no driver.
    pub firefox: PathBuf,
}

/// Finds or installs them.
pub fn ensure() -> Result<Browser> {
    let packages = ["chromium", "chromium-driver", "firefox-esr"];
    if found().is_none() {
        install("two browsers", &packages)?;
    }
    match found() {
        Some(browser) => Ok(browser),
        None => bail!(
            "the tests need Chromium, ChromeDriver and Firefox: install them (Debian: `sudo \
             apt-get install {}`), or name them in CHROMIUM, CHROMEDRIVER and FIREFOX",
            packages.join(" ")
        ),
    }
}

/// Finds or installs WebKit's driver, and the screen that its browser needs.
pub fn webkit() -> Result<PathBuf> {
    let packages = ["webkit2gtk-driver", "xvfb"];
    let found = || find("Xvfb").and_then(|_| find("WebKitWebDriver"));
    if found().is_none() {
        install("WebKit", &packages)?;
    }
    found().with_context(|| {
        format!("these tests need WebKit (Debian: `sudo apt-get install {}`)", packages.join(" "))
    })
}

/// Installs the system's packages, where that is possible.
fn install(what: &str, packages: &[&str]) -> Result<()> {
    if find("apt-get").is_none() || !is_root() {
        return Ok(());
    }
    say(&format!("installing {what} for the tests; about two minutes"));
    let apt = |args: &[&str]| {
        let mut command = Command::new("apt-get");
        command.args(args).env("DEBIAN_FRONTEND", "noninteractive");
        // dpkg would tell of forty packages; what goes wrong comes on stderr.
        run(command.stdout(Stdio::null()))
    };
    let install = [&["install", "-qq", "-y", "--no-install-recommends"], packages].concat();
    apt(&install).or_else(|_| apt(&["update", "-qq"]).and_then(|()| apt(&install)))
}

fn found() -> Option<Browser> {
    let named = |name: &str| env::var_os(name).map(PathBuf::from).filter(|file| file.is_file());
    let first = |names: &[&str]| names.iter().find_map(|name| find(name));
    let driver = named("CHROMEDRIVER").or_else(|| find("chromedriver"))?;
    let names = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    let chromium = named("CHROMIUM").or_else(|| first(&names))?;
    let firefox = named("FIREFOX").or_else(|| first(&["firefox-esr", "firefox"]))?;
    Some(Browser { chromium, driver, firefox })
}

fn is_root() -> bool {
    let id = Command::new("id").arg("-u").output();
    id.is_ok_and(|out| String::from_utf8_lossy(&out.stdout).trim() == "0")
}
