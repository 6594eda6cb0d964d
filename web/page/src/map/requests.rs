//! The learner's requests: which one is shown, at which step, and the cluster that each one met.

use super::State;
use crate::picture::{Card, Hues, Picture, ServiceRow};
use crate::shared::{Effect, Intent, Mode, Shared, Tab, set};
use api::{ContainerId, Timestamp};
use lab::RequestId;
use lesson::story::{Spot, Story};
use support::Rc;
use terminal::{FinishedLine, WorkbenchInput};
use wire::{Customer, Frame, Sight, ToWorker};

/// A still picture of the traffic has the customers of this much time.
const RECENT_US: u64 = 6_000_000;

/// A customer of the steady traffic.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Caller {
    pub(crate) at: Timestamp,
    pub(crate) story: Rc<Story>,
}

/// A request, as the map shows it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Shown {
    pub(crate) story: Rc<Story>,
    /// The cluster as the request met it.
    pub(crate) met: Rc<Picture>,
    /// The step whose caption is shown. Without one, the whole way is.
    pub(crate) step: Option<usize>,
    /// The learner has asked for this request, so it is drawn even if the cluster has changed.
    pub(crate) is_chosen: bool,
    sender: Sender,
    /// The simulator has found that its result no longer describes the lab.
    is_past: bool,
    /// How a link names it.
    sight: Option<Sight>,
    /// The lines that have ended since it was sent, with its own.
    lines_since: u32,
}

/// The origin of a request that the map shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sender {
    Learner,
    /// The author of a shared link.
    Link,
    /// A customer of the steady traffic.
    Customer,
}

/// Whether a request would find a spot the same on two cards of one machine.
fn is_alike(spot: &Spot, then: &Card, now: &Card) -> bool {
    let state = |card: &Card| {
        let is_open = matches!(spot, Spot::Port { port, .. } if card.port(*port).is_some());
        let runs =
            spot.party().and_then(|party| card.unit(party)).is_some_and(|unit| unit.look.serves());
        (card.powered, card.frozen, card.plugged, card.part, is_open, runs)
    };
    state(then) == state(now) && then.closed == now.closed
}

/// The containers of a service that take requests, each with its networks.
fn serving<'p>(picture: &'p Picture, family: &str) -> Vec<(Option<ContainerId>, &'p [String])> {
    let own = picture.placed().filter(|(_, unit)| unit.family == family && unit.look.serves());
    own.map(|(_, unit)| (unit.container, &unit.networks[..])).collect()
}

/// The services that publish a spot's port or bear its name, even those without a task.
fn services_at<'p>(picture: &'p Picture, spot: &Spot) -> Vec<&'p str> {
    let is_there = |service: &&ServiceRow| match spot {
        Spot::Port { port, .. } => service.ports.iter().any(|(published, ..)| published == port),
        Spot::Name { name, .. } => {
            let stack = service.name.strip_suffix(name.trim_start_matches("tasks."));
            stack.is_some_and(|stack| stack.is_empty() || stack.ends_with('_'))
        }
        Spot::Client | Spot::Internet | Spot::Balancer { .. } | Spot::Container { .. } => false,
    };
    picture.services.iter().filter(is_there).map(|service| service.name.as_str()).collect()
}

impl Shown {
    fn new(story: &Rc<Story>, met: Rc<Picture>, sender: Sender) -> Self {
        Self {
            story: story.clone(),
            met,
            step: None,
            is_chosen: matches!(sender, Sender::Customer | Sender::Link),
            sight: None,
            sender,
            is_past: false,
            lines_since: 0,
        }
    }

    /// The caption of its step or of its whole way, for a screen reader.
    pub(super) fn spoken(&self) -> String {
        match self.step.and_then(|step| self.story.steps.get(step)) {
            Some(step) => format!("{} {}", step.caption, step.packet),
            None => format!("{} {}", self.story.summary, self.story.totals),
        }
    }

    /// The services that the request has called, or has tried to call.
    fn called(&self) -> Vec<&str> {
        let mut called =
            Vec::from_iter(self.story.missed.as_ref().and_then(|own| own.service.as_deref()));
        for step in &self.story.steps {
            called.extend(match &step.to {
                Spot::Container { party, .. } => party.service.as_deref(),
                Spot::Name { name, .. } => Some(name.as_str()),
                Spot::Port { machine, port } => {
                    self.met.card(*machine).and_then(|card| Some(card.port(*port)?.family.as_str()))
                }
                Spot::Client | Spot::Internet | Spot::Balancer { .. } => None,
            });
        }
        called
    }

    /// When it was sent. A customer of a try that was undone has no time.
    pub(super) fn sent_at(&self) -> Option<Timestamp> {
        Some(self.sight?.at)
    }

    /// Whether it may be shown only as past: its result or its way is no longer the present one.
    pub(crate) fn is_stale(&self, now: &Picture) -> bool {
        self.is_past || self.has_other_stations(now)
    }

    /// Whether one of the request's stations has changed since, or the tasks that could have had
    /// their turn. Its client does not count, because that of `docker run --rm` ends at once. A
    /// customer's request is always one of the past.
    fn has_other_stations(&self, now: &Picture) -> bool {
        let has_changed = |family| serving(&self.met, family) != serving(now, family);
        if self.sender == Sender::Customer || self.called().into_iter().any(has_changed) {
            return true;
        }
        let mut spots = self.story.steps.iter().map(|step| &step.to);
        if spots.any(|spot| services_at(&self.met, spot) != services_at(now, spot)) {
            return true;
        }
        self.story.steps.iter().filter(|step| step.from.is_some()).any(|step| {
            let Some(machine) = step.to.machine() else { return false };
            let cards = self.met.card(machine).zip(now.card(machine));
            cards.is_none_or(|(then, now)| !is_alike(&step.to, then, now))
        })
    }

    /// Whether a line began after the request. Its own line may end when it is stale already.
    fn precedes(&self, line: &FinishedLine) -> bool {
        self.sight.is_none_or(|sight| sight.at < line.started)
    }

    /// Whether the map shows the cluster of the request's time, in place of the present one.
    pub(crate) fn looks_back(&self, now: &Picture) -> bool {
        self.is_chosen && self.is_stale(now)
    }
}

/// The picture and the request that the map draws.
pub(super) fn drawn<'a>(
    now: &Rc<Picture>,
    shown: Option<&'a Shown>,
) -> (Rc<Picture>, Option<&'a Story>) {
    let Some(shown) = shown.filter(|shown| shown.is_chosen || !shown.is_stale(now)) else {
        return (now.clone(), None);
    };
    let picture = if shown.looks_back(now) { &shown.met } else { now };
    (with_stations(picture, &shown.story), Some(&shown.story))
}

impl State {
    pub(super) fn send(&mut self, shared: &mut Shared, request: WorkbenchInput) -> Vec<Effect> {
        self.choice = None;
        if shared.tab == Tab::Terminal {
            shared.tab = Tab::Map;
        }
        vec![Effect::Ask(Intent::Mode(Mode::Map)), Effect::Workbench(ToWorker::Input(request))]
    }

    pub(super) fn show(
        &mut self,
        shared: &mut Shared,
        id: RequestId,
        step: Option<usize>,
    ) -> Vec<Effect> {
        let found = self.request.iter().chain(&self.requests).find(|own| own.story.id == id);
        let chosen = found.map(|own| Shown { step, is_chosen: true, ..own.clone() });
        if let Some(chosen) = &chosen {
            shared.announce(chosen.spoken());
        }
        set(&mut self.request, chosen)
    }

    /// What a link must say to open at the request and the step that are shown.
    pub(crate) fn sight(&self) -> Option<Sight> {
        let shown = self.request.as_ref()?;
        Some(Sight { step: shown.step, ..shown.sight? })
    }

    /// Asks for a link's request, once its work has been played.
    pub(crate) fn ask_for_awaited(&mut self, shared: &mut Shared) -> Option<Effect> {
        let Frame { preview, playing, terminals, .. } = &shared.frame;
        let sight =
            self.awaited.take_if(|_| !preview && playing.is_none() && !terminals.is_empty())?;
        shared.tab = Tab::Map;
        Some(Effect::Workbench(ToWorker::Recall(sight)))
    }

    pub(super) fn take_callers(&mut self, frame: &Frame) {
        let latest = frame.traffic.as_ref().and_then(|traffic| {
            Some(Caller { at: traffic.latest.visits.last()?.at, story: traffic.way.clone()? })
        });
        let at = latest.as_ref().map(|caller| caller.at);
        if at == self.customers.last().map(|caller| caller.at) {
            return;
        }
        // An undo leads to an earlier instant, which the later customers have not met.
        let is_recent = |caller: &&Caller| {
            at.is_some_and(|at| caller.at < at && at.since_us(caller.at) < RECENT_US)
        };
        let earlier = self.customers.iter().filter(is_recent).cloned();
        self.customers = Rc::new(earlier.chain(latest).collect());
    }

    pub(crate) fn close_request(&mut self) -> Vec<Effect> {
        set(&mut self.request, None)
    }

    /// A request that is out of date closes with the next command. Under traffic it would be in the
    /// way of the change, so either of the two closes it. An election needs the caption's place.
    pub(super) fn close_old_request(
        &mut self,
        Shared { picture, frame, .. }: &Shared,
        before: &Frame,
    ) {
        let Some(shown) = &mut self.request else { return };
        let (has_ended, is_stale) = (frame.ended.is_some(), shown.has_other_stations(picture));
        shown.lines_since += u32::from(has_ended);
        let is_in_the_way =
            picture.has_traffic && !shown.is_chosen && (is_stale || shown.lines_since > 1);
        let [was_decided, is_decided] =
            [before, frame].map(|own| Some(own.election.as_ref()?.is_decided));
        let has_news = is_decided.is_some() && is_decided != was_decided && !shown.is_chosen;
        let is_over =
            is_stale && frame.ended.as_ref().is_some_and(|ended| shown.precedes(&ended.line));
        if is_in_the_way || has_news || is_over {
            self.request = None;
        }
    }

    /// Shows the customer that a frame brings.
    pub(crate) fn take_customer(&mut self, shared: &Shared, hues: &Hues) {
        let Some(Customer { story, view, survey, sight }) = &shared.frame.customer else { return };
        self.choice = None;
        let met = Picture::of(view, survey, hues, shared.frame.shows());
        let is_linked = sight.is_some_and(|sight| sight.request.is_some());
        let sender = if is_linked { Sender::Link } else { Sender::Customer };
        let step = sight.and_then(|sight| sight.step).filter(|step| *step < story.steps.len());
        self.request =
            Some(Shown { step, sight: *sight, ..Shown::new(story, Rc::new(met), sender) });
    }

    /// Follows the requests of a frame. A new one takes the map, unless the learner is stepping
    /// through an earlier one of the same loop.
    pub(super) fn take_requests(&mut self, shared: &Shared) {
        let before = std::mem::take(&mut self.requests);
        let known = |id: RequestId| before.iter().find(|own| own.story.id == id);
        for story in shared.frame.requests.iter() {
            let met = known(story.id).map_or(&shared.picture, |known| &known.met).clone();
            let now = Sight { at: shared.frame.now, request: Some(story.id), step: None };
            let sight = known(story.id).map_or(Some(now), |known| known.sight);
            let is_past = Some(story.id) <= shared.frame.last_past_request;
            self.requests.push(Shown { sight, is_past, ..Shown::new(story, met, Sender::Learner) });
        }
        let Some(newest) = self.requests.first() else {
            self.request.take_if(|shown| shown.sender == Sender::Learner);
            return;
        };
        let is_studied =
            |shown: &Shown| shown.is_chosen && shown.story.occasion == newest.story.occasion;
        if known(newest.story.id).is_none() && !self.request.as_ref().is_some_and(is_studied) {
            let is_new_occasion =
                before.first().is_none_or(|last| last.story.occasion != newest.story.occasion);
            self.choice.take_if(|_| is_new_occasion);
            self.request = Some(newest.clone());
        } else if let Some(shown) = &mut self.request
            && let Some(now) = self.requests.iter().find(|own| own.story.id == shown.story.id)
        {
            (shown.story, shown.is_past) = (now.story.clone(), now.is_past);
            shown.step.take_if(|step| *step >= now.story.steps.len());
        }
    }
}

/// A picture that has each container of a request. One that no longer exists is drawn as ended.
pub(super) fn with_stations(picture: &Rc<Picture>, story: &Story) -> Rc<Picture> {
    let mut picture = picture.clone();
    for party in story.steps.iter().filter_map(|step| step.to.party()) {
        if picture.card(party.machine).is_some_and(|card| card.unit(party).is_none()) {
            Rc::make_mut(&mut picture).add_gone(party);
        }
    }
    picture
}
