//! A work's metadata as it is stored.

use super::converted;
use crate::work::{Date, StepRecord, Student, WorkMetadata};
use serde::{Deserialize, Serialize};

#[derive(Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(in crate::work) struct StoredRecord {
    #[serde(rename = "student")]
    student: Option<StoredStudent>,
    #[serde(rename = "begun")]
    begun: Option<StoredDate>,
    #[serde(rename = "last")]
    last: Option<StoredDate>,
    #[serde(rename = "steps")]
    steps: Vec<StoredStep>,
}

#[derive(PartialEq, Serialize, Deserialize)]
struct StoredStudent {
    #[serde(rename = "name")]
    name: String,
    #[serde(rename = "key")]
    key: String,
}

#[derive(PartialEq, Serialize, Deserialize)]
struct StoredDate {
    #[serde(rename = "ms")]
    ms: i64,
    #[serde(rename = "zone")]
    zone: i32,
}

#[derive(Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct StoredStep {
    #[serde(rename = "id")]
    id: String,
    #[serde(rename = "hints")]
    hints: u32,
    #[serde(rename = "solution")]
    solution: bool,
    #[serde(rename = "wrong")]
    wrong: u32,
    #[serde(rename = "ended")]
    ended: Option<StoredDate>,
    #[serde(rename = "answers", skip_serializing_if = "Option::is_none")]
    answers: Option<u64>,
}

impl From<WorkMetadata> for StoredRecord {
    fn from(WorkMetadata { student, begun, last, steps }: WorkMetadata) -> Self {
        Self {
            student: student.map(|Student { name, key }| StoredStudent { name, key }),
            begun: begun.map(StoredDate::from),
            last: last.map(StoredDate::from),
            steps: converted(steps),
        }
    }
}

impl From<StepRecord> for StoredStep {
    fn from(StepRecord { id, hints, solution, wrong, ended, answers }: StepRecord) -> Self {
        Self { id, hints, solution, wrong, ended: ended.map(StoredDate::from), answers }
    }
}

impl From<Date> for StoredDate {
    fn from(Date { ms, zone }: Date) -> Self {
        Self { ms, zone }
    }
}

impl From<StoredRecord> for WorkMetadata {
    fn from(StoredRecord { student, begun, last, steps }: StoredRecord) -> Self {
        Self {
            student: student.map(|StoredStudent { name, key }| Student { name, key }),
            begun: begun.map(Date::from),
            last: last.map(Date::from),
            steps: converted(steps),
        }
    }
}

impl From<StoredStep> for StepRecord {
    fn from(StoredStep { id, hints, solution, wrong, ended, answers }: StoredStep) -> Self {
        Self { id, hints, solution, wrong, ended: ended.map(Date::from), answers }
    }
}

impl From<StoredDate> for Date {
    fn from(StoredDate { ms, zone }: StoredDate) -> Self {
        Self { ms, zone }
    }
}
