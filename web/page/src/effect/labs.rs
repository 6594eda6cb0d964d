//! Which lab is open: it is found in the storage or beside the page, and given to the simulator.

use super::entrance::{offer_of_better, offer_of_replay};
use super::{Effects, fetch, preview};
use crate::platform::worker::{self, Said, Simulator};
use crate::platform::{self, frame};
use crate::shared::{LabCommand, Model, Notice, Reopen};
use crate::state::Action;
use crate::storage::starting::{self, Starting};
use crate::storage::{self, Found, Journal, Open, Pieces, Seat, Slot, tab};
use crate::teaching::recording::brought_lab;
use crate::{editing, lessons, terminal};
use ::terminal::WorkbenchInput;
use api::Release;
use lesson::work::{self, Head};
use lesson::{Lesson, Work};
use locale::Language;
use web_common::steps::commands;
use wire::files::Read;
use wire::{Keep, ToWorker};

/// The beginning of a lab.
pub(super) struct Begin {
    pub(super) slot: Slot,
    pub(super) journal: Journal,
    /// The lesson's text; absent in a free lab.
    pub(super) text: Option<String>,
    /// The work in the lab; absent if the lab is new.
    pub(super) work: Option<Work>,
    /// Whether the work is not yet kept here as it is.
    pub(super) foreign: bool,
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
            None => match journal.load(&self.pieces.take().unwrap_or_default()) {
                Found::Lab(work) if self.reopen == Reopen::WithoutLast => {
                    return self.without_last(Open::kept(journal, *work));
                }
                Found::Lab(work) => (Some(*work), false),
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
    fn without_last(&mut self, mut open: Open) -> Begin {
        let spare = open.keep_spare();
        self.tell_of_spare(spare, &open.work);
        let (slot, mut work) = (open.slot().clone(), open.work);
        let last = work.inputs.iter().rposition(|act| act.input.runs()).unwrap_or(0);
        work.now = work.inputs.get(last).map_or(0, |act| act.at);
        work.inputs.truncate(last);
        work.passed = None;
        Begin { slot, journal: open.journal, text: None, work: Some(work), foreign: true }
    }

    /// Asks once for a lab's kept acts; `then` is done when they are there. `today` is the
    /// lesson's text. A work that was brought has its inputs, and waits for the check of its
    /// lesson.
    fn waits_for_pieces(&mut self, slot: &Slot, then: LabCommand, today: Option<&str>) -> bool {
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
            self.link.give(ToWorker::Input(input));
        }
        // A lab may be opened again while this page still starts it, and that start is not frozen.
        self.starting = None;
        if starting::never_ended(slot) && storage::is_used(slot) {
            self.out.push(Action::Notice(Notice::NeverEnded { slot: slot.clone() }));
        } else {
            self.reopen(slot, Reopen::Whole);
        }
        true
    }

    /// Asks for the inputs of the lab that is waited for.
    pub(super) fn reopen(&mut self, slot: &Slot, how: Reopen) {
        self.starting = None;
        (self.starting, self.reopen) = (Some(Starting::of(slot)), how);
        let (slot, dispatch) = (slot.clone(), self.dispatch.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let pieces = storage::pieces(&slot).await;
            dispatch.emit(Action::labs(LabCommand::Pieces(slot, pieces)));
        });
    }

    /// Takes a lab's inputs and opens the lab, unless another one was wanted meanwhile.
    pub(super) fn take_pieces(&mut self, slot: &Slot, pieces: Pieces) {
        let Some(order) = self.opening.take_if(|order| order.slot() == Some(slot)) else { return };
        self.pieces = Some(pieces);
        self.carry_out(order);
        self.pieces = None;
    }

    /// Opens the lab of a slot.
    pub(super) fn open(&mut self, slot: &Slot) {
        let file = slot.file();
        let embedded = lessons::embedded(file, self.language_of(slot));
        let is_beside = lessons::known(file) && embedded.is_none();
        if is_beside || lessons::former(slot, self.brought_head(slot)).is_some() {
            // It comes back as a text that was read.
            self.fetch(slot);
            return;
        }
        let again = LabCommand::Restore(slot.clone());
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
        if !grading::has_ending(slot.file(), "md") {
            self.out.push(Action::Notice(Notice::NotMarkdown { file: slot.key() }));
            self.open_something();
            return;
        }
        if !lessons::known(slot.file()) && !lesson::format::saved::is_lesson(&text) {
            return self.import(&slot, text, Vec::new());
        }
        let again = LabCommand::ReadLesson { slot: slot.clone(), text: text.clone() };
        if Lesson::header(&text).is_teachers_only() {
            self.waits_for_check(&slot, &text, again);
            return;
        }
        if !lessons::known(slot.file()) {
            return self.open_teachers_lesson(slot, text);
        }
        if self.anew.take().is_some_and(|anew| anew == slot) {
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

    /// Has the simulator make a lesson of a course page and the files beside it.
    pub(super) fn import(&mut self, slot: &Slot, text: String, beside: Vec<Read>) {
        self.open_something();
        self.link.give(ToWorker::Import(slot.key(), text, beside));
    }

    /// The beginning of the work that was brought for a slot, or that was done there.
    fn head_of(&self, slot: &Slot) -> Option<Head> {
        let kept = || Journal::of(slot).head().filter(|_| storage::is_used(slot));
        self.brought_head(slot).cloned().or_else(kept)
    }

    /// The language of a slot's lab: that of the work in it, or else the reader's.
    fn language_of(&self, slot: &Slot) -> Language {
        self.head_of(slot).map_or(Language::reader(), |head| head.language())
    }

    /// The reader has chosen another language. A lab in which nothing was done yet begins again
    /// with that language's names; any other keeps its own, and the simulator changes the words.
    pub(super) fn follow_language(&mut self) {
        let open = self.open_lab();
        if let Slot::Lesson(file) = &open.slot().lasting()
            && lessons::known(file)
            && !open.is_used()
        {
            let slot = Slot::Lesson(Language::of_file(file).0);
            self.open(&lessons::place(slot));
        }
    }

    /// Work goes on in the text in which it was begun, whatever the lesson says today. A lesson
    /// that was only looked at in another language is begun anew.
    fn text_of(&mut self, begin: &mut Begin, today: Option<String>) -> Option<String> {
        begin.work.take_if(|work| {
            let is_other = |today: &String| {
                lesson::format::language::language_of(today) != work.head.language()
            };
            let is_used = work.inputs.iter().any(|act| act.input.is_work());
            !is_used && work.head.text.is_some() && today.as_ref().is_some_and(is_other)
        });
        let Some(own) = begin.work.as_ref().and_then(|work| work.head.text.clone()) else {
            return today;
        };
        let is_other = |today: &String| work::edition(today) != work::edition(&own);
        if today.as_ref().is_some_and(is_other) {
            let (from, file) = (begin.slot.clone(), begin.slot.file().to_owned());
            let can_replay = begin.journal.note().standing.is_own()
                && begin.work.iter().flat_map(|work| &work.inputs).any(|act| act.input.runs());
            let today = today.filter(|text| can_replay && !Lesson::header(text).is_exam());
            let replay = today.map(|text| LabCommand::Replay { from, file, text });
            self.out.push(Action::Notice(Notice::NewEdition { replay }));
        }
        Some(own)
    }

    /// Has the simulator start a lab, and play what was done in it.
    pub(super) fn start(&mut self, begin: Begin) {
        let Begin { slot, mut journal, text, work, foreign } = begin;
        let file = slot.file().to_owned();
        let fresh = work.is_none();
        let head = match text {
            Some(_) => Head { seed: seed(), ..Head::default() },
            None => Model::of_slot(&slot).head(seed(), Release::NEWEST),
        };
        let mut work = work.unwrap_or_else(|| Work::new(&file, head, Vec::new(), 0, 0));
        // Works of format 1 have no text of our lessons.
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
        if fresh && plan.header.is_exam() {
            return self.show_gate(file, work.head.text.unwrap_or_default(), None);
        }
        let untouched = work.inputs.is_empty();
        let is_new = fresh || foreign && untouched;
        let unsaved = if is_new { Vec::new() } else { storage::unsaved(&slot) };
        if is_new {
            work.head = work.head.in_this_build();
        } else if untold && !foreign {
            journal.keep_head(&work.head);
        }
        // A new start in somebody else's work is an attempt of her own.
        let is_own = fresh && slot != brought_lab() || journal.note().standing.is_own();
        let mut open = if !fresh && !foreign {
            Open::kept(journal, work)
        } else if is_own && !file.is_empty() {
            Open::new_attempt(Seat::present(), work)
        } else {
            Open::in_place(journal, work)
        };
        let slot = open.slot().clone();
        storage::set_unsaved(&slot, &unsaved);
        self.out.push(Action::Edit(editing::Action::Kept(unsaved)));
        // A new slot begins without the inputs that wait for it, so they are noted again.
        let (noted_at, inputs) = std::mem::take(&mut self.unkept);
        if !inputs.is_empty() {
            storage::set_unkept(&noted_at, &[]);
        }
        if foreign && !untouched {
            // The former mark goes first: it may be the same one.
            self.starting = None;
            self.starting = Some(Starting::of(&slot));
        }
        if !frame::is_held() {
            storage::set_last_open(&slot);
        }
        tab::remember(&open);
        platform::report::note_lab(&open.work, plan.header.release);
        let kept = (!untouched).then(|| storage::passed(&slot));
        self.link.hold(preview::of(&file, &plan, kept));
        let foreign = !open.is_attempt();
        let mut orders = vec![ToWorker::Start { work: open.work.clone().into(), foreign }];
        // Other lessons ask for more than Enter.
        let first = plan.steps.first().filter(|_| untouched && lessons::types_first(&file));
        if let Some((machine, text, _)) =
            first.and_then(|it| commands(&it.console).into_iter().next())
        {
            orders.push(ToWorker::Input(WorkbenchInput::Insert { machine: machine.clone(), text }));
            self.out.push(Action::Terminal(terminal::Action::Open(machine)));
        }
        self.link.release(orders);
        self.out
            .extend(offer_of_replay(&open).or_else(|| offer_of_better(&open)).map(Action::Notice));
        // The digest of the terminals is out of date with the next input.
        open.work.seen = 0;
        self.labs.push_back(open);
        self.outdate_list();
    }

    /// The simulator has left its lab for the next one.
    pub(super) fn close_oldest(&mut self) {
        let Some(mut closed) = self.labs.pop_front().filter(Open::is_attempt) else { return };
        if closed.has_unkept_steps() {
            closed.secure();
        }
        if closed.has_unkept_steps() {
            self.download_unkept(&closed.work);
        }
        self.tidy(Some(closed.work.lesson));
    }

    /// Keeps a change of the work in the lab that the simulator is in.
    pub(super) fn keep_change(&mut self, change: Keep) {
        let is_shown = self.labs.len() == 1;
        if is_shown {
            platform::report::note_change(&change);
        }
        let works_on = matches!(&change, Keep::Act(act) if act.input.runs());
        let open = &mut self.labs[0];
        if !open.exists() {
            return;
        }
        let (slot, passed, last) = (open.slot().clone(), open.work.passed, open.work.record.last);
        match change {
            Keep::Act(act) => open.keep_act(act),
            Keep::Inputs { inputs, now, passed } => open.keep_inputs(inputs, now, passed),
            Keep::Reached(now, passed, command) => open.keep_reached(now, passed, command),
            Keep::Record(record) => open.keep_record(record),
            Keep::Beside => {
                let (spare, whole) = (open.keep_spare(), open.work.clone());
                return self.tell_of_spare(spare, &whole);
            }
        }
        if is_shown && (open.work.passed, open.work.record.last) != (passed, last) {
            tab::remember(open);
        }
        if open.is_attempt() && (*open.slot() != slot || open.work.passed != passed) {
            self.tidy(Some(slot.file().to_owned()));
            self.outdate_list();
        }
        if works_on {
            // If another tab has written into this lab, a reload would lose this tab's new input.
            self.keep_here();
        }
    }

    /// Notes in the storage what a person did and the simulator has not made an input yet. It is
    /// given again when the lab opens, so a reload loses nothing while the simulator is busy.
    pub(super) fn note_unkept(&mut self) {
        let opening = self.opening.as_ref().and_then(LabCommand::slot).cloned();
        let open = Some(self.open_lab()).filter(|open| open.exists());
        let Some(slot) = opening.or(open.map(|open| open.slot().clone())) else { return };
        let now = (slot, self.link.unkept());
        if now != self.unkept {
            let (before, inputs) = std::mem::replace(&mut self.unkept, now);
            if !inputs.is_empty() && before != self.unkept.0 {
                storage::set_unkept(&before, &[]);
            }
            storage::set_unkept(&self.unkept.0, &self.unkept.1);
        }
    }

    /// Ends a simulator that is stuck. A new one plays the open lab, without its last command if
    /// that was running.
    pub(super) fn break_off(&mut self) {
        let open = std::mem::take(self.open_lab());
        let last = open.work.inputs.iter().rfind(|act| act.input.runs());
        let was_running = last.is_some_and(|act| self.link.is_running(&act.input));
        let was_replaying = last.is_some() && self.starting.is_some() && open.journal.is_kept();
        worker::restart();
        self.link = super::Link::new(worker::send);
        self.out.extend([Action::Stuck(false), Action::Simulator(Said::now(Simulator::Coming(0)))]);
        (self.labs, self.opening, self.starting) = ([Open::default()].into(), None, None);
        if was_replaying {
            // The same replay would get stuck again, and only the student may shorten it.
            starting::mark(open.slot());
            return self.open(open.slot());
        }
        let text = open.work.head.text.clone();
        let begin = if was_running {
            self.without_last(open)
        } else {
            let slot = open.slot().clone();
            Begin { slot, journal: open.journal, text: None, work: Some(open.work), foreign: false }
        };
        self.start(Begin { text, ..begin });
    }

    /// The same lab once more, from its start.
    pub(super) fn restart(&mut self) {
        if !self.open_lab().exists() {
            return;
        }
        let open = self.open_lab();
        let (slot, file, head) =
            (open.slot().clone(), open.work.lesson.clone(), open.work.head.clone());
        if let (Some(model), None) = (Model::of_head(&head), &head.text) {
            return self.free(model, head.docker);
        }
        match head.text.filter(|_| lessons::find(&file).is_none()) {
            Some(text) => self.start_anew(slot, text),
            None => self.bring_anew(slot),
        }
    }

    /// Starts a lesson from its beginning. The open lab goes on while its text is fetched.
    pub(super) fn bring_anew(&mut self, slot: Slot) {
        if let Some(text) = lessons::embedded(slot.file(), Language::reader()) {
            return self.start_anew(slot, text.to_owned());
        }
        if !lessons::is_carried(slot.file()) {
            let file = slot.file().to_owned();
            return self.out.push(Action::Notice(Notice::UnknownLesson { file }));
        }
        fetch::bring(&slot, Language::reader(), None, &self.dispatch);
        self.fetching = Some(slot.clone());
        self.anew = Some(slot);
    }

    pub(super) fn start_anew(&mut self, slot: Slot, text: String) {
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
        if !lessons::is_carried(slot.file()) {
            // A work that holds its own text needs nothing of the host.
            let own = self.head_of(slot).and_then(|head| head.text);
            let text =
                own.ok_or_else(|| Notice::UnknownLesson { file: slot.file().to_owned() }.into());
            return self.out.push(Action::labs(LabCommand::Came(slot.clone(), text)));
        }
        match lessons::former(slot, self.brought_head(slot)) {
            Some(wanted) => fetch::bring_former(slot, wanted, &self.dispatch),
            None => {
                let own = self.head_of(slot).and_then(|head| head.text);
                fetch::bring(slot, self.language_of(slot), own, &self.dispatch);
            }
        }
    }

    /// Opens a lesson that was fetched, unless another lab was wanted meanwhile.
    pub(super) fn take_fetched(&mut self, slot: Slot, text: Result<String, Box<Notice>>) {
        if self.fetching.take_if(|wanted| *wanted == slot).is_none() {
            return;
        }
        match text {
            Ok(text) => self.out.push(Action::Fetched(slot, text)),
            Err(notice) => {
                self.out.push(Action::Notice(*notice));
                self.open_something();
            }
        }
    }

    /// The slot of the lab that is on its way, if one is.
    pub(crate) fn coming(&self) -> Option<&Slot> {
        self.fetching.as_ref().or_else(|| self.opening.as_ref()?.slot())
    }

    /// The slot by which an address names the lab that is on its way, or else the open one.
    pub(crate) fn slot(&self) -> Slot {
        self.coming().or(self.labs.back().map(Open::slot)).map(Slot::lasting).unwrap_or_default()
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

    /// Begins the lesson as it is today. What was done in its former text stays an attempt.
    pub(super) fn new_edition(&mut self) {
        let open = self.open_lab();
        if open.is_used() && open.journal.is_writer() {
            let slot = open.slot().clone();
            self.out.push(Action::Notice(Notice::Beside { slot }));
        }
        self.restart();
    }
}

/// A seed for a lab whose lesson has none. The browser's randomness chooses among labs; each lab
/// itself is repeatable.
pub(super) fn seed() -> u64 {
    u64::from(platform::random())
}
