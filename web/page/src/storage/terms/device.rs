//! A browser in memory, in the place of `storage/device.rs`. Its small storage can be full, and its
//! page can end at any write.

use super::Pieces;
use std::cell::RefCell;
use std::collections::BTreeMap;

thread_local! {
    pub(super) static BROWSER: RefCell<Browser> = RefCell::default();
}

#[derive(Clone, Debug, Default)]
pub(super) struct Browser {
    pub(super) small: BTreeMap<String, String>,
    pub(super) database: BTreeMap<(String, usize), String>,
    pub(super) of_tab: BTreeMap<String, String>,
    /// The characters that the small storage may hold.
    pub(super) room: Option<usize>,
    /// The writes that the page lives to make. The database works later, and so makes none then.
    pub(super) writes_left: Option<u32>,
    pub(super) now_ms: i64,
    draws: u32,
}

impl Browser {
    pub(super) fn used(&self) -> usize {
        self.small.iter().map(|(key, value)| key.len() + value.len()).sum()
    }

    fn lives_to_write(&mut self) -> bool {
        let lives = self.writes_left != Some(0);
        self.writes_left = self.writes_left.map(|left| left.saturating_sub(1));
        lives
    }

    fn has_room_for(&self, key: &str, value: &str) -> bool {
        let freed = self.small.get(key).map_or(0, |old| key.len() + old.len());
        let needed = key.len() + value.len();
        needed <= freed || self.room.is_none_or(|room| self.used() + needed - freed <= room)
    }
}

pub(crate) const fn exists() -> bool {
    true
}

pub(super) fn get(key: &str) -> Option<String> {
    BROWSER.with_borrow(|browser| browser.small.get(key).cloned())
}

pub(super) fn set(key: &str, value: &str) -> bool {
    BROWSER.with_borrow_mut(|browser| {
        let is_written = browser.has_room_for(key, value) && browser.lives_to_write();
        if is_written {
            browser.small.insert(key.into(), value.into());
        }
        is_written
    })
}

pub(super) fn remove(key: &str) {
    BROWSER.with_borrow_mut(|browser| {
        if browser.small.contains_key(key) && browser.lives_to_write() {
            browser.small.remove(key);
        }
    });
}

pub(super) fn keys() -> Vec<String> {
    BROWSER.with_borrow(|browser| browser.small.keys().cloned().collect())
}

pub(super) fn get_of_tab(key: &str) -> Option<String> {
    BROWSER.with_borrow(|browser| browser.of_tab.get(key).cloned())
}

pub(super) fn set_of_tab(key: &str, value: Option<&str>) {
    BROWSER.with_borrow_mut(|browser| match value {
        Some(value) => browser.of_tab.insert(key.into(), value.into()),
        None => browser.of_tab.remove(key),
    });
}

pub(super) fn now_ms() -> i64 {
    BROWSER.with_borrow_mut(|browser| {
        browser.now_ms += 1000;
        browser.now_ms
    })
}

pub(super) fn random() -> u32 {
    BROWSER.with_borrow_mut(|browser| {
        browser.draws += 16;
        browser.draws
    })
}

pub(super) async fn read_pieces(lab: &str, prefix: &str) -> Pieces {
    BROWSER.with_borrow(|browser| {
        let piece = |k: usize| {
            let shelved = || browser.database.get(&(lab.to_owned(), k));
            browser.small.get(&format!("{prefix}{k}")).or_else(shelved).cloned()
        };
        Pieces { list: (0..).map(piece).take_while(Option::is_some).collect(), failed: false }
    })
}

pub(super) fn shelve_piece(lab: &str, k: usize, key: &str, text: &str) {
    BROWSER.with_borrow_mut(|browser| {
        if browser.writes_left.is_none() {
            browser.database.insert((lab.into(), k), text.into());
            browser.small.remove(key);
        }
    });
}

pub(super) const fn guard_pieces(_lab: &str) {}

pub(super) fn cut_pieces(lab: &str, from: usize) {
    BROWSER.with_borrow_mut(|browser| {
        if browser.writes_left.is_none() {
            browser.database.retain(|(name, k), _| name != lab || *k < from);
        }
    });
}
