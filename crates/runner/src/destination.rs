//! Writes every file that `enxame` makes, so that no command loses a user's file.

use crate::bounded;
use anyhow::{Context, Result, ensure};
use grading::is_work;
use lesson::Lesson;
use lesson::format::encoding::decode_lossy;
use lesson::format::{course, saved};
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
    /// None, because people edit what this command writes.
    Nothing,
    /// An earlier report or package, but no lesson, course or saved work.
    Generated,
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

    /// Refuses now what [`Self::deliver`] would refuse later.
    pub(crate) fn check(&self, replace: Replace) -> Result<()> {
        self.file().map_or(Ok(()), |file| check(file, replace.unless_forced(self.force)))
    }

    /// Writes a text to the file, or else to `out`.
    pub(crate) fn deliver(&self, out: &mut impl Write, text: &str, replace: Replace) -> Result<()> {
        let Some(file) = self.file() else { return Ok(out.write_all(text.as_bytes())?) };
        write(file, text.as_bytes(), replace.unless_forced(self.force))?;
        Ok(writeln!(io::stderr(), "{}", file.display())?)
    }
}

impl Replace {
    pub(crate) const fn unless_forced(self, force: bool) -> Self {
        if force { Self::Anything } else { self }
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
    if replace == Replace::Input {
        return Ok(());
    }
    ensure!(!inputs().contains(&path.canonicalize()?), say!("enxame.error.is-input", file));
    let is_kept = replace == Replace::Nothing || replace == Replace::Generated && is_authored(path);
    // `mktemp` and a shell's `touch` leave an empty file, which holds nothing to lose.
    ensure!(!is_kept || path.metadata()?.len() == 0, say!("enxame.error.needs-force", file));
    Ok(())
}

/// Whether a file holds what no command can make again: a teacher's text or a student's work.
pub(crate) fn is_authored(path: &Path) -> bool {
    if course::is_file_name(&path.file_name().unwrap_or_default().to_string_lossy()) {
        return true;
    }
    let bytes = bounded::peek(path, bounded::MAX_TEXT_MB).unwrap_or_default();
    let text = decode_lossy(&bytes);
    is_work(&text) || saved::is_lesson(&text) && !Lesson::header(&text).is_student_edition
}

/// Afterwards the file has its old content or the new one, never a part of either.
pub(crate) fn write(path: &Path, bytes: &[u8], replace: Replace) -> Result<()> {
    if path.is_file() && fs::read(path).is_ok_and(|old| old == bytes) {
        return Ok(());
    }
    check(path, replace)?;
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
