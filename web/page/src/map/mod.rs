//! The map: its forms, what is picked or pointed at, and the requests that are made on it.

mod bar;
mod choice;
mod cut;
mod draw;
mod focus;
mod layout;
mod legend;
mod pane;
mod panel;
mod player;
mod projector;
mod requests;
mod row;
mod same;
mod services;
mod shapes;
mod speech;
mod standing;
mod table;
#[cfg(test)]
mod tests;
mod version;

pub(crate) use bar::changes::change_text;
use choice::Choice;
pub(crate) use layout::Size;
pub(crate) use pane::Map;
pub(crate) use player::Player;
pub(crate) use row::machines_in_a_row;
use same::Same;

use crate::picture::pointed;
use crate::platform::dom::Part;
use crate::shared::{Effect, Intent, Menu, Mode, Shared, and, input, set};
use api::Timestamp;
use cut::{Cut, Cutting, Stroke};
use lab::{Fault, RequestId};
use layout::Slide;
use lesson::Switch;
use requests::{Caller, Shown};
use support::Rc;
use terminal::WorkbenchInput;
use wire::explanation::Playlist;
use wire::{Frame, Picked, Sight, ToWorker, Try};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    pub(crate) choice: Option<Choice>,
    /// The thing under the pointer, on the map or in a terminal.
    pub(crate) pointed: Option<Picked>,
    /// Words by which a terminal's rows speak of it.
    pub(crate) signs: Rc<Vec<String>>,
    /// The learner has asked to part the network by a line across the map.
    pub(crate) cut: Option<Cutting>,
    pub(crate) request: Option<Shown>,
    /// What the open player shows. The lab goes on behind it.
    pub(crate) playlist: Option<Rc<Playlist>>,
    /// The latest requests, the newest first.
    requests: Vec<Shown>,
    /// The last customers, the oldest first.
    customers: Rc<Vec<Caller>>,
    /// The request of the link that is being opened.
    awaited: Option<Sight>,
    /// A phone's lesson tab no longer shares its room with the demonstration.
    has_left_demo: bool,
    /// The stage's size in CSS pixels.
    size: Size,
    /// It is absent while no live lab is shown.
    speech: Option<speech::Speech>,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    Choose(Option<Choice>),
    /// The keyboard closes the panel, so the focus returns to the map and not to the prompt.
    LeavePanel,
    /// A line across the map begins, goes on, or ends and parts the network.
    Cut(Stroke),
    Fault(Fault),
    Send(WorkbenchInput),
    Traffic(Switch),
    /// The way of a strip's customer is shown.
    Customer(Try, Timestamp),
    /// The player opens with these explanations, or closes.
    Play(Option<Rc<Playlist>>),
    /// A request is shown whole, or at one of its steps.
    Show(RequestId, Option<usize>),
    CloseRequest,
    /// The demonstration's machine is powered off.
    StartDemo,
    LeaveDemo,
    Await(Sight),
    Size(Size),
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        if let (Action::Fault(_), Some(speech)) = (&action, &mut self.speech) {
            speech.listen_anew();
        }
        match action {
            Action::Choose(choice) => self.choose(shared, choice),
            Action::LeavePanel => {
                and(set(&mut self.choice, None), Effect::Workbench(ToWorker::Why(None)))
            }
            // The panel closes, so that the learner looks at the replacement.
            Action::Fault(kill @ Fault::KillContainer { .. }) => and(
                self.choose(shared, None),
                Effect::Workbench(ToWorker::Input(WorkbenchInput::Fault(kill))),
            ),
            Action::Cut(stroke) => self.draw_line(shared, stroke),
            Action::Fault(fault) => {
                shared.menu = None;
                input(WorkbenchInput::Fault(fault))
            }
            Action::Send(request) => self.send(shared, request),
            Action::Traffic(switch) => {
                let effects =
                    and(self.close_request(), Effect::Workbench(ToWorker::Traffic(switch)));
                and(effects, Effect::Reveal(Part::Traffic))
            }
            Action::Customer(of, at) => {
                vec![
                    Effect::Ask(Intent::Mode(Mode::Map)),
                    Effect::Workbench(ToWorker::Customer(of, at)),
                ]
            }
            Action::Play(playlist) => {
                set(&mut self.playlist, playlist.filter(|own| !own.explanations.is_empty()))
            }
            Action::Show(id, step) => self.show(shared, id, step),
            Action::CloseRequest => and(self.close_request(), Effect::Focus),
            Action::StartDemo => {
                let Some(demo) = &shared.frame.demo else { return Vec::new() };
                let fault = Action::Fault(Fault::PowerOff(demo.machine.clone()));
                and(self.reduce(shared, fault), Effect::Focus)
            }
            Action::LeaveDemo => {
                and(set(&mut self.has_left_demo, true), Effect::Reveal(Part::Lesson))
            }
            Action::Await(sight) => set(&mut self.awaited, Some(sight)),
            Action::Size(size) => set(&mut self.size, size),
            Action::Page(intent) => vec![Effect::Ask(intent)],
        }
    }

    fn zoom(&self, shared: &Shared) -> u32 {
        match shared.projector {
            true => Slide::zoom(self.size),
            false => layout::zoom(self.size, shared.picture.cards.len()),
        }
    }

    /// The stage's size in the map's own pixels.
    fn stage(&self, shared: &Shared) -> Size {
        self.size.unzoomed(self.zoom(shared))
    }

    /// A line across the map needs the bar's explanation, and the faults' menu the head.
    fn is_projected(&self, shared: &Shared) -> bool {
        let needs_head = matches!(shared.menu, Some(Menu::Faults | Menu::Legend));
        shared.projector && shared.mode == Mode::Map && self.cut.is_none() && !needs_head
    }

    /// Closes the panel and the request, and ends a line across the map.
    pub(crate) fn clear(&mut self) {
        (self.choice, self.request, self.cut) = (None, None, None);
    }

    /// Follows a new frame. A panel closes when its thing is gone, and at a new command, whose
    /// answer it would cover.
    pub(crate) fn take_frame(&mut self, shared: &Shared, before: &Frame) -> Option<Effect> {
        let had_choice = self.choice.is_some();
        self.take_requests(shared);
        self.take_callers(&shared.frame);
        self.close_old_request(shared, before);
        let has_new_command = last_blocks(before) != last_blocks(&shared.frame);
        self.choice.take_if(|choice| has_new_command || !choice.exists(&shared.picture));
        (had_choice && self.choice.is_none()).then_some(Effect::Workbench(ToWorker::Why(None)))
    }

    fn choose(&mut self, shared: &mut Shared, choice: Option<Choice>) -> Vec<Effect> {
        shared.menu = None;
        let is_hidden = choice.is_some() && matches!(shared.mode, Mode::Files | Mode::Browser);
        let mut effects = Vec::from_iter(is_hidden.then_some(Effect::Ask(Intent::Mode(Mode::Map))));
        self.choice = if self.choice == choice { None } else { choice };
        let picked = self.choice.as_ref().and_then(|choice| choice.picked(&shared.picture));
        effects.push(Effect::Workbench(ToWorker::Why(picked)));
        effects.extend(self.choice.is_none().then_some(Effect::Focus));
        effects
    }

    pub(crate) fn point(&mut self, shared: &Shared, text: &str) -> Vec<Effect> {
        let thing = if text.is_empty() { None } else { pointed::thing_of(&shared.picture, text) };
        if thing != self.pointed {
            let signs = thing.as_ref().map(|thing| pointed::signs_of(&shared.picture, thing));
            self.signs = Rc::new(signs.unwrap_or_default());
            self.pointed = thing;
        }
        Vec::new()
    }
}

/// The number of the last command in each terminal that has one.
fn last_blocks(frame: &Frame) -> Vec<u64> {
    frame.terminals.iter().filter_map(|(_, terminal)| Some(terminal.blocks.last()?.id)).collect()
}
