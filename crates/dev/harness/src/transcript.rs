//! `enxame transcript`: plays transcripts and prints them with the lab's answers.
//! `tests/README.md` describes their form.

pub mod releases;

use std::io::{self, Write};
use std::path::PathBuf;
use std::{fmt, fs};

use anyhow::{Context, Result, bail};
use api::{Release, SECOND_US};
use lab::{Fault, FaultError, LabConfig};
use lesson::format::transcript::parse_verb;
use terminal::{Key, Workbench, WorkbenchInput};

/// How long a command may take before it gets Ctrl+C.
const PATIENCE: u64 = 90 * SECOND_US;

/// Prints these transcripts with the lab's answers, or writes the answers into the files.
///
/// # Errors
/// When a file cannot be read, played or written.
pub(crate) fn run(out: &mut impl Write, write: bool, files: &[PathBuf]) -> Result<bool> {
    for path in files {
        let name = || path.display().to_string();
        let text = fs::read_to_string(path).with_context(name)?;
        let mut misses = Vec::new();
        let played = play_noting(&text, &mut misses).with_context(name)?;
        for miss in misses {
            writeln!(io::stderr(), "enxame: warning: {}: {miss}", name())?;
        }
        if write {
            fs::write(path, played).with_context(name)?;
        } else {
            out.write_all(played.as_bytes())?;
        }
    }
    Ok(true)
}

/// What a typed line came to.
pub(crate) struct Answer {
    screen: String,
    pub(crate) notes: Vec<api::Note>,
    pub(crate) exit: i32,
}

impl Answer {
    pub(crate) fn shown(&self) -> String {
        shown(&self.screen, &self.notes)
    }
}

pub(crate) struct Player {
    workbench: Workbench,
    names: Vec<String>,
    /// Where the trace was read last.
    traced: u64,
}

/// A line that did not do what it says.
#[derive(PartialEq)]
pub(crate) enum Miss {
    /// The lab has no machine or task of that name.
    Target { line: String, why: FaultError },
    /// A word of `@lab` has no meaning.
    Setting(String),
}

impl fmt::Display for Miss {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::Target { line, why } => write!(out, "{line} did nothing: {why}"),
            Self::Setting(word) => write!(out, "@lab does not understand {word}"),
        }
    }
}

/// The outcome of a play in which no fault may miss.
pub(crate) fn without_misses<T>(play: impl FnOnce(&mut Vec<Miss>) -> Result<T>) -> Result<T> {
    let mut misses = Vec::new();
    let outcome = play(&mut misses)?;
    if let Some(miss) = misses.first() {
        bail!("{miss}");
    }
    Ok(outcome)
}

/// The value of `key=VALUE` among a verb's words.
fn value<'w>(words: &[&'w str], key: &str) -> Option<&'w str> {
    words.iter().find_map(|word| word.strip_prefix(key)?.strip_prefix('='))
}

fn number(words: &[&str], key: &str) -> Option<u64> {
    value(words, key)?.parse().ok()
}

fn is_setting(word: &str) -> bool {
    match word.split_once('=') {
        Some(("managers" | "workers" | "machines" | "seed" | "addresses" | "fuzz", value)) => {
            value.parse::<u64>().is_ok()
        }
        Some((key, _)) => matches!(key, "names" | "docker"),
        None => word == "free",
    }
}

/// A transcript may wait for months, where a lesson stops at an hour.
fn duration_us(text: &str) -> Option<u64> {
    if let Some(us) = text.strip_suffix("us") {
        return us.parse().ok();
    }
    let (number, unit) = match text.strip_suffix("ms") {
        Some(n) => (n, 1_000),
        None => match text.split_at_checked(text.len().checked_sub(1)?)? {
            (n, "s") => (n, SECOND_US),
            (n, "m") => (n, 60 * SECOND_US),
            (n, "h") => (n, 3600 * SECOND_US),
            _ => return None,
        },
    };
    Some(number.parse::<u64>().ok()? * unit)
}

impl Player {
    fn new(words: &[&str], release: Release) -> Self {
        if let Some(seed) = number(words, "fuzz") {
            let workbench = scenarios::seeded::SeededSwarm::new(release, seed).workbench;
            let names = workbench.view().machines.iter().map(|it| it.name.clone()).collect();
            return Self { traced: workbench.lab().trace().position(), workbench, names };
        }
        let managers = number(words, "managers").unwrap_or(0);
        let workers = number(words, "workers").unwrap_or(0);
        let machines = number(words, "machines").unwrap_or(3).max(managers + workers);
        let count = if managers > 0 { managers + workers } else { machines };
        let names: Vec<String> = match value(words, "names") {
            Some(names) => names.split(',').map(str::to_owned).collect(),
            None => (1..=count).map(|k| format!("node{k}")).collect(),
        };
        let seed = number(words, "seed").unwrap_or(1);
        let config = LabConfig::with_names(seed, names.iter().map(String::as_str));
        let config =
            if number(words, "addresses") == Some(1) { config.with_one_address() } else { config };
        let config = LabConfig { release, offers_stand_ins: words.contains(&"free"), ..config };
        Self::of_lab(config, names, managers)
    }

    /// A player whose first machines are a swarm's managers, and the others its workers.
    pub(crate) fn of_lab(config: LabConfig, names: Vec<String>, managers: u64) -> Self {
        let mut player = Self { workbench: Workbench::new(config), names, traced: 0 };
        if managers > 0 {
            player.swarm(managers);
        }
        player.traced = player.workbench.lab().trace().position();
        player
    }

    fn swarm(&mut self, managers: u64) {
        let names = self.names.clone();
        let Some((first, others)) = names.split_first() else { return };
        self.run(first, "docker swarm init --advertise-addr 192.168.0.13");
        let swarm = self.workbench.view().swarm.clone();
        let Some(cluster) = swarm.and_then(|s| s.cluster.clone()) else { return };
        for (name, k) in others.iter().zip(2..) {
            let token = if k <= managers { &cluster.manager_token } else { &cluster.worker_token };
            let line = format!("docker swarm join --token {token} 192.168.0.13:2377");
            self.run(name, &line);
        }
        self.pass(3 * SECOND_US);
    }

    fn pass(&mut self, us: u64) {
        let until = api::Timestamp(self.workbench.now().0 + us);
        while self.workbench.step(until) {}
    }

    /// The number of the block drawn last, and whether its command has ended.
    fn last_block(&self, machine: &str) -> Option<(u64, bool)> {
        let block = self.workbench.terminal(machine)?.blocks.last()?;
        Some((block.id, block.ended.is_some()))
    }

    pub(crate) fn run(&mut self, machine: &str, line: &str) -> Answer {
        // Commands that `@type` began may have ended meanwhile.
        self.workbench.take_lines();
        let before = self.last_block(machine);
        let input = WorkbenchInput::Line { machine: machine.to_owned(), line: line.to_owned() };
        self.workbench.input(input);
        let mut until = api::Timestamp(self.workbench.now().0 + PATIENCE);
        let mut interrupted = false;
        loop {
            if let Some(done) =
                self.workbench.take_lines().into_iter().find(|l| l.terminal == machine)
            {
                return Answer { screen: done.screen, notes: done.notes, exit: done.exit };
            }
            let block = self.last_block(machine);
            if !self.workbench.busy(machine)
                && block != before
                && block.is_some_and(|(_, over)| over)
            {
                // The prompt itself answered, without running a command.
                let (screen, notes) =
                    (self.workbench.screen(machine), self.workbench.notes(machine));
                return Answer { screen, notes, exit: 0 };
            }
            if !self.workbench.step(until) {
                if interrupted {
                    return Answer {
                        screen: "(it did not end)".into(),
                        notes: Vec::new(),
                        exit: -1,
                    };
                }
                interrupted = true;
                until.0 += PATIENCE;
                self.workbench.input(WorkbenchInput::Key {
                    machine: machine.to_owned(),
                    key: Key::Ctrl('c'),
                });
            }
        }
    }

    /// Does a line that begins with `@`, and returns what it prints.
    pub(crate) fn verb(&mut self, line: &str, misses: &mut Vec<Miss>) -> Result<Vec<String>> {
        match Vec::from_iter(line.split_whitespace()).as_slice() {
            ["@wait" | "@advance", duration, ..] => {
                self.pass(duration_us(duration).context("no duration")?);
            }
            ["@settle", ..] => self.settle(),
            ["@trace", source, ..] => return Ok(self.trace(source)),
            ["@keys", machine, ..] => {
                let typed = line.splitn(3, ' ').nth(2).context("no keys")?;
                return self.keys(machine, typed);
            }
            ["@type", machine, ..] => {
                let typed = line.splitn(3, ' ').nth(2).context("no command")?.to_owned();
                self.workbench
                    .input(WorkbenchInput::Line { machine: (*machine).to_owned(), line: typed });
            }
            ["@ctrl-c", machine] => {
                self.workbench.input(WorkbenchInput::Interrupt { machine: (*machine).to_owned() });
            }
            words => {
                if let Some(fault) = fault_outside_lessons(words) {
                    self.cause(fault, line, misses);
                    return Ok(Vec::new());
                }
                let verb = parse_verb(line.trim_start_matches('@')).context(line.to_owned())?;
                let fault = verb.fault().with_context(|| format!("only a lesson has {line}"))?;
                self.cause(fault, line, misses);
            }
        }
        Ok(Vec::new())
    }

    fn settle(&mut self) {
        for _ in 0..600 {
            self.pass(SECOND_US);
            if self.workbench.lab().quiet() {
                break;
            }
        }
    }

    fn cause(&mut self, fault: Fault, line: &str, misses: &mut Vec<Miss>) {
        // A workbench does not say what became of an input, so a copy of its lab is asked.
        let tried = self.workbench.lab().clone().fault(&fault);
        if let Err(why @ (FaultError::NoSuchMachine(_) | FaultError::NoSuchTask(_))) = tried {
            let miss = Miss::Target { line: line.to_owned(), why };
            if !misses.contains(&miss) {
                misses.push(miss);
            }
        }
        self.workbench.input(WorkbenchInput::Fault(fault));
    }

    fn keys(&mut self, machine: &str, typed: &str) -> Result<Vec<String>> {
        for key in keys(typed) {
            self.workbench.input(WorkbenchInput::Key { machine: machine.to_owned(), key });
            if key == Key::Enter {
                // A person reads the answer before typing on.
                self.pass(SECOND_US / 2);
            }
        }
        for _ in 0..20 {
            if self.workbench.busy(machine) {
                self.pass(SECOND_US / 4);
            }
        }
        let mut out = Vec::new();
        for done in self.workbench.take_lines() {
            out.extend(shown(&done.screen, &done.notes).lines().map(str::to_owned));
            if done.exit != 0 {
                out.push(format!("[exit {}]", done.exit));
            }
        }
        let view = self.workbench.terminal(machine).context("no such machine")?;
        if let Some(screen) = &view.screen {
            out.extend(screen.iter().filter(|l| !l.trim().is_empty()).cloned());
        } else if view.busy {
            let screen = shown(&self.workbench.screen(machine), &self.workbench.notes(machine));
            out.extend(screen.lines().map(str::to_owned));
        } else if !view.line.is_empty() {
            let at = view.line.char_indices().nth(view.cursor as usize);
            let (head, tail) = view.line.split_at(at.map_or(view.line.len(), |(at, _)| at));
            out.push(format!("{}{head}│{tail}", view.prompt.last().map_or("", String::as_str)));
            out.extend((!view.choices.is_empty()).then(|| view.choices.join("  ")));
        }
        Ok(out.iter().map(|l| l.trim_end().to_owned()).collect())
    }

    fn trace(&mut self, source: &str) -> Vec<String> {
        let trace = self.workbench.lab().trace();
        let lines = trace
            .since(self.traced)
            .filter(|(_, line)| line.what.source() == source)
            .map(|(at, line)| format!("{at} {}", line.what))
            .collect();
        self.traced = trace.position();
        lines
    }
}

fn fault_outside_lessons(words: &[&str]) -> Option<Fault> {
    Some(match *words {
        ["@empty", machine] => Fault::Empty(machine.to_owned()),
        ["@daemon", "stop", machine] => Fault::DaemonStop(machine.to_owned()),
        ["@daemon", "start", machine] => Fault::DaemonStart(machine.to_owned()),
        ["@daemon", "kill", machine] => Fault::DaemonKill(machine.to_owned()),
        ["@registry", "off"] => Fault::RegistryOff,
        ["@registry", "on"] => Fault::RegistryOn,
        ["@pullwork", image] => Fault::PullWork(image.to_owned()),
        ["@unsplit"] => Fault::Unsplit,
        _ => return None,
    })
}

/// The keys of a text such as `ls -<Tab><Ctrl-C>`.
#[must_use]
pub fn keys(typed: &str) -> Vec<Key> {
    let (mut keys, mut rest) = (Vec::new(), typed);
    while let Some(first) = rest.chars().next() {
        let named = rest.strip_prefix('<').and_then(|r| r.split_once('>'));
        let named = named.and_then(|(name, after)| Some((key_named(name)?, after)));
        let (key, after) = named.unwrap_or((Key::Char(first), &rest[first.len_utf8()..]));
        keys.push(key);
        rest = after;
    }
    keys
}

/// An output with the lab's notes below it, in Portuguese.
fn shown(screen: &str, notes: &[api::Note]) -> String {
    let marked: Vec<_> = notes.iter().map(|note| note.clone().behind("[note] ")).collect();
    api::with_notes(screen, &marked, &locale::Language::Portuguese.wording())
}

/// `Tab`, `Ctrl-A`, `Alt-b`.
fn key_named(name: &str) -> Option<Key> {
    if let Some((with, letter)) = name.split_once('-') {
        let letter = letter.chars().next()?.to_ascii_lowercase();
        return match with {
            "Ctrl" => Some(Key::Ctrl(letter)),
            "Alt" => Some(Key::Alt(letter)),
            _ => None,
        };
    }
    let keys = [
        ("Enter", Key::Enter),
        ("Tab", Key::Tab),
        ("Up", Key::Up),
        ("Down", Key::Down),
        ("Left", Key::Left),
        ("Right", Key::Right),
        ("Home", Key::Home),
        ("End", Key::End),
        ("Delete", Key::Delete),
        ("Backspace", Key::Backspace),
        ("Escape", Key::Escape),
    ];
    keys.into_iter().find(|(known, _)| *known == name).map(|(_, key)| key)
}

/// The transcript with the lab's answers in place of its own.
///
/// # Errors
/// When a verb is not known or lacks its words, or a fault names what the lab does not have.
pub fn play(text: &str) -> Result<String> {
    without_misses(|misses| play_noting(text, misses))
}

fn play_noting(text: &str, misses: &mut Vec<Miss>) -> Result<String> {
    if releases::are_told_apart(text) {
        return releases::play_each(text, misses);
    }
    play_one(Release::default(), text, misses)
}

/// Like [`play`], for one release's lines, and with that release for the labs that name none.
///
/// # Errors
/// Like [`play`].
pub fn play_as(unnamed: Release, text: &str) -> Result<String> {
    without_misses(|misses| play_one(unnamed, text, misses))
}

fn play_one(unnamed: Release, text: &str, misses: &mut Vec<Miss>) -> Result<String> {
    let mut player: Option<Player> = None;
    let mut out: Vec<String> = Vec::new();
    // The lines of the last answer that look like comments, such as those of `resolv.conf`.
    let mut printed: Vec<String> = Vec::new();
    let text = releases::version(text, unnamed);
    let mut lines = text.lines().peekable();
    while let Some(line) = lines.next() {
        if line.is_empty() {
            // A blank line before a command is layout; elsewhere it is output.
            let begins =
                |l: &&str| is_comment(l) || l.starts_with('@') || prompt(l, &player).is_some();
            if lines.peek().is_none_or(begins) {
                out.push(String::new());
            }
        } else if let Some(at) = printed.iter().position(|output| output == line) {
            printed.remove(at);
        } else if is_comment(line) || line.starts_with(releases::ONLY) {
            out.push(line.to_owned());
        } else if let Some(words) = line.strip_prefix("@lab") {
            out.push(line.to_owned());
            let words: Vec<&str> = words.split_whitespace().collect();
            let release = value(&words, "docker").map_or(Some(unnamed), Release::named);
            let release =
                release.with_context(|| format!("{line}: docker is 20.10, 29 or 29.7"))?;
            let unknown = words.iter().filter(|word| !is_setting(word));
            misses.extend(unknown.map(|word| Miss::Setting((*word).to_owned())));
            player = Some(Player::new(&words, release));
        } else if line.starts_with('@') {
            out.push(line.to_owned());
            let player = player.get_or_insert_with(|| Player::new(&[], unnamed));
            out.extend(player.verb(line, misses)?);
        } else if let Some((machine, command)) = prompt(line, &player) {
            out.push(line.to_owned());
            let mut command = command.to_owned();
            while let Some(more) = lines.next_if(|l| l.starts_with("> ") || *l == ">") {
                out.push(more.to_owned());
                command += &format!("\n{}", more.get(2..).unwrap_or(""));
            }
            let player = player.get_or_insert_with(|| Player::new(&[], unnamed));
            if !player.names.iter().any(|name| name == machine) {
                let why = FaultError::NoSuchMachine(machine.to_owned());
                misses.push(Miss::Target { line: line.to_owned(), why });
            }
            let answer = player.run(machine, &command);
            let (screen, exit) = (answer.shown(), answer.exit);
            let answer = screen.lines().map(|l| l.trim_end().to_owned());
            printed = answer.clone().filter(|l| is_comment(l)).collect();
            out.extend(answer);
            if exit != 0 {
                out.push(format!("[exit {exit}]"));
            }
        }
    }
    Ok(out.join("\n") + "\n")
}

/// A `#` with a digit behind it begins a line of BuildKit's plain progress, which is output.
/// The lab behind a `@lab` line and the verbs that follow it, as a failed seed prints them.
///
/// # Errors
/// A verb is unknown.
pub fn workbench_after(lines: &[String]) -> Result<Workbench> {
    let mut player = Player::new(&Vec::from_iter(lines[0].split(' ')), Release::NEWEST);
    for line in lines[1..].iter().filter(|line| !is_comment(line)) {
        player.verb(line, &mut Vec::new())?;
    }
    Ok(player.workbench)
}

fn is_comment(line: &str) -> bool {
    line.strip_prefix('#').is_some_and(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// A machine and what is typed there; other lines with a `$` are output.
fn prompt<'l>(line: &'l str, player: &Option<Player>) -> Option<(&'l str, &'l str)> {
    let (machine, command) = line.split_once("$ ")?;
    let numbered = |name: &str| name.strip_prefix("node").is_some_and(|n| n.parse::<u8>().is_ok());
    let known = player.as_ref().is_some_and(|player| player.names.iter().any(|n| n == machine));
    (known || numbered(machine)).then_some((machine, command))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mistyped_fault_is_refused() {
        let wrong = [
            "@poweroff worker1",
            "@poweroff",
            "@empty node4",
            "@close node4 80",
            "@split node1|node2,node4",
            "@slow node3 zzz",
            "@kill web.1",
            "@poweroof node1",
            "@ctrl-c",
            "@wait",
            "@daemon kill node4",
            "@lab manager=3",
            "@lab managers=three",
            "node9$ hostname",
        ];
        for line in wrong {
            assert!(play(line).is_err(), "{line}");
        }
        for line in ["@poweron node1", "@empty node3", "@split node1|node2", "@slow node3 20ms"] {
            assert!(play(line).is_ok(), "{line}");
        }
    }
}
