//! The languages of the program's own texts. A lesson file brings its own.

use std::sync::atomic::{AtomicUsize, Ordering};

use serde::{Deserialize, Serialize};

#[cfg(inside)]
macro_rules! own {
    ($file:literal) => {
        Some(include_str!(concat!("../texts/", $file, ".txt")))
    };
}

#[cfg(not(inside))]
macro_rules! own {
    ($file:literal) => {{
        static TEXT: std::sync::OnceLock<Option<String>> = std::sync::OnceLock::new();
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/texts/", $file, ".txt");
        TEXT.get_or_init(|| std::fs::read_to_string(path).ok()).as_deref()
    }};
}

macro_rules! languages {
    ($($name:ident: $tag:literal, $file:literal, $own:literal;)*) => {
        /// A language.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Language {
            $(#[doc = $tag] $name,)*
        }

        impl Language {
            /// All languages.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// The tag for `lang`.
            #[must_use]
            pub const fn tag(self) -> &'static str {
                match self {
                    $(Self::$name => $tag,)*
                }
            }

            /// What the language calls itself. The page shows it before it has the catalogue.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$name => $own,)*
                }
            }

            /// The text of the language's catalogue.
            #[must_use]
            pub fn catalogue(self) -> Option<&'static str> {
                match self {
                    $(Self::$name => crate::file!(concat!("texts/", $file, ".txt"), own!($file)),)*
                }
            }
        }
    };
}

languages! {
    Portuguese: "pt-BR", "pt", "Português";
    English: "en", "en", "English";
    Spanish: "es", "es", "Español";
}

/// The place in [`Language::ALL`] of the language in which the person reads the program.
static READER: AtomicUsize = AtomicUsize::new(0);

impl Default for Language {
    /// The course's language, in which every text is written first.
    fn default() -> Self {
        Self::Portuguese
    }
}

impl Language {
    /// By a language tag, `pt-BR` or `en`. A language that the program lacks gets the course's.
    #[must_use]
    pub fn of(tag: &str) -> Self {
        Self::known(tag).unwrap_or_default()
    }

    /// The language of a tag, if the program speaks it.
    #[must_use]
    pub fn known(tag: &str) -> Option<Self> {
        let main = tag.split('-').next()?;
        Self::ALL.iter().copied().find(|language| language.short().eq_ignore_ascii_case(main))
    }

    /// The tag without a region, as the file of a translation has it.
    #[must_use]
    pub fn short(self) -> &'static str {
        self.tag().split('-').next().unwrap_or_default()
    }

    /// The name that one of the course's files has in this language: `curso.en.md` for `curso.md`.
    #[must_use]
    pub fn file(self, name: &str) -> String {
        match name.rsplit_once('.').filter(|_| self != Self::default()) {
            Some((stem, ending)) => [stem, self.short(), ending].join("."),
            None => name.to_owned(),
        }
    }

    /// The original of one of the course's files, and the language that the name says, if any.
    #[must_use]
    pub fn of_file(name: &str) -> (String, Option<Self>) {
        let parts = name.rsplit_once('.').and_then(|(rest, ending)| {
            let (stem, tag) = rest.rsplit_once('.')?;
            Some(([stem, ending].join("."), Some(Self::known(tag)?)))
        });
        parts.unwrap_or_else(|| (name.to_owned(), None))
    }

    /// The language for a list of tags, such as a system's. Portuguese wins anywhere in the list.
    /// Otherwise the first tag that the program speaks wins, and English if there is none.
    /// `web/boot.js` follows the same rule.
    #[must_use]
    pub fn preferred<'t>(tags: impl IntoIterator<Item = &'t str>) -> Self {
        let known: Vec<Self> = tags.into_iter().filter_map(Self::known).collect();
        let own = known.iter().find(|it| **it == Self::default());
        own.or(known.first()).copied().unwrap_or(Self::English)
    }

    /// The language in which the person reads the page or `enxame`. The coach speaks the lesson's
    /// language instead.
    #[must_use]
    pub fn reader() -> Self {
        Self::ALL.get(READER.load(Ordering::Relaxed)).copied().unwrap_or_default()
    }

    /// Makes this language the [`reader`](Self::reader)'s.
    pub fn choose(self) {
        READER.store(self as usize, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn portuguese_wins_anywhere_in_a_list_and_english_is_for_everybody_else() {
        assert_eq!(Language::preferred(["en-US", "es", "pt-PT"]), Language::Portuguese);
        assert_eq!(Language::preferred(["fr", "es-MX", "en"]), Language::Spanish);
        assert_eq!(Language::preferred(["de-DE"]), Language::English);
    }

    #[test]
    fn a_file_has_its_language_in_its_name() {
        assert_eq!(Language::Spanish.file("a.md"), "a.es.md");
        assert_eq!(Language::of_file("a.es.md"), ("a.md".into(), Some(Language::Spanish)));
        assert_eq!(Language::of_file("a.v1.md"), ("a.v1.md".into(), None));
    }
}
