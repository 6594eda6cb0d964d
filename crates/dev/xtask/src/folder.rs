//! Copies folders. Must not know what is in them.

use anyhow::Result;
use std::fs;
use std::path::Path;

/// Copies a folder with the files in it whose names are wanted; what is there already stays.
///
/// # Errors
/// When a file cannot be read or written.
pub fn copy(from: &Path, to: &Path, wanted: &dyn Fn(&str) -> bool) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let goal = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy(&entry.path(), &goal, wanted)?;
        } else if wanted(&entry.file_name().to_string_lossy()) {
            fs::copy(entry.path(), &goal)?;
        }
    }
    Ok(())
}
