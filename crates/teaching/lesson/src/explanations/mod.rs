//! Explains errors, waits and check lines, with or without a lesson. The player's coach decides
//! what a student hears, and when.

pub mod common;
pub mod explain;
pub(crate) mod failure;
pub mod file_error;
pub(crate) mod misread;
pub(crate) mod source;
pub mod typos;
pub mod waiting;
pub(crate) mod why;
