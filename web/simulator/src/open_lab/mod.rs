//! The lab that is open: its history, and all that the page shows and keeps of it.

mod bench;
mod course;
mod demo;
mod diagnoses;
mod election;
mod handed;
mod leads;
mod meanings;
pub(crate) mod narrator;
mod offers;
mod pace;
mod past;
mod publish;
mod refusals;
mod requests;
mod secrets;
mod share_work;
mod show;
mod source;
mod start;
mod subjects;
mod teaching;
mod time;
mod traffic;
mod tutorial;
mod volumes;
mod watcher;
mod way_back;

pub(crate) use secrets::labels;
pub(crate) use source::{Source, playable};

use crate::host;
use lesson::work::{Act, Deed, Record};
use lesson::{History, LabWord, Player, Playthrough};
use terminal::{Desk, DeskInput};
use watcher::{Annals, Fleeting, Watcher};
use wire::{Keep, MarkKind, News, Notice, Order};

/// Simulated time that may pass at once after a command, so that its text comes in one picture.
const AT_ONCE_US: u64 = 100_000;

pub(crate) struct OpenLab {
    pub(crate) source: Source,
    history: History<Watcher>,
    /// A kept work that is being played again. The page holds back what is meant for its lab.
    reopening: Option<start::Reopening>,
    past: past::Past,
    /// A solution that is being typed for the learner.
    show: Option<show::Showing>,
    /// The commands of a course's page that are being typed.
    course: Option<course::Course>,
    fetch: Option<offers::Fetch>,
    pub(crate) screen: publish::Screen,
    stored: Stored,
    /// The news that go with the answer to the present order.
    out: Vec<News>,
}

/// What the page was last told to keep.
struct Stored {
    /// A [`Keep::Reached`] whose instant is in whole seconds.
    reached: Option<Keep>,
    record: Record,
}

impl OpenLab {
    fn new(source: Source, start: Playthrough) -> Self {
        let mut watcher = Watcher::new(&source.file);
        let (file, _) = locale::Tongue::of_file(&source.file);
        if file == ::course::ENTRANCE && start.is_judged() {
            watcher.start_demo(start.desk());
        }
        Self {
            stored: Stored { reached: None, record: start.record().clone() },
            history: History::with_witness(start, watcher),
            source,
            reopening: None,
            past: past::Past::default(),
            show: None,
            course: None,
            fetch: None,
            screen: publish::Screen::default(),
            out: Vec::new(),
        }
    }

    pub(crate) const fn playthrough(&self) -> &Playthrough {
        self.history.playthrough()
    }

    pub(crate) const fn desk(&self) -> &Desk {
        self.playthrough().desk()
    }

    /// A free lab has no player.
    fn player(&self) -> Option<&Player> {
        let playthrough = self.playthrough();
        playthrough.is_judged().then(|| playthrough.player())
    }

    fn acts(&self) -> &[Act] {
        self.playthrough().acts()
    }

    const fn watcher(&self) -> &Watcher {
        self.history.witness()
    }

    const fn watcher_mut(&mut self) -> &mut Watcher {
        let (watcher, _) = self.history.witness_mut();
        watcher
    }

    const fn annals(&self) -> &Annals {
        &self.watcher().annals
    }

    const fn fleeting(&mut self) -> &mut Fleeting {
        &mut self.watcher_mut().fleeting
    }

    /// Ends a shown solution or a review, if the order means that the learner takes over.
    pub(crate) fn give_way_to(&mut self, order: &Order) {
        if show::takes_over(order) && self.show.take().is_some() {
            self.fleeting().is_lesson_shown = false;
        }
        let only_looks = matches!(order, Order::Input(DeskInput::Resize { .. }) | Order::Why(_));
        if !order.is_routine() && !only_looks {
            self.end_review();
        }
    }

    /// Carries out new input, unless it is too large or needs the student's confirmation.
    pub(crate) fn take_input(&mut self, input: DeskInput) {
        if self.desk().would_exceed_line_limit(&input) {
            let refusal = locale::say!("page.line-too-long", count = terminal::MAX_LINE_CHARACTERS);
            return self.out.push(News::Notice(Notice::Plain(refusal)));
        }
        if let DeskInput::Text { machine, text } = &input
            && self.desk().would_run_many_commands(machine, text)
        {
            let (machine, text) = (machine.clone(), text.clone());
            return self.out.push(News::Notice(Notice::LongPaste { machine, text }));
        }
        self.act(Deed::Input(input));
        self.check_saved();
    }

    /// Does what the learner does. The watcher has the page keep it first.
    pub(crate) fn act(&mut self, deed: Deed) {
        // A window that changes its size is nobody's new branch.
        if !matches!(deed, Deed::Input(DeskInput::Resize { .. })) {
            self.leave_past();
            self.watcher_mut().page = self.watcher().page.min(self.current());
        } else if self.is_in_past() {
            return self.past.sizes.push(deed);
        }
        let is_input = matches!(deed, Deed::Input(_));
        self.history.act(deed);
        if is_input && self.desk().any_busy() && !self.watcher().pace.stands() {
            self.advance(AT_ONCE_US);
        }
        self.keep_clock();
    }

    pub(crate) fn note_solution(&mut self) {
        self.history.note_solution();
        self.fleeting().is_lesson_shown = false;
    }

    /// All that the page is to know after an order.
    pub(crate) fn take_news(&mut self) -> Vec<News> {
        for word in std::mem::take(&mut self.watcher_mut().words) {
            if matches!(word, LabWord::Hint | LabWord::Solution | LabWord::Step) {
                // These words are about the step that is still open.
                self.turn_page();
            }
            let step = self.player().and_then(Player::step).map(|step| step.check.id.clone());
            self.out.push(News::Word { word, step });
        }
        self.keep_record();
        let mut news = std::mem::take(&mut self.out);
        news.extend(self.publish());
        news
    }

    fn keep_record(&mut self) {
        let record = self.history.playthrough().record();
        if self.stored.record != *record {
            self.stored.record = record.clone();
            host::tell(News::Keep(Keep::Record(record.clone())));
        }
    }

    /// Tells the page how far the lab is: once a simulated second, and after each command.
    fn keep_clock(&mut self) {
        // The page must have a step's date when it hears that the step has ended.
        self.keep_record();
        let commands = [MarkKind::Command, MarkKind::Failed];
        let last = self.annals().marks.iter().rfind(|mark| commands.contains(&mark.kind));
        let line = last.and_then(|mark| mark.label.lines().next()).unwrap_or_default().to_owned();
        let api::Timestamp(now) = self.desk().now();
        let second = Some(Keep::Reached(now / api::SECOND_US, self.passed(), line.clone()));
        if self.stored.reached != second {
            self.stored.reached = second;
            host::tell(News::Keep(Keep::Reached(now, self.passed(), line)));
        }
    }

    /// Has the page keep these acts and no others.
    fn keep_all(&mut self) {
        let api::Timestamp(now) = self.desk().now();
        host::tell(News::Keep(Keep::Acts {
            acts: self.acts().to_vec(),
            now,
            passed: self.passed(),
        }));
        self.stored.reached = None;
        self.keep_clock();
    }
}
