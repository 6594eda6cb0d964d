//! Keeping the work: every act goes into the browser's storage before anything else happens.
//!
//! A lab is kept as its acts (inputs with their times), in chunks so that a key press writes a
//! few kilobytes at most. A complete chunk moves on to the browser's database ([`shelf`]).
//!
//! Storage may be absent, full, silent for a moment or hold rubbish: each is an answer here, never
//! a failure of the page. What could not be read is left as it is. Two pages with the same lab
//! would write into each other's acts: the one that opened it last writes, the other one says so.

pub(crate) mod shelf;
mod slot;
pub(crate) mod starting;

pub(crate) use slot::Slot;

use lesson::Work;
use lesson::work::{Act, Head, Record};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use shelf::Pieces;
use shell::DeskInput;
use web_sys::Storage;
use wire::Path;

/// Acts in one chunk.
const CHUNK: usize = 64;
/// Format of what is kept. Another number is another lab: old copies are set aside.
const PREFIX: &str = "enxame.1/";

/// The editor's texts that differ from their files.
pub(crate) type Unsaved = Vec<(Path, String)>;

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

/// The contents of a place in the storage.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Found {
    Nothing,
    Lab(Box<Kept>),
    /// Something that cannot be read: all of it as text. It has been set aside.
    Corrupt(String),
}

/// A lab as it is kept.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Kept {
    pub(crate) head: Head,
    pub(crate) acts: Vec<Act>,
    /// The instant it had reached.
    pub(crate) now: u64,
    /// Steps passed of its lesson.
    pub(crate) passed: u32,
    pub(crate) record: Record,
}

impl Kept {
    /// As a work in the lesson of this file.
    pub(crate) fn work(self, file: &str) -> Work {
        let mut work = Work::new(file, self.head, self.acts, self.now, 0);
        work.passed = Some(self.passed);
        work.with_record(self.record)
    }
}

/// Why a lab that is kept cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Unread {
    /// The browser does not give out all of it now.
    Now,
    /// Something else than a work: all of it as text.
    Damaged(String),
}

/// What is known of a lab without reading its acts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct About {
    /// Something was done in it.
    pub(crate) used: bool,
    /// Its last command.
    pub(crate) command: String,
    /// When that changed, in milliseconds since 1970.
    pub(crate) changed_ms: Option<u64>,
}

/// Where one lab is kept.
#[derive(Debug, Default)]
pub(crate) struct Journal {
    /// Stands in the storage while this page is the one that writes.
    page: String,
    slot: Slot,
    storage: Option<Storage>,
    /// Acts written so far.
    count: usize,
    /// The last, unfinished chunk.
    tail: Vec<Act>,
    /// Digests of the complete pieces that went to the database.
    shelved: Vec<u64>,
    /// Something had no room.
    lost: bool,
    state: Save,
    /// The simulated second and the steps passed that were written last.
    clock: Option<(u64, u32)>,
    /// What [`Journal::describe`] was told last.
    described: Option<(bool, String)>,
}

/// The browser's storage, if there is one. It may be full: reading needs no room.
pub(crate) fn storage() -> Option<Storage> {
    gloo::utils::window().local_storage().ok().flatten()
}

/// The name under which a part of a lab is stored.
fn key(slot: &Slot, part: &str) -> String {
    [PREFIX, &slot.key(), "/", part].concat()
}

/// The slot of the free lab that was open last.
pub(crate) fn free_lab() -> Slot {
    Slot::from_key(&setting("free").unwrap_or_default())
}

/// The slot of the lab that was open last.
pub(crate) fn last_open() -> Option<Slot> {
    setting("open").as_deref().map(Slot::from_key)
}

/// Lets the next visit come back to a lab. "Laboratório livre" leads only to a free lab that was
/// begun in the page; one that came by an address or a link is only listed.
pub(crate) fn set_last_open(slot: &Slot) {
    set_setting("open", &slot.key());
    if matches!(slot, Slot::FirstFree | Slot::Free(_)) {
        set_setting("free", &slot.key());
    }
}

/// A small setting.
pub(crate) fn setting(name: &str) -> Option<String> {
    storage()?.get_item(&["enxame.", name].concat()).ok()?
}

/// Keeps a small setting, if there is room. Whether there was; without it a setting lasts as long
/// as the page.
pub(crate) fn set_setting(name: &str, value: &str) -> bool {
    storage().is_some_and(|s| s.set_item(&["enxame.", name].concat(), value).is_ok())
}

fn tab_storage() -> Option<Storage> {
    gloo::utils::window().session_storage().ok()?
}

/// Like [`set_setting`]. Without room, the tab's own storage keeps the value through a reload.
pub(crate) fn set_or_rescue_setting(name: &str, value: &str) -> bool {
    let is_kept = set_setting(name, value);
    let key = ["enxame.", name].concat();
    if let Some(tab) = tab_storage() {
        let _ = if is_kept { tab.remove_item(&key) } else { tab.set_item(&key, value) };
    }
    is_kept
}

/// A setting that [`set_or_rescue_setting`] has kept.
pub(crate) fn rescued_setting(name: &str) -> Option<String> {
    let rescued = tab_storage().and_then(|tab| tab.get_item(&["enxame.", name].concat()).ok()?);
    rescued.or_else(|| setting(name))
}

const STACK: [&str; 2] = ["enxame.stack", "enxame.stack-report"];

/// The rehearsal's file and report. They may hold passwords, so they last only as long as the tab.
pub(crate) fn stack() -> [String; 2] {
    let read = |key| tab_storage()?.get_item(key).ok()?;
    STACK.map(|key| read(key).unwrap_or_default())
}

pub(crate) fn set_stack(texts: [&str; 2]) {
    let Some(storage) = tab_storage() else { return };
    for (key, text) in STACK.into_iter().zip(texts) {
        // Without room a text lasts as long as the page.
        let _ = storage.set_item(key, text);
    }
}

/// The acts kept of a lab, piece by piece, from wherever they are. From now on this page writes it.
pub(crate) async fn pieces(slot: &Slot) -> Pieces {
    let mut journal = Journal::of(slot);
    journal.claim();
    journal.read().await
}

/// The slots of all labs that are kept.
pub(crate) fn slots() -> Vec<Slot> {
    let Some(storage) = storage() else { return Vec::new() };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|k| storage.key(k).ok().flatten());
    let slot = |key: String| Some(Slot::from_key(key.strip_prefix(PREFIX)?.strip_suffix("/head")?));
    keys.filter_map(slot).collect()
}

/// Reads a lab and leaves it to whichever page writes it.
pub(crate) async fn peek(slot: &Slot) -> Result<Kept, Unread> {
    let journal = Journal::of(slot);
    let pieces = journal.read().await;
    if pieces.failed {
        return Err(Unread::Now);
    }
    let (chunks, whole) = journal.counting(&pieces);
    let head = journal.get("head").unwrap_or_default();
    match journal.parse(&head, &chunks) {
        Ok(kept) if whole => Ok(kept),
        Ok(_) | Err(_) => Err(Unread::Damaged(all_text(head, pieces))),
    }
}

/// The inputs of a lab that had not become acts when it was last open.
pub(crate) fn unkept(slot: &Slot) -> Vec<DeskInput> {
    list(slot, "unkept")
}

pub(crate) fn set_unkept(slot: &Slot, inputs: &[DeskInput]) {
    set_list(slot, "unkept", inputs);
}

/// The texts that were typed in a lab's editor and not saved.
pub(crate) fn unsaved(slot: &Slot) -> Unsaved {
    list(slot, "unsaved")
}

pub(crate) fn set_unsaved(slot: &Slot, texts: &Unsaved) {
    set_list(slot, "unsaved", texts);
}

fn list<T: DeserializeOwned>(slot: &Slot, part: &str) -> Vec<T> {
    let text = Journal::of(slot).get(part);
    text.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
}

/// Notes a list beside a lab, if there is room.
fn set_list<T: Serialize>(slot: &Slot, part: &str, list: &[T]) {
    let Some(storage) = storage() else { return };
    let key = key(slot, part);
    let text = serde_json::to_string(list).ok().filter(|_| !list.is_empty());
    if text.is_none_or(|text| storage.set_item(&key, &text).is_err()) {
        // An older note would undo or repeat what was done since. Removing needs no room.
        let _ = storage.remove_item(&key);
    }
}

/// Steps passed of a lesson whose lab is kept.
pub(crate) fn passed(slot: &Slot) -> usize {
    Journal::of(slot).reached().1 as usize
}

/// All that is kept of a lab, also what lies behind a piece that is missing.
fn all_text(head: String, pieces: Pieces) -> String {
    let all = std::iter::once(head).chain(pieces.list.into_iter().flatten());
    all.collect::<Vec<_>>().join("\n")
}

/// Whether something is kept of a lesson's lab. What it is, only [`Journal::load`] says.
pub(crate) fn is_kept(slot: &Slot) -> bool {
    Journal::of(slot).get("head").is_some()
}

/// Whether anything was done in a lab that is kept.
pub(crate) fn is_used(slot: &Slot) -> bool {
    is_kept(slot) && Journal::of(slot).about().used
}

/// Which text of a lesson the work kept there was done in ([`lesson::work::text_of`]), unless it
/// holds the text itself.
pub(crate) fn edition(slot: &Slot) -> Option<Option<u64>> {
    Journal::of(slot).head().filter(|head| head.text.is_none()).map(|head| head.edition)
}

impl Journal {
    pub(crate) fn of(slot: &Slot) -> Self {
        let storage = storage();
        let state = if storage.is_some() { Save::Kept } else { Save::Absent };
        let page = crate::platform::random().to_string();
        Self { page, slot: slot.clone(), storage, state, ..Self::default() }
    }

    fn key(&self, part: &str) -> String {
        key(&self.slot, part)
    }

    fn get(&self, part: &str) -> Option<String> {
        self.storage.as_ref()?.get_item(&self.key(part)).ok()?
    }

    /// Keeps another one, and all that was done as it is.
    pub(crate) fn keep_head(&mut self, head: &Head) {
        if let Ok(text) = serde_json::to_string(head) {
            self.put("head", &text);
        }
    }

    /// The beginning of the lab that is kept.
    pub(crate) fn head(&self) -> Option<Head> {
        serde_json::from_str(&self.get("head")?).ok()
    }

    /// The record of the lab that is kept.
    pub(crate) fn record(&self) -> Record {
        self.get("record").and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
    }

    pub(crate) fn keep_record(&mut self, record: &Record) {
        if let Some(text) = serde_json::to_string(record).ok().filter(|_| !record.is_empty()) {
            self.put("record", &text);
        }
    }

    /// A lab of which nothing is noted may hold work.
    pub(crate) fn about(&self) -> About {
        let noted = self.get("about").and_then(|text| serde_json::from_str(&text).ok());
        noted.unwrap_or(About { used: true, command: String::new(), changed_ms: None })
    }

    /// Notes what the list says of this lab, if that has changed.
    pub(crate) fn describe(&mut self, used: bool, command: &str) {
        if self.described.as_ref().is_some_and(|last| (last.0, &*last.1) == (used, command)) {
            return;
        }
        self.described = Some((used, command.to_owned()));
        let changed_ms = Some(js_sys::Date::now() as u64);
        let (new, old) = (About { used, command: command.to_owned(), changed_ms }, self.about());
        if (new != About { changed_ms, ..old })
            && let Ok(text) = serde_json::to_string(&new)
        {
            self.put("about", &text);
        }
    }

    /// Whether no other page has opened this lab since this one did.
    pub(crate) fn is_writer(&self) -> bool {
        self.get("page").is_none_or(|page| page == self.page)
    }

    /// Whether it is kept now.
    fn put(&mut self, part: &str, value: &str) -> bool {
        if !self.is_writer() {
            self.state = Save::Elsewhere;
            return false;
        }
        let key = self.key(part);
        let Some(storage) = &self.storage else { return false };
        let kept = storage.set_item(&key, value).is_ok();
        // What had no room is missing until all is written anew.
        self.lost |= !kept;
        self.state = if self.lost { Save::Full } else { Save::Kept };
        kept
    }

    /// From now on this page writes, and no other.
    fn claim(&mut self) {
        self.drop_part("page");
        let page = self.page.clone();
        self.put("page", &page);
    }

    /// The acts kept, piece by piece. They count as failed only if one is missing: without a
    /// database all of them stand in the small storage.
    async fn read(&self) -> Pieces {
        let mut pieces = shelf::read(&self.slot, &self.key("")).await;
        let wanted = self.last().map_or(0, |last| last + 1);
        pieces.failed &= pieces.list.iter().take(wanted).flatten().count() < wanted;
        pieces
    }

    fn drop_part(&self, part: &str) {
        if let Some(storage) = &self.storage {
            // Fails only where nothing could be written either.
            let _ = storage.remove_item(&self.key(part));
        }
    }

    /// How the work is kept now.
    pub(crate) const fn state(&self) -> Save {
        self.state
    }

    /// Reads what is kept, of which the acts came as `pieces` ([`pieces`]).
    pub(crate) fn load(&mut self, pieces: Pieces) -> Found {
        let Some(head) = self.get("head") else { return Found::Nothing };
        self.claim();
        let (mut chunks, whole) = self.counting(&pieces);
        match self.parse(&head, &chunks) {
            Ok(kept) if whole => {
                self.count = kept.acts.len();
                let tail = kept.acts.get(self.count / CHUNK * CHUNK..);
                self.tail = tail.unwrap_or_default().to_vec();
                chunks.truncate(self.count / CHUNK);
                for (k, chunk) in chunks.iter().enumerate() {
                    self.shelve(k, chunk);
                }
                Found::Lab(kept.into())
            }
            Ok(_) | Err(_) => {
                let text = all_text(head, pieces);
                self.set_aside(&text);
                Found::Corrupt(text)
            }
        }
    }

    /// The number of the last piece.
    fn last(&self) -> Option<usize> {
        self.get("last")?.parse().ok()
    }

    /// A piece is complete: the database shall have it.
    fn shelve(&mut self, k: usize, text: &str) {
        self.shelved.truncate(k);
        self.shelved.push(share::fnv(text.as_bytes()));
        let key = self.key(&k.to_string());
        if self.get(&k.to_string()).is_some() {
            shelf::put(&self.slot, k, &key, text);
        }
    }

    /// Beside what was set aside before. Only where there is no room for both, what it replaces
    /// goes first.
    fn set_aside(&mut self, text: &str) {
        let before = self.get("aside").into_iter();
        let all = before.chain([text.to_owned()]).collect::<Vec<_>>().join("\n");
        let kept = self.put("aside", &all);
        self.forget();
        if !kept {
            self.put("aside", &all);
        }
    }

    /// Removes this lab from the storage, but for what was set aside.
    pub(crate) fn forget(&mut self) {
        self.drop_chunks(0);
        for part in ["head", "now", "about", "last", "unsaved", "record"] {
            self.drop_part(part);
        }
        (self.count, self.described, self.clock) = (0, None, None);
        self.tail.clear();
    }

    fn drop_chunks(&mut self, from: usize) {
        let known = self.last().map_or(from, |last| last + 1);
        let more = (known..).take_while(|k| self.get(&k.to_string()).is_some());
        (from..known).chain(more).for_each(|k| self.drop_part(&k.to_string()));
        self.shelved.truncate(from);
        shelf::cut(&self.slot, from);
    }

    /// Keeps this work in the place of what was here. From now on this page writes it.
    pub(crate) fn begin(&mut self, work: &Work) {
        self.claim();
        self.forget();
        self.keep_head(&work.head);
        self.rewrite(&work.acts);
        self.keep_record(&work.record);
    }

    /// Keeps one more act.
    pub(crate) fn append(&mut self, act: Act) {
        if self.storage.is_none() {
            return;
        }
        let chunk = self.count / CHUNK;
        if self.count.is_multiple_of(CHUNK) {
            self.tail.clear();
            self.put("last", &chunk.to_string());
        }
        self.tail.push(act);
        self.count += 1;
        let Ok(text) = serde_json::to_string(&self.tail) else { return };
        if self.put(&chunk.to_string(), &text) && self.count.is_multiple_of(CHUNK) {
            self.shelve(chunk, &text);
        }
    }

    /// Keeps these acts and no others (after undo and redo).
    pub(crate) fn rewrite(&mut self, acts: &[Act]) {
        self.lost = false;
        for (k, chunk) in acts.chunks(CHUNK).enumerate() {
            let Ok(text) = serde_json::to_string(chunk) else { return };
            let whole = chunk.len() == CHUNK;
            if whole && self.shelved.get(k) == Some(&share::fnv(text.as_bytes())) {
                continue;
            }
            self.shelved.truncate(k);
            if self.put(&k.to_string(), &text) && whole {
                self.shelve(k, &text);
            }
        }
        let count = acts.len().div_ceil(CHUNK);
        if self.state != Save::Elsewhere {
            self.drop_chunks(count);
            match count.checked_sub(1) {
                Some(last) => {
                    self.put("last", &last.to_string());
                }
                None => self.drop_part("last"),
            }
        }
        self.count = acts.len();
        self.tail = acts.get(self.count / CHUNK * CHUNK..).unwrap_or_default().to_vec();
    }

    /// Keeps the instant reached and the steps passed, once a simulated second and at each step.
    pub(crate) fn clock(&mut self, now: u64, passed: u32) {
        let clock = Some((now / 1_000_000, passed));
        // Steps whose acts had no room must not be taken for steps that a replay has lost.
        if clock != self.clock && !self.lost {
            self.clock = clock;
            self.put("now", &format!("{now} {passed}"));
        }
    }

    /// The instant reached and the steps passed.
    fn reached(&self) -> (u64, u32) {
        let text = self.get("now").unwrap_or_default();
        let mut numbers = text.split(' ');
        let now = numbers.next().and_then(|now| now.parse().ok()).unwrap_or(0);
        (now, numbers.next().and_then(|passed| passed.parse().ok()).unwrap_or(0))
    }

    /// The pieces that count, and whether none is missing. One behind the last was undone; the last
    /// may not have been begun.
    fn counting(&self, pieces: &Pieces) -> (Vec<String>, bool) {
        let last = self.last().map_or(pieces.list.len(), |last| last + 1);
        let chunks: Vec<String> = pieces.list.iter().take(last).map_while(Clone::clone).collect();
        let whole = chunks.len() + 1 >= last;
        (chunks, whole)
    }

    fn parse(&self, head: &str, chunks: &[String]) -> Result<Kept, serde_json::Error> {
        let mut acts = Vec::new();
        for chunk in chunks {
            acts.extend(serde_json::from_str::<Vec<Act>>(chunk)?);
        }
        let (now, passed) = self.reached();
        Ok(Kept { head: serde_json::from_str(head)?, acts, now, passed, record: self.record() })
    }
}
