//! Unicode normalization. In wasm the JavaScript engine does it, so its tables are not downloaded.

#[cfg(not(target_arch = "wasm32"))]
use unicode_normalization::{UnicodeNormalization, is_nfc};

/// A text as a keyboard types it (NFC). macOS stores each accent behind its letter.
#[must_use]
pub fn composed(text: &str) -> String {
    cfg_select! {
        target_arch = "wasm32" => js_sys::JsString::from(text).normalize("NFC").into(),
        _ => if is_nfc(text) { text.to_owned() } else { text.nfc().collect() },
    }
}

/// A text without the accents of Latin letters.
#[must_use]
pub fn without_accents(text: &str) -> String {
    let mut decomposed: String = cfg_select! {
        target_arch = "wasm32" => js_sys::JsString::from(text).normalize("NFD").into(),
        _ => text.nfd().collect(),
    };
    decomposed.retain(|sign| !matches!(sign, '\u{300}'..='\u{36f}'));
    decomposed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accents_are_joined_and_removed_in_any_language() {
        assert_eq!(composed("lic\u{327}a\u{303}o Dvor\u{30c}a\u{301}k"), "lição Dvořák");
        assert_eq!(without_accents("Lição, Muñoz, Dvořák"), "Licao, Munoz, Dvorak");
    }
}
