//! Finds a text by its key. A database says several for each query, so each file is read once.
//!
//! The index follows from files that never change, and is no part of any lab.

use super::{Section, sections};
use std::cell::RefCell;

/// The keys of a file in their alphabetical order, each with its first text.
struct Index {
    file: &'static str,
    texts: Vec<(&'static str, Section)>,
}

thread_local! {
    static INDEXES: RefCell<Vec<Index>> = const { RefCell::new(Vec::new()) };
}

impl Index {
    fn of(file: &'static str) -> Self {
        let mut index = Self { file, texts: Vec::new() };
        for section in sections(file) {
            for key in section.keys() {
                if let Err(place) = index.place_of(key) {
                    index.texts.insert(place, (key, section));
                }
            }
        }
        index
    }

    fn place_of(&self, key: &str) -> Result<usize, usize> {
        self.texts.binary_search_by(|(own, _)| (*own).cmp(key))
    }

    fn get(&self, key: &str) -> Option<Section> {
        let (_, section) = self.texts[self.place_of(key).ok()?];
        Some(section)
    }
}

/// The first text of a file that has exactly this key.
pub(super) fn find(file: &'static str, key: &str) -> Option<Section> {
    INDEXES.with_borrow_mut(|indexes| {
        if let Some(index) = indexes.iter().find(|index| std::ptr::eq(index.file, file)) {
            return index.get(key);
        }
        indexes.push(Index::of(file));
        indexes.last()?.get(key)
    })
}
