//! The one reader of ZIPs. It lists the entries, and inflates only what its caller asks for.

use super::names::path_of;
use crate::skipped_file::Reason;
use lesson::format::encoding::FIRST_BYTES;
use locale::say;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use rawzip::{CompressionMethod, ZipArchive, ZipFileHeaderRecord, ZipSliceArchive};

/// The most bytes by which the files that are read may exceed their archives.
const MAX_GROWTH: usize = 256_000_000;

/// The bytes that may still be read from some archives, so that small ones cannot fill the memory.
#[derive(Debug)]
pub struct Room {
    left: usize,
}

impl Default for Room {
    fn default() -> Self {
        Self { left: MAX_GROWTH }
    }
}

impl Room {
    /// Grants an archive its own size. One inside another has been paid for by that one.
    pub const fn admit(&mut self, archive: &[u8]) {
        self.left = self.left.saturating_add(archive.len());
    }

    fn take(&mut self, bytes: usize) -> Result<(), Reason> {
        self.left = self.left.checked_sub(bytes).ok_or(Reason::NoRoom { most: MAX_GROWTH })?;
        Ok(())
    }
}

/// A file or a folder of an archive.
pub struct Entry<'z> {
    /// A folder's path ends in a slash.
    pub path: String,
    packed: Result<Packed<'z>, Reason>,
}

#[derive(Clone, Copy, Default)]
struct Packed<'z> {
    bytes: &'z [u8],
    is_deflated: bool,
    /// The size of the file, as the archive claims it.
    size: usize,
    checksum: u32,
}

/// The entries of an archive, or a sentence if its directory cannot be read.
pub fn entries(bytes: &[u8]) -> Result<Vec<Entry<'_>>, String> {
    let damaged = |_| say!("class.file.bad-zip");
    let archive = ZipArchive::from_slice(bytes).map_err(damaged)?;
    let mut entries = Vec::new();
    for record in archive.entries() {
        let record = record.map_err(damaged)?;
        let path = path_of(&record);
        if path.ends_with('/') {
            entries.push(Entry { path, packed: Ok(Packed::default()) });
        } else if !path.is_empty() {
            entries.push(Entry { path, packed: Packed::of(&archive, &record) });
        }
    }
    Ok(entries)
}

impl<'z> Packed<'z> {
    fn of(
        archive: &ZipSliceArchive<&'z [u8]>,
        record: &ZipFileHeaderRecord<'_>,
    ) -> Result<Self, Reason> {
        if record.mode().is_symlink() {
            return Err(Reason::Link);
        }
        if record.flags().is_encrypted() {
            return Err(Reason::Encrypted);
        }
        let is_deflated = match record.compression_method() {
            CompressionMethod::STORE => false,
            // An empty file may be called deflated and have no stream at all.
            CompressionMethod::DEFLATE => record.compressed_size_hint() > 0,
            _ => return Err(Reason::UnknownCompression),
        };
        let local = archive.get_entry(record.wayfinder()).map_err(|_| Reason::Damaged)?;
        let (start, end) = local.compressed_data_range();
        let bytes = archive.get_ref().get(start as usize..end as usize).ok_or(Reason::Damaged)?;
        let size = usize::try_from(record.uncompressed_size_hint()).unwrap_or(usize::MAX);
        Ok(Self { bytes, is_deflated, size, checksum: record.crc32() })
    }
}

impl Entry<'_> {
    /// The bytes that it takes in the archive.
    pub fn packed_size(&self) -> usize {
        self.packed.map_or(0, |packed| packed.bytes.len())
    }

    /// The [`FIRST_BYTES`] of a longer file, if they can be read. No checksum covers them.
    pub fn first_bytes(&self) -> Option<Vec<u8>> {
        let Packed { bytes, is_deflated, .. } = self.packed.ok()?;
        if !is_deflated {
            return bytes.get(..FIRST_BYTES).map(<[u8]>::to_vec);
        }
        // This reading takes no room, so a long stream of empty blocks must not prolong it.
        let stream = bytes.get(..4 * FIRST_BYTES).unwrap_or(bytes);
        let stopped = decompress_to_vec_with_limit(stream, FIRST_BYTES).err()?;
        (stopped.status == TINFLStatus::HasMoreOutput).then_some(stopped.output)
    }

    /// The whole file, unless it has more than `most` bytes.
    pub fn read(&self, most: usize, room: &mut Room) -> Result<Vec<u8>, Reason> {
        let Packed { bytes, is_deflated, size, checksum } = self.packed?;
        if size > most {
            return Err(Reason::TooLarge { most });
        }
        room.take(size.max(bytes.len()))?;
        let file = match is_deflated {
            true => decompress_to_vec_with_limit(bytes, size + 1).map_err(|_| Reason::Damaged)?,
            false => bytes.to_vec(),
        };
        if file.len() != size || rawzip::crc32(&file) != checksum {
            return Err(Reason::Damaged);
        }
        Ok(file)
    }
}
