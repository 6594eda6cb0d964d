//! Reads and writes `.zip` files: a class's works as a school's platform gives them, and a course's
//! folder.

use lesson::format::encoding::decode;
use locale::say;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::{CompressionMethod, ZipArchive, ZipArchiveWriter};
use std::io::Write;

/// The most bytes that one file of an archive unpacks to, and that all of them do.
const MOST_EACH: usize = 32_000_000;
const MOST_ALL: usize = 256_000_000;

/// A file's path, and its bytes or why they cannot be read.
pub type Unpacked = (String, Result<Vec<u8>, String>);

/// The entries of an archive whose names are `wanted`. A folder's name ends in a slash.
///
/// # Errors
/// When the bytes are no whole archive: a sentence says so.
pub fn unpack(bytes: &[u8], wanted: fn(&str) -> bool) -> Result<Vec<Unpacked>, String> {
    let damaged = |_| say!("class.file.bad-zip");
    let archive = ZipArchive::from_slice(bytes).map_err(damaged)?;
    let (mut entries, mut files, mut left) = (archive.entries(), Vec::new(), MOST_ALL);
    while let Some(entry) = entries.next_entry().map_err(damaged)? {
        let path = decode(entry.file_path().as_bytes()).unwrap_or_default();
        if !wanted(&path) {
            continue;
        }
        let packed = archive.get_entry(entry.wayfinder()).map_err(damaged)?.data();
        let bytes = match entry.compression_method() {
            CompressionMethod::STORE => Some(packed.to_vec()).filter(|it| it.len() <= left),
            CompressionMethod::DEFLATE => {
                decompress_to_vec_with_limit(packed, MOST_EACH.min(left)).ok()
            }
            _ => None,
        };
        // A file that fails may have cost as much as the largest.
        left = left.saturating_sub(bytes.as_ref().map_or(MOST_EACH / 8, Vec::len));
        let whole = bytes.filter(|bytes| rawzip::crc32(bytes) == entry.crc32());
        files.push((path, whole.ok_or_else(|| say!("class.file.bad-entry"))));
    }
    Ok(files)
}

/// An archive of these files, which are stored as they are.
///
/// # Errors
/// When a name is none that an archive can hold.
pub fn pack(files: &[(String, Vec<u8>)]) -> Result<Vec<u8>, String> {
    let write = || -> Result<Vec<u8>, rawzip::Error> {
        let mut archive = ZipArchiveWriter::new(Vec::new());
        for (name, bytes) in files {
            if name.ends_with('/') {
                archive.new_dir(name.as_str()).create()?;
                continue;
            }
            let (mut entry, config) = archive.new_file(name.as_str()).start()?;
            let mut data = config.wrap(&mut entry);
            data.write_all(bytes)?;
            let (_, written) = data.finish()?;
            entry.finish(written)?;
        }
        archive.finish()
    };
    write().map_err(|error| error.to_string())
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
        let at = bytes.windows(2).position(|two| two == b"um").unwrap();
        bytes[at] = b'U';
        assert!(read(&bytes).unwrap()[0].1.is_err());
    }
}
