//! A person's file as text, or the reason why it is none.

use locale::say;

/// The upper half of code page 850.
const DOS: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
    └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// The number of a file's first bytes that [`is_binary`] looks at.
pub const FIRST_BYTES: usize = 1024;

/// The text of a file in UTF-8, or in UTF-16 with a byte-order mark. It has no such mark, and its
/// lines end with LF.
///
/// # Errors
/// When the file is anything else: a sentence says what it is and what to do.
pub fn decode(bytes: &[u8]) -> Result<String, String> {
    if let Some(sentence) = document(bytes) {
        return Err(sentence);
    }
    if is_binary(bytes) {
        return Err(say!("file.not-text"));
    }
    let text = match bytes {
        [0xff, 0xfe, ..] => String::from_utf16le(bytes).ok(),
        [0xfe, 0xff, ..] => String::from_utf16be(bytes).ok(),
        _ => String::from_utf8(bytes.to_vec()).ok(),
    };
    // UTF-16 without a mark may be valid UTF-8, with a zero in every other byte.
    let text = text.filter(|text| !text.contains('\0')).ok_or_else(|| say!("file.encoding"))?;
    Ok(text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n"))
}

/// As much of a file as can be read, for a guard that must not overlook what [`decode`] refuses.
#[must_use]
pub fn decode_lossy(bytes: &[u8]) -> String {
    decode(bytes).unwrap_or_else(|_| String::from_utf8_lossy(bytes).replace('\0', ""))
}

/// A text in code page 850, in which a Brazilian Windows writes the names in a ZIP.
#[must_use]
pub fn decode_dos(bytes: &[u8]) -> String {
    let listed = |byte: u8| DOS.chars().nth(byte.checked_sub(0x80)?.into());
    bytes.iter().map(|byte| listed(*byte).unwrap_or(char::from(*byte))).collect()
}

/// Whether a file is no text in any encoding, by its [`FIRST_BYTES`].
#[must_use]
pub fn is_binary(bytes: &[u8]) -> bool {
    let first = bytes.get(..FIRST_BYTES).unwrap_or(bytes);
    // These formats may begin with long texts, such as a photo's description, or with plain pixels.
    let is_known = matches!(
        first,
        [0xff, 0xd8, 0xff, ..]
            | [0x89, b'P', b'N', b'G', ..]
            | [b'B', b'M', _, _, _, _, 0, 0, ..]
            | [b'%', b'P', b'D', b'F', b'-', ..]
            | [b'P', b'K', 3, 4, ..]
            | [0, 0, 0, _, b'f', b't', b'y', b'p', ..]
    );
    let is_utf16 = matches!(first, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]);
    let controls = first.iter().filter(|byte| matches!(byte, 0..=8 | 14..=26 | 28..=31));
    is_known || !is_utf16 && controls.count() > first.len() / 32
}

/// The advice for a word processor's document, a PDF or an archive; nothing for other files.
#[must_use]
pub fn document(bytes: &[u8]) -> Option<String> {
    let save = |kind: String| say!("file.document", kind);
    Some(match bytes {
        [b'P', b'K', 3, 4, ..] if zip_names(bytes, b"opendocument.text") => {
            save(say!("file.document.odt"))
        }
        [b'P', b'K', 3, 4, ..] if zip_names(bytes, b"word/document") => {
            save(say!("file.document.docx"))
        }
        [b'P', b'K', 3, 4, ..] => say!("file.zip"),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => save(say!("file.document.doc")),
        _ if bytes.starts_with(b"{\\rtf") => save(say!("file.document.rtf")),
        _ if bytes.starts_with(b"%PDF-") => say!("file.pdf"),
        _ => return None,
    })
}

/// Whether these bytes stand in a ZIP's first entry or in the directory at its end. The pictures
/// between them are not searched.
fn zip_names(zip: &[u8], part: &[u8]) -> bool {
    const LONGEST_DIRECTORY: usize = 32_000;
    let first = zip.get(..FIRST_BYTES).unwrap_or(zip);
    let last = &zip[zip.len().saturating_sub(LONGEST_DIRECTORY)..];
    first.windows(part.len()).chain(last.windows(part.len())).any(|window| window == part)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf8_and_marked_utf16_are_read() {
        let text = "\u{feff}Três → 🐳\r\nb\rc\n";
        let wide = |unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect();
        let unmarked = text.trim_start_matches('\u{feff}');
        let all: [Vec<u8>; 4] =
            [text.into(), unmarked.into(), wide(u16::to_le_bytes), wide(u16::to_be_bytes)];
        for bytes in all {
            assert_eq!(decode(&bytes).unwrap(), "Três → 🐳\nb\nc\n", "{bytes:?}");
        }
        assert_eq!(decode(b"").unwrap(), "");
    }

    #[test]
    fn other_encodings_are_refused_with_the_way_to_save_them() {
        let (windows, mac, mixed) =
            (b"Tr\xeas r\xe9plicas", b"Tr\x90s r\x8eplicas", b"Tr\xc3\xaas r\xe9plicas");
        for bytes in [&windows[..], mac, mixed, b"T\0r\0e\0s\0", b"\xff\xfeT\0r"] {
            assert!(decode(bytes).unwrap_err().contains("UTF-8"), "{bytes:?}");
        }
        assert_eq!(decode_lossy(b"c\0l\0u\0s\0t\0e\0r\0"), "cluster");
    }

    #[test]
    fn other_files_are_named() {
        let cases: [(&[u8], &str); 6] = [
            (b"PK\x03\x04..word/document.xml", ".docx"),
            (b"PK\x03\x04mimetypeapplication/vnd.oasis.opendocument.text", ".odt"),
            (b"PK\x03\x04ana.json", "descompacte"),
            (b"{\\rtf1\\ansi", ".rtf"),
            (b"%PDF-1.7", "PDF"),
            (b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "não é de texto"),
        ];
        for (bytes, word) in cases {
            assert!(decode(bytes).unwrap_err().contains(word), "{word}");
        }
    }
}
