//! The docker client against made-up daemons.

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
