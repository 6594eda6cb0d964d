//! The options of a command line, as `getopt_long` reads them.
//!
//! A program declares its options with [`options!`](crate::options) and reads its words with
//! [`Args`]. Reading never fails: each program words for itself what it thinks of an option that it
//! has not declared ([`Args::unknown`]), or of a value that is missing.
//!
//! **Left out:** abbreviations of long names.

/// A table of options, as `&'static [Opt]`.
///
/// Commas separate the options. Each has its names as they are typed, then what it [`Takes`], if
/// anything, and then its [key](Given::key), if that is not its last name.
///
/// ```text
/// options! { "-r" "-R" "--recursive", "-m" "--mode": Value, "-h": Value as "host" }
/// ```
#[macro_export]
macro_rules! options {
    ($($($name:literal)+ $(: $takes:ident)? $(as $key:literal)?),* $(,)?) => {
        const {
            &[$($crate::getopt::Opt::new(&[$($name),+])
                $(.takes($crate::getopt::Takes::$takes))?
                $(.known_as($key))?),*] as &[$crate::getopt::Opt]
        }
    };
}

/// What follows an option.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Takes {
    /// Nothing, but a long name may have `=VALUE` behind it.
    Nothing,
    /// The rest of its word, or else the next word.
    Value,
    /// The rest of its word, if there is any: `-pSECRET`, `--password=SECRET`.
    Attached,
}

/// An option that a program declares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Opt {
    names: &'static [&'static str],
    takes: Takes,
    key: Option<&'static str>,
}

impl Opt {
    /// An option without a value.
    ///
    /// # Panics
    ///
    /// If a name lacks its dash. In a table, that is an error of the compiler.
    #[must_use]
    pub const fn new(names: &'static [&'static str]) -> Self {
        let mut rest = names;
        while let [name, others @ ..] = rest {
            assert!(matches!(name.as_bytes(), [b'-', _, ..]), "an option begins with a dash");
            rest = others;
        }
        Self { names, takes: Takes::Nothing, key: None }
    }

    /// This option with a value.
    #[must_use]
    pub const fn takes(self, takes: Takes) -> Self {
        Self { takes, ..self }
    }

    /// This option under another [key](Given::key).
    #[must_use]
    pub const fn known_as(self, key: &'static str) -> Self {
        Self { key: Some(key), ..self }
    }
}

/// How a program reads its words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// `-la` is `-l -a`, options may stand behind operands, and `--` ends them.
    Gnu,
    /// Like `Gnu`, but the first operand ends the options.
    Posix,
    /// Each word with a dash is one option, even `--`, as for Java and Go: `-jar`, `-tags=x`.
    Whole,
}

/// An option of a command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Given {
    /// Its name as it was typed: `-l`, `--all`.
    pub name: String,
    /// The word in which it stands: `-la`, `--port=80`.
    pub word: String,
    /// Its value, if it has one.
    pub value: Option<String>,
    declared: Option<Opt>,
}

impl Given {
    /// Whether it is the option of that name, by whichever of its names it was typed.
    #[must_use]
    pub fn is(&self, name: &str) -> bool {
        self.name == name || self.declared.is_some_and(|it| it.names.contains(&name))
    }

    /// The same word for all names of the option: its last name without the dashes, unless the
    /// table gives another key.
    #[must_use]
    pub fn key(&self) -> &str {
        let last = self.declared.and_then(|it| it.key.or(it.names.last().copied()));
        last.unwrap_or(&self.name).trim_start_matches('-')
    }

    /// What its declaration says that it takes; `None` if the program has not declared it.
    #[must_use]
    pub fn takes(&self) -> Option<Takes> {
        self.declared.map(|it| it.takes)
    }

    /// Whether it needs a value and the command line ends before that.
    #[must_use]
    pub fn lacks_value(&self) -> bool {
        self.takes() == Some(Takes::Value) && self.value.is_none()
    }

    /// Its value; empty if it has none.
    #[must_use]
    pub fn text(&self) -> &str {
        self.value.as_deref().unwrap_or_default()
    }

    /// What GNU's `getopt` says of it as an unknown option.
    #[must_use]
    pub fn complaint(&self) -> String {
        match self.name.strip_prefix('-').filter(|letter| !letter.starts_with('-')) {
            Some(letter) => format!("invalid option -- '{letter}'"),
            None => format!("unrecognized option '{}'", self.name),
        }
    }
}

/// A command line that was read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Args {
    /// The options, in their order.
    pub given: Vec<Given>,
    /// The operands.
    pub rest: Vec<String>,
    /// The words from the first operand on, options among them: a script with its arguments.
    pub tail: Vec<String>,
}

impl Args {
    /// Reads the words behind a program's name as GNU's tools do.
    #[must_use]
    pub fn new(words: &[String], options: &[Opt]) -> Self {
        Self::read(words, options, Style::Gnu)
    }

    /// Reads the words behind a program's name. A lone `-` is an operand.
    #[must_use]
    pub fn read(mut words: &[String], options: &[Opt], style: Style) -> Self {
        let (mut args, mut has_ended) = (Self::default(), false);
        while let Some((word, behind)) = words.split_first() {
            if has_ended || word == "-" || !word.starts_with('-') {
                if args.rest.is_empty() {
                    args.tail = words.to_vec();
                }
                args.rest.push(word.clone());
                has_ended |= style == Style::Posix;
            } else if word == "--" && style != Style::Whole {
                has_ended = true;
            } else if style == Style::Whole || word.starts_with("--") {
                let (name, value) = word.split_once('=').unzip();
                args.push(options, name.unwrap_or(word), word).value = value.map(str::to_owned);
            } else {
                args.push_letters(options, word);
            }
            words = behind;
            if let Some(last) = args.given.last_mut().filter(|last| last.lacks_value()) {
                last.value = words.split_off_first().cloned();
            }
        }
        args
    }

    fn push(&mut self, options: &[Opt], name: &str, word: &str) -> &mut Given {
        let declared = options.iter().find(|it| it.names.contains(&name)).copied();
        let last = self.given.len();
        self.given.push(Given { name: name.into(), word: word.into(), value: None, declared });
        &mut self.given[last]
    }

    fn push_letters(&mut self, options: &[Opt], word: &str) {
        let mut letters = word[1..].chars();
        // each option holds a copy of its word, which a stranger could make very long
        let shown: String = word.chars().take(MAX_SHOWN).collect();
        while let Some(letter) = letters.next() {
            let given = self.push(options, &format!("-{letter}"), &shown);
            if matches!(given.takes(), Some(Takes::Value | Takes::Attached)) {
                given.value = Some(letters.as_str().to_owned()).filter(|it| !it.is_empty());
                return;
            }
        }
    }

    /// Whether the option of that name is given, by any of its names.
    #[must_use]
    pub fn has(&self, name: &str) -> bool {
        self.given.iter().any(|it| it.is(name))
    }

    /// Like [`Args::has`], for a letter.
    #[must_use]
    pub fn has_letter(&self, letter: char) -> bool {
        self.has(&format!("-{letter}"))
    }

    /// The values of an option, in their order.
    pub fn values(&self, name: &'static str) -> impl Iterator<Item = &str> {
        self.given.iter().filter(move |it| it.is(name)).map(Given::text)
    }

    /// The last value of an option.
    #[must_use]
    pub fn value(&self, name: &'static str) -> Option<&str> {
        self.values(name).last()
    }

    /// The first option that the program has not declared.
    #[must_use]
    pub fn unknown(&self) -> Option<&Given> {
        self.given.iter().find(|it| it.declared.is_none())
    }

    /// The operand at that place; empty if there is none.
    #[must_use]
    pub fn operand(&self, place: usize) -> &str {
        self.rest.get(place).map_or("", String::as_str)
    }

    /// The operands from that place on.
    #[must_use]
    pub fn operands(&self, from: usize) -> &[String] {
        self.rest.get(from..).unwrap_or_default()
    }

    /// The words behind the first operand.
    #[must_use]
    pub fn behind(&self) -> &[String] {
        self.tail.get(1..).unwrap_or_default()
    }

    /// The files that are named, else standard input.
    #[must_use]
    pub fn files(&self) -> Vec<String> {
        if self.rest.is_empty() { vec!["-".into()] } else { self.rest.clone() }
    }
}

/// Characters of a group of letters that [`Given::word`] keeps.
const MAX_SHOWN: usize = 80;

#[cfg(test)]
mod tests {
    use super::*;

    const OPTIONS: &[Opt] = options! {
        "-a" "--all", "-n" "--lines": Value, "-p" "--password": Attached, "-cp": Value as "path"
    };

    fn read(line: &str, style: Style) -> Args {
        Args::read(&line.split(' ').map(str::to_owned).collect::<Vec<_>>(), OPTIONS, style)
    }

    #[test]
    fn words_are_sorted_as_getopt_sorts_them() {
        for (style, line, options, operands) in [
            (Style::Gnu, "-an5 x --lines 6 - --lines=", "all= lines=5 lines=6 lines=", "x -"),
            (Style::Gnu, "-n -a -- -a", "lines=-a", "-a"),
            (Style::Gnu, "-p x -apx --password y", "password= all= password=x password=", "x y"),
            (Style::Posix, "-a get -a", "all=", "get -a"),
            (Style::Whole, "-cp lib -Dan=1 Main -cp=x", "path=lib Dan=1 path=x", "Main"),
        ] {
            let args = read(line, style);
            let given = args.given.iter().map(|it| format!("{}={}", it.key(), it.text()));
            assert_eq!(given.collect::<Vec<_>>().join(" "), options, "{line}");
            assert_eq!(args.rest.join(" "), operands, "{line}");
        }
    }

    #[test]
    fn an_option_answers_to_all_its_names() {
        let args = read("--all -n1 app.py -n 2", Style::Gnu);
        assert!(args.has("-a") && !args.has("-p"));
        assert_eq!(args.value("--lines"), Some("2"));
        assert_eq!(args.behind(), ["-n", "2"]);
    }

    #[test]
    fn mistakes_are_left_to_the_program() {
        let complaint = |line| read(line, Style::Gnu).unknown().map(Given::complaint);
        assert_eq!(complaint("-ax").unwrap(), "invalid option -- 'x'");
        assert_eq!(complaint("--al=1").unwrap(), "unrecognized option '--al'");
        assert_eq!(complaint("-a"), None);
        assert!(read("-an", Style::Gnu).given[1].lacks_value());
    }
}
