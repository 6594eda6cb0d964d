//! How each revised question has gone, and when.

use super::{Seat, json, read, set_setting};
use serde::{Deserialize, Serialize};

/// One of the settings that belong to a student's seat.
const SETTING: &str = "revision";

/// The last answer to a question that has changed its standing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mark {
    pub(crate) lesson: String,
    pub(crate) question: String,
    /// See [`lesson::work::Date::day_number`].
    pub(crate) day: i64,
    pub(crate) is_right: bool,
}

pub(crate) fn marks() -> Vec<Mark> {
    read(&Seat::present().key(SETTING)).unwrap_or_default()
}

impl Mark {
    pub(crate) fn put_into(self, marks: &mut Vec<Self>) {
        marks.retain(|old| (&old.lesson, &old.question) != (&self.lesson, &self.question));
        marks.push(self);
    }

    /// The storage is read again, since another tab may have added marks.
    pub(crate) fn store(self) {
        let mut all = marks();
        self.put_into(&mut all);
        set_setting(SETTING, &json(&all));
    }
}
