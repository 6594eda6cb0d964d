//! The tests that run an engine. As unit tests, they would compile and optimise it a second time.

#![allow(clippy::unwrap_used, clippy::panic, reason = "a test that cannot go on should stop")]

mod agent;
mod bench;
mod containers;
mod programs;
