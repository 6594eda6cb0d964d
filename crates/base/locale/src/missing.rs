//! What is said when a language lacks a text, or when a browser could not fetch its catalogue.

use crate::{Text, Tongue, comes_later, text};

/// The languages in which a lesson's rules read the lab's notes.
const OF_RULES: [Tongue; 2] = [Tongue::Portuguese, Tongue::English];

const NOT_FETCHED: Text = text!("page.text-not-fetched");

/// The key under which the published catalogues of the other languages repeat a text, if they do.
/// They repeat the notes that rules read, so that no rule depends on a second download.
#[must_use]
pub fn repeated_key(tongue: Tongue, key: &str) -> Option<String> {
    let is_repeated = OF_RULES.contains(&tongue) && key.starts_with("note.");
    is_repeated.then(|| [tongue.short(), ".", key].concat())
}

/// Looks a key up in one language.
type Find = fn(Tongue, &str) -> Option<&'static str>;

/// The nearest text that can be had for a key, with its language. A page never starts without its
/// reader's main catalogue, so only a key that no catalogue has gives nothing.
pub(crate) fn nearest(tongue: Tongue, key: &str, find: Find) -> Option<(Tongue, &'static str)> {
    let reader = Tongue::reader();
    for candidate in [tongue, Tongue::default(), reader] {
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
    fn find_in_main(tongue: Tongue, key: &str) -> Option<&'static str> {
        find(tongue, key).filter(|_| tongue == Tongue::reader() && !comes_later(key))
    }

    #[test]
    fn the_readers_main_catalogue_has_words_for_every_key_in_every_language() {
        let reader = Tongue::reader();
        for (key, own) in format::read(reader.catalogue().unwrap()).unwrap() {
            let expected = if comes_later(key) { NOT_FETCHED.read() } else { &own };
            for tongue in Tongue::ALL {
                assert_eq!(nearest(*tongue, key, find_in_main), Some((reader, expected)), "{key}");
            }
        }
    }

    #[test]
    fn a_text_that_has_come_is_said_in_its_own_language() {
        let (tongue, _) = nearest(Tongue::Spanish, "coach.slip.no-such-command", find).unwrap();
        assert_eq!(tongue, Tongue::Spanish);
        assert_eq!(nearest(Tongue::Spanish, "no.such.key", find), None);
    }
}
