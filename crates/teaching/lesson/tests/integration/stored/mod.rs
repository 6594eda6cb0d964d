//! What stored work relies on. Release 1.3.0 gave every expected value, so none may be edited.

#![allow(clippy::unwrap_used, reason = "what is not there is a failed test")]

mod generated;
mod identifiers;
mod samples;
