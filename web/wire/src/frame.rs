//! What the simulator tells the page to draw.

use crate::Survey;
use crate::rehearsing::DeployedStack;
use api::{TaskId, Timestamp};
use lab::{Machine, RequestId, View};
use lesson::explanations::file_error::FileError;
use lesson::format::markdown::Block;
use lesson::story::Story;
use lesson::{LessonView, Show, StepView};
use rehearsal::diagnosis::Diagnosis;
use rehearsal::strip::Strip;
use serde::{Deserialize, Serialize};
use support::Rc;
use terminal::browser::Page;
use terminal::{FinishedLine, TerminalView};

/// The present picture of the workbench.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    pub now: Timestamp,
    pub view: Rc<View>,
    pub survey: Rc<Survey>,
    /// In the lab's order.
    pub terminals: Rc<Vec<(String, Rc<TerminalView>)>>,
    /// The machines whose terminals are reading a password.
    pub hiding: Vec<String>,
    /// Why a command hangs, where no step of a lesson tells it.
    pub hang: Option<String>,
    /// The command that was just taken back; empty for an answer or a fault.
    pub undone: Option<String>,
    /// Whether the simulator wants [`ToWorker::Search`](crate::ToWorker::Search).
    pub is_searching: bool,
    pub lesson: Option<Rc<LessonShown>>,
    pub marks: Rc<Vec<Mark>>,
    pub meanings: Rc<Vec<Meaning>>,
    pub undo: bool,
    pub redo: bool,
    /// The last line that ended.
    pub ended: Option<Ended>,
    /// Decisions about what is picked, newest first.
    pub why: Rc<Vec<Because>>,
    /// The end of its log.
    pub log: Option<Rc<Log>>,
    /// What stands at the path that is open in the editor.
    pub opened: Option<Rc<Opened>>,
    /// Docker's last error in a file, until the file changes.
    pub error: Option<Rc<FileError>>,
    /// What the small browser shows.
    pub page: Rc<Page>,
    /// The learner's latest requests, the newest first, with those that still wait.
    pub requests: Rc<Vec<Rc<Story>>>,
    /// The results of this request and of the earlier ones no longer describe the lab.
    pub last_past_request: Option<RequestId>,
    /// Steady traffic, once it has been switched on.
    pub traffic: Option<Rc<Traffic>>,
    /// A customer whose way is to be shown. Only one frame has it.
    pub customer: Option<Customer>,
    pub demo: Option<Demo>,
    /// The managers' last election, while it is recent.
    pub election: Option<Election>,
    pub refusals: Option<Refusals>,
    /// Why services do not work, the gravest first.
    pub diagnoses: Rc<Vec<Diagnosis>>,
    /// The latest changes of the swarm, the oldest first.
    pub narration: Rc<Vec<Narration>>,
    /// The tags of each machine's images, while there is no swarm.
    pub images: Rc<Vec<Vec<String>>>,
    /// The stacks of a free lab that can be rehearsed.
    pub stacks: Rc<Vec<DeployedStack>>,
    /// How far history goes: later than `now` while an earlier instant is shown.
    pub end: Timestamp,
    /// The end of the last wait that the learner has asked for, with a button or with `sleep`.
    pub awaited: Timestamp,
    /// An earlier instant is shown.
    pub past: bool,
    /// Ways that were left, the oldest first: where each ended, its first own command.
    pub others: Rc<Vec<(Timestamp, String)>>,
    /// The player has something to show.
    pub can_explain: bool,
    /// A kept lab is being played again: so many percent.
    pub playing: Option<u32>,
    /// The page made this picture itself, because the simulator has not started the lab yet.
    pub preview: bool,
    /// What waits for the simulator to come.
    pub wait: Wait,
}

impl Frame {
    /// The parts of the page that the lesson asks for.
    pub fn shows(&self) -> &[Show] {
        self.lesson.as_ref().map_or(&[], |lesson| &lesson.view.show)
    }

    /// The instant as the timeline shows it: while time runs, whole seconds are enough.
    pub const fn shown_now(&self) -> Timestamp {
        if self.past { self.now } else { Timestamp(self.now.0 / 1_000_000 * 1_000_000) }
    }

    /// The end of history, likewise.
    pub const fn shown_end(&self) -> Timestamp {
        if self.past { self.end } else { self.shown_now() }
    }
}

/// Steady traffic, as the map shows it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Traffic {
    pub is_on: bool,
    /// The oldest customers have been forgotten, and are not in the counts.
    pub is_cut: bool,
    pub latest: Strip,
    /// The try before it, or the one that was undone.
    pub former: Option<Strip>,
    /// The way of the last customer.
    pub way: Option<Rc<Story>>,
    /// The services that matter now.
    pub services: Vec<String>,
}

/// One of the two strips of [`Traffic`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Try {
    Former,
    Latest,
}

/// A request of a strip or of a link, with the cluster that it met.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Customer {
    pub story: Rc<Story>,
    pub view: Rc<View>,
    pub survey: Rc<Survey>,
    /// No link leads to a try that was undone, so its customers have none.
    pub sight: Option<crate::Sight>,
}

/// The demonstration that opens the first lesson, until the student works in its lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Demo {
    /// The machine to power off.
    pub machine: String,
    /// The site's running tasks before the fault.
    pub copies: usize,
    pub stage: DemoStage,
}

impl Demo {
    /// The speed "auto" during the repair, which takes about 20 seconds in a real swarm.
    pub const SPEED: u64 = 4;
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DemoStage {
    Calm,
    /// The machine is off, and its task has no replacement yet.
    Failing,
    /// The replacement is starting on this machine.
    Moving {
        to: String,
    },
    /// The replacement began to run so long after the fault.
    Recovered {
        seconds: u64,
    },
}

impl DemoStage {
    pub const fn is_repairing(&self) -> bool {
        matches!(self, Self::Failing | Self::Moving { .. })
    }
}

/// A change of the swarm in a sentence, with its cause unless the lesson hides that.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Narration {
    /// When it became news.
    pub since: Timestamp,
    pub text: String,
    /// The thing whose decisions explain it further.
    pub subject: Option<Picked>,
    pub prominence: Prominence,
    /// It no longer describes the swarm, so it may be drawn only with its time.
    pub is_past: bool,
}

/// Where a [`Narration`] appears.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Prominence {
    /// Only a screen reader gets it: the map shows it in another way, or the lesson hides it.
    Spoken,
    /// It is in the list of changes.
    Listed,
    /// It is also the map's caption. At most one is.
    Caption,
}

impl Narration {
    /// A sentence may still grow for so long, as the scheduler places its tasks.
    pub const SETTLES_US: u64 = api::SECOND_US;

    pub fn caption(all: &[Self]) -> Option<&Self> {
        all.iter().find(|narration| narration.prominence == Prominence::Caption)
    }
}

/// Why the machines refuse a task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusals {
    /// The name of the task's service.
    pub service: String,
    /// A few words for each machine.
    pub reasons: Vec<(Machine, String)>,
}

/// An election, or the lack of one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Election {
    /// The latest event in a sentence.
    pub caption: String,
    /// The manager that led before.
    pub former_leader: Option<Machine>,
    /// It has a winner.
    pub is_decided: bool,
}

/// A line that ended, and the meaning of its error.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Ended {
    pub line: FinishedLine,
    pub meaning: Option<String>,
}

/// One decision of the model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Because {
    pub at: Timestamp,
    /// The scheduler made it: it tells why a task has its node.
    pub places: bool,
    pub text: String,
}

/// The last lines that a task's container has written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Log {
    pub machine: String,
    pub lines: Vec<String>,
    /// The lab's notes among those lines.
    pub notes: Vec<api::Note>,
}

/// What the lab adds to a command's output: the meaning of its error, and marks on its rows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Meaning {
    pub terminal: String,
    pub block: u64,
    /// As typed: after an undo another command may be that block.
    pub line: String,
    /// It is absent where the coach speaks instead, or where only the page explains the error.
    pub text: Option<String>,
    /// The file of the error's page.
    pub page: Option<String>,
    /// The rows that have met a check, without the blanks at their ends.
    pub met: Vec<String>,
}

/// The thing that waits for the simulator.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Wait {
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
pub struct Mark {
    pub at: Timestamp,
    pub kind: MarkKind,
    pub label: String,
}

/// Kinds of marks, the gravest last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MarkKind {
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
pub enum Todo {
    AddMachine,
    Command {
        machine: String,
        line: String,
    },
    /// A question is answered so, in its own words.
    Answer(String),
    /// This machine is turned on or thawed on the map, since no terminal works.
    Revive(String),
    /// Words of the lab, for any terminal.
    Words(String),
    /// Simulated seconds go by.
    Wait(u64),
    /// This task's container is killed on the map.
    Kill(String),
    /// Ctrl+C.
    Interrupt,
}

/// What a copy of the lab has found out about the solution that is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SolutionState {
    /// Nothing speaks against it.
    #[default]
    Whole,
    /// It is only what is left to do, since its beginning cannot be typed twice.
    Rest,
    Fails,
}

/// A recovery from a dead end. Its texts may have code between backticks.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Offer {
    pub text: String,
    /// Where it is empty, the way is the button.
    pub repair: Vec<Todo>,
    pub button: String,
}

/// The command or the question of a step's text that is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DuePart {
    /// The command at `place` in the console block that stands at `block` in the text.
    Command { block: usize, place: usize },
    /// The question at this place in the step.
    Question(usize),
}

/// A lesson as the pane draws it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonShown {
    /// The file it came from.
    pub file: String,
    /// The work in it came from somebody else.
    pub foreign: bool,
    /// Its language, as a tag.
    pub lang: String,
    /// As its player sees it.
    pub view: LessonView,
    /// The step that the learner reads: the open one, or a finished one before "Continuar".
    pub page: usize,
    /// The lines of the open step that waiting will meet, and when.
    pub due: Vec<(usize, Timestamp)>,
    /// The player's message about the last attempt.
    pub message: Vec<Block>,
    /// The current step's way through.
    pub solution: Vec<Todo>,
    pub solution_state: SolutionState,
    pub offer: Option<Offer>,
    /// The lab is at a dead end, and one button asks for its offer.
    pub has_way_back: bool,
    /// The paths of the edited files that a recovery has taken away.
    pub left_files: Vec<String>,
    /// The question whose answer the message is about.
    pub asked: Option<String>,
    /// The machines that the current step is about, in its order.
    pub machines: Vec<String>,
    /// The existing services, plain containers and machines that the step being read names.
    pub subjects: Vec<String>,
    /// The part of its text that says what to do now.
    pub instruction: Vec<Block>,
    pub due_part: Option<DuePart>,
    /// Whether any step has steady traffic.
    pub has_traffic: bool,
    /// Whether the solution is being typed before the learner's eyes.
    pub showing: bool,
    /// The name of the student for whom an exam was drawn.
    pub student: Option<String>,
    /// The time of the day at which the lesson's limit is over.
    pub deadline: Option<String>,
}

impl LessonShown {
    /// The step that the learner reads; none behind the last one.
    pub fn step(&self) -> Option<&StepView> {
        self.view.steps.get(self.page)
    }

    /// The guess that alone keeps the open step from passing. Its outcome has been seen.
    pub fn late_guess(&self) -> Option<&str> {
        let step = self.step().filter(|step| !step.passed)?;
        let guesses = step.asks.iter().filter(|(ask, given)| ask.guess && given.is_none());
        let lines = step.checks.iter().filter(|line| !line.guard && !line.aim);
        let open = lines.clone().filter(|line| line.state != lesson::State::Met).count();
        let is_late = open == guesses.clone().count() && open < lines.count();
        guesses.map(|(ask, _)| ask.id.as_str()).next().filter(|_| is_late)
    }
}

/// The clicked thing on the map.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Picked {
    Machine(String),
    Service(String),
    Task(TaskId),
}

/// A file or a folder of a machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Path {
    pub machine: String,
    /// Absolute; empty for the working directory of the machine's terminal.
    pub path: String,
}

/// What the simulator finds at the open path.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opened {
    /// The path that was asked for.
    pub at: Path,
    /// The folder that it names, or that holds the file which it names.
    pub folder: String,
    /// The names in that folder, and whether each is a folder. Folders come first.
    pub entries: Vec<(String, bool)>,
    pub content: Content,
}

/// What stands at a path.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    #[default]
    Folder,
    Text(String),
    /// Nothing yet: saving makes the file.
    New,
    /// A file that is no text, or too large to be edited here.
    Unfit,
    /// The machine does not run.
    Off,
}
