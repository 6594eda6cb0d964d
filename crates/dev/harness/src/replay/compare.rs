//! Compares replayed screens with recorded ones.
//!
//! Generated values become placeholders, wrapped lines are joined, and the rows of a table are
//! sorted, each with its history. A command that is repeated on one machine within a section counts
//! once, with the share of its repetitions that agree.

use crate::replay::recording::{Recording, Step};
use regex::{Captures, Regex};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Columns of the recorded terminal.
const WIDTH: usize = 200;

/// What a replay gives for one command step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shown {
    /// The output as a terminal shows it after all redraws, without wrapping.
    pub screen: String,
    /// Exit status.
    pub exit: i32,
}

/// One comparable item of a screen.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    /// A line.
    Line(String),
    /// A table: header names, then groups of rows.
    Table(Vec<String>, Vec<Vec<Vec<String>>>),
}

enum Mark {
    Text(&'static str),
    /// A placeholder, followed by the match's first group.
    Group(&'static str),
    /// A placeholder, if the match holds both a letter and a digit.
    Mixed(&'static str),
    /// The match's first group, followed by this text.
    After(&'static str),
}

/// The yardstick's rules, compiled once.
pub struct Yardstick {
    rules: Vec<(Regex, Mark)>,
    header: Regex,
    gaps: Regex,
    blanks: Regex,
}

impl Yardstick {
    /// Compiles the rules.
    ///
    /// # Errors
    /// If one of the regular expressions does not compile.
    pub fn new() -> Result<Self, regex::Error> {
        let age = concat!(
            r"(?:(?:less|Less) than a second|(?:about|About) (?:a|an) (?:second|minute|hour)|",
            r"\d+ (?:seconds?|minutes?|hours?|days?|weeks?|months?|years?))"
        );
        let text = |pattern: &str, mark| Regex::new(pattern).map(|r| (r, Mark::Text(mark)));
        let after = |pattern: &str, rest| Regex::new(pattern).map(|r| (r, Mark::After(rest)));
        let time =
            r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?: ?(?:Z|UTC|[+-]\d\d:?\d\d)(?: UTC)?)?";
        let rules = vec![
            text(r"SWMTKN-\d-[0-9a-z]{50}-[0-9a-z]{25}", "<token>")?,
            text(r"SWMKEY-1-[A-Za-z0-9+/]{43}", "<key>")?,
            text(r"(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", "<certificate>")?,
            text(r"\b(?:[A-Z2-7]{4}:){11}[A-Z2-7]{4}\b", "<daemon>")?,
            text(
                r#""(?:TrustRoot|CertIssuerSubject|CertIssuerPublicKey)": ?"[^"]*""#,
                "\"<tls>\": \"<tls>\"",
            )?,
            after(r"^(\[\d+\]) \d+$", " <pid>")?,
            after(r"^(real|user|sys)\s+\d+m\d+\.\d+s$", " <took>")?,
            text(r"\btime=\d+(?:\.\d+)? ms", "time=<took>")?,
            after(r"(min/avg/max(?:/mdev)?) = [\d./]+ ms", " = <took>")?,
            text(r"sha256:[0-9a-f]{64}", "<digest>")?,
            text(r"sha256:[0-9a-f]{12,63}", "<digest>")?,
            text(r"\b[0-9a-f]{64}\b", "<hex64>")?,
            text(r"\b[0-9a-z]{25}\b", "<id>")?,
            (Regex::new(r"\b[0-9a-z]{12}\b")?, Mark::Mixed("<id>")),
            text(r"\b[0-9]{12}\b", "<id>")?,
            text(time, "<time>")?,
            text(&format!("{age} ago"), "<age>")?,
            text(&format!(r"\bUp {age}"), "Up <age>")?,
            (Regex::new(r"\b(?:10|172)\.\d+\.\d+\.\d+(/\d+)?")?, Mark::Group("<ip>")),
            text(r"\b02:42(?::[0-9a-f]{2}){4}\b", "<mac>")?,
            text(r"\b\d+(?:\.\d+)?(?:[kMGT]i?)?B\b", "<size>")?,
            text(r#""Index": ?\d+"#, "\"Index\": <index>")?,
            text(r"20\.10\.24\+dfsg1", "20.10.24")?,
            after(
                concat!(
                    r"\b(Kernel Version|Operating System|CPUs|Runtimes|",
                    r"(?:containerd|runc|init) version):.*"
                ),
                ": <host>",
            )?,
            text(r"\b[a-z]+_[a-z]+\b", "<name>")?,
        ];
        Ok(Self {
            rules,
            header: Regex::new(r"^(?:[A-Z][A-Z %/]*(?: {2,}|$))+$")?,
            gaps: Regex::new(r" {2,}")?,
            blanks: Regex::new(r"[ \t]+")?,
        })
    }

    fn mark(&self, (pattern, mark): &(Regex, Mark), text: &str) -> String {
        let group = |c: &Captures<'_>| c.get(1).map_or("", |m| m.as_str()).to_owned();
        pattern
            .replace_all(text, |c: &Captures<'_>| match mark {
                Mark::Text(mark) => (*mark).to_owned(),
                Mark::Group(mark) => format!("{mark}{}", group(c)),
                Mark::After(rest) => format!("{}{rest}", group(c)),
                Mark::Mixed(mark) => {
                    let found = c.get(0).map_or("", |m| m.as_str());
                    let digit = found.bytes().any(|b| b.is_ascii_digit());
                    let letter = found.bytes().any(|b| b.is_ascii_lowercase());
                    if digit && letter { (*mark).to_owned() } else { found.to_owned() }
                }
            })
            .into_owned()
    }

    /// Replaces the generated values of a line with placeholders.
    #[must_use]
    pub fn plain(&self, line: &str) -> String {
        let mut line = line.to_owned();
        for rule in &self.rules {
            line = self.mark(rule, &line);
        }
        self.blanks.replace_all(&line, " ").trim_end().to_owned()
    }

    fn cells(&self, line: &str) -> usize {
        self.gaps.split(line.trim()).filter(|c| !c.is_empty()).count()
    }

    /// The comparable items of a screen.
    #[must_use]
    pub(crate) fn normalise(&self, text: &str) -> Vec<Item> {
        let mut text = text.to_owned();
        for rule in self.rules.iter().take(3) {
            text = self.mark(rule, &text);
        }
        let lines = unwrap(&text);
        let mut out = Vec::new();
        let mut lines = lines.iter().peekable();
        while let Some(line) = lines.next() {
            if line.is_empty() || !self.header.is_match(line) || self.cells(line) < 2 {
                let item = Item::Line(self.plain(line));
                // Without a terminal a progress display repeats its lines at each poll.
                let polled = line.starts_with("overall progress: ") || line.starts_with("verify: ");
                if !polled || out.last() != Some(&item) {
                    out.push(item);
                }
                continue;
            }
            let head = columns(line);
            let mut rows = Vec::new();
            while let Some(row) = lines.next_if(|l| !l.is_empty() && l.contains("  ")) {
                rows.push(self.row(row, &head));
            }
            let names = head.into_iter().map(|(_, name)| name).collect();
            out.push(Item::Table(names, group(rows)));
        }
        out
    }

    fn row(&self, line: &str, head: &[(usize, String)]) -> Vec<String> {
        let chars: Vec<char> = line.chars().collect();
        let ends = head.iter().skip(1).map(|(start, _)| *start).chain([usize::MAX]);
        head.iter()
            .zip(ends)
            .map(|((start, name), end)| {
                let cell: String = chars
                    .get((*start).min(chars.len())..end.min(chars.len()))
                    .unwrap_or_default()
                    .iter()
                    .collect();
                let value = self.plain(cell.trim());
                match name.as_str() {
                    "NODE" if !value.is_empty() => "<node>".to_owned(),
                    "ID" => id_cell(value),
                    name if name.ends_with(" ID") => id_cell(value),
                    _ => value,
                }
            })
            .collect()
    }

    /// Whether a replayed step agrees with the recorded one, or with its run without a terminal.
    #[must_use]
    pub fn agrees(&self, step: &Step, shown: &Shown) -> bool {
        let got = self.normalise(&shown.screen);
        if same_exit(step, step.exit, shown.exit) && self.normalise(&step.screen) == got {
            return true;
        }
        let Some(stdout) = &step.stdout else { return false };
        let exit = step.exit_nopty.unwrap_or(step.exit);
        if !same_exit(step, exit, shown.exit) {
            return false;
        }
        let both = format!("{stdout}{}", step.stderr.as_deref().unwrap_or_default());
        self.normalise(&both) == got
    }
}

/// Masks the cell of a column of ids. One id in fifty has no digit, so the rules take it for a
/// word.
fn id_cell(value: String) -> String {
    let (id, own) = value.strip_suffix(" *").map_or((value.as_str(), ""), |id| (id, " *"));
    let letters = id.bytes().all(|b| b.is_ascii_digit() || b.is_ascii_lowercase());
    if letters && matches!(id.len(), 12 | 25) { format!("<id>{own}") } else { value }
}

/// Whether two exit statuses agree. After Ctrl+C some recordings have the wrapping shell's 130, and
/// others docker's own 0.
fn same_exit(step: &Step, one: i32, other: i32) -> bool {
    let pair = (one.min(other), one.max(other));
    one == other || (step.ctrl_c_sent.is_some_and(|n| n > 0) && pair == (0, 130))
}

/// Wraps lines at the recorded terminal's width, and drops blanks at their ends.
#[must_use]
pub fn wrap(text: &str) -> String {
    let mut rows = Vec::new();
    for line in text.split('\n') {
        let chars: Vec<char> = line.chars().collect();
        if chars.len() <= WIDTH {
            rows.push(line.trim_end().to_owned());
            continue;
        }
        for row in chars.chunks(WIDTH) {
            rows.push(row.iter().collect::<String>().trim_end().to_owned());
        }
    }
    rows.join("\n")
}

/// Joins the rows that the terminal wrapped at its width.
fn unwrap(text: &str) -> Vec<String> {
    let text = text.replace('\r', "");
    let lines: Vec<&str> = text.split('\n').collect();
    let (mut out, mut carry) = (Vec::new(), String::new());
    for (k, line) in lines.iter().enumerate() {
        let width = line.chars().count();
        let more = lines.get(k + 1).is_some_and(|next| !next.is_empty());
        if width == WIDTH {
            carry.push_str(line);
        } else if width == WIDTH - 1 && more {
            carry.push_str(line);
            carry.push(' ');
        } else {
            out.push(format!("{carry}{line}").trim_end().to_owned());
            carry.clear();
        }
    }
    if !carry.is_empty() {
        out.push(carry.trim_end().to_owned());
    }
    while out.last().is_some_and(String::is_empty) {
        out.pop();
    }
    out
}

/// Start and name of each column of a header.
fn columns(header: &str) -> Vec<(usize, String)> {
    let chars: Vec<char> = header.chars().collect();
    let mut out: Vec<(usize, String)> = Vec::new();
    let mut inside = false;
    for (k, c) in chars.iter().enumerate() {
        let next_blank = chars.get(k + 1) == Some(&' ');
        match (*c, inside) {
            (' ', true) if next_blank || k + 1 == chars.len() => inside = false,
            (' ', false) => {}
            (c, true) => {
                if let Some((_, name)) = out.last_mut() {
                    name.push(c);
                }
            }
            (c, false) => {
                out.push((k, c.to_string()));
                inside = true;
            }
        }
    }
    for (_, name) in &mut out {
        *name = name.trim_end().to_owned();
    }
    out
}

/// Sorts the rows of a table. Rows of history (`\_`) stay behind the row that they belong to.
fn group(rows: Vec<Vec<String>>) -> Vec<Vec<Vec<String>>> {
    let mut groups: Vec<Vec<Vec<String>>> = Vec::new();
    for row in rows {
        let history = row.iter().any(|cell| cell.starts_with("\\_"));
        match groups.last_mut() {
            Some(last) if history => last.push(row),
            Some(_) | None => groups.push(vec![row]),
        }
    }
    groups.sort();
    groups
}

/// The agreement of a replay with its recording. The repetitions of a poll count as one command.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Score {
    /// The sum over all distinct commands of the share of their repetitions that agree.
    pub agree: f64,
    /// The number of distinct commands; a poll is one.
    pub distinct: usize,
    /// The number of command steps.
    pub steps: usize,
    /// The indexes of the steps that differ.
    pub misses: Vec<usize>,
}

impl Score {
    /// Adds the score of another recording.
    pub(super) fn include(&mut self, other: &Self) {
        self.agree += other.agree;
        self.distinct += other.distinct;
        self.steps += other.steps;
        self.misses.extend(&other.misses);
    }

    /// The agreement in percent.
    #[must_use]
    pub fn percent(&self) -> f64 {
        let all = u32::try_from(self.distinct.max(1)).unwrap_or(u32::MAX);
        100.0 * self.agree / f64::from(all)
    }
}

/// Compares a whole replay with its recording, both in file order.
#[must_use]
pub fn score(yard: &Yardstick, recording: &Recording, shown: &[Shown]) -> Score {
    score_without(yard, recording, shown, &BTreeSet::new())
}

/// Like [`score`], without the steps that have these indexes.
pub(super) fn score_without(
    yard: &Yardstick,
    recording: &Recording,
    shown: &[Shown],
    aside: &BTreeSet<usize>,
) -> Score {
    let none = Shown { screen: String::new(), exit: i32::MIN };
    let mut polls: BTreeMap<(usize, &str, &str), Vec<bool>> = BTreeMap::new();
    let mut misses = Vec::new();
    let commands = recording.commands();
    for (k, (section, step)) in commands.iter().enumerate() {
        if step.unscored.is_some() || aside.contains(&k) {
            continue;
        }
        let ok = yard.agrees(step, shown.get(k).unwrap_or(&none));
        polls.entry((*section, &step.node, &step.cmd)).or_default().push(ok);
        if !ok {
            misses.push(k);
        }
    }
    let share = |hits: &Vec<bool>| {
        let count = |n: usize| f64::from(u32::try_from(n).unwrap_or(u32::MAX));
        count(hits.iter().filter(|ok| **ok).count()) / count(hits.len().max(1))
    };
    let agree = polls.values().map(share).sum();
    Score { agree, distinct: polls.len(), steps: commands.len(), misses }
}
