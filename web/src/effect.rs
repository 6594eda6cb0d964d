//! The one place that owns the desk and what is kept of it.
//!
//! Everything goes through [`Runs::run`]: an order in, actions out. What the learner did is
//! written to the journal before the desk hears of it; a reload plays the journal again.
//!
//! All of it belongs to the program's second part ([`crate::platform::rest`]): [`later_runner`]
//! is the only way in, and [`gate`] stands before it.

mod course;
mod free_labs;
mod front;
pub(crate) mod gate;
mod handed;
mod labs;
mod pace;
mod past;
mod play;
mod publish;
mod share_work;
mod show;
mod teaching;
mod works;
mod writing;

use crate::action::{Action, Form, Model, Order, Reopen};
use crate::files::Files;
use crate::lessons;
use crate::platform::shelf::Pieces;
use crate::platform::starting::Starting;
use crate::platform::storage::Journal;
use crate::platform::{dom, frame};
use crate::state::{Ended, Frame, Mark, MarkKind, Meaning, Menu, Picked, Save};
use api::Timestamp;
use gloo::events::EventListener;
use lesson::work::{Act, Deed, Head};
use lesson::{Forecast, Player, Work};
use past::Past;
use play::Play;
use share::Rc;
use shell::{Desk, DeskEvent, DeskInput};
use std::cell::Cell;
use yew::{AttrValue, Callback};

/// Real milliseconds that one picture may spend on simulating; time then falls behind.
const BUDGET_MS: f64 = 10.0;
/// Simulated time that may pass at once after a command, so that its text comes in one picture.
const AT_ONCE_US: u64 = 100_000;
/// Real milliseconds of a picture that may go into playing a kept lab again.
const PLAY_MS: f64 = 40.0;
/// Real milliseconds in which a message of raft goes from one manager to another when followed.
const FLIGHT_MS: u64 = 1200;
/// The next event is looked for among so many.
const LOOK_AHEAD: u32 = 5000;

/// Carries orders out.
pub(crate) trait Runs {
    /// Carries an order out; what follows comes back.
    fn run(&mut self, order: Order) -> Vec<Action>;
}

/// Everything behind the page, with no lab open.
///
/// The program is cut here (`cargo xtask dist`): what is reached through this function alone
/// comes in the second part, so it must stay one function, and its answer must hide what it is.
#[inline(never)]
pub(crate) fn later_runner(dispatch: Callback<Action>) -> Box<dyn Runs> {
    // The compiler would see through the box and call the runner by name.
    std::hint::black_box(Box::new(Runner::new(dispatch)))
}

/// Everything behind the page.
struct Runner {
    /// The lesson's file; empty in a free lab.
    file: String,
    /// Where it is kept: the file, and more for a work that came from elsewhere.
    slot: String,
    head: Head,
    /// The open lesson's text.
    text: Option<AttrValue>,
    desk: Desk,
    player: Option<Player>,
    journal: Journal,
    acts: Vec<Act>,
    marks: Vec<Mark>,
    meanings: Rc<Vec<Meaning>>,
    passed_at: Vec<Timestamp>,
    past: Past,
    /// The furthest step that the learner has turned to.
    page: usize,
    /// The number of a message that was said before its step was shown.
    unmeant: Option<u64>,
    forecast: Option<Forecast>,
    /// Time hurries to this instant.
    skip: Option<Timestamp>,
    pace: pace::Pace,
    /// The command that was just taken back; empty for an answer or a fault.
    undone: Option<String>,
    /// A lab that is being played again; what is asked for meanwhile waits.
    play: Option<Play>,
    waiting: Vec<Order>,
    /// The order that waits for the acts of a lab, and those acts.
    opening: Option<Order>,
    pieces: Option<Pieces>,
    /// Marks the lab that is being read or played again.
    starting: Option<Starting>,
    /// How that lab is to be opened.
    reopen: Reopen,
    /// A work that was read and is not open yet, for its slot.
    brought: Option<(String, Work)>,
    /// How the work was kept when the page was told last.
    told: Save,
    why_of: Option<Picked>,
    /// Counts proofs of a lesson being written: only the last one goes on.
    proofs: Rc<Cell<u32>>,
    folder: handed::Folder,
    /// A solution is being shown.
    show: Option<show::Show>,
    /// Messages of raft are being followed.
    following: bool,
    shown: Frame,
    lesson_changed: bool,
    ways_changed: bool,
    ended: Option<Ended>,
    out: Vec<Action>,
    replaying: bool,
    /// Commands from the page that holds this one.
    _around: Option<EventListener>,
    course: Option<course::Course>,
    dispatch: Callback<Action>,
}

impl Runs for Runner {
    fn run(&mut self, order: Order) -> Vec<Action> {
        if let Order::Pieces(slot, pieces) = order {
            if pieces.failed {
                self.ask_again(slot);
            } else {
                self.take_pieces(&slot, pieces);
            }
        } else if let Order::Files(files @ (Files::Handed(..) | Files::Count { .. })) = order {
            // These need no lab, so they wait for none.
            self.take_files(files);
        } else if let Order::Reopen(slot, how) = order {
            self.reopen(&slot, how);
        } else if self.play.is_none() && self.opening.is_none() {
            self.carry_out(order);
        } else if order.is_time() {
            self.play_on(PLAY_MS);
        } else if matches!(order, Order::StopHere) {
            self.stop_here();
        } else if opens_another(&order) {
            // What was being played stays as it is kept.
            self.stop_playing();
            self.opening = None;
            self.carry_out(order);
        } else {
            self.waiting.push(order);
        }
        if self.play.is_none() && self.opening.is_none() {
            (self.starting, self.reopen) = (None, Reopen::Whole);
        }
        if self.journal.state() != self.told {
            self.told = self.journal.state();
            self.out.push(Action::Saved(self.told));
        }
        let mut actions = std::mem::take(&mut self.out);
        // A reply is drawn on the picture of its own instant, so that picture comes first.
        let replies = actions.iter().position(|action| matches!(action, Action::Replies(_)));
        let behind = actions.split_off(replies.unwrap_or(actions.len()));
        actions.extend(self.publish().into_iter().chain(behind));
        actions
    }
}

/// Whether another lab is wanted.
const fn opens_another(order: &Order) -> bool {
    matches!(
        order,
        Order::Model(_)
            | Order::OpenLesson(_)
            | Order::ReadLesson { .. }
            | Order::OpenWork(_)
            | Order::Restart
    )
}

impl Runner {
    fn carry_out(&mut self, order: Order) {
        if self.show.is_some() && show::takes_over(&order) {
            self.show = None;
            self.lesson_changed = true;
        }
        match order {
            Order::Advance(us) => {
                self.pace.lingers = false;
                self.tick(us);
            }
            Order::Auto(ms) => {
                if let Some(us) = self.auto(ms) {
                    self.tick(us);
                }
            }
            Order::Skip(to) => self.skip = Some(to),
            Order::TurnPage => self.turn_page(),
            Order::Follow(ms) => self.follow(u64::from(ms)),
            Order::NextEvent => self.next_event(),
            Order::Input(input) => self.act(Deed::Input(input)),
            Order::Repeat(times, input) => {
                for _ in 0..times {
                    self.act(Deed::Input(input.clone()));
                }
            }
            Order::Model(model) => self.free(model),
            Order::OpenLesson(file) => self.open(&file),
            Order::ReadLesson { name, text } => self.read(&name, text),
            Order::Restart => self.restart(),
            Order::DeleteLab(slot) => self.delete(&slot),
            Order::StepStart => self.back_to_step(),
            Order::Answer { id, value } => self.act(Deed::Answer { id, value }),
            Order::Hint => self.act(Deed::Hint),
            Order::ShowMe => self.show_me(),
            Order::Undo(commands) => self.take_back(commands),
            Order::Redo => self.redo(),
            Order::Travel(to) => self.travel(to),
            Order::Choose(way) => self.choose(way),
            Order::Why(picked) => (self.why_of, self.shown.why) = (picked, Rc::default()),
            Order::OpenWork(text) => self.open_work(&text),
            Order::Share(form) => self.share(form),
            Order::Quote(message, open) => self.quote(&message, open),
            Order::Outside => self.outside(),
            Order::Files(files) => self.take_files(files),
            Order::Draft(origin) => self.draft(origin),
            Order::Look(file, text) => self.look(&file, text),
            Order::Prove(file, text) => self.prove(&file, text),
            Order::FetchLesson(address) => lessons::bring_from(&address, &self.dispatch),
            Order::KeepHere => self.keep_here(),
            Order::NewEdition => self.new_edition(),
            Order::StopHere => self.stop_here(),
            Order::TakeBack => {
                let acts = self.all_acts().to_vec();
                self.journal.take_back(&self.head, &acts);
            }
            // Taken before, whatever is being played.
            Order::Pieces(..) | Order::Reopen(..) => {}
        }
    }

    fn new(dispatch: Callback<Action>) -> Self {
        Self {
            file: String::new(),
            slot: String::new(),
            head: Head::default(),
            text: None,
            desk: Desk::new(lab::LabConfig::default()),
            player: None,
            journal: Journal::default(),
            acts: Vec::new(),
            marks: Vec::new(),
            meanings: Rc::default(),
            passed_at: Vec::new(),
            past: Past::default(),
            page: 0,
            unmeant: None,
            forecast: None,
            skip: None,
            pace: pace::Pace::default(),
            undone: None,
            play: None,
            waiting: Vec::new(),
            opening: None,
            pieces: None,
            starting: None,
            reopen: Reopen::Whole,
            brought: None,
            told: Save::default(),
            why_of: None,
            proofs: Rc::default(),
            folder: handed::Folder::default(),
            show: None,
            following: false,
            shown: Frame::default(),
            lesson_changed: true,
            ways_changed: true,
            ended: None,
            out: Vec::new(),
            replaying: false,
            course: None,
            _around: frame::listen(&dispatch),
            dispatch,
        }
    }

    // Time.

    /// The time of one picture goes by.
    fn tick(&mut self, us: u64) {
        let now = self.desk.now();
        self.following = false;
        self.skip.take_if(|to| *to <= now);
        self.go_on(self.skip.map_or(us, |to| to.since_us(now)));
        self.show_on();
        self.course_on();
        self.look_ahead();
    }

    /// Lets simulated time pass, looking after every event.
    fn advance(&mut self, us: u64) {
        let until = Timestamp(self.desk.now().0 + us);
        let start = dom::milliseconds();
        let mut events = 0_u32;
        while self.desk.step(until) {
            self.observe();
            events += 1;
            let late = events.is_multiple_of(4) && dom::milliseconds() - start > BUDGET_MS;
            if !self.replaying && (self.pace.stops(&self.desk) || late) {
                break;
            }
        }
        self.observe();
        if self.past.present.is_some() {
            return;
        }
        self.worked(dom::milliseconds() - start);
        if !self.replaying {
            self.keep_clock();
        }
    }

    /// Lets all happen that is due at the present instant. A replay does that before each act and
    /// at its end, and must come to the same lab.
    fn finish_instant(&mut self) {
        while self.desk.step(self.desk.now()) {
            self.observe();
        }
    }

    /// Lets time pass, in the present or in the past that is shown.
    fn go_on(&mut self, us: u64) {
        if self.past.present.is_some() {
            self.relive(us);
        } else {
            self.advance(us);
        }
    }

    /// Lets time pass until a message of raft is sent, then slowly enough to see it fly.
    fn follow(&mut self, ms: u64) {
        self.following = true;
        self.pace.lingers = false;
        let now = self.desk.now();
        if let Some(next) = self.desk.lab().flights().first() {
            let whole = next.due.since_us(next.sent);
            let us = (whole * ms / FLIGHT_MS).clamp(1, next.due.since_us(now).max(1));
            self.go_on(us);
            return;
        }
        let until = now.0 + ms * 1000;
        while self.desk.now().0 < until && self.desk.lab().flights().is_empty() {
            let next = self.desk.next_event().map_or(until, |at| at.0.min(until));
            self.go_on(next.saturating_sub(self.desk.now().0));
        }
    }

    /// Goes to the next event that changes something one can see.
    fn next_event(&mut self) {
        let revision = self.desk.view().revision;
        for _ in 0..LOOK_AHEAD {
            let Some(next) = self.desk.next_event() else { return };
            self.desk.step(next);
            self.observe();
            if self.desk.view().revision != revision || self.ended.is_some() {
                return;
            }
        }
    }

    /// Takes what the desk has to tell, and lets the lesson look.
    fn observe(&mut self) {
        let finished = self.desk.take_finished();
        if let Some(player) = &mut self.player {
            if player.observe(&self.desk, &finished) {
                self.lesson_changed = true;
            }
            if player.current() != self.passed_at.len() {
                self.passed_at.resize(player.current(), self.desk.now());
                self.step_begins();
                self.forget_forecast();
            }
        }
        for line in self.desk.take_lines() {
            let kind = if line.exit == 0 { MarkKind::Command } else { MarkKind::Failed };
            let meaning = self.explain(&line, &finished);
            self.marks.push(Mark { at: line.started, kind, label: line.line.clone() });
            self.ended = Some(Ended { line, meaning });
        }
        let replies: Vec<_> = self.desk.take_replies().into_iter().map(|(_, r)| r).collect();
        let events = self.desk.take_events();
        if self.replaying {
            return;
        }
        if !replies.is_empty() {
            self.out.push(Action::Replies(replies));
        }
        for event in events {
            self.event(event);
        }
    }

    /// A lab word was typed.
    fn event(&mut self, event: DeskEvent) {
        let DeskEvent::Word { word, .. } = event;
        if matches!(word.as_str(), "dica" | "solucao" | "passo") {
            // These words are about the step that is still open.
            self.turn_page();
        }
        match word.as_str() {
            "ajuda" => self.out.push(Action::Menu(Some(Menu::Help))),
            "dica" => self.out.push(Action::Hint),
            "passo" => self.out.push(Action::Step),
            // The word itself was a command: it goes too.
            "desfazer" => self.out.push(Action::Undo(2)),
            "refazer" => self.out.push(Action::Redo),
            "reiniciar" => self.out.push(Action::Restart),
            "solucao" => {
                let step = self.player.as_ref().and_then(Player::step);
                if let Some(step) = step {
                    self.out.push(Action::Solution(step.check.id.clone()));
                }
            }
            "compartilhar" => self.out.push(Action::Share(Form::Link)),
            _ => {}
        }
    }

    // What the learner does.

    /// Keeps an act, then does it.
    fn act(&mut self, deed: Deed) {
        // A window that changes its size is nobody's new branch.
        match deed {
            Deed::Input(size @ DeskInput::Resize { .. }) if self.past.present.is_some() => {
                self.later_size(size);
                return;
            }
            Deed::Input(DeskInput::Resize { .. }) => {}
            Deed::Input(_) | Deed::Answer { .. } | Deed::Hint => {
                self.branch();
                self.page = self.page.min(self.current());
            }
        }
        let stops =
            matches!(deed, Deed::Input(DeskInput::Interrupt { .. } | DeskInput::Request { .. }));
        if deed.runs() || stops {
            self.undone = None;
            self.pace.restart(&self.desk);
            self.forget_forecast();
        }
        if self.journal.state() == Save::Full && deed.runs() {
            // There may be room again.
            self.journal.rewrite(&self.acts);
        }
        self.finish_instant();
        let act = Act::new(&self.desk, deed);
        self.journal.append(act.clone());
        self.perform(act);
        self.describe();
    }

    fn perform(&mut self, act: Act) {
        if act.deed.runs() {
            self.remember();
        }
        self.acts.push(act.clone());
        match act.deed {
            Deed::Input(input) => {
                self.mark(&input);
                self.desk.input(input);
                self.observe();
                if self.desk.any_busy() && !self.replaying && !self.pace.stands() {
                    self.advance(AT_ONCE_US);
                }
            }
            Deed::Answer { id, value } => {
                if let Some(player) = &mut self.player {
                    player.answer(&id, &value, &self.desk);
                    self.lesson_changed = true;
                }
                self.observe();
            }
            Deed::Hint => {
                if let Some(player) = &mut self.player {
                    player.open_hint();
                    self.lesson_changed = true;
                }
            }
        }
    }

    fn mark(&mut self, input: &DeskInput) {
        let at = self.desk.now();
        match input {
            DeskInput::Fault(fault) => {
                let label = format!("{fault:?}");
                self.marks.push(Mark { at, kind: MarkKind::Fault, label });
            }
            DeskInput::Request { host, port, .. } => {
                let label = format!("{host}:{port}");
                if self.marks.last().is_none_or(|m| m.label != label) {
                    self.marks.push(Mark { at, kind: MarkKind::Request, label });
                }
            }
            DeskInput::Key { .. }
            | DeskInput::Text { .. }
            | DeskInput::Line { .. }
            | DeskInput::Insert { .. }
            | DeskInput::Interrupt { .. }
            | DeskInput::Eof { .. }
            | DeskInput::Resize { .. }
            | DeskInput::Tidy
            | DeskInput::AddMachine { .. }
            | DeskInput::PutFile { .. } => {}
        }
    }
}
