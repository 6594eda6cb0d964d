//! Generated command lines typed at a living lab: nothing may break down, everything must end,
//! with a status, and soon.
//!
//! Lines come in batches of [`BATCH`], each on a copy of one prepared workbench and drawn from a
//! seed of its own, so that any of them can be played again by itself.

#![allow(clippy::disallowed_types, reason = "how long a command takes is real time")]

use super::clock::Clock;
use super::words::Writer;
use api::SECOND_US;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use terminal::{Key, Workbench, WorkbenchInput};

/// Lines typed at one workbench.
pub const BATCH: u64 = 250;
/// Simulated seconds after which somebody presses keys to end a command.
const PATIENCE_S: u64 = 6;
/// What is pressed, one after the other with a pause, until the prompt is back. A start that waits
/// for the swarm's answer knows no key, and gives up after 20 s; two of them may wait in turn.
const WAYS_OUT: u64 = 64;
/// A command that took longer is measured again, undisturbed.
const SLOW: Duration = Duration::from_millis(20);

/// A line that is seen so often, by looks a tenth of a second apart, is never going to end. Looks
/// are counted and not time: a machine that slept in between has only looked once more.
const STUCK: u32 = 300;
/// How many of the dearest lines are remembered.
const DEAREST: usize = 20;

/// What is being typed, for whoever watches.
#[derive(Clone, Debug, Default)]
pub struct Typed(Option<(u32, String)>);

impl Typed {
    /// From now on.
    #[must_use]
    pub fn now(what: String) -> Self {
        Self(Some((0, what)))
    }

    /// What it is now.
    #[must_use]
    pub fn line(&self) -> Option<String> {
        self.0.as_ref().map(|(_, line)| line.clone())
    }

    /// Looks at it once more: the line, if it has been running for too long.
    pub fn look(&mut self) -> Option<String> {
        let (looks, line) = self.0.as_mut()?;
        *looks += 1;
        (*looks > STUCK).then(|| line.clone())
    }
}

/// How it went.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// Lines typed.
    pub lines: u64,
    /// The longest that one took in real time.
    pub slowest: Duration,
    /// That line.
    pub slowest_line: String,
    /// Seed and line of what broke down or did not end.
    pub failures: Vec<String>,
    /// What cost the most real time until the prompt was back, the dearest first.
    pub dearest: Vec<(Duration, String)>,
}

impl Report {
    /// Adds another's figures.
    pub fn add(&mut self, other: Self) {
        self.lines += other.lines;
        if other.slowest > self.slowest {
            (self.slowest, self.slowest_line) = (other.slowest, other.slowest_line);
        }
        self.failures.extend(other.failures);
        self.dearest.extend(other.dearest);
        self.keep_dearest();
    }

    fn costs(&mut self, cost: Duration, line: &str) {
        if self.dearest.len() < DEAREST || self.dearest.last().is_some_and(|(c, _)| cost > *c) {
            self.dearest.push((cost, line.to_owned()));
            self.keep_dearest();
        }
    }

    fn keep_dearest(&mut self) {
        self.dearest.sort_by_key(|(cost, _)| std::cmp::Reverse(*cost));
        self.dearest.truncate(DEAREST);
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for failure in &self.failures {
            writeln!(f, "{failure}")?;
        }
        for (cost, line) in &self.dearest {
            writeln!(f, "{:8.1} ms until the prompt was back: {line:?}", ms(*cost))?;
        }
        let Self { lines, slowest, slowest_line, failures, .. } = self;
        let (failed, slowest) = (failures.len(), ms(*slowest));
        write!(f, "{lines} lines, {failed} failed, slowest {slowest:.1} ms: {slowest_line:?}")
    }
}

fn ms(time: Duration) -> f64 {
    time.as_secs_f64() * 1_000.0
}

/// A swarm of two with one object of each kind, for lines to act upon.
#[must_use]
pub fn workbench() -> Workbench {
    workbench_of(api::Release::NEWEST)
}

/// Like [`workbench`], with the Docker of a release.
#[must_use]
pub fn workbench_of(release: api::Release) -> Workbench {
    let names = ["node1", "node2"];
    let mut workbench =
        Workbench::new(lab::LabConfig { release, ..lab::LabConfig::with_names(1, names) });
    for line in [
        "docker swarm init --advertise-addr 192.168.0.13",
        "$(docker swarm join-token worker | grep join | sed 's/docker/docker -H node2/')",
        "printf 'b 2\\na 1\\n' > a.txt; mkdir d; cp a.txt d",
        "printf 'FROM alpine\\nCOPY a.txt /\\n' > d/Dockerfile",
        "printf 'version: \"3\"\\nservices:\\n  w:\\n    image: nginx\\n' > compose.yml",
        "docker network create -d overlay --attachable net1",
        "echo x | docker secret create sec -; echo y | docker config create cfg -",
        "docker volume create vol; docker pull alpine; docker pull nginx",
        "docker run -d --name c1 nginx; docker run --name c2 alpine true",
        "docker run -dit --name c3 alpine",
        "docker service create --name web --replicas 2 nginx",
        "docker service update --label-add a=b web",
        "docker stack deploy -c compose.yml st",
    ] {
        type_line(&mut workbench, line);
    }
    workbench.advance(10 * SECOND_US);
    workbench
}

/// How a line ended.
#[derive(Clone, Copy, Debug)]
pub struct End {
    /// Its status; 0 for one that the prompt itself answered; none: it did not end.
    pub status: Option<i32>,
    /// Real time until it ended. Of a command that goes on for ever (`yes`), the longest that one
    /// simulated second took.
    pub took: Duration,
}

/// Types a line at the first machine and sees it to its end.
pub fn type_line(workbench: &mut Workbench, line: &str) -> End {
    let machine = || "node1".to_owned();
    workbench.take_lines();
    let mut from = Clock::start();
    let (mut sum, mut longest) = (Duration::ZERO, Duration::ZERO);
    workbench.input(WorkbenchInput::Line { machine: machine(), line: line.to_owned() });
    let (mut patience, mut pressed) = (PATIENCE_S, 0);
    loop {
        let until = api::Timestamp(workbench.now().0 + SECOND_US);
        while workbench.busy("node1") && workbench.step(until) {}
        longest = longest.max(from.elapsed());
        sum += from.elapsed();
        from = Clock::start();
        let view = workbench.terminal("node1");
        let home = view.is_none_or(|v| v.off || (v.machine == "node1" && v.prompt.len() < 3));
        if !workbench.busy("node1") && home {
            // a line that ran has a status; one that the prompt itself answered has none
            let status = Some(workbench.take_lines().last().map_or(0, |line| line.exit));
            return End { status, took: if pressed == 0 { sum } else { longest } };
        }
        // nobody watches a screen for long that runs over
        let flood = view.and_then(|v| v.blocks.last()).is_some_and(|block| block.dropped > 0);
        patience = if flood || !workbench.busy("node1") { 0 } else { patience.saturating_sub(1) };
        if pressed == WAYS_OUT {
            return End { status: None, took: longest };
        }
        if patience == 0 {
            press(workbench, pressed);
            pressed += 1;
        }
    }
}

/// What somebody tries, one after the other, to get the prompt back.
fn press(workbench: &mut Workbench, way: u64) {
    let machine = "node1".to_owned();
    match way % 4 {
        0 | 1 => workbench.input(WorkbenchInput::Interrupt { machine }),
        2 => workbench.input(WorkbenchInput::Eof { machine }),
        _ => {
            for key in [Key::Ctrl('x'), Key::Char('n'), Key::Enter] {
                workbench.input(WorkbenchInput::Key { machine: machine.clone(), key });
            }
        }
    }
}

/// Plays the lines of one seed, at most `count`, telling which one it is at.
#[must_use]
pub fn batch(start: &Workbench, seed: u64, count: u64, at: &Mutex<Typed>) -> Report {
    let tell = |now| *at.lock().unwrap_or_else(PoisonError::into_inner) = now;
    let mut report = Report::default();
    let mut writer = Writer::new(seed);
    let mut workbench = start.clone();
    let mut typed: Vec<String> = Vec::new();
    for _ in 0..count {
        if workbench.terminal("node1").is_none_or(|view| view.off) {
            workbench = start.clone();
            typed.clear();
        }
        let line = writer.line();
        typed.push(line.clone());
        tell(Typed::now(format!("seed {seed}: {line:?}")));
        report.lines += 1;
        let started = Clock::start();
        let end = catch_unwind(AssertUnwindSafe(|| type_line(&mut workbench, &line)));
        report.costs(started.elapsed(), &line);
        let mut took = end.as_ref().map_or(Duration::ZERO, |end| end.took);
        let wrong = match end.map(|end| end.status) {
            Ok(Some(0..=255)) => None,
            Ok(Some(status)) => Some(format!("status {status}")),
            Ok(None) => Some("no end".to_owned()),
            Err(_) => Some("it broke down".to_owned()),
        };
        if let Some(wrong) = wrong {
            report.failures.push(format!("seed {seed}: {wrong}: {line:?}"));
            workbench = start.clone();
            typed.clear();
            continue;
        }
        if took > SLOW && took > report.slowest {
            took = took.min(again(start, &typed)).min(again(start, &typed));
        }
        if took > report.slowest {
            (report.slowest, report.slowest_line) = (took, line);
        }
    }
    tell(Typed::default());
    report
}

/// How long the last line takes when all are typed again.
fn again(start: &Workbench, typed: &[String]) -> Duration {
    let mut workbench = start.clone();
    let mut took = Duration::ZERO;
    for line in typed {
        took = type_line(&mut workbench, line).took;
    }
    took
}
