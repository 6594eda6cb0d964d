//! Maps recorded ids, names and tokens to their counterparts in the simulation.
//!
//! Two values are bound when they first appear in the same place of outputs that agree. Later
//! commands are translated word by word, including prefixes of ids.

use crate::replay::compare::Yardstick;
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};

/// Verbs of the client that take ids.
const VERBS: &str = "ps inspect rm scale update logs rollback exec kill stop start restart pause \
                     unpause top port attach cp diff wait stats rename commit export";
/// Flags without a value that stand before an id.
const SWITCHES: &str = "-it -ti -i -f -d -a -q --force --no-trunc --follow --timestamps --pretty";

/// Whether a short word that follows `before` may be the prefix of an id. It must be an argument of
/// a verb that takes ids, and not the value of a flag.
fn may_be_prefix(before: &str) -> bool {
    let listed = |list: &str, word: &str| list.split_whitespace().any(|w| w == word);
    let mut words = before.split_whitespace();
    let verb = words.clone().any(|word| listed(VERBS, word));
    let valued = words.next_back().is_some_and(|w| w.starts_with('-') && !listed(SWITCHES, w));
    before.ends_with("id=") || (before.ends_with(' ') && verb && !valued)
}

/// A recorded command, translated for the simulation.
pub(crate) struct Translated {
    /// The line to type.
    pub(crate) line: String,
    /// The prefixes of ids that were replaced, as pairs of recorded and simulated.
    pub(crate) short: Vec<(String, String)>,
}

/// The values that are bound so far.
pub(crate) struct Bindings {
    values: Regex,
    words: Regex,
    /// The simulated value of each recorded one.
    bound: BTreeMap<String, String>,
    /// Host names, which are masked to pair rows: the scheduler draws among equally good nodes.
    hosts: Vec<String>,
}

impl Bindings {
    /// Starts with no value bound.
    ///
    /// # Errors
    /// If one of the regular expressions does not compile.
    pub(crate) fn new(hosts: impl IntoIterator<Item = String>) -> Result<Self, regex::Error> {
        Ok(Self {
            values: Regex::new(concat!(
                r"SWMTKN-\d-[0-9a-z]{50}-[0-9a-z]{25}|SWMKEY-1-[A-Za-z0-9+/]{43}|",
                r"\b[0-9a-f]{64}\b|\b[0-9a-z]{25}\b|\b[0-9a-z]{12}\b|\b[a-z]+_[a-z]+\b"
            ))?,
            words: Regex::new(
                r"SWMTKN-\d-[0-9a-z]{50}-[0-9a-z]{25}|SWMKEY-1-[A-Za-z0-9+/]{43}|[0-9A-Za-z_]+",
            )?,
            bound: BTreeMap::new(),
            hosts: hosts.into_iter().collect(),
        })
    }

    /// Binds the values of two outputs that agree.
    pub(crate) fn learn(&mut self, yard: &Yardstick, recorded: &str, simulated: &str) {
        self.learn_by(recorded, simulated, |line| yard.plain(line));
        let hosts = self.hosts.clone();
        self.learn_by(recorded, simulated, |line| {
            let mut line = yard.plain(line);
            for host in &hosts {
                line = line.replace(host.as_str(), "<node>");
            }
            line
        });
    }

    /// Binds the values of those lines that two differing outputs have in common.
    pub(crate) fn learn_lines(&mut self, yard: &Yardstick, recorded: &str, simulated: &str) {
        self.learn_by(recorded, simulated, |line| yard.plain(line));
    }

    fn learn_by(&mut self, recorded: &str, simulated: &str, mask: impl Fn(&str) -> String) {
        let rows = |text: &str| -> Vec<(String, String)> {
            text.lines().map(|l| (mask(l), l.to_owned())).collect()
        };
        let mut ours = rows(simulated);
        for (mask, line) in rows(recorded) {
            if let Some(k) = ours.iter().position(|(m, _)| *m == mask) {
                let (_, other) = ours.remove(k);
                self.pair(&line, &other);
            }
        }
    }

    fn pair(&mut self, recorded: &str, simulated: &str) {
        let all = |text: &str| -> Vec<String> {
            self.values.find_iter(text).map(|m| m.as_str().to_owned()).collect()
        };
        let (theirs, ours) = (all(recorded), all(simulated));
        if theirs.len() != ours.len() {
            return;
        }
        for (their, our) in theirs.into_iter().zip(ours) {
            if their.len() == our.len() || their.contains('_') {
                self.bind(&their, &our);
            }
        }
    }

    /// Binds one pair, unless the recorded value is bound already.
    pub(crate) fn bind(&mut self, recorded: &str, simulated: &str) {
        self.bound.entry(recorded.to_owned()).or_insert_with(|| simulated.to_owned());
    }

    /// Whether a bound recorded value begins with this prefix.
    #[must_use]
    pub(crate) fn knows_prefix(&self, recorded: &str) -> bool {
        let next = self.bound.range(recorded.to_owned()..).next();
        next.is_some_and(|(known, _)| known.starts_with(recorded))
    }

    /// Whether a recorded value is already bound to a simulated one with this prefix.
    #[must_use]
    pub(crate) fn is_taken(&self, simulated: &str) -> bool {
        self.bound.values().any(|known| known.starts_with(simulated))
    }

    /// Translates a recorded command. Words in `names` stay as they are.
    #[must_use]
    pub(crate) fn translate(&self, command: &str, names: &BTreeSet<String>) -> Translated {
        let mut short = Vec::new();
        let line = self
            .words
            .replace_all(command, |c: &regex::Captures<'_>| {
                let word = c.get(0).map_or("", |m| m.as_str());
                let start = c.get(0).map_or(0, |m| m.start());
                let before = command.get(..start).unwrap_or_default();
                // The name of a task's container ends in the task's whole id.
                let ends_name = before.ends_with('.') && word.len() == 25;
                let kept = names.contains(word)
                    || !(ends_name || before.is_empty() || before.ends_with([' ', '=']))
                    || (word.len() < 6 && !may_be_prefix(before));
                let other = if kept { None } else { self.word(word) };
                if let Some(other) = &other
                    && word.len() < 12
                    && other != word
                {
                    short.push((word.to_owned(), other.clone()));
                }
                other.unwrap_or_else(|| word.to_owned())
            })
            .into_owned();
        Translated { line, short }
    }

    /// Restores the recorded prefixes in an output that repeats the translated ones.
    #[must_use]
    pub(crate) fn read_back(&self, screen: &str, short: &[(String, String)]) -> String {
        if short.is_empty() {
            return screen.to_owned();
        }
        self.words
            .replace_all(screen, |c: &regex::Captures<'_>| {
                let word = c.get(0).map_or("", |m| m.as_str());
                let back = short.iter().find(|(_, simulated)| simulated == word);
                back.map_or_else(|| word.to_owned(), |(recorded, _)| recorded.clone())
            })
            .into_owned()
    }

    fn word(&self, word: &str) -> Option<String> {
        if let Some(found) = self.bound.get(word) {
            return Some(found.clone());
        }
        if word.starts_with("SWMTKN-") {
            // For an unknown token of a known swarm, only the part that names the swarm is
            // translated.
            let (swarm, secret) = word.rsplit_once('-')?;
            let (_, ours) = self.bound.iter().find(|(r, _)| r.starts_with(swarm))?;
            let (ours, _) = ours.rsplit_once('-')?;
            return Some(format!("{ours}-{secret}"));
        }
        let id_like = word.bytes().all(|b| b.is_ascii_digit() || b.is_ascii_lowercase());
        let number = word.bytes().all(|b| b.is_ascii_digit());
        if !id_like || (number && word.len() < 4) {
            return None;
        }
        // A prefix is translated only if all ids that it matches give the same simulated prefix.
        let mut found: Option<String> = None;
        for (recorded, simulated) in self.bound.range(word.to_owned()..) {
            if !recorded.starts_with(word) {
                break;
            }
            let short = simulated.get(..word.len())?.to_owned();
            match &found {
                Some(other) if !short.starts_with(other) && *other != short => return None,
                Some(_) | None => found = Some(short),
            }
        }
        found
    }
}
