//! Cases of conformance: typed commands, with patterns for what a real Docker answers.
//! `tests/docker/conformance/README.md` describes their form.

use crate::transcript::{Answer, Player, without_misses};
use anyhow::{Context, Result, bail, ensure};
use api::Release;
use lab::LabConfig;
use regex::{Regex, RegexBuilder};

/// A lab, what is done in it, and what must come of that.
pub struct Case {
    machines: Vec<String>,
    managers: u32,
    release: Release,
    steps: Vec<Step>,
}

enum Step {
    Verb(String),
    Command(Command),
}

#[derive(Default)]
struct Command {
    machine: String,
    line: String,
    wanted: Vec<Regex>,
    unwanted: Vec<Regex>,
    /// The notes by which the lab admits that it cannot follow Docker from here on.
    admissions: Vec<Regex>,
}

/// What the play of a case showed.
pub struct Outcome {
    /// The commands with the lab's answers.
    pub session: String,
    /// What the lab answered wrongly without saying so.
    pub faults: Vec<String>,
}

impl Case {
    /// Reads a case.
    ///
    /// # Errors
    /// When a line has no meaning, or the case asserts nothing.
    pub fn parse(text: &str) -> Result<Self> {
        let mut lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        let cluster = lines.next().and_then(|line| line.strip_prefix("cluster: "));
        let (managers, machines) = sizes(cluster.context("the first line names no cluster")?)?;
        let release = lines.next().and_then(|line| Release::named(line.strip_prefix("docker: ")?));
        let mut case = Self {
            machines: lab::machine_names(managers, machines),
            managers,
            release: release.context("the second line names no release of Docker")?,
            steps: Vec::new(),
        };
        for line in lines {
            case.read(line).with_context(|| line.to_owned())?;
        }
        ensure!(case.commands().any(Command::asserts), "the case asserts nothing");
        Ok(case)
    }

    fn read(&mut self, line: &str) -> Result<()> {
        let (first, rest) = line.split_once(' ').unwrap_or((line, ""));
        if first.starts_with('@') {
            self.steps.push(Step::Verb(line.to_owned()));
            return Ok(());
        }
        if let Some(machine) = first.strip_suffix('$') {
            ensure!(self.machines.iter().any(|name| name == machine), "no such machine");
            let (machine, line) = (machine.to_owned(), rest.to_owned());
            self.steps.push(Step::Command(Command { machine, line, ..Command::default() }));
            return Ok(());
        }
        let Some(Step::Command(command)) = self.steps.last_mut() else {
            bail!("the line stands under no command");
        };
        match first {
            ">" => command.line += &format!("\n{rest}"),
            "~" => command.wanted.push(pattern(rest)?),
            "!" => command.unwanted.push(pattern(rest)?),
            "?" => command.admissions.push(pattern(rest)?),
            _ => bail!("the line is no command, verb or pattern"),
        }
        Ok(())
    }

    fn commands(&self) -> impl Iterator<Item = &Command> {
        self.steps.iter().filter_map(|step| match step {
            Step::Command(command) => Some(command),
            Step::Verb(_) => None,
        })
    }

    /// Whether the lab is to say that it cannot, instead of answering as Docker does.
    #[must_use]
    pub fn is_noted(&self) -> bool {
        self.commands().any(|command| !command.admissions.is_empty())
    }

    /// Plays the case in a free lab.
    ///
    /// # Errors
    /// When a verb is not known or lacks its words, or a fault names what the lab does not have.
    pub fn play(&self, seed: u64) -> Result<Outcome> {
        let config = LabConfig::with_names(seed, self.machines.iter().map(String::as_str));
        let config = LabConfig { release: self.release, offers_stand_ins: true, ..config };
        let mut player = Player::of_lab(config, self.machines.clone(), self.managers.into());
        let mut outcome = Outcome { session: String::new(), faults: Vec::new() };
        let mut has_admitted = false;
        let mut excused = Vec::new();
        for step in &self.steps {
            let command = match step {
                Step::Command(command) => command,
                Step::Verb(line) => {
                    without_misses(|misses| player.verb(line, misses))?;
                    continue;
                }
            };
            let answer = player.run(&command.machine, &command.line);
            let text = format!("{}\n[[{}]]", answer.shown(), answer.exit);
            outcome.session += &format!("{}$ {}\n{text}\n", command.machine, command.line);
            outcome.faults.extend(command.missing_notes(&answer));
            has_admitted |= !command.admissions.is_empty();
            let misses = if has_admitted { &mut excused } else { &mut outcome.faults };
            misses.extend(command.misses(&text));
        }
        if has_admitted && excused.is_empty() {
            outcome.faults.push("every pattern holds, so the case needs no `?`".to_owned());
        }
        Ok(outcome)
    }
}

impl Command {
    fn asserts(&self) -> bool {
        !self.wanted.is_empty() || !self.unwanted.is_empty()
    }

    fn misses(&self, text: &str) -> Vec<String> {
        let mut misses = Vec::new();
        for pattern in self.wanted.iter().filter(|pattern| !pattern.is_match(text)) {
            misses.push(format!("`{pattern}` is missing under: {}", self.line));
        }
        for pattern in self.unwanted.iter().filter(|pattern| pattern.is_match(text)) {
            misses.push(format!("`{pattern}` stands under: {}", self.line));
        }
        misses
    }

    fn missing_notes(&self, answer: &Answer) -> Vec<String> {
        let notes = api::with_notes("", &answer.notes, &locale::Language::Portuguese.wording());
        let missing = self.admissions.iter().filter(|pattern| !pattern.is_match(&notes));
        missing.map(|pattern| format!("no note has `{pattern}` under: {}", self.line)).collect()
    }
}

fn pattern(text: &str) -> Result<Regex> {
    Ok(RegexBuilder::new(text).multi_line(true).build()?)
}

/// The numbers of managers and of all machines in `3 managers, 1 worker` or `2 machines`.
fn sizes(cluster: &str) -> Result<(u32, u32)> {
    let (mut managers, mut machines) = (0, 0);
    for part in cluster.split(", ") {
        let (count, kind) = part.split_once(' ').with_context(|| format!("no count in {part}"))?;
        let count: u32 = count.parse()?;
        match kind.trim_end_matches('s') {
            "manager" => managers += count,
            "worker" | "machine" => {}
            _ => bail!("a cluster has no {kind}"),
        }
        machines += count;
    }
    Ok((managers, machines))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn faults(steps: &str) -> Result<usize> {
        let case = Case::parse(&format!("cluster: 1 machine\ndocker: 29.7\n{steps}"))?;
        Ok(case.play(1)?.faults.len())
    }

    #[test]
    fn patterns_judge_the_answer_and_not_the_command() -> Result<()> {
        assert_eq!(faults("node1$ echo a; false\n~ ^a$\n~ \\[\\[1\\]\\]\n! echo")?, 0);
        assert_eq!(faults("node1$ echo a; false\n! ^a$\n~ \\[\\[0\\]\\]\n~ echo")?, 3);
        Ok(())
    }

    #[test]
    fn only_a_note_excuses_and_only_what_follows_it() -> Result<()> {
        let noted = "node1$ docker plugin install a\n? plugin\n~ Installed";
        assert_eq!(faults(noted)?, 0);
        assert_eq!(faults(&format!("node1$ echo a\n~ b\n{noted}"))?, 1);
        assert_eq!(faults("node1$ echo plugin\n? plugin\n~ Installed")?, 1);
        assert_eq!(faults("node1$ docker plugin install a\n? plugin\n! Installed")?, 1);
        Ok(())
    }

    #[test]
    fn a_case_that_could_pass_by_accident_is_refused() {
        let missed = "@cut node2\nnode1$ true\n! a";
        for steps in ["node1$ true", "node2$ true\n! a", "node1$ true\n~a", "@settle\n~ a", missed]
        {
            assert!(faults(steps).is_err(), "{steps}");
        }
    }
}
