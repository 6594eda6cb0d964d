//! The tests of `enxame`, as teachers and operators use it.

mod authors;
mod class;
mod common;
mod exam;
mod grade;
mod grade_report;
mod guides;
mod limits;
mod notes;
mod real;
mod recovery;
mod scorm;
mod secrets;
mod teach;
mod translations;
mod verdicts;
