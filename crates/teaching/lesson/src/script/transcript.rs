//! What a transcript does, as data. [`crate::format::transcript`] reads it.

use crate::position::Position;
use locale::{Language, text};
use serde::{Deserialize, Serialize};

/// A transcript.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transcript {
    /// Its entries in order.
    pub entries: Vec<Entry>,
}

/// One thing done, with the output expected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Where it stands.
    pub place: Position,
    /// The action.
    pub action: Action,
    /// Expected output lines; empty: not compared. `[..]` and `...` stand for anything.
    pub expected: Vec<String>,
    /// A `# …` line before it: a hint offered when the learner stands at this point.
    pub hint: String,
}

/// The actions of a transcript.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Action {
    /// A command line typed on a machine (several lines for here-documents).
    Command {
        /// The machine.
        machine: String,
        /// The text typed.
        text: String,
    },
    /// A question answered.
    Answer {
        /// Which question.
        id: String,
        /// The answer as written; references are filled in.
        value: String,
    },
    /// A fault, a wait or a key.
    Verb(Verb),
}

/// The `@verb`s of transcripts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verb {
    Wait { ms: u64 },
    Settle,
    PowerOff(String),
    PowerOn(String),
    Freeze(String),
    Thaw(String),
    Cut(String),
    Heal(String),
    Slow { machine: String, ms: u64 },
    Split(Vec<Vec<String>>),
    Kill { service: String, slot: u64 },
    PullFail(String),
    Fill(String),
    CtrlC,
    CtrlD,
    Add(String),
    Close(String, u16),
    Open(String, u16),
}

impl Verb {
    /// The line with which a transcript says it, such as `@wait 20s`.
    #[must_use]
    pub fn written(&self) -> String {
        format!("@{}", verb_text(self))
    }

    /// The line with which a learner does it in a terminal, if the lab has a word for it.
    #[must_use]
    pub fn typed(&self, language: Language) -> Option<String> {
        let (word, machine, port) = match self {
            Self::PowerOff(machine) => (text!("word.turn-off"), machine, None),
            Self::PowerOn(machine) => (text!("word.turn-on"), machine, None),
            Self::Cut(machine) => (text!("word.unplug"), machine, None),
            Self::Heal(machine) => (text!("word.replug"), machine, None),
            Self::Close(machine, port) => (text!("word.close-port"), machine, Some(port)),
            Self::Open(machine, port) => (text!("word.open-port"), machine, Some(port)),
            Self::Freeze(machine) => (text!("word.freeze"), machine, None),
            Self::Thaw(machine) => (text!("word.thaw"), machine, None),
            Self::Wait { .. }
            | Self::Kill { .. }
            | Self::Add(_)
            | Self::CtrlC
            | Self::Settle
            | Self::Slow { .. }
            | Self::Split(_)
            | Self::PullFail(_)
            | Self::Fill(_)
            | Self::CtrlD => return None,
        };
        let port = port.map(|port| format!(" {port}")).unwrap_or_default();
        Some(format!("{} {machine}{port}", word.of(language)))
    }
}

fn verb_text(verb: &Verb) -> String {
    match verb {
        Verb::Wait { ms } => format!("wait {}", duration(*ms)),
        Verb::Settle => "settle".into(),
        Verb::PowerOff(machine) => format!("poweroff {machine}"),
        Verb::PowerOn(machine) => format!("poweron {machine}"),
        Verb::Freeze(machine) => format!("freeze {machine}"),
        Verb::Thaw(machine) => format!("thaw {machine}"),
        Verb::Cut(machine) => format!("cut {machine}"),
        Verb::Heal(machine) => format!("heal {machine}"),
        Verb::Slow { machine, ms } => format!("slow {machine} {}", duration(*ms)),
        Verb::Split(groups) => {
            let groups: Vec<String> = groups.iter().map(|group| group.join(",")).collect();
            format!("split {}", groups.join("|"))
        }
        Verb::Kill { service, slot } => format!("kill {service}.{slot}"),
        Verb::PullFail(image) => format!("pullfail {image}"),
        Verb::Add(machine) => format!("add {machine}"),
        Verb::Close(machine, port) => format!("close {machine} {port}"),
        Verb::Open(machine, port) => format!("open {machine} {port}"),
        Verb::Fill(machine) => format!("fill {machine}"),
        Verb::CtrlC => "ctrl-c".into(),
        Verb::CtrlD => "ctrl-d".into(),
    }
}

fn duration(ms: u64) -> String {
    if ms.is_multiple_of(1000) { format!("{}s", ms / 1000) } else { format!("{ms}ms") }
}
