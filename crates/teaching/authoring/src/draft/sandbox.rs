//! A lesson's lab on which commands are tried out while the lesson is being written.

use lesson::player::Player;
use lesson::player::script::ready_workbench;
use lesson::script::transcript::{Action, Entry, Verb};
use lesson::script::{Next, Script, step};
use lesson::work::UserInput;
use lesson::{Lesson, Playthrough, Position};
use support::Rc;
use terminal::{Finished, Workbench, WorkbenchInput};

/// The exit status of a command that was ended with Ctrl+C.
pub(crate) const INTERRUPTED: i32 = 130;
/// The events that an interrupted command gets to come to its end.
const EVENTS_TO_END: u32 = 50;

/// One point of a lesson. A value: try something on a clone.
#[derive(Clone)]
pub(crate) struct Stage {
    pub(crate) playthrough: Playthrough,
}

/// The result of an entry.
#[derive(Clone, Debug, Default)]
pub(crate) struct Shown {
    /// Exit status; of a command that had to be broken off, 130.
    pub(crate) exit: i32,
    /// The output on the terminal.
    pub(crate) screen: String,
    /// The commands in it.
    pub(crate) finished: Vec<Finished>,
}

impl Shown {
    /// The command that the line is about: the last of those that do the most.
    /// What stands in `$(…)` ends earlier, and a `grep` behind a pipe ends later.
    pub(crate) fn main_command(&self) -> Option<&Finished> {
        self.finished
            .iter()
            .max_by_key(|own| (own.changes_state, own.canonical.is_some(), own.changed_files))
    }

    /// Whether the command changed the lab, or tried to.
    pub(crate) fn changes(&self) -> bool {
        self.finished.iter().any(|f| f.changes_state || f.changed_files)
    }
}

impl Stage {
    /// Before the first step of a lesson.
    pub(crate) fn new(lesson: &Lesson, seed: u64) -> Self {
        Self::at(ready_workbench(lesson, seed), Player::new(Rc::new(lesson.clone())))
    }

    pub(crate) fn at(workbench: Workbench, player: Player) -> Self {
        Self { playthrough: Playthrough::trial(workbench, player) }
    }

    pub(crate) const fn workbench(&self) -> &Workbench {
        self.playthrough.workbench()
    }

    pub(crate) const fn player(&self) -> &Player {
        self.playthrough.player()
    }

    /// Plays one entry to its end.
    pub(crate) fn play(&mut self, entry: &Entry) -> Shown {
        let mut happened = self.playthrough.play(&mut Script::of(entry.action.clone()));
        for _ in 0..EVENTS_TO_END {
            if !self.workbench().any_busy() {
                break;
            }
            happened.append(self.playthrough.follow(Next::Event).unwrap_or_default());
        }
        let (exit, screen) =
            happened.lines.pop().map(|line| (line.exit, line.screen)).unwrap_or_default();
        Shown { exit, screen, finished: happened.commands }
    }

    /// Writes a file as a `file` block does, and returns that block's machine, path and content.
    pub(crate) fn put_file(
        &mut self,
        machine: &str,
        path: &str,
        text: &str,
    ) -> (String, String, String) {
        let text = format!("{}\n", text.trim_end_matches('\n'));
        let file = (machine.to_owned(), path.to_owned(), text);
        self.playthrough.act(UserInput::Workbench(put(&file)));
        file
    }

    /// Lets an open step pass if it has a `stable` line, for which no solution waits.
    pub(crate) fn wait_for_verdict(&mut self, step: usize) {
        let lines = self.player().step().into_iter().flat_map(|open| &open.check.lines);
        let Some(ms) = lines.filter_map(|line| line.mode.stable_ms).max() else { return };
        let until = self.workbench().now().after_us(ms * 1000);
        while self.player().current() == step && self.workbench().now() <= until {
            self.playthrough.follow(Next::Event);
        }
    }

    /// A workbench when nothing is under way any more, or after the minute that a check waits.
    pub(crate) fn settled(workbench: &Workbench) -> Workbench {
        let mut later = workbench.clone();
        // A write that a follower has yet to hear of leaves the lab quiet.
        later.advance(api::SECOND_US);
        while !later.lab().quiet() && later.now().since_us(workbench.now()) < 60_000_000 {
            step(&mut later);
        }
        later
    }

    /// Whether every terminal waits for a command of its own machine.
    pub(crate) fn has_prompts(&self) -> bool {
        self.workbench().view().machines.iter().all(|machine| {
            let own = |view: &terminal::TerminalView| {
                view.off || !view.busy && view.prompt.concat().contains(&machine.name)
            };
            self.workbench().unfinished(&machine.name).is_none()
                && self.workbench().terminal(&machine.name).is_none_or(own)
        })
    }
}

/// Gives a step the time that its lines allow, and says whether it has passed.
pub(crate) fn wait_for_step(playthrough: &mut Playthrough, step: usize) -> bool {
    let patience_ms = playthrough.player().step().map_or(0, lesson::Step::patience_ms);
    let until = playthrough.now().after_us(patience_ms * 1000);
    while playthrough.player().current() == step && playthrough.step(until).is_some() {}
    playthrough.player().current() > step
}

/// The input that writes a `file` block.
pub(crate) fn put((machine, path, content): &(String, String, String)) -> WorkbenchInput {
    let content = content.clone().into_bytes();
    WorkbenchInput::PutFile { machine: machine.clone(), path: path.clone(), content }
}

/// An entry without output or hint.
pub(crate) fn entry(action: Action) -> Entry {
    Entry { place: Position::default(), action, expected: Vec::new(), hint: String::new() }
}

/// A command as an entry.
pub(crate) fn command(machine: &str, text: &str) -> Entry {
    entry(Action::Command { machine: machine.to_owned(), text: text.to_owned() })
}

/// A wait of whole seconds, as an entry.
pub(crate) fn wait(us: u64) -> Entry {
    entry(Action::Verb(Verb::Wait { ms: us.div_ceil(1_000_000) * 1000 }))
}

/// "Until nothing is under way", as an entry.
pub(crate) fn settle() -> Entry {
    entry(Action::Verb(Verb::Settle))
}
