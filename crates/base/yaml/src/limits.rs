//! The size of the largest file that is read.

use api::Complaint;

/// The most bytes of a file, and of what aliases and variables add to it.
pub const MAX_BYTES: usize = 4_000_000;

/// Refuses a file that is too long to be read.
pub fn short_enough(bytes: &[u8]) -> Result<(), Complaint> {
    const MAX_LINES: usize = 100_000;
    if bytes.len() > MAX_BYTES {
        return api::lacking(api::note!("note.compose.bytes", most = MAX_BYTES));
    }
    if bytes.split_inclusive(|byte| *byte == b'\n').count() > MAX_LINES {
        return api::lacking(api::note!("note.compose.lines", most = MAX_LINES));
    }
    Ok(())
}
