//! A person's file as text, in whatever encoding an editor saved it.

use locale::say;

/// The upper half of Windows-1252 as far as it differs from Unicode.
const WINDOWS: &str = "€�‚ƒ„…†‡ˆ‰Š‹Œ�Ž��‘’“”•–—˜™š›œ�žŸ";
/// The upper half of Mac Roman.
const MAC: &str = "ÄÅÇÉÑÖÜáàâäãåçéèêëíìîïñóòôöõúùûü†°¢£§•¶ß®©™´¨≠ÆØ∞±≤≥¥µ∂∑∏π∫ªºΩæø\
    ¿¡¬√ƒ≈∆«»…\u{a0}ÀÃÕŒœ–—“”‘’÷◊ÿŸ⁄€‹›ﬁﬂ‡·‚„‰ÂÊÁËÈÍÎÏÌÓÔ\u{f8ff}ÒÚÛÙıˆ˜¯˘˙˚¸˝˛ˇ";

/// The text of a file in UTF-8, UTF-16, Windows-1252 or Mac Roman. It has no byte-order mark, and
/// its lines end with LF.
///
/// # Errors
/// When the file is no text: a sentence says what it is and what to do.
pub fn decode(bytes: &[u8]) -> Result<String, String> {
    if let Some(sentence) = document(bytes) {
        return Err(sentence);
    }
    // Most letters of our texts are ASCII, and UTF-16 gives each of those a zero byte.
    let wide = |from: usize| {
        bytes.iter().skip(from).step_by(2).filter(|byte| **byte == 0).count() > bytes.len() / 4
    };
    let text = match bytes {
        [0xff, 0xfe, ..] => utf16(bytes, u16::from_le_bytes),
        [0xfe, 0xff, ..] => utf16(bytes, u16::from_be_bytes),
        _ if wide(1) => utf16(bytes, u16::from_le_bytes),
        _ if wide(0) => utf16(bytes, u16::from_be_bytes),
        _ => narrow(bytes),
    };
    let controls = text.bytes().filter(|byte| matches!(byte, 0..=8 | 14..=26 | 28..=31)).count();
    if controls > text.len() / 32 {
        return Err(say!("file.not-text"));
    }
    Ok(text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n"))
}

/// The advice for a word processor's document, a PDF or an archive; nothing for other files.
#[must_use]
pub fn document(bytes: &[u8]) -> Option<String> {
    let holds = |part: &[u8]| bytes.windows(part.len()).any(|window| window == part);
    let save = |kind: String| say!("file.document", kind);
    Some(match bytes {
        [b'P', b'K', 3, 4, ..] if holds(b"opendocument.text") => save(say!("file.document.odt")),
        [b'P', b'K', 3, 4, ..] if holds(b"word/document") => save(say!("file.document.docx")),
        [b'P', b'K', 3, 4, ..] => say!("file.zip"),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => save(say!("file.document.doc")),
        _ if bytes.starts_with(b"{\\rtf") => save(say!("file.document.rtf")),
        _ if bytes.starts_with(b"%PDF-") => say!("file.pdf"),
        _ => return None,
    })
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> String {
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
