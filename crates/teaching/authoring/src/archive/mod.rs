//! Reads and writes `.zip` files: a class's works as a school's platform gives them, and a course's
//! folder.

mod names;
mod read;

pub use names::is_system_file;
pub use read::{Entry, Room, entries};

use crate::skipped_file::Reason;
use miniz_oxide::deflate::compress_to_vec;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter};
use std::io::Write;

/// The most bytes that one file of an archive unpacks to.
pub const MAX_EACH: usize = 32_000_000;

/// A file's path, and its bytes or why they cannot be read.
pub type Unpacked = (String, Result<Vec<u8>, String>);

/// The entries of an archive whose names are `wanted`. A folder's name ends in a slash.
///
/// # Errors
/// When the bytes are no whole archive: a sentence says so.
pub fn unpack(bytes: &[u8], wanted: fn(&str) -> bool) -> Result<Vec<Unpacked>, String> {
    unpack_up_to(MAX_EACH, bytes, wanted)
}

/// Like [`unpack`], with a limit for the bytes that one file is inflated to.
pub(crate) fn unpack_up_to(
    most: usize,
    bytes: &[u8],
    wanted: fn(&str) -> bool,
) -> Result<Vec<Unpacked>, String> {
    let mut room = Room::default();
    room.admit(bytes);
    let mut files = Vec::new();
    for entry in entries(bytes)?.into_iter().filter(|entry| wanted(&entry.path)) {
        let bytes = entry.read(most, &mut room).map_err(Reason::advice_for_zip);
        files.push((entry.path, bytes));
    }
    Ok(files)
}

/// An archive that is being written. Compressing takes time, so a caller may pause between files.
pub struct Packer(ZipArchiveWriter<Vec<u8>>);

impl Default for Packer {
    fn default() -> Self {
        Self(ZipArchiveWriter::new(Vec::new()))
    }
}

impl Packer {
    /// Adds a file, or a folder if the name ends in a slash.
    ///
    /// # Errors
    /// When the name is none that an archive can hold.
    pub fn add(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
        let mut write = || {
            if name.ends_with('/') {
                return self.0.new_dir(name).create();
            }
            let file = self.0.new_file(name).compression_method(CompressionMethod::DEFLATE);
            let (mut entry, _) = file.start()?;
            entry.write_all(&compress_to_vec(bytes, 6))?;
            entry.finish(DataDescriptorOutput::new(rawzip::crc32(bytes), bytes.len() as u64))
        };
        write().map(drop).map_err(|error| error.to_string())
    }

    /// The archive's bytes.
    ///
    /// # Errors
    /// When its directory cannot be written.
    pub fn finish(self) -> Result<Vec<u8>, String> {
        self.0.finish().map_err(|error| error.to_string())
    }
}

/// An archive of these files.
///
/// # Errors
/// As [`Packer::add`].
pub fn pack(files: &[(String, Vec<u8>)]) -> Result<Vec<u8>, String> {
    let mut packer = Packer::default();
    files.iter().try_for_each(|(name, bytes)| packer.add(name, bytes))?;
    packer.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_packed_is_unpacked_and_damage_is_named() {
        let files = [("João/a.json", "um"), ("b.txt", "dois")].map(|(a, b)| (a.into(), b.into()));
        let mut bytes = pack(&files).unwrap();
        let read = |bytes: &[u8]| unpack(bytes, |name| name.ends_with("json"));
        assert_eq!(read(&bytes), Ok(vec![("João/a.json".into(), Ok("um".into()))]));
        assert!(read(&bytes[..bytes.len() - 30]).is_err());
        let packed = compress_to_vec(b"um", 6);
        let at = bytes.windows(packed.len()).position(|it| it == packed).unwrap();
        bytes[at + 1] ^= 1;
        assert!(read(&bytes).unwrap()[0].1.is_err());
    }
}
