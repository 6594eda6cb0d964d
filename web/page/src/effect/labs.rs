//! Which lab is open: it is found in the storage or beside the page, and given to the simulator.

use super::{Effects, fetch, preview};
use crate::platform::worker::{self, Simulator};
use crate::platform::{self, frame};
use crate::shared::{Gate, Keeping, Model, Notice, Reopen};
use crate::state::Action;
use crate::storage::shelf::Pieces;
use crate::storage::starting::{self, Starting};
use crate::storage::{self, Found, Journal, Save, Slot};
use crate::{editing, learning, lessons, terminal};
use api::Release;
use lesson::format::exam;
use lesson::work::{self, Head, Record, Student};
use lesson::{Lesson, Work};
use locale::Tongue;
use shell::DeskInput;
use wire::steps::commands;
use wire::{Keep, Order};

/// A lab that was given to the simulator, with all that the page keeps of it.
#[derive(Default)]
pub(super) struct Open {
    pub(super) slot: Slot,
    pub(super) journal: Journal,
    /// All that was done in it, whichever instant is shown.
    pub(super) work: Work,
    /// Its last command.
    pub(super) command: String,
}

impl Open {
    /// Whether this is a lab at all. Before the first one opens, it is not.
    pub(super) const fn exists(&self) -> bool {
        self.work.head.text.is_some() || self.work.head.free.is_some()
    }

    /// Another page writes into this lab: from now on this one does.
    pub(super) fn take_back(&mut self) {
        self.journal.begin(&self.work);
    }
}

/// The beginning of a lab.
struct Begin {
    slot: Slot,
    journal: Journal,
    /// The lesson's text; absent in a free lab.
    text: Option<String>,
    /// The work in the lab; absent if the lab is new.
    work: Option<Work>,
    /// Whether the work is not yet kept here as it is.
    foreign: bool,
}

impl Effects {
    /// The lab that was opened last.
    pub(super) fn open_lab(&mut self) -> &mut Open {
        let last = self.labs.len() - 1;
        &mut self.labs[last]
    }

    /// The kept work of a slot, or the one that was just brought for it.
    fn find(&mut self, slot: &Slot) -> Begin {
        let mut journal = Journal::of(slot);
        let brought = self.brought.take_if(|(for_slot, _)| for_slot == slot);
        let (work, foreign) = match brought {
            Some((_, work)) => (Some(work), true),
            None => match journal.load(self.pieces.take().unwrap_or_default()) {
                Found::Lab(kept) => {
                    let work = kept.work(slot.file());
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
        Begin { slot: slot.clone(), journal, text: None, work, foreign }
    }

    /// A work up to its last command, which then stands at its prompt. The whole is kept beside it.
    fn without_last(&mut self, mut work: Work) -> Work {
        self.put_beside(&work);
        let last = work.acts.iter().rposition(|act| act.deed.runs()).unwrap_or(0);
        work.now = work.acts.get(last).map_or(0, |act| act.at);
        work.acts.truncate(last);
        work.passed = None;
        work
    }

    /// Asks once for a lab's kept acts; `then` is done when they are there. `today` is the
    /// lesson's text. A work that was brought has its acts, and waits for the check of its lesson.
    fn waits_for_pieces(&mut self, slot: &Slot, then: Keeping, today: Option<&str>) -> bool {
        if let Some(head) = self.brought_head(slot) {
            let text = head.text.clone();
            return text.is_some_and(|text| self.waits_for_check(slot, &text, then));
        }
        if self.pieces.is_some() || !storage::is_kept(slot) {
            return false;
        }
        self.opening = Some(then);
        let mut head = Journal::of(slot).head().unwrap_or_default();
        head.text = head.text.or(today.map(str::to_owned));
        let (file, passed) = (slot.file(), storage::passed(slot));
        self.link.hold(preview::of(file, &preview::plan(slot, &mut head), Some(passed)));
        for input in storage::unkept(slot) {
            self.link.give(Order::Input(input));
        }
        // A lab may be opened again while this page still starts it, and that start is not frozen.
        self.starting = None;
        if starting::never_ended(slot) {
            self.out.push(Action::Notice(Notice::NeverEnded { slot: slot.clone() }));
        } else {
            self.reopen(slot, Reopen::Whole);
        }
        true
    }

    /// Asks for the acts of the lab that is waited for.
    pub(super) fn reopen(&mut self, slot: &Slot, how: Reopen) {
        self.starting = None;
        (self.starting, self.reopen) = (Some(Starting::of(slot)), how);
        let (slot, dispatch) = (slot.clone(), self.dispatch.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let pieces = storage::pieces(&slot).await;
            dispatch.emit(Action::labs(Keeping::Pieces(slot, pieces)));
        });
    }

    /// Takes a lab's acts and opens the lab, unless another one was wanted meanwhile.
    pub(super) fn take_pieces(&mut self, slot: &Slot, pieces: Pieces) {
        let Some(order) = self.opening.take_if(|order| order.slot() == Some(slot)) else { return };
        self.pieces = Some(pieces);
        self.carry_out(order);
        self.pieces = None;
    }

    /// Opens the lab of a slot.
    pub(super) fn open(&mut self, slot: &Slot) {
        let file = slot.file();
        let embedded = lessons::embedded(file, self.tongue_of(slot));
        let is_beside = lessons::known(file) && embedded.is_none();
        if is_beside || lessons::former(slot, self.brought_head(slot)).is_some() {
            // It comes back as a text that was read.
            self.fetch(slot);
            return;
        }
        let again = Keeping::Open(slot.clone());
        if self.waits_for_pieces(slot, again, embedded) {
            return;
        }
        let mut begin = self.find(slot);
        begin.text = self.text_of(&mut begin, embedded.map(str::to_owned));
        if begin.text.is_none() && !file.is_empty() {
            let file = file.to_owned();
            self.out.push(Action::Notice(Notice::UnknownLesson { file }));
            self.open_something();
            return;
        }
        self.start(begin);
    }

    /// A lesson's text came: one of ours, or a file that was dropped.
    pub(super) fn read(&mut self, slot: Slot, text: String) {
        let is = |wanted: &str| {
            let kind = std::path::Path::new(slot.file()).extension();
            kind.is_some_and(|kind| kind.eq_ignore_ascii_case(wanted))
        };
        if is("json") {
            self.open_work(&text);
            return;
        }
        if !is("md") {
            self.out.push(Action::Notice(Notice::NotMarkdown { file: slot.key() }));
            self.open_something();
            return;
        }
        if !lessons::known(slot.file()) && !lesson::format::saved::is_lesson(&text) {
            self.open_something();
            self.link.give(Order::Import(slot.key(), text));
            return;
        }
        let again = Keeping::ReadLesson { slot: slot.clone(), text: text.clone() };
        if !lessons::known(slot.file()) && self.waits_for_check(&slot, &text, again.clone()) {
            return;
        }
        // A lesson of the learner's own starts anew each time it is dropped: it is being written.
        if self.anew.take().is_some_and(|anew| anew == slot) || !lessons::known(slot.file()) {
            return self.start_anew(slot, text);
        }
        if self.waits_for_pieces(&slot, again, Some(&text)) {
            return;
        }
        let was_former = lessons::former(&slot, None).is_some();
        let mut begin = self.find(&slot);
        if was_former && lessons::former(&slot, None).is_none() {
            // The work that wanted a former text was unreadable and is set aside.
            self.open(&slot);
            return;
        }
        let text = self.text_of(&mut begin, Some(text));
        self.start(Begin { text, ..begin });
    }

    /// The beginning of the work that was brought for a slot, or that was done there.
    fn head_of(&self, slot: &Slot) -> Option<Head> {
        let kept = || Journal::of(slot).head().filter(|_| storage::is_used(slot));
        self.brought_head(slot).cloned().or_else(kept)
    }

    /// The language of a slot's lab: that of the work in it, or else the reader's.
    fn tongue_of(&self, slot: &Slot) -> Tongue {
        self.head_of(slot).map_or(Tongue::reader(), |head| head.tongue())
    }

    /// The reader has chosen another language. A lab in which nothing was done yet begins again
    /// with that language's names; any other keeps its own, and the simulator changes the words.
    pub(super) fn follow_language(&mut self) {
        let open = self.open_lab();
        if let Slot::Lesson(file) = &open.slot
            && lessons::known(file)
            && !open.is_used()
        {
            let slot = Slot::Lesson(Tongue::of_file(file).0);
            self.open(&lessons::place(slot));
        }
    }

    /// Work goes on in the text in which it was begun, whatever the lesson says today. A lesson
    /// that was only looked at in another language is begun anew.
    fn text_of(&mut self, begin: &mut Begin, today: Option<String>) -> Option<String> {
        begin.work.take_if(|work| {
            let is_other = |today: &String| work::tongue_of(today) != work.head.tongue();
            let is_used = work.acts.iter().any(|act| act.deed.is_work());
            !is_used && work.head.text.is_some() && today.as_ref().is_some_and(is_other)
        });
        let Some(own) = begin.work.as_ref().and_then(|work| work.head.text.clone()) else {
            return today;
        };
        let is_other = |today: &String| work::edition(today) != work::edition(&own);
        if today.as_ref().is_some_and(is_other) {
            self.out.push(Action::Notice(Notice::NewEdition));
        }
        Some(own)
    }

    /// Has the simulator start a lab, and play what was done in it.
    fn start(&mut self, begin: Begin) {
        let Begin { slot, mut journal, text, work, foreign } = begin;
        let file = slot.file().to_owned();
        let fresh = work.is_none();
        let text = text.map(|text| exam::playable(&text));
        let head = match text {
            Some(_) => Head { seed: seed(), ..Head::default() },
            None => Model::of_slot(&slot).head(seed(), Release::NEWEST),
        };
        // A new start takes back no hint and no solution.
        let new = || Work::new(&file, head, Vec::new(), 0, 0).with_record(journal.record());
        let mut work = work.unwrap_or_else(new);
        // Works of form 1 have no text of our lessons.
        let untold = !fresh && work.head.text.is_none() && text.is_some();
        // A missing edition stays in the head, so that the work says so each time that it opens.
        if text.as_ref().is_some_and(|text| work.head.names_another(text)) {
            self.out.push(Action::Notice(Notice::MissingEdition));
        } else {
            work.head.edition = None;
        }
        work.head.text = text;
        work.lesson.clone_from(&file);
        let plan = preview::plan(&slot, &mut work.head);
        if fresh && plan.header.exam.is_some() {
            let Lesson { title, limit, .. } = plan.header;
            let gate = Gate { slot, text: work.head.text.unwrap_or_default(), title, limit };
            self.link.forget_held();
            self.open_something();
            return self.out.push(Action::Learn(learning::Action::Gate(gate)));
        }
        let unsaved = if fresh { Vec::new() } else { storage::unsaved(&slot) };
        self.out.push(Action::Edit(editing::Action::Kept(unsaved)));
        if fresh || foreign {
            if work.acts.is_empty() {
                work.head.build = Some(work::Build::this());
            }
            journal.begin(&work);
            journal.clock(work.now, work.passed.unwrap_or(0));
        } else if untold {
            journal.keep_head(&work.head);
        }
        let untouched = work.acts.is_empty();
        if foreign && !untouched {
            // The former mark goes first: it may be the same one.
            self.starting = None;
            self.starting = Some(Starting::of(&slot));
        }
        if !frame::is_held() {
            storage::set_last_open(&slot);
        }
        platform::report::note_lab(&work, plan.header.release);
        let kept = (!untouched).then(|| storage::passed(&slot));
        self.link.hold(preview::of(&file, &plan, kept));
        let foreign = !matches!(slot, Slot::FirstFree | Slot::Lesson(_));
        let mut orders = vec![Order::Start { work: work.clone().into(), foreign }];
        // Other lessons ask for more than Enter.
        let first = plan.steps.first().filter(|_| untouched && lessons::types_first(&file));
        if let Some((machine, text, _)) =
            first.and_then(|it| commands(&it.console).into_iter().next())
        {
            orders.push(Order::Input(DeskInput::Insert { machine: machine.clone(), text }));
            self.out.push(Action::Terminal(terminal::Action::Open(machine)));
        }
        self.link.release(orders);
        let command = journal.about().command;
        // The digest of the terminals is out of date with the next act.
        work.seen = 0;
        self.labs.push_back(Open { slot, journal, work, command });
        self.list_kept();
    }

    /// Begins an exam in the draw of a student. One who begins it anew keeps the first date.
    pub(super) fn begin_exam(&mut self, Gate { slot, text, .. }: Gate, student: Student) {
        let journal = Journal::of(&slot);
        let seed = exam::seed_of(&Lesson::header(&text).id, student.identity());
        let record = match journal.head().is_some_and(|head| head.seed == seed) {
            true => journal.record(),
            false => Record::of_exam(student, wire::browser::now()),
        };
        let work = Work::new("", Head { seed, ..Head::default() }, Vec::new(), 0, 0);
        let (text, work) = (Some(text), Some(work.with_record(record)));
        self.start(Begin { slot, journal, text, work, foreign: true });
    }

    /// Keeps a change of the work in the lab that the simulator is in.
    pub(super) fn keep_change(&mut self, change: Keep) {
        if self.labs.len() == 1 {
            platform::report::note_change(&change);
        }
        let works_on = matches!(&change, Keep::Act(act) if act.deed.runs());
        let Open { journal, work, command, .. } = &mut self.labs[0];
        match change {
            Keep::Act(act) => {
                if journal.state() == Save::Full && act.deed.runs() {
                    // There may be room again.
                    journal.rewrite(&work.acts);
                }
                journal.append(act.clone());
                work.now = work.now.max(act.at);
                work.acts.push(act);
            }
            Keep::Acts(acts) => {
                journal.rewrite(&acts);
                work.acts = acts;
            }
            Keep::Reached(now, passed, last) => {
                journal.clock(now, passed);
                (work.now, work.passed, *command) = (now, Some(passed), last);
            }
            Keep::Record(record) => {
                journal.keep_record(&record);
                work.record = record;
            }
            Keep::Beside => {
                let whole = work.clone();
                self.put_beside(&whole);
            }
        }
        if works_on {
            // If another tab has written into this lab, a reload would lose this tab's new act.
            self.keep_here();
        }
        self.labs[0].describe();
    }

    /// Notes in the storage what a person did and the simulator has not made an act yet. It is
    /// given again when the lab opens, so a reload loses nothing while the simulator is busy.
    pub(super) fn note_unkept(&mut self) {
        let opening = self.opening.as_ref().and_then(Keeping::slot).cloned();
        let open = Some(self.open_lab()).filter(|open| open.exists());
        let Some(slot) = opening.or(open.map(|open| open.slot.clone())) else { return };
        let now = (slot, self.link.unkept());
        if now != self.unkept {
            let (before, inputs) = std::mem::replace(&mut self.unkept, now);
            if !inputs.is_empty() && before != self.unkept.0 {
                storage::set_unkept(&before, &[]);
            }
            storage::set_unkept(&self.unkept.0, &self.unkept.1);
        }
    }

    /// Ends a simulator that is stuck. A new one plays the open lab without its last command.
    pub(super) fn break_off(&mut self) {
        worker::restart();
        self.link = super::Link::new(worker::send);
        self.out.extend([Action::Stuck(false), Action::Simulator(Simulator::Coming(0))]);
        let Open { slot, journal, mut work, .. } = std::mem::take(self.open_lab());
        (self.labs, self.opening) = ([Open::default()].into(), None);
        if work.acts.iter().any(|act| act.deed.runs()) {
            work = self.without_last(work);
        }
        let text = work.head.text.clone();
        self.start(Begin { slot, journal, text, work: Some(work), foreign: true });
    }

    /// The same lab once more, from its start.
    pub(super) fn restart(&mut self) {
        if !self.open_lab().exists() {
            return;
        }
        let Open { slot, work, .. } = self.open_lab();
        let (slot, file, head) = (slot.clone(), work.lesson.clone(), work.head.clone());
        if let (Some(model), None) = (Model::of_head(&head), &head.text) {
            return self.free(model, head.docker);
        }
        let own = head.text.filter(|_| !lessons::known(&file));
        match lessons::embedded(&file, Tongue::reader()).map(str::to_owned).or(own) {
            Some(text) => self.start_anew(slot, text),
            None => self.bring_anew(slot),
        }
    }

    /// Fetches a lesson and starts it from its beginning. The open lab goes on meanwhile.
    pub(super) fn bring_anew(&mut self, slot: Slot) {
        fetch::bring(&slot, Tongue::reader(), None, &self.dispatch);
        self.fetching = Some(slot.clone());
        self.anew = Some(slot);
    }

    fn start_anew(&mut self, slot: Slot, text: String) {
        let journal = Journal::of(&slot);
        self.start(Begin { slot, journal, text: Some(text), work: None, foreign: false });
    }

    /// After a lab did not open: the one before it goes on, or else the free lab opens.
    pub(super) fn open_something(&mut self) {
        if self.open_lab().exists() {
            self.link.release(Vec::new());
        } else {
            self.open(&storage::free_lab());
        }
    }

    fn fetch(&mut self, slot: &Slot) {
        self.fetching = Some(slot.clone());
        match lessons::former(slot, self.brought_head(slot)) {
            Some(wanted) => fetch::bring_former(slot, wanted, &self.dispatch),
            None => {
                let own = self.head_of(slot).and_then(|head| head.text);
                fetch::bring(slot, self.tongue_of(slot), own, &self.dispatch);
            }
        }
    }

    /// Opens a lesson that was fetched, unless another lab was wanted meanwhile.
    pub(super) fn take_fetched(&mut self, slot: Slot, text: Result<String, wire::Notice>) {
        if self.fetching.take_if(|wanted| *wanted == slot).is_none() {
            return;
        }
        match text {
            Ok(text) => self.out.push(Action::Fetched(slot, text)),
            Err(notice) => {
                self.out.push(Action::Notice(notice.into()));
                self.open_something();
            }
        }
    }

    /// The slot of the lab that is on its way, if one is.
    pub(crate) fn coming(&self) -> Option<&Slot> {
        self.fetching.as_ref().or_else(|| self.opening.as_ref()?.slot())
    }

    /// The slot of the lab that is on its way, or else of the open one.
    pub(crate) fn slot(&self) -> Slot {
        self.coming().or(self.labs.back().map(|open| &open.slot)).cloned().unwrap_or_default()
    }

    /// Whether something was done in that lab, now or at an earlier visit.
    pub(crate) fn has_work(&self) -> bool {
        match self.coming() {
            Some(slot) => storage::is_used(slot),
            None => self.labs.back().is_some_and(Open::is_used),
        }
    }

    fn brought_head(&self, slot: &Slot) -> Option<&Head> {
        self.brought.as_ref().filter(|(for_slot, _)| for_slot == slot).map(|(_, work)| &work.head)
    }

    /// Begins the lesson as it is today. What was done in its former text is kept beside it.
    pub(super) fn new_edition(&mut self) {
        let work = self.open_lab().work.clone();
        self.put_beside(&work);
        self.restart();
    }
}

/// A seed for a lab whose lesson has none. The browser's randomness chooses among labs; each lab
/// itself is repeatable.
pub(super) fn seed() -> u64 {
    u64::from(platform::random())
}
