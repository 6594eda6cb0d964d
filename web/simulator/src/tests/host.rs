//! Stands in for the browser in native tests.

use lesson::work::Date;
use std::cell::{Cell, RefCell};
use wire::{Answer, FromWorker};

thread_local! {
    static TOLD: RefCell<Vec<FromWorker>> = RefCell::default();
    static CLOCK: Cell<f64> = Cell::default();
}

/// Each look at this clock takes a while, so the worker must work in slices as on a slow phone.
pub(super) fn milliseconds() -> f64 {
    CLOCK.replace(CLOCK.get() + 4.0)
}

pub(super) const fn is_whole() -> bool {
    true
}

pub(super) const fn date() -> Date {
    Date { ms: 1_798_336_800_000, zone: -180 }
}

pub(super) fn file(path: &str) -> Option<String> {
    course::text(path.strip_prefix("lessons/")?).map(str::to_owned)
}

pub(super) fn failed(words: &str) {
    eprintln!("{words}");
}

pub(super) fn tell(news: FromWorker) {
    TOLD.with_borrow_mut(|told| told.push(news));
}

pub(super) fn send(answer: &Answer) {
    answer.news.iter().cloned().for_each(tell);
}

/// What the page was told since the last call.
pub(super) fn take_told() -> Vec<FromWorker> {
    TOLD.take()
}
