//! The terminals: which ones are shown, and what is typed into them.

mod columns;
mod edit;
mod editor_screen;
mod field;
mod keys;
mod lines;
mod models;
mod offers;
mod pane;
mod paste;
mod prompt;
mod sight;
mod speech;
mod table;
mod tracker;
mod typing;
mod view;
mod wide_table;
mod wrapping;

pub(crate) use edit::Edit;
pub(crate) use pane::Terminals;

use crate::platform::dom::Part;
use crate::shared::{Effect, Intent, LabCommand, Shared, Tab, and, input};
use litemap::LiteMap;
use terminal::WorkbenchInput;
use wire::{Frame, ToWorker};
use yew::{AttrValue, Callback};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    /// The machine whose terminal is open. It is empty until a new lab's first frame has come.
    pub(crate) open: String,
    /// Whether a terminal has been asked for since this lab began.
    is_chosen: bool,
    /// The machine that was just asked for. Its terminal opens as soon as it is there.
    added: Option<String>,
    /// Another one that stands beside it where there is room.
    beside: String,
    /// Whether the second terminal stands on the left.
    beside_left: bool,
    /// There is room for two terminals side by side.
    pub(crate) wide: bool,
    /// Whether a person asked for two terminals, or for one.
    pub(crate) split: Option<bool>,
    /// Size of the terminal, characters.
    size: (u32, u32),
    /// The size each terminal was told last.
    told: LiteMap<String, (u32, u32)>,
    speech: speech::Speech,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    Open(String),
    /// A slow simulator names the machine where the kept work ended. The person's own choice of a
    /// terminal wins, and the focus stays where it is unless the terminal changes.
    Resume(String),
    /// An arrow opens a terminal, and the focus stays among the tabs for the next arrow.
    Walk(String),
    /// The field of this machine's terminal has the cursor: what is typed goes there.
    Take(String),
    /// Whether two terminals are wanted.
    Split(bool),
    /// Whether two terminals have room side by side.
    Wide(bool),
    Size(u32, u32),
    /// Edits in the open terminal.
    Edits(Vec<Edit>),
    /// The line that the lab has put into the field takes several rows there.
    Wrapped,
    /// The cursor goes to the open prompt.
    Focus,
    Interrupt,
    Eof,
    AddMachine,
    /// An offer under a block of the open terminal is accepted.
    Accept(u64, wire::Offered),
    /// GitHub has answered these addresses.
    Fetched(Vec<String>, Vec<authoring::file_import::github::Reply>),
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::Resume(machine) if self.is_chosen || machine == self.open => Vec::new(),
            Action::Open(machine) | Action::Resume(machine) => self.open(shared, machine),
            Action::Walk(machine) => {
                and(self.switch_to(shared, machine), Effect::Reveal(Part::Machine))
            }
            Action::Take(machine) => self.take(shared, &machine),
            Action::Split(split) => {
                self.split = Some(split);
                and(self.resize(shared), Effect::Focus)
            }
            Action::Wide(wide) => {
                self.wide = wide;
                self.resize(shared)
            }
            Action::Size(columns, rows) => {
                self.size = (columns, rows);
                self.resize(shared)
            }
            Action::Edits(edits) => self.typed(shared, edits),
            Action::Wrapped => {
                self.speech.hear_wrapped();
                Vec::new()
            }
            Action::Focus => vec![Effect::Focus],
            Action::Interrupt => self.interrupt(shared),
            Action::Eof => input(WorkbenchInput::Eof { machine: self.open.clone() }),
            Action::AddMachine => {
                let name = self.added.insert(next_name(shared)).clone();
                input(WorkbenchInput::AddMachine { name })
            }
            Action::Accept(block, what) => {
                let order = wire::ToWorker::Accept { terminal: self.open.clone(), block, what };
                vec![Effect::Workbench(order), Effect::Focus]
            }
            Action::Fetched(addresses, replies) => {
                vec![Effect::Workbench(wire::ToWorker::Fetched(addresses, replies))]
            }
            Action::Page(intent) => vec![Effect::Ask(intent)],
        }
    }

    /// Whether two terminals can stand side by side.
    pub(crate) fn can_split(&self, shared: &Shared) -> bool {
        self.wide && !shared.projector && !self.beside.is_empty()
    }

    /// Whether they do. By itself that happens in a step that uses two.
    fn is_split(&self, shared: &Shared) -> bool {
        let needed = shared.frame.lesson.as_ref().is_some_and(|lesson| lesson.machines.len() > 1);
        self.can_split(shared) && self.split.unwrap_or(needed)
    }

    /// The terminal beside the open one, and whether it stands on the left.
    pub(crate) fn shown_beside(&self, shared: &Shared) -> Option<(String, bool)> {
        self.is_split(shared).then(|| (self.beside.clone(), self.beside_left))
    }

    /// Another lab begins.
    pub(crate) fn leave_lab(&mut self) {
        self.split = None;
        self.open.clear();
        self.is_chosen = false;
        self.told.clear();
        self.speech = speech::Speech::default();
    }

    /// Follows a new frame, which has replaced `before`.
    pub(crate) fn take_frame(&mut self, shared: &mut Shared, before: &Frame) -> Vec<Effect> {
        self.choose(shared, before);
        self.speech.take_frame(shared, before);
        match self.added.take_if(|name| shared.terminal_of(name).is_some()) {
            Some(added) => self.open(shared, added),
            None => self.resize(shared),
        }
    }

    /// Real time has passed, in which output may have come to rest.
    pub(crate) fn pass(&mut self, shared: &mut Shared, ms: u32) {
        self.speech.pass(shared, &self.open, ms);
    }

    fn open(&mut self, shared: &Shared, machine: String) -> Vec<Effect> {
        and(self.switch_to(shared, machine), Effect::Focus)
    }

    fn switch_to(&mut self, shared: &Shared, machine: String) -> Vec<Effect> {
        self.is_chosen = true;
        if self.is_split(shared) && machine == self.beside {
            self.beside_left = !self.beside_left;
        }
        if machine != self.open {
            let before = std::mem::replace(&mut self.open, machine);
            let is_needed =
                shared.frame.lesson.as_ref().is_some_and(|it| it.machines.contains(&before));
            if self.beside == self.open || is_needed {
                self.beside = before;
            }
        }
        self.resize(shared)
    }

    /// Both terminals stay where they stand; another one is the open one.
    fn take(&mut self, shared: &Shared, machine: &str) -> Vec<Effect> {
        if machine != self.beside || machine == self.open {
            return Vec::new();
        }
        self.is_chosen = true;
        std::mem::swap(&mut self.open, &mut self.beside);
        self.beside_left = !self.beside_left;
        self.resize(shared)
    }

    /// A command for the prompt of the machine it names, not run.
    pub(crate) fn insert(
        &mut self,
        shared: &mut Shared,
        machine: String,
        text: String,
    ) -> Vec<Effect> {
        if !shared.frame.terminals.iter().any(|(name, _)| *name == machine) {
            return Vec::new();
        }
        shared.tab = Tab::Terminal;
        let mut effects = input(WorkbenchInput::Insert { machine: machine.clone(), text });
        effects.extend(self.open(shared, machine));
        effects
    }

    /// Tells the terminals that are shown their size, once.
    fn resize(&mut self, shared: &Shared) -> Vec<Effect> {
        let (columns, rows) = self.size;
        let beside = self.is_split(shared).then_some(&self.beside);
        let shown = [Some(&self.open), beside].into_iter().flatten().cloned();
        let mut effects = Vec::new();
        for machine in shown.collect::<Vec<_>>() {
            let told = self.told.get(&machine) == Some(&(columns, rows));
            if columns > 0 && !told && shared.terminal_of(&machine).is_some() {
                self.told.insert(machine.clone(), (columns, rows));
                effects.push(Effect::Workbench(ToWorker::Input(WorkbenchInput::Resize {
                    machine,
                    columns,
                    rows,
                })));
            }
        }
        effects
    }

    /// The open terminal, and the one beside it, are two of those that there are. A new step puts
    /// its second machine beside the open one.
    fn choose(&mut self, shared: &Shared, before: &Frame) {
        let of_step = |frame: &Frame| frame.lesson.as_ref().map(|it| it.machines.clone());
        let (used, names) =
            (of_step(&shared.frame), || shared.frame.terminals.iter().map(|it| &it.0));
        let exists = |machine: &&String| names().any(|name| name == *machine);
        let best = || used.iter().flatten().filter(exists).chain(names());
        if !exists(&&self.open) {
            self.open = best().next().cloned().unwrap_or_default();
        }
        if self.beside == self.open || !exists(&&self.beside) || used != of_step(before) {
            self.beside = best().find(|name| **name != self.open).cloned().unwrap_or_default();
        }
    }

    /// Ctrl+C. A simulator that is stuck in the command would never hear of it.
    fn interrupt(&self, shared: &Shared) -> Vec<Effect> {
        if shared.stuck && shared.terminal_of(&self.open).is_some_and(|view| view.busy) {
            return vec![Effect::Ask(Intent::Labs(LabCommand::BreakOff))];
        }
        input(WorkbenchInput::Interrupt { machine: self.open.clone() })
    }
}

/// The next machine is called as the last one, with the next number.
fn next_name(shared: &Shared) -> String {
    let cards = &shared.picture.cards;
    let taken = |name: &str| cards.iter().any(|c| c.name == name);
    let stem = if cards.iter().any(|c| c.name.starts_with("worker")) { "worker" } else { "node" };
    let mut number = 1;
    while taken(&format!("{stem}{number}")) {
        number += 1;
    }
    format!("{stem}{number}")
}

/// Sends actions that are meant for the terminal of one machine, also when another one was open as
/// the page was drawn last.
fn send_to(dispatch: &Callback<Action>, machine: &AttrValue, active: bool) -> Callback<Action> {
    if active {
        return dispatch.clone();
    }
    let (dispatch, machine) = (dispatch.clone(), machine.to_string());
    Callback::from(move |action| {
        dispatch.emit(Action::Take(machine.clone()));
        dispatch.emit(action);
    })
}

#[cfg(test)]
mod tests;
