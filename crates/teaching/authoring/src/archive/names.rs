//! The paths in a ZIP as their owner saw them, whichever system wrote it.

use lesson::format::encoding::decode_dos;
use lesson::format::unicode::composed;
use rawzip::ZipFileHeaderRecord;
use rawzip::extra_fields::ExtraFieldId;

/// What macOS and Windows put into folders and archives by themselves.
const SYSTEM_NAMES: [&str; 4] = ["__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini"];

/// `ã`, `Ã`, `Ê` and `Í` in code page 850. Before another accent, as in `SUÍÇA`, each happens to
/// begin a letter of UTF-8, but none that our languages have.
const FALSE_LEADS: [u8; 4] = [0xc6, 0xc7, 0xd2, 0xd6];
/// The lowest byte that begins a letter of several bytes in UTF-8.
const FIRST_LEAD: u8 = 0xc2;

/// Whether a system made the file, so that nobody misses it. macOS keeps the attributes of `NAME`
/// in `._NAME`, and WSL those of a download in `NAME:Zone.Identifier`.
#[must_use]
pub fn is_system_file(path: &str) -> bool {
    path.ends_with("Zone.Identifier")
        || path
            .split(['/', '\\'])
            .any(|name| SYSTEM_NAMES.contains(&name) || name.starts_with("._"))
}

/// An entry's path, with slashes and with its accents joined to their letters.
pub(super) fn path_of(record: &ZipFileHeaderRecord<'_>) -> String {
    // Windows PowerShell's Compress-Archive writes backslashes.
    let path = decoded(record).replace('\\', "/");
    composed(path.trim_start_matches("./"))
}

/// Without the flag for UTF-8 a name is in a code page of DOS (APPNOTE, appendix D). But macOS
/// writes UTF-8 and sets no flag.
fn decoded(record: &ZipFileHeaderRecord<'_>) -> String {
    let path = record.file_path();
    let raw = path.as_bytes();
    if let Some(name) = unicode_path(record, raw) {
        return name.to_owned();
    }
    let is_true_lead = |byte: &u8| *byte >= FIRST_LEAD && !FALSE_LEADS.contains(byte);
    match str::from_utf8(raw) {
        Ok(name) if record.flags().is_utf8() || raw.iter().any(is_true_lead) => name.to_owned(),
        Ok(_) | Err(_) => decode_dos(raw),
    }
}

/// The name in the Unicode Path field (APPNOTE, 4.6.9). Its checksum shows whether a program has
/// renamed the entry since.
fn unicode_path<'r>(record: &'r ZipFileHeaderRecord<'_>, raw: &[u8]) -> Option<&'r str> {
    const VERSION: u8 = 1;
    let (_, field) =
        record.extra_fields().find(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH)?;
    let name = field.strip_prefix(&[VERSION])?.strip_prefix(&rawzip::crc32(raw).to_le_bytes())?;
    str::from_utf8(name).ok().filter(|name| !name.is_empty())
}
