//! NATIVE: the program `enxame`, with which teachers write, prove, play and grade lessons.
//!
//! | module | what it is |
//! |---|---|
//! | [`teach`] | the commands for teachers: new, check, play, record, import, export, grade |
//! | [`check`] | reads, lints and proves lessons |
//! | [`report`] | findings as a person, a program, GitHub or a code scanner reads them |
//! | [`play`] | a lesson in a real terminal |
//! | [`real`] | a lesson on real machines |
//! | [`publish`] | a teacher's repository, her site and her SCORM package |
//! | [`grade`] | a class's work, counted anew |
//! | [`attempts`] | what learners do wrong, and what they are told |
//!
//! It may touch files and the real clock, and must not know any rule of Swarm. The commands for
//! developers come from the crate `harness`.

pub mod attempts;
mod bounded;
pub mod check;
mod clock;
mod consent;
mod course_file;
pub mod destination;
pub mod export;
pub mod grade;
mod page_folder;
pub mod play;
mod progress;
pub mod publish;
pub mod real;
pub mod rehearse;
pub mod report;
pub mod teach;
mod words;
