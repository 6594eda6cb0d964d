//! The size of the largest file that is read.

/// The most bytes of a file, and of what aliases and variables add to it.
pub const MOST_BYTES: usize = 4_000_000;

/// The lab's words for more of something than it takes; `what` is Portuguese.
#[must_use]
pub fn too_many(most: usize, what: &str) -> String {
    api::not_modelled(&format!("mais de {most} {what}"))
}

/// Refuses a file that is too long to be read.
pub fn short_enough(bytes: &[u8]) -> Result<(), String> {
    const MOST_LINES: usize = 100_000;
    if bytes.len() > MOST_BYTES {
        return Err(too_many(MOST_BYTES, "bytes num arquivo do Compose"));
    }
    if bytes.split_inclusive(|byte| *byte == b'\n').count() > MOST_LINES {
        return Err(too_many(MOST_LINES, "linhas num arquivo do Compose"));
    }
    Ok(())
}
