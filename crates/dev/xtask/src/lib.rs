//! The parts of the commands that the crate `publish` and the browser journeys share.
//!
//! The commands themselves are the program `enxame-xtask`, run as `cargo xtask`.

#![allow(clippy::print_stdout, reason = "printing is what a chore does")]

pub mod chromium;
pub mod common;
pub mod flags;
pub mod folder;
pub mod languages;
pub mod offline;
pub mod page;
pub mod setup;
pub mod texts;
pub use server;
