//! Carries out what [`crate::state::reduce`] asks for. Only here does the page touch the storage,
//! the simulator and the browser's own things.
//!
//! | file | job |
//! |---|---|
//! | `address` | what the page's address asks for, and where a link leads |
//! | `labs`, `free_labs` | opens a lab, and keeps what is done in it |
//! | `entrance` | a teacher's lesson, its new version, and an exam's gate |
//! | `fetch`, `check` | brings a lesson's text, and has one from outside read |
//! | `works` | the list and the files of the kept works, and those of other tabs |
//! | `arrivals`, `students` | works that come from outside, and who is studying |
//! | `hand_out` | the link and the file for a class |
//! | `drafts` | the lesson that is being written |
//! | `recording` | the lesson that is being recorded, and its lab |
//! | `link` | the orders that the simulator has not carried out yet |
//! | `preview`, `echo` | what the page shows until it has |

pub(crate) mod address;
mod arrivals;
mod check;
mod drafts;
mod echo;
mod entrance;
mod fetch;
mod free_labs;
mod hand_out;
mod labs;
mod link;
mod preview;
mod recording;
mod students;
mod works;

use crate::files::{self, sort_out};
use crate::platform::worker::{self, Said};
use crate::platform::{deferred, dom, frame, live_preview, location, report, texts, web_view};
use crate::shared::{
    Destination, Effect, Intent, LabCommand, Menu, Mode, Notice, Reopen, WorkCommand,
};
use crate::state::Action;
use crate::storage::drafts::{Draft, Writer};
use crate::storage::portfolio::Entry;
use crate::storage::starting::Starting;
use crate::storage::{self, Attempts, Open, Pieces, Save, Slot};
use crate::teaching::building::Build;
use crate::teaching::draft::Write;
use crate::teaching::open_class::Grade;
use crate::teaching::recording::Record;
use crate::teaching::{self, writer};
use crate::{certificate, learning, lessons, rehearsing, revision, terminal};
use ::terminal::WorkbenchInput;
use gloo::events::EventListener;
use lesson::format::bundle::in_document;
use lesson::work::Student;
use lesson::{LabWord, Work};
use link::Link;
use locale::{Language, say, text};
use std::cell::RefCell;
use std::collections::VecDeque;
use support::Rc;
use wire::files::Told;
use wire::recording::Told as Recorded;
use wire::{Form, FromWorker, ToWorker};
use works::Listing;
use yew::Callback;

/// Carries effects out.
pub(crate) struct Effects {
    link: Link,
    /// The lab that the simulator is in, and behind it those that it is still to start. The last
    /// one is the open one.
    labs: VecDeque<Open>,
    /// The order that waits for the inputs of a lab or for its check, and those inputs.
    opening: Option<LabCommand>,
    pieces: Option<Pieces>,
    check: Option<check::Check>,
    /// Marks the lab that is being read or played again.
    starting: Option<Starting>,
    /// How that lab is to be opened.
    reopen: Reopen,
    /// A work that was read and is not open yet, for its slot.
    brought: Option<(Slot, Work)>,
    /// The slot of a lesson that starts anew when its text has come.
    anew: Option<Slot>,
    /// The slot of the lesson whose text is on its way.
    fetching: Option<Slot>,
    /// The slot and the inputs that were last noted as not kept yet.
    unkept: (Slot, Vec<WorkbenchInput>),
    /// How the work was kept when the page was told last.
    told: Save,
    /// The slots of `labs` and of the lab that is on its way, for work that ends later.
    open_slots: std::rc::Rc<RefCell<Vec<Slot>>>,
    listing: Listing,
    drafts: Writer,
    pause: Option<drafts::Pause>,
    /// The works of a file, until the student says whose they are.
    unclaimed: Vec<Work>,
    /// The works as they were when the student downloaded them to leave.
    downloaded: Vec<Entry>,
    /// This student gets her file again as soon as a work that it lacked has become hers.
    awaits_file: Option<Student>,
    /// This student has entered the exam with this edition, and the page has been loaded for that.
    examinee: Option<(u64, Student)>,
    /// The teacher's decisions that had no room in the storage.
    unkept_decisions: grading::Decisions,
    out: Vec<Action>,
    /// Another tab, or a later page of this one, may have changed the storage meanwhile.
    _returns: [EventListener; 2],
    /// Commands from the page that holds this one.
    _around: Option<EventListener>,
    dispatch: Callback<Action>,
}

impl Effects {
    /// Opens the lesson that the page's address names, the lab that was open last, or the first
    /// lesson.
    pub(crate) fn new(dispatch: Callback<Action>) -> (Self, Vec<Action>) {
        // The page listens to the origin that the address names, so the address is read first.
        let address = location::whole();
        let course = address::course();
        let stack = address::stack();
        let (first, then) = address::asked();
        worker::listen(
            dispatch.reform(|bytes| Action::Heard(Said::now(bytes))),
            dispatch.reform(|status| Action::Simulator(Said::now(status))),
        );
        live_preview::listen(dispatch.reform(|text: String| match Work::from_text(&text) {
            Ok(work) => Action::labs(LabCommand::OpenAsSent(work.into())),
            Err(error) => Action::Notice(Notice::plain(error.to_string())),
        }));
        let mut effects = Self {
            link: Link::new(worker::send),
            // The simulator begins in a lab without machines.
            labs: VecDeque::from([Open::default()]),
            opening: None,
            pieces: None,
            check: None,
            starting: None,
            reopen: Reopen::Whole,
            brought: None,
            anew: None,
            fetching: None,
            unkept: Default::default(),
            told: Save::default(),
            open_slots: std::rc::Rc::default(),
            listing: Listing::NeverMade,
            drafts: Writer::default(),
            pause: None,
            unclaimed: Vec::new(),
            downloaded: Vec::new(),
            awaits_file: None,
            examinee: None,
            unkept_decisions: grading::Decisions::default(),
            _returns: ["focus", "pageshow"].map(|event| {
                let look_again = dispatch.reform(|()| Action::custody(WorkCommand::LookAgain));
                EventListener::new(&gloo::utils::window(), event, move |_| look_again.emit(()))
            }),
            out: Vec::from_iter(address::unknown_language().map(Action::Notice)),
            _around: frame::listen(dispatch.reform(Action::Quote)),
            dispatch,
        };
        if !storage::exists() {
            effects.out.push(Action::Saved(Save::Absent));
        }
        // Nobody hands in a file from a platform or from a course's frame.
        if web_view::is_open() && frame::can_be_shared() && !frame::is_held() {
            effects.out.push(Action::Notice(Notice::WebView { address }));
        }
        let mut actions = effects.run(Effect::Labs(address::in_own_attempt(first)));
        let names_screen = matches!(then, Some(Action::Go(Destination::Screen(_))));
        if course.is_empty() && stack.is_empty() && !names_screen {
            actions.extend(effects.return_to_recorder());
        }
        actions.extend(course.into_iter().chain(then).chain(stack));
        actions.extend(effects.continue_after_switch());
        (effects, actions)
    }

    /// Whether the simulator has not finished the time of the last picture.
    pub(crate) fn is_behind(&self) -> bool {
        self.link.is_behind()
    }

    /// Whether the simulator is about to answer something that a person did.
    pub(crate) fn is_answering(&self) -> bool {
        self.link.is_answering()
    }

    /// Whether a lesson's text is being downloaded.
    pub(crate) const fn is_fetching(&self) -> bool {
        self.fetching.is_some()
    }

    /// The action for a simulator that has begun or ceased to be stuck.
    pub(crate) fn watch(&mut self) -> Option<Action> {
        self.link.watch(dom::milliseconds()).map(Action::Stuck)
    }

    /// Carries an effect out; what follows comes back.
    pub(crate) fn run(&mut self, effect: Effect) -> Vec<Action> {
        match effect {
            Effect::Theme(dark) => {
                let name = if dark { "dark" } else { "light" };
                dom::set_root("data-theme", name);
                storage::set_setting("theme", name);
            }
            Effect::BringLanguage(language) => bring_language(language, self.dispatch.clone()),
            Effect::Language(language) => self.speak(language),
            Effect::Keep(name, value) => _ = storage::set_setting(name, &value),
            Effect::Download { name, text } => self.out.extend(download(&name, &text)),
            Effect::KeepHelp(help) => self.open_lab().keep_help(help),
            Effect::KeepRevised(mark) => deferred::run(|| mark.store()),
            Effect::CountWorks => self.count_works(),
            Effect::Copy(text) => dom::copy(&text),
            Effect::KeepUnsaved(texts) => storage::set_unsaved(self.open_lab().slot(), &texts),
            Effect::Cursor(units) => dom::put_cursor_soon(writer::FIELD, units),
            Effect::Reload => dom::reload(),
            // These happen when the page is drawn.
            Effect::Focus | Effect::Reveal(_) => {}
            Effect::Ask(intent) => self.out.push(Action::Page(intent)),
            Effect::Read(target, handed) => {
                let dispatch = self.dispatch.clone();
                wasm_bindgen_futures::spawn_local(async move {
                    let tell = |told| vec![Action::Notice(Notice::files(told))];
                    let actions = match files::read::read(handed).await {
                        Some(files) if files.is_empty() => tell(Told::Empty),
                        Some(files) => sort_out(target, files),
                        None => tell(Told::TooMany),
                    };
                    actions.into_iter().for_each(|action| dispatch.emit(action));
                });
            }
            Effect::Look(file, text) => deferred::run(|| self.edit_draft(Draft { file, text })),
            Effect::AwaitPause => deferred::run(|| self.await_pause()),
            Effect::ReplaceDraft(file, text) => {
                deferred::run(|| self.replace_draft(Draft { file, text }))
            }
            Effect::Draft(origin) => deferred::run(|| self.open_draft(origin)),
            Effect::LeaveRecorder => recording::leave_recorder(),
            Effect::OpenRecording(then) => deferred::run(|| self.open_recording(then)),
            Effect::KeepRecordedLab => self.keep_recorded_lab(),
            Effect::KeepCourse(text) => deferred::run(|| self.keep_course(&text)),
            Effect::KeepVersions(texts) => deferred::run(|| self.keep_versions(&texts)),
            Effect::ForgetExams => storage::handed_out::forget_exams(),
            Effect::HandOutOpenLesson => deferred::run(|| self.hand_out_open_lesson()),
            Effect::Count(input) => deferred::run(|| self.grade(input)),
            Effect::KeepDecisions(newer) => deferred::run(|| self.keep_decisions(newer)),
            Effect::Rehearse(stack) => {
                let asked = wire::rehearsing::Asked::FromLab { stack, slot: self.slot().key() };
                self.link.give(ToWorker::Rehearse(asked));
            }
            Effect::KeepStack(form, report) => storage::set_stack([&form, &report]),
            Effect::Go(place) => self.go(place),
            Effect::Labs(order) => self.keep(order),
            Effect::WorkCommand(order) => self.look_after(order),
            // The preview has played the solutions, so its work must not reach a teacher.
            Effect::Workbench(ToWorker::Share(_) | ToWorker::ShareSight(_) | ToWorker::Outside)
                if live_preview::is_open() =>
            {
                self.out.push(Action::Notice(Notice::plain(say!("page.preview-keeps-nothing"))));
            }
            // Handing in must not wait for a lab that does not open.
            Effect::Workbench(ToWorker::Share(Form::All(student, purpose)))
                if !self.link.is_ready() =>
            {
                self.gather(student, None, purpose);
            }
            Effect::Workbench(order) => self.link.give(order),
            Effect::Listens(listens) => self.link.listens(listens),
            Effect::Hear(bytes) => {
                self.link.hear(&bytes).into_iter().for_each(|news| self.take(news));
            }
        }
        self.finish()
    }

    fn speak(&mut self, language: Language) {
        language.choose();
        storage::set_setting("language", language.tag());
        self.link.give(ToWorker::Language(language));
        self.follow_language();
    }

    /// The actions of an effect, with what it changed of the picture and of how the work is kept.
    fn finish(&mut self) -> Vec<Action> {
        if self.opening.is_none() && !self.link.is_starting() {
            (self.starting, self.reopen) = (None, Reopen::Whole);
        }
        self.note_unkept();
        self.open_slots
            .replace(self.labs.iter().map(Open::slot).chain(self.coming()).cloned().collect());
        let save = self.open_lab().journal.state();
        if std::mem::replace(&mut self.told, save) != save {
            self.out.push(Action::Saved(save));
        }
        dom::set_busy(self.link.is_open() || self.opening.is_some() && self.starting.is_some());
        let mut actions = std::mem::take(&mut self.out);
        actions.extend(self.link.publish().map(|frame| Action::Frame(Box::new(frame))));
        actions
    }

    /// Acts on what the simulator says.
    fn take(&mut self, news: FromWorker) {
        let action = match news {
            FromWorker::Begun => return self.close_oldest(),
            FromWorker::Played(_) => unreachable!("the link keeps this for its picture"),
            FromWorker::Searching => return self.link.let_search(),
            FromWorker::Preview(lesson) => return self.link.show_early(*lesson),
            FromWorker::Checked(text, edition) => return self.take_check(&text, edition),
            FromWorker::Keep(change) => return self.keep_change(change),
            FromWorker::All(student, work, purpose) => {
                return self.gather(student, Some(&work), purpose);
            }
            FromWorker::Archive(name, bytes) => return self.out.extend(download(&name, bytes)),
            FromWorker::OneFile(link) => {
                return deferred::run(|| offer_one_file(link, self.dispatch.clone()));
            }
            FromWorker::Fetch(addresses) => {
                return fetch::ask_github(addresses, self.dispatch.clone());
            }
            FromWorker::HandOut(hand_out) => return deferred::run(|| self.take_hand_out(hand_out)),
            FromWorker::Built(built) => Action::Teach(teaching::Action::Build(Build::Heard(built))),
            FromWorker::Download(name, text) => return self.out.extend(download(&name, &text)),
            FromWorker::Outside(end) => return dom::open_tab(&(location::base() + &end)),
            FromWorker::Link(link) => Action::Notice(Notice::of_link(link, &location::base())),
            FromWorker::EditsSaved(edits, form) => Action::EditsSaved(edits, form),
            FromWorker::Report { shown, end, secrets } => {
                return report::difference(&shown, &end, &secrets.join(", "));
            }
            FromWorker::Rehearsed(told) => Action::Rehearse(rehearsing::Action::Heard(told)),
            FromWorker::Explained(playlist) => {
                Action::Map(crate::map::Action::Play(Some(Rc::new(playlist))))
            }
            FromWorker::Frame(frame) => Action::Frame(frame),
            FromWorker::Terminal(machine) if self.link.was_early() => {
                Action::Terminal(terminal::Action::Resume(machine))
            }
            FromWorker::Terminal(machine) => Action::Terminal(terminal::Action::Open(machine)),
            FromWorker::File(path) => Action::Page(Intent::OpenFile(path, None)),
            FromWorker::Browser => Action::Page(Intent::Mode(Mode::Browser)),
            FromWorker::Certified(counted) => {
                Action::Certify(certificate::Action::Counted(counted))
            }
            FromWorker::Revised(collected) => {
                Action::Revise(revision::Action::Collected(collected))
            }
            FromWorker::Notice(notice) => Action::Notice(notice.into()),
            FromWorker::Counted(counted) => {
                Action::Teach(teaching::Action::Grade(Grade::Heard(counted)))
            }
            FromWorker::Draft(file, text) => write(Write::Text(file, text.into())),
            FromWorker::StepAdded(text, place) => write(Write::StepAdded(text, place)),
            FromWorker::Recorded(Recorded::Keep(text)) => return self.keep_recording(&text),
            FromWorker::Recorded(Recorded::Lab(work)) => return self.open_recorded_lab(*work),
            FromWorker::Recorded(Recorded::Unopened { name, text, reason }) => {
                self.out.push(write(Write::Text(name, text.into())));
                Action::Notice(Notice::plain(reason))
            }
            FromWorker::Recorded(told) => recording::record(Record::Heard(told)),
            FromWorker::Found(text, found) => write(Write::Found(text.into(), Rc::new(found))),
            FromWorker::Validation(validation, found) => {
                write(Write::Validation(validation, Rc::new(found)))
            }
            FromWorker::Imported(name, text) => Action::labs(LabCommand::dropped(&name, text)),
            FromWorker::Word { word, step } => return self.out.extend(action_of(word, step)),
        };
        self.out.push(action);
    }

    fn keep(&mut self, mut order: LabCommand) {
        if order.opens_another() {
            (self.fetching, self.check) = (None, None);
            self.anew.take_if(
                |slot| !matches!(&order, LabCommand::ReadLesson { slot: it, .. } if it == slot),
            );
            if let Some(opening) = self.opening.take() {
                // What was typed for the lab that did not open is not meant for this one.
                self.link.forget_held();
                self.starting = None;
                if matches!(order, LabCommand::Restart) {
                    // The lab on the screen has not started yet, and the one before it is not
                    // meant.
                    order = opening;
                }
            }
        }
        self.carry_out(order);
    }

    fn carry_out(&mut self, order: LabCommand) {
        match order {
            LabCommand::Model(model, docker) => self.free(model, docker),
            LabCommand::FreeWith(shape, docker) => self.free_with(&shape, docker),
            LabCommand::FreeLab => self.open(&storage::free_lab()),
            LabCommand::Open(slot) => self.enter(&lessons::place(slot), Self::open),
            LabCommand::OpenSlot(slot) => self.enter(&slot, Self::resume),
            LabCommand::Restore(slot) => self.open(&slot),
            LabCommand::TryLesson { slot, text } => {
                self.anew = Some(slot.clone());
                self.read(slot, text);
            }
            LabCommand::ReadLesson { slot, text } => self.read(slot, text),
            LabCommand::ImportPage { slot, text, beside } => self.import(&slot, text, beside),
            LabCommand::Came(slot, text) => self.take_fetched(slot, text),
            LabCommand::OpenWork(text) => self.open_work(&text),
            LabCommand::OpenAsSent(work) => self.open_as_sent(*work),
            LabCommand::FetchLesson(address) => {
                fetch::bring_from(&address, &self.dispatch, |name, text| {
                    Action::labs(LabCommand::dropped(&name, text))
                })
            }
            LabCommand::FetchStack(address) => {
                fetch::bring_from(&address, &self.dispatch, |_, text| {
                    Action::Rehearse(rehearsing::Action::Text(text))
                })
            }
            LabCommand::Restart => {
                self.open_lab().leave();
                self.restart();
            }
            LabCommand::Anew(slot) => {
                Attempts::of(slot.file()).leave_current();
                self.bring_anew(slot);
            }
            LabCommand::BeginExam(gate, student) => self.begin_exam(*gate, student),
            LabCommand::LeaveCourse => crate::lessons::own_course::leave(),
            LabCommand::Reopen(slot, how) => self.reopen(&slot, how),
            LabCommand::Pieces(slot, pieces) if pieces.failed => self.ask_again(slot),
            LabCommand::Pieces(slot, pieces) => self.take_pieces(&slot, pieces),
            LabCommand::NewEdition => self.new_edition(),
            LabCommand::Replay { from, file, text } => self.replay(from, file, text),
            LabCommand::BeginReplay(work) => self.begin_replay(*work),
            LabCommand::KeepHere => self.keep_here(),
            LabCommand::TakeBack => self.open_lab().take_back(),
            LabCommand::BreakOff => self.break_off(),
        }
    }
}

const fn write(write: Write) -> Action {
    Action::Teach(teaching::Action::Write(write))
}

/// Fetches the texts of a language, and then lets the page speak it.
fn bring_language(language: Language, dispatch: Callback<Action>) {
    wasm_bindgen_futures::spawn_local(async move {
        if recording::is_recorder_open() {
            texts::bring_later(language).await;
        }
        dispatch.emit(match texts::bring(language).await {
            true => Action::Speak(language),
            false => Action::Notice(Notice::plain(say!("page.no-language"))),
        });
    });
}

/// Offers the page as one document, which `cargo xtask` writes beside it, with a course in it.
fn offer_one_file(link: String, dispatch: Callback<Action>) {
    wasm_bindgen_futures::spawn_local(async move {
        let page = web_common::browser::file_of_page("enxame.html").await;
        let with_course = |page: Vec<u8>| in_document(&String::from_utf8_lossy(&page), &link);
        dispatch.emit(match page.and_then(|page| with_course(page).ok_or_else(String::new)) {
            Ok(text) => Action::Page(Intent::Download {
                name: text!("page.file.course").read().into(),
                text,
            }),
            Err(reason) => Action::Notice(Notice::plain(say!("page.build.no-site", reason))),
        });
    });
}

/// Offers a file. Where the browser refuses, a notice names the file.
fn download(name: &str, content: impl AsRef<[u8]>) -> Option<Action> {
    dom::download(name, content.as_ref())
        .err()
        .map(|_| Action::Notice(Notice::plain(name.to_owned())))
}

/// A typed lab word does what its button does.
fn action_of(word: LabWord, step: Option<String>) -> Option<Action> {
    Some(match word {
        LabWord::Hint => Action::Learn(learning::Action::Hint),
        LabWord::Step => Action::Learn(learning::Action::Step),
        LabWord::Solution => Action::Learn(learning::Action::Solution(step?)),
        LabWord::Undo => Action::Page(Intent::Undo),
        LabWord::Redo => Action::Redo,
        LabWord::Restart => Action::labs(LabCommand::Restart),
        LabWord::Share => Action::Page(Intent::Share(Form::Link)),
        LabWord::Help => Action::Page(Intent::Menu(Some(Menu::Help))),
    })
}
