//! Finds the commit from which the course's folder comes. The build script uses this module too.

use std::fs;
use std::path::Path;
use std::process::Command;

/// The digits of a hash by which the project names a commit.
const DIGITS: usize = 8;

/// The commit of a package's folder. Files that came without git have none.
pub(crate) fn of(folder: &Path) -> Option<String> {
    let hash = packaged(folder).or_else(|| git(folder, &["rev-parse", "HEAD"]))?;
    hash.get(..DIGITS).map(str::to_owned)
}

/// The hash that `cargo package` has noted.
fn packaged(folder: &Path) -> Option<String> {
    let noted = fs::read_to_string(folder.join(".cargo_vcs_info.json")).ok()?;
    let (_, rest) = noted.split_once("\"sha1\"")?;
    rest.split('"').nth(1).map(str::to_owned)
}

/// The line that git prints in a folder.
pub(crate) fn git(folder: &Path, args: &[&str]) -> Option<String> {
    let ran = Command::new("git").current_dir(folder).args(args).output().ok()?;
    ran.status.success().then(|| String::from_utf8_lossy(&ran.stdout).trim().to_owned())
}
