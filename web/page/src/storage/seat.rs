//! The students who share a browser. Each has a seat, whose keys in the storage begin alike.
//!
//! The first seat has the keys of a browser that nobody shares. No seat is given out twice, so a
//! tab that was forgotten never writes into the next student's work.

use super::part::Part;
use super::{Journal, Slot, device};
use grading::is_same_student;
use lesson::format::exam::plain_identity;
use lesson::work::Student;
use serde::{Deserialize, Serialize};
use std::cell::Cell;

/// The key of the seat at which a new tab begins. Each tab also keeps its own under it.
const TAKEN: &str = "enxame.seat";
/// The key of the highest number that a seat has had.
const HIGHEST: &str = "enxame.seats";
/// The key of the seat whose student has said that nobody else uses this browser.
const OWN_DEVICE: &str = "enxame.own-device";
/// The labs of a seat stand behind this, which names the format of what is kept.
const LABS: &str = "1/";
/// Holds a digest of the student who has left a seat.
const LEFT: &str = "left";

/// The settings that are a student's. All others belong to the browser.
const PERSONAL: [&str; 9] =
    ["name", "key", "progress", "on-call", "route", "own-route", "open", "free", "revision"];

thread_local! {
    static PRESENT: Cell<Seat> = Cell::default();
}

/// One student's part of the storage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Seat {
    number: u16,
}

impl Seat {
    /// The seat of this page. Another student gets another page.
    pub(crate) fn present() -> Self {
        PRESENT.get()
    }

    fn of_tab() -> Option<Self> {
        Self::read(device::get_of_tab(TAKEN)).filter(|seat| !seat.is_left())
    }

    /// Whether a page that starts must ask who is there before it shows any work.
    pub(crate) fn must_ask() -> bool {
        let is_named = |seat: Self| seat.student().is_some();
        Self::of_tab().is_none()
            && !Self::read(device::get(OWN_DEVICE)).is_some_and(is_named)
            && Self::all().any(is_named)
    }

    /// New tabs begin here without that question, until somebody takes another seat.
    pub(crate) fn claim_device(self) {
        device::set(OWN_DEVICE, &self.number.to_string());
    }

    pub(crate) fn owns_device(self) -> bool {
        Self::read(device::get(OWN_DEVICE)) == Some(self)
    }

    /// The seats that somebody may return to. A student who gave no name is an empty one.
    pub(crate) fn occupied() -> Vec<(Self, Student)> {
        let occupied = Self::all().filter(|seat| seat.student().is_some() || seat.has_work());
        occupied.map(|seat| (seat, seat.student().unwrap_or_default())).collect()
    }

    /// Finds the seat of a page that starts. A tab stays with its student through a reload.
    pub(crate) fn sit_down() -> Self {
        let seat = Self::of_tab().or_else(|| Self::read(device::get(TAKEN))).unwrap_or_default();
        let seat = if seat.is_left() { Self::unused() } else { seat };
        if seat.number > Self::highest() {
            seat.take();
        }
        device::set_of_tab(TAKEN, Some(&seat.number.to_string()));
        PRESENT.set(seat);
        seat
    }

    fn read(number: Option<String>) -> Option<Self> {
        Some(Self { number: number?.parse().ok()? })
    }

    fn highest() -> u16 {
        Self::read(device::get(HIGHEST)).unwrap_or_default().number
    }

    pub(crate) fn all() -> impl Iterator<Item = Self> {
        (0..=Self::highest()).map(|number| Self { number })
    }

    /// A seat that nobody has had.
    pub(crate) fn unused() -> Self {
        Self { number: Self::highest().saturating_add(1) }
    }

    /// The seat that has a student's name.
    pub(crate) fn of(student: &Student) -> Option<Self> {
        Self::all().find(|seat| seat.student().is_some_and(|own| is_same_student(&own, student)))
    }

    /// Counts a new seat as given out, and says whether the storage had room for that.
    pub(crate) fn reserve(self) -> bool {
        self.number <= Self::highest() || device::set(HIGHEST, &self.number.to_string())
    }

    /// Lets this tab, once it is loaded anew, and each new tab begin at this seat. Says whether the
    /// storage had room for that.
    pub(crate) fn take(self) -> bool {
        let number = self.number.to_string();
        if !self.reserve() {
            return false;
        }
        if device::get(OWN_DEVICE).is_some_and(|owner| owner != number) {
            device::remove(OWN_DEVICE);
        }
        // A full storage must not lock a student out. The next tab asks who is there anyway.
        device::set(TAKEN, &number);
        device::remove(&self.key(LEFT));
        device::set_of_tab(TAKEN, Some(&number));
        true
    }

    /// Deletes the student's labs, name and progress. Her records stay, under a digest of her name.
    pub(super) fn vacate(self) {
        let digest = self.digest().unwrap_or_default();
        let (labs, claim) = (self.key(LABS), format!("/{}", Part::Page));
        for slot in self.slots_with(Part::Page) {
            device::cut_pieces(&self.shelf_of(&slot), 0);
        }
        // The claims stay, so that a forgotten tab writes no half work here.
        for key in device::keys() {
            if key.starts_with(&labs) && !key.ends_with(&claim) {
                device::remove(&key);
            }
        }
        device::set(&self.key(LEFT), &digest);
        for name in PERSONAL {
            device::remove(&self.key(name));
        }
    }

    /// Whether this tab has gone on to another student. Back may restore a page from before that.
    pub(crate) fn is_given_up(self) -> bool {
        self.is_left() || Self::read(device::get_of_tab(TAKEN)).is_some_and(|seat| seat != self)
    }

    pub(crate) fn is_left(self) -> bool {
        device::get(&self.key(LEFT)).is_some()
    }

    /// This seat, and those that its student has left before.
    pub(super) fn with_former(self) -> Vec<Self> {
        let digest = self.digest();
        let was_hers = |seat: &Self| digest.is_some() && device::get(&seat.key(LEFT)) == digest;
        Self::all().filter(|seat| *seat == self || was_hers(seat)).collect()
    }

    fn digest(self) -> Option<String> {
        Some(support::fnv(plain_identity(self.student()?.identity()).as_bytes()).to_string())
    }

    /// Who studies here, once that is known.
    pub(crate) fn student(self) -> Option<Student> {
        let [name, key] = ["name", "key"].map(|name| self.setting(name).unwrap_or_default());
        Some(Student::new(&name, &key)).filter(|student| !student.identity().is_empty())
    }

    pub(super) fn set_student(self, student: &Student) -> bool {
        self.set_setting("name", &student.name) && self.set_setting("key", &student.key)
    }

    pub(super) fn free_lab(self) -> Slot {
        Slot::from_key(&self.setting("free").unwrap_or_default())
    }

    pub(super) fn setting(self, name: &str) -> Option<String> {
        device::get(&self.key_of_setting(name))
    }

    pub(super) fn set_setting(self, name: &str, value: &str) -> bool {
        device::set(&self.key_of_setting(name), value)
    }

    fn key_of_setting(self, name: &str) -> String {
        let owner = if PERSONAL.contains(&name) { self } else { Self::default() };
        owner.key(name)
    }

    fn prefix(self) -> String {
        if self.number == 0 { String::new() } else { format!("seat{}/", self.number) }
    }

    pub(super) fn key(self, name: &str) -> String {
        ["enxame.", &self.prefix(), name].concat()
    }

    /// The beginning of the keys of a lab's parts.
    pub(super) fn key_of_lab(self, slot: &Slot) -> String {
        self.key(&[LABS, &slot.key(), "/"].concat())
    }

    /// The name of a lab in the database.
    pub(super) fn shelf_of(self, slot: &Slot) -> String {
        self.prefix() + &slot.key()
    }

    /// The slots of all labs that are kept, with a lesson's first slot before its others.
    pub(crate) fn slots(self) -> Vec<Slot> {
        self.slots_with(Part::Head)
    }

    pub(super) fn slots_with(self, part: Part) -> Vec<Slot> {
        let (labs, part) = (self.key(LABS), format!("/{part}"));
        let mut slots = Vec::new();
        for key in device::keys() {
            if let Some(slot) = key.strip_prefix(&labs).and_then(|rest| rest.strip_suffix(&part)) {
                let slot = Slot::from_key(slot);
                slots.insert(slots.partition_point(|other| *other < slot), slot);
            }
        }
        slots
    }

    /// The labs that are kept of a lesson's file.
    pub(super) fn journals(self, file: &str) -> Vec<Journal> {
        let slots = self.slots().into_iter().filter(|slot| slot.file() == file);
        slots.map(|slot| Journal::at(self, &slot)).collect()
    }
}
