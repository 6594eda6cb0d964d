//! What the simulator tells the page to draw.

use crate::editing::Opened;
use api::Timestamp;
use lab::{Flight, View};
use lesson::coaching::file_error::FileError;
use lesson::format::markdown::Block;
use lesson::{LessonView, Show, StepView};
use serde::{Deserialize, Serialize};
use share::Rc;
use shell::browser::Page;
use shell::{FinishedLine, TerminalView};

/// The present picture of the desk.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Frame {
    pub(crate) now: Timestamp,
    pub(crate) view: Rc<View>,
    /// In the lab's order.
    pub(crate) terminals: Rc<Vec<(String, Rc<TerminalView>)>>,
    /// The machines whose terminals are reading a password.
    pub(crate) hiding: Vec<String>,
    /// Why a command hangs, where no step of a lesson tells it.
    pub(crate) hang: Option<String>,
    /// The command that was just taken back; empty for an answer or a fault.
    pub(crate) undone: Option<String>,
    pub(crate) lesson: Option<Rc<LessonShown>>,
    pub(crate) marks: Rc<Vec<Mark>>,
    pub(crate) meanings: Rc<Vec<Meaning>>,
    pub(crate) undo: bool,
    pub(crate) redo: bool,
    /// The last line that ended.
    pub(crate) ended: Option<Ended>,
    /// Decisions about what is picked, newest first.
    pub(crate) why: Rc<Vec<Because>>,
    /// The end of its log.
    pub(crate) log: Option<Rc<Log>>,
    /// What stands at the path that is open in the editor.
    pub(crate) opened: Option<Rc<Opened>>,
    /// Docker's last error in a file, until the file changes.
    pub(crate) error: Option<Rc<FileError>>,
    /// What the small browser shows.
    pub(crate) page: Rc<Page>,
    /// The tags of each machine's images, while there is no swarm.
    pub(crate) images: Rc<Vec<Vec<String>>>,
    /// How far history goes: later than `now` while an earlier instant is shown.
    pub(crate) end: Timestamp,
    /// An earlier instant is shown.
    pub(crate) past: bool,
    /// Ways that were left, the oldest first: where each ended, its first own command.
    pub(crate) others: Rc<Vec<(Timestamp, String)>>,
    /// Messages of raft on their way, while they are followed.
    pub(crate) flights: Rc<Flights>,
    /// A kept lab is being played again: so many percent.
    pub(crate) playing: Option<u32>,
    /// The page made this picture itself, because the simulator has not started the lab yet.
    pub(crate) preview: bool,
    /// What waits for the simulator to come.
    pub(crate) wait: Wait,
}

impl Frame {
    /// The parts of the page that the lesson asks for.
    pub(crate) fn shows(&self) -> &[Show] {
        self.lesson.as_ref().map_or(&[], |lesson| &lesson.view.show)
    }

    /// The instant as the timeline shows it: while time runs, whole seconds are enough.
    pub(crate) const fn shown_now(&self) -> Timestamp {
        if self.past { self.now } else { Timestamp(self.now.0 / 1_000_000 * 1_000_000) }
    }

    /// The end of history, likewise.
    pub(crate) const fn shown_end(&self) -> Timestamp {
        if self.past { self.end } else { self.shown_now() }
    }
}

/// Messages of raft as they were at an instant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Flights {
    pub(crate) now: Timestamp,
    pub(crate) list: Vec<Flight>,
}

/// A line that ended, and the meaning of its error.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Ended {
    pub(crate) line: FinishedLine,
    pub(crate) meaning: Option<String>,
}

/// One decision of the model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Because {
    pub(crate) at: Timestamp,
    /// The scheduler made it: it tells why a task has its node.
    pub(crate) places: bool,
    pub(crate) text: String,
}

/// The last lines that a task's container has written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Log {
    pub(crate) machine: String,
    pub(crate) lines: Vec<String>,
}

/// The meaning of the error under a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Meaning {
    pub(crate) terminal: String,
    pub(crate) block: u64,
    /// As typed: after an undo another command may be that block.
    pub(crate) line: String,
    pub(crate) text: String,
}

/// The thing that waits for the simulator.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Wait {
    /// Nothing but the lab as it begins.
    #[default]
    Nothing,
    /// Something that was typed or clicked.
    Asked,
    /// The work of an earlier visit: what the page shows meanwhile is not it.
    Work,
}

/// A point on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mark {
    pub(crate) at: Timestamp,
    pub(crate) kind: MarkKind,
    pub(crate) label: String,
}

/// Kinds of marks, the gravest last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum MarkKind {
    /// A request from the map or the browser, or a file that the editor saved.
    Request,
    /// A command that ended well.
    Command,
    /// A command that failed.
    Failed,
    /// Something broke or was mended.
    Fault,
}

/// A part of a solution.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Todo {
    AddMachine,
    Command {
        machine: String,
        line: String,
    },
    /// A question is answered so, in its own words.
    Answer(String),
    /// Words of the lab, for any terminal.
    Words(String),
    /// Simulated seconds go by.
    Wait(u64),
    /// This task's container is killed on the map.
    Kill(String),
    /// Ctrl+C.
    Interrupt,
}

/// A lesson as the pane draws it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct LessonShown {
    /// The file it came from.
    pub(crate) file: String,
    /// The work in it came from somebody else.
    pub(crate) foreign: bool,
    /// Its language, as a tag.
    pub(crate) lang: String,
    /// As its player sees it.
    pub(crate) view: LessonView,
    /// The step that the learner reads: the open one, or a finished one before "Continuar".
    pub(crate) page: usize,
    /// The lines of the open step that waiting will meet, and when.
    pub(crate) due: Vec<(usize, Timestamp)>,
    /// The player's message about the last attempt.
    pub(crate) message: Vec<Block>,
    /// The current step's first way through.
    pub(crate) solution: Vec<Todo>,
    /// The question whose answer the message is about.
    pub(crate) asked: Option<String>,
    /// The machines that the current step is about, in its order.
    pub(crate) machines: Vec<String>,
    /// The part of its text that says what to do now.
    pub(crate) instruction: Vec<Block>,
    /// Whether the solution is being typed before the learner's eyes.
    pub(crate) showing: bool,
    /// The name of the student for whom an exam was drawn.
    pub(crate) student: Option<String>,
    /// The time of the day at which the lesson's limit is over.
    pub(crate) deadline: Option<String>,
}

impl LessonShown {
    /// The step that the learner reads; none behind the last one.
    pub(crate) fn step(&self) -> Option<&StepView> {
        self.view.steps.get(self.page)
    }

    /// The guess that alone keeps the open step from passing. Its outcome has been seen.
    pub(crate) fn late_guess(&self) -> Option<&str> {
        let step = self.step().filter(|step| !step.passed)?;
        let guesses = step.asks.iter().filter(|(ask, given)| ask.guess && given.is_none());
        let lines = step.checks.iter().filter(|line| !line.guard && !line.aim);
        let open = lines.clone().filter(|line| line.state != lesson::State::Met).count();
        let is_late = open == guesses.clone().count() && open < lines.count();
        guesses.map(|(ask, _)| ask.id.as_str()).next().filter(|_| is_late)
    }
}
