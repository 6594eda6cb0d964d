//! The works that are kept: their list on the home, their files, and those of other tabs.

use super::{Effects, download};
use crate::lessons::own_course;
use crate::platform::{deferred, frame};
use crate::shared::{HandIn, Intent, LabCommand, Notice, Screen, WorkCommand};
use crate::state::Action;
use crate::storage::portfolio::{Entry, Gathered, InHand};
use crate::storage::rule::Summary;
use crate::storage::{self, Attempts, Journal, Open, Save, Seat, Slot, Unread};
use crate::{certificate, home, learning, lessons, revision};
use gloo_timers::future::TimeoutFuture;
use lesson::Work;
use lesson::work::{self, Student};
use locale::{say, text};
use support::Rc;
use wasm_bindgen_futures::spawn_local;
use wire::Purpose;

/// Real milliseconds after which a database that did not answer is asked again.
const AGAIN_MS: u32 = 1000;

/// File systems take names of 255 bytes, and a browser drops a download with a longer one.
const MAX_NAME_BYTES: usize = 80;

/// How the home's list of works stands to the storage. It is made only while the home is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Listing {
    NeverMade,
    Hidden,
    Stale,
    Fresh,
}

impl Effects {
    pub(super) fn look_after(&mut self, order: WorkCommand) {
        match order {
            WorkCommand::Receive(text) => self.receive(text),
            WorkCommand::Download(slot) => self.download_one(slot),
            WorkCommand::Delete(listed) => self.delete(&listed),
            WorkCommand::DownloadDamaged(slot) => {
                let text = Journal::of(&slot).aside().unwrap_or_default();
                self.out.extend(download(text!("page.file.copy").read(), text));
            }
            WorkCommand::DeleteDamaged(slot) => Journal::of(&slot).forget_aside(),
            WorkCommand::Choose(attempt) => Seat::present().choose(&attempt),
            WorkCommand::Include(work, student) => self.include(&work, student),
            WorkCommand::AskWhose(slot) => self.ask_about_kept(slot),
            WorkCommand::Answer(arrival, whose) => self.take_answer(arrival, whose),
            WorkCommand::BringIntoCourse => self.bring_into_course(),
            WorkCommand::TakenIn { lesson } => self.follow_taken(lesson),
            WorkCommand::LookAgain => self.look_again(),
            WorkCommand::Sign(student, then) => self.sign(student, then),
            WorkCommand::EnterExam(gate, student) => self.enter_exam(gate, student),
            WorkCommand::Rename(student, then) => self.rename(student, *then),
            WorkCommand::Change(seat) => self.change_student(seat),
            WorkCommand::Become(newcomer, seeds) => self.become_student(newcomer, &seeds),
            WorkCommand::Switch(seat) => self.switch_to(seat),
            WorkCommand::Leave => self.leave_browser(),
        }
        self.outdate_list();
    }

    /// Tells the storage which labs this page has open, at whatever later time it asks.
    pub(super) fn is_open(&self) -> impl Fn(&Slot) -> bool + use<> {
        let open_slots = std::rc::Rc::clone(&self.open_slots);
        move |slot| open_slots.borrow().contains(slot)
    }

    /// Applies the rule of attempts to a lesson's file, or else to all of them.
    pub(super) fn tidy(&self, file: Option<String>) {
        let (is_open, dispatch) = (self.is_open(), self.dispatch.clone());
        spawn_local(async move {
            let before = Seat::present().notes();
            match file {
                Some(file) => Attempts::of(&file).tidy(&is_open).await,
                None => Seat::present().tidy(&is_open).await,
            }
            if Seat::present().notes() != before {
                dispatch.emit(Action::custody(WorkCommand::LookAgain));
            }
        });
    }

    fn look_again(&mut self) {
        if Seat::present().is_given_up() {
            return self.load_home();
        }
        self.out.extend(Seat::present().student().map(Action::Named));
    }

    pub(super) fn outdate_list(&mut self) {
        if self.listing == Listing::Fresh {
            self.listing = Listing::Stale;
        }
    }

    pub(super) fn entries(&mut self) -> Vec<Entry> {
        Seat::present().list(InHand::of(self.open_lab()).as_ref())
    }

    pub(super) fn count_works(&mut self) {
        let ready = lessons::progress::Progress::of_works(&self.entries());
        self.out.push(Action::Learn(learning::Action::Ready(ready)));
    }

    /// The actions that bring the home up to date, if it is shown and is not.
    pub(crate) fn list_works(&mut self, is_home_shown: bool) -> Vec<Action> {
        match (is_home_shown, self.listing) {
            (false, Listing::NeverMade) | (true, Listing::Fresh) => return Vec::new(),
            (false, Listing::Hidden | Listing::Stale | Listing::Fresh) => {
                self.listing = Listing::Hidden;
                return Vec::new();
            }
            (true, Listing::NeverMade) => self.tidy(None),
            (true, Listing::Hidden) => self.tidy(Some(self.slot().file().to_owned())),
            (true, Listing::Stale) => {}
        }
        self.listing = Listing::Fresh;
        let works = self.entries();
        let of_other_title = |entry: &&Entry| own_course::name_here(&entry.summary).is_some();
        let mut others = Seat::occupied();
        others.retain(|(seat, _)| *seat != Seat::present());
        let kept = home::State {
            ready: lessons::progress::Progress::of_works(&works),
            of_other_title: works.iter().filter(of_other_title).count(),
            works,
            damaged: Seat::present().damaged(),
            lessons: unlisted_lessons(),
            others,
        };
        let ready = learning::Action::Ready(kept.ready.clone());
        vec![Action::Kept(Rc::new(kept)), Action::Learn(ready)]
    }

    fn download_one(&mut self, slot: Slot) {
        let (in_hand, dispatch) = (InHand::of(self.open_lab()), self.dispatch.clone());
        spawn_local(async move {
            let action = match Seat::present().single(&slot, in_hand.as_ref()).await {
                Ok(work) => download(text!("page.file.work").read(), work.to_text()),
                Err(Unread::Damaged(text)) => download(text!("page.file.copy").read(), text),
                Err(Unread::Now) => Some(Action::Notice(Notice::plain(say!("page.works.not-now")))),
            };
            action.into_iter().for_each(|action| dispatch.emit(action));
        });
    }

    fn delete(&mut self, listed: &Summary) {
        // Another tab may have put a better work into that slot since it was listed.
        if !self.entries().iter().any(|entry| entry.summary == *listed) {
            return self.out.push(Action::Notice(Notice::plain(say!("page.works.changed"))));
        }
        // A learning platform knows an exam's beginning only by its work.
        if listed.is_exam && listed.note.standing.is_own() && !frame::can_be_shared() {
            return self.out.push(Action::Notice(Notice::plain(say!("page.works.exam-stays"))));
        }
        let attempts = Attempts::of(listed.slot.file());
        attempts.delete(&listed.slot);
        let open = self.open_lab();
        if *open.slot() == listed.slot {
            let next = attempts.current().filter(|_| !open.is_free());
            *open = Open::default();
            self.out.push(Action::labs(next.map_or(LabCommand::FreeLab, LabCommand::Restore)));
            self.out.push(Action::Page(Intent::Screen(Screen::Home)));
        } else if open.journal.state() == Save::Full {
            open.secure();
        }
    }

    /// Says where the whole of a work is kept. Without room for it, the file is what is left.
    pub(super) fn tell_of_spare(&mut self, slot: Option<Slot>, work: &Work) {
        match slot {
            Some(slot) => self.out.push(Action::Notice(Notice::Beside { slot })),
            None => self.download_unkept(work),
        }
    }

    pub(super) fn download_unkept(&mut self, work: &Work) {
        let student = Seat::present().student().unwrap_or_default();
        let text = work.clone().signed(student, work.passed.unwrap_or(0)).to_text();
        self.out.extend(download(text!("page.file.work").read(), text));
        self.out.push(Action::Notice(Notice::OnlyInFile(say!("page.works.only-in-file"))));
    }

    /// The browser does not give out what is kept of a lab that shall be opened. It often does a
    /// moment later; until then nothing of it is touched.
    pub(super) fn ask_again(&mut self, slot: Slot) {
        if self.opening.as_ref().and_then(LabCommand::slot) != Some(&slot) {
            return;
        }
        if Journal::of(&slot).is_newer() {
            return self.out.push(Action::Notice(Notice::BadWork { newer: true }));
        }
        self.out.push(Action::Notice(Notice::Unread { slot: slot.clone() }));
        let dispatch = self.dispatch.clone();
        spawn_local(async move {
            TimeoutFuture::new(AGAIN_MS).await;
            let pieces = storage::pieces(&slot).await;
            dispatch.emit(Action::labs(LabCommand::Pieces(slot, pieces)));
        });
    }

    /// Another page wrote into this lab. An attempt goes on in another slot. Any other lab has an
    /// address, so it stays, and what the other page did is put beside it.
    pub(super) fn keep_here(&mut self) {
        let open = self.open_lab();
        if !open.exists() || open.journal.state() != Save::Elsewhere {
            return;
        }
        if open.is_attempt() || !open.journal.is_kept() {
            return open.secure();
        }
        let (slot, own, dispatch) =
            (open.slot().clone(), open.work.inputs.clone(), self.dispatch.clone());
        spawn_local(async move {
            // Where there is no room for both, or theirs cannot be read, the file is what is left.
            let as_file = |text: &str| {
                if let Some(action) = download(text!("page.file.other-tab").read(), text) {
                    dispatch.emit(action);
                }
            };
            let journal = Journal::of(&slot);
            match journal.peek().await {
                Ok(theirs) if own.starts_with(&theirs.inputs) => {}
                Ok(theirs) => match journal.keep_beside(&theirs) {
                    Some(slot) => dispatch.emit(Action::Notice(Notice::Aside { slot })),
                    None => as_file(&theirs.to_text()),
                },
                Err(Unread::Damaged(text)) => as_file(&text),
                Err(Unread::Now) => {
                    dispatch.emit(Action::Notice(Notice::Unread { slot }));
                    TimeoutFuture::new(AGAIN_MS).await;
                    dispatch.emit(Action::labs(LabCommand::KeepHere));
                    return;
                }
            }
            dispatch.emit(Action::labs(LabCommand::TakeBack));
        });
    }

    /// Puts the student's works into a file under her name. `shown` is the simulator's work.
    pub(super) fn gather(&mut self, student: Student, shown: Option<&Work>, purpose: Purpose) {
        let mut in_hand = InHand::of(&self.labs[0]);
        // The simulator may show an earlier instant, of which only the page has the rest.
        if let Some(InHand { work, .. }) = &mut in_hand
            && let Some(shown) = shown
            && work.inputs.len() == shown.inputs.len()
            && work.now <= shown.now
        {
            (work.now, work.seen, work.passed) = (shown.now, shown.seen, shown.passed);
        }
        if purpose == Purpose::Leaving {
            self.downloaded = self.entries();
        }
        let left_out = Seat::present().not_downloaded(&self.downloaded).len();
        // The student has been asked about the open lab's text.
        let mut unsaved = Seat::present().with_unsaved_text();
        unsaved.retain(|slot| *slot != self.slot() && purpose.is_download());
        self.out.extend(
            unsaved.into_iter().map(|slot| Action::Notice(Notice::UnsavedElsewhere { slot })),
        );
        let dispatch = self.dispatch.clone();
        spawn_local(async move {
            let Gathered { works, missing, contents } =
                Seat::present().gather(&student, in_hand).await;
            let file = (!works.is_empty()).then(|| file_name(&student));
            let text = work::all_to_text(works);
            if purpose == Purpose::Revision {
                return deferred::run(|| {
                    let marks = storage::revised::marks();
                    let gathered =
                        revision::Action::Gathered { file: text, unread: missing, marks };
                    dispatch.emit(Action::Revise(gathered));
                });
            }
            if purpose == Purpose::Certificate {
                dispatch.emit(Action::Certify(certificate::Action::Gathered(text)));
            } else if let Some(refused) = file.as_ref().and_then(|file| download(file, text)) {
                dispatch.emit(refused);
            } else {
                let hand_in = HandIn { file: file.clone(), contents, student };
                dispatch.emit(Action::Notice(Notice::HandIn(hand_in.into())));
                if purpose == Purpose::Leaving && missing.is_empty() {
                    dispatch.emit(Action::Notice(Notice::ConfirmLeaving { file, left_out }));
                }
            }
            if !missing.is_empty() {
                dispatch.emit(Action::Notice(Notice::Missing { slots: missing }));
            }
        });
    }
}

fn file_name(student: &Student) -> String {
    let letters = student.name.chars().filter(|c| c.is_alphanumeric() || *c == ' ');
    let name = letters.collect::<String>().trim().replace(' ', "-").to_lowercase();
    let name = &name[..name.floor_char_boundary(MAX_NAME_BYTES)];
    ["enxame", if name.is_empty() { "" } else { "-" }, name, ".json"].concat()
}

/// The latest attempt at each lesson that no row of the course leads to, by their titles.
fn unlisted_lessons() -> Vec<Summary> {
    let mut all: Vec<Summary> = Vec::new();
    for attempt in Seat::present().latest_attempts(|slot| !slot.file().is_empty() && !has_row(slot))
    {
        if all.iter().all(|later| !later.is_listed_with(&attempt)) {
            all.insert(all.partition_point(|other| other.title < attempt.title), attempt);
        }
    }
    all
}

/// Where two lessons were merged, the successor's row opens only one of their works.
fn has_row(slot: &Slot) -> bool {
    lessons::find(slot.file()).is_some_and(|lesson| {
        lesson.file == slot.file()
            || lessons::place(Slot::Lesson(lesson.file.to_owned())).file() == slot.file()
    })
}
