//! The docker client against made-up daemons.
//!
//! These tests save running commands. In the crate `docker` they would compile the code of a save
//! once more, and optimise it.

#![allow(
    clippy::expect_used,
    clippy::panic,
    clippy::wildcard_enum_match_arm,
    reason = "a test that cannot go on should stop"
)]

mod common;
mod progress;
mod run;
mod tables;

// The crate `bench` has compiled the code of a save. A test that names it reuses that code.
use fuzz as _;
