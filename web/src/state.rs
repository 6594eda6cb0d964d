//! What the page shows, as one value. Only [`crate::action::reduce`] changes it.

use crate::action::Model;
use crate::draft::Draft;
use crate::files::Told;
use crate::picture::{Hues, Picture};
use crate::progress::Progress;
use api::{TaskId, Timestamp};
use author::class::Report;
use lab::{Flight, HttpReply, View};
use lesson::format::markdown::Block;
use lesson::{Diagnostic, LessonView, Show, StepView};
use litemap::LiteMap;
use locale::Tongue;
use serde::{Deserialize, Serialize};
use share::Rc;
use shell::{FinishedLine, TerminalView};

/// The whole page.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    pub(crate) language: Tongue,
    pub(crate) dark: bool,
    /// Which pane a narrow screen shows.
    pub(crate) tab: Tab,
    /// The content of the map's pane.
    pub(crate) mode: Mode,
    /// The machine whose terminal is open.
    pub(crate) terminal: String,
    /// Another one that stands beside it where there is room.
    pub(crate) beside: String,
    /// Whether the second terminal stands on the left.
    pub(crate) beside_left: bool,
    /// There is room for two terminals side by side.
    pub(crate) wide: bool,
    pub(crate) panes: Panes,
    pub(crate) paused: bool,
    pub(crate) speed: Speed,
    /// Whether a person asked for clock and timeline, or put them away.
    pub(crate) time: Option<bool>,
    /// The last thing typed was a dash, which became two hyphens.
    pub(crate) dash: bool,
    pub(crate) menu: Option<Menu>,
    pub(crate) picked: Option<Picked>,
    /// The thing under the pointer, on the map or in a terminal.
    pub(crate) pointed: Option<Picked>,
    /// Words by which a terminal's rows speak of it.
    pub(crate) signs: Rc<Vec<String>>,
    /// A line being drawn across the map, to part the network there.
    pub(crate) cut: Option<Cut>,
    pub(crate) request: Option<Shown>,
    pub(crate) burst: Option<Burst>,
    pub(crate) notices: Vec<Notice>,
    pub(crate) free_labs: Rc<Vec<FreeLab>>,
    pub(crate) save: Save,
    pub(crate) simulator: Simulator,
    /// The simulator has been computing for seconds without a word.
    pub(crate) stuck: bool,
    /// A file hangs over the page.
    pub(crate) dropping: bool,
    /// Size of the map's pane, CSS pixels.
    pub(crate) map_size: (u32, u32),
    /// Size of the terminal, characters.
    pub(crate) terminal_size: (u32, u32),
    /// The size each terminal was told last.
    pub(crate) told: LiteMap<String, (u32, u32)>,
    /// A lesson that is being written.
    pub(crate) draft: Option<Draft>,
    /// The class is shown in the place of the lab.
    pub(crate) class: bool,
    pub(crate) counted: Counted,
    /// Steps whose solution is open.
    pub(crate) solved: Vec<String>,
    /// One sentence on the last command, for those who listen.
    pub(crate) summary: String,
    pub(crate) hues: Hues,
    pub(crate) picture: Rc<Picture>,
    pub(crate) frame: Frame,
    /// How far the course was taken.
    pub(crate) progress: Rc<Progress>,
}

impl State {
    /// Whether clock, speeds and timeline are shown. A clock that does not run as usual always is.
    pub(crate) fn shows_time(&self) -> bool {
        let needed = self.frame.shows().contains(&Show::Time) || !self.frame.others.is_empty();
        self.paused || self.frame.past || self.speed != Speed::Auto || self.time.unwrap_or(needed)
    }

    /// The terminal beside the open one, and whether it stands on the left, if there is room.
    pub(crate) fn shown_beside(&self) -> Option<(String, bool)> {
        let shown = self.wide && !self.beside.is_empty();
        shown.then(|| (self.beside.clone(), self.beside_left))
    }

    /// A machine's terminal.
    pub(crate) fn terminal_of(&self, machine: &str) -> Option<&Rc<TerminalView>> {
        self.frame.terminals.iter().find(|(name, _)| name == machine).map(|(_, t)| t)
    }
}

/// How far the works of a class are counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Counted {
    #[default]
    Nothing,
    /// So many of so many.
    Running(usize, usize),
    Done(Rc<Report>),
}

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

/// The meaning of the error under a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Meaning {
    pub(crate) terminal: String,
    pub(crate) block: u64,
    /// As typed: after an undo another command may be that block.
    pub(crate) line: String,
    pub(crate) text: String,
}

/// Panes of a narrow screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tab {
    #[default]
    Lesson,
    Map,
    Terminal,
}

impl Tab {
    /// Its name in `data-tab`, which the style sheet reads.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Map => "map",
            Self::Terminal => "terminal",
        }
    }
}

/// The content of the map's pane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Mode {
    #[default]
    Map,
    Raft,
    Table,
}

/// How fast simulated time runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Speed {
    /// As quick as the lab allows without hiding anything (`simulator/pace.rs`).
    #[default]
    Auto,
    /// Chosen, and it stays.
    Times(u32),
    /// Slow enough to see each message of raft pass.
    Messages,
}

/// Sizes that somebody gave the panes, CSS pixels; 0: as the page has them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Panes {
    /// Width of the lesson.
    pub(crate) lesson: u32,
    /// Height of the terminals.
    pub(crate) terminals: u32,
}

/// From where to where, in the map's own pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cut {
    pub(crate) from: (i32, i32),
    pub(crate) to: (i32, i32),
}

/// Lists that hang from a button; at most one is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Menu {
    Lessons,
    Faults,
    Models,
    Legend,
    Help,
    Share,
    Ways,
}

/// The clicked thing on the map.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Picked {
    Machine(String),
    Task(TaskId),
}

/// A request that was made and what came of it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Shown {
    pub(crate) host: String,
    pub(crate) port: u16,
    /// Absent while it is on its way.
    pub(crate) reply: Option<Rc<HttpReply>>,
    /// The cluster as the request met it.
    pub(crate) picture: Rc<Picture>,
}

impl Shown {
    /// Whether the cluster has changed since the reply.
    pub(crate) fn is_stale(&self, now: &Picture) -> bool {
        self.reply.is_some() && !self.picture.routes_like(now)
    }
}

/// A hundred requests to one port.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Burst {
    pub(crate) host: String,
    pub(crate) port: u16,
    pub(crate) sent: u32,
    /// (label, service hue, answers), in the order of first answer.
    pub(crate) answers: Vec<(String, u8, u32)>,
    pub(crate) failed: u32,
}

impl Burst {
    /// Replies so far.
    pub(crate) fn seen(&self) -> u32 {
        self.answers.iter().map(|a| a.2).sum::<u32>() + self.failed
    }
}

/// Something to tell that stays until dismissed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Notice {
    /// The storage held something unreadable; its text can be had as a file.
    Corrupt { text: String },
    /// A lesson with errors.
    LessonErrors { file: String, text: String, findings: Vec<Diagnostic> },
    /// A page of a course became a lesson, but for these things.
    Imported { file: String, left: Vec<Diagnostic> },
    /// A page of a course gave no step, for these reasons.
    NoSteps { file: String, left: Vec<Diagnostic> },
    /// A lesson that could not be fetched.
    LessonFetch { file: String, reason: String },
    /// A dropped file that is none.
    NotMarkdown { file: String },
    /// A message about files that were handed in.
    Files(Told),
    /// A link names a lesson of another page: it is read only if the learner wants it.
    AskLesson { address: String },
    /// The lesson could not be loaded.
    Elsewhere { address: String, reason: String },
    /// A work that is none, or of a newer page; why.
    BadWork { newer: bool },
    /// A work, or what was open last, belongs to a lesson that this page does not have.
    UnknownLesson { file: String },
    /// The lesson has been rewritten since this work was begun; the work goes on in its text.
    NewEdition,
    /// A work that came from elsewhere ends otherwise in this build.
    OtherEnd,
    /// A file held several works: so many were kept, so many had no room, and these lie beside
    /// what was here (slot and title).
    Works { kept: usize, lost: usize, beside: Vec<(String, String)> },
    /// The browser does not give out what is kept in this place now; nothing of it was touched.
    Unread { slot: String },
    /// For that reason these places are not in the file that was written.
    Missing { slots: Vec<String> },
    /// Another page's work in the same lab was kept in this place.
    Aside { slot: String },
    /// A work made way for another text or for a part of itself, and is kept in this place.
    Beside { slot: String },
    /// A new free lab began, and the one before it is kept in this place.
    Former { slot: String },
    /// The last start of the lab in this place never ended. It waits for the learner's choice.
    NeverEnded { slot: String },
    /// The work as an address.
    Link { address: String },
    /// The address names a Docker that the lab does not have.
    UnknownDocker { docker: String },
    /// Something the lab says, as it says it.
    Plain(String),
}

/// A free lab that is kept and not open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FreeLab {
    pub(crate) slot: String,
    pub(crate) model: Model,
    pub(crate) docker: api::Release,
    /// Its last command.
    pub(crate) command: String,
    /// When that was typed, in milliseconds since 1970.
    pub(crate) changed_ms: Option<u64>,
}

/// How the work is kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Save {
    /// Everything so far is in the browser's storage.
    #[default]
    Kept,
    /// There is no storage.
    Absent,
    /// The storage is full.
    Full,
    /// Another page has the same lab open and keeps it.
    Elsewhere,
}

/// Whether the simulator is there, without which nothing runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Simulator {
    #[default]
    Here,
    /// It is on its way: percent that have come.
    Coming(u32),
    /// It waits for a part of its program that a command needs.
    Waiting,
    /// A part did not come, and is asked for again; the browser's words.
    Failed(String),
    /// The host no longer has a part, because it has a newer page.
    Gone,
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
    /// A request from the map.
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
    /// The file that comes after it.
    pub(crate) next: Option<String>,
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
    /// The machine that the current step is about.
    pub(crate) machine: Option<String>,
    /// Whether the solution is being typed before the learner's eyes.
    pub(crate) showing: bool,
}

impl LessonShown {
    /// The step that the learner reads; none behind the last one.
    pub(crate) fn step(&self) -> Option<&StepView> {
        self.view.steps.get(self.page)
    }
}
