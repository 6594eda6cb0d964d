//! The program that builds course sites, for the test of a course with a laboratory in it.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::common::{run, say, tool_dir};

/// The theme brings the program in the release it was made for.
const THEME: (&str, &str) = ("mkdocs-material", "9.8.4");

/// A Python that has `mkdocs` with its theme. Both are installed into a place of their own where
/// they are missing, also after an upgrade of the system's Python.
pub fn ensure() -> Result<PathBuf> {
    let (package, version) = THEME;
    let home = tool_dir(package, version)?;
    let python = home.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    if is_complete(&python) {
        return Ok(python);
    }
    let system = super::PYTHON.find()?;
    say(&format!("installing {package} {version} once: it builds a course; half a minute"));
    run(Command::new(system).args(["-m", "venv", "--clear"]).arg(&home))?;
    let mut install = Command::new(&python);
    install.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check"]);
    run(install.arg(format!("{package}=={version}")))?;
    Ok(python)
}

/// The theme is installed last.
fn is_complete(python: &Path) -> bool {
    let tried = Command::new(python).args(["-c", "import mkdocs, material"]).output();
    tried.is_ok_and(|out| out.status.success())
}
