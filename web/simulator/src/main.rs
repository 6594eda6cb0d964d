//! The simulator's program: it owns the desk, and runs in a worker beside the page.
//!
//! An [`Order`] comes in, and [`News`] go out. It has no storage and no document. What the learner
//! does is told to the page, which keeps it, before the desk hears of it.

mod bench;
mod building;
mod course;
mod election;
mod handed;
mod host;
mod offers;
mod openings;
mod owned;
mod pace;
mod pages;
mod past;
mod play;
mod publish;
mod recording;
mod refusals;
mod rehearsing;
mod requests;
mod reword;
mod share_work;
mod show;
mod teaching;
mod traffic;
mod writing;

use api::Timestamp;
use lesson::coaching::file_error::FileError;
use lesson::work::{Act, Deed, Head, Record};
use lesson::{Forecast, Player};
use past::Past;
use play::Play;
use rehearsal::strip::EventKind;
use share::Rc;
use shell::{Desk, DeskEvent, DeskInput, MachineFile};
use std::cell::{Cell, RefCell};
use wasm_bindgen::prelude::wasm_bindgen;
use wire::{Answer, Ended, Frame, Keep, Mark, MarkKind, Meaning, News, Order, Path, Picked, Word};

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

thread_local! {
    static RUNNER: RefCell<Runner> = RefCell::new(Runner::new());
}

fn main() {
    std::panic::set_hook(Box::new(|info| host::failed(&info.to_string())));
    locale::fetch_with(|path| Some(host::file(path)?.leak()));
}

/// Carries out an order of the page, and answers it. `web/worker.js` calls it.
#[wasm_bindgen]
pub fn hear(order: &[u8]) {
    let news = RUNNER.with_borrow_mut(|runner| runner.run(Order::from_bytes(order)));
    host::send(&Answer { done: true, news });
}

/// Plays one of the course's openings for `cargo xtask dist`, if there is one of this number. Says
/// how soon what it runs is needed.
#[wasm_bindgen]
pub fn play_opening(number: usize) -> Option<u8> {
    openings::play(number).map(|need| need as u8)
}

/// Writes the lessons' pages for `cargo xtask dist`.
#[wasm_bindgen]
pub fn write_pages(shell: &str, address: &str) {
    pages::write_all(shell, address);
}

/// Everything behind the page.
struct Runner {
    /// The lesson's file; empty in a free lab.
    file: String,
    /// The work came from somebody else.
    foreign: bool,
    head: Head,
    /// The lesson's text in the reader's words, if the work was begun in another language.
    reworded: Option<String>,
    /// The reader changed language while the work was being played again.
    owes_words: bool,
    desk: Desk,
    player: Option<Player>,
    acts: Vec<Act>,
    /// The files that nano or vi has saved, until the work has noted their texts.
    saved: Vec<MachineFile>,
    /// What undo does not take back.
    record: Record,
    marks: Vec<Mark>,
    meanings: Rc<Vec<Meaning>>,
    /// The number of the coach's message that a note in the terminal stands for.
    noted: Option<u64>,
    /// The number of the coach's last message when a line last ended or a question was answered.
    heard: Option<u64>,
    /// The question that a message is about, and the message's number.
    asked: Option<(String, u64)>,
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
    /// A lab that is being played again. The page holds back what is meant for it.
    play: Option<Play>,
    /// How far the lab was when the page was told last.
    told: Option<Keep>,
    why_of: Option<Picked>,
    /// The path that the editor shows.
    open: Option<Path>,
    error: Option<Rc<FileError>>,
    /// Counts proofs of a lesson being written: only the last one goes on.
    proofs: Rc<Cell<u32>>,
    /// The lesson that is being recorded. It outlives the lab in which its teacher tries it.
    recording: Option<author::recorder::Recording>,
    folder: handed::Folder,
    fetch: Option<offers::Fetch>,
    /// The last rehearsal of a stack file. It outlives the labs that show its trials.
    rehearsal: Option<(locale::Tongue, rehearsal::Rehearsal)>,
    /// A solution is being shown.
    show: Option<show::Show>,
    /// Messages of raft are being followed.
    following: bool,
    traffic: traffic::Traffic,
    traffic_changed: bool,
    /// The customer whom the next frame shows.
    customer: Option<wire::Customer>,
    chronicle: election::Chronicle,
    /// An election is being seen again, up to this instant.
    review_until: Option<Timestamp>,
    shown: Frame,
    sources: requests::Sources,
    lesson_changed: bool,
    ways_changed: bool,
    ended: Option<Ended>,
    out: Vec<News>,
    replaying: bool,
    course: Option<course::Course>,
}

impl Runner {
    fn run(&mut self, order: Order) -> Vec<News> {
        if self.play.is_some() && order.is_time() {
            self.play_on(PLAY_MS);
            if self.owes_words && self.play.is_none() {
                self.speak(locale::Tongue::reader());
            }
        } else {
            self.carry_out(order);
            self.note_saved_texts();
        }
        let mut news = std::mem::take(&mut self.out);
        news.extend(self.publish());
        news
    }

    fn carry_out(&mut self, order: Order) {
        if self.show.is_some() && show::takes_over(&order) {
            self.show = None;
            self.lesson_changed = true;
        }
        // Who does something during a review means the present.
        if !order.is_time()
            && !matches!(order, Order::Input(DeskInput::Resize { .. }) | Order::Why(_))
        {
            self.end_review();
        }
        match order {
            Order::Auto(ms) if self.review_until.is_some() => self.review_on(ms),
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
            Order::Input(input) => {
                self.act(Deed::Input(input));
                self.check_saved();
            }
            Order::Repeat(times, input) => {
                for _ in 0..times {
                    self.act(Deed::Input(input.clone()));
                }
            }
            Order::Traffic(switch) => self.act(Deed::Traffic(switch)),
            Order::Customer(of, at) => self.customer = self.recall_customer(of, at),
            Order::Review => self.begin_review(),
            Order::Start { work, foreign } => {
                self.fetch = None;
                self.start(&work, foreign);
            }
            Order::Language(language) => self.speak(language),
            Order::StepStart => self.back_to_step(),
            Order::Answer { id, value } => self.act(Deed::Answer { id, value }),
            Order::Hint => self.act(Deed::Hint),
            Order::Solution => self.change_record(|record, player, _| record.note_solution(player)),
            Order::SkipStep => self.act(Deed::Skip),
            Order::ShowMe => self.show_me(),
            Order::Undo(commands) => self.take_back(commands),
            Order::Redo => self.redo(),
            Order::Travel(to) => self.travel(to),
            Order::Choose(way) => self.choose(way),
            Order::Why(picked) => (self.why_of, self.shown.why) = (picked, Rc::default()),
            Order::Open(path) => self.open = path,
            Order::Pack(folder) => host::tell(self.packed(&folder)),
            Order::Certify(files) => self.certify(files),
            Order::Export(export) => self.export(&export),
            Order::Build(own, way) => building::build(&own, way),
            Order::Share(form) => self.share(form),
            Order::Quote(message, open) => self.quote(&message, open),
            Order::Outside => self.outside(),
            Order::Put(machine, files) => self.put_files(&machine, files),
            Order::Accept { terminal, block, what } => self.accept(terminal, block, what),
            Order::Fetched(addresses, replies) => self.fetched(&addresses, replies),
            Order::Count { files, new_class } => self.count(files, new_class),
            Order::Draft(origin) => self.draft(origin),
            Order::Look(file, text) => self.look(&file, text),
            Order::Prove(file, text) => self.prove(&file, text),
            Order::Check(file, text) => self.check(file, text),
            Order::Import(file, text) => self.import(file, &text),
            Order::AddStep(recipe, text) => self.add_step(recipe, &text),
            Order::Record(asked) => self.record_lesson(asked),
            Order::Rehearse(asked) => self.rehearse(asked),
            Order::StopHere => self.stop_here(),
        }
    }

    fn new() -> Self {
        Self {
            file: String::new(),
            foreign: false,
            head: Head::default(),
            reworded: None,
            owes_words: false,
            desk: Desk::new(lab::LabConfig::default()),
            player: None,
            acts: Vec::new(),
            saved: Vec::new(),
            record: Record::default(),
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
            told: None,
            noted: None,
            heard: None,
            asked: None,
            open: None,
            error: None,
            why_of: None,
            proofs: Rc::default(),
            recording: None,
            folder: handed::Folder::default(),
            fetch: None,
            rehearsal: None,
            show: None,
            following: false,
            traffic: traffic::Traffic::default(),
            traffic_changed: false,
            customer: None,
            chronicle: election::Chronicle::default(),
            review_until: None,
            shown: Frame::default(),
            sources: requests::Sources::default(),
            lesson_changed: true,
            ways_changed: true,
            ended: None,
            out: Vec::new(),
            replaying: false,
            course: None,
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
        let start = host::milliseconds();
        let mut events = 0_u32;
        while self.step(until) {
            self.observe();
            events += 1;
            let late = events.is_multiple_of(4) && host::milliseconds() - start > BUDGET_MS;
            if !self.replaying && (self.pace.stops(&self.desk) || late) {
                break;
            }
        }
        self.observe();
        if self.past.present.is_some() {
            return;
        }
        self.worked(host::milliseconds() - start);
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
            self.step(next);
            self.observe();
            if self.desk.view().revision != revision || self.ended.is_some() {
                return;
            }
        }
    }

    /// Takes what the desk has to tell, and lets the lesson look.
    fn observe(&mut self) {
        let finished = self.desk.take_finished();
        self.mark_given_up_updates();
        self.follow_traffic_blocks();
        self.mark_commands(&finished);
        self.watch_managers();
        if let Some(player) = &mut self.player {
            if player.observe(&self.desk, &finished) {
                self.lesson_changed = true;
            }
            let ended = self.passed_at.len()..player.current();
            if ended.start != ended.end {
                self.passed_at.resize(ended.end, self.desk.now());
                if !self.replaying && self.past.present.is_none() {
                    self.change_record(|it, player, _| {
                        it.note_ended(ended, player, wire::browser::now())
                    });
                }
                self.step_begins();
                self.forget_forecast();
            }
        }
        self.note_file_errors(&finished);
        for line in self.desk.take_lines() {
            let kind = if line.exit == 0 { MarkKind::Command } else { MarkKind::Failed };
            let meaning = self.explain(&line, &finished);
            self.marks.push(Mark { at: line.started, kind, label: line.line.clone() });
            self.ended = Some(Ended { line, meaning });
        }
        self.desk.take_replies();
        let events = self.desk.take_events();
        let saved = self.desk.take_saved();
        if self.replaying {
            return self.pass_over_requests();
        }
        if self.past.present.is_none() {
            self.saved.extend(saved);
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
        let step = self.player.as_ref().and_then(Player::step);
        let word = match (word.as_str(), step) {
            ("ajuda", _) => Word::Help,
            ("dica", _) => Word::Hint,
            ("passo", _) => Word::Step,
            ("desfazer", _) => Word::Undo,
            ("refazer", _) => Word::Redo,
            ("reiniciar", _) => Word::Restart,
            ("solucao", Some(step)) => Word::Solution(step.check.id.clone()),
            ("compartilhar", _) => Word::Share,
            _ => return,
        };
        self.out.push(News::Word(word));
    }

    // What the learner does.

    /// Keeps an act, then does it.
    fn act(&mut self, deed: Deed) {
        // A window that changes its size is nobody's new branch.
        match deed {
            Deed::Input(size @ DeskInput::Resize { .. }) if self.past.present.is_some() => {
                self.put_off_size(size);
                return;
            }
            Deed::Input(DeskInput::Resize { .. }) => {}
            Deed::Input(_)
            | Deed::Answer { .. }
            | Deed::Hint
            | Deed::Skip
            | Deed::Own(_)
            | Deed::Traffic(_) => {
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
        self.finish_instant();
        let act = Act::new(&self.desk, deed.clone());
        host::tell(News::Keep(Keep::Act(act.clone())));
        self.perform(act);
        self.change_record(|record, player, desk| {
            record.note(&deed, player, desk);
            if deed.runs() {
                record.note_date(wire::browser::now());
            }
        });
        self.keep_clock();
    }

    /// Changes the record of a lesson's work, and has the page keep it.
    fn change_record(&mut self, change: impl FnOnce(&mut Record, &Player, &Desk)) {
        let Some(player) = &self.player else { return };
        let before = self.record.clone();
        change(&mut self.record, player, &self.desk);
        if self.record != before {
            host::tell(News::Keep(Keep::Record(self.record.clone())));
        }
    }

    /// Tells the page how far the lab is: once a simulated second, and after each command.
    fn keep_clock(&mut self) {
        let commands = [MarkKind::Command, MarkKind::Failed];
        let last = self.marks.iter().rfind(|mark| commands.contains(&mark.kind));
        let line = last.and_then(|mark| mark.label.lines().next()).unwrap_or_default();
        let reached = |now| Keep::Reached(now, self.passed(), line.to_owned());
        let (now, second) = (reached(self.desk.now().0), reached(self.desk.now().0 / 1_000_000));
        if self.told.replace(second.clone()) != Some(second) {
            host::tell(News::Keep(now));
        }
    }

    fn perform(&mut self, act: Act) {
        if act.deed.runs() {
            self.remember();
        }
        self.acts.push(act.clone());
        match act.deed {
            Deed::Input(input) => {
                self.desk.input(input.clone());
                self.mark(&input);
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
                self.asked = self.new_message().map(|message| (id, message.number));
                self.observe();
            }
            Deed::Skip => {
                if let Some(player) = &mut self.player {
                    player.skip(&self.desk);
                    self.lesson_changed = true;
                }
                self.observe();
            }
            Deed::Own(owned) => {
                owned.restore(&mut self.desk, self.player.as_mut());
                self.lesson_changed = true;
                self.observe();
            }
            Deed::Traffic(switch) => self.switch_traffic(switch),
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
                let label = lesson::fault_done(fault);
                self.mark_on_strip(at, EventKind::Fault, label.clone());
                self.marks.push(Mark { at, kind: MarkKind::Fault, label });
            }
            DeskInput::Request { host, port, .. } => {
                let label = format!("{host}:{port}");
                if self.marks.last().is_none_or(|m| m.label != label) {
                    self.marks.push(Mark { at, kind: MarkKind::Request, label });
                }
            }
            DeskInput::SaveFile { path, .. } => {
                self.marks.push(Mark { at, kind: MarkKind::Request, label: path.clone() });
            }
            DeskInput::Browse(_) => {
                let label = self.desk.page().address.clone();
                self.marks.push(Mark { at, kind: MarkKind::Request, label });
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
            | DeskInput::Supply(_)
            | DeskInput::PutFile { .. } => {}
        }
    }
}
