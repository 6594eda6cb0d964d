//! The languages that the program speaks. A lesson's file brings its own texts.

use std::sync::atomic::{AtomicUsize, Ordering};

use serde::{Deserialize, Serialize};

macro_rules! tongues {
    ($($name:ident: $tag:literal, $file:literal, $own:literal;)*) => {
        /// A language.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Tongue {
            $(#[doc = $tag] $name,)*
        }

        impl Tongue {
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
                    $(Self::$name => crate::file!(
                        concat!("texts/", $file),
                        Some(include_str!(concat!("../texts/", $file)))
                    ),)*
                }
            }
        }
    };
}

tongues! {
    Portuguese: "pt-BR", "pt.txt", "Português";
    English: "en", "en.txt", "English";
}

/// The place in [`Tongue::ALL`] of the language in which the person reads the program.
static READER: AtomicUsize = AtomicUsize::new(0);

impl Default for Tongue {
    /// The course's language, in which every text is written first.
    fn default() -> Self {
        Self::Portuguese
    }
}

impl Tongue {
    /// By a language tag, `pt-BR` or `en`. A language that the program lacks gets the course's.
    #[must_use]
    pub fn of(tag: &str) -> Self {
        Self::known(tag).unwrap_or_default()
    }

    /// The language of a tag, if the program speaks it.
    #[must_use]
    pub fn known(tag: &str) -> Option<Self> {
        let main = tag.split('-').next()?;
        Self::ALL.iter().copied().find(|tongue| tongue.short().eq_ignore_ascii_case(main))
    }

    /// The tag without a region, as the file of a translation has it.
    #[must_use]
    pub fn short(self) -> &'static str {
        self.tag().split('-').next().unwrap_or_default()
    }

    /// The language that was chosen in the page; `enxame` chooses none. The coach speaks the
    /// lesson's language instead.
    #[must_use]
    pub fn reader() -> Self {
        Self::ALL.get(READER.load(Ordering::Relaxed)).copied().unwrap_or_default()
    }

    /// Makes this language the [`reader`](Self::reader)'s.
    pub fn choose(self) {
        READER.store(self as usize, Ordering::Relaxed);
    }
}
