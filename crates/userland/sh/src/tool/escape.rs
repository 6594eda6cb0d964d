//! Bytes as text, and the escapes that name a character or a byte: `\r`, `\x0d`, `\o015`, `\cM`.
//!
//! Tools work on text, but must hand on a file in Latin-1 unharmed. A byte that is no UTF-8
//! therefore travels as a private character, and becomes the byte again when it is written.

/// The private character of the byte 0.
const BYTE: u32 = 0x10_ff00;
/// The first byte of each such character in UTF-8.
const LEAD: u8 = 0xf4;

/// The character that stands for a byte.
pub(super) fn of_byte(byte: u8) -> char {
    let private = char::from_u32(BYTE + u32::from(byte)).filter(|_| !byte.is_ascii());
    private.unwrap_or(char::from(byte))
}

/// Any bytes as a text from which [`bytes`] gives them back.
pub(super) fn text(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().copied().map(of_byte));
    }
    text
}

/// Adds the bytes of a text.
pub(super) fn write(out: &mut Vec<u8>, text: &str) {
    if !text.as_bytes().contains(&LEAD) {
        return out.extend_from_slice(text.as_bytes());
    }
    for c in text.chars() {
        match u32::from(c).checked_sub(BYTE) {
            Some(byte) => out.push(byte as u8),
            None => out.extend(c.encode_utf8(&mut [0; 4]).bytes()),
        }
    }
}

/// The bytes of a text.
pub(super) fn bytes(text: &str) -> Vec<u8> {
    let mut all = Vec::new();
    write(&mut all, text);
    all
}

/// C's letters for control characters.
const LETTERS: [(char, u8); 7] =
    [('a', 7), ('b', 8), ('t', 9), ('n', 10), ('v', 11), ('f', 12), ('r', 13)];

/// The letter of a control character, if C has one.
pub(super) fn letter(byte: u8) -> Option<char> {
    LETTERS.iter().find(|(_, own)| *own == byte).map(|(letter, _)| *letter)
}

/// Whose escapes are read. All have C's letters; `\b` is a word's edge for sed and Perl.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Escapes {
    /// `\xHH`, `\oNNN`, `\dNNN`, `\cX`
    Sed,
    /// `\xHH`, `\NNN`
    Awk,
    /// `\NNN`
    Tr,
    /// `\xHH`, `\0NN`, `\cX`, `\e`
    Perl,
}

impl Escapes {
    /// The character that an escape at the front names, and the escape's length. Escapes for the
    /// bytes of one character of UTF-8 are read together.
    pub(super) fn read(self, chars: &[char]) -> Option<(char, usize)> {
        let (first, length) = self.byte(chars)?;
        let (mut bytes, mut used) = (vec![first], length);
        while bytes.len() < first.leading_ones() as usize
            && let Some((byte, length)) = self.byte(chars.get(used..)?)
        {
            bytes.push(byte);
            used += length;
        }
        let whole = std::str::from_utf8(&bytes).ok().and_then(|text| text.chars().next());
        Some(whole.map_or((of_byte(first), length), |c| (c, used)))
    }

    fn byte(self, chars: &[char]) -> Option<(u8, usize)> {
        let ['\\', kind, rest @ ..] = chars else { return None };
        let (skip, radix, most) = match (kind, self) {
            ('b', Self::Sed | Self::Perl) => return None,
            ('e', Self::Perl) => return Some((0x1b, 2)),
            ('c', Self::Sed | Self::Perl) => {
                return Some((u8::try_from(*rest.first()?).ok()?.to_ascii_uppercase() ^ 0x40, 3));
            }
            ('x', Self::Sed | Self::Awk | Self::Perl) => (2, 16, 2),
            ('o', Self::Sed) => (2, 8, 3),
            ('d', Self::Sed) => (2, 10, 3),
            ('0'..='7', Self::Awk | Self::Tr) | ('0', Self::Perl) => (1, 8, 3),
            _ => return LETTERS.iter().find(|(own, _)| own == kind).map(|(_, byte)| (*byte, 2)),
        };
        let digits = chars.iter().skip(skip).take(most).map_while(|c| c.to_digit(radix));
        let (value, count) = digits.fold((0, 0), |(sum, count), it| (sum * radix + it, count + 1));
        (count > 0).then_some((value as u8, skip + count))
    }

    /// A text with its escapes read. A backslash before one of `plain` is dropped; others stay.
    pub(super) fn resolve(self, text: &str, plain: &[char]) -> String {
        let chars: Vec<char> = text.chars().collect();
        let (mut rest, mut out) = (chars.as_slice(), String::new());
        loop {
            let (c, used) = match (self.read(rest), rest) {
                (Some(named), _) => named,
                (None, ['\\', c, ..]) if plain.contains(c) => (*c, 2),
                (None, [c, ..]) => (*c, 1),
                (None, []) => return out,
            };
            out.push(c);
            rest = rest.get(used..).unwrap_or_default();
        }
    }
}
