//! A script plays a transcript, such as a setup or a solution. It proposes one input at a time,
//! and its caller gives that to the workbench and lets time pass.

pub mod setup;
pub mod transcript;

use crate::position::Position;
use api::Timestamp;
use lab::Fault;
use terminal::{Workbench, WorkbenchInput};
use transcript::{Action, Entry, Transcript, Verb};

/// The next thing to do.
#[derive(Clone, Debug, PartialEq)]
pub enum Next {
    /// Give this to the workbench.
    Input(WorkbenchInput),
    /// Give this answer to the player.
    Answer {
        /// Which question.
        id: String,
        /// The answer.
        value: String,
    },
    /// Let the workbench's next event happen ([`step`]), and ask again.
    Event,
    /// Nothing is left to do.
    Done,
}

/// A command that shows no end is left alone after so long, with Ctrl+C.
pub(crate) const PATIENCE_US: u64 = 120_000_000;
/// `@settle` gives up after 10 simulated minutes.
const SETTLE_US: u64 = 600_000_000;

/// A transcript whose events have cost so much never ends: an event costs more the more runs.
const MAX: u64 = 200_000;
/// A line that has cost so much within a few seconds of the lab is a loop without a pause.
const MAX_LINE: u64 = 30_000;
/// A line that takes longer may cost so much for each of its seconds.
const MAX_SECOND: u64 = 1_000;
/// No lesson needs so many containers and tasks; one that goes on making them is stopped here.
const CROWD: u64 = 1000;

/// A transcript being played. A value.
#[derive(Clone, Debug, PartialEq)]
pub struct Script {
    entries: Vec<Entry>,
    at: usize,
    wait: Option<Wait>,
    /// The events that the transcript may still cost; see [`MAX`].
    left: u64,
    /// Those that the entry has cost so far.
    spent: u64,
}

#[derive(Clone, Debug, PartialEq)]
enum Wait {
    /// Until the prompt of a terminal is back.
    Prompt { machine: String, until: Timestamp },
    /// Until an instant.
    Until(Timestamp),
    /// Until nothing is scheduled but heartbeats.
    Quiet { until: Timestamp },
}

impl Script {
    /// Plays `transcript` from its start.
    #[must_use]
    pub fn new(transcript: &Transcript) -> Self {
        Self { entries: transcript.entries.clone(), at: 0, wait: None, left: MAX, spent: 0 }
    }

    /// Plays one action.
    #[must_use]
    pub fn of(action: Action) -> Self {
        Self::new(&Transcript { entries: vec![setup::entry(action)] })
    }

    /// Types a line at a machine, and waits for the prompt.
    #[must_use]
    pub fn command(machine: &str, line: &str) -> Self {
        Self::of(Action::Command { machine: machine.to_owned(), text: line.to_owned() })
    }

    /// Plays another transcript from one of its entries on, with the events that this one has left.
    #[must_use]
    pub fn branch(&self, transcript: &Transcript, at: usize) -> Self {
        Self { at, left: self.left, ..Self::new(transcript) }
    }

    /// The entry that is being played, or was played last.
    #[must_use]
    pub fn entry(&self) -> Option<&Entry> {
        self.entries.get(self.at.checked_sub(1)?)
    }

    /// The entry of a line that has ended. An interrupted line ends after the next entry began.
    pub fn command_of(&self, line: &str) -> Option<&Entry> {
        let mut commands = self.entries.iter().take(self.at).rev().filter_map(|entry| {
            let Action::Command { text, .. } = &entry.action else { return None };
            Some((entry, text))
        });
        let same = commands.clone().take(2).find(|(_, text)| *text == line);
        same.or_else(|| commands.next()).map(|(entry, _)| entry)
    }

    /// The number of entries begun.
    #[must_use]
    pub const fn position(&self) -> usize {
        self.at
    }

    /// Where it was given up, if it does not end.
    #[must_use]
    pub fn endless(&self) -> Option<Position> {
        (self.left == 0).then(|| self.entry().map(|entry| entry.place)).flatten()
    }

    /// The next thing to do. `fill` fills references in.
    pub(crate) fn next_filled(
        &mut self,
        workbench: &Workbench,
        fill: &dyn Fn(&str) -> String,
    ) -> Next {
        let containers = workbench.view().machines.iter().map(|m| m.containers.len() as u64);
        let containers: u64 = containers.sum();
        let tasks = workbench.view().swarm.as_ref().map_or(0, |swarm| swarm.tasks.len() as u64);
        let crowd = containers + tasks > CROWD;
        let cost = if crowd { self.left } else { 1 + containers / 16 };
        self.left = self.left.saturating_sub(cost);
        if self.left == 0 {
            return Next::Done;
        }
        self.spent += cost;
        if let Some(machine) = self.hurries(workbench.now()) {
            self.left = 0;
            return Next::Input(WorkbenchInput::Interrupt { machine });
        }
        if let Some(wait) = &self.wait {
            match waiting(wait, workbench) {
                Waiting::Yes => return Next::Event,
                Waiting::Over => self.wait = None,
                Waiting::GaveUp(input) => {
                    self.wait = None;
                    if let Some(input) = input {
                        return Next::Input(input);
                    }
                }
            }
        }
        let Some(entry) = self.entries.get(self.at) else { return Next::Done };
        self.at += 1;
        self.spent = 0;
        let later = |us: u64| Timestamp(workbench.now().0 + us);
        match &entry.action {
            Action::Command { machine, text } => {
                let (machine, line) = (fill(machine), fill(text));
                let until = later(PATIENCE_US);
                self.wait = Some(Wait::Prompt { machine: machine.clone(), until });
                Next::Input(WorkbenchInput::Line { machine, line })
            }
            Action::Answer { id, value } => Next::Answer { id: id.clone(), value: fill(value) },
            Action::Verb(Verb::Wait { ms }) => {
                self.wait = Some(Wait::Until(later(ms * 1000)));
                Next::Event
            }
            Action::Verb(Verb::Settle) => {
                self.wait = Some(Wait::Quiet { until: later(SETTLE_US) });
                Next::Event
            }
            Action::Verb(verb) => match input(verb, self.terminal(), fill) {
                Some(input) => Next::Input(input),
                None => Next::Event,
            },
        }
    }

    /// The machine on which a loop without a pause runs.
    fn hurries(&self, now: Timestamp) -> Option<String> {
        let Some(Wait::Prompt { machine, until }) = &self.wait else { return None };
        let seconds = (now.0 + PATIENCE_US).saturating_sub(until.0) / 1_000_000;
        let most = MAX_LINE.max(seconds * MAX_SECOND);
        (self.spent > most).then(|| machine.clone())
    }

    /// The machine of the last command, for keys.
    fn terminal(&self) -> Option<String> {
        let before = self.entries.get(..self.at)?;
        before.iter().rev().find_map(|e| match &e.action {
            Action::Command { machine, .. } => Some(machine.clone()),
            Action::Answer { .. } | Action::Verb(_) => None,
        })
    }
}

enum Waiting {
    Yes,
    Over,
    GaveUp(Option<WorkbenchInput>),
}

fn waiting(wait: &Wait, workbench: &Workbench) -> Waiting {
    match wait {
        Wait::Prompt { machine, until } => match workbench.busy(machine) {
            false => Waiting::Over,
            true if workbench.now() < *until => Waiting::Yes,
            true => Waiting::GaveUp(Some(WorkbenchInput::Interrupt { machine: machine.clone() })),
        },
        Wait::Until(until) if workbench.now() < *until => Waiting::Yes,
        Wait::Until(_) => Waiting::Over,
        Wait::Quiet { until } if workbench.now() < *until && !workbench.lab().quiet() => {
            Waiting::Yes
        }
        Wait::Quiet { .. } => Waiting::GaveUp(None),
    }
}

impl Verb {
    /// The fault that the verb causes, with its names as they are written.
    #[must_use]
    pub fn fault(&self) -> Option<Fault> {
        let WorkbenchInput::Fault(fault) = input(self, None, &str::to_owned)? else { return None };
        Some(fault)
    }
}

fn input(
    verb: &Verb,
    terminal: Option<String>,
    fill: &dyn Fn(&str) -> String,
) -> Option<WorkbenchInput> {
    Some(WorkbenchInput::Fault(match verb {
        Verb::PowerOff(m) => Fault::PowerOff(fill(m)),
        Verb::PowerOn(m) => Fault::PowerOn(fill(m)),
        Verb::Freeze(m) => Fault::Freeze(fill(m)),
        Verb::Thaw(m) => Fault::Thaw(fill(m)),
        Verb::Cut(m) => Fault::Cut(fill(m)),
        Verb::Heal(m) => Fault::Heal(fill(m)),
        Verb::Slow { machine, ms } => Fault::Slow(fill(machine), *ms),
        Verb::Split(groups) => Fault::Split(groups.clone()),
        Verb::Kill { service, slot } => {
            Fault::KillContainer { service: fill(service), slot: *slot }
        }
        Verb::PullFail(image) => Fault::PullFail(image.clone()),
        Verb::Close(m, port) => Fault::Close(fill(m), *port),
        Verb::Open(m, port) => Fault::Open(fill(m), *port),
        Verb::Fill(m) => Fault::Fill(fill(m)),
        Verb::Add(name) => return Some(WorkbenchInput::AddMachine { name: name.clone() }),
        Verb::CtrlC => return Some(WorkbenchInput::Interrupt { machine: terminal? }),
        Verb::CtrlD => return Some(WorkbenchInput::Eof { machine: terminal? }),
        Verb::Wait { .. } | Verb::Settle => return None,
    }))
}

/// Lets exactly the next event happen, or a second pass when none comes sooner.
pub fn step(workbench: &mut Workbench) {
    workbench.step(next_instant(workbench));
}

/// The instant of the next event, or else a second from now.
pub(crate) fn next_instant(workbench: &Workbench) -> Timestamp {
    let second = workbench.now().after_us(api::SECOND_US);
    workbench.next_event().map_or(second, |next| next.min(second))
}
