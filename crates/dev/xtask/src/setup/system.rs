//! The programs that come as packages of the system: browsers, their drivers, node, Python and
//! LibreOffice.
//!
//! **Invariant:** only `cargo xtask setup` installs one. Every other command names what is missing.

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
    /// The names that its package has in the releases of Debian and Ubuntu.
    packages: &'static [&'static str],
}

pub(super) const CHROMIUM: Program = Program {
    names: &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"],
    variable: Some("CHROMIUM"),
    packages: &["chromium"],
};
pub(super) const CHROMEDRIVER: Program = Program {
    names: &["chromedriver"],
    variable: Some("CHROMEDRIVER"),
    packages: &["chromium-driver"],
};
pub(super) const FIREFOX: Program = Program {
    names: &["firefox-esr", "firefox"],
    variable: Some("FIREFOX"),
    packages: &["firefox-esr"],
};
pub(super) const WEBKIT: Program = Program {
    names: &["WebKitWebDriver"],
    variable: None,
    packages: &["webkit2gtk-driver", "webkitgtk-webdriver"],
};
pub(super) const XVFB: Program = Program { names: &["Xvfb"], variable: None, packages: &["xvfb"] };
pub(super) const OFFICE: Program =
    Program { names: &["soffice"], variable: None, packages: &["libreoffice-calc"] };
pub(super) const NODE: Program =
    Program { names: &["node"], variable: None, packages: &["nodejs"] };
pub(super) const NPM: Program = Program { names: &["npm"], variable: None, packages: &["npm"] };
pub(super) const PYTHON: Program = Program {
    names: &[if cfg!(windows) { "python" } else { "python3" }],
    variable: None,
    packages: &["python3-venv"],
};

impl Program {
    /// Its path, or an error that says how to get it.
    pub(super) fn find(&self) -> Result<PathBuf> {
        let named = self.variable.and_then(env::var_os).map(PathBuf::from);
        let named = named.filter(|file| file.is_file());
        named.or_else(|| self.names.iter().find_map(|name| find(name))).context(self.advice())
    }

    /// The name under which the system offers its package. Without one, apt gets the first name
    /// and says what is wrong.
    fn package(&self, is_offered: fn(&str) -> bool) -> &'static str {
        self.packages.iter().copied().find(|name| is_offered(name)).unwrap_or(self.packages[0])
    }

    fn advice(&self) -> String {
        let variable = self.variable.map(|name| format!(", or put its path into {name}"));
        format!(
            "{} is missing: install it (Debian: `sudo apt-get install {}`){}",
            self.names[0],
            self.packages.join("` or `sudo apt-get install "),
            variable.unwrap_or_default()
        )
    }
}

/// Installs the missing programs, as root on Debian or Ubuntu. Elsewhere it names the first one.
pub(super) fn install(programs: &[Program]) -> Result<()> {
    let missing = Vec::from_iter(programs.iter().filter(|program| program.find().is_err()));
    if !missing.is_empty() && find("apt-get").is_some() && is_root() {
        run(apt_get().arg("update"))?;
        let packages = Vec::from_iter(missing.iter().map(|program| program.package(apt_offers)));
        say(&format!("installing the system's packages {}; about a minute", packages.join(" ")));
        run(apt_get().args(["install", "-y", "--no-install-recommends"]).args(packages))?;
    }
    programs.iter().try_for_each(|program| program.find().map(drop))
}

/// The exit status answers, because apt's words depend on the system's language.
fn apt_offers(package: &str) -> bool {
    let tried = apt_get().args(["install", "--simulate", package]).stderr(Stdio::null()).status();
    tried.is_ok_and(|status| status.success())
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn webkits_driver_is_installed_under_the_name_that_the_system_offers() {
        assert_eq!(WEBKIT.package(|name| name == "webkit2gtk-driver"), "webkit2gtk-driver");
        assert_eq!(WEBKIT.package(|name| name == "webkitgtk-webdriver"), "webkitgtk-webdriver");
        assert_eq!(WEBKIT.package(|_| false), "webkit2gtk-driver");
        assert!(WEBKIT.packages.iter().all(|name| WEBKIT.advice().contains(name)));
    }
}
