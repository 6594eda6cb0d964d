//! What follows from an [`Intent`], in all the features that it concerns.

use super::{State, add_notice};
use crate::platform::deferred;
use crate::platform::dom::Part;
use crate::shared::{
    Arrival, DropTarget, Effect, Intent, LabCommand, Menu, Mode, Notice, Screen, Speed, Tab, Tool,
    Tools, WorkCommand, and, set,
};
use crate::{certificate, editing, terminal, timeline};
use ::terminal::WorkbenchInput;
use wire::{Path, ToWorker};

impl State {
    pub(super) fn intend(&mut self, intent: Intent) -> Vec<Effect> {
        let shared = &mut self.shared;
        match intent {
            Intent::Screen(screen) => self.show_screen(screen),
            Intent::Mode(mode) => self.open_mode(mode),
            Intent::Menu(menu) => self.open_menu(menu),
            Intent::Tool(tool) => self.use_tool(tool),
            Intent::Language(language) => {
                shared.notices.retain(|it| !matches!(it, Notice::UnknownLanguage { .. }));
                shared.menu = None;
                vec![Effect::BringLanguage(language), Effect::Focus]
            }
            Intent::Labs(order) => self.keep(order),
            Intent::WorkCommand(order) => {
                if order.is_answer() {
                    shared
                        .notices
                        .retain(|old| !old.is_question() && !matches!(old, Notice::HandIn(_)));
                }
                // The menu with the form would cover the question about its name.
                shared.menu.take_if(|_| matches!(order, WorkCommand::Sign(..)));
                vec![Effect::WorkCommand(order)]
            }
            Intent::DrawIncident { level, random } => {
                self.learning.draw_incident(shared, level, random)
            }
            Intent::Route(place) => vec![self.learning.take_route(place)],
            Intent::ShowStep { file, step } => {
                self.learning.wanted_step = Some((file, step));
                self.learning.show_wanted_step(shared)
            }
            Intent::TurnPage => self.turn_page(),
            Intent::Explain => {
                let prefers_request = self.map.request.is_some();
                vec![Effect::Workbench(ToWorker::Explain { prefers_request })]
            }
            Intent::Undo => self.go_back(ToWorker::Undo),
            Intent::Rehearse(stack) => vec![Effect::Rehearse(stack)],
            Intent::Trial(title) => add_notice(&mut shared.notices, Notice::Trial(title)),
            Intent::Speed(speed) => self.time.choose_speed(speed),
            Intent::Resume => set(&mut self.time.paused, false),
            Intent::Insert { machine, text } => self.terminal.insert(shared, machine, text),
            Intent::Run { machine, text } => {
                let enter =
                    WorkbenchInput::Key { machine: machine.clone(), key: ::terminal::Key::Enter };
                and(
                    self.terminal.insert(shared, machine, text),
                    Effect::Workbench(ToWorker::Input(enter)),
                )
            }
            Intent::RunPaste { machine, text } => {
                shared.notices.retain(|notice| !notice.is_long_paste());
                let paste =
                    ToWorker::ConfirmedPaste(::terminal::WorkbenchInput::Text { machine, text });
                vec![Effect::Workbench(paste), Effect::Focus]
            }
            Intent::Point(words) => self.map.point(shared, &words),
            Intent::OpenFile(at, line) => {
                self.editing.reduce(shared, editing::Action::Open(at, line))
            }
            Intent::Pack(folder) => vec![Effect::Workbench(ToWorker::Pack(folder))],
            Intent::OpenBrowser => and(self.open_browser(), Effect::Reveal(Part::Address)),
            Intent::Browse(how) => {
                // A page needs time to come, so a clock that stands goes on.
                self.time.paused = false;
                and(
                    self.open_browser(),
                    Effect::Workbench(ToWorker::Input(WorkbenchInput::Browse(how))),
                )
            }
            Intent::ShowDraft(is_shown) => {
                deferred::run(|| self.teaching.show_source(shared, is_shown))
            }
            Intent::Certificate => {
                deferred::run(|| self.certificate.reduce(shared, certificate::Action::Open))
            }
            Intent::Read(target, handed) => vec![Effect::Read(self.direct_files(target), handed)],
            Intent::HandOut => deferred::run(|| self.hand_out()),
            Intent::Share(form) => self.share(form, false),
            Intent::SaveAndShare(form) => {
                vec![Effect::Workbench(ToWorker::SaveEdits(self.editing.unsaved.clone(), form))]
            }
            Intent::ShareAsSaved(form) => self.share_as_saved(form),
            Intent::Copy(text) => vec![Effect::Copy(text)],
            Intent::Download { name, text } => vec![Effect::Download { name, text }],
        }
    }

    pub(super) fn show_screen(&mut self, screen: Screen) -> Vec<Effect> {
        self.shared.menu = None;
        let is_new = std::mem::replace(&mut self.shared.screen, screen) != screen;
        // The terminals' pane leaves, and tells its width when it is back.
        self.terminal.wide &= screen == Screen::Lab;
        let focus =
            if screen == Screen::Lab { Effect::Focus } else { Effect::Reveal(Part::Screen) };
        is_new.then_some(focus).into_iter().collect()
    }

    fn use_tool(&mut self, tool: Tool) -> Vec<Effect> {
        let shared = &mut self.shared;
        shared.menu = None;
        shared.tools.show(tool);
        match tool {
            Tool::Faults => self.drop_down(Tab::Map, Menu::Faults),
            Tool::Legend => self.drop_down(Tab::Map, Menu::Legend),
            Tool::Models => self.drop_down(Tab::Terminal, Menu::Models),
            Tool::View(mode) => {
                shared.tab = Tab::Map;
                and(self.open_mode(mode), Effect::Reveal(Part::View))
            }
            Tool::AddMachine => {
                and(self.terminal.reduce(shared, terminal::Action::AddMachine), Effect::Focus)
            }
            Tool::Clock => {
                let is_shown = match self.window.small {
                    Some(_) => self.time.is_asked_for(),
                    None => self.time.is_shown(shared),
                };
                and(self.time.reduce(shared, timeline::Action::Show(!is_shown)), Effect::Focus)
            }
            Tool::Projector => {
                shared.projector = !shared.projector;
                and(self.show_screen(Screen::Lab), Effect::Focus)
            }
        }
    }

    /// Opens a menu in its pane. The map's menus are about the map, which the file editor hides.
    fn drop_down(&mut self, tab: Tab, menu: Menu) -> Vec<Effect> {
        let is_map_hidden = tab == Tab::Map && self.shared.mode == Mode::Files;
        let effects = if is_map_hidden { self.open_mode(Mode::Map) } else { Vec::new() };
        (self.shared.tab, self.shared.menu) = (tab, Some(menu));
        and(effects, Effect::Reveal(Part::Menu))
    }

    fn open_mode(&mut self, mode: Mode) -> Vec<Effect> {
        let was_editing = std::mem::replace(&mut self.shared.mode, mode) == Mode::Files;
        self.shared.menu = None;
        self.shared.tools.show(Tool::View(mode));
        let own = Path { machine: self.terminal.open.clone(), path: String::new() };
        let open = (mode == Mode::Files).then(|| self.editing.at.get_or_insert(own).clone());
        let changes = was_editing || open.is_some();
        changes.then_some(Effect::Workbench(ToWorker::Open(open))).into_iter().collect()
    }

    /// The button that opened a list closes it.
    fn open_menu(&mut self, menu: Option<Menu>) -> Vec<Effect> {
        let closes = menu.is_some() && self.shared.menu == menu;
        self.shared.menu = menu.filter(|_| !closes);
        closes.then_some(Effect::Focus).into_iter().collect()
    }

    fn open_browser(&mut self) -> Vec<Effect> {
        (self.shared.tab, self.map.choice) = (Tab::Map, None);
        self.open_mode(Mode::Browser)
    }

    /// The next step begins with a clear map.
    fn turn_page(&mut self) -> Vec<Effect> {
        self.map.clear();
        (self.terminal.split, self.shared.tab) = (None, Tab::Lesson);
        vec![
            Effect::Workbench(ToWorker::Why(None)),
            Effect::Workbench(ToWorker::TurnPage),
            Effect::Focus,
        ]
    }

    /// Undo and redo leave the cursor where one types.
    pub(super) fn go_back(&mut self, order: ToWorker) -> Vec<Effect> {
        self.shared.menu = None;
        self.map.close_request();
        vec![Effect::Workbench(order), Effect::Focus]
    }

    /// Files that are handed in without a target go to the screen that is open, if it takes files.
    fn direct_files(&mut self, target: DropTarget) -> DropTarget {
        self.shared.menu = None;
        self.shared.notices.retain(|it| !matches!(it, Notice::Common(wire::Notice::Files(_))));
        match (target, self.shared.screen) {
            (DropTarget::Any(_), Screen::Class) => DropTarget::Class,
            (DropTarget::Any(_), Screen::Builder) => DropTarget::Course,
            (DropTarget::Any(_), Screen::Rehearsal) => DropTarget::Rehearsal,
            (DropTarget::Any(machine), Screen::Lab) if self.teaching.open_recorder().is_some() => {
                DropTarget::Recorder(machine)
            }
            (target, _) => target,
        }
    }

    /// Passes on an order about the labs, and closes what that order makes obsolete.
    fn keep(&mut self, order: LabCommand) -> Vec<Effect> {
        let is_read = matches!(&order, LabCommand::Pieces(_, pieces) if !pieces.failed);
        if matches!(order, LabCommand::BreakOff) {
            // The command comes back to the prompt of the terminal that is open.
            let open = self.terminal.open.clone();
            self.leave_lab();
            self.terminal.open = open;
            self.teaching.break_off();
            return vec![Effect::Labs(order), Effect::Focus];
        } else if order.opens_another() || matches!(order, LabCommand::Reopen(..)) {
            // The question about the open work would seem to be about the next one.
            let is_about_lab =
                |notice: &Notice| matches!(notice, Notice::Whose { arrival: Arrival::Kept(_), .. });
            self.shared
                .notices
                .retain(|notice| !is_about_lab(notice) && !notice.is_about_open_lab());
            self.teaching.leave_lab(&order);
            self.time.speed = Speed::Auto;
            self.leave_lab();
        } else if is_read || matches!(order, LabCommand::TakeBack) {
            self.shared.notices.retain(|notice| !matches!(notice, Notice::Unread { .. }));
        } else if matches!(order, LabCommand::NewEdition | LabCommand::Replay { .. }) {
            self.shared.notices.retain(|notice| !notice.is_about_open_lab());
        } else if matches!(order, LabCommand::FetchLesson(_)) {
            self.shared.notices.retain(|notice| !matches!(notice, Notice::AskLesson { .. }));
        }
        vec![Effect::Labs(order)]
    }

    /// Another lab begins: what was open in the old one is closed.
    pub(super) fn leave_lab(&mut self) {
        let shared = &mut self.shared;
        (shared.menu, shared.screen, shared.tools) = (None, Screen::Lab, Tools::default());
        if matches!(shared.mode, Mode::Files | Mode::Browser) {
            shared.mode = Mode::Map;
        }
        shared.tools.show(Tool::View(shared.mode));
        shared.notices.retain(|it| {
            let is_past = matches!(
                it,
                Notice::Former { .. } | Notice::NeverEnded { .. } | Notice::Unread { .. }
            );
            !(is_past || it.is_link() || it.is_put())
        });
        self.terminal.leave_lab();
        self.map.clear();
        self.map.playlist = None;
        self.learning.solved.clear();
        (self.learning.folded, self.editing.at) = (None, None);
        (self.time.paused, self.dropping) = (false, false);
    }
}
