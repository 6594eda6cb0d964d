//! A person's file as text, in whatever encoding an editor saved it.

use locale::say;

/// The upper half of Windows-1252 as far as it differs from Unicode.
const WINDOWS: &str = "€�‚ƒ„…†‡ˆ‰Š‹Œ�Ž��‘’“”•–—˜™š›œ�žŸ";
/// The upper half of Mac Roman.
const MAC: &str = "ÄÅÇÉÑÖÜáàâäãåçéèêëíìîïñóòôöõúùûü†°¢£§•¶ß®©™´¨≠ÆØ∞±≤≥¥µ∂∑∏π∫ªºΩæø\
    ¿¡¬√ƒ≈∆«»…\u{a0}ÀÃÕŒœ–—“”‘’÷◊ÿŸ⁄€‹›ﬁﬂ‡·‚„‰ÂÊÁËÈÍÎÏÌÓÔ\u{f8ff}ÒÚÛÙıˆ˜¯˘˙˚¸˝˛ˇ";
/// The upper half of code page 850.
const DOS: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
    └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// The number of a file's first bytes that [`is_binary`] looks at.
pub const FIRST_BYTES: usize = 1024;

/// Makes a unit of UTF-16 from its two bytes.
type ByteOrder = fn([u8; 2]) -> u16;

/// The text of a file in UTF-8, UTF-16, Windows-1252 or Mac Roman. It has no byte-order mark, and
/// its lines end with LF.
///
/// # Errors
/// When the file is no text: a sentence says what it is and what to do.
pub fn decode(bytes: &[u8]) -> Result<String, String> {
    if let Some(sentence) = document(bytes) {
        return Err(sentence);
    }
    if is_binary(bytes) {
        return Err(say!("file.not-text"));
    }
    let text = match byte_order(bytes) {
        Some(order) => utf16(bytes, order),
        None if has_many_controls(bytes) => return Err(say!("file.not-text")),
        None => narrow(bytes),
    };
    Ok(text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n"))
}

/// A text in code page 850, in which a Brazilian Windows writes the names in a ZIP.
#[must_use]
pub fn decode_dos(bytes: &[u8]) -> String {
    by_table(bytes, DOS)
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
    if is_known {
        return true;
    }
    match byte_order(first) {
        Some(order) => has_many_controls(utf16(first, order).as_bytes()),
        None => has_many_controls(first),
    }
}

fn has_many_controls(bytes: &[u8]) -> bool {
    let controls = bytes.iter().filter(|byte| matches!(byte, 0..=8 | 14..=26 | 28..=31));
    controls.count() > bytes.len() / 32
}

/// The order of a file's bytes, if it begins as UTF-16.
fn byte_order(bytes: &[u8]) -> Option<ByteOrder> {
    let first = bytes.get(..FIRST_BYTES).unwrap_or(bytes);
    // Most letters of our texts are ASCII, and UTF-16 gives each of those a zero byte.
    let wide = |from: usize| {
        first.iter().skip(from).step_by(2).filter(|byte| **byte == 0).count() > first.len() / 4
    };
    match first {
        [0xff, 0xfe, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] => Some(u16::from_be_bytes),
        _ if wide(1) => Some(u16::from_le_bytes),
        _ if wide(0) => Some(u16::from_be_bytes),
        _ => None,
    }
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

fn utf16(bytes: &[u8], unit: ByteOrder) -> String {
    let units = bytes.as_chunks().0.iter().copied().map(unit);
    char::decode_utf16(units).map(|letter| letter.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
}

/// UTF-8, or else the reading that looks most like Portuguese. A file that two editors wrote into
/// is UTF-8 with some bytes of Windows.
fn narrow(bytes: &[u8]) -> String {
    if let Ok(text) = std::str::from_utf8(bytes) {
        return text.to_owned();
    }
    let mut best = String::new();
    for chunk in bytes.utf8_chunks() {
        best.push_str(chunk.valid());
        best.push_str(&by_table(chunk.invalid(), WINDOWS));
    }
    for table in [WINDOWS, MAC] {
        let text = by_table(bytes, table);
        if likelihood(&text) > likelihood(&best) {
            best = text;
        }
    }
    best
}

fn by_table(bytes: &[u8], upper: &str) -> String {
    let listed = |byte: u8| upper.chars().nth(byte.checked_sub(0x80)?.into());
    bytes.iter().map(|byte| listed(*byte).unwrap_or(char::from(*byte))).collect()
}

/// Points for accents and signs that stand where Portuguese has them. The place matters: Windows'
/// dash is Mac's `ó`, and Mac's closing quote is Windows' `Ó`.
fn likelihood(text: &str) -> i64 {
    let (mut points, mut before) = (0, ' ');
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        let after = letters.peek().copied().unwrap_or(' ');
        let (left, right) = (before.is_alphabetic(), after.is_alphabetic());
        points += match letter {
            _ if letter.is_ascii() => 0,
            'é' | 'à' => 2,
            _ if "áâãçêíóôõú".contains(letter) && (left || right) => 2,
            _ if "ÁÀÂÃÇÉÊÍÓÔÕÚ".contains(letter) && !before.is_lowercase() => 1,
            _ if "“”‘’–—…•«»ºª".contains(letter) && !(left && right) => 1,
            '\u{a0}' | '\u{feff}' => 1,
            _ => -1,
        };
        before = letter;
    }
    points
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unicode_is_read_with_and_without_its_mark() {
        for text in ["Três → 🐳\r\nb\rc\n", "\u{feff}Três → 🐳\nb\nc\n"] {
            let wide = |unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect();
            let all: [Vec<u8>; 3] = [text.into(), wide(u16::to_le_bytes), wide(u16::to_be_bytes)];
            for bytes in all {
                assert_eq!(decode(&bytes).unwrap(), "Três → 🐳\nb\nc\n", "{bytes:?}");
            }
        }
        assert_eq!(decode(b"").unwrap(), "");
    }

    #[test]
    fn windows_and_mac_are_told_apart() {
        assert_eq!((WINDOWS.chars().count(), MAC.chars().count()), (32, 128));
        let cases: [(&str, &[u8], &[u8]); 5] = [
            ("Três réplicas", b"Tr\xeas r\xe9plicas", b"Tr\x90s r\x8eplicas"),
            ("LIÇÃO", b"LI\xc7\xc3O", b"LI\x82\xccO"),
            ("o nó", b"o n\xf3", b"o n\x97"),
            ("a — b", b"a \x97 b", b"a \xd1 b"),
            ("as “Existe”", b"as \x93Existe\x94", b"as \xd2Existe\xd3"),
        ];
        for (text, windows, mac) in cases {
            assert_eq!([decode(windows).unwrap(), decode(mac).unwrap()], [text, text]);
        }
        assert_eq!(decode(b"Tr\xc3\xaas r\xe9plicas").unwrap(), "Três réplicas");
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
