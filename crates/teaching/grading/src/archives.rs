//! Takes the files of a class's ZIP, and inflates no more of them than a grade needs.

use super::inputs::Inputs;
use super::submission_path::{has_ending, is_generated, is_visible, may_hold_work};
use authoring::archive::{self, Entry, MAX_EACH, Room};
use authoring::skipped_file::Reason;
use lesson::format::encoding::is_binary;
use locale::say;

/// A student's archive lies in the platform's, and a teacher may pack several of those.
const MAX_NESTED: u8 = 3;

impl Inputs {
    /// Takes an archive that lies within so many others.
    pub(crate) fn add_archive(&mut self, archives: u8, file: &str, bytes: &[u8]) {
        if archives == MAX_NESTED {
            return self.refuse(file, Reason::Nested.advice_for_zip());
        }
        let entries = match archive::entries(bytes) {
            Ok(entries) => entries,
            Err(why) => return self.refuse(file, why),
        };
        if !entries.iter().any(|entry| is_visible(&entry.path)) {
            return self.refuse(file, say!("class.file.empty-zip"));
        }
        self.note_archive(file);
        if archives == 0 {
            self.room.admit(bytes);
        }
        for entry in entries {
            let path = format!("{file}/{}", entry.path);
            match needed_bytes(&entry, &path, &mut self.room) {
                Ok(bytes) => self.add_within(archives + 1, &path, Ok(&bytes)),
                Err(reason) if may_hide_work(&path, reason) => {
                    self.refuse(&path, reason.advice_for_zip());
                }
                Err(reason) => self.add_within(archives + 1, &path, Err(&reason.advice_for_zip())),
            }
        }
    }
}

/// A text or an archive whole, and of any other file the first bytes, which show that it is none.
fn needed_bytes(entry: &Entry<'_>, path: &str, room: &mut Room) -> Result<Vec<u8>, Reason> {
    if !is_visible(path) || is_generated(path) {
        return Ok(Vec::new());
    }
    if has_ending(&entry.path, "zip") {
        // A video beside the work makes a student's archive large, so only its growth is limited.
        return entry.read(MAX_EACH + entry.packed_size(), room);
    }
    // Reading a lesson costs far more for each byte than reading a work.
    let most = if has_ending(&entry.path, "md") { support::MAX_EXPANDED } else { MAX_EACH };
    match entry.first_bytes() {
        // The teacher is told what is wrong with a file that is named as a work.
        Some(first) if is_binary(&first) && !has_ending(&entry.path, "json") => Ok(first),
        Some(_) | None => entry.read(most, room),
    }
}

/// Whether a file that was not read may be a work or a lesson. A link or a huge log is neither.
fn may_hide_work(path: &str, reason: Reason) -> bool {
    may_hold_work(path) && !matches!(reason, Reason::Link | Reason::TooLarge { .. })
}
