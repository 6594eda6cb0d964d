//! What the page, the coach and `enxame` say to a person: one catalogue for each language, in
//! `texts/`. A text that a language lacks is said in Portuguese.
//!
//! Code names a text by its key, through [`say!`] or [`text!`] and always as a literal, so that
//! `tests/catalogues.rs` can hold keys and placeholders against the catalogues. What the simulated
//! programs print is not here: it is the same in every language. The lab's notes about it are here,
//! and `api::note!` names them.
//!
//! Portuguese is the source of every text. No language can be added, because [`Language`] is public
//! and exhaustive.

pub mod format;

mod language;
mod missing;

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::OnceLock;

pub use language::Language;
pub use missing::repeated_key;

/// A text with its placeholders filled, as a `String`: `say!("key", name, count = list.len())` in
/// the reader's language, and `say!(language => "key", name)` in another one. When `count` is 1 and
/// the catalogue has `key.one`, that text is taken.
#[macro_export]
macro_rules! say {
    ($key:literal $($values:tt)*) => {
        $crate::say!($crate::Language::reader() => $key $($values)*)
    };
    ($language:expr => $key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::Text($key)
            .fill($language, &[$((stringify!($name), &$crate::say!(@ $name $($value)?))),*])
    };
    (@ $name:ident) => { $name };
    (@ $name:ident $value:expr) => { $value };
}

/// The [`Text`] of a key, for tables and constants. It can be said later, in any language.
/// `text!(language => "key")` says it at once, as a `&'static str`.
#[macro_export]
macro_rules! text {
    ($language:expr => $key:literal) => {
        $crate::Text($key).of($language)
    };
    ($key:literal) => {
        $crate::Text($key)
    };
}

/// A file of a language: fetched from `path` beside the page in a browser, and `built_in`
/// elsewhere.
#[macro_export]
macro_rules! file {
    ($path:expr, $built_in:expr) => {
        if $crate::FETCHED { $crate::fetch($path) } else { $built_in }
    };
}

/// Whether the files of languages are fetched.
#[doc(hidden)]
pub const FETCHED: bool = cfg!(all(feature = "fetched", target_arch = "wasm32"));

type Fetch = fn(&str) -> Option<&'static str>;

static FETCH: OnceLock<Fetch> = OnceLock::new();

/// Tells how a program in a browser gets a file beside the page.
pub fn fetch_with(fetch: Fetch) {
    FETCH.get_or_init(|| fetch);
}

#[doc(hidden)]
#[must_use]
pub fn fetch(path: &str) -> Option<&'static str> {
    FETCH.get()?(path)
}

/// A text of the catalogues, by its key. Make one with [`text!`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Text(#[doc(hidden)] pub &'static str);

impl Text {
    /// The text in a language. A key that no catalogue has stands for itself.
    #[must_use]
    pub fn of(self, language: Language) -> &'static str {
        let Self(key) = self;
        missing::nearest(language, key, find).map_or(key, |(_, text)| text)
    }

    /// The text in the reader's language.
    #[must_use]
    pub fn read(self) -> &'static str {
        self.of(Language::reader())
    }

    /// The text in a language, with its placeholders filled. [`say!`] is the short way to it.
    #[must_use]
    pub fn fill(self, language: Language, values: &[(&str, &dyn Display)]) -> String {
        language.wording()(self.0, values)
    }
}

impl Language {
    /// Gives the text of a key with its placeholders filled. The lab's notes are worded with this,
    /// since their keys are data.
    pub fn wording(self) -> impl Fn(&str, &[(&str, &dyn Display)]) -> String {
        move |key, values| {
            let (language, text) = missing::nearest(self, key, find).unwrap_or((self, key));
            let one =
                values.iter().any(|(name, value)| *name == "count" && value.to_string() == "1");
            let singular = one.then(|| find(language, &format!("{key}.one"))).flatten();
            format::fill(singular.unwrap_or(text), values)
        }
    }
}

impl Display for Text {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.pad(self.read())
    }
}

/// The files into which a published page's catalogue is split.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The page starts with it.
    Main,
    /// "Por quê?", the coach's rarer advice, a lesson's errors, the course's search and the way
    /// back. A first answer rarely needs one of these.
    Later,
    /// The teachers' tools, the rehearsal and the certificate, which no lesson needs. The page
    /// fetches it with its deferred code.
    Tools,
}

impl Part {
    /// In the order in which they are needed.
    pub const ALL: [Self; 3] = [Self::Main, Self::Later, Self::Tools];

    /// The part that has a key.
    #[must_use]
    pub fn of(key: &str) -> Self {
        const LATER: [&str; 20] = [
            "advice",
            "coach.argument",
            "coach.compare",
            "coach.contrast",
            "coach.misread",
            "coach.slip",
            "coach.waiting",
            "coach.weaker",
            "diagnose",
            "embed",
            "enxame",
            "explain",
            "finding",
            "page.record",
            "reference",
            "report",
            "scorm",
            "topics",
            "way-back",
            "why",
        ];
        const TOOLS: [&str; 16] = [
            "certificate",
            "class",
            "draft",
            "files",
            "import",
            "page.build",
            "page.certificate",
            "page.hand-out",
            "page.recipe",
            "page.rehearsal",
            "page.revision",
            "page.teachers",
            "paper",
            "proof",
            "rehearse",
            "translation",
        ];
        let has_key = |group: &&str| key.strip_prefix(group).is_some_and(|it| it.starts_with('.'));
        if TOOLS.iter().any(has_key) {
            return Self::Tools;
        }
        if LATER.iter().any(has_key) { Self::Later } else { Self::Main }
    }

    /// Its path beside the page.
    #[must_use]
    pub fn file(self, language: Language) -> String {
        let ending = match self {
            Self::Main => ".txt",
            Self::Later => ".later.txt",
            Self::Tools => ".tools.txt",
        };
        ["texts/", language.short(), ending].concat()
    }
}

/// Whether a published page fetches a key's text only when it is needed.
#[must_use]
pub fn comes_later(key: &str) -> bool {
    Part::of(key) != Part::Main
}

/// The keys under which a published page's catalogue has the title of a lesson and its topics,
/// so that a student downloads them in one language.
#[must_use]
pub fn lesson_keys(file: &str) -> [String; 2] {
    ["title.", "topics."].map(|group| [group, file].concat())
}

type Read = OnceLock<BTreeMap<&'static str, String>>;

/// A language's own text of a key.
#[must_use]
pub fn find(language: Language, key: &str) -> Option<&'static str> {
    static READ: [[Read; Part::ALL.len()]; Language::ALL.len()] =
        [const { [const { OnceLock::new() }; Part::ALL.len()] }; Language::ALL.len()];
    if FETCHED
        && language != Language::reader()
        && let Some(repeated) = repeated_key(language, key)
    {
        return find(Language::reader(), &repeated);
    }
    let parts = &READ[language as usize];
    find_in(&parts[Part::Main as usize], key, &|| language.catalogue()).or_else(|| {
        let part = Some(Part::of(key)).filter(|part| FETCHED && *part != Part::Main)?;
        find_in(&parts[part as usize], key, &|| fetch(&part.file(language)))
    })
}

/// Reads a file at its first use. One that has not come is asked for again the next time.
fn find_in(
    read: &'static Read,
    key: &str,
    file: &dyn Fn() -> Option<&'static str>,
) -> Option<&'static str> {
    if read.get().is_none() {
        let mut texts = BTreeMap::new();
        texts.extend(format::read(file()?).ok()?);
        read.get_or_init(|| texts);
    }
    read.get()?.get(key).map(String::as_str)
}
