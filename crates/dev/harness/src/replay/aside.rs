//! Sets aside the differences that say nothing about the model, so that the others can be seen.
//!
//! The rules judge only steps that the yardstick has refused, and they do not change its score.

use super::compare::{Score, Shown, Yardstick, score_without};
use super::recording::{Recording, Step};
use regex::Regex;
use std::collections::{BTreeMap, BTreeSet};

/// The shell's exit status for a program that does not exist.
const NOT_FOUND: i32 = 127;

/// A reason to set a difference aside.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// The command reads the kernel's tables, or only the kernel's numbers of interfaces differ.
    Kernel,
    /// The command runs one of the recorder's own programs, which the lab's machines lack.
    Instrument,
    /// Only the milliseconds that `curl` or `ping` measured differ.
    Milliseconds,
    /// The same answers came in another order, of a kind that Docker leaves to chance.
    Chance,
}

impl Rule {
    /// All rules, in the order of a report.
    pub const ALL: [Self; 4] = [Self::Kernel, Self::Instrument, Self::Milliseconds, Self::Chance];

    /// The rule's name in a report.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Kernel => "kernel",
            Self::Instrument => "instrument",
            Self::Milliseconds => "milliseconds",
            Self::Chance => "chance",
        }
    }
}

/// The differences of a replay, sorted by the rules.
pub struct Sifted {
    /// The rule of each step that was set aside, by the step's index.
    pub aside: BTreeMap<usize, Rule>,
    /// The score of all other steps.
    pub rest: Score,
}

/// The answers of the test page to a row of requests.
#[derive(Default)]
struct Answers {
    /// For each request, the first request that the same task answered.
    turns: Vec<usize>,
    /// The distinct answers without the task's node and address, which are drawn too.
    pages: BTreeSet<String>,
}

impl Answers {
    fn tasks(&self) -> usize {
        self.turns.iter().collect::<BTreeSet<_>>().len()
    }

    /// Whether the tasks took turns.
    fn is_ring(&self) -> bool {
        let tasks = self.tasks();
        self.turns.iter().enumerate().all(|(request, first)| *first == request % tasks)
    }
}

/// The rules, compiled once.
pub struct Sieve {
    yard: Yardstick,
    kernel: Regex,
    instrument: Regex,
    interface: Regex,
    milliseconds: Regex,
    page: Regex,
    blanks_or_id: Regex,
    url_with_address: Regex,
}

impl Sieve {
    /// Compiles the rules.
    ///
    /// # Errors
    /// If one of the regular expressions does not compile.
    pub fn new() -> Result<Self, regex::Error> {
        Ok(Self {
            yard: Yardstick::new()?,
            kernel: Regex::new(r"^(?:nsenter|iptables|ipvsadm) |/run/docker/netns\b")?,
            instrument: Regex::new(r"^(?:timeout \d+ )?(?:probe|python3|busybox) ")?,
            interface: Regex::new(r"(?m)^\d+(?<kept>: \S+ +inet )")?,
            milliseconds: Regex::new(r"(?<kept>port \d+ after|packet loss, time) \d+ ?ms")?,
            page: Regex::new(r"^(?<task>.* host=\S+?)(?:-node\d+)? (?<source>from=\S+) to=\S+$")?,
            blanks_or_id: Regex::new(r"[ \t]+|\b[0-9a-z]{25}\b")?,
            url_with_address: Regex::new(r"\blocalhost\b|\d+\.\d+\.\d+\.\d+")?,
        })
    }

    /// Sorts the differences of a whole replay.
    #[must_use]
    pub fn sift(&self, recording: &Recording, shown: &[Shown]) -> Sifted {
        let mut aside = BTreeMap::new();
        for (index, ((_, step), got)) in recording.commands().into_iter().zip(shown).enumerate() {
            if step.unscored.is_none()
                && !self.yard.agrees(step, got)
                && let Some(rule) = self.rule_for(step, got)
            {
                aside.insert(index, rule);
            }
        }
        let rest = score_without(&self.yard, recording, shown, &aside.keys().copied().collect());
        Sifted { aside, rest }
    }

    /// The rule that accounts for the whole difference between a step and its replay.
    #[must_use]
    pub(crate) fn rule_for(&self, step: &Step, shown: &Shown) -> Option<Rule> {
        if self.kernel.is_match(&step.cmd) {
            return Some(Rule::Kernel);
        }
        if shown.exit == NOT_FOUND && self.instrument.is_match(&step.cmd) {
            return Some(Rule::Instrument);
        }
        if step.exit != shown.exit {
            return None;
        }
        if self.agree_without(&self.interface, step, shown) {
            return Some(Rule::Kernel);
        }
        if self.agree_without(&self.milliseconds, step, shown) {
            return Some(Rule::Milliseconds);
        }
        let is_chance = self.is_same_lookup(step, shown) || self.is_same_balance(step, shown);
        is_chance.then_some(Rule::Chance)
    }

    fn agree_without(&self, noise: &Regex, step: &Step, shown: &Shown) -> bool {
        let masked = |screen| self.yard.normalise(&noise.replace_all(screen, "$kept"));
        masked(&step.screen) == masked(&shown.screen)
    }

    /// Whether the same tasks shared the requests in the same manner. Tasks that start together
    /// join a ring in any order, and a name with several addresses is shuffled for each request.
    fn is_same_balance(&self, step: &Step, shown: &Shown) -> bool {
        let (Some(real), Some(ours)) = (self.answers(&step.screen), self.answers(&shown.screen))
        else {
            return false;
        };
        if real.tasks() < 2 || real.pages != ours.pages || real.turns.len() != ours.turns.len() {
            return false;
        }
        let may_be_shuffled = !self.url_with_address.is_match(&step.cmd);
        real.turns == ours.turns || may_be_shuffled && !real.is_ring() && !ours.is_ring()
    }

    /// Reads a screen that holds nothing but answers of the test page.
    fn answers(&self, screen: &str) -> Option<Answers> {
        let mut answers = Answers::default();
        for line in screen.lines() {
            let page = self.page.captures(line)?;
            answers.pages.insert(format!("{} {}", &page["task"], &page["source"]));
            answers.turns.push(screen.lines().position(|earlier| earlier == line)?);
        }
        Some(answers)
    }

    /// Whether `nslookup` printed the same lines. It asks two questions at once, and prints their
    /// answers as they come. Addresses are not masked here, so one of another network stands out.
    fn is_same_lookup(&self, step: &Step, shown: &Shown) -> bool {
        step.cmd.contains("nslookup ")
            && self.sorted_lines(&step.screen) == self.sorted_lines(&shown.screen)
    }

    fn sorted_lines(&self, screen: &str) -> Vec<String> {
        let masked = self.blanks_or_id.replace_all(screen.trim_end(), " ");
        let mut lines: Vec<String> = masked.lines().map(str::to_owned).collect();
        lines.sort();
        lines
    }
}

#[cfg(test)]
mod tests;
