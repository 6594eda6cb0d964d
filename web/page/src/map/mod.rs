//! The map: its three forms, what is picked or pointed at, and the requests that are made on it.

mod cut;
mod election;
mod flow;
mod layout;
mod legend;
mod marks;
mod network;
mod pane;
mod pointer;
mod raft;
mod raft_line;
mod refusal;
mod request;
mod requests;
mod route;
mod same;
mod shapes;
mod shelves;
mod side;
mod standing;
mod strip;
mod succession;
mod svg;
mod table;
mod tasks;
mod thing;
mod trouble;
mod version;

pub(crate) use pane::Map;
use same::Same;

use crate::picture::pointed;
use crate::shared::{Effect, Intent, Mode, Shared, Speed, and, input, set};
use api::Timestamp;
use cut::{Cut, Cutting, Stroke};
use lab::{Fault, RequestId};
use lesson::Switch;
use requests::Shown;
use share::Rc;
use shell::DeskInput;
use wire::{Order, Picked, Try};

/// An answer of more lines does not fit into a terminal that has yielded to the map.
const LONG_ANSWER: usize = 9;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    pub(crate) picked: Option<Picked>,
    /// The thing under the pointer, on the map or in a terminal.
    pub(crate) pointed: Option<Picked>,
    /// Words by which a terminal's rows speak of it.
    pub(crate) signs: Rc<Vec<String>>,
    /// The learner has asked to part the network by a line across the map.
    pub(crate) cut: Option<Cutting>,
    pub(crate) request: Option<Shown>,
    /// The latest requests, the newest first.
    requests: Vec<Shown>,
    /// Size of the map's pane, CSS pixels.
    size: (u32, u32),
    /// The greatest height that the cards have needed under this step's traffic. The pane keeps it,
    /// or the terminal would jump with every task of an update.
    tallest: u32,
    /// The last command has printed a long answer, which needs the room more than the traffic does.
    is_reading: bool,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    Pick(Option<Picked>),
    /// A line across the map begins, goes on, or ends and parts the network.
    Cut(Stroke),
    Fault(Fault),
    Send(DeskInput),
    Traffic(Switch),
    /// The way of a strip's customer is shown.
    Customer(Try, Timestamp),
    /// The last election is seen again.
    Review,
    EndReview,
    /// Raft's messages fly slowly over the map.
    SlowMotion,
    /// A request is shown whole, or at one of its steps.
    Show(RequestId, Option<usize>),
    CloseRequest,
    Size(u32, u32),
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::Pick(picked) => self.pick(shared, picked),
            Action::Cut(stroke) => self.draw_line(shared, stroke),
            Action::Fault(fault) => {
                shared.menu = None;
                input(DeskInput::Fault(fault))
            }
            Action::Send(request) => self.send(shared, request),
            Action::Traffic(switch) => {
                and(self.close_request(), Effect::Desk(Order::Traffic(switch)))
            }
            Action::Customer(of, at) => {
                vec![Effect::Ask(Intent::Mode(Mode::Map)), Effect::Desk(Order::Customer(of, at))]
            }
            Action::Review => and(self.watch_at(Speed::Auto), Effect::Desk(Order::Review)),
            Action::EndReview => vec![Effect::Desk(Order::Travel(shared.frame.end)), Effect::Focus],
            Action::SlowMotion => self.watch_at(Speed::Messages),
            Action::Show(id, step) => self.show(id, step),
            Action::CloseRequest => and(self.close_request(), Effect::Focus),
            Action::Size(width, height) => self.resize(width, height),
            Action::Page(intent) => vec![Effect::Ask(intent)],
        }
    }

    fn resize(&mut self, width: u32, height: u32) -> Vec<Effect> {
        let (former_width, _) = self.size;
        if width != former_width {
            self.tallest = 0;
        }
        set(&mut self.size, (width, height))
    }

    /// The percent by which the map is enlarged. A phone shrinks it to three columns while a change
    /// is watched, since that may happen on any machine.
    pub(crate) fn zoom(&self, shared: &Shared) -> u32 {
        let ((width, _), picture) = (self.size, &shared.picture);
        if shared.projector {
            (width / 10).clamp(100, 200)
        } else if picture.is_watched() && matches!(picture.cards.len(), 5 | 6) {
            (width * 100 / layout::THREE_COLUMNS).clamp(70, 100)
        } else {
            100
        }
    }

    /// The size of the map's pane in the map's own pixels.
    pub(crate) fn room(&self, shared: &Shared) -> (u32, u32) {
        (self.size.0 * 100 / self.zoom(shared), self.size.1 * 100 / self.zoom(shared))
    }

    /// The height in CSS pixels in which a request, the traffic or an election is all in sight.
    pub(crate) fn wanted_height(&self, shared: &Shared) -> Option<u32> {
        let has_sheet = self.request.as_ref().is_some_and(Shown::has_sheet);
        let below = u32::from(has_sheet) * layout::SHEET
            + u32::from(shared.picture.has_traffic) * strip::HEIGHT
            + u32::from(!shared.picture.seats.is_empty()) * raft_line::HEIGHT;
        if below == 0
            || self.is_reading && !has_sheet
            || !matches!(shared.mode, Mode::Map | Mode::Browser)
        {
            return None;
        }
        let (picture, story) = requests::drawn(&shared.picture, self.request.as_ref());
        let (width, _) = self.room(shared);
        let layout = layout::place(&picture, story, (width, 0), shared.mode == Mode::Browser);
        Some((layout.floor.max(self.tallest) + below) * self.zoom(shared) / 100)
    }

    /// Shows the bare map, with time running at a speed.
    fn watch_at(&mut self, speed: Speed) -> Vec<Effect> {
        self.clear();
        vec![Effect::Ask(Intent::Mode(Mode::Map)), Effect::Ask(Intent::Speed(speed))]
    }

    /// Closes whatever stands below the map.
    pub(crate) fn clear(&mut self) {
        (self.picked, self.request, self.cut) = (None, None, None);
        self.tallest = 0;
        self.is_reading = false;
    }

    /// Notes what the pane's height depends on.
    fn measure(&mut self, shared: &Shared) {
        let (Shared { picture, frame, .. }, (width, _)) = (shared, self.room(shared));
        self.tallest = match picture.has_traffic && width > 0 && shared.mode == Mode::Map {
            true => self.tallest.max(layout::place(picture, None, (width, 0), false).floor),
            false => 0,
        };
        if let Some(ended) = &frame.ended {
            self.is_reading = ended.line.screen.lines().count() > LONG_ANSWER;
        } else if frame.terminals.iter().any(|(_, terminal)| terminal.busy) {
            self.is_reading = false;
        }
    }

    /// Follows a new frame: a panel closes when its thing is gone.
    pub(crate) fn take_frame(&mut self, shared: &Shared) -> Option<Effect> {
        let was_picked = self.picked.is_some();
        self.take_requests(shared);
        self.close_old_request(shared);
        self.measure(shared);
        self.picked.take_if(|picked| !shared.picture.has(picked));
        (was_picked && self.picked.is_none()).then_some(Effect::Desk(Order::Why(None)))
    }

    fn pick(&mut self, shared: &mut Shared, picked: Option<Picked>) -> Vec<Effect> {
        shared.menu = None;
        // The panel stands below the map.
        let is_hidden = picked.is_some() && matches!(shared.mode, Mode::Files | Mode::Browser);
        let mut effects = Vec::from_iter(is_hidden.then_some(Effect::Ask(Intent::Mode(Mode::Map))));
        self.picked = if self.picked == picked { None } else { picked };
        effects.push(Effect::Desk(Order::Why(self.picked.clone())));
        effects.extend(self.picked.is_none().then_some(Effect::Focus));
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
