//! What the coach says and the judge forgives, in labs that are as small as each case allows.

#![allow(clippy::unwrap_used, reason = "what is not there is a failed test")]

mod detectors;
mod differences;
mod incidents;
mod lasting;
mod namesakes;
mod warnings;

use api::SECOND_US;
use lesson::work::UserInput;
use lesson::{Lesson, Playthrough, Script};
use terminal::WorkbenchInput;

const MANAGER: &str = "cluster: 1 manager";
const PAIR: &str = "cluster: 1 manager, 1 worker as node";

/// A step with these check lines and rules.
fn step(id: &str, lines: &str, rules: &str) -> String {
    let check = format!("## {id}\n\n```check\nstep {id}\n{lines}\n```\n\n");
    let solution = "```solution\nroot@node1 $ ls\n```\n\n";
    if rules.is_empty() {
        return check + solution;
    }
    format!("{check}{solution}```feedback\nstep {id}\n{rules}\n```\n\n")
}

/// Somebody in an English lesson. Each input gives what the coach said meanwhile.
#[derive(Clone)]
struct Learner {
    lab: Playthrough,
}

impl Learner {
    fn new(header: &str, body: &str) -> Self {
        let text = format!("---\nid: x\ntitle: X\nlang: en\ndocker: 29.7\n{header}\n---\n{body}");
        Self { lab: Playthrough::new(&Lesson::parse("x.md", &text).unwrap(), 1) }
    }

    fn hears<T>(&mut self, input: impl FnOnce(&mut Playthrough) -> T) -> String {
        let last = self.lab.player().last_said();
        input(&mut self.lab);
        self.lab.player().said_after(last).iter().map(|message| message.text.as_str()).collect()
    }

    fn types(&mut self, line: &str) -> String {
        self.types_on("node1", line)
    }

    fn types_on(&mut self, machine: &str, line: &str) -> String {
        // Lines of one instant would count as one line.
        self.lab.wait(1000);
        self.hears(|lab| lab.play(&mut Script::command(machine, line)))
    }

    /// Checks that an accepted line hears nothing, and gives what a stuck student hears.
    fn gets_stuck_after(&mut self, line: &str) -> String {
        assert_eq!(self.types(line), "");
        self.waits(16)
    }

    /// Gives only what is said after Ctrl+C.
    fn interrupts(&mut self, line: &str) -> String {
        self.lab.act(UserInput::Workbench(WorkbenchInput::Line {
            machine: "node1".into(),
            line: line.into(),
        }));
        self.waits(2);
        let interrupt = UserInput::Workbench(WorkbenchInput::Interrupt { machine: "node1".into() });
        self.hears(|lab| lab.act(interrupt)) + &self.waits(1)
    }

    fn answers(&mut self, value: &str) -> String {
        self.hears(|lab| lab.act(UserInput::Answer { id: "q".into(), value: value.into() }))
    }

    fn waits(&mut self, seconds: u64) -> String {
        self.hears(|lab| lab.wait(seconds * SECOND_US))
    }

    /// The message that a page shows.
    fn sees(&self) -> String {
        let view = self.lab.player().view(self.lab.workbench());
        view.message.map(|message| message.text).unwrap_or_default()
    }
}

#[track_caller]
fn has(said: String, words: &str) {
    assert!(said.contains(words), "{words:?} is not in {said:?}");
}

#[track_caller]
fn lacks(said: String, words: &str) {
    assert!(!said.contains(words), "{words:?} is in {said:?}");
}
