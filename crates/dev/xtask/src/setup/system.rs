//! The programs that come as packages of the system: browsers, their drivers, node and Python.
//!
//! **Invariant:** only `cargo xtask setup` installs one. Every other chore names what is missing.

use std::env;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, Result};

use crate::common::{find, run, say};

/// A program of the system.
pub(super) struct Program {
    /// The names that it may have on `PATH`, the usual one first.
    names: &'static [&'static str],
    /// The variable that may hold its path instead.
    variable: Option<&'static str>,
    /// Its package in Debian.
    package: &'static str,
}

pub(super) const CHROMIUM: Program = Program {
    names: &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"],
    variable: Some("CHROMIUM"),
    package: "chromium",
};
pub(super) const CHROMEDRIVER: Program = Program {
    names: &["chromedriver"],
    variable: Some("CHROMEDRIVER"),
    package: "chromium-driver",
};
pub(super) const FIREFOX: Program = Program {
    names: &["firefox-esr", "firefox"],
    variable: Some("FIREFOX"),
    package: "firefox-esr",
};
pub(super) const WEBKIT: Program =
    Program { names: &["WebKitWebDriver"], variable: None, package: "webkit2gtk-driver" };
pub(super) const XVFB: Program = Program { names: &["Xvfb"], variable: None, package: "xvfb" };
pub(super) const NODE: Program = Program { names: &["node"], variable: None, package: "nodejs" };
pub(super) const NPM: Program = Program { names: &["npm"], variable: None, package: "npm" };
pub(super) const PYTHON: Program = Program {
    names: &[if cfg!(windows) { "python" } else { "python3" }],
    variable: None,
    package: "python3-venv",
};

impl Program {
    /// Its path, or an error that says how to get it.
    pub(super) fn find(&self) -> Result<PathBuf> {
        let named = self.variable.and_then(env::var_os).map(PathBuf::from);
        let named = named.filter(|file| file.is_file());
        named.or_else(|| self.names.iter().find_map(|name| find(name))).context(self.advice())
    }

    fn advice(&self) -> String {
        let variable = self.variable.map(|name| format!(", or put its path into {name}"));
        format!(
            "{} is missing: install it (Debian: `sudo apt-get install {}`){}",
            self.names[0],
            self.package,
            variable.unwrap_or_default()
        )
    }
}

/// Installs the missing programs, as root on Debian or Ubuntu. Elsewhere it names the first one.
pub(super) fn install(programs: &[Program]) -> Result<()> {
    let missing = programs.iter().filter(|program| program.find().is_err());
    let packages = Vec::from_iter(missing.map(|program| program.package));
    if !packages.is_empty() && find("apt-get").is_some() && is_root() {
        say(&format!("installing the system's packages {}; about a minute", packages.join(" ")));
        run(apt_get().arg("update"))?;
        run(apt_get().args(["install", "-y", "--no-install-recommends"]).args(packages))?;
    }
    programs.iter().try_for_each(|program| program.find().map(drop))
}

fn apt_get() -> Command {
    let mut command = Command::new("apt-get");
    // dpkg would tell of forty packages; what goes wrong comes on stderr.
    command.arg("-qq").env("DEBIAN_FRONTEND", "noninteractive").stdout(Stdio::null());
    command
}

fn is_root() -> bool {
    let id = Command::new("id").arg("-u").output();
    id.is_ok_and(|out| String::from_utf8_lossy(&out.stdout).trim() == "0")
}
