//! The options of a tool, as `getopt` reads them.

/// Options by letter, long ones by word, and the rest.
pub struct Args {
    pub letters: Vec<char>,
    long: Vec<String>,
    pub rest: Vec<String>,
}

impl Args {
    /// Splits words; letters in `valued` take a value (glued or the next word).
    pub fn new(words: &[String], valued: &str) -> (Self, Vec<(char, String)>) {
        let mut args = Self { letters: Vec::new(), long: Vec::new(), rest: Vec::new() };
        let mut values = Vec::new();
        let mut words = words.iter();
        let mut plain = false;
        while let Some(word) = words.next() {
            if plain || !word.starts_with('-') || word == "-" {
                args.rest.push(word.clone());
            } else if word == "--" {
                plain = true;
            } else if let Some(long) = word.strip_prefix("--") {
                args.long.push(long.to_owned());
            } else {
                let mut letters = word.chars().skip(1);
                while let Some(c) = letters.next() {
                    if valued.contains(c) {
                        let glued: String = letters.by_ref().collect();
                        let value =
                            if glued.is_empty() { words.next().cloned() } else { Some(glued) };
                        values.push((c, value.unwrap_or_default()));
                    } else {
                        args.letters.push(c);
                    }
                }
            }
        }
        (args, values)
    }

    pub fn has(&self, letter: char, long: &str) -> bool {
        self.letters.contains(&letter) || self.long.iter().any(|l| l == long)
    }

    pub fn long_value(&self, name: &str) -> Option<&str> {
        self.long.iter().find_map(|l| l.strip_prefix(name)?.strip_prefix('='))
    }

    /// The files that are named, else standard input.
    pub fn files(&self) -> Vec<String> {
        if self.rest.is_empty() { vec!["-".into()] } else { self.rest.clone() }
    }

    /// The first long option, or letter that is not among these, as it is typed.
    pub fn stranger(&self, letters: &str) -> Option<String> {
        let letter = self.letters.iter().find(|c| !letters.contains(**c));
        letter.map(|c| format!("-{c}")).or_else(|| Some(format!("--{}", self.long.first()?)))
    }

    /// The first long option that is not among these, as it is typed.
    pub fn other_long(&self, long: &[&str]) -> Option<String> {
        let mut names = self.long.iter().filter_map(|it| it.split('=').next());
        names.find(|name| !long.contains(name)).map(|name| format!("--{name}"))
    }

    /// The first option that is not among these.
    pub fn unknown(&self, letters: &str, long: &[&str]) -> Option<String> {
        let bad = self.letters.iter().find(|c| !letters.contains(**c));
        bad.map(|c| format!("invalid option -- '{c}'"))
            .or_else(|| self.other_long(long).map(|it| format!("unrecognized option '{it}'")))
    }
}

/// The words with letters in the place of long options. `table` is like `f file,v verbose`.
pub fn shortened(words: &[String], table: &str) -> Vec<String> {
    let mut all = Vec::new();
    for word in words {
        let (name, value) = word.split_once('=').map_or((&word[..], None), |it| (it.0, Some(it.1)));
        let mut known = table.split(',').filter_map(|pair| pair.split_once(' '));
        match known.find(|(_, long)| name.strip_prefix("--") == Some(long)) {
            Some((letter, _)) => {
                all.push(format!("-{letter}"));
                all.extend(value.map(str::to_owned));
            }
            None => all.push(word.clone()),
        }
    }
    all
}
