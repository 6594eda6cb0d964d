//! The lessons that were handed out from this browser, so that it can grade them in each version.
//!
//! Exams are never among them, because a student might use this browser next.

use super::{json, set_setting, setting};
use author::identity::Identity;
use lesson::work::edition;
use serde::{Deserialize, Serialize};

const SETTING: &str = "handed-out";
/// The texts share the storage with all saved work. The oldest ones go when they exceed this size.
const MAX_BYTES: usize = 500_000;

/// One version of a lesson.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct HandedOut {
    pub(crate) text: String,
    /// Counts the versions of its lesson from 1.
    pub(crate) number: u32,
}

/// The latest comes first.
pub(crate) fn all() -> Vec<HandedOut> {
    setting(SETTING).and_then(|kept| serde_json::from_str(&kept).ok()).unwrap_or_default()
}

/// Keeps a text, and gives the number of its version unless there was no room.
pub(crate) fn keep(text: &str) -> Option<u32> {
    let mut all = all();
    if let Some(known) = all.iter().find(|known| edition(&known.text) == edition(text)) {
        return Some(known.number);
    }
    if text.len() > MAX_BYTES {
        return None;
    }
    let identity = Identity::of(text);
    let former = all.iter().find(|known| Identity::of(&known.text).is_same(&identity));
    let number = former.map_or(1, |former| former.number + 1);
    all.insert(0, HandedOut { text: text.to_owned(), number });
    while all.iter().map(|known| known.text.len()).sum::<usize>() > MAX_BYTES {
        all.pop();
    }
    set_setting(SETTING, &json(&all)).then_some(number)
}
