//! What the page shows, as one value. Only [`crate::action::reduce`] changes it.

mod frame;

pub(crate) use frame::{
    Because, Ended, Flights, Frame, LessonShown, Log, Mark, MarkKind, Meaning, Todo, Wait,
};

use crate::action::Model;
use crate::certificate::Certificate;
use crate::draft::Draft;
use crate::editing::Editing;
use crate::files::Told;
use crate::on_call::OnCall;
use crate::picture::{Hues, Picture};
use crate::progress::Progress;
use api::TaskId;
use author::class::Report;
use lab::HttpReply;
use lesson::work::Student;
use lesson::{Diagnostic, Show};
use litemap::LiteMap;
use locale::Tongue;
use serde::{Deserialize, Serialize};
use share::Rc;
use shell::TerminalView;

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
    /// Whether a person asked for two terminals, or for one.
    pub(crate) split: Option<bool>,
    /// Whether a person folded the column of a free lab away, or opened it.
    pub(crate) folded: Option<bool>,
    /// The lines that the last command needs beyond the usual room (`room.rs`); 0 if it needs none.
    pub(crate) long: u32,
    /// Large type, the map and one terminal.
    pub(crate) projector: bool,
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
    /// The title and the slot of each kept lesson that the course does not list.
    pub(crate) kept_lessons: Rc<Vec<(String, String)>>,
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
    pub(crate) editing: Editing,
    pub(crate) screen: Screen,
    pub(crate) certificate: Certificate,
    pub(crate) rehearsing: crate::rehearsing::Rehearsing,
    pub(crate) counted: Counted,
    pub(crate) building: crate::building::Building,
    /// The exam that waits for its student's name.
    pub(crate) gate: Gate,
    /// The name and the key that were given last.
    pub(crate) student: Student,
    /// Steps whose solution is open.
    pub(crate) solved: Vec<String>,
    /// One sentence on the last command, for those who listen.
    pub(crate) summary: String,
    pub(crate) hues: Hues,
    pub(crate) picture: Rc<Picture>,
    pub(crate) frame: Frame,
    /// How far the course was taken.
    pub(crate) progress: Rc<Progress>,
    pub(crate) on_call: OnCall,
}

impl State {
    /// Whether clock, speeds and timeline are shown. A clock that does not run as usual always is.
    pub(crate) fn shows_time(&self) -> bool {
        let needed = self.frame.shows().contains(&Show::Time) || !self.frame.others.is_empty();
        self.paused || self.frame.past || self.speed != Speed::Auto || self.time.unwrap_or(needed)
    }

    /// Whether two terminals stand side by side. By itself that happens in a step that uses two.
    pub(crate) fn is_split(&self) -> bool {
        let needed = self.frame.lesson.as_ref().is_some_and(|lesson| lesson.machines.len() > 1);
        self.wide && !self.projector && !self.beside.is_empty() && self.split.unwrap_or(needed)
    }

    /// The terminal beside the open one, and whether it stands on the left.
    pub(crate) fn shown_beside(&self) -> Option<(String, bool)> {
        self.is_split().then(|| (self.beside.clone(), self.beside_left))
    }

    /// Whether the column beside a free lab is folded away. A large lab needs its room.
    pub(crate) fn is_folded(&self) -> bool {
        let is_large = self.picture.cards.len() > 6 || self.picture.services.len() > 2;
        self.frame.lesson.is_none() && self.draft.is_none() && self.folded.unwrap_or(is_large)
    }

    /// The percent by which the map is enlarged.
    pub(crate) fn zoom(&self) -> u32 {
        if self.projector { (self.map_size.0 / 10).clamp(100, 200) } else { 100 }
    }

    /// The size of the map's pane in the map's own pixels.
    pub(crate) fn map_room(&self) -> (u32, u32) {
        (self.map_size.0 * 100 / self.zoom(), self.map_size.1 * 100 / self.zoom())
    }

    /// A machine's terminal.
    pub(crate) fn terminal_of(&self, machine: &str) -> Option<&Rc<TerminalView>> {
        self.frame.terminals.iter().find(|(name, _)| name == machine).map(|(_, t)| t)
    }
}

/// What fills the page below its bar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Screen {
    #[default]
    Lab,
    Home,
    Teachers,
    Class,
    Certificate,
    Rehearsal,
    Builder,
    Gate,
}

/// An exam that has not begun.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Gate {
    pub(crate) slot: String,
    pub(crate) text: String,
    pub(crate) title: String,
    /// Its minutes.
    pub(crate) limit: Option<u32>,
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
    Files,
    Browser,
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
    Service(String),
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
    /// The address names a stack file elsewhere, which is fetched only if the person agrees.
    AskStack { address: String },
    /// The lab shows the trial of a rehearsal that has this title.
    Trial(String),
    /// A link would hold passwords, and is shown only if the person insists.
    SecretLink { address: String },
    /// The lesson could not be loaded.
    Elsewhere { address: String, reason: String },
    /// A work that is none, or of a newer page; why.
    BadWork { newer: bool },
    /// The link of a course is damaged.
    BadCourse,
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
