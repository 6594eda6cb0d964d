//! Everything a learner did, in one file: to go on at another computer, or to hand it in. And such
//! a file again: what it holds is kept beside what is here, and replaces nothing.

use super::{Effects, download};
use crate::shared::{Keeping, Notice};
use crate::state::Action;
use crate::storage::{self, Journal, Save, Slot, Unread};
use crate::{certificate, learning, lessons};
use gloo::timers::future::TimeoutFuture;
use lesson::work::{self, LESSON_LINK, Student, WorkError};
use lesson::{Lesson, Work};
use locale::text;
use share::Rc;
use wire::Purpose;
use wire::lessons::Listed;

/// Real milliseconds after which a database that did not answer is asked again.
const AGAIN_MS: u32 = 1000;

/// Keeps a work that is not open. Whether there was room.
fn keep(slot: &Slot, work: &Work) -> bool {
    let mut journal = Journal::of(slot);
    journal.begin(work);
    journal.clock(work.now, work.passed.unwrap_or(0));
    let kept = journal.state() == Save::Kept;
    if !kept {
        // Half of it would only take the room of other work.
        journal.forget();
    }
    kept
}

impl Effects {
    /// Keeps a work whose own place is about to hold something else, and says where it is.
    pub(super) fn put_beside(&mut self, work: &Work) {
        let slot = Slot::beside(work);
        if keep(&slot, work) {
            self.out.push(Action::Notice(Notice::Beside { slot }));
        } else {
            // Without room for both, the file is what is left.
            self.out.extend(download(text!("page.file.work").read(), work.to_text()));
        }
    }

    /// The browser does not give out what is kept of a lab that shall be opened. It often does a
    /// moment later; until then nothing of it is touched.
    pub(super) fn ask_again(&mut self, slot: Slot) {
        if self.opening.as_ref().and_then(Keeping::slot) != Some(&slot) {
            return;
        }
        self.out.push(Action::Notice(Notice::Unread { slot: slot.clone() }));
        let dispatch = self.dispatch.clone();
        wasm_bindgen_futures::spawn_local(async move {
            TimeoutFuture::new(AGAIN_MS).await;
            let pieces = storage::pieces(&slot).await;
            dispatch.emit(Action::labs(Keeping::Pieces(slot, pieces)));
        });
    }

    /// Another page wrote into this lab. What it did there is put beside it, and then this page
    /// keeps its own.
    pub(super) fn keep_here(&mut self) {
        let open = self.open_lab();
        if open.journal.state() != Save::Elsewhere {
            return;
        }
        let (slot, own, dispatch) =
            (open.slot.clone(), open.work.acts.clone(), self.dispatch.clone());
        wasm_bindgen_futures::spawn_local(async move {
            // Where there is no room for both, or theirs cannot be read, the file is what is left.
            let as_file = |text: &str| {
                if let Some(action) = download(text!("page.file.other-tab").read(), text) {
                    dispatch.emit(action);
                }
            };
            match storage::peek(&slot).await {
                Ok(theirs) if own.starts_with(&theirs.acts) => {}
                Ok(theirs) => {
                    let work = theirs.work(slot.file());
                    let beside = Slot::beside(&work);
                    if keep(&beside, &work) {
                        dispatch.emit(Action::Notice(Notice::Aside { slot: beside }));
                    } else {
                        as_file(&work.to_text());
                    }
                }
                Err(Unread::Damaged(text)) => as_file(&text),
                Err(Unread::Now) => {
                    dispatch.emit(Action::Notice(Notice::Unread { slot }));
                    TimeoutFuture::new(AGAIN_MS).await;
                    dispatch.emit(Action::labs(Keeping::KeepHere));
                    return;
                }
            }
            dispatch.emit(Action::labs(Keeping::TakeBack));
        });
    }

    /// Puts all own labs into a file under the learner's name. `open` is the simulator's work.
    pub(super) fn gather(&self, student: Student, open: Work, purpose: Purpose) {
        let slot = &self.labs[0].slot;
        let open = slot.is_own().then_some(open);
        let others = storage::slots().into_iter().filter(|other| other.is_own() && other != slot);
        let (others, dispatch) = (others.collect::<Vec<_>>(), self.dispatch.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let mut works: Vec<Work> = open.into_iter().collect();
            let mut missing = Vec::new();
            for slot in others {
                let Ok(kept) = storage::peek(&slot).await else {
                    missing.push(slot);
                    continue;
                };
                let passed = kept.passed;
                works.push(kept.work(slot.file()).signed(student.clone(), passed));
            }
            works.retain(|work| work.acts.iter().any(|act| act.deed.runs()));
            let letters = student.name.chars().filter(|c| c.is_alphanumeric() || *c == ' ');
            let name = letters.collect::<String>().trim().replace(' ', "-").to_lowercase();
            let file = ["enxame", if name.is_empty() { "" } else { "-" }, &name, ".json"].concat();
            let text = work::all_to_text(works);
            let action = match purpose {
                Purpose::Download => download(&file, &text),
                Purpose::Certificate => Some(Action::Certify(certificate::Action::Gathered(text))),
            };
            action.into_iter().for_each(|action| dispatch.emit(action));
            if !missing.is_empty() {
                dispatch.emit(Action::Notice(Notice::Missing { slots: missing }));
            }
        });
    }

    /// Opens a work from a link or a file, beside what is kept here of the same lesson.
    pub(super) fn open_work(&mut self, text: &str) {
        if text.starts_with(LESSON_LINK) {
            self.open_linked_lesson(text);
            return;
        }
        let read = if text.trim_start_matches('\u{feff}').trim_start().starts_with('{') {
            work::all_from_text(text)
        } else {
            Work::from_link(text).map(|work| vec![work])
        };
        let read = match read {
            Ok(works) => match <[Work; 1]>::try_from(works) {
                Ok([work]) => Ok(work),
                Err(works) => return self.keep_all(works),
            },
            Err(error) => Err(error),
        };
        match read {
            Ok(work)
                if work.head.text.is_none()
                    && !(work.lesson.is_empty() || lessons::known(&work.lesson)) =>
            {
                self.out.push(Action::Notice(Notice::UnknownLesson { file: work.lesson }));
                self.open_something();
            }
            Ok(work) => {
                let slot = Slot::beside(&work);
                // Opened before: whoever went on with it there finds that.
                if !storage::is_kept(&slot) {
                    self.brought = Some((slot.clone(), work));
                }
                self.open(&slot);
            }
            Err(error) => self.bad_work(&error),
        }
    }

    fn bad_work(&mut self, error: &WorkError) {
        let newer = matches!(error, WorkError::Newer(_));
        self.out.push(Action::Notice(Notice::BadWork { newer }));
        self.open_something();
    }

    /// The same link leads to the same lab: a learner who follows it again finds the work there.
    fn open_linked_lesson(&mut self, link: &str) {
        match work::lesson_from_link(link) {
            Ok(text) => {
                let slot = Slot::Lesson(format!("aula-{:x}.md", share::fnv(text.as_bytes())));
                if storage::is_kept(&slot) {
                    self.open(&slot);
                } else {
                    self.read(slot, text);
                }
            }
            Err(error) => self.bad_work(&error),
        }
    }

    /// Tells the page of the kept labs that the course does not list.
    pub(super) fn list_kept(&mut self) {
        // Where two lessons were merged, the successor's row opens only one of their works.
        let is_hidden = |slot: &Slot, lesson: &Listed| {
            matches!(slot, Slot::Lesson(_))
                && lessons::place(Slot::Lesson(lesson.file.to_owned())) != *slot
        };
        let is_unlisted = |slot: &Slot| {
            slot.is_own() && lessons::find(slot.file()).is_none_or(|it| is_hidden(slot, it))
        };
        let listed = |slot: Slot| {
            let text = Journal::of(&slot).head()?.text?;
            let title = Some(Lesson::header(&text).title).filter(|title| !title.is_empty());
            Some((title.unwrap_or_else(|| slot.key()), slot))
        };
        let mut all: Vec<_> =
            storage::slots().into_iter().filter(is_unlisted).filter_map(listed).collect();
        all.sort();
        self.out.push(Action::KeptLessons(Rc::new(all)));
        self.list_free_labs();
    }

    /// Keeps the works of a file. Where there is work here already, it stays as it is.
    fn keep_all(&mut self, works: Vec<Work>) {
        let (mut kept, mut lost, mut beside, mut passed) = (0, 0, Vec::new(), Vec::new());
        let mut for_open = None;
        for work in works {
            passed.push((work.lesson.clone(), work.passed.unwrap_or(0) as usize));
            let (mut slot, open) = (Slot::from_key(&work.lesson), self.open_lab());
            let is_open = open.exists() && open.slot == slot;
            let is_used = match is_open {
                // A file can hold two works of one lesson, and only one gets the lesson's place.
                true => open.is_used() || for_open.is_some(),
                false => storage::is_used(&slot),
            };
            if is_used {
                slot = Slot::beside(&work);
                let title =
                    lessons::find(slot.file()).map_or(work.lesson.as_str(), |it| it.title());
                beside.push((slot.clone(), title.to_owned()));
                if storage::is_kept(&slot) {
                    continue;
                }
            } else if is_open {
                (kept, for_open) = (kept + 1, Some(work));
                continue;
            }
            if keep(&slot, &work) { kept += 1 } else { lost += 1 }
        }
        match for_open {
            Some(work) => {
                let slot = Slot::from_key(&work.lesson);
                self.brought = Some((slot.clone(), work));
                self.open(&slot);
            }
            None => self.open_something(),
        }
        self.list_kept();
        self.out.push(Action::Learn(learning::Action::Passed(passed)));
        self.out.push(Action::Notice(Notice::Works { kept, lost, beside }));
    }
}
