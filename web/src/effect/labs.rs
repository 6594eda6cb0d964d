//! Which lab: opened, read, started and played again from what was kept.

use super::past::Past;
use super::{Model, Order, Reopen, Runner, free_labs};
use crate::action::Action;
use crate::lessons;
use crate::platform::shelf::Pieces;
use crate::platform::starting::{self, Starting};
use crate::platform::storage::{self, Found, Journal, Kept};
use crate::platform::{self, dom, frame};
use crate::state::{Frame, Notice};
use lesson::work::{self, Deed, Head};
use lesson::{Lesson, Player, Work};
use share::Rc;
use shell::DeskInput;

/// The beginning of a lab.
pub(super) struct Begin {
    /// Where it is kept ([`lessons::file_of`] is the lesson).
    slot: String,
    journal: Journal,
    /// The lesson's text; absent in a free lab.
    text: Option<String>,
    /// The work in the lab; absent if the lab is new.
    work: Option<Work>,
    /// Whether the work is not yet kept here as it is.
    foreign: bool,
}

impl Runner {
    /// The kept work of a slot, or the one that was just brought for it.
    fn find(&mut self, slot: &str) -> Begin {
        let mut journal = Journal::of(slot);
        let brought = self.brought.take_if(|(for_slot, _)| for_slot == slot);
        let (work, foreign) = match brought {
            Some((_, work)) => (Some(work), true),
            None => match journal.load(self.pieces.take().unwrap_or_default()) {
                Found::Lab(Kept { head, acts, now, .. }) => {
                    let work = Work::new(lessons::file_of(slot), head, acts, now, 0);
                    match self.reopen {
                        Reopen::Whole => (Some(work), false),
                        Reopen::WithoutLast => (Some(self.without_last(work)), true),
                    }
                }
                Found::Nothing => (None, false),
                Found::Corrupt(text) => {
                    self.out.push(Action::Notice(Notice::Corrupt { text }));
                    (None, false)
                }
            },
        };
        Begin { slot: slot.to_owned(), journal, text: None, work, foreign }
    }

    /// A work up to its last command, which then stands at its prompt. The whole is kept beside it.
    fn without_last(&mut self, mut work: Work) -> Work {
        self.put_beside(&work);
        let last = work.acts.iter().rposition(|act| act.deed.runs()).unwrap_or(0);
        work.now = work.acts.get(last).map_or(0, |act| act.at);
        work.acts.truncate(last);
        work
    }

    /// Asks once for a lab's kept acts; `then` is done when they are there.
    fn waits_for_pieces(&mut self, slot: &str, then: &Order) -> bool {
        let brought = self.brought.as_ref().is_some_and(|(for_slot, _)| for_slot == slot);
        if self.pieces.is_some() || brought || !storage::is_kept(slot) {
            return false;
        }
        self.opening = Some(then.clone());
        if starting::never_ended(slot) {
            self.out.push(Action::Notice(Notice::NeverEnded { slot: slot.to_owned() }));
        } else {
            self.reopen(slot, Reopen::Whole);
        }
        true
    }

    /// Asks for the acts of the lab that is waited for.
    pub(super) fn reopen(&mut self, slot: &str, how: Reopen) {
        self.starting = None;
        (self.starting, self.reopen) = (Some(Starting::of(slot)), how);
        let (slot, dispatch) = (slot.to_owned(), self.dispatch.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let pieces = storage::pieces(&slot).await;
            dispatch.emit(Action::Pieces(slot, pieces));
        });
    }

    /// Takes a lab's acts and opens the lab, unless another one was wanted meanwhile.
    pub(super) fn take_pieces(&mut self, slot: &str, pieces: Pieces) {
        let wanted = self.opening.take_if(|order| {
            matches!(order, Order::OpenLesson(name) | Order::ReadLesson { name, .. }
                if name == slot)
        });
        let Some(order) = wanted else { return };
        self.pieces = Some(pieces);
        self.carry_out(order);
        self.pieces = None;
        if self.play.is_none() {
            let waiting = std::mem::take(&mut self.waiting);
            waiting.into_iter().for_each(|order| self.carry_out(order));
        }
    }

    /// Opens a lesson by its slot; an empty one is the free lab.
    pub(super) fn open(&mut self, slot: &str) {
        let file = lessons::file_of(slot);
        if lessons::beside(slot) || lessons::former(slot, self.brought_head(slot)).is_some() {
            // It comes back as a text that was read.
            self.fetch(slot);
            return;
        }
        if self.waits_for_pieces(slot, &Order::OpenLesson(slot.to_owned())) {
            return;
        }
        let mut begin = self.find(slot);
        begin.text = self.text_of(&begin, lessons::embedded(file).map(str::to_owned));
        if begin.text.is_none() && !file.is_empty() {
            let file = file.to_owned();
            self.out.push(Action::Notice(Notice::UnknownLesson { file }));
            self.open_something();
            return;
        }
        self.start(begin);
    }

    /// A lesson's text came: one of ours, or a file that was dropped.
    pub(super) fn read(&mut self, name: &str, text: String) {
        let is = |wanted: &str| {
            let kind = std::path::Path::new(lessons::file_of(name)).extension();
            kind.is_some_and(|kind| kind.eq_ignore_ascii_case(wanted))
        };
        if is("json") {
            self.open_work(&text);
            return;
        }
        if !is("md") {
            self.out.push(Action::Notice(Notice::NotMarkdown { file: name.to_owned() }));
            self.open_something();
            return;
        }
        if !lessons::known(name) && !lesson::format::saved::is_lesson(&text) {
            self.import(name, &text);
            return;
        }
        let again = Order::ReadLesson { name: name.to_owned(), text: text.clone() };
        if lessons::known(name) && self.waits_for_pieces(name, &again) {
            return;
        }
        let was_former = lessons::former(name, None).is_some();
        // A lesson of the learner's own starts anew each time it is dropped: it is being written.
        let begin = if lessons::known(name) {
            self.find(name)
        } else {
            let (slot, journal) = (name.to_owned(), Journal::of(name));
            Begin { slot, journal, text: None, work: None, foreign: false }
        };
        if was_former && lessons::former(name, None).is_none() {
            // The work that wanted a former text was unreadable and is set aside.
            self.open(name);
            return;
        }
        let text = self.text_of(&begin, Some(text));
        self.start(Begin { text, ..begin });
    }

    /// Work goes on in the text in which it was begun, whatever the lesson says today.
    fn text_of(&mut self, begin: &Begin, today: Option<String>) -> Option<String> {
        let Some(own) = begin.work.as_ref().and_then(|work| work.head.text.clone()) else {
            return today;
        };
        let is_other = |today: &String| work::edition(today) != work::edition(&own);
        if today.as_ref().is_some_and(is_other) {
            self.out.push(Action::Notice(Notice::NewEdition));
        }
        Some(own)
    }

    /// Starts a lab and plays what was done in it.
    fn start(&mut self, begin: Begin) {
        let Begin { slot, journal, text, work, foreign } = begin;
        let file = lessons::file_of(&slot).to_owned();
        let fresh = work.is_none();
        let head = Head { seed: seed(), ..Head::default() };
        let mut work = work.unwrap_or_else(|| Work::new(&file, head, Vec::new(), 0, 0));
        // Works of form 1 have no text of our lessons.
        let untold = !fresh && work.head.text.is_none() && text.is_some();
        (work.head.text, work.head.edition) = (text.clone(), None);
        let lesson = match &text {
            Some(text) => match Lesson::parse(&file, text) {
                Ok(lesson) => lesson,
                Err(findings) => {
                    let text = text.clone().into();
                    self.out.push(Action::Notice(Notice::LessonErrors { file, text, findings }));
                    self.open_something();
                    return;
                }
            },
            None => {
                let (managers, machines) =
                    *work.head.free.get_or_insert_with(|| lessons::shape_of(&slot));
                Lesson::free(managers, machines)
            }
        };
        let (desk, endless) = work.prepare(&lesson);
        self.desk = desk;
        if let Some(place) = endless {
            let findings = vec![author::proof::endless_setup(&file, place)];
            let (file, text) = (file.clone(), text.clone().unwrap_or_default().into());
            self.out.push(Action::Notice(Notice::LessonErrors { file, text, findings }));
        }
        let first = lessons::first_command(&lesson);
        dom::set_title(&lesson.title);
        self.text = text.clone().map(Into::into);
        self.player = text.is_some().then(|| Player::new(Rc::new(lesson)));
        self.file = file;
        self.head = work.head.clone();
        self.journal = journal;
        self.clear();
        if fresh || foreign {
            self.journal.begin(&self.head);
            self.journal.rewrite(&work.acts);
            self.starting.get_or_insert_with(|| Starting::of(&slot));
        } else if untold {
            self.journal.keep_head(&self.head);
        }
        if !frame::is_held() {
            storage::set_setting("open", &slot);
            if free_labs::is_own(&slot) {
                storage::set_setting("free", &slot);
            }
            // a work from elsewhere has another place than the lesson's own
            let own = Some(slot.as_str()).filter(|slot| *slot == self.file && lessons::known(slot));
            dom::set_address(own);
        }
        self.slot = slot;
        self.course = None;
        self.list_free_labs();
        self.replay(&work);
        // Only the first lesson does that: later ones ask for more than Enter.
        let first = first.filter(|_| fresh && lessons::is_entrance(&self.file));
        if let Some((machine, text)) = first {
            let input = DeskInput::Insert { machine: machine.clone(), text };
            self.act(Deed::Input(input));
            self.out.push(Action::Terminal(machine));
        }
        self.lesson_changed = true;
    }

    /// Keeps the instant reached, and how far the lesson is.
    pub(super) fn keep_clock(&mut self) {
        let passed = self.current();
        self.journal.clock(self.desk.now().0, u32::try_from(passed).unwrap_or(0));
        self.describe();
    }

    fn clear(&mut self) {
        self.acts.clear();
        self.marks.clear();
        self.meanings = Rc::default();
        self.passed_at.clear();
        self.past = Past::default();
        self.why_of = None;
        (self.page, self.unmeant, self.undone) = (0, None, None);
        self.forget_forecast();
        self.ended = None;
        self.shown = Frame::default();
        self.observe();
        self.out.retain(|a| !matches!(a, Action::Replies(_)));
    }

    /// The same lab once more, from its start.
    pub(super) fn restart(&mut self) {
        let slot = self.slot.clone();
        let free = self.head.free;
        if let Some((managers, machines)) = free.filter(|_| self.player.is_none()) {
            self.free(Model::of(managers, machines));
            return;
        }
        let mut journal = Journal::of(&slot);
        journal.forget();
        let own = self.head.text.take().filter(|_| !lessons::known(&self.file));
        match own.or_else(|| lessons::embedded(&self.file).map(str::to_owned)) {
            Some(text) => {
                self.start(Begin { slot, journal, text: Some(text), work: None, foreign: false });
            }
            None => self.fetch(&slot),
        }
    }

    fn fetch(&self, slot: &str) {
        let nothing_open = self.desk.view().machines.is_empty();
        match lessons::former(slot, self.brought_head(slot)) {
            Some(wanted) => lessons::bring_former(slot, wanted, nothing_open, &self.dispatch),
            None => lessons::bring(slot, nothing_open, &self.dispatch),
        }
    }

    fn brought_head(&self, slot: &str) -> Option<&Head> {
        self.brought.as_ref().filter(|(for_slot, _)| for_slot == slot).map(|(_, work)| &work.head)
    }

    /// Begins the lesson as it is today. What was done in its former text is kept beside it.
    pub(super) fn new_edition(&mut self) {
        self.put_beside(&self.work());
        self.restart();
    }
}

/// A seed for a lab whose lesson has none. The browser's randomness chooses among labs; each lab
/// itself is repeatable.
pub(super) fn seed() -> u64 {
    u64::from(platform::random())
}
