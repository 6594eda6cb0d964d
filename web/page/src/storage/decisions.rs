//! The teacher's decisions in grading, so that they outlast the class that is open.
//!
//! Only the reason for a typed grade is readable, so a student at this browser learns no name.

use super::{json, set_setting, setting};
use grading::Decisions;
use serde::de::DeserializeOwned;

const ANSWERS: &str = "grading-answers";
const GRADES: &str = "grading-decisions";

fn read<T: DeserializeOwned + Default>(name: &str) -> T {
    setting(name).and_then(|kept| serde_json::from_str(&kept).ok()).unwrap_or_default()
}

pub(crate) fn all() -> Decisions {
    Decisions { answers: read(ANSWERS), grades: read(GRADES) }
}

/// Adds newer decisions, and says whether there was room.
pub(crate) fn keep(newer: Decisions) -> bool {
    let mut all = all();
    all.merge(newer);
    set_setting(ANSWERS, &json(&all.answers)) && set_setting(GRADES, &json(&all.grades))
}
