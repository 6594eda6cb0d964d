//! What can happen to the page and what follows from it.
//!
//! [`reduce`] is pure: it changes the state and lists effects; [`crate::effect`] carries them out.

mod effects;
mod files;
mod news;
mod requests;
mod screens;
mod steps;
mod time;
mod typing;

pub(crate) use effects::{Effect, Keeping, Part};
pub(crate) use screens::{open_mode, show_screen};

use crate::building::{self, Build};
use crate::certificate::{self, Certify};
use crate::draft::Write;
use crate::edit::Edit;
use crate::files::{Files, Told};
use crate::platform::shelf::Pieces;
use crate::rehearsing::{self, Rehearse};
use crate::state::{
    Counted, Cut, Frame, FreeLab, Gate, Menu, Mode, Notice, Panes, Picked, Save, Screen, Simulator,
    Speed, State, Tab,
};
use crate::wire::{Export, Order};
use crate::{cut, draft, editing, pointed};
use api::Release;
use api::Timestamp;
use lab::{Fault, HttpReply};
use lesson::work::{Head, Student};
use locale::Tongue;
use news::{take_frame, take_passed, take_replies};
use requests::{browse, burst, open_browser, request};
use screens::{toggle_projector, toggle_screen};
use serde::{Deserialize, Serialize};
use share::Rc;
use shell::{Browse, DeskInput};
use steps::{answer, reveal, toggle_solution, turn_page};
use time::{choose_speed, tick, toggle_time};
use typing::{add, and_resize, insert, open_terminal, pasted, resize, take, typed};

/// Requests of one burst.
pub(crate) const BURST: u32 = 100;

/// Something that happened.
#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// Real milliseconds that went by.
    Tick(u32),
    /// The desk looks otherwise.
    Frame(Box<Frame>),
    /// Replies to requests from the map.
    Replies(Vec<HttpReply>),
    TogglePause,
    Speed(Speed),
    NextEvent,
    /// Clock, speeds and timeline are shown or put away.
    ToggleTime,
    /// Time hurries to an instant.
    Skip(Timestamp),
    /// "Continuar" below a finished step.
    TurnPage,
    /// The step's text comes into view.
    Step,
    /// So does its heading, from below the lesson's preamble.
    Begin,
    Screen(Screen),
    /// The course's home is shown, or the lab again.
    ToggleHome,
    ToggleProjector,
    /// Whether two terminals are wanted.
    Split(bool),
    /// Whether the column of a free lab is folded away.
    Fold(bool),
    Tab(Tab),
    Mode(Mode),
    Terminal(String),
    Menu(Option<Menu>),
    Pick(Option<Picked>),
    /// The pointer is at something of which these words speak; at nothing: none.
    Point(String),
    /// A line across the map begins, goes on, or ends and parts the network.
    Cut(Stroke),
    CloseRequest,
    MapSize(u32, u32),
    TerminalSize(u32, u32),
    /// Whether two terminals have room side by side.
    Wide(bool),
    /// The field of this machine's terminal has the cursor: what is typed goes there.
    Take(String),
    Panes(Panes),
    /// Something is over: the cursor goes back to the prompt.
    Type,
    /// Edits in the open terminal.
    Edits(Vec<Edit>),
    Paste(String),
    Interrupt,
    Eof,
    /// A whole line to replace what stands in a machine's prompt.
    Insert {
        machine: String,
        text: String,
    },
    /// A message of the course page that holds this one.
    Quote(String),
    /// The lab as it is, in a tab of its own.
    Outside,
    /// Text to add at the open prompt's cursor.
    Add(String),
    Request {
        host: String,
        port: u16,
    },
    Burst {
        host: String,
        port: u16,
    },
    /// The small browser opens with the cursor in its address line.
    OpenBrowser,
    Browse(Browse),
    Fault(Fault),
    AddMachine,
    Model(Model, Release),
    /// The free lab that was open last.
    FreeLab,
    /// The other free labs that are kept.
    FreeLabs(Rc<Vec<FreeLab>>),
    KeptLessons(Rc<Vec<(String, String)>>),
    DeleteLab(String),
    /// An exam asks who its student is.
    Gate(Gate),
    BeginExam(Student),
    SkipStep,
    LeaveCourse,
    Export(Export),
    /// Something happens to the course that is being made.
    Build(Build),
    OpenLesson(String),
    /// A lab whose last start never ended is to be opened after all.
    Reopen(String, Reopen),
    Dropped {
        name: String,
        text: String,
    },
    /// One of our lessons has come. It opens behind whichever screen the person is on by now.
    Fetched {
        name: String,
        text: String,
    },
    Dragging(bool),
    Files(Files),
    Counted(Counted),
    Restart,
    /// Another night on call, by this random number.
    DrawNight(u32),
    StepStart,
    Hint,
    /// The step's solution is typed before the learner's eyes, or no longer.
    ShowMe,
    Solution(String),
    Answer {
        id: String,
        value: String,
    },
    /// Takes so many of the last commands back.
    Undo(u32),
    Redo,
    /// The lab as it was at an instant of the timeline.
    Travel(Timestamp),
    /// As it is.
    Present,
    /// To a way that was left.
    Choose(usize),
    /// A person chooses a language.
    Language(Tongue),
    /// Its texts have come.
    Speak(Tongue),
    ToggleTheme,
    Saved(Save),
    Simulator(Simulator),
    /// A message of the simulator.
    Heard(Vec<u8>),
    Stuck(bool),
    /// A simulator that is stuck is to be ended.
    BreakOff,
    Reload,
    Notice(Notice),
    Dismiss(usize),
    Download {
        name: &'static str,
        text: String,
    },
    /// The lesson at an address is to be opened.
    FetchLesson(String),
    Share(Form),
    /// Steps passed of lessons, as a file says.
    Passed(Vec<(String, usize)>),
    Copy(String),
    /// This page shall be the one that keeps the lab.
    KeepHere,
    /// The lesson as it is today, from its start.
    NewEdition,
    /// Work that is played again goes no further; what is left of it is put beside.
    StopHere,
    /// The other page's work is safe: this one is kept from now on.
    TakeBack,
    /// The kept acts of a lab.
    Pieces(String, Pieces),
    /// Something happens to the lesson that is being written.
    Write(Write),
    /// Something happens in the editor of files.
    Edit(editing::Edit),
    Certify(Certify),
    Rehearse(Rehearse),
}

/// A part of drawing a line, in the map's own pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stroke {
    From(i32, i32),
    To(i32, i32),
    End,
}

/// A form in which the work can be taken along.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Form {
    /// All own labs in one file, under a name.
    All(Student),
    /// The same file, to make a certificate of.
    Certificate(Student),
    /// An address that opens it.
    Link,
    /// The lesson alone, as an address.
    Lesson,
    /// A file that opens it when dropped on the page.
    File,
    /// A shell script with what each command printed.
    Script,
}

/// How much of a kept lab is played again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reopen {
    Whole,
    WithoutLast,
}

/// Labs that start without a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Model {
    /// A running swarm with so many managers and workers.
    Swarm(u32, u32),
    /// Machines without a swarm, by number.
    Loose(u32),
    /// Like `Loose`, with one address each.
    Servers(u32),
}

impl Model {
    /// The layout for so many managers among so many machines.
    pub(crate) const fn of(managers: u32, machines: u32) -> Self {
        match managers {
            0 => Self::Loose(machines),
            _ => Self::Swarm(managers, machines.saturating_sub(managers)),
        }
    }

    /// Managers, and machines in all.
    /// The model of a free lab's beginning.
    pub(crate) fn of_head(head: &Head) -> Option<Self> {
        let (managers, machines) = head.free?;
        Some(if head.are_servers { Self::Servers(machines) } else { Self::of(managers, machines) })
    }

    /// The beginning of a free lab of this model.
    pub(crate) fn head(self, seed: u64, docker: Release) -> Head {
        let shape = match self {
            Self::Swarm(managers, workers) => (managers, managers + workers),
            Self::Loose(machines) | Self::Servers(machines) => (0, machines),
        };
        Head { are_servers: matches!(self, Self::Servers(_)), ..Head::free(seed, shape, docker) }
    }
}

/// The state after an action, and what is to be done.
pub(crate) fn reduce(mut state: State, action: Action) -> (State, Vec<Effect>) {
    let effects = follow(&mut state, action);
    (state, effects)
}

/// One line an action; what takes more has a function of its own.
fn follow(state: &mut State, action: Action) -> Vec<Effect> {
    match action {
        Action::Tick(ms) => tick(state, ms),
        Action::Frame(frame) => take_frame(state, *frame),
        Action::Replies(replies) => take_replies(state, replies),
        Action::TogglePause => toggle(&mut state.paused),
        Action::Speed(speed) => choose_speed(state, speed),
        Action::NextEvent => and(set(&mut state.paused, true), Effect::Desk(Order::NextEvent)),
        Action::ToggleTime => toggle_time(state),
        Action::Skip(to) => {
            and(and(set(&mut state.paused, false), Effect::Desk(Order::Skip(to))), Effect::Focus)
        }
        Action::TurnPage => turn_page(state),
        Action::Step => reveal(state, Part::Title),
        Action::Begin => reveal(state, Part::Step),
        Action::Screen(screen) => show_screen(state, screen),
        Action::ToggleHome => toggle_screen(state, Screen::Home),
        Action::ToggleProjector => toggle_projector(state),
        Action::Split(split) => and(and_resize(state, |it| it.split = Some(split)), Effect::Focus),
        Action::Fold(folded) => and(set(&mut state.folded, Some(folded)), Effect::Focus),
        Action::Tab(tab) => open_tab(state, tab),
        Action::Mode(mode) => open_mode(state, mode),
        Action::Terminal(machine) => open_terminal(state, machine),
        Action::Menu(menu) => open_menu(state, menu),
        Action::Pick(picked) => pick(state, picked),
        Action::Point(text) => point(state, &text),
        Action::Cut(stroke) => cut(state, stroke),
        Action::CloseRequest => and(close_request(state), Effect::Focus),
        Action::MapSize(width, height) => size_map(state, width, height),
        Action::TerminalSize(columns, rows) => {
            state.terminal_size = (columns, rows);
            resize(state)
        }
        Action::Wide(wide) => and_resize(state, |state| state.wide = wide),
        Action::Take(machine) => take(state, &machine),
        Action::Panes(panes) => {
            let kept = format!("{} {}", panes.lesson, panes.terminals);
            and(set(&mut state.panes, panes), Effect::Keep("panes", kept))
        }
        Action::Type => vec![Effect::Focus],
        Action::Edits(edits) => edits.into_iter().flat_map(|e| typed(state, e)).collect(),
        Action::Paste(text) => add(state, pasted(state, &text)),
        Action::Add(text) => add(state, text),
        Action::Interrupt => interrupt(state),
        Action::Eof => input(DeskInput::Eof { machine: state.terminal.clone() }),
        Action::Insert { machine, text } => insert(state, machine, text),
        Action::Quote(text) => vec![Effect::Desk(Order::Quote(text, state.terminal.clone()))],
        Action::Outside => vec![Effect::Desk(Order::Outside)],
        Action::Request { host, port } => request(state, host, port),
        Action::Burst { host, port } => burst(state, host, port),
        Action::OpenBrowser => and(open_browser(state), Effect::Reveal(Part::Address)),
        Action::Browse(how) => browse(state, how),
        Action::Fault(fault) => and(set(&mut state.menu, None), fault_input(fault)),
        Action::AddMachine => add_machine(state),
        Action::Model(model, docker) => another_lab(state, Keeping::Model(model, docker)),
        Action::FreeLab => another_lab(state, Keeping::FreeLab),
        Action::FreeLabs(labs) => set(&mut state.free_labs, labs),
        Action::KeptLessons(lessons) => set(&mut state.kept_lessons, lessons),
        Action::Gate(gate) => {
            state.gate = gate;
            show_screen(state, Screen::Gate)
        }
        Action::BeginExam(student) => {
            let begin = Keeping::BeginExam(std::mem::take(&mut state.gate), student.clone());
            [remember(state, student), another_lab(state, begin)].concat()
        }
        Action::SkipStep => vec![Effect::Desk(Order::SkipStep), Effect::Desk(Order::TurnPage)],
        Action::LeaveCourse => vec![Effect::Labs(Keeping::LeaveCourse)],
        Action::Export(export) => vec![Effect::Desk(Order::Export(export))],
        Action::Build(build) => building::follow(state, build),
        Action::DeleteLab(slot) => vec![Effect::Labs(Keeping::DeleteLab(slot))],
        Action::Reopen(slot, how) => another_lab(state, Keeping::Reopen(slot, how)),
        Action::OpenLesson(file) => another_lab(state, Keeping::OpenLesson(file)),
        Action::Dropped { name, text } => another_lab(state, Keeping::ReadLesson { name, text }),
        Action::Fetched { name, text } => {
            let screen = state.screen;
            let effects = another_lab(state, Keeping::ReadLesson { name, text });
            state.screen = screen;
            effects
        }
        Action::Dragging(on) => set(&mut state.dropping, on),
        Action::Files(files) => files::hand_on(state, files),
        Action::Counted(counted) => set(&mut state.counted, counted),
        Action::Restart => another_lab(state, Keeping::Restart),
        Action::DrawNight(random) => steps::draw_night(state, random),
        Action::StepStart => vec![Effect::Desk(Order::StepStart), Effect::Focus],
        Action::Hint => and(reveal(state, Part::Hint), Effect::Desk(Order::Hint)),
        Action::ShowMe => and(set(&mut state.paused, false), Effect::Desk(Order::ShowMe)),
        Action::Solution(step) => toggle_solution(state, step),
        Action::Answer { id, value } => answer(id, value),
        Action::Undo(commands) => back(state, Effect::Desk(Order::Undo(commands))),
        Action::Redo => back(state, Effect::Desk(Order::Redo)),
        Action::Travel(to) => {
            state.paused = to < state.frame.end;
            vec![Effect::Desk(Order::Travel(to))]
        }
        Action::Present => {
            state.paused = false;
            vec![Effect::Desk(Order::Travel(state.frame.end)), Effect::Focus]
        }
        Action::Choose(way) => {
            state.menu = None;
            vec![Effect::Desk(Order::Choose(way)), Effect::Focus]
        }
        Action::Language(language) => vec![Effect::BringLanguage(language)],
        Action::Speak(language) => {
            and(set(&mut state.language, language), Effect::Language(language))
        }
        Action::ToggleTheme => and(toggle(&mut state.dark), Effect::Theme(state.dark)),
        Action::Saved(save) => set(&mut state.save, save),
        Action::Simulator(simulator) => {
            let listens = simulator == Simulator::Here;
            and(set(&mut state.simulator, simulator), Effect::Listens(listens))
        }
        Action::Heard(bytes) => vec![Effect::Hear(bytes)],
        Action::Stuck(stuck) => set(&mut state.stuck, stuck),
        Action::BreakOff => break_off(state),
        Action::Reload => vec![Effect::Reload],
        Action::Notice(notice) => add_notice(state, notice),
        Action::Dismiss(index) => dismiss(state, index),
        Action::Download { name, text } => vec![Effect::Download { name: name.into(), text }],
        Action::Passed(lessons) => take_passed(state, lessons),
        Action::Share(form) => share(state, form),
        Action::FetchLesson(address) => {
            state.notices.retain(|notice| !matches!(notice, Notice::AskLesson { .. }));
            vec![Effect::Labs(Keeping::FetchLesson(address))]
        }
        Action::Copy(text) => vec![Effect::Copy(text)],
        Action::KeepHere => vec![Effect::Labs(Keeping::KeepHere)],
        Action::NewEdition => vec![Effect::Labs(Keeping::NewEdition)],
        Action::StopHere => vec![Effect::Desk(Order::StopHere)],
        Action::TakeBack => {
            was_read(state);
            vec![Effect::Labs(Keeping::TakeBack)]
        }
        Action::Pieces(slot, pieces) => {
            if !pieces.failed {
                was_read(state);
            }
            vec![Effect::Labs(Keeping::Pieces(slot, pieces))]
        }
        Action::Write(write) => draft::follow(state, write),
        Action::Edit(edit) => editing::follow(state, edit),
        Action::Rehearse(rehearse) => rehearsing::follow(state, rehearse),
        Action::Certify(certify) => certificate::follow(state, certify),
    }
}

/// A change without an effect.
fn set<T>(place: &mut T, value: T) -> Vec<Effect> {
    *place = value;
    Vec::new()
}

fn toggle(place: &mut bool) -> Vec<Effect> {
    *place = !*place;
    Vec::new()
}

/// One effect more.
fn and(mut effects: Vec<Effect>, effect: Effect) -> Vec<Effect> {
    effects.push(effect);
    effects
}

fn input(input: DeskInput) -> Vec<Effect> {
    vec![Effect::Desk(Order::Input(input))]
}

const fn fault_input(fault: Fault) -> Effect {
    Effect::Desk(Order::Input(DeskInput::Fault(fault)))
}

/// Ctrl+C. A simulator that is stuck in the command would never hear of it.
fn interrupt(state: &mut State) -> Vec<Effect> {
    if state.stuck && state.terminal_of(&state.terminal).is_some_and(|view| view.busy) {
        return break_off(state);
    }
    input(DeskInput::Interrupt { machine: state.terminal.clone() })
}

fn break_off(state: &mut State) -> Vec<Effect> {
    // The command comes back to the prompt of the terminal that is open.
    let terminal = state.terminal.clone();
    let effects = another_lab(state, Keeping::BreakOff);
    state.terminal = terminal;
    // A count or a proof that was under way ends with the worker.
    state.counted = Counted::Nothing;
    state.draft.iter_mut().for_each(|draft| draft.proof = draft::Proof::None);
    and(effects, Effect::Focus)
}

fn share(state: &mut State, form: Form) -> Vec<Effect> {
    state.menu = None;
    let kept =
        if let Form::All(student) = &form { remember(state, student.clone()) } else { vec![] };
    and(kept, Effect::Desk(Order::Share(form)))
}

/// The forms that ask for a name offer this one from now on.
pub(crate) fn remember(state: &mut State, student: Student) -> Vec<Effect> {
    state.student = student.clone();
    vec![Effect::Keep("name", student.name), Effect::Keep("key", student.key)]
}

const fn is_link(notice: &Notice) -> bool {
    matches!(notice, Notice::Link { .. } | Notice::SecretLink { .. })
}

fn add_notice(state: &mut State, notice: Notice) -> Vec<Effect> {
    // With two links on the page, somebody would hand out the wrong one.
    state.notices.retain(|old| !(is_link(old) && is_link(&notice)));
    if !state.notices.contains(&notice) {
        state.notices.push(notice);
    }
    Vec::new()
}

fn dismiss(state: &mut State, index: usize) -> Vec<Effect> {
    if index < state.notices.len() {
        state.notices.remove(index);
    }
    vec![Effect::Focus]
}

fn open_tab(state: &mut State, tab: Tab) -> Vec<Effect> {
    state.tab = tab;
    state.menu = None;
    if tab == Tab::Terminal { vec![Effect::Focus] } else { Vec::new() }
}

/// The pane grows for the panel of a clicked thing. The cards stay as they are.
fn size_map(state: &mut State, width: u32, height: u32) -> Vec<Effect> {
    let stays = state.picked.is_some() && state.map_size.0 == width;
    if stays { Vec::new() } else { set(&mut state.map_size, (width, height)) }
}

/// The button that opened a list closes it.
fn open_menu(state: &mut State, menu: Option<Menu>) -> Vec<Effect> {
    let closes = menu.is_some() && state.menu == menu;
    state.menu = menu.filter(|_| !closes);
    closes.then_some(Effect::Focus).into_iter().collect()
}

fn pick(state: &mut State, picked: Option<Picked>) -> Vec<Effect> {
    (state.menu, state.long) = (None, 0);
    // The panel stands below the map.
    let mut effects = match state.mode {
        Mode::Files | Mode::Browser if picked.is_some() => open_mode(state, Mode::Map),
        Mode::Files | Mode::Browser | Mode::Map | Mode::Raft | Mode::Table => Vec::new(),
    };
    state.picked = if state.picked == picked { None } else { picked };
    let closed = state.picked.is_none().then_some(Effect::Focus);
    effects.extend([Effect::Desk(Order::Why(state.picked.clone()))].into_iter().chain(closed));
    effects
}

/// Undo and redo leave the cursor where one types.
fn back(state: &mut State, effect: Effect) -> Vec<Effect> {
    close_request(state);
    vec![effect, Effect::Focus]
}

fn close_request(state: &mut State) -> Vec<Effect> {
    state.request = None;
    set(&mut state.burst, None)
}

fn point(state: &mut State, text: &str) -> Vec<Effect> {
    let thing = if text.is_empty() { None } else { pointed::thing_of(&state.picture, text) };
    if thing != state.pointed {
        let signs = thing.as_ref().map(|thing| pointed::signs_of(&state.picture, thing));
        state.signs = Rc::new(signs.unwrap_or_default());
        state.pointed = thing;
    }
    Vec::new()
}

fn cut(state: &mut State, stroke: Stroke) -> Vec<Effect> {
    match (stroke, &mut state.cut) {
        (Stroke::From(x, y), cut) => *cut = Some(Cut { from: (x, y), to: (x, y) }),
        (Stroke::To(x, y), Some(cut)) => cut.to = (x, y),
        (Stroke::End, cut) => {
            let side = cut.take().and_then(|cut| cut::side_of(state, cut));
            return side.map(|side| fault_input(Fault::Split(vec![side]))).into_iter().collect();
        }
        (Stroke::To(..), None) => {}
    }
    Vec::new()
}

/// The next machine is called as the last one, with the next number.
fn add_machine(state: &mut State) -> Vec<Effect> {
    let cards = &state.picture.cards;
    let taken = |name: &str| cards.iter().any(|c| c.name == name);
    let stem = if cards.iter().any(|c| c.name.starts_with("worker")) { "worker" } else { "node" };
    let mut number = 1;
    while taken(&format!("{stem}{number}")) {
        number += 1;
    }
    vec![Effect::Desk(Order::Input(DeskInput::AddMachine { name: format!("{stem}{number}") }))]
}

/// What could not be read was read, or is not waited for any more.
fn was_read(state: &mut State) {
    state.notices.retain(|notice| !matches!(notice, Notice::Unread { .. }));
}

/// Another lab begins: what was open in the old one is closed.
pub(crate) fn another_lab(state: &mut State, order: Keeping) -> Vec<Effect> {
    state.menu = None;
    state.solved.clear();
    state.picked = None;
    state.request = None;
    state.burst = None;
    state.paused = false;
    state.dropping = false;
    state.screen = Screen::Lab;
    (state.editing.at, state.split, state.folded, state.long) = (None, None, None, 0);
    if matches!(state.mode, Mode::Files | Mode::Browser) {
        state.mode = Mode::Map;
    }
    state.notices.retain(|notice| {
        !is_link(notice)
            && !matches!(
                notice,
                Notice::Files(Told::Put(..)) | Notice::Former { .. } | Notice::NeverEnded { .. }
            )
    });
    was_read(state);
    state.terminal.clear();
    state.told.clear();
    vec![Effect::Labs(order)]
}

#[cfg(test)]
mod tests;
