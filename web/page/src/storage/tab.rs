//! What a tab remembers through a reload.

use super::rule::{Standing, Summary};
use super::{Open, Seat, Slot, device, json};
use lesson::work::{Student, WorkMetadata};
use serde::{Deserialize, Serialize};

const ATTEMPT: &str = "enxame.attempt";
const VISIT: &str = "enxame.visit";
const ERRAND: &str = "enxame.errand";

/// What a student was about to do when the page had to be loaded for them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Errand {
    Exam { file: String, text: String, student: Student },
    Download { is_leaving: bool },
    Certificate,
}

pub(crate) fn set_errand(seat: Seat, errand: &Errand) {
    device::set_of_tab(ERRAND, Some(&json(&(seat, errand))));
}

/// None if the change of seat has failed, so that no errand is done for somebody else.
pub(crate) fn take_errand() -> Option<Errand> {
    let kept = device::get_of_tab(ERRAND)?;
    device::set_of_tab(ERRAND, None);
    let (seat, errand): (Seat, Errand) = serde_json::from_str(&kept).ok()?;
    (seat == Seat::present()).then_some(errand)
}

/// A number that tells this tab from others. It is never 0.
pub(super) fn visit() -> u32 {
    let known = device::get_of_tab(VISIT).and_then(|visit| visit.parse().ok());
    let visit = known.unwrap_or_else(|| device::random() | 1);
    device::set_of_tab(VISIT, Some(&visit.to_string()));
    visit
}

/// An attempt is recognized by its state, because any tab may move it to another slot.
fn fingerprint(file: &str, seed: u64, passed: usize, record: &WorkMetadata) -> String {
    format!("{file} {seed} {passed} {}", record.last.map_or(0, |date| date.ms))
}

pub(crate) fn remember(open: &Open) {
    let (work, passed) = (&open.work, open.work.passed.unwrap_or(0) as usize);
    let fingerprint = fingerprint(&work.lesson, work.head.seed, passed, &work.record);
    device::set_of_tab(ATTEMPT, open.is_attempt().then_some(&fingerprint));
}

/// The attempt at a lesson that this tab had open, unless another tab has continued or deleted it.
/// A spare one may freeze the page, so it opens only on request.
pub(crate) fn attempt(seat: Seat, file: &str) -> Option<Slot> {
    let remembered = device::get_of_tab(ATTEMPT)?;
    let is_it = |Summary { head, passed, record, note, .. }: &Summary| {
        note.standing != Standing::Spare
            && fingerprint(file, head.seed, *passed, record) == remembered
    };
    Some(seat.latest_attempts(|slot| slot.file() == file).into_iter().find(is_it)?.slot)
}
