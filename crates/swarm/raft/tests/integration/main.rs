//! The tests of Raft, through the crate's public items.

mod common;
mod faults;
mod oracle;
mod scenarios;
