//! Finds the curly quotes that a phone's keyboard or a word processor has put in place of straight
//! ones. The editor changes none unasked, because a file may hold them on purpose.

use crate::widgets::text_editor::straight_quote;

/// The endings of files that hold prose, where curly quotes are at home.
const PROSE: [&str; 4] = [".md", ".txt", ".html", ".htm"];

/// A text with misplaced curly quotes.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct CurlyQuotes {
    /// The first line that has one, from 1.
    pub(super) line: u32,
    pub(super) straightened: String,
}

pub(super) fn find(path: &str, text: &str) -> Option<CurlyQuotes> {
    if text.is_ascii() || PROSE.iter().any(|ending| path.ends_with(ending)) {
        return None;
    }
    let (mut first, mut straightened) = (None, String::new());
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        let straight = straighten(line);
        first = first.or((straight != line).then_some(number));
        straightened.push_str(&straight);
    }
    Some(CurlyQuotes { line: first?, straightened })
}

/// Leaves alone comments, apostrophes, and whatever stands between straight quotes.
fn straighten(line: &str) -> String {
    let mut straight = String::new();
    let mut open_quote = None;
    for (at, character) in line.char_indices() {
        let (before, after) = (&line[..at], &line[at + character.len_utf8()..]);
        let begins_word = before.chars().next_back().is_none_or(char::is_whitespace);
        if character == '#' && begins_word && open_quote.is_none() {
            return straight + &line[at..];
        }
        let is_inside_word =
            before.ends_with(char::is_alphabetic) && after.starts_with(char::is_alphabetic);
        if open_quote == Some(character) {
            open_quote = None;
        } else if matches!(character, '"' | '\'') && !is_inside_word && after.contains(character) {
            open_quote = open_quote.or(Some(character));
        }
        let replacement = straight_quote(character).filter(|_| !is_inside_word);
        straight.push(replacement.filter(|_| open_quote.is_none()).unwrap_or(character));
    }
    straight
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_line_is_named_and_all_are_straightened() {
        let found = find("/root/a.yml", "ports:\r\n  - “80:80” # “web”\r\nuser: ‘ana’");
        let straightened = "ports:\r\n  - \"80:80\" # “web”\r\nuser: 'ana'".to_owned();
        assert_eq!(found, Some(CurlyQuotes { line: 2, straightened }));
        assert_eq!(find(".env", "A=\"b”").unwrap().straightened, "A=\"b\"");
    }

    #[test]
    fn quotes_that_belong_to_a_text_are_left_alone() {
        for text in ["# diga “oi”", "a: \"diga “oi”\"", "a: 'o “b”'", "a: caixa d’água", "é"]
        {
            assert_eq!(find("a.yml", text), None, "{text}");
        }
        assert_eq!(find("index.html", "<p>“Oi”</p>"), None);
    }
}
