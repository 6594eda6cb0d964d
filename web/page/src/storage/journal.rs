//! One lab in the storage, as its inputs. They stand in pieces, so that a key press writes a few
//! kilobytes at most.
//!
//! Two pages with the same lab would write into each other's inputs, so only the one that opened it
//! last writes. The slots of a lesson share its text: one head holds it, and the others name its
//! edition, as a link does.
//!
//! **Invariant:** after any write, a slot with a head holds the beginning of a work.

use super::part::Part;
use super::rule::{Note, Standing};
use super::{Seat, Slot, device, json, read};
use lesson::Work;
use lesson::format::link::WorkError;
use lesson::work::stored::StoredHead;
use lesson::work::{self, Head, TimedInput, UserInput, WorkMetadata};
use serde::{Deserialize, Serialize};

/// Acts in one piece.
const CHUNK: usize = 64;

/// Pages up to 1.3 do not check the format of stored work, and set aside what they cannot parse.
/// But they leave a lab alone, and say so, if pieces are missing and their database fails. So this
/// is added to the number of the last piece, and [`device::guard_pieces`] makes their read fail.
const GUARD: usize = 100_000;

/// How the work is kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Save {
    /// Everything so far is in the browser's storage.
    #[default]
    Kept,
    /// There is no storage.
    Absent,
    /// The storage is full.
    Full,
    /// Another page has the same lab open and keeps it.
    Elsewhere,
}

/// The kept acts of a lab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pieces {
    /// By their numbers; what was in neither storage is absent.
    pub(crate) list: Vec<Option<String>>,
    /// The database did not answer: what is absent may be there.
    pub(crate) failed: bool,
}

/// The contents of a place in the storage.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Found {
    Nothing,
    Lab(Box<Work>),
    /// Something that cannot be read: all of it as text. It has been set aside.
    Corrupt(String),
}

/// Why a lab that is kept cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Unread {
    /// The browser does not give out all of it now.
    Now,
    /// Something else than a work: all of it as text.
    Damaged(String),
}

/// What is known of a lab without reading its inputs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct About {
    /// Something was done in it.
    used: bool,
    /// Its last command.
    pub(crate) command: String,
    /// When that changed, in milliseconds since 1970.
    pub(super) changed_ms: Option<i64>,
}

/// Where one lab is kept.
#[derive(Debug, Default)]
pub(crate) struct Journal {
    pub(super) seat: Seat,
    pub(super) slot: Slot,
    /// Stands in the storage while this page is the one that writes.
    claim: Option<String>,
    /// Digests of the complete pieces that are written.
    shelved: Vec<u64>,
    state: Save,
    /// The simulated second and the steps passed that were written last.
    clock: Option<(u64, u32)>,
}

impl Journal {
    /// A lab of the student who uses this page.
    pub(crate) fn of(slot: &Slot) -> Self {
        Self::at(Seat::present(), slot)
    }

    pub(super) fn at(seat: Seat, slot: &Slot) -> Self {
        let state = if device::exists() { Save::Kept } else { Save::Absent };
        Self { seat, slot: slot.clone(), state, ..Self::default() }
    }

    pub(super) fn key(&self, part: Part) -> String {
        format!("{}{part}", self.seat.key_of_lab(&self.slot))
    }

    pub(super) fn get(&self, part: Part) -> Option<String> {
        device::get(&self.key(part))
    }

    fn drop_part(&self, part: Part) {
        device::remove(&self.key(part));
    }

    /// Writes a part, and says whether it is kept. Behind one that had no room nothing is written
    /// until [`Self::save`] tries again, since a gap would spoil the work.
    fn put(&mut self, part: Part, value: &str) -> bool {
        if self.state != Save::Kept {
            return false;
        }
        if !self.is_writer() {
            self.state = Save::Elsewhere;
        } else if !device::set(&self.key(part), value) {
            self.state = Save::Full;
        }
        self.state == Save::Kept
    }

    /// How the work is kept now.
    pub(crate) const fn state(&self) -> Save {
        self.state
    }

    /// From now on this page writes, and no other.
    pub(super) fn claim(&mut self) {
        // All claims have one length, so one replaces another in a full storage too.
        let claim = format!("{:07x}", device::random() >> 4);
        self.claim = device::set(&self.key(Part::Page), &claim).then_some(claim);
        if self.state != Save::Absent {
            self.state = if self.claim.is_some() { Save::Kept } else { Save::Full };
        }
    }

    /// This page leaves the slot as it is.
    pub(super) fn release(&mut self) {
        self.claim = None;
    }

    /// Whether no other page has opened or removed this lab since this one opened it.
    pub(crate) fn is_writer(&self) -> bool {
        self.claim.is_some() && self.get(Part::Page) == self.claim
    }

    pub(crate) fn is_kept(&self) -> bool {
        self.get(Part::Head).is_some()
    }

    pub(super) fn is_used(&self) -> bool {
        self.is_kept() && self.may_have(UserInput::is_work)
    }

    /// Whether the work has such an input. Only a short work can tell that it has none.
    pub(super) fn may_have(&self, is_sought: fn(&UserInput) -> bool) -> bool {
        let first = self.get(Part::Piece(0));
        if first.is_none() || self.last().is_some_and(|last| last > 0) {
            return self.last().is_some();
        }
        let inputs = serde_json::from_str::<Vec<TimedInput>>(&first.unwrap_or_default()).ok();
        inputs.is_none_or(|inputs| inputs.iter().any(|act| is_sought(&act.input)))
    }

    /// The beginning of the lab that is kept. Its quirks may be wrong, since they need the inputs.
    pub(crate) fn head(&self) -> Option<Head> {
        let (head, _) = self.whole_head()?.with_inputs(&[]).ok()?;
        Some(head)
    }

    fn whole_head(&self) -> Option<StoredHead> {
        let mut head = self.own_head()?;
        if let Some(text) = borrowed(&head).and_then(|edition| self.text_beside(edition)) {
            (head.text, head.edition) = (Some(text), None);
        }
        Some(head)
    }

    fn own_head(&self) -> Option<StoredHead> {
        StoredHead::from_text(&self.get(Part::Head)?).ok()
    }

    /// Whether a newer Enxame has written this lab. This page neither reads nor changes it then.
    pub(crate) fn is_newer(&self) -> bool {
        let head = self.get(Part::Head).map(|text| StoredHead::from_text(&text));
        matches!(head, Some(Err(WorkError::Newer(_))))
    }

    /// The other labs of the same lesson's file.
    fn siblings(&self) -> Vec<Self> {
        let mut all = self.seat.journals(self.slot.file());
        all.retain(|other| other.slot != self.slot);
        all
    }

    fn text_beside(&self, edition: u64) -> Option<String> {
        let mut texts = self.siblings().into_iter().filter_map(|other| other.own_head()?.text);
        texts.find(|text| work::edition(text) == edition)
    }

    /// This head without its text, if a sibling holds that.
    fn borrowing(&self, head: &StoredHead) -> Option<StoredHead> {
        let edition = work::edition(head.text.as_ref().filter(|_| head.edition.is_none())?);
        if self.text_beside(edition) != head.text {
            return None;
        }
        let mut head = head.clone();
        (head.text, head.edition) = (None, Some(edition));
        Some(head)
    }

    /// Keeps another head, and all that was done as it is.
    pub(crate) fn keep_head(&mut self, head: &Head) {
        let head = StoredHead::from(head.clone());
        if self.put(Part::Head, &self.borrowing(&head).unwrap_or(head).to_text()) {
            device::guard_pieces(&self.seat.shelf_of(&self.slot));
        }
    }

    /// Inputs of the newest format may only follow a head of that format.
    fn upgrade_head(&mut self, head: &Head) {
        if self.own_head().is_some_and(|stored| stored.is_outdated()) {
            self.keep_head(head);
        }
    }

    /// Gives up a text that a sibling holds too.
    pub(super) fn share_text(&self) {
        if let Some(head) = self.own_head().and_then(|head| self.borrowing(&head)) {
            device::set(&self.key(Part::Head), &head.to_text());
        }
    }

    /// The key and the whole head of a sibling that borrows a text which only this lab holds.
    fn heir(&self) -> Option<(String, String)> {
        let text = self.own_head()?.text?;
        let edition = work::edition(&text);
        if self.text_beside(edition).is_some() {
            return None;
        }
        self.siblings().into_iter().find_map(|other| {
            let mut head = other.own_head().filter(|head| borrowed(head) == Some(edition))?;
            (head.text, head.edition) = (Some(text.clone()), None);
            Some((other.key(Part::Head), head.to_text()))
        })
    }

    /// Lets a sibling hold the text, if one needs it. Says whether none depends on this lab now.
    pub(super) fn hand_text_on(&self) -> bool {
        self.heir().is_none_or(|(key, head)| device::set(&key, &head))
    }

    /// Lets a lab that goes on from this one have the editor's unsaved texts, unless it has some.
    pub(super) fn hand_unsaved_to(&self, next: &Self) -> bool {
        let unsaved = self.get(Part::Unsaved).filter(|_| next.get(Part::Unsaved).is_none());
        unsaved.is_none_or(|texts| device::set(&next.key(Part::Unsaved), &texts))
    }

    /// The record of the lab that is kept.
    pub(super) fn record(&self) -> WorkMetadata {
        read(&self.key(Part::Record)).unwrap_or_default()
    }

    pub(super) fn keep_record(&mut self, record: &WorkMetadata) {
        if !record.is_empty() {
            self.put(Part::Record, &json(record));
        }
    }

    /// Earlier releases wrote no note, and kept a student's own work apart just like a stranger's.
    pub(crate) fn note(&self) -> Note {
        let is_apart = matches!(self.slot, Slot::Beside { .. });
        let standing = if is_apart { Standing::Unsorted } else { Standing::UnderWay };
        read(&self.key(Part::Note)).unwrap_or(Note::of(standing))
    }

    /// Any page may change a note. Says whether there was room.
    pub(super) fn set_note(&self, note: Note) -> bool {
        note == self.note() || device::set(&self.key(Part::Note), &json(&note))
    }

    pub(crate) fn set_standing(&self, standing: Standing) -> bool {
        self.is_kept() && self.set_note(Note { standing, ..self.note() })
    }

    pub(crate) fn about(&self) -> About {
        let unknown = About { used: true, command: String::new(), changed_ms: None };
        read(&self.key(Part::About)).unwrap_or(unknown)
    }

    /// Notes what the list says of this lab, if that has changed.
    pub(super) fn describe(&mut self, used: bool, command: &str) {
        let old = self.about();
        if old.used != used || old.command != command {
            let new = About { used, command: command.into(), changed_ms: Some(device::now_ms()) };
            self.put(Part::About, &json(&new));
        }
    }

    /// The inputs kept, piece by piece. A silent database fails them only if one is missing, since
    /// all may stand in the small storage. Those of a newer format always fail.
    pub(crate) async fn pieces(&self) -> Pieces {
        let (shelf, prefix) = (self.seat.shelf_of(&self.slot), self.seat.key_of_lab(&self.slot));
        let mut pieces = device::read_pieces(&shelf, &prefix).await;
        let wanted = self.last().map_or(0, |last| last + 1);
        pieces.failed &= pieces.list.iter().take(wanted).flatten().count() < wanted;
        pieces.failed |= self.is_newer();
        pieces
    }

    /// Reads the lab, and leaves it to whichever page writes it.
    pub(crate) async fn peek(&self) -> Result<Work, Unread> {
        self.work(&self.pieces().await)
    }

    /// The work of which the inputs came as `pieces`.
    pub(super) fn work(&self, pieces: &Pieces) -> Result<Work, Unread> {
        if pieces.failed {
            return Err(Unread::Now);
        }
        self.parse(pieces).ok_or_else(|| Unread::Damaged(self.all_text(pieces)))
    }

    fn parse(&self, pieces: &Pieces) -> Option<Work> {
        let (head, inputs) = self.whole_head()?.with_inputs(&self.counting(pieces)?).ok()?;
        let (now, passed) = self.reached();
        let mut work = Work::new(self.slot.file(), head, inputs, now, 0);
        work.passed = Some(passed);
        Some(work.with_record(self.record()))
    }

    /// The pieces that count, unless one is missing. One behind the last was undone, and an earlier
    /// release may have named the last one without beginning it.
    fn counting(&self, pieces: &Pieces) -> Option<Vec<String>> {
        let count = self.last().map_or(pieces.list.len(), |last| last + 1);
        // The lab's page may have written on while the database answered.
        let piece = |k: usize| self.get(Part::Piece(k)).or_else(|| pieces.list.get(k)?.clone());
        let chunks: Vec<String> = (0..count).map_while(piece).collect();
        (chunks.len() + 1 >= count).then_some(chunks)
    }

    /// All that is kept of the lab, also what lies behind a piece that is missing.
    fn all_text(&self, pieces: &Pieces) -> String {
        let all = self.get(Part::Head).into_iter().chain(pieces.list.iter().flatten().cloned());
        all.collect::<Vec<_>>().join("\n")
    }

    /// Reads the lab of which the inputs came as `pieces`. From now on this page writes it.
    pub(crate) fn load(&mut self, pieces: &Pieces) -> Found {
        if !self.is_kept() {
            return Found::Nothing;
        }
        self.claim();
        let Some(work) = self.parse(pieces) else {
            let text = self.all_text(pieces);
            self.set_aside(&text);
            return Found::Corrupt(text);
        };
        let chunks = self.counting(pieces).unwrap_or_default();
        for (k, chunk) in chunks.iter().take(work.inputs.len() / CHUNK).enumerate() {
            self.shelve(k, chunk);
        }
        self.upgrade_head(&work.head);
        if let Some(last) = chunks.len().checked_sub(1) {
            self.put_last(last);
        }
        Found::Lab(work.into())
    }

    /// The number of the last piece.
    fn last(&self) -> Option<usize> {
        Some(self.get(Part::Last)?.parse::<usize>().ok()? % GUARD)
    }

    fn put_last(&mut self, last: usize) -> bool {
        self.put(Part::Last, &(last + GUARD).to_string())
    }

    /// A piece is complete: the database shall have it.
    fn shelve(&mut self, k: usize, text: &str) {
        self.shelved.truncate(k);
        self.shelved.push(support::fnv(text.as_bytes()));
        let key = self.key(Part::Piece(k));
        if device::get(&key).is_some() {
            device::shelve_piece(&self.seat.shelf_of(&self.slot), k, &key, text);
        }
    }

    /// The text of the works that were damaged in this slot.
    pub(crate) fn aside(&self) -> Option<String> {
        self.get(Part::Aside)
    }

    pub(crate) fn forget_aside(&self) {
        self.drop_part(Part::Aside);
    }

    /// Beside what was set aside before. Only where there is no room for both, what it replaces
    /// goes first.
    fn set_aside(&mut self, text: &str) {
        let all = self.aside().into_iter().chain([text.to_owned()]).collect::<Vec<_>>().join("\n");
        device::set(&self.key(Part::Aside), &all);
        self.forget();
        device::set(&self.key(Part::Aside), &all);
    }

    /// Removes this lab, but for what was set aside. A claim stays, by which a page that has the
    /// lab open learns that it must write its work anew.
    pub(crate) fn forget(&mut self) {
        let heir_without_room = if self.hand_text_on() { None } else { self.heir() };
        self.claim();
        self.drop_part(Part::Head);
        if let Some((key, head)) = heir_without_room {
            device::set(&key, &head);
        }
        self.drop_chunks(0, self.last());
        for part in Part::DETAILS {
            self.drop_part(part);
        }
        self.clock = None;
    }

    fn drop_chunks(&mut self, from: usize, last: Option<usize>) {
        let known = last.map_or(0, |last| last + 1).max(from);
        let more = (known..).take_while(|k| self.get(Part::Piece(*k)).is_some());
        (from..known).chain(more).for_each(|k| self.drop_part(Part::Piece(k)));
        self.shelved.truncate(from);
        device::cut_pieces(&self.seat.shelf_of(&self.slot), from);
    }

    /// Keeps this work in the place of what was here, whole or not at all, and says which. From now
    /// on this page writes it.
    pub(crate) fn begin(&mut self, work: &Work, note: Note) -> bool {
        self.forget();
        self.save(work);
        if note != self.note() {
            self.put(Part::Note, &json(&note));
        }
        // The head comes last, since it makes the slot count.
        self.keep_head(&work.head);
        if self.state == Save::Full {
            self.forget();
            (self.claim, self.state) = (None, Save::Full);
        }
        self.state == Save::Kept
    }

    /// Keeps another state of a lab that is no attempt, and gives its slot if there was room.
    pub(crate) fn keep_beside(&self, work: &Work) -> Option<Slot> {
        let mut beside = Self::at(self.seat, &Slot::beside(work));
        beside.begin(work, self.note()).then_some(beside.slot)
    }

    /// Keeps the last of these inputs. The others are kept already.
    pub(super) fn append(&mut self, inputs: &[TimedInput]) {
        let Some((k, chunk)) = inputs.chunks(CHUNK).enumerate().next_back() else { return };
        self.put_chunk(k, chunk);
        if chunk.len() == 1 {
            self.put_last(k);
        }
    }

    fn put_chunk(&mut self, k: usize, chunk: &[TimedInput]) {
        let text = json(chunk);
        if self.put(Part::Piece(k), &text) && chunk.len() == CHUNK {
            self.shelve(k, &text);
        }
    }

    /// Keeps the inputs of this work and no others, with its record and how far it is.
    pub(super) fn save(&mut self, work: &Work) {
        if self.is_writer() {
            self.state = Save::Kept;
        }
        self.upgrade_head(&work.head);
        self.rewrite(&work.inputs);
        // The passed steps must match the inputs, even if the record then finds no room.
        self.clock = None;
        self.keep_clock(work);
        self.keep_record(&work.record);
    }

    fn rewrite(&mut self, inputs: &[TimedInput]) {
        let is_unchanged = |(chunk, digest): &(&[TimedInput], &u64)| {
            support::fnv(json(*chunk).as_bytes()) == **digest
        };
        let unchanged = inputs.chunks(CHUNK).zip(&self.shelved).take_while(is_unchanged).count();
        let (former_last, last) = (self.last(), inputs.len().saturating_sub(1) / CHUNK);
        self.shelved.truncate(unchanged);
        // No former piece may count behind a new one.
        self.put_last(unchanged.min(last));
        for k in unchanged..=last {
            self.put_chunk(k, inputs.chunks(CHUNK).nth(k).unwrap_or_default());
        }
        if self.put_last(last) {
            self.drop_chunks(last + 1, former_last);
        }
    }

    /// Keeps the instant reached and the steps passed, once a simulated second and at each step.
    pub(super) fn keep_clock(&mut self, work: &Work) {
        let passed = work.passed.unwrap_or(0);
        let clock = Some((work.now / api::SECOND_US, passed));
        if clock != self.clock && self.put(Part::Now, &format!("{} {passed}", work.now)) {
            self.clock = clock;
        }
    }

    pub(crate) fn passed(&self) -> u32 {
        let (_, passed) = self.reached();
        passed
    }

    /// The instant reached and the steps passed.
    fn reached(&self) -> (u64, u32) {
        let text = self.get(Part::Now).unwrap_or_default();
        let mut numbers = text.split(' ');
        let now = numbers.next().and_then(|now| now.parse().ok()).unwrap_or(0);
        (now, numbers.next().and_then(|passed| passed.parse().ok()).unwrap_or(0))
    }
}

/// The edition that a head names in the place of its text.
fn borrowed(head: &StoredHead) -> Option<u64> {
    head.edition.filter(|_| head.text.is_none())
}
