//! Redis's way to write words on a line, in its config file and at its prompt.

/// A word in quotes, with every byte that is not plain ASCII escaped.
pub(super) fn quoted(word: &str) -> String {
    let mut out = "\"".to_owned();
    for byte in word.bytes() {
        match byte {
            b'\'' => out.push('\''),
            _ => out.extend(byte.escape_ascii().map(char::from)),
        }
    }
    out + "\""
}

/// Words as a line that [`split`] reads.
pub(in crate::data) fn line<S: AsRef<str>>(words: &[S]) -> String {
    words.iter().map(|word| quoted(word.as_ref())).collect::<Vec<_>>().join(" ")
}

/// The words of a line; `None` if its quotes do not close.
pub(super) fn split(line: &str) -> Option<Vec<String>> {
    let (mut words, mut bytes) = (Vec::new(), line.bytes().peekable());
    loop {
        while bytes.next_if(u8::is_ascii_whitespace).is_some() {}
        if bytes.peek().is_none() {
            return Some(words);
        }
        let (mut word, mut quote) = (Vec::new(), None);
        loop {
            match (bytes.next(), quote) {
                (None, Some(_)) => return None,
                (None | Some(b' ' | b'\t' | b'\r' | b'\n'), None) => break,
                (Some(byte @ (b'"' | b'\'')), None) => quote = Some(byte),
                (byte, Some(_)) if byte == quote => {
                    bytes.peek().is_none_or(u8::is_ascii_whitespace).then_some(())?;
                    break;
                }
                (Some(b'\\'), Some(b'"')) => word.push(match bytes.next()? {
                    b'n' => b'\n',
                    b'r' => b'\r',
                    b't' => b'\t',
                    b'x' if bytes.peek().is_some_and(u8::is_ascii_hexdigit) => {
                        let mut digit = || char::from(bytes.next()?).to_digit(16);
                        (digit()? * 16 + digit()?) as u8
                    }
                    byte => byte,
                }),
                (Some(b'\\'), Some(_)) => word.push(bytes.next_if_eq(&b'\'').unwrap_or(b'\\')),
                (Some(byte), _) => word.push(byte),
            }
        }
        words.push(String::from_utf8_lossy(&word).into_owned());
    }
}
