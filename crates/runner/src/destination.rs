//! Writes every file that `enxame` makes, so that no command loses a user's file.

use crate::consent;
use anyhow::{Context, Result, ensure};
use locale::say;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The files that this process has read. A process runs one command, which finds inputs as it
/// goes: figures, the course beside a lesson, the files below a folder.
static INPUTS: Mutex<BTreeSet<PathBuf>> = Mutex::new(BTreeSet::new());

fn inputs() -> MutexGuard<'static, BTreeSet<PathBuf>> {
    INPUTS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// From now on, only [`Replace::Input`] replaces this file.
pub(crate) fn protect_input(path: &Path) {
    inputs().extend(path.canonicalize());
}

/// Which existing file an output may replace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Replace {
    /// One that the user agrees to lose.
    IfAgreed,
    /// Any file but an input.
    Anything,
    /// The input that the command is meant to update.
    Input,
}

/// `--output` and `--force`, for a command that prints to standard output by default.
#[derive(clap::Args, Debug, Default)]
#[command(about = None, long_about = None)]
pub struct Destination {
    #[arg(short, long, help = say!("enxame.help.output"))]
    pub(crate) output: Option<PathBuf>,
    #[arg(long, help = say!("enxame.help.force"))]
    pub(crate) force: bool,
}

impl Destination {
    pub(crate) fn file(&self) -> Option<&Path> {
        self.output.as_deref()
    }

    /// Refuses now a file that could not be written whatever its content.
    pub(crate) fn check(&self) -> Result<()> {
        self.file().map_or(Ok(()), |file| check(file, Replace::Anything))
    }

    /// Gets the consent to replace the file, before work that a later refusal would lose.
    pub(crate) fn reserve(self) -> Result<Self> {
        self.check()?;
        if !self.force {
            confirm(&Vec::from_iter(self.file().filter(|file| has_content(file))))?;
        }
        Ok(Self { force: true, ..self })
    }

    /// Writes a text to the file, or else to `out`.
    pub(crate) fn deliver(&self, out: &mut impl Write, text: &str) -> Result<()> {
        let Some(file) = self.file() else { return Ok(out.write_all(text.as_bytes())?) };
        write(file, text.as_bytes(), Replace::of_flag(self.force))?;
        Ok(writeln!(io::stderr(), "{}", file.display())?)
    }
}

impl Replace {
    pub(crate) const fn of_flag(force: bool) -> Self {
        if force { Self::Anything } else { Self::IfAgreed }
    }
}

/// Refuses a path that may not be written, or whose folder is missing.
pub(crate) fn check(path: &Path, replace: Replace) -> Result<()> {
    let file = path.display();
    if !path.is_file() {
        let folder = Path::new(".").join(path.parent().unwrap_or(path));
        ensure!(folder.is_dir() && !path.is_dir(), say!("enxame.error.cannot-write", file));
        return Ok(());
    }
    ensure!(!path.metadata()?.permissions().readonly(), say!("enxame.error.read-only", file));
    let is_input = inputs().contains(&path.canonicalize()?);
    ensure!(replace == Replace::Input || !is_input, say!("enxame.error.is-input", file));
    Ok(())
}

/// Fails unless all these files may be written. It asks one question for all, and writes nothing.
pub(crate) fn approve(files: &[(&Path, &[u8])], replace: Replace) -> Result<()> {
    let mut replaced = Vec::new();
    for (path, _) in files.iter().filter(|(path, bytes)| !holds(path, bytes)) {
        check(path, replace)?;
        replaced.extend(has_content(path).then_some(*path));
    }
    if replace == Replace::IfAgreed { confirm(&replaced) } else { Ok(()) }
}

fn confirm(replaced: &[&Path]) -> Result<()> {
    let count = replaced.len();
    let file = Vec::from_iter(replaced.iter().map(|path| path.display().to_string())).join(", ");
    let is_agreed = count == 0 || consent::ask(&say!("enxame.replace", file, count))?;
    ensure!(is_agreed, say!("enxame.error.needs-force", file, count));
    Ok(())
}

/// `mktemp` and a shell's `touch` leave an empty file, which holds nothing to lose.
fn has_content(path: &Path) -> bool {
    path.metadata().is_ok_and(|old| old.is_file() && old.len() > 0)
}

fn holds(path: &Path, bytes: &[u8]) -> bool {
    let has_size = |old: fs::Metadata| old.is_file() && old.len() == bytes.len() as u64;
    path.metadata().is_ok_and(has_size) && fs::read(path).is_ok_and(|old| old == bytes)
}

/// Afterwards the file has its old content or the new one, never a part of either.
pub(crate) fn write(path: &Path, bytes: &[u8], replace: Replace) -> Result<()> {
    if holds(path, bytes) {
        return Ok(());
    }
    approve(&[(path, bytes)], replace)?;
    write_atomically(path, bytes).with_context(|| path.display().to_string())
}

fn write_atomically(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let old = path.metadata().ok();
    // A device or a pipe, such as /dev/stdout, must stay what it is.
    if old.as_ref().is_some_and(|old| !old.is_file()) {
        return fs::write(path, bytes);
    }
    // A symbolic link stays, and its target gets the content.
    let target = if old.is_some() { path.canonicalize()? } else { path.to_owned() };
    let temporary = target.with_file_name(format!(".enxame-{}.tmp", std::process::id()));
    let written = fill(&temporary, bytes, old).and_then(|()| fs::rename(&temporary, &target));
    if written.is_err() {
        let _ = fs::remove_file(&temporary);
    }
    written
}

fn fill(temporary: &Path, bytes: &[u8], replaced: Option<fs::Metadata>) -> io::Result<()> {
    let mut file = File::create(temporary)?;
    let Some(replaced) = replaced else { return file.write_all(bytes) };
    file.set_permissions(replaced.permissions())?;
    file.write_all(bytes)?;
    // Otherwise a power cut could keep the rename and lose both contents.
    file.sync_all()
}
