//! The format of a catalogue, which the head of `texts/pt.txt` explains to translators.

use std::fmt::Display;

/// The keys and texts of a catalogue, in its order.
///
/// # Errors
/// The number of the first line that is neither a text, nor its continuation, nor a comment.
pub fn read(catalogue: &str) -> Result<Vec<(&str, String)>, usize> {
    let mut texts: Vec<(&str, String)> = Vec::new();
    for (place, line) in catalogue.lines().enumerate() {
        if line.trim().is_empty() || line.starts_with('#') {
            continue;
        }
        if line.starts_with(' ') {
            let (_, text) = texts.last_mut().ok_or(place + 1)?;
            if !text.is_empty() && !text.ends_with('\n') {
                text.push(' ');
            }
            text.push_str(&unescaped(line.trim()));
        } else {
            let (key, text) = line.split_once(" =").ok_or(place + 1)?;
            texts.push((key, unescaped(text.trim())));
        }
    }
    Ok(texts)
}

/// A text as one line of a catalogue.
#[must_use]
pub fn line(key: &str, text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace('\n', "\\n");
    let text = text.strip_prefix(' ').map_or(text.clone(), |rest| format!("\\s{rest}"));
    let text = text.strip_suffix(' ').map_or(text.clone(), |rest| format!("{rest}\\s"));
    format!("{key} = {text}\n")
}

fn unescaped(text: &str) -> String {
    let plain = |piece: &str| piece.replace("\\n", "\n").replace("\\s", " ");
    text.split("\\\\").map(plain).collect::<Vec<_>>().join("\\")
}

/// The names of a text's placeholders. The braces of `${name}` and `{{name}}` are text.
pub fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices('{').filter_map(|(at, _)| placeholder(text, at))
}

fn placeholder(text: &str, at: usize) -> Option<&str> {
    let (name, _) = text[at + 1..].split_once('}')?;
    let is_name = !name.is_empty() && name.bytes().all(|b| b.is_ascii_lowercase() || b == b'_');
    (is_name && !text[..at].ends_with(['$', '{'])).then_some(name)
}

/// A text with each of `values` in its placeholder.
pub(crate) fn fill(text: &str, values: &[(&str, &dyn Display)]) -> String {
    let mut filled = String::new();
    let mut done = 0;
    for (at, _) in text.match_indices('{') {
        let name = placeholder(text, at);
        if let Some((name, value)) = values.iter().find(|(given, _)| Some(*given) == name) {
            filled.push_str(&text[done..at]);
            filled.push_str(&value.to_string());
            done = at + name.len() + 2;
        }
    }
    filled + &text[done..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_indented_line_continues_a_text() {
        let texts = read("# a comment\na = one\n  two\\n\n  three\\s\n\nb =\n  C:\\\\new\n");
        let expected = vec![("a", "one two\nthree ".to_owned()), ("b", "C:\\new".to_owned())];
        assert_eq!(texts, Ok(expected));
    }

    #[test]
    fn a_text_is_read_as_it_was_written() {
        let text = "  one\n C:\\new  ";
        assert_eq!(read(&line("a", text)), Ok(vec![("a", text.to_owned())]));
    }

    #[test]
    fn a_line_without_a_key_is_named() {
        assert_eq!(read("a = one\ntwo\n"), Err(2));
    }

    #[test]
    fn only_placeholders_are_filled() {
        let text = "{a} ${a} {{a}} {{.Name}} {b}";
        assert_eq!(fill(text, &[("a", &"{b}"), ("b", &2)]), "{b} ${a} {{a}} {{.Name}} 2");
        assert_eq!(placeholders(text).collect::<Vec<_>>(), ["a", "b"]);
    }
}
