//! The lab that is open: its history, and all that the page shows and keeps of it.

mod course;
mod demo;
mod diagnoses;
mod election;
mod meanings;
pub(crate) mod narrator;
mod offers;
mod pace;
mod past;
mod publish;
mod recovery;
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
mod uploads;
mod volumes;
mod watcher;
mod workbench_view;

pub(crate) use secrets::labels;
pub(crate) use source::{Source, playable};

use crate::host;
use lesson::work::{TimedInput, UserInput, WorkMetadata};
use lesson::{History, LabWord, Player, Playthrough};
use terminal::{Workbench, WorkbenchInput};
use watcher::{BranchLog, Transient, Watcher};
use wire::{FromWorker, Keep, MarkKind, Notice, ToWorker};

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
    out: Vec<FromWorker>,
}

/// What the page was last told to keep.
struct Stored {
    /// A [`Keep::Reached`] whose instant is in whole seconds.
    reached: Option<Keep>,
    record: WorkMetadata,
}

impl OpenLab {
    fn new(source: Source, start: Playthrough) -> Self {
        let mut watcher = Watcher::new(&source.file);
        let (file, _) = locale::Language::of_file(&source.file);
        if file == ::course::ENTRANCE && start.is_judged() {
            watcher.start_demo(start.workbench());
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

    pub(crate) const fn workbench(&self) -> &Workbench {
        self.playthrough().workbench()
    }

    /// A free lab has no player.
    fn player(&self) -> Option<&Player> {
        let playthrough = self.playthrough();
        playthrough.is_judged().then(|| playthrough.player())
    }

    fn inputs(&self) -> &[TimedInput] {
        self.playthrough().inputs()
    }

    const fn watcher(&self) -> &Watcher {
        self.history.witness()
    }

    const fn watcher_mut(&mut self) -> &mut Watcher {
        let (watcher, _) = self.history.witness_mut();
        watcher
    }

    const fn annals(&self) -> &BranchLog {
        &self.watcher().annals
    }

    const fn fleeting(&mut self) -> &mut Transient {
        &mut self.watcher_mut().fleeting
    }

    /// Ends a shown solution, if the order means that the learner takes over.
    pub(crate) fn give_way_to(&mut self, order: &ToWorker) {
        if show::takes_over(order) && self.show.take().is_some() {
            self.fleeting().is_lesson_shown = false;
        }
    }

    /// Carries out new input, unless it is too large or needs the student's confirmation.
    pub(crate) fn take_input(&mut self, input: WorkbenchInput) {
        if self.workbench().would_exceed_line_limit(&input) {
            let refusal = locale::say!("page.line-too-long", count = terminal::MAX_LINE_CHARACTERS);
            return self.out.push(FromWorker::Notice(Notice::Plain(refusal)));
        }
        if let WorkbenchInput::Text { machine, text } = &input
            && self.workbench().would_run_many_commands(machine, text)
        {
            let (machine, text) = (machine.clone(), text.clone());
            return self.out.push(FromWorker::Notice(Notice::LongPaste { machine, text }));
        }
        self.act(UserInput::Workbench(input));
        self.check_saved();
    }

    /// Does what the learner does. The watcher has the page keep it first.
    pub(crate) fn act(&mut self, input: UserInput) {
        // A window that changes its size is nobody's new branch.
        if !matches!(input, UserInput::Workbench(WorkbenchInput::Resize { .. })) {
            self.leave_past();
            self.watcher_mut().page = self.watcher().page.min(self.current());
        } else if self.is_in_past() {
            return self.past.sizes.push(input);
        }
        let is_input = matches!(input, UserInput::Workbench(_));
        self.history.act(input);
        if is_input && self.workbench().any_busy() && !self.watcher().pace.stands() {
            self.advance(AT_ONCE_US);
        }
        self.keep_clock();
    }

    pub(crate) fn note_solution(&mut self) {
        self.history.note_solution();
        self.fleeting().is_lesson_shown = false;
    }

    /// All that the page is to know after an order.
    pub(crate) fn take_news(&mut self) -> Vec<FromWorker> {
        for word in std::mem::take(&mut self.watcher_mut().words) {
            if matches!(word, LabWord::Hint | LabWord::Solution | LabWord::Step) {
                // These words are about the step that is still open.
                self.turn_page();
            }
            let step = self.player().and_then(Player::step).map(|step| step.check.id.clone());
            self.out.push(FromWorker::Word { word, step });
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
            host::tell(FromWorker::Keep(Keep::Record(record.clone())));
        }
    }

    /// Tells the page how far the lab is: once a simulated second, and after each command.
    fn keep_clock(&mut self) {
        // The page must have a step's date when it hears that the step has ended.
        self.keep_record();
        let commands = [MarkKind::Command, MarkKind::Failed];
        let last = self.annals().marks.iter().rfind(|mark| commands.contains(&mark.kind));
        let line = last.and_then(|mark| mark.label.lines().next()).unwrap_or_default().to_owned();
        let api::Timestamp(now) = self.workbench().now();
        let second = Some(Keep::Reached(now / api::SECOND_US, self.passed(), line.clone()));
        if self.stored.reached != second {
            self.stored.reached = second;
            host::tell(FromWorker::Keep(Keep::Reached(now, self.passed(), line)));
        }
    }

    /// Has the page keep these inputs and no others.
    fn keep_all(&mut self) {
        let api::Timestamp(now) = self.workbench().now();
        host::tell(FromWorker::Keep(Keep::Inputs {
            inputs: self.inputs().to_vec(),
            now,
            passed: self.passed(),
        }));
        self.stored.reached = None;
        self.keep_clock();
    }
}
