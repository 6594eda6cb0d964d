//! The parts of the chores that the browser journeys share: a static file server, copies of
//! folders, and how Chromium is started.
//!
//! The chores themselves are the program `enxame-xtask`, run as `cargo xtask`.

pub mod chromium;
pub mod folder;
pub use server;
