//! What a kept work comes to when it is opened, so that two releases can be compared.

use lesson::playthrough::replay::Played;
use regex::Regex;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// Lines kept of each terminal.
const LINES: usize = 24;

/// Commands compared in a lab that is another one.
const COMMANDS: usize = 2;

/// What a work comes to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// Steps passed.
    pub passed: Vec<String>,
    /// Commands that failed, each with its machine and its exit status.
    pub failed: Vec<String>,
    /// The last lines of each terminal, commands among them.
    pub ends: BTreeMap<String, Vec<String>>,
}

impl Outcome {
    /// The outcome of a work that was played to its end.
    #[must_use]
    pub fn of(played: &Played) -> Self {
        let steps = played.player.lesson().steps.iter().take(played.player.current());
        let mut outcome =
            Self { passed: steps.map(|step| step.check.id.clone()).collect(), ..Self::default() };
        for line in &played.lines {
            if line.exit != 0 {
                outcome.failed.push(format!("{}: {} -> {}", line.terminal, line.line, line.exit));
            }
            let end = outcome.ends.entry(line.terminal.clone()).or_default();
            end.push(format!("$ {}", line.line));
            end.extend(line.screen.lines().map(str::to_owned));
            end.drain(..end.len().saturating_sub(LINES));
        }
        outcome
    }

    /// The same without what follows from drawn names or from the pace of a lab: the order and the
    /// number of equal rows, where replicas run, which of several managers leads, addresses.
    #[must_use]
    pub fn loose(&self) -> Self {
        let loose = |line: &String| {
            LOOSE.iter().fold(plain(line), |line, (regex, mark)| {
                regex.replace_all(&line, *mark).into_owned()
            })
        };
        let sorted = |lines: &Vec<String>| {
            let lines: Vec<String> = lines.iter().map(loose).collect();
            let is_command = |line: &String| line.starts_with("$ ");
            let printed = lines.chunk_by(|_, next| !is_command(next));
            // How much is kept before the last commands depends on how much those printed.
            let last = printed.rev().take_while(|lines| is_command(&lines[0])).take(COMMANDS);
            let rows = |lines: &[String]| {
                let (command, rows) = lines.split_at(1);
                // The scheduler may have put a replica on another machine.
                let rows = rows.iter().filter(|row| !row.ends_with(".SLOT.ID"));
                let rows: BTreeSet<String> = rows.cloned().collect();
                command.iter().cloned().chain(rows).collect::<Vec<_>>()
            };
            last.flat_map(rows).collect()
        };
        Self {
            passed: self.passed.clone(),
            failed: self.failed.iter().map(loose).collect(),
            ends: self.ends.iter().map(|(name, lines)| (name.clone(), sorted(lines))).collect(),
        }
    }

    /// The same without what may differ between two releases: drawn names, ages and times.
    #[must_use]
    pub fn plain(&self) -> Self {
        let all = |lines: &Vec<String>| lines.iter().map(|line| plain(line)).collect();
        Self {
            passed: self.passed.clone(),
            failed: all(&self.failed),
            ends: self.ends.iter().map(|(name, lines)| (name.clone(), all(lines))).collect(),
        }
    }
}

/// What stands for an id, an age or a time, in the order in which they are looked for.
static MARKS: LazyLock<Vec<(Regex, &str)>> = LazyLock::new(|| {
    marks([
        mark(r"\bSWM(TKN|KEY)-1-[0-9A-Za-z+/-]+", "TOKEN"),
        mark(r"\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?( ?[+-]\d{4})?( ?UTC|Z)?", "TIME"),
        mark(r"\b\d\d?:\d\d:\d\d\b", "TIME"),
        mark(
            r"(?i)\b(about an?|less than a|\d+) (second|minute|hour|day|week|year)s?( ago)?\b",
            "AGE",
        ),
        mark(r"\b\d+(\.\d+)?(µs|ms|s)\b|\btime=[\d.]+ ms|[\d./]+ ms\b", "TIME"),
        // hexadecimal ids, whole or as docker cuts them; SwarmKit's have 25 letters of base 36
        mark(r"\b([0-9a-f]{64}|[0-9a-f]{12}|[0-9a-z]{25}|[0-9a-z]{12})\b", "ID"),
        // columns are as wide as what stands in them
        mark(r"\s+", " "),
    ])
});

/// See [`Outcome::loose`].
static LOOSE: LazyLock<Vec<(Regex, &str)>> = LazyLock::new(|| {
    marks([
        mark(r"\b([a-z][a-z0-9_-]*)\.\d+\b", "$1.SLOT"),
        mark(r"\b10(\.\d+){3}\b", "ADDRESS"),
        mark(r"\b(Leader|Reachable)\b", "MANAGER"),
        mark(r"\b(Created|Exited \(\d+\) AGE)", "ENDED"),
    ])
});

type Mark = (Regex, &'static str);

fn mark(pattern: &str, mark: &'static str) -> Option<Mark> {
    Regex::new(pattern).ok().map(|regex| (regex, mark))
}

fn marks<const N: usize>(marks: [Option<Mark>; N]) -> Vec<Mark> {
    marks.into_iter().flatten().collect()
}

/// A line without ids, generated names, ages and times.
#[must_use]
pub fn plain(line: &str) -> String {
    let marked = MARKS
        .iter()
        .fold(line.to_owned(), |line, (regex, mark)| regex.replace_all(&line, *mark).into_owned());
    let words = marked.split(' ').map(|word| if lab::is_generated(word) { "NAME" } else { word });
    words.collect::<Vec<_>>().join(" ").trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::plain;

    #[test]
    fn ids_ages_and_times_do_not_count() {
        let one = "56e3a1b2c3d4   nginx:alpine   \"/docker-…\"   2 minutes ago   Up About a minute";
        let two = "9a0b1c2d3e4f  nginx:alpine  \"/docker-…\"  3 seconds ago  Up 59 seconds";
        assert_eq!(plain(one), plain(two));
        assert_ne!(plain(one), plain(&two.replace("nginx", "httpd")));
        assert_eq!(plain("at 2023-04-05T06:07:08.123Z"), "at TIME");
        assert_eq!(plain("web.1.lq1y2x3z4a5b6c7d8e9f0a1b2"), "web.1.ID");
    }
}
