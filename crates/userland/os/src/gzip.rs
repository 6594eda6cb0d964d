//! The gzip format (RFC 1952) around `miniz_oxide`'s deflate.
//!
//! **Left out:** files of several members.

use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

/// Bytes that an archive holds at most, unpacked. A small file must not fill the page's memory.
pub const MAX_BYTES: usize = 16 << 20;

/// Why packed bytes cannot be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Damage {
    /// They are not of this format.
    Format,
    /// They end too early.
    Short,
    /// They hold more than [`MAX_BYTES`].
    Large,
}

impl Damage {
    /// What Go says of such a tar archive, and so Docker.
    #[must_use]
    pub fn go_text(self) -> api::Complaint {
        match self {
            Self::Format => "archive/tar: invalid tar header".into(),
            Self::Short => "unexpected EOF".into(),
            Self::Large => api::not_modelled(api::note!("note.sh.file", most = "16 MiB")).into(),
        }
    }
}

/// Whether the bytes begin as gzip's do.
#[must_use]
pub fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&[0x1f, 0x8b])
}

/// The bytes as a gzip file without name and time.
#[must_use]
pub fn compress(bytes: &[u8]) -> Vec<u8> {
    // the page stands still meanwhile: large inputs get the fastest level
    let level = if bytes.len() > 1 << 18 { 1 } else { 6 };
    let body = miniz_oxide::deflate::compress_to_vec(bytes, level);
    [&[0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3], body.as_slice(), &trailer(bytes)].concat()
}

/// What a gzip file holds.
pub fn decompress(bytes: &[u8]) -> Result<Vec<u8>, Damage> {
    if bytes.len() > 1 && !is_gzip(bytes) {
        return Err(Damage::Format);
    }
    let (body, end) = body(bytes).and_then(<[u8]>::split_last_chunk::<8>).ok_or(Damage::Short)?;
    match decompress_to_vec_with_limit(body, MAX_BYTES) {
        Ok(plain) if trailer(&plain) == *end => Ok(plain),
        Err(error) if error.status == TINFLStatus::HasMoreOutput => Err(Damage::Large),
        Err(error) if error.status != TINFLStatus::Failed => Err(Damage::Short),
        Ok(_) | Err(_) => Err(Damage::Format),
    }
}

/// What follows the header and its optional fields: extra, name, comment, checksum.
fn body(bytes: &[u8]) -> Option<&[u8]> {
    let (flags, mut rest) = (*bytes.get(3)?, bytes.get(10..)?);
    if flags & 4 != 0 {
        rest = rest.get(2 + usize::from(u16::from_le_bytes(*rest.first_chunk()?))..)?;
    }
    for _ in 0..(flags & 0b1_1000).count_ones() {
        rest = rest.get(rest.iter().position(|byte| *byte == 0)? + 1..)?;
    }
    rest.get(usize::from(flags & 2)..)
}

/// CRC-32 and length.
fn trailer(bytes: &[u8]) -> [u8; 8] {
    let shift = |crc: u32, _| (crc >> 1) ^ (0xedb8_8320 * (crc & 1));
    let table: Vec<u32> = (0..256).map(|byte| (0..8).fold(byte, shift)).collect();
    let mut crc = u32::MAX;
    for byte in bytes {
        crc = (crc >> 8) ^ table.get(usize::from(crc as u8 ^ byte)).unwrap_or(&0);
    }
    (u64::from(!crc) | (bytes.len() as u64) << 32).to_le_bytes()
}
