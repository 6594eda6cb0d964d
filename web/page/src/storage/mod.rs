//! Keeping the work: every input goes into the browser's storage before anything else happens.
//!
//! Storage may be absent, full, silent for a moment or hold rubbish: each is an answer here, never
//! a failure of the page. What could not be read is left as it is.
//!
//! | file | job |
//! |---|---|
//! | `rule` | which attempts at a lesson stay, and which one counts; it is pure |
//! | `attempts` | one student's attempts at one lesson, as they are stored |
//! | `arrivals` | which attempt a lesson from outside opens, and whose a work from outside is |
//! | `decisions` | what a teacher has decided in grading |
//! | `drafts` | the lesson that is being written, and those that it has replaced |
//! | `exams` | who may go on with an exam that was begun here |
//! | `handed_out` | the lessons that a teacher has handed out here |
//! | `help` | how much help an attempt has taken since its start |
//! | `open` | the lab in which this page works |
//! | `portfolio` | all works of a student: their list, their file, and a file that comes back |
//! | `revised` | the answers that were given in a revision |
//! | `seat` | the students who share this browser |
//! | `signing` | giving a name, and the work that may go with another student |
//! | `tab` | what a tab remembers through a reload |
//! | `journal`, `slot`, `part` | one lab's inputs, and where they stand |
//!
//! **Invariant:** the page may end at any write. So an attempt is never overwritten by a worse one:
//! that one gets a slot of its own, and only the rule or the student removes the other.

pub(crate) mod arrivals;
pub(crate) mod attempts;
pub(crate) mod decisions;
#[cfg_attr(all(test, not(target_arch = "wasm32")), path = "terms/device.rs")]
mod device;
pub(crate) mod drafts;
pub(crate) mod exams;
pub(crate) mod handed_out;
mod help;
mod journal;
mod open;
mod part;
pub(crate) mod portfolio;
pub(crate) mod revised;
pub(crate) mod rule;
mod seat;
pub(crate) mod signing;
mod slot;
pub(crate) mod starting;
pub(crate) mod tab;
#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod terms;

pub(crate) use attempts::Attempts;
pub(crate) use device::exists;
pub(crate) use help::Help;
pub(crate) use journal::{Found, Journal, Pieces, Save, Unread};
pub(crate) use open::Open;
pub(crate) use seat::Seat;
pub(crate) use slot::Slot;

use lesson::work::stored;
use part::Part;
use serde::Serialize;
use serde::de::DeserializeOwned;
use terminal::WorkbenchInput;
use wire::Edit;

/// The editor's texts that differ from their files.
pub(crate) type Unsaved = Vec<Edit>;

/// The slot of the free lab that was open last.
pub(crate) fn free_lab() -> Slot {
    Seat::present().free_lab()
}

/// The slot of the lab that was open last.
pub(crate) fn last_open() -> Option<Slot> {
    setting("open").as_deref().map(Slot::from_key)
}

/// Lets the next visit come back to a lab. "Laboratório livre" leads only to a free lab that was
/// begun in the page; one that came by an address or a link is only listed.
pub(crate) fn set_last_open(slot: &Slot) {
    set_setting("open", &slot.lasting().key());
    if matches!(slot, Slot::FirstFree | Slot::Free(_)) {
        set_setting("free", &slot.key());
    }
}

/// A small setting.
pub(crate) fn setting(name: &str) -> Option<String> {
    Seat::present().setting(name)
}

/// Keeps a small setting, if there is room. Whether there was; without it a setting lasts as long
/// as the page.
pub(crate) fn set_setting(name: &str, value: &str) -> bool {
    Seat::present().set_setting(name, value)
}

/// Like [`set_setting`]. Without room, the tab's own storage keeps the value through a reload.
pub(crate) fn set_or_rescue_setting(name: &str, value: &str) -> bool {
    let is_kept = set_setting(name, value);
    device::set_of_tab(&["enxame.", name].concat(), (!is_kept).then_some(value));
    is_kept
}

/// A setting that [`set_or_rescue_setting`] has kept.
pub(crate) fn rescued_setting(name: &str) -> Option<String> {
    device::get_of_tab(&["enxame.", name].concat()).or_else(|| setting(name))
}

const STACK: [&str; 2] = ["enxame.stack", "enxame.stack-report"];

/// The rehearsal's form and report. They may hold passwords, so they stay in the tab's own storage.
pub(crate) fn stack() -> [String; 2] {
    STACK.map(|key| device::get_of_tab(key).unwrap_or_default())
}

pub(crate) fn set_stack(texts: [&str; 2]) {
    for (key, text) in STACK.into_iter().zip(texts) {
        device::set_of_tab(key, Some(text));
    }
}

/// The inputs kept of a lab, from wherever they are. From now on no other page writes it.
pub(crate) async fn pieces(slot: &Slot) -> Pieces {
    let mut journal = Journal::of(slot);
    if !journal.is_newer() {
        journal.claim();
    }
    journal.pieces().await
}

/// The inputs of a lab that had not become acts when it was last open.
pub(crate) fn unkept(slot: &Slot) -> Vec<WorkbenchInput> {
    let text = Journal::of(slot).get(Part::Unkept);
    text.and_then(|text| stored::inputs_from_text(&text).ok()).unwrap_or_default()
}

pub(crate) fn set_unkept(slot: &Slot, inputs: &[WorkbenchInput]) {
    set_list(slot, Part::Unkept, (!inputs.is_empty()).then(|| stored::inputs_to_text(inputs)));
}

/// The texts that were typed in a lab's editor and not saved.
pub(crate) fn unsaved(slot: &Slot) -> Unsaved {
    read(&Journal::of(slot).key(Part::Unsaved)).unwrap_or_default()
}

pub(crate) fn set_unsaved(slot: &Slot, texts: &Unsaved) {
    set_list(slot, Part::Unsaved, (!texts.is_empty()).then(|| json(texts)));
}

/// Notes a list beside a lab, if there is one and it has room.
fn set_list(slot: &Slot, part: Part, list: Option<String>) {
    let key = Journal::of(slot).key(part);
    if !list.is_some_and(|list| device::set(&key, &list)) {
        // An older note would undo or repeat what was done since. Removing needs no room.
        device::remove(&key);
    }
}

fn read<T: DeserializeOwned>(key: &str) -> Option<T> {
    serde_json::from_str(&device::get(key)?).ok()
}

fn json<T: Serialize + ?Sized>(value: &T) -> String {
    // The values are strings, numbers and lists, which JSON cannot refuse.
    serde_json::to_string(value).unwrap_or_default()
}

/// Steps passed of a lesson whose lab is kept.
pub(crate) fn passed(slot: &Slot) -> usize {
    Journal::of(slot).passed() as usize
}

/// Whether all steps were passed in a lab that is kept.
pub(crate) fn is_finished(slot: &Slot) -> bool {
    Journal::of(slot).summary().is_some_and(|kept| kept.is_finished())
}

/// Whether something is kept of a lab. What it is, only [`Journal::load`] says.
pub(crate) fn is_kept(slot: &Slot) -> bool {
    Journal::of(slot).is_kept()
}

/// Whether anything was done in a lab that is kept.
pub(crate) fn is_used(slot: &Slot) -> bool {
    Journal::of(slot).is_used()
}

/// Which text of a lesson the work kept there was done in ([`lesson::work::text_of`]), unless the
/// storage holds that text.
pub(crate) fn edition(slot: &Slot) -> Option<Option<u64>> {
    Journal::of(slot).head().filter(|head| head.text.is_none()).map(|head| head.edition)
}
