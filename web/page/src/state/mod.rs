//! The features joined: the page's whole state, all its actions, and what follows from each.
//!
//! [`reduce`] is pure: it changes the state and lists effects, which [`crate::effect`] carries out.
//! A feature's own action goes to that feature. What concerns several stands in `intents` and
//! `frame`.

mod frame;
mod intents;
pub(crate) mod layout;
mod sharing;

use crate::home;
use crate::picture::Hues;
use crate::platform::deferred;
use crate::platform::dom::Part;
use crate::platform::viewport::Viewport;
use crate::platform::worker::{Said, Simulator};
use crate::shared::{
    Destination, Effect, Intent, LabCommand, Notice, Shared, Tab, WorkCommand, and, set,
};
use crate::storage::{Save, Slot};
use crate::{
    certificate, editing, learning, map, rehearsing, revision, teaching, terminal, timeline,
};
use lesson::work::Student;
use locale::Language;
use support::Rc;
use wire::files::Read;
use wire::{Frame, ToWorker};

/// The whole page.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    pub(crate) shared: Shared,
    pub(crate) terminal: terminal::State,
    pub(crate) map: map::State,
    pub(crate) editing: editing::State,
    pub(crate) learning: learning::State,
    pub(crate) time: timeline::State,
    pub(crate) absence: timeline::Absence,
    pub(crate) home: Rc<home::State>,
    pub(crate) teaching: teaching::State,
    pub(crate) certificate: certificate::State,
    pub(crate) revision: revision::State,
    pub(crate) rehearsing: rehearsing::State,
    pub(crate) dark: bool,
    /// A key that is pressed outside any field goes to the terminal.
    pub(crate) types_anywhere: bool,
    pub(crate) panes: Panes,
    pub(crate) window: layout::Window,
    pub(crate) save: Save,
    pub(crate) simulator: Simulator,
    /// A file hangs over the page.
    pub(crate) dropping: bool,
    pub(crate) hues: Hues,
}

/// Sizes that somebody gave the panes, CSS pixels; 0: as the page has them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Panes {
    /// Width of the lesson.
    pub(crate) lesson: u32,
    /// Height of the terminals.
    pub(crate) terminals: u32,
}

/// A border between the panes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Border {
    Lesson,
    Terminals,
}

/// The setting that keeps [`State::types_anywhere`].
pub(crate) const TYPE_ANYWHERE: &str = "type-anywhere";

/// Something that happened.
#[derive(Clone, Debug)]
pub(crate) enum Action {
    Page(Intent),
    Terminal(terminal::Action),
    Map(map::Action),
    Edit(editing::Action),
    Learn(learning::Action),
    Time(timeline::Action),
    Teach(teaching::Action),
    Certify(certificate::Action),
    Revise(revision::Action),
    Rehearse(rehearsing::Action),
    /// Real milliseconds that went by.
    Tick(u32),
    /// So many have gone by while the page rested.
    Rested(u32),
    /// Somebody has pressed a key, touched the page or scrolled.
    Attend,
    /// The workbench has changed.
    Frame(Box<Frame>),
    /// A link was followed, or Back or Forward was pressed.
    Go(Destination),
    ToggleTheme,
    ToggleTypeAnywhere,
    Tab(Tab),
    /// A text field of this pane has got the cursor. A keyboard may now make the window so low that
    /// it shows only one pane.
    TypesIn(Tab),
    /// A border between the panes moves to this distance from the window's edge, or with 0 back.
    Border(Border, u32),
    /// The window as it is now, if it is a small one.
    Viewport(Option<Viewport>),
    /// Whether the step stands below the folded bars.
    ShowStep(bool),
    /// The cursor goes back to the prompt.
    Type,
    Reveal(Part),
    /// The texts of a language have come.
    Speak(Language),
    /// A message of the course page that holds this one.
    Quote(String),
    /// The lab as it is opens in a tab of its own.
    Outside,
    Redo,
    /// The storage holds these works.
    Kept(Rc<home::State>),
    /// The forms that ask for a name offer this one from now on.
    Named(Student),
    /// One of our lessons has come. It opens behind whichever screen the person is on by now.
    Fetched(Slot, String),
    Dragging(bool),
    /// Files go into the working directory of this machine's terminal, or else of the open one.
    Put(String, Vec<Read>),
    Saved(Save),
    /// The lab has saved these texts of the editor, and the work is to be shared in this form.
    EditsSaved(Vec<wire::Edit>, wire::Form),
    Simulator(Said<Simulator>),
    /// A message of the simulator.
    Heard(Said<Vec<u8>>),
    Stuck(bool),
    /// Work that is played again goes no further; what is left of it is put beside.
    StopHere,
    /// The deferred code has been loaded.
    Loaded,
    Reload,
    Notice(Notice),
    Dismiss(usize),
    /// The notices of success have been shown for long enough.
    ExpireNotices,
}

impl Action {
    pub(crate) const fn labs(order: LabCommand) -> Self {
        Self::Page(Intent::Labs(order))
    }

    pub(crate) const fn custody(order: WorkCommand) -> Self {
        Self::Page(Intent::WorkCommand(order))
    }

    /// Whether it must wait for the [deferred code](deferred).
    pub(crate) const fn is_deferred(&self) -> bool {
        matches!(self, Self::Page(intent) if intent.is_deferred())
            || matches!(self, Self::Teach(_) | Self::Certify(_) | Self::Rehearse(_))
            || matches!(self, Self::Revise(_))
    }

    /// Whether the student opens another screen or lab with it.
    pub(crate) const fn is_navigation(&self) -> bool {
        use LabCommand::{Anew, Model, OpenSlot, Restart};
        matches!(self, Self::Go(_) | Self::Page(Intent::Screen(_) | Intent::DrawIncident { .. }))
            || matches!(self, Self::Page(Intent::Labs(Model(..) | OpenSlot(_) | Anew(_) | Restart)))
    }
}

/// Changes the state for an action, and says what is to be done.
pub(crate) fn reduce(state: &mut State, action: Action) -> Vec<Effect> {
    let mut effects = Vec::new();
    for effect in state.follow(action) {
        let must_wait = matches!(&effect, Effect::Ask(intent) if intent.is_deferred())
            && !deferred::is_loaded();
        if !must_wait && let Effect::Ask(intent) = effect {
            effects.extend(reduce(state, Action::Page(intent)));
        } else {
            effects.push(effect);
        }
    }
    effects
}

impl State {
    /// Whether the column beside a free lab is folded away. It never is while a lesson is made.
    pub(crate) fn is_folded(&self) -> bool {
        self.teaching.source().is_none() && self.learning.is_folded(&self.shared)
    }

    fn follow(&mut self, action: Action) -> Vec<Effect> {
        let shared = &mut self.shared;
        if let Action::Tick(ms) | Action::Rested(ms) = action {
            self.terminal.pass(shared, ms);
            if self.time.paused {
                self.absence = timeline::Absence::default();
            }
            self.absence.pass(shared, ms);
        }
        match action {
            Action::Page(intent) => self.intend(intent),
            Action::Terminal(action) => self.terminal.reduce(shared, action),
            Action::Map(action) => self.map.reduce(shared, action),
            Action::Edit(action) => self.editing.reduce(shared, action),
            Action::Learn(action) => self.learning.reduce(shared, action),
            Action::Time(action) => self.time.reduce(shared, action),
            Action::Teach(action) => deferred::run(|| self.teaching.reduce(shared, action)),
            Action::Certify(action) => deferred::run(|| self.certificate.reduce(shared, action)),
            Action::Revise(action) => deferred::run(|| self.revision.reduce(shared, action)),
            Action::Rehearse(action) => deferred::run(|| self.rehearsing.reduce(shared, action)),
            Action::Attend => set(&mut self.absence, timeline::Absence::default()),
            Action::Tick(_) | Action::Rested(_) if self.absence.stands() => Vec::new(),
            Action::Tick(ms) => self.time.tick(ms),
            Action::Rested(ms) => self.time.rested(ms),
            Action::Frame(frame) => self.take_frame(*frame),
            Action::Go(place) => vec![Effect::Go(place)],
            Action::ToggleTheme => {
                self.dark = !self.dark;
                vec![Effect::Theme(self.dark)]
            }
            Action::Tab(tab) => {
                (shared.tab, shared.menu) = (tab, None);
                if tab == Tab::Terminal { vec![Effect::Focus] } else { Vec::new() }
            }
            Action::ToggleTypeAnywhere => {
                self.types_anywhere = !self.types_anywhere;
                vec![Effect::Keep(TYPE_ANYWHERE, self.types_anywhere.to_string())]
            }
            Action::TypesIn(tab) => set(&mut shared.tab, tab),
            Action::Border(border, size) => {
                match border {
                    Border::Lesson => self.panes.lesson = size,
                    Border::Terminals => self.panes.terminals = size,
                }
                let kept = format!("{} {}", self.panes.lesson, self.panes.terminals);
                vec![Effect::Keep("panes", kept)]
            }
            Action::Viewport(small) => {
                self.window.follow(small);
                Vec::new()
            }
            Action::ShowStep(is_shown) => set(&mut self.window.shows_step, is_shown),
            Action::Type => vec![Effect::Focus],
            Action::Reveal(part) => vec![Effect::Reveal(part)],
            Action::Speak(language) => {
                and(set(&mut shared.language, language), Effect::Language(language))
            }
            Action::Quote(text) => {
                // The click was in the page that holds this one.
                self.absence = timeline::Absence::default();
                vec![Effect::Workbench(ToWorker::Quote(text, self.terminal.open.clone()))]
            }
            Action::Outside => vec![Effect::Workbench(ToWorker::Outside)],
            Action::Redo => self.go_back(ToWorker::Redo),
            Action::Kept(works) => set(&mut self.home, works),
            Action::Named(student) => set(&mut shared.student, student),
            Action::Fetched(slot, text) => {
                let screen = shared.screen;
                self.leave_lab();
                self.shared.screen = screen;
                vec![Effect::Labs(LabCommand::ReadLesson { slot, text })]
            }
            Action::Dragging(on) => set(&mut self.dropping, on),
            Action::Put(machine, files) => {
                let exists = shared.terminal_of(&machine).is_some();
                let machine = if exists { machine } else { self.terminal.open.clone() };
                vec![Effect::Workbench(ToWorker::Put(machine, files))]
            }
            Action::Saved(save) => set(&mut self.save, save),
            Action::EditsSaved(edits, form) => {
                let kept = self.editing.forget(&edits);
                and(self.share(form, true), kept)
            }
            Action::Simulator(said) => {
                let Some(simulator) = said.of_present_worker() else { return Vec::new() };
                let listens = simulator == Simulator::Here;
                and(set(&mut self.simulator, simulator), Effect::Listens(listens))
            }
            Action::Heard(said) => Vec::from_iter(said.of_present_worker().map(Effect::Hear)),
            Action::Stuck(stuck) => set(&mut shared.stuck, stuck),
            Action::StopHere => vec![Effect::Workbench(ToWorker::StopHere)],
            Action::Loaded => Vec::new(),
            Action::Reload => vec![Effect::Reload],
            Action::Notice(notice) => add_notice(&mut shared.notices, notice),
            Action::Dismiss(index) => dismiss(&mut shared.notices, index),
            Action::ExpireNotices => {
                shared.notices.retain(|notice| !notice.expires());
                Vec::new()
            }
        }
    }
}

fn add_notice(notices: &mut Vec<Notice>, notice: Notice) -> Vec<Effect> {
    // With two links on the page, somebody would hand out the wrong one.
    notices.retain(|old| !(old.is_link() && notice.is_link()));
    notices.retain(|old| !(old.is_of_offer() && notice.is_of_offer()));
    notices.retain(|old| !(old.is_put() && notice.is_put()));
    notices.retain(|old| !(old.is_long_paste() && notice.is_long_paste()));
    notices.retain(|old| !(old.is_question() && notice.is_question()));
    notices.retain(|old| !matches!((old, &notice), (Notice::HandIn(_), Notice::HandIn(_))));
    // These answer a form at the home's foot, which the whole course parts from the notices.
    let asks = matches!(
        notice,
        Notice::Handover(_) | Notice::ConfirmLeaving { .. } | Notice::Unsaved { .. }
    ) || matches!(&notice, Notice::HandIn(hand_in) if !hand_in.is_complete());
    if !notices.contains(&notice) {
        notices.push(notice);
    }
    Vec::from_iter(asks.then_some(Effect::Reveal(Part::Asked)))
}

fn dismiss(notices: &mut Vec<Notice>, index: usize) -> Vec<Effect> {
    if index < notices.len() {
        notices.remove(index);
    }
    vec![Effect::Focus]
}

#[cfg(test)]
mod tests;
