//! What a student knows at a step, and what only the teacher's solutions say.

use super::{Offer, Source, comparison, parsed};
use lesson::checks::condition::{Cmp, Kind};
use lesson::checks::eval::{NUMBERS, bare};
use locale::Language;
use std::collections::BTreeSet;

/// The numbers that [`NUMBERS`] lacks, without accents.
const MORE_NUMBERS: [(usize, &[&str]); 11] = [
    (1, &["un", "unica", "unico", "single"]),
    (7, &["sete", "seven", "siete"]),
    (8, &["oito", "eight", "ocho"]),
    (9, &["nove", "nine", "nueve"]),
    (10, &["dez", "ten", "diez"]),
    (11, &["onze", "eleven", "once"]),
    (12, &["doze", "twelve", "doce"]),
    (15, &["quinze", "fifteen", "quince"]),
    (20, &["vinte", "twenty", "veinte"]),
    (30, &["trinta", "thirty", "treinta"]),
    (50, &["cinquenta", "fifty", "cincuenta"]),
];

/// The units that a number may have in one word with it.
const UNITS: [&str; 8] = ["ms", "s", "m", "mb", "mib", "g", "gb", "h"];

/// A lesson up to one of its steps.
#[derive(Clone, Copy)]
pub(in crate::recorder) struct Texts<'a> {
    /// All that the student has read, with this step's text.
    pub(in crate::recorder) read: &'a str,
    /// The setup, and the files with their machines and paths.
    pub(in crate::recorder) given: &'a str,
    /// The solutions of the earlier steps.
    pub(in crate::recorder) earlier: &'a str,
    /// This step's solution.
    pub(in crate::recorder) solution: &'a str,
}

/// The words of [`Texts`]. They are gathered once for all lines of a step.
pub(in crate::recorder) struct Known<'a> {
    /// All offers of the step.
    pub(super) offers: &'a [Offer],
    read: Words,
    given: Words,
    typed_earlier: Words,
    typed_now: Words,
    /// The objects that were made before the step.
    older: Vec<(Kind, String)>,
    stacks: Vec<String>,
}

type Words = BTreeSet<String>;

impl<'a> Known<'a> {
    pub(in crate::recorder) fn new(texts: Texts<'_>, offers: &'a [Offer]) -> Self {
        let Texts { read, given, earlier, solution } = texts;
        let older = Vec::from_iter(given.lines().chain(earlier.lines()).filter_map(made_by));
        let made = older.iter().cloned().chain(solution.lines().filter_map(made_by));
        let stacks = made.filter_map(|(kind, name)| (kind == Kind::Stack).then_some(name));
        // An edited file is written whole, with the lines that the lesson gives.
        let given_lines =
            BTreeSet::from_iter(given.lines().map(|line| line.trim_start_matches("> ")));
        let own_lines = solution
            .lines()
            .filter(|line| line.strip_prefix("> ").is_none_or(|row| !given_lines.contains(row)));
        let mut read = words_of_prose(read);
        read.extend(offers.iter().filter_map(former_leader));
        Self {
            offers,
            read,
            given: words(given).into_iter().collect(),
            typed_earlier: words(earlier).into_iter().collect(),
            typed_now: own_lines.flat_map(words).collect(),
            stacks: stacks.collect(),
            older,
        }
    }

    /// Whether the teacher has chosen a value, and has not told it.
    pub(super) fn lacks(&self, value: &str, source: Source) -> bool {
        words(value).iter().filter(|word| !self.read.contains(*word)).any(|word| {
            if self.given.contains(word) {
                return source == Source::Text && self.typed_now.contains(word);
            }
            self.typed_now.contains(word) || self.typed_earlier.contains(word)
        })
    }

    pub(super) fn is_given(&self, value: &str) -> bool {
        words(value).iter().all(|word| self.given.contains(word))
    }

    /// The names that every student's objects of a kind have before the step.
    pub(super) fn older_names(&self, kind: Kind) -> BTreeSet<&str> {
        let names = self.older.iter().filter(|(own, _)| *own == kind).map(|(_, name)| &**name);
        names.filter(|name| !self.lacks(name, Source::Lab)).collect()
    }

    /// A name by itself, or its stack and the rest.
    pub(super) fn split_stack<'n>(&self, name: &'n str) -> Vec<&'n str> {
        for stack in self.stacks.iter().map(String::as_str).chain(["*"]) {
            if let Some(rest) = name.strip_prefix(&format!("{stack}_")) {
                return vec![&name[..stack.len()], rest];
            }
        }
        vec![name]
    }
}

/// A text can say "the leader" without its name.
fn former_leader(offer: &Offer) -> Option<String> {
    let line = offer.is_ticked.then(|| parsed(&offer.condition))??;
    let term = comparison(line.conditions.first()?)?;
    (term.column == "leader" && term.cmp == Cmp::Ne).then(|| term.text().to_owned())
}

/// The object that a line of a transcript makes.
fn made_by(line: &str) -> Option<(Kind, String)> {
    let commands =
        terminal::command_line::outermost(line.split_once(" $ ").map_or(line, |(_, it)| it));
    let parts = commands.iter().find_map(|command| docker::parts(&command.words))?;
    let kind = match parts.command {
        "service create" => Kind::Service,
        "run" | "container run" => Kind::Container,
        "stack deploy" => Kind::Stack,
        "network create" => Kind::Network,
        "secret create" => Kind::Secret,
        "config create" => Kind::Config,
        "volume create" => Kind::Volume,
        _ => return None,
    };
    if matches!(kind, Kind::Service | Kind::Container) {
        return Some((kind, parts.flags.into_iter().find(|flag| flag.long == "name")?.value?));
    }
    Some((kind, parts.args.into_iter().next()?))
}

/// The words of a text in small letters, without accents and units. A version stays one word.
fn words(text: &str) -> Vec<String> {
    let text = bare(text).to_lowercase();
    let mut all = Vec::new();
    for word in text.split(|sign: char| !sign.is_alphanumeric() && sign != '.') {
        let word = word.trim_matches('.');
        let unit = word.trim_start_matches(|sign: char| sign.is_ascii_digit() || sign == '.');
        match word.strip_suffix(unit).filter(|number| !number.is_empty()) {
            Some(number) if unit.is_empty() || UNITS.contains(&unit) => all.push(number.to_owned()),
            Some(_) | None => all.extend(word.split_terminator('.').map(str::to_owned)),
        }
    }
    all
}

/// Like [`words`], with what people mean by `três`, `nó 2` and `0,5`.
fn words_of_prose(text: &str) -> Words {
    let written = words(text);
    let mut all = Words::from_iter(written.iter().filter_map(|word| number(word)));
    for (word, next) in written.iter().zip(written.iter().skip(1)) {
        // In Portuguese `dos` is no number, and never stands before `réplicas`.
        if word == "dos" && (next == "replicas" || Language::reader() == Language::Spanish) {
            all.insert("2".to_owned());
        }
        if next.parse::<u32>().is_ok() {
            let stem = if ["no", "nodo"].contains(&word.as_str()) { "node" } else { word };
            all.extend([format!("{stem}{next}"), format!("{word}.{next}")]);
        }
    }
    all.extend(written);
    all
}

fn number(word: &str) -> Option<String> {
    let mut all = NUMBERS.into_iter().enumerate().chain(MORE_NUMBERS);
    all.find(|(_, spellings)| spellings.contains(&word)).map(|(number, _)| number.to_string())
}
