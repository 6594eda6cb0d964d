//! A lesson's lab on which commands are tried out while the lesson is being written.

use lesson::Lesson;
use lesson::Place;
use lesson::format::transcript::{Action, Entry, Transcript, Verb};
use lesson::player::Player;
use lesson::player::script::{Next, Script, ready_desk, step};
use share::Rc;
use shell::{Desk, Finished};

/// The exit status of a command that was ended with Ctrl+C.
pub(crate) const INTERRUPTED: i32 = 130;

/// The desk and its player at one point of a lesson. A value: try something on a clone.
#[derive(Clone)]
pub(crate) struct Stage {
    pub(crate) desk: Desk,
    pub(crate) player: Player,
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
        let desk = ready_desk(lesson, seed);
        let mut stage = Self { desk, player: Player::new(Rc::new(lesson.clone())) };
        stage.player.observe(&stage.desk, &[]);
        stage
    }

    /// Plays one entry to its end.
    pub(crate) fn play(&mut self, entry: &Entry) -> Shown {
        let mut script = Script::new(&Transcript { entries: vec![entry.clone()] });
        let mut shown = Shown::default();
        let mut grace = 50;
        loop {
            match script.next(&self.desk, Some(&self.player)) {
                Next::Input(input) => self.desk.input(input),
                Next::Event => step(&mut self.desk),
                Next::Answer { id, value } => self.player.answer(&id, &value, &self.desk),
                // an interrupted command takes a moment to end
                Next::Done if self.desk.any_busy() && grace > 0 => {
                    grace -= 1;
                    step(&mut self.desk);
                }
                Next::Done => return shown,
            }
            self.look(&mut shown);
        }
    }

    /// A desk when nothing is under way any more, or after the minute that a check waits.
    pub(crate) fn settled(desk: &Desk) -> Desk {
        let mut later = desk.clone();
        while !later.lab().quiet() && later.now().since_us(desk.now()) < 60_000_000 {
            step(&mut later);
        }
        later
    }

    /// Whether every terminal waits for a command of its own machine.
    pub(crate) fn has_prompts(&self) -> bool {
        self.desk.view().machines.iter().all(|machine| {
            let own = |view: &shell::TerminalView| {
                view.off || !view.busy && view.prompt.concat().contains(&machine.name)
            };
            self.desk.unfinished(&machine.name).is_none()
                && self.desk.terminal(&machine.name).is_none_or(own)
        })
    }

    fn look(&mut self, shown: &mut Shown) {
        let finished = self.desk.take_finished();
        self.player.observe(&self.desk, &finished);
        shown.finished.extend(finished);
        for line in self.desk.take_lines() {
            shown.exit = line.exit;
            shown.screen = line.screen;
        }
        let _ = (self.desk.take_events(), self.desk.take_replies());
    }
}

/// An entry without output or hint.
pub(crate) fn entry(action: Action) -> Entry {
    Entry { place: Place::default(), action, expected: Vec::new(), hint: String::new() }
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
