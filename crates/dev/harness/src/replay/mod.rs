//! Plays a recording on a workbench: the same machines get the same commands at the same instants.
//!
//! The replay steers only the real engine's random draws and the delays of the recorder's host.
//!
//! | module | what it is |
//! |---|---|
//! | [`recording`] | the file of a recording |
//! | [`compare`] | the yardstick: whether two screens agree, and the score |
//! | [`aside`] | the differences that say nothing about the model |
//! | `command` | `enxame replay` |
//! | `setup`, `images` | the recorded machines, their registry, their set-ups and faults |
//! | `terminals` | commands, keys and interrupts, typed as the recorder did |
//! | `bind`, `names`, `words`, `ids` | recorded ids, names and tokens, and their counterparts |
//! | `history` | the tasks that a recording shows |
//! | `steer` | the draws and delays that are taken from the recording |

pub mod aside;
mod bind;
pub(crate) mod command;
pub mod compare;
mod history;
mod ids;
mod images;
mod names;
pub mod recording;
mod setup;
mod steer;
mod terminals;
mod words;

use anyhow::Result;
use api::Timestamp;
use bind::Bindings;
use compare::{Shown, Yardstick};
use ids::Ids;
use lab::Machine;
use recording::{Line, Recording, Setup, Step};
use serde_json::Value;
use setup::config;
use std::collections::{BTreeMap, BTreeSet};
use steer::{Nodes, Steering};
use terminal::{Workbench, WorkbenchInput};
use terminals::{Open, beside};
use words::chosen_names;

const US: u64 = 1_000;

/// A recording being played.
struct Replay<'a> {
    recording: &'a Recording,
    yard: &'a Yardstick,
    steering: Steering,
    bindings: Bindings,
    workbench: Workbench,
    /// The lab's time at the start of the recording.
    zero: Timestamp,
    /// Command steps in file order.
    steps: Vec<&'a Step>,
    /// Indexes of the steps that ran in the background, and so need a second terminal.
    beside: BTreeSet<usize>,
    ids: Ids,
    nodes: Nodes,
    shown: Vec<Option<Shown>>,
    /// Names that the recorded commands chose. They are never taken for prefixes of ids.
    names: BTreeSet<String>,
    /// The command that runs in each terminal.
    open: BTreeMap<String, Open>,
}

enum Act {
    Command(usize),
    Setup(Box<Setup>),
    Event(String, String, Value),
}

/// A variation of the replay's draws and times. If a variation removes a difference, that
/// difference came from chance or timing.
#[derive(Clone, Copy, Debug, Default, clap::Args)]
pub struct Course {
    /// Draw otherwise whatever the recording does not tell
    #[arg(long, default_value_t = 0)]
    pub draw: u32,
    /// Type `ls`, `ps`, `info` and `inspect` so many milliseconds later, or earlier
    #[arg(long, default_value_t = 0, allow_negative_numbers = true)]
    pub later: i32,
    /// Start containers so many milliseconds slower, where no command tells the pace
    #[arg(long, default_value_t = 0, allow_negative_numbers = true)]
    pub slower: i32,
}

impl Course {
    /// The time at which a step is typed, in ms.
    fn time_of(self, step: &Step) -> u64 {
        let mut words = step.cmd.split(' ').take(3);
        let looks = words.any(|word| matches!(word, "ls" | "ps" | "services" | "info" | "inspect"));
        step.t.saturating_add_signed(if looks { self.later.into() } else { 0 })
    }
}

/// Plays a recording, and returns what each command showed, in file order.
///
/// # Errors
/// If one of the replay's regular expressions does not compile.
pub fn play(recording: &Recording, yard: &Yardstick) -> Result<Vec<Shown>> {
    play_on(Course::default(), recording, yard)
}

/// Like [`play`], with varied draws and times.
///
/// # Errors
/// If one of the replay's regular expressions does not compile.
pub fn play_on(course: Course, recording: &Recording, yard: &Yardstick) -> Result<Vec<Shown>> {
    let mut replay = Replay::new(recording, yard, course)?;
    replay.run(course);
    let none = || Shown { screen: String::new(), exit: -1 };
    Ok(replay.shown.into_iter().map(|s| s.unwrap_or_else(none)).collect())
}

impl<'a> Replay<'a> {
    fn new(recording: &'a Recording, yard: &'a Yardstick, course: Course) -> Result<Self> {
        let steps: Vec<&Step> = recording.commands().into_iter().map(|(_, s)| s).collect();
        let mut workbench = Workbench::new(config(recording, 1 + u64::from(course.draw)));
        workbench.lab_mut().set_registry(images::recorded());
        for host in &recording.topology {
            let machine = host.node.clone();
            workbench.input(WorkbenchInput::Resize { machine, columns: 200, rows: 50 });
        }
        Ok(Self {
            recording,
            yard,
            steering: Steering::new(recording, course.slower),
            bindings: Bindings::new(recording.topology.iter().map(|h| h.node.clone()))?,
            workbench,
            zero: Timestamp(0),
            shown: vec![None; steps.len()],
            beside: beside(&steps),
            ids: Ids::new(recording)?,
            nodes: Nodes::new(recording),
            steps,
            names: chosen_names(recording),
            open: BTreeMap::new(),
        })
    }

    fn run(&mut self, course: Course) {
        self.steer_own_networks();
        let mut acts: Vec<(u64, usize, Act)> = Vec::new();
        let mut at = 0;
        // A set-up in the middle of a recording begins when the lines before it have ended.
        let mut end = 0;
        for (k, line) in self.recording.lines.iter().enumerate() {
            match line {
                Line::Setup(_, setup) if at == 0 => self.set_up(setup),
                Line::Setup(t, setup) => {
                    acts.push(((*t).min(end), k, Act::Setup(setup.clone())));
                }
                Line::Command(step) => {
                    acts.push((course.time_of(step), k, Act::Command(at)));
                    end = end.max(step.t + step.ms);
                    at += 1;
                }
                Line::Event { t, event, node, all } => {
                    let act = Act::Event(event.clone(), node.clone(), all.clone());
                    end = end.max(*t);
                    acts.push((*t, k, act));
                }
            }
        }
        acts.sort_by_key(|(t, k, _)| (*t, *k));
        self.zero = self.workbench.now();
        self.steering.begin(self.zero);
        self.steer_renewals();
        if let Some(us) = self.recording.layer_us() {
            self.steering.layer_us(&mut self.workbench, us);
        }
        for (t, _, act) in acts {
            self.advance_to(Timestamp(self.zero.0 + t * US));
            match act {
                Act::Command(at) => self.type_command(at),
                Act::Setup(setup) => {
                    // The recording has no time for these pulls, so they must take none.
                    self.preload(&setup.images);
                    self.set_up(&setup);
                }
                Act::Event(event, node, all) => self.event(&event, &node, &all),
            }
        }
        // Commands that still run get two more minutes to end.
        let last = self.open.values().map(|o| o.typed.0).max().unwrap_or(0);
        let until = self.workbench.now().0.max(last) + 120_000 * US;
        self.advance_until(Timestamp(until), |replay| replay.open.is_empty());
        let left: Vec<String> = self.open.keys().cloned().collect();
        for terminal in left {
            self.give_up(&terminal);
        }
    }

    /// Steers how long demoted managers wait before they ask again for a worker's certificate.
    fn steer_renewals(&mut self) {
        let machines: Vec<(Machine, String)> =
            self.workbench.lab().machines().map(|(m, name)| (m, name.to_owned())).collect();
        for (machine, name) in machines {
            let waits = steer::renewals(self.recording, &name);
            self.workbench.lab_mut().steer_anew(machine, "renewal-again", &waits);
        }
    }
}
