//! The format of the files that hold what programs print.
//!
//! ```text
//! Whatever stands before the first key is a comment.
//! @@ ready: {name} listens on port {0}
//! @@ ready.old: Ready
//! @@ no-file, no-folder = 2
//! A text runs to the next key,
//! over as many lines as it needs.
//! ```
//!
//! - A line `@@ KEY` begins a text. Its first line may follow behind `: `. Several keys may share
//!   a text, and `= STATUS` is the status of a program that ends with it.
//! - `KEY.VARIANT` takes the place of `KEY` for one program or edition ([`Texts::variant`]).
//! - `{0}` to `{9}` are the values that the code gives. `{word}` and `{%F}` are filled in by the
//!   program, which mostly takes a word as the key of another text. Other braces are plain text.
//!
//! Code names a text through [`printed!`](crate::printed), always by a literal. So a test can hold
//! the code against the files with [`faults`], which finds a key that no file has, a value that the
//! code does not give, and a text that nothing names.

mod check;
mod index;

pub use check::faults;

/// A [`Text`]: `printed!("no-table", name)`. The values are anything that can be displayed.
#[macro_export]
macro_rules! printed {
    ($key:literal $(, $value:expr)* $(,)?) => {
        $crate::texts::Text { key: $key, values: vec![$($value.to_string()),*] }
    };
}

/// The key of a text with the values for its placeholders. Make one with
/// [`printed!`](crate::printed).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text {
    /// The key, without a variant.
    pub key: &'static str,
    /// What `{0}` to `{9}` stand for.
    pub values: Vec<String>,
}

/// Files of texts. Of two texts with one key, that of the earlier file is taken.
#[derive(Clone, Copy, Debug)]
pub struct Texts(pub &'static [&'static str]);

/// A text as it stands in its file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Section {
    keys: &'static str,
    /// The status of a program that ends with this text.
    pub status: i32,
    /// Its lines, each with its line break.
    pub lines: &'static str,
}

impl Section {
    fn read(source: &'static str) -> Self {
        let (line, below) = source.split_once('\n').unwrap_or((source, ""));
        let (head, lines) = match line.find(": ") {
            Some(colon) => (&line[..colon], &source[colon + 2..]),
            None => (line, below),
        };
        let (keys, status) = head.split_once(" = ").unwrap_or((head, "0"));
        let status = status.parse();
        assert!(status.is_ok(), "the status of the text {keys} is no number");
        Self { keys, status: status.unwrap_or_default(), lines }
    }

    /// Its keys, with their variants.
    pub fn keys(self) -> impl Iterator<Item = &'static str> {
        self.keys.split(", ")
    }

    /// Its lines without the last line break.
    #[must_use]
    pub fn text(self) -> &'static str {
        self.lines.strip_suffix('\n').unwrap_or(self.lines)
    }
}

/// The texts of one file, in their order.
pub fn sections(file: &'static str) -> impl Iterator<Item = Section> {
    let begins_line = move |at: &usize| *at == 0 || file[..*at].ends_with('\n');
    let mut starts = file.match_indices("@@ ").map(|(at, _)| at).filter(begins_line).peekable();
    std::iter::from_fn(move || {
        let start = starts.next()?;
        Some(Section::read(&file[start + 3..starts.peek().copied().unwrap_or(file.len())]))
    })
}

impl Texts {
    /// The texts of all files, in their order.
    pub fn sections(self) -> impl Iterator<Item = Section> {
        self.0.iter().copied().flat_map(sections)
    }

    /// The text of exactly that key.
    #[must_use]
    pub fn find(self, key: &str) -> Option<Section> {
        self.0.iter().find_map(|file| index::find(file, key))
    }

    /// The text of a key in the first of these variants that has one, else that of the plain key.
    #[must_use]
    pub fn variant(self, key: &str, variants: &[&str]) -> Option<Section> {
        let mut variants = variants.iter().map(|variant| [key, variant].join("."));
        variants.find_map(|key| self.find(&key)).or_else(|| self.find(key))
    }

    /// A text that needs no variant and no word of a program, filled in and without its last line
    /// break. A key that no file has stands for itself.
    #[must_use]
    pub fn say(self, text: &Text) -> String {
        let inner = |word: &str| Some(text.fill(self.find(word)?.text(), &|_| None));
        text.fill(self.find(text.key).map_or(text.key, Section::text), &inner)
    }
}

impl Text {
    /// Fills the placeholders of `lines` with its values, and with what `word` answers. A
    /// placeholder without a value stays as it is, so that it is seen.
    #[must_use]
    pub fn fill(&self, lines: &str, word: &dyn Fn(&str) -> Option<String>) -> String {
        let value = |name: &str| match name.parse::<usize>() {
            Ok(place) => self.values.get(place).cloned(),
            Err(_) => word(name),
        };
        let mut pieces = lines.split('{');
        let mut filled = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            match placeholder(piece).and_then(|(name, rest)| Some((value(name)?, rest))) {
                Some((value, rest)) => filled.extend([&value, rest]),
                None => filled.extend(["{", piece]),
            }
        }
        filled
    }
}

/// The placeholder with which the text behind a `{` begins, and the rest of that text.
fn placeholder(piece: &str) -> Option<(&str, &str)> {
    let (name, rest) = piece.split_once('}')?;
    let is_word = name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-');
    (name.starts_with('%') || is_word && !name.is_empty()).then_some((name, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWN: &str = "A comment.\n@@ ready: port {0}: {mark}\n@@ ready.old: old\n\
                       @@ gone, lost = 2\n\n{\"a\":{1}} @@ b\n@@ empty\n";
    const TEXTS: Texts = Texts(&[OWN, "@@ ready: hidden\n@@ mark: *{0}*\n"]);

    #[test]
    fn a_text_runs_to_the_next_key() {
        let lost = TEXTS.find("lost").unwrap();
        assert_eq!((lost.status, lost.lines), (2, "\n{\"a\":{1}} @@ b\n"));
        assert_eq!(TEXTS.find("empty").unwrap().lines, "");
        assert_eq!(TEXTS.find("read"), None);
    }

    #[test]
    fn a_variant_comes_before_its_key() {
        assert_eq!(TEXTS.variant("ready", &["new", "old"]).unwrap().text(), "old");
        assert_eq!(TEXTS.variant("ready", &["new"]).unwrap().text(), "port {0}: {mark}");
    }

    #[test]
    fn values_are_filled_in_once_and_mistakes_show() {
        assert_eq!(TEXTS.say(&printed!("ready", "{0}")), "port {0}: *{0}*");
        assert_eq!(TEXTS.say(&printed!("gone", 1, 2)), "\n{\"a\":2} @@ b");
        assert_eq!(TEXTS.say(&printed!("gone", 1)), "\n{\"a\":{1}} @@ b");
        assert_eq!(TEXTS.say(&printed!("redy")), "redy");
    }
}
