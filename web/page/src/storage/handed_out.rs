//! The lessons that were handed out from this browser, so that it can grade them in each version.
//!
//! A student might use this browser next, so exams stay only as long as the course that has them.

use super::{json, set_setting, setting};
use lesson::format::attached;
use lesson::format::edition::with_homework;
use lesson::work::{Date, edition};
use lesson::{Lesson, Mode};
use serde::{Deserialize, Serialize};

const SETTING: &str = "handed-out";
/// The texts share the storage with all saved work. The oldest ones go when they exceed this size.
const MAX_BYTES: usize = 500_000;

/// One version of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HandedOut {
    pub(crate) text: String,
    /// Counts the texts with its `id` from 1.
    pub(crate) number: u32,
    /// When it was first handed out. Releases up to 1.4 kept no date.
    #[serde(default)]
    pub(crate) date: Option<Date>,
    /// Releases up to 1.4 kept the homework tick here, and not in the text.
    #[serde(default)]
    is_homework: bool,
}

impl HandedOut {
    pub(crate) fn id(&self) -> String {
        Lesson::header(&self.text).id
    }
}

/// A text has been kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Receipt {
    pub(crate) number: u32,
    /// The previous text with this `id` had this other title, so it may be another lesson.
    pub(crate) former_title: Option<String>,
    /// The texts that were deleted to make room for it.
    pub(crate) evicted: Vec<HandedOut>,
}

/// The latest comes first.
pub(crate) fn all() -> Vec<HandedOut> {
    setting(SETTING).and_then(|kept| serde_json::from_str(&kept).ok()).unwrap_or_default()
}

/// Keeps a text. If there is no room for it, nothing changes.
pub(crate) fn keep(text: &str, now: Option<Date>) -> Option<Receipt> {
    let (mut all, Lesson { id, title, .. }) = (all(), Lesson::header(text));
    // The homework tick makes no new version.
    let version =
        |text: &str| (Lesson::header(text).is_exam(), edition(&with_homework(text, false)));
    let own = version(text);
    let known = all.extract_if(.., |known| known.id() == id && version(&known.text) == own).next();
    let latest = || all.iter().filter(|other| other.id() == id).map(|other| other.number).max();
    let date = known.as_ref().map_or(now, |known| known.date);
    let number = known.map_or_else(|| latest().unwrap_or(0) + 1, |known| known.number);
    let previous = all.iter().find(|other| other.number + 1 == number && other.id() == id);
    let former_title = previous.map(|it| Lesson::header(&it.text).title).filter(|it| *it != title);
    all.insert(0, HandedOut { text: text.to_owned(), number, date, is_homework: false });
    // Figures are most of a large lesson, and grading needs none.
    for kept in &mut all {
        kept.text.truncate(attached::split(&kept.text).0.len());
    }
    let mut evicted = Vec::new();
    while all.iter().map(|kept| kept.text.len()).sum::<usize>() > MAX_BYTES {
        evicted.extend(all.pop());
    }
    let receipt = Receipt { number, former_title, evicted };
    (!all.is_empty() && set_setting(SETTING, &json(&all))).then_some(receipt)
}

/// Whether the lesson was last handed out as homework, so that a correction from an older file does
/// not reveal the solutions.
pub(crate) fn was_homework(id: &str) -> bool {
    let last = all().into_iter().find(|kept| kept.id() == id);
    last.is_some_and(|kept| kept.is_homework || Lesson::header(&kept.text).mode == Mode::Homework)
}

pub(crate) fn forget_exams() {
    let mut all = all();
    all.retain(|kept| !Lesson::header(&kept.text).is_exam());
    set_setting(SETTING, &json(&all));
}
