//! The storage of each release (`tests/lessons/kept`) under today's rule.

use super::lab::at_once;
use super::{BROWSER, Browser};
use crate::storage::rule::{Attempt, Note, Summary};
use crate::storage::{Journal, Seat};
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

#[derive(Deserialize)]
struct Corpus {
    kept: Stores,
}

#[derive(Deserialize)]
struct Stores {
    local: Vec<(String, String)>,
    pieces: Vec<Row>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Row {
    /// Its key is a lab's name and the piece's number.
    Piece((String, usize), (usize, String)),
    /// Only pages up to 1.3 read these (`web/shelf.js`).
    Guard(IgnoredAny, BTreeMap<String, String>),
}

fn corpora() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/kept");
    let mut files = Vec::new();
    for release in fs::read_dir(folder).unwrap() {
        let release = release.unwrap().path();
        files.extend(
            ["", "-course", "-term"].map(|kind| release.join(format!("storage{kind}.json"))),
        );
    }
    files.retain(|file| file.exists());
    files
}

fn browser_of(file: &Path) -> Browser {
    let Corpus { kept } = serde_json::from_str(&fs::read_to_string(file).unwrap()).unwrap();
    let mut browser = Browser::default();
    for (key, value) in kept.local {
        browser.small.insert(key, course::corpus::restored(&value).unwrap());
    }
    for row in kept.pieces {
        match row {
            Row::Piece(key, (_, text)) => drop(browser.database.insert(key, text)),
            Row::Guard(_, fields) => assert!(fields.is_empty()),
        }
    }
    browser
}

/// Each work that the home lists.
fn listed(seat: Seat) -> Vec<Attempt> {
    let slots = seat.list(None).into_iter().map(|entry| entry.summary.slot);
    let read =
        |slot| Attempt::new(&slot, at_once(Journal::of(&slot).peek()).unwrap(), Note::default());
    slots.map(read).collect()
}

#[test]
fn every_release_keeps_its_steps_wherever_the_sorting_is_cut_short() {
    let (files, seat) = (corpora(), Seat::default());
    assert!(files.len() >= 6);
    for file in files {
        let browser = browser_of(&file);
        BROWSER.set(browser.clone());
        let before = listed(seat);
        assert!(!before.is_empty(), "{}", file.display());
        BROWSER.with_borrow_mut(|browser| browser.writes_left = Some(u32::MAX));
        at_once(seat.tidy(&|_| false));
        let writes = u32::MAX - BROWSER.with_borrow(|browser| browser.writes_left.unwrap());
        for cut in test_support::sweep::sample(4, 0..=writes) {
            BROWSER.set(browser.clone());
            for writes_left in [Some(cut), None] {
                BROWSER.with_borrow_mut(|browser| browser.writes_left = writes_left);
                at_once(seat.tidy(&|_| false));
                let after = listed(seat);
                for old in &before {
                    let is_kept = after.iter().any(|new| stands_for(new, old));
                    assert!(is_kept, "{}, write {cut}: {:?}", file.display(), old.summary.slot);
                }
            }
        }
    }
}

/// `tests/page/e2e/src/bin/keep/term.rs` tells the story of each lesson.
#[test]
fn work_behind_an_untouched_labs_link_is_handed_in_and_a_strangers_is_not() {
    let file = corpora().into_iter().find(|file| file.ends_with("b652779b/storage-term.json"));
    BROWSER.set(browser_of(&file.unwrap()));
    let contents = at_once(Seat::default().gather(&"Ana Lima".into(), None)).contents;
    let steps = |works: &[Summary]| {
        Vec::from_iter(works.iter().map(|work| format!("{} {}", work.title, work.passed)))
    };
    assert!(steps(&contents.lessons).contains(&"Redes H 3".to_owned()));
    assert_eq!(steps(&contents.left_out), ["Redes A 2", "Redes F 3", "Redes G 3"]);
}

fn stands_for(new: &Attempt, old: &Attempt) -> bool {
    let is_finished = |own: &Attempt| own.summary.passed >= own.summary.steps.max(1);
    new.summary.is_same_text(&old.summary)
        && (new.continues(old) || is_finished(old) && is_finished(new))
}
