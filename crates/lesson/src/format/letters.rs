//! Capital and small letters.
//!
//! Texts in Portuguese and English are changed without the library's tables, which weigh 25 kB of
//! the page's first part. Other alphabets use the tables.

/// The text in small letters.
pub fn small(text: &str) -> String {
    if text.chars().any(|c| c > 'ÿ') {
        return text.to_lowercase();
    }
    let one = |c| match c {
        'À'..='Þ' if c != '×' => char::from_u32(u32::from(c) + 0x20).unwrap_or(c),
        _ => c.to_ascii_lowercase(),
    };
    text.chars().map(one).collect()
}

/// The text with a capital at its beginning.
pub(crate) fn capital(text: &str) -> String {
    let mut rest = text.chars();
    let Some(first) = rest.next() else { return String::new() };
    let big = match first {
        'à'..='þ' if first != '÷' => char::from_u32(u32::from(first) - 0x20).unwrap_or(first),
        // Between them stand signs.
        'µ' | 'ß' | 'ÿ'..'\u{2000}' | '\u{2100}'..'\u{2190}' | '\u{2460}'.. => {
            return first.to_uppercase().chain(rest).collect();
        }
        _ => first.to_ascii_uppercase(),
    };
    std::iter::once(big).chain(rest).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_letters_change_as_the_librarys_tables_say() {
        for letter in (0..0x3000).filter_map(char::from_u32) {
            let word = format!("{letter}A b");
            assert_eq!(small(&word), word.to_lowercase());
            let wanted: String = letter.to_uppercase().chain("A b".chars()).collect();
            assert_eq!(capital(&word), wanted);
        }
        assert_eq!((small(""), capital("")), (String::new(), String::new()));
    }
}
