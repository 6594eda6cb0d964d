//! What is said when a language lacks a text, or when a browser could not fetch its catalogue.

use crate::{Language, Text, comes_later, text};

/// The languages in which a lesson's rules read the lab's notes.
const OF_RULES: [Language; 2] = [Language::Portuguese, Language::English];

const NOT_FETCHED: Text = text!("page.text-not-fetched");

/// The key under which the published catalogues of the other languages repeat a text, if they do.
/// They repeat the notes that rules read, so that no rule depends on a second download.
#[must_use]
pub fn repeated_key(language: Language, key: &str) -> Option<String> {
    let is_repeated = OF_RULES.contains(&language) && key.starts_with("note.");
    is_repeated.then(|| [language.short(), ".", key].concat())
}

/// Looks a key up in one language.
type Find = fn(Language, &str) -> Option<&'static str>;

/// The nearest text that can be had for a key, with its language. A page never starts without its
/// reader's main catalogue, so only a key that no catalogue has gives nothing.
pub(crate) fn nearest(
    language: Language,
    key: &str,
    find: Find,
) -> Option<(Language, &'static str)> {
    let reader = Language::reader();
    for candidate in [language, Language::default(), reader] {
        if let Some(text) = find(candidate, key) {
            return Some((candidate, text));
        }
    }
    if !comes_later(key) {
        return None;
    }
    let Text(excuse) = NOT_FETCHED;
    Some((reader, find(reader, excuse)?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{find, format};

    /// A browser that has nothing but its reader's main catalogue.
    fn find_in_main(language: Language, key: &str) -> Option<&'static str> {
        find(language, key).filter(|_| language == Language::reader() && !comes_later(key))
    }

    #[test]
    fn the_readers_main_catalogue_has_words_for_every_key_in_every_language() {
        let reader = Language::reader();
        for (key, own) in format::read(reader.catalogue().unwrap()).unwrap() {
            let expected = if comes_later(key) { NOT_FETCHED.read() } else { &own };
            for language in Language::ALL {
                assert_eq!(
                    nearest(*language, key, find_in_main),
                    Some((reader, expected)),
                    "{key}"
                );
            }
        }
    }

    #[test]
    fn a_text_that_has_come_is_said_in_its_own_language() {
        let (language, _) = nearest(Language::Spanish, "coach.slip.no-such-command", find).unwrap();
        assert_eq!(language, Language::Spanish);
        assert_eq!(nearest(Language::Spanish, "no.such.key", find), None);
    }
}
