//! The teacher's answers to the questions of grading, so that next week's files do not repeat them.
//!
//! Codes and choices are hashes, so a student at this browser learns no name from them.

use super::{json, set_setting, setting};
use grading::Answers;

const SETTING: &str = "grading-answers";

pub(crate) fn all() -> Answers {
    setting(SETTING).and_then(|kept| serde_json::from_str(&kept).ok()).unwrap_or_default()
}

/// An answer that finds no room is only asked for again.
pub(crate) fn keep(answers: &Answers) {
    if !answers.is_empty() {
        set_setting(SETTING, &json(&Answers::from_iter(all().into_iter().chain(answers.clone()))));
    }
}
