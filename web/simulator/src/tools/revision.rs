//! Replays a student's works for what they can revise.

use crate::host;
use gloo_timers::future::TimeoutFuture;
use lesson::playthrough::replay::lesson_of;
use lesson::revision::{Collector, Notes};
use lesson::work::{self, Work};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use web_common::lessons;
use wire::{Collected, FromWorker, Packed};

/// Real milliseconds of replay after which the simulator takes other orders.
const PIECE_MS: f64 = 40.0;

#[derive(Clone, Default)]
pub(crate) struct Revision {
    /// Counts the requests. Only the latest one is answered.
    request: Rc<Cell<u32>>,
    /// By the works' fingerprints.
    known: Rc<RefCell<BTreeMap<u64, Notes>>>,
}

impl Revision {
    pub(crate) fn collect(&self, file: String) {
        self.request.update(|request| request + 1);
        wasm_bindgen_futures::spawn_local(self.clone().answer(file, self.request.get()));
    }

    async fn answer(self, file: String, request: u32) {
        // The attempt that counts stands before the other ones at its lesson.
        let mut works: Vec<Work> = Vec::new();
        for work in work::all_from_text(&file).unwrap_or_default() {
            if !work.lesson.is_empty() && works.iter().all(|own| own.lesson != work.lesson) {
                works.push(work);
            }
        }
        let (mut notes, mut failed) = (Notes::default(), Vec::new());
        for (done, work) in works.iter().enumerate() {
            report(&Collected::Running { done, all: works.len() });
            match self.notes_of(work).await {
                _ if self.request.get() != request => return,
                Some(more) => notes.append(more),
                None => failed.push(work.lesson.clone()),
            }
        }
        report(&Collected::Done { notes, failed });
    }

    async fn notes_of(&self, work: &Work) -> Option<Notes> {
        let key = work.fingerprint();
        if let Some(notes) = self.known.borrow().get(&key) {
            return Some(notes.clone());
        }
        let notes = replay(work).await?;
        self.known.borrow_mut().insert(key, notes.clone());
        Some(notes)
    }
}

fn report(progress: &Collected) {
    host::tell(FromWorker::Revised(Packed::of(progress)));
}

async fn replay(work: &Work) -> Option<Notes> {
    let mut texts = BTreeMap::new();
    if work.head.text.is_none() {
        lessons::fetch_editions(&work.lesson, &mut texts).await.ok()?;
    }
    let lesson = lesson_of(work, &|file| texts.get(file).cloned()).ok()?;
    let Some(mut collector) = Collector::new(work, &lesson).ok()? else {
        return Some(Notes::default());
    };
    loop {
        let start = host::milliseconds();
        while host::milliseconds() - start < PIECE_MS {
            if let Some(notes) = collector.step().ok()? {
                return Some(notes);
            }
        }
        TimeoutFuture::new(0).await;
    }
}
