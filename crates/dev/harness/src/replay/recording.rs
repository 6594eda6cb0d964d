//! Reads a recording of a real Docker. `tests/README.md` describes the format.

use anyhow::{Context, Result};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;

/// One machine of the topology.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Host {
    /// Host name.
    pub node: String,
    /// The address of eth0.
    pub ip: String,
    /// Further interfaces.
    #[serde(default)]
    pub extra: Vec<Value>,
}

/// What the recorder set up without recording it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Setup {
    /// Managers and workers, by name.
    pub swarm: Option<SwarmSetup>,
    /// Images that were pulled on every node.
    pub images: Vec<String>,
    /// The content of each file, by node and path.
    pub files: BTreeMap<String, BTreeMap<String, String>>,
    /// Commands in their order, each after the name of its node.
    pub run: Vec<(String, String)>,
    /// The wait after the set-up.
    #[serde(rename = "then_s", deserialize_with = "seconds_as_ms")]
    pub then_ms: u64,
    /// The time that the pull of each layer takes from now on.
    #[serde(rename = "pull_layer_s", deserialize_with = "seconds_as_ms")]
    pub pull_layer_ms: u64,
}

fn seconds_as_ms<'de, D: serde::Deserializer<'de>>(d: D) -> Result<u64, D::Error> {
    let value = Option::<f64>::deserialize(d)?;
    Ok(value.map(ms).unwrap_or_default())
}

/// Seconds as whole milliseconds.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "recorded times are small and not negative"
)]
fn ms(seconds: f64) -> u64 {
    (seconds * 1000.0).round().max(0.0) as u64
}

/// The members of the swarm that exists before the first command.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct SwarmSetup {
    /// The managers; the first one runs `swarm init`.
    pub managers: Vec<String>,
    /// The workers.
    pub workers: Vec<String>,
}

/// A recorded command.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(default)]
pub struct Step {
    /// Milliseconds since the scenario's start.
    #[serde(deserialize_with = "seconds_as_ms")]
    pub t: u64,
    /// The machine on which the command was typed.
    pub node: String,
    /// The command line.
    pub cmd: String,
    /// What the terminal showed.
    pub screen: String,
    /// Exit status.
    pub exit: i32,
    /// The command's duration in milliseconds.
    pub ms: u64,
    /// Standard output of a second run, without a terminal.
    pub stdout: Option<String>,
    /// Standard error of that run.
    pub stderr: Option<String>,
    /// Exit status of the run without a terminal, where it differs.
    pub exit_nopty: Option<i32>,
    /// If present, the reason why this step is left out of the score.
    pub unscored: Option<Value>,
    /// Seconds after which Ctrl+C was first sent.
    pub ctrl_c_after_s: Option<f64>,
    /// How often Ctrl+C was sent.
    pub ctrl_c_sent: Option<u32>,
    /// Keys typed into the command, each after its time in seconds from the command's start.
    pub keys: Vec<(f64, String)>,
    /// The output of a progress display in base64, each piece after its time in seconds.
    pub frames: Vec<(f64, String)>,
    /// Seconds after which the recorder killed the command.
    pub killed_after_s: Option<f64>,
}

impl Step {
    /// Milliseconds from the command's start to the first Ctrl+C.
    #[must_use]
    pub(crate) fn ctrl_c_ms(&self) -> Option<u64> {
        self.ctrl_c_after_s.map(ms)
    }

    /// Milliseconds from the command's start until the recorder killed it.
    #[must_use]
    pub(crate) fn killed_ms(&self) -> Option<u64> {
        self.killed_after_s.map(ms)
    }

    /// Milliseconds from the command's start until it first printed `text`.
    #[must_use]
    pub(crate) fn first_shown(&self, text: &str) -> Option<u64> {
        let mut printed = String::new();
        let mut times = self.frames.iter().map(|(at, bytes)| {
            printed.push_str(&String::from_utf8_lossy(&unbase64(bytes)));
            (ms(*at), printed.contains(text))
        });
        times.find(|(_, there)| *there).map(|(at, _)| at)
    }

    /// The frames in base64, each after its time in milliseconds from the command's start.
    pub(crate) fn frame_times(&self) -> impl Iterator<Item = (u64, &str)> {
        self.frames.iter().map(|(at, bytes)| (ms(*at), bytes.as_str()))
    }

    /// The typed keys, each after its time in milliseconds from the command's start.
    #[must_use]
    pub(crate) fn key_times(&self) -> Vec<(u64, String)> {
        self.keys.iter().map(|(at, text)| (ms(*at), text.clone())).collect()
    }
}

/// Decodes standard base64, padded or not.
pub(crate) fn unbase64(text: &str) -> Vec<u8> {
    STANDARD_NO_PAD.decode(text.trim_end_matches('=')).unwrap_or_default()
}

/// A line of the file after the header.
#[derive(Clone, Debug, PartialEq)]
pub enum Line {
    /// A command.
    Command(Box<Step>),
    /// A set-up, after its time in milliseconds since the scenario's start.
    Setup(u64, Box<Setup>),
    /// Anything else that happened.
    Event {
        /// Milliseconds since the scenario's start.
        t: u64,
        /// `daemon-kill`, `section`, …
        event: String,
        /// The machine to which it happened.
        node: String,
        /// The line's whole JSON object.
        all: Value,
    },
}

/// A recording.
#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    /// Its machines in order.
    pub topology: Vec<Host>,
    /// Everything after the header, in file order.
    pub lines: Vec<Line>,
}

/// The part of a pull's recorded time that does not go into its layers.
const PULL_MS: u64 = 200;

impl Recording {
    /// The time that one layer took on the recorder's host, if a pull shows it and no set-up names
    /// it.
    #[must_use]
    pub fn layer_us(&self) -> Option<u64> {
        let set = |line: &Line| matches!(line, Line::Setup(_, s) if s.pull_layer_ms > 0);
        if self.lines.iter().any(set) {
            return None;
        }
        let pulled = |step: &&Step| {
            step.cmd.starts_with("docker pull ") && step.screen.contains(": Pull complete")
        };
        let (_, step) = self.commands().into_iter().find(|(_, step)| pulled(step))?;
        Some(step.ms.saturating_sub(PULL_MS).max(20) * 1_000)
    }

    /// Reads a file.
    ///
    /// # Errors
    /// If it cannot be read or is no recording.
    pub fn read(path: &Path) -> Result<Self> {
        let text = std::fs::read_to_string(path)
            .with_context(|| format!("cannot read {}", path.display()))?;
        Self::parse(&text).with_context(|| format!("{} is no recording", path.display()))
    }

    /// Reads a recording from its text.
    ///
    /// # Errors
    /// If it is no recording.
    pub fn parse(text: &str) -> Result<Self> {
        let mut lines = text.lines().filter(|line| !line.trim().is_empty());
        let header: Value = serde_json::from_str(lines.next().context("it is empty")?)?;
        let topology = serde_json::from_value(header.get("topology").cloned().unwrap_or_default())
            .context("no topology")?;
        let lines = lines.map(parse_line).collect::<Result<_>>()?;
        Ok(Self { topology, lines })
    }

    /// Command steps in file order, with the number of their section.
    #[must_use]
    pub fn commands(&self) -> Vec<(usize, &Step)> {
        let mut section = 0;
        let mut out = Vec::new();
        for line in &self.lines {
            match line {
                Line::Event { event, .. } if event == "section" => section += 1,
                Line::Command(step) => out.push((section, step.as_ref())),
                Line::Event { .. } | Line::Setup(..) => {}
            }
        }
        out
    }
}

fn parse_line(line: &str) -> Result<Line> {
    let all: Value = serde_json::from_str(line)?;
    if all.get("cmd").is_some() {
        return Ok(Line::Command(Box::new(serde_json::from_value(all)?)));
    }
    let t = ms(all.get("t").and_then(Value::as_f64).unwrap_or_default());
    let event = all.get("event").and_then(Value::as_str).unwrap_or_default().to_owned();
    if event == "setup" {
        return Ok(Line::Setup(t, Box::new(serde_json::from_value(all)?)));
    }
    let node = all.get("node").and_then(Value::as_str).unwrap_or_default().to_owned();
    Ok(Line::Event { t, event, node, all })
}
